//! The lessons on gossip and on replacing a server: the figures that their experiments end with, and which answers to
//! their challenges pass.

use super::*;

const GOSSIP: &str = "who-is-alive";

#[test]
fn gossip_ends_with_the_figures_that_the_sentences_give() {
    const WRONGED: &str = "Healthy nodes declared dead";
    for (lab, settings, ms, name, range) in [
        ("the-accuser", "gossip.lifeguard = true", 60_000, WRONGED, 0..=0),
        ("the-accuser", "gossip.lifeguard = true, gossip.stall = 45s", 55_000, WRONGED, 1..=9),
        ("a-hundred-nodes", "gossip.nodes = 10", 15_000, "Unaware of the crash", 0..=0),
        ("a-hundred-nodes", "gossip.nodes = 10", 15_000, "Seconds to find out", 5..=8),
        ("a-hundred-nodes", "gossip.nodes = 10", 5_500, "Packets a second per node", 2..=2),
        ("a-hundred-nodes", "gossip.nodes = 30", 5_500, "Packets a second per node", 2..=2),
        ("two-halves", "gossip.reconnect = true", 56_000, "Clusters", 1..=1),
    ] {
        let value = figure(&run(&turned(GOSSIP, lab, settings), [], ms), name);
        assert!(range.contains(&value), "{lab} with {settings}: {name} is {value}");
    }
    assert_eq!(figure(&run(&scenario(GOSSIP, "two-halves"), [(15_000, Action::HealAll)], 30_000), "Clusters"), 1);
}

#[test]
fn only_lifeguard_with_confirmations_is_both_fast_and_right() {
    let choices: [(&str, &[&str]); 3] = [
        ("gossip.lifeguard", &["false", "true"]),
        ("gossip.suspicion_mult", &["2", "4", "8"]),
        ("gossip.probe_interval", &["500ms", "1s"]),
    ];
    assert_eq!(passing_settings(GOSSIP, "fast-and-fair", &choices), ["true 4 500ms"]);
}

#[test]
fn every_order_that_replaces_two_servers_starts_with_the_dead_one_and_hands_over_in_time() {
    let page = &crate::common::COURSE.lesson("replacing-a-server").expect("the lesson is there").page;
    let solution =
        &page.lab("replace-two").and_then(|block| block.lab.challenge.as_ref()).expect("a challenge").solution;
    let names = ["remove C", "add D", "add E", "hand over", "remove A"];
    let command = |step: &&str| solution[names.iter().position(|name| name == step).expect("a step")].action.clone();
    let passes = |steps: &Vec<&str>| {
        let acts = steps.iter().map(command);
        passes("replacing-a-server", "replace-two", &(2_000..).step_by(2_000).zip(acts).collect::<Vec<_>>())
    };
    let passing: Vec<_> = orders_of(&names).into_iter().filter(passes).collect();
    assert!(!passing.is_empty());
    for steps in passing {
        let place = |wanted| steps.iter().position(|step| *step == wanted);
        assert!(
            place("remove C") < place("add D").min(place("add E")) && place("hand over") < place("remove A"),
            "{steps:?}"
        );
    }
}

#[test]
fn a_new_voter_stalls_writes_until_it_has_its_snapshot_and_a_learner_does_not() {
    let stalled_ms = |lab, more: Vec<_>| {
        let spans = run(&scenario("replacing-a-server", lab), more, 6_000).overview().availability;
        let stalls = spans.iter().filter(|it| it.from.0 > 1_000_000 && it.sides[0].server_able_to_commit.is_none());
        stalls.map(|span| span.to.since(span.from).0 / 1_000).sum::<u64>()
    };
    let with_the_right_address = stalled_ms("the-typo", vec![(2_400, Action::Restart(ProcessId(3).into()))]);
    assert!((600..1_200).contains(&with_the_right_address), "{with_the_right_address} ms");
    assert_eq!(stalled_ms("remove-first", vec![]), 0);
}
