//! Drags, keys and the wheel for the zoomed span: its lens and grips on the timeline, and the message diagram.

use core::cell::RefCell;
use std::rc::Rc;

use pictures::canvas::Point;
use pictures::timeline::Axis;
use reactive_graph::prelude::*;
use sim::{Span, Time};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent, PointerEvent, WheelEvent};

use super::drags::{
    PointerHandler, PointerPhase, axis_in_window_px, draggable_timeline_at, offset_x, svg_position, to_svg_units,
    track_pointers,
};
use crate::dom::events::{Listener, closest};
use crate::figure::handle::LabHandle;
use crate::panels::diagram::{DiagramLayout, hit};

/// The distance that a pointer must move to start panning, in user units.
const PAN_THRESHOLD: f32 = 5.0;

/// The drag in progress.
#[derive(Clone, Debug)]
enum Drag {
    /// Moving the zoomed span on a timeline: the axis, the pointer's offset in the span, and the span's length.
    Lens(Element, Axis, Span, Span),
    /// Moving one end of the span. Holds the time of the other end.
    Grip(Element, Axis, Time),
    /// Panning the diagram: its initial layout, the starting point, and whether it has moved.
    Pan(Box<DiagramLayout>, Point, bool),
    /// Pinching the diagram: its initial layout, and the fingers' initial distance.
    Pinch(Box<DiagramLayout>, f32),
}

/// The current drag, and the pointers that are down on the diagram.
#[derive(Default)]
struct PointerState {
    drag: Option<Drag>,
    active_pointers: Vec<(i32, Point)>,
}

/// Listens for gestures that pan or zoom the span.
pub(crate) fn listen_for_zoom_gestures(handle: &LabHandle) -> Vec<Listener> {
    let hand: RefCell<PointerState> = RefCell::default();
    let follower: PointerHandler = Rc::new(move |handle, e, what| {
        let hand = &mut *hand.borrow_mut();
        match what {
            PointerPhase::Down => on_pointer_down(handle, e, hand),
            PointerPhase::On => on_pointer_move(handle, e, hand),
            PointerPhase::Up => on_pointer_up(handle, e, hand),
            PointerPhase::Gone => on_pointer_cancel(e, hand),
        }
    });
    let mut all = track_pointers(handle, &follower);
    all.push(handle.add_listener(&handle.figure, "wheel", on_wheel));
    all
}

fn diagram_layout(handle: &LabHandle) -> Option<DiagramLayout> {
    DiagramLayout::new(&handle.state.snapshot.get_untracked(), handle.state.sizes.chart_width.get_untracked())
}

fn on_pointer_down(handle: &LabHandle, e: &PointerEvent, hand: &mut PointerState) {
    if e.button() != 0 {
        return;
    }
    if let Some(drawing) = draggable_timeline_at(e) {
        hand.drag = zoom_drag_at(handle, e, &drawing);
        if hand.drag.is_some() {
            let _ = drawing.set_pointer_capture(e.pointer_id());
            on_pointer_move(handle, e, hand);
        }
    } else if let (Some(drawing), Some(field)) = (closest(e, "[data-diagram]"), diagram_layout(handle)) {
        let at = svg_position(handle, e, &drawing);
        hand.active_pointers.push((e.pointer_id(), at));
        hand.drag = Some(match hand.active_pointers.as_slice() {
            [(_, a), (_, b), ..] => Drag::Pinch(Box::new(field), a.distance(*b).max(1.0)),
            _ => Drag::Pan(Box::new(field), at, false),
        });
    }
}

/// Returns the drag for the grip or lens under the pointer, if any.
fn zoom_drag_at(handle: &LabHandle, e: &PointerEvent, drawing: &Element) -> Option<Drag> {
    let axis = axis_in_window_px(handle, drawing);
    let (from, to) = handle.state.zoomed_range();
    match closest(e, "[data-grip]").and_then(|g| g.get_attribute("data-grip")).as_deref() {
        Some("from") => return Some(Drag::Grip(drawing.clone(), axis, to)),
        Some(_) => return Some(Drag::Grip(drawing.clone(), axis, from)),
        None => {}
    }
    let at = axis.time_at(offset_x(e, drawing));
    closest(e, "[data-lens]").map(|_| Drag::Lens(drawing.clone(), axis, at.since(from), to.since(from)))
}

