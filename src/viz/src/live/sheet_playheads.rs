//! Moves the playheads of the lanes and the message diagram, by writing straight to their elements in every frame.

use core::cell::{Cell, RefCell};

use pictures::snapshot::Snapshot;
use pictures::timeline::Axis;
use reactive_graph::prelude::*;
use sim::Time;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, SvgGraphicsElement, SvgTransform};

use crate::figure::handle::LabHandle;
use crate::lab::state::LabState;
use crate::panels::diagram::DiagramLayout;

/// The playheads' elements. Each is valid until its drawing is redrawn.
#[derive(Default)]
struct SheetPlayheads {
    lanes: Option<LanesPlayhead>,
    diagram: Option<DiagramPlayhead>,
}

struct LanesPlayhead {
    axis: Axis,
    line: Option<SvgTransform>,
    future_overlay: Option<SvgTransform>,
}

struct DiagramPlayhead {
    layout: DiagramLayout,
    line: Option<SvgTransform>,
    future_overlay: Option<SvgTransform>,
    /// Whether the span follows the cursor. If so, the playhead waits at its edge until the next redraw.
    follows_cursor: bool,
}

/// Whether the playheads' elements have been looked up since their drawings were last drawn.
#[derive(Default)]
struct AreFound(Cell<bool>);

pub(super) fn mark_redrawn(state: &LabState) {
    state.extensions.get_or_default::<AreFound>().0.set(false);
}

/// Moves the playheads to the current time.
pub fn move_to_current_time(handle: &LabHandle) {
    let state = &handle.state;
    let heads = state.extensions.get_or_default::<RefCell<SheetPlayheads>>();
    let mut heads = heads.borrow_mut();
    if !state.extensions.get_or_default::<AreFound>().0.replace(true) {
        *heads = SheetPlayheads::find(state, &handle.figure, &state.snapshot.get_untracked());
    }
    heads.update_position(state.now());
}

impl SheetPlayheads {
    /// Looks up the playheads in a lab that shows this snapshot.
    fn find(state: &LabState, figure: &HtmlElement, snapshot: &Snapshot) -> Self {
        let moved =
            |selector: &str| figure.query_selector(selector).ok().flatten().and_then(|el| first_svg_transform(&el));
        let width = state.sizes.chart_width.get_untracked();
        let lanes = LanesPlayhead {
            axis: width.axis(snapshot),
            line: moved("[data-lanes-now]"),
            future_overlay: moved("[data-lanes-veil]"),
        };
        let near = DiagramLayout::new(snapshot, width).map(|field| DiagramPlayhead {
            layout: field,
            line: moved("[data-near-now]"),
            future_overlay: moved("[data-near-veil]"),
            follows_cursor: state.focus.zoomed_span.with_untracked(Option::is_none),
        });
        Self { lanes: Some(lanes), diagram: near }
    }

    fn update_position(&self, now: Time) {
        if let Some(head) = &self.lanes {
            let x = head.axis.x(now.min(head.axis.end_time));
            set_translation(head.line.as_ref(), x, 0.0);
            set_translation(head.future_overlay.as_ref(), x, 0.0);
        }
        if let Some(head) = &self.diagram {
            let at = if head.follows_cursor { now.clamp(head.layout.from, head.layout.to) } else { now };
            let (x, y) = head.layout.playhead_offset_at(at);
            set_translation(head.line.as_ref(), x, y);
            let (x, y) = head.layout.future_overlay_offset_at(now);
            set_translation(head.future_overlay.as_ref(), x, y);
        }
    }
}

fn set_translation(transform: Option<&SvgTransform>, x: f32, y: f32) {
    if let Some(transform) = transform {
        let _ = transform.set_translate(x, y);
    }
}

/// Returns the element's first transform, which is a translation for every element used here.
fn first_svg_transform(el: &Element) -> Option<SvgTransform> {
    let list = el.dyn_ref::<SvgGraphicsElement>()?.transform().base_val();
    (list.number_of_items() > 0).then(|| list.get_item(0).ok()).flatten()
}
