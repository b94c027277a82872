//! The key under the picture. While a lab plays, entries are only added at the end of a line, so nothing in it moves.
//!
//! A mark is listed only once it has appeared, but room is kept for the marks that the lesson is going to need.

mod symbols;
#[cfg(test)]
#[cfg(feature = "ssr")]
mod tests;

use core::cell::RefCell;

use maud::{Markup, html};
use reactive_graph::prelude::*;

use crate::canvas::TextStyle;
use crate::lab::state::LabState;
use crate::lab::viewport::Viewport;
use crate::stage::illustration::{self, draw_legend_symbol};
use crate::stage::picture::has_rows;
use crate::stage::scenes;

/// The width of a symbol with the space after it, and the space between entries, as in `style/lab/key.css`.
const SYMBOL_WIDTH: f32 = 21.0;
const ENTRY_GAP: f32 = 12.0;
/// The room that routine marks leave for each of two others, in a run whose future is unknown.
const SPARE_ENTRY_WIDTH: f32 = 115.0;
/// The separator in a list of expected entries.
const SEPARATOR: &str = "|";

/// A mark and its meaning.
#[derive(Clone)]
struct Entry {
    symbol: Markup,
    words: String,
    /// Its place in the order of importance. A routine mark, such as a heartbeat, has none.
    rank: Option<usize>,
}

/// A lab's key, as it was last drawn.
#[derive(Default)]
struct Key {
    /// A desk shows the second line only in a tall window.
    lines: [Vec<Entry>; 2],
    width: u16,
    /// The words of the entries that the lesson's run needs most, in that order.
    expected: Vec<String>,
}

impl Key {
    /// Adds an entry to the first line where it fits without costing any entry of the `awaited` widths its place.
    fn add(&mut self, entry: &Entry, awaited: &[f32], frame: Viewport) {
        let used = |line: &Vec<Entry>| line.iter().map(|one| entry_width(&one.words, frame)).sum::<f32>();
        let free = self.lines.each_ref().map(|line| frame.size().0 + ENTRY_GAP - used(line));
        let places_kept = |mut free: [f32; 2]| {
            let shown = &mut free[..if frame.is_narrow() { 2 } else { 1 }];
            let take_room =
                |width: &&f32| shown.iter_mut().find(|room| **room >= **width).map(|room| *room -= **width).is_some();
            awaited.iter().take_while(take_room).count()
        };
        let fits = |line: &usize| {
            let mut left = free;
            left[*line] -= entry_width(&entry.words, frame);
            left[*line] >= 0.0 && places_kept(left) >= places_kept(free)
        };
        if let Some(line) = (0..2).find(fits) {
            self.lines[line].push(entry.clone());
        }
    }

    /// Corrects the figure in a listed entry, such as a scale that the picture has outgrown. Returns whether it did.
    fn correct(&mut self, entry: &Entry, visible: &[Entry]) -> bool {
        let letters = |one: &Entry| one.words.bytes().filter(|byte| !byte.is_ascii_digit()).collect::<Vec<_>>();
        let is_outdated = |old: &&mut Entry| {
            old.symbol.0 == entry.symbol.0
                && letters(old) == letters(entry)
                && visible.iter().all(|one| one.words != old.words)
        };
        self.lines.iter_mut().flatten().find(is_outdated).map(|old| old.words.clone_from(&entry.words)).is_some()
    }

    fn lists(&self, words: &str) -> bool {
        self.lines.iter().flatten().any(|entry| entry.words == words)
    }
}

fn entry_width(words: &str, frame: Viewport) -> f32 {
    SYMBOL_WIDTH + frame.metrics().width(TextStyle::PLAIN, words) + ENTRY_GAP
}

/// Draws the key of the ring or the rows.
pub(crate) fn render_legend(state: &LabState) -> Markup {
    // A scene's key has the same memory, and would keep these entries for as long as the lab plays.
    if state.lesson_text.stake.has_scene() {
        return Markup::default();
    }
    let snapshot = state.snapshot.get();
    if has_fixed_key(state) {
        return render_entries(state, &symbols::introductory_entries(&snapshot));
    }
    render_entries(state, &symbols::visible_entries(state, &snapshot))
}

fn has_fixed_key(state: &LabState) -> bool {
    state.is_introductory(&state.snapshot.get().view) && has_rows(state.lab())
}

