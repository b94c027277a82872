//! The ends of messages, and those that were sent into a cut.

use model::view::scene::clocks::ClocksView;
use model::view::scene::trace::{MessageFate, TraceMessage};

use crate::canvas::{Point, point};
use crate::scenes::scene_canvas::SceneCanvas;
use crate::scenes::trace::marks::Arrows;
use crate::scenes::trace::{Trace, hue_class};

/// Draws the messages that a cut blocked, and returns all others.
pub(super) fn draw_blocked(canvas: &mut SceneCanvas<'_>, trace: &Trace<'_>, view: &ClocksView) -> Vec<TraceMessage> {
    let (mut others, mut blocked) = (view.routine.clone(), Arrows::default());
    for message in &trace.view.messages {
        if let Some((from, cross)) = way_into_cut(trace, message) {
            blocked.lost(canvas, hue_class(message.content.hue), from, cross);
        } else {
            others.push(message.clone());
        }
    }
    blocked.draw(canvas);
    others
}

/// Returns the ends of a message that was sent into a cut. The cut's label explains it, so it needs no words.
fn way_into_cut(trace: &Trace<'_>, message: &TraceMessage) -> Option<(Point, Point)> {
    let (at, link) = (message.sent_at, (message.from, message.to));
    let is_blocked = message.fate == MessageFate::Lost(at)
        && trace.view.cuts.iter().any(|cut| cut.link == link && cut.from <= at && cut.to.is_none_or(|to| at <= to));
    let from = trace.point(message.from, at).filter(|_| is_blocked)?;
    Some((from, point(from.x + 2.0, trace.rows.y_between(from.y, trace.rows.y(message.to)?))))
}

/// Returns the start of a message's arrow, and its tip once it has arrived.
pub(super) fn ends(trace: &Trace<'_>, message: &TraceMessage) -> Option<(Point, Point)> {
    trace.point(message.from, message.sent_at).zip(trace.point(message.to, message.arrives_at))
}
