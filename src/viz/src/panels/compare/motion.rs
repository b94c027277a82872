//! Moves the messages of two compared runs in every frame.

use core::cell::RefCell;
use std::sync::Arc;

use pictures::layout::Layout;
use pictures::message;
use pictures::snapshot::Selection;
use pictures::viewport::Viewport;
use reactive_graph::prelude::*;
use sim::Time;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, SvgGraphicsElement, SvgTransform};

use crate::dom::patch::PatchedElement;
use crate::lab::comparison::ComparedRuns;
use crate::lab::state::LabState;

/// DOM handles into both runs' pictures.
struct AnimatedComparison {
    runs: Arc<ComparedRuns>,
    sides: Vec<AnimatedRun>,
}

struct AnimatedRun {
    layout: Layout,
    message_transforms: Vec<SvgTransform>,
    /// With many servers, the messages share this one element.
    message_batch: Option<PatchedElement>,
}

impl AnimatedComparison {
    fn new(figure: &HtmlElement, pair: Arc<ComparedRuns>, frame: Viewport) -> Self {
        let places = figure.query_selector_all(".compare-run .msgs").ok();
        let mut sides = Vec::new();
        for (nth, side) in (0..).zip(&pair.runs) {
            let marks = places.as_ref().and_then(|all| all.item(nth)).and_then(|g| g.dyn_into::<Element>().ok());
            let layout = Layout::of(&side.view, frame);
            let movers = marks.as_ref().filter(|_| !layout.is_crowd()).map(child_svg_transforms).unwrap_or_default();
            // Elements match messages by order, so nothing moves while their counts differ.
            let movers = if movers.len() == side.view.messages.len() { movers } else { Vec::new() };
            let crowd = marks.filter(|_| layout.is_crowd()).map(PatchedElement::new);
            sides.push(AnimatedRun { layout, message_transforms: movers, message_batch: crowd });
        }
        Self { runs: pair, sides }
    }

    fn animate_messages(&mut self, now: Time, still: bool) {
        for (side, AnimatedRun { layout, message_transforms: movers, message_batch: crowd }) in
            self.runs.runs.iter().zip(&mut self.sides)
        {
            for (mover, message) in movers.iter().zip(&side.view.messages) {
                let at = layout.message_position(message, now, still);
                let _ = mover.set_translate(at.x, at.y);
            }
            if let Some(crowd) = crowd {
                crowd.patch_content(
                    message::draw_batched_messages(&side.view.messages, layout, Selection::Nothing, now, still)
                        .into_string(),
                );
            }
        }
    }
}

fn child_svg_transforms(group: &Element) -> Vec<SvgTransform> {
    let marks = group.children();
    let mut found = Vec::new();
    for i in 0..marks.length() {
        if let Some(mark) = marks.item(i).and_then(|mark| mark.dyn_into::<SvgGraphicsElement>().ok()) {
            let list = mark.transform().base_val();
            found.extend((list.number_of_items() > 0).then(|| list.get_item(0).ok()).flatten());
        }
    }
    found
}

/// Moves the messages in both pictures to their current positions.
pub fn animate_messages(state: &LabState, figure: &HtmlElement) {
    let moving = state.extensions.get_or_default::<RefCell<Option<AnimatedComparison>>>();
    let mut moving = moving.borrow_mut();
    let Some(pair) = state.comparison.runs.with_untracked(Clone::clone) else {
        *moving = None;
        return;
    };
    if moving.as_ref().is_none_or(|known| !Arc::ptr_eq(&known.runs, &pair)) {
        let narrow = state.sizes.viewport.with_untracked(|frame| frame.is_narrow());
        *moving = Some(AnimatedComparison::new(figure, pair, if narrow { Viewport::NARROW } else { Viewport::WIDE }));
    }
    if let Some(moving) = &mut *moving {
        moving.animate_messages(state.now(), state.playback.reduced_motion.get());
    }
}
