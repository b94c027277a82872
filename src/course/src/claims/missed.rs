//! Explains a scripted action that missed, which is the usual reason why a claim is false.

use model::view::EventKind;
use registry::{Run, Scenario};
use sim::{Span, Targets, Time};

/// An action that is meant for a message is tried again at this distance, so many times in each direction.
const STEP: Span = Span::from_millis(5);
const STEPS: u64 = 100;

/// Returns a sentence on the first action before `until` that missed, with a time at which it wouldn't.
pub(super) fn describe(scenario: &Scenario, run: &mut Run, until: Time) -> Option<String> {
    let mut events = run.notable_events(Time::ZERO, until).into_iter();
    let missed = events.find(|event| event.kind == EventKind::ActionRefused)?;
    let advice =
        nearest_hit(scenario, missed.at).map(|at| format!("It would hit with `time = \"{}ms\"`. ", at.0 / 1_000));
    Some(format!("the action at {} missed ({}). {}As it is", missed.at, missed.text, advice.unwrap_or_default()))
}

fn nearest_hit(scenario: &Scenario, missed_at: Time) -> Option<Time> {
    let mut script = scenario.script.iter();
    let nth = script.position(|it| it.at == missed_at && matches!(it.action.targets(), Targets::Message(_)))?;
    let hits = |at: &Time| {
        let mut moved = scenario.clone();
        moved.script[nth].at = *at;
        moved.script.sort_by_key(|scheduled| scheduled.at);
        moved.start().is_ok_and(|mut run| {
            run.seek(*at);
            run.notable_events(Time::ZERO, *at).iter().all(|event| event.kind != EventKind::ActionRefused)
        })
    };
    let whole_ms = Time(missed_at.0 / 1_000 * 1_000);
    (1..=STEPS).map(|steps| Span(steps * STEP.0)).flat_map(|by| [whole_ms - by, whole_ms + by]).find(hits)
}
