//! The presenter's window, on a laptop or as the remote on a phone. Its notes follow the projector, and lead it.

mod button;
mod challenge;
mod client;
mod desk;
mod experiments;
mod joint;
mod navigation;
mod notes;
mod people;
mod poll;
pub(crate) mod remote;
mod timer;
mod votes;

use leptos::prelude::*;
use viz::dom::page::{attribute, find, find_all, find_in_page, set_boolean_attribute};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::Element;

pub use self::client::RoomClient;
use self::client::{Desk, LessonPlan, ProjectorCommand, Request, RoomState};
use self::notes::{Notes, duration_minutes};
use super::mounting::{replace_placeholder, root_owner};

/// Stands for the choice of no track.
const NO_TRACK: &str = "none";
const NO_LAB_MESSAGE: &str = "No lab is on the projector. Press Show beside one in the notes.";

/// A press that would end something, and so has to be repeated.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Confirmation {
    /// These three end an open question.
    GoForward,
    GoBack,
    LeaveByOtherControl,
    ClearVotes,
    CloseRoom,
}

impl Confirmation {
    /// Returns the selector of the button that confirms it, unless that is whichever control was pressed first.
    const fn button_selector(self) -> Option<&'static str> {
        match self {
            Self::GoForward => Some("[data-desk=on]"),
            Self::GoBack => Some("[data-desk=back]"),
            Self::LeaveByOtherControl => None,
            Self::ClearVotes => Some("[data-desk=clear-votes]"),
            Self::CloseRoom => Some("[data-desk=close]"),
        }
    }
}

#[derive(Clone, Copy)]
struct Presenter {
    client: StoredValue<RoomClient, LocalStorage>,
    notes: StoredValue<Notes, LocalStorage>,
    room: RwSignal<RoomState>,
    /// The section whose notes are shown, or `None` for the list of lessons.
    position: RwSignal<Option<usize>>,
    confirming: RwSignal<Option<Confirmation>>,
    /// What the last press did.
    status: RwSignal<String>,
}

impl Presenter {
    fn send_request(self, request: &Request) -> impl Future<Output = JsValue> + use<> {
        let response =
            JsFuture::from(self.client.read_value().send(&serde_json::to_string(request).unwrap_or_default()));
        async { response.await.unwrap_or_default() }
    }

    fn update_desk(self, change: impl FnOnce(&mut Desk)) {
        self.send_desk_update(None, change);
    }

    /// Has the projector's window do something, and changes the desk in the same step.
    fn command_projector(self, order: ProjectorCommand, change: impl FnOnce(&mut Desk)) {
        self.send_desk_update(Some(order), change);
    }

    fn send_desk_update(self, order: Option<ProjectorCommand>, change: impl FnOnce(&mut Desk)) {
        let mut desk = Box::new(self.room.read_untracked().desk.clone());
        change(&mut desk);
        drop(self.send_request(&Request::SetDesk { desk, order }));
    }

    /// Returns whether this is the second press in a row.
    fn confirm_on_second_press(self, press: Confirmation) -> bool {
        let is_second = self.confirming.get_untracked() == Some(press);
        self.confirming.set((!is_second).then_some(press));
        is_second
    }

    /// Returns whether a press may take the question off the screens. If that is still open, it takes two.
    fn may_end_question(self, press: Confirmation) -> bool {
        !self.room.read_untracked().has_open_question() || self.confirm_on_second_press(press)
    }

    /// Returns the id of the chosen track. A course's only track is chosen from the start.
    fn chosen_track_id(self) -> String {
        match (&*self.room.read().desk.track, &self.notes.read_value().agenda.tracks[..]) {
            ("", [only]) => only.id.clone(),
            ("", _) => NO_TRACK.to_owned(),
            (chosen, _) => chosen.to_owned(),
        }
    }

    /// Returns the notes of the lesson that is shown.
    fn current_lesson_element(self) -> Option<Element> {
        self.position.get().map(|position| self.notes.read_value().sections[position].lesson.clone())
    }
}

