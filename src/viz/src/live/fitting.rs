//! Fits a lab to its window.

use core::cell::RefCell;

use gloo_timers::callback::Timeout;
use reactive_graph::prelude::*;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, HtmlElement, ResizeObserver};

use crate::dom::events::{Listener, with_current_figure};
use crate::dom::page::{document, matches_media, window};
use crate::lab::state::LabState;
use crate::lab::viewport::{ChartWidth, Layout, Viewport};
use crate::live::frame;
use crate::live::playhead::ElementCache;
use crate::stage::handle::LabHandle;
use crate::stage::layout::RowLayout;
use crate::stage::picture::{narrow_viewport, wide_viewport};

/// The size of a label in the rows, in their own units.
const LABEL_PX: f32 = 12.0;

/// The minimum height of the other layouts. With less space they are scaled down.
const RING_HEIGHT_MIN: f32 = 160.0;

/// The minimum width and height of a scene, on a desktop and on a phone.
const SCENE_WIDE_MIN: (f32, f32) = (466.0, 232.0);
const SCENE_NARROW_MIN: (f32, f32) = (340.0, 255.0);

/// The debounce delay for window resizes.
const RESIZE_DEBOUNCE_MS: u32 = 100;

/// Listens for changes in the window's size and the tab's visibility.
pub(super) fn listen_to_window(handle: &LabHandle) -> [Listener; 2] {
    // A phone may have been rotated while the lab was opening.
    if handle.state.chart_width.get_untracked() != measure_chart_width() {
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
    ]
}

/// Draws the lab in the layout that the window has room for.
pub(super) fn fit_to_window(figure: &HtmlElement, state: &LabState) {
    let frame = measure_viewport(figure, state);
    if state.viewport.get_untracked() != frame {
        state.viewport.set(frame);
    }
    if state.chart_width.get_untracked() != measure_chart_width() {
        state.chart_width.set(measure_chart_width());
    }
    let line = figure.query_selector("[data-timeline=line]").ok().flatten();
    // Use the unscaled width, because a full-screen lab is scaled as a whole.
    let px = line.map_or(0.0, |line| line.client_width() as f32);
    if px > 0.0 && (px - state.timeline_px.get_untracked()).abs() > 1.0 {
        state.timeline_px.set(px);
        ElementCache::invalidate(state, "playhead");
    }
}

fn measure_viewport(figure: &HtmlElement, state: &LabState) -> Viewport {
    let frame = if matches_media("(max-width: 40rem)") { narrow_viewport(state) } else { wide_viewport(state) };
    let Some(room) = find_stage_container(figure) else { return frame };
    let (width, height) = (room.client_width() as f32, room.client_height() as f32);
    if width < 1.0 || height < 1.0 || (frame == Viewport::HERO && matches_media("(min-width: 75rem)")) {
        return frame;
    }
    // A full-screen lab sets its label size in `--px`.
    let label = figure.style().get_property_value("--px").map_or(f64::NAN, |px| js_sys::parse_float(&px)) as f32;
    let (full_width, full_height) = frame.size();
    let scale = (width / full_width).min(height / full_height);
    let (least_width, least_height) = match (frame.layout, frame.is_narrow()) {
        (Layout::Illustrated, true) => SCENE_NARROW_MIN,
        (Layout::Illustrated, false) => SCENE_WIDE_MIN,
        (_, is_narrow) => {
            (if is_narrow { 330.0 } else { 400.0 }, RowLayout::min_picture_height(state.lab().scenario.nodes.len()))
        }
    };
    let fills_room = matches!(frame.layout, Layout::Rows | Layout::Illustrated);
    let (scale, least_height) = match frame.layout {
        _ if fills_room && label > 0.0 => (label / LABEL_PX, least_height),
        _ if fills_room => (scale.max(1.0), least_height),
        _ if label > 0.0 || scale >= 1.0 => return frame,
        _ => (1.0, RING_HEIGHT_MIN),
    };
    let scale = scale.min(width / least_width).min(height / least_height);
    let height = if fills_room { height / scale } else { (height / scale).min(full_height) };
    frame.with_layout(frame.layout, (width / scale) as u16, height as u16)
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
