//! Message marks: hollow for a request, solid for a yes, struck through for a no, and cells for data.

use maud::{Html, html};
use model::view::{LostMessageView, MessageShape, MessageView};
use sim::Time;

use crate::canvas::fingerprint::fingerprint;
use crate::canvas::{Anchor, Canvas, Metrics, Point, TextStyle, Wording, point};
use crate::layout::Layout;
use crate::node::{epoch_class, selection_brackets_path};
use crate::number::{Coord, sin_cos};
use crate::snapshot::Selection;
use crate::timeline::path::{Path, PathsByStyle};

const TAG_PATH: &str = "M-9-6.5H4L10.5 0 4 6.5H-9Z";
const ARROWHEAD_PATH: &str = "M-3.2-3.6 3.6 0-3.2 3.6Z";
pub(crate) const CROSS_PATH: &str = "M-4.5-4.5 4.5 4.5M4.5-4.5-4.5 4.5";
/// The most cells drawn on a message. The rest are shown as a count.
const CELLS_MAX: usize = 4;

/// Draws a message in flight at `at`. Its direction never changes, so it only has to be moved.
pub(crate) fn draw_message(view: &MessageView, layout: &Layout, at: Point, picked: bool) -> Html {
    let heading = direction_degrees(view, layout);
    let place = format!("translate({} {})", Coord(at.x), Coord(at.y));
    let tag = is_drawn_as_tag(&view.shape);
    // Rows leave no room for labels, but the client shows its request and the logs show the entries.
    let is_bare = !layout.has_ring();
    let reach = half_length(&view.shape, heading).min(if is_bare { 8.5 } else { f32::MAX });
    html! {
        g.msg.(hue_class(view.epoch)).is-beat[view.shape == MessageShape::Heartbeat] data-msg=(view.kind) data-message=(view.id.0) transform=(place) {
            circle.hit r="12" {}
            @if !tag && !is_bare {
                path.msg-trail d={ "M" (Coord(-reach - 20.0)) " 0H" (Coord(-reach - 2.0)) } transform={ "rotate(" (Coord(heading)) ")" } {}
            }
            (draw_message_shape(&view.shape, heading, is_bare))
            @if !tag {
                path.msg-head d=(ARROWHEAD_PATH) transform={ "rotate(" (Coord(heading)) ") translate(" (Coord(reach + 5.0)) " 0)" } {}
            } @else if has_words(view) && !is_bare {
                (draw_message_label(&view.label, heading, layout))
            }
            @if picked { path.select d=(selection_brackets_path((reach + 6.0).clamp(15.0, 34.0), 6.0)) {} }
        }
    }
}

/// Draws the words that travel with a message. Two that leave a node together have them on opposite sides.
fn draw_message_label(label: &str, heading: f32, layout: &Layout) -> Html {
    let (sin, cos) = sin_cos(heading.to_radians());
    let at = point(0.0, if sin > 0.05 { 17.0 } else { -16.0 });
    let anchor = match () {
        () if sin.abs() <= 0.6 || cos.abs() <= 0.05 => Anchor::middle(at),
        () if cos < 0.0 => Anchor::end(at),
        () => Anchor::start(at),
    };
    draw_moving_text(layout.viewport.metrics(), TextStyle::STRONG_CODE.class("halo message-label"), anchor, label)
}

/// Draws text on a canvas of its own, because labels can't make way for something that moves in every frame.
fn draw_moving_text(metrics: Metrics, style: TextStyle, anchor: Anchor, text: &str) -> Html {
    Canvas::new((0.0, 0.0), metrics).text_in_group(Point::default(), anchor, &Wording::new(style, text))
}

/// Hashes a message's appearance, except for its position and its label's text.
pub(crate) fn fingerprint_of(view: &MessageView, layout: &Layout, picked: bool) -> u64 {
    let epochs = match &view.shape {
        MessageShape::Entries(epochs) => {
            epochs.iter().fold(epochs.len() as u64, |all, epoch| fingerprint(&[all, *epoch]))
        }
        MessageShape::PeerRequest => 101,
        MessageShape::PeerReply => 102,
        MessageShape::PeerRefusal => 103,
        MessageShape::Heartbeat => 104,
        MessageShape::Ack => 105,
        MessageShape::LogMismatch => 106,
        MessageShape::Request => 107,
        MessageShape::Reply => 108,
        MessageShape::Rejection => 109,
    };
    let turn = u64::from(direction_degrees(view, layout).to_bits()) << 1 | u64::from(picked);
    fingerprint(&[epochs, view.epoch, turn, u64::from(view.label.is_empty()), view.kind.as_ptr() as u64])
}

fn direction_degrees(view: &MessageView, layout: &Layout) -> f32 {
    layout.position(view.from).direction_degrees(layout.position(view.to))
}

