//! The glossary.

use serde::Deserialize;
use toml::Spanned;

/// `glossary.toml`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct GlossarySpec {
    pub(crate) term: Vec<TermSpec>,
}

/// `[[term]]` in `glossary.toml`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct TermSpec {
    pub(crate) term: Spanned<String>,
    pub(crate) definition: Spanned<String>,
    pub(crate) lesson: Option<Spanned<String>>,
    #[serde(default)]
    pub(crate) also: Vec<String>,
    #[serde(default)]
    pub(crate) not: Vec<String>,
}
