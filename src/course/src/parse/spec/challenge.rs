//! A lab's challenge.

use check::Predicate;
use check::hunt::FaultKind;
use serde::{Deserialize, Deserializer, de};
use toml::Spanned;

use super::action::TimedActionSpec;

/// `[challenge]`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ChallengeSpec {
    pub(crate) goal: Spanned<String>,
    pub(crate) goals: Vec<GoalSpec>,
    pub(crate) fault_budget: u32,
    #[serde(default)]
    pub(crate) by_luck: bool,
    #[serde(default)]
    pub(crate) hints: Vec<String>,
    #[serde(default)]
    pub(crate) solution: Vec<TimedActionSpec>,
    #[serde(default)]
    pub(crate) settings: Vec<Spanned<String>>,
    #[serde(default)]
    pub(crate) why: String,
    #[serde(default)]
    pub(crate) because: Vec<String>,
    pub(crate) prevented: Option<PreventionSpec>,
}

/// `[[challenge.goals]]`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct GoalSpec {
    pub(crate) text: Spanned<String>,
    pub(crate) reach: Option<Spanned<Predicate>>,
    pub(crate) keep: Option<Spanned<Predicate>>,
}

/// `[challenge.prevented]`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct PreventionSpec {
    #[serde(default = "default_seeds")]
    pub(crate) seeds: Spanned<u32>,
    pub(crate) faults: u32,
    #[serde(default)]
    pub(crate) kinds: Vec<FaultKindText>,
    pub(crate) set: toml::Table,
}

fn default_seeds() -> Spanned<u32> {
    Spanned::new(0..0, 20)
}

/// A kind of fault, as on the command line of `cutset hunt`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FaultKindText(pub(crate) FaultKind);

impl<'de> Deserialize<'de> for FaultKindText {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer)?.parse().map(Self).map_err(de::Error::custom)
    }
}
