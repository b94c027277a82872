//! Handing the projected lab to the room, and leading the joint run.

use leptos::prelude::*;
use model::words::count_with_noun;

use super::Presenter;
use super::button::DeskButton;
use super::client::{Access, Handover, ProjectorCommand, RoomState};
use super::timer::unix_time_ms;
use crate::components::widgets::{aria_bool, target_value};

/// The limits on faults that the presenter can choose from.
const FAULT_LIMITS: [u32; 5] = [1, 2, 3, 5, 10];

fn access(room: &RoomState) -> Option<Access> {
    room.desk.handover.as_ref().map(|handover| handover.open)
}

fn describe(room: &RoomState) -> String {
    let Some(handover) = &room.desk.handover else { return String::new() };
    let Some(run) = room.screen.joint.as_ref().filter(|run| run.id == handover.id) else {
        return "The projector is getting ready…".to_owned();
    };
    let who = match handover.open {
        Access::Room => "Everyone has the scissors.",
        Access::One if handover.holder.is_some() => "One person has the scissors.",
        Access::One if room.server.hands.is_empty() => "Ask someone to press “Raise your hand”.",
        Access::One => "Their screens show these numbers. Choose one.",
        Access::Nobody => "You have the scissors, and everyone watches.",
    };
    let left = run.faults_left.map(|count| format!(" {} left.", count_with_noun(count.into(), "fault")));
    let state = match run {
        _ if run.is_over => " The run is over.",
        _ if !run.plays && handover.open != Access::Nobody => " Nobody can act until you press Play.",
        _ => "",
    };
    [who, &left.unwrap_or_default(), state].concat()
}

#[component]
pub(super) fn Scissors(presenter: Presenter) -> impl IntoView {
    let room = presenter.room;
    let is = move |condition: fn(&RoomState) -> bool| Signal::derive(move || room.with(condition));
    let is_on = is(|room| room.desk.handover.is_some());
    let is_offered = is(|room| {
        let has_lab = room.has_screen && room.screen.lab.is_some() && !room.has_open_question();
        room.has_room() && (has_lab || room.desk.handover.is_some())
    });
    let hand_to = move |open| {
        let screen = room.get().screen;
        let projected = screen.lab.zip(screen.place).map(|(lab, place)| Handover {
            id: unix_time_ms(),
            page: place.page,
            plate: lab.plate,
            open,
            holder: None,
        });
        presenter.update_desk(|desk| {
            let handover = desk.handover.take().or(projected);
            desk.clear_shown_content();
            desk.handover = handover.map(|handover| Handover { open, holder: None, ..handover });
        });
    };
    let hands = Memo::new(move |_| {
        room.with(|room| if access(room) == Some(Access::One) { room.server.hands.clone() } else { Vec::new() })
    });
    let hand = move |(index, seat): (usize, String)| {
        let seat = StoredValue::new(Some(seat));
        let holds = move || room.read().desk.handover.as_ref().is_some_and(|it| it.holder == seat.get_value());
        let choose =
            move |_| presenter.update_desk(|desk| desk.handover.iter_mut().for_each(|it| it.holder = seat.get_value()));
        view! { <button class="btn" type="button" aria-pressed=move || aria_bool(holds()) on:click=choose>{format!("Number {}", index + 1)}</button> }
    };
    let limits = FAULT_LIMITS.map(|count| view! { <option value=count.to_string()>{count}</option> });
    let set_limit = move |event| presenter.update_desk(|desk| desk.faults = target_value(&event).parse().unwrap_or(0));
    let revert = move |how| presenter.command_projector(ProjectorCommand::Revert { how }, |_| {});
    let can_undo = is(|room| room.screen.joint.as_ref().is_some_and(|run| run.can_undo));
    view! {
        <div class="desk-scissors" role="group" aria-labelledby="desk-scissors" hidden=move || !is_offered.get()>
            <div class="desk-scissors-head">
                <strong id="desk-scissors">"Hand over the scissors"</strong>
                <label>
                    "Faults"
                    <select data-keeps="faults" prop:value=move || room.read().desk.faults.to_string() on:change=set_limit>
                        <option value="0">"any"</option>
                        {limits.collect_view()}
                    </select>
                </label>
            </div>
            <div class="desk-do">
                <div class="group">
                    <DeskButton id="to-room" on_press=move || hand_to(Access::Room) attr:aria-pressed=move || aria_bool(room.with(access) == Some(Access::Room))>"To everyone"</DeskButton>
                    <DeskButton id="to-one" on_press=move || hand_to(Access::One) attr:aria-pressed=move || aria_bool(room.with(access) == Some(Access::One))>"To one"</DeskButton>
                    <DeskButton id="take-back" when=is_on on_press=move || hand_to(Access::Nobody) attr:aria-pressed=move || aria_bool(room.with(access) == Some(Access::Nobody))>"Take back"</DeskButton>
                </div>
            </div>
            <p role="status" data-scissors>{Memo::new(move |_| room.with(describe))}</p>
            <div class="desk-do" data-hands hidden=move || hands.read().is_empty()>{move || hands.get().into_iter().enumerate().map(hand).collect_view()}</div>
            <div class="desk-do" hidden=move || !is_on.get()>
                <DeskButton id="undo" on_press=move || revert("undo") attr:disabled=move || !can_undo.get()>"Undo the last action"</DeskButton>
                <DeskButton id="rewind" on_press=move || revert("rewind")>"Rewind"</DeskButton>
                <DeskButton id="restart" on_press=move || revert("restart")>"Start again"</DeskButton>
                <DeskButton id="finish" on_press=move || presenter.update_desk(|desk| desk.handover = None)>"Finish"</DeskButton>
            </div>
        </div>
    }
}
