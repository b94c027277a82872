//! The record that a process keeps of its latest step, so that the monitor can check it.

use sim::ProcessId;

use crate::causal_history::CausalHistory;
use crate::store::WriteResolution;
use crate::{Ctx, Stamp};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct StepRecord {
    /// Identifies the step: the process's own entry in its causal history.
    pub step_id: u64,
    /// The sender and stamp of the message received, if any.
    pub received_stamp: Option<(ProcessId, Stamp)>,
    /// The stamps of the step's events, in order.
    pub event_stamps: Vec<Stamp>,
    /// The machine's wall-clock time, in µs.
    pub wall_clock_us: i64,
    /// The resolution of each write that arrived.
    pub write_resolutions: Vec<WriteResolution>,
}

impl StepRecord {
    /// Advances `past` by one step of `who`, and starts the record of that step.
    pub fn begin_step(who: ProcessId, past: &mut CausalHistory, ctx: &Ctx<'_>) -> Self {
        past.record_step(who, ctx.clock());
        Self { step_id: past.latest_step_of(who), wall_clock_us: ctx.wall_clock_us(), ..Self::default() }
    }
}
