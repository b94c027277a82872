//! Moving through the notes: with the projector, by links and keys, and by the address.

use core::cell::Cell;
use core::time::Duration;

use leptos::ev;
use leptos::prelude::*;
use viz::dom::events::closest;
use viz::dom::page::{attribute, find, matches_media};
use web_sys::{Element, MouseEvent, ScrollBehavior, ScrollIntoViewOptions, ScrollToOptions};

use super::client::{Desk, ProjectorCommand, Request};
use super::{Confirmation, Presenter};
use crate::components::mounting::{after_render, listen, listen_in_capture};

/// How long another window gets to say what is on the desk, before the address chooses a track.
const SYNC_DELAY: Duration = Duration::from_millis(200);

impl Presenter {
    /// Returns the sections to come. While the projector shows a lesson's title, its first section is one of them.
    pub(super) fn upcoming_section_positions(self) -> Vec<usize> {
        let (notes, room, Some(position)) = (self.notes.read_value(), self.room.read(), self.position.get()) else {
            return Vec::new();
        };
        let is_first = notes.agenda.section_position(&room.screen.lesson, "") == Some(position)
            && notes.sections[position].anchor != "text";
        let is_at_title = room.has_screen && room.screen.section == "text" && is_first;
        is_at_title
            .then_some(position)
            .into_iter()
            .chain(notes.agenda.section_positions_beyond(&self.chosen_track_id(), position, true))
            .collect()
    }

    /// Takes the room to the next section.
    pub(super) fn go_forward(self) {
        if let Some(&next) = self.upcoming_section_positions().first()
            && self.may_end_question(Confirmation::GoForward)
        {
            self.take_room_to_section(next, &self.section_address(next));
        }
    }

    pub(super) fn go_back(self) {
        let previous = self.position.get().and_then(|from| {
            self.notes
                .read_value()
                .agenda
                .section_positions_beyond(&self.chosen_track_id(), from, false)
                .first()
                .copied()
        });
        if let Some(previous) = previous
            && self.may_end_question(Confirmation::GoBack)
        {
            self.take_room_to_section(previous, &self.section_address(previous));
        }
    }

    fn section_address(self, position: usize) -> String {
        self.notes.read_value().sections[position].address()
    }

    /// Takes the room to an address in a section. Without a projector, only the notes and the participants go there.
    fn take_room_to_section(self, position: usize, address: &str) {
        let room = self.room.get();
        if room.has_screen {
            return self.command_projector(
                ProjectorCommand::Open { address: address.trim_start_matches("../").to_owned() },
                Desk::clear_shown_content,
            );
        }
        if room.has_room() {
            self.update_desk(Desk::clear_shown_content);
        }
        let section = &self.notes.read_value().sections[position];
        let (lesson, place) = (section.lesson_id.clone(), section.place());
        drop(self.send_request(&Request::SetScreen {
            closed: room.screen.closed,
            lesson,
            section: section.anchor.clone(),
            place,
        }));
        self.show_notes(Some(position));
    }

    /// Shows a section's notes, or the list of lessons.
    pub(super) fn show_notes(self, position: Option<usize>) {
        if self.position.get_untracked() == position {
            return;
        }
        self.position.set(position);
        self.confirming.set(None);
        after_render(move || match position.filter(|_| !matches_media("(max-width: 61rem)")) {
            Some(position) => {
                let options = ScrollIntoViewOptions::new();
                options.set_behavior(ScrollBehavior::Instant);
                self.notes.read_value().sections[position]
                    .element
                    .scroll_into_view_with_scroll_into_view_options(&options);
            }
            None => {
                let options = ScrollToOptions::new();
                options.set_top(0.0);
                options.set_behavior(ScrollBehavior::Instant);
                window().scroll_to_with_scroll_to_options(&options);
            }
        });
    }

