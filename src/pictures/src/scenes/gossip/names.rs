//! The words in the rings: whole names where the grid has room for them, and else numbers or abbreviations.

use super::grid::{Grid, NAMED_RADIUS_MIN};
use crate::canvas::{Point, TextStyle, trailing_digits};
use crate::scenes::scene_canvas::SceneCanvas;

/// Fits the nodes between two corners. Returns their grid, and the text of each ring, which is empty if none fits.
pub(super) fn fit_named_grid(canvas: &SceneCanvas<'_>, from: Point, to: Point) -> (Grid, Vec<String>) {
    let nodes = &canvas.view.nodes;
    let names: Vec<String> = nodes.iter().map(|node| canvas.process_name(node.id)).collect();
    // Of `n1` to `n100`, the number says it all.
    if !names.iter().all(|name| name.strip_prefix('n').is_some_and(|number| number.parse::<u8>().is_ok())) {
        let widest = names.iter().map(|name| canvas.text_width(TextStyle::STRONG, name)).fold(0.0, f32::max);
        let stretch = if widest <= 2.0 * NAMED_RADIUS_MIN - 4.0 { 0.0 } else { widest / 2.0 + 5.0 - NAMED_RADIUS_MIN };
        let grid = Grid::fit_nodes(names.len(), stretch, from, to);
        if grid.radius >= NAMED_RADIUS_MIN {
            return (grid, names);
        }
    }
    let (grid, mut uses) = (Grid::fit_nodes(names.len(), 0.0, from, to), [0_u8; 256]);
    for number in names.iter().filter_map(|name| trailing_digits(name).parse::<u8>().ok()) {
        uses[usize::from(number)] += 1;
    }
    let shorten = |name: &String| match trailing_digits(name).parse::<u8>() {
        Ok(number) if uses[usize::from(number)] == 1 => {
            let digits = trailing_digits(name);
            if canvas.text_width(TextStyle::STRONG, digits) <= 2.0 * grid.radius + 2.0 { digits } else { "" }.to_owned()
        }
        _ => canvas.metrics.abbreviate(TextStyle::STRONG, 2.0 * grid.radius - 2.0, name, nodes),
    };
    (grid, names.iter().map(shorten).collect())
}
