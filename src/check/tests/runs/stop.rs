//! Runs that a limit of the simulator stops: nothing is known of what they do not reach.

use check::{Gauge, Goal, Mark, Predicate, Progress, Stop, stop};
use model::testing::{self, client};
use protocol_load::{LoadConfig, Tier};
use registry::{ProtocolConfig, Run, Scenario};
use sim::{Limit, Network, ProcessId, Span, Time};

/// A client that asks a thousand times a second over a link that takes a minute: after eight seconds more messages are on
/// their way than the simulator carries.
fn flood() -> Run {
    let tier = Tier { name: "service".to_owned(), nodes: vec![ProcessId(0)], ..Tier::default() };
    let mut load = LoadConfig { tiers: vec![tier], ..LoadConfig::default() };
    load.workload.requests_per_second = 1_000;
    load.workload.call_config.timeout = Span::from_secs(60);
    let network = Network::uniform(Span::from_secs(60), Span::from_secs(60));
    let (protocol, clients) = (ProtocolConfig::Load(load), vec![client("c1", 1_000)]);
    let scenario = Scenario { network, ..testing::scenario(protocol, ["A"], clients, Time(20_000_000)) };
    scenario.start().expect("it can be run")
}

#[test]
fn a_claim_about_a_moment_that_the_run_does_not_reach_is_false_and_so_is_its_opposite() {
    let mut run = flood();
    let holds = Predicate::PromisesHold(true);
    for predicate in [holds.clone(), Predicate::Not(Box::new(holds.clone())), Predicate::PromisesHold(false)] {
        let finding = predicate.judge(&mut run, Time(10_000_000));
        let said = finding.found.as_str();
        assert!(!finding.holds && !finding.known, "{predicate}: {said}");
        assert!(
            said.starts_with("the run stopped at 8") && said.ends_with(&Limit::MessagesInFlight.to_string()),
            "{said}"
        );
    }
    assert!(holds.judge(&mut run, Time(3_000_000)).holds, "what came before the stop is known");
    let after = holds.judge(&mut run, Time(20_000_001));
    assert!(!after.holds);
}

#[test]
fn the_very_moment_of_the_stop_is_not_reached() {
    let mut run = flood();
    run.seek(Time(20_000_000));
    let stop = Stop::of(&run).expect("it was stopped");
    assert_eq!(run.cursor_time(), stop.at);
    assert!(stop::reach(&mut run, stop.at).is_err(), "not all that happens in it has");
    assert_eq!(stop::reach(&mut run, Time(stop.at.0 - 1)), Ok(()));
}

#[test]
fn a_moment_after_the_end_is_not_reached_either() {
    let mut run = flood();
    run.seek(Time(1_000_000));
    assert_eq!(Stop::of(&run), None, "it has not met the limit yet");
    let mut scenario = run.scenario();
    scenario.until = Time(2_000_000);
    let mut short = scenario.start().expect("it can be run");
    assert_eq!(stop::reach(&mut short, Time(2_000_000)), Ok(()));
    assert_eq!(stop::reach(&mut short, Time(2_000_001)), Err("the run ends at 2000 ms".to_owned()));
}

/// Goodput over five seconds can't be told before they have gone by.
#[test]
fn a_goal_to_be_kept_is_not_lost_by_what_is_not_known_and_not_passed_with_it() {
    let mut run = flood();
    let goodput = Gauge { since: None, lasting: check::SpanText(Span::from_secs(2)), at_least: Some(0), at_most: None };
    let goals = [Goal::Reach(Predicate::PromisesHold(true)), Goal::Keep(Predicate::Goodput(goodput))];
    let mut progress = Progress::new(&goals);
    let mut look = |at| {
        run.seek(Time(at));
        progress.update(&goals, &run);
        (progress.goals()[1].0, progress.passed())
    };
    assert_eq!(look(1_000_000), (Mark::Kept, false));
    assert_eq!(look(2_500_000), (Mark::Kept, true));
}
