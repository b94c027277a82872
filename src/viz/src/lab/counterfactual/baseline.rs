//! The run without a change.

use std::rc::Rc;

use registry::Run;
use sim::{Span, Time};

use super::change::Change;

/// The stretch that is simulated between two looks at the clock.
const SLICE: Span = Span::from_millis(50);
/// A baseline that lags by no more than this catches up at once.
const LAG_MAX: Span = Span::from_secs(1);

pub(super) struct Baseline {
    change: Rc<Change>,
    pub(super) run: Run,
    /// Whether something couldn't be drawn because it was behind.
    pub(super) is_awaited: bool,
    /// Whether the run has hit a limit, or used up its half of the memory.
    has_halted: bool,
}

impl Baseline {
    /// Returns `None` if the scenario is invalid without the change, as when an action names a server that it added.
    pub(super) fn start(change: &Rc<Change>) -> Option<Self> {
        let run = change.baseline.start().ok()?;
        Some(Self { change: Rc::clone(change), run, is_awaited: false, has_halted: false })
    }

    /// Takes on a change if this is its baseline too, as it is for each value of a slider. Returns whether it is.
    pub(super) fn adopt(&mut self, change: &Rc<Change>) -> bool {
        let is_same = Rc::ptr_eq(&self.change, change) || self.change.baseline == change.baseline;
        if is_same {
            self.change = Rc::clone(change);
        }
        is_same
    }

    pub(super) fn is_far_behind(&self, now: Time) -> bool {
        self.run.simulated_until() + LAG_MAX < now && self.can_go_on()
    }

    /// Whether it has stopped for good before a moment, so that there is nothing to compare with.
    pub(super) fn stops_before(&self, now: Time) -> bool {
        self.has_halted && self.run.simulated_until() < now
    }

    /// Whether there is anything left to simulate.
    fn can_go_on(&self) -> bool {
        self.run.simulated_until() < self.run.end_time() && !self.has_halted
    }

    /// Simulates in slices, and returns whether it got there before the time ran out.
    pub(super) fn simulate_until(&mut self, to: Time, is_out_of_time: impl Fn() -> bool) -> bool {
        while self.run.simulated_until() < to && self.can_go_on() {
            if is_out_of_time() {
                return false;
            }
            let before = self.run.simulated_until();
            self.run.seek((before + SLICE).min(to));
            self.has_halted = self.run.simulated_until() == before || self.run.is_large();
        }
        true
    }
}
