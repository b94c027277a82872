//! Each machine's value for one key, and each client's latest response.

use maud::{Markup, html};
use model::view::{ClientLane, NodeView, Verdict};

use crate::lab::snapshot::Snapshot;
use crate::lab::state::LabState;
use crate::stage::words::{process_names, render_process_name};

pub(super) fn render_replica_values(state: &LabState, key: &str) -> Markup {
    let snapshot = state.full_snapshot();
    let nodes = &snapshot.view.nodes;
    // If some machines keep logs, one without a log is only a monitor.
    let holders = nodes.iter().filter(|node| node.keeps_log || nodes.iter().all(|other| !other.keeps_log));
    html! {
        div.stakes {
            ul.copies aria-label={ (key) " on each machine" } {
                @for node in holders {
                    @let held = stored_value_and_note(node, key);
                    @let (value, stamp) = held.clone().unwrap_or_else(|| ("nothing".to_owned(), String::new()));
                    li.is-empty[held.is_none()].is-down[!node.status.is_up_or_paused()] data-copy=(node.name) {
                        small { (key) " at " (render_process_name(&node.name)) } " " b { (value) } " " small { @if node.status.is_up_or_paused() { (state.in_lesson_terms(&stamp, &process_names(&snapshot.view))) } @else { "crashed" } }
                    }
                }
            }
            (render_latest_requests(state, &snapshot))
        }
    }
}

/// Returns a machine's value and a note: its timestamp, or a logged value that it hasn't applied yet. For a crashed
/// machine, the value comes from its log.
fn stored_value_and_note(node: &NodeView, key: &str) -> Option<(String, String)> {
    let logged = node.log.cells.iter().rev().find_map(|cell| cell.label.strip_prefix(key)?.strip_prefix(" = "));
    let applied = node.kv_entries.iter().find(|pair| pair.key == key).and_then(|pair| pair.value.as_deref());
    match logged.filter(|logged| applied != Some(logged)) {
        Some(logged) if node.status.is_up_or_paused() => {
            Some((applied.unwrap_or("nothing").to_owned(), ["log: ", logged].concat()))
        }
        logged => logged.or(applied).map(split_values_and_stamps),
    }
}

/// Splits `6 (c1 3) | 7 (c2 1)` into values and timestamps.
fn split_values_and_stamps(versions: &str) -> (String, String) {
    if let Some(hinted) = versions.strip_prefix("hint: ") {
        return (split_values_and_stamps(hinted).0, "as a hint".to_owned());
    }
    let each = versions
        .split(" | ")
        .map(|one| one.strip_suffix(')').and_then(|one| one.rsplit_once(" (")).unwrap_or((one, "")));
    let (values, mut stamps): (Vec<&str>, Vec<&str>) = each.unzip();
    stamps.retain(|stamp| !stamp.is_empty());
    (values.join(" | "), if stamps.is_empty() { String::new() } else { ["stamp ", &stamps.join(" | ")].concat() })
}

/// Lists each client's latest request and its outcome.
fn render_latest_requests(state: &LabState, snapshot: &Snapshot) -> Markup {
    let (now, names) = (snapshot.view.at, process_names(&snapshot.view));
    let line = |lane: &ClientLane| {
        let op = lane.latest_ops(now).next();
        let end = op.and_then(|op| op.completion.as_ref()).filter(|end| end.at <= now);
        let answer = end.map_or("waiting…", |end| match end.verdict {
            Verdict::Ok if end.result_label.is_empty() => "confirmed",
            Verdict::Ok => &end.result_label,
            Verdict::Failed => "refused",
            Verdict::Unknown => "no answer",
        });
        html! {
            li data-told=(lane.name) {
                small {
                    @if let Some(person) = state.lesson_text.stake.people.name_of(lane.process) { (person) } @else { (render_process_name(&lane.name)) }
                    @if let Some(op) = op { ": " (state.in_lesson_terms(&op.label, &names)) }
                }
                " " @if let Some(op) = op {
                    div { b { (answer) } @if let Some(end) = end { " " small { "in " (end.at.since(op.from).0 / 1_000) " ms" } } }
                } @else { span { "no request yet" } }
            }
        }
    };
    html! {
        @if !snapshot.overview.client_lanes.is_empty() {
            ul.told aria-label="What clients were last told" { @for lane in &snapshot.overview.client_lanes { (line(lane)) } }
        }
    }
}
