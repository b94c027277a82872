//! The shape of a network that has cut links but is still connected.

use model::View;
use model::collections::members::Members;
use model::quorum::QuorumSizeRule;
use model::view::Status;
use sim::ProcessId;

fn up_or_paused_servers(view: &View) -> Members {
    view.nodes.iter().filter(|node| node.status != Status::Down).map(|node| node.id).collect()
}

/// Returns the servers that `id` has a two-way link to, including itself.
fn neighbours(view: &View, id: ProcessId) -> Members {
    let whole = view.links.iter().filter(|link| !link.is_cut() && link.b.index() < view.nodes.len());
    let own = whole.filter(|link| link.a == id || link.b == id);
    own.fold(Members::EMPTY.with(id), |all, link| all.with(link.a).with(link.b))
}

/// Returns the server that is linked to all others, if it holds them together. Only links count, so that a crash moves
/// nothing. A lesson about elections may crash a server instead of cutting it off, so without clients there can be two
/// such servers, of which the first counts.
pub(super) fn hub_server(view: &View) -> Option<ProcessId> {
    let all: Members = view.nodes.iter().map(|node| node.id).collect();
    let hubs: Members = all.iter().filter(|id| neighbours(view, *id) == all).collect();
    let spokes = || all.iter().filter(|id| !hubs.contains(*id));
    let mut joined = Members::EMPTY.with(spokes().next()?);
    for _ in spokes() {
        joined = spokes()
            .fold(joined, |known, id| if known.contains(id) { known.union(neighbours(view, id)) } else { known });
    }
    hubs.iter().next().filter(|_| joined != all && hubs.len() <= if view.clients.is_empty() { 2 } else { 1 })
}

/// Returns the smallest fully connected majority, if it is unique and several links are cut.
pub(crate) fn linked_majority(view: &View) -> Option<Members> {
    let count = view.nodes.len();
    let cut = view.links.iter().filter(|link| link.is_cut() && link.b.index() < count).count();
    if cut < 2 || !view.elects_by_vote || !(4..=model::view::REPLICAS_MAX).contains(&count) {
        return None;
    }
    let up = up_or_paused_servers(view);
    let reached: Vec<Members> = view.nodes.iter().map(|node| neighbours(view, node.id).intersection(up)).collect();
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
