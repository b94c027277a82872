//! The messages that have been sent and haven't arrived yet.

use std::collections::VecDeque;

use crate::id::{EventId, MsgId, ProcessId};
use crate::time::Time;

/// A message with its addresses and timing.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct InFlight<M> {
    pub id: MsgId,
    pub from: ProcessId,
    pub to: ProcessId,
    pub sent_at: Time,
    /// The arrival time, unless a fault intervenes.
    pub due: Time,
    /// The message's `Sent` event.
    pub sent: EventId,
    pub message: M,
}

/// The ring may have about this many slots per live message before its oldest messages become stragglers.
const SLOTS_PER_MESSAGE: usize = 8;
/// Additional slots, so that a nearly empty ring makes no stragglers.
const SPARE_SLOTS: usize = 64;

/// All messages in flight, in sending order.
///
/// Message ids are consecutive, so they index a ring buffer. A removed message leaves an empty slot until that slot
/// reaches the front. One very slow message would make the ring grow without bound, so it is moved to `stragglers`.
#[derive(Clone, Debug)]
pub(crate) struct InFlightMessages<M> {
    /// Sorted by id, and all older than the messages in the ring.
    stragglers: Vec<InFlight<M>>,
    ring: VecDeque<Option<InFlight<M>>>,
    /// The message id of the ring's front slot.
    first_id: u32,
    count: u32,
}

impl<M> Default for InFlightMessages<M> {
    fn default() -> Self {
        Self { stragglers: Vec::new(), ring: VecDeque::new(), first_id: 0, count: 0 }
    }
}

impl<M> InFlightMessages<M> {
    pub(crate) fn count(&self) -> u32 {
        self.count
    }

    /// Adds the slot for the next id. Pass `None` for a message that was dropped as it was sent.
    #[inline]
    pub(crate) fn push(&mut self, id: MsgId, flight: Option<InFlight<M>>) {
        debug_assert_eq!(id.0 as usize, self.first_id as usize + self.ring.len(), "message ids are consecutive");
        self.trim();
        self.count += u32::from(flight.is_some());
        self.ring.push_back(flight);
    }

    pub(crate) fn get(&self, id: MsgId) -> Option<&InFlight<M>> {
        match self.ring_index(id) {
            Some(index) => self.ring.get(index)?.as_ref(),
            None => self.stragglers.get(self.straggler_index(id)?),
        }
    }

    pub(crate) fn reschedule(&mut self, id: MsgId, due: Time) {
        let flight = match self.ring_index(id) {
            Some(index) => self.ring.get_mut(index).and_then(Option::as_mut),
            None => self.straggler_index(id).and_then(|index| self.stragglers.get_mut(index)),
        };
        if let Some(flight) = flight {
            flight.due = due;
        }
    }

    /// Removes and returns a message, if it is still in flight.
    #[inline]
    pub(crate) fn take(&mut self, id: MsgId) -> Option<InFlight<M>> {
        let Some(index) = self.ring_index(id) else { return self.take_straggler(id) };
        let slot = self.ring.get_mut(index)?;
        self.count -= u32::from(slot.is_some());
        slot.take()
    }

    #[cold]
    fn take_straggler(&mut self, id: MsgId) -> Option<InFlight<M>> {
        let index = self.straggler_index(id)?;
        self.count -= 1;
        Some(self.stragglers.remove(index))
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &InFlight<M>> {
        self.stragglers.iter().chain(self.ring.iter().flatten())
    }

    /// Returns the size of a clone, not counting the messages' heap allocations.
    pub(crate) fn bytes(&self) -> usize {
        (self.ring.len() + self.stragglers.len()) * size_of::<Option<InFlight<M>>>()
    }

    fn ring_index(&self, id: MsgId) -> Option<usize> {
        id.0.checked_sub(self.first_id).map(|index| index as usize)
    }

    fn straggler_index(&self, id: MsgId) -> Option<usize> {
        self.stragglers.binary_search_by_key(&id, |flight| flight.id).ok()
    }

    /// Removes the empty slots at the front, and shortens a ring that has become too sparse.
    fn trim(&mut self) {
        while self.ring.front().is_some_and(Option::is_none) {
            // `forget` saves the copy that dropping would make. The slot is empty, so nothing leaks.
            core::mem::forget(self.ring.pop_front());
            self.first_id += 1;
        }
        if self.ring.len() > SLOTS_PER_MESSAGE * self.count as usize + SPARE_SLOTS {
            self.move_front_to_stragglers();
        }
    }

    #[cold]
    fn move_front_to_stragglers(&mut self) {
        self.stragglers.extend(self.ring.pop_front().flatten());
        self.first_id += 1;
        self.trim();
    }
}
