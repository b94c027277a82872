//! A lab's `[stake]`, which ties its picture to the lesson's story.

use std::collections::BTreeMap;

use labs::{Drawing, ItemIcon};
use model::op::OpKind;
use serde::Deserialize;
use toml::Spanned;

use super::units::TimeText;

/// `[stake]`.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct StakeSpec {
    pub(crate) people: Option<Spanned<BTreeMap<String, String>>>,
    #[serde(default)]
    pub(crate) phrases: BTreeMap<String, Spanned<String>>,
    #[serde(default)]
    pub(crate) databases: Vec<Spanned<String>>,
    pub(crate) served: Option<Spanned<String>>,
    pub(crate) refused: Option<Spanned<String>>,
    #[serde(default)]
    pub(crate) tally: Vec<Spanned<TallySpec>>,
    pub(crate) tally_since: Option<Spanned<TimeText>>,
    pub(crate) shelf: Option<Spanned<ShelfSpec>>,
    pub(crate) ledger: Option<Spanned<LedgerSpec>>,
    pub(crate) picture: Option<Spanned<Drawing>>,
    pub(crate) copies: Option<Spanned<String>>,
    pub(crate) standstill: Option<Spanned<String>>,
    pub(crate) cards: Option<Spanned<bool>>,
    pub(crate) latencies: Option<Spanned<bool>>,
}

/// `[[stake.tally]]`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct TallySpec {
    pub(crate) of: Option<OpKind>,
    pub(crate) accepted: String,
    pub(crate) refused: String,
}

/// `[stake.shelf]`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ShelfSpec {
    pub(crate) key: Spanned<String>,
    pub(crate) thing: ItemIcon,
    pub(crate) things: String,
    #[serde(default)]
    pub(crate) sides: BTreeMap<String, Vec<Spanned<String>>>,
}

/// `[stake.ledger]`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct LedgerSpec {
    pub(crate) key: Spanned<String>,
    pub(crate) told: String,
    pub(crate) recorded: String,
    #[serde(default)]
    pub(crate) counted: bool,
}
