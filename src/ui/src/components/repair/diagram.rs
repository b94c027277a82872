//! A run as a sequence diagram, with a row for each step and what it writes.

use attacks::repair::Cursor;
use leptos::prelude::*;
use model::view::sequence::{Field, Sequence, Step, StepKind};
use pictures::scenes::draw_step_row;
use sim::ProcessId;
use viz::dom::page::{find, find_in_page};
use web_sys::KeyboardEvent;

use super::workbench::Workbench;

/// The most changes that a row shows. The state under the diagram has all of them.
const CHANGES_SHOWN: usize = 2;
/// The colours that requests take in turn.
const REQUEST_COLOURS: [&str; 6] = ["t1", "t2", "t3", "t4", "t5", "t6"];

/// Returns the class of the colour of a step's request.
pub(super) fn request_colour_class(step: &Step) -> &'static str {
    step.request.map_or("is-plain", |nth| REQUEST_COLOURS[nth as usize % REQUEST_COLOURS.len()])
}

/// Returns the processes that get a lane: the clients that take part, and then all nodes.
fn lane_processes(sequence: &Sequence) -> Vec<ProcessId> {
    let takes_part = |id: &ProcessId| {
        sequence
            .steps
            .iter()
            .any(|step| matches!(step.kind, StepKind::Delivery(a, b) | StepKind::Loss(a, b) if a == *id || b == *id))
    };
    let clients = (sequence.node_count..sequence.names.len() as u8).map(ProcessId).filter(takes_part);
    clients.chain((0..sequence.node_count).map(ProcessId)).collect()
}

pub(super) fn sequence_diagram_view(bench: Workbench, sequence: &Sequence) -> AnyView {
    let (cursor, lanes, last) = (bench.cursor, lane_processes(sequence), sequence.steps.len().saturating_sub(1));
    let head = |id: &ProcessId| {
        let name = sequence.names[id.index()].clone();
        view! { <span class=if id.0 < sequence.node_count { "is-node" } else { "is-client" }>{name}</span> }
    };
    let mut down: Vec<ProcessId> = Vec::new();
    let rows = sequence.steps.iter().enumerate().map(|(nth, step)| {
        match step.kind {
            StepKind::Crash(node) => down.push(node),
            StepKind::Local(node) => down.retain(|other| *other != node),
            _ => {}
        }
        step_row_view(cursor, nth, step, &lanes, &down)
    });
    let rows = rows.collect_view();
    let on_key = move |event: KeyboardEvent| {
        let now = cursor.get_untracked().step;
        let step = match &*event.key() {
            "ArrowUp" => now.saturating_sub(1),
            "ArrowDown" => (now + 1).min(last),
            "Home" => 0,
            "End" => last,
            _ => return,
        };
        event.prevent_default();
        cursor.set(Cursor { step, line: None });
    };
    Effect::new(move || {
        bench.pane.track();
        let step = cursor.get().step;
        request_animation_frame(move || _ = scroll_to_row(step));
    });
    view! {
        <div class="sequence" style=("--lanes", lanes.len().to_string()) translate="no">
            <div class="sequence-head" aria-hidden="true"><span></span><div>{lanes.iter().map(head).collect_view()}</div><span>"What it writes"</span></div>
            <div class="sequence-rows" role="listbox" tabindex="0" aria-label="The steps of the run"
                aria-activedescendant=move || format!("step-{}", cursor.get().step) on:keydown=on_key>{rows}</div>
        </div>
    }
    .into_any()
}

fn step_row_view(
    cursor: RwSignal<Cursor>,
    nth: usize,
    step: &Step,
    lanes: &[ProcessId],
    down: &[ProcessId],
) -> AnyView {
    let lane = |id: ProcessId| lanes.iter().position(|other| *other == id).unwrap_or(0);
    let (kind, from, to) = match step.kind {
        StepKind::Delivery(from, to) => ("delivery", lane(from), lane(to)),
        StepKind::Loss(from, to) => ("loss", lane(from), lane(to)),
        StepKind::Local(node) => ("local", lane(node), lane(node)),
        StepKind::Crash(node) => ("crash", lane(node), lane(node)),
        StepKind::Remark => ("remark", 0, 0),
        StepKind::Omission => ("omission", 0, 0),
    };
    let class = format!("sequence-row is-{kind} {}", request_colour_class(step));
    let changed = step.state.iter().flat_map(|state| &state.fields).filter(|field| field.has_changed);
    let marks = draw_step_row(step.kind, request_colour_class(step), lanes, down).into_string();
    let is_selected = move || cursor.get().step == nth;
    view! {
        <div class=class class:is-far={from + to >= lanes.len()} class:is-violation=step.is_violation
            id=format!("step-{nth}") role="option" aria-selected=move || is_selected().to_string()
            on:click=move |_| cursor.set(Cursor { step: nth, line: None })>
            <span class="vh">{step.sentence.replace('`', "")}</span>
            <span class="sequence-time" aria-hidden="true">{format!("{}.{:02} s", step.at.0 / 1_000_000, step.at.0 / 10_000 % 100)}</span>
            <div class="sequence-lanes" aria-hidden="true" style=("--left", from.min(to).to_string()) style=("--span", from.abs_diff(to).to_string())>
                <i inner_html=marks></i><span title=step.label.clone()>{step.label.clone()}</span>
            </div>
            <div class="sequence-writes" aria-hidden="true">{changed.take(CHANGES_SHOWN).map(written_field_view).collect_view()}</div>
        </div>
    }
    .into_any()
}

fn written_field_view(field: &Field) -> AnyView {
    let value = field.after.clone();
    view! {
        <span class:is-memory=!field.is_on_disk class:is-cleared=value.is_none()>
            {field.name.clone()}<code title=value.clone()>{value.clone().or_else(|| field.before.clone())}</code>
        </span>
    }
    .into_any()
}

/// Scrolls the diagram, and not the page, until a row is in sight.
fn scroll_to_row(step: usize) -> Option<()> {
    let list = find_in_page(".sequence-rows")?;
    let (area, row) =
        (list.get_bounding_client_rect(), find(&list, &format!("#step-{step}"))?.get_bounding_client_rect());
    let by = (row.bottom() - area.bottom()).max(0.0) + (row.top() - area.top()).min(0.0);
    list.set_scroll_top(list.scroll_top() + by.ceil() as i32);
    Some(())
}
