//! The stretches of a track in which its store is down or paused.

use model::view::scene::{Activity, LaneStep, LanesView};

use super::StepLayout;
use crate::canvas::point;
use crate::scenes::scene_canvas::{CROSS_PATH, SceneCanvas};

/// The distance from the words about a crash down to its cross.
const CROSS_OFFSET: f32 = 11.0;

/// A track's outages from the top down, each with its start and its end.
pub(super) struct Outages(Vec<(f32, f32, Activity)>);

impl Outages {
    pub(super) fn of(view: &LanesView, track: usize, timeline: &StepLayout<'_>) -> Self {
        let change = |step: &LaneStep| {
            let (subject, activity) = step.store_change?;
            (view.tracks[subject].owners == view.tracks[track].owners).then_some(activity)
        };
        let mut spans = timeline.activity_spans(&change, timeline.bottom);
        spans.retain(|(.., activity)| *activity != Activity::Idle);
        Self(spans)
    }

    pub(super) fn draw(&self, canvas: &mut SceneCanvas<'_>, x: f32) {
        for &(from, to, activity) in &self.0 {
            if activity == Activity::Down {
                canvas.line("lifeline is-down", point(x, from), point(x, to));
                canvas.symbol("cross", point(x, from + CROSS_OFFSET), CROSS_PATH);
            } else {
                canvas.line("hatched", point(x, from), point(x, to));
            }
        }
    }

    /// Draws a vertical line with a gap for each outage.
    pub(super) fn draw_line_between(&self, canvas: &mut SceneCanvas<'_>, class: &str, x: f32, mut from: f32, to: f32) {
        for (start, end) in self.0.iter().map(|&(start, end, _)| (start.min(to), end)).chain([(to, to)]) {
            if from < start {
                canvas.line(class, point(x, from), point(x, start));
            }
            from = from.max(end);
        }
    }
}
