//! Replicas that merge their states: the network at the left, each replica's copy in its row, and what really happened
//! below them. Whatever a replica has added has its hue.

mod counter;
mod list;

use model::view::scene::Move;
use sim::ProcessId;

use super::machines::Tone;
use super::scene_canvas::SceneCanvas;
use crate::canvas::point;
use crate::layout::ProcessArea;

/// The room for the clients and their links.
const CLIENTS_WIDTH: f32 = 38.0;

/// The rows of the replicas.
#[derive(Clone, Copy)]
struct Rows {
    top: f32,
    row_spacing: f32,
    /// The left edge of the copies.
    left: f32,
}

impl Rows {
    fn row_y(self, row: usize) -> f32 {
        self.top + self.row_spacing * (row as f32 + 0.5)
    }
}

fn replica_colour_class(replica: usize) -> &'static str {
    crate::node::epoch_class(replica as u64 + 1)
}

/// Draws the replicas between two heights, with their links and their clients. More than two stand in a zigzag, so that
/// no link passes behind one. It starts at the right, so that with three no link crosses a client's.
fn draw_replica_network(canvas: &mut SceneCanvas<'_>, top: f32, bottom: f32, moves: &[Move]) -> Rows {
    let count = canvas.view.nodes.len();
    let pitch = (bottom - top) / count as f32;
    let radius = (pitch / 2.0 - 1.0).min(canvas.desktop_or_phone(18.0, 14.5));
    let ids = || (0..=u8::MAX).map(ProcessId).take(count);
    let half_widths: Vec<f32> = ids().map(|id| canvas.ring_half_width(id, radius).min(canvas.width / 7.5)).collect();
    let widest_from = |row: usize| half_widths.iter().skip(row).step_by(2).copied().fold(radius, f32::max);
    let (widest_right, widest_left) = (widest_from(0), widest_from(1));
    let swing = if count > 2 { canvas.desktop_or_phone(50.0, 32.0).max(widest_left + 5.0) } else { 0.0 };
    let first = canvas.desktop_or_phone(72.0, 54.0).max(CLIENTS_WIDTH + widest_left.max(widest_right - swing));
    let left = first + widest_left.max(swing + widest_right) + canvas.desktop_or_phone(20.0, 10.0);
    let rows = Rows { top, row_spacing: pitch, left };
    let is_apart = |row: usize| {
        let mut across =
            canvas.view.links.iter().filter(|link| link.a.index() < row && (row..count).contains(&link.b.index()));
        across.all(|link| link.a_to_b_cut && link.b_to_a_cut)
    };
    let walls: Vec<usize> = (1..count).filter(|row| is_apart(*row)).collect();
    if count > 2 && walls.len() == count - 1 {
        // The walls say it all, so the cut links fade.
        canvas.rect(
            "veil",
            point(first - 4.0, rows.row_y(0) + 4.0),
            point(first + swing + 4.0, rows.row_y(count - 1) - 4.0),
        );
    }
    for id in ids() {
        let at = point(first + swing * (1 - id.index() % 2) as f32, rows.row_y(id.index()));
        let body = ProcessArea { at, half_size: point(half_widths[id.index()], radius) };
        canvas.draw_ring(id, body, replica_colour_class(id.index()), Tone::Plain);
        let area =
            ProcessArea { at: point(canvas.width / 2.0, at.y), half_size: point(canvas.width / 2.0, pitch / 2.0) };
        canvas.arrangement.moves.extend(moves.iter().filter(|it| it.onto == id).map(|it| (it.clone(), area)));
    }
    for id in ids() {
        ids().filter(|other| *other > id).for_each(|other| _ = canvas.route_straight(id, other));
        let people = &canvas.facts.lesson_text.stake.people;
        let is_named = pitch >= 60.0 && canvas.clients_of(id).first().is_some_and(|it| people.name_of(*it).is_some());
        canvas.draw_unplaced_clients(
            id,
            point(14.0, rows.row_y(id.index())),
            point(0.0, if id.index() == 0 { 14.0 } else { -14.0 }),
            is_named,
        );
    }
    for y in walls.into_iter().map(|row| top + pitch * row as f32) {
        canvas.line("partition", point(0.0, y), point(canvas.width, y));
        canvas.add_to_key(maud::html! { path.partition d="M-10 0H10" {} }, "no connection");
    }
    rows
}
