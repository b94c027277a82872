//! Sanitises rendered prose that contains an author's HTML. This also closes and nests its tags as a browser would.

use std::collections::{HashMap, HashSet};
use std::sync::LazyLock;

use ammonia::Builder;

use crate::parse::html_tag::{BLOCK_TAGS, INLINE_TAGS};

/// No attribute holds a URL, an id or a style. Links, pictures and anchors are rendered by us, and fill the `slot`s later.
static SANITIZER: LazyLock<Builder<'static>> = LazyLock::new(|| {
    let mut builder = Builder::empty();
    builder
        .add_tags(BLOCK_TAGS)
        .add_tags(INLINE_TAGS)
        .generic_attributes(HashSet::from(["align", "dir", "lang", "title"]))
        .tag_attributes(HashMap::new())
        .add_tag_attributes("details", ["open"])
        .add_tag_attributes("li", ["value"])
        .add_tag_attributes("ol", ["reversed", "start", "type"])
        .add_tag_attributes("td", ["colspan", "rowspan"])
        .add_tag_attributes("th", ["colspan", "rowspan", "scope"])
        // Our own markup around the author's text.
        .add_tags(["aside", "slot"])
        .add_tag_attributes("aside", ["class"])
        .add_tag_attributes("slot", ["name"])
        .add_tag_attribute_values("div", "class", ["table"])
        .add_tag_attribute_values("div", "tabindex", ["0"])
        // Later steps search the HTML for tags and computed values, and must not find any in an attribute.
        .attribute_filter(|_, _, value| (!value.contains(['<', '>', '{', '#'])).then_some(value.into()));
    builder
});

pub(super) fn sanitize(html: &str) -> String {
    SANITIZER.clean(html).to_string()
}
