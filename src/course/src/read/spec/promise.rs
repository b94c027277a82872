//! A lab's promise, as an author writes it.

use check::history::Level;
use check::{Predicate, SpanText};
use serde::Deserialize;
use toml::Spanned;

use super::DoSpec;

/// `[promise]` in a lab.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct PromiseSpec {
    pub(crate) text: Spanned<String>,
    #[serde(default)]
    pub(crate) invariants: Vec<Spanned<String>>,
    pub(crate) consistency: Option<Spanned<Level>>,
    pub(crate) that: Option<Spanned<Predicate>>,
    pub(crate) within: Option<Spanned<SpanText>>,
    pub(crate) faults: Option<Vec<Spanned<String>>>,
    #[serde(default)]
    pub(crate) on: Vec<Spanned<String>>,
    pub(crate) between: Option<Spanned<[SpanText; 2]>>,
    #[serde(default)]
    pub(crate) requests: Vec<Spanned<DoSpec>>,
}
