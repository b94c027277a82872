//! The messages that the `file-reader` worker sends to the page about a file dropped on the playground, as JSON.

use serde::{Deserialize, Serialize};

/// A progress update or a final result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "is", rename_all = "kebab-case")]
pub enum FileReport {
    /// This many bytes have been read so far.
    Reading { bytes: usize },
    /// The history is parsed and the checker has started. `size` is as in [`CheckedHistory::size`].
    #[serde(rename = "judging")]
    Checking { size: String },
    /// The verdict on the strongest level. The weaker levels are still being checked.
    #[serde(rename = "partly")]
    PartlyChecked(Box<CheckedHistory>),
    /// The verdicts on all levels.
    #[serde(rename = "judged")]
    Checked(Box<CheckedHistory>),
    /// A scenario, as a run code. If the playground saved the file, `places` holds the positions on its map.
    Scenario { code: String, places: String },
    /// The file has errors. The messages are the same as on the command line.
    Unreadable { problems: Vec<String> },
    /// The history exceeds one of the page's limits.
    TooLong { why: String },
    /// The file or the worker's WASM could not be loaded.
    Failed { why: String },
}

/// Everything that the page shows about a history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckedHistory {
    #[serde(rename = "transactions")]
    pub is_transactional: bool,
    /// For example, `412 operations by 5 processes on 1 key`.
    pub size: String,
    /// The data model that the history was checked against, such as `register`.
    pub model: String,
    /// Strongest first.
    pub levels: Vec<LevelVerdict>,
    /// A sentence that explains the violation of the strongest level; empty if there is none.
    pub why: String,
    /// The likely cause of the violation; may be empty.
    pub advice: String,
    /// The checker's assumptions, and options worth trying.
    pub notes: Vec<String>,
    /// The argument for `--initial` that one of the notes suggests.
    pub suggested_initial_value: Option<String>,
    pub strip: Strip,
    /// The operations for the enlarged view, most important first.
    pub bars: Vec<Bar>,
    /// The size of the *core*: the operations that can't be ordered. A large core is only partly included in `bars`.
    #[serde(rename = "core")]
    pub core_size: usize,
    /// Empty unless the history is transactional.
    pub anomalies: Vec<Anomaly>,
    /// The core as a history exercise, if it is simple enough for one.
    #[serde(rename = "board")]
    pub exercise: Option<EncodedExercise>,
}

/// The verdict on one consistency or isolation level.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LevelVerdict {
    /// The level's name on the command line.
    #[serde(rename = "word")]
    pub name: String,
    pub verdict: Verdict,
    /// The reason for the verdict; empty if the level holds.
    pub why: String,
}

/// Serialized as in `cutset check --json`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Verdict {
    Holds,
    Fails,
    Unknown,
    #[serde(rename = "not judged")]
    NotChecked,
}

/// An overview of the entire history, in which neighbouring operations merge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Strip {
    /// The position at the right edge, in the unit of [`Bar::from`].
    #[serde(rename = "places")]
    pub last_position: u32,
    /// Each lane's `[reads, writes]`, as intervals in thousandths of the strip's width.
    pub lanes: Vec<[Vec<(u32, u32)>; 2]>,
}

/// An operation or a transaction in the enlarged view.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bar {
    #[serde(rename = "who")]
    pub process: String,
    #[serde(rename = "what")]
    pub label: String,
    /// The label without its verb, for a plain read or write.
    pub operand: Option<String>,
    /// `None` unless the history has several keys.
    pub key: Option<String>,
    pub line: u32,
    /// The position of the first event in the history. Positions give an order, not a time.
    pub from: u32,
    /// The position of the last event.
    pub to: u32,
    /// Whether the outcome is unknown, so that the operation may take effect at any later time.
    #[serde(rename = "open")]
    pub is_open: bool,
    #[serde(rename = "writes")]
    pub is_write: bool,
    pub role: Role,
}

/// The reason for showing a bar.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Role {
    /// One of the operations that can't be ordered.
    Core,
    /// Part of the likely cause.
    Cause,
    /// Context, drawn only if there is space.
    Near,
}

/// A pattern of transactions that violates an isolation level.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Anomaly {
    pub name: String,
    pub transactions: Vec<String>,
    pub explanation: Vec<String>,
}

/// The input for the page's history editor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EncodedExercise {
    /// The result of [`crate::history_exercise::encode`].
    pub code: String,
    /// Each process's name in the editor, and its name in the file.
    pub lanes: Vec<(String, String)>,
}
