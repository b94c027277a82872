//! Fits a title into the lines of a link preview.

/// Breaks text between words, and ends it with "…" if it doesn't fit.
///
/// Returns no lines if our fonts lack its letters. Chat apps show the title beside the image anyway.
pub(super) fn wrap(text: &str, line_length: usize, max_lines: usize) -> Vec<String> {
    if text.chars().any(|c| c.is_alphabetic() && !has_glyph(c)) {
        return Vec::new();
    }
    let text: String = text.chars().filter(|&c| has_glyph(c) || c.is_whitespace()).collect();
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        let is_last = lines.len() == max_lines;
        match lines.last_mut() {
            Some(line) if is_last || line.chars().count() + word.chars().count() < line_length => {
                line.push(' ');
                line.push_str(word);
            }
            _ => lines.push(word.to_owned()),
        }
    }
    for line in lines.iter_mut().filter(|line| line.chars().count() > line_length) {
        *line = line.chars().take(line_length - 1).chain(['…']).collect();
    }
    lines
}

/// Like [`wrap`], for a single line.
pub(super) fn shorten(text: &str, length: usize) -> String {
    wrap(text, length, 1).concat()
}

fn has_glyph(character: char) -> bool {
    matches!(character, ' '..='~' | '\u{a0}'..='\u{17f}' | '–' | '—' | '‘' | '’' | '“' | '”' | '„' | '…')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_never_overflows_or_shows_missing_glyphs() {
        assert_eq!(wrap("one two three four five", 8, 2), ["one two", "three f…"]);
        assert_eq!(wrap("🔥 Größe", 8, 2), ["Größe"]);
        assert_eq!(shorten("障害 42", 8), "");
    }
}
