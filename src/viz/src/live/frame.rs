//! The page's single animation loop. It runs only while a visible lab plays, or when a lab needs another frame.

use core::cell::{Cell, RefCell};
use std::rc::Rc;
use std::sync::Arc;

use reactive_graph::prelude::*;
use sim::{EventId, Initiator, Span, Time};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::HtmlElement;

use crate::dom::events::with_current_figure;
use crate::dom::page::{is_tab_hidden, now_ms, window};
use crate::figure::handle::LabHandle;
use crate::figure::transport;
use crate::lab::state::LabState;
use crate::live::chunks::{self, Subscriptions};
use crate::live::motion::AnimatedElements;
use crate::live::scheduler;

/// The longest step per frame, in real ms, so that a lab doesn't jump when its tab is shown again.
const STEP_MAX_MS: f64 = 100.0;
/// A mounted lab's playback state.
struct Playback {
    visible: Rc<Cell<bool>>,
    /// Elapsed time that playback has yet to apply.
    owed_us: f64,
    animated_elements: AnimatedElements,
    /// The simulated time of the last frame.
    last_frame_time: Time,
    /// The last notable event, and the real ms since it happened.
    quiet_stretch: (Option<EventId>, f64),
    /// The effects and listeners of the chunk `controls`.
    subscriptions: Option<Subscriptions>,
}

/// A lab in the loop, shared with the running frame. `handle` is outside the `RefCell`, so it is readable mid-frame.
struct AnimatedLab {
    handle: LabHandle,
    playback: RefCell<Playback>,
}

#[derive(Default)]
struct AnimationLoop {
    labs: Vec<Rc<AnimatedLab>>,
    tick: Option<Closure<dyn Fn(f64)>>,
    is_frame_requested: bool,
    last_timestamp: Option<f64>,
}

thread_local! {
    static ANIMATION_LOOP: RefCell<AnimationLoop> = RefCell::default();
}

/// Adds a lab to the loop.
pub(crate) fn register_lab(handle: LabHandle, visible: Rc<Cell<bool>>) {
    let state = &handle.state;
    let complete = chunks::attach_controls(&handle);
    let drawn = AnimatedElements::of(state, &handle.figure);
    let seat = Playback {
        visible,
        owed_us: 0.0,
        animated_elements: drawn,
        last_frame_time: state.now(),
        quiet_stretch: (None, 0.0),
        subscriptions: complete,
    };
    let place = AnimatedLab { playback: RefCell::new(seat), handle };
    ANIMATION_LOOP.with_borrow_mut(|l| l.labs.push(Rc::new(place)));
    request_frame();
}

/// Removes a lab from the loop.
pub(crate) fn unregister_lab(figure: &HtmlElement) {
    ANIMATION_LOOP.with_borrow_mut(|l| l.labs.retain(|place| &place.handle.figure != figure));
}

/// Removes a lab that panicked, in a frame or outside one, and restarts the loop. Leaks whatever the interrupted frame
/// may still hold.
pub(crate) fn abandon_crashed_lab(figure: &HtmlElement) {
    ANIMATION_LOOP.with_borrow_mut(|l| {
        let (gone, others) = l.labs.drain(..).partition(|place| &place.handle.figure == figure);
        l.labs = others;
        core::mem::forget::<Vec<_>>(gone);
        core::mem::forget(l.tick.take());
        l.is_frame_requested = false;
    });
    request_frame();
}

/// Requests an animation frame, unless one is pending.
pub fn request_frame() {
    ANIMATION_LOOP.with_borrow_mut(|l| {
        if l.is_frame_requested {
            return;
        }
        let tick = l.tick.get_or_insert_with(|| Closure::new(on_animation_frame));
        l.is_frame_requested = window().request_animation_frame(tick.as_ref().unchecked_ref()).is_ok();
    });
}

/// Runs one frame of every lab. `ANIMATION_LOOP` isn't borrowed meanwhile, so a panic in one lab can't break the others.
fn on_animation_frame(at: f64) {
    let (places, last) = ANIMATION_LOOP.with_borrow_mut(|l| {
        l.is_frame_requested = false;
        (l.labs.clone(), l.last_timestamp.replace(at))
    });
    let step = last.map_or(0.0, |last| (at - last).clamp(0.0, STEP_MAX_MS));
    let hidden = is_tab_hidden();
    let mut again = false;
    for place in places {
        again |= with_current_figure(&place.handle.figure, || place.run_frame(step, hidden));
    }
    if again {
        request_frame();
    } else {
        ANIMATION_LOOP.with_borrow_mut(|l| l.last_timestamp = None);
    }
}

