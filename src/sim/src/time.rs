//! Simulated time, in whole microseconds. Addition and subtraction saturate.

use core::fmt;
use core::ops::{Add, AddAssign, Sub};
use core::str::FromStr;

use serde::{Deserialize, Serialize};

/// An instant, in µs since the start of the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Time(pub u64);

/// A duration, in µs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Span(pub u64);

impl Time {
    /// The start of every run.
    pub const ZERO: Self = Self(0);

    /// Returns the time elapsed since `earlier`, or zero if `earlier` is later.
    pub const fn since(self, earlier: Self) -> Span {
        Span(self.0.saturating_sub(earlier.0))
    }
}

impl Span {
    pub const ZERO: Self = Self(0);

    pub const fn from_millis(ms: u64) -> Self {
        Self(ms * 1_000)
    }

    pub const fn from_secs(secs: u64) -> Self {
        Self(secs * 1_000_000)
    }
}

impl Add<Span> for Time {
    type Output = Self;
    fn add(self, span: Span) -> Self {
        Self(self.0.saturating_add(span.0))
    }
}

impl AddAssign<Span> for Time {
    fn add_assign(&mut self, span: Span) {
        *self = *self + span;
    }
}

impl Sub<Span> for Time {
    type Output = Self;
    fn sub(self, span: Span) -> Self {
        Self(self.0.saturating_sub(span.0))
    }
}

impl Add for Span {
    type Output = Self;
    fn add(self, other: Self) -> Self {
        Self(self.0.saturating_add(other.0))
    }
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Span(self.0).fmt(f)
    }
}

/// Formats as exact milliseconds: `1674 ms`, `12.5 ms`.
impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (ms, us) = (self.0 / 1_000, self.0 % 1_000);
        if us == 0 {
            return write!(f, "{ms} ms");
        }
        let fraction = format!("{us:03}");
        write!(f, "{ms}.{} ms", fraction.trim_end_matches('0'))
    }
}

/// The text that couldn't be parsed as a [`Span`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseSpanError(String);

impl fmt::Display for ParseSpanError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "`{}` is not a length of time: write a number and a unit, such as 250us, 15ms, 1.5s or 2min", self.0)
    }
}

impl std::error::Error for ParseSpanError {}

/// Parses text such as `250us`, `15ms`, `1.5s` or `2min`. Rejects decimals that are finer than a microsecond.
impl FromStr for Span {
    type Err = ParseSpanError;

    fn from_str(text: &str) -> Result<Self, ParseSpanError> {
        let error = || ParseSpanError(text.to_owned());
        let trimmed = text.trim();
        let unit_start = trimmed.find(|c: char| c.is_ascii_alphabetic()).ok_or_else(error)?;
        let (number, unit) = trimmed.split_at(unit_start);
        let us_per_unit: u64 = match unit {
            "us" => 1,
            "ms" => 1_000,
            "s" => 1_000_000,
            "min" => 60_000_000,
            _ => return Err(error()),
        };
        let (integer, fraction) = number.trim_end().split_once('.').unwrap_or((number.trim_end(), ""));
        let is_digits = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
        if !is_digits(integer) || (number.contains('.') && !is_digits(fraction)) {
            return Err(error());
        }
        let integer: u64 = integer.parse().map_err(|_| error())?;
        let mut us = integer.checked_mul(us_per_unit).ok_or_else(error)?;
        let mut us_per_digit = us_per_unit;
        for digit in fraction.bytes() {
            if !us_per_digit.is_multiple_of(10) {
                return Err(error());
            }
            us_per_digit /= 10;
            us = us.checked_add(u64::from(digit - b'0') * us_per_digit).ok_or_else(error)?;
        }
        Ok(Self(us))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spans_parse_and_format_without_rounding() {
        for (text, us) in
            [("250us", 250), ("15ms", 15_000), ("1.5s", 1_500_000), ("2min", 120_000_000), ("0.25ms", 250)]
        {
            assert_eq!(text.parse(), Ok(Span(us)), "{text}");
        }
        for text in ["", "15", "ms", "1.5us", "1.s", ".5s", "-1s", "1h", "99999999999999999999s", "15 weeks"] {
            assert!(text.parse::<Span>().is_err(), "{text} should be rejected");
        }
        assert_eq!(Span(1_674_000).to_string(), "1674 ms");
        assert_eq!(Span(12_500).to_string(), "12.5 ms");
    }
}
