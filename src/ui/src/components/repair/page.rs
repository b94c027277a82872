//! The parts that the pages of repairs and of stages share: the tabs, the keys, and the connection to the editor.

use leptos::ev;
use leptos::prelude::*;
use viz::dom::page::find_in_page;
use web_sys::Element;

use super::script;
use super::workbench::{Pane, Workbench};
use crate::components::mounting::{listen, listen_in_capture, replace_placeholder};
use crate::components::widgets::aria_bool;

/// Finds the placeholder of a component.
pub(super) fn place(name: &str) -> Option<Element> {
    find_in_page(&format!("[data-place={name}]"))
}

pub(super) fn mount_shared_parts(bench: Workbench, root: Element, tabs: &'static [(Pane, &'static str)]) {
    replace_placeholder(place("tabs"), || view! { <Tabs bench tabs/> });
    replace_placeholder(place("solution"), || view! { <script::SolutionButton bench/> });
    script::connect_editor(bench);
    listen(&window(), ev::hashchange, move |_| _ = bench.request_linked_script());
    listen_in_capture(&root, ev::keydown, move |event| {
        if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) {
            event.prevent_default();
            event.stop_propagation();
            bench.start_attack(attacks::RUN_COUNTS[0]);
        }
    });
    Effect::new(move || {
        let _ = root.set_attribute("data-pane", bench.pane.get().into());
        let _ = root.toggle_attribute_with_force("data-survived", bench.is_solved());
    });
}

#[component]
fn Tabs(bench: Workbench, tabs: &'static [(Pane, &'static str)]) -> impl IntoView {
    let tab = move |&(pane, label): &(Pane, &'static str)| {
        let (name, is_on): (&str, _) = (pane.into(), move || bench.pane.get() == pane);
        view! {
            <button class="tab" class:is-on=is_on type="button" data-tab=name aria-pressed=move || aria_bool(is_on())
                on:click=move |_| bench.pane.set(pane)>{label}</button>
        }
    };
    view! { <nav class="tabs repair-tabs" aria-label="Parts of this repair">{tabs.iter().map(tab).collect_view()}</nav> }
}
