//! Dragging the timeline's playhead, and telling a touch gesture on the lab from a page scroll.

use core::cell::RefCell;
use std::rc::Rc;

use pictures::canvas::{Point, point};
use pictures::timeline::Axis;
use reactive_graph::prelude::*;
use sim::Time;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, MouseEvent, PointerEvent};

use crate::dom::events::{Listener, closest};
use crate::figure::handle::LabHandle;

/// A playhead drag: the timeline's element, its axis, and the latest time allowed.
type PlayheadDrag = Option<(Element, Axis, Time)>;

/// The phase of a pointer gesture.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PointerPhase {
    Down,
    On,
    Up,
    /// The browser cancelled the gesture.
    Gone,
}

/// A callback for a figure's pointer events.
pub(super) type PointerHandler = Rc<dyn Fn(&LabHandle, &PointerEvent, PointerPhase)>;

/// Listens for playhead drags.
pub(super) fn listen_for_playhead_drags(handle: &LabHandle) -> Vec<Listener> {
    let drag: RefCell<PlayheadDrag> = RefCell::default();
    let hand: PointerHandler = Rc::new(move |handle, e, what| {
        let drag = &mut *drag.borrow_mut();
        match what {
            PointerPhase::Down => on_pointer_down(handle, e, drag),
            PointerPhase::On => on_pointer_move(handle, e, drag),
            PointerPhase::Up | PointerPhase::Gone => *drag = None,
        }
    });
    track_pointers(handle, &hand)
}

/// Passes a figure's pointer events to `hand`. A touch may be the start of a scroll, so it is held back until the
/// finger moves sideways or lifts, and dropped if the browser cancels it.
pub(super) fn track_pointers(handle: &LabHandle, hand: &PointerHandler) -> Vec<Listener> {
    let waits: Rc<RefCell<Option<PointerEvent>>> = Rc::default();
    let kinds = [
        ("pointerdown", PointerPhase::Down),
        ("pointermove", PointerPhase::On),
        ("pointerup", PointerPhase::Up),
        ("pointercancel", PointerPhase::Gone),
    ];
    let listen = |(kind, what)| {
        let (hand, waits) = (Rc::clone(hand), Rc::clone(&waits));
        handle.add_listener(&handle.figure, kind, move |handle, e| {
            let Some(e) = e.dyn_ref::<PointerEvent>() else { return };
            if let Some(first) = waits.take() {
                if what == PointerPhase::Gone {
                    return;
                }
                if what == PointerPhase::On && !has_begun_drag(handle, client_position(&first), e) {
                    waits.replace(Some(first));
                    return;
                }
                hand(handle, &first, PointerPhase::Down);
            }
            if what == PointerPhase::Down && is_touch_event(e) && e.is_primary() {
                waits.replace(Some(e.clone()));
            } else {
                hand(handle, e, what);
            }
        })
    };
    kinds.into_iter().map(listen).collect()
}

/// The distance in px that a finger must move to start a drag.
pub(super) const TOUCH_SLOP_PX: f32 = 12.0;

pub(super) fn is_touch_event(e: &PointerEvent) -> bool {
    e.pointer_type() == "touch"
}

pub(super) fn client_position(e: &MouseEvent) -> (f64, f64) {
    (f64::from(e.client_x()), f64::from(e.client_y()))
}

/// Whether a finger has moved far enough from `(x, y)` to drag. Vertical movement scrolls the page instead, except for a
/// participant in a joint run, whose lab covers the page.
pub(super) fn has_begun_drag(handle: &LabHandle, (x, y): (f64, f64), e: &MouseEvent) -> bool {
    let (to_x, to_y) = client_position(e);
    let (across, down, slop) = ((to_x - x).abs(), (to_y - y).abs(), f64::from(TOUCH_SLOP_PX));
    if handle.state.follows_joint_run() { across.max(down) > slop } else { across > slop && across > down }
}

/// Whether an event is on a timeline or the diagram, which handle their own pointer events.
pub(super) fn is_on_timeline_or_diagram(e: &Event) -> bool {
    closest(e, "[data-timeline], [data-diagram]").is_some()
}

/// Returns the timeline under a pointer, if this press can start a drag.
pub(super) fn draggable_timeline_at(e: &PointerEvent) -> Option<Element> {
    closest(e, "[data-timeline]")
        .filter(|_| e.button() == 0 && e.is_primary() && closest(e, "[data-at-us], [data-do]").is_none())
}

/// Returns a pointer's position in a drawing's user units.
pub(super) fn svg_position(handle: &LabHandle, e: &PointerEvent, drawing: &Element) -> Point {
    to_svg_units(handle, f64::from(e.client_x()), f64::from(e.client_y()), drawing)
}

pub(super) fn to_svg_units(handle: &LabHandle, x: f64, y: f64, drawing: &Element) -> Point {
    let rect = drawing.get_bounding_client_rect();
    let scale = f64::from(handle.state.sizes.chart_width.get_untracked().px()) / rect.width().max(1.0);
    point(((x - rect.left()) * scale) as f32, ((y - rect.top()) * scale) as f32)
}

/// Returns the axis of the main timeline or of the lanes, in window px from its left edge.
pub(super) fn axis_in_window_px(handle: &LabHandle, drawing: &Element) -> Axis {
    let state = &handle.state;
    let px = drawing.get_bounding_client_rect().width() as f32;
    let snapshot = state.snapshot.get_untracked();
    if drawing.get_attribute("data-timeline").as_deref() == Some("lanes") {
        let width = state.sizes.chart_width.get_untracked();
        let (axis, scale) = (width.axis(&snapshot), px / width.px());
        return Axis { left: axis.left * scale, right: axis.right * scale, end_time: axis.end_time };
    }
    Axis { left: 0.0, right: px.max(1.0), end_time: state.sizes.timeline_scale.get().end }
}

/// Returns a pointer's distance from a drawing's left edge, in window px.
pub(super) fn offset_x(e: &PointerEvent, drawing: &Element) -> f32 {
    (f64::from(e.client_x()) - drawing.get_bounding_client_rect().left()) as f32
}

fn on_pointer_down(handle: &LabHandle, e: &PointerEvent, drag: &mut PlayheadDrag) {
    let Some(drawing) = draggable_timeline_at(e).filter(|_| closest(e, "[data-grip], [data-lens]").is_none()) else {
        return;
    };
    let _ = drawing.set_pointer_capture(e.pointer_id());
    handle.state.playback.playing.set(false);
    // Limit the drag so that the axis doesn't rescale under the pointer.
    let frontier = handle.state.snapshot.with_untracked(|s| s.overview.simulated_until);
    let axis = axis_in_window_px(handle, &drawing);
    let limit = Time(axis.end_time.0 / 13 * 12).max(frontier);
    *drag = Some((drawing, axis, limit));
    on_pointer_move(handle, e, drag);
}

fn on_pointer_move(handle: &LabHandle, e: &PointerEvent, drag: &mut PlayheadDrag) {
    if let Some((drawing, axis, limit)) = drag {
        handle.state.seek(axis.time_at(offset_x(e, drawing)).min(*limit));
    }
}
