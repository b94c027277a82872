//! Rooms and the machines in them. A room without power is dark.

use model::view::Status;
use model::view::scene::{SiteMachine, SitesView};
use sim::ProcessId;

use crate::canvas::{Point, point};
use crate::dom::number::Coord;
use crate::stage::layout::ProcessArea;
use crate::stage::scenes::scene_canvas::SceneCanvas;

pub(super) const ROOF_HEIGHT: f32 = 10.0;
/// The height of the line with a room's name.
pub(super) const CAPTION_HEIGHT: f32 = 22.0;
pub(super) const ROOM_GAP: f32 = 7.0;
const BOLT_PATH: &str = "M1.5-7-4.5 1H-.5L-1.5 7 4.5-1H.5Z";

/// Draws the rooms at the top of the canvas, and returns their lower edge.
pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &SitesView) -> f32 {
    let fits_one_line = canvas.height < 300.0;
    let top = if view.shared_by_all.is_empty() { 1.0 } else { draw_shared_dependencies(canvas, view) };
    if view.rooms.is_empty() {
        let corner = point(canvas.width, top + if fits_one_line { 40.0 } else { 54.0 });
        draw_machines(canvas, view, &view.machines.iter().collect::<Vec<_>>(), point(0.0, top), corner);
        return corner.y;
    }
    let within = |room: ProcessId| view.machines.iter().filter(move |machine| machine.room == Some(room));
    let ids = view.rooms.iter().map(|room| room.id);
    let rooms: Vec<ProcessId> = ids.filter(|id| !view.moves.is_empty() || within(*id).next().is_some()).collect();
    // On a phone, machines that are dragged need two rows to be large enough.
    let is_compact = (fits_one_line && (!canvas.is_narrow || view.moves.is_empty())) || !view.bill.is_empty();
    let (pitch, bottom) =
        ((canvas.width - 2.0 + ROOM_GAP) / rooms.len() as f32, top + if is_compact { 62.0 } else { 88.0 });
    for (nth, &id) in rooms.iter().enumerate() {
        let (from, to) =
            (point(1.0 + pitch * nth as f32, top), point(1.0 + pitch * (nth + 1) as f32 - ROOM_GAP, bottom));
        let (is_dark, name, y) = (is_off(canvas, id), canvas.process_name(id), bottom - CAPTION_HEIGHT / 2.0);
        draw_room(canvas, from, to, &name, is_dark);
        let (hue, free) =
            (if is_dark { "on-dark-fault" } else { "muted" }, to.x - from.x - canvas.old_text_width("name", &name));
        canvas.symbol(&["bolt ", hue].concat(), point(to.x - 11.0, y), BOLT_PATH);
        if is_dark && free > 56.0 {
            canvas.old_label("end strong on-dark-fault", point(to.x - 20.0, y), free - 32.0, &["no power", "off"]);
        }
        let half = point((to.x - from.x) / 2.0 - 2.0, CAPTION_HEIGHT / 2.0 - 1.0);
        canvas.arrangement.bodies[id.index()] = ProcessArea { at: point(from.x.midpoint(to.x), y), half_size: half };
        let area = ProcessArea {
            at: from.lerp(to, 0.5),
            half_size: point(half.x + ROOM_GAP, (to.y - from.y) / 2.0 + ROOM_GAP),
        };
        canvas.arrangement.moves.extend(view.moves.iter().filter(|it| it.onto == id).map(|it| (it.clone(), area)));
        let inside: Vec<_> = within(id).collect();
        draw_machines(
            canvas,
            view,
            &inside,
            point(from.x + 3.0, top + ROOF_HEIGHT),
            point(to.x - 3.0, bottom - CAPTION_HEIGHT),
        );
        if inside.is_empty() && !is_dark {
            canvas.old_label(
                "faint mid",
                point(area.at.x, area.at.y - 5.0),
                2.0 * half.x,
                &["drag a machine here", "drag one here"],
            );
        }
    }
    bottom
}

