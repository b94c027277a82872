//! The manifest, `course.toml`.

use std::collections::BTreeMap;

use serde::Deserialize;
use toml::Spanned;

/// `course.toml`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct CourseSpec {
    pub(crate) title: String,
    pub(crate) promise: Option<String>,
    pub(crate) language: Option<Spanned<String>>,
    pub(crate) authors: Option<AuthorsSpec>,
    #[serde(alias = "license")]
    pub(crate) licence: Option<Spanned<String>>,
    pub(crate) edit_url: Option<Spanned<String>>,
    pub(crate) report_url: Option<Spanned<String>>,
    #[serde(default)]
    pub(crate) lessons: Vec<Spanned<String>>,
    #[serde(default)]
    pub(crate) part: Vec<PartSpec>,
    pub(crate) logo: Option<Spanned<String>>,
    pub(crate) stylesheet: Option<Spanned<String>>,
    #[serde(default)]
    pub(crate) track: Vec<TrackSpec>,
    #[serde(default)]
    pub(crate) moved: Vec<RedirectSpec>,
    pub(crate) repairs: Option<Vec<Spanned<String>>>,
}

#[derive(Debug, Deserialize)]
#[serde(untagged, expecting = "write a name in quotes, or a list of names")]
pub(crate) enum AuthorsSpec {
    One(String),
    Several(Vec<String>),
}

/// `[[part]]` in `course.toml`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct PartSpec {
    pub(crate) id: Spanned<String>,
    pub(crate) title: String,
    #[serde(default)]
    pub(crate) blurb: String,
    #[serde(default)]
    pub(crate) lesson: Vec<EntrySpec>,
    #[serde(default)]
    pub(crate) lessons: Vec<Spanned<String>>,
}

/// `[[part.lesson]]` in `course.toml`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct EntrySpec {
    pub(crate) id: Spanned<String>,
    pub(crate) number: Spanned<u32>,
    pub(crate) title: String,
    pub(crate) blurb: String,
}

/// A `[[track]]` of `course.toml` or `workshops.md`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct TrackSpec {
    pub(crate) title: String,
    #[serde(default)]
    pub(crate) blurb: String,
    pub(crate) lessons: Vec<Spanned<String>>,
    #[serde(default)]
    pub(crate) known: Vec<Spanned<String>>,
    #[serde(default)]
    pub(crate) without: Vec<Spanned<String>>,
    #[serde(default)]
    pub(crate) arrival: u16,
    #[serde(default)]
    pub(crate) breaks: BTreeMap<String, Spanned<u16>>,
    #[serde(default)]
    pub(crate) repairs: Vec<TrackRepairSpec>,
}

/// An item of a track's `repairs`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct TrackRepairSpec {
    pub(crate) id: Spanned<String>,
    pub(crate) after: Spanned<String>,
    pub(crate) minutes: u16,
}

/// `[[moved]]` in `course.toml`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct RedirectSpec {
    pub(crate) from: Spanned<String>,
    pub(crate) to: Spanned<String>,
}
