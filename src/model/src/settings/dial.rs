//! Dials: the controls with which a reader views and changes settings.

use sim::{Latency, Share, Span};

use super::table::{Choice, FieldRef};
use super::{latency_bounds, text};
use crate::choice::names_match_loosely;
use crate::scenario::{CLOCK_DRIFT_PPM_MAX, CheckResult, LATENCY_MIN, NODES_MAX, SPAN_MAX, TIMER_INTERVAL_MIN};

/// A setting that can be changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// Its name for [`crate::dials::set`], such as `raft.heartbeat`: the key that a lab's file has for it.
    pub key: String,
    /// Its name for readers.
    pub label: String,
    /// The heading that it appears under.
    pub heading: &'static str,
    /// A sentence on what it does or, for a rule, what goes wrong without it.
    pub help: &'static str,
    /// Its current and allowed values.
    pub dial: Dial,
}

/// A setting's current and allowed values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Dial {
    /// On or off. `set` takes `true` and `false`.
    Toggle(bool),
    /// A length of time. `set` takes `150ms`.
    Duration {
        /// The current value; `None` for never.
        value: Option<Span>,
        /// The shortest.
        min: Span,
        /// The longest.
        max: Span,
    },
    /// A range of lengths of time. `set` takes `150ms..300ms`.
    DurationRange {
        /// The current lower end.
        low: Span,
        /// The current upper end.
        high: Span,
        /// The shortest.
        min: Span,
        /// The longest.
        max: Span,
    },
    /// A number. `set` takes `5`.
    Number {
        /// The current value; `None` for never.
        value: Option<u64>,
        min: u64,
        max: u64,
    },
    /// A percentage. `set` takes `2%` and `0.05%`.
    Percentage(Share),
    /// One of several. `set` takes its name.
    Choice {
        /// The index of the current choice.
        selected_index: usize,
        /// The names of all choices.
        options: Vec<&'static str>,
    },
}

impl Dial {
    /// Returns its value as [`crate::dials::set`] takes it.
    pub fn value_text(&self) -> String {
        let or_never = |value: Option<String>| value.unwrap_or_else(|| "never".to_owned());
        match self {
            Self::Toggle(on) => on.to_string(),
            Self::Duration { value, .. } => or_never(value.map(|span| span.to_string())),
            Self::DurationRange { low, high, .. } => format!("{low}..{high}"),
            Self::Number { value, .. } => or_never(value.map(|number| number.to_string())),
            Self::Percentage(share) => format!("{}.{:04}%", share.0 / 10_000, share.0 % 10_000),
            Self::Choice { selected_index, options } => options[*selected_index].to_owned(),
        }
    }
}

impl FieldRef<'_> {
    /// Returns the field's dial, if its kind has one.
    pub(crate) fn dial(self) -> Option<Dial> {
        let period = |value| Dial::Duration { value, min: TIMER_INTERVAL_MIN, max: SPAN_MAX };
        let range = |(low, high), least| Dial::DurationRange { low, high, min: least, max: SPAN_MAX };
        let number = |value: Option<u32>, least: u32, most: u32| Dial::Number {
            value: value.map(u64::from),
            min: least.into(),
            max: most.into(),
        };
        Some(match self {
            Self::Switch(on) => Dial::Toggle(*on),
            Self::Choice(Choice { option_names: names, selected_index, .. }) => {
                Dial::Choice { selected_index, options: names }
            }
            Self::Period(value) => period(Some(*value)),
            Self::OptionalPeriod(value) => period(*value),
            Self::Range(value) => range(*value, TIMER_INTERVAL_MIN),
            Self::Duration(value, most) => Dial::Duration { value: Some(*value), min: Span::ZERO, max: most },
            // A long tail is no range.
            Self::Latency(Latency::LongTail { .. }) => return None,
            Self::Latency(latency) => range(latency_bounds(*latency), LATENCY_MIN),
            Self::Share(share) => Dial::Percentage(*share),
            Self::Drift(ppm) => number(Some(*ppm), 0, CLOCK_DRIFT_PPM_MAX),
            Self::Number(value, least, most) => number(Some(*value), least, most),
            Self::OptionalNumber(value, least, most) => number(*value, least, most),
            Self::NodeCount(count) => number(Some(*count), 1, NODES_MAX as u32),
            Self::Number64(value, most) => Dial::Number { value: Some(*value), min: 0, max: most },
            Self::Custom(custom) => return custom.ui_editable_field()?.dial(),
            Self::Numbers(..) | Self::Name(_) | Self::Node(_) | Self::OptionalNode(_) | Self::Nodes(_) => return None,
            Self::Lines(..) | Self::Table(_) | Self::List(..) => return None,
        })
    }

    /// Sets the field from text, or returns the expected format.
    pub(crate) fn set(self, text: &str) -> CheckResult {
        let never = text == "never";
        let span = || text.parse::<Span>().map_err(|_| "a length of time, such as 150ms");
        let number = || text.parse::<u64>().map_err(|_| "a whole number");
        let small = || number().map(|number| u32::try_from(number).unwrap_or(u32::MAX));
        match self {
            Self::Switch(on) => *on = text.parse().map_err(|_| "true or false")?,
            Self::Choice(Choice { option_names: names, select: set, .. }) => {
                set(names.iter().position(|name| names_match_loosely(text, name)).ok_or_else(|| one_of(&names))?);
            }
            Self::Period(value) | Self::Duration(value, _) => *value = span()?,
            Self::OptionalPeriod(value) => *value = if never { None } else { Some(span()?) },
            Self::Range(value) => *value = range(text)?,
            Self::Latency(latency) => {
                let (low, high) = range(text)?;
                *latency = if low == high { Latency::Fixed(low) } else { Latency::Uniform(low, high) };
            }
            Self::Share(value) => *value = text::parse_percent(text).ok_or("a share, such as 2%")?,
            Self::Drift(value) | Self::Number(value, ..) | Self::NodeCount(value) => *value = small()?,
            Self::OptionalNumber(value, ..) => *value = if never { None } else { Some(small()?) },
            Self::Number64(value, _) => *value = number()?,
            Self::Custom(custom) => custom.ui_editable_field().map_or(Ok(()), |field| field.set(text))?,
            // These have no dial.
            Self::Numbers(..) | Self::Name(_) | Self::Node(_) | Self::OptionalNode(_) | Self::Nodes(_) => {}
            Self::Lines(..) | Self::Table(_) | Self::List(..) => {}
        }
        Ok(())
    }
}

/// `log, index, lease or local`.
fn one_of(names: &[&str]) -> String {
    let (last, others) = names.split_last().expect("a choice is between several");
    [&others.join(", "), " or ", last].concat()
}

/// Parses `150ms..300ms`. A single duration is both ends of the range.
fn range(text: &str) -> Result<(Span, Span), &'static str> {
    let (low, high) = text.split_once("..").unwrap_or((text, text));
    let end = |text: &str| text.parse::<Span>().map_err(|_| "a range of time, such as 150ms..300ms");
    Ok((end(low)?, end(high)?))
}

/// A setting that a client changes during a run by writing to a key. Readers choose its value from a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LiveSetting {
    pub key: &'static str,
    /// Its name for readers.
    pub label: &'static str,
    /// The values that the menu offers, separated by commas. A lab's script may write others.
    pub menu_values: &'static str,
}
