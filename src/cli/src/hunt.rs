//! `cutset hunt`: one lab, many seeds, random faults. Stops at the first broken promise and writes the smallest
//! scenario that breaks it.

use std::fmt::Write as _;
use std::io::{IsTerminal, Write as _, stderr};
use std::path::{Path, PathBuf};
use std::thread;
use std::time::{Duration, Instant};

use check::history::Level;
use check::hunt::{Found, Judge, Kind, Mix, Outcome, Shape, Stopped, Tally, as_it_stands, hunt, judge};
use course::problem::suggest;
use labs::Lab;
use labs::LessonText;
use labs::attack::{DeclaredPromise, Target};
use labs::write::{Heading, lab_toml};
use registry::Scenario;
use sim::{Span, Time};

use crate::out;
use crate::problem::Problem;
use crate::run::{find, find_told};
use crate::seeds::Seeds;

/// Which lab, how long, and what happens to it.
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = about_kinds())]
pub(crate) struct Options {
    /// A lab: a TOML file that holds what a `lab` block holds, or LESSON.md#LAB-ID
    lab: String,
    /// The seeds to try, such as 0..2000 (the last is not tried) or 7
    #[arg(long, default_value = "0..1000")]
    seeds: Seeds,
    /// The most faults and requests of a run
    #[arg(long, default_value_t = 40)]
    faults: u32,
    /// How many runs at once; as many as there are cores unless given
    #[arg(long)]
    jobs: Option<u32>,
    /// How long each run is
    #[arg(long = "for", default_value = "60s")]
    length: Span,
    /// Which kinds of faults, separated by commas
    #[arg(long, value_delimiter = ',', value_parser = kind)]
    kinds: Vec<Kind>,
    /// Count only this promise, such as "Election safety"
    #[arg(long)]
    promise: Option<String>,
    /// The cluster also has to recover within this span after the last fault
    #[arg(long, num_args = 0..=1, default_missing_value = "5s")]
    live: Option<Span>,
    /// What clients saw also has to satisfy this model, such as linearizable or read-your-writes
    #[arg(long)]
    consistency: Option<Level>,
    /// Do what "Attack it" does in the page: check the lab's own promise, first in its own run
    #[arg(long, conflicts_with_all = ["promise", "live", "length"])]
    attack: bool,
    /// Where to write the smallest scenario that breaks the promise; hunt-SEED.toml unless given
    #[arg(long)]
    out: Option<PathBuf>,
}

/// A kind of fault by its word.
fn kind(word: &str) -> Result<Kind, String> {
    let help = || suggest(word, Kind::all().map(Kind::word));
    word.parse().map_err(|_| format!("there is no kind of fault `{word}`; {}", help()))
}

/// All kinds of faults by their words, and why some are off unless they are asked for.
fn about_kinds() -> String {
    let words = |beyond: bool| Kind::all().filter(move |kind| kind.beyond().is_some() == beyond);
    let usual: Vec<&str> = words(false).map(Kind::word).collect();
    let mut text = format!("Kinds of faults: {}.\nOff unless asked for:\n", usual.join(", "));
    for kind in words(true) {
        writeln!(text, "  {kind}: {}", kind.beyond().unwrap_or_default()).expect("writing to memory does not fail");
    }
    text
}

/// Hunts, and says what came of it.
pub(crate) fn run(options: &Options) -> Result<(), Problem> {
    let (lab, lesson_text) =
        if options.attack { find_told(&options.lab)? } else { (find(&options.lab)?, LessonText::default()) };
    check_promise(&lab, options)?;
    if options.consistency.is_some() && !lab.scenario.protocol.is_plain_store() {
        return Err(Problem(format!("lab {} is not a key-value store, so --consistency can't judge it", lab.id)));
    }
    let cores = || thread::available_parallelism().map_or(1, |cores| u32::try_from(cores.get()).unwrap_or(u32::MAX));
    let mix = if options.kinds.is_empty() { Mix::default() } else { Mix::of(options.kinds.iter().copied()) };
    let mut how = check::hunt::Options {
        seeds: options.seeds.into(),
        faults: options.faults,
        mix,
        until: Time(options.length.0),
        judge: Judge {
            promise: options.promise.clone(),
            live: options.live,
            consistency: options.consistency,
            lab: None,
        },
        jobs: options.jobs.unwrap_or_else(cores),
        ..check::hunt::Options::default()
    };
    let mut own_failure = None;
    if options.attack {
        let declared = DeclaredPromise::of(&lesson_text.attack);
        own_failure = aim(&mut how, &Target { run: lab.scenario.clone(), declared }, options)
            .map_err(|why| Problem(format!("lab {}: {why}", lab.id)))?;
    } else {
        warn(&Scenario { until: how.until, ..lab.scenario.clone() }, options);
    }
    let mut progress = Progress::new(options.seeds.end - options.seeds.start);
    let is_own_run = own_failure.is_some();
    let outcome = match own_failure {
        Some(found) => Ok(Outcome::Found(Box::new(found))),
        None => hunt(&lab.scenario, &how, |tally| progress.tell(tally)),
    };
    progress.end();
    match outcome.map_err(|invalid| Problem(format!("lab {}: {invalid}", lab.id)))? {
        Outcome::Clean(tally) => {
            out::line(format_args!("No promise was broken: {}", amount(&tally, progress.start.elapsed())));
            out::print(unjudged(&tally));
            Ok(())
        }
        Outcome::Found(found) => {
            let out = options.out.clone().unwrap_or_else(|| PathBuf::from(format!("hunt-{}.toml", found.seed)));
            std::fs::write(&out, toml(&found))
                .map_err(|error| Problem(format!("{} can't be written: {error}", out.display())))?;
            out::print(account(&found, is_own_run, &out));
            out::line(format_args!("Tried: {}", amount(&found.tally, progress.start.elapsed())));
            out::print(unjudged(&found.tally));
            Err(Problem(format!("a promise was broken; `cutset run {}` replays how", out.display())))
        }
    }
}

