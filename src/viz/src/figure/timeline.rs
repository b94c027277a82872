//! The parts of a lab's timeline, at its measured width.

use core::cell::{Cell, RefCell};

use maud::Html;
use pictures::facts::LabFacts;
use pictures::motion::{Cue, Sprite};
use pictures::snapshot::Snapshot;
use pictures::timeline::line;
use pictures::viewport::TimelineScale;
use reactive_graph::prelude::*;
use sim::Time;

use crate::lab::state::LabState;

/// The timeline as it was last drawn. Playback moves it on from there.
#[derive(Default)]
pub(crate) struct DrawnTimeline {
    pub(crate) playhead_at: Cell<Time>,
    pub(crate) growth: RefCell<Option<BandGrowth>>,
}

/// The sprite that continues the band's open bars.
pub(crate) struct BandGrowth {
    pub(crate) cue: Cue,
    pub(crate) sprite: Sprite,
    /// It holds for as long as [`band_changes`] returns this.
    pub(crate) band_changes: usize,
}

/// Counts the events that begin or end a bar of the band.
pub(crate) fn band_changes(snapshot: &Snapshot) -> usize {
    let overview = &snapshot.overview;
    let stalls = overview.stalls.iter().flatten().map(|stall| if stall.to < overview.simulated_until { 2 } else { 1 });
    let roles = overview.server_lanes.iter().map(|lane| lane.role_spans.len());
    stalls.chain(roles).sum::<usize>() + overview.availability.len()
}

fn facts_and_scale(state: &LabState) -> (LabFacts<'_>, TimelineScale) {
    let facts = state.facts();
    let scale = TimelineScale::of(&facts, state.sizes.timeline_px.get());
    (facts, scale)
}

pub(crate) fn draw_static_timeline(state: &LabState) -> Html {
    let (facts, scale) = facts_and_scale(state);
    let (markup, growth) = line::draw_static_timeline(&facts, scale);
    let growth = growth.map(|(cue, sprite)| BandGrowth { cue, sprite, band_changes: band_changes(&facts.snapshot) });
    state.extensions.get_or_default::<DrawnTimeline>().growth.replace(growth);
    markup
}

pub(crate) fn draw_actions_layer(state: &LabState) -> Html {
    let (facts, scale) = facts_and_scale(state);
    line::draw_actions_layer(&facts, scale)
}

pub(crate) fn draw_playhead(state: &LabState) -> Html {
    let (facts, scale) = facts_and_scale(state);
    state.sizes.timeline_scale.set(scale);
    state.extensions.get_or_default::<DrawnTimeline>().playhead_at.set(facts.snapshot.view.at);
    line::draw_playhead(&facts.snapshot, scale)
}
