//! A server's mark: its outline, name, epoch, timers and fault badge.

use maud::{Html, html};
use model::View;
use model::view::{NodeKind, NodeView, Status, TimerView};
use model::words::epoch_ring_label;
use sim::Time;

use crate::canvas::symbols::{cylinder_path, draw_fault_badge, fault_badge_circle, pipe_path};
use crate::canvas::{Anchor, Canvas, Point, Rect, TextStyle, Wording, point};
use crate::layout::Layout;
use crate::layout::names::name_room;
use crate::motion::CueSink;
use crate::number::Coord;
use crate::timers;

/// The radius of the smallest mark that has a line under its name.
const TWO_LINE_RADIUS_MIN: f32 = 22.0;

/// Returns the bounds of a server with its timers.
pub(super) fn outer_bounds(at: Point, layout: &Layout) -> Rect {
    Rect::around(at, layout.timer_radius(), layout.timer_radius())
}

fn has_two_lines(layout: &Layout) -> bool {
    !layout.is_crowd() && layout.ring_radius >= TWO_LINE_RADIUS_MIN
}

/// Returns a server's name as its mark shows it, if all of it fits there.
pub(super) fn whole_name(node: &NodeView, layout: &Layout) -> Option<Wording> {
    let (radius, metrics) = (layout.ring_radius, layout.viewport.metrics());
    let styles = [
        (30.0, 0.7, TextStyle::INITIAL.larger(5)),
        (17.0, 0.7, TextStyle::INITIAL),
        (10.0, 0.85, TextStyle::NAME),
        (7.0, 1.0, TextStyle::SMALL_NAME),
    ];
    let (.., style) = styles.into_iter().find(|(radius_min, share, style)| {
        radius >= *radius_min && metrics.width(*style, &node.name) <= share * name_room(node.kind, layout.ring_radius)
    })?;
    Some(Wording::new(style, &node.name))
}

/// Draws a server around the origin, with its timers as they are at `now`. Without that, [`cue_timers`] has them.
pub(crate) fn draw_server_mark(
    node: &NodeView,
    layout: &Layout,
    view: &View,
    now: Option<Time>,
    canvas: &mut Canvas,
) -> Html {
    let (at, radius) = (layout.position(node.id), layout.ring_radius);
    if !layout.is_crowd() {
        canvas.reserve(outer_bounds(at, layout));
    }
    let body = |x: f32, y: f32| Rect::around(Point::default(), radius * x, radius * y);
    html! {
        @if node.status.is_up_or_paused() { (draw_timers(node, layout, now)) }
        circle.focus-ring r=(Coord(layout.link_end_radius() + 4.0)) {}
        @match node.kind {
            NodeKind::Service => circle.ring r=(Coord(radius)) {},
            NodeKind::Database => path.ring d=(cylinder_path(body(0.84, 0.95), radius * 0.19)) {},
            NodeKind::Queue => path.ring d=(pipe_path(body(1.1, 0.72), true)) {},
        }
        (draw_name_and_epoch(node, layout, view, canvas))
        @if layout.is_crowd() && node.machine.is_faulty() { circle.odd cx=(Coord(radius * 0.75)) cy=(Coord(-radius * 0.75)) r="2.2" {} }
        (draw_badge(node, layout))
    }
}

pub(super) fn draw_badge(node: &NodeView, layout: &Layout) -> Html {
    let half = layout.ring_radius * 0.88;
    draw_fault_badge(node.status, fault_badge_circle(Rect::around(Point::default(), half, half)))
}

fn draw_name_and_epoch(node: &NodeView, layout: &Layout, view: &View, canvas: &mut Canvas) -> Html {
    let (style, width) = (TextStyle::SMALL_NAME, name_room(node.kind, layout.ring_radius));
    let mut words = whole_name(node, layout).unwrap_or_else(|| {
        let width = if layout.ring_radius < 9.0 { 0.0 } else { width };
        Wording::new(style, &canvas.metrics.abbreviate(style, width, &node.name, &view.nodes))
    });
    if has_two_lines(layout) {
        let epoch = match node.status {
            Status::Down => "down".to_owned(),
            _ if view.epoch_word.is_empty() => node.latest_timestamp.clone(),
            _ if node.keeps_log || node.epoch > 0 => epoch_ring_label(view.epoch_word, node.epoch),
            _ => String::new(),
        };
        if canvas.text_width(TextStyle::MUTED, &epoch) <= 1.8 * layout.ring_radius {
            // The space isn't drawn. It separates the two words for screen readers and speech input.
            words = words.line(TextStyle::MUTED, [" ", &epoch].concat().trim_ascii_end());
        }
    }
    // A cylinder's words are below its lid.
    let y = match node.kind {
        NodeKind::Database => layout.ring_radius * 0.12,
        _ if has_two_lines(layout) => -2.0,
        _ => 0.0,
    };
    canvas.text_in_group(layout.position(node.id), Anchor::middle(point(0.0, y)), &words)
}

/// Returns a server's election timer, unless it has heartbeats to send.
fn election_timer(node: &NodeView) -> Option<TimerView> {
    node.election_timer.filter(|_| node.heartbeat_timer.is_none())
}

fn draw_timers(node: &NodeView, layout: &Layout, now: Option<Time>) -> Html {
    html! {
        @if let Some(timer) = node.heartbeat_timer.filter(|_| !layout.is_crowd()) { (timers::draw_ticks(timer, now, layout)) }
        @if let Some(timer) = election_timer(node) {
            @if !layout.is_crowd() { circle.timer-track r=(Coord(layout.timer_radius())) {} }
            @if let Some(now) = now {
                @if !layout.is_crowd() { (timers::draw_start_tick(timer, layout)) }
                (timers::draw_arc(&timers::remaining_arc_path(timer, now, Point::default(), layout.timer_radius())))
            }
        }
    }
}

/// Cues the timers of a server that isn't in a crowd.
pub(crate) fn cue_timers(node: &NodeView, layout: &Layout, sink: CueSink<'_>) {
    if let Some(timer) = node.heartbeat_timer {
        timers::cue_ticks(node, timer, layout, sink);
    } else if let Some(timer) = node.election_timer {
        timers::cue_start_tick(node, timer, layout, sink);
        timers::cue_arc(node, timer, layout, sink);
    }
}

/// Draws the timers of a crowd's servers as one path.
pub(crate) fn draw_crowd_timers<'a>(nodes: impl Iterator<Item = &'a NodeView>, layout: &Layout, now: Time) -> Html {
    let arc = |node: &NodeView| {
        Some(timers::remaining_arc_path(election_timer(node)?, now, layout.position(node.id), layout.timer_radius()))
    };
    timers::draw_arc(&nodes.filter_map(arc).collect::<String>())
}
