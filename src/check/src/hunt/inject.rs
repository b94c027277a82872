//! Merges a random schedule into a scenario's script.

use registry::Scenario;
use sim::Time;

use super::mix::FaultKind;
use super::options::HuntOptions;
use super::promise::LabPromise;
use super::schedule::{ScheduleParams, generate_schedule};
use super::story;

/// Returns the run that a hunt tries for `seed`: the scenario's script, merged with a random schedule.
pub fn with_random_faults(scenario: &Scenario, seed: u64, options: &HuntOptions) -> Scenario {
    let mut seeded = Scenario { seed, until: options.until, ..scenario.clone() };
    seeded.script.retain(|scheduled| scheduled.at <= seeded.until);
    if let Some(lab) = &options.checker.lab {
        return with_promised_faults(lab, seeded, options);
    }
    let params = ScheduleParams::new(&seeded, options.faults_max, &options.mix)
        .with_recovery_time(options.checker.recovery_time, seeded.until);
    seeded.script.extend(generate_schedule(seed, &params));
    seeded.script.sort_by_key(|scheduled| scheduled.at);
    seeded
}

/// Adds random requests, and only those faults that the lab promises to survive.
fn with_promised_faults(lab: &LabPromise, mut scenario: Scenario, options: &HuntOptions) -> Scenario {
    let promise = &lab.promise;
    let mut params = ScheduleParams::new(&scenario, options.faults_max, &options.mix);
    let delay = promise.from.since(Time::ZERO);
    params.quiet_from = promise.to.map_or(params.quiet_from, |to| to.min(scenario.until) - delay);
    // Extra requests would distort the numbers that a predicate measures.
    params.mix.weights.retain(|(kind, _)| *kind != FaultKind::Request || promise.that.is_none());
    for (position, mut scheduled) in (0..).zip(generate_schedule(scenario.seed, &params)) {
        if let Some(requests) = lab.story_requests.as_ref().filter(|_| story::is_client_request(&scheduled.action)) {
            let Some(request) = story::pick_request(requests, scenario.seed, position) else { continue };
            scheduled.action = request;
            if options.checker.consistency.or(promise.consistency).is_some() {
                story::make_distinct(&mut scheduled.action, &scenario.script);
            }
        }
        scheduled.at = Time(scheduled.at.0 + delay.0);
        if scheduled.at <= scenario.until && promise.allows(&scheduled.action, &scenario.nodes) {
            scenario.script.push(scheduled);
        }
    }
    scenario.script.sort_by_key(|scheduled| scheduled.at);
    promise.with_time_to_recover(scenario)
}
