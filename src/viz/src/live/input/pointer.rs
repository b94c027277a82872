//! Pointer input on the stage: cut strokes, the lasso that picks a side, clicks, double clicks and long presses.

use core::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use reactive_graph::prelude::*;
use sim::{Action, ProcessId};
use wasm_bindgen::JsCast;
use web_sys::{Event, MouseEvent, PointerEvent};

use super::drags::{TOUCH_SLOP_PX, client_position, has_moved_sideways, is_touch_event};
use super::{command, drags};
use crate::canvas::{Point, line_path, point, side_of_line};
use crate::dom::events::{Listener, closest, closest_process, process_id_attribute, with_current_figure};
use crate::dom::page::{document, for_each_match};
use crate::lab::state::{LabState, Selection};
use crate::live::{chunks, motion};
use crate::panels::menu;
use crate::stage::command::Command;
use crate::stage::handle::LabHandle;
use crate::stage::layout::Scene;
use crate::stage::picture::scene_of;

/// The length of a press that opens a menu.
const LONG_PRESS_MS: u32 = 500;
/// The distance in px that a mouse must move to start a stroke.
const MOUSE_DRAG_THRESHOLD: f32 = 6.0;

/// The drag in progress.
enum Drag {
    None,
    /// A cut stroke from this point; `true` once it is long enough to count.
    Blade(Point, bool),
    /// A stroke from this point, in a lab whose links can't be cut.
    InVain(Point),
    /// A lasso through these points.
    Lasso(Vec<Point>),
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
    let handlers: [(&'static str, Handle); 7] = [
        ("click", on_click),
        ("dblclick", |handle, _, e| {
            if let Some(id) = closest_process(e, "[data-node]") {
                handle.state.crash_or_restart(id);
            }
        }),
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
    motion::hide_cut_stroke(&handle.figure);
    preview_cut(handle, &[], Point::default(), Point::default(), None);
    was
}

/// Returns a pointer's position in the stage's user units. The drawing is centred in its element.
pub fn stage_position(handle: &LabHandle, e: &MouseEvent) -> Option<Point> {
    let room = handle.figure.query_selector(".stage-svg").ok().flatten()?.get_bounding_client_rect();
    let (width, height) = handle.state.viewport.get_untracked().size();
    let scale = (f64::from(width) / room.width().max(1.0)).max(f64::from(height) / room.height().max(1.0));
    let (x, y) = client_position(e);
    let from_middle = |at: f64, start: f64, length: f64| ((at - start - length / 2.0) * scale) as f32;
    let (x, y) = (from_middle(x, room.left(), room.width()), from_middle(y, room.top(), room.height()));
    Some(point(x + width / 2.0, y + height / 2.0))
}

/// Returns the item under the pointer, or `Selection::Nothing` for the background.
fn target_at(handle: &LabHandle, e: &MouseEvent) -> Selection {
    message_at_position(handle, e)
        .or_else(|| menu::target_of_element(&closest(e, menu::MENU_TARGETS_SELECTOR)?))
        .unwrap_or_default()
}

/// Returns the message under the pointer in a crowded scene, where messages share elements.
fn message_at_position(handle: &LabHandle, e: &MouseEvent) -> Option<Selection> {
    closest(e, ".is-crowd")?;
    motion::crowd_message_at(&handle.state, stage_position(handle, e)?).map(Selection::Message)
}

fn on_click(handle: &LabHandle, hand: &Rc<PointerState>, e: &Event) {
    let on_stage = closest(e, ".stage-svg").is_some();
    // Lifting a finger after a long press clicks whatever is now under it. Keyboard clicks have a `detail` of 0.
    let pressed = e.dyn_ref::<MouseEvent>().is_some_and(|e| e.detail() > 0);
    if hand.ignores_next_click.replace(false) && (on_stage || pressed) {
        return;
    }
    // A tap on a message selects it, even though the link below it is the larger target.
    let mouse = e.dyn_ref::<MouseEvent>().filter(|_| on_stage);
    if let Some(Selection::Message(id)) = mouse
        .and_then(|e| message_at_position(handle, e).or_else(|| drawn_target_at(e).filter(|_| hand.is_touch.get())))
    {
        handle.state.playing.set(false);
        handle.state.select(Selection::Message(id));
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
    scene_of(&handle.state).nearest_link(at).map(|link| (link.a, link.b))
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
    state.notice.set(String::new());
    if hand.is_touch.get() || !state.allows_cuts() {
        open_menu(handle, Selection::Link(a, b), e.dyn_ref::<MouseEvent>().map(client_position));
        return;
    }
    let arrow = closest(e, "[data-arrow]").and_then(|head| head.get_attribute("data-arrow"));
    let Some(arrow) = arrow else { return toggle_link(state, &scene_of(state), a, b) };
    let (from, to) = if arrow == "ab" { (a, b) } else { (b, a) };
    let cut = state.snapshot.with_untracked(|s| {
        s.view.links.iter().any(|l| l.a == a && l.b == b && if from == a { l.a_to_b_cut } else { l.b_to_a_cut })
    });
    let (from, to, both) = (from.into(), to.into(), false);
    state.apply_action(if cut { Action::Heal { from, to, both } } else { Action::Cut { from, to, both } });
}

/// Cuts or heals a link. A link to a replicated service represents the links to all its servers.
fn toggle_link(state: &LabState, scene: &Scene, a: ProcessId, b: ProcessId) {
    let Some(route) = scene.bundled_route(a, b) else { return state.toggle_link(a, b) };
    if scene.links.iter().any(|link| (link.a, link.b) == (a, b) && !link.ab_cut && !link.ba_cut) {
        return state.partition(&[vec![route.caller], route.callees.clone()]);
    }
    for &callee in &route.callees {
        state.apply_action(Action::Heal { from: route.caller.into(), to: callee.into(), both: true });
    }
}

fn on_context_menu(handle: &LabHandle, hand: &Rc<PointerState>, e: &Event) {
    let Some(mouse) = e.dyn_ref::<MouseEvent>().filter(|_| closest(e, ".stage-svg").is_some()) else { return };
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
    let on_stage = closest(e, ".stage-svg").is_some();
    let thing = target_at(handle, e);
    if on_stage && (hand.is_touch.get() || thing != Selection::Nothing) {
        start_long_press_timer(handle, hand, thing, client_position(e));
    }
    hand.drag.replace(drag_for_target(handle, e, thing).unwrap_or(Drag::None));
}

/// Closes the open menu on a press outside it. That press does nothing else.
fn dismiss_menu_if_outside(handle: &LabHandle, hand: &PointerState, e: &PointerEvent) {
    if closest(e, ".menu, [data-do=menu]").is_none() && menu::close_without_refocusing(&handle.state) {
        hand.ignores_next_click.set(closest(e, ".stage-svg").is_some());
    }
}

/// Returns the drag that a press here starts, if any.
fn drag_for_target(handle: &LabHandle, e: &PointerEvent, thing: Selection) -> Option<Drag> {
    let state = &handle.state;
    // Touch targets are larger than they look, so a swipe may start on any that isn't draggable.
    let is_free = (is_touch_event(e) && closest(e, ".can-move").is_none())
        || matches!(thing, Selection::Nothing | Selection::Link(..));
    let ground = closest(e, ".stage-svg").is_some() && is_free;
    let at = stage_position(handle, e).filter(|_| ground)?;
    if !state.allows_cuts() {
        return Some(Drag::InVain(at));
    }
    let picking = state.picked_sides.with_untracked(Option::is_some);
    Some(if picking { Drag::Lasso(vec![at]) } else { Drag::Blade(at, false) })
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
        if hand.is_touch.get() { has_moved_sideways((from_x, from_y), e) } else { far > MOUSE_DRAG_THRESHOLD }
    };
    match &mut *hand.drag.borrow_mut() {
        Drag::None => {}
        Drag::InVain(from) => {
            if stage_position(handle, e).is_some_and(|at| means(from.distance(at))) {
                handle.state.notice.set("Dragging doesn’t cut links in this lab.".to_owned());
            }
        }
        Drag::Blade(from, started) => {
            let Some(at) = stage_position(handle, e) else { return };
            if start_or_continue_stroke(handle, started, means(from.distance(at))) {
                motion::show_cut_stroke(&handle.figure, *from, at);
                let StrokeCut { links, scene, .. } = plan_stroke_cut(handle, hand, *from, at);
                preview_cut(handle, &links, *from, at, Some(&scene));
            }
        }
        Drag::Lasso(points) => {
            let Some(at) = stage_position(handle, e) else { return };
            let mut started = points.len() > 1;
            if start_or_continue_stroke(handle, &mut started, means(points[0].distance(at))) && points.len() < 400 {
                points.push(at);
                if let Some(controls) = chunks::attached_controls(&handle.state) {
                    (controls.draw_lasso)(handle, points);
                }
            }
        }
    }
}

/// Whether a stroke is active: it started earlier and wasn't cancelled, or it starts now.
fn start_or_continue_stroke(handle: &LabHandle, started: &mut bool, enough: bool) -> bool {
    if *started {
        return handle.figure.has_attribute("data-dragging");
    }
    if enough {
        *started = true;
        let _ = handle.figure.set_attribute("data-dragging", "");
    }
    enough
}

fn on_pointer_up(handle: &LabHandle, hand: &Rc<PointerState>, event: &Event) {
    let Some(e) = event.dyn_ref::<PointerEvent>().filter(|e| e.is_primary()) else { return };
    drop(hand.long_press.take());
    // After a long press the menu has only just been opened.
    if hand.is_touch.get() && !hand.ignores_next_click.get() {
        dismiss_menu_if_outside(handle, hand, e);
    }
    let done = hand.drag.replace(Drag::None);
    let started = matches!(done, Drag::Blade(_, true)) || matches!(&done, Drag::Lasso(points) if points.len() > 1);
    if !started {
        return;
    }
    hand.ignores_next_click.set(true);
    let going = cancel_stroke(handle);
    let Some(to) = stage_position(handle, e).filter(|_| going) else { return };
    match done {
        Drag::Blade(from, _) => cut_along_stroke(handle, hand, from, to),
        Drag::Lasso(points) => finish_lasso(handle, hand, &points, to),
        Drag::None | Drag::InVain(_) => {}
    }
}

/// Returns a stroke's effective end. A touch stroke ends just short of the finger.
fn stroke_end(hand: &PointerState, from: Point, to: Point) -> Point {
    if hand.is_touch.get() {
        to.lerp(from, (TOUCH_SLOP_PX / from.distance(to).max(TOUCH_SLOP_PX)).min(1.0))
    } else {
        to
    }
}

/// The effect of a cut stroke.
struct StrokeCut {
    /// The intact links that it cuts.
    links: Vec<(ProcessId, ProcessId)>,
    /// The number of links that it crossed.
    crossed_count: usize,
    /// The processes on each side, if the stroke separates them and more than one link joins them.
    sides: Option<[Vec<ProcessId>; 2]>,
    scene: Scene,
}

/// A stroke shorter than this, in user units, cuts one link unless it makes a partition, even if it crosses more.
const SHORT_STROKE_LENGTH: f32 = 90.0;

fn plan_stroke_cut(handle: &LabHandle, pointer: &PointerState, from: Point, to: Point) -> StrokeCut {
    let to = stroke_end(pointer, from, to);
    let snapshot = handle.state.snapshot.get_untracked();
    let scene = scene_of(&handle.state);
    let whole = || snapshot.view.links.iter().filter(|l| !l.a_to_b_cut && !l.b_to_a_cut);
    if scene.arrangement.as_ref().is_some_and(|arrangement| arrangement.is_mesh) {
        let servers = snapshot.view.nodes.iter().map(|node| node.id);
        let sides: (Vec<_>, Vec<_>) = servers.partition(|id| side_of_line(from, to, scene.position(*id)) > 0.0);
        let splits = from.distance(to) >= SHORT_STROKE_LENGTH && !sides.0.is_empty() && !sides.1.is_empty();
        return StrokeCut { links: Vec::new(), crossed_count: 0, sides: splits.then(|| sides.into()), scene };
    }
    let drawn = || scene.links.iter().filter(|l| !l.ab_cut && !l.ba_cut);
    let (from, to) = scene.extend_stroke(from, to);
    let mut crossed = scene.links_crossed(from, to);
    let is_along = crossed.is_empty() && pointer.is_touch.get();
    // Vertical swipes scroll, so a finger can't cross a horizontal link. It swipes along the link instead.
    if is_along {
        crossed.extend(scene.horizontal_link_along(from, to).map(|link| (0.5, link.a, link.b)));
    }
    crossed.retain(|&(_, a, b)| drawn().any(|l| l.a == a && l.b == b));
    let is_server = |id: ProcessId| id.index() < snapshot.view.nodes.len();
    let left = |id: ProcessId| side_of_line(from, to, scene.position(id)) > 0.0;
    // Not all links of a client are drawn. A stroke through those that are cuts it off.
    let is_cut_off = |id: ProcessId| {
        let count = crossed.iter().filter(|link| link.2 == id).count();
        !is_server(id) && count > 0 && count == drawn().filter(|l| l.b == id).count()
    };
    let among_servers = crossed.iter().filter(|link| is_server(link.2)).count();
    let hand = |id: ProcessId| if among_servers > 0 { left(id) } else { is_cut_off(id) };
    let between = || whole().filter(|l| hand(l.a) != hand(l.b));
    let parts = match among_servers {
        0 => crossed.iter().all(|link| is_cut_off(link.2)),
        count => count == between().filter(|l| is_server(l.b)).count(),
    };
    // An illustration omits links, so a stroke there cuts only those that it visibly crosses.
    let parts = parts && scene.arrangement.is_none();
    if parts && !is_along && between().count() > 1 {
        let (one, other) = (0..=u8::MAX).map(ProcessId).take(scene.positions.len()).partition(|&id| hand(id));
        let links: Vec<_> = drawn().filter(|l| hand(l.a) != hand(l.b)).map(|l| (l.a, l.b)).collect();
        return StrokeCut { crossed_count: links.len(), links, sides: Some([one, other]), scene };
    }
    let met = crossed.len();
    if !parts && from.distance(to) < SHORT_STROKE_LENGTH {
        // As with a click, links between servers take priority over a client's.
        crossed.retain(|link| among_servers == 0 || is_server(link.2));
        let off = |part: f32| (part - 0.5).abs();
        let meant = crossed.iter().fold(1.0, |best, link| off(link.0).min(best));
        crossed.retain(|link| off(link.0) <= meant);
    }
    let links = crossed.into_iter().map(|(_, a, b)| (a, b)).collect();
    StrokeCut { links, crossed_count: met, sides: None, scene }
}

/// Cuts the links that a stroke crossed: as one partition if it splits the cluster, or else one by one.
fn cut_along_stroke(handle: &LabHandle, hand: &PointerState, from: Point, to: Point) {
    let state = &handle.state;
    let StrokeCut { links, crossed_count: met, sides, scene } = plan_stroke_cut(handle, hand, from, to);
    match sides {
        Some(side_picker) => return state.partition(&side_picker),
        None if scene.arrangement.as_ref().is_some_and(|arrangement| arrangement.is_mesh) => {
            return state.notice.set("To split the nodes, draw a longer stroke between them.".to_owned());
        }
        None if met == 0 => {
            return state.notice.set("That stroke crossed no working link. To cut one link, press it.".to_owned());
        }
        None if state.would_waste_faults(links.len(), met) => {
            let why =
                "This stroke separates nobody and would use up your faults: nothing is cut. To cut one link, press it.";
            return state.notice.set(why.to_owned());
        }
        None => {}
    }
    for (a, b) in links {
        toggle_link(state, &scene, a, b);
    }
}

/// Adds the processes in a lasso to the side being picked. A line that isn't a loop counts as a cut stroke.
fn finish_lasso(handle: &LabHandle, hand: &PointerState, points: &[Point], to: Point) {
    let is_stroke = chunks::attached_controls(&handle.state)
        .is_some_and(|controls| !(controls.close_lasso)(&handle.state, points, to));
    if is_stroke {
        handle.state.picked_sides.set(None);
        cut_along_stroke(handle, hand, points[0], to);
    }
}

/// Highlights the links that would be cut, and draws break marks where the stroke crosses them.
fn preview_cut(handle: &LabHandle, links: &[(ProcessId, ProcessId)], from: Point, to: Point, scene: Option<&Scene>) {
    let state = &handle.state;
    if state.cut_preview.with_untracked(|old| old != links) {
        state.cut_preview.set(links.to_vec());
        state.notice.set(match links.len() {
            0 => String::new(),
            1 => "Let go to cut this link, or drag back to cancel.".to_owned(),
            n => ["Let go to cut these ", &n.to_string(), " links, or drag back to cancel."].concat(),
        });
    }
    let Ok(Some(blade)) = handle.figure.query_selector(".blade") else { return };
    let strokes = handle.figure.query_selector(".would").ok().flatten();
    let strokes = strokes.or_else(|| {
        let path = document().create_element_ns(blade.namespace_uri().as_deref(), "path").ok()?;
        let _ = path.set_attribute("class", "break is-preview would");
        let _ = blade.after_with_node_1(&path);
        Some(path)
    });
    let mut d = String::new();
    for &(a, b) in links {
        let Some(scene) = scene.filter(|scene| scene.arrangement.is_none()) else { break };
        let (one, other) = (scene.position(a), scene.position(b));
        let (before, after) = (side_of_line(from, to, one), side_of_line(from, to, other));
        let at = one.lerp(other, if before * after < 0.0 { before / (before - after) } else { 0.5 });
        let gap = 9.5 / one.distance(other).max(1.0);
        for at in [at.lerp(one, gap), at.lerp(other, gap)] {
            d.push_str(&line_path(point(at.x + 0.5, at.y - 4.5), point(at.x - 0.5, at.y + 4.5)));
        }
    }
    if let Some(strokes) = strokes {
        let _ = strokes.set_attribute("d", &d);
    }
    for_each_match(&handle.figure, "[data-link]", |link| {
        let ends = (process_id_attribute(link, "data-a"), process_id_attribute(link, "data-b"));
        let would = links.iter().any(|&(a, b)| ends == (Some(a), Some(b)));
        let _ = link.toggle_attribute_with_force("data-would", would);
    });
}
