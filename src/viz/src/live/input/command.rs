//! Dispatches commands, and turns clicks on prerendered controls and on pictures into them.

use pictures::snapshot::Selection;
use reactive_graph::prelude::*;
use sim::{Action, EventId, MsgId, Time};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlSelectElement};

use crate::dom::events::{closest, closest_process, number_attribute, process_id_attribute};
use crate::dom::page::attribute;
use crate::figure::command::{Command, CoreCommand, ToolCommand};
use crate::figure::handle::LabHandle;
use crate::lab::state::LabState;
use crate::live::chunks::{self, DETAILS, MENUS};
use crate::panels::menu;

/// Runs a command, or defers it until its chunk has loaded. Returns `false` for an action that the run refuses.
pub(crate) fn dispatch(handle: &LabHandle, command: Command) -> bool {
    let state = &handle.state;
    if state.follows_joint_run() && !command.is_for_participants() {
        if let Command::OpenMenu(target @ Selection::Process(_), _) = command {
            menu::open_short(state, target);
        }
        return true;
    }
    state.feedback.notice.set(String::new());
    // The answer to "Why?" stays open only while the reader is using it.
    let keeps_answer = matches!(
        command,
        Command::Tool(
            ToolCommand::AskWhy(_) | ToolCommand::GoToCause(..) | ToolCommand::CloseWhy | ToolCommand::Escape
        )
    );
    if !keeps_answer && state.focus.why_event.get_untracked().is_some() {
        state.focus.why_event.set(None);
    }
    if let Some(missing) = chunks::missing_chunks(state, &command) {
        chunks::defer_command(state, command, &missing);
        return true;
    }
    // Escape depends on whether the short menu is open.
    if !matches!(command, Command::Tool(ToolCommand::Escape)) {
        menu::close_short(handle);
    }
    match command {
        Command::Core(command) => return run_core_command(state, command),
        Command::Tool(command) => chunks::attached_controls(state).map(|controls| (controls.run)(handle, command)),
        Command::Details(command) => DETAILS.get().map(|details| (details.run)(handle, command)),
        Command::Attack(preset) => DETAILS.get().map(|details| (details.attack)(handle, preset)),
        Command::OpenMenu(target, at) => MENUS.get().map(|open| open(handle, target, at)),
    };
    true
}

fn run_core_command(state: &LabState, command: CoreCommand) -> bool {
    match command {
        CoreCommand::TogglePlay => state.toggle_play(),
        CoreCommand::SeekToStart => state.pause_at(Time::ZERO),
        CoreCommand::SeekToEnd => state.pause_at(state.with_run(|run| run.simulated_until())),
        CoreCommand::StepForward => state.step_forward(),
        CoreCommand::StepBack => state.step_back(),
        CoreCommand::Reset => state.reset(),
        CoreCommand::SetSlowdown(slowdown) => state.set_slowdown(slowdown),
        CoreCommand::PlayToAnswer { at, is_after_lab } => state.play_to_answer(at, is_after_lab),
        CoreCommand::Act(action) => return state.apply_action(action),
        CoreCommand::Partition(sides) => state.partition(&sides),
        CoreCommand::CutAlong { stroke, is_touch } => state.cut_along(&stroke, is_touch),
        CoreCommand::PressLink(a, b) => state.press_link(a, b),
        CoreCommand::ToggleLink(a, b) => state.toggle_link(a, b),
        CoreCommand::ToggleDirection(from, to) => state.toggle_direction(from, to),
        CoreCommand::CrashOrRestart(id) => state.crash_or_restart(id),
        CoreCommand::HealAll => _ = state.apply_action(Action::HealAll),
        CoreCommand::HealLast => state.heal_last_cut(),
        CoreCommand::IsolateLeader => state.isolate_leader(),
        CoreCommand::AcceptInvitation => state.accept_invitation(),
    }
    true
}

