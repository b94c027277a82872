//! Single cases of what *Why?* says beside a sentence about the service.

use model::testing::ms;
use reactive_graph::prelude::*;
use sim::Action;

use super::cases::{sentence_at, server};
use super::reader::{act, crash, cut, cut_from_client, playground, slow, why, with_crashes, with_isolations};
use super::{effect, lab_named, lab_numbered};
use crate::lab::short_answer::ShortAnswer;
use crate::lab::state::LabState;

/// Returns the events of an answer, in the lab's words.
fn told(state: &LabState, answer: &ShortAnswer) -> Vec<String> {
    answer.events.iter().map(|event| state.tell(&event.text)).collect()
}

#[test]
fn one_of_several_machines_doesnt_get_all_the_blame() {
    let state = with_crashes("three-clocks", &[(20_000, "D")]);
    assert_eq!(
        sentence_at(&state, 25_000),
        "Requests have stopped: D is down. Meanwhile, DNS and config are down. Even without the crash of D, requests would have been refused."
    );
    assert_eq!(why(&state).last().unwrap(), "Even without the crash of D, requests would have been refused.");
    assert!(state.snapshot.get().overview.stalls.iter().flatten().any(|stall| stall.from == ms(20_000)));
}

#[test]
fn a_repair_isnt_blamed_for_a_refusal_that_it_only_hastened() {
    let state = with_crashes("in-doubt", &[(3_000, "C")]);
    state.seek(ms(9_500));
    assert!(!why(&state).concat().contains("wouldn’t have happened"), "{:?}", why(&state));
}

#[test]
fn why_says_so_if_a_request_would_have_failed_without_the_fault_that_it_met() {
    let state = with_crashes("the-crash", &[(920, "Queue")]);
    state.seek(ms(7_800));
    assert_eq!(
        why(&state),
        [
            "You crash Queue",
            "Ana's request to place order 1 has an unknown outcome",
            "Without the crash of Queue, this would have happened too, sooner or later."
        ]
    );
}

#[test]
fn why_lists_each_fault_that_has_kept_an_outage_going() {
    let state = with_crashes("the-numbers", &[(1_000, "Book"), (1_500, "Book")]);
    state.seek(ms(28_000));
    assert_eq!(
        why(&state),
        ["You crash Book", "The lesson pauses A", "A lock is held until it is released, or its holder's session ends"]
    );
}

#[test]
fn why_explains_the_write_that_is_lost_and_not_the_outage_before_it() {
    let state = lab_named("the-empty-disk");
    state.seek(ms(500));
    state.apply_action(Action::Isolate(server(&state, "C").into()));
    assert!(sentence_at(&state, 7_800).contains("until C was elected. No server has x = 7 any more"));
    assert_eq!(why(&state)[1..3], ["A commits entry 2: 2 of 3 have stored it", "The lesson wipes B's disk"]);
}

#[test]
fn why_leaves_out_faults_without_which_it_would_have_stopped_for_the_same_reason() {
    let state = with_crashes("all-alike", &[(1_000, "A"), (1_100, "B")]);
    state.seek(ms(15_000));
    assert_eq!(
        why(&state),
        [
            "Only a leader takes writes, and in election after election nobody gets a majority of the votes",
            "By now, writes would have stopped even without your changes."
        ]
    );
}

#[test]
fn a_client_that_the_next_leader_wont_serve_is_named_and_explained() {
    let state = with_crashes("two-at-once", &[(900, "D")]);
    let sentence = sentence_at(&state, 1_500);
    assert!(
        sentence.ends_with("If nothing else happens, they will resume, but not for the second client."),
        "{sentence}"
    );
    state.seek(ms(4_000));
    assert!(why(&state).contains(&"You crash D".to_owned()), "{:?}", why(&state));
}

#[test]
fn a_crash_isnt_blamed_for_what_an_earlier_cut_has_stopped() {
    let state = with_isolations("the-split", &[(1_000, "Stock")]);
    let sentence = sentence_at(&state, 2_600);
    assert!(sentence.contains("timed out: Stock is cut off from Shop. Meanwhile, Stock is down."), "{sentence}");
    assert!(why(&state)[0].starts_with("You cut"), "{:?}", why(&state));
}

