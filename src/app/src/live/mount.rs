//! Mounting: the still plate in the page becomes a live lab, in the same place and of the same size, and can be put
//! back to rest.
//!
//! The plate's skeleton stands in the page already: what never changes is not drawn here again.

use core::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use leptos::reactive::effect::ImmediateEffect;
use lesson::{Lab, Size};
use send_wrapper::SendWrapper;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlElement, IntersectionObserver, IntersectionObserverEntry};

use crate::ink::hear::{Listener, within};
use crate::ink::markup::Tree;
use crate::ink::page::{document, evidence, window};
use crate::ink::patch::patch_from;
use crate::lab::room::{Frame, Width};
use crate::lab::state::LabState;
use crate::live::buttons;
use crate::live::frame;
use crate::live::heads::Found;
use crate::live::input;
use crate::live::more;
use crate::live::opening;
use crate::live::turns::{self, RenderTask};
use crate::panels::logs;
use crate::stage::handle::LabHandle;
use crate::stage::parts::{Part, SAID};
use crate::stage::picture::{narrow_of, wide_of};

/// How long a window keeps its size before the labs take notice.
const RESIZE_RESTS_MS: u32 = 100;

/// A live lab, with all that keeps it alive. Dropping it puts it to rest.
struct Mounted {
    handle: LabHandle,
    _effects: Vec<ImmediateEffect>,
    _listeners: Vec<Listener>,
    sight: Sight,
}

/// Whether a plate is in sight.
struct Sight {
    observer: Option<IntersectionObserver>,
    _callback: Closure<dyn Fn(js_sys::Array)>,
    visible: Rc<Cell<bool>>,
}

thread_local! {
    static MOUNTED: RefCell<Vec<Mounted>> = const { RefCell::new(Vec::new()) };
}

/// Brings the lab in an element's `data-lab` to life, in the plate that the element holds.
///
/// # Errors
/// A sentence for the reader that says why the lab can't be run.
#[wasm_bindgen]
pub fn mount_lab(figure: &HtmlElement) -> Result<(), JsValue> {
    unmount_lab(figure);
    within(figure, || {
        let mounted = mount(figure)?;
        let (handle, visible) = (mounted.handle.clone(), Rc::clone(&mounted.sight.visible));
        MOUNTED.with_borrow_mut(|all| all.push(mounted));
        frame::seat(handle, visible);
        Ok(())
    })
}

/// Puts a lab to rest: it stands still as it is, and nothing of it stays in memory.
#[wasm_bindgen]
pub fn unmount_lab(figure: &HtmlElement) {
    frame::leave(figure);
    drop(taken(figure));
    let _ = figure.remove_attribute("data-mounted");
}

/// Gives up a lab whose work did not come to its end: nothing of it is called again, not even to take it down. Says
/// where its run can be found.
pub(crate) fn give_up(figure: &HtmlElement) -> Option<String> {
    frame::give_up(figure);
    let mounted = taken(figure)?;
    let link = more::last_link(&mounted.handle.state);
    core::mem::forget(mounted);
    Some(link)
}

/// The state of a lab that is mounted.
pub(crate) fn state_of(figure: &HtmlElement) -> Option<Rc<LabState>> {
    MOUNTED.with_borrow(|all| all.iter().find(|m| &m.handle.figure == figure).map(|m| Rc::clone(&m.handle.state)))
}

/// The states of all labs that are mounted.
pub(crate) fn states() -> Vec<Rc<LabState>> {
    MOUNTED.with_borrow(|all| all.iter().map(|m| Rc::clone(&m.handle.state)).collect())
}

fn taken(figure: &HtmlElement) -> Option<Mounted> {
    MOUNTED.with_borrow_mut(|all| {
        let place = all.iter().position(|mounted| &mounted.handle.figure == figure)?;
        Some(all.swap_remove(place))
    })
}

fn mount(figure: &HtmlElement) -> Result<Mounted, JsValue> {
    let (state, mut effects) = opening::finish(figure)?;
    let handle = LabHandle { state: Rc::clone(&state), figure: figure.clone(), run: input::command };
    effects.extend(keep_drawn(figure, &state, SAID));
    effects.extend(buttons::keep(figure, &state));
    let mut listeners = input::listen(&handle);
    let beside = evidence(&handle.state.lab().id).into_iter().filter(|place| !figure.contains(Some(place)));
    let beside: Vec<_> = beside.collect();
    listeners.extend(beside.iter().map(|place| input::listen_to_buttons(place, &handle)));
    state.expect_questions(&beside);
    state.playing.set(state.lab().size == Size::Hero && !state.still.get());
    listeners.extend(follow_window(&handle));
    // A click anywhere in the plate brings the keys to it.
    figure.set_tab_index(-1);
    let _ = figure.set_attribute("data-mounted", "");
    Ok(Mounted { handle, _effects: effects, _listeners: listeners, sight: Sight::of(figure) })
}

