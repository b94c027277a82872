//! Formats numbers, times and words as plain text.

use std::time::Duration;

/// The largest number that a page writes as a word.
pub(crate) const SPELLED_MAX: usize = 28;

/// Formats the number of a part. The largest symbol is X.
pub(crate) fn roman_numeral(number: usize) -> String {
    let mut rest = number;
    let mut text = String::new();
    for (value, numeral) in [(10, "X"), (9, "IX"), (5, "V"), (4, "IV"), (1, "I")] {
        while rest >= value {
            text.push_str(numeral);
            rest -= value;
        }
    }
    text
}

/// Returns "40 min", "3 h" or "4 h 06 min".
pub(crate) fn format_minutes(minutes: u32) -> String {
    match (minutes / 60, minutes % 60) {
        (0, minutes) => format!("{minutes} min"),
        (hours, 0) => format!("{hours} h"),
        (hours, minutes) => format!("{hours} h {minutes:02} min"),
    }
}

/// Formats a moment in a run: "2500 ms", or "12 s" for whole seconds from ten on.
pub(crate) fn format_moment(time: sim::Time) -> String {
    let elapsed = Duration::from_micros(time.0);
    if elapsed.as_secs() >= 10 && elapsed.subsec_micros() == 0 {
        format!("{} s", elapsed.as_secs())
    } else {
        format!("{} ms", elapsed.as_millis())
    }
}

/// Returns "16 to 18", or just "16" if both ends are equal.
pub(crate) fn format_range(first: u32, last: u32) -> String {
    if first == last { first.to_string() } else { format!("{first} to {last}") }
}

/// Returns whether a title needs smaller type to leave room on the first screen.
pub(crate) fn is_long_title(title: &str) -> bool {
    title.chars().count() > 48
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_are_numbered_in_roman() {
        let cases = [(1, "I"), (3, "III"), (4, "IV"), (5, "V"), (9, "IX"), (12, "XII")];
        for (number, numeral) in cases {
            assert_eq!(roman_numeral(number), numeral);
        }
    }

    #[test]
    fn durations_have_hours_from_sixty_minutes() {
        assert_eq!([7, 59, 60, 246].map(format_minutes), ["7 min", "59 min", "1 h", "4 h 06 min"]);
    }
}
