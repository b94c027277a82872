//! The invariants of atomic commit, and the record of each transfer that the figures come from.

use std::sync::Arc;

use model::client::Client;
use sim::{Monitor, OpId, ProcessId, Span, Time};

use crate::disk::Ledger;
use crate::{Cluster, CommitProcess, Database, LocalState, Method, Payment};

model::invariants! {
    OneOutcome: "One outcome", "No transfer is committed in one place and aborted in another";
    Unanimity: "Unanimity", "A two-phase commit succeeds only if both databases have voted yes";
    Durability: "Durable commits", "No database drops a transfer that its client was told had succeeded";
}

/// A transfer that breaks an invariant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Violation {
    pub invariant: Invariant,
    pub payment: Payment,
    /// Its state in each database.
    pub states: [Option<LocalState>; 2],
}

/// The true state of a transfer.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Transfer {
    pub payment: Payment,
    /// The time at which a database or a log first had it.
    pub first_seen: Time,
    pub states: [Option<LocalState>; 2],
    /// The time at which each database last took its lock.
    pub prepared_at: [Option<Time>; 2],
    /// Whether each database has ever had it.
    was_stored: [bool; 2],
    decision: Option<bool>,
    is_acked: bool,
}

impl Transfer {
    /// Returns the money that it has created in the accounts so far. A negative amount is missing.
    pub(crate) fn imbalance(&self) -> i64 {
        let committed = (0..2).filter(|side| self.states[*side] == Some(LocalState::Committed));
        committed.map(|side| self.payment.change_at(side)).sum()
    }

    /// Returns whether a database has lost its half.
    pub(crate) fn is_lost_at(&self, side: usize) -> bool {
        self.was_stored[side] && self.states[side].is_none()
    }

    /// Returns how long it has held its lock in a database; zero if it holds none.
    pub(crate) fn lock_age(&self, side: usize, now: Time) -> Span {
        let since = self.prepared_at[side].filter(|_| self.states[side] == Some(LocalState::Prepared));
        since.map_or(Span::ZERO, |since| now.since(since))
    }

    /// Changes its state in a database. Returns how long it had held its lock there.
    fn set_state(&mut self, side: usize, state: Option<LocalState>, at: Time) -> Span {
        let held = self.lock_age(side, at);
        if core::mem::replace(&mut self.states[side], state) != state && state == Some(LocalState::Prepared) {
            self.prepared_at[side] = Some(at);
        }
        self.was_stored[side] |= state.is_some();
        held
    }

    /// Returns the first invariant that it breaks.
    pub(crate) fn broken_invariant(&self, method: Method) -> Option<Invariant> {
        let has = |state, decision| self.states.contains(&Some(state)) || self.decision == Some(decision);
        let (is_committed, is_aborted) = (has(LocalState::Committed, true), has(LocalState::Aborted, false));
        let is_half_lost =
            self.states.contains(&Some(LocalState::Committed)) && (0..2).any(|side| self.is_lost_at(side));
        if self.is_acked && self.states.iter().any(|state| matches!(state, None | Some(LocalState::Aborted))) {
            Some(Invariant::Durability)
        } else if (is_committed && is_aborted) || is_half_lost {
            Some(Invariant::OneOutcome)
        } else {
            (is_committed && method == Method::TwoPhase && self.prepared_at.contains(&None))
                .then_some(Invariant::Unanimity)
        }
    }
}

/// Watches both databases, the logs and the clients.
#[derive(Clone, Debug)]
pub struct InvariantMonitor {
    /// Every transfer, sorted by id.
    pub(crate) transfers: Vec<Transfer>,
    /// The longest time for which a transfer that has ended held a lock.
    pub(crate) longest_lock: Span,
    /// For each client, its pending operation and its number of successes.
    clients: Vec<(Option<OpId>, u32)>,
    /// The time of each database's crash, while it is down.
    down_since: [Option<Time>; 2],
    cluster: Arc<Cluster>,
    reported: [bool; Invariant::ALL.len()],
}

