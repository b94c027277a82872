//! The smaller fenced blocks.

use serde::Deserialize;
use toml::Spanned;

use super::lab::ClaimSpec;
use super::units::TimeText;

/// A `predict` block.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct PredictionSpec {
    pub(crate) id: Spanned<String>,
    pub(crate) question: Spanned<String>,
    pub(crate) choices: Vec<Spanned<String>>,
    pub(crate) answer: Spanned<String>,
    pub(crate) order: Option<Spanned<String>>,
    pub(crate) lab: Option<Spanned<String>>,
    pub(crate) from: Option<Spanned<TimeText>>,
    pub(crate) at: Option<Spanned<TimeText>>,
    pub(crate) attack: Option<Spanned<String>>,
    pub(crate) history: Option<Spanned<String>>,
    pub(crate) because: Spanned<String>,
    #[serde(default)]
    pub(crate) claim: Vec<ClaimSpec>,
}

/// A `recall` block.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct RecallSpec {
    pub(crate) question: Spanned<String>,
    pub(crate) answer: Spanned<String>,
    pub(crate) from: Spanned<String>,
}

/// A `notes` block.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct NotesSpec {
    pub(crate) minutes: Spanned<u32>,
    pub(crate) ask: Option<Spanned<String>>,
    pub(crate) show: Option<Spanned<String>>,
    pub(crate) warn: Option<Spanned<String>>,
    pub(crate) game: Option<Spanned<String>>,
    pub(crate) faults: Option<Spanned<u32>>,
}

/// A `real` block.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct RealSystemsSpec {
    pub(crate) system: Vec<SystemSpec>,
}

/// `[[system]]` in a `real` block.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct SystemSpec {
    pub(crate) name: Spanned<String>,
    pub(crate) version: Spanned<String>,
    pub(crate) manual: Spanned<String>,
    pub(crate) text: Spanned<String>,
    pub(crate) setting: Spanned<String>,
    pub(crate) default: Spanned<String>,
}
