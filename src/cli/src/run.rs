//! `cutset run`: one lab without a page. Prints what happens, how things stand in the end, and the trace's hash; and
//! whether what is claimed of it holds.

use std::fmt::Write as _;
use std::path::Path;

use course::claims::{self, Failure};
use course::problem::suggest;
use course::transcript;
use labs::LessonText;
use labs::{Claim, Lab, Size, link};
use model::headline::Headline;
use model::view::{EventView, Figure, View, Violation};
use serde::Serialize;
use sim::{Span, Time};

use crate::out;
use crate::problem::Problem;

/// Which lab, and how far.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Options {
    /// A lab: a TOML file that holds what a `lab` block holds, or LESSON.md#LAB-ID, or a link to a run
    lab: String,
    /// Until when, such as 4s or 350ms; unless given to the lab's end, or to the moment that a link opens at
    #[arg(long)]
    until: Option<Span>,
    /// Print one JSON value, with every event
    #[arg(long)]
    json: bool,
    /// Also say whether the lab's claims hold, its poster's moment is reached, and its challenge can be solved; ends with 1
    /// if not
    #[arg(long)]
    claims: bool,
}

/// Runs the lab and prints the account of it.
pub(crate) fn run(options: &Options) -> Result<(), Problem> {
    let shared = shared(&options.lab)?;
    if options.claims && shared.is_some() {
        return Err(Problem("a link to a run claims nothing: name the lab that it comes from".to_owned()));
    }
    let until = options.until.map(|span| Time(span.0)).or(shared.as_ref().map(|lab| lab.poster));
    let found = match shared {
        Some(lab) => {
            Found { lab, lesson_text: LessonText::default(), claims: Vec::new(), file: options.lab.clone(), line: 0 }
        }
        None => look_up(&options.lab)?,
    };
    let mut account = Account::of(&found.lab, until)?;
    if until.is_some_and(|until| until > found.lab.scenario.until) {
        out::complain(format_args!("lab {} ends at {}", found.lab.id, found.lab.scenario.until));
    }
    account.claims = options.claims.then(|| Verdict::of(&found));
    if options.json {
        out::line(serde_json::to_string_pretty(&account).map_err(|error| Problem(error.to_string()))?);
    } else {
        out::print(account.in_words());
    }
    match &account.claims {
        Some(Verdict { failed, .. }) if !failed.is_empty() => {
            Err(Problem(format!("lab {} claims what does not happen", found.lab.id)))
        }
        _ => Ok(()),
    }
}

/// What a run came to.
#[derive(Debug, Serialize)]
struct Account {
    lab: String,
    until: Time,
    events: Vec<EventView>,
    view: View,
    headline: Option<Headline>,
    figures: Vec<Figure>,
    /// In hexadecimal digits: JSON's numbers can't hold 64 bits.
    hash: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    claims: Option<Verdict>,
}

/// What became of a lab's claims.
#[derive(Debug, Serialize)]
struct Verdict {
    replayed: usize,
    failed: Vec<Failure>,
}

impl Verdict {
    fn of(found: &Found) -> Self {
        let report = claims::replay_alone(&found.file, found.line, &found.lab, &found.claims);
        Self { replayed: report.replayed, failed: report.failed }
    }
}

impl Account {
    fn of(lab: &Lab, until: Option<Time>) -> Result<Self, Problem> {
        let mut run = lab.scenario.start().map_err(|invalid| Problem(format!("lab {}: {invalid}", lab.id)))?;
        run.seek(until.unwrap_or(run.end_time()));
        let now = run.cursor_time();
        Ok(Self {
            lab: lab.id.clone(),
            until: now,
            events: run.events(Time::ZERO, now),
            view: run.view(),
            headline: run.headline(),
            figures: run.summary().figures,
            hash: format!("{:016x}", run.trace_hash()),
            claims: None,
        })
    }

    /// The key events, what has just happened, each node's state, the figures, broken promises, and the hash; and what became of the claims.
    fn in_words(&self) -> String {
        let mut words = String::new();
        let mut line =
            |text: std::fmt::Arguments<'_>| writeln!(words, "{text}").expect("writing to memory does not fail");
        for event in self.events.iter().filter(|event| event.kind.belongs_in_run_summary()) {
            line(format_args!("{:>12}  {}", event.at.to_string(), event.text));
        }
        line(format_args!("\nAt {}:", self.until));
        if let Some(headline) = &self.headline {
            line(format_args!("  {}", headline.text));
        }
        for sentence in transcript::state(&self.view) {
            line(format_args!("  {sentence}"));
        }
        for Figure { name, value, .. } in &self.figures {
            line(format_args!("  {name}: {value}"));
        }
        for promise in &self.view.invariants {
            if let Some(Violation { at, description: facts, .. }) = &promise.violation {
                line(format_args!("  Broken at {at}: {}: {facts}", promise.name));
            }
        }
        line(format_args!("\ntrace hash {}", self.hash));
        if let Some(Verdict { replayed, failed }) = &self.claims {
            line(format_args!(""));
            failed.iter().for_each(|failure| line(format_args!("{failure}")));
            line(format_args!("{replayed} claims replayed, {} false", failed.len()));
        }
        words
    }
}

