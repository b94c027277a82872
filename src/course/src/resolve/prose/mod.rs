//! Renders Markdown as HTML. This decides what a page can contain: raw HTML is escaped.

mod footnotes;
mod headings;
mod html;
mod images;
mod renderer;
mod terms;

use super::links::Linker;
use super::plain_text::reject_values;
use crate::parse::markdown::{Token, single_paragraph, tokenize};
use crate::snippet::Snippet;
pub(super) use footnotes::Footnotes;
pub(super) use renderer::{MainText, Renderer};

/// Renders a TOML string as HTML, without a `<p>` around it. Computed values are reported as errors.
pub(super) fn render_inline(markdown: Snippet<'_>, linker: &mut Linker<'_>) -> String {
    let html = render_inline_with_values(markdown, linker);
    reject_values(&html, markdown.location);
    html
}

/// Like [`render_inline`], but leaves `{{values}}` for the caller to fill in.
pub(super) fn render_inline_with_values(markdown: Snippet<'_>, linker: &mut Linker<'_>) -> String {
    let tokens = tokenize(markdown);
    render_tokens(single_paragraph(&tokens, markdown.location).unwrap_or_default(), linker)
}

/// Renders part of a TOML string.
pub(super) fn render_tokens(tokens: &[Token<'_>], linker: &mut Linker<'_>) -> String {
    Renderer { linker, main_text: None }.render(tokens)
}
