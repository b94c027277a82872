//! A circuit breaker, as a switch in its caller's link and as the periods in which it blocked calls.

use model::view::scene::queue::{BreakerState, QueueingView, TierView};
use sim::{ProcessId, Time};

use crate::canvas::{Anchor, Label, Point, Priority, Rect, Scale, TextStyle, Wording, point};
use crate::scenes::scene_canvas::SceneCanvas;

/// The length of a link that a switch takes.
pub(super) const SWITCH_WIDTH: f32 = 34.0;
/// The distance from the ends of that length to the contacts.
const LEAD: f32 = 6.0;
const CONTACT_RADIUS: f32 = 3.0;

pub(super) const fn state_name(state: BreakerState) -> &'static str {
    match state {
        BreakerState::Closed => "closed",
        BreakerState::HalfOpen => "half-open",
        BreakerState::Open => "open",
    }
}

/// Returns the state of a caller's breaker, if it has one.
pub(super) fn state_of(tier: &TierView, caller: ProcessId) -> Option<BreakerState> {
    tier.breakers.iter().find(|(id, _)| *id == caller).map(|(_, state)| *state)
}

/// Returns the state of the breaker that blocks most.
pub(super) fn worst_state(tier: &TierView) -> Option<BreakerState> {
    tier.breakers.iter().map(|(_, state)| *state).max()
}

/// Whether a tier's callers have breakers, and none is closed. Its streams then stop at once, although rates are means.
pub(super) fn blocks_calls(tier: &TierView) -> bool {
    tier.breakers.iter().map(|(_, state)| *state).min().is_some_and(|state| state != BreakerState::Closed)
}

/// Draws a switch that begins at `from`, and returns its bounds.
pub(super) fn draw_switch(canvas: &mut SceneCanvas<'_>, state: BreakerState, from: Point) -> Rect {
    let (hinge, contact) = (point(from.x + LEAD, from.y), point(from.x + SWITCH_WIDTH - LEAD, from.y));
    let (hue, tip) = match state {
        BreakerState::Closed => ("is-plain", contact),
        BreakerState::HalfOpen => ("is-fault", point(contact.x - 1.0, from.y - 8.0)),
        BreakerState::Open => ("is-fault", point(contact.x - 6.0, from.y - 15.0)),
    };
    canvas.line("strand is-plain", from, hinge);
    canvas.line("strand is-plain", contact, point(from.x + SWITCH_WIDTH, from.y));
    canvas.line(&["stop ", hue].concat(), hinge, tip);
    for at in [hinge, contact] {
        canvas.dot(&["hollow ", hue].concat(), at, CONTACT_RADIUS);
    }
    let bounds = Rect { left: from.x, top: from.y - 15.0, right: from.x + SWITCH_WIDTH, bottom: from.y + 9.0 };
    canvas.reserve(bounds);
    bounds
}

/// Names a switch and its state.
pub(super) fn label_switch(canvas: &mut SceneCanvas<'_>, state: BreakerState, switch: Rect, priority: Priority) {
    let (style, name) =
        (if state == BreakerState::Closed { TextStyle::STRONG } else { TextStyle::FAULT }, state_name(state));
    let [long, short] =
        ["circuit breaker ", "breaker "].map(|words| Wording::new(TextStyle::MUTED, words).then(style, name));
    let below = Anchor::below(switch.inflate(0.0, 7.0));
    canvas.label(
        Label::of(long).or(short).or(Wording::new(style, name)).at(below).around(switch).sliding().priority(priority),
    );
}

/// Returns the periods in which a breaker in front of the bottleneck was open or half-open.
fn tripped_periods(view: &QueueingView) -> Vec<(Time, Time)> {
    let (mut periods, mut start) = (Vec::new(), 0);
    for run in view.history.chunk_by(|one, next| one.is_breaker_tripped == next.is_breaker_tripped) {
        let end = start + run.len() as u64 * view.step.0;
        periods.extend(run[0].is_breaker_tripped.then_some((Time(start), Time(end))));
        start = end;
    }
    periods
}

/// Marks those periods at the top of a chart, and names the longest.
pub(super) fn draw_tripped_periods(canvas: &mut SceneCanvas<'_>, view: &QueueingView, time: Scale, y: f32) {
    let periods = tripped_periods(view);
    let bounds = |(from, to): (Time, Time)| Rect::between(point(time.at_time(from), y), point(time.at_time(to), y));
    for bar in periods.iter().map(|period| bounds(*period)) {
        canvas.line("stop is-fault", point(bar.left, y), point(bar.right, y));
    }
    let Some(longest) = periods.into_iter().max_by_key(|(from, to)| to.since(*from)).map(bounds) else { return };
    let label = Label::new(TextStyle::FAULT.class("halo"), &["breaker open"]).at(Anchor::above(longest));
    canvas.label(label.at(Anchor::right_of(longest)).at(Anchor::below(longest)).sliding().priority(Priority::High));
}
