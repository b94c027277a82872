//! The command line of `cutset check`.

use std::path::PathBuf;
use std::str::FromStr;

use check::history::{Level, Limits, ModelKind};
use course::problem::suggest;
use history_formats::transactions::levels::NamedLevel;
use history_formats::{InitialValue, PairMode, ReadOptions};

const BYTES_PER_MIB: u64 = 1 << 20;

const AFTER_HELP: &str = "\
Consistency models:
  for single operations  linearizable, sequential, causal, pram, read-your-writes, monotonic-reads,
                         monotonic-writes, writes-follow-reads
  for transactions       strict-serializable, serializable, snapshot-isolation, read-committed,
                         or another of Elle's levels
  for both               strongest, which reports every consistency model that holds

Transactions on registers and lists are detected automatically. They look like this:
  {:type :ok, :f :txn, :process 0, :value [[:r 1 [7]] [:append 1 8]]}
They are checked for read committed, snapshot isolation and serializability, and each anomaly is explained.
--consistency strict-serializable also checks real time. Every write to a key needs a unique value.
--model, --pairs, --html and --jobs apply only to single operations.

Exit codes:
  0  the history satisfies the consistency model
  1  the history violates it
  2  the history can't be read, or none of its operations succeeded
  3  unknown: a search hit its limit, or the consistency model can't be checked";

#[derive(Clone, Debug, clap::Args)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct Options {
    /// The history: a JSON or EDN file, a Jepsen log, a folder in a Jepsen store, or - for standard input
    pub(super) history: PathBuf,
    /// The data type that the clients shared: register, kv, mutex or queue [default: inferred from the operations]
    #[arg(long, value_parser = parse_data_type)]
    pub(super) model: Option<ModelKind>,
    /// The consistency model to check; see below [default: linearizable, or serializable for transactions]
    #[arg(long)]
    pub(super) consistency: Option<Consistency>,
    /// The initial state: a register's value, the process that holds a lock, or a queue's contents as a list. KEY=VALUE
    /// sets a single key. Can be repeated
    #[arg(long, value_name = "[KEY=]VALUE", allow_hyphen_values = true)]
    pub(super) initial: Vec<InitialValue>,
    /// Read a value `[a b]` as key a with value b (split), or as one value (whole) [default: inferred from the values]
    #[arg(long)]
    pub(super) pairs: Option<PairMode>,
    /// Treat a number and a string of its digits, such as 4 and "4", as different values
    #[arg(long)]
    pub(super) exact_values: bool,
    /// Print the report as JSON
    #[arg(long)]
    pub(super) json: bool,
    /// Also write the report as a web page, with a diagram of each failure
    #[arg(long, value_name = "FILE")]
    pub(super) html: Option<PathBuf>,
    /// The maximum number of steps per search
    #[arg(long, default_value_t = Limits::default().steps)]
    pub(super) steps: u64,
    /// The maximum memory per search, in MiB
    #[arg(long, default_value_t = Limits::default().bytes / BYTES_PER_MIB)]
    pub(super) memory: u64,
    /// The number of keys to check in parallel [default: the number of cores]
    #[arg(long)]
    pub(super) jobs: Option<u32>,
}

impl Options {
    pub(super) fn read_options(&self) -> ReadOptions {
        // Unless `is_exact` is set, 4 and "4" are read as the same value.
        ReadOptions { pairs: self.pairs, is_exact: self.exact_values }
    }

    pub(super) fn limits(&self) -> Limits {
        Limits { steps: self.steps, bytes: self.memory.saturating_mul(BYTES_PER_MIB) }
    }
}

/// The value of `--consistency`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Consistency {
    /// A consistency model, such as linearizability.
    ForOperations(Level),
    /// An isolation level, such as serializability.
    ForTransactions(NamedLevel),
    /// Every consistency model or isolation level that applies to the history.
    Strongest,
}

impl FromStr for Consistency {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        // Accept the SQL and Clojure spellings too: `READ COMMITTED`, `:read-committed`.
        let name = text.trim().trim_start_matches(':').to_lowercase().replace([' ', '_'], "-");
        if name == "strongest" {
            return Ok(Self::Strongest);
        }
        if let Some(level) = NamedLevel::find(&name) {
            return Ok(Self::ForTransactions(level));
        }
        if let Ok(level) = name.parse() {
            return Ok(Self::ForOperations(level));
        }
        let mut known = Level::ALL.map(Level::name).to_vec();
        known.extend(NamedLevel::all().map(|level| level.name));
        known.push("strongest");
        Err(format!("unknown consistency model `{text}`; {}", suggest(&name, known)))
    }
}

fn parse_data_type(name: &str) -> Result<ModelKind, String> {
    if matches!(name, "list-append" | "rw-register") {
        return Err("transactions are detected automatically; leave `--model` out".to_owned());
    }
    ModelKind::ALL.into_iter().find(|kind| kind.name() == name).ok_or_else(|| {
        let help = suggest(name, ModelKind::ALL.map(ModelKind::name));
        format!("unknown data type `{name}`; {help}")
    })
}
