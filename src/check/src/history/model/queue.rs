//! The model of a FIFO queue.

use super::{ENTRY_OVERHEAD_BYTES, Model, State};
use crate::history::hash::FastMap;
use crate::history::op::{Call, Response, SearchItem, Value};

#[derive(Clone, Debug)]
pub struct Queue {
    /// The elements in each state, front first.
    contents: Vec<Box<[u32]>>,
    state_ids: FastMap<Box<[u32]>, u32>,
    /// The `(invoked, deadline)` of the dequeue of each value that is enqueued exactly once.
    dequeue_intervals: FastMap<u32, (u32, u32)>,
    bytes: usize,
}

impl Queue {
    /// Creates an empty queue for checking `items`.
    pub fn new(items: &[SearchItem]) -> Self {
        let mut queue = Self {
            contents: Vec::new(),
            state_ids: FastMap::default(),
            dequeue_intervals: FastMap::default(),
            bytes: 0,
        };
        queue.intern(Box::default());
        let mut enqueue_counts: FastMap<u32, u32> = FastMap::default();
        for item in items {
            if let Call::Enqueue(value) = item.call {
                *enqueue_counts.entry(value.0).or_default() += 1;
            }
        }
        for item in items {
            if let (Call::Dequeue, Some(Response::Found(value))) = (item.call, item.response)
                && enqueue_counts.get(&value.0) == Some(&1)
            {
                queue.dequeue_intervals.insert(value.0, (item.invoked, item.deadline));
            }
        }
        queue
    }

    fn intern(&mut self, elements: Box<[u32]>) -> State {
        if let Some(&id) = self.state_ids.get(&elements) {
            return State(id);
        }
        let id = u32::try_from(self.contents.len()).unwrap_or(u32::MAX);
        // Both tables hold a copy.
        self.bytes += 2 * (size_of_val(&*elements) + ENTRY_OVERHEAD_BYTES);
        self.state_ids.insert(elements.clone(), id);
        self.contents.push(elements);
        State(id)
    }

    /// Whether `value` is dequeued strictly before one of `elements`, so that it can't be enqueued behind them. Values
    /// that are enqueued more than once are ignored.
    fn would_overtake(&self, elements: &[u32], value: u32) -> bool {
        let Some(&(_, deadline)) = self.dequeue_intervals.get(&value) else { return false };
        elements.iter().any(|front| self.dequeue_intervals.get(front).is_some_and(|&(invoked, _)| deadline < invoked))
    }
}

impl Model for Queue {
    fn initial(&self) -> State {
        State(0)
    }

    fn apply(&mut self, state: State, item: &SearchItem) -> Option<State> {
        let elements = &self.contents[state.0 as usize];
        match (item.call, item.response) {
            (Call::Enqueue(value), _) => {
                if self.would_overtake(elements, value.0) {
                    return None;
                }
                let longer = elements.iter().copied().chain([value.0]).collect();
                Some(self.intern(longer))
            }
            (Call::Dequeue, Some(Response::Found(Value::NIL))) => elements.is_empty().then_some(state),
            (Call::Dequeue, response) => {
                let Some((&first, rest)) = elements.split_first() else {
                    return response.is_none().then_some(state);
                };
                if response.is_some_and(|response| response != Response::Found(Value(first))) {
                    return None;
                }
                let rest = rest.into();
                Some(self.intern(rest))
            }
            _ => None,
        }
    }

    fn is_blind_write(&self, _item: &SearchItem) -> bool {
        false
    }

    fn memory_bytes(&self) -> usize {
        self.bytes
    }
}
