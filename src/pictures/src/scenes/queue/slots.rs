//! A server's workers, as square slots that each hold a request.

use model::view::scene::queue::Request;

use super::marks::Marks;
use crate::canvas::{Point, Rect, point};
use crate::number::write_path_command;
use crate::scenes::scene_canvas::SceneCanvas;

const PITCH_MIN: f32 = 9.5;
const COLUMNS_MAX: u32 = 8;

/// The layout of the slots. Its methods take the middle of their left edge.
#[derive(Clone, Copy)]
pub(in crate::scenes) struct Slots {
    count: u32,
    /// The number of workers that a slot stands for.
    per_slot: u32,
    rows: u32,
    pitch: f32,
}

impl Slots {
    pub(in crate::scenes) fn new(workers: u32, height: f32, pitch_max: f32) -> Self {
        let square = if workers <= 3 { workers } else { workers.isqrt() };
        let rows = square.min((height / PITCH_MIN) as u32).max(1);
        let per_slot = workers.div_ceil(rows * COLUMNS_MAX).max(1);
        Self { count: workers.div_ceil(per_slot), per_slot, rows, pitch: (height / rows as f32).min(pitch_max) }
    }

    pub(in crate::scenes) fn width(self) -> f32 {
        self.count.div_ceil(self.rows) as f32 * self.pitch
    }

    pub(in crate::scenes) fn bounds(self, at: Point) -> Rect {
        Rect::between(at, point(at.x + self.width(), at.y)).inflate(0.0, self.rows as f32 * self.pitch / 2.0)
    }

    /// Returns the centre of the nth slot.
    pub(in crate::scenes) fn place(self, at: Point, nth: u32) -> Point {
        let (column, row) = ((nth / self.rows) as f32 + 0.5, (nth % self.rows) as f32 + 0.5);
        point(at.x + self.pitch * column, self.bounds(at).top + self.pitch * row)
    }

    pub(in crate::scenes) fn draw(self, canvas: &mut SceneCanvas<'_>, at: Point, active: &[Request]) {
        let (mut d, mut marks, side) = (String::new(), Marks::new(self.pitch * 0.3), self.pitch);
        for nth in 0..self.count {
            let centre = self.place(at, nth);
            write_path_command(&mut d, 'M', &[centre.x - side / 2.0, centre.y - side / 2.0]);
            write_path_command(&mut d, 'l', &[side, 0.0, 0.0, side, -side, 0.0]);
            d.push('z');
            if let Some(request) = active.get((nth * self.per_slot) as usize) {
                marks.request(centre, *request);
            }
        }
        canvas.path("worker-slot", &d);
        marks.draw(canvas);
        canvas.reserve(self.bounds(at));
    }
}
