//! The context through which components read and change their lab.

use std::rc::Rc;

use leptos::prelude::*;
use leptos::reactive::effect::ImmediateEffect;
use send_wrapper::SendWrapper;
use viz::dom::events::with_current_figure;
use viz::dom::page::{document, focus_without_scrolling};
use viz::figure::command::Command;
use viz::figure::handle::LabHandle;
use viz::lab::state::LabState;
use viz::live::scheduler::{self, RenderTask};

use super::mounting::after_render;

/// How often components follow a lab that is playing, in ms. They follow the reader's input at once.
const PLAYBACK_REFRESH_MS: f64 = 200.0;

/// A component's lab. It works like a signal: [`with`](Self::with) reads and subscribes, and [`update`](Self::update) writes.
#[derive(Clone, Copy)]
pub(super) struct LabContext {
    handle: StoredValue<LabHandle, LocalStorage>,
    changed: Trigger,
}

/// Provides a lab to the components below the current one.
pub(super) fn provide_lab(handle: &LabHandle) {
    let changed = Trigger::new();
    let held = SendWrapper::new((handle.clone(), Rc::new(RenderTask::with_min_pause(PLAYBACK_REFRESH_MS))));
    let throttle = ImmediateEffect::new(move || {
        let (LabHandle { state, .. }, task) = &*held;
        if !scheduler::defer_if_playing(state, task) {
            state.snapshot.track();
            state.comparison.runs.track();
            state.track_reader_input();
            changed.notify();
            keep_focus_in_lab();
        }
    });
    on_cleanup(move || drop(throttle));
    provide_context(LabContext { handle: StoredValue::new_local(handle.clone()), changed });
}

/// If rendering removes the focused element, focuses its sheet or menu, so that the lab's keys keep working.
fn keep_focus_in_lab() {
    let Some(focused) = document().active_element() else { return };
    if let Ok(Some(container)) = focused.closest("[data-component] .sheet, .menu") {
        after_render(move || {
            if !focused.is_connected()
                && document().active_element().as_deref() == document().body().as_deref().map(|el| &**el)
            {
                focus_without_scrolling(&container);
            }
        });
    }
}

pub(super) fn use_lab() -> LabContext {
    expect_context()
}

impl LabContext {
    pub(super) fn handle(self) -> LabHandle {
        self.handle.get_value()
    }

    /// Reads the lab's state, and runs the current effect again when it changes.
    ///
    /// Signals that `read` itself reads aren't tracked, or each frame of playback would render every component.
    /// Read a component's own signals outside of it. A new signal of the lab goes into `LabState::track_reader_input`.
    pub(super) fn with<T>(self, read: impl FnOnce(&LabState) -> T) -> T {
        self.changed.track();
        self.with_untracked(read)
    }

    pub(super) fn with_untracked<T>(self, read: impl FnOnce(&LabState) -> T) -> T {
        let handle = self.handle();
        with_current_figure(&handle.figure, || read(&handle.state))
    }

    /// Changes the lab's state. Like a command, it clears the last notice first.
    pub(super) fn update<T>(self, change: impl FnOnce(&LabState) -> T) -> T {
        self.with_untracked(|state| {
            state.feedback.notice.set(String::new());
            change(state)
        })
    }

    /// Sends a command that a key or a prerendered button could send too.
    pub(super) fn send(self, command: impl Into<Command>) {
        let handle = self.handle();
        with_current_figure(&handle.figure, || handle.send(command));
    }

    /// Acts on the run. An error is the run's refusal, which the lab shows too.
    pub(super) fn act(self, action: sim::Action<model::Op>) -> Result<(), String> {
        let handle = self.handle();
        with_current_figure(&handle.figure, || handle.act(action))
    }

    /// Returns a view that is rendered from the lab's state, and updated in place when that changes.
    ///
    /// Create signals outside of `render`, or they are reset with each change. As in [`with`](Self::with), `render`
    /// isn't tracked: use them in closures within the view that it returns.
    pub(super) fn reactive_view<V: IntoView + 'static>(
        self,
        render: impl Fn(&LabState) -> V + Send + 'static,
    ) -> AnyView {
        (move || self.with(|state| render(state).into_any())).into_any()
    }
}
