//! Patches new markup into the page, changing only what differs. So the focused element keeps the focus, and a pressed
//! one stays under the pointer.
//!
//! The diff compares markup with markup, because reading the DOM or having the browser reparse it is many times slower.

use wasm_bindgen::JsCast;
use web_sys::{Element, Node};

use crate::dom::markup::{MarkupNode, MarkupTree, count_inserted_at_start, count_removed_at_start, unescape};

/// Patches the content of `place` to match `html`.
pub fn patch(place: &Element, html: String) {
    patch_from(place, &MarkupTree::parse(place.inner_html()), &MarkupTree::parse(html));
}

/// Patches the content of `place` from `known` to `wanted`. Direct DOM writes since the last patch survive where the
/// two agree.
pub(crate) fn patch_from(place: &Element, known: &MarkupTree, wanted: &MarkupTree) {
    patch_children(place, &known.children(), &wanted.children());
}

/// A container, and the markup last drawn in it.
pub(crate) struct PatchedElement {
    container: Element,
    last_markup: MarkupTree,
}

impl PatchedElement {
    /// Wraps `place` with its current content.
    pub(crate) fn new(place: Element) -> Self {
        Self { last_markup: MarkupTree::parse(place.inner_html()), container: place }
    }

    /// Patches the content to match `html`.
    pub(crate) fn patch_content(&mut self, html: String) {
        let wanted = MarkupTree::parse(html);
        patch_from(&self.container, &self.last_markup, &wanted);
        self.last_markup = wanted;
    }
}

