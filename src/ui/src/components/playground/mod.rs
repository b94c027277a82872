//! The playground: a lab whose scenario the reader edits through a sentence and a map. `viz::playground` has the model.

mod dragging;
mod lists;
mod popover;
mod runs;
mod sentence;
mod session;

use core::cell::OnceCell;

use js_sys::{Function, Promise};
use leptos::ev;
use leptos::prelude::*;
use leptos::task::spawn_local;
use viz::dom::events::closest;
use viz::dom::page::{focus_without_scrolling, matches_media};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::future_to_promise;

use self::session::{Playground, SavedRun};
use super::dropped_scenario::DROPPED_SCENARIO;
use super::mounting::{listen, listen_in_capture, replace_placeholder, root_owner};
use super::widgets::{Icon, ScriptConsent, is_embedded};

/// Opens the run in the address. `boot.js` calls it when the page loads, and when its address changes.
pub(crate) fn open_run_from_url(load_chunks: Function) -> Promise {
    thread_local! {
        static MOUNTED_PLAYGROUND: OnceCell<Playground> = const { OnceCell::new() };
    }
    let owner = root_owner();
    future_to_promise(async move {
        if let Some(playground) = MOUNTED_PLAYGROUND.with(|mounted| mounted.get().copied()) {
            if let Some(run) = SavedRun::from_page_url() {
                let opened = playground.open_linked_run(&run).await;
                let success =
                    if playground.linked_script.read_untracked().is_some() { "" } else { LINK_OPENED_MESSAGE };
                playground.report_open_result(opened, success, LINK_FAILED_MESSAGE);
            }
            return Ok(JsValue::NULL);
        }
        let playground = owner.with(|| Playground::new(load_chunks)).ok_or("This page has no playground.")?;
        open_first_run(playground).await?;
        owner.with(|| mount_components(playground));
        core::mem::forget(owner);
        MOUNTED_PLAYGROUND.with(|mounted| _ = mounted.set(playground));
        Ok(JsValue::NULL)
    })
}

const LINK_OPENED_MESSAGE: &str = "Opened the link’s run.";
const LINK_FAILED_MESSAGE: &str = "This link’s run can’t be opened";

/// Opens the run from before a reload, or the one in the address, or else plays the prerendered one.
async fn open_first_run(playground: Playground) -> Result<(), String> {
    let opened = match (playground.restore_session(), SavedRun::from_page_url()) {
        (Some(run), _) => Some(playground.open_saved_run(&run).await),
        (None, Some(run)) => Some(playground.open_linked_run(&run).await),
        (None, None) => None,
    };
    if playground.lab().is_err() {
        playground.edit(Playground::mount_prerendered_lab)?;
    }
    match opened {
        Some(result) => playground.report_open_result(result, "", LINK_FAILED_MESSAGE),
        None => playground.play_intro(),
    }
    Ok(())
}

/// Replaces the placeholders with components, and follows whatever changes the lab.
fn mount_components(playground: Playground) {
    let root = playground.root.get_value();
    replace_placeholder(playground.find_element("[data-sentence]"), || view! { <sentence::SentenceForm playground/> });
    replace_placeholder(playground.find_element("[data-again]"), || view! { <RestartButton playground/> });
    replace_placeholder(playground.find_element(".says-note"), || view! { <Toolbar playground/> });
    dragging::add_listeners(playground);
    playground.install_autosave();
    Effect::new(move || {
        playground.remounted.track();
        let Ok(lab) = playground.lab() else { return };
        lab.state.scenario_changed.track();
        lab.state.focus.selection.track();
        lab.state.cut_tools.picked_sides.track();
        lab.state.sizes.viewport.track();
        lab.state.playback.playing.track();
        let _ = playground.edit(|_| Ok(()));
    });
    // Details take room from the lab, which is fitted to it as to a window.
    Effect::new(move |had_details: Option<bool>| {
        playground.remounted.track();
        let has_details = playground.lab().is_ok_and(|lab| lab.state.details.open_sheet.get().is_some());
        if has_details != had_details.unwrap_or_default() {
            if has_details && matches_media("(min-width: 61.01rem)") {
                window().scroll_to_with_x_and_y(0.0, 0.0);
            }
            if let Ok(resize) = web_sys::Event::new("resize") {
                let _ = window().dispatch_event(&resize);
            }
        }
        has_details
    });
    Effect::new(move || {
        let Some(file) = DROPPED_SCENARIO.with(|dropped| dropped.get()) else { return };
        spawn_local(async move {
            let opened = playground
                .open_saved_run(&SavedRun { code: file.code, places: file.places })
                .await
                .map(|()| playground.play_intro());
            playground.report_open_result(
                opened,
                &format!("Opened {}.", file.name),
                &format!("{} can’t be opened", file.name),
            );
        });
    });
    // After a crash, "Reset this lab" mounts another lab.
    listen(&root, ev::click, move |_| playground.remounted.notify());
    // The lab's own Ctrl Z knows only actions, not edits.
    listen_in_capture(&document(), ev::keydown, move |event| {
        let is_undo = event.key() == "z" && (event.ctrl_key() || event.meta_key()) && !event.alt_key();
        if is_undo && !root.has_attribute("hidden") && closest(&event, "input, textarea").is_none() {
            event.prevent_default();
            event.stop_propagation();
            spawn_local(playground.undo());
        }
    });
}