/// The run of a link, as a lab that opens at the link's moment; `None` if this is no link to a run.
fn shared(name: &str) -> Result<Option<Lab>, Problem> {
    let Some(asked) = link::read(name).filter(|asked| !asked.run.is_empty()) else { return Ok(None) };
    let bad = |bad| Problem(format!("the link's run can't be read: {bad}"));
    let (scenario, poster) = labs::decode_run(&asked.run).map_err(bad)?;
    Ok(Some(Lab {
        id: asked.lab,
        title: String::new(),
        number: String::new(),
        caption: String::new(),
        scenario,
        poster,
        size: Size::default(),
        panels: Vec::new(),
        controls: Vec::new(),
        slowed: 1,
        challenge: None,
    }))
}

/// A lab with what is claimed of it, and where it begins.
struct Found {
    lab: Lab,
    lesson_text: LessonText,
    claims: Vec<Claim>,
    file: String,
    line: usize,
}

/// Finds the lab that a command line names.
pub(crate) fn find(name: &str) -> Result<Lab, Problem> {
    look_up(name).map(|found| found.lab)
}

/// The same with the lesson's own words for it; a lab in a file of its own has only its `[stake]` and `[promise]`.
pub(crate) fn find_told(name: &str) -> Result<(Lab, LessonText), Problem> {
    if lesson_and_id(name).is_some() {
        return look_up(name).map(|found| (found.lab, found.lesson_text));
    }
    let text = course::saved::text(Path::new(name)).map_err(|problem| Problem::of_course(&[problem]))?;
    course::lab_file::parse_with_lesson_text(name, &text).map_err(|found| Problem::of_course(&found))
}

/// Splits the name of a lesson's lab. The id is empty if only the lesson is named.
fn lesson_and_id(name: &str) -> Option<(&str, &str)> {
    name.split_once('#').or_else(|| name.ends_with(".md").then_some((name, "")))
}

