//! A server's ring in its row: name, epoch, election timer and votes.

use core::f32::consts::TAU;

use maud::{Markup, html};
use model::view::{NodeView, Role, RoleDetail, Status};
use model::words::epoch_ring_label;

use super::ReplicaScene;
use crate::canvas::fingerprint::hash_value;
use crate::dom::number::{Coord, sin_cos};
use crate::stage::name;
use crate::stage::node::timer_arc_path;

impl ReplicaScene {
    /// Whether the rings have room for the epoch. Otherwise the status line shows it.
    pub(super) fn has_large_rings(&self) -> bool {
        let view = &self.snapshot.view;
        let digits = view.nodes.iter().map(|node| node.epoch).max().unwrap_or(0).max(1).ilog10() as usize + 1;
        let letters = if self.has_values() { 6 } else { view.epoch_word.len() + 1 + digits };
        // Two digits are spaced tightly, so they count as one.
        let letters = letters - usize::from(digits == 2);
        self.scene.ring_radius >= 25.0 + 2.5 * (letters as f32 - 6.0)
    }

    /// Hashes what [`Self::draw_ring`] shows beyond the server's view.
    pub(crate) fn ring_fingerprint(&self, node: &NodeView) -> u64 {
        hash_value(&(self.replica(node).election, node.role_detail, self.has_large_rings(), self.is_unstarted(node)))
    }

    pub(crate) fn draw_ring(&self, node: &NodeView) -> Markup {
        let (view, radius, election) = (&self.snapshot.view, self.scene.ring_radius, self.replica(node).election);
        let is_up = node.status != Status::Down;
        let timer = self.election_timer(node).filter(|_| is_up && node.heartbeat_timer.is_none());
        let has_epoch = self.has_large_rings() && is_up && node.epoch > 0 && !self.is_monitor(node);
        let epoch = epoch_ring_label(view.epoch_word, node.epoch);
        let is_candidate = is_up && node.role == Role::Candidate && !election.voters.is_empty();
        let voters = election.deciding_voters(election.votes);
        let corner = Coord(radius * 0.78);
        html! {
            @if let Some(timer) = timer { path.timer d=(timer_arc_path(timer, view.at, self.scene.timer_radius())) {} }
            circle.focus-ring r=(Coord(radius + 7.0)) {}
            @if self.is_monitor(node) {
                @let half = radius * 0.8;
                rect.ring.t0 x=(Coord(-half)) y=(Coord(-half)) width=(Coord(2.0 * half)) height=(Coord(2.0 * half)) rx="6" {}
            } @else {
                circle.ring r=(Coord(radius)) {}
            }
            @if node.role_detail == Some(RoleDetail::Learner) { circle.ring.is-inner r=(Coord(radius - 3.5)) {} }
            @if is_candidate { path.votes-won d=(vote_segments_path(election.votes.intersection(voters).len(), voters.len(), radius)) {} }
            @if node.status == Status::Paused {
                path.bars d={ "M" (Coord(-radius * 0.5)) " " (Coord(-radius * 0.86)) "v" (Coord(radius * 1.72)) "m" (Coord(radius)) " 0v" (Coord(-radius * 1.72)) } {}
            }
            @if let Some(name) = name::draw_condensed_name(self.short_server_name(node.id), if self.is_monitor(node) { radius * 0.8 } else { radius }, 6.0, if has_epoch { -1.0 } else { 4.5 }) { (name) } @else {
                text.pt.is-long[node.name.len() > 2].is-alone[!has_epoch] y=(if has_epoch { "-1" } else { "6.5" }) { (self.short_server_name(node.id)) }
            }
            @if has_epoch { " " text.pt-term.is-tight[node.epoch >= 10] y="12.5" { (epoch) } }
            @if !is_up && !self.is_unstarted(node) {
                g.crashed transform={ "translate(" (corner) " -" (corner) ")" } { circle r="9" {} path.fault-x d="M-4-4 4 4M4-4-4 4" {} }
            }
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
