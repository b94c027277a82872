//! The desk beside the notes: the time and the track, the next section, the projector, and the room.

use leptos::prelude::*;
use wasm_bindgen::JsValue;
use web_sys::Element;

use super::button::DeskButton;
use super::client::{Connection, Desk, ProjectorCommand, RoomState, SentRun};
use super::joint::Scissors;
use super::notes::text_of;
use super::people::{Attendance, People};
use super::timer::{Timer, unix_time_ms};
use super::votes::KeptVotes;
use super::{Confirmation, NO_LAB_MESSAGE, NO_TRACK, Presenter};
use crate::components::widgets::{aria_bool, target_value};

const RESETTING_MESSAGE: &str = "Resetting…";

/// `workshops` is the address of the page for hosts, if the course has one.
#[component]
pub(super) fn DeskPanel(presenter: Presenter, workshops: Option<String>) -> impl IntoView {
    let room = presenter.room;
    let trouble = Memo::new(move |_| match room.read().connection {
        Connection::Quiet => {
            "The server doesn’t answer. Check the Wi-Fi, and that it still runs: this window keeps trying."
        }
        Connection::Closed => "The room is closed. The server keeps nothing of it.",
        Connection::Stopped => {
            "The server has stopped. To carry on, start it again and open the address that it prints."
        }
        Connection::Refused => {
            "The server was started again. Open the address that its terminal shows, and the room carries on."
        }
        _ if room.read().addresses.as_ref().is_some_and(Vec::is_empty) => {
            "Only this machine can reach the server. For a room, add --bind 0.0.0.0."
        }
        _ => "",
    });
    let leaving = move || {
        (presenter.confirming.get() == Some(Confirmation::LeaveByOtherControl))
            .then_some("A question is open. Press again to end it without its answer. Its votes are kept.")
    };
    let tracks = presenter
        .notes
        .read_value()
        .agenda
        .tracks
        .iter()
        .map(|track| view! { <option value=track.id.clone()>{track.title.clone()}</option> })
        .collect_view();
    let show_all = move || {
        if let Ok(history) = window().history() {
            let _ = history.replace_state_with_url(&JsValue::NULL, "", location().pathname().ok().as_deref());
        }
        presenter.show_notes(None);
    };
    let track = Memo::new(move |_| presenter.chosen_track_id());
    view! {
        <section class="desk needs-script" aria-label="Time and tools">
            <p class="desk-alarm" role="alert" data-trouble>{trouble}</p>
            <p class="desk-alarm" role="alert" data-leaving>{leaving}</p>
            <Attendance presenter/>
            <Timer presenter/>
            <div class="desk-track">
                {(!tracks.is_empty()).then(|| view! {
                    <label>
                        "Track"
                        <select data-keeps="track" prop:value=track on:change=move |event| presenter.update_desk(|desk| desk.track = target_value(&event))>
                            <option value=NO_TRACK>"None: any lesson"</option>
                            {tracks}
                        </select>
                    </label>
                })}
                <DeskButton id="all" when=move || presenter.position.get().is_some() on_press=show_all>"All lessons"</DeskButton>
            </div>
            <NextSection presenter/>
            <Projector presenter/>
            <p class="desk-small desk-hint" data-no-room hidden=move || room.with(|room| room.connection != Connection::None || room.has_key)>
                "To ask a room questions, open the address that "<code>"cutset serve"</code>" prints for you. "
                {workshops.map(|address| view! { <a href=address>"For workshops"</a> })}
            </p>
            <KeptVotes presenter/>
            <People presenter/>
        </section>
    }
}

#[component]
fn NextSection(presenter: Presenter) -> impl IntoView {
    // The next section's title, the next lab of this lesson, and whether the next section is in another lesson.
    let next = Memo::new(move |_| {
        let (notes, lesson) = (presenter.notes.read_value(), presenter.current_lesson_element());
        let upcoming: Vec<_> =
            presenter.upcoming_section_positions().into_iter().map(|position| &notes.sections[position]).collect();
        let is_here = |other: &Element| Some(other) == lesson.as_ref();
        let lab = upcoming
            .iter()
            .filter(|section| is_here(&section.lesson))
            .find_map(|section| Some(text_of(&section.element, ".show > span")?.replacen("Lab ", "", 1)));
        let slot =
            lesson.as_ref().and_then(|lesson| notes.agenda.timetable_slot(&presenter.chosen_track_id(), &lesson.id()));
        let next_lesson = upcoming.first().and_then(|next| text_of(&next.lesson, "h2 a"));
        let title = match (upcoming.first(), slot) {
            (Some(next), _) if is_here(&next.lesson) => text_of(&next.element, "h3"),
            (_, Some(slot)) => slot.describe_following(next_lesson),
            (_, None) => next_lesson,
        };
        (title, lab, upcoming.first().is_some_and(|next| !is_here(&next.lesson)))
    });
    let is_confirming = move |press| presenter.confirming.get() == Some(press);
    let doubt = move || {
        (is_confirming(Confirmation::GoForward) || is_confirming(Confirmation::GoBack))
            .then_some("A question is open. Leaving ends it without its answer. Its votes are kept.")
    };
    view! {
        <div class="desk-next" data-next hidden=move || presenter.position.get().is_none()>
            <p>"Next: "<b data-next-section>{move || next.get().0.unwrap_or_else(|| "none, this is the last".to_owned())}</b></p>
            <p>"Next lab: "<span data-next-plate>{move || next.get().1.unwrap_or_else(|| "none".to_owned())}</span></p>
            <p class="desk-alarm" role="alert" data-doubt>{doubt}</p>
            <div class="group">
                <DeskButton id="back" on_press=move || presenter.go_back()>
                    {move || if is_confirming(Confirmation::GoBack) { "Go back anyway" } else { "Back" }}
                </DeskButton>
                <DeskButton id="on" on_press=move || presenter.go_forward() attr:disabled=move || presenter.upcoming_section_positions().is_empty()>
                    {move || if is_confirming(Confirmation::GoForward) { "Move on anyway" } else if next.read().2 { "Next lesson" } else { "Next section" }}
                </DeskButton>
            </div>
            <p class="desk-small"><kbd>"Page Up"</kbd>" "<kbd>"Page Down"</kbd>", or a clicker"</p>
        </div>
    }
}