/// Whether a message has words that travel with it, where there is room for them.
pub(crate) fn has_words(view: &MessageView) -> bool {
    is_drawn_as_tag(&view.shape) && !view.label.is_empty()
}

const fn is_drawn_as_tag(shape: &MessageShape) -> bool {
    matches!(shape, MessageShape::Request | MessageShape::Reply | MessageShape::Rejection)
}

/// Draws a crowd's messages as one path per style, so hundreds cost no more per frame than a few. The selected one gets
/// brackets.
pub fn draw_batched_messages(all: &[MessageView], layout: &Layout, picked: Selection, now: Time, still: bool) -> Html {
    let mut marks = PathsByStyle::default();
    let mut chosen = None;
    for m in all {
        let at = layout.message_position(m, now, still);
        draw_small_message(&mut marks, &m.shape, m.epoch, at, (layout.position(m.from), layout.position(m.to)));
        if picked == Selection::Message(m.id) {
            chosen = Some((m.id, at));
        }
    }
    html! {
        (marks.draw())
        @if let Some((id, at)) = chosen {
            path.select data-message=(id.0) d=(selection_brackets_path(10.0, 4.0)) transform={ "translate(" (Coord(at.x)) " " (Coord(at.y)) ")" } {}
        }
    }
}

/// Appends a small message mark to the path for its style. `way` is the sender's and the receiver's position.
pub fn draw_small_message(to: &mut PathsByStyle, shape: &MessageShape, epoch: u64, at: Point, way: (Point, Point)) {
    let (tint, Point { x, y }) = (hue_class(epoch), at);
    match shape {
        MessageShape::PeerRequest => {
            to.path_for("msg-ask", tint).move_to(x, y - 5.5).push_relative("l5.5 5.5-5.5 5.5-5.5-5.5z")
        }
        MessageShape::PeerReply => {
            to.path_for("msg-yes", tint).move_to(x, y - 5.2).push_relative("l5.2 5.2-5.2 5.2-5.2-5.2z")
        }
        MessageShape::PeerRefusal => {
            to.path_for("msg-no", tint).move_to(x, y - 5.5).push_relative("l5.5 5.5-5.5 5.5-5.5-5.5zm-5 .5l10 10")
        }
        MessageShape::Heartbeat => {
            let (from, end) = way;
            let length = from.distance(end).max(0.1);
            let (nx, ny) = (-(end.y - from.y) / length * 4.5, (end.x - from.x) / length * 4.5);
            to.path_for("msg-bar", tint).move_to(x - nx, y - ny).line_to(x + nx, y + ny)
        }
        MessageShape::Ack => to.path_for("msg-yes", tint).circle(x, y, 2.6),
        MessageShape::LogMismatch => {
            to.path_for("msg-no", tint).circle(x, y, 3.4).move_to(x - 4.5, y - 4.5).push_relative("l9 9")
        }
        MessageShape::Entries(epochs) => draw_small_cells(to, epochs, at),
        MessageShape::Request => draw_small_tag(to, "msg-op", at, way),
        MessageShape::Reply => draw_small_tag(to, "msg-op is-reply", at, way),
        MessageShape::Rejection => {
            draw_small_tag(to, "msg-op", at, way).move_to(x - 6.0, y + 6.0).push_relative("l12-12")
        }
    };
}

fn draw_small_cells<'s>(to: &'s mut PathsByStyle, epochs: &[u64], at: Point) -> &'s mut Path {
    let shown = &epochs[epochs.len().saturating_sub(3)..];
    let left = at.x - 5.0 * shown.len() as f32 + 1.0;
    for (i, epoch) in shown.iter().enumerate() {
        to.path_for("msg-cell", hue_class(*epoch))
            .move_to(left + 10.0 * i as f32, at.y - 4.0)
            .push_relative("h8v8h-8z");
    }
    to.path_for("msg-cell", hue_class(shown.last().copied().unwrap_or_default()))
}

fn draw_small_tag<'s>(
    to: &'s mut PathsByStyle,
    class: &'static str,
    at: Point,
    (from, end): (Point, Point),
) -> &'s mut Path {
    if end.x < from.x {
        return to
            .path_for(class, "is-plain")
            .move_to(at.x + 6.0, at.y - 4.5)
            .push_relative("h-8.5l-4.5 4.5 4.5 4.5h8.5z");
    }
    to.path_for(class, "is-plain").move_to(at.x - 6.0, at.y - 4.5).push_relative("h8.5l4.5 4.5-4.5 4.5h-8.5z")
}

