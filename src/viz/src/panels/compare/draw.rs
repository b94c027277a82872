//! Draws two compared runs.

use core::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

use maud::{Markup, html};
use model::view::{RunOverview, Status};
use model::words::capitalize;
use pictures::canvas::{Anchor, AnchorMemory, Canvas, Metrics, point};
use pictures::facts::LabFacts;
use pictures::node::{epoch_class, role_class};
use pictures::number::Coord;
use pictures::scenes::ring::queues;
use pictures::snapshot::Selection;
use pictures::stage::Picture;
use pictures::timeline::Axis;
use pictures::timeline::lanes::label_epochs;
use pictures::timeline::names::{lane_name, margin_of};
use pictures::{stage, words};
use reactive_graph::prelude::*;
use sim::{Span, Time};

use crate::figure::narration::render_narration;
use crate::lab::comparison::{ComparedRun, ComparedRuns, RunSummary};
use crate::lab::state::LabState;

/// The second run's picture as it was last drawn, for moving its messages.
#[derive(Default)]
pub(super) struct DrawnPicture(pub(super) RefCell<Option<Rc<Picture>>>);

/// Draws the second run with the lab's own kind of picture, and sums up both. The first run's picture is the lab's.
pub fn render_both_runs(state: &LabState) -> Markup {
    let (Some(pair), second) = (state.comparison.runs.get(), state.comparison.second.borrow()) else { return html! {} };
    let Some(second) = second.as_ref() else { return html! {} };
    let facts = LabFacts {
        run: (&second.run).into(),
        scenario: (&second.scenario).into(),
        snapshot: Arc::clone(&pair.runs[1].snapshot),
        is_lesson_run: *second.scenario.borrow() == state.lab().scenario,
        is_live: false,
        invites_cut: false,
        selection: Selection::Nothing,
        picked_sides: None,
        memory: &second.memory,
        ..state.facts()
    };
    let frame = if facts.viewport.is_narrow() { stage::narrow_viewport(&facts) } else { stage::wide_viewport(&facts) };
    let picture = Rc::new(Picture::of(&facts, frame, None));
    state.extensions.get_or_default::<DrawnPicture>().0.replace(Some(Rc::clone(&picture)));
    let has_scene = state.lesson_text.stake.has_scene();
    let requests = if has_scene { Vec::new() } else { second.run.borrow().server_requests() };
    let stage = html! {
        div.stage-stack {
            (stage::draw_as_image(&picture))
            @if !requests.is_empty() { div.work-over { (queues::draw_overlay(&requests, &facts.snapshot.view, frame, "is-still")) } }
        }
    };
    html! {
        @for (nth, side) in pair.runs.iter().enumerate().rev() {
            div.compare-run role="group" aria-label=(side.name) data-side=(nth) {
                h4 { (side.name) }
                p.compare-sum { (render_narration(state, &run_summary_text(side), &words::process_names(&side.snapshot.view))) }
                @if nth == 1 { (stage) }
                @if side.snapshot.view.has_leaders && !has_scene { (draw_comparison_lanes(&pair, side)) }
            }
        }
    }
}

fn run_summary_text(side: &ComparedRun) -> String {
    match &side.summary {
        RunSummary::Figures(figures) => {
            capitalize(&figures.iter().map(|figure| figure.phrase(None)).collect::<Vec<_>>().join(", ")) + "."
        }
        RunSummary::RequestOutcomes { offered, in_time, slowest } => {
            request_outcomes_text(*offered, *in_time, *slowest)
        }
        RunSummary::Writes { settled, acknowledged, lost } => {
            let mut text = String::new();
            if side.snapshot.view.has_leaders {
                text.push_str(&words::short_leaders_text(&side.snapshot.view));
                text.push(' ');
            }
            if let Some(settled) = settled {
                text.push_str(&["Committed up to entry ", &settled.to_string(), ", "].concat());
            }
            text.push_str(&write_outcomes_text(*acknowledged, *lost, settled.is_none()));
            text
        }
    }
}

