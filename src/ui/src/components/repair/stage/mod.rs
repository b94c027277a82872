//! A stage of *Write your own Raft*: a repair whose runs play in a live lab. It is a chunk of its own, so that the other
//! repairs fetch no code for labs.

mod cluster;
mod playback;
mod results;

use leptos::prelude::*;
use registry::scripts::Stage;
use viz::dom::page::{attribute, find_in_page};

use self::cluster::Cluster;
use super::attack::Verdict;
use super::page::{mount_shared_parts, place};
use super::script::{ScriptTools, take_stock_script};
use super::workbench::{Pane, Workbench};
use crate::components::mounting::{replace_placeholder, root_owner};
use crate::components::saving::download;

const TABS: &[(Pane, &str)] = &[
    (Pane::Task, "Task"),
    (Pane::Script, "Script"),
    (Pane::Run, "Run"),
    (Pane::Attack, "Traps"),
    (Pane::Hints, "Hints"),
    (Pane::Reference, "Reference"),
];

pub(crate) fn mount() {
    let owner = root_owner();
    owner.with(mount_components);
    core::mem::forget(owner);
}

fn mount_components() -> Option<()> {
    let root = find_in_page("[data-repair]")?;
    let stock_scripts = Stage::NAMED.iter().flat_map(|(_, stage)| [stage.starting_script(), stage.solution()]);
    let bench = Workbench::new(&root, "ownraft", stock_scripts.collect())?;
    bench.pane.set(Pane::Task);
    let cluster = Cluster::new(bench, &root);
    let trap_stages: Vec<u8> = attribute(&root, "data-trap-stages").split(' ').flat_map(str::parse).collect();

    mount_shared_parts(bench, root, TABS);
    replace_placeholder(place("tools"), || view! { <ScriptTools bench><DownloadButton bench/></ScriptTools> });
    replace_placeholder(place("start"), || view! { <StartingScriptButton bench/> });
    replace_placeholder(place("attack"), || view! { <Verdict bench/> });
    replace_placeholder(place("traps"), || view! { <results::TrapsPanel bench trap_stages/> });
    replace_placeholder(place("story"), || view! { <results::ResultPanel bench/> });
    replace_placeholder(place("lab-head"), || view! { <playback::LabHeader bench cluster/> });
    replace_placeholder(place("handler"), || view! { <playback::HandlerPanel bench cluster/> });
    if !bench.request_linked_script() {
        bench.replay_example();
    }
    Some(())
}

#[component]
fn StartingScriptButton(bench: Workbench) -> impl IntoView {
    let is_taken = move || *bench.source.read() == bench.exercise.read_value().script;
    let take = move |_| take_stock_script(bench, &bench.exercise.get_value().script);
    view! {
        <button class="btn" type="button" aria-disabled=move || is_taken().then_some("true") on:click=take>
            {move || if is_taken() { "You have the starting script" } else { "Take the starting script" }}
        </button>
    }
}

#[component]
fn DownloadButton(bench: Workbench) -> impl IntoView {
    let note = RwSignal::new(String::new());
    let save = move |_| note.set(download("raft.rhai", "application/octet-stream", &bench.source.read_untracked()));
    view! {
        <button class="btn is-quiet" type="button" on:click=save>"Download"</button>
        <span class="vh" role="status">{note}</span>
    }
}
