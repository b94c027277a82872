//! Multiplexes per-request deadlines onto the kernel's few timers. Each timer is set for its earliest deadline.

use sim::{Span, Time};

use super::Io;
use crate::Timer;

/// Each deadline's time, timer and key, earliest first.
pub(crate) type Deadlines = Vec<(Time, Timer, u32)>;

impl Io<'_, '_> {
    /// Sets a deadline that isn't set yet.
    pub(crate) fn set_deadline(&mut self, timer: Timer, key: u32, after: Span) {
        let due = self.ctx.clock() + after;
        let index = self.deadlines.partition_point(|(other, ..)| *other <= due);
        self.deadlines.insert(index, (due, timer, key));
        if self.first(timer) == Some(index) {
            self.ctx.set_timer(timer, after);
        }
    }

    pub(crate) fn cancel_deadline(&mut self, timer: Timer, key: u32) {
        let Some(index) = self.deadlines.iter().position(|(_, kind, of)| (*kind, *of) == (timer, key)) else { return };
        let was_first = self.first(timer) == Some(index);
        self.deadlines.remove(index);
        match self.first(timer) {
            Some(next) if was_first => {
                let now = self.ctx.clock();
                self.ctx.set_timer(timer, self.deadlines[next].0.max(now).since(now));
            }
            Some(_) => {}
            None => self.ctx.cancel_timer(timer),
        }
    }

    /// Removes the earliest deadline of a timer that has fired, and returns its key.
    pub(crate) fn pop_deadline(&mut self, timer: Timer) -> Option<u32> {
        let (.., key) = self.deadlines[self.first(timer)?];
        self.cancel_deadline(timer, key);
        Some(key)
    }

    fn first(&self, timer: Timer) -> Option<usize> {
        self.deadlines.iter().position(|(_, kind, _)| *kind == timer)
    }
}
