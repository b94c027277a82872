//! Keeps a menu at its target, and closes it when the reader turns to something else.

use core::cell::Cell;

use pictures::canvas::Rect;
use pictures::snapshot::Selection;
use reactive_graph::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement};

use crate::dom::events::{Listener, closest};
use crate::dom::page::{document, find_all, find_in_page, window};
use crate::figure::handle::LabHandle;
use crate::panels::menu::placement::{GAP, place_menu};
use crate::panels::menu::{self, MenuState};

/// Matches what a menu covers only if it has to.
const KEEP_CLEAR: &str = ".stage :is([data-process], .stakes, .scene-figures), .stage-key, .now, .play, .hero-act, .says-note, .says-chosen, .plate-head";

/// The short menu's target, its height and the lab's width, as they were when it was placed.
#[derive(Default)]
struct LastPlacement(Cell<Option<(Selection, i32, i32)>>);

/// Closes menus when the reader presses or focuses something else, and when the lab docks or undocks.
pub(super) fn listen(handle: &LabHandle) -> [Listener; 3] {
    [
        handle.add_listener(&document(), "pointerdown", close_if_elsewhere),
        handle.add_listener(&document(), "focusin", close_if_elsewhere),
        handle.add_listener(&handle.figure, "dock", |handle, _| close_both(handle)),
    ]
}

fn close_both(handle: &LabHandle) {
    menu::close_short(handle);
    menu::close_without_refocusing(&handle.state);
}

fn close_if_elsewhere(handle: &LabHandle, event: &Event) {
    let target = closest(event, "*");
    if !handle.figure.contains(target.as_deref()) {
        close_both(handle);
    } else if closest(event, ".chosen").or_else(|| closest(event, menu::STAGE)).is_none()
        && target.as_ref() != Some(&*handle.figure)
    {
        menu::close_short(handle);
    }
}

/// Moves the short menu along with its target, and closes a menu whose target is gone.
pub(super) fn follow_target(handle: &LabHandle) {
    let state = &handle.state;
    let selection = state.focus.selection.get_untracked();
    let full_target = state.extensions.get_or_default::<MenuState>().target.get_untracked();
    if matches!(full_target, Some(Selection::Process(_))) && selection == Selection::Nothing {
        menu::close(handle);
    }
    let Some(target) = menu::short_target(state) else { return };
    let anchor = target_area(handle, target).filter(|_| target == selection);
    let Some((anchor, short)) = anchor.zip(handle.find(".chosen").filter(|it| it.client_height() > 0)) else {
        menu::close_short(handle);
        return;
    };
    let placement = Some((target, short.scroll_height(), handle.figure.client_width()));
    let has_changed = state.extensions.get_or_default::<LastPlacement>().0.replace(placement) != placement;
    // A target's labels come and go, and that must not move the buttons under a finger.
    let is_near = (-GAP..4.0 * GAP).contains(&area_of(&short).distance(anchor));
    if has_changed || !short.has_attribute("style") || (!is_near && anchor.distance(free_window(handle)) < 0.0) {
        position_beside(handle, &short, anchor);
    }
}

/// Puts a full menu beside its process, or else at a point in the window. On a phone it is a bottom sheet, which ends
/// below its target.
pub fn position_full_menu(handle: &LabHandle, full: &Element, target: Selection, at: Option<(f64, f64)>) {
    let drawn = target_area(handle, target);
    let centre = drawn.map(|it| (it.left.midpoint(it.right), it.top.midpoint(it.bottom)));
    let anchor = drawn
        .filter(|_| matches!(target, Selection::Process(_)))
        .or_else(|| at.map(|(x, y)| (x as f32, y as f32)).or(centre).map(|(x, y)| Rect::new(x, y, 0.0, 0.0)));
    let lab = area_of(&handle.figure);
    if !handle.state.sizes.viewport.get_untracked().is_narrow() {
        position_beside(
            handle,
            full,
            anchor.unwrap_or_else(|| Rect::new(lab.left.midpoint(lab.right), lab.top, 0.0, 0.0)),
        );
    } else if let Some(anchor) = anchor {
        let sheet = area_of(full);
        if handle.figure.matches(".is-docked, .is-filling, :fullscreen") == Ok(true) {
            set_px(full, "--menu-room", sheet.bottom - anchor.bottom - GAP);
        } else {
            window().scroll_by_with_x_and_y(0.0, (anchor.bottom + GAP - sheet.top).max(0.0).into());
        }
    }
}

fn position_beside(handle: &LabHandle, menu: &Element, anchor: Rect) {
    // Without its variables, a menu is at the origin of its coordinates and has its whole height.
    let _ = menu.remove_attribute("style");
    let origin = area_of(menu);
    let keep_clear: Vec<_> = find_all(&handle.figure, KEEP_CLEAR).iter().map(area_of).collect();
    let place = place_menu((origin.width(), origin.height()), anchor, free_window(handle), &keep_clear);
    set_px(menu, "--menu-x", place.left - origin.left);
    set_px(menu, "--menu-y", place.top - origin.top);
    set_px(menu, "--menu-room", place.height().ceil());
}

/// Returns the window below the page's bar, less a margin.
fn free_window(handle: &LabHandle) -> Rect {
    let top = find_in_page(".bar").map_or(0.0, |bar| area_of(&bar).bottom);
    let (width, height) = document().document_element().map_or((0, 0), |it| (it.client_width(), it.client_height()));
    // A frame clips whatever leaves its lab.
    let bottom = if find_in_page("body.frame").is_some() { area_of(&handle.figure).bottom } else { height as f32 };
    Rect { left: GAP, top: top + GAP, right: width as f32 - GAP, bottom: bottom - GAP }
}

fn target_area(handle: &LabHandle, target: Selection) -> Option<Rect> {
    menu::element_of_target(handle, target).as_ref().map(area_of)
}

fn area_of(element: &Element) -> Rect {
    let rect = element.get_bounding_client_rect();
    Rect::new(rect.left() as f32, rect.top() as f32, rect.width() as f32, rect.height() as f32)
}

fn set_px(element: &Element, name: &str, px: f32) {
    let _ = element.unchecked_ref::<HtmlElement>().style().set_property(name, &format!("{}px", px as i32));
}
