//! Keyboard shortcuts. They work only while the focus is in a figure, and never override a control's own keys.

use pictures::snapshot::Selection;
use pictures::words;
use reactive_graph::prelude::*;
use sim::{ProcessId, Span};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent};

use super::{pointer, prompts, spans};
use crate::dom::events::{closest, process_id_attribute};
use crate::figure::command::{Command, CoreCommand, DetailsCommand, ServerAction, ToolCommand};
use crate::figure::handle::LabHandle;
use crate::lab::jumps::Landmark;
use crate::lab::sheet::Sheet;
use crate::lab::state::LabState;
use crate::panels::{menu, sides};

/// Handles `keydown` in a figure.
pub(crate) fn on_key_down(handle: &LabHandle, event: &Event) {
    let Some(e) = event.dyn_ref::<KeyboardEvent>() else { return };
    if e.meta_key() || e.alt_key() || (e.ctrl_key() && e.key() != "z") {
        return;
    }
    let on = |selector: &str| closest(e, selector).is_some();
    let key = e.key();
    // A field takes all keys but Escape, and a menu has its own.
    let typed = key != "Escape" && on("input, select, textarea, .menu");
    // Character shortcuts can be turned off for the page (WCAG 2.1.4).
    let off = key.chars().count() == 1 && key != " " && crate::dom::page::shortcuts_are_disabled();
    let is_shortcut = !typed && !off;
    // A focused control takes Space and Enter.
    let pressed = matches!(key.as_str(), " " | "Enter") && on("button, a, summary");
    if (is_shortcut && !e.ctrl_key() && prompts::on_key(handle, &key))
        || sides::cut_on_enter(handle, e)
        || spans::on_key(handle, e)
        || (is_shortcut && !pressed && handle_key(handle, e, &key))
    {
        e.prevent_default();
    }
}

fn handle_key(handle: &LabHandle, e: &KeyboardEvent, key: &str) -> bool {
    let on_stage = closest(e, "[data-node], [data-client]").and_then(|el| process_id_attribute(&el, "data-process"));
    if let Some(id) = on_stage
        && on_process_key(handle, id, key)
    {
        return true;
    }
    let state = &handle.state;
    let cutting = state.cut_tools.picked_sides.with_untracked(Option::is_some);
    if matches!(key, " " | "Enter")
        && !cutting
        && let Some(thing) = closest(e, menu::MENU_TARGETS_SELECTOR)
        && on_stage_element_key(handle, &thing, key)
    {
        return true;
    }
    match key {
        "," | "<" => return seek_one_ms(handle, false),
        "." | ">" => return seek_one_ms(handle, true),
        "Escape" if pointer::cancel_stroke(handle) => return true,
        // These act on the focused process, unless another is selected.
        "k" | "K" | "r" | "R" | "p" | "P" | "i" | "I" | "w" | "W" | "q" | "Q" | "m" | "X" => {
            if let Some(id) = on_stage
                && !matches!(state.focus.selection.get_untracked(), Selection::Process(_) | Selection::Event(_))
            {
                state.select(Selection::Process(id));
            }
        }
        _ => {}
    }
    if matches!(key, "x" | "X") {
        if key == "x" {
            prompts::ask_for_side(handle);
        } else {
            prompts::ask_for_link(handle);
        }
        return true;
    }
    let Some(command) = command_for_key(state, key, e.ctrl_key()) else {
        return on_digit_key(handle, key, on_stage.is_some());
    };
    let times = if e.shift_key() && key.starts_with("Arrow") { 10 } else { 1 };
    for _ in 0..times {
        handle.send(command.clone());
    }
    true
}

