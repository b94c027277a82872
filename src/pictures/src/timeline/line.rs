//! The timeline under the picture: the whole run on one line. Its band shows who led, or how requests fared. Past
//! actions and the lesson's upcoming ones are above it. The flag is the playhead.
//!
//! Positions are percentages of its width, so it fits any space without a redraw. It is two stacked drawings: a static
//! one, and one that depends on the cursor.

use maud::{Html, html};
use sim::{Span, Time};

use super::band::draw_status_band;
use super::{BAND_TOP, RULER_Y, labels, marks, scripted, zoom};
use crate::canvas::{
    Anchor, AnchorMemory, Canvas, Label, Metrics, PlacedLabel, Rect, Scale, TextStyle, Wording, point,
};
use crate::facts::LabFacts;
use crate::motion::{Cue, Keyframe, Movement, Period, Pose, Sprite};
use crate::number::{Coord, Percent};
use crate::raw_html::RawHtml;
use crate::snapshot::Snapshot;
use crate::viewport::TimelineScale;

const HEIGHT: f32 = 72.0;
/// The minimum span of the timeline, in µs of real time.
const FIRST_US: u64 = 4_000_000;
/// The width of the playhead's flag.
const FLAG_WIDTH: f32 = 92.0;

/// Returns the time at the timeline's right end. It covers all of the lesson's scripted actions from the start.
pub fn timeline_end(facts: &LabFacts<'_>) -> Time {
    // Cover the first seconds of playback too, so that the timeline doesn't rescale at once.
    let first = Time(FIRST_US / u64::from(facts.lab.slowdown).max(1));
    let narrated_until =
        facts.lesson_text.sentences.last().map_or(Time::ZERO, |sentence| sentence.at).max(facts.lab.poster);
    let story = scripted::last_scripted_time(facts).max(narrated_until).max(first);
    let snapshot = &facts.snapshot;
    let for_story = || super::end_time_for_story(story, snapshot.overview.simulated_until, snapshot.end);
    snapshot.view.calendar.map_or_else(for_story, |calendar| calendar.end)
}

impl TimelineScale {
    /// Returns a lab's current scale, for a timeline of this width.
    pub fn of(facts: &LabFacts<'_>, width_px: f32) -> Self {
        Self { end: timeline_end(facts), width_px, calendar: facts.snapshot.view.calendar }
    }

    /// Formats a time for the flag.
    pub fn format_time(&self, at: Time) -> String {
        self.calendar.map_or_else(|| format_time(at, self.end), |calendar| calendar.date(at))
    }

    /// Returns a time's position as a share of the width.
    pub fn x_percent(&self, at: Time) -> Percent {
        Percent(Scale::until(self.end, 0.0, 1.0).unclamped(at.0 as f32))
    }

    /// Returns a time's position in px.
    pub(crate) fn x_px(&self, at: Time) -> f32 {
        self.x_percent(at).0 * self.width_px
    }

    /// Returns an empty canvas of the timeline's size.
    pub(super) fn canvas(&self) -> Canvas {
        Canvas::new((self.width_px, HEIGHT), Metrics::DESK)
    }

    /// Draws a label so that it keeps its distance from a moment at any width, which a poster can't know.
    pub(super) fn draw_label_at(&self, at: Time, label: Option<&PlacedLabel>) -> Html {
        html! {
            @if let Some(label) = label {
                svg x=(self.x_percent(at)) overflow="visible" { g transform={ "translate(" (Coord(-self.x_px(at))) ")" } { (RawHtml(&label.markup)) } }
            }
        }
    }

    pub(super) fn width_percent(&self, from: Time, to: Time) -> Percent {
        Percent((self.x_percent(to).0 - self.x_percent(from).0).max(0.001))
    }
}