fn send_named_command(handle: &LabHandle, name: &str, control: &Element) {
    if let Some(command) = Command::parse(name, control) {
        handle.send(command);
    }
}

/// Handles a click in the figure, or on one of its controls in the lesson's text.
pub(super) fn on_click(handle: &LabHandle, e: &Event) {
    let state = &handle.state;
    // Components have their own handlers, which may have removed the target by now.
    if closest(e, "[data-component] button").is_some() || closest(e, "body").is_none() {
        return;
    }
    let value_of = |selector: &str, name: &str| number_attribute(&closest(e, selector)?, name);
    if let Some(button) = closest(e, "[data-do]") {
        if !button.has_attribute("disabled") {
            send_named_command(handle, &attribute(&button, "data-do"), &button);
        }
    } else if let Some(at) = value_of("[data-lessons-own]", "data-at-us") {
        revisit(state, Time(at));
    } else if let Some(at) = value_of("[data-at-us]", "data-at-us") {
        state.pause_at(Time(at));
    } else if let Some(event) = value_of("[data-event]", "data-event") {
        state.select(u32::try_from(event).map_or(Selection::Nothing, |id| Selection::Event(EventId(id))));
    } else if let Some(message) = value_of("[data-message]", "data-message") {
        press_message(handle, MsgId(u32::try_from(message).unwrap_or(u32::MAX)));
    } else if let Some(id) = closest_process(e, "[data-node], [data-client]") {
        menu::toggle_short(handle, Selection::Process(id));
    } else if closest(e, "[data-heal]").is_some() && state.allows_cuts() {
        handle.send(CoreCommand::HealLast);
    } else if let Some(link) = closest(e, "[data-link]").filter(|_| state.allows_cuts())
        && let (Some(a), Some(b)) = (process_id_attribute(&link, "data-a"), process_id_attribute(&link, "data-b"))
    {
        handle.send(CoreCommand::ToggleLink(a, b));
    } else if closest(e, menu::STAGE).is_some() && state.cut_tools.picked_sides.with_untracked(Option::is_none) {
        state.select(Selection::Nothing);
    }
}

/// Pauses, and opens a message's menu. For an arrow that has arrived, it first goes back to when that was in flight.
pub(super) fn press_message(handle: &LabHandle, id: MsgId) {
    if handle.state.follows_joint_run() {
        return;
    }
    handle.state.playback.playing.set(false);
    let arrow = handle.find(&format!("[data-message=\"{}\"][data-in-flight-us]", id.0));
    if let Some(at) = arrow.and_then(|arrow| number_attribute(&arrow, "data-in-flight-us")) {
        handle.state.pause_at(Time(at));
    }
    menu::toggle_short(handle, Selection::Message(id));
}

/// Goes back to a moment of the lesson's own run.
fn revisit(state: &LabState, at: Time) {
    state.focus.why_event.set(None);
    state.seek_in_lesson_run(at);
}

/// Handles the events `seek` and `revisit`, which the page's scripts send to a figure. Their `detail` is a time in µs.
pub(super) fn on_seek_event(handle: &LabHandle, e: &Event) {
    let Some(us) = js_sys::Reflect::get(e, &"detail".into()).ok().and_then(|detail| detail.as_f64()) else { return };
    let seek = if e.type_() == "revisit" { revisit } else { LabState::pause_at };
    seek(&handle.state, Time(us as u64));
}

/// Handles `input` and `change` on a prerendered field that names its command in `data-on`.
pub(crate) fn on_input(handle: &LabHandle, e: &Event) {
    let Some(field) = closest(e, "[data-on]") else { return };
    if field.get_attribute("data-when").is_none_or(|when| when == e.type_()) {
        send_named_command(handle, &attribute(&field, "data-on"), &field);
        // A list of machines works like a menu, and goes back to its prompt.
        if closest(e, "select.pick").is_some() {
            field.unchecked_ref::<HtmlSelectElement>().set_value("");
        }
    }
}
