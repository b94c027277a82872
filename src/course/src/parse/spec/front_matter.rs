//! The front matter of each kind of page.

use serde::Deserialize;
use toml::Spanned;

use super::course::TrackSpec;

/// A lesson's front matter.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct LessonSpec {
    pub(crate) number: Option<Spanned<u32>>,
    pub(crate) title: Spanned<String>,
    #[serde(default)]
    pub(crate) deck: String,
    pub(crate) minutes: Option<u16>,
    #[serde(default)]
    pub(crate) goals: Vec<Spanned<String>>,
    #[serde(default)]
    pub(crate) misconception: Option<Spanned<String>>,
    #[serde(default)]
    pub(crate) builds_on: Vec<Spanned<String>>,
    pub(crate) incident: Option<IncidentSpec>,
    #[serde(default)]
    pub(crate) takeaways: Vec<Spanned<String>>,
    #[serde(default)]
    pub(crate) sources: Vec<SourceSpec>,
}

/// `[incident]` in front matter.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct IncidentSpec {
    pub(crate) title: String,
    pub(crate) who: String,
    pub(crate) date: String,
    pub(crate) url: Spanned<String>,
}

/// `[[sources]]` in front matter.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct SourceSpec {
    pub(crate) title: String,
    #[serde(default)]
    pub(crate) authors: String,
    #[serde(default, rename = "where")]
    pub(crate) venue: String,
    pub(crate) url: Spanned<String>,
    #[serde(default)]
    pub(crate) note: String,
}

/// The front matter of `home.md`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct HomeSpec {
    pub(crate) title: String,
    pub(crate) deck: String,
}

/// The front matter of `workshops.md`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct WorkshopsSpec {
    pub(crate) title: String,
    pub(crate) deck: String,
    #[serde(default)]
    pub(crate) track: Vec<TrackSpec>,
}
