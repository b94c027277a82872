//! Messages, as arrows that grow while they are in flight and then stay.

use maud::html;
use model::view::scene::trace::{MessageFate, MessageRole, TraceMessage};
use model::words::{Sentence, say};
use sim::{Span, Time};

use super::events::{KEY_HALF_HEIGHT, draw_key, key_width};
use super::marks::{Arrows, OUTAGE_HALF_WIDTH};
use super::{Trace, hue_class, wrapping_label};
use crate::canvas::fingerprint::{fingerprint, hash_point, hash_text};
use crate::canvas::{Anchor, Label, Point, Priority, Rect, TextStyle, Wording, line_path, point};
use crate::motion::{Cue, Movement, Period, Pose, Sprite};
use crate::node::selection_brackets_path;
use crate::scenes::scene_canvas::SceneCanvas;
use crate::snapshot::Selection;

/// The number of messages, from the latest, that have words and can be pressed.
const DETAILED_MESSAGES_MAX: usize = 48;
/// Arrows that are closer than this share their words.
const REPEAT_DISTANCE: f32 = 16.0;
/// The room that words need between the heads and an arrow.
const LEFT_WORDS_ROOM: f32 = 36.0;
/// The distance between an arrow's ends and the lifelines.
const CLEARANCE: f32 = 4.0;
/// The room for an arrow's head.
const ARROW_WINDOW_WIDTH: f32 = 12.0;

/// A message's way from row to row, as times with the y that it has then. A delay holds it between the middle two.
struct Way([(Time, f32); 4]);

impl Way {
    fn y_at(&self, at: Time) -> f32 {
        let Some(leg) = self.0.windows(2).find(|leg| at < leg[1].0) else { return self.0[3].1 };
        leg[0].1 + (leg[1].1 - leg[0].1) * at.since(leg[0].0).0 as f32 / leg[1].0.since(leg[0].0).0.max(1) as f32
    }
}

pub(super) fn noun(message: &TraceMessage) -> Sentence {
    match message.content.role {
        MessageRole::OneWay => say!("message"),
        MessageRole::Request => say!("[request]"),
        MessageRole::Retry => say!("[retry]"),
        MessageRole::Response => say!("response"),
    }
}

