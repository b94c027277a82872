//! The home, which orders operations and answers once a majority has stored them.
//!
//! All keys share one total order, and the home never changes: there are no elections, so nothing commits while it is
//! down. Every entry it appends will eventually commit, so it bases decisions on uncommitted entries too, but replies
//! only after the commit. It has committed every acknowledged ordered write, so its reads need no majority.

use std::sync::Arc;

use model::op::{Op, Outcome};
use sim::{OpId, ProcessId};

use super::Server;
use super::serve::effect;
use crate::Ctx;
use crate::disk::ForwardingRecord;
use crate::entry::{Entry, EntryId, Vector};
use crate::note::{Note, RefusalReason};

impl Server {
    /// Appends an operation to the home's stream, or refuses it.
    pub(super) fn order_op(&mut self, requester: ProcessId, id: OpId, op: Op, ctx: &mut Ctx<'_>) {
        match self.volatile.last_ordered_op_by_client.get(&id.client).copied() {
            Some((seq, _)) if seq > id.seq => return,
            Some((seq, index)) if seq == id.seq => return self.answer_ordered(requester, id, index, ctx),
            _ => {}
        }
        if let Some(&ForwardingRecord { client_seq, was_refused }) = self.persistent.forwarding_records.get(&id.client)
        {
            if client_seq > id.seq {
                return;
            }
            if client_seq == id.seq && was_refused {
                return self.answer(requester, id, Outcome::Refused, Vector::new(), ctx);
            }
        }
        let Some(ahead) = &self.volatile.speculative_store else { return };
        if !self.reaches_majority() {
            return self.refuse(requester, id, &op, RefusalReason::NoMajority, ctx);
        }
        let Some(effect) = effect(&op, ahead) else {
            return self.refuse(requester, id, &op, RefusalReason::UnsupportedOpForKey, ctx);
        };
        let timestamp = ahead.next_timestamp(ctx.wall_clock_us());
        let dot = EntryId { stream_id: self.total_order_stream_id(), seq: self.ordered_len() + 1 };
        let index = self.persistent.log.len() + 1;
        ctx.note(Note::SequencedByHomeNode { index, entry_id: dot, id, op: op.clone(), region: self.region() });
        let entry = Arc::new(Entry { entry_id: dot, op_id: id, op, timestamp, effect });
        self.append(&entry, ctx);
        self.volatile.ops_awaiting_commit.push((id, requester));
        self.push(&entry, ctx);
        if self.config.broken_rules.ack_before_majority {
            self.commit_and_answer(dot.seq, 1, ctx);
        }
        self.commit_replicated(ctx);
    }

    /// Answers a retry of an ordered operation, once that is committed.
    fn answer_ordered(&mut self, requester: ProcessId, id: OpId, index: u64, ctx: &mut Ctx<'_>) {
        if index <= self.persistent.commit_index {
            ctx.note(Note::RetryDeduplicated { id });
            self.answer_committed(requester, id, index, ctx);
        } else if !self.volatile.ops_awaiting_commit.contains(&(id, requester)) {
            self.volatile.ops_awaiting_commit.push((id, requester));
        }
    }

    /// Sends the outcome of a committed operation to its requester.
    fn answer_committed(&mut self, requester: ProcessId, id: OpId, seq: u64, ctx: &mut Ctx<'_>) {
        let Some(entry) = self.persistent.log.get_by_id(EntryId { stream_id: self.total_order_stream_id(), seq })
        else {
            return;
        };
        let outcome = entry.client_outcome();
        self.answer(requester, id, outcome, self.vector_with_ordered(seq), ctx);
    }

    /// Records that a peer has stored the home's stream up to an index.
    pub(super) fn on_stored(&mut self, from: ProcessId, through: u64, ctx: &mut Ctx<'_>) {
        let order = usize::from(self.total_order_stream_id());
        let Some(heard) = self.volatile.last_heartbeats.get_mut(&from) else { return };
        if heard.version_vector.len() <= order {
            heard.version_vector.resize(order + 1, 0);
        }
        heard.version_vector[order] = heard.version_vector[order].max(through);
        self.commit_replicated(ctx);
    }

    /// Commits the entries that a majority has stored.
    pub(super) fn commit_replicated(&mut self, ctx: &mut Ctx<'_>) {
        if !self.is_home() {
            return;
        }
        let order = usize::from(self.total_order_stream_id());
        let mine = self.ordered_len();
        let heard = self.volatile.last_heartbeats.values();
        let mut ends: Vec<u64> = heard.map(|heard| heard.version_vector.get(order).copied().unwrap_or(0)).collect();
        ends.push(mine);
        ends.sort_unstable();
        // The nodes from this position to the end form a majority.
        let held = ends[ends.len() - usize::from(self.majority_size())].min(mine);
        let copies = ends.iter().filter(|end| **end >= held).count();
        self.commit_and_answer(held, u8::try_from(copies).unwrap_or(u8::MAX), ctx);
    }

    fn commit_and_answer(&mut self, through: u64, copies: u8, ctx: &mut Ctx<'_>) {
        let first = self.persistent.commit_index + 1;
        if through < first {
            return;
        }
        ctx.note(Note::CommittedByMajority { first_index: first, last_index: through, copies, node_count: self.nodes });
        self.commit_through(through, ctx);
        let is_committed = |(id, _): &(OpId, ProcessId)| {
            let (seq, index) = self.volatile.last_ordered_op_by_client.get(&id.client).copied().unwrap_or((0, 0));
            seq > id.seq || index <= through
        };
        let (ready, rest): (Vec<_>, Vec<_>) = self.volatile.ops_awaiting_commit.iter().copied().partition(is_committed);
        self.volatile.ops_awaiting_commit = rest;
        for (id, requester) in ready {
            // A client that has moved on no longer waits for this operation.
            let latest = self.volatile.last_ordered_op_by_client.get(&id.client);
            if let Some(&(_, index)) = latest.filter(|(seq, _)| *seq == id.seq) {
                self.answer_committed(requester, id, index, ctx);
            }
        }
        self.resume_waiting(ctx);
    }
}
