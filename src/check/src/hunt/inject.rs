//! Merges a random schedule into a scenario's script.

use registry::Scenario;
use sim::Time;

use super::mix::Kind;
use super::options::Options;
use super::promise::LabPromise;
use super::schedule::{Shape, generate_schedule};
use super::story;

/// Returns the run that a hunt tries for `seed`: the scenario's script, merged with a random schedule.
pub fn stage(scenario: &Scenario, seed: u64, options: &Options) -> Scenario {
    let mut seeded = Scenario { seed, until: options.until, ..scenario.clone() };
    seeded.script.retain(|scheduled| scheduled.at <= seeded.until);
    if let Some(lab) = &options.judge.lab {
        return with_promised_faults(lab, seeded, options);
    }
    let params = Shape::of(&seeded, options.faults, &options.mix).leaving(options.judge.live, seeded.until);
    seeded.script.extend(generate_schedule(seed, &params));
    seeded.script.sort_by_key(|scheduled| scheduled.at);
    seeded
}

/// Adds random requests, and only those faults that the lab promises to survive.
fn with_promised_faults(lab: &LabPromise, mut scenario: Scenario, options: &Options) -> Scenario {
    let promise = &lab.promise;
    let mut params = Shape::of(&scenario, options.faults, &options.mix);
    let delay = promise.from.since(Time::ZERO);
    params.quiet_from = promise.to.map_or(params.quiet_from, |to| to.min(scenario.until) - delay);
    // Extra requests would distort the numbers that a predicate measures.
    params.mix.weights.retain(|(kind, _)| *kind != Kind::Request || promise.that.is_none());
    for (position, mut scheduled) in (0..).zip(generate_schedule(scenario.seed, &params)) {
        if let Some(requests) = lab.story_requests.as_ref().filter(|_| story::is_client_request(&scheduled.action)) {
            let Some(request) = story::pick_request(requests, scenario.seed, position) else { continue };
            scheduled.action = request;
            if options.judge.consistency.or(promise.consistency).is_some() {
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
