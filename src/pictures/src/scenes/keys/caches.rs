//! Caches with their keys on shelves, in front of a database. A key that gets a new home flies there, and arrives
//! uncached.

use core::fmt::Write as _;

use maud::html;
use model::view::scene::{KeyHome, KeysView, MachineLoad};
use model::words::{format_span, say};
use sim::Span;

use super::label_above_database;
use super::ring::Ring;
use crate::canvas::{Anchor, Label, Point, Rect, TextStyle, point};
use crate::layout::ProcessArea;
use crate::number::Coord;
use crate::scenes::machines::{NameWidths, TWO_LINE_RADIUS, Tone};
use crate::scenes::scene_canvas::SceneCanvas;
use crate::scenes::traffic::{Stream, is_overflowing};

/// The number of dots that stand for all keys.
const KEY_DOT_COUNT: u32 = 100;
/// The time that keys take to fly to their new homes, in µs.
const FLIGHT_US: f32 = 900_000.0;
const ROW_MIN: f32 = 24.0;
/// The least height of a row whose shelf has a caption.
const CAPTIONED_ROW_MIN: f32 = 38.0;
const SHELF_WIDTH_MIN: f32 = 36.0;

/// Returns a cache's hue. The fifth isn't umber, which is too like the second.
fn cache_hue(cache: usize) -> &'static str {
    ["t1", "t2", "t3", "t4", "t6", "t5"][cache % 6]
}

/// The places of the shelves, and of the dots on them.
struct CacheGrid {
    left: f32,
    right: f32,
    top: f32,
    dot_spacing: f32,
    height: f32,
    dot_pitch: f32,
    all_keys: u32,
}

impl CacheGrid {
    fn row_y(&self, row: usize) -> f32 {
        self.top + self.dot_spacing * (row as f32 + 0.5)
    }

    fn dot_count(&self, keys: u32) -> usize {
        ((keys * KEY_DOT_COUNT + self.all_keys / 2) / self.all_keys) as usize
    }

    fn dot_position(&self, row: usize, nth: usize) -> Point {
        let lines = ((self.height - 3.0) / self.dot_pitch).floor().max(1.0);
        let (column, line) = (nth / lines as usize, nth % lines as usize);
        let y = self.row_y(row) + self.dot_pitch * (line as f32 + 0.5 - lines / 2.0);
        point(self.left + 2.0 + self.dot_pitch * (column as f32 + 0.5), y)
    }
}

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &KeysView, database: MachineLoad, floor: f32) {
    let (ring, width) = (Ring::lay_out(canvas, floor), canvas.width);
    let rows = (view.homes.len() + usize::from(view.next.is_some())).min((floor / ROW_MIN) as usize);
    let homes = &view.homes[..view.homes.len().min(rows)];
    let unit =
        2.0 * (ring.client_half_size.y - 2.0) / homes.iter().map(|home| home.load.calls).sum::<u32>().max(1) as f32;
    let all_keys: u32 = view.homes.iter().map(KeyHome::key_count).sum();
    let stayed: u32 = view.homes.iter().enumerate().filter_map(|(row, home)| home.keys_by_origin.get(row)).sum();
    let moved = if view.placement.is_some() { all_keys.saturating_sub(stayed) } else { 0 };
    explain_keys(canvas, moved > 0);
    let entrance =
        super::draw_database(canvas, view, database, ring.centre.y - 8.0, unit, canvas.desktop_or_phone(40.0, 24.0));
    draw_queue_wait_label(canvas, database, view.database_timeout, ring.centre.y - 67.0);
    let names = NameWidths::of(canvas, homes.iter().map(|home| home.load.id).chain(view.next));
    let pitch = ((floor - 8.0) / rows as f32).min(76.0);
    let radius = (pitch / 2.0 - 2.0).min(if canvas.is_narrow && !names.can_wrap() { 12.0 } else { TWO_LINE_RADIUS });
    let (left, right) =
        (ring.right_edge_x() + 12.0, (width * canvas.desktop_or_phone(0.7, 0.68)).min(entrance.x - 16.0));
    let half_size = names.ring_half_size(radius, right - left - SHELF_WIDTH_MIN - 4.0);
    let x = (ring.right_edge_x() + width * canvas.desktop_or_phone(0.11, 0.09)).max(left + half_size.x);
    let corner = point(x + half_size.x + 4.0, ring.centre.y - pitch * rows as f32 / 2.0);
    let shelves = lay_out_caches(homes, corner, right, pitch);
    let changed_at = view.placement.as_ref().and_then(|placement| placement.changed_at).filter(|_| moved > 0);
    let flown = changed_at.map_or(1.0, |at| canvas.view.at.since(at).0 as f32 / FLIGHT_US);
    canvas.needs_every_frame |= flown < 1.0;
    let misses = |home: &KeyHome| {
        home.load.calls as f32 * (1.1 - home.cached.unwrap_or(0) as f32 / home.key_count().max(1) as f32)
    };
    let miss_unit = (unit * database.calls as f32).min(70.0) / homes.iter().map(misses).sum::<f32>().max(1.0);
    let (mut outlet, mut inlet) = (ring.centre.y - ring.client_half_size.y + 2.0, entrance.y);
    ring.draw(canvas, view, |first, now| match (cache_hue(now.into()), first == now) {
        (hue, true) if moved > 0 => ([hue, " is-unchanged"].concat(), false),
        (hue, is_same) => (hue.to_owned(), !is_same),
    });
    let client = ring.draw_client(canvas);
    for (row, home) in homes.iter().enumerate() {
        let (id, y) = (home.load.id, shelves.row_y(row));
        let (calls, missed) =
            (unit * home.load.calls as f32, if canvas.is_down(id) { 0.0 } else { miss_unit * misses(home) });
        let (from, to) =
            (point(ring.centre.x + ring.client_half_size.x, outlet + calls / 2.0), point(x - half_size.x, y));
        let fate = if canvas.is_down(id) { "is-fault" } else { "t0" };
        canvas.draw_stream(client, id, Stream { from, to, width: calls, is_downward: false, hue: fate });
        let (from, to) = (point(shelves.right, y), point(entrance.x, inlet + missed / 2.0));
        canvas.draw_stream(id, database.id, Stream { from, to, width: missed, is_downward: false, hue: "t0" });
        (outlet, inlet) = (outlet + calls, inlet + missed);
        canvas.draw_ring(id, ProcessArea { at: point(x, y), half_size }, cache_hue(row), Tone::Plain);
        draw_cache(canvas, &shelves, home, row, flown < 1.0 && has_remapped_keys(homes, row));
    }
    if let Some(next) = view.next.filter(|_| homes.len() < rows) {
        let body = ProcessArea { at: point(x, shelves.row_y(homes.len())), half_size };
        canvas.draw_ring(next, body, "t0 absent is-idle", Tone::Faint);
        canvas.label(Label::new(TextStyle::FAINT, &["not in use"]).at(Anchor::right_of(body.bounds())));
    }
    draw_keys(canvas, &shelves, homes, flown);
    if moved > 0 {
        let percent = (100 * moved + all_keys / 2) / all_keys;
        ring.draw_caption(canvas, [&format!("{percent}% of keys"), "have a new home"], &format!("{percent}% moved"));
    }
}

