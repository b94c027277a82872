//! The invariants, checked after every step by a monitor that sees every process and affects none.
//!
//! The monitor applies the committed log to its own store and compares every server and client with that.

mod shop_stats;

use std::sync::Arc;

use model::collections::chunked::ChunkedVec;
use sim::{Monitor, ProcessId, Time};

use crate::cashier::CashierProgramStep;
use crate::command::LOCK;
use crate::disk::{LedgerState, OPENING_BALANCE};
use crate::ledger::PAYOUT;
use crate::store::Store;
use crate::{Cashier, CoordinationConfig, CoordinationProcess, ProcessIdLayout, Server, Session};

pub(crate) use shop_stats::ShopStats;

/// The monitor's state. Only the first violation of each invariant is reported.
#[derive(Clone, Debug)]
pub struct InvariantMonitor {
    /// The reference store, with every entry that any server has applied.
    pub reference_store: Store,
    pub last_seen_ledger: LedgerState,
    /// The total paid out of the till, even if the book has forgotten some of it.
    pub total_paid_out: i64,
    pub shop_stats: ShopStats,
    /// The term of the latest entry that it has applied.
    term: u64,
    /// Per server: the highest index applied, across crashes, and whether its log was ever shorter than that.
    applied: Vec<(u64, bool)>,
    /// The digest of the store after each entry.
    digests: ChunkedVec<u64>,
    /// Each process's state after its last step, by id.
    observed: Vec<Observed>,
    /// The highest fencing token issued to a cashier.
    highest_issued: u32,
    /// The highest fencing token that the book has checked.
    highest_checked: u32,
    reported: [bool; Invariant::ALL.len()],
    config: Arc<CoordinationConfig>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Observed {
    /// The highest log index that it had seen.
    index: u64,
    /// The log index of its latest watch event.
    notified: u64,
    /// A cashier's fencing token. `floor` is the highest token issued before it requested that one.
    token: u32,
    floor: u32,
}

model::invariants! {
    ReplicasAgree: "Same order", "Servers that have applied the same entries hold the same keys and sessions";
    OneLockHolder: "One holder", "In the log's order, at most one session holds the lock";
    FencingTokensIncrease: "Increasing tokens",
        "A fencing token is higher than all that were issued before the lock was requested";
    /// A client gets a watch event before it sees newer data (Programmer's Guide, "ZooKeeper Watches").
    WatchEventBeforeData: "Watch event first",
        "A client is told of a change to a key that it watches before it sees anything newer";
    MonotonicReads: "Monotonic reads", "A client never sees an older state than it has seen, and its watch events come in order";
    NoStaleTokenWrites: "Fencing", "The book accepts no write with a lower fencing token than it has seen";
    BalanceMatchesPayouts: "No lost payout", "The balance has gone down by exactly what was paid out";
    Durability: "Durability", "The leader has every entry that was committed";
}

impl Invariant {
    /// Returns whether the invariant applies with these settings. Without fencing, book and till agree only by luck.
    pub(super) fn applies(self, config: &CoordinationConfig) -> bool {
        match self {
            Self::ReplicasAgree | Self::WatchEventBeforeData | Self::MonotonicReads | Self::Durability => true,
            Self::OneLockHolder | Self::FencingTokensIncrease | Self::BalanceMatchesPayouts => config.cashier_count > 0,
            Self::NoStaleTokenWrites => config.cashier_count > 0 && config.fencing_enabled,
        }
    }
}

/// A violated invariant, with the two facts that contradict each other.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Violation {
    pub invariant: Invariant,
    /// The server, the client, the cashier whose write the book accepted, or the book that has lost writes.
    pub process: ProcessId,
    /// An index, a fencing token, or the drop in the balance.
    pub observed_value: i64,
    /// The index of a change or one seen earlier, another fencing token, or the total paid out.
    pub conflicting_value: i64,
}

impl InvariantMonitor {
    pub fn new(process_count: u8, layout: ProcessIdLayout, config: Arc<CoordinationConfig>) -> Self {
        Self {
            reference_store: Store::default(),
            last_seen_ledger: LedgerState::default(),
            total_paid_out: 0,
            term: 0,
            applied: vec![(0, false); usize::from(layout.server_count)],
            shop_stats: ShopStats::new(layout, &config),
            digests: ChunkedVec::default(),
            observed: vec![Observed::default(); usize::from(process_count)],
            highest_issued: 0,
            highest_checked: 0,
            reported: Default::default(),
            config,
        }
    }
}

/// Reports a violation, given the fields of [`Violation`] in order.
type Report<'a> = &'a mut dyn FnMut(Invariant, ProcessId, i64, i64);

impl Monitor<CoordinationProcess> for InvariantMonitor {
    type Violation = Violation;

    fn observe(
        &mut self,
        at: Time,
        who: ProcessId,
        processes: &[Option<CoordinationProcess>],
        violations: &mut Vec<Violation>,
    ) {
        self.shop_stats.observe(at, who, processes);
        let Some(process) = &processes[who.index()] else {
            self.observed[who.index()] = Observed::default();
            return;
        };
        let mut reported = self.reported;
        let report: Report<'_> = &mut |invariant, process, observed_value, conflicting_value| {
            if !core::mem::replace(&mut reported[invariant as usize], true) {
                violations.push(Violation { invariant, process, observed_value, conflicting_value });
            }
        };
        match process {
            CoordinationProcess::Server(server) => self.check_server(at, who, server, report),
            CoordinationProcess::Cashier(cashier) => self.check_cashier(who, cashier, report),
            CoordinationProcess::Ledger(book) => self.check_book(who, &book.state, report),
            CoordinationProcess::Shop(_) | CoordinationProcess::Client(_) => {}
        }
        if let Some(session) = process.session() {
            self.check_session(who, session, report);
        }
        self.reported = reported;
    }

    fn on_pause_changed(&mut self, at: Time, who: ProcessId, paused: bool, processes: &[Option<CoordinationProcess>]) {
        self.shop_stats.pauses(at, who, paused, processes);
    }

    fn bytes(&self) -> usize {
        let observed = self.observed.len() * size_of::<Observed>();
        size_of::<Self>() + self.reference_store.estimated_bytes() + self.digests.bytes_per_clone() + observed
    }
}

