//! A history exercise.

use check::history::Level;
use serde::Deserialize;
use toml::Spanned;

/// A `history` block.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct HistorySpec {
    pub(crate) id: Spanned<String>,
    pub(crate) title: String,
    pub(crate) caption: String,
    pub(crate) processes: Spanned<Vec<String>>,
    #[serde(default)]
    pub(crate) operations: Vec<Spanned<OperationSpec>>,
    #[serde(default = "default_until")]
    pub(crate) until: Spanned<u32>,
    #[serde(default = "default_ask")]
    pub(crate) ask: Spanned<Vec<Level>>,
    /// The consistency models that the history is claimed to satisfy.
    #[serde(default)]
    pub(crate) holds: Vec<Level>,
    /// The models that it is claimed to violate.
    #[serde(default)]
    pub(crate) fails: Vec<Level>,
    pub(crate) challenge: Option<HistoryChallengeSpec>,
}

fn default_until() -> Spanned<u32> {
    Spanned::new(0..0, 100)
}

fn default_ask() -> Spanned<Vec<Level>> {
    Spanned::new(0..0, Level::ALL.to_vec())
}

/// An item of `operations` or `solution`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct OperationSpec {
    pub(crate) by: String,
    pub(crate) does: String,
    pub(crate) from: u32,
    pub(crate) to: Option<u32>,
}

/// `[challenge]` of a `history` block.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct HistoryChallengeSpec {
    pub(crate) goal: String,
    #[serde(default)]
    pub(crate) holds: Vec<Level>,
    #[serde(default)]
    pub(crate) fails: Vec<Level>,
    pub(crate) operations: u8,
    #[serde(default)]
    pub(crate) hints: Vec<String>,
    pub(crate) solution: Vec<Spanned<OperationSpec>>,
}
