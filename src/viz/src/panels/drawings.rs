//! Chooses what a lab shows in the strip under its picture.
//!
//! This is a separate WASM chunk, which only lessons with such labs fetch.

use labs::Holdings;
use maud::{Markup, html};

use crate::lab::state::LabState;
use crate::stage::figures::render_run_statistics;
use crate::stage::illustration;
use crate::stage::picture::{draw_rows_without_network, has_rows};
use crate::stage::scenes::drawings::{copies, latencies, standstill};

/// Returns whether a lab needs this chunk. Every lab with load does, for its curves and queues.
#[cfg(feature = "ssr")]
pub fn has_drawings(lab: &labs::Lab, lesson_text: &labs::LessonText) -> bool {
    let stake = &lesson_text.stake;
    let is_under_load = !lab.scenario.protocol.has_kv_clients() && !stake.has_scene();
    is_under_load || crate::stage::picture::has_strip(lab, stake)
}

/// Renders what a lab shows under its picture, such as the replicas' values or the run's statistics.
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
        @if let Some(words) = &stake.outage_label { (standstill::render_total_stall_time(state, words)) }
    }
}