impl InvariantMonitor {
    /// Returns whether the service has lost committed entries, so that it no longer matches [`Self::reference_store`].
    pub fn has_lost_committed_entries(&self) -> bool {
        self.reported[Invariant::Durability as usize]
    }

    fn check_server(&mut self, at: Time, who: ProcessId, server: &Server, report: Report<'_>) {
        let applied = server.store.applied_index;
        let applied_before = core::mem::replace(&mut self.observed[who.index()].index, applied);
        let (log, term) = (&server.raft().persistent.log, server.raft().persistent.term);
        let (max_applied, has_lost) = &mut self.applied[who.index()];
        (*has_lost, *max_applied) = (*has_lost || log.last_index() < *max_applied, applied.max(*max_applied));
        // A leader of an earlier term may lack entries: it doesn't know yet that it was replaced.
        let committed = self.reference_store.applied_index;
        if server.raft().is_leader() && log.last_index() < committed && (*has_lost || term >= self.term) {
            report(Invariant::Durability, who, log.last_index().cast_signed(), committed.cast_signed());
        }
        while self.reference_store.applied_index < applied {
            self.reference_store.apply_next(log);
            self.term = log.term_at(self.reference_store.applied_index).unwrap_or(self.term);
            self.digests.push(self.reference_store.applied_entries_hash);
            if !self.has_lost_committed_entries() {
                self.shop_stats.observe_store(at, &self.reference_store);
            }
        }
        // The reference no longer holds, so the store is what a leader commits.
        if self.has_lost_committed_entries() && server.raft().is_leader() && applied > applied_before {
            self.shop_stats.observe_store(at, &server.store);
        }
        let position = usize::try_from(applied).ok().and_then(|applied| applied.checked_sub(1));
        let agreed = position.and_then(|position| self.digests.get(position));
        if agreed.is_some_and(|agreed| *agreed != server.store.applied_entries_hash) {
            report(Invariant::ReplicasAgree, who, applied.cast_signed(), 0);
        }
    }

    fn check_session(&mut self, who: ProcessId, session: &Session, report: Report<'_>) {
        let (seen, last_seen) = (&mut self.observed[who.index()], session.last_seen_index);
        let before = core::mem::replace(&mut seen.index, last_seen);
        if last_seen < before {
            report(Invariant::MonotonicReads, who, last_seen.cast_signed(), before.cast_signed());
        }
        if session.last_watch_event_indexes.last().is_some_and(|latest| *latest != seen.notified) {
            for &index in &session.last_watch_event_indexes {
                let earlier = core::mem::replace(&mut seen.notified, index);
                if index < earlier {
                    report(Invariant::MonotonicReads, who, index.cast_signed(), earlier.cast_signed());
                }
            }
        }
        for watch in session.watches.iter().filter(|_| last_seen > before) {
            let change = self.reference_store.first_change_after(&watch.key, watch.set_at_log_index.max(before));
            if let Some(change) = change.filter(|change| *change <= last_seen) {
                report(Invariant::WatchEventBeforeData, who, last_seen.cast_signed(), change.cast_signed());
            }
        }
    }

    fn check_cashier(&mut self, who: ProcessId, cashier: &Cashier, report: Report<'_>) {
        let (seen, token) = (&mut self.observed[who.index()], cashier.fencing_token);
        if core::mem::replace(&mut seen.token, token) != token {
            if token <= seen.floor {
                report(Invariant::FencingTokensIncrease, who, token.into(), seen.floor.into());
            }
            self.highest_issued = self.highest_issued.max(token);
            // Its next token will be requested after all of these were issued.
            seen.floor = self.highest_issued;
        }
        if cashier.program_step == CashierProgramStep::ReadBalance
            && let Some((lower, _)) = self.reference_store.children(LOCK).find(|(other, _)| *other < token)
        {
            report(Invariant::OneLockHolder, who, token.into(), lower.into());
        }
    }

    fn check_book(&mut self, book: ProcessId, ledger: &LedgerState, report: Report<'_>) {
        let paid_out = ledger.total_paid_out == self.last_seen_ledger.total_paid_out + PAYOUT;
        let wrote = ledger.last_write_token_by_cashier.last().filter(|_| paid_out);
        if let Some(&(cashier, token)) = wrote {
            if self.config.fencing_enabled && token < self.highest_checked {
                report(Invariant::NoStaleTokenWrites, cashier, token.into(), self.highest_checked.into());
            }
            self.total_paid_out += PAYOUT;
        }
        if OPENING_BALANCE - ledger.balance != self.total_paid_out {
            let who = wrote.map_or(book, |(cashier, _)| *cashier);
            report(Invariant::BalanceMatchesPayouts, who, OPENING_BALANCE - ledger.balance, self.total_paid_out);
        }
        self.highest_checked = self.highest_checked.max(ledger.highest_fencing_token);
        self.last_seen_ledger = ledger.clone();
    }
}
