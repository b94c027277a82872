//! The invariants of a service in two regions, checked after every step.
//!
//! The checker applies every operation from every node to a reference store, which a node that has all operations must
//! match. A step therefore costs only as much as it changed. Losing the only copy of an operation with a wiped disk is
//! not a violation: the operation is removed from the reference.

use std::sync::Arc;

use litemap::LiteMap;
use model::client::Client;
use model::collections::chunked::ChunkedVec;
use model::collections::vector::merge_elementwise_max;
use sim::{Monitor, OpId, ProcessId, Time};

use crate::config::{BrokenRegionsRules, PartitionPolicy, RegionsConfig, SessionMode};
use crate::disk::Log;
use crate::entry::{Entry, EntryId, Vector, covers};
use crate::key::{LIKES, PROFILE, STOCK};
use crate::server::{ReplyKind, Server};
use crate::store::Store;
use crate::{Regions, RegionsProcess};

/// The invariant checker. Reports only the first violation of each invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvariantChecker {
    config: Arc<RegionsConfig>,
    nodes: u8,
    seen: Vec<NodeState>,
    /// The greatest length that each stream has reached on any node.
    stream_lengths: Vector,
    /// The highest commit index on any node.
    commit_index: u64,
    /// The home's stream, with each entry as it was first seen.
    order: ChunkedVec<Arc<Entry>>,
    /// The result of all locally served and all committed operations.
    reference: Store,
    /// The values of the first node that had every operation.
    first_values: Option<ReferenceValues>,
    /// Indexed by client id minus the number of nodes.
    clients: Vec<Session>,
    /// The latest reply, by client and node.
    last_replies: LiteMap<(ProcessId, ProcessId), (OpId, ReplyKind)>,
    /// Whether any node has ever had the policy `serve` for stock.
    stock_served: bool,
    reported: [bool; Invariant::ALL.len()],
}

/// A node's state after its last step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct NodeState {
    log: Log,
    commit: u64,
    /// The greatest length that its copy of the home's stream has had.
    max_ordered: u64,
}

/// The values of a node that had every operation.
#[derive(Clone, Debug, PartialEq, Eq)]
struct ReferenceValues {
    by: ProcessId,
    vector: Vector,
    values: Vec<(String, Option<String>)>,
}

/// The checker's record of a client.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Session {
    done: u32,
    refused: u32,
    pending_op: Option<OpId>,
    /// The client's acknowledged writes.
    wrote: Vector,
    last_refused: Option<OpId>,
}

/// An invariant violation, with its evidence.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Violation {
    /// A node shows negative stock, although its policy was always `refuse`.
    NegativeStock { node: ProcessId, oversold: u64 },
    /// A node has a different entry at an index of the home's stream than the home had.
    TotalOrderDiverged { index: u64, node: ProcessId },
    /// The home committed an entry that no majority has.
    CommittedWithoutMajority { index: u64, copies: u8, majority: u8 },
    /// A node that has every like shows a different total.
    LikesLost { node: ProcessId, counted: i64, expected: i64 },
    /// Two nodes with the same operations show different values.
    ReplicasDiverged {
        first: ProcessId,
        second: ProcessId,
        key: String,
        first_value: Option<String>,
        second_value: Option<String>,
    },
    /// A node with every operation counts too few conflicts.
    TooFewWriteConflictsCounted { node: ProcessId, key: String, counted: u64, expected: u64 },
    /// A client's read missed one of its own acknowledged writes.
    ReadMissedOwnWrite { client: ProcessId, node: ProcessId },
    /// A refused operation was executed.
    RefusedButExecuted { client: ProcessId, node: ProcessId },
}

model::invariants! {
    /// Applies only while stock has the policy `refuse`.
    StockNeverNegative: "Stock never below zero", "While stock is agreed on, no node ever shows a negative stock",
        violated by NegativeStock;
    SingleTotalOrder: "One history",
        "Agreed operations have one order, and a majority has each committed one",
        violated by TotalOrderDiverged | CommittedWithoutMajority;
    NoLikeLost: "No like is lost", "A node that has heard of all likes counts each of them once", violated by LikesLost;
    ReplicasConverge: "Replicas converge", "Nodes that know of the same operations show the same values",
        violated by ReplicasDiverged;
    ConflictsCounted: "Conflicts are counted", "A node that has heard of everything counts every conflict",
        violated by TooFewWriteConflictsCounted;
    ReadYourWrites: "Read your writes",
        "A read sees what its client has written before, unless each operation goes to any node",
        violated by ReadMissedOwnWrite;
    RefusedOpNeverExecutes: "No effect after refusal", "A request that was reported as refused is never applied",
        violated by RefusedButExecuted;
}

