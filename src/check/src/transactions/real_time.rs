//! The order that real time imposes: a transaction that was acknowledged before another began comes before it.
//!
//! An edge for every such pair would be quadratic. Instead, points in time are junctions on a single path, with an edge
//! from each transaction at its acknowledgement, and an edge to each transaction at its start.

use super::anomaly::{Basis, Conflict, Dependency};
use super::dependencies::Dependencies;
use super::history::{History, OpId};
use super::reads::TracedReads;

pub(super) fn add_dependencies(history: &History, reads: &TracedReads, dependencies: &mut Dependencies) {
    let mut events = Vec::new();
    for (index, transaction) in history.transactions.iter().enumerate().filter(|&(index, _)| reads.is_committed[index])
    {
        events.push((transaction.began_after, Event::Start, index));
        events.extend(transaction.acknowledged_at.map(|position| (position, Event::Acknowledgement, index)));
    }
    events.sort_unstable();
    let mut add_edge = |from, to| {
        let [from, to] = [from, to].map(|transaction| OpId { transaction, op: 0 });
        dependencies.known.push(Dependency { from, to, conflict: Conflict::RealTime, basis: Basis::Direct });
    };
    let first_junction = dependencies.transaction_count + dependencies.junction_count;
    let mut latest = None;
    let mut needs_new_junction = true;
    for (_, event, transaction) in events {
        match (event, latest) {
            (Event::Start, None) => {}
            (Event::Start, Some(junction)) => {
                add_edge(junction, transaction);
                needs_new_junction = true;
            }
            // Acknowledgements with no start between them share a junction.
            (Event::Acknowledgement, Some(junction)) if !needs_new_junction => add_edge(transaction, junction),
            (Event::Acknowledgement, previous) => {
                let junction = previous.map_or(first_junction, |previous| previous + 1);
                if let Some(previous) = previous {
                    add_edge(previous, junction);
                }
                add_edge(transaction, junction);
                latest = Some(junction);
                needs_new_junction = false;
            }
        }
    }
    dependencies.junction_count += latest.map_or(0, |latest| latest + 1 - first_junction);
    dependencies.sort();
}

/// Acknowledgements sort first, because a start's position means "some time after this event".
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Event {
    Acknowledgement,
    Start,
}