/// Draws the key of any other scene.
pub fn render_scene_legend(state: &LabState) -> Markup {
    render_scene_marks(state, &scenes::visible_marks(state))
}

fn render_scene_marks(state: &LabState, marks: &[(Markup, String)]) -> Markup {
    render_entries(state, &scene_entries(marks))
}

fn scene_entries(marks: &[(Markup, String)]) -> Vec<Entry> {
    let ranked = marks.iter().enumerate();
    ranked
        .map(|(nth, (symbol, words))| Entry {
            symbol: draw_legend_symbol(symbol),
            words: words.clone(),
            rank: Some(nth),
        })
        .collect()
}

fn render_entries(state: &LabState, visible: &[Entry]) -> Markup {
    let (frame, key) = (state.viewport.get(), state.extensions.get_or_default::<RefCell<Key>>());
    let key = &mut *key.borrow_mut();
    // While paused, the key doesn't depend on what was played before.
    if !state.playing.get() || key.width != frame.width {
        (key.lines, key.width) = (Default::default(), frame.width);
    }
    let now = state.snapshot.get().view.at;
    let is_foreseen = !has_fixed_key(state)
        && state.is_lesson_run.get()
        && state.lesson_text.sentences.last().is_some_and(|last| now <= last.at);
    for entry in visible {
        if key.lists(&entry.words) || key.correct(entry, visible) {
            continue;
        }
        let awaited = if is_foreseen {
            let more_important = key.expected.iter().take_while(|words| **words != entry.words);
            more_important.filter(|words| !key.lists(words)).map(|words| entry_width(words, frame)).collect()
        } else {
            vec![SPARE_ENTRY_WIDTH; if entry.rank.is_none() { 2 } else { 0 }]
        };
        key.add(entry, &awaited, frame);
    }
    html! {
        @for (nth, line) in key.lines.iter().enumerate() {
            // `data-slot` keeps the patcher from moving an element to another place.
            span.key-line data-slot=(nth) {
                @for (slot, entry) in line.iter().enumerate() { span data-slot=(slot) { (entry.symbol) (entry.words) } }
            }
        }
    }
}

/// Returns an entry for each mark that is in the picture now.
fn all_entries(state: &LabState, frame: Viewport) -> Vec<Entry> {
    let snapshot = state.snapshot.get();
    match illustration::of(state, frame) {
        Some(illustration) => scene_entries(&illustration.legend_entries),
        None => symbols::visible_entries(state, &snapshot),
    }
}

/// Draws every mark that is in the picture, including those that the key under it has no room for.
pub fn render_whole_legend(state: &LabState) -> Markup {
    let entries = all_entries(state, state.viewport.get());
    html! {
        @if !entries.is_empty() {
            h3 { "In the picture now" }
            ul.is-marks { @for entry in &entries { li { (entry.symbol) (entry.words) } } }
        }
    }
}

/// Visits the moments of a lesson's sentences, and lists the most important entries. It moves the lab's cursor.
/// A poster carries the list, so that a live lab needn't simulate ahead.
#[cfg(feature = "ssr")]
pub(crate) fn find_expected_entries(state: &LabState) -> String {
    const EXPECTED_MAX: usize = 4;
    let mut all = Vec::new();
    for sentence in &state.lesson_text.sentences {
        state.seek(sentence.at);
        all.extend(all_entries(state, crate::stage::picture::wide_viewport(state)));
    }
    all.sort_by_key(|entry| entry.rank);
    let mut expected = Vec::new();
    for entry in all {
        if entry.rank.is_some() && expected.len() < EXPECTED_MAX && !expected.contains(&entry.words) {
            expected.push(entry.words);
        }
    }
    expected.join(SEPARATOR)
}

/// Makes a lab's key keep room for a list of entries.
pub(crate) fn expect_entries(state: &LabState, list: &str) {
    state.extensions.get_or_default::<RefCell<Key>>().borrow_mut().expected =
        list.split_terminator(SEPARATOR).map(str::to_owned).collect();
}

/// Returns the list that a lab's key keeps room for.
pub(crate) fn expected_entries(state: &LabState) -> String {
    state.extensions.get_or_default::<RefCell<Key>>().borrow().expected.join(SEPARATOR)
}
