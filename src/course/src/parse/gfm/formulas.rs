//! Shows `$formulas$` as code. Read as Markdown, they would lose their asterisks and backslashes.

use pulldown_cmark::{Event, Options};

use crate::parse::markdown::{Token, tokenize_with};
use crate::snippet::Snippet;

/// Tokenizes a page that has formulas. Returns `None` for any other, in which a dollar sign must have no effect.
pub(crate) fn tokenize(source: Snippet<'_>, extensions: Options) -> Option<Vec<Token<'_>>> {
    if !source.text.contains('$') {
        return None;
    }
    let mut tokens = tokenize_with(source, extensions | Options::ENABLE_MATH);
    let mut has_formula = false;
    for token in tokens.iter_mut().filter(|token| matches!(token.event, Event::InlineMath(_) | Event::DisplayMath(_))) {
        // The parser also finds a formula in `$HOST:$PORT`.
        let touches_word = source.text[..token.range.start].ends_with(|c: char| c.is_ascii_alphanumeric())
            || source.text[token.range.end..].starts_with(|c: char| c.is_ascii_alphanumeric() || "{(".contains(c));
        if touches_word {
            token.event = Event::Text(token.source().into());
        } else {
            token.location.advise("this formula is shown as text", "put it in backticks, or use a picture");
            token.event = Event::Code(token.source().into());
            has_formula = true;
        }
    }
    has_formula.then_some(tokens)
}
