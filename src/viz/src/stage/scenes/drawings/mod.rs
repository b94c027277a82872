//! Pictures of load, latency and replicated values, which replace the stage or form a strip under it.
//!
//! This is a separate WASM chunk, which only lessons with such labs fetch.

use lesson::lab::{Drawing, Holdings};
use maud::{Markup, html};

use crate::canvas::{Anchor, Metrics, Wording};
use crate::dom::number::Percent;
use crate::lab::state::LabState;
use crate::stage::figures::render_run_statistics;
use crate::stage::illustration;
use crate::stage::picture::{draw_rows_without_network, has_rows};

mod copies;
mod latencies;
mod load;
mod machine;
mod standstill;
#[cfg(test)]
mod tests;
mod traffic;

/// Returns whether a lab needs this chunk. Every lab with load does, for its curves and queues.
#[cfg(feature = "ssr")]
#[must_use]
pub fn has_drawings(lab: &lesson::Lab, telling: &lesson::lab::Telling) -> bool {
    let stake = &telling.stake;
    let is_under_load = !lab.scenario.protocol.has_kv_clients() && !stake.has_scene();
    is_under_load || stake.hides_stage() || crate::stage::picture::has_strip(lab, stake)
}

/// Draws the picture that replaces the stage.
#[must_use]
pub fn render_stage_replacement(state: &LabState) -> Markup {
    match state.lesson_text.stake.picture {
        Some(Drawing::Load) => load::render_load_picture(state),
        Some(Drawing::Traffic) => traffic::render_traffic_bars(state),
        _ => html! {},
    }
}

/// Renders what a lab shows under its picture, such as the replicas' values or the run's statistics.
#[must_use]
pub fn render_strip_below_picture(state: &LabState) -> Markup {
    let stake = &state.lesson_text.stake;
    html! {
        @match &stake.holdings {
            Some(Holdings::Copies(_)) if has_rows(state.lab()) => {},
            Some(Holdings::Rows) => (draw_rows_without_network(state)),
            Some(Holdings::Copies(key)) => (copies::render_replica_values(state, key)),
            Some(Holdings::Figures) => (render_run_statistics(state)),
            Some(Holdings::Scene(_)) => { (illustration::draw_beside_map(state)) (render_run_statistics(state)) },
            Some(Holdings::Latencies) => (latencies::render_latency_bars(state)),
            None => {},
        }
        @if let Some(words) = &stake.standstill { (standstill::render_total_stall_time(state, words)) }
    }
}

/// Draws words in an SVG that CSS stretches. The anchor is relative to a point, given as shares of the SVG's size.
fn draw_pinned_text((x, y): (f32, f32), anchor: Anchor, wording: &Wording) -> Markup {
    html! { svg x=(Percent(x)) y=(Percent(y)) overflow="visible" { g.pinned { (wording.draw(Metrics::DESK, anchor)) } } }
}

/// Formats a number like `1,997`.
fn with_thousands_separators(number: u32) -> String {
    model::words::with_commas(number.into())
}

/// Returns the mean rate over the last `over` windows.
fn rate_per_second<T>(windows: &[T], over: usize, count: impl Fn(&T) -> u32) -> u32 {
    let last = &windows[windows.len().saturating_sub(over)..];
    let all: u64 = last.iter().map(|window| u64::from(count(window))).sum();
    let micros = last.len().max(1) as u64 * model::chart::METRICS_WINDOW.0;
    u32::try_from(all * 1_000_000 / micros).unwrap_or(u32::MAX)
}