#[test]
fn a_healed_cut_doesnt_explain_a_client_that_has_no_link_to_the_leader() {
    let state = with_isolations("two-truths", &[(689, "E")]);
    state.seek(ms(885));
    state.apply_action(Action::HealAll);
    let sentence = sentence_at(&state, 6_168);
    assert!(sentence.contains("c2 talks only to A, B and C"), "{sentence}");
    assert!(effect(&state).unwrap().explanation.is_none(), "{:?}", why(&state));
}

#[test]
fn a_cut_isnt_blamed_for_accusations_among_other_nodes() {
    let state = with_isolations("the-accuser", &[(8_943, "n40")]);
    assert!(sentence_at(&state, 12_838).starts_with("n20 and n30 are running, but n25 lists them as dead."));
    assert!(effect(&state).unwrap().explanation.is_none(), "{:?}", why(&state));
}

#[test]
fn an_outage_that_is_over_in_the_baseline_excuses_nothing() {
    let state = with_isolations("the-split", &[(260, "Points")]);
    act(&state, 1_748, Action::Pause(server(&state, "Points").into()));
    state.seek(ms(2_179));
    assert!(why(&state).iter().all(|step| !step.contains("without your changes")), "{:?}", why(&state));
}

#[test]
fn clients_that_are_cut_off_arent_explained_by_machines_that_they_dont_ask() {
    let state = lab_named("three-clocks");
    act(&state, 13_649, cut_from_client(&state, "S", 0));
    act(&state, 19_740, cut_from_client(&state, "S", 1));
    assert!(sentence_at(&state, 25_920).contains("Ana and Ben can't reach"));
    assert!(why(&state).iter().all(|step| !step.contains("config")), "{:?}", why(&state));
}

#[test]
fn the_causes_of_an_old_failure_dont_explain_a_present_stop() {
    let state = lab_named("two-truths");
    act(&state, 624, cut_from_client(&state, "B", 1));
    act(&state, 2_011, cut(&state, ["C", "E"]));
    assert!(sentence_at(&state, 6_000).contains("c2 talks only to A, B and C"));
    assert!(effect(&state).unwrap().explains_remark, "{:?}", why(&state));
}

#[test]
fn a_cut_is_excused_if_the_cluster_would_have_split_anyway() {
    let state = with_isolations("two-halves", &[(24_810, "n9")]);
    state.seek(ms(39_210));
    assert_eq!(why(&state).last().unwrap(), "Even without your cut, some nodes would have a wrong list right now.");
}

#[test]
fn a_cut_between_the_servers_of_two_clients_explains_neither_of_them() {
    let state = with_isolations("the-limit", &[(4_090, "A")]);
    act(&state, 6_890, cut_from_client(&state, "C", 2));
    state.seek(ms(8_710));
    assert!(why(&state).iter().all(|step| !step.starts_with("The lesson cuts")), "{:?}", why(&state));
}

#[test]
fn why_leaves_out_cuts_when_too_few_servers_are_up() {
    let state = playground("raft");
    act(&state, 2_100, cut(&state, ["A", "B"]));
    state.seek(ms(2_500));
    crash(&state, &["C", "D", "E"]);
    state.seek(ms(4_000));
    assert_eq!(why(&state)[..3], ["You crash C", "You crash D", "You crash E"]);
}

#[test]
fn why_leaves_out_a_pause_behind_a_cut() {
    let state = playground("clocks");
    act(&state, 2_100, Action::Pause(server(&state, "A").into()));
    act(&state, 2_500, Action::Isolate(sim::ProcessId(3).into()));
    state.seek(ms(2_600));
    assert_eq!(why(&state), ["You cut c1 off from everything else"]);
}

