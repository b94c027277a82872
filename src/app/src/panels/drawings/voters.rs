//! The voters of a cluster whose members change: a seat for each, with a frame around as many as a majority needs.

use maud::{Markup, html};
use model::Op;
use model::view::{NodeView, Status};
use reactive_graph::prelude::*;
use sim::Action;

use crate::lab::state::LabState;

/// Draws nothing as long as all servers have always been voters.
pub(super) fn voters(state: &LabState) -> Markup {
    let snapshot = state.snapshot.get();
    let (members, nodes) = (snapshot.membership().unwrap_or_default(), &snapshot.view.nodes);
    let is_changed = state.with_script(|script| {
        script.iter().any(|step| matches!(step.action, Action::Request { op: Op::Admin(_), .. }))
    });
    if !is_changed && (members.voters.is_empty() || usize::from(members.voters.len()) == nodes.len()) {
        return html! {};
    }
    let voters = nodes.iter().filter(|node| members.voters.contains(node.id));
    let (mut seats, down): (Vec<&NodeView>, Vec<_>) = voters.partition(|node| node.status != Status::Down);
    let running = seats.len();
    seats.extend(down);
    let (majority, rest) = seats.split_at((seats.len() / 2 + 1).min(seats.len()));
    let seat = |node: &NodeView| html! { i.seat.is-down[node.status == Status::Down] translate="no" { (node.name) } };
    html! {
        div.voters.is-short[running < majority.len()] {
            p { b { (seats.len()) " voters" } " " br; (running) " up, needs " (majority.len()) }
            span.is-majority { @for node in majority { (seat(node)) } }
            @for node in rest { (seat(node)) }
        }
    }
}
