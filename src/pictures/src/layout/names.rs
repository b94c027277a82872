//! The room for a server's name in its ring.

use model::View;
use model::view::NodeKind;

use crate::canvas::TextStyle;
use crate::viewport::Viewport;

/// Returns the width that a name can take in a server's mark.
pub(crate) fn name_room(kind: NodeKind, radius: f32) -> f32 {
    radius * if kind == NodeKind::Service { 1.7 } else { 1.55 }
}

/// Enlarges rings from their `usual` radius as far as that makes names whole, up to `most`. A projector's picture is
/// low, which makes its rings small, but it has width to spare.
pub(super) fn radius_for_names(view: &View, frame: Viewport, usual: f32, most: f32) -> f32 {
    if frame.size().0 <= Viewport::WIDE.size().0 {
        return usual;
    }
    let needed = view
        .nodes
        .iter()
        .map(|node| (frame.metrics().width(TextStyle::SMALL_NAME, &node.name) / name_room(node.kind, 1.0)).ceil());
    needed.filter(|radius| *radius <= most).fold(usual, f32::max)
}
