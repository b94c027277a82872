//! The shape of a network that has cut links but is still connected.

use model::View;
use model::collections::members::Members;
use model::quorum::QuorumSizeRule;
use model::view::Status;
use sim::ProcessId;

fn up_or_paused_servers(view: &View) -> Members {
    view.nodes.iter().filter(|node| node.status != Status::Down).map(|node| node.id).collect()
}

/// Returns the running servers that `id` has a two-way link to, including itself.
fn neighbours(view: &View, id: ProcessId) -> Members {
    let whole = view.links.iter().filter(|link| !link.is_cut() && link.b.index() < view.nodes.len());
    let own = whole.filter(|link| link.a == id || link.b == id);
    own.fold(Members::EMPTY.with(id), |all, link| all.with(link.a).with(link.b))
        .intersection(up_or_paused_servers(view))
}

/// Returns the server that reaches all running servers, if it alone holds them together.
pub(super) fn hub_server(view: &View) -> Option<ProcessId> {
    let up = up_or_paused_servers(view);
    let hub = up.iter().find(|id| neighbours(view, *id) == up).filter(|_| up.len() > 3)?;
    let mut joined = Members::EMPTY.with(up.iter().find(|id| *id != hub)?);
    for _ in up.iter() {
        joined = joined.iter().filter(|id| *id != hub).fold(joined, |all, id| all.union(neighbours(view, id)));
    }
    (joined != up).then_some(hub)
}

/// Returns the smallest fully connected majority, if it is unique and several links are cut.
pub(crate) fn linked_majority(view: &View) -> Option<Members> {
    let count = view.nodes.len();
    let cut = view.links.iter().filter(|link| link.is_cut() && link.b.index() < count).count();
    if cut < 2 || !view.elects_by_vote || !(4..=model::view::REPLICAS_MAX).contains(&count) {
        return None;
    }
    let reached: Vec<Members> = view.nodes.iter().map(|node| neighbours(view, node.id)).collect();
    let majority = QuorumSizeRule::Majority.size(count as u8);
    let subsets = (0_u32..1 << count).filter(|bits| bits.count_ones() == u32::from(majority));
    let members = |bits: u32| view.nodes.iter().map(|node| node.id).filter(|id| bits >> id.0 & 1 == 1).collect();
    let mut linked = subsets
        .map(members)
        .filter(|all: &Members| all.iter().all(|id| reached[id.index()].intersection(*all) == *all));
    linked.next().filter(|_| linked.next().is_none())
}

/// Counts the servers that clients have links to, which excludes monitors.
pub(crate) fn count_client_facing_servers(view: &View) -> usize {
    let servers = view.nodes.len();
    let is_asked = |id: ProcessId| view.links.iter().any(|l| l.a == id && l.b.index() >= servers);
    view.nodes.iter().filter(|node| is_asked(node.id)).count()
}
