//! The current scenario, from which share links are made.

use core::cell::RefCell;

use model::Op;
use model::scenario::Scheduled;
use pictures::facts::ReadOnly;
use registry::{Run, Scenario};
use sim::{Action, Initiator, Time};

/// The run's scenario, including all actions so far. It is kept outside the run, which is unusable after a panic.
pub struct CurrentScenario(RefCell<Scenario>);

impl CurrentScenario {
    /// Copies a new run's scenario.
    pub(crate) fn new(run: &Run) -> Self {
        Self(RefCell::new(run.scenario()))
    }

    pub(super) fn read_only(&self) -> ReadOnly<'_, Scenario> {
        (&self.0).into()
    }

    /// Calls `look` with the scenario.
    pub fn with<R>(&self, look: impl FnOnce(&Scenario) -> R) -> R {
        look(&self.0.borrow())
    }

    /// Like `with`, but returns `None` if a panic left the scenario borrowed.
    pub fn try_with<R>(&self, look: impl FnOnce(&Scenario) -> R) -> Option<R> {
        self.0.try_borrow().ok().map(|scenario| look(&scenario))
    }

    /// Returns a clone of the scenario.
    pub fn scenario(&self) -> Scenario {
        self.0.borrow().clone()
    }

    /// Copies the run's current scenario.
    pub(crate) fn update_from(&self, run: &Run) {
        *self.0.borrow_mut() = run.scenario();
    }

    /// Records an action before it is applied, in case it makes the run panic.
    pub(crate) fn record_pending_action(&self, at: Time, action: Action<Op>) {
        let mut kept = self.0.borrow_mut();
        kept.script.retain(|act| act.at <= at);
        kept.script.push(Scheduled { at, by: Initiator::Reader, action });
    }
}
