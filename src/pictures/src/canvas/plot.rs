//! Scales, axes and the paths of a plot.

use sim::Time;

use super::{Anchor, Canvas, Label, Point, Priority, Rect, TextStyle, point};
use crate::number::write_coord;

/// A linear mapping from values to positions.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Scale {
    min: f32,
    max: f32,
    /// The positions of the least and the greatest value.
    pub start: f32,
    pub end: f32,
}

impl Scale {
    pub fn new((min, max): (f32, f32), start: f32, end: f32) -> Self {
        Self { min, max: if max > min { max } else { min + min.abs().max(1.0) }, start, end }
    }

    /// Returns a scale of µs, from the start of a run until a time.
    pub fn until(time: Time, start: f32, end: f32) -> Self {
        Self::new((0.0, time.0 as f32), start, end)
    }

    /// Returns a value's position, which is off the scale if the value is.
    pub fn unclamped(self, value: f32) -> f32 {
        self.start + (self.end - self.start) * (value - self.min) / (self.max - self.min)
    }

    pub fn at(self, value: f32) -> f32 {
        self.unclamped(value.max(self.min).min(self.max))
    }

    pub fn at_time(self, time: Time) -> f32 {
        self.at(time.0 as f32)
    }

    /// Returns the least of 1, 2, 5, 10, 20 and so on whose multiples are at least `gap` apart.
    pub fn tick_step(self, gap: f32) -> u64 {
        let least = gap * (self.max - self.min) / (self.end - self.start).abs().max(1.0);
        let mut steps = (0..54).map(|nth| [1, 2, 5][nth % 3] * 10_u64.pow(nth as u32 / 3));
        steps.find(|step| *step as f32 >= least).unwrap_or(u64::MAX)
    }

    /// Returns the multiples of `step` that are on the scale.
    pub fn ticks(self, step: u64) -> impl Iterator<Item = u64> {
        ((self.min as u64).div_ceil(step)..=self.max as u64 / step).map(move |nth| nth * step)
    }
}

/// Two scales at right angles. Values rise to the right and upwards.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Plot {
    pub x: Scale,
    pub y: Scale,
}

impl Plot {
    /// Returns a plot whose scales both start at zero.
    pub fn new(area: Rect, x_max: f32, y_max: f32) -> Self {
        Self { x: Scale::new((0.0, x_max), area.left, area.right), y: Scale::new((0.0, y_max), area.bottom, area.top) }
    }

    pub(crate) fn area(self) -> Rect {
        Rect::between(point(self.x.start, self.y.start), point(self.x.end, self.y.end))
    }

    pub(crate) fn point(self, x: f32, y: f32) -> Point {
        point(self.x.at(x), self.y.at(y))
    }

    /// Returns the path of straight lines through some values.
    pub fn line_path(self, values: &[(f32, f32)]) -> String {
        let mut d = String::new();
        for (nth, (x, y)) in values.iter().enumerate() {
            write_command(&mut d, if nth == 0 { 'M' } else { 'L' }, self.x.at(*x));
            write_command(&mut d, ' ', self.y.at(*y));
        }
        d
    }

    /// Returns the path of values that each hold until the next, and the last one until `end`.
    pub(crate) fn step_path(self, values: &[(f32, f32)], end: f32) -> String {
        let Some(first) = values.first() else { return String::new() };
        let mut d = self.line_path(&[*first]);
        for pair in values.windows(2).filter(|pair| pair[0].1 != pair[1].1) {
            write_command(&mut d, 'H', self.x.at(pair[1].0));
            write_command(&mut d, 'V', self.y.at(pair[1].1));
        }
        write_command(&mut d, 'H', self.x.at(end));
        d
    }

    /// Returns the path of the area between two series of steps. Without `low`, it reaches down to the axis.
    pub(crate) fn step_area_path(self, low: &[(f32, f32)], high: &[(f32, f32)], end: f32) -> String {
        let Some((start, _)) = high.first() else { return String::new() };
        let (mut d, axis) = (self.step_path(high, end), [(*start, self.y.min)]);
        for run in if low.is_empty() { &axis } else { low }.chunk_by(|one, next| one.1 == next.1).rev() {
            write_command(&mut d, 'V', self.y.at(run[0].1));
            write_command(&mut d, 'H', self.x.at(run[0].0));
        }
        d + "Z"
    }
}

fn write_command(d: &mut String, command: char, coordinate: f32) {
    d.push(command);
    write_coord(d, coordinate);
}

impl Canvas {
    /// Draws a horizontal axis with a tick at each multiple of `step`. Its figures need 16 px below it.
    pub(crate) fn draw_x_axis(&mut self, scale: Scale, y: f32, step: u64, format: &dyn Fn(u64) -> String) {
        let mut d = super::line_path(point(scale.start, y), point(scale.end, y));
        for value in scale.ticks(step) {
            let x = scale.at(value as f32);
            d += &super::line_path(point(x, y), point(x, y + 3.0));
            let anchor = if x == scale.start { Anchor::start } else { Anchor::middle }(point(x, y + 10.0));
            self.label(Label::new(TextStyle::FAINT, &[format(value)]).at(anchor).priority(Priority::Low));
        }
        self.path("axis", &d);
    }

    /// Draws the axis of a scale of time, in whole seconds.
    pub(crate) fn draw_seconds_axis(&mut self, scale: Scale, y: f32) {
        self.has_time_axis = true;
        self.draw_x_axis(scale, y, scale.tick_step(44.0).max(1_000_000), &|us| format!("{} s", us / 1_000_000));
    }

    /// Labels a value of a plot's vertical scale, to the left of the plot.
    pub(crate) fn label_y_value(&mut self, plot: Plot, value: f32, text: &str) {
        let anchor = Anchor::end(point(plot.x.start - 4.0, plot.y.at(value)));
        self.label(Label::new(TextStyle::FAINT, &[text]).at(anchor).at(anchor.by_bottom()).at(anchor.by_top()));
    }
}
