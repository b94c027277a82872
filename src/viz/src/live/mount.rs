//! Mounts a live lab in its prerendered figure, at the same position and size, and unmounts it.
//!
//! The figure's skeleton is already in the page, so its static parts aren't drawn again.

use core::cell::{Cell, RefCell};
use std::rc::Rc;

use labs::Size;
use reactive_graph::effect::ImmediateEffect;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{HtmlElement, IntersectionObserver, IntersectionObserverEntry};

use crate::dom::events::{Listener, with_current_figure};
use crate::dom::page::{find_lab_references, is_setting_control};
use crate::figure::handle::LabHandle;
use crate::figure::parts::STATUS_PARTS;
use crate::lab::state::LabState;
use crate::live::fitting::{StageSizeObserver, listen_to_window};
use crate::live::parts::keep_parts_drawn;
use crate::live::{buttons, chunks, frame, input, opening};

/// A live lab with its effects, listeners and observers. Dropping it stops them.
struct MountedLab {
    handle: LabHandle,
    _effects: Vec<ImmediateEffect>,
    _listeners: Vec<Listener>,
    size_observer: Option<StageSizeObserver>,
    visibility_observer: VisibilityObserver,
}

/// Tracks whether a figure is on screen.
struct VisibilityObserver {
    observer: Option<IntersectionObserver>,
    _callback: Closure<dyn Fn(js_sys::Array)>,
    visible: Rc<Cell<bool>>,
}

thread_local! {
    static MOUNTED_LABS: RefCell<Vec<MountedLab>> = const { RefCell::new(Vec::new()) };
}

/// Mounts the lab that is encoded in a figure's `data-lab`.
///
/// # Errors
/// A sentence for the reader that says why the lab can't be run.
#[wasm_bindgen]
pub fn mount_lab(figure: &HtmlElement) -> Result<(), JsValue> {
    unmount_lab(figure);
    with_current_figure(figure, || {
        let mounted = mount(figure)?;
        let (handle, visible) = (mounted.handle.clone(), Rc::clone(&mounted.visibility_observer.visible));
        MOUNTED_LABS.with_borrow_mut(|all| all.push(mounted));
        frame::register_lab(handle, visible);
        Ok(())
    })
}

/// Unmounts a lab and frees its memory. The figure keeps its last picture.
#[wasm_bindgen]
pub fn unmount_lab(figure: &HtmlElement) {
    frame::unregister_lab(figure);
    if let Some(mounted) = remove_mounted(figure) {
        mounted.handle.state.extensions.clear();
    }
    let _ = figure.remove_attribute("data-mounted");
}

/// Abandons a lab that panicked. None of its code runs again, not even destructors. Returns a link to its run.
pub(crate) fn abandon_crashed_lab(figure: &HtmlElement) -> Option<String> {
    frame::abandon_crashed_lab(figure);
    let mounted = remove_mounted(figure)?;
    let link = chunks::share_link_or_url(&mounted.handle.state);
    // The crash note resizes the picture, which would trigger the observer.
    mounted.size_observer.iter().for_each(StageSizeObserver::disconnect);
    core::mem::forget(mounted);
    Some(link)
}

/// Returns the state of a figure's lab, if it is mounted.
pub fn mounted_state(figure: &HtmlElement) -> Option<Rc<LabState>> {
    mounted_handle(figure).map(|handle| handle.state)
}

/// Returns the handle of a figure's lab, if that is mounted.
pub fn mounted_handle(figure: &HtmlElement) -> Option<LabHandle> {
    MOUNTED_LABS.with_borrow(|all| all.iter().find(|m| &m.handle.figure == figure).map(|m| m.handle.clone()))
}

/// Returns the states of all mounted labs.
pub fn mounted_states() -> Vec<Rc<LabState>> {
    MOUNTED_LABS.with_borrow(|all| all.iter().map(|m| Rc::clone(&m.handle.state)).collect())
}

fn remove_mounted(figure: &HtmlElement) -> Option<MountedLab> {
    MOUNTED_LABS.with_borrow_mut(|all| {
        let place = all.iter().position(|mounted| &mounted.handle.figure == figure)?;
        Some(all.swap_remove(place))
    })
}

fn mount(figure: &HtmlElement) -> Result<MountedLab, JsValue> {
    let (state, mut effects) = opening::run_remaining_steps(figure)?;
    let handle = LabHandle { state: Rc::clone(&state), figure: figure.clone(), dispatch: input::command::dispatch };
    effects.extend(keep_parts_drawn(figure, &state, STATUS_PARTS));
    effects.extend(keep_parts_drawn(figure, &state, chunks::SCENE_PARTS.get()));
    effects.push(buttons::wake_when_touched(figure, &state));
    effects.extend(buttons::sync_buttons(figure, &state));
    let mut listeners = input::listen(&handle);
    let beside = find_lab_references(&handle.state.lab().id).into_iter().filter(|place| !figure.contains(Some(place)));
    let beside: Vec<_> = beside.collect();
    listeners.extend(beside.iter().map(|place| input::listen_to_buttons(place, &handle)));
    let settings = beside.iter().filter(|place| is_setting_control(place));
    listeners.extend(settings.map(|place| handle.add_listener(place, "input", input::command::on_input)));
    state.register_questions(super::questions::find_questions(&beside));
    if state.lab().size == Size::Hero && !state.playback.reduced_motion.get() {
        state.play_opening();
    }
    listeners.extend(listen_to_window(&handle));
    // A click anywhere in the figure focuses it, which enables its shortcuts.
    figure.set_tab_index(-1);
    let _ = figure.set_attribute("data-mounted", "");
    let size_observer = StageSizeObserver::new(&handle);
    Ok(MountedLab {
        handle,
        _effects: effects,
        _listeners: listeners,
        size_observer,
        visibility_observer: VisibilityObserver::new(figure),
    })
}

impl VisibilityObserver {
    /// Off-screen labs sleep.
    fn new(figure: &HtmlElement) -> Self {
        let visible = Rc::new(Cell::new(true));
        let observer_visible = Rc::clone(&visible);
        let callback = Closure::<dyn Fn(js_sys::Array)>::new(move |entries: js_sys::Array| {
            if let Some(entry) = entries.iter().last().and_then(|e| e.dyn_into::<IntersectionObserverEntry>().ok()) {
                observer_visible.set(entry.is_intersecting());
                frame::request_frame();
            }
        });
        let observer = IntersectionObserver::new(callback.as_ref().unchecked_ref()).ok();
        if let Some(observer) = &observer {
            observer.observe(figure);
        }
        Self { observer, _callback: callback, visible }
    }
}

impl Drop for VisibilityObserver {
    fn drop(&mut self) {
        if let Some(observer) = &self.observer {
            observer.disconnect();
        }
    }
}
