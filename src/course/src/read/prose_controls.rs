//! Controls in a sentence: what a lesson asks its reader to do, the words that ask for it do.
//!
//! They are links whose address names a lab of the page: `<set:two-leaders raft.pre_vote = true>` turns a setting,
//! `<do:two-leaders crash = "C">` does what a lab's `do` can, `<play:two-leaders 2s>` plays from a moment,
//! `<open:two-leaders logs>` unfolds details, and `<attack:two-leaders runs 200>` starts an attack. Labs may stand below the text that speaks of them, so a page's controls
//! are written when all of it has been read.
//!
//! Those of a lab's own row are written in its block, and do without its name.
//!
//! A switch is a `do:` with several acts. Each of its buttons has its act in `data-value`, and which of them is pressed
//! is told by the run ([`model::active_action::active_actions`]).

use model::settings::{Dial, Setting};
use model::{Op, active_action, dials};
use registry::Scenario;
use sim::{Action, Span, Target, Targets, Time};

use super::toml_text::TomlText;
use super::{attack, board, build};
use crate::course::{Block, LabBlock, Page};
use crate::problem::{Problems, suggest};
use labs::code;
use labs::{SAID_MAX, pace};

/// What the addresses of controls begin with.
const KINDS: [&str; 5] = ["set:", "do:", "play:", "open:", "attack:"];
/// The details that a control can open: as a lesson names them, and as the page does.
const SHEETS: [(&str, &str); 4] =
    [("logs", "logs"), ("machines", "machines"), ("messages", "diagram"), ("settings", "dials")];
/// What parts the words of a control that are pressed one by one.
const BETWEEN: &str = " / ";
/// What parts the acts of a switch.
const OR: char = '|';
/// What parts the steps that one press takes.
const THEN: char = ';';
/// The most controls in a lab's own row.
const ROW_MAX: usize = 3;

/// A control as its author wrote it.
pub(crate) struct Wished {
    pub(crate) line: usize,
    /// Such as `set:two-leaders raft.pre_vote = true`.
    pub(crate) address: String,
    /// Its words, as HTML.
    pub(crate) words: String,
    /// What the lab says when the experiment is over, as plain text: the link's title. Mostly empty.
    pub(crate) outcome: String,
}

/// What is wrong with a control, and what to do.
type Wrong = (String, String);

/// Whether a link is a control.
pub(crate) fn is_control(address: &str) -> bool {
    KINDS.iter().any(|kind| address.starts_with(kind))
}

/// What stands in the page's HTML for a control until it is written.
pub(crate) fn place(number: usize) -> String {
    format!("<!--control {number}-->")
}

/// Writes the controls of a page in their places.
pub(crate) fn fill(page: &mut Page, wished: &[Wished], problems: &mut Problems<'_>) {
    let written: Vec<String> = wished
        .iter()
        .map(|wished| {
            control(wished, page, problems).unwrap_or_else(|(what, help)| {
                problems.add(wished.line, what, help);
                String::new()
            })
        })
        .collect();
    for block in &mut page.body {
        let Block::Html(html) = block else { continue };
        for (number, control) in written.iter().enumerate() {
            *html = html.replace(&place(number), control);
        }
    }
}

/// Writes the controls of a lab's own row: for each its line, its words as HTML, and what has left its place in them.
pub(crate) fn row(all: &[(usize, String, Vec<Wished>)], block: &LabBlock, problems: &mut Problems<'_>) -> String {
    if let Some((line, ..)) = all.get(ROW_MAX) {
        problems.add(*line, format!("a lab's row has room for {ROW_MAX} controls"), "keep those that tell the story");
    }
    let mut written = String::new();
    for (line, html, wished) in all {
        let [wished] = &wished[..] else {
            let help = "write one link to `set:`, `do:` or `play:`, with words before it if you like";
            problems.add(*line, format!("there are {} controls here, not one", wished.len()), help);
            continue;
        };
        let (kind, what) = wished.address.split_once(':').unwrap_or_default();
        match control_of(block, kind, what, wished, problems) {
            Ok(control) => {
                let around = html.replace(&place(0), "");
                // A slider is called what one reads beside it.
                let named = control
                    .split_once("aria-label=\"")
                    .and_then(|(before, rest)| Some((before, rest.split_once('"')?.1)));
                let control = match (named, words_of(&around)) {
                    (Some((before, after)), words) if !words.is_empty() => {
                        format!("{before}aria-label=\"{words}\"{after}")
                    }
                    _ => control,
                };
                let label = match words_of(&around) {
                    label if label.is_empty() => String::new(),
                    label => format!(" role=\"group\" aria-label=\"{label}\""),
                };
                let inside = match html.split_once(&place(0)) {
                    Some((before, after)) if !before.is_empty() => format!("<span>{before}</span>{control}{after}"),
                    _ => html.replace(&place(0), &control),
                };
                written.push_str(&format!("<div class=\"row-control\"{label}>{inside}</div>"));
            }
            Err((what, help)) => problems.add(wished.line, what, help),
        }
    }
    written
}