#[test]
fn why_leaves_out_the_slowness_of_a_machine_that_is_down() {
    let state = lab_numbered("17-2");
    act(&state, 1_500, slow(&state, "n7"));
    state.seek(ms(8_300));
    assert_eq!(why(&state)[0], "The lesson crashes n7");
}

#[test]
fn why_explains_each_of_the_outages_that_the_sentence_adds_up() {
    let state = with_isolations("the-numbers", &[(7_040, "Book")]);
    let (from, to) = (server(&state, "B").into(), server(&state, "Book").into());
    act(&state, 7_529, Action::Heal { from, to, both_ways: true });
    assert!(sentence_at(&state, 12_636).starts_with("Payouts stopped twice"));
    assert_eq!(why(&state)[..2], ["The lesson pauses A", "You cut Book off from everything else"]);
}

#[test]
fn a_cut_isnt_blamed_for_a_machine_that_was_down_already() {
    let state = with_crashes("the-purses", &[(576, "DB")]);
    act(&state, 800, cut(&state, ["A", "DB"]));
    assert_eq!(sentence_at(&state, 1_975), "A request has had no answer for 1.5 s: DB is down.");
    assert_eq!(why(&state), ["You crash DB"]);
}

#[test]
fn a_crash_isnt_blamed_for_which_node_a_stalled_one_suspects() {
    let state = with_crashes("the-accuser", &[(8_660, "n17"), (10_715, "n28"), (13_107, "n31")]);
    state.seek(ms(25_200));
    let answer = state.short_answer(state.event_to_explain(None).unwrap());
    let steps = told(&state, &answer);
    assert!(steps[0].starts_with("n25 stalls") && steps[1].starts_with("n25 suspects"), "{steps:?}");
    assert_eq!(answer.conclusion, None);
}

#[test]
fn why_leaves_out_a_cut_to_a_machine_that_was_down_already() {
    let state = with_crashes("three-transfers", &[(700, "South")]);
    state.seek(ms(7_500));
    let steps = why(&state);
    assert!(steps[0] == "You crash South" && !steps.concat().contains("cuts"), "{steps:?}");
}

#[test]
fn a_timeout_isnt_blamed_on_a_cut_to_a_machine_that_was_down_already() {
    let state = with_crashes("the-crash", &[(920, "Queue")]);
    act(&state, 1_020, Action::Isolate(server(&state, "Queue").into()));
    state.seek(ms(7_800));
    assert_eq!(why(&state)[..2], ["You crash Queue", "Ana's request to place order 1 has an unknown outcome"]);
}

#[test]
fn raft_blames_no_request_or_election_on_a_cut_to_a_server_that_was_down_already() {
    for (at, event) in [(6_000, "gives up"), (8_000, "becomes candidate")] {
        let state = playground("raft");
        crash(&state, &["D", "B", "C"]);
        act(&state, 2_100, Action::Isolate(server(&state, "D").into()));
        state.seek(ms(at));
        let answer = state.short_answer(state.event_to_explain(None).unwrap());
        let steps = told(&state, &answer);
        assert_eq!(steps[..3], ["You crash D", "You crash B", "You crash C"], "{steps:?}");
        assert!(steps[3].contains(event), "{steps:?}");
    }
}

#[test]
fn why_explains_the_trouble_of_the_other_clients_too() {
    let state = lab_named("the-rename");
    act(&state, 1_000, cut_from_client(&state, "Plan", 1));
    act(&state, 1_500, Action::Crash(server(&state, "B").into()));
    state.seek(ms(8_000));
    assert_eq!(why(&state)[..2], ["You cut the link between Plan and the operator", "You crash B"]);
}

#[test]
fn a_pause_doesnt_hide_a_cut_that_will_outlast_it() {
    let state = lab_named("failed");
    act(&state, 116, cut(&state, ["S", "D"]));
    let sentence = sentence_at(&state, 1_500);
    assert!(sentence.starts_with("Requests have stopped: D is paused, and D is cut off from S."), "{sentence}");
    assert_eq!(why(&state)[..2], ["You cut the link between S and D", "The lesson pauses D"]);
}
