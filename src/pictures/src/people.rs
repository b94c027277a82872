//! Rewrites generated sentences for lessons whose clients are people.

use labs::People;

/// Substitutes the lesson's names for clients and requests: `S turns c1 away` becomes `S turns Ana away`.
pub fn with_client_names(text: &str, names: &[String], people: &People) -> String {
    let person =
        |word: &str| people.names.iter().find(|(id, _)| names.get(id.index()).is_some_and(|name| name == word));
    let mut rewritten = String::new();
    for piece in text.split_inclusive(|c: char| !c.is_alphanumeric()) {
        let word = piece.trim_end_matches(|c: char| !c.is_alphanumeric());
        rewritten.push_str(person(word).map_or(word, |(_, name)| name));
        rewritten.push_str(&piece[word.len()..]);
    }
    if text.split(' ').next().and_then(person).is_some() {
        rewritten = rewritten.replace(", so it ", ", and ");
    }
    people
        .phrases
        .iter()
        .fold(rewritten, |rewritten, (generated, replacement)| rewritten.replace(generated.as_str(), replacement))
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
}
