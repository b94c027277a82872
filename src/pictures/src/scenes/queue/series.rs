//! What the charts under a queue share.

use crate::canvas::{Anchor, Label, Plot, Rect, point};
use crate::number::write_path_command;
use crate::scenes::scene_canvas::SceneCanvas;

/// Times in µs, each with a value.
pub(super) type Series = Vec<(f32, f32)>;

pub(super) fn fill(canvas: &mut SceneCanvas<'_>, class: &str, plot: Plot, series: &Series) {
    let mut d = plot.line_path(series);
    if let Some((start, _)) = series.first() {
        write_path_command(&mut d, 'V', &[plot.y.start]);
        write_path_command(&mut d, 'H', &[plot.x.at(*start)]);
    }
    canvas.path(class, &d);
}

pub(super) fn label_axis(canvas: &mut SceneCanvas<'_>, label: Label, area: Rect, y: f32) {
    let anchor = Anchor::end(point(area.left - 5.0, y));
    canvas.label(label.at(anchor).at(anchor.by_bottom()).at(anchor.by_top()));
}
