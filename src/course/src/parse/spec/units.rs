//! Quantities that are written as strings with a unit.

use core::fmt;

use check::SpanText;
use model::settings::text::parse_percent;
use serde::{Deserialize, Deserializer, de};
use sim::{Latency, Share, Span, Time};

/// A moment of a run, written as the time since its start, such as `1.5s`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TimeText(pub(crate) Time);

impl<'de> Deserialize<'de> for TimeText {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let SpanText(since_start) = SpanText::deserialize(deserializer)?;
        Ok(Self(Time(since_start.0)))
    }
}

/// An inclusive range of durations, such as `10ms..20ms`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RangeText(pub(crate) Span, pub(crate) Span);

impl<'de> Deserialize<'de> for RangeText {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        let Some((low, high)) = parse_range(&text)? else {
            return Err(de::Error::custom(format!(
                "`{text}` is not a range of time: join two lengths by `..`, such as 10ms..20ms"
            )));
        };
        Ok(Self(low, high))
    }
}

/// Returns `Ok(None)` if the text has no `..`.
fn parse_range<E: de::Error>(text: &str) -> Result<Option<(Span, Span)>, E> {
    let Some((low, high)) = text.split_once("..") else { return Ok(None) };
    let parse_bound = |bound: &str| bound.parse::<Span>().map_err(E::custom);
    Ok(Some((parse_bound(low)?, parse_bound(high)?)))
}

/// A latency: `15ms`, `10ms..20ms`, or `{ usual = "5ms", most = "500ms" }`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LatencyText(pub(crate) Latency);

impl<'de> Deserialize<'de> for LatencyText {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Visitor;
        impl<'de> de::Visitor<'de> for Visitor {
            type Value = LatencyText;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a length of time such as \"15ms\", a range such as \"10ms..20ms\", or { usual = \"5ms\", most = \"500ms\" }")
            }

            fn visit_str<E: de::Error>(self, text: &str) -> Result<LatencyText, E> {
                Ok(LatencyText(match parse_range(text)? {
                    Some((low, high)) => Latency::Uniform(low, high),
                    None => Latency::Fixed(text.parse().map_err(E::custom)?),
                }))
            }

            fn visit_map<A: de::MapAccess<'de>>(self, map: A) -> Result<LatencyText, A::Error> {
                let tail = LongTailSpec::deserialize(de::value::MapAccessDeserializer::new(map))?;
                Ok(LatencyText(Latency::LongTail { usual: tail.usual.0, most: tail.most.0 }))
            }
        }
        deserializer.deserialize_any(Visitor)
    }
}

/// The table of a latency with a long tail.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct LongTailSpec {
    pub(crate) usual: SpanText,
    pub(crate) most: SpanText,
}

/// A percentage, such as `2%` or `0.05%`, exact to a part per million.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ShareText(pub(crate) Share);

impl<'de> Deserialize<'de> for ShareText {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        parse_percent(&text).map(Self).ok_or_else(|| {
            de::Error::custom(format!("`{text}` is not a percentage: write a number with `%`, such as 2% or 0.05%"))
        })
    }
}

/// A clock's drift, such as `200ppm` or `-200ppm`: µs gained per second.
#[derive(Clone, Copy, Debug)]
pub(crate) struct DriftText(pub(crate) i32);

impl<'de> Deserialize<'de> for DriftText {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        let ppm = text.trim().strip_suffix("ppm").and_then(|number| number.trim_end().parse().ok());
        ppm.map(Self).ok_or_else(|| {
            de::Error::custom(format!("`{text}` is not a drift: write parts per million, such as 200ppm or -200ppm"))
        })
    }
}

/// A clock's jump, such as `2s` or `-2s`, in µs.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ClockStepText(pub(crate) i64);

impl<'de> Deserialize<'de> for ClockStepText {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        let (sign, length) = text.trim().strip_prefix('-').map_or((1, text.trim()), |length| (-1, length));
        let span: Span = length.parse().map_err(de::Error::custom)?;
        let us =
            i64::try_from(span.0).map_err(|_| de::Error::custom(format!("`{text}` is too large for a clock step")))?;
        Ok(Self(sign * us))
    }
}