/// The words of some HTML.
fn words_of(html: &str) -> String {
    let text = html.split('<').map(|piece| piece.split_once('>').map_or(piece, |(_, text)| text));
    text.collect::<String>().trim().to_owned()
}

fn control(wished: &Wished, page: &mut Page, problems: &mut Problems<'_>) -> Result<String, Wrong> {
    let (kind, rest) = wished.address.split_once(':').unwrap_or_default();
    let (id, what) = rest.trim().split_once(char::is_whitespace).unwrap_or((rest, ""));
    if let Some(block) = page.boards().find(|block| block.board.id == id) {
        if kind != "set" {
            return Err((format!("`{id}` is a history, and has no run"), format!("write <set:{id} 2 = read x 1>")));
        }
        let changed = labs::board::encode(&board::changed(&block.board, what)?);
        let button = button("board-set", &changed, "", &wished.words);
        return Ok(format!("<span class=\"control\" data-evidence=\"{id}\">{button}</span>"));
    }
    let Some(block) = page.lab(id) else {
        let help = suggest(id, page.labs().map(|block| block.lab.id.as_str()));
        return Err((format!("there is no lab `{id}` on this page"), help));
    };
    if kind != "attack" {
        return control_of(block, kind, what, wished, problems);
    }
    let claim = attack::read(what, block, wished.line)?;
    let button = button("attack", &labs::attack::to_text(&claim.preset), "", &wished.words);
    page.attacks.push(claim);
    Ok(format!("<span class=\"control\" data-evidence=\"{id}\">{button}</span>"))
}

/// Writes a control of a lab. `what` is its address without the lab's name.
fn control_of(
    block: &LabBlock,
    kind: &str,
    what: &str,
    wished: &Wished,
    problems: &mut Problems<'_>,
) -> Result<String, Wrong> {
    if kind != "do" && !wished.outcome.is_empty() {
        return Err(no_outcome());
    }
    let (key, inside) = match kind {
        "set" => setting(what.trim(), &wished.words, block)?,
        "do" => acts(what, wished, block, problems)?,
        "attack" => {
            return Err(("a lab has its own button to attack it".to_owned(), "put this in the text".to_owned()));
        }
        "open" => (String::new(), open(what.trim(), &wished.words)?),
        _ if what.trim() == "step" => (String::new(), button("step-on", "", "", &wished.words)),
        _ => (String::new(), play(what, &wished.words, block)?),
    };
    Ok(format!("<span class=\"control\" data-evidence=\"{}\"{key}>{inside}</span>", block.lab.id))
}

/// One of the things that a press does, in turn.
enum Step {
    Act(Action<Op>),
    /// A setting is turned: its key, `=` and its value, without spaces.
    Set(String),
    /// So much of the run passes at once.
    Wait(Span),
    /// Back to the lesson's own run, at this moment.
    From(Span),
    /// The run plays on, for so long if that is said.
    Play(Option<Span>),
}

impl Step {
    fn act(&self) -> Option<&Action<Op>> {
        if let Self::Act(act) = self { Some(act) } else { None }
    }

    /// As the page holds it: an act's code, or a sign with a setting or a length in µs.
    fn code(&self) -> String {
        match self {
            Self::Act(act) => code::encode_act(act),
            Self::Set(setting) => format!("={setting}"),
            Self::Wait(span) => format!("+{}", span.0),
            Self::From(span) => format!("@{}", span.0),
            Self::Play(None) => "!".to_owned(),
            Self::Play(Some(span)) => format!("!{}", span.0),
        }
    }
}

