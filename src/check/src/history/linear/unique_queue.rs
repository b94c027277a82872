//! Checks a queue of unique values without searching, following Henzinger, Sezgin & Vafeiadis, *Aspect-oriented
//! linearizability proofs* (CONCUR 2013, theorem 1).
//!
//! Such a history is linearizable if and only if it has none of these violations:
//!
//! - VFresh: a value is dequeued without having been enqueued.
//! - VRepet: a value is dequeued twice.
//! - VOrd: a value is dequeued while one that was enqueued strictly earlier is still in the queue.
//! - VWit: a dequeue finds the queue empty, although it must have held some value throughout.

use crate::history::hash::FastMap;
use crate::history::op::{Call, Response, SearchItem, Value};

/// Returns whether the items are linearizable, or `None` if a value repeats or a dequeue is pending.
///
/// The items must be pruned, so that every remaining pending enqueue is known to have taken effect.
pub(crate) fn check(items: &[SearchItem]) -> Option<bool> {
    let mut elements: Vec<Element> = Vec::new();
    let mut index_by_value = FastMap::default();
    for item in items {
        match (item.call, item.response) {
            (Call::Enqueue(value), _) => {
                if index_by_value.insert(value.0, elements.len()).is_some() {
                    return None;
                }
                elements.push(Element { enqueue: item.into(), dequeue: None });
            }
            (Call::Dequeue, Some(_)) => {}
            _ => return None,
        }
    }
    let mut empty_dequeues = Vec::new();
    for item in items {
        match item.response {
            Some(Response::Found(Value::NIL)) => empty_dequeues.push(Interval::from(item)),
            Some(Response::Found(value)) => {
                let Some(&index) = index_by_value.get(&value.0) else { return Some(false) };
                let element = &mut elements[index];
                if element.dequeue.is_some() || item.deadline < element.enqueue.invoked {
                    return Some(false);
                }
                element.dequeue = Some(item.into());
            }
            _ => {}
        }
    }
    elements.sort_unstable_by_key(|element| element.enqueue.deadline);
    Some(is_fifo(&elements) && empty_dequeues.iter().all(|&dequeue| may_be_empty_during(&elements, dequeue)))
}

/// The two operations on one value.
#[derive(Clone, Copy, Debug)]
struct Element {
    enqueue: Interval,
    dequeue: Option<Interval>,
}

impl Element {
    fn earliest_removal(&self) -> u32 {
        self.dequeue.map_or(u32::MAX, |dequeue| dequeue.invoked)
    }
}

#[derive(Clone, Copy, Debug)]
struct Interval {
    invoked: u32,
    deadline: u32,
}

impl From<&SearchItem> for Interval {
    fn from(item: &SearchItem) -> Self {
        Self { invoked: item.invoked, deadline: item.deadline }
    }
}

/// Rules out VOrd. `elements` must be sorted by their enqueue deadlines.
fn is_fifo(elements: &[Element]) -> bool {
    let mut by_invocation = elements.to_vec();
    by_invocation.sort_unstable_by_key(|element| element.enqueue.invoked);
    let mut by_deadline = elements.iter().peekable();
    // The earliest position by which everything ahead of the current element can have been removed.
    let mut reaches_front = 0;
    by_invocation.iter().all(|element| {
        while let Some(earlier) = by_deadline.next_if(|earlier| earlier.enqueue.deadline < element.enqueue.invoked) {
            reaches_front = reaches_front.max(earlier.earliest_removal());
        }
        element.dequeue.is_none_or(|dequeue| dequeue.deadline > reaches_front)
    })
}

/// Rules out VWit for one dequeue. `elements` must be sorted by their enqueue deadlines.
fn may_be_empty_during(elements: &[Element], dequeue: Interval) -> bool {
    let mut occupied_until = dequeue.invoked;
    for element in elements.iter().take_while(|element| element.enqueue.deadline <= dequeue.deadline) {
        // An element that may arrive after the first gap can't close it.
        if element.enqueue.deadline <= occupied_until {
            occupied_until = occupied_until.max(element.earliest_removal());
        }
    }
    occupied_until <= dequeue.deadline
}
