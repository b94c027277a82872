//! What an author may write besides labs: questions about earlier lessons, speaker notes, an incident, the glossary.

use check::hunt::Kind;
use serde::{Deserialize, Deserializer, de};
use toml::Spanned;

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

/// `[incident]` in front matter.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct IncidentSpec {
    pub(crate) title: String,
    pub(crate) who: String,
    pub(crate) date: String,
    pub(crate) url: Spanned<String>,
}

/// `[challenge.prevented]`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct PreventedSpec {
    #[serde(default = "seeds_by_default")]
    pub(crate) seeds: Spanned<u32>,
    pub(crate) faults: u32,
    #[serde(default)]
    pub(crate) kinds: Vec<KindText>,
    pub(crate) set: toml::Table,
}

fn seeds_by_default() -> Spanned<u32> {
    Spanned::new(0..0, 20)
}

/// A kind of fault, as on the command line of `cutset hunt`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct KindText(pub(crate) Kind);

impl<'de> Deserialize<'de> for KindText {
    fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        String::deserialize(d)?.parse().map(Self).map_err(de::Error::custom)
    }
}

/// `content/glossary.toml`.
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
