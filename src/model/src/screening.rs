//! Plays a scenario without a trace, and reports only what a hunt checks.

use sim::{Event, EventKind, Limit, Span, Time, UntracedRun};

use crate::headline::Narrate;
use crate::invariants::InvariantViolation as _;
use crate::op::OpRecord;
use crate::protocol_view::BackgroundFaults as _;
use crate::scenario::Scenario;
use crate::service::disruption::{DowntimeMeter, disruption_of};
use crate::service::seen::is_failure;
use crate::view::service::Disruption;
use crate::words::{Names, Sentence};

/// The simulated time between two checks for a violation, and of the service.
const STRIDE: Span = Span::from_millis(250);

/// The conditions to look for.
#[derive(Clone, Copy, Debug, Default)]
pub struct ScreeningQuery<'a> {
    /// The name of the only invariant that counts, if not all do.
    pub invariant: Option<&'a str>,
    /// Whether to collect the clients' operations.
    pub wants_history: bool,
    /// Whether to stop once the script is over and every request has its answer. Only for protocols with a workload.
    pub stops_when_answered: bool,
}

/// The result of a run that was played to its end, or until shortly after a violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Screening {
    /// The first violation that counts: the invariant's name, the time, and the facts in words.
    pub violation: Option<(&'static str, Time, Sentence)>,
    /// The limit that stopped the run, if one did.
    pub halted_by: Option<Limit>,
    /// The time up to which it was simulated.
    pub simulated: Time,
    /// The number of events.
    pub events: u32,
    /// The clients' operations, if they were asked for.
    pub history: Vec<OpRecord>,
    /// See [`Describe::describe_unanswered`](crate::words::Describe::describe_unanswered).
    pub unanswered: Option<Sentence>,
    pub disruption: Option<Disruption>,
}

pub(crate) fn screen<P: Narrate>(scenario: Scenario, protocol: P, query: ScreeningQuery<'_>) -> Screening {
    let names = Names::of_scenario(&scenario);
    let background = protocol.background_faults().faults(&scenario);
    let Scenario { seed, network, mut script, until, .. } = scenario;
    script.extend(background);
    let script_end = script.iter().map(|scheduled| scheduled.at).max().unwrap_or(Time::ZERO);
    let mut meter = DowntimeMeter::new(&protocol);
    let mut run = UntracedRun::new(protocol, seed, network, script);
    let (mut reached, mut seen) = (Time::ZERO, 0);
    let violation = loop {
        reached = (reached + STRIDE).min(until);
        run.run_to(reached);
        meter.look(run.protocol(), run.world());
        let found = first_violation(run.protocol(), &run.outcomes()[seen..], query.invariant, &names);
        seen = run.outcomes().len();
        let is_answered =
            query.stops_when_answered && reached > script_end && P::describe_unanswered(&names, run.world()).is_none();
        if found.is_some() || is_answered || reached == until || run.world().halted_by().is_some() {
            break found;
        }
    };
    let world = run.world();
    let failures = run.outcomes().iter().filter_map(|event| match &event.kind {
        EventKind::Completed { outcome, .. } => Some(is_failure(outcome)),
        _ => None,
    });
    Screening {
        disruption: disruption_of(run.protocol(), world, meter.downtime(), failures.max()),
        violation,
        halted_by: world.halted_by(),
        simulated: world.now(),
        events: world.event_count(),
        history: if query.wants_history { history(run.outcomes()) } else { Vec::new() },
        unanswered: P::describe_unanswered(&names, world),
    }
}

/// Of simultaneous violations, that of the invariant which is listed first.
fn first_violation<P: Narrate>(
    protocol: &P,
    events: &[Event<P>],
    only: Option<&str>,
    names: &Names,
) -> Option<(&'static str, Time, Sentence)> {
    let violations = events.iter().filter_map(|event| {
        let EventKind::Violated(violation) = &event.kind else { return None };
        let index = violation.invariant_index();
        let counts = protocol.invariant_applies(index) && only.is_none_or(|name| name == P::INVARIANTS[index].0);
        counts.then_some((event.at, index, violation))
    });
    let (at, index, violation) = violations.min_by_key(|&(at, index, _)| (at, index))?;
    Some((P::INVARIANTS[index].0, at, P::describe_violation(names, violation)))
}

fn history<P: Narrate>(events: &[Event<P>]) -> Vec<OpRecord> {
    let mut records: Vec<OpRecord> = Vec::new();
    for event in events {
        match &event.kind {
            EventKind::Invoked { id, op } => records.push(OpRecord::invoked(*id, op.clone(), event.at, event.id)),
            EventKind::Completed { id, outcome } => {
                if let Some(record) = records.iter_mut().rfind(|record| record.id == *id) {
                    (record.completion, record.completion_event) = (Some((event.at, outcome.clone())), Some(event.id));
                }
            }
            _ => {}
        }
    }
    records
}
