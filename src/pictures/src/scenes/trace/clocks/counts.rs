//! Lamport counts, as tags on the messages that carry them.

use maud::html;
use model::view::scene::clocks::{ClocksView, MessageCount};
use model::view::scene::trace::{MessageFate, TraceMessage};
use sim::Span;

use super::messages::ends;
use crate::canvas::{Anchor, Rect, TextStyle, point};
use crate::scenes::scene_canvas::SceneCanvas;
use crate::scenes::trace::{Trace, hue_class};

/// The number of counts, from the latest, that can be drawn.
const COUNTS_MAX: usize = 36;
const TAG_HALF_HEIGHT: f32 = 7.5;

/// Tags the messages that lead from one write to the next. Until the second write, it tags all.
pub(super) fn draw(canvas: &mut SceneCanvas<'_>, trace: &Trace<'_>, view: &ClocksView, counts: &[MessageCount]) {
    let sent = counts.iter().rev().filter(|count| !count.is_arrival);
    let tagged = sent.filter_map(|count| {
        let message = trace.view.messages.iter().find(|message| message.id == count.message)?;
        (count.is_on_chain || view.writes.len() < 2).then_some((message, count.count))
    });
    let tagged: Vec<_> = tagged.take(COUNTS_MAX).collect();
    if !tagged.is_empty() {
        canvas.add_to_key(
            html! { rect.hollow.is-initial x="-8" y="-6" width="16" height="12" {} },
            "the sender’s count, carried by the message",
        );
    }
    for (message, count) in tagged {
        draw_tag(canvas, trace, message, &count.to_string());
    }
}

/// Draws a tag that follows its arrow's tip, and stays behind about halfway.
fn draw_tag(canvas: &mut SceneCanvas<'_>, trace: &Trace<'_>, message: &TraceMessage, text: &str) {
    let is_straight = message.delay == Span::ZERO && !matches!(message.fate, MessageFate::Lost(_));
    let Some((from, to)) = ends(trace, message).filter(|_| is_straight) else { return };
    let flown = trace.view.now.since(message.sent_at).0 as f32 / message.latency().0.max(1) as f32;
    let behind_tip = (flown.min(1.0) - 21.0 / from.distance(to).max(1.0)).max(0.35 * flown.min(1.0));
    canvas.needs_every_frame |= flown < 1.0;
    let half_width = canvas.text_width(TextStyle::STRONG, text) / 2.0 + canvas.desktop_or_phone(5.0, 3.0);
    let places = [0.62_f32, 0.45, 0.3]
        .map(|part| Rect::around(from.lerp(to, part.min(behind_tip)), half_width, TAG_HALF_HEIGHT));
    let Some(tag) = canvas.reserve_first_free(&places) else { return };
    canvas.rect(
        &["hollow ", hue_class(message.content.hue)].concat(),
        point(tag.left, tag.top),
        point(tag.right, tag.bottom),
    );
    canvas.text(TextStyle::STRONG, Anchor::middle(tag.centre()), text);
}
