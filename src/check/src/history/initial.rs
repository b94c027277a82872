//! The state of a register, lock or queue before the first event.
//!
//! That state is represented as operations that have already completed, so the search needs no special case.

use super::op::{Call, Datum, Response, SearchItem};

/// An invocation and a response.
const EVENTS_PER_OP: u32 = 2;

/// A synthetic operation that sets up part of a key's initial state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InitialOp {
    /// An index into the history's processes. It only matters for a lock, where it is the holder.
    pub process: u32,
    /// A write, an acquire or an enqueue.
    pub call: Call,
}

impl InitialOp {
    /// Returns this operation as a completed item. `index` counts the key's initial operations from 0, and determines
    /// the item's positions, so that those operations run one after another.
    pub(crate) fn to_item(self, index: u32) -> SearchItem {
        let invoked = EVENTS_PER_OP * index;
        SearchItem {
            op_index: SearchItem::SYNTHETIC,
            process: self.process,
            call: self.call,
            response: Some(Response::Done),
            invoked,
            deadline: invoked + 1,
        }
    }
}

/// The input for checking one key, apart from its operations.
#[derive(Clone, Copy, Debug)]
pub struct KeyContext<'h> {
    /// The history's value table.
    pub values: &'h [Datum],
    /// The operations that build the key's initial state, in order.
    pub initial_ops: &'h [InitialOp],
}

/// Makes the context of a key that starts empty.
impl<'h> From<&'h [Datum]> for KeyContext<'h> {
    fn from(values: &'h [Datum]) -> Self {
        Self { values, initial_ops: &[] }
    }
}

impl KeyContext<'_> {
    /// Returns the initial items followed by `items`, whose positions are shifted to come after them.
    pub(crate) fn prepend_initial(&self, items: Vec<SearchItem>) -> Vec<SearchItem> {
        if self.initial_ops.is_empty() {
            return items;
        }
        let offset = u32::try_from(EVENTS_PER_OP as usize * self.initial_ops.len()).unwrap_or(u32::MAX);
        let shift = |item: SearchItem| SearchItem {
            invoked: item.invoked.saturating_add(offset),
            deadline: item.deadline.saturating_add(offset),
            ..item
        };
        self.initial_items().chain(items.into_iter().map(shift)).collect()
    }

    pub(crate) fn initial_items(&self) -> impl Iterator<Item = SearchItem> {
        self.initial_ops.iter().zip(0..).map(|(op, index)| op.to_item(index))
    }
}
