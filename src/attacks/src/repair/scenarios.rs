//! Prepares a repair's scenarios for running.

use check::hunt::checker::all_healed_at;
use labs::{decode_run, encode_run};
use model::scenario::Scheduled;
use registry::Scenario;
use registry::scripts::limits;
use sim::{Action, Initiator, ProcessId, Target, Time};

use crate::schedules;

/// The length of most runs: 30 s with faults, and 20 s to answer the remaining requests.
pub const RUN_LENGTH: Time = Time(50_000_000);
const FAULTS_END: Time = Time(30_000_000);

/// Decodes a run and makes its nodes execute `source`.
pub(super) fn decode_with_source(code: &str, source: &str) -> Result<Scenario, String> {
    let (mut scenario, _) = decode_run(code).map_err(|error| error.to_string())?;
    scenario.protocol.set_script_source(source);
    Ok(scenario)
}

pub(super) fn encode_without_source(scenario: &Scenario) -> String {
    let mut scenario = scenario.clone();
    scenario.protocol.set_script_source("");
    encode_run(&scenario, Time::ZERO)
}

/// Moves the end of the run to the deadline for answering its requests.
pub(super) fn with_time_to_answer(scenario: Scenario) -> Scenario {
    let until = schedules::deadline(&scenario.script).clamp(RUN_LENGTH, limits::RUN_END);
    Scenario { until, ..scenario }
}

/// Appends the actions that undo any lasting faults.
///
/// Shrinking removes such actions when a wrong answer doesn't depend on them. But answers are only required once all
/// faults are over, so without them a script that waits forever would pass.
pub(super) fn with_faults_undone(mut scenario: Scenario) -> Scenario {
    if all_healed_at(&scenario).is_none() {
        let node_count = scenario.nodes.len();
        let nodes = || (0..).map(ProcessId).take(node_count).map(Target::Process);
        let candidates = [Action::HealAll, Action::Shape { from: None, to: None, both_ways: false, change: None }]
            .into_iter()
            .chain(nodes().map(Action::Restart))
            .chain(nodes().map(Action::Resume))
            .chain(nodes().map(|node| Action::Slow { target: node, ms_per_input: 0 }));
        let undoes_a_fault = |candidate: &Scheduled| {
            let candidate = core::slice::from_ref(candidate);
            scenario
                .script
                .iter()
                .any(|Scheduled { action, .. }| action.is_fault() && action.is_healed_by(candidate, node_count as u8))
        };
        let at = FAULTS_END.max(scenario.script.last().map_or(Time::ZERO, |last| last.at));
        let needed: Vec<_> =
            candidates.map(|action| Scheduled { at, by: Initiator::Lesson, action }).filter(undoes_a_fault).collect();
        scenario.script.extend(needed);
    }
    with_time_to_answer(scenario)
}
