//! The order that real time imposes: a transaction that was acknowledged before another began comes before it.
//!
//! One dependency for every such pair would be quadratic. So moments are junctions on one chain, which a transaction
//! joins at its acknowledgement and leaves at its start.

use super::anomaly::{Basis, Conflict, Dependency};
use super::dependencies::Dependencies;
use super::history::{At, History};
use super::reads::Reads;

pub(super) fn add(history: &History, reads: &Reads, dependencies: &mut Dependencies) {
    let mut events = Vec::new();
    for (index, transaction) in history.transactions.iter().enumerate().filter(|&(index, _)| reads.committed[index]) {
        events.push((transaction.began_after, Event::Start, index));
        events.extend(transaction.acknowledged.map(|position| (position, Event::Acknowledgement, index)));
    }
    events.sort_unstable();
    let mut order = |from, to| {
        let [from, to] = [from, to].map(|transaction| At { transaction, op: 0 });
        dependencies.known.push(Dependency { from, to, conflict: Conflict::RealTime, basis: Basis::Direct });
    };
    let first_junction = dependencies.transactions + dependencies.junctions;
    let (mut latest, mut has_start) = (None, true);
    for (_, event, transaction) in events {
        match (event, latest) {
            (Event::Start, None) => {}
            (Event::Start, Some(moment)) => {
                order(moment, transaction);
                has_start = true;
            }
            // Acknowledgements with no start between them share a moment.
            (Event::Acknowledgement, Some(moment)) if !has_start => order(transaction, moment),
            (Event::Acknowledgement, previous) => {
                let moment = previous.map_or(first_junction, |previous| previous + 1);
                previous.into_iter().chain([transaction]).for_each(|from| order(from, moment));
                (latest, has_start) = (Some(moment), false);
            }
        }
    }
    dependencies.junctions += latest.map_or(0, |latest| latest + 1 - first_junction);
    dependencies.sort();
}

/// At one position, the acknowledgement comes first: a start is known as "after this event".
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Event {
    Acknowledgement,
    Start,
}
