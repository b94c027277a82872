//! The invariants, checked after every step by a monitor that sees all replicas and is invisible to them.
//!
//! The monitor never merges. It records every update and derives a replica's expected values from those it has seen.

mod ground_truth;

use std::sync::Arc;

use model::collections::chunked::ChunkedVec;
use sim::{Monitor, ProcessId, Time};

use crate::config::{CapacityCheck, MergeConfig};
use crate::state::{CrdtState, GCounterId, Totals, Update};
use crate::{MergeProcess, REPLICAS_MAX};

pub(crate) use ground_truth::GroundTruth;

/// The counters that must be exact, in the order of [`RunningTotals`].
const COUNTED: [GCounterId; 4] =
    [GCounterId::Visitors, GCounterId::StockAdded, GCounterId::StockTaken, GCounterId::PeopleAdmitted];
/// The index of [`Counter::PeopleAdmitted`] in [`COUNTED`].
const ADMITTED: usize = 3;

/// Reports a [`Violation`]: the invariant, the item or key, the actual value and the expected value.
type Report<'a> = &'a mut dyn FnMut(Invariant, &str, i64, i64);

/// The monitor. It reports only the first violation of each invariant.
#[derive(Clone, Debug)]
pub struct InvariantMonitor {
    pub ground_truth: GroundTruth,
    /// The number of people that each replica has turned away.
    pub turned_away: Totals,
    /// Whether a replica reused a sequence number after losing its disk. From then on, version vectors don't identify
    /// the updates in a state.
    renumbered: bool,
    /// Each replica's updates, in order.
    made: [ChunkedVec<RunningTotals>; REPLICAS_MAX],
    /// Every item that was added or removed, with those updates.
    pub items: Vec<Item>,
    /// Each replica's copy after its last step.
    seen: [Arc<CrdtState>; REPLICAS_MAX],
    reported: [bool; Invariant::ALL.len()],
    config: Arc<MergeConfig>,
}

/// A replica's own counter totals after one of its updates.
type RunningTotals = [i64; COUNTED.len()];

#[derive(Clone, Debug)]
pub struct Item {
    pub name: String,
    /// For each change: its author, the author's version vector including it, and whether it was an addition.
    changes: ChunkedVec<(ProcessId, Totals, bool)>,
}

model::invariants! {
    NoLostItems: "Nothing is lost", "An item stays on the list until somebody who has seen it there removes it";
    NoResurrectedItems: "No resurrection", "A removed item stays off the list until somebody adds it again";
    CounterMatchesUpdates: "Exact count",
        "A counter is the sum of the updates that its replica knows of, each counted once";
    WithinEscrowShare: "Escrow share", "No replica uses more places than it has";
    WithinCapacity: "Capacity limit", "No more people are inside than there are places";
    Convergence: "Convergence", "Replicas that know of the same updates hold the same values";
    Durability: "Durability", "A replica keeps the updates that it has made";
}

impl Invariant {
    /// Returns whether the invariant applies under these settings.
    pub(super) fn applies(self, config: &MergeConfig) -> bool {
        match self {
            Self::NoLostItems | Self::NoResurrectedItems | Self::CounterMatchesUpdates => true,
            Self::Convergence | Self::Durability => true,
            Self::WithinEscrowShare => {
                !config.initial_escrow_shares.is_empty() && config.capacity_check == CapacityCheck::OwnEscrowShare
            }
            Self::WithinCapacity => !config.initial_escrow_shares.is_empty(),
        }
    }
}

/// A violated invariant, with the evidence.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Violation {
    pub invariant: Invariant,
    pub replica: ProcessId,
    pub item_or_key: String,
    pub actual_count: i64,
    /// The expected value or upper limit. For convergence, the other replica's id.
    pub expected_count: i64,
}

impl InvariantMonitor {
    pub fn new(config: Arc<MergeConfig>) -> Self {
        let (ground_truth, turned_away, made, seen, reported) = Default::default();
        Self { ground_truth, turned_away, renumbered: false, made, items: Vec::new(), seen, reported, config }
    }

    /// Records an update. `known` is the replica's version vector after it.
    fn record(&mut self, id: ProcessId, update: &Update, mut known: Totals) {
        let number = self.updates_of(id) + 1;
        self.renumbered |= core::mem::replace(&mut known[id.index()], number) != number;
        let made = &mut self.made[id.index()];
        let mut after = made.last().copied().unwrap_or_default();
        match update {
            Update::IncrementCounter(counter, more) => {
                let sums = after.iter_mut().zip(COUNTED);
                sums.filter(|(_, of)| of == counter).for_each(|(sum, _)| *sum += i64::from(*more));
            }
            Update::AddListItem(name) | Update::RemoveListItem(name) => {
                let index = self.items.iter().position(|item| item.name == *name).unwrap_or_else(|| {
                    self.items.push(Item { name: name.clone(), changes: ChunkedVec::default() });
                    self.items.len() - 1
                });
                self.items[index].changes.push((id, known, matches!(update, Update::AddListItem(_))));
            }
            Update::SetRegister(..) => {}
        }
        made.push(after);
    }

