//! Dragging and keys in the picture of a history.

use labs::history_exercise::Operation;
use leptos::ev;
use leptos::prelude::*;
use viz::dom::events::{closest, number_attribute};
use viz::dom::page::focus;
use viz::panels::history::editor::{DragHandle, HistoryEditor};
use web_sys::{Event, KeyboardEvent, PointerEvent};

use super::Editor;
use crate::components::mounting::listen;

/// An operation that is being dragged.
#[derive(Clone)]
pub(super) struct Drag {
    index: usize,
    grip: DragHandle,
    /// The time from the end that is held to the pointer.
    offset: i64,
    history_before_drag: Vec<Operation>,
}

pub(super) fn add_listeners(editor: Editor) {
    let figure = editor.figure.get_value();
    listen(&figure, ev::focusin, move |event| {
        if let Some(index) = target_operation_index(&event) {
            editor.select_operation(Some(index));
        }
    });
    listen(&figure, ev::keydown, move |event| {
        if on_key(editor, &event).is_some() {
            event.prevent_default();
        }
    });
    listen(&figure, ev::pointerdown, move |event| _ = start_drag(editor, &event));
    listen(&figure, ev::pointermove, move |event| _ = continue_drag(editor, &event));
    listen(&figure, ev::pointerup, move |_| end_drag(editor, HistoryEditor::push_undo));
    listen(&figure, ev::pointercancel, move |_| end_drag(editor, |history, before| history.operations = before));
}

fn target_operation_index(event: &Event) -> Option<usize> {
    number_attribute(&closest(event, "[data-act]")?, "data-act")?.try_into().ok()
}

/// Returns `None` if the key means nothing here.
fn on_key(editor: Editor, event: &KeyboardEvent) -> Option<()> {
    let has_ctrl = event.ctrl_key() || event.meta_key();
    if has_ctrl && event.key() == "z" && closest(event, "input, select").is_none() {
        editor.edit_history(HistoryEditor::undo);
        return Some(());
    }
    let index = target_operation_index(event).filter(|_| !has_ctrl && !event.alt_key())?;
    let grip = if event.shift_key() { DragHandle::To } else { DragHandle::Whole };
    match &*event.key() {
        "ArrowLeft" => editor.edit_history(|history| history.nudge_operation(index, grip, -1)),
        "ArrowRight" => editor.edit_history(|history| history.nudge_operation(index, grip, 1)),
        "Delete" | "Backspace" => editor.remove_selected_operation(),
        "Enter" => focus(&editor.find_element("[data-field=value]")?),
        _ => return None,
    }
    Some(())
}

fn time_at_pointer(editor: Editor, event: &PointerEvent) -> Option<i64> {
    let (bounds, width) = (editor.find_element(".board-svg")?.get_bounding_client_rect(), editor.width.get());
    let x = (f64::from(event.client_x()) - bounds.left()) * f64::from(width.px()) / bounds.width().max(1.0);
    Some(width.time_at_x(&editor.history.read().exercise, x as f32).into())
}

fn start_drag(editor: Editor, event: &PointerEvent) -> Option<()> {
    let (index, pointer) =
        (target_operation_index(event).filter(|_| event.button() == 0)?, time_at_pointer(editor, event)?);
    editor.select_operation(Some(index));
    let HistoryEditor { operations, exercise, .. } = &*editor.history.read();
    let (grip, held) = match closest(event, "[data-grip]").and_then(|end| end.get_attribute("data-grip")).as_deref() {
        Some("to") => (DragHandle::To, operations[index].to.unwrap_or(exercise.until)),
        Some(_) => (DragHandle::From, operations[index].from),
        None => (DragHandle::Whole, operations[index].from),
    };
    editor.drag.set(Some(Drag {
        index,
        grip,
        offset: pointer - i64::from(held),
        history_before_drag: operations.clone(),
    }));
    editor.figure.get_value().set_pointer_capture(event.pointer_id()).ok()
}

fn continue_drag(editor: Editor, event: &PointerEvent) -> Option<()> {
    let Drag { index, grip, offset, .. } = editor.drag.get()?;
    let to = u32::try_from(time_at_pointer(editor, event)? - offset).unwrap_or(0);
    editor.history.try_update(|history| history.drag_operation(index, grip, to))
}

fn end_drag(editor: Editor, finish: fn(&mut HistoryEditor, Vec<Operation>)) {
    if let Some(drag) = editor.drag.get() {
        editor.drag.set(None);
        editor.edit_history(|history| finish(history, drag.history_before_drag));
        editor.focus_selection();
    }
}
