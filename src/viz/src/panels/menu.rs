//! The toolbar of the selected machine, and whether a menu is open. The menus themselves are `app::components::menus`.
//!
//! The toolbar isn't a component, so that Crash and Pause work without another download.

use core::cell::RefCell;

use maud::{Markup, html};
use model::view::Status;
use model::view::scene::Move;
use reactive_graph::prelude::*;
use reactive_graph::signal::ArcRwSignal;
use sim::MsgId;
use web_sys::Element;

use crate::dom::events::{number_attribute, process_id_attribute};
use crate::lab::state::{LabState, Selection};
use crate::stage::handle::LabHandle;
use crate::stage::picture::scene_of;
use crate::stage::words;

/// Matches the elements of the stage that have a menu.
pub(crate) const MENU_TARGETS_SELECTOR: &str = "[data-node], [data-client], [data-link], [data-message]";

/// A lab's open menu.
#[derive(Default)]
pub struct MenuState {
    /// `None` while closed. [`Selection::Nothing`] is the network as a whole.
    pub target: ArcRwSignal<Option<Selection>>,
    /// The element to focus when the menu closes.
    pub previous_focus: RefCell<Option<Element>>,
}

/// Whether a lab has a menu open.
pub fn is_open(state: &LabState) -> bool {
    state.extensions.get_or_default::<MenuState>().target.get_untracked().is_some()
}

/// Closes the menu, and returns the focus to where it was.
pub fn close(handle: &LabHandle) {
    let previous = handle.state.extensions.get_or_default::<MenuState>().previous_focus.take();
    if close_without_refocusing(&handle.state) {
        handle.restore_focus(previous);
    }
}

/// Closes the menu without moving the focus. Returns whether it was open.
pub(crate) fn close_without_refocusing(state: &LabState) -> bool {
    let was_open = is_open(state);
    if was_open {
        state.extensions.get_or_default::<MenuState>().target.set(None);
    }
    was_open
}

/// Returns the process, link or message that an element of the stage draws.
pub(crate) fn target_of_element(el: &Element) -> Option<Selection> {
    if let (Some(a), Some(b)) = (process_id_attribute(el, "data-a"), process_id_attribute(el, "data-b")) {
        return Some(Selection::Link(a, b));
    }
    match process_id_attribute(el, "data-process") {
        Some(id) => Some(Selection::Process(id)),
        None => number_attribute(el, "data-message")
            .and_then(|id| u32::try_from(id).ok())
            .map(|id| Selection::Message(MsgId(id))),
    }
}

/// Draws the buttons for the selection, so that nobody has to know about right clicks and long presses.
pub(crate) fn render_selection_toolbar(state: &LabState) -> Markup {
    let is_free = state.open_sheet.get().is_none() && state.picked_sides.with(Option::is_none);
    let name = match state.selection.get() {
        Selection::Process(id) if is_free => {
            let names = state.snapshot.with_untracked(|snapshot| words::process_names(&snapshot.view));
            let person = state.lesson_text.stake.people.name_of(id);
            person.or(names.get(id.index()).map(String::as_str)).unwrap_or_default().to_owned()
        }
        Selection::Message(_) if is_free => "this message".to_owned(),
        _ => return html! {},
    };
    let server = state
        .selected_process()
        .and_then(|id| state.snapshot.with(|snapshot| snapshot.node(id).map(|node| node.status)));
    // Runs with a calendar model only machine failures, not links.
    let can_be_cut_off = state.snapshot.with_untracked(|snapshot| snapshot.view.calendar.is_none());
    let act = |command: &str, label: &str| html! { button.btn type="button" data-do=(command) { (label) } };
    html! {
        span.group.chosen role="group" aria-label=(name) {
            @if server.is_some() { i aria-hidden="true" translate="no" { (name) } }
            @match server {
                Some(Status::Up) => { (act("crash", "Crash")) (act("pause", "Pause")) },
                Some(Status::Paused) => { (act("crash", "Crash")) (act("resume", "Resume")) },
                Some(Status::Down) => (act("restart", "Restart")),
                None => {},
            }
            @for (nth, it) in moves_of_selection(state).iter().enumerate() { button.btn type="button" data-do="move" data-nth=(nth) { (it.label) } }
            @if server.is_some() && can_be_cut_off { (act("isolate", "Cut off")) }
            button.btn type="button" data-do="menu" { @if server.is_some() { "More…" } @else { "Act on " (name) "…" } }
            button.btn type="button" data-do="inspect" { "Inspect" }
        }
    }
}

/// Returns the moves that the selected process offers.
pub(crate) fn moves_of_selection(state: &LabState) -> Vec<Move> {
    let Some(id) = state.selected_process().filter(|_| state.lesson_text.stake.has_scene()) else {
        return Vec::new();
    };
    scene_of(state).moves_of(id).map(|(it, _)| it.clone()).collect()
}
