//! Runs the commands of the chunk `controls`.

use pictures::snapshot::Selection;
use reactive_graph::prelude::*;
use sim::{Action, ProcessId};

use crate::dom::page::{document, focus};
use crate::figure::command::{Command, DetailsCommand, ServerAction, ToolCommand};
use crate::figure::handle::LabHandle;
use crate::figure::transport;
use crate::lab::sheet::Sheet;
use crate::lab::state::LabState;
use crate::live::{chunks, prose};
use crate::panels::{menu, sides, text_view, why};

pub(super) fn run_command(handle: &LabHandle, command: ToolCommand) {
    let state = &handle.state;
    match command {
        ToolCommand::Undo => state.seek_before_last_action(),
        ToolCommand::Slower => transport::shift_speed(state, -1),
        ToolCommand::Faster => transport::shift_speed(state, 1),
        ToolCommand::OnSelected(action) => match state.selected_server() {
            Some(id) => _ = state.apply_action(action.to_sim_action(id)),
            None => state.feedback.notice.set("Click a machine first.".to_owned()),
        },
        ToolCommand::Drop(chosen) => state.perform_move(&chosen),
        ToolCommand::Reconnect(id) => state.reconnect(id),
        ToolCommand::PerformMove(nth) => {
            if let Some(chosen) = menu::moves_of_selection(state).get(nth) {
                state.perform_move(chosen);
            }
        }
        ToolCommand::Write if state.clients_target_one_server() && !state.keys_are_words() => {
            state.send_write_request();
        }
        // Such a client has settings, or needs a key chosen. Its menu has both.
        ToolCommand::Write => {
            if let Some(client) = state.active_client() {
                handle.send(Command::OpenMenu(Selection::Process(client), None));
            }
        }
        ToolCommand::Read => state.send_read_request(),
        ToolCommand::RemoveScripted(at) => state.remove_scripted_actions_at(at),
        ToolCommand::ToggleSidePicker { picks_by_name } => sides::toggle_side_picker(handle, picks_by_name),
        ToolCommand::ToggleSide(id) => state.toggle_side(id),
        ToolCommand::AddSide => state.add_side(),
        ToolCommand::SetCutDirection(direction) => state.cut_tools.cut_direction.set(direction),
        ToolCommand::CutSides => state.cut_picked_sides(),
        ToolCommand::AskWhy(event) => why::toggle_short_answer(handle, event),
        ToolCommand::CloseWhy => why::close_short_answer(handle),
        ToolCommand::GoToCause(at, event) => {
            state.focus.selection.set(Selection::Event(event));
            state.pause_at(at);
            state.pan_zoom_to(at);
        }
        ToolCommand::InspectEvent(event) => {
            state.select(Selection::Event(event));
            handle.send(DetailsCommand::ShowSheet(Sheet::Machines));
        }
        ToolCommand::ShowEarlierLines => {
            state.details.log_line_count.update(|lines| *lines += text_view::LOG_LINES_PER_PAGE);
        }
        ToolCommand::GoToLine(at, event) => {
            state.pause_at(at);
            // The log is drawn again around the line, which should keep the focus.
            handle.find(&format!("[data-line=\"{}\"]", event.0)).inspect(focus);
        }
        ToolCommand::ShowHint => state.challenge.attempt.update(|trial| trial.hints_shown += 1),
        ToolCommand::PlaySolution => {
            state.show_solution();
            focus(&handle.figure);
            handle.figure.scroll_into_view();
        }
        ToolCommand::RunSteps { steps, outcome, is_switch } => prose::run_steps(state, &steps, outcome, is_switch),
        ToolCommand::PlayFrom(from, stop) => {
            state.seek(from);
            state.play_to(stop);
            state.play_through_answers();
        }
        ToolCommand::SetSetting { key, value } => {
            if let Err(why) = state.set_setting(&key, &value) {
                state.feedback.notice.set(why);
            }
        }
        ToolCommand::ToggleMenu if menu::is_open(state) => menu::close(handle),
        ToolCommand::ToggleMenu => handle.send(Command::OpenMenu(menu_target(state), None)),
        ToolCommand::CloseShortMenu => _ = menu::close_short(handle),
        ToolCommand::ToggleFullScreen => toggle_full_screen(handle),
        ToolCommand::DismissLinkError => drop(handle.find(".link-note").inspect(web_sys::Element::remove)),
        ToolCommand::Escape => on_escape(handle),
    }
}

impl ServerAction {
    /// Returns the simulator's action for a server.
    pub fn to_sim_action(self, server: ProcessId) -> Action<model::Op> {
        let target = server.into();
        match self {
            Self::Crash => Action::Crash(target),
            Self::Restart => Action::Restart(target),
            Self::Pause => Action::Pause(target),
            Self::Resume => Action::Resume(target),
            Self::Isolate => Action::Isolate(target),
        }
    }
}

/// An event has no menu, so its server's is opened.
fn menu_target(state: &LabState) -> Selection {
    match state.focus.selection.get_untracked() {
        Selection::Event(_) => state.selected_server().map_or(Selection::Nothing, Selection::Process),
        selection => selection,
    }
}

/// Closes the innermost of: the menu, the answer to *Why?*, the side picker and the details, full screen, the selection.
fn on_escape(handle: &LabHandle) {
    let state = &handle.state;
    // Whatever is still loading must not open afterwards.
    chunks::clear_pending_commands(state);
    let has_sheet = state.details.open_sheet.get_untracked().is_some();
    if menu::is_open(state) {
        menu::close(handle);
    } else if state.focus.why_event.get_untracked().is_some() {
        why::close_short_answer(handle);
    } else if has_sheet || state.cut_tools.picked_sides.with_untracked(Option::is_some) {
        state.cut_tools.picked_sides.set(None);
        if has_sheet {
            handle.send(DetailsCommand::Close);
        }
    } else if document().fullscreen_element().is_some() && menu::short_target(state).is_none() {
        document().exit_fullscreen();
    } else {
        deselect(handle);
    }
}

fn deselect(handle: &LabHandle) {
    menu::close_short(handle);
    handle.state.select(Selection::Nothing);
}

fn toggle_full_screen(handle: &LabHandle) {
    if document().fullscreen_element().is_some() {
        document().exit_fullscreen();
    } else if handle.figure.request_fullscreen().is_err() {
        handle.state.feedback.notice.set("This browser can’t show a lab in full screen.".to_owned());
    }
}
