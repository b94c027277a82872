//! The controls of the lab on the projector, below that lab in the notes.

use leptos::prelude::*;
use web_sys::Element;

use super::Presenter;
use super::client::{Choice, Desk, Piece, ProjectedLab, ProjectorCommand};
use crate::components::mounting;
use crate::components::widgets::aria_bool;
use crate::dom::page::attribute;

pub(super) fn mount(presenter: Presenter, element: &Element, page: String) {
    let plate = attribute(element, "data-plate");
    mounting::mount(element, None, || view! { <Experiments presenter page plate/> }).forget();
}

#[component]
fn Experiments(presenter: Presenter, page: String, plate: String) -> impl IntoView {
    let own = StoredValue::new((page, plate));
    let projected = move || -> Option<ProjectedLab> {
        let (room, own) = (presenter.room.read(), own.read_value());
        let is_here = room.has_screen && room.screen.place.as_ref().is_some_and(|place| place.page == own.0);
        room.screen.lab.clone().filter(|lab| is_here && lab.plate == own.1)
    };
    // Apart from each other, so that a press doesn't replace the button that has the focus.
    let sentences = Memo::new(move |_| projected().unwrap_or_default().controls);
    let on = Memo::new(move |_| projected().unwrap_or_default().on);
    // A press would end a question that has had no answer.
    let is_asking =
        Memo::new(move |_| presenter.room.with(|room| room.question().is_some() && room.desk.said.is_none()));
    let button = move |Choice { words, nth }| {
        let press = move |_| {
            let (page, plate) = own.get_value();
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
        <div hidden=move || sentences.read().is_empty()>
            <b>"Try on the projector"</b>
            <ul>{move || sentences.get().into_iter().map(sentence).collect_view()}</ul>
        </div>
    }
}
