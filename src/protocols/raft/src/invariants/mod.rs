//! Raft's invariants, checked after every step: the five properties of the paper's Figure 3, and four from its text:
//! one vote per term, a monotonic commit index, operations applied once, and fresh reads.

use model::client::Client;
use model::collections::chunked::ChunkedVec;
use model::op::{Op, ReadMode};
use model::state_machine::{Deduplication, KvStateMachine};
use sim::{Monitor, OpId, ProcessId, Time};

use crate::RaftProcess;
use crate::log::{Command, LogPosition};
use crate::server::Server;

mod safety;
mod violation;

pub use safety::{ObservedServer, SafetyChecker};
pub use violation::{Invariant, Violation};

/// The invariant monitor. It reports only the first violation of each invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvariantChecker {
    safety: SafetyChecker,
    server_count: usize,
    /// For each committed entry, the number of operations that have taken effect once it is applied.
    effects: ChunkedVec<u64>,
    /// The expected store after applying every committed operation once.
    store: KvStateMachine,
    /// Each client's latest read, indexed by its position after the servers.
    read_starts: Vec<ReadStart>,
    reported: [bool; Invariant::ALL.len()],
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct ReadStart {
    seq: u32,
    /// The highest committed index when the read began.
    committed: u64,
}

impl InvariantChecker {
    /// The monitor of a cluster of `servers` servers and `clients` clients.
    pub fn new(servers: u8, clients: usize) -> Self {
        Self {
            safety: SafetyChecker::new(servers),
            server_count: servers.into(),
            effects: ChunkedVec::default(),
            store: KvStateMachine::default(),
            read_starts: vec![ReadStart::default(); clients],
            reported: Default::default(),
        }
    }
}

impl Monitor<RaftProcess> for InvariantChecker {
    type Violation = Violation;

    fn observe(
        &mut self,
        _at: Time,
        who: ProcessId,
        processes: &[Option<RaftProcess>],
        violations: &mut Vec<Violation>,
    ) {
        match &processes[who.index()] {
            Some(RaftProcess::Client(client)) => self.record_read_start(who, client),
            Some(RaftProcess::Server(server))
                if self.safety.is_unchanged(observed(server)) && server.volatile.reads_served_this_step.is_empty() => {}
            Some(RaftProcess::Server(server)) => self.check(server, processes, violations),
            None => self.safety.on_crash(who),
        }
    }

    fn bytes(&self) -> usize {
        size_of::<Self>()
            + self.safety.bytes_per_clone()
            + self.effects.bytes_per_clone()
            + self.store.bytes_per_clone()
    }
}

impl InvariantChecker {
    fn check(&mut self, server: &Server, processes: &[Option<RaftProcess>], violations: &mut Vec<Violation>) {
        let mut found = Vec::new();
        let running = processes.iter().flatten().filter_map(RaftProcess::server).map(observed);
        let has_applied = self.safety.check(observed(server), &running, &mut found, &mut |index, entry| {
            if let Command::ClientOp { id, op } = &*entry.command
                && index == self.effects.len() as u64 + 1
            {
                self.store.apply(*id, op, Deduplication::On);
            }
            self.effects.push(self.store.applied_count());
        });
        if has_applied {
            self.check_effects(server, &mut found);
        }
        self.check_reads(server, &mut found);
        violations.extend(found.into_iter().filter(|violation| violation.mark_reported(&mut self.reported)));
    }

    /// Exactly once: an operation takes effect once however often its client sends it (§8, thesis §6.3).
    fn check_effects(&self, server: &Server, found: &mut Vec<Violation>) {
        let (at, effects) = (server.volatile.last_applied, server.volatile.state_machine.applied_count());
        // Once servers have applied different entries, extra effects can be other operations rather than repeats.
        let has_diverged = self.reported[Invariant::StateMachineSafety as usize]
            || found.iter().any(|violation| matches!(violation, Violation::StateMachineSafety { .. }));
        if let Some(&operations) = self.effects.get(at as usize - 1)
            && (effects < operations || (effects > operations && !has_diverged))
        {
            found.push(Violation::NotAppliedExactlyOnce {
                server: server.id(),
                applied_index: at,
                applied_ops: effects,
                distinct_ops: operations,
            });
        }
    }
}

/// Reads.
impl InvariantChecker {
    /// Records the highest committed index when a client begins a read.
    fn record_read_start(&mut self, who: ProcessId, client: &Client) {
        let Some(pending) = &client.pending_op else { return };
        let read = who.index().checked_sub(self.server_count).and_then(|place| self.read_starts.get_mut(place));
        if let Some(read) = read.filter(|read| read.seq != pending.id.seq)
            && matches!(pending.op, Op::Get { .. } | Op::Read { .. })
        {
            *read = ReadStart { seq: pending.id.seq, committed: self.effects.len() as u64 };
        }
    }

    /// Fresh reads: a non-local read reflects all that was committed when it was asked for (§8, thesis §6.4). This is
    /// stricter than linearizability, which covers only acknowledged writes, but Raft satisfies it.
    fn check_reads(&self, server: &Server, found: &mut Vec<Violation>) {
        for served in server.volatile.reads_served_this_step.iter().filter(|served| served.mode != ReadMode::Local) {
            let OpId { client, seq } = served.id;
            let read = client.index().checked_sub(self.server_count).and_then(|place| self.read_starts.get(place));
            if let Some(read) = read.filter(|read| read.seq == seq && read.committed > served.applied_index)
                && let Some(term) = self.safety.committed_term(served.applied_index + 1)
            {
                let lacks = LogPosition { term, index: served.applied_index + 1 };
                let (who, how) = (server.id(), served.mode);
                found.push(Violation::StaleRead {
                    server: who,
                    client,
                    mode: how,
                    missing_entry: lacks,
                    commit_index_at_start: read.committed,
                });
            }
        }
    }
}

fn observed(server: &Server) -> ObservedServer<'_> {
    ObservedServer {
        id: server.id(),
        is_leader: server.is_leader(),
        term: server.persistent.term,
        voted_for: server.persistent.voted_for,
        log: &server.persistent.log,
        commit_index: server.volatile.commit_index,
        last_applied: server.volatile.last_applied,
    }
}