/// What does something: one button or several. Several are a switch if each has one act, and all of these last.
fn acts(what: &str, wished: &Wished, block: &LabBlock, problems: &mut Problems<'_>) -> Result<(String, String), Wrong> {
    let scenario = &block.lab.scenario;
    let mut step = |text: &str| {
        let (word, rest) = text.trim().split_once(' ').unwrap_or((text.trim(), ""));
        match (word, rest.parse::<Span>()) {
            ("from", Ok(span)) if Time(span.0) < scenario.until => Some(Step::From(span)),
            ("set", _) => {
                let setting = rest.replace(' ', "");
                let (key, value) = setting.split_once('=').unwrap_or((&setting, ""));
                turned(scenario, key, value).map_err(|(what, help)| problems.add(wished.line, what, help)).ok()?;
                Some(Step::Set(setting))
            }
            ("skip", Ok(span)) => Some(Step::Wait(span)),
            ("play", span) if span.is_ok() || rest.is_empty() => Some(Step::Play(span.ok())),
            ("from" | "skip" | "play", _) => {
                problems.add(wished.line, format!("`{rest}` is no time within the run"), format!("write `{word} 2s`"));
                None
            }
            _ => build::act(TomlText { text, first_line: wished.line }, scenario, problems).map(Step::Act),
        }
    };
    let steps = |text| parted(text, THEN).into_iter().map(&mut step).collect::<Option<Vec<_>>>();
    let Some(each) = parted(what, OR).into_iter().map(steps).collect::<Option<Vec<_>>>() else {
        return Ok(Default::default());
    };
    let words: Vec<&str> = if each.len() == 1 { vec![&wished.words] } else { wished.words.split(BETWEEN).collect() };
    if words.len() != each.len() {
        let what = format!("{} acts, and words for {}", each.len(), words.len());
        return Err((what, format!("part the words by `{BETWEEN}`, one for each act")));
    }
    let outcome = outcome(&wished.outcome, &each)?;
    let lasting = |steps: &Vec<Step>| match &steps[..] {
        [Step::Act(act)] if each.len() > 1 && active_action::has_detectable_effect(act) => Some(act.clone()),
        _ => None,
    };
    let pressed = each.iter().map(lasting).collect::<Option<Vec<_>>>().map(|acts| {
        let mut run = block.lab.start();
        run.seek(block.opening().poster);
        active_action::active_actions(&run, &acts)
    });
    let button = |(nth, (steps, words)): (usize, (&Vec<Step>, &str))| {
        let aims = steps.iter().find_map(Step::act).map_or_else(String::new, |act| aims(act, scenario));
        let on = pressed.as_ref().map_or_else(String::new, |pressed| format!(" aria-pressed=\"{}\"", pressed[nth]));
        button(
            "act",
            &steps.iter().map(Step::code).collect::<Vec<_>>().join(" "),
            &[&*aims, &on, &outcome].concat(),
            words,
        )
    };
    let kind = if pressed.is_some() { " data-switch" } else { "" };
    Ok((kind.to_owned(), each.iter().zip(words).enumerate().map(button).collect()))
}

/// The attribute with what the lab says at the end of an experiment. Only one that always comes out the same can say it.
fn outcome(text: &str, each: &[Vec<Step>]) -> Result<String, Wrong> {
    if text.is_empty() {
        return Ok(String::new());
    }
    if !matches!(each, [steps] if matches!(steps[..], [Step::From(_), .., Step::Play(Some(_)) | Step::Wait(_)])) {
        return Err(no_outcome());
    }
    // Subscript digits too: in a page they are made elements wherever they stand.
    let escaped = |c: char| {
        if matches!(c, '&' | '"' | '<' | '>' | '₀'..='₉') { format!("&#{};", u32::from(c)) } else { c.into() }
    };
    match text.chars().filter(|c| !matches!(c, '*' | '`')).count() {
        ..=SAID_MAX => Ok(format!(" data-outcome=\"{}\"", text.chars().map(escaped).collect::<String>())),
        letters => Err((format!("this outcome has {letters} characters"), format!("say it in {SAID_MAX}"))),
    }
}

fn no_outcome() -> Wrong {
    ("nobody can tell how this comes out".to_owned(), "make it one `do:`, from `from 2s` to `play 1s`".to_owned())
}

