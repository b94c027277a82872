//! Prepares a lab for mounting in short steps, so that the page stays responsive between them.
//!
//! Most of the time goes to compilation: Chromium compiles each function on its first call, on the main thread, and a
//! lab calls two thousand. So some steps run code only to get it compiled.

use core::cell::RefCell;
use core::pin::Pin;
use core::task::{Context, Poll, Waker};
use std::rc::Rc;

use pictures::stage::Picture;
use reactive_graph::effect::ImmediateEffect;
use reactive_graph::prelude::*;
use sim::Time;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::HtmlElement;

use crate::dom::events::with_current_figure;
use crate::dom::markup::MarkupTree;
use crate::dom::page::{decode_base64url, matches_media};
use crate::figure::parts::{STATUS_PARTS, TIMELINE_PARTS};
use crate::lab::state::LabState;
use crate::live::fitting::fit_to_window;
use crate::live::parts::keep_parts_drawn;
use crate::live::{frame, stage};

/// The number of steps in which a run is simulated up to its poster's time.
const OPENING_SEEK_STEPS: u64 = 64;

/// A lab with the effects that keep its stage and timeline drawn, or the reason why it can't run.
pub(super) type OpenLabResult = Result<(Rc<LabState>, Vec<ImmediateEffect>), JsValue>;

type IncrementalMount = Pin<Box<dyn Future<Output = OpenLabResult>>>;

thread_local! {
    static OPENING_LABS: RefCell<Vec<(HtmlElement, IncrementalMount)>> = const { RefCell::new(Vec::new()) };
}

/// Runs the next step of opening an unmounted figure's lab. Returns whether steps remain. [`super::mount::mount_lab`] runs any
/// that are left.
#[wasm_bindgen]
pub fn open_lab(figure: &HtmlElement) -> bool {
    let mut opening = take_or_start_opening(figure);
    let opened = with_current_figure(figure, || run_next_step(&mut opening));
    let more = opened.is_none();
    if let Some(opened) = opened {
        opening = Box::pin(core::future::ready(opened));
    }
    OPENING_LABS.with_borrow_mut(|all| all.push((figure.clone(), opening)));
    more
}

/// Runs all remaining steps.
pub(super) fn run_remaining_steps(figure: &HtmlElement) -> OpenLabResult {
    let mut opening = take_or_start_opening(figure);
    loop {
        if let Some(opened) = run_next_step(&mut opening) {
            return opened;
        }
    }
}

fn take_or_start_opening(figure: &HtmlElement) -> IncrementalMount {
    let begun =
        OPENING_LABS.with_borrow_mut(|all| Some(all.swap_remove(all.iter().position(|(of, _)| of == figure)?).1));
    begun.unwrap_or_else(|| Box::pin(open_in_steps(figure.clone())))
}

fn run_next_step(opening: &mut IncrementalMount) -> Option<OpenLabResult> {
    match opening.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(opened) => Some(opened),
        Poll::Pending => None,
    }
}

/// Ends the current step.
fn yield_now() -> impl Future<Output = ()> {
    let mut paused = false;
    core::future::poll_fn(move |_| if core::mem::replace(&mut paused, true) { Poll::Ready(()) } else { Poll::Pending })
}

async fn open_in_steps(figure: HtmlElement) -> OpenLabResult {
    let code = figure.get_attribute("data-lab").ok_or("There is no lab here.")?;
    let (mut lab, sealed) =
        labs::decode_trusted_lab(&decode_base64url(&code)?).map_err(|problem| problem.to_string())?;
    let caption = figure.query_selector("[data-caption]").ok().flatten();
    lab.caption = caption.and_then(|place| place.get_attribute("data-caption")).unwrap_or_default();
    yield_now().await;
    let mut run = lab.start();
    for slice in 1..=OPENING_SEEK_STEPS {
        yield_now().await;
        run.seek(Time(lab.poster.0 * slice / OPENING_SEEK_STEPS));
    }
    drop(run.brief_view());
    yield_now().await;
    let mut state = LabState::new(lab, run);
    yield_now().await;
    state.make_live();
    state.challenge.encoded = Some(sealed);
    state.playback.reduced_motion.set(matches_media("(prefers-reduced-motion: reduce)"));
    if let Some(lesson_text) = figure.get_attribute("data-telling") {
        state.set_lesson_text(
            labs::decode_lesson_text(&decode_base64url(&lesson_text)?).map_err(|problem| problem.to_string())?,
        );
    }
    let state = Rc::new(state);
    // Measure before writing to the page, which would force a layout.
    fit_to_window(&figure, &state);
    state.refresh();
    yield_now().await;
    let picture = Picture::of(&state.facts(), state.sizes.viewport.get_untracked(), None);
    for layer in picture.layers {
        yield_now().await;
        if !(layer.keyed_items)(&picture).is_empty() {
            drop((layer.draw)(&picture, 0, &mut picture.layout.viewport.canvas()));
        }
    }
    yield_now().await;
    drop(MarkupTree::parse(stage::prepare_stage(&state, &picture).into_string()).children());
    yield_now().await;
    let mut effects = stage::keep_stage_drawn(&figure, &state, frame::request_frame);
    for part in TIMELINE_PARTS.chunks(1) {
        yield_now().await;
        effects.extend(keep_parts_drawn(&figure, &state, part));
    }
    for (_, draw) in STATUS_PARTS {
        yield_now().await;
        drop(draw(&state));
    }
    Ok((state, effects))
}