impl InvariantChecker {
    pub fn new(regions: &Regions) -> Self {
        let streams = usize::from(regions.node_count) + 1;
        Self {
            config: Arc::clone(&regions.config),
            nodes: regions.node_count,
            seen: vec![NodeState::default(); usize::from(regions.node_count)],
            stream_lengths: vec![0; streams],
            commit_index: 0,
            order: ChunkedVec::default(),
            reference: Store::new(regions.config.initial_stock, &BrokenRegionsRules::default()),
            first_values: None,
            clients: vec![Session::default(); regions.clients.len()],
            last_replies: LiteMap::new(),
            stock_served: regions.config.stock_policy == PartitionPolicy::AlwaysAvailable,
            reported: [false; Invariant::ALL.len()],
        }
    }
}

impl Monitor<RegionsProcess> for InvariantChecker {
    type Violation = Violation;

    fn observe(
        &mut self,
        _at: Time,
        who: ProcessId,
        processes: &[Option<RegionsProcess>],
        violations: &mut Vec<Violation>,
    ) {
        let mut found = Vec::new();
        match processes.get(who.index()).and_then(Option::as_ref) {
            Some(RegionsProcess::Server(server)) => self.check_node(server, &mut found),
            Some(RegionsProcess::Client(client)) => self.check_client(who, client, &mut found),
            None => {}
        }
        violations.extend(found.into_iter().filter(|violation| violation.mark_reported(&mut self.reported)));
    }

    fn bytes(&self) -> usize {
        size_of::<Self>() + self.order.bytes_per_clone() + self.reference.memory_bytes()
    }
}

/// Checks of nodes.
impl InvariantChecker {
    fn check_node(&mut self, server: &Server, found: &mut Vec<Violation>) {
        for answered in &server.volatile.replies_this_step {
            self.last_replies.insert((answered.op_id.client, server.id()), (answered.op_id, answered.kind.clone()));
        }
        let (log, commit) = (&server.persistent.log, server.persistent.commit_index);
        let seen = &mut self.seen[server.id().index()];
        if (&seen.log, seen.commit) == (log, commit) {
            return;
        }
        let max_ordered = seen.max_ordered.max(log.stream_len(self.nodes));
        let before = core::mem::replace(seen, NodeState { log: log.clone(), commit, max_ordered });
        if !server.persistent.is_intact_or_rebuilt && log.len() < before.log.len() {
            self.rebuild_reference();
        }
        self.stock_served |= server.policy_for(STOCK) == PartitionPolicy::AlwaysAvailable;
        self.check_order(server, before.log.stream_len(self.nodes), found);
        self.update_reference(server.id(), log, commit, found);
        if server.is_home() {
            self.check_majority(server, found);
        }
        let below = server.volatile.store.counter_value(STOCK);
        if below < 0 && !self.stock_served {
            found.push(Violation::NegativeStock { node: server.id(), oversold: below.unsigned_abs() });
        }
        self.check_values(server, found);
    }

    /// Applies a node's new entries to the reference store.
    fn update_reference(&mut self, node: ProcessId, log: &Log, commit: u64, found: &mut Vec<Violation>) {
        for stream in 0..self.nodes {
            let end = &mut self.stream_lengths[usize::from(stream)];
            while *end < log.stream_len(stream) {
                *end += 1;
                let Some(entry) = log.get_by_id(EntryId { stream_id: stream, seq: *end }) else { break };
                self.reference.apply(entry, self.nodes);
                check_not_refused(&self.clients, self.nodes, entry, node, found);
            }
        }
        let order = usize::from(self.nodes);
        while self.stream_lengths[order] < log.stream_len(self.nodes) {
            self.stream_lengths[order] += 1;
            let Some(entry) = log.get_by_id(EntryId { stream_id: self.nodes, seq: self.stream_lengths[order] }) else {
                break;
            };
            self.order.push(Arc::clone(entry));
            check_not_refused(&self.clients, self.nodes, entry, node, found);
        }
        while self.commit_index < commit {
            let Some(entry) = usize::try_from(self.commit_index).ok().and_then(|at| self.order.get(at)) else { break };
            self.reference.apply(entry, self.nodes);
            self.commit_index += 1;
        }
    }

    /// Rebuilds the reference from the surviving logs after a wipe. Also forgets refusals, because a client may retry
    /// at a node that no longer remembers one.
    fn rebuild_reference(&mut self) {
        self.stream_lengths.fill(0);
        (self.commit_index, self.order, self.first_values) = (0, ChunkedVec::default(), None);
        self.reference = Store::new(self.config.initial_stock, &BrokenRegionsRules::default());
        self.clients.iter_mut().for_each(|client| client.last_refused = None);
        for (id, seen) in (0..).map(ProcessId).zip(self.seen.clone()) {
            self.update_reference(id, &seen.log, seen.commit, &mut Vec::new());
        }
        self.last_replies = LiteMap::new();
        for client in &mut self.clients {
            for (wrote, available) in client.wrote.iter_mut().zip(&self.stream_lengths) {
                *wrote = (*wrote).min(*available);
            }
        }
    }

