//! The events that remain to be linearized, as a doubly linked list (Lowe 2017, section 5). Removing an operation and
//! restoring it both take constant time.

use crate::history::op::SearchItem;

/// The null link.
const NONE: u32 = u32::MAX;

/// Invocations and responses in history order.
#[derive(Clone, Debug)]
pub(crate) struct EventList {
    next: Vec<u32>,
    previous: Vec<u32>,
    head: u32,
    remaining_count: u32,
}

impl EventList {
    /// Every item must have a response.
    pub(crate) fn new(items: &[SearchItem]) -> Self {
        let event_count = items.len() * 2;
        let mut order: Vec<(u32, u32)> = Vec::with_capacity(event_count);
        for (item, index) in items.iter().zip(0..) {
            order.push((item.invoked, invocation_of(index)));
            order.push((item.deadline, response_of(index)));
        }
        order.sort_unstable();
        let mut list =
            Self { next: vec![NONE; event_count], previous: vec![NONE; event_count], head: NONE, remaining_count: 0 };
        list.remaining_count = u32::try_from(items.len()).unwrap_or(u32::MAX);
        for pair in order.windows(2) {
            let (_, earlier) = pair[0];
            let (_, later) = pair[1];
            list.next[earlier as usize] = later;
            list.previous[later as usize] = earlier;
        }
        list.head = order.first().map_or(NONE, |&(_, event)| event);
        list
    }

    pub(crate) fn remaining_count(&self) -> u32 {
        self.remaining_count
    }

    /// The remaining item that was invoked first.
    pub(crate) fn head(&self) -> Option<u32> {
        (self.head != NONE).then_some(item_of(self.head))
    }

    /// Fills `candidates` with the items that can be linearized next: those invoked before the first remaining
    /// response, in invocation order. Returns the item of that response.
    pub(crate) fn collect_candidates(&self, candidates: &mut Vec<u32>) -> Option<u32> {
        candidates.clear();
        let mut event = self.head;
        while event != NONE {
            if is_response(event) {
                return Some(item_of(event));
            }
            candidates.push(item_of(event));
            event = self.next[event as usize];
        }
        None
    }

    pub(crate) fn remove(&mut self, item: u32) {
        self.unlink(invocation_of(item));
        self.unlink(response_of(item));
        self.remaining_count -= 1;
    }

    /// Undoes [`Self::remove`]. Items must be restored in the reverse order of their removal.
    pub(crate) fn restore(&mut self, item: u32) {
        self.relink(response_of(item));
        self.relink(invocation_of(item));
        self.remaining_count += 1;
    }

    fn unlink(&mut self, event: u32) {
        let (previous, next) = (self.previous[event as usize], self.next[event as usize]);
        if previous == NONE {
            self.head = next;
        } else {
            self.next[previous as usize] = next;
        }
        if next != NONE {
            self.previous[next as usize] = previous;
        }
    }

    fn relink(&mut self, event: u32) {
        let (previous, next) = (self.previous[event as usize], self.next[event as usize]);
        if previous == NONE {
            self.head = event;
        } else {
            self.next[previous as usize] = event;
        }
        if next != NONE {
            self.previous[next as usize] = event;
        }
    }
}

// Each item has two consecutive event ids: an even one for its invocation, and an odd one for its response.

const fn invocation_of(item: u32) -> u32 {
    2 * item
}

const fn response_of(item: u32) -> u32 {
    2 * item + 1
}

const fn item_of(event: u32) -> u32 {
    event / 2
}

const fn is_response(event: u32) -> bool {
    event % 2 == 1
}
