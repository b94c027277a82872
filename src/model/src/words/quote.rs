//! Lab files name an event by quoting a part of its sentence. A quote of a released wording still names that event.

use super::earlier::{ANY_NUMBER, FIRST_WORDS, INVARIANT_NAMES, PREVIOUS_WORDS};
use super::letter_pairs::{LetterPairs, pairs_of_patterns};
use super::pattern::replace_pattern;

/// The letter pairs of today's side of each rewording. A run has too many events to try them all on each.
static PREVIOUS_PAIRS: [LetterPairs; PREVIOUS_WORDS.len()] = pairs_of_patterns(PREVIOUS_WORDS);
static FIRST_PAIRS: [LetterPairs; FIRST_WORDS.len()] = pairs_of_patterns(FIRST_WORDS);

/// Whether a sentence has these words, or had them in a released wording.
pub fn has_words(sentence: &str, quote: &str) -> bool {
    let needed = LetterPairs::of_quote(quote);
    let is_quoted = |wording: &str, pairs: LetterPairs| {
        pairs.has(&needed) && contains(&with_plain_numbers(wording), &with_plain_numbers(quote))
    };
    let is_or_was_quoted = |wording: &str, pairs: LetterPairs| {
        is_quoted(wording, pairs)
            || first_wording(wording, pairs).is_some_and(|first| is_quoted(&first, LetterPairs::of(&first)))
    };
    let mut pairs = LetterPairs::of(sentence);
    if pairs.has(&needed) && sentence.contains(quote) {
        return true;
    }
    let mut wording = sentence.to_owned();
    if sentence.starts_with("The promise") {
        wording = INVARIANT_NAMES.iter().fold(wording, |text, (today, earlier)| text.replace(today, earlier));
        pairs = LetterPairs::of(&wording);
    }
    for ((today, earlier), pattern_pairs) in PREVIOUS_WORDS.iter().zip(&PREVIOUS_PAIRS) {
        if !pairs.has(pattern_pairs) {
            continue;
        }
        let next = replace_pattern(&wording, today, earlier);
        if next == wording {
            continue;
        }
        // A pattern may also fit a sentence that it wasn't written for, so each step on the way back counts.
        if is_or_was_quoted(&wording, pairs) {
            return true;
        }
        (pairs, wording) = (LetterPairs::of(&next), next);
    }
    is_or_was_quoted(&wording, pairs)
}

/// Returns `None` if the first release had the same words. `pairs` are the sentence's.
fn first_wording(sentence: &str, pairs: LetterPairs) -> Option<String> {
    let mut earlier: Option<String> = None;
    for ((today, then), today_pairs) in FIRST_WORDS.iter().zip(&FIRST_PAIRS) {
        // The book has always "rejected" a token.
        if pairs.has(today_pairs) && sentence.contains(today) && !(*today == " rejects " && sentence.contains("token"))
        {
            earlier = Some(earlier.as_deref().unwrap_or(sentence).replace(today, then));
        }
    }
    if pairs.has(&const { LetterPairs::of("redelivers") }) && sentence.contains(" redelivers order ") {
        return Some([earlier.as_deref().unwrap_or(sentence).trim_end_matches('.'), " again"].concat());
    }
    earlier
}

/// Writes durations in whole milliseconds and other numbers without separators: `1.5 s` becomes `1500 ms`.
fn with_plain_numbers(text: &str) -> String {
    let (mut plain, mut rest) = (String::new(), text);
    while let Some(start) = rest.find(|c: char| c.is_ascii_digit()) {
        let (before, tail) = rest.split_at(start);
        let end = tail.find(|c: char| !c.is_ascii_digit() && c != ',' && c != '.').unwrap_or(tail.len());
        let (number, after) = tail.split_at(tail[..end].trim_end_matches([',', '.']).len());
        let after_seconds = after.strip_prefix(" s").filter(|rest| !rest.starts_with(char::is_alphabetic));
        // A quote may end before its unit.
        let is_in_ms = after.starts_with(" ms") || (after.is_empty() && number.contains('.'));
        plain.push_str(before);
        match (thousandths(number), after_seconds) {
            (Some(ms), Some(_)) => plain.extend([&ms.to_string(), " ms"]),
            _ if after.starts_with(" %") && is_drawn_share(number) => {
                let share = thousandths(&number[..number.len().min(4)]).unwrap_or_default();
                plain.push_str(&((share + 500) / 1_000).to_string());
            }
            (Some(us), None) if is_in_ms => plain.push_str(&(us.saturating_add(500) / 1_000).to_string()),
            _ if number.split(',').skip(1).all(|group| group.len() == 3) => plain.extend(number.split(',')),
            _ => plain.push_str(number),
        }
        rest = after_seconds.filter(|_| thousandths(number).is_some()).unwrap_or(after);
    }
    plain + rest
}

