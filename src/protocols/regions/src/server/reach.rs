//! Reachability, and the forwarding or refusal of operations that a node can't execute locally.
//!
//! A refusal is final: the operation must never be executed. A node therefore can't refuse an operation it has
//! forwarded, and it records both decisions on disk, because messages may be duplicated or delayed.

use model::collections::members::Members;
use model::op::{Op, Outcome};
use sim::{OpId, ProcessId};

use super::{ForwardedOp, Server, WaitingRequest};
use crate::Ctx;
use crate::config::SessionMode;
use crate::disk::{DiskWrite, ForwardingRecord};
use crate::entry::{Entry, EntryId, Vector};
use crate::key::{DataType, STOCK};
use crate::message::Message;
use crate::note::{Note, RefusalReason};

impl Server {
    /// Whether this node and `who` hear each other, as far as this node knows.
    pub(super) fn reaches(&self, who: ProcessId) -> bool {
        let heard = self.volatile.last_heartbeats.get(&who);
        who == self.id
            || self.volatile.live_peers.contains(who) && heard.is_some_and(|heard| heard.live_peers.contains(self.id))
    }

    pub(super) fn reaches_majority(&self) -> bool {
        let reached = self.peers().iter().filter(|peer| self.reaches(*peer)).count();
        reached + 1 >= usize::from(self.majority_size())
    }

    /// Returns the next hop: the home, or a relay that can reach it.
    fn next_hop(&self) -> Option<ProcessId> {
        if self.reaches(self.home) {
            return Some(self.home);
        }
        let reaches_home = |peer: &ProcessId| {
            let heard = self.volatile.last_heartbeats.get(peer);
            self.reaches(*peer) && heard.is_some_and(|heard| heard.live_peers.contains(self.home))
        };
        self.peers().iter().find(|peer| self.config.forward_via_peers && reaches_home(peer))
    }

    /// Forwards a client's operation towards the home, or refuses it.
    pub(super) fn forward_or_refuse(&mut self, id: OpId, op: Op, token: Vector, ctx: &mut Ctx<'_>) {
        match self.next_hop() {
            Some(to) => {
                let needs = if self.config.session_mode == SessionMode::Sticky { self.applied_vector() } else { token };
                self.forward(id.client, to, id, op, needs, ctx);
            }
            None if op.key() == Some(STOCK) && self.config.broken_rules.sell_during_partition && is_write(&op) => {
                self.serve(id, op, ctx);
            }
            None => self.refuse(id.client, id, &op, RefusalReason::HomeUnreachable { home: self.home }, ctx),
        }
    }

    /// Handles a forwarded operation: the home executes it, and a relay forwards it again.
    pub(super) fn on_forward(&mut self, from: ProcessId, id: OpId, op: Op, needs: Vector, ctx: &mut Ctx<'_>) {
        if self.is_home() {
            self.handle_request(WaitingRequest::new(from, id, op, needs), ctx);
        } else if self.reaches(self.home) {
            self.forward(from, self.home, id, op, needs, ctx);
        } else {
            self.refuse(from, id, &op, RefusalReason::HomeUnreachable { home: self.home }, ctx);
        }
    }

    fn forward(&mut self, requester: ProcessId, to: ProcessId, id: OpId, op: Op, needs: Vector, ctx: &mut Ctx<'_>) {
        let mut is_first_attempt = true;
        if is_write(&op) {
            match self.persistent.forwarding_records.get(&id.client) {
                Some(record) if record.client_seq > id.seq => return,
                Some(record) if record.client_seq == id.seq && record.was_refused => {
                    return self.answer(requester, id, Outcome::Refused, Vector::new(), ctx);
                }
                Some(record) if record.client_seq == id.seq => is_first_attempt = false,
                _ => self.record_forwarding(id, false, ctx),
            }
        }
        ctx.note(Note::OpForwarded { id, op: op.clone(), to, home: self.home });
        let passed = ForwardedOp { requester, op: op.clone(), next_hop: to, sent_at: ctx.clock(), is_first_attempt };
        self.volatile.forwarded_ops.insert(id, passed);
        ctx.fsync_and_send(to, Message::ForwardRequest { id, op, required_vector: needs });
    }

    fn record_forwarding(&mut self, id: OpId, was_refused: bool, ctx: &mut Ctx<'_>) {
        self.write(DiskWrite::RecordForwarding(id.client, ForwardingRecord { client_seq: id.seq, was_refused }), ctx);
    }

    /// Refuses an operation for good, unless it may have been executed.
    pub(super) fn refuse(&mut self, requester: ProcessId, id: OpId, op: &Op, why: RefusalReason, ctx: &mut Ctx<'_>) {
        if is_write(op) {
            match self.persistent.forwarding_records.get(&id.client) {
                Some(record) if record.client_seq > id.seq => return,
                // It was forwarded earlier, so it may have been executed.
                Some(record) if record.client_seq == id.seq && !record.was_refused => return,
                Some(record) if record.client_seq == id.seq => {}
                _ => self.record_forwarding(id, true, ctx),
            }
        }
        ctx.note(Note::OpRefused { id, op: op.clone(), why });
        self.answer(requester, id, Outcome::Refused, Vector::new(), ctx);
    }

