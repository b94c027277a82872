//! A queue as a tube, whose head is at the right.

use model::view::scene::queue::Request;

use super::marks::{Marks, fill_level};
use crate::canvas::symbols::pipe_path;
use crate::canvas::{Point, Rect, point};
use crate::number::{round_up_to_nice, write_path_command};
use crate::scenes::scene_canvas::SceneCanvas;

/// The least and the greatest distance between two marks.
const PITCH_MIN: f32 = 9.5;
const PITCH_MAX: f32 = 17.0;
const ROWS_MAX: u32 = 4;
/// The greatest height of a tube whose requests form a band, and the width of a step in that band.
const BAND_HEIGHT_MAX: f32 = 46.0;
const BAND_STEP: f32 = 3.0;
/// The space behind the last place.
const TAIL: f32 = 7.0;

#[derive(Clone, Copy)]
pub(super) struct Tube {
    pub bounds: Rect,
    /// The number of requests in the length of one place. With more than one, they form a band instead of marks.
    per_place: u32,
    rows: u32,
    pitch: Point,
    /// The x at which the first place begins.
    head: f32,
    /// Whether the queue has more places than are drawn.
    is_cut_off: bool,
}

impl Tube {
    /// Lays out a queue of up to `limit` requests, on a scale at which `room` holds at least `places`.
    pub(super) fn new(room: Rect, places: u32, limit: u32) -> Self {
        let head = room.right - (room.height() / 2.0).min(14.0) - 1.0;
        let (length, places) = ((head - room.left - TAIL).max(PITCH_MIN), places.max(1));
        let columns = (length / PITCH_MIN) as u32;
        let rows_max = (((room.height() - 4.0) / PITCH_MIN) as u32).clamp(1, ROWS_MAX);
        let per_place =
            if places <= columns * rows_max { 1 } else { round_up_to_nice(places.div_ceil(columns).into()) as u32 };
        let rows = places.div_ceil(per_place * columns);
        let height = room.height().min(if per_place > 1 { BAND_HEIGHT_MAX } else { rows as f32 * PITCH_MAX + 11.0 });
        let pitch =
            point((length / places.div_ceil(per_place * rows) as f32).min(PITCH_MAX), (height - 4.0) / rows as f32);
        let end = head - pitch.x * limit.div_ceil(per_place * rows) as f32 - TAIL;
        let bounds = Rect { left: end.max(room.left), ..room.inflate(0.0, (height - room.height()) / 2.0) };
        Self { bounds, per_place, rows, pitch, head, is_cut_off: end < room.left - PITCH_MIN }
    }

    /// Returns the x that a queue of some length reaches back to.
    pub(super) fn reach(&self, requests: u32) -> f32 {
        self.head - self.pitch.x * requests as f32 / (self.per_place * self.rows) as f32
    }

    /// Returns the centre of the nth mark from the head.
    pub(super) fn place(&self, nth: u32) -> Point {
        let (column, row) = ((nth / self.rows) as f32 + 0.5, (nth % self.rows) as f32 + 0.5);
        point(self.head - self.pitch.x * column, self.bounds.bottom - 2.0 - self.pitch.y * row)
    }

    /// Draws it with its requests, the next to be served first. `class` styles its walls.
    pub(super) fn draw(&self, canvas: &mut SceneCanvas<'_>, queue: &[Request], class: &str) {
        self.draw_walls(canvas, class);
        if self.per_place > 1 {
            self.draw_band(canvas, queue);
        } else {
            let mut marks = Marks::new(self.pitch.x.min(self.pitch.y) * 0.39);
            (0..).zip(queue).for_each(|(nth, request)| marks.request(self.place(nth), *request));
            marks.draw(canvas);
        }
        canvas.reserve(self.bounds);
    }

    /// Draws a queue that is too long for a mark each. Like a mark, the band drains towards the timeout, and is hollow and
    /// red where nobody waits.
    fn draw_band(&self, canvas: &mut SceneCanvas<'_>, queue: &[Request]) {
        let (top, bottom) = (self.bounds.top + 4.0, self.bounds.bottom - 4.0);
        let mut start = 0;
        let step = (self.per_place as f32 * BAND_STEP / self.pitch.x).ceil() as usize;
        let samples: Vec<_> =
            queue.chunks(step).map(|group| (group.len() as u32, group[group.len() / 2].patience)).collect();
        for run in samples.chunk_by(|one, next| (one.1 == 0) == (next.1 == 0)) {
            let (right, mut level) = (self.reach(start), String::new());
            write_path_command(&mut level, 'M', &[right, bottom]);
            for &(count, patience) in run {
                start += count;
                write_path_command(&mut level, 'V', &[bottom - (bottom - top) * fill_level(patience)]);
                write_path_command(&mut level, 'H', &[self.reach(start)]);
            }
            write_path_command(&mut level, 'V', &[bottom]);
            let (from, to) = (point(self.reach(start).min(right - 1.0), top), point(right, bottom));
            if run[0].1 == 0 {
                canvas.rect("request is-abandoned is-fault", from, to);
            } else {
                canvas.rect("request t1", from, to);
                canvas.path("solid t1", &level);
            }
        }
    }

    fn draw_walls(&self, canvas: &mut SceneCanvas<'_>, class: &str) {
        if !self.is_cut_off {
            return canvas.path(class, &pipe_path(self.bounds, true));
        }
        let (Rect { left, top, right, bottom }, height) = (self.bounds, self.bounds.height());
        let (mouth, mut d) = ((height / 4.0).min(7.0), String::new());
        for (y, across) in [(top, height), (bottom, -height)] {
            write_path_command(&mut d, 'M', &[left, y]);
            d.push_str("h2m3 0h3m3 0");
            write_path_command(&mut d, 'H', &[right - mouth]);
            write_path_command(&mut d, 'a', &[mouth, height / 2.0, 0.0, 0.0, 1.0, 0.0, across]);
        }
        canvas.path(class, &d);
    }
}