fn is_off(canvas: &SceneCanvas<'_>, id: ProcessId) -> bool {
    canvas.view.nodes[id.index()].status != Status::Up
}

/// Draws a room or a zone between two corners, with its name at the bottom.
pub(super) fn draw_room(canvas: &mut SceneCanvas<'_>, from: Point, to: Point, name: &str, is_dark: bool) {
    let (left, right, eaves) = (Coord(from.x), Coord(to.x), Coord(from.y + ROOF_HEIGHT));
    let d = format!(
        "M{left} {eaves}L{} {}L{right} {eaves}V{}H{left}Z",
        Coord(from.x.midpoint(to.x)),
        Coord(from.y),
        Coord(to.y)
    );
    canvas.path(if is_dark { "walls is-dark" } else { "walls" }, &d);
    let at = point(from.x + 7.0, to.y - CAPTION_HEIGHT / 2.0);
    canvas.old_label(if is_dark { "name on-dark" } else { "name" }, at, to.x - from.x - 24.0, &[name]);
}

/// Draws a bracket over all rooms, with whatever they all depend on. Returns its lower edge.
fn draw_shared_dependencies(canvas: &mut SceneCanvas<'_>, view: &SitesView) -> f32 {
    let is_any_off = view.shared_by_all.iter().any(|cause| is_off(canvas, cause.id));
    canvas.path(if is_any_off { "harm" } else { "axis" }, &format!("M1 22V12H{}V22", Coord(canvas.width - 1.0)));
    let pitch = canvas.width / view.shared_by_all.len() as f32;
    for (nth, cause) in view.shared_by_all.iter().enumerate() {
        let (name, at) = (canvas.process_name(cause.id), point(pitch * (nth as f32 + 0.5), 12.0));
        let words =
            canvas.old_longest_fitting_text("", pitch - 24.0, &[format!("{name}: shared by all machines"), name]);
        canvas.draw_plain_ring(
            cause.id,
            ProcessArea { at, half_size: point(canvas.old_text_width("", &words) / 2.0 + 10.0, 10.0) },
            "t0",
        );
        canvas.old_text(if is_off(canvas, cause.id) { "mid strong is-fault" } else { "mid muted" }, at, &words);
    }
    26.0
}

/// Draws machines between two corners, in as many rows as makes them largest.
fn draw_machines(canvas: &mut SceneCanvas<'_>, view: &SitesView, all: &[&SiteMachine], from: Point, to: Point) {
    let (width, height) = (to.x - from.x, to.y - from.y);
    let size = |rows: usize| (width / all.len().div_ceil(rows) as f32).min(height / rows as f32);
    let rows = (1..=all.len()).rev().max_by(|one, other| size(*one).total_cmp(&size(*other))).unwrap_or(1);
    let (columns, radius) = (all.len().div_ceil(rows).max(1), (size(rows) / 2.0 - 2.0).min(21.0));
    let pitch = point((width / columns as f32).min(2.0 * radius + 14.0), height / rows as f32);
    for (row, machines) in all.chunks(columns).enumerate() {
        for (column, machine) in machines.iter().enumerate() {
            let x = from.x + width / 2.0 + pitch.x * (column as f32 + 0.5 - machines.len() as f32 / 2.0);
            let (at, is_dark) =
                (point(x, from.y + pitch.y * (row as f32 + 0.5)), machine.room.is_some_and(|id| is_off(canvas, id)));
            let class = match view.active {
                _ if is_dark => "is-off on-dark",
                _ if !machine.is_running => "is-off",
                Some(active) if active == machine.id => "is-plain is-leading",
                _ => "is-plain",
            };
            canvas.draw_named_ring(machine.id, at, radius, class);
            if !machine.is_running && !is_off(canvas, machine.id) {
                canvas.draw_fault_badge(ProcessArea { at, half_size: point(radius, radius) }, Status::Down);
            }
        }
    }
}