/// Aims the hunt at a lab's promise, and names it. Returns the failure of the lab's own run, if that breaks it.
fn aim(how: &mut check::hunt::Options, target: &Target, options: &Options) -> Result<Option<Found>, String> {
    target.check()?;
    let (attack, promise) = (target.options(&target.default_plan()), target.promise());
    (how.until, how.judge.lab) = (attack.until, attack.judge.lab);
    if options.kinds.is_empty() {
        how.mix = attack.mix;
    }
    let checked: Vec<_> = promise.checked.into_iter().chain(options.consistency.map(judge::history_promise)).collect();
    out::line(format_args!("Checked: {}", checked.join("; ")));
    if !promise.waived.is_empty() {
        out::line(format_args!("Not promised with these settings: {}", promise.waived.join("; ")));
    }
    as_it_stands(&target.own_run(), how).map_err(|invalid| invalid.to_string())
}

/// A promise that the lab does not make would never be broken.
fn check_promise(lab: &Lab, options: &Options) -> Result<(), Problem> {
    let Some(name) = &options.promise else { return Ok(()) };
    let history = options.consistency.map(judge::history_promise);
    let mut known: Vec<&str> =
        judge::promises(&lab.scenario).map_err(|invalid| Problem(format!("lab {}: {invalid}", lab.id)))?;
    known.extend(history.as_deref());
    if !known.contains(&name.as_str()) {
        let help = suggest(name, known);
        return Err(Problem(format!("lab {} makes no promise `{name}`; {help}", lab.id)));
    }
    if [judge::LEADS_AGAIN, judge::READS_AGAIN].contains(&name.as_str()) && options.live.is_none() {
        return Err(Problem(format!("`{name}` is only judged with --live")));
    }
    Ok(())
}

/// Tells of what was asked for and will not be done.
fn warn(scenario: &Scenario, options: &Options) {
    let shape = Shape::of(scenario, options.faults, &Mix::default()).leaving(options.live, scenario.until);
    for kind in options.kinds.iter().filter(|kind| !shape.has(**kind)) {
        out::complain(format_args!("no run of this lab has the fault `{kind}`: its protocol knows no such thing"));
    }
    let quiet = scenario.until.since(shape.quiet_from);
    if let Some(live) = options.live.filter(|live| *live > quiet) {
        out::complain(format_args!(
            "whether the cluster recovers within {live} is not judged: only the last {quiet} of a run are without faults; raise --for"
        ));
    }
}

/// Which runs were not judged to their end, and why.
fn unjudged(tally: &Tally) -> String {
    tally.stopped.as_ref().map_or_else(String::new, |Stopped { runs, seed, first }| {
        let runs = if *runs == 1 { "1 run".to_owned() } else { format!("{runs} runs") };
        format!("A limit of the simulator stopped {runs} before the end, first that of seed {seed}: {first}\n")
    })
}

/// What was found, in words.
fn account(found: &Found, is_own_run: bool, out: &Path) -> String {
    let run = if is_own_run { "The lab's own run".to_owned() } else { format!("Seed {}", found.seed) };
    let (broken, small) = (&found.broken, &found.shrunk_broken);
    format!(
        "{run} breaks a promise at {}: {}: {}\nOf its {} actions {} are left after {} runs. With them, at {}: {}\nWritten to {}\n",
        broken.at,
        broken.promise,
        broken.facts,
        found.staged.script.len(),
        found.shrunk.script.len(),
        found.shrink_runs,
        small.at,
        small.facts,
        out.display(),
    )
}

