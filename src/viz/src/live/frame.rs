//! The page's single loop. It runs only while a visible lab plays, or when a lab needs another frame.
//!
//! Between events it advances the clock on a timer and leaves the page alone, because an animation frame makes the
//! browser work even if nothing has changed. Whatever draws asks for a frame.

use core::cell::{Cell, RefCell};
use std::rc::Rc;
use std::sync::Arc;

use reactive_graph::prelude::*;
use sim::{EventId, Initiator, Span, Time};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, HtmlElement};

use crate::dom::events::with_current_figure;
use crate::dom::page::{find, is_tab_hidden, now_ms, window};
use crate::figure::handle::LabHandle;
use crate::figure::transport;
use crate::lab::state::LabState;
use crate::live::animation::Pace;
use crate::live::chunks::{self, Subscriptions, TimelineMover};
use crate::live::scheduler;
use crate::live::stage::{self, Step};

/// The longest step, in real ms, so that a lab doesn't jump when its tab is shown again.
const STEP_MAX_MS: f64 = 100.0;
/// The time between two steps that draw nothing, in ms. An event shows at most that late.
const TIMER_STEP_MS: i32 = 16;
/// Without an event, a playing lab is drawn after this many real ms, for the sake of its clock and its other figures.
const BEAT_MS: f64 = 250.0;

/// When a lab needs its next step.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum NextStep {
    None,
    OnTimer,
    InNextFrame,
}

/// A mounted lab's playback state.
struct Playback {
    visible: Rc<Cell<bool>>,
    /// Elapsed time that playback has yet to apply.
    owed_us: f64,
    /// The pace that its animations have.
    pace: Pace,
    /// `None` while the timeline is still.
    timeline: Option<TimelineMover>,
    /// Exposes the exact time to the page, in `data-us`.
    clock: Option<Element>,
    /// The simulated time of the last step.
    last_frame_time: Time,
    /// The page's time at which its figures were last brought up to date.
    last_beat_ms: f64,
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
    timer: Option<Closure<dyn Fn()>>,
    is_timer_set: bool,
    last_timestamp: Option<f64>,
}

thread_local! {
    static ANIMATION_LOOP: RefCell<AnimationLoop> = RefCell::default();
}