    /// Checks that a node's copy of the home's stream matches the entries first seen.
    fn check_order(&self, server: &Server, before: u64, found: &mut Vec<Violation>) {
        let log = &server.persistent.log;
        let known = self.order.len() as u64;
        for index in before.min(log.stream_len(self.nodes)) + 1..=log.stream_len(self.nodes).min(known) {
            let first = usize::try_from(index - 1).ok().and_then(|at| self.order.get(at));
            if log.get_by_id(EntryId { stream_id: self.nodes, seq: index }) != first {
                found.push(Violation::TotalOrderDiverged { index, node: server.id() });
            }
        }
    }

    /// Checks that a majority has stored everything the home committed.
    fn check_majority(&self, home: &Server, found: &mut Vec<Violation>) {
        let index = home.persistent.commit_index;
        let copies = self.seen.iter().filter(|seen| seen.max_ordered >= index).count();
        if copies < usize::from(home.majority_size()) {
            let copies = u8::try_from(copies).unwrap_or(u8::MAX);
            found.push(Violation::CommittedWithoutMajority { index, copies, majority: home.majority_size() });
        }
    }

    /// Checks that a node with every operation matches the reference store and other such nodes.
    fn check_values(&mut self, server: &Server, found: &mut Vec<Violation>) {
        let (node, store) = (server.id(), &server.volatile.store);
        let vector = server.applied_vector();
        let order = usize::from(self.nodes);
        if vector[..order] != self.stream_lengths[..order] || vector[order] != self.commit_index {
            return;
        }
        let (counted, expected) = (store.counter_value(LIKES), self.reference.counter_value(LIKES));
        if counted != expected {
            found.push(Violation::LikesLost { node, counted, expected });
        }
        for key in [STOCK, PROFILE] {
            let (counted, expected) = (store.conflict_count(key), self.reference.conflict_count(key));
            if counted < expected {
                found.push(Violation::TooFewWriteConflictsCounted { node, key: key.to_owned(), counted, expected });
            }
        }
        let (counted, expected) = (store.non_profile_conflict_count(), self.reference.non_profile_conflict_count());
        if counted < expected {
            found.push(Violation::TooFewWriteConflictsCounted {
                node,
                key: "other keys".to_owned(),
                counted,
                expected,
            });
        }
        let values = || store.keys().map(|key| (key.to_owned(), store.value_of(key))).collect::<Vec<_>>();
        match &self.first_values {
            Some(first_values) if first_values.vector == vector => {
                let differs = first_values.values.iter().zip(values()).find(|(one, other)| *one != other);
                found.extend(differs.map(|((key, one), (_, other))| Violation::ReplicasDiverged {
                    first: first_values.by,
                    second: node,
                    key: key.clone(),
                    first_value: one.clone(),
                    second_value: other,
                }));
            }
            _ => self.first_values = Some(ReferenceValues { by: node, vector, values: values() }),
        }
    }
}

/// Reports an entry whose client got a refusal for it.
fn check_not_refused(clients: &[Session], nodes: u8, entry: &Entry, node: ProcessId, found: &mut Vec<Violation>) {
    let place = entry.op_id.client.index().checked_sub(usize::from(nodes));
    let client = place.and_then(|place| clients.get(place));
    if client.is_some_and(|client| client.last_refused == Some(entry.op_id)) {
        found.push(Violation::RefusedButExecuted { client: entry.op_id.client, node });
    }
}

/// Checks of clients.
impl InvariantChecker {
    fn check_client(&mut self, who: ProcessId, client: &Client, found: &mut Vec<Violation>) {
        let place = who.index() - usize::from(self.nodes);
        let pending_op = client.pending_op.as_ref().map(|pending| pending.id);
        let session = &mut self.clients[place];
        let before = (session.done, session.refused, session.pending_op);
        (session.done, session.refused, session.pending_op) = (client.acked_ops, client.refused_ops, pending_op);
        let Some(id) = before.2 else { return };
        if client.refused_ops > before.1 {
            session.last_refused = Some(id);
            if let Some(node) = self.ordered_at(id) {
                found.push(Violation::RefusedButExecuted { client: who, node });
            }
            return;
        }
        if client.acked_ops <= before.0 || self.config.session_mode == SessionMode::RoundRobin {
            return;
        }
        let by = client.last_answered_by;
        let Some((_, what)) = self.last_replies.get(&(who, by)).filter(|(replied_to, _)| *replied_to == id) else {
            return;
        };
        match what {
            ReplyKind::Write(wrote) => merge_elementwise_max(&mut session.wrote, wrote),
            ReplyKind::Read(vector) if !covers(vector, &session.wrote) => {
                found.push(Violation::ReadMissedOwnWrite { client: who, node: by });
            }
            ReplyKind::Read(_) | ReplyKind::Other => {}
        }
    }

    /// Returns the home if the operation is among the recent entries of its stream.
    fn ordered_at(&self, id: OpId) -> Option<ProcessId> {
        let recent = self.order.len().saturating_sub(LOOKBACK);
        self.order.iter_from(recent).any(|entry| entry.op_id == id).then(|| self.config.home_node(self.nodes))
    }
}

/// The number of recent entries searched for an operation that was just refused.
const LOOKBACK: usize = 256;
