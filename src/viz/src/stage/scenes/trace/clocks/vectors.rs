//! Vector clocks: the last two writes' pasts as shaded areas, and their vectors entry by entry.

use model::view::scene::clocks::WriteVector;
use sim::ProcessId;

use crate::canvas::{Anchor, Label, Point, Priority, Rect, TextStyle, Wording, point};
use crate::stage::scenes::scene_canvas::SceneCanvas;
use crate::stage::scenes::trace::{LIFELINE_OVERSHOOT, Trace, hue_class, wrapping_label};
use crate::stage::timeline::path::PathsByStyle;

pub(super) const TABLE_HEIGHT: f32 = 52.0;
const LINE_HEIGHT: f32 = 17.0;
/// The distance by which a past reaches beyond its outer rows, and beyond its last events.
const PAST_PADDING: Point = point(5.0, 11.0);

/// Shades each write's past: every row up to its last event that the write could have known of.
pub(super) fn draw_pasts(canvas: &mut SceneCanvas<'_>, trace: &Trace<'_>, writes: &[WriteVector]) {
    let (mut areas, left) = (PathsByStyle::default(), trace.axis.left - LIFELINE_OVERSHOOT + 2.0);
    for write in writes.iter().rev() {
        let edge: Vec<_> = trace.rows.all.iter().map(|&(id, _)| trace.point(id, write.past[id.index()]?)).collect();
        let mut widest = Point::default();
        for neighbours in edge.split(Option::is_none) {
            let (Some(Some(first)), Some(Some(last))) = (neighbours.first(), neighbours.last()) else { continue };
            let (top, bottom) = (first.y - PAST_PADDING.y, last.y + PAST_PADDING.y);
            let path = areas.path_for("causal-past", hue_class(write.value.hue)).move_to(left, top);
            for at in
                [&point(first.x, top)].into_iter().chain(neighbours.iter().flatten()).chain([&point(last.x, bottom)])
            {
                path.line_to(at.x + PAST_PADDING.x, at.y);
            }
            path.line_to(left, bottom).push_relative("z");
            let between_rows = neighbours.windows(2).filter_map(|pair| Some(pair[0]?.lerp(pair[1]?, 0.5)));
            widest = between_rows.fold(widest, |widest, at| if at.x > widest.x { at } else { widest });
        }
        let label = wrapping_label(canvas, TextStyle::PLAIN, &[format!("{}’s past", write.value.text)]);
        let label = label
            .at(Anchor::start(point(left + 2.0, widest.y)))
            .max_width(widest.x - left - canvas.desktop_or_phone(8.0, -2.0));
        canvas.label(label.priority(Priority::High));
    }
    canvas.add_markup(&areas.draw());
}

/// Draws the vectors under the processes' names. An entry that is higher than the other vector's is filled.
pub(super) fn draw_table(canvas: &mut SceneCanvas<'_>, area: Rect, writes: &[WriteVector], verdict: &[String; 2]) {
    let Some(columns) = writes.first().map(|write| write.entries.len()) else { return };
    let (left, verdict_width) = (canvas.desktop_or_phone(92.0, 50.0), canvas.desktop_or_phone(160.0, 88.0));
    let pitch = ((area.right - verdict_width - left) / columns as f32).min(38.0);
    let place = |column: usize, line: usize| {
        point(left + pitch * (column as f32 + 0.5), area.bottom - LINE_HEIGHT * (2.5 - line as f32))
    };
    for column in 0..columns {
        let (style, name) = (TextStyle::SMALL_NAME, canvas.process_name(ProcessId(column as u8)));
        let name = canvas.metrics.abbreviate(style, pitch - 2.0, &name, &canvas.view.nodes);
        canvas.styled_text(Anchor::middle(place(column, 0)), &Wording::name(style, &name));
    }
    for (line, write) in (1..).zip(writes) {
        let (hue, head) = (hue_class(write.value.hue), Anchor::end(point(left - 5.0, place(0, line).y)));
        canvas.fitted_text(TextStyle::STRONG, head, left - 5.0, &[&write.value.text]);
        for (column, entry) in write.entries.iter().enumerate() {
            let (fill, style) = if writes.iter().any(|other| other.entries[column] < *entry) {
                ("solid ", TextStyle::STRONG.class("on-solid").class(hue))
            } else {
                ("wash ", TextStyle::MUTED)
            };
            let cell = Rect::around(place(column, line), pitch / 2.0 - 1.0, LINE_HEIGHT / 2.0 - 0.5);
            canvas.rect(&[fill, hue].concat(), point(cell.left, cell.top), point(cell.right, cell.bottom));
            canvas.fitted_text(style, Anchor::middle(cell.centre()), cell.width(), &[entry.to_string()]);
        }
    }
    let room = Rect { left: left + pitch * columns as f32 + 8.0, ..area };
    let result = Wording::new(TextStyle::STRONG.larger(3), &verdict[0]);
    let label = Label::of(result.clone().line(TextStyle::MUTED, &verdict[1])).or(result);
    let label = label.or(Wording::new(TextStyle::STRONG, &verdict[0])).or_truncated();
    canvas.label(label.at(Anchor::start(point(room.left, area.bottom - LINE_HEIGHT))).within(room).required());
}