/// The attribute that names the nodes and the links that an act is about: the picture marks them while one points at it.
fn aims(act: &Action<Op>, scenario: &Scenario) -> String {
    let node = |who: &Target| match who {
        Target::Process(id) => Some((*id, scenario.nodes.get(id.index())?)),
        _ => None,
    };
    let link = |one, other| {
        let (one, other) = (node(one)?, node(other)?);
        Some(format!("{}-{}", one.min(other).1, one.max(other).1))
    };
    let mut names: Vec<String> = Vec::new();
    match (act, act.targets()) {
        (Action::Heal { .. } | Action::Shape { .. } | Action::Request { .. }, _) => {}
        (Action::CrashTorn { .. } | Action::SetFsync { .. }, _) | (_, Targets::Message(_)) => {}
        (_, Targets::Process(who)) => names.extend(node(who).map(|(_, name)| name.clone())),
        (_, Targets::Links(from, to)) => names.extend(from.zip(to).and_then(|(from, to)| link(from, to))),
        (_, Targets::Sides(groups)) => {
            for (nth, side) in groups.iter().enumerate() {
                for other in groups[nth + 1..].iter().flatten() {
                    names.extend(side.iter().filter_map(|one| link(one, other)));
                }
            }
        }
    }
    if names.is_empty() { String::new() } else { format!(" data-aims=\"{}\"", names.join(" ")) }
}

/// The pieces between these marks. What stands in quotes parts nothing.
fn parted(what: &str, mark: char) -> Vec<&str> {
    let mut quote = None;
    what.split(|c| {
        match quote {
            None if matches!(c, '"' | '\'') => quote = Some(c),
            Some(open) if open == c => quote = None,
            _ => {}
        }
        c == mark && quote.is_none()
    })
    .collect()
}

/// A button that does something to a lab. `more` is what else its element says.
fn button(does: &str, value: &str, more: &str, words: &str) -> String {
    format!("<button type=\"button\" data-do=\"{does}\" data-value=\"{value}\"{more}>{words}</button>")
}

fn open(what: &str, words: &str) -> Result<String, Wrong> {
    let unknown =
        || (format!("a lab has no details called `{what}`"), suggest(what, SHEETS.iter().map(|sheet| sheet.0)));
    let (_, sheet) = SHEETS.iter().find(|sheet| sheet.0 == what).ok_or_else(unknown)?;
    Ok(format!("<button type=\"button\" data-do=\"open\" data-tab=\"{sheet}\">{words}</button>"))
}

/// Plays from a moment. With a second one it stops there, at a pace that takes twenty seconds at most.
fn play(what: &str, words: &str, block: &LabBlock) -> Result<String, Wrong> {
    let lab = &block.lab;
    let moment = |text: &str| {
        let help = format!("write <play:{0} 2s> or <play:{0} 2s..5s>", lab.id);
        text.trim().parse::<Span>().map_err(|_| (format!("`{text}` is not a moment"), help))
    };
    let (from, to) = match what.split_once("..") {
        Some((from, to)) => (moment(from)?, Some(moment(to)?)),
        None => (moment(what)?, None),
    };
    if Time(from.0) >= lab.scenario.until || to.is_some_and(|to| Time(to.0) > lab.scenario.until) {
        let what = format!("lab `{}` ends at {}, before {}", lab.id, lab.scenario.until, to.unwrap_or(from));
        return Err((what, "choose an earlier time or raise `until`".to_owned()));
    }
    let stop = match to {
        Some(to) if to <= from => return Err((format!("{to} is not after {from}"), "swap them".to_owned())),
        Some(to) => format!(" data-until=\"{}\" data-slowed=\"{}\"", to.0, lab.slowed.min(pace(Span(to.0 - from.0)))),
        None => String::new(),
    };
    Ok(button("play-from", &from.0.to_string(), &stop, words))
}

