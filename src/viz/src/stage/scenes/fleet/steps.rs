//! The steps of a deployment: a numbered list, and each number at its time.

use model::view::scene::DeployStep;

use crate::canvas::point;
use crate::stage::scenes::program::LINE_HEIGHT;
use crate::stage::scenes::scene_canvas::{SceneCanvas, TimeAxis};

/// Lists the latest steps of the deployment, in one or two columns.
pub(super) fn draw_step_list(canvas: &mut SceneCanvas<'_>, steps: &[DeployStep], right: f32) {
    const ROWS_PER_COLUMN: usize = 3;
    let first = steps.len().saturating_sub(2 * ROWS_PER_COLUMN);
    let left = if steps.len() > ROWS_PER_COLUMN { 0.0 } else { canvas.desktop_or_phone(172.0, 0.0) };
    let width = (right - left) / if steps.len() > ROWS_PER_COLUMN { 2.0 } else { 1.0 };
    if steps.is_empty() {
        canvas.old_text("faint end", point(right - 4.0, 17.0), "no steps yet");
    }
    for (nth, step) in steps[first..].iter().enumerate() {
        let at = point(
            left + 8.0 + width * (nth / ROWS_PER_COLUMN) as f32,
            8.0 + LINE_HEIGHT * (nth % ROWS_PER_COLUMN) as f32,
        );
        let (disc, class) = if step.started_at.is_some() { ("is-plain", "sql") } else { ("t0", "sql faint") };
        canvas.draw_number_badge(disc, at, first + nth + 1);
        canvas.old_label(class, point(at.x + 12.0, at.y), width - 28.0, &step.text);
    }
}

/// Draws a line down to `bottom` at the start of each step, with its number on top as far as there is room. The
/// lines skip the headings, which are given by their upper and lower edges.
pub(super) fn draw_step_markers(
    canvas: &mut SceneCanvas<'_>,
    steps: &[DeployStep],
    axis: TimeAxis,
    [y, bottom]: [f32; 2],
    headings: &[[f32; 2]],
) {
    let edges = [&[y][..], headings.as_flattened(), &[bottom][..]].concat();
    let mut free_from = axis.left;
    for (nth, at) in steps.iter().filter_map(|step| step.started_at).enumerate() {
        let x = axis.x_at_time(at).max(free_from);
        for ends in edges.chunks(2).filter(|ends| ends[0] < ends[1]) {
            canvas.line("guide", point(axis.x_at_time(at), ends[0]), point(axis.x_at_time(at), ends[1]));
        }
        if x - axis.x_at_time(at) < 16.0 && x <= axis.right - 8.0 {
            canvas.draw_number_badge("is-plain", point(x, y), nth + 1);
            free_from = x + 16.0;
        }
    }
}