fn on_pointer_move(handle: &LabHandle, e: &PointerEvent, hand: &mut PointerState) {
    let state = &handle.state;
    match &hand.drag {
        Some(Drag::Lens(drawing, axis, into, len)) => {
            let from = axis.time_at(offset_x(e, drawing)) - *into;
            return state.set_zoomed_span(Some((from, from + *len)));
        }
        Some(Drag::Grip(drawing, axis, other)) => {
            let t = axis.time_at(offset_x(e, drawing));
            return state.set_zoomed_span(Some((t.min(*other), t.max(*other))));
        }
        _ => {}
    }
    let Some(drawing) = handle.figure.query_selector("[data-diagram]").ok().flatten() else { return };
    let at = svg_position(handle, e, &drawing);
    if let Some(finger) = hand.active_pointers.iter_mut().find(|(id, _)| *id == e.pointer_id()) {
        finger.1 = at;
    }
    match &mut hand.drag {
        Some(Drag::Pan(field, from, started)) if *started || from.distance(at) > PAN_THRESHOLD => {
            // Capture only once panning starts, so that clicks still reach their targets.
            if !*started {
                let _ = drawing.set_pointer_capture(e.pointer_id());
            }
            *started = true;
            pan_diagram(handle, field, *from, at);
        }
        Some(Drag::Pinch(field, apart)) => {
            if let [(_, a), (_, b), ..] = hand.active_pointers.as_slice() {
                zoom_by_pinch(handle, field, *apart, *a, *b);
            }
        }
        _ => {}
    }
}

fn pan_diagram(handle: &LabHandle, field: &DiagramLayout, from: Point, to: Point) {
    // A horizontal swipe also pans a vertical diagram, because vertical swipes scroll the page.
    let by = from.x - to.x + if field.is_vertical { from.y - to.y } else { 0.0 };
    let us = (by / field.units_per_us()).abs() as u64;
    let start = if by < 0.0 { field.from - Span(us) } else { field.from + Span(us) };
    handle.state.set_zoomed_span(Some((start, start + field.to.since(field.from))));
}

fn zoom_by_pinch(handle: &LabHandle, field: &DiagramLayout, apart: f32, a: Point, b: Point) {
    let ratio = apart / a.distance(b).max(1.0);
    let len = Span((field.to.since(field.from).0 as f32 * ratio) as u64);
    let middle = if field.is_vertical { f32::midpoint(a.y, b.y) } else { f32::midpoint(a.x, b.x) };
    let start = field.time_at(middle) - Span(len.0 / 2);
    handle.state.set_zoomed_span(Some((start, start + len)));
}

fn on_pointer_up(handle: &LabHandle, e: &PointerEvent, hand: &mut PointerState) {
    if let Some(Drag::Pan(field, at, false)) = &hand.drag {
        hit::select_at(&handle.state, field, *at);
    }
    on_pointer_cancel(e, hand);
}

fn on_pointer_cancel(e: &PointerEvent, hand: &mut PointerState) {
    hand.active_pointers.retain(|(id, _)| *id != e.pointer_id());
    hand.drag = None;
}

/// Ctrl and the wheel zoom the diagram around the pointer. So does a pinch on a touchpad.
fn on_wheel(handle: &LabHandle, event: &Event) {
    let Some(e) = event.dyn_ref::<WheelEvent>().filter(|e| e.ctrl_key()) else { return };
    let (Some(drawing), Some(field)) = (closest(event, "[data-diagram]"), diagram_layout(handle)) else { return };
    event.prevent_default();
    let at = to_svg_units(handle, f64::from(e.client_x()), f64::from(e.client_y()), &drawing);
    let around = field.time_at(if field.is_vertical { at.y } else { at.x });
    handle.state.scale_zoomed_span(Some(around), if e.delta_y() < 0.0 { 80 } else { 125 });
}

/// Moves a grip, or steps through the diagram's events, with the arrow keys. Returns whether it handled the key.
pub(crate) fn on_key(handle: &LabHandle, e: &KeyboardEvent) -> bool {
    if e.ctrl_key() || e.alt_key() || e.meta_key() {
        return false;
    }
    match (closest(e, "[data-grip]"), closest(e, "[data-diagram]")) {
        (Some(grip), _) => move_grip_by_key(handle, &grip, &e.key(), e.shift_key()),
        (None, Some(_)) => on_diagram_key(handle, &e.key()),
        _ => false,
    }
}

fn move_grip_by_key(handle: &LabHandle, grip: &Element, key: &str, far: bool) -> bool {
    let state = &handle.state;
    let (mut from, mut to) = state.zoomed_range();
    let first = grip.get_attribute("data-grip").as_deref() == Some("from");
    let step = Span((to.since(from).0 / if far { 4 } else { 20 }).max(500));
    let at = if first { &mut from } else { &mut to };
    match key {
        "ArrowLeft" | "ArrowDown" => *at = *at - step,
        "ArrowRight" | "ArrowUp" => *at += step,
        "Home" if first => *at = Time::ZERO,
        "End" if !first => *at = state.snapshot.with_untracked(|s| s.overview.simulated_until),
        _ => return false,
    }
    if from < to {
        state.set_zoomed_span(Some((from, to)));
    }
    true
}

fn on_diagram_key(handle: &LabHandle, key: &str) -> bool {
    let Some(field) = diagram_layout(handle) else { return false };
    let (on, lane) = match key {
        "ArrowRight" => (true, false),
        "ArrowLeft" => (false, false),
        "ArrowDown" => (true, true),
        "ArrowUp" => (false, true),
        "Enter" => {
            hit::seek_to_selected_event(&handle.state);
            return true;
        }
        _ => return false,
    };
    hit::select_adjacent_event(&handle.state, &field, on, lane);
    true
}
