//! The keys of the two prompts that ask for machines by name: for the sides of a partition, and for a link.
//!
//! While one is open it takes every character, so that no letter of a name acts as a shortcut.

use core::cell::Cell;

use reactive_graph::prelude::*;
use sim::ProcessId;

use crate::dom::events::Listener;
use crate::dom::page::{document, now_ms, set_boolean_attribute};
use crate::figure::command::{CoreCommand, ToolCommand};
use crate::figure::handle::LabHandle;
use crate::lab::offers::NO_LINKS;
use crate::lab::typed_names::Keystroke;
use crate::panels::menu;

/// Marks the figure while it asks for a link. The page's scripts then leave Escape to the lab.
const LINK_PROMPT_ATTRIBUTE: &str = "data-sever";

/// The pause after which keys are shortcuts again, if a prompt couldn't open.
const TYPING_PAUSE_MS: f64 = 1_500.0;

/// The time until which keys are taken for the rest of a name that the reader is typing without looking.
#[derive(Default)]
struct IgnoredUntil(Cell<f64>);

fn ignore_typing(handle: &LabHandle) {
    handle.state.extensions.get_or_default::<IgnoredUntil>().0.set(now_ms() + TYPING_PAUSE_MS);
}

/// Stops the typing when the reader takes the pointer, or moves the focus.
pub(crate) fn listen(handle: &LabHandle) -> [Listener; 2] {
    ["pointerdown", "focusin"].map(|kind| handle.add_listener(&document(), kind, |handle, _| stop_typing(handle)))
}

/// Opens the side picker, and asks for the names on one side.
pub(super) fn ask_for_side(handle: &LabHandle) {
    handle.send(ToolCommand::ToggleSidePicker { picks_by_name: true });
    if handle.state.cut_tools.picked_sides.with_untracked(Option::is_none) {
        ignore_typing(handle);
    }
}

/// Asks for the other end of a link of the selected server.
pub(super) fn ask_for_link(handle: &LabHandle) {
    let state = &handle.state;
    if state.has_links() && state.selected_server().is_some() {
        menu::close_short(handle);
        set_boolean_attribute(&handle.figure, LINK_PROMPT_ATTRIBUTE, true);
        state.prompt_for_link();
    } else {
        let why = if state.has_links() { "Select the node at one end first." } else { NO_LINKS };
        state.feedback.notice.set(why.to_owned());
        ignore_typing(handle);
    }
}

/// Gives a key to the prompt that is open, if any. Returns whether it took the key.
pub(super) fn on_key(handle: &LabHandle, key: &str) -> bool {
    let state = &handle.state;
    let link_from = state.selected_server().filter(|_| handle.figure.has_attribute(LINK_PROMPT_ATTRIBUTE));
    let is_picking = state.cut_tools.picked_sides.with_untracked(Option::is_some);
    if matches!(key, "Shift" | "CapsLock" | "AltGraph" | "Dead") {
        return false;
    }
    if link_from.is_none() && !is_picking {
        let is_ignored = now_ms() < state.extensions.get_or_default::<IgnoredUntil>().0.take();
        let is_character = key.chars().count() == 1;
        if is_ignored && is_character {
            ignore_typing(handle);
        }
        return is_ignored && (is_character || key == "Enter");
    }
    let keystroke = match key {
        "Backspace" => Some(Keystroke::Backspace),
        " " | "," => Some(Keystroke::Separator),
        _ => key.parse().ok().map(Keystroke::Letter),
    };
    match (link_from, keystroke) {
        (Some(from), Some(keystroke)) => toggle_link(handle, from, state.type_link_end(from, keystroke)),
        (Some(from), None) if key == "Enter" => toggle_link(handle, from, state.typed_process()),
        (Some(_), None) => {
            stop_typing(handle);
            return key == "Escape";
        }
        // Until the reader types, Space presses what has the focus.
        (None, Some(_)) if key == " " && !state.is_typing() => return false,
        (None, Some(keystroke)) => {
            if !state.type_side_member(keystroke) && matches!(key, "n" | "N" | ";") {
                state.add_side();
                state.prompt_for_side();
            }
        }
        (None, None) if key == "Enter" && state.is_typing() => {
            if !state.is_name_ambiguous() {
                handle.send(ToolCommand::CutSides);
            }
        }
        (None, None) => {
            stop_typing(handle);
            return false;
        }
    }
    true
}

fn toggle_link(handle: &LabHandle, from: ProcessId, to: Option<ProcessId>) {
    if let Some(to) = to {
        stop_typing(handle);
        handle.send(CoreCommand::ToggleLink(from.min(to), from.max(to)));
    }
}

/// Closes the prompt for a link. The side picker stays open.
fn stop_typing(handle: &LabHandle) {
    handle.state.end_typing();
    handle.state.extensions.get_or_default::<IgnoredUntil>().0.take();
    if handle.figure.has_attribute(LINK_PROMPT_ATTRIBUTE) {
        set_boolean_attribute(&handle.figure, LINK_PROMPT_ATTRIBUTE, false);
        handle.state.feedback.notice.set(String::new());
    }
}
