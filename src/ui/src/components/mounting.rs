//! Mounts components into a prerendered page, and connects them to the elements around them.

use any_spawner::Executor;
use leptos::ev::EventDescriptor;
use leptos::prelude::*;
use leptos::tachys::view::any_view::AnyViewState;
use leptos::task::spawn_local;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, Event, EventTarget, Node};

/// A mounted view. Dropping it removes the view and disposes of its signals.
pub(super) struct Mounted {
    view: AnyViewState,
    _owner: Owner,
}

impl Mounted {
    /// Keeps the view for as long as the page lives.
    pub(super) fn forget(self) {
        core::mem::forget(self);
    }
}

impl Drop for Mounted {
    fn drop(&mut self) {
        self.view.unmount();
    }
}

/// Returns an owner without a parent, so that no running effect cleans it up. Starts the executor that effects need.
pub(super) fn root_owner() -> Owner {
    let _ = Executor::init_wasm_bindgen();
    Owner::default()
}

/// Like Leptos' `mount_to`, but can insert the view `before` a child.
pub(super) fn mount<V: IntoView + 'static>(
    parent: &Element,
    before: Option<&Node>,
    view: impl FnOnce() -> V,
) -> Mounted {
    let owner = root_owner();
    let mut view = owner.with(|| untrack(|| view().into_any().build()));
    super::translation::watch_for_translation(parent);
    view.mount(parent, before);
    Mounted { view, _owner: owner }
}

/// Replaces a prerendered placeholder with a view, for as long as the page lives.
pub(super) fn replace_placeholder<V: IntoView + 'static>(placeholder: Option<Element>, view: impl FnOnce() -> V) {
    if let Some((parent, placeholder)) = placeholder.and_then(|el| Some((el.parent_element()?, el))) {
        mount(&parent, Some(&placeholder), view).forget();
        placeholder.remove();
    }
}

/// Runs work after Leptos has rendered the signals that were set so far.
pub(super) fn after_render(work: impl FnOnce() + 'static) {
    spawn_local(async { work() });
}

/// Adds a permanent listener to an element that no component renders.
pub(super) fn listen<E: EventDescriptor>(target: &EventTarget, event: E, handler: impl Fn(E::EventType) + 'static)
where
    E::EventType: JsCast,
{
    add_listener(target, event, false, handler);
}

/// Like [`listen`], but in the capture phase: before the lab hears the event.
pub(super) fn listen_in_capture<E: EventDescriptor>(
    target: &EventTarget,
    event: E,
    handler: impl Fn(E::EventType) + 'static,
) where
    E::EventType: JsCast,
{
    add_listener(target, event, true, handler);
}

#[expect(clippy::needless_pass_by_value, reason = "Leptos' event descriptors are unit values")]
fn add_listener<E: EventDescriptor>(
    target: &EventTarget,
    event: E,
    captures: bool,
    handler: impl Fn(E::EventType) + 'static,
) where
    E::EventType: JsCast,
{
    let handler: Box<dyn Fn(Event)> = Box::new(move |event| handler(event.unchecked_into()));
    let handler = Closure::wrap(handler).into_js_value();
    let _ = target.add_event_listener_with_callback_and_bool(&event.name(), handler.unchecked_ref(), captures);
}
