//! Rewrites generated sentences in a lesson's own terms.

use labs::People;
use model::words::{capitalize, replace_pattern};

/// Substitutes the lesson's names for clients and requests: `S turns c1 away` becomes `S turns Ana away`.
pub fn with_client_names(text: &str, names: &[String], people: &People) -> String {
    let is_name = |word: &str| names.iter().any(|name| name == word);
    let person =
        |word: &str| people.names.iter().find(|(id, _)| names.get(id.index()).is_some_and(|name| name == word));
    // A label, such as `c1` or `Client c1`, keeps the name that the inspector has.
    let is_label = is_name(text.strip_prefix("Client ").unwrap_or(text));
    let description = |word: &str| people.phrases.iter().find(|(name, _)| name == word && is_name(word) && !is_label);
    let mut rewritten = String::new();
    for piece in text.split_inclusive(|c: char| !c.is_alphanumeric()) {
        let word = piece.trim_end_matches(|c: char| !c.is_alphanumeric());
        match (person(word), description(word)) {
            (None, Some((_, words))) if rewritten.is_empty() || rewritten.ends_with(". ") => {
                rewritten.push_str(&capitalize(words));
            }
            (Some((_, words)), _) | (None, Some((_, words))) => rewritten.push_str(words),
            (None, None) => rewritten.push_str(word),
        }
        rewritten.push_str(&piece[word.len()..]);
    }
    if text.split(' ').next().and_then(person).is_some() {
        rewritten = rewritten.replace(", so it ", ", and ");
    }
    let phrases = people.phrases.iter().filter(|(generated, _)| !is_name(generated));
    let replace_phrases = |text: String| {
        let text = phrases.fold(text, |text, (generated, replacement)| replace_pattern(&text, generated, replacement));
        // A story's name may be a plural.
        text.replace("s's ", "s' ")
    };
    let first_word = text.split(|c: char| !c.is_alphanumeric()).next().unwrap_or_default();
    match rewritten.split_at_checked(1) {
        _ if text.starts_with('“') => capitalize(&replace_phrases(rewritten)),
        Some((initial, rest)) if !is_name(first_word) && begins_with_phrase(initial, rest, people) => {
            capitalize(&replace_phrases(initial.to_ascii_lowercase() + rest))
        }
        _ => replace_phrases(rewritten),
    }
}

/// Whether a text begins with a capital where a phrase has a small letter, and no phrase has that capital.
fn begins_with_phrase(initial: &str, rest: &str, people: &People) -> bool {
    let has_phrase = |initial: &str| {
        let mut tails = people.phrases.iter().filter_map(|(generated, _)| generated.strip_prefix(initial));
        tails.any(|tail| rest.starts_with(tail.split('{').next().unwrap_or(tail)))
    };
    !has_phrase(initial) && has_phrase(&initial.to_ascii_lowercase())
}

#[cfg(test)]
mod tests {
    use sim::ProcessId;

    use super::*;

    #[test]
    fn clients_have_the_names_that_the_lesson_gives_them() {
        let names = ["S", "c1", "c12"].map(str::to_owned);
        let people = [(ProcessId(1), "Ana".to_owned())];
        let people =
            People { names: people.to_vec(), phrases: vec![("x + ".into(), "order ".into())], ..People::default() };
        assert_eq!(
            with_client_names("c1 hears nothing, so it sends x + 3.", &names, &people),
            "Ana hears nothing, and sends order 3."
        );
        let rewritten = with_client_names("auth is down, so S turns c1 away; c12 waits for c1.", &names, &people);
        assert_eq!(rewritten, "auth is down, so S turns Ana away; c12 waits for Ana.");
    }

    fn rewrite(text: &str, phrases: &[(&str, &str)]) -> String {
        let phrases = phrases.iter().map(|(generated, own)| ((*generated).to_owned(), (*own).to_owned())).collect();
        with_client_names(text, &["Order", "c1", "c12"].map(str::to_owned), &People { phrases, ..People::default() })
    }

    #[test]
    fn a_phrase_for_a_process_replaces_its_name_in_sentences_only() {
        let cases = [
            ("c1's calls fail. c1 waits for c12.", "The client's calls fail. The client waits for c12."),
            ("Customers's request fails", "Customers' request fails"),
            ("S turns c1 away", "S turns the client away"),
            ("Client c1", "Client c1"),
            ("c1", "c1"),
        ];
        for (text, expected) in cases {
            assert_eq!(rewrite(text, &[("c1", "the client")]), expected);
        }
    }

    #[test]
    fn a_phrase_keeps_the_capital_that_begins_a_sentence() {
        let phrases = [("“Sent” is {n},", "we sent {n},"), ("orders", "bookings"), ("order", "booking")];
        assert_eq!(rewrite("“Sent” is 2, not 1.", &phrases), "We sent 2, not 1.");
        assert_eq!(rewrite("Broken: “Sent” is 2, not 1", &phrases), "Broken: we sent 2, not 1");
        assert_eq!(rewrite("Orders fail", &phrases), "Bookings fail");
        assert_eq!(rewrite("Order takes order 1", &phrases), "Order takes booking 1");
    }
}
