//! Finds `$formulas$`, and tells them from prices and shell variables.

use pulldown_cmark::{Event, Options};

use super::formula_escapes::unescape;
use crate::parse::markdown::{Token, parse, to_tokens};
use crate::snippet::Snippet;

/// Bounds the time that one page takes.
const FORMULAS_MAX: usize = 2_000;

/// Tokenizes a page that has formulas. Returns `None` for any other, in which a dollar sign must have no effect.
pub(crate) fn tokenize(source: Snippet<'_>, extensions: Options) -> Option<Vec<Token<'_>>> {
    if !source.text.contains('$') {
        return None;
    }
    let options = extensions | Options::ENABLE_MATH;
    let text = unescape_delimiters(source.text, options);
    let mut tokens = to_tokens(source, parse(&text, options).map(|(event, range)| (event.into_static(), range)));
    let mut count = 0;
    for token in &mut tokens {
        let is_display = matches!(token.event, Event::DisplayMath(_));
        let (Event::InlineMath(tex) | Event::DisplayMath(tex)) = &mut token.event else { continue };
        // The parser also finds a formula in `$HOST:$PORT`.
        let touches_word = source.text[..token.range.start].ends_with(|c: char| c.is_ascii_alphanumeric())
            || source.text[token.range.end..].starts_with(|c: char| c.is_ascii_alphanumeric() || "{(".contains(c));
        if touches_word || (!is_display && starts_with_price(tex)) {
            token.event = Event::Text(token.source().into());
            continue;
        }
        // GitHub also takes backticks inside the dollar signs, and then leaves the TeX alone.
        let in_backticks = tex.strip_prefix('`').and_then(|rest| rest.strip_suffix('`'));
        *tex = in_backticks.map_or_else(|| unescape(tex), str::to_owned).into();
        count += 1;
        if count == FORMULAS_MAX + 1 {
            let help = format!("a page can have {FORMULAS_MAX}, so split it");
            token.location.advise("from here on, formulas are shown as text", help);
        }
        if count > FORMULAS_MAX {
            token.event = Event::Code(token.source().into());
        }
    }
    (count > 0).then_some(tokens)
}

/// Rewrites GitHub's `\left\\{` and `\\$5` within formulas, and keeps all offsets. The parser would see a brace that is
/// never closed, or the formula's end.
fn unescape_delimiters(text: &str, options: Options) -> String {
    let mut rewritten = text.replace(r"\left\\{", r"\left \{").replace(r"\right\\}", r"\right \}");
    for (start, sign) in text.match_indices(r"\\$") {
        let end = start + sign.len();
        if text[end..].starts_with(|c: char| c.is_ascii_digit()) {
            rewritten.replace_range(start..end, r"\$ ");
        }
    }
    let mut result = text.to_owned();
    if rewritten != text {
        for (event, range) in parse(&rewritten, options) {
            if matches!(event, Event::InlineMath(_) | Event::DisplayMath(_)) {
                result.replace_range(range.clone(), &rewritten[range]);
            }
        }
    }
    result
}

/// Recognises the text between the dollar signs of `$5 a month (US$)`: a number, and then words without any TeX.
fn starts_with_price(text: &str) -> bool {
    let is_word = |word: &str| word.matches(char::is_alphabetic).count() > 1;
    text.starts_with(|c: char| c.is_ascii_digit())
        && !text.contains(['\\', '^', '_', '=', '+', '<', '>'])
        && text.split_whitespace().skip(1).any(is_word)
}
