//! The HTML tags that authors can use in a page's text.

use std::collections::BTreeMap;

use html_tokenizer::Token as HtmlToken;
use pulldown_cmark::Event;

use super::markdown::Token;

/// Elements that stand between paragraphs, and their parts.
pub(crate) const BLOCK_TAGS: &[&str] = &[
    "blockquote",
    "caption",
    "dd",
    "details",
    "div",
    "dl",
    "dt",
    "figcaption",
    "figure",
    "hr",
    "li",
    "ol",
    "p",
    "pre",
    "summary",
    "table",
    "tbody",
    "td",
    "tfoot",
    "th",
    "thead",
    "tr",
    "ul",
];
/// Elements within a paragraph.
pub(crate) const INLINE_TAGS: &[&str] = &[
    "abbr", "b", "br", "cite", "code", "del", "dfn", "em", "i", "ins", "kbd", "mark", "q", "rp", "rt", "ruby", "s",
    "samp", "small", "strike", "strong", "sub", "sup", "tt", "u", "var", "wbr",
];
/// Tags that are dropped, while their content stays.
pub(super) const IGNORED_TAGS: &[&str] = &["big", "center", "col", "colgroup", "font", "nobr", "picture", "span"];

pub(crate) struct HtmlTag {
    /// In lower case.
    pub(crate) name: String,
    pub(crate) is_end: bool,
    attributes: BTreeMap<String, String>,
}

impl HtmlTag {
    /// Parses the tag that `html` starts with.
    pub(crate) fn parse(html: &str) -> Option<Self> {
        let decode = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        match html_tokenizer::tokens(html).find(|token| !matches!(token, HtmlToken::Error(_)))? {
            HtmlToken::StartTag(tag) => Some(Self {
                name: decode(&tag.name),
                is_end: false,
                attributes: tag.attributes.iter().map(|(name, value)| (decode(name), decode(value))).collect(),
            }),
            HtmlToken::EndTag(tag) => Some(Self { name: decode(&tag.name), is_end: true, attributes: BTreeMap::new() }),
            _ => None,
        }
    }

    pub(crate) fn from_event(event: &Event<'_>) -> Option<Self> {
        let Event::InlineHtml(html) = event else { return None };
        Self::parse(html)
    }

    pub(crate) fn all_in(tokens: &[Token<'_>]) -> impl Iterator<Item = Self> {
        tokens.iter().filter_map(|token| Self::from_event(&token.event))
    }

    pub(super) fn has_end_tag(&self) -> bool {
        !["br", "hr", "img", "wbr"].contains(&self.name.as_str())
    }

    pub(crate) fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes.get(name).map(String::as_str)
    }

    pub(crate) fn is_block(&self) -> bool {
        BLOCK_TAGS.contains(&self.name.as_str())
    }
}
