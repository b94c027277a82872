//! Fits a lab to its window.

use core::cell::RefCell;

use gloo_timers::callback::Timeout;
use pictures::fit::fit_viewport;
use pictures::stage::{narrow_viewport, wide_viewport};
use pictures::viewport::{ChartWidth, Viewport};
use reactive_graph::prelude::*;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, HtmlElement, ResizeObserver};

use crate::dom::events::{Listener, with_current_figure};
use crate::dom::page::{document, matches_media, window};
use crate::figure::handle::LabHandle;
use crate::lab::state::LabState;
use crate::live::frame;

/// The debounce delay for window resizes.
const RESIZE_DEBOUNCE_MS: u32 = 100;

/// Listens for changes in the window's size and the tab's visibility, and for printing.
pub(super) fn listen_to_window(handle: &LabHandle) -> [Listener; 3] {
    // A phone may have been rotated while the lab was opening.
    if handle.state.sizes.chart_width.get_untracked() != measure_chart_width() {
        fit_to_window(&handle.figure, &handle.state);
    }
    // Debounce, so that resizing the window redraws only once.
    let settled = RefCell::new(None);
    [
        handle.add_listener(&window(), "resize", move |handle, _| {
            let handle = handle.clone();
            let rests = Timeout::new(RESIZE_DEBOUNCE_MS, move || {
                with_current_figure(&handle.figure, || fit_to_window(&handle.figure, &handle.state));
            });
            settled.replace(Some(rests));
        }),
        handle.add_listener(&document(), "visibilitychange", |_, _| frame::request_frame()),
        // Only a still picture has all its marks.
        handle.add_listener(&window(), "beforeprint", |handle, _| {
            if handle.state.playback.playing.get_untracked() {
                handle.state.pause();
            }
        }),
    ]
}

/// Draws the lab in the layout that the window has room for.
pub(super) fn fit_to_window(figure: &HtmlElement, state: &LabState) {
    let frame = measure_viewport(figure, state);
    if state.sizes.viewport.get_untracked() != frame {
        state.sizes.viewport.set(frame);
    }
    if state.sizes.chart_width.get_untracked() != measure_chart_width() {
        state.sizes.chart_width.set(measure_chart_width());
    }
    let line = figure.query_selector("[data-timeline=line]").ok().flatten();
    // Use the unscaled width, because a full-screen lab is scaled as a whole.
    let px = line.map_or(0.0, |line| line.client_width() as f32);
    if px > 0.0 && (px - state.sizes.timeline_px.get_untracked()).abs() > 1.0 {
        state.sizes.timeline_px.set(px);
    }
}

fn measure_viewport(figure: &HtmlElement, state: &LabState) -> Viewport {
    let frame = if matches_media("(max-width: 40rem)") {
        narrow_viewport(&state.facts())
    } else {
        wide_viewport(&state.facts())
    };
    let Some(room) = find_stage_container(figure) else { return frame };
    let (width, height) = (room.client_width() as f32, room.client_height() as f32);
    state.sizes.stage_room.set((width, height));
    if width < 1.0 || height < 1.0 || (frame == Viewport::HERO && matches_media("(min-width: 75rem)")) {
        return frame;
    }
    // A full-screen lab sets its label size in `--px`.
    let label = figure.style().get_property_value("--px").map_or(f64::NAN, |px| js_sys::parse_float(&px)) as f32;
    fit_viewport(frame, (width, height), (label > 0.0).then_some(label), state.lab().scenario.nodes.len())
}

fn find_stage_container(figure: &HtmlElement) -> Option<Element> {
    figure.query_selector(".stage-stack").ok().flatten()
}

/// Refits the picture whenever its container is resized, until dropped.
pub(super) struct StageSizeObserver {
    observer: ResizeObserver,
    _callback: Closure<dyn Fn()>,
}

impl StageSizeObserver {
    pub(super) fn new(handle: &LabHandle) -> Option<Self> {
        let room = find_stage_container(&handle.figure)?;
        let handle = handle.clone();
        let callback = Closure::<dyn Fn()>::new(move || {
            with_current_figure(&handle.figure, || fit_to_window(&handle.figure, &handle.state));
        });
        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok()?;
        observer.observe(&room);
        Some(Self { observer, _callback: callback })
    }

    pub(super) fn disconnect(&self) {
        self.observer.disconnect();
    }
}

impl Drop for StageSizeObserver {
    fn drop(&mut self) {
        self.disconnect();
    }
}

fn measure_chart_width() -> ChartWidth {
    if matches_media("(max-width: 40rem)") { ChartWidth::Narrow } else { ChartWidth::Column }
}