/// Mounts the desk, and makes the prerendered notes follow the room.
pub(crate) fn mount(client: RoomClient) {
    let Some((page, desk)) = find_in_page("main").zip(find_in_page(".desk")) else { return };
    let owner = root_owner();
    owner.with(|| {
        let presenter = Presenter {
            client: StoredValue::new_local(client),
            notes: StoredValue::new_local(Notes::read_from_page(&page)),
            room: RwSignal::default(),
            position: RwSignal::default(),
            confirming: RwSignal::default(),
            status: RwSignal::default(),
        };
        let refresh = move || match serde_json::from_str(&presenter.client.read_value().state()) {
            Ok(state) if *presenter.room.read_untracked() != state => presenter.room.set(state),
            Ok(_) => {}
            Err(why) => leptos::logging::error!("The room's state can't be read: {why}"),
        };
        refresh();
        presenter.client.read_value().subscribe(Closure::<dyn Fn()>::new(refresh).into_js_value().unchecked_ref());
        let workshops = desk.get_attribute("data-workshops");
        replace_placeholder(Some(desk), || view! { <desk::DeskPanel presenter workshops/> });
        let track = Memo::new(move |_| presenter.chosen_track_id());
        Effect::new(move || order_lessons(&page, &presenter.notes.read_value(), &track.read()));
        Effect::new(move || update_notes_elements(presenter));
        Effect::new(move || share_plan(presenter, &track.read()));
        Effect::new(move || votes::count_last_votes(presenter));
        navigation::install_navigation(presenter);
    });
    core::mem::forget(owner);
}

/// Tells the projector what the track skips. Only once there is one has this window heard what is on the desk.
fn share_plan(presenter: Presenter, track: &str) {
    let notes = presenter.notes.read_value();
    let slots = notes.agenda.track(track).into_iter().flat_map(|track| &track.slots);
    let plan = slots
        .map(|slot| (slot.lesson.clone(), LessonPlan { minutes: slot.minutes, skipped: slot.skipped_anchors.clone() }))
        .collect();
    if presenter.room.with(|room| room.has_screen && room.desk.plan != plan) {
        presenter.update_desk(|desk| desk.plan = plan);
    }
}

/// Puts the lessons' notes and their list in a track's order.
fn order_lessons(page: &Element, notes: &Notes, track: &str) {
    for lesson in notes.lessons_in_track_order(track) {
        let _ = page.append_child(&lesson);
        let Some(link) = find(page, &format!(".talks-list a[href=\"#{}\"]", lesson.id())) else { continue };
        let is_off_track =
            notes.agenda.track(track).is_some() && notes.agenda.timetable_slot(track, &lesson.id()).is_none();
        let _ = link.class_list().toggle_with_force("is-off-track", is_off_track);
        let _ = link.parent_node().map(|list| list.append_child(&link));
    }
}

/// Shows the current lesson, or else those of the track, and mounts their polls, challenges and controls when first shown.
fn update_notes_elements(presenter: Presenter) {
    let (notes, room, current, track) = (
        presenter.notes.read_value(),
        presenter.room.read(),
        presenter.current_lesson_element(),
        presenter.chosen_track_id(),
    );
    let asked =
        room.current_question().and_then(|question| find_in_page(&format!(".poll[data-ask=\"{}\"]", question.id)));
    document().body().map(|body| body.class_list().toggle_with_force("is-talking", current.is_some()));
    for lesson in &notes.lessons {
        let (slot, is_current) = (notes.agenda.timetable_slot(&track, &lesson.id()), current.as_ref() == Some(lesson));
        set_boolean_attribute(
            lesson,
            "hidden",
            if current.is_some() { !is_current } else { notes.agenda.track(&track).is_some() && slot.is_none() },
        );
        let length = slot.map_or_else(
            || format!("{} min", duration_minutes(lesson)),
            |slot| format!("{} min on this track", slot.minutes),
        );
        if let Some(shown) = find(lesson, "h2 small").filter(|shown| shown.text_content().as_ref() != Some(&length)) {
            shown.set_text_content(Some(&length));
        }
        for poll in find_all(lesson, ".poll") {
            let is_question = poll.has_attribute("data-ask");
            let is_shown =
                if is_question { is_current || asked.as_ref() == Some(&poll) } else { is_current && room.has_room() };
            set_boolean_attribute(&poll, "hidden", !is_shown);
            if is_shown && !poll.has_attribute("data-component") {
                set_boolean_attribute(&poll, "data-component", true);
                (if is_question { poll::mount } else { challenge::mount })(
                    presenter,
                    &poll,
                    attribute(lesson, "data-page"),
                );
            }
        }
    }
    for (nth, section) in
        notes.sections.iter().enumerate().filter(|(_, section)| !section.lesson.has_attribute("hidden"))
    {
        let element = &section.element;
        if presenter.position.get() == Some(nth) && find(element, ".experiments").is_none() {
            joint::mount_games(presenter, element);
            experiments::mount(presenter, element, nth, attribute(&section.lesson, "data-page"));
        }
        let _ = if presenter.position.get() == Some(nth) {
            element.set_attribute("aria-current", "step")
        } else {
            element.remove_attribute("aria-current")
        };
        let _ = element.class_list().toggle_with_force("is-skipped", notes.agenda.is_skipped(&track, nth));
        let _ = element
            .class_list()
            .toggle_with_force("is-asking", asked.as_ref().is_some_and(|poll| element.contains(Some(poll))));
    }
}
