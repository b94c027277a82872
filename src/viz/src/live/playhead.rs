//! Moves the timeline's playhead, and lets the open bars of its band grow, from one time that they are drawn to the next.

use pictures::motion::Progress;
use pictures::timeline::line::playhead_movements;
use pictures::viewport::TimelineScale;
use reactive_graph::prelude::*;
use sim::Time;
use web_sys::{Element, HtmlElement};

use super::animation::{Mover, Pace};
use super::chunks::TimelineMover;
use super::sprites::Sprites;
use crate::dom::page::{find, find_all};
use crate::figure::timeline::{DrawnTimeline, band_changes};
use crate::lab::state::LabState;

/// Returns what keeps a figure's timeline moving. Until this code has loaded, the playhead moves when it is drawn.
pub(super) fn start_moving(figure: &HtmlElement) -> Option<TimelineMover> {
    let mut motion = TimelineMotion::new(figure)?;
    Some(Box::new(move |state, pace| motion.update(state, pace)))
}

/// The moving parts of a playing lab's timeline. They stop where they are drawn when this is dropped.
struct TimelineMotion {
    line: Element,
    /// The scale and the time of the playhead that `pieces` move on from.
    playhead: Option<(TimelineScale, Time)>,
    pieces: Vec<Mover>,
    band: Sprites,
}

impl TimelineMotion {
    fn new(figure: &HtmlElement) -> Option<Self> {
        let line = find(figure, "[data-timeline=line]")?;
        let band = Sprites::new(&line, "sprites is-band")?;
        Some(Self { line, playhead: None, pieces: Vec::new(), band })
    }

    /// Carries on from what has last been drawn.
    fn update(&mut self, state: &LabState, pace: Pace) {
        let drawn = state.extensions.get_or_default::<DrawnTimeline>();
        let playhead = (state.sizes.timeline_scale.get(), drawn.playhead_at.get());
        if self.playhead.replace(playhead) != Some(playhead) {
            let (period, movements) = playhead_movements(playhead.0, playhead.1);
            let start = |(piece, movement): (&Element, _)| {
                let mut mover = Mover::new(piece, movement);
                mover.set(Progress::During(period), pace);
                mover
            };
            self.pieces = find_all(&self.line, ".playhead-piece").iter().zip(&movements).map(start).collect();
        }
        self.pieces.iter_mut().for_each(|piece| piece.set_pace(pace));
        // A bar that has ended since the band was drawn stops growing at once.
        let changes = state.snapshot.with_untracked(|snapshot| band_changes(snapshot));
        let growth = drawn.growth.borrow();
        self.band.update(pace, &|sink| {
            if let Some(growth) = growth.as_ref().filter(|growth| growth.band_changes == changes) {
                sink(growth.cue, &|| growth.sprite.clone());
            }
        });
    }
}
