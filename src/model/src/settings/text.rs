//! Parses and formats durations and percentages in settings.

use core::fmt::{self, Display};

use sim::{Share, Span};

/// Reads a percentage of at most four decimals.
pub fn parse_percent(text: &str) -> Option<Share> {
    let number = text.trim().strip_suffix('%')?.trim_end();
    let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
    let digits = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    if !digits(whole) || !digits(fraction) || fraction.len() > 4 {
        return None;
    }
    let mut ppm: u32 = fraction.parse().ok()?;
    for _ in fraction.len()..4 {
        ppm *= 10;
    }
    whole.parse::<u32>().ok()?.checked_mul(10_000)?.checked_add(ppm).map(Share)
}

/// Formats a share as an exact percentage, without the `%`: `2`, `0.05`.
pub fn format_percent_number(Share(ppm): Share) -> String {
    Decimal { whole: u64::from(ppm / 10_000), fraction: u64::from(ppm % 10_000), places: 4 }.to_string()
}

/// Displays a duration exactly, in seconds, milliseconds or microseconds.
pub struct SpanDisplay(pub Span);

impl Display for SpanDisplay {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let us = self.0.0;
        let (unit, us_per_unit, places) = match us {
            0 | 1_000..1_000_000 => ("ms", 1_000, 3),
            1..1_000 => ("us", 1, 0),
            _ if us.is_multiple_of(1_000) => ("s", 1_000_000, 6),
            _ => ("ms", 1_000, 3),
        };
        write!(f, "{}{unit}", Decimal { whole: us / us_per_unit, fraction: us % us_per_unit, places })
    }
}

/// A number with at most `places` decimal places, displayed without trailing zeros.
struct Decimal {
    whole: u64,
    fraction: u64,
    places: usize,
}

impl Display for Decimal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.fraction == 0 {
            return self.whole.fmt(f);
        }
        let fraction = format!("{:0places$}", self.fraction, places = self.places);
        write!(f, "{}.{}", self.whole, fraction.trim_end_matches('0'))
    }
}
