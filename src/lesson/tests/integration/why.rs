//! "Why?" beside a lesson's sentences: every lab's point has a claim on it, and a false claim is found.

use lesson::claims;
use lesson::lab::Said;
use model::scenario::Scheduled;
use model::{Op, dials};
use registry::Scenario;
use sim::{Action, By, ProcessId, Time};

use crate::common::COURSE;

/// Labs whose point is an average over the whole run, or an outage that nothing in the run has caused. No event stands for
/// it, so there is nothing to ask.
const WITHOUT_AN_EVENT: [&str; 11] = [
    "better-machines",
    "four-machines",
    "one-box",
    "one-room",
    "one-slow-call",
    "same-utilisation",
    "the-bill",
    "the-last-few-percent",
    "the-pipeline",
    "three-machines",
    "your-year",
];

/// In a challenge the reader brings the point about, and the run's own sentences tell of it.
#[test]
fn every_lab_says_what_why_names() {
    let labs = COURSE.lessons().flat_map(|lesson| lesson.page.labs()).filter(|block| block.lab.challenge.is_none());
    let unclaimed = labs.filter(|block| block.telling.says.iter().all(|said| said.because.is_empty()));
    let mut unclaimed: Vec<&str> = unclaimed.map(|block| block.lab.id.as_str()).collect();
    unclaimed.sort_unstable();
    assert_eq!(unclaimed, WITHOUT_AN_EVENT);
}

fn found(why: &str, because: &str) -> Vec<String> {
    let lesson = COURSE.lesson("the-replicated-log").expect("the lesson is there");
    let mut block = lesson.page.lab("lost-vote").expect("the lab is there").clone();
    let (why, because) = (why.to_owned(), vec![because.to_owned()]);
    block.telling.says = vec![Said { at: block.lab.scenario.until, text: String::new(), why, because }];
    claims::replay_lab("", &block).failed.into_iter().map(|failure| failure.found).collect()
}

#[test]
fn a_false_claim_is_told_with_the_causes_that_there_are() {
    assert_eq!(found("One vote", "crashes C"), [""; 0]);
    let [causes] = &found("One vote", "crashes B")[..] else { panic!("B never crashes") };
    assert!(causes.ends_with("because: The lesson crashes C; C votes for A in term 1"), "{causes}");
    assert!(found("takes a snapshot", "")[0].starts_with("no event"));
}

fn scenario_of(lab: &str) -> Scenario {
    COURSE.lessons().find_map(|lesson| lesson.page.lab(lab)).expect("the lab is there").lab.scenario.clone()
}

fn add(scenario: &mut Scenario, at: Time, action: Action<Op>) {
    scenario.script.push(Scheduled { at, by: By::Reader, action });
    scenario.script.sort_by_key(|step| step.at);
}

/// The causes that Why? gives for the first headline with these words.
fn causes(scenario: &Scenario, headline: &str) -> String {
    let mut run = scenario.start().expect("it runs");
    let told = (0..=scenario.until.0).step_by(20_000).find_map(|at| {
        run.seek(Time(at));
        run.headline().filter(|told| told.text.contains(headline))
    });
    let steps = run.short_cause_chain(told.expect("the headline appears").event);
    steps.into_iter().skip(1).map(|step| step.event.text + "\n").collect()
}

#[test]
fn a_no_goes_back_to_whoever_took_the_last_seat() {
    let mut scenario = scenario_of("the-last-seat");
    add(&mut scenario, Time(1_500_000), Action::Crash(ProcessId(0).into()));
    let causes = causes(&scenario, "Flight says no to order 1 from Ben");
    assert!(causes.contains("Trip commits: seats is now 0"), "{causes}");
}

#[test]
fn a_shop_that_polls_is_late_because_of_its_poll() {
    let mut scenario = scenario_of("two-prices");
    dials::set(&mut scenario, "coordination.follow", "poll").expect("the lab has that setting");
    let causes = causes(&scenario, "so it shows 12");
    assert!(causes.contains("next poll is due") && causes.contains("rolls the price 12 out"), "{causes}");
}

#[test]
fn a_lost_election_goes_back_to_the_cut_that_took_the_majority() {
    let mut scenario = scenario_of("two-leaders");
    let action = Action::Isolate(ProcessId(0).into());
    add(&mut scenario, Time(1_200_000), action);
    let causes = causes(&scenario, "B got only its own vote");
    assert!(causes.contains("The lesson cuts A, B and c1") && !causes.contains("The reader"), "{causes}");
}

fn headline_after_crash(lab: &str, node: u8, crash: Time, at: Time) -> String {
    let mut scenario = scenario_of(lab);
    add(&mut scenario, crash, Action::Crash(ProcessId(node).into()));
    let mut run = scenario.start().expect("it runs");
    run.seek(at);
    run.headline().expect("something has happened").text
}

#[test]
fn a_crash_that_leaves_others_stuck_is_told_by_its_effect() {
    let card = headline_after_crash("the-card", 2, Time(1_000_000), Time(4_000_000));
    assert_eq!(card, "DB is down, and 2 clients are still waiting for an answer.");
    let book = headline_after_crash("the-numbers", 5, Time(1_500_000), Time(20_000_000));
    assert_eq!(book, "Book is down, so no cashier can pay out.");
}

#[test]
fn a_lost_election_names_every_fault_that_matters() {
    let mut scenario = scenario_of("two-leaders");
    add(&mut scenario, Time(400_000), Action::Crash(ProcessId(4).into()));
    add(&mut scenario, Time(400_000), Action::Pause(ProcessId(3).into()));
    let causes = causes(&scenario, "got only 2 votes");
    assert!(["crashes C", "crashes E", "pauses D"].iter().all(|fault| causes.contains(fault)), "{causes}");
}

#[test]
fn a_double_count_goes_back_to_the_lost_confirmation_and_not_to_another_cut() {
    let mut scenario = scenario_of("the-count");
    add(&mut scenario, Time(300_000), Action::Isolate(ProcessId(1).into()));
    let causes = causes(&scenario, "A counts 9");
    assert!(causes.contains("drops confirmation from A to C") && !causes.contains("cuts B"), "{causes}");
}

#[test]
fn a_shop_that_has_missed_the_price_is_named_once_all_is_quiet() {
    let mut scenario = scenario_of("two-prices");
    dials::set(&mut scenario, "coordination.follow", "script").expect("the lab has that setting");
    let mut run = scenario.start().expect("it runs");
    run.seek(run.end_time());
    assert_eq!(
        run.headline().expect("something has happened").text,
        "S2 shows 10, but the other shops that are up show 12."
    );
}
