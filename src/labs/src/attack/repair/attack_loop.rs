//! Checks a script against one run after another, and picks the failure to show.

use model::system::EVERY_REQUEST_ANSWERED;
use registry::Scenario;
use registry::scripts::{HandlerCache, NO_ERRORS, PROGRESS};
use sim::Span;

use super::replay::{CheckedRun, check_and_record};
use super::scenarios::encode_without_source;
use crate::attack::report::{Mark, Outcome, Report, RunReport};

/// The budget for the remaining runs once a failure has been shown, in units of [`HandlerCache::cost`].
const BUDGET_AFTER_FAILURE: u64 = 10_000_000;

/// The runs of an attack, numbered from 1. The traps come first.
pub(super) trait RunSource {
    fn trap_count(&self) -> u32;

    /// Of several failures, the one with the lowest rank is shown.
    fn rank(&self, failure: &Failure) -> (FailureKind, usize) {
        (failure.kind, failure.scenario.script.len())
    }

    /// Generates and checks a run. It needn't be thorough once a failure has been shown.
    fn check_run(&mut self, number: u32, is_thorough: bool) -> Result<CheckedRun, String>;

    /// Replays a run, after shrinking it if it fails.
    fn shrink_and_replay(&self, number: u32, scenario: &Scenario, report: &mut dyn FnMut(Report))
    -> Result<(), String>;
}

/// Ordered from the easiest to follow to the hardest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum FailureKind {
    RuntimeError,
    WrongAnswer,
    MissingAnswer,
}

pub(super) struct Failure {
    pub(super) kind: FailureKind,
    pub(super) run_number: u32,
    scenario: Scenario,
}

/// Reports up to `run_count` runs, and replays one failure: the clearest among the traps, or else the first after them.
pub(super) fn run(
    run_count: u32,
    generator: &mut dyn RunSource,
    cache: &HandlerCache,
    report: &mut dyn FnMut(Report),
) -> Result<(), String> {
    let mut failures = Vec::new();
    // Set once a failure has been shown.
    let mut cost_max = None;
    let mut last_survived = None;
    let mut coverage = Coverage { longest_outage: Span::ZERO, most_requests: 0 };

    for number in 1..=run_count {
        let needs_failure = cost_max.is_none();
        let CheckedRun { scenario, verdict } = generator.check_run(number, needs_failure)?;
        let outcome = match (&verdict.broken, verdict.stopped) {
            (Some(_), _) => Outcome::Broken,
            (None, Some(stop)) => {
                Outcome::Undecided(format!("the script causes a flood of timers or messages, and {}", stop.reason))
            }
            (None, None) => Outcome::Survived,
        };
        let marks = Mark::from_script(&scenario);
        coverage.add(&scenario, &marks);
        report(Report::Run(RunReport { number, outcome: outcome.clone(), marks }));
        report(Report::Schedule(encode_without_source(&scenario)));

        let mut is_last = number == run_count || matches!(outcome, Outcome::Undecided(_));
        if needs_failure && let Some(violation) = verdict.broken {
            let kind = match violation.promise.as_str() {
                NO_ERRORS => FailureKind::RuntimeError,
                EVERY_REQUEST_ANSWERED | PROGRESS => FailureKind::MissingAnswer,
                _ => FailureKind::WrongAnswer,
            };
            // A runtime error would recur in most runs, and can be slow to reach.
            is_last |= kind == FailureKind::RuntimeError;
            failures.push(Failure { kind, run_number: number, scenario: scenario.clone() });
        }
        if (is_last || number >= generator.trap_count())
            && let Some(failure) = failures.drain(..).min_by_key(|failure| generator.rank(failure))
        {
            generator.shrink_and_replay(failure.run_number, &failure.scenario, report)?;
            cost_max = Some(cache.cost() + BUDGET_AFTER_FAILURE);
        }

        last_survived = (outcome == Outcome::Survived && cost_max.is_none()).then_some(scenario);
        if is_last || cost_max.is_some_and(|max| cache.cost() > max) {
            break;
        }
    }

    if let Some(scenario) = last_survived {
        report(Report::Coverage(coverage.longest_outage, coverage.most_requests));
        let (_, sequence) = check_and_record(&scenario)?;
        report(Report::Warnings(sequence.warnings));
        if let Some((field, entry_count)) = sequence.growing_field {
            report(Report::Growth(field, entry_count));
        }
    }
    Ok(())
}

/// The extremes among the runs so far. They show the reader the limits of a passing result.
struct Coverage {
    longest_outage: Span,
    most_requests: u32,
}

impl Coverage {
    fn add(&mut self, scenario: &Scenario, marks: &[Mark]) {
        let request_count = marks.iter().filter(|mark| mark.group.is_none()).count();
        self.most_requests = self.most_requests.max(request_count as u32);
        let gaps = scenario.script.windows(2).map(|pair| pair[1].at.since(pair[0].at));
        self.longest_outage = gaps.fold(self.longest_outage, Span::max);
    }
}
