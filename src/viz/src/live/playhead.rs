//! Moves the timeline's playhead by writing straight to its elements in every frame.

use core::cell::Cell;

use pictures::timeline::RULER_Y;
use pictures::timeline::line::playhead_flag_offset;
use pictures::viewport::TimelineScale;
use sim::Time;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Node, SvgGraphicsElement, SvgTransform};

use crate::lab::state::LabState;

/// The playhead's elements. They are valid until it is redrawn.
pub(crate) struct Playhead {
    scale: TimelineScale,
    head_element: Option<Element>,
    future_overlay: Option<Element>,
    handle: Option<SvgTransform>,
    text: Option<Node>,
}

/// Records which cached elements are still valid.
#[derive(Default)]
pub(crate) struct ElementCache {
    playhead: Cell<bool>,
    /// The playheads in the sheets.
    pub(super) sheet_playheads_are_fresh: Cell<bool>,
}

impl ElementCache {
    /// Marks a part's cached elements as stale after it was redrawn.
    pub(crate) fn invalidate(state: &LabState, part: &str) {
        let found = state.extensions.get_or_default::<Self>();
        match part {
            "playhead" => found.playhead.set(false),
            "over-lanes" | "diagram" => found.sheet_playheads_are_fresh.set(false),
            _ => {}
        }
    }
}

impl Playhead {
    /// Looks up the elements again if the playhead was redrawn.
    pub(crate) fn find_if_stale(known: &mut Option<Self>, state: &LabState, figure: &HtmlElement) {
        if state.extensions.get_or_default::<ElementCache>().playhead.replace(true) {
            return;
        }
        let find = |selector: &str| figure.query_selector(selector).ok().flatten();
        *known = Some(Self {
            scale: state.sizes.timeline_scale.get(),
            head_element: find("[data-now]"),
            future_overlay: find("[data-veil]"),
            handle: find("[data-now] .cursor-tag").and_then(|el| first_svg_transform(&el)),
            text: text_node(figure, "[data-playhead] .cursor-n"),
        });
    }

    /// Moves the playhead to `now`.
    pub(crate) fn update_position(&self, now: Time) {
        // The timeline may not have grown this far yet.
        let at = now.min(self.scale.end);
        let place = self.scale.x_percent(at).text();
        for el in [&self.head_element, &self.future_overlay].into_iter().flatten() {
            let _ = el.set_attribute("x", &place);
        }
        set_translation(self.handle.as_ref(), playhead_flag_offset(self.scale, at), RULER_Y);
        set_text(self.text.as_ref(), &self.scale.format_time(now));
    }
}

/// Sets a transform's translation.
pub(super) fn set_translation(what: Option<&SvgTransform>, x: f32, y: f32) {
    if let Some(what) = what {
        let _ = what.set_translate(x, y);
    }
}

/// Sets a text node's value.
pub(super) fn set_text(what: Option<&Node>, content: &str) {
    if let Some(text) = what {
        text.set_node_value(Some(content));
    }
}

/// Returns the text node of the first matching element.
pub(super) fn text_node(figure: &HtmlElement, selector: &str) -> Option<Node> {
    figure.query_selector(selector).ok().flatten().and_then(|el| el.first_child())
}

/// Returns the element's first transform, which is a translation for every element used here.
pub(super) fn first_svg_transform(el: &Element) -> Option<SvgTransform> {
    let list = el.dyn_ref::<SvgGraphicsElement>()?.transform().base_val();
    (list.number_of_items() > 0).then(|| list.get_item(0).ok()).flatten()
}