/// What turns a setting: the attribute that names it, and what is pressed or dragged.
fn setting(what: &str, words: &str, block: &LabBlock) -> Result<(String, String), Wrong> {
    let lab = &block.lab;
    let form = || format!("write <set:{} KEY = VALUE>, or several values with commas between them", lab.id);
    let (key, values) = what.split_once('=').ok_or_else(|| (format!("`{what}` sets nothing"), form()))?;
    let (key, values) = (key.trim(), values.split(',').map(str::trim).collect::<Vec<_>>());
    let all = dials::list(&lab.scenario);
    let Some(found) = all.iter().find(|setting| setting.key == key) else {
        let help = suggest(key, all.iter().map(|setting| setting.key.as_str()));
        return Err((format!("lab `{}` has no setting `{key}`", lab.id), help));
    };
    let turned: Vec<Scenario> =
        values.iter().map(|value| turned(&lab.scenario, key, value)).collect::<Result<_, _>>()?;
    let own = turned.iter().position(|turned| *turned == lab.scenario);
    let inside = match (&values[..], words.split(BETWEEN).collect::<Vec<_>>()) {
        ([_], _) if own.is_some() => {
            let what = format!("lab `{}` has `{what}` from the start", lab.id);
            return Err((what, "name the value that the reader is to try".to_owned()));
        }
        ([value], _) => {
            let more = format!(" data-own=\"{}\"", found.dial.value_text());
            pressed(found, value, words, false, &more)
        }
        (_, each) if each.len() == values.len() => {
            let buttons = values.iter().zip(each).enumerate();
            buttons.map(|(nth, (value, words))| pressed(found, value, words, own == Some(nth), "")).collect()
        }
        (_, each) if each.len() == 1 && slides(&found.dial) => {
            let own = own.ok_or_else(|| {
                let help = format!("put how the lab has `{key}` among the values");
                (format!("this slider can't stand where lab `{}` is at first", lab.id), help)
            })?;
            let dials = turned.iter().flat_map(dials::list).filter(|setting| setting.key == key);
            let says: Vec<String> = dials.map(|setting| said(&setting.dial)).collect();
            slider(found, &values, &says, own)
        }
        (_, each) => {
            let what = format!("{} values, and words for {}", values.len(), each.len());
            return Err((what, format!("part the words by `{BETWEEN}`, one for each value")));
        }
    };
    Ok((format!(" data-key=\"{key}\""), inside))
}

/// The lab's scenario with a setting turned, if it can be.
fn turned(scenario: &Scenario, key: &str, value: &str) -> Result<Scenario, Wrong> {
    let mut turned = scenario.clone();
    dials::set(&mut turned, key, value).map_err(|refusal| (refusal.0, String::new()))?;
    Ok(turned)
}

/// Whether a setting has more and less.
fn slides(dial: &Dial) -> bool {
    matches!(dial, Dial::Duration { .. } | Dial::Number { .. } | Dial::Percentage(_) | Dial::DurationRange { .. })
}

fn pressed(setting: &Setting, value: &str, words: &str, on: bool, more: &str) -> String {
    button("dial", value, &format!(" aria-pressed=\"{on}\" title=\"{}\"{more}", setting.label), words)
}

/// How a setting stands, in words.
fn said(dial: &Dial) -> String {
    match dial {
        Dial::DurationRange { low, high, .. } if low == high => low.to_string(),
        Dial::DurationRange { low, high, .. } => format!("{low} to {high}"),
        other => other.value_text(),
    }
}

