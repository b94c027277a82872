//! Turns clicks, keys and pointer gestures into actions on the lab. `data-` attributes identify their targets.

mod blade;
pub(crate) mod command;
pub(super) mod double_press;
mod drags;
pub(crate) mod keys;
pub(super) mod lasso;
pub(super) mod moves;
pub mod pointer;
pub(super) mod prompts;
pub(crate) mod spans;

use web_sys::HtmlElement;

use crate::dom::events::Listener;
use crate::figure::handle::LabHandle;

/// Adds a figure's listeners for the pointer, for forms and for the page's scripts.
pub(crate) fn listen(handle: &LabHandle) -> Vec<Listener> {
    let figure = handle.figure.clone();
    let mut all = drags::listen_for_playhead_drags(handle);
    all.extend([
        handle.add_listener(&figure, "input", command::on_input),
        handle.add_listener(&figure, "change", command::on_input),
        handle.add_listener(&figure, "seek", command::on_seek_event),
        handle.add_listener(&figure, "revisit", command::on_seek_event),
    ]);
    all.extend(pointer::listen(handle));
    all
}

/// Listens for clicks on a lab's buttons outside its figure.
pub(crate) fn listen_to_buttons(section: &HtmlElement, handle: &LabHandle) -> Listener {
    handle.add_listener(section, "click", command::on_click)
}

/// Keeps the page still when a finger's stroke curves up or down.
pub(crate) fn hold_page_during_strokes(handle: &LabHandle) -> Option<Listener> {
    let picture = handle.find(".stage-stack").filter(|_| handle.state.allows_cuts())?;
    Some(handle.add_listener(&picture, "touchmove", |handle, event| {
        if handle.figure.has_attribute("data-dragging") && event.cancelable() {
            event.prevent_default();
        }
    }))
}
