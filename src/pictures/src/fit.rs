//! Chooses the size at which a picture is drawn in the room that it has.

use crate::layout::RowLayout;
use crate::viewport::{LayoutKind, Viewport};

/// The size of a label, in the picture's own units.
const LABEL_PX: f32 = 12.0;

/// The least width and height that pictures are drawn for. With less room they are scaled down.
const PHONE_MIN: (f32, f32) = (324.0, 220.0);
const DESK_SCENE_MIN: (f32, f32) = (466.0, 232.0);
const DESK_RING_MIN: (f32, f32) = (400.0, 160.0);

/// Adapts a lab's usual viewport to a room in px. A lab that fills the screen asks for labels of `label_px`.
pub fn fit_viewport(usual: Viewport, (width, height): (f32, f32), label_px: Option<f32>, servers: usize) -> Viewport {
    let (usual_width, usual_height) = usual.size();
    let scale = (width / usual_width).min(height / usual_height);
    let fills_room = matches!(usual.layout_kind, LayoutKind::Rows | LayoutKind::Illustrated);
    let scale = match label_px {
        Some(px) if fills_room || px / LABEL_PX > scale => px / LABEL_PX,
        None if fills_room => scale.max(1.0),
        _ if scale >= 1.0 => return usual,
        _ => 1.0,
    };
    let (least_width, least_height) = match usual.layout_kind {
        _ if usual.is_narrow() => PHONE_MIN,
        LayoutKind::Illustrated => DESK_SCENE_MIN,
        LayoutKind::Rows => (DESK_RING_MIN.0, RowLayout::min_picture_height(servers)),
        LayoutKind::Ring | LayoutKind::Line | LayoutKind::Map => DESK_RING_MIN,
    };
    let scale = scale.min(width / least_width).min(height / least_height);
    let height = if fills_room { height / scale } else { (height / scale).min(usual_height) };
    usual.with_layout(usual.layout_kind, (width / scale) as u16, height as u16)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_phone_never_scales_a_picture_down() {
        for layout in [LayoutKind::Ring, LayoutKind::Line, LayoutKind::Rows, LayoutKind::Map, LayoutKind::Illustrated] {
            for room in [(324.0, 220.0), (354.0, 220.0), (324.0, 280.0), (354.0, 300.0), (394.0, 500.0)] {
                for label_px in [None, Some(12.0), Some(14.0)] {
                    let size = fit_viewport(Viewport::NARROW.with_layout(layout, 354, 356), room, label_px, 7).size();
                    assert!(size.0 <= room.0 && size.1 <= room.1, "{layout:?} is {size:?} in {room:?}");
                }
            }
        }
    }
}
