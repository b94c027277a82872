//! Durations as lab files write them.

use serde::{Deserialize, Serialize};
use sim::Span;

/// A [`Span`] that is serialized as a string such as `"5s"` in text formats, and as µs in binary ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SpanText(pub Span);

impl Serialize for SpanText {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            serializer.serialize_str(&format!("{}us", self.0.0))
        } else {
            serializer.serialize_u64(self.0.0)
        }
    }
}

impl<'de> Deserialize<'de> for SpanText {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if deserializer.is_human_readable() {
            deserializer.deserialize_str(SpanVisitor)
        } else {
            u64::deserialize(deserializer).map(|us| Self(Span(us)))
        }
    }
}

struct SpanVisitor;

impl serde::de::Visitor<'_> for SpanVisitor {
    type Value = SpanText;

    fn expecting(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str("a time with its unit, in quotes, such as \"500ms\" or \"2s\"")
    }

    fn visit_str<E: serde::de::Error>(self, text: &str) -> Result<SpanText, E> {
        text.parse().map(SpanText).map_err(E::custom)
    }
}
