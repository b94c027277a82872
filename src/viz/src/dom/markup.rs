//! Parses markup into a tree of slices, so that two renderings can be diffed without reading the DOM.
//!
//! It accepts only `maud` output and the browser's own serialization, where every element is closed and every value is
//! in double quotes. Never give it anything else.

/// Markup, with the bounds of its nodes in document order.
pub(crate) struct MarkupTree {
    markup: String,
    nodes: Vec<NodeBounds>,
}

#[derive(Clone, Copy)]
struct NodeBounds {
    from: usize,
    /// The end of the opening tag; equal to `from` for a text node.
    content_start: usize,
    end: usize,
    /// The index of the next node outside this one.
    next_sibling: usize,
}

/// An element with its descendants, or a text node.
#[derive(Clone, Copy)]
pub(crate) struct MarkupNode<'t> {
    tree: &'t MarkupTree,
    index: usize,
}

/// Elements without content or a closing tag.
const VOID_ELEMENTS: [&str; 4] = ["input", "br", "img", "hr"];

impl MarkupTree {
    /// Parses markup into nodes.
    pub(crate) fn parse(markup: String) -> Self {
        let mut pieces: Vec<NodeBounds> = Vec::new();
        let mut open = Vec::new();
        let mut from = 0;
        while from < markup.len() {
            let rest = &markup[from..];
            let to = from + if rest.starts_with('<') { tag_length(rest) } else { rest.find('<').unwrap_or(rest.len()) };
            if rest.starts_with("</") {
                if let Some(nth) = open.pop() {
                    let next = pieces.len();
                    let closed: &mut NodeBounds = &mut pieces[nth];
                    (closed.end, closed.next_sibling) = (to, next);
                }
            } else {
                let tag = &markup[from..to];
                let is_text = !tag.starts_with('<');
                if !is_text && !tag.ends_with("/>") && !VOID_ELEMENTS.contains(&parse_tag_name(tag)) {
                    open.push(pieces.len());
                }
                pieces.push(NodeBounds {
                    from,
                    content_start: if is_text { from } else { to },
                    end: to,
                    next_sibling: pieces.len() + 1,
                });
            }
            from = to;
        }
        Self { markup, nodes: pieces }
    }

    /// Returns the whole markup.
    pub(crate) fn markup(&self) -> &str {
        &self.markup
    }

    /// Returns the top-level nodes.
    pub(crate) fn children(&self) -> Vec<MarkupNode<'_>> {
        self.siblings_between(0, self.nodes.len())
    }

    fn siblings_between(&self, mut nth: usize, end: usize) -> Vec<MarkupNode<'_>> {
        let mut found = Vec::new();
        while nth < end {
            found.push(MarkupNode { tree: self, index: nth });
            nth = self.nodes[nth].next_sibling;
        }
        found
    }
}

/// Returns the length of the tag that `text` starts with. A quoted value may contain `>`.
fn tag_length(text: &str) -> usize {
    let mut quoted = false;
    let end = text.bytes().position(|byte| {
        quoted ^= byte == b'"';
        byte == b'>' && !quoted
    });
    end.map_or(text.len(), |end| end + 1)
}

fn parse_tag_name(tag: &str) -> &str {
    let inner = tag.strip_prefix('<').unwrap_or_default();
    inner.split([' ', '>', '/']).next().unwrap_or_default()
}

impl<'t> MarkupNode<'t> {
    fn bounds(&self) -> NodeBounds {
        self.tree.nodes[self.index]
    }

    /// Returns the node's markup, including its descendants.
    pub(crate) fn markup(&self) -> &'t str {
        &self.tree.markup[self.bounds().from..self.bounds().end]
    }

    /// Returns the markup from this node through `last`, which may be this node.
    pub(crate) fn markup_through(&self, last: &Self) -> &'t str {
        &self.tree.markup[self.bounds().from..last.bounds().end]
    }

    /// Whether it is a text node.
    pub(crate) fn is_text(&self) -> bool {
        self.opening_tag().is_empty()
    }

    /// Whether both are elements of the same name.
    fn has_same_tag(&self, other: &Self) -> bool {
        !self.is_text() && self.tag_name() == other.tag_name()
    }

    /// Returns the opening tag; empty for a text node.
    pub(crate) fn opening_tag(&self) -> &'t str {
        &self.tree.markup[self.bounds().from..self.bounds().content_start]
    }

    /// Returns the tag name; empty for a text node.
    pub(crate) fn tag_name(&self) -> &'t str {
        parse_tag_name(self.opening_tag())
    }

    /// Returns the attributes' names and values, still escaped.
    pub(crate) fn attributes(&self) -> Vec<(&'t str, &'t str)> {
        let mut rest = self.opening_tag().get(1 + self.tag_name().len()..).unwrap_or_default();
        let mut found = Vec::new();
        loop {
            rest = rest.trim_start();
            let end = rest.find(['=', ' ', '>', '/']).unwrap_or(rest.len());
            if end == 0 {
                return found;
            }
            let (name, after) = rest.split_at(end);
            let value = after.strip_prefix("=\"").and_then(|value| value.split_once('"'));
            found.push((name, value.map_or("", |(value, _)| value)));
            rest = value.map_or(after, |(_, after)| after);
        }
    }

    /// Returns the child nodes.
    pub(crate) fn children(&self) -> Vec<MarkupNode<'t>> {
        self.tree.siblings_between(self.index + 1, self.bounds().next_sibling)
    }
}

