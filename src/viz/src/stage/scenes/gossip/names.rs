//! The words in the rings: whole names where the grid has room for them, and else numbers or abbreviations.

use super::grid::{Grid, NAMED_RADIUS_MIN};
use crate::canvas::{Point, TextStyle};
use crate::stage::scenes::scene_canvas::SceneCanvas;

/// Fits the nodes between two corners. Returns their grid, and the text of each ring, which is empty if none fits.
pub(super) fn fit_named_grid(canvas: &SceneCanvas<'_>, from: Point, to: Point) -> (Grid, Vec<String>) {
    let nodes = &canvas.view.nodes;
    let names: Vec<String> = nodes.iter().map(|node| canvas.process_name(node.id)).collect();
    // Of `n1` to `n100`, the number says it all.
    if !names.iter().all(|name| matches!(split_number(name), ("n", Some(_)))) {
        let widest = names.iter().map(|name| canvas.text_width(TextStyle::STRONG, name)).fold(0.0, f32::max);
        let stretch = if widest <= 2.0 * NAMED_RADIUS_MIN - 4.0 { 0.0 } else { widest / 2.0 + 5.0 - NAMED_RADIUS_MIN };
        let grid = Grid::fit_nodes(names.len(), stretch, from, to);
        if grid.radius >= NAMED_RADIUS_MIN {
            return (grid, names);
        }
    }
    let (grid, mut uses) = (Grid::fit_nodes(names.len(), 0.0, from, to), [0_u8; 256]);
    for number in names.iter().filter_map(|name| split_number(name).1) {
        uses[usize::from(number)] += 1;
    }
    let shorten = |name: &String| match split_number(name) {
        (stem, Some(number)) if uses[usize::from(number)] == 1 => {
            let digits = &name[stem.len()..];
            if canvas.text_width(TextStyle::STRONG, digits) <= 2.0 * grid.radius + 2.0 { digits } else { "" }.to_owned()
        }
        _ => canvas.metrics.abbreviate(TextStyle::STRONG, 2.0 * grid.radius - 2.0, name, nodes),
    };
    (grid, names.iter().map(shorten).collect())
}

/// Splits a name into its stem and the number at its end.
fn split_number(name: &str) -> (&str, Option<u8>) {
    let stem = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
    (stem, name[stem.len()..].parse().ok())
}
