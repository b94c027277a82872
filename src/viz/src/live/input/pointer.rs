//! Pointer input on the stage: cut strokes, the lasso that picks a side, clicks and long presses.

use core::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use pictures::canvas::{Point, point};
use pictures::snapshot::Selection;
use pictures::stage::layout_of;
use pictures::stroke::Stroke;
use reactive_graph::prelude::*;
use sim::ProcessId;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, MouseEvent, PointerEvent};

use super::drags::{client_position, has_begun_drag, is_touch_event};
use super::{blade, command, drags};
use crate::dom::events::{Listener, closest, process_id_attribute, with_current_figure};
use crate::dom::page::document;
use crate::figure::command::{Command, CoreCommand};
use crate::figure::handle::LabHandle;
use crate::live::{chunks, stage};
use crate::panels::menu::{self, STAGE};

/// The length of a press that opens a menu.
const LONG_PRESS_MS: u32 = 500;
/// The distance in px that a mouse must move to start a stroke.
const MOUSE_DRAG_THRESHOLD: f32 = 6.0;
/// The radius in px of the visible part of a message.
const MESSAGE_RADIUS: f64 = 7.0;

/// The drag in progress.
enum Drag {
    None,
    /// A stroke, which is a lasso while sides are being picked; `true` once it is long enough to count.
    Stroke(Stroke, bool),
    /// A stroke from this point, in a lab whose links can't be cut.
    InVain(Point),
}

struct PointerState {
    drag: RefCell<Drag>,
    /// The position of the press, in window coordinates.
    down_position: Cell<(f64, f64)>,
    is_touch: Cell<bool>,
    /// Whether the next click only ends a gesture, and isn't meant for its target.
    ignores_next_click: Cell<bool>,
    /// The pending long-press timer.
    long_press: RefCell<Option<Timeout>>,
}