/// Draws a lost message: a dashed outline, and a cross where it was lost.
pub(crate) fn draw_lost(view: &LostMessageView, layout: &Layout) -> Html {
    let at = layout.loss_point(&view.message, view.at);
    let heading = layout.position(view.message.from).direction_degrees(layout.position(view.message.to));
    let (sin, cos) = sin_cos(heading.to_radians());
    // Where its link passes behind a server, so does the cross.
    let servers = &layout.positions[..layout.label_sides.len()];
    if layout.has_ring() && servers.iter().any(|server| server.distance(at) < layout.ring_radius) {
        return html! { g {} };
    }
    if layout.is_crowd() {
        return html! { path.lost-x transform={ "translate(" (Coord(at.x)) " " (Coord(at.y)) ")" } d="M-3-3 3 3M3-3-3 3" {} };
    }
    html! {
        g.msg.is-lost.(hue_class(view.message.epoch)).is-beat[view.message.shape == MessageShape::Heartbeat] data-message=(view.message.id.0) transform={ "translate(" (Coord(at.x)) " " (Coord(at.y)) ")" } {
            circle.hit r="12" {}
            @if !layout.has_ring() {
                path.lost-x d=(CROSS_PATH) {}
            } @else {
                (draw_message_shape(&view.message.shape, heading, false))
                path.lost-x d=(CROSS_PATH) transform={ "translate(" (Coord(15.5 * cos)) " " (Coord(15.5 * sin)) ")" } {}
            }
        }
    }
}

/// Returns a message's colour class, which is plain if there are no epochs.
pub(crate) fn hue_class(epoch: u64) -> &'static str {
    if epoch == 0 { "is-plain" } else { epoch_class(epoch) }
}

/// Returns the distance from a mark's centre to its edge, along its heading.
fn half_length(shape: &MessageShape, heading: f32) -> f32 {
    let (sin, cos) = sin_cos(heading.to_radians());
    match shape {
        MessageShape::Entries(epochs) => {
            let half = epochs.len().min(CELLS_MAX) as f32 * 7.5 - 1.0;
            (half / cos.abs().max(0.01)).min(6.5 / sin.abs().max(0.01))
        }
        MessageShape::PeerRequest | MessageShape::PeerReply | MessageShape::PeerRefusal => 8.5,
        MessageShape::Heartbeat => 1.5,
        _ => 5.0,
    }
}

/// Draws the mark for a kind of message. If `is_bare`, entries are one unnumbered cell.
pub(crate) fn draw_message_shape(shape: &MessageShape, heading: f32, is_bare: bool) -> Html {
    match shape {
        MessageShape::PeerRequest => html! { path.msg-ask d="M0-8.5 8.5 0 0 8.5-8.5 0Z" {} },
        MessageShape::PeerReply => html! { path.msg-yes d="M0-8 8 0 0 8-8 0Z" {} },
        MessageShape::PeerRefusal => html! { path.msg-no d="M0-8.5 8.5 0 0 8.5-8.5 0ZM-8-8 8 8" {} },
        MessageShape::Heartbeat => {
            html! { path.msg-bar d="M0-7.5V7.5" transform={ "rotate(" (Coord(heading)) ")" } {} }
        }
        MessageShape::Ack => html! { circle.msg-yes r="4.6" {} },
        MessageShape::LogMismatch => html! { circle.msg-no r="5" {} path.msg-no d="M-6-6 6 6" {} },
        MessageShape::Entries(epochs) => draw_entry_cells(epochs, is_bare),
        MessageShape::Request => draw_pentagon_tag("msg-op", heading),
        MessageShape::Reply => draw_pentagon_tag("msg-op is-reply", heading),
        MessageShape::Rejection => html! { (draw_pentagon_tag("msg-op", heading)) path.msg-strike d="M-8 8 8-8" {} },
    }
}

/// Draws a tag that points towards the receiver.
fn draw_pentagon_tag(class: &'static str, heading: f32) -> Html {
    html! { path class=(class) d=(TAG_PATH) transform={ "rotate(" (Coord(heading)) ")" } {} }
}

fn draw_entry_cells(epochs: &[u64], is_bare: bool) -> Html {
    let surplus = epochs.len().saturating_sub(if is_bare { 1 } else { CELLS_MAX });
    let shown = &epochs[surplus..];
    html! {
        @for (i, epoch) in shown.iter().enumerate() {
            @let x = 15.0 * i as f32 - 7.5 * shown.len() as f32 + 1.0;
            g.cell.is-known.(hue_class(*epoch)) {
                rect x=(Coord(x)) y="-6.5" width="13" height="13" {}
                @if !is_bare && (*epoch > 0 || (i == 0 && surplus > 0)) {
                    @let text = if i == 0 && surplus > 0 { format!("+{surplus}") } else { epoch.to_string() };
                    (draw_moving_text(Metrics::DESK, TextStyle::PLAIN, Anchor::middle(point(x + 6.5, 0.0)), &text))
                }
            }
        }
    }
}