    fn updates_of(&self, id: ProcessId) -> i64 {
        i64::try_from(self.made[id.index()].len()).unwrap_or(i64::MAX)
    }

    fn check(&self, id: ProcessId, state: &CrdtState, report: Report<'_>) {
        // A replica is responsible for all its own updates, even those that its disk has lost.
        let mut known = state.version_vector;
        let made = self.updates_of(id);
        if !self.renumbered {
            known[id.index()] = made;
            self.check_values(state, known, report);
        }
        if state.version_vector[id.index()] < made {
            report(Invariant::Durability, "", state.version_vector[id.index()], made);
        }
        let had = state.per_replica_totals(GCounterId::PeopleAdmitted)[id.index()]
            + state.remaining_escrow_share(id, &self.config);
        let used = self.made[id.index()].last().map_or(0, |made| made[ADMITTED]);
        if used > had {
            report(Invariant::WithinEscrowShare, "", used, had);
        }
        let admitted = self.ground_truth.counter_value(GCounterId::PeopleAdmitted);
        if admitted > self.config.total_capacity() {
            report(Invariant::WithinCapacity, "", admitted, self.config.total_capacity());
        }
        for (other, theirs) in (0..).zip(&self.seen).filter(|(_, theirs)| theirs.version_vector == state.version_vector)
        {
            if let Some(key) = state.keys().chain(theirs.keys()).find(|key| theirs.read(key) != state.read(key)) {
                report(Invariant::Convergence, key, 0, other);
            }
        }
    }

    /// Checks the list and the counters against the updates that `known` covers.
    fn check_values(&self, state: &CrdtState, known: Totals, report: Report<'_>) {
        let listed = state.list_items();
        for item in &self.items {
            match (item.should_be_listed(&known), listed.contains(&item.name.as_str())) {
                (true, false) => report(Invariant::NoLostItems, &item.name, 0, 0),
                (false, true) => report(Invariant::NoResurrectedItems, &item.name, 0, 0),
                _ => {}
            }
        }
        for (nth, counter) in COUNTED.into_iter().enumerate() {
            let counted = |(made, known): (&ChunkedVec<RunningTotals>, i64)| {
                made.get(usize::try_from(known - 1).ok()?).map(|made| made[nth])
            };
            let expected_count = self.made.iter().zip(known).filter_map(counted).sum();
            if state.counter_value(counter) != expected_count {
                report(Invariant::CounterMatchesUpdates, "", state.counter_value(counter), expected_count);
            }
        }
    }
}

impl Item {
    /// Returns the replica that made the latest addition of this item that `known` covers.
    pub fn added_by(&self, known: &Totals) -> Option<ProcessId> {
        let additions =
            self.changes.iter_from(0).filter(|(by, then, adds)| *adds && then[by.index()] <= known[by.index()]);
        additions.last().map(|(by, ..)| *by)
    }

    /// Returns whether `known` covers an addition of this item that none of the removals it covers had observed.
    pub fn should_be_listed(&self, known: &Totals) -> bool {
        let (mut added, mut removed) = (Totals::default(), Totals::default());
        for (by, then, adds) in self.changes.iter_from(0) {
            let number = then[by.index()];
            match (number <= known[by.index()], adds) {
                (false, _) => {}
                (true, true) => added[by.index()] = number,
                (true, false) => removed.iter_mut().zip(then).for_each(|(all, seen)| *all = (*all).max(*seen)),
            }
        }
        added.iter().zip(removed).any(|(added, removed)| *added > removed)
    }
}

impl Monitor<MergeProcess> for InvariantMonitor {
    type Violation = Violation;

    fn observe(
        &mut self,
        _at: Time,
        who: ProcessId,
        processes: &[Option<MergeProcess>],
        violations: &mut Vec<Violation>,
    ) {
        let Some(replica) = processes[who.index()].as_ref().and_then(MergeProcess::replica) else { return };
        let state = &replica.disk.state;
        let before = core::mem::replace(&mut self.seen[who.index()], Arc::clone(state));
        if let Some(handled) = &replica.update_handled_this_step {
            self.ground_truth.add(who, handled);
            if handled.was_applied {
                self.record(who, &handled.update, state.version_vector);
            } else if let Update::IncrementCounter(GCounterId::PeopleAdmitted, people) = handled.update {
                self.turned_away[who.index()] += i64::from(people);
            }
        }
        if Arc::ptr_eq(&before, state) {
            return;
        }
        let mut reported = self.reported;
        self.check(who, state, &mut |invariant, about, actual_count, expected_count| {
            if invariant.applies(&self.config) && !core::mem::replace(&mut reported[invariant as usize], true) {
                violations.push(Violation {
                    invariant,
                    replica: who,
                    item_or_key: about.to_owned(),
                    actual_count,
                    expected_count,
                });
            }
        });
        self.reported = reported;
    }

    fn bytes(&self) -> usize {
        let items: usize = self.items.iter().map(|item| item.changes.bytes_per_clone()).sum();
        size_of::<Self>()
            + self.ground_truth.bytes()
            + items
            + self.made.iter().map(ChunkedVec::bytes_per_clone).sum::<usize>()
    }
}
