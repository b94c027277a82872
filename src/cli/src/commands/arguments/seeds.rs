//! The `--seeds` argument.

use std::ops::Range;
use std::str::FromStr;

/// A non-empty range of seeds, written as `0..2000` (which excludes the end) or as a single seed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SeedRange {
    start: u64,
    end: u64,
}

impl SeedRange {
    pub(crate) fn count(self) -> u64 {
        self.end - self.start
    }
}

impl FromStr for SeedRange {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let invalid = || format!("`{text}` is not a range of seeds; write something like 0..2000 or 7");
        let parse_seed = |digits: &str| digits.parse::<u64>().map_err(|_| invalid());
        let range = match text.split_once("..") {
            Some((start, end)) => Self { start: parse_seed(start)?, end: parse_seed(end)? },
            None => {
                let seed = parse_seed(text)?;
                Self { start: seed, end: seed.checked_add(1).ok_or_else(invalid)? }
            }
        };
        if range.start < range.end { Ok(range) } else { Err(invalid()) }
    }
}

impl From<SeedRange> for Range<u64> {
    fn from(seeds: SeedRange) -> Self {
        seeds.start..seeds.end
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_a_range_or_a_single_seed() {
        assert_eq!("3..9".parse(), Ok(SeedRange { start: 3, end: 9 }));
        assert_eq!("7".parse(), Ok(SeedRange { start: 7, end: 8 }));
        for text in ["", "9..3", "3..3", "a..b", "-1..3", "18446744073709551615"] {
            assert!(text.parse::<SeedRange>().is_err(), "{text}");
        }
    }
}
