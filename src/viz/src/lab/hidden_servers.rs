//! Reveals the servers that a view hides while they are healthy, for a picture that draws them all the time.

use labs::{Drawing, Stake};
use model::View;
use model::chunks::AnyConfig as _;
use model::view::LinkView;
use registry::Scenario;
use sim::ProcessId;

/// Adds the hidden servers and their links to the view of a trace, so that they can be pressed and cut off.
/// Like the trace itself, this waits for the protocol's queries.
pub(super) fn reveal_hidden_servers(view: &mut View, stake: &Stake, scenario: &Scenario) {
    let is_needed = stake.picture == Some(Drawing::Trace) && view.nodes.iter().any(|node| node.hidden);
    // A link may have brought a run with more processes than the lab's.
    let is_covered = view.nodes.len() == scenario.nodes.len() && view.clients.len() <= scenario.clients.len();
    if !is_needed || !is_covered || scenario.protocol.query_chunk().is_none() {
        return;
    }
    let (is_linked, count) = (scenario.link_predicate(), (view.nodes.len() + view.clients.len()) as u8);
    let mut place = 0;
    for a in (0..count).map(ProcessId) {
        for b in (a.0 + 1..count).map(ProcessId).filter(|b| is_linked(a, *b)) {
            if view.links.get(place).is_none_or(|link| (link.a, link.b) != (a, b)) {
                // A server is hidden only while its links are intact.
                let link = LinkView {
                    a,
                    b,
                    a_to_b_cut: false,
                    b_to_a_cut: false,
                    a_to_b_override: None,
                    b_to_a_override: None,
                };
                view.links.insert(place, link);
            }
            place += 1;
        }
    }
    for node in &mut view.nodes {
        node.hidden = false;
    }
}
