//! What a server has applied: keys and values, what is still pending, and where others differ.

use maud::{Markup, html};
use model::view::{NodeView, Role};

use crate::lab::snapshot::Snapshot;
use crate::lab::state::LabState;
use crate::stage::words::name;

/// The key-value state.
#[must_use]
pub(crate) fn store(state: &LabState) -> Markup {
    let shot = state.whole_shot();
    let shown =
        state.selected().and_then(|id| shot.node(id)).filter(|n| !n.is_hidden_while_healthy).or_else(|| leader(&shot));
    let Some(node) = shown else { return html! {} };
    let alone = peers(&shot, node).next().is_none();
    html! {
        h3 { "What " (name(&node.name)) " has applied" }
        @if node.kv_entries.is_empty() {
            p.quiet { "No key has a value yet." }
        } @else {
            table.kv {
                thead { tr { th scope="col" { "key" } th scope="col" { "value" } @if !alone { th scope="col" { "elsewhere" } } } }
                tbody { @for pair in &node.kv_entries { (row(&shot, node, pair, alone)) } }
            }
        }
    }
}

/// The leader of the highest epoch; else any server that runs.
fn leader(shot: &Snapshot) -> Option<&NodeView> {
    let up = shot.view.nodes.iter().filter(|n| n.status.is_up_or_paused());
    up.max_by_key(|n| (n.role == Role::Leader, n.epoch))
}

/// The other servers that keep what this one keeps: a shop's services have nothing that its database has.
fn peers<'s>(shot: &'s Snapshot, node: &NodeView) -> impl Iterator<Item = &'s NodeView> {
    let (id, keeps_log) = (node.id, node.keeps_log);
    shot.view.nodes.iter().filter(move |n| n.id != id && n.keeps_log == keeps_log && !n.is_hidden_while_healthy)
}

fn row(shot: &Snapshot, node: &NodeView, pair: &model::view::StoreEntry, alone: bool) -> Markup {
    html! {
        tr {
            th scope="row" { (pair.key) }
            td {
                @match &pair.value { Some(value) => b { (value) }, None => i { "none" } }
                @for change in &pair.pending_writes { " " span.pending { span.vh { "pending: " } (change) } }
            }
            @if !alone { td.others { (others(shot, node, pair)) } }
        }
    }
}

/// The servers that have applied something else for this key, each with what it has.
fn others(shot: &Snapshot, node: &NodeView, pair: &model::view::StoreEntry) -> Markup {
    let mut differ: Vec<(&str, &str)> = Vec::new();
    for other in peers(shot, node).filter(|n| n.status.is_up_or_paused()) {
        let value = other.kv_entries.iter().find(|p| p.key == pair.key).and_then(|p| p.value.as_deref());
        if value != pair.value.as_deref() {
            differ.push((&other.name, value.unwrap_or("none")));
        }
    }
    html! {
        @if differ.is_empty() { i { "the same" } }
        @for (i, (who, value)) in differ.iter().enumerate() { @if i > 0 { ", " } (name(who)) " " (value) }
    }
}
