//! Membership changes: the cluster as it is now, and a table of its voters after each step.

mod steps;
mod table;

use core::f32::consts::TAU;

use model::view::{NodeView, Role, Status};
use reactive_graph::prelude::*;
use sim::ProcessId;

use self::steps::{Step, is_link_cut_at};
use super::scene_canvas::SceneCanvas;
use crate::canvas::{Point, point};
use crate::lab::snapshot::Snapshot;
use crate::stage::layout::ProcessArea;
use crate::stage::name::abbreviate;
use crate::stage::node::epoch_class;

/// Said of a server that has been down from the start. A lesson can reword it with `phrases`.
const NEVER_STARTED_LABEL: &str = "never started";

/// The ellipse on which the servers stand, clockwise from the top.
#[derive(Clone, Copy)]
struct Ring {
    centre: Point,
    radii: Point,
    server_radius: f32,
}

pub(super) fn draw(canvas: &mut SceneCanvas<'_>) {
    let snapshot = canvas.state.snapshot.get();
    let (width, height, is_even) = (canvas.width, canvas.height, snapshot.view.nodes.len().is_multiple_of(2));
    let (ring, client, table_corner) = if canvas.is_narrow {
        let bottom = (height * 0.36).clamp(96.0, 136.0);
        let radii = point(if is_even { 76.0 } else { 70.0 }, (bottom / 2.0 - 20.0) * if is_even { 1.3 } else { 1.0 });
        let centre = point(width / 2.0, bottom / 2.0 + if is_even { 0.0 } else { 2.0 });
        let client = if is_even { point(18.0, centre.y) } else { point(width - 40.0, 15.0) };
        (Ring { centre, radii, server_radius: 15.0 }, client, point(0.0, bottom))
    } else {
        let right = width * 0.38;
        let radii = point((right / 2.0 - 44.0) * if is_even { 1.35 } else { 1.05 }, (height / 2.0 - 46.0).min(110.0));
        let centre = point(right / 2.0, height / 2.0 + 12.0);
        let client = point(if is_even { centre.x } else { right - 18.0 }, (centre.y - radii.y - 44.0).max(15.0));
        (Ring { centre, radii, server_radius: 19.0 }, client, point(right + 14.0, 0.0))
    };
    let steps = steps::steps_until_cursor(&snapshot);
    table::draw(canvas, &steps, table_corner);
    // The ring shows the table's last row, because a newcomer may not know yet that it is a member.
    let members = steps.last().copied().unwrap_or_default();
    for server in &snapshot.view.nodes {
        draw_server(canvas, &snapshot, server, &members, ring);
    }
    draw_clients(canvas, &snapshot, client);
    let is_member = |id| members.voters.is_empty() || members.voters.contains(id) || members.learners.contains(id);
    for link in snapshot.view.links.iter().filter(|link| link.b.index() < snapshot.view.nodes.len()) {
        if link.is_cut() || (is_member(link.a) && is_member(link.b)) {
            canvas.route_straight(link.a, link.b);
        }
    }
}

fn draw_server(canvas: &mut SceneCanvas<'_>, snapshot: &Snapshot, server: &NodeView, members: &Step, ring: Ring) {
    let (id, count) = (server.id, snapshot.view.nodes.len());
    let turn = (id.index() as f32 - if count.is_multiple_of(2) { 0.5 } else { 0.0 }) / count as f32 * TAU;
    let (sine, cosine) = turn.sin_cos();
    let at = point(ring.centre.x + ring.radii.x * sine, ring.centre.y - ring.radii.y * cosine);
    let (is_voter, is_learner) =
        (members.voters.is_empty() || members.voters.contains(id), members.learners.contains(id));
    let leader = snapshot.leader();
    let is_behind = leader.is_some_and(|leader| server.log.last_index + 1 < leader.log.first_index);
    let is_cut_off = members.cut_off.contains(id)
        || leader.is_some_and(|leader| is_behind && is_link_cut_at(snapshot, leader.id, id, snapshot.view.at));
    let is_absent = snapshot.was_never_up(id, snapshot.view.at);
    let (tone, role) = match server.status {
        _ if !is_voter && !is_learner => ("faint", "not a member"),
        _ if is_absent => ("strong is-fault", NEVER_STARTED_LABEL),
        Status::Down => ("strong is-fault", "down"),
        Status::Paused => ("strong is-fault", "paused"),
        Status::Up if server.role == Role::Leader => ("strong", "leader"),
        Status::Up if is_cut_off => ("strong is-fault", "cut off"),
        Status::Up if is_behind => ("strong", "loads snapshot"),
        Status::Up if is_learner => ("muted", "learner"),
        Status::Up if server.role == Role::Candidate => ("muted", "candidate"),
        Status::Up => ("muted", "voter"),
    };
    let (class, lettering) = match server.role {
        Role::Leader if server.status != Status::Down => ("is-filled ", "on-solid "),
        _ if is_learner => ("absent ", ""),
        _ => (if is_voter { "" } else { "is-member " }, ""),
    };
    let (hue, body) = (
        epoch_class(if is_voter || is_learner { server.epoch } else { 0 }),
        ProcessArea { at, half_size: point(ring.server_radius, ring.server_radius) },
    );
    canvas.draw_ring_outline(id, body, &[class, hue].concat());
    canvas.arrangement.bodies[id.index()] = body;
    if !is_absent {
        canvas.draw_fault_badge(body, server.status);
    }
    let name = abbreviate(&canvas.process_name(id), 2, &snapshot.view.nodes);
    canvas.old_text(&["mid name is-large ", lettering, hue].concat(), at, &name);
    let (anchor, offset) = match (canvas.is_narrow, sine < 0.01, cosine > 0.0) {
        (true, true, _) => ("end", point(-ring.server_radius - 6.0, 0.0)),
        (true, false, _) => ("", point(ring.server_radius + 8.0, 0.0)),
        (false, _, true) => ("mid", point(0.0, -ring.server_radius - 12.0)),
        (false, _, false) => ("mid", point(0.0, ring.server_radius + 11.0)),
    };
    let role = canvas.in_lesson_terms(role);
    canvas.old_label(&["halo ", anchor, " ", tone].concat(), point(at.x + offset.x, at.y + offset.y), 92.0, &[role]);
}

/// Draws the clients side by side, each linked to the server that it would ask.
fn draw_clients(canvas: &mut SceneCanvas<'_>, snapshot: &Snapshot, first: Point) {
    for (nth, client) in (0_u8..).zip(&snapshot.view.clients) {
        canvas.draw_client(client.id, point(first.x + 8.0 * f32::from(nth), first.y));
        canvas.route_straight(client.id, client.target_server.unwrap_or(ProcessId(0)));
    }
}
