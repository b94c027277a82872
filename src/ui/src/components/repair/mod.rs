//! A repair's page: the attack on the reader's script, and the run that it finds.
//!
//! The script is in a prerendered `<textarea>`. The page's scripts save it and put the editor in its place; both follow
//! its `input` events, and the editor also its `data-` attributes.

mod attack;
mod diagram;
mod run;
mod script;
mod story;
mod workbench;

use leptos::ev;
use leptos::prelude::*;
use viz::dom::page::find_in_page;

use self::workbench::{Pane, Workbench};
use super::mounting::{listen, listen_in_capture, replace_placeholder, root_owner};
use super::widgets::aria_bool;

pub(crate) fn mount() {
    let owner = root_owner();
    owner.with(mount_components);
    core::mem::forget(owner);
}

fn mount_components() -> Option<()> {
    let root = find_in_page("[data-repair]")?;
    let bench = Workbench::new(&root)?;
    let place = |name: &str| find_in_page(&format!("[data-place={name}]"));
    replace_placeholder(place("tabs"), || view! { <Tabs bench/> });
    replace_placeholder(place("tools"), || view! { <script::ScriptTools bench/> });
    replace_placeholder(place("solution"), || view! { <script::SolutionButton bench/> });
    replace_placeholder(place("attack"), || view! { <attack::AttackPanel bench/> });
    replace_placeholder(place("run"), || view! { <run::RunPanel bench/> });
    replace_placeholder(place("story"), || view! { <story::StoryPanel bench/> });
    script::connect_editor(bench);
    listen(&window(), ev::hashchange, move |_| _ = bench.request_linked_script());
    listen_in_capture(&root, ev::keydown, move |event| {
        if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) {
            event.prevent_default();
            event.stop_propagation();
            bench.start_attack(labs::attack::RUN_COUNTS[0]);
        }
    });
    Effect::new(move || {
        let _ = root.set_attribute("data-pane", bench.pane.get().into());
        let _ = root.toggle_attribute_with_force("data-survived", bench.is_solved());
    });
    let was_solved = find_in_page("[aria-current][data-solved]").is_some();
    match bench.request_linked_script() {
        true => {}
        false if was_solved => bench.start_attack(labs::attack::RUN_COUNTS[0]),
        false => bench.replay_with_current_script(),
    }
    Some(())
}

/// Chooses what is shown. A wide screen always shows the script and the attack, so there they count as *Run*.
#[component]
fn Tabs(bench: Workbench) -> impl IntoView {
    let tab = move |pane: Pane| {
        let (name, is_on): (&str, _) = (pane.into(), move || bench.pane.get() == pane);
        view! {
            <button class="tab" class:is-on=is_on type="button" data-tab=name aria-pressed=move || aria_bool(is_on())
                on:click=move |_| bench.pane.set(pane)>{pane.label()}</button>
        }
    };
    view! { <nav class="tabs repair-tabs" aria-label="Parts of this repair">{Pane::ALL.into_iter().map(tab).collect_view()}</nav> }
}
