//! Event listeners, and helpers that read an event's target from `data-` attributes.

use core::cell::RefCell;

use sim::ProcessId;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, Event, EventTarget, HtmlElement};

/// An event listener that is removed when dropped.
pub struct Listener {
    target: EventTarget,
    kind: &'static str,
    captures: bool,
    closure: Closure<dyn Fn(Event)>,
}

impl Listener {
    /// Calls `handle` for each event of a kind.
    pub fn new(target: &EventTarget, kind: &'static str, handle: impl Fn(Event) + 'static) -> Self {
        Self::from_boxed_handler(target, kind, false, Box::new(handle))
    }

    /// Like [`Self::new`], but in the capture phase: before the listeners of the target's descendants.
    pub(crate) fn capturing(target: &EventTarget, kind: &'static str, handle: impl Fn(Event) + 'static) -> Self {
        Self::from_boxed_handler(target, kind, true, Box::new(handle))
    }

    fn from_boxed_handler(
        target: &EventTarget,
        kind: &'static str,
        captures: bool,
        handle: Box<dyn Fn(Event)>,
    ) -> Self {
        let closure = Closure::wrap(handle);
        let _ = target.add_event_listener_with_callback_and_bool(kind, closure.as_ref().unchecked_ref(), captures);
        Self { target: target.clone(), kind, captures, closure }
    }

    /// Listens for as long as the page lives.
    pub(crate) fn forget(self) {
        core::mem::forget(self);
    }
}

impl Drop for Listener {
    fn drop(&mut self) {
        let callback = self.closure.as_ref().unchecked_ref();
        let _ = self.target.remove_event_listener_with_callback_and_bool(self.kind, callback, self.captures);
    }
}

thread_local! {
    /// The figure whose code is running.
    static CURRENT_FIGURE: RefCell<Option<HtmlElement>> = const { RefCell::new(None) };
}

/// Runs `work` for a figure, without tracking signals. After a panic, [`take_failed_figure`] returns that figure.
pub fn with_current_figure<T>(figure: &HtmlElement, work: impl FnOnce() -> T) -> T {
    let outer = CURRENT_FIGURE.replace(Some(figure.clone()));
    // An effect that panicked stays the current observer, and would track whatever other labs read afterwards.
    #[cfg(feature = "csr")]
    let work = || reactive_graph::graph::untrack(work);
    let done = work();
    CURRENT_FIGURE.set(outer);
    done
}

/// Returns the figure whose `with_current_figure` call never returned, if any.
pub(crate) fn take_failed_figure() -> Option<HtmlElement> {
    CURRENT_FIGURE.take()
}

/// Returns the event's target or its nearest ancestor that matches.
pub fn closest(e: &Event, selector: &str) -> Option<Element> {
    e.target()?.dyn_into::<Element>().ok()?.closest(selector).ok().flatten()
}

/// Parses an attribute as a number.
pub fn number_attribute(el: &Element, name: &str) -> Option<u64> {
    el.get_attribute(name)?.parse().ok()
}

/// Parses an attribute as a process id.
pub fn process_id_attribute(el: &Element, name: &str) -> Option<ProcessId> {
    number_attribute(el, name).and_then(|n| u8::try_from(n).ok()).map(ProcessId)
}

/// Returns the `data-process` of the closest matching element.
pub fn closest_process(e: &Event, selector: &str) -> Option<ProcessId> {
    process_id_attribute(&closest(e, selector)?, "data-process")
}
