//! From what an author wrote in a `history` block to a board, every name looked up.

use core::ops::Range;

use toml::Spanned;

use super::build::check_id;
use super::spec::{AimSpec, HistorySpec, OperationSpec};
use super::toml_text::TomlText;
use crate::course::BoardBlock;
use crate::problem::{Problems, suggest};
use labs::board::{ACTS_MAX, Act, Aim, Board, Does, PROCESSES_MAX, UNTIL_MAX};

/// Builds a board. What is wrong goes to `problems`; `None` if it can't be built at all. Captions, goals and hints are
/// still as the author wrote them.
pub(crate) fn board(toml: TomlText<'_>, line: usize, problems: &mut Problems<'_>) -> Option<BoardBlock> {
    let spec: HistorySpec = toml.parse(problems)?;
    check_id(spec.id.get_ref(), toml.line(&spec.id.span()), problems);
    let names = spec.processes.get_ref().clone();
    let mut wrong =
        |span: &Range<usize>, what: String, help: &str| problems.add(toml.line(span), what, help.to_owned());
    if !(1..=PROCESSES_MAX).contains(&names.len()) {
        let what = format!("a history has 1 to {PROCESSES_MAX} processes, not {}", names.len());
        wrong(&spec.processes.span(), what, "add or remove some");
    }
    let twice = names.iter().enumerate().find(|(n, name)| names[..*n].contains(name));
    if let Some((_, name)) = twice {
        wrong(&spec.processes.span(), format!("two processes are named `{name}`"), "give each a name of its own");
    }
    let until = *spec.until.get_ref();
    if !(10..=UNTIL_MAX).contains(&until) {
        wrong(&spec.until.span(), format!("a history ends at 10 to {UNTIL_MAX}, not at {until}"), "choose another end");
    }
    let mut ask = spec.ask.get_ref().clone();
    ask.sort_unstable();
    ask.dedup();
    if ask.is_empty() {
        wrong(&spec.ask.span(), "a history has to be judged by something".to_owned(), "leave `ask` out for all models");
    }
    let mut reader = Reader { toml, names: &names, until, problems };
    let acts = reader.acts(&spec.operations);
    let aim = spec.challenge.as_ref().map(|aim| {
        let aim: &AimSpec = aim.get_ref();
        Aim {
            goal: aim.goal.clone(),
            holds: aim.holds.clone(),
            fails: aim.fails.clone(),
            operations: aim.operations,
            hints: aim.hints.clone(),
            solution: reader.acts(&aim.solution),
        }
    });
    let board = Board {
        id: spec.id.into_inner(),
        title: spec.title,
        number: String::new(),
        caption: spec.caption,
        processes: names,
        acts,
        until,
        ask,
        aim,
    };
    Some(BoardBlock { board, holds: spec.holds, fails: spec.fails, line })
}

/// Whether one process would be doing both at the same time.
fn at_once(one: &Act, other: &Act) -> bool {
    let end = |act: &Act| act.to.unwrap_or(u32::MAX);
    one.by == other.by && other.from <= end(one) && one.from <= end(other)
}

/// A board's operations as a control in a sentence changes them: `2 = read x 1, 3 = 60..85`. If it can't, what is wrong and
/// what to do.
pub(crate) fn changed(board: &Board, changes: &str) -> Result<Board, (String, String)> {
    let mut acts = board.acts.clone();
    for change in changes.split(',') {
        let (number, to) = change.split_once('=').unwrap_or((change, ""));
        let place = number.trim().parse::<usize>().ok().and_then(|number| number.checked_sub(1));
        let Some(act) = place.and_then(|place| acts.get_mut(place)) else {
            return Err((format!("there is no operation `{}`", number.trim()), "count them from 1".to_owned()));
        };
        match to.trim().split_once("..").map(|(from, to)| (from.parse::<u32>(), to.parse::<u32>())) {
            Some((Ok(from), Ok(to))) if from < to && to <= board.until => (act.from, act.to) = (from, Some(to)),
            Some(_) => return Err((format!("`{}` is no span", to.trim()), format!("stay within 0..{}", board.until))),
            None => act.does = to.parse().map_err(|why| (why, String::new()))?,
        }
    }
    if acts.iter().enumerate().any(|(nth, one)| acts[..nth].iter().any(|other| at_once(one, other))) {
        return Err(("a process would do two things at once".to_owned(), "move the other one, too".to_owned()));
    }
    Ok(Board { acts, title: String::new(), caption: String::new(), aim: None, ..board.clone() })
}

struct Reader<'a, 'p, 'f> {
    toml: TomlText<'a>,
    names: &'p [String],
    until: u32,
    problems: &'p mut Problems<'f>,
}

impl Reader<'_, '_, '_> {
    fn acts(&mut self, specs: &[Spanned<OperationSpec>]) -> Vec<Act> {
        let mut acts: Vec<Act> = Vec::new();
        for spec in specs {
            let Some(act) = self.act(spec) else { continue };
            if let Some(other) = acts.iter().find(|other| at_once(&act, other)) {
                let what = format!("{} does this and {} at once", spec.get_ref().by, other.does);
                self.wrong(&spec.span(), what, "let it end before the next begins, or give it to another process");
            }
            acts.push(act);
        }
        if acts.len() > ACTS_MAX {
            let span = specs[ACTS_MAX].span();
            self.wrong(&span, format!("there are {} operations", acts.len()), "keep to 20: nobody reads more");
        }
        acts
    }

    fn act(&mut self, spec: &Spanned<OperationSpec>) -> Option<Act> {
        let (span, OperationSpec { by, does, from, to }) = (spec.span(), spec.get_ref());
        let Some(place) = self.names.iter().position(|name| name == by) else {
            let help = suggest(by, self.names.iter().map(String::as_str));
            self.wrong(&span, format!("there is no process `{by}`"), &help);
            return None;
        };
        let does: Does = match does.parse() {
            Ok(does) => does,
            Err(why) => {
                self.wrong(&span, why, "");
                return None;
            }
        };
        if *from > self.until || to.is_some_and(|to| to > self.until) {
            self.wrong(&span, format!("it reaches beyond the end at {}", self.until), "choose earlier moments");
        }
        if to.is_some_and(|to| to <= *from) {
            self.wrong(&span, "it ends before it begins".to_owned(), "`to` has to be later than `from`");
        }
        Some(Act { by: u8::try_from(place).unwrap_or(0), does, from: *from, to: *to })
    }

    fn wrong(&mut self, span: &Range<usize>, what: String, help: &str) {
        self.problems.add(self.toml.line(span), what, help.to_owned());
    }
}
