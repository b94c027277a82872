//! A wall clock's past readings, worked back from its present one.

use model::view::scene::clocks::ClockSetting;
use sim::{ClockChange, EventKind, ProcessId, Time, World};

use super::Event;
use crate::Clocks;

/// Returns the settings of a replica's clock during the events, as far back as its drift is known.
pub(super) fn settings(world: &World<Clocks>, events: &[&Event], replica: ProcessId) -> Vec<ClockSetting> {
    let since = events.first().map_or(Time::ZERO, |event| event.at);
    let mut is_drift_known = since == Time::ZERO;
    let mut drift_ppm = if is_drift_known { 0 } else { world.clock_drift_ppm(replica) };
    let mut all = vec![ClockSetting { from: since, drift_ppm, ..ClockSetting::default() }];
    for event in events.iter().filter(|event| event.process == Some(replica)) {
        let EventKind::ClockSet { change, .. } = event.kind else { continue };
        let step_us = match change {
            ClockChange::Step(us) => us,
            ClockChange::Drift(ppm) => {
                if !is_drift_known {
                    all.clear();
                }
                (drift_ppm, is_drift_known) = (ppm, true);
                0
            }
        };
        all.push(ClockSetting { from: event.at, step_us, reading_us: 0, drift_ppm });
    }
    let (mut end, mut reading_at_end) = (world.now(), world.wall_clock_us(replica));
    for setting in all.iter_mut().rev() {
        setting.reading_us = reading_at_end - setting.reading_at(end);
        (end, reading_at_end) = (setting.from, setting.reading_us - setting.step_us);
    }
    all
}
