//! Handles a panic in a lab: the lab stops, reports it and offers a reset, while the page's other labs keep running.
//!
//! A WASM trap ends only the current call, so the module stays callable, but that call's data is left half changed. So
//! every call from the page runs on behalf of one lab, and a lab whose call never returned is never called again: its
//! listeners, its effects and its entry in the animation loop are abandoned.

use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::{HtmlElement, HtmlInputElement};

use crate::dom::events::{Listener, take_failed_figure};
use crate::dom::page::{clone_template, find_all};
use crate::live::mount;

/// Handles an uncaught error on the page by abandoning the lab that caused it. Returns whether a lab did.
#[wasm_bindgen]
pub fn on_page_error() -> bool {
    let Some(figure) = take_failed_figure() else { return false };
    let link = mount::abandon_crashed_lab(&figure).unwrap_or_default();
    show_crash_note(&figure, &link);
    true
}

/// Adds the crash note to the figure, with a reset button and a link for bug reports.
fn show_crash_note(figure: &HtmlElement, link: &str) {
    let _ = figure.set_attribute("data-stopped", "");
    let _ = figure.remove_attribute("data-mounted");
    let Some(note) = clone_template("stopped") else { return };
    if let Ok(Some(field)) = note.query_selector(".share-url")
        && let Some(field) = field.dyn_ref::<HtmlInputElement>()
    {
        field.set_value(link);
    }
    if let Ok(Some(button)) = note.query_selector("[data-do=revive]") {
        let figure = figure.clone();
        Listener::new(&button, "click", move |_| restart_crashed_lab(&figure)).forget();
    }
    let _ = figure.prepend_with_node_1(&note);
}

/// Restarts a crashed lab in a clone of its figure, which has no listeners yet.
fn restart_crashed_lab(figure: &HtmlElement) {
    let Some(fresh) = figure.clone_node_with_deep(true).ok().and_then(|node| node.dyn_into::<HtmlElement>().ok())
    else {
        return;
    };
    let _ = fresh.remove_attribute("data-stopped");
    if let Ok(Some(note)) = fresh.query_selector(".plate-note") {
        note.remove();
    }
    // The playground's components outlive its lab, and a clone of them would have no listeners.
    for (clone, own) in find_all(&fresh, "[data-own]").iter().zip(find_all(figure, "[data-own]")) {
        let _ = clone.replace_with_with_node_1(&own);
    }
    let _ = figure.replace_with_with_node_1(&fresh);
    let _ = mount::mount_lab(&fresh);
}