    /// Handles the response to a forwarded operation.
    pub(super) fn on_answer(
        &mut self,
        from: ProcessId,
        id: OpId,
        outcome: Outcome,
        seen: Vector,
        commit: u64,
        ctx: &mut Ctx<'_>,
    ) {
        self.commit_through(commit, ctx);
        let passed = self.volatile.forwarded_ops.get(&id).filter(|passed| passed.next_hop == from);
        let Some(passed) = passed.cloned() else { return self.resume_waiting(ctx) };
        if outcome == Outcome::Refused && is_write(&passed.op) && !passed.is_first_attempt {
            return self.resume_waiting(ctx);
        }
        self.volatile.forwarded_ops.remove(&id);
        if outcome == Outcome::Refused && is_write(&passed.op) {
            self.record_forwarding(id, true, ctx);
        }
        if passed.requester != id.client {
            self.answer(passed.requester, id, outcome, seen, ctx);
        } else {
            let order = usize::from(self.total_order_stream_id());
            let through = match outcome {
                Outcome::Written | Outcome::ConditionFailed(_) => seen.get(order).copied().unwrap_or(0),
                _ => 0,
            };
            if through > 0 {
                self.reply_when_applied(id, outcome, through, ctx);
            } else {
                self.reply(id, outcome, seen, ctx);
            }
        }
        self.resume_waiting(ctx);
    }

    /// Answers a forwarded operation as soon as this node sees it commit, without waiting for the response.
    pub(super) fn answer_forwarded(&mut self, entry: &Entry, ctx: &mut Ctx<'_>) {
        if let Some(passed) = self.volatile.forwarded_ops.remove(&entry.op_id) {
            self.answer(
                passed.requester,
                entry.op_id,
                entry.client_outcome(),
                self.vector_with_ordered(entry.entry_id.seq),
                ctx,
            );
        }
    }

    /// Reports a committed write. A sticky client must wait until this node has applied it, so its next read sees it.
    pub(super) fn reply_when_applied(&mut self, id: OpId, outcome: Outcome, through: u64, ctx: &mut Ctx<'_>) {
        if self.config.session_mode == SessionMode::Sticky && through > self.persistent.commit_index {
            self.volatile.deferred_replies.push((through, id, outcome));
            return;
        }
        let seen = self.vector_with_ordered(through);
        self.reply(id, outcome, seen, ctx);
    }

    /// Returns the smallest version vector that includes the home's stream up to an index.
    pub(super) fn vector_with_ordered(&self, index: u64) -> Vector {
        self.vector_with(EntryId { stream_id: self.total_order_stream_id(), seq: index })
    }

    /// Marks peers as unreachable after too long a silence.
    pub(super) fn detect_silent_peers(&mut self, ctx: &mut Ctx<'_>) {
        let now = ctx.clock();
        let is_silent = |peer: &ProcessId| {
            let heard = self.volatile.last_heartbeats.get(peer);
            heard.is_none_or(|heard| now.since(heard.received_at) > self.config.heartbeat_timeout)
        };
        let silent: Members = self.volatile.live_peers.iter().filter(is_silent).collect();
        if !silent.is_empty() {
            self.volatile.live_peers = silent.iter().fold(self.volatile.live_peers, Members::without);
            ctx.note(Note::PeersUnreachable { peers: silent, home: silent.contains(self.home).then_some(self.home) });
        }
        if self.config.broken_rules.refuse_on_forward_timeout {
            self.refuse_timed_out(ctx);
        }
    }

    /// The `refuse_on_forward_timeout` bug: treats a timeout as a refusal.
    fn refuse_timed_out(&mut self, ctx: &mut Ctx<'_>) {
        let now = ctx.clock();
        let late = |passed: &ForwardedOp| now.since(passed.sent_at) > self.config.heartbeat_timeout;
        let forwarded = self.volatile.forwarded_ops.iter().filter(|(_, passed)| late(passed));
        let late: Vec<(OpId, ForwardedOp)> = forwarded.map(|(id, passed)| (*id, passed.clone())).collect();
        for (id, passed) in late {
            self.volatile.forwarded_ops.remove(&id);
            ctx.note(Note::OpRefused { id, op: passed.op, why: RefusalReason::ForwardTimedOut });
            self.answer(passed.requester, id, Outcome::Refused, Vector::new(), ctx);
        }
    }
}

/// Whether an operation may change the store.
pub(super) fn is_write(op: &Op) -> bool {
    !matches!(op, Op::Get { .. } | Op::Read { .. })
}

/// Returns the signed amount of a counter operation, or `None` if it is invalid.
pub(super) fn amount(op: &Op) -> Option<i64> {
    match op {
        Op::Append { key, value } => {
            let amount = value.trim().parse::<i64>().ok().filter(|amount| amount.unsigned_abs() <= AMOUNT_MAX)?;
            (DataType::of(key) != DataType::Register).then_some(amount)
        }
        Op::Take { count, .. } => Some(-i64::from(*count)),
        _ => None,
    }
}

/// The largest amount that an append may add to or subtract from a counter.
const AMOUNT_MAX: u64 = 1_000_000;