/// Describes the writes' outcomes. `begins` capitalizes the text.
fn write_outcomes_text(acknowledged: usize, lost: usize, begins: bool) -> String {
    let all = match acknowledged {
        0 => return if begins { "No write acknowledged." } else { "no write acknowledged." }.to_owned(),
        1 => "1 write acknowledged".to_owned(),
        n => [&n.to_string(), " writes acknowledged"].concat(),
    };
    match lost {
        0 => [&all, ", none lost."].concat(),
        n => [&all, ", ", &n.to_string(), " lost."].concat(),
    }
}

/// Describes the last second's requests.
fn request_outcomes_text(offered: u32, in_time: u32, slowest: Option<Span>) -> String {
    let slowest = slowest.map_or_else(String::new, |span| {
        [" 99 of 100 took ", &span.0.div_ceil(1_000).to_string(), " ms at most."].concat()
    });
    let (offered, in_time) = (offered.to_string(), in_time.to_string());
    ["In the last second ", &offered, " were asked for, and ", &in_time, " answered in time.", &slowest].concat()
}

const WIDTH: f32 = 560.0;
const LANE_HEIGHT: f32 = 15.0;

/// Draws a run's lanes, on the same scale for both runs, with the playhead and their divergence.
fn draw_comparison_lanes(pair: &ComparedRuns, side: &ComparedRun) -> Markup {
    let span = pair.runs.iter().map(|s| s.snapshot.overview.simulated_until).max().unwrap_or(pair.end).0.max(1);
    let left = pair.runs.iter().fold(0.0, |most, run| margin_of(&run.snapshot.overview).max(most));
    let axis = Axis { left, right: WIDTH, end_time: Time(span) };
    let x = |at: Time| axis.scale().at_time(at);
    let height = LANE_HEIGHT * side.snapshot.overview.server_lanes.len() as f32 + 10.0;
    let mut canvas = Canvas::new((WIDTH, height), Metrics::DESK);
    for (nth, lane) in side.snapshot.overview.server_lanes.iter().enumerate() {
        canvas.styled_text(
            Anchor::end(point(left - 5.0, lane_y(nth))),
            &lane_name(&lane.name, "", &side.snapshot.view.nodes),
        );
        label_epochs(&mut canvas, lane, lane_y(nth), axis, side.snapshot.view.epoch_word);
    }
    let down = |at: Time| ["M", &Coord(x(at)).to_string(), " 0V", &Coord(height).to_string()].concat();
    html! {
        svg.compare-lanes translate="no" viewBox={ "0 0 " (Coord(WIDTH)) " " (Coord(height)) } aria-hidden="true" {
            (draw_role_bands(&side.snapshot.overview, x))
            (canvas.finish(&mut AnchorMemory::default()))
            @if let Some(parted) = &pair.divergence { path.compare-parted d=(down(parted.at)) {} }
            path.cursor-line d=(down(side.snapshot.view.at)) {}
        }
    }
}

fn lane_y(nth: usize) -> f32 {
    LANE_HEIGHT * (nth as f32 + 0.5) + 5.0
}

fn draw_role_bands(story: &RunOverview, x: impl Fn(Time) -> f32) -> Markup {
    html! {
        @for (nth, lane) in story.server_lanes.iter().enumerate() {
            @let y = lane_y(nth);
            @for band in &lane.role_spans {
                @let down = band.status == Status::Down;
                path.band.(role_class(band.status, band.role)).(epoch_class(if down { 0 } else { band.epoch })).is-down[down]
                    d={ "M" (Coord(x(band.from))) " " (Coord(y)) "H" (Coord(x(band.to))) } {}
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_stands_as_it_was_counted() {
        let expected = "In the last second 40 were asked for, and 14 answered in time.";
        assert_eq!(request_outcomes_text(40, 14, None), expected);
        assert_eq!(
            request_outcomes_text(40, 14, Some(Span(150_001))),
            [expected, " 99 of 100 took 151 ms at most."].concat()
        );
        assert_eq!(write_outcomes_text(0, 0, true), "No write acknowledged.");
        assert_eq!(write_outcomes_text(1, 0, false), "1 write acknowledged, none lost.");
        assert_eq!(write_outcomes_text(5, 2, false), "5 writes acknowledged, 2 lost.");
    }
}
