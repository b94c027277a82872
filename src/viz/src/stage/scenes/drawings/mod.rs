//! Pictures of load, latency and replicated values, which replace the stage or form a strip under it.

use lesson::lab::Drawing;
use maud::{Markup, html};

use crate::canvas::{Anchor, Metrics, Wording};
use crate::dom::number::Percent;
use crate::lab::state::LabState;

pub(crate) mod copies;
pub(crate) mod latencies;
mod load;
mod machine;
pub(crate) mod standstill;
#[cfg(test)]
mod tests;
mod traffic;

/// Draws the picture that replaces the stage.
#[must_use]
pub fn render_stage_replacement(state: &LabState) -> Markup {
    match state.lesson_text.stake.picture {
        Some(Drawing::Load) => load::render_load_picture(state),
        Some(Drawing::Traffic) => traffic::render_traffic_bars(state),
        _ => html! {},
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