#[component]
fn RestartButton(playground: Playground) -> impl IntoView {
    let restart = move |_| {
        spawn_local(async move {
            // In a frame, the start is what the embedding page asked for.
            let opened = match SavedRun::from_page_url().filter(|_| is_embedded()) {
                Some(run) => playground.open_linked_run(&run).await,
                None => playground.start_default_run(registry::ProtocolConfig::NAMES[0]).await,
            };
            playground.report_open_result(opened, "Back at the start.", "That can’t be started");
        });
    };
    view! { <button class="btn is-quiet" type="button" data-again on:click=restart><Icon name="reset"/>"Start again"</button> }
}

/// What the last change did, Undo, and the actions on the selected process that need no dragging.
#[component]
fn Toolbar(playground: Playground) -> impl IntoView {
    let selection = playground.selection;
    // These buttons can disappear when pressed, so the figure takes the focus.
    let press = move |edit: fn(Playground) -> Result<(), String>| {
        move |_| {
            playground.edit_or_show_error(edit);
            if let Some(figure) = playground.figure() {
                focus_without_scrolling(&figure);
            }
        }
    };
    let undo = move |_| {
        spawn_local(async move {
            playground.undo().await;
            if let Some(figure) = playground.figure().filter(|_| playground.undo_stack.read().is_empty()) {
                focus_without_scrolling(&figure);
            }
        });
    };
    let arrows = [("left", -5.0, 0.0), ("up", 0.0, -5.0), ("down", 0.0, 5.0), ("right", 5.0, 0.0)].map(|(direction, x, y)| {
        view! {
            <button class=format!("btn is-icon is-{direction}") type="button" aria-label=format!("Move {direction}")
                title=format!("Move {direction} (Alt and an arrow key)") on:click=move |_| _ = playground.edit_or_show_error(|it| it.nudge_selected_process(x, y))><Icon name="right"/></button>
        }
    });
    // Only a leader can change the membership. These buttons stay focusable, and a press says what to wait for.
    let lacks_leader = Memo::new(move |_| {
        playground.remounted.track();
        playground.lab().is_ok_and(|lab| lab.state.snapshot.with(|snapshot| snapshot.leader().is_none()))
    });
    let is_waiting = move || lacks_leader.get().then_some("true");
    let add_server = move |_| _ = playground.edit_or_show_error(Playground::add_server);
    view! {
        <div class="says-note needs-script" data-own data-component>
            <p data-note role="status">{playground.status_text}</p>
            {move || playground.linked_script.get().map(|(run, source)| {
                let answer = move |agrees: bool| {
                    let run = run.clone();
                    playground.linked_script.set(None);
                    if agrees {
                        spawn_local(async move { playground.report_open_result(playground.open_saved_run(&run).await, LINK_OPENED_MESSAGE, LINK_FAILED_MESSAGE) });
                    }
                };
                view! { <ScriptConsent source answer/> }
            })}
            <p class="says-hint">
                <span class="only-wide">"Click an underlined word to change it. Click a node to crash or move it."</span>
                <span class="only-narrow">"Tap a word to change it, or a node to crash it. Drag a node away to slow its links."</span>
            </p>
            <button class="btn" type="button" data-undo hidden=move || playground.undo_stack.read().is_empty() on:click=undo>"Undo"</button>
            <button class="btn says-add" type="button" hidden=move || !selection.read().can_add_server aria-disabled=is_waiting on:click=add_server>"Add a server"</button>
            <div class="says-chosen" data-chosen role="group" aria-labelledby="chosen-name" hidden=move || selection.with(|it| !it.is_movable && !it.is_removable)>
                <b class="nd" id="chosen-name" data-chosen-name translate="no">{move || selection.read().name.clone()}</b>
                <button class="btn" type="button" hidden=move || !selection.read().is_removable aria-disabled=is_waiting on:click=press(Playground::remove_server)>"Remove"</button>
                <span class="group" data-movable hidden=move || !selection.read().is_movable><span class="group-label">"Move"</span>{arrows.into_iter().collect_view()}</span>
                <button class="btn is-quiet is-icon" type="button" aria-label="Done" title="Done" on:click=press(|it| it.select_process(None))><Icon name="ok"/></button>
            </div>
        </div>
    }
}
