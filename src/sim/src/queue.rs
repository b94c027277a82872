//! The priority queue of future work.
//!
//! Entries are never cancelled. One becomes stale when its message is dropped or its timer is reset, and the event loop
//! skips it.

use core::cmp::Ordering;
use std::collections::BinaryHeap;

use crate::id::{MsgId, ProcessId};
use crate::time::Time;

/// A task's position in the queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct QueueKey {
    pub(crate) due: Time,
    /// Breaks ties in scheduling order. The first task has 1.
    pub(crate) seq: u64,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Task {
    Arrival(MsgId),
    /// The process's timer with this index in its table expires.
    Timer(ProcessId, u8),
    /// A slow or just resumed process handles the next input in its inbox.
    Inbox(ProcessId),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Queue {
    heap: BinaryHeap<Entry>,
    last_seq: u64,
}

#[derive(Clone, Copy, Debug)]
struct Entry {
    key: QueueKey,
    task: Task,
}

impl Queue {
    /// Returns a new key that sorts after all existing keys for that time.
    pub(crate) fn next_key(&mut self, due: Time) -> QueueKey {
        self.last_seq += 1;
        QueueKey { due, seq: self.last_seq }
    }

    #[inline]
    pub(crate) fn push(&mut self, key: QueueKey, task: Task) {
        self.heap.push(Entry { key, task });
    }

    /// Returns the size of a clone.
    pub(crate) fn bytes(&self) -> usize {
        self.heap.len() * size_of::<Entry>()
    }

    pub(crate) fn peek(&self) -> Option<(QueueKey, Task)> {
        self.heap.peek().map(|entry| (entry.key, entry.task))
    }

    #[inline]
    pub(crate) fn pop(&mut self) {
        self.heap.pop();
    }
}

/// Reverses the order of keys, because [`BinaryHeap`] is a max-heap.
impl Ord for Entry {
    fn cmp(&self, other: &Self) -> Ordering {
        // Comparing a single integer avoids a branch that would be mispredicted half of the time.
        let pack = |key: QueueKey| (u128::from(key.due.0) << u64::BITS) | u128::from(key.seq);
        pack(other.key).cmp(&pack(self.key))
    }
}

impl PartialOrd for Entry {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Entry {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key
    }
}

impl Eq for Entry {}
