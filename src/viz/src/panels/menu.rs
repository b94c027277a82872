//! The short menu that a press on a machine or a message opens, and which menu is open.
//!
//! The short menu isn't a component, so that Crash and Pause work without another download. Its *More…* leads to the
//! full one, in `ui::components::menus`.

pub(crate) mod placement;

use core::cell::{Cell, RefCell};

use maud::{Html, html};
use model::view::scene::Move;
use pictures::snapshot::Selection;
use pictures::stage::layout_of;
use pictures::words;
use reactive_graph::prelude::*;
use reactive_graph::signal::ArcRwSignal;
use sim::{Action, MsgId};
use web_sys::Element;

use crate::dom::events::{number_attribute, process_id_attribute};
use crate::dom::icon::icon;
use crate::dom::page::focus_without_scrolling;
use crate::figure::handle::LabHandle;
use crate::lab::offers::Offer;
use crate::lab::sheet::Tab;
use crate::lab::state::LabState;

/// Matches the elements of the stage that have a menu.
pub(crate) const MENU_TARGETS_SELECTOR: &str = "[data-node], [data-client], [data-link], [data-message]";
/// The elements that draw a stage: its picture, and the plane of its sprites.
pub(crate) const STAGE: &str = ".stage-svg, .sprites";

/// A lab's open menu.
#[derive(Default)]
pub struct MenuState {
    /// The target of the short menu, while that is open. The selection notifies of its changes.
    short_target: Cell<Option<Selection>>,
    /// The target of the full menu, while that is open. [`Selection::Nothing`] is the network as a whole.
    pub target: ArcRwSignal<Option<Selection>>,
    /// The element to focus when the menu closes.
    pub previous_focus: RefCell<Option<Element>>,
}

/// Whether a lab has a full menu open.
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

/// Returns the target of the short menu, if that is open.
pub(crate) fn short_target(state: &LabState) -> Option<Selection> {
    state.extensions.get_or_default::<MenuState>().short_target.get()
}

fn set_short_target(state: &LabState, target: Option<Selection>) {
    state.extensions.get_or_default::<MenuState>().short_target.set(target);
    state.focus.selection.notify();
}

/// Selects a target and opens its short menu. The sheet of machines shows the selection instead, and on a phone any
/// sheet would cover the menu.
pub(crate) fn open_short(state: &LabState, target: Selection) {
    state.select(target);
    let is_narrow = state.sizes.viewport.get_untracked().is_narrow();
    let is_free =
        state.details.open_sheet.get_untracked().is_none_or(|sheet| sheet.tab() == Tab::Settings && !is_narrow)
            && state.cut_tools.picked_sides.with_untracked(Option::is_none);
    set_short_target(state, is_free.then_some(target));
}

/// Handles a press on a target: opens or closes its short menu, or changes its side while sides are being picked.
pub(crate) fn toggle_short(handle: &LabHandle, target: Selection) {
    let state = &handle.state;
    match target {
        Selection::Process(id) if state.cut_tools.picked_sides.with_untracked(Option::is_some) => state.toggle_side(id),
        _ if short_target(state) == Some(target) => _ = close_short(handle),
        _ => open_short(state, target),
    }
}

/// Closes the short menu, and returns whether it was open. Its target stays selected, and gets the focus back.
pub(crate) fn close_short(handle: &LabHandle) -> bool {
    let Some(target) = short_target(&handle.state) else { return false };
    let had_focus = handle.find(".chosen:focus-within").is_some();
    set_short_target(&handle.state, None);
    if had_focus {
        element_of_target(handle, target).inspect(focus_without_scrolling);
    }
    true
}

/// Returns the element of the picture that draws a target.
pub(crate) fn element_of_target(handle: &LabHandle, target: Selection) -> Option<Element> {
    let own = match target {
        Selection::Process(id) => format!(":is([data-node], [data-client])[data-process=\"{}\"]", id.0),
        Selection::Link(a, b) => format!("[data-link][data-a=\"{}\"][data-b=\"{}\"]", a.0, b.0),
        Selection::Message(id) => format!("[data-message=\"{}\"]", id.0),
        Selection::Event(_) | Selection::Nothing => return None,
    };
    handle.find(&[".stage > .stage-stack ", &own].concat())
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

/// Renders the short menu, so that nobody has to know about right clicks and long presses.
pub(crate) fn render_short_menu(state: &LabState) -> Html {
    state.focus.selection.track();
    let name = match short_target(state) {
        Some(Selection::Process(id)) => {
            let names = state.snapshot.with_untracked(|snapshot| words::process_names(&snapshot.view));
            let person = state.lesson_text.stake.people.name_of(id);
            person.or(names.get(id.index()).map(String::as_str)).unwrap_or_default().to_owned()
        }
        Some(Selection::Message(_)) => "Message".to_owned(),
        _ => return html! {},
    };
    let server = state.selected_process().filter(|id| state.snapshot.with(|snapshot| snapshot.node(*id).is_some()));
    let offers = server.map_or_default(|id| state.offers_for_server(id));
    let act = |command: &str, label: &str| html! { button.btn type="button" data-do=(command) { (label) } };
    html! {
        div.chosen role="group" aria-label=(name) {
            p.menu-title aria-hidden="true" { i translate=[state.selected_process().map(|_| "no")] { (name) } }
            @if let Some(why) = server.and_then(|_| state.refusal_of_faults()) { p.menu-not { (why) } }
            @for offer in offers {
                @match offer {
                    Offer::Crash => (act("crash", "Crash")),
                    Offer::Restart => (act("restart", "Restart")),
                    Offer::Pause => (act("pause", "Pause")),
                    Offer::Resume => (act("resume", "Resume")),
                    Offer::CutOff => (act("isolate", "Cut off")),
                    Offer::Reconnect => button.btn type="button" data-do="reconnect" data-process=[server.map(|id| id.0)] { "Reconnect" },
                }
            }
            @for (nth, it) in moves_of_selection(state).iter().enumerate() { button.btn type="button" data-do="move" data-nth=(nth) { (it.label) } }
            @if server.is_some() || state.selected_process().is_none() || state.clients_have_menus() {
                button.btn type="button" data-do="menu" { @if server.is_some() { "More…" } @else { "Actions…" } }
            }
            button.btn type="button" data-do="inspect" { "Inspect" }
            button.btn.is-icon type="button" data-do="dismiss" aria-label="Close" { (icon("crash")) }
        }
    }
}

/// Returns the moves that the selected process offers.
pub(crate) fn moves_of_selection(state: &LabState) -> Vec<Move> {
    let Some(id) = state.selected_process().filter(|_| state.lesson_text.stake.has_scene()) else {
        return Vec::new();
    };
    let is_accepted =
        |it: &Move| state.objection_to(&Action::Request { to: it.client.into(), op: it.op.clone() }).is_none();
    layout_of(&state.facts()).moves_of(id).map(|(it, _)| it.clone()).filter(is_accepted).collect()
}
