//! Keys and their homes: caches that have lost their keys, a hot key that overloads its home, or a stampede.

mod caches;
mod hot_key;
mod ring;
mod stampede;

use model::view::scene::{KeysView, MachineLoad};

use super::designs::DesignComparison;
use super::scene_canvas::SceneCanvas;
use super::traffic::{is_overflowing, rate_text};
use crate::canvas::{Point, point};

/// The hue of the hot key.
const HOT_KEY_HUE: &str = "t2";
const FLAME_PATH: &str = "M0-9C1-4 6-3 6 2A6 6 0 0 1-6 2C-6-1-4-2-3.5-4.5-2.5-3-2-2.5-1.5-2.5-1-4-1.5-6.5 0-9Z";
/// Half of the width of the database.
const DATABASE_HALF_WIDTH: f32 = 19.0;

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &KeysView) {
    let comparison =
        DesignComparison::record_and_fit_height(canvas, &view.designs, (canvas.height * 0.25).clamp(54.0, 92.0));
    let floor = canvas.height - if comparison.has_several_designs() { comparison.height() + 10.0 } else { 0.0 };
    match (&view.homes[..], view.database) {
        ([cache], Some(database)) if cache.cached.is_some() && view.placement.is_none() => {
            stampede::draw(canvas, view, cache, database, &comparison, floor);
        }
        ([first, ..], Some(database)) if first.cached.is_some() => caches::draw(canvas, view, database, floor),
        _ => hot_key::draw(canvas, view, floor),
    }
    if comparison.has_several_designs() {
        comparison.draw(canvas, point(0.0, floor + 10.0), canvas.width, &[]);
    }
}

/// Draws the database at the right edge, behind a queue that is as wide as its capacity. `unit` is the width of one call a
/// second. Returns the upper corner of the queue's entrance.
fn draw_database(canvas: &mut SceneCanvas<'_>, load: MachineLoad, y: f32, unit: f32, queue_length: f32) -> Point {
    let right = canvas.width - 1.0;
    let half = (unit * load.capacity.unwrap_or(load.calls) as f32 / 2.0).clamp(4.0, 14.0);
    let entrance = point(right - 2.0 * DATABASE_HALF_WIDTH - 2.0 - queue_length, y - half);
    canvas.draw_database(load.id, point(right - 2.0 * DATABASE_HALF_WIDTH, y - 20.0), point(right, y + 20.0));
    canvas.draw_queue(load, entrance, point(entrance.x + queue_length, y + half));
    let class = if load.excess() > 0 { "end strong is-fault halo" } else { "end strong halo" };
    canvas.old_text(class, point(right, y - 45.0), &["load ", &rate_text(load.calls)].concat());
    if let Some(capacity) = load.capacity {
        canvas.old_text("end muted halo", point(right, y - 31.0), &["capacity ", &rate_text(capacity)].concat());
    }
    if is_overflowing(load) {
        canvas.draw_overflow(point(entrance.x, y + half + 1.0), (unit * load.excess() as f32).min(queue_length), 40.0);
        canvas.old_text("end strong is-fault", point(right, y + half + 51.0), &rate_text(load.excess()));
        canvas.old_text("end strong is-fault", point(right, y + half + 65.0), "refused");
    }
    entrance
}
