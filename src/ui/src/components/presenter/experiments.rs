//! The controls of the lab on the projector, at the end of the current section's notes.

use leptos::prelude::*;
use web_sys::Element;

use super::Presenter;
use super::client::{Choice, Desk, ProjectedLab, ProjectorCommand, ProseSegment};
use crate::components::mounting;
use crate::components::widgets::aria_bool;

/// `position` is that of the section in the notes, and `page` the address of its lesson.
pub(super) fn mount(presenter: Presenter, section: &Element, position: usize, page: String) {
    mounting::mount(section, None, || view! { <Experiments presenter position page/> }).forget();
}

/// Follows one field of the lab on the projector. It is empty while the projector shows another section.
fn projected_lab_memo<T>(presenter: Presenter, is_projected: Memo<bool>, field: fn(&ProjectedLab) -> &T) -> Memo<T>
where
    T: Clone + Default + PartialEq + Send + Sync + 'static,
{
    Memo::new(move |_| {
        let is_projected = is_projected.get();
        presenter.room.read().screen.lab.as_ref().filter(|_| is_projected).map(field).cloned().unwrap_or_default()
    })
}

#[component]
fn Experiments(presenter: Presenter, position: usize, page: String) -> impl IntoView {
    let page = StoredValue::new(page);
    let is_projected = Memo::new(move |_| {
        let room = presenter.room.read();
        let is_on_page = room.screen.place.as_ref().is_some_and(|place| place.page == *page.read_value());
        room.has_screen && is_on_page && presenter.position.get() == Some(position)
    });
    // Apart from each other, so that a press doesn't replace the button that has the focus.
    let sentences = projected_lab_memo(presenter, is_projected, |lab| &lab.controls);
    let on = projected_lab_memo(presenter, is_projected, |lab| &lab.on);
    let plate = projected_lab_memo(presenter, is_projected, |lab| &lab.plate);
    let name = projected_lab_memo(presenter, is_projected, |lab| &lab.name);
    // A press would end a question that has had no answer, or replace the run that the room is making.
    let is_busy =
        Memo::new(move |_| presenter.room.with(|room| room.has_open_question() || room.desk.handover.is_some()));
    let button = move |Choice { words, nth }| {
        let press = move |_| {
            let (page, plate) = (page.get_value(), plate.get());
            presenter.command_projector(ProjectorCommand::Press { page, plate, nth }, Desk::clear_shown_content);
        };
        let is_on = move || on.read().get(nth).copied().flatten().map(aria_bool);
        view! { <button class="btn" type="button" aria-pressed=is_on disabled=is_busy on:click=press>{words}</button> }
    };
    let piece = move |piece| match piece {
        ProseSegment::Text(text) => text.into_any(),
        ProseSegment::Control(choices) => {
            view! { <span class="choices">{choices.into_iter().map(button).collect_view()}</span> }.into_any()
        }
    };
    let sentence = move |pieces: Vec<ProseSegment>| view! { <li>{pieces.into_iter().map(piece).collect_view()}</li> };
    view! {
        <div class="experiments" hidden=move || sentences.read().is_empty()>
            <b>"Try on the projector"</b>" · "{name}
            <ul>{move || sentences.get().into_iter().map(sentence).collect_view()}</ul>
        </div>
    }
}
