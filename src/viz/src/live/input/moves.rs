//! Drag and drop in scenes: a machine into a room, or places from one replica to another.

use core::cell::Cell;
use std::rc::Rc;

use model::view::scene::SceneKind;
use pictures::canvas::{Point, line_path};
use pictures::stage::layout_of;
use reactive_graph::prelude::*;
use sim::ProcessId;
use wasm_bindgen::JsCast;
use web_sys::PointerEvent;

use super::drags::TOUCH_SLOP_PX;
use super::pointer::stage_position;
use crate::dom::events::{Listener, closest, closest_process};
use crate::figure::command::ToolCommand;
use crate::figure::handle::LabHandle;

/// The dragged process, and the point where the drag began.
type DraggedProcess = Cell<Option<(ProcessId, Point)>>;

/// Listens for drags, if the lab's scene has anything to drag.
pub(crate) fn listen_for_scene_drags(handle: &LabHandle) -> Vec<Listener> {
    if !matches!(handle.state.lesson_text.stake.scene(), Some(SceneKind::Sites | SceneKind::Merge)) {
        return Vec::new();
    }
    // `touch-action` does nothing within an SVG, so this keeps the page from scrolling under the finger.
    let mut listeners = vec![handle.add_listener(&handle.figure, "touchmove", |_, e| {
        if closest(e, ".can-move").is_some() && e.cancelable() {
            e.prevent_default();
        }
    })];
    let held = Rc::new(DraggedProcess::default());
    for kind in ["pointerdown", "pointermove", "pointerup", "pointercancel"] {
        let held = Rc::clone(&held);
        listeners.push(handle.add_listener(&handle.figure, kind, move |handle, e| {
            if let Some(e) = e.dyn_ref::<PointerEvent>().filter(|e| e.is_primary()) {
                on_pointer_event(handle, &held, kind, e);
            }
        }));
    }
    listeners
}

fn on_pointer_event(handle: &LabHandle, held: &DraggedProcess, kind: &str, e: &PointerEvent) {
    let state = &handle.state;
    if kind == "pointerdown" {
        let is_free = e.button() == 0 && state.cut_tools.picked_sides.with_untracked(Option::is_none);
        return held.set(closest_process(e, ".can-move").filter(|_| is_free).zip(stage_position(handle, e)));
    }
    let (Some((id, from)), Some(at)) = (held.get(), held.get().and_then(|_| stage_position(handle, e))) else { return };
    // Releasing the mouse button outside the figure drops nothing.
    let (goes_on, has_left) = (kind == "pointermove" && e.buttons() != 0, from.distance(at) > TOUCH_SLOP_PX);
    let layout = layout_of(&state.facts());
    let target = layout.moves_of(id).find(|(_, area)| has_left && area.contains(at)).map(|(it, _)| it);
    let words = target.filter(|_| goes_on).map_or_else(String::new, |it| [&it.label, ": let go to do it."].concat());
    if state.feedback.notice.with_untracked(|notice| *notice != words) {
        state.feedback.notice.set(words);
    }
    if let Ok(Some(ghost)) = handle.figure.query_selector(".ghost") {
        let ring = "m-14 0a14 14 0 1 0 28 0a14 14 0 1 0-28 0";
        let _ = ghost.set_attribute(
            "d",
            &if goes_on && has_left { line_path(layout.position(id), at) + ring } else { String::new() },
        );
    }
    held.set(held.get().filter(|_| goes_on));
    if let Some(it) = target.filter(|_| kind == "pointerup") {
        handle.send(ToolCommand::Drop(it.clone()));
    }
}
