//! The controls of the lab on the projector, at the end of the current section's notes.

use leptos::prelude::*;
use web_sys::Element;

use super::Presenter;
use super::client::{Choice, Desk, Piece, ProjectedLab, ProjectorCommand};
use crate::components::mounting;
use crate::components::widgets::aria_bool;

/// `position` is that of the section in the notes, and `page` the address of its lesson.
pub(super) fn mount(presenter: Presenter, section: &Element, position: usize, page: String) {
    mounting::mount(section, None, || view! { <Experiments presenter position page/> }).forget();
}

#[component]
fn Experiments(presenter: Presenter, position: usize, page: String) -> impl IntoView {
    let page = StoredValue::new(page);
    let projected = move || -> Option<ProjectedLab> {
        let room = presenter.room.read();
        let is_on_page = room.screen.place.as_ref().is_some_and(|place| place.page == *page.read_value());
        let is_shown = room.has_screen && is_on_page && presenter.position.get() == Some(position);
        room.screen.lab.as_ref().filter(|_| is_shown).cloned()
    };
    // Apart from each other, so that a press doesn't replace the button that has the focus.
    let sentences = Memo::new(move |_| projected().unwrap_or_default().controls);
    let on = Memo::new(move |_| projected().unwrap_or_default().on);
    // A press would end a question that has had no answer.
    let is_asking =
        Memo::new(move |_| presenter.room.with(|room| room.question().is_some() && room.desk.said.is_none()));
    let button = move |Choice { words, nth }| {
        let press = move |_| {
            let (page, plate) = (page.get_value(), projected().unwrap_or_default().plate);
            presenter.command_projector(ProjectorCommand::Press { page, plate, nth }, Desk::clear);
        };
        let is_on = move || on.read().get(nth).copied().flatten().map(aria_bool);
        view! { <button class="btn" type="button" aria-pressed=is_on disabled=is_asking on:click=press>{words}</button> }
    };
    let piece = move |piece| match piece {
        Piece::Text(text) => text.into_any(),
        Piece::Control(choices) => {
            view! { <span class="choices">{choices.into_iter().map(button).collect_view()}</span> }.into_any()
        }
    };
    let sentence = move |pieces: Vec<Piece>| view! { <li>{pieces.into_iter().map(piece).collect_view()}</li> };
    view! {
        <div class="experiments" hidden=move || sentences.read().is_empty()>
            <b>"Try on the projector"</b>" · "{move || projected().map(|lab| lab.name)}
            <ul>{move || sentences.get().into_iter().map(sentence).collect_view()}</ul>
        </div>
    }
}