/// Whether a percentage is one that sentences round: above 1, with more than two decimals.
fn is_drawn_share(number: &str) -> bool {
    number.split_once('.').is_some_and(|(whole, decimals)| whole != "0" && decimals.len() > 2)
}

/// Parses a number with up to three decimals.
fn thousandths(number: &str) -> Option<u64> {
    let (whole, decimals) = number.split_once('.').unwrap_or((number, ""));
    [whole, decimals, "000".get(decimals.len()..)?].concat().parse().ok()
}

/// Like [`str::contains`], but an [`ANY_NUMBER`] in the wording matches any digits in the quote.
fn contains(wording: &str, quote: &str) -> bool {
    let matches_from = |start: usize| {
        let mut rest = quote;
        for expected in wording[start..].chars() {
            let is_match = |c: char| c == expected || (expected == ANY_NUMBER && c.is_ascii_digit());
            let Some(next) = rest.strip_prefix(is_match) else { break };
            rest = if expected == ANY_NUMBER { next.trim_start_matches(is_match) } else { next };
        }
        rest.is_empty()
    };
    if wording.contains(ANY_NUMBER) {
        wording.char_indices().any(|(start, _)| matches_from(start))
    } else {
        wording.contains(quote)
    }
}

#[cfg(test)]
mod tests {
    use super::has_words;

    #[test]
    fn a_sentence_that_was_never_reworded_has_no_earlier_wording() {
        assert!(has_words("c1's request to read x is refused", "c1 fails to read x"));
        assert!(!has_words("Customers's request to place order 24 is refused", "Customers fails"));
    }

    #[test]
    fn a_released_wording_names_the_same_event_and_no_other() {
        let cases = [
            ("The attack crashes A", "The lesson crashes A", "You crash A"),
            ("B gets the lock, with token 2", "B gets lock 2", "B gets lock 3"),
            ("DB redelivers order 1 to Courier", "DB sends order 1 to Courier again", "order 2 to Courier again"),
            ("The lesson wipes B's disk", "empties B's disk", "empties A's disk"),
            ("You drop the result from D to S", "drop result from D", "drop reply"),
            ("c1's read of x returns nothing", "c1 gets the answer to read x: no value", "read x: 1"),
            ("c1's request times out after 2.5 s", "patience ends after 2500 ms", "after 2400 ms"),
            ("B accepts x = 1 and stamps it 1211 ms, count 2", "stamps it 1210.657 ms+2", "1209.657 ms"),
            ("D's queue is full: 1,000 requests are waiting, so it refuses new ones", "full: 1000 wait", "100 wait"),
            (
                "the database has applied c1's write of x = 1 twice",
                "c1's x = 1 is in the database twice, as row 12 and",
                "c2's x",
            ),
            ("The promise “No lost payout” is broken: 20 is paid out", "“Book and till” is broken", "Never back"),
            (
                "DB aborts B's transaction: there is a deadlock",
                "DB refuses B: transactions are waiting",
                "DB refuses A",
            ),
            ("Book rejects A: its token is 1, and 2 has been seen", "Book rejects A: its lock is 1", "Book refuses"),
            (
                "W has seen order 1 before, so it sends no second parcel",
                "remembers order 1, and hands out no",
                "the parcel",
            ),
        ];
        for (sentence, earlier, other) in cases {
            assert!(has_words(sentence, sentence) && has_words(sentence, earlier), "{sentence}");
            assert!(!has_words(sentence, other), "{sentence}");
        }
    }
}
