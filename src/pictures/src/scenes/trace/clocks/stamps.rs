//! The latest writes as a table, so that rival stamps stand one above the other.

use model::view::scene::clocks::{StampedWrite, format_reading};
use sim::Action;

use super::values::{CARD_HALF_HEIGHT, card_width, draw_card};
use crate::canvas::{Anchor, Label, Rect, TextStyle, point};
use crate::scenes::scene_canvas::SceneCanvas;

const HEADER_HEIGHT: f32 = 17.0;
const LINE_HEIGHT: f32 = 21.0;
const TIME_WIDTH: f32 = 58.0;

/// Returns the table's height. It has a third line if the lab's story has a third write and there is room.
pub(super) fn height(canvas: &SceneCanvas<'_>, spare: f32) -> f32 {
    let script = canvas.facts.lab.scenario.script.iter();
    let mut writes = script.filter(|step| matches!(&step.action, Action::Request { op, .. } if op.is_write()));
    let [low, high] = [2.0, 3.0].map(|lines| HEADER_HEIGHT + lines * LINE_HEIGHT);
    if high + LINE_HEIGHT <= spare && writes.nth(2).is_some() { high } else { low }
}

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, area: Rect, writes: &[StampedWrite]) {
    let lines = ((area.height() - HEADER_HEIGHT) / LINE_HEIGHT).round() as usize;
    let Some((latest, earlier)) = writes.split_last() else { return };
    // A lost write stands under the one that beat it, rather than under other losers.
    let rivals = earlier.iter().rev().filter(|write| writes.len() <= lines || !(latest.is_lost && write.is_lost));
    let mut writes: Vec<_> = [latest].into_iter().chain(rivals).take(lines).collect();
    writes.reverse();
    let (is_wide, gap) = (canvas.width >= 540.0, canvas.desktop_or_phone(14.0, 7.0));
    let stamp_style = TextStyle::STRONG.larger(if is_wide { 3 } else { 1 });
    let value_width = writes.iter().map(|write| card_width(canvas, write)).fold(0.0, f32::max);
    let stamp_width =
        writes.iter().map(|it| canvas.text_width(stamp_style, &it.stamp)).fold(0.0, f32::max).min(0.4 * canvas.width)
            + 1.0;
    let time_x = 2.0 + value_width + gap;
    let stamp_x = time_x + if canvas.is_narrow { 0.0 } else { TIME_WIDTH + gap };
    let remark_x = stamp_x + stamp_width + gap;
    canvas.line("guide", point(0.0, area.top), point(area.right, area.top));
    let mut column = |x: f32, width: f32, title: &str, style: TextStyle, text: &dyn Fn(&StampedWrite) -> String| {
        canvas.text(TextStyle::MUTED, Anchor::start(point(x, area.top + HEADER_HEIGHT / 2.0 + 1.0)), title);
        for (nth, write) in writes.iter().enumerate() {
            canvas.fitted_text(style, Anchor::start(point(x, line_y(area, nth))), width, &[text(write)]);
        }
    };
    if stamp_x > time_x {
        column(time_x, TIME_WIDTH, "true time", TextStyle::PLAIN, &|write| format_reading(write.at.0.cast_signed()));
    }
    column(stamp_x, stamp_width, "stamp", stamp_style, &|write| write.stamp.clone());
    for (nth, write) in writes.iter().enumerate() {
        let y = line_y(area, nth);
        draw_card(canvas, write, Rect::new(2.0, y - CARD_HALF_HEIGHT, value_width, 2.0 * CARD_HALF_HEIGHT));
        let style = if write.is_lost { TextStyle::FAULT } else { TextStyle::PLAIN };
        let label = Label::new(style.larger(if is_wide { 2 } else { 0 }), &write.remark);
        canvas.label(label.at(Anchor::start(point(remark_x, y))).within(area));
    }
}

fn line_y(area: Rect, nth: usize) -> f32 {
    area.top + HEADER_HEIGHT + LINE_HEIGHT * (nth as f32 + 0.5)
}
