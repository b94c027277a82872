//! Lab files name an event by quoting a part of its sentence. A quote of a released wording still names that event.

/// Today's words, each with the released words that they have replaced.
const EARLIER_WORDS: [(&str, &str); 26] = [
    (": that would change nothing", ": it is so already"),
    ("repair ticket", "call-out"),
    ("gets a watch event: ", "is told that "),
    ("with sequence number ", "with number "),
    ("gets the lock, with token ", "gets lock "),
    ("token ", "lock "),
    ("there is a deadlock", "transactions are waiting for each other's locks"),
    (" aborts ", " refuses "),
    (" stores order ", " keeps order "),
    (" redelivers an order", " sends an order again"),
    (" before, so it sends no second ", ", and hands out no second "),
    (" has seen order ", " remembers order "),
    (" sends the ", " hands out the "),
    (" sends a second ", " hands out a second "),
    (" compensates a step", " undoes a step"),
    (" declines order ", " says no to order "),
    (" now runs version ", " now runs the version "),
    (" asynchronously", " later"),
    (" synchronously", " now"),
    ("acknowledgment", "confirmation"),
    (" marks order ", " crosses out order "),
    (" as sent", ""),
    (" redelivers order ", " sends order "),
    (" rejects ", " refuses "),
    ("The attack ", "The lesson "),
    (" the attack", " the lesson"),
];

/// Whether a sentence has these words, or had them in a released wording.
pub fn has_words(sentence: &str, quote: &str) -> bool {
    sentence.contains(quote) || earlier_wording(sentence).contains(quote)
}

fn earlier_wording(sentence: &str) -> String {
    // The book has always "rejected" a token.
    let applies =
        |(today, _): &&(&str, &str)| sentence.contains(today) && !(*today == " rejects " && sentence.contains("token"));
    let earlier =
        EARLIER_WORDS.iter().filter(applies).fold(sentence.to_owned(), |text, (today, then)| text.replace(today, then));
    if sentence.contains(" redelivers order ") { [earlier.trim_end_matches('.'), " again"].concat() } else { earlier }
}

#[cfg(test)]
mod tests {
    use super::has_words;

    #[test]
    fn a_released_wording_names_the_same_event_and_no_other() {
        let cases = [
            ("The attack crashes A", "The lesson crashes A", "You crash A"),
            ("B gets the lock, with token 2", "B gets lock 2", "B gets lock 3"),
            ("DB redelivers order 1 to Courier", "DB sends order 1 to Courier again", "order 2 to Courier again"),
            ("DB aborts B: there is a deadlock", "DB refuses B: transactions are waiting", "DB refuses A"),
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