/// Formats a time in ms, or in seconds for a long run.
pub(crate) fn format_time(at: Time, span: Time) -> String {
    if span.0 > 10_000_000 {
        let tenths = at.0 / 100_000;
        [&(tenths / 10).to_string(), ".", &(tenths % 10).to_string(), " s"].concat()
    } else {
        [&(at.0 / 1_000).to_string(), " ms"].concat()
    }
}

/// Draws the part of the timeline that doesn't depend on the cursor, and returns the sprite that continues its band.
pub fn draw_static_timeline(facts: &LabFacts<'_>, scale: TimelineScale) -> (Html, Option<(Cue, Sprite)>) {
    let (band, growth) = draw_status_band(facts, &facts.snapshot, scale);
    let markup = html! {
        svg.line-svg translate="no" width="100%" height=(Coord(HEIGHT)) aria-hidden="true" {
            rect.time-ground width="100%" height=(Coord(HEIGHT)) {}
            (band)
            (draw_ruler(scale))
        }
    };
    (markup, growth)
}

/// Returns the interval between the ruler's labels, in µs.
fn ruler_step_us(scale: TimelineScale) -> u64 {
    Scale::until(scale.end, 0.0, scale.width_px).tick_step(62.0).max(1_000)
}

/// Draws the ruler, with five ticks from one label to the next.
fn draw_ruler(scale: TimelineScale) -> Html {
    let each = (ruler_step_us(scale) / 5).max(1);
    let ticks: Vec<(Time, bool)> = match scale.calendar {
        Some(calendar) => calendar.periods().into_iter().map(|(start, _)| (start, true)).collect(),
        None => (0..=scale.end.0 / each).map(|nth| (Time(nth * each), nth % 5 == 0)).collect(),
    };
    html! {
        g.ruler {
            line x1="0" x2="100%" y1=(Coord(RULER_Y)) y2=(Coord(RULER_Y)) {}
            @for (at, is_long) in ticks {
                @let x = scale.x_percent(at);
                line x1=(x) x2=(x) y1=(Coord(RULER_Y)) y2=(Coord(RULER_Y + if is_long { 7.0 } else { 3.5 })) {}
            }
        }
    }
}

/// Draws the ruler's labels, except those that the flag would overlap.
fn draw_ruler_labels(scale: TimelineScale, now: Time) -> Html {
    let mut canvas = scale.canvas();
    let (each, flag) = (ruler_step_us(scale), scale.x_px(now) + playhead_flag_offset(scale, now));
    let (unit, word) = if scale.end.0 > 10_000_000 { (1_000_000, " s") } else { (1_000, " ms") };
    let labels: Vec<(Time, String)> = if let Some(calendar) = scale.calendar {
        let periods = calendar.periods();
        let middle = Span(scale.end.0 / periods.len() as u64 / 2);
        let each = super::ruler::periods_per_label(&periods, scale.width_px);
        periods.into_iter().step_by(each).map(|(start, name)| (start + middle, name)).collect()
    } else {
        let label = |nth: u64| (nth * each / unit).to_string() + if nth == 0 { word } else { "" };
        (0..=scale.end.0 / each).map(|nth| (Time(nth * each), label(nth))).collect()
    };
    let y = RULER_Y + 17.0;
    canvas.reserve(Rect::around(point(flag, y), FLAG_WIDTH / 2.0 + 3.0, 12.0));
    for (at, text) in &labels {
        let anchor = if *at == Time::ZERO { Anchor::start } else { Anchor::middle }(point(scale.x_px(*at), y));
        let label = Label::new(TextStyle::FAINT, &[text.as_str()]).at(anchor).key(at.0);
        canvas.label(if scale.calendar.is_some() { label.sliding() } else { label });
    }
    let placed = canvas.place_labels(&mut AnchorMemory::default());
    html! {
        g.ruler aria-hidden="true" { @for ((at, _), label) in labels.iter().zip(&placed) { (scale.draw_label_at(*at, label.as_ref())) } }
    }
}

