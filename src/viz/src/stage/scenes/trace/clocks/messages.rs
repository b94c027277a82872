//! Messages by weight, so that the way from one write to the next stands out.

use maud::PreEscaped;
use model::view::scene::clocks::ClocksView;
use model::view::scene::trace::{MessageFate, MessageRole, TraceMessage, TraceView};

use crate::canvas::{Point, point};
use crate::stage::scenes::scene_canvas::SceneCanvas;
use crate::stage::scenes::trace::marks::Arrows;
use crate::stage::scenes::trace::{Rows, Trace, hue_class};

/// Draws the messages and returns the trace. Routine ones are thin, and so are forwarded writes that cross other rows.
pub(super) fn draw<'a>(canvas: &mut SceneCanvas<'_>, trace: Trace<'a>, view: &ClocksView) -> Trace<'a> {
    let (mut minor, mut major, mut blocked) = (view.routine.clone(), Vec::new(), Arrows::default());
    for message in &trace.view.messages {
        if let Some((from, cross)) = way_into_cut(&trace, message) {
            blocked.lost(canvas, hue_class(message.content.hue), from, cross);
        } else if is_minor(&trace.rows, message) {
            minor.push(message.clone());
        } else {
            major.push(message.clone());
        }
    }
    blocked.draw(canvas);
    let Trace { view: whole, mut rows, mut axis } = trace;
    let mut part = TraceView { now: whole.now, hop: whole.hop, events: whole.events.clone(), ..TraceView::default() };
    for (group, messages) in [("<g class=\"trace-minor\">", minor), ("<g>", major)] {
        part.messages = messages;
        let layer = Trace { view: &part, rows, axis };
        canvas.add_markup(&PreEscaped(group.to_owned()));
        layer.draw_messages(canvas);
        canvas.add_markup(&PreEscaped("</g>".to_owned()));
        (rows, axis) = (layer.rows, layer.axis);
    }
    Trace { view: whole, rows, axis }
}

/// Returns the ends of a message that was sent into a cut. The cut's label explains it, so it needs no words.
fn way_into_cut(trace: &Trace<'_>, message: &TraceMessage) -> Option<(Point, Point)> {
    let (at, link) = (message.sent_at, (message.from, message.to));
    let is_blocked = message.fate == MessageFate::Lost(at)
        && trace.view.cuts.iter().any(|cut| cut.link == link && cut.from <= at && cut.to.is_none_or(|to| at <= to));
    let from = trace.point(message.from, at).filter(|_| is_blocked)?;
    Some((from, point(from.x + 2.0, trace.rows.y_between(from.y, trace.rows.y(message.to)?))))
}

fn is_minor(rows: &Rows, message: &TraceMessage) -> bool {
    let [from, to] = [message.from, message.to].map(|id| rows.all.iter().position(|row| row.0 == id).unwrap_or(0));
    message.content.role == MessageRole::OneWay && from.abs_diff(to) > 1
}
