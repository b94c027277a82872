//! What the page is told. `src/page/dropped/news.js` has the same types.

use serde::Serialize;

/// How far the work is, or what came of it.
#[derive(Clone, Debug, Serialize)]
#[serde(tag = "is", rename_all = "kebab-case")]
pub(crate) enum News {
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
}

/// A history and what it comes to.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Judged {
    /// Whether it is one of transactions.
    pub(crate) transactions: bool,
    /// `412 operations of 5 processes on 1 key`.
    pub(crate) size: String,
    /// What it was judged as: `register`.
    pub(crate) model: String,
    /// The strongest first.
    pub(crate) levels: Vec<Level>,
    /// Why the strongest level fails, in a sentence; empty if it does not.
    pub(crate) why: String,
    /// What probably went wrong; may be empty.
    pub(crate) advice: String,
    /// What was assumed, and what to try.
    pub(crate) notes: Vec<String>,
    /// The whole history.
    pub(crate) strip: Strip,
    /// What can be enlarged, the most important first.
    pub(crate) bars: Vec<Bar>,
    /// How many operations can't be ordered. Of very many, not all are among the bars.
    pub(crate) core: usize,
    /// The anomalies of transactions.
    pub(crate) anomalies: Vec<Anomaly>,
    /// What can't be ordered as a history that the reader can change, if it fits one.
    pub(crate) board: Option<Board>,
}

/// The verdict on one level.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Level {
    /// Its name on the command line.
    pub(crate) word: &'static str,
    pub(crate) verdict: Verdict,
    /// Why, unless it holds.
    pub(crate) why: String,
}

/// By the words of `cutset check --json`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Verdict {
    Holds,
    Fails,
    Unknown,
    #[serde(rename = "not judged")]
    NotJudged,
}

/// All operations, too small to be told apart.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Strip {
    /// The place at its right end.
    pub(crate) places: u32,
    /// For each lane, where something is read and where something is written, in thousandths of the whole.
    pub(crate) lanes: Vec<[Vec<(u32, u32)>; 2]>,
}

/// An operation or a transaction.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Bar {
    pub(crate) who: String,
    pub(crate) what: String,
    /// Its key, if the history has several.
    pub(crate) key: Option<String>,
    pub(crate) line: u32,
    /// The places of its first and its last event. They say what came first, and nothing of time.
    pub(crate) from: u32,
    pub(crate) to: u32,
    /// Whether it may take effect at any later moment.
    pub(crate) open: bool,
    pub(crate) writes: bool,
    pub(crate) role: Role,
}

/// Why a bar is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Role {
    /// It is among those that can't be ordered.
    Core,
    /// The likely cause is about it.
    Cause,
    /// It is near them, and is drawn if there is room.
    Near,
}

/// What rules out a level of isolation.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Anomaly {
    pub(crate) name: String,
    pub(crate) transactions: Vec<String>,
    pub(crate) explanation: Vec<String>,
}

/// A history for the app's own panel.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Board {
    /// As in `data-board`.
    pub(crate) code: String,
    /// What each lane is called there, and what the file calls its process.
    pub(crate) lanes: Vec<(String, String)>,
}
