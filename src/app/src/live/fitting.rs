//! Fits a lab to its window.

use core::cell::RefCell;

use gloo_timers::callback::Timeout;
use lesson::Lab;
use web_sys::HtmlElement;

use crate::ink::hear::{Listener, within};
use crate::ink::page::{document, window};
use crate::lab::room::{Frame, Width};
use crate::lab::state::LabState;
use crate::live::frame;
use crate::live::heads::Found;
use crate::stage::handle::LabHandle;
use crate::stage::picture::{narrow_of, wide_of};

/// How long a window keeps its size before the labs take notice.
const RESIZE_RESTS_MS: u32 = 100;

/// The lab follows its window: how wide it is, and whether anybody looks.
pub(super) fn follow_window(handle: &LabHandle) -> [Listener; 2] {
    // A phone may have been turned while the lab opened.
    if handle.state.width.get_untracked() != width_for() {
        fit(&handle.figure, &handle.state);
    }
    // While a window is dragged to its size it is drawn anew once, when the hand rests.
    let settled = RefCell::new(None);
    [
        handle.on(&window(), "resize", move |handle, _| {
            let handle = handle.clone();
            let rests =
                Timeout::new(RESIZE_RESTS_MS, move || within(&handle.figure, || fit(&handle.figure, &handle.state)));
            settled.replace(Some(rests));
        }),
        handle.on(&document(), "visibilitychange", |_, _| frame::wake()),
    ]
}

/// Draws the lab in the layout that the window has room for.
pub(super) fn fit(figure: &HtmlElement, state: &LabState) {
    let frame = frame_for(state.lab());
    if state.frame.get_untracked() != frame {
        state.frame.set(frame);
    }
    if state.width.get_untracked() != width_for() {
        state.width.set(width_for());
    }
    let line = figure.query_selector("[data-timeline=line]").ok().flatten();
    // In its own px: in a lab that fills the screen it is enlarged as a whole.
    let px = line.map_or(0.0, |line| line.client_width() as f32);
    if px > 0.0 && (px - state.line_px.get_untracked()).abs() > 1.0 {
        state.line_px.set(px);
        Found::lose(state, "playhead");
    }
}

pub(super) fn matches(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|m| m.matches())
}

fn frame_for(lab: &Lab) -> Frame {
    if matches("(max-width: 40rem)") { narrow_of(lab) } else { wide_of(lab) }
}

fn width_for() -> Width {
    if matches("(max-width: 40rem)") { Width::Narrow } else { Width::Column }
}
