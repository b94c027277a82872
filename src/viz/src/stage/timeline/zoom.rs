//! The span that the message diagram zooms in on, shown on the timeline as a movable window with two grips.

use maud::{Markup, html};
use reactive_graph::prelude::*;
use sim::{Span, Time};

use crate::dom::number::{Coord, Percent, whole_ms};
use crate::lab::snapshot::{DEFAULT_ZOOM_SPAN, ZoomedSpan};
use crate::lab::state::LabState;
use crate::lab::viewport::TimelineScale;
use crate::stage::timeline::RULER_Y;

/// The shortest zoomed span, in µs: enough for a few messages.
const SHORTEST_US: u64 = 5_000;

/// Draws the window and its grips.
pub(super) fn draw_zoom_window(near: &ZoomedSpan, scale: TimelineScale) -> Markup {
    const LENS_TOP: f32 = 18.0;
    let (from, to) = (scale.x_percent(near.from), scale.x_percent(near.to.min(scale.end)));
    let width = Percent((to.0 - from.0).max(0.002));
    html! {
        rect.lens data-lens x=(from) y=(Coord(LENS_TOP)) width=(width) height=(Coord(RULER_Y - LENS_TOP)) {}
        (draw_zoom_handle("from", "Start of the enlarged span", from, near.from, (Time::ZERO, near.to)))
        (draw_zoom_handle("to", "End of the enlarged span", to, near.to, (near.from, scale.end)))
    }
}

fn draw_zoom_handle(which: &str, label: &str, x: Percent, at: Time, (least, most): (Time, Time)) -> Markup {
    html! {
        svg x=(x) y="31" overflow="visible" {
            g.grip data-grip=(which) role="slider" tabindex="0" aria-label=(label) aria-valuemin=(whole_ms(least)) aria-valuemax=(whole_ms(most))
                aria-valuenow=(whole_ms(at)) aria-valuetext={ (whole_ms(at)) " milliseconds" } {
                // The hit areas extend outward, so that they don't overlap.
                rect.grip-hit x=(if which == "from" { "-36" } else { "-8" }) y="-22" width="44" height="44" {}
                rect.focus-ring x="-6" y="-12" width="12" height="24" {}
                path.lens-grip d="M0-7V7" {}
            }
        }
    }
}

impl LabState {
    /// Sets the zoomed span. With `None`, it follows the playhead.
    pub(crate) fn set_zoomed_span(&self, span: Option<(Time, Time)>) {
        let end = self.snapshot.with_untracked(|s| s.end);
        self.zoomed_span.set(span.map(|(from, to)| clamp_span(from, to, end)));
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
        self.set_zoomed_span(self.zoomed_span.get_untracked().is_none().then_some((from, from + DEFAULT_ZOOM_SPAN)));
    }

    pub(crate) fn zoomed_range(&self) -> (Time, Time) {
        self.snapshot.with_untracked(|s| (s.zoomed_span.from, s.zoomed_span.to))
    }

    /// Pans the zoomed span to include `at`, if the reader has fixed it elsewhere.
    pub(crate) fn pan_zoom_to(&self, at: Time) {
        let (from, to) = self.zoomed_range();
        if self.zoomed_span.get_untracked().is_some() && (at < from || at > to) {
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