/// A slider with the values as its stops, and words that say where it stands.
fn slider(setting: &Setting, values: &[&str], says: &[String], own: usize) -> String {
    let (last, label, now) = (values.len() - 1, &setting.label, &says[own]);
    let (values, says) = (values.join(","), says.join(","));
    format!(
        "<input class=\"needs-script\" type=\"range\" max=\"{last}\" value=\"{own}\" data-on=\"slide\" \
         data-values=\"{values}\" data-says=\"{says}\" aria-label=\"{label}\" aria-valuetext=\"{now}\"><output>{now}</output>"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::read::{page, targets::Site};

    const LAB: &str = "\n\n```lab\nid = \"l\"\ntitle = \"T\"\ncaption = \"C\"\nprotocol = \"raft\"\nnodes = [\"A\", \"B\", \"C\"]\n\
                       clients = 1\nseed = 1\nuntil = \"9s\"\nposter = \"1s\"\n[raft]\nheartbeat = \"50ms\"\n```\n";

    /// The prose above a lab, and what is wrong with it.
    fn read(prose: &str) -> (String, Vec<String>) {
        let mut problems = Problems::of("a.md");
        let site = Site { targets: &Default::default(), here: "" };
        let read = page::read(&[prose, LAB].concat(), 1, None, &site, &mut Default::default(), &mut problems);
        let html = read.page.body.into_iter().find_map(|block| match block {
            Block::Html(html) => Some(html),
            _ => None,
        });
        (html.unwrap_or_default(), problems.into_vec().iter().map(ToString::to_string).collect())
    }

    #[track_caller]
    fn written_as(prose: &str) -> String {
        let (html, problems) = read(prose);
        assert_eq!(problems, [""; 0]);
        html
    }

    #[track_caller]
    fn refused(prose: &str, why: &str) {
        let (_, problems) = read(prose);
        assert!(problems.len() == 1 && problems[0].contains(why), "{prose}: {problems:?}");
    }

    #[test]
    fn one_value_is_a_button_that_knows_the_way_back() {
        let html = written_as("Turn on [*B*'s PreVote](<set:l raft.pre_vote = true>).");
        assert!(
            html.contains("<span class=\"control\" data-evidence=\"l\" data-key=\"raft.pre_vote\"><button"),
            "{html}"
        );
        assert!(html.contains("data-do=\"dial\" data-value=\"true\" aria-pressed=\"false\""), "{html}");
        assert!(html.contains("data-own=\"false\"><span class=\"nd\">B</span>’s PreVote</button></span>."), "{html}");
    }

    #[test]
    fn each_of_several_words_has_its_value_and_the_labs_own_is_pressed() {
        let html = written_as("PreVote is [off / on](<set:l raft.pre_vote=false,true>).");
        assert!(html.contains("data-value=\"false\" aria-pressed=\"true\""), "{html}");
        assert!(html.contains("data-value=\"true\" aria-pressed=\"false\""), "{html}");
    }

    #[test]
    fn several_lengths_are_a_slider() {
        let html = written_as("Beat every [50 ms](<set:l raft.heartbeat = 10ms, 50ms, 100ms>).");
        assert!(html.contains("type=\"range\" max=\"2\" value=\"1\""), "{html}");
        assert!(html.contains("data-says=\"10 ms,50 ms,100 ms\""), "{html}");
        assert!(html.contains("<output>50 ms</output>"), "{html}");
    }

    #[test]
    fn acts_and_moments_are_buttons() {
        let html = written_as("[Crash *C*](<do:l crash = \"C\">), then [play on](<play:l 2s>).");
        let act = html.split_once("data-do=\"act\" data-value=\"").and_then(|(_, rest)| rest.split('"').next());
        assert_eq!(code::decode_act(act.unwrap()), Ok(Action::Crash(sim::ProcessId(2).into())));
        assert!(html.contains("data-do=\"play-from\" data-value=\"2000000\">play on</button>"), "{html}");
        assert!(written_as("[on](<play:l step>)").contains("data-do=\"step-on\""));
    }

    #[test]
    fn an_act_names_what_it_is_aimed_at() {
        assert!(written_as("[x](<do:l crash = \"C\">)").contains("data-aims=\"C\""));
        let cut = written_as("[x](<do:l partition = [[\"B\", \"c1\"], [\"A\", \"C\"]]>)");
        assert!(cut.contains("data-aims=\"A-B B-C\""), "{cut}");
    }

    #[test]
    fn several_acts_are_a_switch_that_stands_as_the_run_does() {
        let html = written_as("*C* is [up / down](<do:l restart = \"C\" | crash = \"C\">).");
        assert!(html.contains("data-evidence=\"l\" data-switch><button type=\"button\" data-do=\"act\""), "{html}");
        assert!(html.contains("aria-pressed=\"true\">up<") && html.contains("aria-pressed=\"false\">down<"), "{html}");
        assert_eq!(parted("a = \"x | y\" | b", OR), ["a = \"x | y\" ", " b"]);
        refused("[a / b / c](<do:l restart = \"C\" | crash = \"C\">)", "2 acts, and words for 3");
    }

    #[test]
    fn writes_to_different_keys_are_each_pressed_by_themselves() {
        let [a, b] = ["a", "b"].map(|key| format!("write = {{ client = 'c1', key = '{key}', value = '1' }}"));
        let html = written_as(&format!("[a / b](<do:l {a} | {b}>)"));
        assert_eq!(html.matches("aria-pressed=\"false\"").count(), 2, "{html}");
    }

    #[test]
    fn acts_that_do_not_last_are_buttons_of_which_none_is_pressed() {
        let html = written_as("[a / b](<do:l crash = 'leader' | heal_all = true>)");
        assert_eq!(html.matches("data-do=\"act\"").count(), 2);
        assert!(!html.contains("data-switch") && !html.contains("aria-pressed"), "{html}");
    }

    #[test]
    fn one_press_takes_several_steps() {
        let html = written_as("[x](<do:l from 2s; pause = 'C'; skip 1100ms; resume = 'C'; play 1s>)");
        let [pause, resume] =
            [Action::Pause, Action::Resume].map(|act| code::encode_act(&act(sim::ProcessId(2).into())));
        assert!(html.contains(&format!("data-value=\"@2000000 {pause} +1100000 {resume} !1000000\"")), "{html}");
        assert!(written_as("[x](<do:l set raft.heartbeat = 20 ms; play>)").contains("\"=raft.heartbeat=20ms !\""));
        refused("[x](<do:l set raft.pre_vote = maybe>)", "`maybe` is not true or false");
        refused("[x](<do:l from 20s; play>)", "is no time within the run");
    }

    #[test]
    fn only_an_experiment_with_a_start_and_an_end_says_how_it_comes_out() {
        let html = written_as("[x](<do:l from 2s; crash = 'C'; play 1s> \"*c*₁ waits.\")");
        assert!(html.contains("data-outcome=\"*c*&#8321; waits.\""), "{html}");
        for address in ["do:l crash = 'C'; play 1s", "do:l from 2s; play", "play:l 2s..3s"] {
            refused(&format!("[x](<{address}> \"So.\")"), "nobody can tell how this comes out");
        }
    }

    #[test]
    fn a_span_is_played_within_twenty_seconds() {
        assert!(written_as("[x](<play:l 2s..2.1s>)").contains("data-until=\"2100000\" data-slowed=\"20\""));
        assert!(written_as("[x](<play:l 2s..9s>)").contains("data-until=\"9000000\" data-slowed=\"1\""));
        refused("[x](<play:l 2s..1s>)", "is not after");
        refused("[x](<play:l 2s..10s>)", "ends at 9000 ms");
    }

    #[test]
    fn a_sentence_changes_a_history_as_far_as_it_stays_one() {
        let with = |prose: &str| {
            let operations = "[{ by = 'A', does = 'write x 1', from = 5, to = 20 }, { by = 'A', does = 'read x 1', from = 30, to = 40 }]";
            format!(
                "{prose}\n\n```history\nid = 'h'\ntitle = 'T'\ncaption = 'C'\nprocesses = ['A']\noperations = {operations}\n```\n"
            )
        };
        assert!(written_as(&with("[x](<set:h 2 = read x nothing, 2 = 50..70>)")).contains("data-do=\"board-set\""));
        refused(&with("[x](<set:h 3 = read x 1>)"), "there is no operation `3`");
        refused(&with("[x](<set:h 2 = 10..40>)"), "two things at once");
        refused(&with("[x](<set:h 2 = 50..400>)"), "is no span");
        refused(&with("[x](<play:h 1s>)"), "has no run");
    }

    #[test]
    fn a_history_on_the_page_keeps_no_control_from_it() {
        let history =
            "\n\n```history\nid = \"h\"\ntitle = \"T\"\ncaption = \"C\"\nprocesses = [\"A\"]\noperations = []\n```\n";
        let html = written_as(&["[play on](<play:l 2s>)", history].concat());
        assert!(html.contains("data-do=\"play-from\""), "{html}");
    }

    #[test]
    fn what_a_lab_can_t_do_is_refused_where_it_is_written() {
        refused("[x](<set:m raft.pre_vote = true>)", "there is no lab `m` on this page");
        refused("[x](<set:l raft.pre_vot = true>)", "did you mean `raft.pre_vote`?");
        refused("[x](<set:l raft.pre_vote = maybe>)", "`maybe` is not true or false");
        refused("[x](<set:l raft.pre_vote = false>)", "from the start");
        refused("[x](<set:l raft.pre_vote>)", "sets nothing");
        refused("[a / b / c](<set:l raft.pre_vote = true, false>)", "2 values, and words for 3");
        refused(
            "[20 ms](<set:l raft.heartbeat = 10ms, 20ms>)",
            "put how the lab has `raft.heartbeat` among the values",
        );
        refused("[x](<do:l crash = \"D\">)", "`D`");
        refused("[x](<play:l 10s>)", "ends at 9000 ms");
        refused("[x](<open:l log>)", "did you mean `logs`?");
        refused("[x](<play:l soon>)", "is not a moment");
        refused("## [x](<play:l 1s>)", "a heading can't hold");
    }
}
