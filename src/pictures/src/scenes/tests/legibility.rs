//! Helpers that audit a scene's layout at small and odd sizes.

use super::draw_scene;
use crate::canvas::audit::audit;
use crate::fixture::TestLab;
use crate::viewport::{LayoutKind, Viewport};

const PHONES: [(u16, u16); 7] = [(320, 280), (324, 220), (324, 420), (354, 250), (354, 290), (390, 420), (430, 220)];
const DESKS: [(u16, u16); 6] = [(466, 232), (466, 300), (520, 310), (588, 380), (900, 232), (900, 700)];

/// Returns the faults that it finds in a scene's markup.
type Check<'a> = &'a dyn Fn(&str) -> Vec<String>;

/// Returns a scene's faults of layout at one size, and those that `check` finds.
pub(super) fn faults_at(state: &TestLab, kind: Viewport, (width, height): (u16, u16), check: Check<'_>) -> Vec<String> {
    let frame = kind.with_layout(LayoutKind::Illustrated, width, height);
    let (markup, mut faults) = audit(|| draw_scene(&state.facts(), frame).expect("a scene").markup);
    faults.extend(check(&markup));
    faults.iter().map(|fault| format!("{} at {:?}, {width} × {height}: {fault}", state.lab().id, state.now())).collect()
}

/// The same at all the sizes.
pub(super) fn faults_at_odd_sizes(state: &TestLab, check: Check<'_>) -> Vec<String> {
    let phones = PHONES.into_iter().flat_map(|size| faults_at(state, Viewport::NARROW, size, check));
    phones.chain(DESKS.into_iter().flat_map(|size| faults_at(state, Viewport::WIDE, size, check))).collect()
}

/// Returns a fault for each of `parts` that a text lacks.
pub(super) fn missing_parts(text: &str, parts: &[&str]) -> Vec<String> {
    parts.iter().filter(|part| !text.contains(**part)).map(|part| format!("no “{part}”")).collect()
}

/// Returns a fault for each text that has an ellipsis.
pub(super) fn truncated_texts(markup: &str) -> Vec<String> {
    markup.split(['<', '>']).filter(|text| text.contains('…')).map(|text| format!("“{text}” is cut short")).collect()
}

/// Asserts that a scene has no fault of layout at any size, and that it always contains `parts`.
pub(super) fn assert_legible(state: &TestLab, parts: &[&str]) {
    let faults = faults_at_odd_sizes(state, &|markup| missing_parts(markup, parts));
    assert!(faults.is_empty(), "{faults:#?}");
}
