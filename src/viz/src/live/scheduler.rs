//! Spaces out the drawing of a playing lab's parts. Only the stage is drawn at each event, with the figures that repeat
//! it. The other parts are queued. Each pauses between its turns, and takes them when the stage is drawn anyway, so that
//! the browser needs no frame for it.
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
/// The shortest pause, in ms. Nobody reads figures that change faster.
pub(super) const PAUSE_MIN_MS: f64 = 200.0;
/// The longest pause, in ms.
const PAUSE_MAX_MS: f64 = 1_000.0;
/// A frame that has taken this many ms draws only one more part.
const FRAME_BUDGET_MS: f64 = 5.0;

/// The parts of a lab that are waiting to be drawn.
#[derive(Default)]
struct RenderQueue {
    /// Oldest first.
    waiting_tasks: RefCell<Vec<Rc<RenderTask>>>,
    /// Whether the last frame had no time for a part that was due.
    is_behind: Cell<bool>,
}

/// A part's entry in the queue.
pub struct RenderTask {
    /// Notified when it is this part's turn.
    trigger: ArcTrigger,
    is_queued: Cell<bool>,
    /// The earliest time for its next redraw, in real ms.
    next_allowed_ms: Cell<f64>,
    /// The shortest and the longest pause between two turns, in ms.
    pauses_ms: (f64, f64),
}

impl Default for RenderTask {
    fn default() -> Self {
        Self::with_min_pause(PAUSE_MIN_MS)
    }
}

impl RenderTask {
    /// Creates a task whose work happens after its turn, where it can't be timed.
    pub fn with_min_pause(min_pause_ms: f64) -> Self {
        Self {
            trigger: ArcTrigger::new(),
            is_queued: Cell::new(false),
            next_allowed_ms: Cell::new(0.0),
            pauses_ms: (min_pause_ms, PAUSE_MAX_MS),
        }
    }

    /// Creates a task that keeps its rhythm on a slow machine too.
    pub(super) fn punctual() -> Self {
        Self { pauses_ms: (PAUSE_MIN_MS, PAUSE_MIN_MS), ..Self::default() }
    }

    /// Lets the part be drawn at the next chance.
    pub(crate) fn end_pause(&self) {
        self.next_allowed_ms.set(0.0);
    }

    fn take_turn(&self, frame_ms: f64) {
        let begun = now_ms();
        self.is_queued.set(false);
        self.trigger.notify();
        let (shortest, longest) = self.pauses_ms;
        self.next_allowed_ms.set(frame_ms + ((now_ms() - begun) * PAUSE_FACTOR).min(longest).max(shortest));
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

/// Draws the queued parts that are due in the frame that began at `frame_ms`, if that has drawn the stage. Once playback
/// has stopped, all are due. Returns whether it has left any for the next frame.
pub(crate) fn run_render_tasks(state: &LabState, frame_ms: f64, has_drawn_stage: bool) -> bool {
    let (queue, is_playing) =
        (state.extensions.get_or_default::<RenderQueue>(), state.playback.playing.get_untracked());
    if is_playing && !has_drawn_stage && !queue.is_behind.get() {
        return false;
    }
    let is_due = |task: &Rc<RenderTask>| !is_playing || task.next_allowed_ms.get() <= frame_ms;
    let take_next = || {
        let mut tasks = queue.waiting_tasks.borrow_mut();
        tasks.iter().position(is_due).map(|place| tasks.remove(place))
    };
    while let Some(task) = take_next() {
        task.take_turn(frame_ms);
        if is_playing && now_ms() - frame_ms > FRAME_BUDGET_MS {
            break;
        }
    }
    queue.is_behind.set(queue.waiting_tasks.borrow().iter().any(is_due));
    queue.is_behind.get()
}
