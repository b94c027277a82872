//! Replaces text by patterns, in which `{name}` stands for any text.

/// Replaces each match of `pattern`: with `take {n} from stock` and `buy {n}`, `take 2 from stock` becomes `buy 2`.
///
/// A placeholder matches as little as it can. At the start or the end of the pattern, it reaches to that end of the
/// text. A pattern that ends in a digit doesn't match the start of a longer number.
pub fn replace_pattern(text: &str, pattern: &str, replacement: &str) -> String {
    let (mut replaced, mut rest) = (String::new(), text);
    while let Some(Match { before, placeholders, after }) = Match::find(rest, pattern) {
        replaced.push_str(before);
        let mut unfilled = replacement;
        while let Some((literal, name, tail)) = split_at_placeholder(unfilled) {
            replaced.push_str(literal);
            replaced.push_str(placeholders.iter().find(|(known, _)| *known == name).map_or(name, |(_, text)| text));
            unfilled = tail;
        }
        replaced.push_str(unfilled);
        rest = after;
    }
    replaced + rest
}

/// Returns the text before the first placeholder, its name with its braces, and the text after it.
fn split_at_placeholder(pattern: &str) -> Option<(&str, &str, &str)> {
    let (literal, rest) = pattern.split_at(pattern.find('{')?);
    let (name, tail) = rest.split_at(rest.find('}')? + 1);
    Some((literal, name, tail))
}

/// Splits a text around the first `literal` that doesn't end in the middle of a number.
fn split_around<'a>(text: &'a str, literal: &str) -> Option<(&'a str, &'a str)> {
    let is_digit = |c: char| c.is_ascii_digit();
    let mut splits = text.match_indices(literal).map(|(at, _)| (&text[..at], &text[at + literal.len()..]));
    splits.find(|(_, after)| !(literal.ends_with(is_digit) && after.starts_with(is_digit)))
}

struct Match<'a> {
    before: &'a str,
    /// Each placeholder, with the text that it matched.
    placeholders: Vec<(&'a str, &'a str)>,
    after: &'a str,
}

impl<'a> Match<'a> {
    fn find(text: &'a str, pattern: &'a str) -> Option<Self> {
        let literal_of = |pattern| split_at_placeholder(pattern).map_or(pattern, |(literal, ..)| literal);
        let (before, mut after) = split_around(text, literal_of(pattern))?;
        let (mut placeholders, mut unmatched) = (Vec::new(), pattern);
        while let Some((_, name, tail)) = split_at_placeholder(unmatched) {
            let (matched, rest) = if tail.is_empty() { (after, "") } else { split_around(after, literal_of(tail))? };
            placeholders.push((name, matched));
            (after, unmatched) = (rest, tail);
        }
        (before.len() + after.len() < text.len()).then_some(Self { before, placeholders, after })
    }
}

#[cfg(test)]
mod tests {
    use super::replace_pattern;

    #[test]
    fn placeholders_carry_text_into_the_replacement() {
        let cases = [
            ("x + 1 and x + 2", "x + ", "order ", "order 1 and order 2"),
            ("add 1 to x, add 2 to x", "add {n} to x", "order {n}", "order 1, order 2"),
            ("B follows A", "{one} follows {other}", "{other} leads {one}", "A leads B"),
            ("likes + 12, likes + 1.", "likes + 1", "a like", "likes + 12, a like."),
            ("add 1 to y", "add {n} to x", "order {n}", "add 1 to y"),
            ("a {b", "{b", "{c} {", "a {c} {"),
            ("text", "", "more", "text"),
            ("", "{all}", "more", ""),
        ];
        for (text, pattern, replacement, expected) in cases {
            assert_eq!(replace_pattern(text, pattern, replacement), expected, "{pattern}");
        }
    }
}
