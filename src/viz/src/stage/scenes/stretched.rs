//! Marks that stretch sideways until a whole name fits in them.

use sim::ProcessId;

use super::scene_canvas::SceneCanvas;
use crate::canvas::{Point, Rect, TextStyle, point};
use crate::stage::layout::ProcessArea;

/// The width from which a name takes a smaller font or two lines, and that from which it is abbreviated.
const NAME_WIDTH_USUAL: f32 = 64.0;
const NAME_WIDTH_MAX: f32 = 104.0;
const PADDING: f32 = 6.0;
/// Half of the least width and height of something that can be pressed.
const PRESSABLE_HALF_SIZE: f32 = 10.0;

impl SceneCanvas<'_> {
    /// Returns half the width of the narrowest ring that holds a name.
    pub(super) fn stretched_half_width(&self, id: ProcessId, radius: f32) -> f32 {
        let (name, inside) = (self.process_name(id), 2.0 * radius - 4.0);
        let in_one_line = self.text_width(TextStyle::SMALL_NAME, &name).min(NAME_WIDTH_MAX);
        if in_one_line <= inside {
            return radius;
        }
        let fit = |width| self.metrics.fit_name(&name, "", point(width, inside));
        let fitted = fit(NAME_WIDTH_USUAL).or_else(|| fit(in_one_line - 1.0));
        radius.max(fitted.map_or(in_one_line, |wording| wording.size(self.metrics).x) / 2.0 + PADDING)
    }

    /// Returns half the size of a small database that holds a name. It is taller for two lines.
    pub(super) fn stretched_database_half_size(&self, id: ProcessId, half_width_max: f32) -> Point {
        let half_width = self.stretched_half_width(id, 17.0).min(half_width_max);
        let is_one_line = self.text_width(TextStyle::SMALL_NAME, &self.process_name(id)) <= 2.0 * half_width - 4.0;
        point(half_width, if is_one_line { 17.0 } else { 19.5 })
    }

    /// Draws a ring of a given size, with its name in it.
    pub(super) fn draw_stretched_ring(&mut self, id: ProcessId, at: Point, half_size: Point, class: &str) {
        self.draw_pressable_ring(id, ProcessArea { at, half_size }, class);
        let inset = if half_size.x > half_size.y { 3.0 } else { 2.0 };
        // A small ring takes the small font, which keeps clear of its outline.
        let half_height = if half_size.y < 12.0 { 6.2 } else { half_size.y - 2.0 };
        if half_size.y >= 7.5 {
            self.draw_name_in_mark(id, "", Rect::around(at, half_size.x - inset, half_height));
        }
    }

    /// Draws a ring without any words. One that is smaller than a finger gets a larger body.
    pub(super) fn draw_pressable_ring(&mut self, id: ProcessId, body: ProcessArea, class: &str) {
        self.draw_plain_ring(id, body, class);
        self.arrangement.bodies[id.index()].half_size =
            point(body.half_size.x.max(PRESSABLE_HALF_SIZE), body.half_size.y.max(PRESSABLE_HALF_SIZE));
    }
}