/// Returns what covers the lesson on the projector, if anything does.
fn projector_overlay_name(room: &RoomState) -> Option<&'static str> {
    let question = (room.desk.ask.is_some() && room.desk.said.is_none()).then_some("the question");
    room.desk.invites.then_some("the room’s address").or(question).filter(|_| room.has_room())
}

#[component]
fn Projector(presenter: Presenter) -> impl IntoView {
    let room = presenter.room;
    let is = move |condition: fn(&RoomState) -> bool| Signal::derive(move || room.with(condition));
    let shows_lesson = is(|room| room.has_screen && projector_overlay_name(room).is_none());
    let is_lab_free = Signal::derive(move || shows_lesson.get() && room.read().desk.handover.is_none());
    let closed = move || match room.with(|room| (!room.has_screen && room.screen.closed, room.is_remote)) {
        (true, true) => "The projector’s window was closed. Open it again on the laptop.",
        (true, false) => "The projector’s window was closed.",
        (false, _) => "",
    };
    let shows = move || {
        let room = room.read();
        let lab = room.screen.lab.as_ref().map(|lab| format!("{} at {} ms", lab.name, lab.ms));
        let place = room.screen.place.as_ref().map(|place| format!("“{}”", place.title));
        match projector_overlay_name(&room).or(lab.as_deref()).or(place.as_deref()).unwrap_or("no lesson") {
            what if room.has_screen => format!("The projector shows {}.", what.trim()),
            _ if room.screen.closed => String::new(),
            _ => "No window is open for the projector.".to_owned(),
        }
    };
    let send_run = move || {
        let screen = room.get().screen;
        let Some((lab, place)) = screen.lab.zip(screen.place) else {
            return presenter.status.set(NO_LAB_MESSAGE.to_owned());
        };
        presenter.update_desk(|desk| {
            desk.clear_shown_content();
            desk.run = Some(SentRun { sent: unix_time_ms(), page: place.page, plate: lab.plate, code: lab.code });
        });
        presenter.status.set(format!("Sent {} at {} ms. Everyone keeps their own run too.", lab.name, lab.ms));
    };
    let reset = move || {
        if presenter.may_end_question(Confirmation::LeaveByOtherControl) {
            presenter.status.set(RESETTING_MESSAGE.to_owned());
            presenter.command_projector(ProjectorCommand::Reset, Desk::clear_shown_content);
        }
    };
    let is_reset = is(|room| {
        room.has_screen && room.desk.cue.as_ref().is_some_and(|cue| cue.act == "reset" && cue.id == room.screen.did)
    });
    let status = move || match presenter.status.get() {
        status if status == RESETTING_MESSAGE && is_reset.get() => {
            "Every lab and question of the page is as the lesson has it.".to_owned()
        }
        status => status,
    };
    let picture = Memo::new(move |_| room.read().picture.clone());
    let has_thumbnail =
        Memo::new(move |_| shows_lesson.get() && room.read().screen.lab.is_some() && !picture.read().is_empty());
    let order = move |order| presenter.command_projector(order, |_| {});
    view! {
        <div class="desk-screen">
            <p class="desk-alarm" role="alert" data-closed>{closed}</p>
            <p data-shows>{shows}</p>
            <div class="desk-thumbnail" aria-hidden="true" data-thumbnail hidden=move || !has_thumbnail.get() inner_html=picture></div>
            <div class="desk-do">
                <div class="group" class:is-replaced=move || !is_lab_free.get() data-drive hidden=move || !shows_lesson.get()>
                    <DeskButton id="play" on_press=move || order(ProjectorCommand::Play) attr:disabled=move || room.read().screen.lab.is_none()>
                        {move || if room.read().screen.lab.as_ref().is_some_and(|lab| lab.plays) { "Pause" } else { "Play" }}
                    </DeskButton>
                    <DeskButton id="up" on_press=move || order(ProjectorCommand::Scroll { by: -1 })>"Scroll up"</DeskButton>
                    <DeskButton id="down" on_press=move || order(ProjectorCommand::Scroll { by: 1 })>"Scroll down"</DeskButton>
                </div>
                <DeskButton id="window" when=is(|room| !room.is_remote && !room.has_screen) on_press=move || presenter.open_projector(None)>"Open the projector’s window"</DeskButton>
            </div>
            <Scissors presenter/>
            <div class="desk-do">
                <DeskButton id="send" when=move || is_lab_free.get() && room.read().has_room() on_press=send_run>"Send this run to everyone"</DeskButton>
                <DeskButton id="projector" when=is(|room| room.has_screen) on_press=move || order(ProjectorCommand::Projector { on: !room.get().screen.large })
                    attr:aria-pressed=move || aria_bool(room.read().screen.large)>"For a projector"</DeskButton>
                <DeskButton id="reset" when=is(|room| room.has_screen) on_press=reset>"Reset the room"</DeskButton>
            </div>
            <p data-said role="status">{status}</p>
        </div>
    }
}
