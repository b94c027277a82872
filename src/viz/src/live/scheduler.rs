//! Spreads rendering over frames. During playback something happens in nearly every frame, and redrawing every part
//! would exceed the frame budget. So only the stage is drawn at once, with the figures that repeat it. The other parts
//! are queued, and each frame draws the longest-waiting one whose pause is over. A frame in which the stage was
//! unusually slow leaves that to the next.
//!
//! The reader's input redraws every part at once.

use core::cell::{Cell, RefCell};
use std::rc::Rc;

use reactive_graph::prelude::*;
use reactive_graph::signal::ArcTrigger;

use crate::dom::page::now_ms;
use crate::lab::state::LabState;

/// A part's pause between redraws, as a multiple of its last render time.
const PAUSE_FACTOR: f64 = 200.0;
/// The longest pause, in ms.
const RESTS_MAX_MS: f64 = 1_000.0;
/// A frame is busy if it takes more than this multiple of the typical time.
const BUSY_FRAME_FACTOR: f64 = 1.25;
/// The number of frames in the moving average of frame times.
const MOVING_AVERAGE_FRAMES: f64 = 16.0;

/// The parts of a lab that are waiting to be drawn.
#[derive(Default)]
struct RenderQueue {
    /// Oldest first.
    waiting_tasks: RefCell<Vec<Rc<RenderTask>>>,
    frame_times: FrameTimes,
}

/// A part's entry in the queue.
#[derive(Default)]
pub struct RenderTask {
    /// Notified when it is this part's turn.
    trigger: ArcTrigger,
    is_queued: Cell<bool>,
    /// The earliest time for its next redraw, in real ms.
    next_allowed_ms: Cell<f64>,
    /// The shortest pause between two turns, in ms.
    min_pause_ms: f64,
}

impl RenderTask {
    /// Lets the part be drawn in the next free frame.
    pub(crate) fn end_pause(&self) {
        self.next_allowed_ms.set(0.0);
    }

    /// Creates a task whose work happens after its turn, where it can't be timed.
    pub fn with_min_pause(min_pause_ms: f64) -> Self {
        Self { min_pause_ms, ..Self::default() }
    }
}

/// Queues a part during playback, and returns whether it must wait. While it waits, its effect tracks only its turn and
/// the reader's input.
pub fn defer_if_playing(state: &LabState, turn: &Rc<RenderTask>) -> bool {
    if !state.playback.is_playback_update.get() {
        return false;
    }
    turn.trigger.track();
    state.track_reader_input();
    if !turn.is_queued.replace(true) {
        state.extensions.get_or_default::<RenderQueue>().waiting_tasks.borrow_mut().push(Rc::clone(turn));
    }
    true
}

/// The time that frames take before they draw a queued part.
#[derive(Default)]
struct FrameTimes {
    /// The moving average in real ms; `None` before the first frame.
    typical_ms: Cell<Option<f64>>,
    /// Whether the last frame skipped the queue.
    was_deferred: Cell<bool>,
}

impl FrameTimes {
    /// Whether a frame that has taken `took` ms should skip the queue. Never true twice in a row.
    fn record_and_check_busy(&self, took: f64) -> bool {
        let usual = self.typical_ms.get().unwrap_or(took);
        self.typical_ms.set(Some(usual + (took - usual) / MOVING_AVERAGE_FRAMES));
        self.was_deferred.set(!self.was_deferred.get() && took > usual * BUSY_FRAME_FACTOR);
        self.was_deferred.get()
    }
}

/// Draws one queued part, unless the frame that began at `since` is already busy. Returns whether any are still queued.
pub(crate) fn run_next_render_task(state: &LabState, since: f64) -> bool {
    let (begun, queue) = (now_ms(), state.extensions.get_or_default::<RenderQueue>());
    let next = if queue.frame_times.record_and_check_busy(begun - since) {
        None
    } else {
        let mut turns = queue.waiting_tasks.borrow_mut();
        turns.iter().position(|turn| turn.next_allowed_ms.get() <= begun).map(|place| turns.remove(place))
    };
    if let Some(turn) = next {
        turn.is_queued.set(false);
        turn.trigger.notify();
        let ended = now_ms();
        turn.next_allowed_ms.set(ended + ((ended - begun) * PAUSE_FACTOR).clamp(turn.min_pause_ms, RESTS_MAX_MS));
    }
    !queue.waiting_tasks.borrow().is_empty()
}