/// Counts the children removed from the front of a scrolling list. A sentence doesn't count as a list, because its
/// remaining words would jump.
pub(crate) fn count_removed_at_start(known: &[MarkupNode<'_>], wanted: &[MarkupNode<'_>]) -> usize {
    let [first, second, ..] = wanted else { return 0 };
    if !first.has_same_tag(second) {
        return 0;
    }
    let goes_on = |pair: &[MarkupNode<'_>]| pair[0].markup() == first.markup() && pair[1].markup() == second.markup();
    known.windows(2).position(goes_on).unwrap_or(0)
}

/// Counts the elements inserted at the front of a list whose old items all stay.
pub(crate) fn count_inserted_at_start(known: &[MarkupNode<'_>], wanted: &[MarkupNode<'_>]) -> usize {
    let more = wanted.len().saturating_sub(known.len());
    let is_next = more > 0 && known[0].markup() == wanted[more].markup();
    if is_next && wanted[..more].iter().all(|piece| piece.has_same_tag(&known[0])) { more } else { 0 }
}

/// Decodes the HTML entities in a text or an attribute value.
pub(crate) fn unescape(written: &str) -> String {
    const HTML_ENTITIES: [(&str, &str); 5] =
        [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&nbsp;", "\u{a0}"), ("&amp;", "&")];
    let mut text = written.to_owned();
    if text.contains('&') {
        for (mark, meant) in HTML_ENTITIES {
            text = text.replace(mark, meant);
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use maud::html;

    use super::*;

    #[test]
    fn markup_comes_apart_into_elements_and_texts() {
        let markup = html! { "a " b.x { "c" i {} } input value="1"; "d" path d="M0 0" {} }.into_string();
        let tree = MarkupTree::parse(markup);
        let names: Vec<_> = tree.children().iter().map(|piece| (piece.tag_name(), piece.markup())).collect();
        assert_eq!(
            names,
            [
                ("", "a "),
                ("b", "<b class=\"x\">c<i></i></b>"),
                ("input", "<input value=\"1\">"),
                ("", "d"),
                ("path", "<path d=\"M0 0\"></path>"),
            ]
        );
        let bold = tree.children()[1];
        assert_eq!(bold.children().iter().map(MarkupNode::markup).collect::<Vec<_>>(), ["c", "<i></i>"]);
        let (first, last) = (tree.children()[0], tree.children()[2]);
        assert_eq!(first.markup_through(&last), "a <b class=\"x\">c<i></i></b><input value=\"1\">");
    }

    #[test]
    fn attributes_are_read_with_and_without_values() {
        let markup = "<button disabled data-a=\"x > y / z\" aria-label=\"\" hidden>";
        let tree = MarkupTree::parse(markup.to_owned());
        let button = tree.children()[0];
        assert_eq!(
            button.attributes(),
            [("disabled", ""), ("data-a", "x > y / z"), ("aria-label", ""), ("hidden", "")]
        );
    }

    #[test]
    fn an_element_may_close_itself() {
        let tree = MarkupTree::parse("<svg><path d=\"M0\"/></svg><i></i>".to_owned());
        assert_eq!(tree.children().iter().map(MarkupNode::tag_name).collect::<Vec<_>>(), ["svg", "i"]);
        assert_eq!(tree.children()[0].children().len(), 1);
    }

    /// A list of elements with these texts.
    fn list(texts: &str) -> MarkupTree {
        MarkupTree::parse(texts.chars().map(|text| format!("<i>{text}</i>")).collect())
    }

    #[test]
    fn a_list_that_moves_on_loses_its_first_and_gets_more_before_what_stays() {
        let differ = |known: &str, wanted: &str| {
            let (known, wanted) = (list(known), list(wanted));
            (
                count_removed_at_start(&known.children(), &wanted.children()),
                count_inserted_at_start(&known.children(), &wanted.children()),
            )
        };
        assert_eq!(differ("abcdef", "cdefgh"), (2, 0));
        assert_eq!(differ("yz", "ghyz"), (0, 2));
        assert_eq!(differ("abcd", "xbcd"), (0, 0), "only one has changed");
        assert_eq!(differ("abcd", "bxyz"), (0, 0), "the same by chance");
        assert_eq!(differ("ab", "b"), (0, 0), "too little to tell");
        let (was, is) =
            (MarkupTree::parse("a<b>1</b>c<b>2</b>".to_owned()), MarkupTree::parse("c<b>2</b>d".to_owned()));
        assert_eq!(count_removed_at_start(&was.children(), &is.children()), 0, "a sentence");
        let (was, is) = (MarkupTree::parse("<b>1</b>c".to_owned()), MarkupTree::parse("<b>2</b>d<b>1</b>c".to_owned()));
        assert_eq!(count_inserted_at_start(&was.children(), &is.children()), 0, "a sentence");
    }

    #[test]
    fn what_was_escaped_is_meant_as_it_was() {
        let text = "a < b && \"c\" > &lt;";
        assert_eq!(unescape(&html! { (text) }.into_string()), text);
    }
}
