//! Formats numbers, durations and lists.

use core::borrow::Borrow;

use sim::{Latency, Share, Span, Time};

use crate::settings::text::format_percent_number;

/// Joins words: `A`, `A and B`, `A, B and C`.
pub fn join_with_and<S: Borrow<str>>(words: &[S]) -> String {
    match words {
        [] => "none".to_owned(),
        [one] => one.borrow().to_owned(),
        [first @ .., last] => format!("{} and {}", first.join(", "), last.borrow()),
    }
}

/// Formats a number with thousands separators: `2,000`.
pub fn with_commas(number: u64) -> String {
    match number {
        0..1_000 => number.to_string(),
        _ => [&with_commas(number / 1_000), ",", &(number % 1_000 + 1_000).to_string()[1..]].concat(),
    }
}

/// Spells out a number, with "no" for zero. It stays in digits if it is above `spelled_max` or above 28.
pub fn spell_number(number: usize, spelled_max: usize) -> String {
    const WORDS: &str = "no one two three four five six seven eight nine ten eleven twelve thirteen fourteen \
        fifteen sixteen seventeen eighteen nineteen twenty twenty-one twenty-two twenty-three \
        twenty-four twenty-five twenty-six twenty-seven twenty-eight";
    match WORDS.split(' ').nth(number) {
        Some(word) if number <= spelled_max => word.to_owned(),
        _ => with_commas(number as u64),
    }
}

/// A count with its noun: `1 vote`, `2,000 votes`.
pub fn count_with_noun(number: u64, noun: &str) -> String {
    let s = if number == 1 { "" } else { "s" };
    format!("{} {noun}{s}", with_commas(number))
}

/// A count with words whose plural is irregular: `1 copy`, `3 copies`.
pub fn pluralize(number: u64, singular: &str, plural: &str) -> String {
    format!("{} {}", with_commas(number), if number == 1 { singular } else { plural })
}

/// Quotes a stored value if it is a word, which would otherwise read as a part of its sentence: `gets “paid”`.
pub fn quote_if_word(value: &str) -> String {
    let is_word = value.bytes().all(|letter| letter.is_ascii_alphabetic()) && value != "nothing";
    if is_word { ["“", value, "”"].concat() } else { value.to_owned() }
}

/// Converts the first character to upper case.
pub fn capitalize(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map_or_else(String::new, |first| format!("{}{}", first.to_uppercase(), chars.as_str()))
}

/// Formats a measured duration in whole milliseconds, rounded down from 10 ms on: `212 ms`, `2.5 s`.
pub fn format_span_rounded(span: Span) -> String {
    match span.0 {
        1..500 => "less than 1 ms".to_owned(),
        us @ ..10_000 => format_setting(Span((us + 500) / 1_000 * 1_000)),
        us => format_setting(Span(us / 1_000 * 1_000)),
    }
}

/// Formats a moment to the nearest millisecond: `1674 ms`.
pub fn format_time(at: Time) -> String {
    format!("{} ms", at.0.saturating_add(500) / 1_000)
}

/// Formats a chosen duration, in seconds if one decimal is enough: `0.25 ms`, `250 ms`, `1.5 s`. One that an attack
/// drew to the microsecond is rounded.
pub(super) fn format_setting(span: Span) -> String {
    let is_drawn = span.0 > 1_000 && !span.0.is_multiple_of(100);
    let span = if is_drawn { Span(span.0.saturating_add(500) / 1_000 * 1_000) } else { span };
    match (span.0 / 1_000_000, span.0 % 1_000_000) {
        (seconds @ 1.., 0) => format!("{seconds} s"),
        (seconds @ 1.., us) if us.is_multiple_of(100_000) => format!("{seconds}.{} s", us / 100_000),
        _ => span.to_string(),
    }
}

/// Returns the magnitude of an offset: 500 ms for -500,000 µs.
pub(super) fn distance(us: i64) -> Span {
    Span(us.unsigned_abs())
}

/// Formats a share: `5 %`, `0.25 %`. One that an attack drew to the millionth is rounded.
pub(crate) fn share(share: Share) -> String {
    const PERCENT: u32 = 10_000;
    let is_drawn = share.0 > PERCENT && !share.0.is_multiple_of(PERCENT / 100);
    let share = if is_drawn { Share((share.0 + PERCENT / 2) / PERCENT * PERCENT) } else { share };
    format!("{} %", format_percent_number(share))
}

/// Formats a latency: `latency 10 ms to 20 ms`.
pub(super) fn latency(latency: Latency) -> String {
    match latency {
        Latency::Fixed(span) => format!("latency {}", format_setting(span)),
        Latency::Uniform(low, high) => format!("latency {} to {}", format_setting(low), format_setting(high)),
        Latency::LongTail { usual, most } => {
            format!("latency {} with a long tail up to {}", format_setting(usual), format_setting(most))
        }
    }
}

/// Returns the time per input of a process with this slowdown.
pub(crate) fn work(ms_per_input: u16) -> Span {
    Span(sim::world::SLOWDOWN_UNIT.0.saturating_mul(u64::from(ms_per_input)))
}

/// Formats a clock offset: `500 ms ahead`.
pub(crate) fn clock_off(us: i64) -> String {
    format!("{} {}", distance(us), if us < 0 { "back" } else { "ahead" })
}

/// Formats a clock drift: `it gains 2.5 ms a second`.
pub(crate) fn drift(ppm: i32) -> String {
    let verb = if ppm < 0 { "loses" } else { "gains" };
    format!("it {verb} {} a second", distance(i64::from(ppm)))
}

/// Names an epoch in the protocol's terms: `term 3`, `west`.
pub fn describe_epoch(word: &str, number: u64) -> String {
    match (word, number) {
        ("region", 1) => "west".to_owned(),
        ("region", 2) => "east".to_owned(),
        _ => format!("{word} {number}"),
    }
}

/// Returns the epoch label on a node's ring, without numbers that mean nothing to a reader.
pub fn epoch_ring_label(word: &str, number: u64) -> String {
    match (word, number) {
        ("start", 0 | 1) | ("tier", _) => "up".to_owned(),
        ("start", _) => "back".to_owned(),
        _ => describe_epoch(word, number),
    }
}

/// Names a range of log entries: `entry 7` or `entries 5 to 7`.
pub fn entry_range(first: u64, last: u64) -> String {
    if first == last { format!("entry {first}") } else { format!("entries {first} to {last}") }
}