fn look_up(name: &str) -> Result<Found, Problem> {
    let Some((file, id)) = lesson_and_id(name) else {
        let (lab, claims) = course::lab_file::read(Path::new(name)).map_err(|found| Problem::of_course(&found))?;
        return Ok(Found { lab, lesson_text: LessonText::default(), claims, file: name.to_owned(), line: 1 });
    };
    let file = Path::new(file);
    let content = file.ancestors().find(|folder| folder.join("course.toml").is_file()).ok_or_else(|| {
        Problem(format!("{} is no lesson of a course: no folder above it holds a course.toml", file.display()))
    })?;
    let course = crate::stock::read_course(content)?;
    let same = |page: &str| [page.into(), content.join(page)].iter().any(|path: &std::path::PathBuf| path == file);
    let page = course
        .pages()
        .find(|page| same(&page.file))
        .ok_or_else(|| Problem(format!("{} is no page of the course in {}", file.display(), content.display())))?;
    let Some(block) = page.lab(id) else {
        let help = suggest(id, page.labs().map(|block| block.lab.id.as_str()));
        return Err(Problem(format!("{} has no lab `{id}`; {help}", file.display())));
    };
    let answers = page.predicts().filter(|predict| predict.plate == id).flat_map(|predict| &predict.claims);
    Ok(Found {
        lab: block.lab.clone(),
        lesson_text: block.lesson_text.clone(),
        claims: block.claims.iter().chain(answers).cloned().collect(),
        file: page.file.clone(),
        line: block.line,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const LESSON: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../content/agreement/electing-a-leader.md");

    const FILE: &str = r#"
        id = "alone"
        title = "Three servers"
        caption = "They elect a leader."
        protocol = "raft"
        nodes = ["A", "B", "C"]
        seed = 7
        until = "2s"
        poster = "1s"
        [[at]]
        time = "500ms"
        do = { crash = "leader" }
    "#;

    fn lab(toml: &str) -> Result<Lab, Problem> {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("lab.toml");
        std::fs::write(&path, toml).unwrap();
        find(path.to_str().unwrap())
    }

    #[test]
    fn a_run_is_told_by_its_key_events_its_last_state_and_its_hash() {
        let account = Account::of(&lab(FILE).unwrap(), None).unwrap();
        let words = account.in_words();
        for part in
            ["becomes leader of term 1\n", "\nAt 2000 ms:\n", " is down.\n", &format!("trace hash {}\n", account.hash)]
        {
            assert!(words.contains(part), "{part:?} is not in:\n{words}");
        }
    }

    #[test]
    fn the_same_lab_has_the_same_hash_and_another_moment_has_another() {
        let lab = lab(FILE).unwrap();
        let hash = |until| Account::of(&lab, Some(Time(until))).unwrap().hash;
        assert_eq!(hash(1_000_000), hash(1_000_000));
        assert_ne!(hash(1_000_000), hash(2_000_000));
    }

    #[test]
    fn json_holds_every_event_and_the_hash_as_text() {
        let account = Account::of(&lab(FILE).unwrap(), Some(Time(400_000))).unwrap();
        let json: serde_json::Value = serde_json::to_value(&account).unwrap();
        assert_eq!(json["events"].as_array().map(Vec::len), Some(account.events.len()));
        assert_eq!(json["hash"].as_str().map(str::len), Some(16));
        assert_eq!(json["until"], 400_000);
        assert_eq!(json["view"]["nodes"][2]["name"], "C");
    }

    #[test]
    fn a_file_that_is_wrong_is_told_with_its_place_and_the_nearest_key() {
        let problem = lab(&FILE.replace("seed =", "sede =")).unwrap_err().to_string();
        assert!(problem.contains("lab.toml:7: ") && problem.contains("`seed`"), "{problem}");
    }

    #[test]
    fn a_files_picture_is_read_and_its_broker_isnt_called_empty() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("lab.toml");
        let read = |picture: &str| {
            let text = format!("protocol = 'consumers'\nnodes = ['A', 'B', 'C']\nstake.picture = '{picture}'");
            std::fs::write(&path, text).unwrap();
            find_told(path.to_str().unwrap())
        };
        let (lab, lesson_text) = read("topic").unwrap();
        assert!(lesson_text.stake.has_scene() && read("gossip").is_err());
        assert!(Account::of(&lab, None).unwrap().in_words().contains("B is a broker.\n"));
    }

    #[test]
    fn a_file_needs_only_a_protocol_and_nodes() {
        let lab = lab("protocol = 'raft'\nnodes = ['A']").unwrap();
        assert!(Account::of(&lab, None).unwrap().in_words().contains("\nAt 10000 ms:\n"));
    }

    #[test]
    fn a_value_of_the_wrong_kind_is_told_without_names_of_types() {
        for (wrong, help) in [("'7'", "write a whole number without quotes"), ("-7", "write a whole number, 0 or more")]
        {
            let problem = lab(&FILE.replace("seed = 7", &format!("seed = {wrong}"))).unwrap_err().to_string();
            assert!(problem.ends_with(help), "{problem}");
        }
    }

    #[test]
    fn reads_lock_waits_redeliveries_and_figures_are_told() {
        let file = r#"
            protocol = "programs"
            nodes = ["A", "B", "D"]
            clients = 1
            at = [{ time = "0s", do = { take = { client = "c1", key = "orders", count = 2 } } }]
            [programs]
            database = "D"
            rows = ["jars = 5"]
            figures = ["Jars left: jars"]
            service = [
                { name = "Shop", nodes = ["A"], version = [{ steps = ["begin", "read jars", "take 1 from jars", "note for Mail", "commit"] }] },
                { name = "Mail", nodes = ["B"], version = [{ steps = ["wait 1500 ms"] }] },
            ]
        "#;
        let words = Account::of(&lab(file).unwrap(), None).unwrap().in_words();
        for part in ["A reads jars: 5\n", "lock on jars\n", "redelivers order 1 to B\n", "  Jars left: 3\n"] {
            assert!(words.contains(part), "{part:?} is not in:\n{words}");
        }
    }

    #[test]
    fn a_link_gives_the_run_that_it_was_made_of() {
        let scenario = lab(FILE).unwrap().scenario;
        let address = link::to("https://example.org/", "alone", &scenario, Time(700_000));
        let read = shared(&format!("{address}).")).unwrap().unwrap();
        assert_eq!((read.id.as_str(), read.poster, read.scenario), ("alone", Time(700_000), scenario));
        let problem = shared("https://example.org/#lab=alone&run=AgEF").unwrap_err().to_string();
        assert!(problem.contains("the link's run can't be read: the code "), "{problem}");
        assert_eq!(shared("lesson.md#two-leaders"), Ok(None));
    }

    #[test]
    fn a_lab_of_a_lesson_is_found_by_its_file_and_its_id() {
        assert_eq!(find(&format!("{LESSON}#two-leaders")).unwrap().id, "two-leaders");
        let problem = find(&format!("{LESSON}#three-leaders")).unwrap_err().to_string();
        assert!(problem.contains("no lab `three-leaders`; did you mean `two-leaders`?"), "{problem}");
        let problem = find(LESSON).unwrap_err().to_string();
        assert!(problem.contains("no lab ``; choose from two-leaders, "), "{problem}");
        let problem = find("nowhere/lesson.md#lab").unwrap_err().to_string();
        assert!(problem.contains("no folder above it holds a course.toml"), "{problem}");
    }
}