/// Draws past and upcoming actions, and the zoomed span.
pub fn draw_actions_layer(facts: &LabFacts<'_>, scale: TimelineScale) -> Html {
    let snapshot = &facts.snapshot;
    let now = snapshot.view.at;
    let mut past = marks::timeline_marks(facts, &snapshot.overview, now);
    let upcoming = scripted::upcoming_actions_in_lab(facts, now, scale.end);
    let memory = facts.anchor_memory("timeline");
    let placed = labels::place(scale, &mut past, &upcoming, &mut memory.borrow_mut());
    html! {
        svg.line-svg translate="no" width="100%" height=(Coord(HEIGHT)) role="group" aria-label="What happens" {
            (draw_ruler_labels(scale, now))
            g aria-hidden="true" { (marks::draw_marks(&past, &placed.marks, scale, now, facts.voice())) }
            (scripted::draw_upcoming_actions(facts, scale, &upcoming, &placed.upcoming))
            @if snapshot.zoomed_span.to > snapshot.zoomed_span.from { (zoom::draw_zoom_window(&snapshot.zoomed_span, scale)) }
        }
    }
}

/// Draws the playhead, on top of the rest. It has three pieces that [`playhead_movements`] can shift.
pub fn draw_playhead(snapshot: &Snapshot, scale: TimelineScale) -> Html {
    let now = snapshot.view.at;
    let piece = |marks: Html| {
        html! { div.playhead-piece { svg.line-svg width="100%" height=(Coord(HEIGHT)) { svg x=(scale.x_percent(now)) overflow="visible" { (marks) } } } }
    };
    html! {
        div.playhead translate="no" role="group" aria-label="Timeline" {
            div.veil-box aria-hidden="true" {
                (piece(html! { rect.veil data-veil y=(Coord(BAND_TOP)) width="100%" height=(Coord(RULER_Y - BAND_TOP - 0.5)) {} }))
            }
            (piece(html! {
                g data-now aria-hidden="true" {
                    path.cursor-line d={ "M0 " (Coord(BAND_TOP - 1.0)) "V" (Coord(RULER_Y)) } {}
                    path.cursor-flag d={ "M0 " (Coord(RULER_Y - 5.0)) "l5 5h-10z" } {}
                }
            }))
            (piece(html! {
                g.cursor-tag transform={ "translate(" (Coord(playhead_flag_offset(scale, now))) " " (Coord(RULER_Y)) ")" } { (draw_playhead_handle(snapshot, scale)) }
            }))
        }
    }
}

/// Returns the rest of the timeline, and how the pieces of a playhead that was drawn at `from` move meanwhile.
pub fn playhead_movements(scale: TimelineScale, from: Time) -> (Period, [Movement; 3]) {
    let (start, half) = (scale.x_px(from), FLAG_WIDTH / 2.0);
    let length = (scale.width_px - start).max(f32::EPSILON);
    let line = Movement::through(&[0.0, length].map(Pose::at_x));
    // The flag waits at both ends.
    let keyframe = |x: f32| Keyframe {
        part: ((x - start) / length).clamp(0.0, 1.0),
        pose: Pose::at_x(flag_x(scale, x.max(start)) - flag_x(scale, start)),
    };
    let mut keyframes = [start, half, half.max(scale.width_px - half), scale.width_px].map(keyframe);
    keyframes[3].part = 1.0;
    (Period::between(from, scale.end), [line.clone(), line, Movement { keyframes: keyframes.into(), steps: None }])
}

