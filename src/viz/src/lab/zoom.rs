//! The span of the run that the message diagram zooms in on.

use pictures::snapshot::DEFAULT_ZOOM_SPAN;
use reactive_graph::prelude::*;
use sim::{Span, Time};

use super::state::LabState;

/// The shortest zoomed span, in µs: enough for a few messages.
const SHORTEST_US: u64 = 5_000;

impl LabState {
    /// Sets the zoomed span. With `None`, it follows the playhead.
    pub(crate) fn set_zoomed_span(&self, span: Option<(Time, Time)>) {
        let end = self.snapshot.with_untracked(|s| s.end);
        self.focus.zoomed_span.set(span.map(|(from, to)| clamp_span(from, to, end)));
        self.refresh();
    }

    /// Scales the zoomed span by `percent` around a time within it. Above 100, it widens.
    pub fn scale_zoomed_span(&self, around: Option<Time>, percent: u64) {
        let (from, to) = self.zoomed_range();
        let now = self.now();
        let about = self.snapshot.with_untracked(|s| s.explanation.steps.first().map(|step| step.event.at));
        let inside = |t: &Time| from <= *t && *t <= to;
        let middle = Time(from.0.midpoint(to.0));
        let about = around.filter(inside).or(about.filter(inside)).or(Some(now).filter(inside)).unwrap_or(middle);
        let old = to.since(from).0.max(1);
        let len = (old * percent / 100).max(SHORTEST_US);
        let before = (u128::from(about.since(from).0) * u128::from(len) / u128::from(old)) as u64;
        let start = Time(about.0.saturating_sub(before));
        self.set_zoomed_span(Some((start, start + Span(len))));
    }

    /// Switches between a fixed span and one that follows the playhead.
    pub fn toggle_zoom_follows_playhead(&self) {
        let (from, _) = self.zoomed_range();
        self.set_zoomed_span(
            self.focus.zoomed_span.get_untracked().is_none().then_some((from, from + DEFAULT_ZOOM_SPAN)),
        );
    }

    pub(crate) fn zoomed_range(&self) -> (Time, Time) {
        self.snapshot.with_untracked(|s| (s.zoomed_span.from, s.zoomed_span.to))
    }

    /// Pans the zoomed span to include `at`, if the reader has fixed it elsewhere.
    pub(crate) fn pan_zoom_to(&self, at: Time) {
        let (from, to) = self.zoomed_range();
        if self.focus.zoomed_span.get_untracked().is_some() && (at < from || at > to) {
            let half = Span(to.since(from).0 / 2);
            self.set_zoomed_span(Some((at - half, at - half + Span(half.0 * 2))));
        }
    }
}

/// Clamps a span to the minimum length and to the run's bounds.
fn clamp_span(from: Time, to: Time, end: Time) -> (Time, Time) {
    let len = to.since(from).0.clamp(SHORTEST_US, end.0.max(SHORTEST_US));
    let from = Time(from.0.min(end.0.saturating_sub(len)));
    (from, from + Span(len))
}
