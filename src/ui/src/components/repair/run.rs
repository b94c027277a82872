//! The run that is shown: its diagram, the buttons that step through it, and the node's state at the playhead.

use attacks::repair::{Cursor, Origin, Replay};
use leptos::prelude::*;
use model::view::sequence::{Field, Step};

use super::diagram::{request_colour_class, sequence_diagram_view};
use super::workbench::Workbench;
use crate::components::attack::inline_code_view;
use crate::components::widgets::Icon;

#[component]
pub(super) fn RunPanel(bench: Workbench) -> impl IntoView {
    let (replay, cursor) = (bench.replay, bench.cursor);
    let button = move |label: &'static str, icon, by_line: bool, forward: bool| {
        let next = move || replay.read().as_ref()?.stepped_cursor(cursor.get(), by_line, forward);
        step_button(label, icon, Signal::derive(next), cursor)
    };
    let sentence = move || match &*replay.read() {
        Some(replay) => replay.sentence_at(cursor.get()),
        None if bench.progress.read().is_running => Some("A run appears here as soon as one fails.".to_owned()),
        None => {
            bench.syntax_error.read().as_ref().map(|_| "A run appears here once the syntax error is fixed.".to_owned())
        }
    };
    view! {
        <section class="repair-run" class:is-stale=move || bench.syntax_error.read().is_some() aria-labelledby="run-title">
            <header>
                <h2 id="run-title">{move || replay.read().as_ref().map_or_else(|| "A run of the script".to_owned(), |it| replay_title(bench, it))}</h2>
                <span class="group"><span class="group-label">"Step"</span>{button("Previous step", "left", false, false)}{button("Next step", "right", false, true)}</span>
                <span class="group"><span class="group-label">"Line"</span>{button("Previous line", "left", true, false)}{button("Next line", "right", true, true)}</span>
            </header>
            {move || replay.read().as_ref().map(|replay| sequence_diagram_view(bench, &replay.sequence))}
            <p class="repair-now" role="status">{move || sentence().map(|sentence| inline_code_view(&sentence))}</p>
            {move || replay.read().as_ref().and_then(|replay| node_state_view(replay, cursor.get()))}
        </section>
    }
}

/// A button that moves the cursor to `next`, if there is such a place.
pub(super) fn step_button(
    label: &'static str,
    icon: &'static str,
    next: Signal<Option<Cursor>>,
    cursor: RwSignal<Cursor>,
) -> AnyView {
    view! {
        <button class="btn is-icon" type="button" aria-label=label title=label aria-disabled=move || next.get().is_none().then_some("true")
            on:click=move |_| _ = next.get_untracked().map(|next| cursor.set(next))><Icon name=icon/></button>
    }
    .into_any()
}

fn replay_title(bench: Workbench, replay: &Replay) -> String {
    match replay.origin {
        Origin::Example => "A run without faults".to_owned(),
        Origin::FirstFailure => "A failing run, shrunk".to_owned(),
        Origin::Unshrunk => "The failing run, less shrunk".to_owned(),
        Origin::Link => "The run in the link".to_owned(),
        Origin::SameFaults => "The same faults, with your new script".to_owned(),
        Origin::Numbered(number) => {
            let trap = bench.trap_title(number);
            trap.unwrap_or_else(|| format!("Run {number}{}", if replay.violation.is_some() { ", shrunk" } else { "" }))
        }
    }
}

/// Shows the node of the playhead's step, or else of the last step that has one, as it is afterwards.
fn node_state_view(replay: &Replay, cursor: Cursor) -> Option<AnyView> {
    let steps = replay.sequence.steps.get(..=cursor.step)?;
    let nth = steps.iter().rposition(|step| step.state.is_some())?;
    fields_view(&replay.sequence.names, &steps[nth], cursor.line, nth == cursor.step)
}

/// Shows a node's fields after a step, or after one of its lines. Changes are marked if the step `is_now`.
pub(super) fn fields_view(names: &[String], step: &Step, line: Option<usize>, is_now: bool) -> Option<AnyView> {
    let state = step.state.as_ref()?;
    let fields = line.and_then(|line| state.lines.get(line)).map_or(&state.fields, |line| &line.fields);
    let field = |field: &Field| {
        let unset = || "()".to_owned();
        let is_changed = field.has_changed && is_now;
        view! {
            <span class:is-changed=is_changed>
                {field.name.clone()}
                {is_changed.then(|| view! { <code class="is-before">{field.before.clone().unwrap_or_else(unset)}</code>"→" })}
                <code>{field.after.clone().unwrap_or_else(unset)}</code>
            </span>
        }
    };
    let place = |is_on_disk: bool| {
        let shown =
            fields.iter().filter(|it| it.is_on_disk == is_on_disk && (it.after.is_some() || it.has_changed && is_now));
        let shown: Vec<_> = shown.map(field).collect();
        if shown.is_empty() { "nothing".into_any() } else { shown.into_any() }
    };
    let name = names.get(state.node.index())?;
    let view = view! {
        <dl class=format!("repair-state {}", request_colour_class(step))>
            <dt>{format!("On {name}’s disk")}</dt><dd translate="no">{place(true)}</dd>
            <dt>"In its memory"</dt><dd translate="no">{place(false)}</dd>
        </dl>
    };
    Some(view.into_any())
}
