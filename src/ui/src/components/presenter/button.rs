//! The button of the presenter's desk.

use leptos::prelude::*;

#[component]
pub(super) fn DeskButton(
    /// Its `data-desk`, for styles and tests.
    id: &'static str,
    #[prop(into)] on_press: Callback<()>,
    #[prop(into, default = true.into())] when: Signal<bool>,
    children: Children,
) -> impl IntoView {
    view! { <button class="btn" type="button" data-desk=id hidden=move || !when.get() on:click=move |_| on_press.run(())>{children()}</button> }
}