    /// Opens the projector's window, at an address or else at the current section. A tab would hide the notes.
    pub(super) fn open_projector(self, address: Option<String>) {
        let address = address
            .or(self.position.get().map(|position| self.section_address(position)))
            .unwrap_or_else(|| "../".to_owned());
        self.status.set(match window().open_with_url_and_target_and_features(&address, "cutset-room", "popup") {
            Ok(Some(_)) => "Drag the new window to the projector, and make it full screen.".to_owned(),
            _ => {
                "The browser has blocked the projector’s window. Allow pop-ups for this site, and try again.".to_owned()
            }
        });
    }

    /// Sends the projector to a link in the notes. While it has a window, the list of lessons does the same.
    fn follow_link(self, event: &MouseEvent) -> Option<()> {
        let (notes, room) = (self.notes.read_value(), self.room.get());
        let listed = closest(event, ".talks-list a").filter(|_| room.has_screen).and_then(|link| {
            find(notes.lessons.iter().find(|lesson| attribute(&link, "href") == format!("#{}", lesson.id()))?, "h2 a")
        });
        let link: Element = listed
            .or_else(|| closest(event, "a[target]"))
            .filter(|_| !event.ctrl_key() && !event.meta_key() && !event.shift_key())?;
        let within = |element: &Element| element.contains(Some(&link));
        let position = notes
            .sections
            .iter()
            .position(|section| within(&section.element))
            .or(notes.sections.iter().position(|section| within(&section.lesson)))?;
        event.prevent_default();
        if !self.may_end_question(Confirmation::LeaveByOtherControl) {
            return None;
        }
        let has_projector = room.has_screen || (room.is_remote && room.has_room());
        if !has_projector {
            self.open_projector(Some(attribute(&link, "href")));
        }
        self.take_room_to_section(position, &attribute(&link, "href"));
        Some(())
    }

    /// The address can name a track or a lesson.
    fn follow_url_hash(self) {
        let (notes, name) = (self.notes.read_value(), location_hash().unwrap_or_default());
        if notes.agenda.track(&name).is_some() {
            set_timeout(move || self.update_desk(|desk| desk.track = name), SYNC_DELAY);
        } else if let Some(position) = notes.agenda.section_position(&name, "") {
            self.show_notes(Some(position));
        }
    }
}

pub(super) fn install_navigation(presenter: Presenter) {
    let projected = Memo::new(move |_| {
        presenter.room.with(|room| (room.screen.lesson.clone(), room.screen.section.clone(), room.screen.did))
    });
    Effect::new(move |last: Option<()>| {
        let (lesson, section, _) = projected.get();
        if let Some(position) = presenter.notes.read_value().agenda.section_position(&lesson, &section) {
            presenter.show_notes(Some(position));
        }
        last.unwrap_or_else(|| presenter.follow_url_hash());
    });
    // Another window may end the question that a first press has warned of.
    let has_open_question = Memo::new(move |_| presenter.room.read().has_open_question());
    Effect::watch(move || has_open_question.get(), move |_, _, _| presenter.confirming.set(None), false);
    listen(&window(), ev::hashchange, move |_| presenter.follow_url_hash());
    let last_pressed = Cell::new(None);
    // Before the pressed control's own handler, which may set both again.
    listen_in_capture(&document(), ev::click, move |event| {
        let pressed = closest(&event, "button, a");
        let is_repeated = last_pressed.replace(pressed.clone()) == pressed;
        let confirms = |press: Confirmation| {
            press.button_selector().map_or(is_repeated, |button| closest(&event, button).is_some())
        };
        if presenter.confirming.get().is_some_and(|press| !confirms(press)) {
            presenter.confirming.set(None);
        }
        if pressed.is_some() {
            presenter.status.set(String::new());
        }
        presenter.follow_link(&event);
    });
    listen(&document(), ev::keydown, move |event| {
        let is_plain = presenter.position.get().is_some()
            && !event.ctrl_key()
            && !event.alt_key()
            && !event.meta_key()
            && !event.shift_key();
        match &*event.key() {
            // A key that is held down is no second press.
            "PageDown" | "PageUp" if event.repeat() && presenter.confirming.get().is_some() => {}
            "PageDown" if is_plain => presenter.go_forward(),
            "PageUp" if is_plain => presenter.go_back(),
            _ => return,
        }
        event.prevent_default();
    });
}
