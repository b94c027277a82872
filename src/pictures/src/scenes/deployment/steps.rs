//! The steps of a deployment: a numbered list, and each number at its time.

use model::view::scene::DeployStep;

use crate::canvas::{Anchor, Label, Scale, TextStyle, point};
use crate::scenes::program::LINE_HEIGHT;
use crate::scenes::scene_canvas::SceneCanvas;

/// Lists the latest steps of the deployment, in one or two columns of so many rows.
pub(super) fn draw_step_list(canvas: &mut SceneCanvas<'_>, steps: &[DeployStep], right: f32, rows: usize) {
    let first = steps.len().saturating_sub(2 * rows);
    let left = if steps.len() > rows { 0.0 } else { (right - 280.0).clamp(0.0, 172.0) };
    let width = (right - left) / if steps.len() > rows { 2.0 } else { 1.0 };
    if steps.is_empty() {
        canvas.label(Label::new(TextStyle::FAINT, &["no steps yet"]).at(Anchor::end(point(right - 4.0, 17.0))));
    }
    for (nth, step) in steps[first..].iter().enumerate() {
        let at = point(left + 8.0 + width * (nth / rows) as f32, 8.0 + LINE_HEIGHT * (nth % rows) as f32);
        let (disc, class) = if step.started_at.is_some() { ("is-plain", "") } else { ("t0", "faint") };
        canvas.draw_number_badge(disc, at, first + nth + 1);
        canvas.fitted_text(
            TextStyle::CODE.class(class),
            Anchor::start(point(at.x + 12.0, at.y)),
            width - 24.0,
            &step.text,
        );
    }
}

/// Draws a line down to `bottom` at the start of each step, with its number on top as far as there is room. The
/// lines skip the headings, which are given by their upper and lower edges.
pub(super) fn draw_step_markers(
    canvas: &mut SceneCanvas<'_>,
    steps: &[DeployStep],
    axis: Scale,
    [y, bottom]: [f32; 2],
    headings: &[[f32; 2]],
) {
    let edges = [&[y][..], headings.as_flattened(), &[bottom][..]].concat();
    let mut free_from = axis.start;
    for (nth, at) in steps.iter().filter_map(|step| step.started_at).enumerate() {
        let x = axis.at_time(at).max(free_from);
        for ends in edges.chunks(2).filter(|ends| ends[0] < ends[1]) {
            canvas.line("guide", point(axis.at_time(at), ends[0]), point(axis.at_time(at), ends[1]));
        }
        if x - axis.at_time(at) < 16.0 && x <= axis.end - 8.0 {
            canvas.draw_number_badge("is-plain", point(x, y), nth + 1);
            free_from = x + 16.0;
        }
    }
}
