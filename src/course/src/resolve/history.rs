//! Resolves a `history` block, and the edits that controls make to it.

use check::history::Level;
use labs::history_exercise::{
    Access, HistoryChallenge, HistoryExercise, OPERATIONS_MAX, Operation, PROCESSES_MAX, UNTIL_MAX,
};
use toml::Spanned;

use super::plain_text::plain_text;
use crate::parse::id::check_id;
use crate::parse::spec::history::{HistoryChallengeSpec, HistorySpec, OperationSpec};
use crate::problem::{Location, Namespace};
use crate::snippet::Snippet;
use crate::types::HistoryBlock;

const UNTIL_MIN: u32 = 10;

pub(super) fn resolve(spec: &HistorySpec, toml: Snippet<'_>, number: String) -> HistoryBlock {
    check_id(toml.field(&spec.id));
    check_processes(spec.processes.get_ref(), toml.at(&spec.processes));
    let until = *spec.until.get_ref();
    if !(UNTIL_MIN..=UNTIL_MAX).contains(&until) {
        toml.at(&spec.until).error(format!("`until` can't be {until}"), format!("choose {UNTIL_MIN} to {UNTIL_MAX}"));
    }

    let exercise = HistoryExercise {
        id: spec.id.get_ref().clone(),
        title: plain_text(toml.field_by_key("title", &spec.title)),
        number,
        caption: plain_text(toml.field_by_key("caption", &spec.caption)),
        processes: spec.processes.get_ref().clone(),
        operations: resolve_operations(&spec.operations, spec, toml),
        until,
        levels: resolve_models(&spec.ask, toml),
        challenge: spec.challenge.as_ref().map(|challenge| resolve_challenge(challenge, spec, toml)),
    };
    HistoryBlock { exercise, holds: spec.holds.clone(), fails: spec.fails.clone(), line: toml.at_opening_fence().line }
}

/// Applies a control's edits, such as `2 = read x 1, 3 = 60..85`. The result has no title, caption or challenge.
pub(super) fn apply_edits(exercise: &HistoryExercise, edits: Snippet<'_>) -> Option<HistoryExercise> {
    let mut operations = exercise.operations.clone();
    for edit in edits.text.split(',') {
        let (number, value) = edit.split_once('=').unwrap_or((edit, ""));
        let index = number.trim().parse::<usize>().ok().and_then(|number| number.checked_sub(1));
        let Some(operation) = index.and_then(|index| operations.get_mut(index)) else {
            return edits.location.fail(format!("there is no operation `{}`", number.trim()), "count them from 1");
        };
        edit_operation(operation, edits.with_text(value.trim()), exercise.until)?;
    }
    for (index, operation) in operations.iter().enumerate() {
        if find_overlap(operation, &operations[..index]).is_some() {
            return edits.location.fail("a process would do two things at once", "move the other operation too");
        }
    }
    Some(HistoryExercise {
        operations,
        title: String::new(),
        caption: String::new(),
        challenge: None,
        ..exercise.clone()
    })
}

fn edit_operation(operation: &mut Operation, value: Snippet<'_>, until: u32) -> Option<()> {
    let Some((from, to)) = value.text.split_once("..") else {
        operation.access = parse_call(value)?;
        return Some(());
    };
    match (from.parse(), to.parse()) {
        (Ok(from), Ok(to)) if from < to && to <= until => {
            operation.from = from;
            operation.to = Some(to);
            Some(())
        }
        _ => {
            value.location.fail(format!("`{}` is not a valid interval", value.text), format!("stay within 0..{until}"))
        }
    }
}

fn check_processes(names: &[String], location: Location<'_>) {
    if !(1..=PROCESSES_MAX).contains(&names.len()) {
        let message = format!("a history has 1 to {PROCESSES_MAX} processes, not {}", names.len());
        location.error(message, "add or remove some");
    }
    if let Some((_, name)) = names.iter().enumerate().find(|(index, name)| names[..*index].contains(name)) {
        location.error(format!("two processes are named `{name}`"), "rename one");
    }
}

fn resolve_models(spec: &Spanned<Vec<Level>>, toml: Snippet<'_>) -> Vec<Level> {
    let mut models = spec.get_ref().clone();
    models.sort_unstable();
    models.dedup();
    if models.is_empty() {
        toml.at(spec).error("`ask` names no consistency model", "remove it to check all models");
    }
    models
}

fn resolve_challenge(spec: &HistoryChallengeSpec, history: &HistorySpec, toml: Snippet<'_>) -> HistoryChallenge {
    let render = |text| plain_text(toml.field_by_key("challenge", text));
    HistoryChallenge {
        goal: render(&spec.goal),
        must_hold: spec.holds.clone(),
        must_fail: spec.fails.clone(),
        operations_max: spec.operations,
        hints: spec.hints.iter().map(|hint| render(hint)).collect(),
        solution: resolve_operations(&spec.solution, history, toml),
    }
}

fn resolve_operations(specs: &[Spanned<OperationSpec>], history: &HistorySpec, toml: Snippet<'_>) -> Vec<Operation> {
    if let Some(extra) = specs.get(OPERATIONS_MAX) {
        toml.at(extra).error(format!("there are {} operations", specs.len()), format!("keep at most {OPERATIONS_MAX}"));
    }
    let mut operations = Vec::new();
    for spec in specs {
        let location = toml.at(spec);
        let Some(operation) = resolve_operation(spec.get_ref(), history, location) else { continue };
        if let Some(other) = find_overlap(&operation, &operations) {
            let message = format!("{} does this and {} at once", spec.get_ref().by, other.access);
            location.error(message, "end one before the next begins, or give it to another process");
        }
        operations.push(operation);
    }
    operations
}

fn resolve_operation(spec: &OperationSpec, history: &HistorySpec, location: Location<'_>) -> Option<Operation> {
    let process = Snippet::new(&spec.by, location).look_up(Namespace::Process, history.processes.get_ref())?;
    let call = parse_call(Snippet::new(&spec.does, location))?;
    let until = *history.until.get_ref();
    if spec.from > until || spec.to.is_some_and(|to| to > until) {
        location.error(format!("this operation extends past the end at {until}"), "choose earlier times");
    }
    if spec.to.is_some_and(|to| to <= spec.from) {
        location.error("this operation ends before it begins", "`to` has to be later than `from`");
    }
    Some(Operation { process: u8::try_from(process).ok()?, access: call, from: spec.from, to: spec.to })
}

/// Parses text such as `write x 1`.
fn parse_call(call: Snippet<'_>) -> Option<Access> {
    call.text.parse::<Access>().map_err(|error| call.location.error(error, "")).ok()
}

/// Finds another operation of the same process that overlaps in time.
fn find_overlap<'a>(operation: &Operation, others: &'a [Operation]) -> Option<&'a Operation> {
    let end = |operation: &Operation| operation.to.unwrap_or(u32::MAX);
    others.iter().find(|other| {
        other.process == operation.process && other.from <= end(operation) && operation.from <= end(other)
    })
}
