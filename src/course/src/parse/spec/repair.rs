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

/// The texts for a stage of the reader's own Raft. The stage itself supplies the scripts and the traps.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct RaftStageSpec {
    pub(crate) raft_stage: String,
    pub(crate) title: String,
    pub(crate) task: String,
    #[serde(default)]
    pub(crate) rules: Vec<String>,
    #[serde(default)]
    pub(crate) lessons: Vec<String>,
    #[serde(default)]
    pub(crate) hints: Vec<String>,
    #[serde(default)]
    pub(crate) debrief: String,
}
