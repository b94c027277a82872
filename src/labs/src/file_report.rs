//! What the playground's worker (the crate `dropped`) reports to the page about a file, as JSON.

use serde::{Deserialize, Serialize};

/// How far the work is, or what came of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "is", rename_all = "kebab-case")]
pub enum FileReport {
    /// So many of the file's bytes have been read.
    Reading { bytes: usize },
    /// All are read, and the search has begun.
    Judging { size: String },
    /// The verdict on the strongest level. The weaker ones follow.
    Partly(Box<Judged>),
    /// The verdict on all levels.
    Judged(Box<Judged>),
    /// A scenario, as the code of its run, with its map if it was saved from the playground.
    Scenario { code: String, places: String },
    /// What is wrong with the file, in the words of the command.
    Unreadable { problems: Vec<String> },
    /// A history that is beyond a limit of the page.
    TooLong { why: String },
    /// The file, or the code that reads it, could not be loaded.
    Failed { why: String },
}

/// A history and what it comes to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Judged {
    /// Whether it is one of transactions.
    pub transactions: bool,
    /// `412 operations of 5 processes on 1 key`.
    pub size: String,
    /// What it was judged as: `register`.
    pub model: String,
    /// The strongest first.
    pub levels: Vec<Level>,
    /// Why the strongest level fails, in a sentence; empty if it does not.
    pub why: String,
    /// What probably went wrong; may be empty.
    pub advice: String,
    /// What was assumed, and what to try.
    pub notes: Vec<String>,
    /// The whole history.
    pub strip: Strip,
    /// What can be enlarged, the most important first.
    pub bars: Vec<Bar>,
    /// How many operations can't be ordered. Of very many, not all are among the bars.
    pub core: usize,
    /// The anomalies of transactions.
    pub anomalies: Vec<Anomaly>,
    /// What can't be ordered as a history that the reader can change, if it fits one.
    pub board: Option<Board>,
}

/// The verdict on one level.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Level {
    /// Its name on the command line.
    pub word: String,
    pub verdict: Verdict,
    /// Why, unless it holds.
    pub why: String,
}

/// By the words of `cutset check --json`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Verdict {
    Holds,
    Fails,
    Unknown,
    #[serde(rename = "not judged")]
    NotJudged,
}

/// All operations, too small to be told apart.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Strip {
    /// The place at its right end.
    pub places: u32,
    /// For each lane, where something is read and where something is written, in thousandths of the whole.
    pub lanes: Vec<[Vec<(u32, u32)>; 2]>,
}

/// An operation or a transaction.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bar {
    pub who: String,
    pub what: String,
    /// The same without its verb, if it is a plain read or write.
    pub operand: Option<String>,
    /// Its key, if the history has several.
    pub key: Option<String>,
    pub line: u32,
    /// The places of its first and its last event. They say what came first, and nothing of time.
    pub from: u32,
    pub to: u32,
    /// Whether it may take effect at any later moment.
    pub open: bool,
    pub writes: bool,
    pub role: Role,
}

/// Why a bar is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Role {
    /// It is among those that can't be ordered.
    Core,
    /// The likely cause is about it.
    Cause,
    /// It is near them, and is drawn if there is room.
    Near,
}

/// What rules out a level of isolation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Anomaly {
    pub name: String,
    pub transactions: Vec<String>,
    pub explanation: Vec<String>,
}

/// A history for the app's own panel.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Board {
    /// As in `data-board`.
    pub code: String,
    /// What each lane is called there, and what the file calls its process.
    pub lanes: Vec<(String, String)>,
}