/// The smallest scenario as a lab's file.
fn toml(found: &Found) -> String {
    let small = &found.shrunk_broken;
    let remark = format!("Found by `cutset hunt` with seed {}.\n{} breaks at {}.", found.seed, small.promise, small.at);
    let heading = Heading {
        id: &format!("hunt-{}", found.seed),
        title: &small.promise,
        caption: &small.facts,
        poster: small.at.min(found.shrunk.until),
        remark: &remark,
    };
    lab_toml(&found.shrunk, &heading)
}

/// How much was tried, and how fast.
fn amount(tally: &Tally, took: Duration) -> String {
    let each_second = |count: u64| u128::from(count) * 1_000 / took.as_millis().max(1);
    let simulated = tally.simulated_us / 1_000_000;
    format!(
        "{}, {simulated} simulated seconds, {} events in {} s ({} seeds and {} simulated seconds a second)",
        model::words::count_with_noun(tally.seeds, "seed"),
        tally.events,
        took.as_secs(),
        each_second(tally.seeds),
        each_second(simulated),
    )
}

/// Tells how far a hunt has come: often on a terminal, a line now and then elsewhere.
struct Progress {
    seeds: u64,
    start: Instant,
    told: Instant,
    on_terminal: bool,
}

impl Progress {
    fn new(seeds: u64) -> Self {
        let now = Instant::now();
        Self { seeds, start: now, told: now, on_terminal: stderr().is_terminal() }
    }

    fn tell(&mut self, tally: &Tally) {
        let pause = if self.on_terminal { Duration::from_millis(200) } else { Duration::from_secs(30) };
        if self.told.elapsed() < pause {
            return;
        }
        self.told = Instant::now();
        let line = format!("of {}: {}", self.seeds, amount(tally, self.start.elapsed()));
        // Progress that nobody can be told of is no reason to stop.
        let _nobody_reads = if self.on_terminal {
            write!(stderr(), "\r\x1b[K{line}").and_then(|()| stderr().flush())
        } else {
            writeln!(stderr(), "{line}")
        };
    }

    /// Leaves the terminal's line empty.
    fn end(&self) {
        if self.on_terminal {
            let _nobody_reads = write!(stderr(), "\r\x1b[K");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILE: &str = r#"
        id = "half"
        title = "Four servers"
        caption = "Half of them are enough."
        protocol = "raft"
        nodes = ["A", "B", "C", "D"]
        seed = 7
        until = "5s"
        poster = "1s"
        [[clients]]
        name = "c1"
        write_every = "100ms"
        [raft.rules]
        quorum_of_half = true
    "#;

    fn options(lab: &Path, out: &Path) -> Options {
        Options {
            lab: lab.display().to_string(),
            seeds: "0..50".parse().unwrap(),
            faults: 20,
            jobs: Some(2),
            length: Span::from_secs(5),
            kinds: Vec::new(),
            promise: Some("Election safety".to_owned()),
            live: None,
            consistency: None,
            attack: false,
            out: Some(out.to_owned()),
        }
    }

    #[test]
    fn what_is_found_is_written_as_a_lab_that_breaks_the_same_promise_when_it_is_run() {
        let folder = tempfile::tempdir().unwrap();
        let (lab, out) = (folder.path().join("half.toml"), folder.path().join("found.toml"));
        std::fs::write(&lab, FILE).unwrap();
        let problem = run(&options(&lab, &out)).unwrap_err().to_string();
        assert!(problem.contains("`cutset run "), "{problem}");
        let found = find(out.to_str().unwrap()).unwrap();
        let verdict = Judge::default().judge(&found.scenario).unwrap();
        assert_eq!(verdict.broken.map(|broken| broken.promise).as_deref(), Some("Election safety"));
    }

    #[test]
    fn an_attack_judges_by_the_promise_in_the_file() {
        let folder = tempfile::tempdir().unwrap();
        let (lab, out) = (folder.path().join("lab.toml"), folder.path().join("found.toml"));
        let promise = "[promise]\ntext = 'Nobody leads'\nthat = { leaders = 0 }";
        std::fs::write(&lab, FILE.replace("= true", "= false") + promise).unwrap();
        run(&Options { attack: true, promise: None, ..options(&lab, &out) }).unwrap_err();
        let found = find(out.to_str().unwrap()).unwrap();
        assert_eq!((&*found.title, found.scenario.seed), ("Nobody leads", 7));
    }

    #[test]
    fn with_the_rule_kept_nothing_is_found_and_nothing_written() {
        let folder = tempfile::tempdir().unwrap();
        let (lab, out) = (folder.path().join("whole.toml"), folder.path().join("found.toml"));
        std::fs::write(&lab, FILE.replace("quorum_of_half = true", "quorum_of_half = false")).unwrap();
        run(&options(&lab, &out)).unwrap();
        assert!(!out.exists());
    }
}
