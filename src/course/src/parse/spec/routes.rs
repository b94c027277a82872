//! Routes through the course, and the index by symptom.

use serde::Deserialize;
use toml::Spanned;

/// `routes.toml`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct RoutesSpec {
    #[serde(default)]
    pub(crate) route: Vec<RouteSpec>,
}

/// `[[route]]` in `routes.toml`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct RouteSpec {
    pub(crate) id: Spanned<String>,
    pub(crate) title: Spanned<String>,
    pub(crate) blurb: Option<Spanned<String>>,
    pub(crate) stops: Spanned<Vec<StopSpec>>,
}

/// One of a route's `stops`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct StopSpec {
    pub(crate) to: Spanned<String>,
    pub(crate) question: Option<Spanned<String>>,
    pub(crate) takeaway: Option<Spanned<String>>,
}

/// `symptoms.toml`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct SymptomsSpec {
    #[serde(default)]
    pub(crate) symptom: Vec<SymptomSpec>,
}

/// `[[symptom]]` in `symptoms.toml`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct SymptomSpec {
    pub(crate) text: Spanned<String>,
    pub(crate) to: Spanned<String>,
    #[serde(default)]
    pub(crate) also: Vec<String>,
}