impl Trace<'_> {
    /// Draws the messages between rows. Their keys give way to the marks that are already there.
    pub(in crate::scenes) fn draw_messages(&self, canvas: &mut SceneCanvas<'_>) {
        let (mut arrows, mut detailed) = (Arrows::default(), Vec::new());
        for (nth, message) in self.view.messages.iter().enumerate() {
            let Some(way) = self.way(message) else { continue };
            let has_words = nth + DETAILED_MESSAGES_MAX >= self.view.messages.len();
            let corners = self.draw_message(canvas, &mut arrows, message, &way, has_words);
            if has_words {
                detailed.push((message, way, corners));
            }
        }
        arrows.draw(canvas);
        let mut labelled: Vec<(Point, (MessageRole, &[Sentence]))> = Vec::new();
        let duplicated = [say!("duplicated")];
        for (message, way, corners) in &detailed {
            draw_target(canvas, message, corners);
            let is_copy = detailed.iter().any(|(other, ..)| other.sent == message.sent && other.id < message.id);
            let [from, middle] = [way.0[0], way.0[1]].map(|(at, y)| point(self.axis.x(at), y));
            let words: &[Sentence] = if is_copy { &duplicated } else { &message.content.words };
            let role_and_words = (message.content.role, words);
            let is_repeated =
                labelled.iter().any(|(at, other)| *other == role_and_words && at.distance(middle) < REPEAT_DISTANCE);
            if is_repeated || !(self.axis.start..self.view.now).contains(&message.sent_at) {
                continue;
            }
            labelled.push((middle, role_and_words));
            if !is_copy {
                draw_content(canvas, message, from, middle, self.axis.left);
            } else if message.content.role != MessageRole::Response {
                let mark = Rect::around(middle, 3.0, 9.0);
                let label =
                    Label::new(TextStyle::FAULT.class("halo"), &canvas.say_each(words)).at(Anchor::left_of(mark));
                canvas.label(label.around(mark).priority(Priority::High));
            }
        }
    }

    fn way(&self, message: &TraceMessage) -> Option<Way> {
        self.x_range(message.sent_at, message.ended_at())?;
        let (from, to) = (self.rows.y(message.from)?, self.rows.y(message.to)?);
        let (middle, clearance) = (self.rows.y_between(from, to), CLEARANCE.copysign(to - from));
        let ends_at_event = self.view.events.iter().any(|it| (it.process, it.at) == (message.to, message.arrives_at));
        let (from, to) = (from + clearance, to - if ends_at_event { 2.0 * clearance } else { clearance });
        let held_at = message.sent_at + Span((message.latency().0 as f32 * (middle - from) / (to - from)) as u64);
        Some(Way([
            (message.sent_at, from),
            (held_at, middle),
            (held_at + message.delay, middle),
            (message.arrives_at, to),
        ]))
    }

    /// Returns where a message in flight will arrive, if its whole way is one straight line.
    fn straight_target(&self, message: &TraceMessage, way: &Way) -> Option<Point> {
        let is_in_flight = message.ended_at().is_none() && self.view.now < message.arrives_at;
        let is_straight = message.delay == Span::ZERO && message.sent_at >= self.axis.start;
        (is_in_flight && is_straight).then(|| point(self.axis.x(message.arrives_at), way.y_at(message.arrives_at)))
    }

    /// Draws a message as far as it has come, and returns the corners of its line.
    fn draw_message(
        &self,
        canvas: &mut SceneCanvas<'_>,
        arrows: &mut Arrows,
        message: &TraceMessage,
        way: &Way,
        has_words: bool,
    ) -> Vec<Point> {
        let place = |at: Time| point(self.axis.x(at), way.y_at(at.max(self.axis.start)));
        let (hue, end) = (hue_class(message.content.hue), message.ended_at().unwrap_or(self.view.now));
        let [(sent_at, start_y), (held_at, _), (released_at, _), (arrives_at, _)] = way.0;
        let is_lost = matches!(message.fate, MessageFate::Lost(_));
        // A loss on the way is drawn between rows, however early or late it was.
        let tip_at = if is_lost && end < arrives_at { end.max(held_at).min(released_at) } else { end.min(arrives_at) };
        let mut from = if sent_at < self.axis.start { place(sent_at) } else { point(self.axis.x(sent_at), start_y) };
        let (tip, mut corners, mut fault) = (place(tip_at), vec![from], None);
        if message.delay > Span::ZERO && tip_at > held_at {
            let (held, released) = (place(held_at), place(released_at.min(tip_at)));
            arrows.line(canvas, "strand", hue, from, held);
            arrows.line(canvas, "strand absent", hue, held, released);
            fault = Some((Rect::between(held, released).inflate(0.0, 2.0), "delayed"));
            corners.extend([held, released]);
            from = if tip_at > released_at { released } else { point((tip.x - 8.0).max(held.x), tip.y) };
        }
        corners.push(tip);
        if is_lost && end <= arrives_at {
            let short_by = if end == arrives_at { OUTAGE_HALF_WIDTH + 2.0 } else { 0.0 };
            let cross = tip.lerp(from, (short_by / (tip.y - from.y).abs().max(1.0)).min(1.0));
            let mark = arrows.lost(canvas, hue, from, cross);
            // Requests pile up at a receiver that is down, and its outage explains them all.
            fault = (end < arrives_at || message.content.role == MessageRole::Response).then_some((mark, "lost"));
        } else if let Some(target) = self.straight_target(message, way).filter(|_| canvas.facts.is_animated) {
            canvas.avoid_line(from, tip);
            canvas.sprites.push(growing_arrow(message, hue, from, target));
        } else {
            arrows.arrow(canvas, hue, from, tip);
            let is_held = (held_at..released_at).contains(&end);
            canvas.needs_every_frame |= message.ended_at().is_none() && end < arrives_at && !is_held;
        }
        if end > arrives_at {
            // It waits along its receiver's row.
            let handled = place(end);
            arrows.line(canvas, "strand absent", hue, tip, handled);
            if is_lost {
                fault = Some((arrows.lost(canvas, hue, handled, handled), "lost"));
            } else if has_words {
                let wait = Rect::between(tip, handled).inflate(0.0, OUTAGE_HALF_WIDTH + CLEARANCE);
                let label =
                    Label::new(TextStyle::MUTED, &[canvas.say(&say!("the {noun} waits", noun = noun(message)))]);
                canvas.label(label.at(Anchor::below(wait)).max_width(wait.width()));
            }
        }
        if let Some((mark, word)) = fault.filter(|_| has_words) {
            let wordings = [canvas.say(&say!("{noun} {word}", noun = noun(message))), word.to_owned()];
            // Other arrows are close at a receiver, and among many clients on a phone.
            let is_tight = is_lost && (end == arrives_at || (canvas.is_narrow && canvas.view.clients.len() > 2));
            let label =
                wrapping_label(TextStyle::FAULT.class("halo"), &wordings[usize::from(is_tight)..]).max_width(64.0);
            let label = if is_lost { label.at(Anchor::right_of(mark.inflate(-2.0, 0.0))) } else { label };
            let above = [0.0, 7.0].map(|shift| Anchor::above(mark.translate(point(shift, 0.0))));
            canvas.label(
                above.into_iter().fold(label, Label::at).around(mark).priority(Priority::High).key(message.id.0.into()),
            );
        }
        corners
    }
}

