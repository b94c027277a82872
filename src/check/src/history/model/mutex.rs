//! The model of a lock that only its holder can release.

use super::{Model, State};
use crate::history::op::{Call, SearchItem};

/// The state is the holder's process index plus one, or 0 if the lock is free.
#[derive(Clone, Copy, Debug, Default)]
pub struct Mutex;

const UNLOCKED: State = State(0);

impl Model for Mutex {
    fn initial(&self) -> State {
        UNLOCKED
    }

    fn apply(&mut self, state: State, item: &SearchItem) -> Option<State> {
        let held_by_caller = State(item.process.saturating_add(1));
        let (required, next) = match item.call {
            Call::Acquire => (UNLOCKED, held_by_caller),
            Call::Release => (held_by_caller, UNLOCKED),
            _ => return None,
        };
        if state == required {
            return Some(next);
        }
        // A pending operation may have had no effect.
        (!item.has_response()).then_some(state)
    }

    fn is_blind_write(&self, _item: &SearchItem) -> bool {
        false
    }
}
