//! A repair exercise, `repairs/ID.toml`.

use serde::Deserialize;
use toml::Spanned;

use super::action::TimedActionSpec;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct RepairSpec {
    pub(crate) title: String,
    pub(crate) task: String,
    #[serde(default)]
    pub(crate) hints: Vec<String>,
    #[serde(default)]
    pub(crate) debrief: String,
    pub(crate) service: String,
    pub(crate) nodes: Vec<String>,
    pub(crate) faults: Option<Vec<String>>,
    pub(crate) script: Spanned<String>,
    pub(crate) solution: Spanned<String>,
    #[serde(default)]
    pub(crate) example: Vec<TimedActionSpec>,
    #[serde(default)]
    pub(crate) trap: Vec<TrapSpec>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct TrapSpec {
    pub(crate) title: String,
    pub(crate) at: Vec<TimedActionSpec>,
}
