//! Runs labs with random faults, and holds their figures against counts made from the sentences of the trace.

mod clients;
mod fleet;
mod load;
mod merge;
mod programs;
mod stores;

use check::hunt::{Kind, Mix, Options, stage};
use model::view::EventView;
use registry::{Run, Scenario};
use sim::Time;

/// A run that was played to its end and rewound, with its events up to the cursor.
struct Moment<'a> {
    run: &'a Run,
    scenario: &'a Scenario,
    /// The whole trace, so an event's id is its index.
    events: &'a [EventView],
    /// The lab, the seed and the time, for failure messages.
    place: String,
}

impl Moment<'_> {
    fn figure(&self, name: &str) -> Option<i64> {
        self.run.summary().figures.iter().find(|figure| figure.name == name).map(|figure| figure.value)
    }

    /// Checks a figure, if the lab has it.
    fn assert_figure(&self, name: &str, expected: i64) {
        assert_eq!(self.figure(name).unwrap_or(expected), expected, "{name} in {}", self.place);
    }

    fn cause(&self, event: &EventView) -> &EventView {
        &self.events[event.cause.expect("it has a cause").0 as usize]
    }
}

/// Checks three moments of each lab of a protocol, or of random scenarios if the course has none.
fn for_each_moment(protocol: &str, full_seeds: u64, check: impl Fn(&Moment<'_>)) {
    let labs = crate::common::COURSE.pages().flat_map(course::Page::labs).map(|block| &block.lab);
    let mut all: Vec<_> = labs
        .filter(|lab| lab.scenario.protocol.name() == protocol)
        .map(|lab| (lab.id.clone(), lab.scenario.clone()))
        .collect();
    if all.is_empty() {
        all.extend((0..8).map(|nth| (format!("random {protocol} {nth}"), registry::random::scenario(protocol, nth))));
    }
    // A lying fsync loses writes without an event that says which.
    let kinds = || Kind::all().filter(|kind| !matches!(kind, Kind::Lie));
    for (nth, (id, own)) in (0..).zip(&all) {
        let until = own.until.min(Time(if protocol == "load" { 6_000_000 } else { 15_000_000 }));
        let options = Options { faults: 12, mix: Mix::of(kinds()), until, ..Options::default() };
        for seed in model::testing::seeds(full_seeds).map(|seed| 100 * seed + nth) {
            let scenario = stage(own, seed, &options);
            let mut run = scenario.start().expect("the scenario is valid");
            run.seek(until);
            let (events, end) = (run.events(Time::ZERO, until), run.cursor_time());
            for at in (1..=3).map(|third| Time(end.0 * third / 3)) {
                run.seek(at);
                let events = &events[..events.partition_point(|event| event.at <= at)];
                check(&Moment { run: &run, scenario: &scenario, events, place: format!("{id}, seed {seed}, {at}") });
            }
        }
    }
}

/// Returns the whole number that follows some words.
fn number_after(text: &str, words: &str) -> Option<i64> {
    text.split_once(words)?.1.split([' ', ',', ':']).next()?.parse().ok()
}

/// Whether an event is an action whose verb begins like this.
fn is_action(event: &EventView, verb: &str) -> bool {
    ["You ", "The lesson "].iter().any(|by| event.text.strip_prefix(by).is_some_and(|rest| rest.starts_with(verb)))
}

fn count<T>(items: impl Iterator<Item = T>) -> i64 {
    items.map(|_| 1).sum()
}
