//! `cutset check`: what a history of clients satisfies, and if it does not, why. [`histories`] describes the formats.

mod input;
mod picture;
mod transactions;

use std::path::PathBuf;
use std::process::ExitCode;
use std::thread;

use ::check::history::{Level, Limits, ModelKind, Options as Judging, Report, Verdict};
use course::problem::suggest;
use history_formats::transactions::levels::NamedLevel;
use history_formats::{First, Pairs, Reading, Recorded, first, report};

use crate::out;
use crate::problem::Problem;

/// Which history, and what it has to satisfy.
#[derive(Clone, Debug, clap::Args)]
#[command(
    after_help = "Transactions on registers and lists, such as {:type :ok, :f :txn, :process 0, :value [[:r 1 [7]] \
                        [:append 1 8]]}, are recognized without a flag. They get a verdict on read committed, snapshot \
                        isolation and serializability, and each anomaly is named and explained. Every write to a key needs \
                        a value of its own. Real time is checked with --consistency strict-serializable. --model, --pairs, \
                        --html and --jobs apply only to single operations.\n\n\
                        Exits with 0 if the history satisfies the model, 1 if it does not, 2 if it can't be read or no \
                        operation in it succeeded, 3 if that is not known: a limit was met, or the model is not checked."
)]
pub(crate) struct Options {
    /// A history in JSON or EDN, a log of Jepsen's, or a folder of its store; - for what comes in
    history: PathBuf,
    /// What the clients shared: register, kv, mutex or queue; seen from what they ask unless given
    #[arg(long, value_parser = model)]
    model: Option<ModelKind>,
    /// What it has to satisfy: linearizable, sequential, causal, pram, read-your-writes, monotonic-reads,
    /// monotonic-writes, writes-follow-reads; for transactions strict-serializable, serializable, snapshot-isolation,
    /// read-committed, or another of Elle's levels; or strongest, for all that it does satisfy [default: linearizable, or serializable for transactions]
    #[arg(long)]
    consistency: Option<Asked>,
    /// What was there before the first event: a value, the process that holds a lock, or the list that is in a queue;
    /// for one key, KEY=VALUE. Can be given several times
    #[arg(long, value_name = "[KEY=]VALUE", allow_hyphen_values = true)]
    initial: Vec<First>,
    /// What a value [a b] is: split for the value b of the key a, whole for one value; seen from all values unless given
    #[arg(long)]
    pairs: Option<Pairs>,
    /// Take a number and its digits as text, such as 4 and "4", for two values
    #[arg(long)]
    exact_values: bool,
    /// Print one JSON value
    #[arg(long)]
    json: bool,
    /// Write a page with the picture
    #[arg(long, value_name = "FILE")]
    html: Option<PathBuf>,
    /// The most steps of each search
    #[arg(long, default_value_t = Limits::default().steps)]
    steps: u64,
    /// The most memory of each search, in MiB
    #[arg(long, default_value_t = Limits::default().bytes >> 20)]
    memory: u64,
    /// How many keys are judged at once; as many as there are cores unless given
    #[arg(long)]
    jobs: Option<u32>,
}

impl Options {
    fn reading(&self) -> Reading {
        Reading { pairs: self.pairs, is_exact: self.exact_values }
    }

    fn limits(&self) -> Limits {
        Limits { steps: self.steps, bytes: self.memory.saturating_mul(1 << 20) }
    }
}

/// Which models are asked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Asked {
    One(Level),
    Isolation(NamedLevel),
    Strongest,
}

impl std::str::FromStr for Asked {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        // As SQL and Clojure write them too: `READ COMMITTED`, `:read-committed`.
        let word = text.trim().trim_start_matches(':').to_lowercase().replace([' ', '_'], "-");
        if word == "strongest" {
            return Ok(Self::Strongest);
        }
        if let Some(level) = NamedLevel::find(&word) {
            return Ok(Self::Isolation(level));
        }
        let levels = Level::ALL.map(Level::word).into_iter().chain(NamedLevel::all().map(|level| level.word));
        let all = levels.chain(["strongest"]);
        let unknown = |_| format!("`{text}` is no consistency model; {}", suggest(&word, all));
        word.parse().map(Self::One).map_err(unknown)
    }
}