/// Returns the command of a key. `ui::components::details::keyboard` lists them for readers.
fn command_for_key(state: &LabState, key: &str, with_ctrl: bool) -> Option<Command> {
    use CoreCommand as Core;
    use DetailsCommand as Details;
    use ToolCommand as Tool;

    let is_picking_sides = state.cut_tools.picked_sides.with_untracked(Option::is_some);
    Some(match key {
        " " => Core::TogglePlay.into(),
        "ArrowLeft" => Core::StepBack.into(),
        "ArrowRight" => Core::StepForward.into(),
        "Home" => Core::SeekToStart.into(),
        "End" => Core::SeekToEnd.into(),
        "h" => Core::HealAll.into(),
        "H" => Core::HealLast.into(),
        "[" => Tool::Slower.into(),
        "]" => Tool::Faster.into(),
        "z" if with_ctrl => Tool::Undo.into(),
        "Enter" if is_picking_sides => Tool::CutSides.into(),
        "k" | "K" => Tool::OnSelected(ServerAction::Crash).into(),
        "r" | "R" => Tool::OnSelected(ServerAction::Restart).into(),
        "p" | "P" if state.is_selected_server_paused() => Tool::OnSelected(ServerAction::Resume).into(),
        "p" | "P" => Tool::OnSelected(ServerAction::Pause).into(),
        "i" | "I" => Tool::OnSelected(ServerAction::Isolate).into(),
        "w" | "W" => Tool::Write.into(),
        "q" | "Q" => Tool::Read.into(),
        "f" | "F" => Tool::ToggleFullScreen.into(),
        "Escape" => Tool::Escape.into(),
        "m" => Tool::ToggleMenu.into(),
        "M" => Command::OpenMenu(Selection::Nothing, None),
        "-" => Details::ZoomOut.into(),
        "+" | "=" => Details::ZoomIn.into(),
        "b" => Details::PrepareBranch.into(),
        "B" => Details::ShowNextBranch.into(),
        "e" => Details::JumpToNext(Landmark::Election).into(),
        "E" => Details::JumpToPrevious(Landmark::Election).into(),
        "c" => Details::JumpToNext(Landmark::Commit).into(),
        "C" => Details::JumpToPrevious(Landmark::Commit).into(),
        "v" => Details::JumpToNext(Landmark::Fault).into(),
        "V" => Details::JumpToPrevious(Landmark::Fault).into(),
        "a" | "A" => Details::Toggle.into(),
        "s" | "S" => Details::ToggleSheet(Sheet::Share).into(),
        "?" => Details::ToggleSheet(Sheet::Keyboard).into(),
        _ => return None,
    })
}

/// Handles a key on a focused node or client.
fn on_process_key(handle: &LabHandle, id: ProcessId, key: &str) -> bool {
    let cutting = handle.state.cut_tools.picked_sides.with_untracked(Option::is_some);
    let selected = match handle.state.focus.selection.get_untracked() {
        Selection::Process(picked) => picked == id,
        picked => matches!(picked, Selection::Event(_)),
    };
    match key {
        "ArrowLeft" | "ArrowUp" => focus_next_process(handle, id, false),
        "ArrowRight" | "ArrowDown" => focus_next_process(handle, id, true),
        // Space toggles playback instead if this process or an event is selected.
        " " if cutting || !selected => menu::toggle_short(handle, Selection::Process(id)),
        _ => return false,
    }
    true
}

/// Handles a key on a focused stage element: Enter opens its menu, and Space selects a link or a message.
fn on_stage_element_key(handle: &LabHandle, thing: &Element, key: &str) -> bool {
    match menu::target_of_element(thing) {
        Some(Selection::Process(_)) if key == " " => return false,
        Some(picked) if key == " " => {
            handle.state.playback.playing.set(false);
            handle.state.select(picked);
        }
        Some(_) if menu::is_open(&handle.state) => menu::close(handle),
        Some(target) => handle.send(Command::OpenMenu(target, None)),
        None => return false,
    }
    true
}

fn seek_one_ms(handle: &LabHandle, on: bool) -> bool {
    handle.state.playback.playing.set(false);
    let (now, ms) = (handle.state.now(), Span::from_millis(1));
    handle.state.seek(if on { now + ms } else { now - ms });
    true
}

/// Handles a digit, which selects a process. Clients are numbered after the nodes.
fn on_digit_key(handle: &LabHandle, key: &str, on_stage: bool) -> bool {
    let state = &handle.state;
    let Some(id) = key.parse().ok().and_then(|n: u8| n.checked_sub(1)).map(ProcessId) else { return false };
    let snapshot = state.snapshot.get_untracked();
    let names = words::process_names(&snapshot.view);
    let Some(name) = names.get(id.index()) else { return false };
    menu::open_short(state, Selection::Process(id));
    state.feedback.notice.set([name, " is selected."].concat());
    if on_stage {
        focus_process(handle, id);
    }
    true
}

/// Moves the focus to the next node or client that is drawn, and the selection with it.
fn focus_next_process(handle: &LabHandle, here: ProcessId, on: bool) {
    let count = handle.state.snapshot.with_untracked(|s| s.view.nodes.len() + s.view.clients.len());
    let step = if on { 1 } else { count - 1 };
    let mut there = here.index();
    for _ in 0..count {
        there = (there + step) % count;
        let id = ProcessId(there as u8);
        if focus_process(handle, id) {
            return handle.state.select(Selection::Process(id));
        }
    }
}

/// Focuses a node or a client. Returns `false` if it isn't drawn.
fn focus_process(handle: &LabHandle, id: ProcessId) -> bool {
    let selector = ["[tabindex][data-process=\"", &id.0.to_string(), "\"]"].concat();
    let found = handle.figure.query_selector(&selector).ok().flatten();
    found.and_then(|el| el.dyn_into::<web_sys::SvgElement>().ok()).is_some_and(|el| el.focus().is_ok())
}
