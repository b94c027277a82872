//! Keeps the parts of a lab drawn, each in its place in the page.

use core::cell::RefCell;
use std::rc::Rc;

use pictures::key::expect_entries;
use reactive_graph::effect::ImmediateEffect;
use reactive_graph::graph::untrack;
use send_wrapper::SendWrapper;
use web_sys::{Element, HtmlElement};

use crate::dom::markup::MarkupTree;
use crate::dom::page::{document, find, focus_without_scrolling};
use crate::dom::patch::patch_from;
use crate::figure::parts::Part;
use crate::lab::state::LabState;
use crate::live::frame;
use crate::live::scheduler::{self, RenderTask};
use crate::live::sheet_playheads;

/// Calls [`keep_part_drawn`] for each of these parts that `root` has a place for.
pub(crate) fn keep_parts_drawn(
    root: &HtmlElement,
    state: &Rc<LabState>,
    parts: &'static [Part],
) -> Vec<ImmediateEffect> {
    let place_of = |name: &str| find(root, &format!("[data-part=\"{name}\"]"));
    parts.iter().filter_map(|&part| Some(keep_part_drawn(place_of(part.0)?, state, part))).collect()
}

/// Draws a part, and redraws it when a signal that it read changes: at once after input, and when the [`scheduler`]
/// allows during playback. An immediate effect needs no async executor, which the first chunk lacks.
pub fn keep_part_drawn(place: Element, state: &Rc<LabState>, (name, draw): Part) -> ImmediateEffect {
    if let Some(list) = place.get_attribute("data-expected") {
        expect_entries(&state.facts(), &list);
    }
    let task: Rc<RenderTask> = match name {
        // The sentence can quote the figures above it, so they share one turn and always show the same moment.
        "now" | "figures" | "strip" => state.extensions.get_or_default(),
        "playhead" => Rc::new(RenderTask::punctual()),
        _ => Rc::default(),
    };
    let can_wait = name != "figures" || !untrack(|| state.facts().are_figures_drawn_with_stage());
    let held = SendWrapper::new((place, Rc::clone(state), task, RefCell::new(None::<Rc<MarkupTree>>)));
    ImmediateEffect::new(move || {
        let (place, state, task, last) = &*held;
        if can_wait && scheduler::defer_if_playing(state, task) {
            return;
        }
        let html = draw(state).into_string();
        // Until the narration has loaded, the prerendered sentence stays.
        let is_loading = name == "now" && html.is_empty();
        if is_loading || last.borrow().as_ref().is_some_and(|last| last.markup() == html) {
            return;
        }
        if !can_wait && !state.is_lesson_run.get() {
            // The sentence about the reader's change may quote these figures.
            task.end_pause();
        }
        let wanted = Rc::new(MarkupTree::parse(html));
        let known = last.replace(Some(Rc::clone(&wanted)));
        let focused = document().active_element().filter(|el| place.contains(Some(el)));
        if name == "now" && focused.is_none() {
            // Replace the sentence whole, because patching would make shared words slide along the line.
            place.set_inner_html(wanted.markup());
        } else {
            patch_from(place, &known.unwrap_or_else(|| Rc::new(MarkupTree::parse(place.inner_html()))), &wanted);
        }
        if focused.is_some_and(|el| !el.is_connected()) {
            focus_ancestor(place);
        }
        if matches!(name, "over-lanes" | "diagram") {
            sheet_playheads::mark_redrawn(state);
        }
        frame::request_frame();
    })
}

/// Keeps the focus, and so the keys, in the lab after the focused element was removed.
pub(crate) fn focus_ancestor(of: &Element) {
    if let Some(ancestor) = of.parent_element().and_then(|el| el.closest("[tabindex]").ok().flatten()) {
        focus_without_scrolling(&ancestor);
    }
}