/// Adds the dots to the key, and the two kinds of pieces that the ring has once keys have moved.
fn explain_keys(canvas: &mut SceneCanvas<'_>, has_moved: bool) {
    canvas.add_to_key(html! { circle.solid.t1 r="5" {} }, "1% of keys, cached");
    canvas.add_to_key(html! { circle.hollow.t1 r="5" {} }, "not cached");
    if has_moved {
        let [moved, stayed] = if canvas.is_narrow { ["moved", "stayed"] } else { ["new home", "same home"] };
        canvas.add_to_key(html! { path.arc.t1 d="M-3-2H3" {} }, moved);
        canvas.add_to_key(html! { path.arc.t1.is-unchanged d="M-3 2H3" {} }, stayed);
    }
}

/// Says how long a call that joins the database's queue now will wait, unless that is next to nothing.
fn draw_queue_wait_label(canvas: &mut SceneCanvas<'_>, database: MachineLoad, timeout: Span, y: f32) {
    let tenths = database.capacity.and_then(|capacity| (10 * database.queued).checked_div(capacity)).unwrap_or(0);
    if tenths > 0 {
        let style = if is_overflowing(database) { TextStyle::FAULT } else { TextStyle::STRONG };
        let wait = canvas.say(&say!("{whole}.{tenth} s in [queue]", whole = tenths / 10, tenth = tenths % 10));
        canvas.label(label_above_database(canvas, y, style, &[&wait]));
    }
    if (1..u64::from(tenths) * 100_000).contains(&timeout.0) {
        canvas.label(label_above_database(
            canvas,
            y - 14.0,
            TextStyle::FAULT,
            &[&["timeout ", &format_span(timeout)].concat()],
        ));
        canvas.label(label_above_database(canvas, y - 28.0, TextStyle::FAULT, &["too late to cache", "too late"]));
    }
}

/// Whether a cache has gained keys from another, or lost some to one.
fn has_remapped_keys(homes: &[KeyHome], row: usize) -> bool {
    let first_here = |home: &KeyHome| home.keys_by_origin.get(row).copied().unwrap_or(0);
    let kept = first_here(&homes[row]);
    kept < homes[row].key_count() || kept < homes.iter().map(first_here).sum::<u32>()
}