/// What the clients shared, by its word.
fn model(text: &str) -> Result<ModelKind, String> {
    if matches!(text, "list-append" | "rw-register") {
        return Err("transactions are recognized by their events; leave `--model` out".to_owned());
    }
    let unknown = || format!("`{text}` is no model; {}", suggest(text, ModelKind::ALL.map(ModelKind::word)));
    ModelKind::ALL.into_iter().find(|kind| kind.word() == text).ok_or_else(unknown)
}

/// Exit codes, as the help tells them.
const FAILS: u8 = 1;
const UNREADABLE: u8 = 2;
const UNKNOWN: u8 = 3;

/// Judges the history and says what came of it.
pub(crate) fn run(options: &Options) -> ExitCode {
    match judge(options) {
        Ok(code) => ExitCode::from(code),
        Err(problem) => {
            out::complain(problem);
            ExitCode::from(UNREADABLE)
        }
    }
}

fn judge(options: &Options) -> Result<u8, Problem> {
    let named = |path: &std::path::Path, what: &dyn std::fmt::Display| Problem(format!("{}: {what}", path.display()));
    let file = input::file(&options.history).map_err(|problem| named(&options.history, &problem))?;
    let name = file.display().to_string();
    let wrong = |what: &dyn std::fmt::Display| named(&file, what);
    let read = input::open(&file).and_then(|text| Ok(history_formats::read(text, options.reading())?));
    let (recorder, assumed) = match read.map_err(|problem| wrong(&problem))? {
        Recorded::Operations(recorder, assumed) => (recorder, assumed),
        Recorded::Transactions(recorder) => {
            let (told, code) = transactions::judge(&name, recorder, options)?;
            out::print(told);
            return Ok(code);
        }
    };
    let (history, remarks) = first::history(recorder, &options.initial, options.reading())?;
    let cores = || thread::available_parallelism().map_or(1, |cores| u32::try_from(cores.get()).unwrap_or(1));
    let judging =
        Judging { kind: options.model, limits: options.limits(), threads: options.jobs.unwrap_or_else(cores) };
    let levels = match options.consistency.unwrap_or(Asked::One(Level::Linearizable)) {
        Asked::One(level) => vec![level],
        Asked::Isolation(level) => {
            let word = level.word;
            return Err(wrong(&format!(
                "has single operations, and `--consistency {word}` is for transactions; try `linearizable` or `strongest`"
            )));
        }
        Asked::Strongest => Level::ALL.to_vec(),
    };
    let report = ::check::history::judge(&history, &levels, judging).map_err(|misfit| wrong(&misfit))?;
    if let Some(file) = &options.html {
        std::fs::write(file, picture::page(&name, &history, &report))
            .map_err(|error| Problem(format!("{} can't be written: {error}", file.display())))?;
    }
    let notes: Vec<String> = assumed.into_iter().chain(remarks).chain(first::hint(&history, &report)).collect();
    if options.json {
        out::line(report::json(&history, &report, &notes).map_err(|error| Problem(error.to_string()))?);
    } else {
        out::print(report::words(&name, &history, &report));
        notes.iter().for_each(out::line);
    }
    Ok(code(&report))
}

/// 0 if what was asked for is satisfied. For the strongest that is anything at all.
fn code(report: &Report) -> u8 {
    let mut code = FAILS;
    for (_, verdict) in &report.verdicts {
        match verdict {
            Verdict::Holds => return if code == UNKNOWN { UNKNOWN } else { 0 },
            Verdict::Fails(_) => {}
            Verdict::Unknown(_) | Verdict::NotJudged { .. } => code = UNKNOWN,
        }
    }
    code
}

#[cfg(test)]
mod tests;