impl AnimatedLab {
    /// Runs one frame. Returns whether another is needed.
    fn run_frame(&self, step_ms: f64, hidden: bool) -> bool {
        let begun = now_ms();
        let mut seat = self.playback.borrow_mut();
        let (seat, LabHandle { state, figure, .. }) = (&mut *seat, &self.handle);
        if seat.subscriptions.is_none() {
            seat.subscriptions = chunks::attach_controls(&self.handle);
        }
        chunks::run_pending_commands(&self.handle);
        let (before, from) = (state.snapshot.get_untracked(), seat.last_frame_time);
        seat.animated_elements.find_playhead_if_stale(figure);
        let awake = seat.visible.get() && !hidden;
        if awake && state.playback.playing.get_untracked() {
            seat.advance_playback(state, step_ms);
        }
        state.pause_if_stop_reached();
        state.mark_passed_questions(from, state.now());
        let now = state.now();
        seat.last_frame_time = now;
        seat.animated_elements.update_positions(now, state.playback.reduced_motion.get());
        let waiting = awake && scheduler::run_next_render_task(state, begun);
        if let Some(details) = chunks::DETAILS.get() {
            (details.on_frame)(&self.handle);
        }
        let more = chunks::attached_controls(state).is_some_and(|controls| (controls.on_frame)(&self.handle, awake));
        let changed = !Arc::ptr_eq(&before, &state.snapshot.get_untracked());
        changed || waiting || more || (awake && state.playback.playing.get_untracked())
    }
}

impl Playback {
    fn advance_playback(&mut self, state: &LabState, step_ms: f64) {
        let slowed = transport::effective_slowdown(state);
        if state.playback.reduced_motion.get() {
            // Event by event: one in 400 ms at the slowest speed.
            self.owed_us += step_ms * 1_000.0;
            let each = (4_000.0 * slowed).max(60_000.0);
            if self.owed_us >= each {
                self.owed_us = 0.0;
                // Where events are dense, take several at once to keep up the lesson's speed.
                let due = state.now() + Span((each / slowed) as u64);
                state.seek_to_next_event();
                if state.playback.playing.get_untracked()
                    && (state.playback.slowdown.get_untracked() == state.lab().slowdown
                        || state.playback.play_until.get().is_some())
                    && state.now() < due
                {
                    state.advance(due.since(state.now()));
                }
                if state.with_run(|run| run.cursor_time() >= run.end_time()) {
                    state.playback.playing.set(false);
                }
            }
            return;
        }
        self.owed_us += step_ms * 1_000.0 / slowed * self.idle_speedup_factor(state, step_ms, slowed);
        let whole = self.owed_us.floor();
        self.owed_us -= whole;
        if whole >= 1.0 {
            state.advance(Span(whole as u64));
        }
    }

    /// Returns the speedup for a quiet stretch, which lasts until the next event or shortly before a scripted action.
    /// There is none if the reader chose a speed, if the lab plays in real time, or if other labs have to keep in step.
    fn idle_speedup_factor(&mut self, state: &LabState, step_ms: f64, slowed: f64) -> f64 {
        const QUIET_MS: f64 = 1_800.0;
        const LEAD_MS: f64 = 500.0;
        const IDLE_SPEEDUP: f64 = 4.0;
        let last = state.snapshot.with_untracked(|snapshot| snapshot.recent_events.last().map(|event| event.id));
        if last != self.quiet_stretch.0 {
            self.quiet_stretch = (last, 0.0);
        }
        self.quiet_stretch.1 += step_ms;
        let now = state.now();
        let lead = Span((LEAD_MS * IDLE_SPEEDUP * 1_000.0 / slowed) as u64);
        let soon = || {
            state.with_script(|script| {
                script.iter().any(|act| act.by == Initiator::Lesson && act.at > now && act.at <= now + lead)
            })
        };
        let hastens = slowed > 1.0
            && self.quiet_stretch.1 > QUIET_MS
            && state.playback.slowdown.get_untracked() == state.lab().slowdown
            && !state.is_in_joint_run()
            && !soon();
        if hastens { IDLE_SPEEDUP } else { 1.0 }
    }
}