/// Places the shelves from a corner on, with the largest dots that fit the fullest.
fn lay_out_caches(homes: &[KeyHome], corner: Point, right: f32, pitch: f32) -> CacheGrid {
    let all_keys = homes.iter().map(KeyHome::key_count).sum::<u32>().max(1);
    let height = if pitch >= CAPTIONED_ROW_MIN { (pitch - 20.0).min(34.0) } else { pitch - 6.0 };
    let mut shelves =
        CacheGrid { left: corner.x, right, top: corner.y, dot_spacing: pitch, height, dot_pitch: 15.5, all_keys };
    let most = homes.iter().map(|home| shelves.dot_count(home.key_count())).max().unwrap_or(0).max(24);
    while shelves.dot_pitch > 3.0 && shelves.dot_position(0, most).x + shelves.dot_pitch / 2.0 > right {
        shelves.dot_pitch -= 0.5;
    }
    shelves
}

/// Draws a shelf. While keys fly to or from it, its dots don't show the share that is cached, so that isn't given.
fn draw_cache(canvas: &mut SceneCanvas<'_>, shelves: &CacheGrid, home: &KeyHome, row: usize, is_changing: bool) {
    let (y, half) = (shelves.row_y(row), shelves.height / 2.0);
    canvas.rect("queue", point(shelves.left, y - half), point(shelves.right, y + half));
    canvas.reserve(Rect { left: shelves.left, top: y - half, right: shelves.right, bottom: y + half });
    if shelves.dot_spacing >= CAPTIONED_ROW_MIN {
        let percent = (100 * home.cached.unwrap_or(0) + home.key_count() / 2) / home.key_count().max(1);
        let style = if percent < 50 && !is_changing { TextStyle::FAULT } else { TextStyle::MUTED }.class("halo");
        let label = if is_changing {
            Label::new(style, &["keys remapped", "remapped"])
        } else {
            Label::new(style, &[format!("{percent}% cached"), format!("{percent}%")])
        };
        canvas.label(
            label
                .at(Anchor::start(point(shelves.left + 1.0, y - half - 8.0)))
                .max_width(shelves.right - shelves.left + 16.0),
        );
    }
}

/// Draws each key on its shelf, or on its way there from the end of its first one. Until it leaves, it looks as it did
/// there. `flown` is the share of the flight's time that has passed.
fn draw_keys(canvas: &mut SceneCanvas<'_>, shelves: &CacheGrid, homes: &[KeyHome], flown: f32) {
    let radius = shelves.dot_pitch * 0.34;
    let circle = format!("m-{0} 0a{0} {0} 0 1 0 {1} 0a{0} {0} 0 1 0-{1} 0", Coord(radius), Coord(2.0 * radius));
    let mut left_behind: Vec<usize> = homes
        .iter()
        .enumerate()
        .map(|(row, home)| shelves.dot_count(home.keys_by_origin.get(row).copied().unwrap_or(0)))
        .collect();
    // For each hue, the keys that aren't cached and those that are.
    let mut paths = vec![[String::new(), String::new()]; homes.len()];
    for (row, home) in homes.iter().enumerate() {
        let (cached, count) = (shelves.dot_count(home.cached.unwrap_or(0)), home.keys_by_origin.len());
        let mut keys = 0;
        // Its own keys come first.
        for origin in (0..count).map(|nth| (row + nth) % count) {
            let before = shelves.dot_count(keys);
            keys += home.keys_by_origin[origin];
            for nth in before..shelves.dot_count(keys) {
                let (mut at, mut owner, mut is_cached) = (shelves.dot_position(row, nth), row, nth < cached);
                if let Some(slot) = left_behind.get_mut(origin).filter(|_| origin != row && flown < 1.0) {
                    let part = (flown * 1.3 - 0.01 * nth as f32).clamp(0.0, 1.0);
                    at = shelves.dot_position(origin, *slot).lerp(at, part * part * (3.0 - 2.0 * part));
                    *slot += 1;
                    if part < 0.25 {
                        (owner, is_cached) = (origin, is_warm(&homes[origin], origin));
                    }
                }
                let _ = write!(paths[owner][usize::from(is_cached)], "M{} {}{circle}", Coord(at.x), Coord(at.y));
            }
        }
    }
    for (row, [hollow, solid]) in paths.iter().enumerate() {
        canvas.path(&["key solid ", cache_hue(row)].concat(), solid);
        canvas.path(&["key hollow ", cache_hue(row)].concat(), hollow);
    }
}

/// Whether a cache has most of the keys that have always been its own.
fn is_warm(home: &KeyHome, row: usize) -> bool {
    2 * home.cached.unwrap_or(0) >= home.keys_by_origin.get(row).copied().unwrap_or(0)
}
