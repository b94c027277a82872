//! Helpers for the tokens of `html_tokenizer`, which hold bytes rather than strings.

use html_tokenizer::StartTag;

/// Elements that have no end tag.
const VOID_ELEMENTS: [&str; 13] =
    ["area", "base", "br", "col", "embed", "hr", "img", "input", "link", "meta", "source", "track", "wbr"];

/// Attributes that hold ids of elements on the same page.
pub(crate) const ID_REFERENCE_ATTRIBUTES: [&str; 6] =
    ["for", "popovertarget", "aria-labelledby", "aria-describedby", "aria-controls", "aria-owns"];

pub(crate) fn needs_end_tag(tag: &StartTag<()>) -> bool {
    !tag.self_closing && !VOID_ELEMENTS.iter().any(|name| name.as_bytes() == &tag.name[..])
}

pub(crate) fn attribute(tag: &StartTag<()>, name: &str) -> Option<String> {
    tag.attributes.get(name.as_bytes()).map(|value| decode(value))
}

pub(crate) fn decode(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}
