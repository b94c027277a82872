//! Local execution: an operation is complete once it is on the node's own disk, and is replicated later.

use std::sync::Arc;

use model::op::{Op, Outcome};
use sim::OpId;

use super::Server;
use super::reach::amount;
use crate::Ctx;
use crate::entry::{Effect, Entry, EntryId, Vector};
use crate::key::DataType;
use crate::note::{Note, RefusalReason};
use crate::store::Store;

impl Server {
    /// Executes a client's operation locally.
    pub(super) fn serve(&mut self, id: OpId, op: Op, ctx: &mut Ctx<'_>) {
        match self.volatile.last_local_op_by_client.get(&id.client).copied() {
            // The client has moved on.
            Some((seq, _)) if seq > id.seq => return,
            Some((seq, dot)) if seq == id.seq => {
                ctx.note(Note::RetryDeduplicated { id });
                return self.reply(id, Outcome::Written, self.vector_with(dot), ctx);
            }
            _ => {}
        }
        let Some(effect) = effect(&op, &self.volatile.store) else {
            return self.refuse(id.client, id, &op, RefusalReason::UnsupportedOpForKey, ctx);
        };
        if let Effect::PreconditionFailed { actual_value: found } = effect {
            ctx.note(Note::PreconditionFailed { id, op, actual_value: found.clone() });
            return self.reply(id, Outcome::ConditionFailed(found), Vector::new(), ctx);
        }
        let dot = EntryId { stream_id: self.id.0, seq: self.persistent.log.stream_len(self.id.0) + 1 };
        let timestamp = self.volatile.store.next_timestamp(ctx.wall_clock_us());
        let index = self.persistent.log.len() + 1;
        ctx.note(Note::ServedLocally { index, entry_id: dot, id, op: op.clone(), region: self.region() });
        let entry = Arc::new(Entry { entry_id: dot, op_id: id, op, timestamp, effect });
        self.append(&entry, ctx);
        self.push(&entry, ctx);
        self.reply(id, Outcome::Written, self.vector_with(dot), ctx);
        self.resume_waiting(ctx);
    }

    /// Returns the smallest version vector that includes an entry.
    pub(super) fn vector_with(&self, dot: EntryId) -> Vector {
        let mut seen = vec![0; usize::from(self.nodes) + 1];
        seen[usize::from(dot.stream_id)] = dot.seq;
        seen
    }
}

/// Computes an operation's effect on a store. Returns `None` if the key's data type does not support it.
pub(crate) fn effect(op: &Op, store: &Store) -> Option<Effect> {
    let key = op.key()?;
    let nothing = |found: Option<String>| Some(Effect::PreconditionFailed { actual_value: found });
    let write = |value: Option<String>| {
        let (replaces, lost) = store.superseded_write_ids(key);
        Some(Effect::SetRegister { value, superseded: replaces, superseded_losers: lost })
    };
    match (DataType::of(key), op) {
        (DataType::Stock | DataType::Counter, Op::Append { .. } | Op::Take { .. }) => {
            let amount = amount(op)?;
            let bounded = DataType::of(key) == DataType::Stock || matches!(op, Op::Take { .. });
            if bounded && amount < 0 && store.counter_value(key).saturating_add(amount) < 0 {
                return nothing(store.value_of(key));
            }
            Some(Effect::AddToCounter(amount))
        }
        (DataType::Register, Op::Put { value, .. }) => write(Some(value.clone())),
        (DataType::Register, Op::Delete { .. }) => write(None),
        (DataType::Register, Op::Append { value, .. }) => {
            let mut whole = store.value_of(key).unwrap_or_default();
            whole.push_str(value);
            write((whole.len() <= VALUE_MAX).then_some(whole))
        }
        (DataType::Register, Op::Cas { expected, value, .. }) => {
            let found = store.value_of(key);
            if found == *expected { write(Some(value.clone())) } else { nothing(found) }
        }
        _ => None,
    }
}

/// The maximum length of a register's value, in bytes. An append that exceeds it clears the register.
const VALUE_MAX: usize = 256;