/// Adds a figure's click, context menu and pointer listeners.
pub(super) fn listen(handle: &LabHandle) -> Vec<Listener> {
    let hand = Rc::new(PointerState {
        drag: RefCell::new(Drag::None),
        down_position: Cell::default(),
        is_touch: Cell::default(),
        ignores_next_click: Cell::default(),
        long_press: RefCell::default(),
    });
    type Handle = fn(&LabHandle, &Rc<PointerState>, &Event);
    let handlers: [(&'static str, Handle); 6] = [
        ("click", on_click),
        ("contextmenu", on_context_menu),
        ("pointerdown", on_pointer_down),
        ("pointermove", on_pointer_move),
        ("pointerup", on_pointer_up),
        ("pointercancel", |handle, hand, _| {
            drop(hand.long_press.take());
            hand.drag.replace(Drag::None);
            cancel_stroke(handle);
        }),
    ];
    let mut listeners = Vec::new();
    for (kind, handler) in handlers {
        let hand = Rc::clone(&hand);
        listeners.push(handle.add_listener(&handle.figure, kind, move |handle, e| handler(handle, &hand, e)));
    }
    listeners
}

/// Cancels a stroke or a lasso. Returns whether there was one.
pub(super) fn cancel_stroke(handle: &LabHandle) -> bool {
    let was = handle.figure.has_attribute("data-dragging");
    let _ = handle.figure.remove_attribute("data-dragging");
    blade::clear(handle);
    was
}

/// Returns a pointer's position in the stage's user units. The drawing is centred in its element.
pub fn stage_position(handle: &LabHandle, e: &MouseEvent) -> Option<Point> {
    let room = handle.figure.query_selector(".stage-svg").ok().flatten()?.get_bounding_client_rect();
    let (width, height) = handle.state.sizes.viewport.get_untracked().size();
    let scale = (f64::from(width) / room.width().max(1.0)).max(f64::from(height) / room.height().max(1.0));
    let (x, y) = client_position(e);
    let from_middle = |at: f64, start: f64, length: f64| ((at - start - length / 2.0) * scale) as f32;
    let (x, y) = (from_middle(x, room.left(), room.width()), from_middle(y, room.top(), room.height()));
    Some(point(x + width / 2.0, y + height / 2.0))
}

/// Returns the item under the pointer, or `Selection::Nothing` for the background.
fn target_at(handle: &LabHandle, e: &MouseEvent) -> Selection {
    message_at_position(handle, e)
        .or_else(|| server_under_message(e).map(Selection::Process))
        .or_else(|| menu::target_of_element(&closest(e, menu::MENU_TARGETS_SELECTOR)?))
        .unwrap_or_default()
}

/// Returns the server that was pressed through the invisible margin of a message's target.
fn server_under_message(e: &Event) -> Option<ProcessId> {
    let target = closest(e, ".msg > .hit")?.get_bounding_client_rect();
    let (x, y) = client_position(e.dyn_ref::<MouseEvent>()?);
    let is_central = |offset: f64, length: f64| (offset - length / 2.0).abs() <= MESSAGE_RADIUS;
    if is_central(x - target.left(), target.width()) && is_central(y - target.top(), target.height()) {
        return None;
    }
    let stack = document().elements_from_point(x as f32, y as f32);
    let server = stack.iter().find_map(|it| it.unchecked_into::<Element>().closest("[data-node]").ok()?)?;
    process_id_attribute(&server, "data-process")
}

/// Returns the message under the pointer in a crowded scene, where messages share elements.
fn message_at_position(handle: &LabHandle, e: &MouseEvent) -> Option<Selection> {
    closest(e, ".is-crowd")?;
    stage::crowd_message_at(&handle.state, stage_position(handle, e)?).map(Selection::Message)
}

fn on_click(handle: &LabHandle, hand: &Rc<PointerState>, e: &Event) {
    let on_stage = closest(e, STAGE).is_some();
    // Lifting a finger after a long press clicks whatever is now under it. Keyboard clicks have a `detail` of 0.
    let pressed = e.dyn_ref::<MouseEvent>().is_some_and(|e| e.detail() > 0);
    if hand.ignores_next_click.replace(false) && (on_stage || pressed) {
        return;
    }
    if let Some(id) = server_under_message(e) {
        return menu::toggle_short(handle, Selection::Process(id));
    }
    // A tap on a message selects it, even though the link below it is the larger target.
    let mouse = e.dyn_ref::<MouseEvent>().filter(|_| on_stage);
    if let Some(Selection::Message(id)) = mouse
        .and_then(|e| message_at_position(handle, e).or_else(|| drawn_target_at(e).filter(|_| hand.is_touch.get())))
    {
        command::press_message(handle, id);
        return;
    }
    let pressed = closest(e, "[data-link]").filter(|_| on_stage);
    let pressed =
        pressed.and_then(|link| Some((process_id_attribute(&link, "data-a")?, process_id_attribute(&link, "data-b")?)));
    match pressed.map(|ends| nearest_link(handle, e).unwrap_or(ends)) {
        Some((a, b)) => on_link_pressed(handle, hand, e, a, b),
        None => command::on_click(handle, e),
    }
}

/// Returns the link nearest to the pointer, because several may overlap.
fn nearest_link(handle: &LabHandle, e: &Event) -> Option<(ProcessId, ProcessId)> {
    let at = stage_position(handle, e.dyn_ref::<MouseEvent>().filter(|e| e.detail() > 0)?)?;
    layout_of(&handle.state.facts()).nearest_link(at).map(|link| (link.a, link.b))
}

/// Returns the item drawn at the pointer's position.
fn drawn_target_at(e: &MouseEvent) -> Option<Selection> {
    let (x, y) = client_position(e);
    let there = document().element_from_point(x as f32, y as f32)?;
    menu::target_of_element(&there.closest(menu::MENU_TARGETS_SELECTOR).ok().flatten()?)
}

/// Handles a press on a link. A mouse cuts or heals it, one way only at an arrowhead. A finger is less precise, so it
/// opens the menu.
fn on_link_pressed(handle: &LabHandle, hand: &PointerState, e: &Event, a: ProcessId, b: ProcessId) {
    let state = &handle.state;
    state.feedback.notice.set(String::new());
    // Links catch most taps beside a machine, and such a tap is meant to dismiss its menu.
    if menu::close_short(handle) && hand.is_touch.get() {
        return state.select(Selection::Nothing);
    }
    if hand.is_touch.get() || !state.allows_cuts() {
        open_menu(handle, Selection::Link(a, b), e.dyn_ref::<MouseEvent>().map(client_position));
        return;
    }
    let arrow = closest(e, "[data-arrow]").and_then(|head| head.get_attribute("data-arrow"));
    handle.send(match arrow.as_deref() {
        None => CoreCommand::PressLink(a, b),
        Some("ab") => CoreCommand::ToggleDirection(a, b),
        Some(_) => CoreCommand::ToggleDirection(b, a),
    });
}

fn on_context_menu(handle: &LabHandle, hand: &Rc<PointerState>, e: &Event) {
    let Some(mouse) = e.dyn_ref::<MouseEvent>().filter(|_| closest(e, STAGE).is_some()) else { return };
    e.prevent_default();
    drop(hand.long_press.take());
    // The browser's own long press may come after ours, when the page has moved under the finger.
    if hand.is_touch.get() && hand.ignores_next_click.replace(true) {
        return;
    }
    open_menu(handle, target_at(handle, mouse), Some(client_position(mouse)));
}

fn open_menu(handle: &LabHandle, about: Selection, at: Option<(f64, f64)>) {
    handle.send(Command::OpenMenu(about, at));
}

fn on_pointer_down(handle: &LabHandle, hand: &Rc<PointerState>, event: &Event) {
    let Some(e) = event.dyn_ref::<PointerEvent>() else { return };
    drop(hand.long_press.take());
    if !e.is_primary() {
        // A second finger means scrolling or zooming, so cancel the first one's stroke.
        hand.drag.replace(Drag::None);
        cancel_stroke(handle);
        return;
    }
    hand.ignores_next_click.set(false);
    hand.is_touch.set(is_touch_event(e));
    hand.down_position.set(client_position(e));
    // A touch may be the start of a scroll, so an open menu stays open until the finger lifts.
    if !hand.is_touch.get() {
        dismiss_menu_if_outside(handle, hand, e);
    }
    if e.button() != 0 || drags::is_on_timeline_or_diagram(e) {
        return;
    }
    let on_stage = closest(e, STAGE).is_some();
    let thing = target_at(handle, e);
    if on_stage && (hand.is_touch.get() || thing != Selection::Nothing) {
        start_long_press_timer(handle, hand, thing, client_position(e));
    }
    hand.drag.replace(drag_for_target(handle, e, thing).unwrap_or(Drag::None));
}

/// Closes the open menu on a press outside it. That press does nothing else.
fn dismiss_menu_if_outside(handle: &LabHandle, hand: &PointerState, e: &PointerEvent) {
    if closest(e, ".menu, [data-do=menu]").is_none() && menu::close_without_refocusing(&handle.state) {
        hand.ignores_next_click.set(closest(e, STAGE).is_some());
    }
}

/// Returns the drag that a press here starts, if any.
fn drag_for_target(handle: &LabHandle, e: &PointerEvent, thing: Selection) -> Option<Drag> {
    let state = &handle.state;
    // Touch targets are larger than they look, so a swipe may start on any that nobody would try to drag.
    let is_free = (is_touch_event(e)
        && closest(e, ".can-move, [data-client], [data-playground] :not(.is-crowd) > * > [data-process]").is_none())
        || matches!(thing, Selection::Nothing | Selection::Link(..));
    // A stroke that can't cut anyway is explained wherever it starts.
    let is_in_vain = !state.allows_cuts() && closest(e, ".can-move, [data-playground]").is_none();
    let ground = closest(e, STAGE).or_else(|| closest(e, ".invitation")).is_some() && (is_free || is_in_vain);
    let at = stage_position(handle, e).filter(|_| ground)?;
    Some(if state.allows_cuts() { Drag::Stroke(Stroke::starting_at(at), false) } else { Drag::InVain(at) })
}

fn start_long_press_timer(handle: &LabHandle, hand: &Rc<PointerState>, thing: Selection, at: (f64, f64)) {
    let (handle, held) = (handle.clone(), Rc::downgrade(hand));
    let timeout = Timeout::new(LONG_PRESS_MS, move || {
        with_current_figure(&handle.figure, || {
            if let Some(hand) = held.upgrade() {
                hand.drag.replace(Drag::None);
                hand.ignores_next_click.set(true);
                open_menu(&handle, thing, Some(at));
            }
        });
    });
    hand.long_press.replace(Some(timeout));
}

fn on_pointer_move(handle: &LabHandle, hand: &Rc<PointerState>, event: &Event) {
    let Some(e) = event.dyn_ref::<PointerEvent>().filter(|e| e.is_primary()) else { return };
    let ((x, y), (from_x, from_y)) = (client_position(e), hand.down_position.get());
    let gone = (x - from_x).abs() + (y - from_y).abs();
    if gone > f64::from(MOUSE_DRAG_THRESHOLD) {
        drop(hand.long_press.take());
    }
    let means = |far: f32| {
        if hand.is_touch.get() { has_begun_drag(handle, (from_x, from_y), e) } else { far > MOUSE_DRAG_THRESHOLD }
    };
    match &mut *hand.drag.borrow_mut() {
        Drag::None => {}
        Drag::InVain(from) => {
            if e.buttons() != 0 && stage_position(handle, e).is_some_and(|at| means(from.distance(at))) {
                hand.ignores_next_click.set(true);
                handle.state.feedback.notice.set("Dragging doesn’t cut links in this lab.".to_owned());
            }
        }
        Drag::Stroke(stroke, started) => {
            let Some(at) = stage_position(handle, e) else { return };
            stroke.extend_to(at);
            if !*started && e.buttons() != 0 && means(stroke.length()) {
                *started = true;
                menu::close_short(handle);
                let _ = handle.figure.set_attribute("data-dragging", "");
                // A loop around a machine at the edge leaves the figure.
                let _ = handle.figure.set_pointer_capture(e.pointer_id());
            }
            if handle.figure.has_attribute("data-dragging") {
                blade::draw_path(handle, stroke.points());
                if handle.state.cut_tools.picked_sides.with_untracked(Option::is_none) {
                    blade::preview(handle, stroke, hand.is_touch.get());
                }
            }
        }
    }
}

fn on_pointer_up(handle: &LabHandle, hand: &Rc<PointerState>, event: &Event) {
    let Some(e) = event.dyn_ref::<PointerEvent>().filter(|e| e.is_primary()) else { return };
    drop(hand.long_press.take());
    // After a long press the menu has only just been opened.
    if hand.is_touch.get() && !hand.ignores_next_click.get() {
        dismiss_menu_if_outside(handle, hand, e);
    }
    let Drag::Stroke(mut stroke, true) = hand.drag.replace(Drag::None) else { return };
    hand.ignores_next_click.set(true);
    let was_active = cancel_stroke(handle);
    let Some(to) = stage_position(handle, e).filter(|_| was_active) else { return };
    stroke.extend_to(to);
    let state = &handle.state;
    if state.cut_tools.picked_sides.with_untracked(Option::is_some) {
        if chunks::attached_controls(state).is_none_or(|controls| (controls.close_lasso)(state, &stroke)) {
            return;
        }
        state.cut_tools.picked_sides.set(None);
    }
    handle.send(CoreCommand::CutAlong { stroke, is_touch: hand.is_touch.get() });
}