/// Draws each of these parts, in its place, and again whenever what it has read of the state changes: at once if the
/// reader had a hand in that, and in its turn while the lab plays (see [`turns`]). Nothing is drawn in a sheet that is
/// not open. An immediate effect needs no executor, whose weight the page can do without.
pub(crate) fn keep_drawn(root: &HtmlElement, state: &Rc<LabState>, parts: &'static [Part]) -> Vec<ImmediateEffect> {
    let mut effects = Vec::new();
    for &(name, draw) in parts {
        let Ok(Some(place)) = root.query_selector(&format!("[data-part=\"{name}\"]")) else { continue };
        let sheet = place.closest("[data-sheet]").ok().flatten().and_then(|sheet| sheet.get_attribute("data-sheet"));
        // Words can be read without a live lab, and are kept for paper.
        let sheet = sheet.filter(|sheet| sheet != "words");
        let turn = Rc::new(RenderTask::default());
        let held = SendWrapper::new((place, Rc::clone(state), turn, RefCell::new(None::<Rc<Tree>>)));
        effects.push(ImmediateEffect::new(move || {
            let (place, state, turn, last) = &*held;
            if turns::waits(state, turn) {
                return;
            }
            let shown = sheet.as_ref().is_none_or(|sheet| state.sheet.get() == sheet.as_str());
            let html = if shown { draw(state).into_string() } else { String::new() };
            // What tells of events may be on its way: until then the page's own words stand.
            let unsaid = name == "now" && html.is_empty();
            if unsaid || last.borrow().as_ref().is_some_and(|last| last.markup() == html) {
                return;
            }
            let wanted = Rc::new(Tree::of(html));
            let known = last.replace(Some(Rc::clone(&wanted)));
            let focused = document().active_element().filter(|el| place.contains(Some(el)));
            if name == "now" && focused.is_none() {
                // A sentence replaces the last one whole: words that they share would move along the line.
                place.set_inner_html(wanted.markup());
            } else {
                patch_from(place, &known.unwrap_or_else(|| Rc::new(Tree::of(place.inner_html()))), &wanted);
            }
            if focused.is_some_and(|el| !el.is_connected()) {
                keep_focus(place);
            }
            if name == "logs" {
                logs::drawn(place, state);
            }
            Found::lose(state, name);
            frame::wake();
        }));
    }
    effects
}

/// What had the focus was drawn away: the focus goes to what is around it, and the keys stay with the plate.
fn keep_focus(part: &Element) {
    let around = part.parent_element().and_then(|el| el.closest("[tabindex]").ok().flatten());
    if let Some(around) = around.and_then(|el| el.dyn_into::<HtmlElement>().ok()) {
        let still = web_sys::FocusOptions::new();
        still.set_prevent_scroll(true);
        let _ = around.focus_with_options(&still);
    }
}

/// The lab follows its window: how wide it is, and whether anybody looks.
fn follow_window(handle: &LabHandle) -> [Listener; 2] {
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
    let px = line.map_or(0.0, |line| line.get_bounding_client_rect().width() as f32);
    if px > 0.0 && (px - state.line_px.get_untracked()).abs() > 1.0 {
        state.line_px.set(px);
        Found::lose(state, "playhead");
    }
}

impl Sight {
    /// Off-screen labs sleep.
    fn of(figure: &HtmlElement) -> Self {
        let visible = Rc::new(Cell::new(true));
        let told = Rc::clone(&visible);
        let callback = Closure::<dyn Fn(js_sys::Array)>::new(move |entries: js_sys::Array| {
            if let Some(entry) = entries.iter().last().and_then(|e| e.dyn_into::<IntersectionObserverEntry>().ok()) {
                told.set(entry.is_intersecting());
                frame::wake();
            }
        });
        let observer = IntersectionObserver::new(callback.as_ref().unchecked_ref()).ok();
        if let Some(observer) = &observer {
            observer.observe(figure);
        }
        Self { observer, _callback: callback, visible }
    }
}

impl Drop for Sight {
    fn drop(&mut self) {
        if let Some(observer) = &self.observer {
            observer.disconnect();
        }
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
