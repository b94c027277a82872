//! Checks the lessons' statements about many runs of a lab: the results of their experiments, and that a challenge has
//! only the intended solutions. Times are in milliseconds.

mod membership;
mod messaging;
mod programs;
mod scaling;

use course::claims;
use labs::Lab;
use model::scenario::Scheduled;
use model::testing::{ms, run_until};
use model::{Op, dials};
use registry::{Run, Scenario};
use sim::{Action, Initiator, ProcessId};

use crate::common::COURSE;

type TimedAction = (u64, Action<Op>);

fn find_lab(lesson_id: &str, lab_id: &str) -> &'static Lab {
    let lesson = COURSE.lesson(lesson_id).expect("the lesson exists");
    &lesson.page.lab(lab_id).expect("the lab exists").lab
}

fn lab_scenario(lesson_id: &str, lab_id: &str) -> Scenario {
    find_lab(lesson_id, lab_id).scenario.clone()
}

/// Returns a lab's scenario with settings such as `fleet.machines = 3, fleet.needs = all`.
fn lab_with_settings(lesson_id: &str, lab_id: &str, settings: &str) -> Scenario {
    let mut scenario = lab_scenario(lesson_id, lab_id);
    for (key, value) in settings.split(", ").filter_map(|setting| setting.split_once(" = ")) {
        dials::set(&mut scenario, key, value).expect("the lab has the setting");
    }
    scenario
}

fn run_with(scenario: &Scenario, extra_actions: impl IntoIterator<Item = TimedAction>, until_ms: u64) -> Run {
    let mut scenario = scenario.clone();
    scenario.script.extend(extra_actions.into_iter().map(schedule_as_reader));
    scenario.script.sort_by_key(|scheduled| scheduled.at);
    run_until(&scenario, ms(until_ms))
}

fn schedule_as_reader((at_ms, action): TimedAction) -> Scheduled {
    Scheduled { at: ms(at_ms), by: Initiator::Reader, action }
}

fn client_request(scenario: &Scenario, client_index: usize, op: Op) -> Action<Op> {
    let id = u8::try_from(scenario.nodes.len() + client_index).expect("process ids fit in a byte");
    Action::Request { to: ProcessId(id).into(), op }
}

fn passes_challenge(lesson_id: &str, lab_id: &str, actions: &[TimedAction]) -> bool {
    let mut lab = find_lab(lesson_id, lab_id).clone();
    let challenge = lab.challenge.as_mut().expect("the lab has a challenge");
    challenge.solution = actions.iter().cloned().map(schedule_as_reader).collect();
    claims::replay_standalone_lab(lesson_id, 0, &lab, &[]).holds()
}

/// Tries every combination of `choices`, which are keys with their possible values. Returns the combinations that pass
/// the lab's challenge, each as its values joined by spaces.
fn passing_settings(lesson_id: &str, lab_id: &str, choices: &[(&str, &[&str])]) -> Vec<String> {
    let mut combinations: Vec<Vec<&str>> = vec![Vec::new()];
    for (_, values) in choices {
        let mut extended = Vec::new();
        for combination in &combinations {
            extended.extend(values.iter().map(|value| [combination.as_slice(), &[value]].concat()));
        }
        combinations = extended;
    }
    combinations.retain(|values| {
        let mut lab = find_lab(lesson_id, lab_id).clone();
        let settings = choices.iter().zip(values).map(|(&(key, _), &value)| (key.to_owned(), value.to_owned()));
        lab.challenge.as_mut().expect("the lab has a challenge").settings = settings.collect();
        claims::replay_standalone_lab(lesson_id, 0, &lab, &[]).holds()
    });
    combinations.iter().map(|values| values.join(" ")).collect()
}

fn permutations(steps: &[&'static str]) -> Vec<Vec<&'static str>> {
    if steps.is_empty() {
        return vec![Vec::new()];
    }
    let starting_with = |first: &'static str| {
        let others: Vec<_> = steps.iter().copied().filter(|step| *step != first).collect();
        permutations(&others).into_iter().map(move |rest| [vec![first], rest].concat())
    };
    steps.iter().copied().flat_map(starting_with).collect()
}