/// Adds a lab to the loop.
pub(crate) fn register_lab(handle: LabHandle, visible: Rc<Cell<bool>>) {
    let state = &handle.state;
    let complete = chunks::attach_controls(&handle);
    let seat = Playback {
        visible,
        owed_us: 0.0,
        pace: Pace::Still(state.now()),
        timeline: None,
        clock: find(&handle.figure, "[data-clock]"),
        last_frame_time: state.now(),
        last_beat_ms: 0.0,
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
        core::mem::forget((l.tick.take(), l.timer.take()));
        (l.is_frame_requested, l.is_timer_set) = (false, false);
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

fn set_timer() {
    ANIMATION_LOOP.with_borrow_mut(|l| {
        if l.is_frame_requested || l.is_timer_set {
            return;
        }
        let timer = l.timer.get_or_insert_with(|| Closure::new(on_timer));
        let callback = timer.as_ref().unchecked_ref();
        l.is_timer_set =
            window().set_timeout_with_callback_and_timeout_and_arguments_0(callback, TIMER_STEP_MS).is_ok();
    });
}

fn on_animation_frame(at: f64) {
    ANIMATION_LOOP.with_borrow_mut(|l| l.is_frame_requested = false);
    step_all_labs(at);
}

fn on_timer() {
    let is_frame_coming = ANIMATION_LOOP.with_borrow_mut(|l| {
        l.is_timer_set = false;
        l.is_frame_requested
    });
    if !is_frame_coming {
        step_all_labs(now_ms());
    }
}

/// `ANIMATION_LOOP` isn't borrowed during a step, so a panic in one lab can't break the others.
fn step_all_labs(at: f64) {
    let (places, last) = ANIMATION_LOOP.with_borrow(|l| (l.labs.clone(), l.last_timestamp));
    // A frame's time is that of its start, which can lie before the last timer.
    let at = last.map_or(at, |last| last.max(at));
    ANIMATION_LOOP.with_borrow_mut(|l| l.last_timestamp = Some(at));
    let (step, hidden) = (last.map_or(0.0, |last| (at - last).min(STEP_MAX_MS)), is_tab_hidden());
    let mut next = NextStep::None;
    for place in places {
        next = next.max(with_current_figure(&place.handle.figure, || place.step(at, step, hidden)));
    }
    match next {
        NextStep::InNextFrame => request_frame(),
        NextStep::OnTimer => set_timer(),
        NextStep::None => ANIMATION_LOOP.with_borrow_mut(|l| l.last_timestamp = None),
    }
}

impl AnimatedLab {
    /// Advances the lab by `step_ms`, to the page's time `at`, and draws what has changed.
    fn step(&self, at: f64, step_ms: f64, hidden: bool) -> NextStep {
        let begun = now_ms();
        let mut seat = self.playback.borrow_mut();
        let (seat, state) = (&mut *seat, &self.handle.state);
        if seat.subscriptions.is_none() {
            seat.subscriptions = chunks::attach_controls(&self.handle);
        }
        chunks::run_pending_commands(&self.handle);
        let (before, from) = (state.snapshot.get_untracked(), seat.last_frame_time);
        let has_drawn = || !Arc::ptr_eq(&before, &state.snapshot.get_untracked());
        let awake = seat.visible.get() && !hidden;
        let is_playing = || awake && state.playback.playing.get_untracked();
        let us_per_ms = is_playing().then(|| seat.advance_playback(state, step_ms)).flatten();
        state.pause_if_stop_reached();
        state.mark_passed_questions(from, state.now());
        let beat_ms = if has_drawn() { scheduler::PAUSE_MIN_MS } else { BEAT_MS };
        let is_beat = !is_playing() || begun - seat.last_beat_ms >= beat_ms;
        if is_beat {
            seat.last_beat_ms = begun;
        }
        if is_beat || stage::needs_every_frame(state) {
            state.catch_up();
        }
        let is_behind = awake && scheduler::run_render_tasks(state, begun, has_drawn());
        let moves_sheet = chunks::DETAILS.get().is_some_and(|details| (details.on_frame)(&self.handle));
        let more = chunks::attached_controls(state).is_some_and(|controls| (controls.on_frame)(&self.handle, awake));
        let step = Step { has_drawn: has_drawn(), is_beat };
        let moves_stage = seat.follow_clock(&self.handle, at, us_per_ms.filter(|_| is_playing()), step);
        if step.has_drawn || is_behind || more || moves_stage || (moves_sheet && is_playing()) {
            NextStep::InNextFrame
        } else if is_playing() {
            NextStep::OnTimer
        } else {
            NextStep::None
        }
    }
}

impl Playback {
    /// Keeps all that moves true to the clock, which has this speed unless it stands. Returns whether the stage needs
    /// the next frame.
    fn follow_clock(&mut self, handle: &LabHandle, at: f64, us_per_ms: Option<f64>, step: Step) -> bool {
        let (state, now) = (&handle.state, handle.state.now());
        let pace = us_per_ms.map_or(Pace::Still(now), |speed| Pace::running(now.0 as f64 + self.owed_us, at, speed));
        if !pace.is_like(self.pace) {
            self.pace = pace;
        }
        if core::mem::replace(&mut self.last_frame_time, now) != now || us_per_ms.is_none() {
            self.clock.iter().for_each(|clock| drop(clock.set_attribute("data-us", &now.0.to_string())));
        }
        let start = || (chunks::attached_controls(state)?.start_timeline)(&handle.figure);
        self.timeline = us_per_ms.and_then(|_| self.timeline.take().or_else(start));
        if let Some(move_timeline) = &mut self.timeline {
            move_timeline(state, self.pace);
        }
        stage::follow_clock(state, self.pace, step)
    }

    /// Returns the simulated µs for each real ms, unless it goes from event to event.
    fn advance_playback(&mut self, state: &LabState, step_ms: f64) -> Option<f64> {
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
            return None;
        }
        let us_per_ms = 1_000.0 / slowed * self.idle_speedup_factor(state, step_ms, slowed);
        self.owed_us += step_ms * us_per_ms;
        let whole = self.owed_us.floor();
        self.owed_us -= whole;
        if whole >= 1.0 {
            state.advance(Span(whole as u64));
        }
        Some(us_per_ms)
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
