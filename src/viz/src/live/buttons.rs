//! Keeps the enabled and pressed states of a lab's prerendered buttons up to date.

use core::cell::Cell;
use std::rc::Rc;

use reactive_graph::effect::ImmediateEffect;
use reactive_graph::prelude::*;
use send_wrapper::SendWrapper;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement, HtmlSelectElement};

use crate::dom::events::closest;
use crate::dom::page::{attribute, document, for_each_match};
use crate::figure::handle::LabHandle;
use crate::lab::state::LabState;
use crate::live::frame;
use crate::live::scheduler::{self, RenderTask};

/// A button, with its command and its last applied state.
struct Button {
    el: Element,
    command_name: String,
    last_state: Cell<Option<ButtonState>>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
struct ButtonState {
    is_enabled: bool,
    /// `None` unless the button is a toggle.
    is_pressed: Option<bool>,
}

/// The kinds of action that a lab would accept now.
#[derive(Clone, Copy)]
struct Accepted {
    faults: bool,
    /// Requests and repairs.
    others: bool,
}

impl Accepted {
    /// Challenges come with the chunk `controls`, so until then only the end of the run refuses anything.
    fn of(state: &LabState) -> Self {
        state.challenge.attempt.track();
        state.snapshot.track();
        let others = !state.is_run_over();
        Self { faults: others && state.hooks.get().is_none_or(|hooks| (hooks.accepts_faults)(state)), others }
    }
}

/// Marks the figure as `data-awake` once its lab has been played or touched.
/// The styles hold back most controls until then.
pub(crate) fn wake_when_touched(figure: &HtmlElement, state: &Rc<LabState>) -> ImmediateEffect {
    let held = SendWrapper::new((figure.clone(), Rc::clone(state)));
    ImmediateEffect::new(move || {
        let (figure, state) = &*held;
        state.track_reader_input();
        state.snapshot.track();
        let is_touched = if state.has_invitation() { !state.is_still_opening() } else { !state.is_untouched() };
        if is_touched {
            set_boolean_attribute(figure, "data-awake", true);
        }
    })
}

/// Keeps the buttons under `root` in sync with the lab. Skips those inside parts and components, which render their
/// own.
pub(crate) fn sync_buttons(root: &HtmlElement, state: &Rc<LabState>) -> [ImmediateEffect; 2] {
    let button = |el: Element| {
        let does = attribute(&el, "data-do");
        Button { command_name: does, last_state: Cell::new(None), el }
    };
    let buttons: Vec<_> =
        find_prerendered_buttons(root, "[data-do], select[data-on]").into_iter().map(button).collect();
    let held = SendWrapper::new((root.clone(), buttons, Rc::new(RenderTask::default()), Rc::clone(state)));
    let standings = ImmediateEffect::new(move || {
        let (root, buttons, turn, state) = &*held;
        if scheduler::defer_if_playing(state, turn) {
            return;
        }
        let accepted = Accepted::of(state);
        set_boolean_attribute(root, "data-no-faults", !accepted.faults);
        for button in buttons {
            let standing = button_state(state, button, accepted);
            // Most buttons haven't changed, and reading that from the DOM would be slower.
            if button.last_state.replace(Some(standing)) != Some(standing) {
                apply_button_state(&button.el, standing);
            }
        }
        // `playing` may have changed, so wake the animation loop.
        frame::request_frame();
    });
    let held = SendWrapper::new((root.query_selector(".speed").ok().flatten(), Rc::clone(state)));
    // Keyboard shortcuts change the speed too.
    let speed = ImmediateEffect::new(move || {
        let (list, state) = &*held;
        if let Some(list) = list.as_ref().and_then(|el| el.dyn_ref::<HtmlSelectElement>()) {
            list.set_value(&state.playback.slowdown.get().to_string());
        }
    });
    [standings, speed]
}

fn find_prerendered_buttons(root: &HtmlElement, selector: &str) -> Vec<Element> {
    let mut found = Vec::new();
    for_each_match(root, selector, |element| {
        if element.closest("[data-part], [data-component]").ok().flatten().is_none() {
            found.push(element.clone());
        }
    });
    found
}

fn set_boolean_attribute(element: &Element, name: &str, on: bool) {
    if element.has_attribute(name) != on {
        let _ = element.toggle_attribute_with_force(name, on);
    }
}

fn apply_button_state(button: &Element, standing: ButtonState) {
    set_boolean_attribute(button, "disabled", !standing.is_enabled);
    if let Some(pressed) = standing.is_pressed {
        let _ = button.class_list().toggle_with_force("is-on", pressed);
        // A button with two labels names its next action; any other uses `aria-pressed`.
        match button.get_attribute(if pressed { "data-name-on" } else { "data-name-off" }) {
            Some(name) => {
                let _ = button.set_attribute("aria-label", &name);
            }
            None => {
                let _ = button.set_attribute("aria-pressed", if pressed { "true" } else { "false" });
            }
        }
    }
}

fn button_state(state: &LabState, button: &Button, accepted: Accepted) -> ButtonState {
    let can = |on| ButtonState { is_enabled: on, is_pressed: None };
    let switch = |pressed| ButtonState { is_enabled: true, is_pressed: Some(pressed) };
    match &*button.command_name {
        "play" => switch(state.playback.playing.get()),
        "cut" => {
            let is_picking = state.cut_tools.picked_sides.with(Option::is_some);
            ButtonState { is_enabled: accepted.faults || is_picking, is_pressed: Some(is_picking) }
        }
        "open" => switch(attribute(&button.el, "data-tab").parse().is_ok_and(|sheet| state.shows_sheet(sheet))),
        "heal" => can(accepted.others && state.snapshot.with(|s| s.view.has_cut_link())),
        "isolate-leader" => can(accepted.faults && state.snapshot.with(|s| !s.view.has_cut_link())),
        "first-cut" => can(state.snapshot.with(|_| state.invites_cut())),
        "write" | "read" => can(accepted.others && state.snapshot.with(|s| !s.view.clients.is_empty())),
        "hint" => can(state.challenge.attempt.with(|t| t.has_hints_left(state.challenge()) && t.solution.is_none())),
        _ => can(true),
    }
}

/// Moves the focus from a newly disabled button to the nearest enabled control, such as from Crash to Restart.
/// Otherwise the figure would lose the focus, and with it its shortcuts.
pub(crate) fn move_focus_off_disabled(_: &LabHandle, event: &Event) {
    let Some(button) = closest(event, "button[disabled]") else { return };
    let focused = || document().active_element().filter(|el| el.tag_name() != "BODY" && *el != button);
    let mut around = button.parent_element();
    while let Some(place) = around.filter(|_| focused().is_none()) {
        let next = place.query_selector("a[href], button:not([disabled])").ok().flatten();
        if let Some(next) = next.and_then(|el| el.dyn_into::<HtmlElement>().ok()) {
            let _ = next.focus();
        }
        around = place.parent_element();
    }
}