impl InvariantMonitor {
    pub(crate) fn new(cluster: Arc<Cluster>) -> Self {
        let (transfers, down_since, reported) = Default::default();
        let clients = vec![(None, 0); cluster.clients.len()];
        Self { transfers, longest_lock: Span::ZERO, clients, down_since, cluster, reported }
    }

    fn place_of(&self, id: OpId) -> Result<usize, usize> {
        self.transfers.binary_search_by_key(&id, |transfer| transfer.payment.id)
    }

    fn place_or_insert(&mut self, payment: Payment, first_seen: Time) -> usize {
        self.place_of(payment.id).unwrap_or_else(|place| {
            let (states, prepared_at, was_stored, decision, is_acked) = Default::default();
            self.transfers
                .insert(place, Transfer { payment, first_seen, states, prepared_at, was_stored, decision, is_acked });
            place
        })
    }

    fn check(&mut self, place: usize, violations: &mut Vec<Violation>) {
        let transfer @ Transfer { payment, states, .. } = self.transfers[place];
        if let Some(invariant) = transfer.broken_invariant(self.cluster.config.method)
            && !core::mem::replace(&mut self.reported[invariant as usize], true)
        {
            violations.push(Violation { invariant, payment, states });
        }
    }

    /// Adopts what a crashed database has left on its disk, as of the crash. Returns `false` if it hasn't crashed.
    pub(crate) fn recover(&mut self, side: usize, ledger: &Ledger) -> bool {
        let Some(crashed_at) = self.down_since[side].take() else { return false };
        for transfer in &mut self.transfers {
            let held = transfer.set_state(side, ledger.state_of(transfer.payment.id), crashed_at);
            self.longest_lock = self.longest_lock.max(held);
        }
        true
    }

    fn observe_database(&mut self, at: Time, side: usize, database: &Database, violations: &mut Vec<Violation>) {
        if self.recover(side, &database.ledger) {
            (0..self.transfers.len()).for_each(|place| self.check(place, violations));
        }
        for &(payment, state) in database.changed_this_step.iter().filter(|(payment, _)| payment.is_transfer) {
            let place = self.place_or_insert(payment, at);
            self.longest_lock = self.longest_lock.max(self.transfers[place].set_state(side, Some(state), at));
            self.check(place, violations);
        }
    }

    fn observe_client(&mut self, who: ProcessId, client: &Client, violations: &mut Vec<Violation>) {
        let now = (client.pending_op.as_ref().map(|pending| pending.id), client.acked_ops);
        let nth = who.index() - usize::from(self.cluster.node_count());
        if let (Some(id), acked_before) = core::mem::replace(&mut self.clients[nth], now)
            && client.acked_ops > acked_before
            && let Ok(place) = self.place_of(id)
        {
            self.transfers[place].is_acked = true;
            self.check(place, violations);
        }
    }
}

impl Monitor<CommitProcess> for InvariantMonitor {
    type Violation = Violation;

    fn observe(
        &mut self,
        at: Time,
        who: ProcessId,
        processes: &[Option<CommitProcess>],
        violations: &mut Vec<Violation>,
    ) {
        match (&processes[who.index()], self.cluster.side_of(who)) {
            (Some(CommitProcess::Database(database)), Some(side)) => {
                self.observe_database(at, side, database, violations);
            }
            (None, Some(side)) => self.down_since[side] = Some(at),
            (Some(CommitProcess::Client(client)), _) => self.observe_client(who, client, violations),
            (Some(CommitProcess::Coordinator(coordinator)), _) => {
                for &(payment, commits) in &coordinator.decided_this_step {
                    let place = self.place_or_insert(payment, at);
                    self.transfers[place].decision = Some(commits);
                    self.check(place, violations);
                }
            }
            _ => {}
        }
    }

    fn bytes(&self) -> usize {
        size_of::<Self>() + size_of_val(self.transfers.as_slice())
    }
}
