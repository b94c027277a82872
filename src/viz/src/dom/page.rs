//! Helpers for the window, the document and its elements.

use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Document, Element, FocusOptions, HtmlElement, HtmlInputElement, HtmlTemplateElement, Performance, SvgElement,
    Window,
};

thread_local! {
    static DOCUMENT: Document = document();
    static PERFORMANCE: Option<Performance> = window().performance();
}

/// Returns the window.
pub(crate) fn window() -> Window {
    web_sys::window().expect("the app runs in a window")
}

/// Returns the document.
pub fn document() -> Document {
    window().document().expect("a window has a document")
}

/// Calls `work` for each descendant that matches.
pub fn for_each_match(root: &Element, selector: &str, mut work: impl FnMut(&Element)) {
    if let Ok(all) = root.query_selector_all(selector) {
        for i in 0..all.length() {
            if let Some(el) = all.item(i).and_then(|node| node.dyn_into::<Element>().ok()) {
                work(&el);
            }
        }
    }
}

/// Whether the page's tab is hidden.
pub(crate) fn is_tab_hidden() -> bool {
    DOCUMENT.with(Document::hidden)
}

/// Returns the real time in ms, precise enough to time a render.
pub(crate) fn now_ms() -> f64 {
    PERFORMANCE.with(|clock| clock.as_ref().map_or(0.0, Performance::now))
}

/// Whether the reader has turned off character shortcuts.
pub fn shortcuts_are_disabled() -> bool {
    document().document_element().is_some_and(|root| root.has_attribute("data-keys-off"))
}

/// Decodes base64url with the browser's `atob`.
pub fn decode_base64url(code: &str) -> Result<Vec<u8>, JsValue> {
    let binary = window().atob(&code.replace('-', "+").replace('_', "/"))?;
    // Each character represents one byte.
    Ok(binary.chars().map(|c| c as u8).collect())
}

/// Returns the elements that refer to a lab: the lesson's controls, in the text or the lab's row, and questions with
/// their evidence buttons.
pub fn find_lab_references(lab: &str) -> Vec<HtmlElement> {
    let mut found = Vec::new();
    if let Some(page) = document().document_element() {
        let selector = ["[data-evidence=\"", lab, "\"]"].concat();
        for_each_match(&page, &selector, |el| found.extend(el.dyn_ref::<HtmlElement>().cloned()));
    }
    found
}

/// Whether a lab's reference is a control for its settings: a slider, or a choice of presets.
pub(crate) fn is_setting_control(place: &HtmlElement) -> bool {
    place.has_attribute("data-key") || place.has_attribute("data-presets")
}

/// Clones the content of the `data-for-labs` template with this name.
pub fn clone_template(name: &str) -> Option<Element> {
    let template = document().query_selector(&format!("template[data-for-labs=\"{name}\"]")).ok().flatten()?;
    let content = template.dyn_ref::<HtmlTemplateElement>()?.content();
    content.first_element_child()?.clone_node_with_deep(true).ok()?.dyn_into().ok()
}

/// Focuses an element, which scrolls it into view.
pub fn focus(el: &Element) {
    if let Some(el) = el.dyn_ref::<HtmlElement>() {
        let _ = el.focus();
    } else if let Some(el) = el.dyn_ref::<SvgElement>() {
        let _ = el.focus();
    }
}

/// Focuses an element, and leaves the page where it is.
pub fn focus_without_scrolling(el: &Element) {
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    let _ = el.unchecked_ref::<HtmlElement>().focus_with_options(&options);
}

/// Returns the first descendant that matches.
pub fn find(root: &Element, selector: &str) -> Option<Element> {
    root.query_selector(selector).ok().flatten()
}

/// Returns the first element of the page that matches.
pub fn find_in_page(selector: &str) -> Option<Element> {
    document().query_selector(selector).ok().flatten()
}

/// Returns all descendants that match.
pub fn find_all(root: &Element, selector: &str) -> Vec<Element> {
    let mut found = Vec::new();
    for_each_match(root, selector, |el| found.push(el.clone()));
    found
}

/// Returns the value of an `<input>`, a `<select>` or a `<textarea>`.
pub fn field_value(field: &Element) -> String {
    field.unchecked_ref::<HtmlInputElement>().value()
}

/// Returns an attribute's value, or an empty string.
pub fn attribute(el: &Element, name: &str) -> String {
    el.get_attribute(name).unwrap_or_default()
}

/// Adds or removes a boolean attribute.
pub fn set_boolean_attribute(el: &Element, name: &str, on: bool) {
    let _ = el.toggle_attribute_with_force(name, on);
}

/// Whether a CSS media query matches.
pub fn matches_media(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}
