//! Lamport counts at the ends of messages. Those on the chain between the last two writes stand out.

use maud::html;
use model::view::scene::clocks::{ClocksView, MessageCount};
use model::view::scene::trace::TraceMessage;

use crate::canvas::{Anchor, Label, Point, Priority, Rect, TextStyle, point};
use crate::stage::scenes::scene_canvas::SceneCanvas;
use crate::stage::scenes::trace::Trace;

/// The number of counts, from the latest, that can be drawn.
const COUNTS_MAX: usize = 72;

/// Draws the chain's counts in discs. Other counts would distract from those, so they appear only until the second write.
pub(super) fn draw(canvas: &mut SceneCanvas<'_>, trace: &Trace<'_>, view: &ClocksView, counts: &[MessageCount]) {
    let shown: Vec<_> =
        counts.iter().rev().filter(|count| count.is_on_chain || view.writes.len() < 2).take(COUNTS_MAX).collect();
    canvas.add_to_key(html! { circle.solid.is-count r="8" {} }, "the counter, at each send and receive");
    for count in shown.into_iter().rev() {
        let message = view.trace.messages.iter().chain(&view.routine).find(|message| message.id == count.message);
        let text = count.count.to_string();
        let radius = canvas.desktop_or_phone(10.5, 8.5).max(canvas.text_width(TextStyle::STRONG, &text) / 2.0 + 1.0);
        let Some(places) = message.and_then(|message| places(trace, view, message, count, radius)) else { continue };
        let discs = places.map(|at| Rect::around(at, radius, radius));
        if !count.is_on_chain {
            let label = Label::new(TextStyle::PLAIN.class("halo"), &[text]).priority(Priority::Low);
            canvas.label(label.at(Anchor::middle(places[0])));
        } else if let Some(disc) = canvas.reserve_first_free(&discs) {
            canvas.dot("solid is-count", disc.centre(), radius - 0.5);
            canvas.text(TextStyle::STRONG.class("on-solid is-count"), Anchor::middle(disc.centre()), &text);
        }
    }
}

/// Returns a count's places: across the row from its arrow, or else on the arrow. An arrival is left of a send.
fn places(
    trace: &Trace<'_>,
    view: &ClocksView,
    message: &TraceMessage,
    count: &MessageCount,
    radius: f32,
) -> Option<[Point; 4]> {
    let sent = trace.point(message.from, message.sent_at)?;
    let arrived = trace.point(message.to, message.ended_at().unwrap_or(message.arrives_at).max(message.arrives_at))?;
    let (end, other, dx) = if count.is_arrival { (arrived, sent, -radius) } else { (sent, arrived, radius) };
    let is_client = if count.is_arrival { message.to } else { message.from }.index() >= view.replicas.len();
    let dy = (radius + if is_client { 7.5 } else { 4.5 }).copysign(end.y - other.y);
    let across = |dx: f32| point(end.x + dx, end.y + dy);
    let along = |distance: f32| end.lerp(other, (distance / (end.y - other.y).abs().max(1.0)).min(0.7));
    // A write sends several messages at once, so each carries its own count.
    let is_from_write = view.writes.iter().any(|write| (write.replica, write.at) == (message.from, message.sent_at));
    Some(if is_from_write && !count.is_arrival {
        [along(radius + 19.0), along(radius + 30.0), point(end.x - radius, end.y - dy), across(-dx)]
    } else {
        [
            across(if is_client { dx / 4.0 } else { dx }),
            across(1.5 * dx),
            along(radius + 12.0),
            point(end.x + dx, end.y),
        ]
    })
}
