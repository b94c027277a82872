//! Names in predicates that only the whole lab can tell: promises, rows of a node's state, figures, and keys.

use core::cell::LazyCell;
use std::collections::BTreeSet;

use check::Predicate;
use check::predicate::Name;
use model::scenario::Scheduled;
use model::settings::Dial;
use model::{Op, dials};
use registry::Scenario;
use sim::{Action, ProcessId, Span};

use crate::problem::{Problems, near, suggest};

/// Checks that what predicates name is there. `said` has each with its line.
pub(crate) fn check<'p>(
    scenario: &Scenario,
    said: impl IntoIterator<Item = (usize, &'p Predicate)>,
    problems: &mut Problems<'_>,
) {
    let promises = LazyCell::new(|| promises(scenario));
    let figures = LazyCell::new(|| figures(scenario));
    let keys = LazyCell::new(|| keys(scenario));
    for (line, predicate) in said {
        for name in predicate.names() {
            let (known, name, what): (Vec<&str>, _, _) = match name {
                // Those were looked up when the predicate was read.
                Name::Node(_) | Name::Client(_) => continue,
                Name::Promise(name) => (promises.to_vec(), name, "this lab makes no promise"),
                Name::Row(name) => {
                    let rows = scenario.protocol.inspector_row_keys().iter().copied().chain(MACHINE.iter().copied());
                    (rows.collect(), name, "no node shows a row")
                }
                Name::Figure(name) => (figures.iter().map(String::as_str).collect(), name, "this lab shows no figure"),
                Name::Key(name) => (keys.iter().map(String::as_str).collect(), name, "nobody asks for the key"),
            };
            if !known.contains(&name) {
                problems.add(line, format!("{what} `{name}`"), suggest(name, known));
            }
        }
    }
}

/// Checks writes that turn a setting while it runs: in most systems a key is whatever a client likes, but not there.
/// `steps` has each action with its line.
pub(crate) fn check_settings<'s>(
    scenario: &Scenario,
    steps: impl IntoIterator<Item = (usize, &'s Scheduled)>,
    problems: &mut Problems<'_>,
) {
    let live = scenario.protocol.live_settings();
    let dials = LazyCell::new(|| dials::list(scenario));
    for (line, step) in steps {
        let Action::Request { op: Op::Put { key, value }, .. } = &step.action else { continue };
        let Some(setting) = live.iter().find(|setting| setting.key == key) else {
            // Any other key may be meant as such: a shop has registers, and a hunt writes whatever it likes.
            if let Some(meant) = near(key, live.iter().map(|setting| setting.key)) {
                problems.add(line, format!("no setting is called `{key}`"), format!("did you mean `{meant}`?"));
            }
            continue;
        };
        // It takes the values on offer, and any other of the kind that the dial of the same name has.
        let offered = || setting.allowed_values.split(',');
        let dial = dials.iter().find(|dial| dial.key.rsplit('.').next() == key.rsplit('/').next());
        let (fits, help) = match dial.map(|setting| &setting.dial) {
            Some(Dial::Number { .. }) => (value.parse::<u32>().is_ok(), "write a whole number".to_owned()),
            Some(Dial::Duration { .. }) => {
                let or = if offered().any(|word| word == "never") { ", or never" } else { "" };
                (value.parse::<Span>().is_ok(), format!("write a length of time, such as 50ms{or}"))
            }
            Some(Dial::Toggle(_) | Dial::Choice { .. } | Dial::DurationRange { .. } | Dial::Percentage(_)) | None => {
                (false, suggest(value, offered()))
            }
        };
        if !fits && !offered().any(|word| word == value) {
            problems.add(line, format!("`{key}` can't be `{value}`"), help);
        }
    }
}

fn promises(scenario: &Scenario) -> Vec<&'static str> {
    let run = scenario.start().ok();
    run.map_or_else(Vec::new, |run| run.view().invariants.iter().map(|promise| promise.name).collect())
}

fn figures(scenario: &Scenario) -> Vec<String> {
    scenario
        .start()
        .map_or_else(|_| Vec::new(), |run| run.summary().figures.into_iter().map(|figure| figure.name).collect())
}

/// The keys that clients ask for, told to or by themselves.
pub(crate) fn keys(scenario: &Scenario) -> BTreeSet<String> {
    let Ok(mut run) = scenario.start() else { return BTreeSet::new() };
    run.seek(scenario.until);
    run.op_history().iter().filter_map(|record| record.op.key().map(str::to_owned)).collect()
}

/// The rows that any node has if something is unusual about its machine.
const MACHINE: [&str; 7] =
    ["runs", "each input takes", "inputs that wait", "clock", "clock speed", "fsync", "writes without fsync"];

/// The id of the process at this place. Scenarios with more than 255 are refused by their validation.
pub(crate) fn process(place: usize) -> ProcessId {
    ProcessId(u8::try_from(place).unwrap_or(u8::MAX))
}

#[cfg(test)]
mod tests {
    use registry::ProtocolConfig;
    use registry::random;
    use sim::Time;

    use super::*;

    /// If this fails for a new row, add it to `inspector_row_keys` in the protocol's `system.rs`, or to `MACHINE`.
    #[test]
    fn every_row_that_a_node_shows_can_be_named() {
        let mut seen = BTreeSet::new();
        for (seed, name) in (0..40).flat_map(|seed| ProtocolConfig::NAMES.iter().map(move |name| (seed, name))) {
            let mut scenario = random::scenario(name, seed);
            scenario.until = scenario.until.min(Time(6_000_000));
            scenario.script.retain(|scheduled| scheduled.at <= scenario.until);
            let mut run = scenario.start().unwrap();
            let mut at = Time::ZERO;
            while at < scenario.until {
                at += Span::from_millis(500);
                run.seek(at);
                for row in run.view().nodes.iter().flat_map(|node| &node.inspector_groups).flat_map(|group| &group.rows)
                {
                    let known = scenario.protocol.inspector_row_keys().contains(&row.key) || MACHINE.contains(&row.key);
                    assert!(known, "seed {seed}: {} shows `{}`", scenario.protocol.name(), row.key);
                    seen.insert((scenario.protocol.name(), row.key));
                }
            }
        }
        assert!(seen.len() > 80, "random runs show most rows: {}", seen.len());
    }
}
