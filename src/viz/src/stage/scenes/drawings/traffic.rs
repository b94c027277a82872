//! A bar for each machine's call rate, with a mark at its capacity and, if it has peers, its share of the calls.

use maud::{Markup, html};
use model::view::Status;
use reactive_graph::prelude::*;

use super::machine::{is_word, render_machine_button};
use super::{rate_per_second, with_thousands_separators};
use crate::canvas::{Metrics, Scale, TextStyle};
use crate::dom::number::{Percent, round_up_to_nice};
use crate::lab::state::LabState;

/// The number of windows in the mean rate.
const MOVING_AVERAGE_WINDOWS: usize = 20;
/// The most machines shown.
const MACHINES_MAX: usize = 10;

pub(super) fn render_traffic_bars(state: &LabState) -> Markup {
    let snapshot = state.snapshot.get();
    let (measured, work) = (state.with_run(|run| run.metrics()).unwrap_or_default().nodes, state.server_requests());
    let calls: Vec<u32> = measured
        .iter()
        .map(|node| rate_per_second(&node.windows, MOVING_AVERAGE_WINDOWS, |window| window.calls_received))
        .collect();
    let can: Vec<Option<u32>> =
        state.scenario.with(|run| measured.iter().map(|node| run.protocol.node_capacity_rps(node.id)).collect());
    let most = calls.iter().chain(can.iter().flatten()).max().copied().unwrap_or(0);
    let scale = Scale::new((0.0, round_up_to_nice(i64::from(most) + 1) as f32), 0.0, 1.0);
    // Each row keeps room for the widest name, so that the bars share one scale.
    let names = snapshot.view.nodes.iter().take(MACHINES_MAX).map(|node| &*node.name).filter(|name| is_word(name));
    let widest = names.max_by_key(|name| Metrics::DESK.width(TextStyle::NAME, name) as u32);
    let peers = |nth: usize| {
        (0..measured.len())
            .filter(|other| measured[*other].peer_group_id == measured[nth].peer_group_id)
            .collect::<Vec<_>>()
    };
    html! {
        p.drawn-head { b { "Calls each machine gets" } @if can.iter().any(Option::is_some) { " Dashed: its capacity" } }
        ul.traffic.is-many[measured.len() > 4] {
            @for (nth, node) in snapshot.view.nodes.iter().enumerate().take(MACHINES_MAX.min(measured.len())) {
                @let peers = peers(nth);
                @let all = peers.iter().map(|peer| calls[*peer]).sum::<u32>().max(1);
                @let queue = work.iter().find(|one| one.server == node.id).map(|one| one.queued).unwrap_or_default();
                li data-traffic=(node.name) {
                    span.machine-place data-widest=[widest] { (render_machine_button(state, node)) }
                    svg.bar-svg aria-hidden="true" {
                        rect width=(Percent(scale.at(calls[nth] as f32))) height="100%" {}
                        @if let Some(at) = can[nth].filter(|_| node.status == Status::Up).map(|can| Percent(scale.at(can as f32))) {
                            line.is-ground x1=(at) x2=(at) y2="100%" {}
                            line x1=(at) x2=(at) y1="-30%" y2="130%" {}
                        }
                    }
                    @if peers.len() > 1 { strong { ((calls[nth] * 100 + all / 2) / all) "%" } } @else { strong { (with_thousands_separators(calls[nth])) "/s" } }
                    small {
                        @match node.status {
                            Status::Down => "crashed",
                            Status::Paused => "paused",
                            Status::Up if !node.caption.is_empty() => (node.caption),
                            Status::Up if queue.capacity.is_some_and(|room| room > 0 && queue.count >= room) => "queue full",
                            Status::Up => { (with_thousands_separators(queue.count)) " waiting" }
                        }
                    }
                }
            }
        }
        @if measured.len() > MACHINES_MAX { p.drawn-head { "And " (measured.len() - MACHINES_MAX) " more machines." } }
    }
}