/// Returns a message's whole arrow, which slides out of its sender's row.
fn growing_arrow(message: &TraceMessage, hue: &'static str, from: Point, to: Point) -> (Cue, Sprite) {
    let (length, mut arrow) = (from.distance(to), Arrows::default());
    arrow.add_arrow(hue, point(-length, 0.0), Point::default());
    let sprite = Sprite {
        markup: html! { g.illustration { (arrow.markup()) } },
        frame: Pose { at: from, degrees: from.direction_degrees(to) },
        window: Some(Rect::new(0.0, -ARROW_WINDOW_WIDTH / 2.0, length + 1.0, ARROW_WINDOW_WIDTH)),
        movement: Movement::through(&[0.0, length].map(Pose::at_x)),
    };
    let looks = fingerprint(&[hash_point(from), hash_point(to), hash_text(hue)]);
    (Cue::new(looks, Period::between(message.sent_at, message.arrives_at)), sprite)
}

/// Makes a message pressable. A press on one that has arrived goes back to when it was in flight.
fn draw_target(canvas: &mut SceneCanvas<'_>, message: &TraceMessage, corners: &[Point]) {
    let d: String = corners.windows(2).map(|leg| line_path(leg[0], leg[1])).collect();
    let has_arrived = matches!(message.fate, MessageFate::Delivered(_) | MessageFate::Queued);
    let in_flight_at = has_arrived.then(|| message.arrives_at.0 - message.latency().0 / 3);
    canvas
        .add_markup(html! { path.trace-target data-message=(message.id.0) data-in-flight-us=[in_flight_at] d=(d) {} });
    if let Some(&tip) = corners.last().filter(|_| canvas.facts.selection == Selection::Message(message.id)) {
        canvas.symbol("select", tip, &selection_brackets_path(12.0, 5.0));
    }
}

/// Puts a message's key on the first half of its way, and its words beside that. The rows begin at `left`.
fn draw_content(canvas: &mut SceneCanvas<'_>, message: &TraceMessage, from: Point, middle: Point, left: f32) {
    let content = &message.content;
    if !content.key.is_empty() {
        let half_width = key_width(canvas, &content.key) / 2.0;
        let places = [1.15, 1.4, 0.7].map(|part| Rect::around(from.lerp(middle, part), half_width, KEY_HALF_HEIGHT));
        if let Some(bounds) = canvas.reserve_first_free(&places) {
            draw_key(canvas, &content.key, content.hue, bounds);
        }
    }
    let mut label = match content.role {
        MessageRole::Retry => {
            let retry = Wording::new(TextStyle::STRONG.class("halo"), &canvas.say(&noun(message)));
            let carried = content.words.first().map_or_default(|words| canvas.say(words));
            Label::of(retry.clone().line(TextStyle::PLAIN.class("halo"), &carried)).or(retry).priority(Priority::High)
        }
        _ if content.words.is_empty() => return,
        MessageRole::Response => wrapping_label(TextStyle::MUTED.class("halo"), &canvas.say_each(&content.words)),
        _ => wrapping_label(TextStyle::PLAIN.class("halo"), &canvas.say_each(&content.words)),
    };
    let rise = (middle.y - from.y).abs().max(1.0);
    let gap = 4.0 + (12.0 * (middle.x - from.x) / rise).min(10.0);
    // A request's words stay near its sender, however many rows it crosses.
    let is_near_sender = matches!(content.role, MessageRole::Request | MessageRole::Retry);
    let parts = if is_near_sender { [22.0, 9.0, 36.0].map(|px| (px / rise).min(1.2)) } else { [0.8, 0.4, 1.3] };
    // Among many clients a response follows closely, and words between the two arrows could belong to either.
    let prefers_left = is_near_sender && canvas.view.clients.len() > 2;
    let farther = (content.role == MessageRole::Retry).then_some(1.0);
    for at in parts.into_iter().chain(farther).map(|part| from.lerp(middle, part)) {
        let (before, after) = (Anchor::end(point(at.x - gap, at.y)), Anchor::start(point(at.x + gap, at.y)));
        label = if prefers_left && from.x < left + LEFT_WORDS_ROOM {
            label.at(after)
        } else if prefers_left {
            label.at(before).at(after)
        } else {
            label.at(after).at(before)
        };
    }
    // Among several clients' arrows on a phone, a long label would seem to belong to the next one.
    let phone_width = if content.role == MessageRole::Request && canvas.view.clients.len() > 1 { 36.0 } else { 66.0 };
    canvas.label(label.max_width(canvas.desktop_or_phone(140.0, phone_width)).key(u64::from(message.id.0) << 32));
}
