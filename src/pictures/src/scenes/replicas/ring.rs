//! A server's ring in its row: name, epoch, election timer and votes.

use core::f32::consts::TAU;

use maud::{Html, html};
use model::view::{NodeKind, NodeView, Role, RoleDetail, Status, TimerView, View};
use model::words::epoch_ring_label;
use sim::Time;

use super::ReplicaScene;
use crate::canvas::fingerprint::hash_value;
use crate::canvas::symbols::{draw_fault_badge, fault_badge_circle};
use crate::canvas::{Anchor, Canvas, Point, Rect, TextStyle, Wording, point};
use crate::layout::Layout;
use crate::layout::names::name_room;
use crate::motion::CueSink;
use crate::number::{Coord, sin_cos};
use crate::timers;

/// The width of an abbreviated name, in rows that have no rings.
const SHORT_NAME_WIDTH: f32 = 90.0;
/// The distance from a ring's centre down to the baseline of its epoch.
const EPOCH_BASELINE: f32 = 11.5;
/// Half of the width of a ring's heaviest stroke, which shows a candidate's votes.
const RING_HALF_STROKE: f32 = 2.5;

/// Returns each server's name as its ring shows it.
pub(super) fn abbreviations(view: &View, layout: &Layout) -> Vec<String> {
    let width =
        if layout.ring_radius > 0.0 { name_room(NodeKind::Service, layout.ring_radius) } else { SHORT_NAME_WIDTH };
    let metrics = layout.viewport.metrics();
    view.nodes.iter().map(|node| metrics.abbreviate(TextStyle::SMALL_NAME, width, &node.name, &view.nodes)).collect()
}

/// Whether the latest epoch fits under the name in a ring.
pub(super) fn has_room_for_epoch(view: &View, layout: &Layout) -> bool {
    let label = epoch_ring_label(view.epoch_word, view.nodes.iter().map(|node| node.epoch).fold(1, u64::max));
    let corner = point(layout.viewport.metrics().width(TextStyle::PLAIN, &label) / 2.0, EPOCH_BASELINE);
    layout.ring_radius >= 22.0 && corner.distance(Point::default()) <= layout.ring_radius - RING_HALF_STROKE
}

impl ReplicaScene {
    /// Hashes what [`Self::draw_ring`] shows beyond the server's view.
    pub(crate) fn ring_fingerprint(&self, node: &NodeView) -> u64 {
        hash_value(&(
            self.replica(node).election,
            node.role_detail,
            self.layout.ring_radius.to_bits(),
            self.has_large_rings,
            self.is_unstarted(node),
        ))
    }

    /// Returns the timer that a server has around its ring.
    fn arc_timer(&self, node: &NodeView) -> Option<TimerView> {
        self.election_timer(node).filter(|_| node.status != Status::Down && node.heartbeat_timer.is_none())
    }

    pub(super) fn still_time(&self, node: &NodeView) -> Option<Time> {
        timers::still_time(node, self.is_animated, self.snapshot.view.at)
    }

    /// Cues a server's election timer: around its ring, and in its row.
    pub(crate) fn cue_timers(&self, node: &NodeView, sink: CueSink<'_>) {
        if let Some(timer) = self.arc_timer(node) {
            timers::cue_arc(node, timer, &self.layout, sink);
        }
        if let Some((timer, bar)) = self.timer_bar(node) {
            bar.cue(node, timer, sink);
        }
    }

    pub(crate) fn draw_ring(&self, canvas: &mut Canvas, node: &NodeView) -> Html {
        let (view, radius, election) = (&self.snapshot.view, self.layout.ring_radius, self.replica(node).election);
        let is_up = node.status != Status::Down;
        let has_epoch =
            self.has_large_rings && !self.is_introductory && is_up && node.epoch > 0 && !self.is_monitor(node);
        let epoch = epoch_ring_label(view.epoch_word, node.epoch);
        let is_candidate = is_up && node.role == Role::Candidate && !election.voters.is_empty();
        let voters = election.deciding_voters(election.votes);
        let (at, room) = (self.layout.position(node.id), point(name_room(NodeKind::Service, radius), 2.0 * radius));
        let name = canvas.metrics.fit_name(self.short_server_name(node.id), "", room).unwrap_or_default();
        let badge = fault_badge_circle(Rect::around(Point::default(), radius, radius));
        let has_badge = node.status != Status::Up && !self.is_unstarted(node);
        if has_badge {
            canvas.reserve(Rect::between(badge.0, point(badge.0.x + badge.1, badge.0.y - badge.1)).translate(at));
        }
        html! {
            @if let Some((timer, now)) = self.arc_timer(node).zip(self.still_time(node)) {
                (timers::draw_arc(&timers::remaining_arc_path(timer, now, Point::default(), self.layout.timer_radius())))
            }
            circle.focus-ring r=(Coord(radius + 7.0)) {}
            circle.ring.t0[self.is_monitor(node)] r=(Coord(radius)) {}
            @if node.role_detail == Some(RoleDetail::Learner) { circle.ring.is-inner r=(Coord(radius - 3.5)) {} }
            @if is_candidate { path.votes-won d=(vote_segments_path(election.votes.intersection(voters).len(), voters.len(), radius)) {} }
            (canvas.text_in_group(at, Anchor::middle(point(0.0, if has_epoch { -8.0 } else { 0.0 })), &name))
            @if has_epoch { " " (canvas.text_in_group(at, Anchor::middle(point(0.0, 7.5)), &Wording::new(TextStyle::MUTED, &epoch))) }
            @if has_badge { (draw_fault_badge(node.status, badge)) }
        }
    }
}

/// Returns the path of one ring segment per vote, clockwise from the top.
pub(crate) fn vote_segments_path(votes: u8, voters: u8, radius: f32) -> String {
    let point = |turns: f32| {
        let (sin, cos) = sin_cos(turns / f32::from(voters) * TAU);
        format!("{} {}", Coord(radius * sin), Coord(-radius * cos))
    };
    let large = if voters == 1 { " 0 1 1 " } else { " 0 0 1 " };
    let radii = format!("A{0} {0}", Coord(radius));
    let mut path = String::new();
    for nth in (0..votes.min(voters)).map(f32::from) {
        path += &["M", &point(nth + 0.06), &radii, large, &point(nth + 0.94)].concat();
    }
    path
}
