//! Makes a double click or a double tap count once.
//!
//! The first press may open a menu, close one or move the page, and the second would then hit whatever has come under
//! the pointer. Only a button that stays where it is, such as a step forward, takes both.

use core::cell::{Cell, RefCell};
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, Event, MouseEvent, PointerEvent};

use super::drags::{client_position, is_touch_event};
use crate::dom::events::{Listener, closest};
use crate::dom::page::document;
use crate::figure::handle::LabHandle;
use crate::panels::menu;

/// The longest pause between two taps of a double tap. Not every browser counts taps as it counts clicks.
const PAUSE_MAX_MS: f64 = 350.0;
/// The greatest distance between them, in px.
const DISTANCE_MAX: f64 = 20.0;

/// A click in the figure.
struct Click {
    /// When it happened, which on a slow phone is well before it is handled.
    at_ms: f64,
    position: (f64, f64),
    /// The control that it pressed, if that may be pressed again at once.
    control: Option<Element>,
}

#[derive(Default)]
struct Presses {
    last_click: RefCell<Option<Click>>,
    /// Whether the current press began just after that click, and close to it.
    is_quick: Cell<bool>,
    is_touch: Cell<bool>,
}

/// Listens before anything else in the page does, because the second press can land outside the figure.
pub(crate) fn listen(handle: &LabHandle) -> [Listener; 4] {
    let presses = Rc::new(Presses::default());
    ["pointerdown", "pointerup", "click", "keydown"].map(|kind| {
        let (handle, presses) = (handle.clone(), Rc::clone(&presses));
        Listener::capturing(&document(), kind, move |event| match kind {
            "click" => presses.on_click(&handle, &event),
            // Two presses with a key between them are separate, however quick.
            "keydown" => drop(presses.last_click.take()),
            _ => presses.on_pointer(&handle, &event),
        })
    })
}

impl Presses {
    /// Keeps the second press from dismissing the menu that the first has opened.
    fn on_pointer(&self, handle: &LabHandle, event: &Event) {
        let Some(pointer) = event.dyn_ref::<PointerEvent>() else { return };
        if event.type_() == "pointerdown" {
            let (x, y) = client_position(pointer);
            self.is_touch.set(is_touch_event(pointer));
            self.is_quick.set(self.last_click.borrow().as_ref().is_some_and(|last| {
                event.time_stamp() - last.at_ms < PAUSE_MAX_MS
                    && (x - last.position.0).hypot(y - last.position.1) < DISTANCE_MAX
            }));
        }
        if self.is_quick.get() && menu::is_open(&handle.state) {
            event.stop_propagation();
        }
    }

    fn on_click(&self, handle: &LabHandle, event: &Event) {
        // A click that comes from a key or a script has a `detail` of 0.
        let Some(mouse) = event.dyn_ref::<MouseEvent>().filter(|mouse| mouse.detail() > 0) else { return };
        let is_repeat = mouse.detail() > 1 || (self.is_touch.get() && self.is_quick.get());
        let control =
            closest(event, "label").or_else(|| closest(event, "button, a, summary, input, select, [data-do]"));
        let is_stray = |last: &Click| is_repeat && (control.is_none() || control != last.control);
        if self.last_click.borrow().as_ref().is_some_and(is_stray) {
            event.stop_propagation();
            return event.prevent_default();
        }
        let is_in_figure = handle.figure.contains(closest(event, "*").as_deref());
        self.last_click.replace(is_in_figure.then(|| Click {
            at_ms: event.time_stamp(),
            position: client_position(mouse),
            control,
        }));
    }
}