/// Whether a page translator has replaced the element's text nodes with its own elements.
fn is_translated(place: &Element, known: &[MarkupNode<'_>]) -> bool {
    known.iter().any(MarkupNode::is_text) && place.query_selector(":scope > font").is_ok_and(|font| font.is_some())
}

fn patch_children(place: &Element, mut known: &[MarkupNode<'_>], mut wanted: &[MarkupNode<'_>]) {
    if is_translated(place, known) {
        // Replace a changed sentence whole, so that it is translated as one.
        if !known.iter().map(MarkupNode::markup).eq(wanted.iter().map(MarkupNode::markup)) {
            place.set_inner_html(
                wanted.first().zip(wanted.last()).map_or("", |(first, last)| first.markup_through(last)),
            );
        }
        return;
    }
    // The last DOM child fetched, and the number skipped since. Unchanged children are fetched only to get past them.
    let (mut there, mut passed) = (place.first_child(), 0);
    while let (&[is, ..], &[should, ..]) = (known, wanted) {
        if is.markup() != should.markup() {
            for _ in 0..core::mem::take(&mut passed) {
                there = there.and_then(|node| node.next_sibling());
            }
            let gone = count_removed_at_start(known, wanted);
            for _ in 0..gone {
                let next = there.as_ref().and_then(Node::next_sibling);
                if let Some(node) = core::mem::replace(&mut there, next) {
                    let _ = place.remove_child(&node);
                }
            }
            let come = if gone == 0 { count_inserted_at_start(known, wanted) } else { 0 };
            if come > 0
                && let Some(before) = there.as_ref().and_then(|node| node.dyn_ref::<Element>())
            {
                let _ = before.insert_adjacent_html("beforebegin", should.markup_through(&wanted[come - 1]));
            }
            if gone + come > 0 {
                (known, wanted) = (&known[gone..], &wanted[come..]);
                continue;
            }
            if let Some(fresh) = there.as_ref().and_then(|node| patch_node(place, node, is, should)) {
                there = Some(fresh);
            }
        }
        (known, wanted) = (&known[1..], &wanted[1..]);
        passed += 1;
    }
    if let (Some(first), Some(last)) = (wanted.first(), wanted.last()) {
        let _ = place.insert_adjacent_html("beforeend", first.markup_through(last));
    }
    for _ in known {
        if let Some(surplus) = place.last_child() {
            let _ = place.remove_child(&surplus);
        }
    }
}

/// Patches one child from `known` to `wanted`. Returns the new node if it had to be replaced.
fn patch_node(parent: &Element, there: &Node, known: MarkupNode<'_>, wanted: MarkupNode<'_>) -> Option<Node> {
    if known.tag_name() != wanted.tag_name() {
        let fresh = parse_node(parent, wanted.markup())?;
        let _ = parent.replace_child(&fresh, there);
        return Some(fresh);
    }
    match there.dyn_ref::<Element>() {
        Some(there) => {
            patch_attributes(there, known, wanted);
            patch_children(there, &known.children(), &wanted.children());
        }
        None => there.set_node_value(Some(&unescape(wanted.markup()))),
    }
    None
}

fn patch_attributes(there: &Element, known: MarkupNode<'_>, wanted: MarkupNode<'_>) {
    if known.opening_tag() == wanted.opening_tag() {
        return;
    }
    let (old, new) = (known.attributes(), wanted.attributes());
    for (name, _) in old.iter().filter(|(name, _)| new.iter().all(|(other, _)| other != name)) {
        let _ = there.remove_attribute(name);
    }
    for (name, value) in new.iter().filter(|attribute| !old.contains(attribute)) {
        let _ = there.set_attribute(name, &unescape(value));
    }
}

/// Parses markup in the namespace of `place`, HTML or SVG, and returns the first node.
fn parse_node(place: &Element, html: &str) -> Option<Node> {
    let fresh = place.clone_node().ok()?.dyn_into::<Element>().ok()?;
    fresh.set_inner_html(html);
    fresh.first_child()
}

/// A list of keyed elements. An update touches only those whose fingerprint has changed.
pub(crate) struct KeyedList {
    container: Element,
    items: Vec<KeyedItem>,
}

struct KeyedItem {
    key: u32,
    fingerprint: u64,
    el: Element,
    /// The markup it was drawn from; `None` if it was adopted from the page.
    last_markup: Option<MarkupTree>,
}

impl KeyedList {
    /// Adopts the children of `place` under these keys and fingerprints. Clears `place` if the counts differ.
    pub(crate) fn adopt(place: Element, marks: &[(u32, u64)]) -> Self {
        let there = place.children();
        let mut kept = Vec::new();
        for (i, &(key, looks)) in (0..there.length()).zip(marks) {
            kept.extend(there.item(i).map(|el| KeyedItem { key, fingerprint: looks, el, last_markup: None }));
        }
        if kept.len() != marks.len() || there.length() as usize != marks.len() {
            place.set_inner_html("");
            kept.clear();
        }
        Self { container: place, items: kept }
    }

    /// Returns the parent element.
    pub(crate) fn container(&self) -> &Element {
        &self.container
    }

    /// Returns the nth item's element.
    pub(crate) fn item_at(&self, nth: usize) -> Option<&Element> {
        self.items.get(nth).map(|k| &k.el)
    }

    /// Updates the list to match `marks`. Calls `draw` with the index of each new or changed item.
    pub(crate) fn update(&mut self, marks: &[(u32, u64)], draw: &dyn Fn(usize) -> String) {
        for (nth, &(key, looks)) in marks.iter().enumerate() {
            if let Some(skipped) = self.items[nth..].iter().position(|k| k.key == key) {
                for gone in self.items.drain(nth..nth + skipped) {
                    gone.el.remove();
                }
                let kept = &mut self.items[nth];
                if kept.fingerprint != looks {
                    kept.fingerprint = looks;
                    kept.redraw(&self.container, draw(nth));
                }
            } else {
                let html = draw(nth);
                let fresh = parse_node(&self.container, &html).and_then(|fresh| fresh.dyn_into::<Element>().ok());
                let Some(el) = fresh else { continue };
                let before = self.items.get(nth).map(|k| &*k.el);
                let _ = self.container.insert_before(&el, before);
                self.items
                    .insert(nth, KeyedItem { key, fingerprint: looks, el, last_markup: Some(MarkupTree::parse(html)) });
            }
        }
        for gone in self.items.drain(marks.len().min(self.items.len())..) {
            gone.el.remove();
        }
    }
}

impl KeyedItem {
    /// Patches the item to match `html`. Direct DOM writes survive only where the old and new markup agree, so their
    /// writers must repeat them afterwards.
    fn redraw(&mut self, place: &Element, html: String) {
        let is = self.last_markup.take().unwrap_or_else(|| MarkupTree::parse(self.el.outer_html()));
        let should = MarkupTree::parse(html);
        if let Some((known, wanted)) = is.children().first().zip(should.children().first())
            && let Some(fresh) = patch_node(place, &self.el, *known, *wanted)
            && let Ok(fresh) = fresh.dyn_into()
        {
            self.el = fresh;
        }
        self.last_markup = Some(should);
    }
}

/// Appends markup to `place`. Returns the new elements.
pub fn append_html(place: &Element, html: &str) -> Vec<Element> {
    let last = place.last_element_child();
    let _ = place.insert_adjacent_html("beforeend", html);
    let mut next = match last {
        Some(last) => last.next_element_sibling(),
        None => place.first_element_child(),
    };
    let mut all = Vec::new();
    while let Some(el) = next {
        next = el.next_element_sibling();
        all.push(el);
    }
    all
}