/// Draws the flag, with a step button at each end.
fn draw_playhead_handle(snapshot: &Snapshot, scale: TimelineScale) -> Html {
    let (half, now) = (FLAG_WIDTH / 2.0, snapshot.view.at);
    let time = Wording::new(TextStyle::STRONG.class("cursor-n"), &scale.format_time(now));
    html! {
        g.cursor data-playhead role="slider" tabindex="0" aria-label="Time" aria-valuemin="0" aria-valuemax=(snapshot.end.0 / 1_000)
            aria-valuenow=(now.0 / 1_000) aria-valuetext={ @if scale.calendar.is_some() { (scale.format_time(now)) } @else { (now.0 / 1_000) " milliseconds" } } {
            rect.flag-hit x=(Coord(-half)) y="-10" width=(Coord(FLAG_WIDTH)) height="44" {}
            rect.focus-ring x=(Coord(-half - 4.0)) y="-4" width=(Coord(FLAG_WIDTH + 8.0)) height="32" {}
            path.cursor-flag d={ "M-" (Coord(half)) " 0H" (Coord(half)) "V24H-" (Coord(half)) "Z" } {}
            (time.draw(Metrics::DESK, Anchor::middle(point(0.0, 12.0))))
        }
        @for (does, x, arrow) in [("step-back", -half, "M14 8 10 12l4 4"), ("step-on", half - 24.0, "M10 8l4 4-4 4")] {
            g.cursor-step data-do=(does) transform={ "translate(" (Coord(x)) " 0)" } aria-hidden="true" {
                rect.flag-hit width="24" height="24" {}
                path d=(arrow) {}
            }
        }
    }
}

/// Returns the middle of the flag, which stays within the timeline, for the playhead's x.
fn flag_x(scale: TimelineScale, x: f32) -> f32 {
    x.min(scale.width_px - FLAG_WIDTH / 2.0).max(FLAG_WIDTH / 2.0)
}

/// Returns the distance from the playhead to the middle of its flag.
fn playhead_flag_offset(scale: TimelineScale, at: Time) -> f32 {
    flag_x(scale, scale.x_px(at)) - scale.x_px(at)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn places_are_shares_of_the_width() {
        for (share, text) in [(0.0, "0.00%"), (0.342_149, "34.21%"), (1.0, "100.00%"), (-0.005, "-0.50%")] {
            assert_eq!(Percent(share).text(), text);
        }
    }

    #[test]
    fn the_flag_stays_within_the_line() {
        let scale = TimelineScale { end: Time(1_000), width_px: 500.0, calendar: None };
        assert_eq!([0, 500, 1_000].map(|at| playhead_flag_offset(scale, Time(at))), [46.0, 0.0, -46.0]);
    }

    #[test]
    fn a_moving_playhead_is_where_a_still_one_would_be_drawn() {
        let scale = TimelineScale { end: Time(1_000), width_px: 500.0, calendar: None };
        for from in [0, 50, 500, 950].map(Time) {
            let (period, [_, line, flag]) = playhead_movements(scale, from);
            for now in (from.0..=1_000).step_by(25).map(Time) {
                let shift = |movement: &Movement| movement.pose_at(period.part_at(now.0 as f64) as f32).at.x;
                let flag_at = |at| scale.x_px(at) + playhead_flag_offset(scale, at);
                assert!((scale.x_px(from) + shift(&line) - scale.x_px(now)).abs() < 0.01, "{from} to {now}");
                assert!((flag_at(from) + shift(&flag) - flag_at(now)).abs() < 0.01, "{from} to {now}");
            }
        }
    }

    #[test]
    fn no_figure_lies_half_under_the_flag() {
        let scale = TimelineScale { end: Time(3_000_000), width_px: 600.0, calendar: None };
        let has =
            |now, figure: &str| draw_ruler_labels(scale, Time(now)).into_string().contains(&format!(">{figure}<"));
        assert!(!has(200_000, "500") && !has(200_000, "0 ms") && has(200_000, "1000"));
        assert!(has(2_000_000, "500") && has(2_000_000, "0 ms") && !has(2_000_000, "2000"));
    }

    #[test]
    fn long_runs_are_told_in_seconds() {
        assert_eq!(format_time(Time(1_450_000), Time(5_000_000)), "1450 ms");
        assert_eq!(format_time(Time(11_549_000), Time(60_000_000)), "11.5 s");
    }
}
