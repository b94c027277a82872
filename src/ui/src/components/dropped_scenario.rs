//! Hands a dropped scenario from the file viewer to the playground. Either chunk may load first.

use leptos::prelude::ArcRwSignal;

#[derive(Clone)]
pub(super) struct DroppedScenario {
    /// The file's name.
    pub(super) name: String,
    /// The run and its map, as in a link.
    pub(super) code: String,
    pub(super) places: String,
}

thread_local! {
    pub(super) static DROPPED_SCENARIO: ArcRwSignal<Option<DroppedScenario>> = ArcRwSignal::default();
}
