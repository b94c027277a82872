//! Keeps components up to date while the browser translates the page.
//!
//! A translator replaces each text node with a `<font>` element, and Leptos would go on writing to the node that is gone.
//! So the node is put back, empty, in front of its translation. When Leptos changes or removes it, the translation goes.

use js_sys::Array;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, MutationObserver, MutationObserverInit, MutationRecord, Text};

/// Watches the components within an element, for as long as it exists.
pub(super) fn watch_for_translation(parent: &Element) {
    let options = MutationObserverInit::new();
    options.set_child_list(true);
    options.set_subtree(true);
    if let Some(observer) =
        new_mutation_observer(|records, _| records.iter().for_each(|record| _ = restore_replaced_text_node(record)))
    {
        let _ = observer.observe_with_options(parent, &options);
    }
}

fn restore_replaced_text_node(record: &MutationRecord) -> Option<()> {
    let translation: Element = record.added_nodes().get(0).filter(|node| node.node_name() == "FONT")?.unchecked_into();
    let text: Text = record.removed_nodes().get(0)?.dyn_into().ok().filter(|text: &Text| !text.is_connected())?;
    let parent = translation.parent_element()?;
    // `viz::dom::patch` counts a picture's nodes, and copes with translations itself.
    let owner = parent.closest("[data-component], .menu, [data-picture], .plate").ok()?;
    if owner.is_some_and(|owner| owner.matches("[data-picture], .plate") == Ok(true)) {
        return None;
    }
    let original = text.data();
    text.set_data("");
    translation.before_with_node_1(&text).ok()?;

    let watched = text.clone();
    let observer = new_mutation_observer(move |records, observer| {
        if !text.is_connected() || records.iter().any(|record| record.type_() == "characterData") {
            observer.disconnect();
            translation.remove();
        } else if !translation.is_connected() {
            // The reader has gone back to the original language.
            observer.disconnect();
            text.set_data(&original);
        }
    })?;
    let options = MutationObserverInit::new();
    options.set_character_data(true);
    options.set_child_list(true);
    observer.observe_with_options(&watched, &options).and(observer.observe_with_options(&parent, &options)).ok()
}

fn new_mutation_observer(
    on_change: impl Fn(&[MutationRecord], &MutationObserver) + 'static,
) -> Option<MutationObserver> {
    let callback = Closure::<dyn Fn(Array, MutationObserver)>::new(move |records: Array, observer| {
        on_change(&records.iter().map(JsCast::unchecked_into).collect::<Vec<_>>(), &observer);
    });
    MutationObserver::new(callback.into_js_value().unchecked_ref()).ok()
}
