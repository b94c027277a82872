//! Hunts with every fault that a reader can cause, lost disks and a lying fsync among them. Promises may break then, but
//! the figures stay true, and the system goes on working.

use check::hunt::{Kind, Mix, Options, stage};
pub(crate) use model::testing::figure;
use registry::{Run, Scenario};
use sim::Time;

/// The runs of so many seeds with every kind of fault, each at its end.
pub(crate) fn runs(scenario: &Scenario, seeds: u64) -> impl Iterator<Item = (u64, Run)> {
    let options = Options { mix: Mix::of(Kind::all()), until: scenario.until, ..Options::default() };
    (0..seeds).map(move |seed| {
        let mut run = stage(scenario, seed, &options).start().expect("the scenario can be run");
        run.seek(scenario.until);
        (seed, run)
    })
}

/// How many events have these words.
pub(crate) fn told(run: &Run, words: &str) -> i64 {
    run.notable_events(Time::ZERO, run.cursor_time()).iter().map(|event| i64::from(event.text.contains(words))).sum()
}

pub(crate) fn is_broken(run: &Run, promise: &str) -> bool {
    run.view().invariants.iter().any(|other| other.name == promise && other.violation.is_some())
}
