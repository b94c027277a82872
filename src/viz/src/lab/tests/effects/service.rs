//! Single cases of whether a system still works, with the words that a reader sees.

use labs::Lab;
use model::Op;
use model::testing::ms;
use model::view::service::{Obstacle, Operation, ServiceFact};
use reactive_graph::prelude::*;
use sim::{Action, ProcessId, Span};

use super::cases::{followers, sentence_at, server};
use super::reader::{act, crash, cut, cut_from_client, playground, slow, why, with_crashes, with_isolations};
use super::{effect, lab_named, lab_numbered, opened};
use crate::figure::status::render_full_status_line;
use crate::lab::comparison_targets::ComparisonTarget;
use crate::lab::counterfactual::Difference;
use crate::lab::fixture::{course_labs, playground_labs};
use crate::lab::service::ServiceReport;
use crate::lab::state::LabState;
use crate::lab::tests::{begun, leader};

fn own_lab(toml: &str) -> Lab {
    course::lab_file::parse("own.toml", toml).unwrap().0
}

fn summaries(state: &LabState) -> [String; 2] {
    state.compare_with(&ComparisonTarget::Baseline);
    state.comparison.runs.get().unwrap().runs.each_ref().map(|run| state.tell(&run.summary))
}

#[test]
fn writes_go_on_until_the_crash_that_ends_the_majority() {
    let state = playground("raft");
    assert_eq!(leader(&state), server(&state, "D"));
    let others = followers(&state);
    let sentences = [0, 1, 2].map(|nth| {
        state.crash_or_restart(others[nth]);
        assert!(effect(&state).is_none(), "the action has a sentence of its own");
        sentence_at(&state, 5_000 + 3_000 * nth as u64)
    });
    assert_eq!(
        sentences,
        [
            "Writes go on under D: four of five servers are a majority.",
            "Writes go on under D: three of five servers are a majority.",
            "Writes have stopped: two of five servers are up, and three are needed. Since the crash of C, no request has succeeded; otherwise 15 would have."
        ]
    );
    assert_eq!(
        why(&state),
        [
            "You crash A",
            "You crash B",
            "You crash C",
            "c1 gives up on the write of x = 37, which may or may not take effect",
            "It takes a majority, three of five servers, to commit a write"
        ]
    );
    let stalls = state.snapshot.get().overview.stalls.clone().unwrap();
    assert_eq!(stalls.iter().map(|stall| (stall.from, stall.to)).collect::<Vec<_>>(), [(ms(8_000), ms(11_000))]);
}

#[test]
fn a_leaders_crash_is_an_interruption_and_then_a_past_outage() {
    let state = playground("raft");
    crash(&state, &["D"]);
    assert_eq!(
        [sentence_at(&state, 2_050), sentence_at(&state, 4_000)],
        [
            "Writes are on hold: D is down, and there is no new leader yet. If nothing else happens, they will resume.",
            "Writes stopped for 366 ms, until B was elected. Since the crash of D, the longest wait has been 645 ms; otherwise it would be 106 ms."
        ]
    );
    assert_eq!(
        why(&state),
        [
            "You crash D",
            "B becomes leader of term 2",
            "Only a leader takes writes, and the others wait for a timeout before they elect another"
        ]
    );
}

#[test]
fn a_crash_that_changes_who_wins_the_first_election_says_so() {
    let state = lab_numbered("18-2");
    state.seek(ms(177));
    crash(&state, &["A"]);
    assert_eq!(
        sentence_at(&state, 700),
        "Writes can go on under D: four of five servers are a majority. Without the crash of A, A would be the leader."
    );
}

#[test]
fn one_client_can_be_cut_off_while_another_is_served() {
    let state =
        begun(own_lab("protocol = 'raft'\nnodes = ['A', 'B', 'C']\nclients = [{ name = 'Ana' }, { name = 'Ben' }]"));
    state.seek(ms(1_000));
    state.apply_action(Action::Cut { from: ProcessId(3).into(), to: leader(&state).into(), both_ways: true });
    assert_eq!(
        sentence_at(&state, 2_000),
        "Writes from Ana have stopped, but not from Ben: Ana can't reach C, the leader."
    );
}

#[test]
fn a_repair_tells_of_the_write_that_it_drops() {
    let state = playground("raft");
    state.apply_action(Action::Partition {
        groups: vec![
            vec![ProcessId(3).into(), ProcessId(5).into()],
            [0, 1, 2, 4].map(|id| ProcessId(id).into()).to_vec(),
        ],
    });
    let cut = sentence_at(&state, 4_300);
    state.apply_action(Action::Isolate(ProcessId(5).into()));
    state.seek(ms(4_400));
    state.apply_action(Action::HealAll);
    assert_eq!(
        [cut, sentence_at(&state, 7_000)],
        [
            "Writes have stopped: c1 can't reach B, the leader. Since your cut, no request has succeeded; otherwise 11 would have.",
            "Writes go on under B: it reaches all the other servers. No server has x = 7 any more; it was never confirmed."
        ]
    );
}

#[test]
fn a_primary_has_no_successor_without_its_monitor() {
    let state = playground("backup");
    crash(&state, &["M"]);
    let without_monitor = sentence_at(&state, 3_000);
    crash(&state, &["A"]);
    assert_eq!(
        [without_monitor, sentence_at(&state, 6_000)],
        [
            "Writes go on under A, but M is down, so there can be no failover.",
            "Writes have stopped: A is down, and nobody can take over, because M is down. Since the crash of A, no request has succeeded; otherwise 15 would have."
        ]
    );
}

#[test]
fn a_quorum_store_stops_for_the_keys_whose_replicas_are_gone() {
    let state = playground("quorum");
    crash(&state, &["A", "B"]);
    // Of the five sets of three neighbours, two contain both.
    assert_eq!(
        [sentence_at(&state, 2_400), sentence_at(&state, 5_000)],
        [
            "Reads and writes have stopped for 40% of all keys, though not for those in use: one of three replicas is up, and two are needed. c1 is still looking for a server that answers. Since the crash of A and B, no request has succeeded; otherwise 2 would have.",
            "Reads and writes have stopped for 40% of all keys, though not for those in use: one of three replicas is up, and two are needed."
        ]
    );
}

#[test]
fn a_lock_outlasts_its_holder_until_the_session_ends() {
    let state = playground("coordination");
    let holder = state
        .snapshot
        .get()
        .view
        .nodes
        .iter()
        .find(|node| node.caption.default_clause().starts_with("token"))
        .unwrap()
        .id;
    state.crash_or_restart(holder);
    assert_eq!(
        [sentence_at(&state, 6_000), sentence_at(&state, 20_000)],
        [
            "Payouts are on hold: B is down, and still holds the lock. If nothing else happens, they will resume. The cashiers have paid out 10; without the crash of B, it would be 50.",
            "Payouts stopped for 9.9 s, and have resumed. The cashiers have paid out 70; without the crash of B, it would be 180."
        ]
    );
}

#[test]
fn a_figure_follows_in_its_owners_sentence() {
    let state = lab_numbered("11-1");
    state.seek(ms(2_000));
    crash(&state, &["DB"]);
    assert_eq!(
        sentence_at(&state, 6_000),
        "Processing has stopped: DB is down. 6 orders have been processed; without the crash of DB, it would be 22."
    );
    assert_eq!(why(&state), ["You crash DB"]);

    let state = playground("programs");
    crash(&state, &["Mail"]);
    assert_eq!(
        sentence_at(&state, 6_000),
        "The last 16 requests succeeded, but Mail is down. The figure “Mails sent” is lower than it would be without the crash of Mail."
    );
}

#[test]
fn an_outage_gets_no_credit_for_the_harm_that_it_prevents() {
    let state = lab_numbered("2-1");
    crash(&state, &["D"]);
    assert_eq!(
        sentence_at(&state, 2_900),
        "Requests have stopped: D is down. Since the crash of D, no request has succeeded; otherwise 1 would have."
    );
}

#[test]
fn a_leaderless_store_speaks_of_no_leader() {
    let state = lab_numbered("13-5");
    state.set_setting("quorum.sloppy", "false").unwrap();
    assert_eq!(
        sentence_at(&state, 200),
        "Reads and writes from Mia have stopped for 40% of all keys, including cart: the servers that Mia reaches can't form a quorum."
    );
}

#[test]
fn why_doesnt_blame_the_reader_for_a_stale_read_that_only_came_later() {
    let state = lab_numbered("14-1");
    state.seek(ms(900));
    crash(&state, &["A"]);
    state.seek(ms(6_000));
    let events = state.with_run(|run| run.notable_events(ms(2_000), ms(6_000)));
    let read = events.iter().find(|event| event.text.default_wording().contains("read of x returns 1")).unwrap();
    assert!(state.blame(read.id).is_none());
}

#[test]
fn compare_has_the_same_measures_on_both_sides() {
    let state = lab_numbered("17-3");
    crash(&state, &["n5"]);
    state.seek(ms(23_000));
    let of_gossip = summaries(&state);

    let state = lab_numbered("16-2");
    state.seek(ms(300));
    crash(&state, &["A"]);
    state.seek(ms(3_900));
    assert_eq!(
        [of_gossip, summaries(&state)],
        [
            [
                "38 running nodes are listed as dead by some others.",
                "39 running nodes are listed as dead by some others."
            ],
            [
                "Requests from the turnstile at A have stopped, but not from the turnstile at B and the turnstile at C: A is down. 11 really came. A counts: 5. The promise “Every visitor is counted once” hasn’t been found broken.",
                "Requests still go through: any running server answers by itself. 11 really came. A counts: 13. The promise “Every visitor is counted once” is broken."
            ]
        ]
    );
}

#[test]
fn compare_doesnt_begin_a_sentence_with_an_authors_label() {
    let state = with_crashes("twice", &[(300, "D")]);
    state.seek(ms(2_000));
    for summary in summaries(&state) {
        assert!(summary.contains(". So far, "), "{summary}");
    }
}

#[test]
fn a_repair_isnt_said_to_stop_the_writes_while_the_other_run_may_be_about_to_stop_too() {
    let state = with_isolations("two-at-once", &[(900, "B")]);
    state.seek(ms(2_100));
    state.reconnect(server(&state, "B"));
    state.seek(ms(2_880));
    let stopped_at = effect(&state).unwrap().report.news.fact.since.unwrap();
    state.seek(stopped_at + Span::from_millis(1));
    let effect = effect(&state).unwrap();
    assert!(effect.report.is_troubled());
    assert!(!matches!(effect.difference, Some(Difference::Undisturbed(_))), "{:?}", effect.difference);
}

#[test]
fn a_scripts_own_outage_is_told_without_any_change() {
    let script = "at = [{ time = '1s', do = { crash = 'A' } }]";
    let state = begun(own_lab(&format!("protocol = 'raft'\nnodes = ['A', 'B']\n{script}")));
    state.seek(ms(2_000));
    let line = render_full_status_line(&state).into_string();
    assert!(line.contains("Writes have stopped: one of two servers is up") && !line.contains("Compare"), "{line}");
}

#[test]
fn a_leader_that_is_deposed_again_and_again_is_degraded() {
    let state = lab_numbered("20-1");
    state.seek(ms(10_000));
    let report = state.with_run(|run| ServiceReport::of(run, ms(0))).unwrap();
    let sentence = state.with_run(|run| report.sentence(&run.service_wording()));
    assert_eq!(state.tell(&sentence), "Writes work only 59% of the time: the leader is deposed again and again.");
}

#[test]
fn a_write_that_reaches_a_log_only_later_isnt_lost_after_a_rewind() {
    let script = "at = [{ time = '1s', do = { pause = 'A' } }, { time = '1100ms', do = { write = { client = 'c1', key = 'x', value = '1' } } }, { time = '5s', do = { resume = 'A' } }]";
    let state = begun(own_lab(&format!("protocol = 'raft'\nnodes = ['A']\nclients = 1\n{script}")));
    state.seek(ms(6_000));
    state.seek(ms(4_900));
    let (history, service) = state.with_run(|run| (run.op_history(), run.service(ms(0))));
    assert!(history[0].completion.is_some() && history[0].first_logged_at == Some(ms(5_000)), "{history:?}");
    assert_eq!(service.losses, []);
}

#[test]
fn a_protocol_that_cant_tell_still_has_its_own_reasons() {
    let state = playground("regions");
    crash(&state, &["C"]);
    assert!(sentence_at(&state, 8_000).starts_with("The last 18 requests were refused or timed out: C is down."));

    let state = lab_numbered("9-1");
    let holder = (1..80).find_map(|step| {
        state.seek(ms(step * 100));
        let items = state.with_run(|run| run.summary().items);
        let remarks: Vec<String> = items.iter().map(|item| item.remark.default_clause()).collect();
        remarks.iter().find_map(|remark| Some(remark.split_once(" locks ")?.0.to_owned()))
    });
    let holder = server(&state, &holder.unwrap());
    state.apply_action(Action::Pause(holder.into()));
    state.seek(state.now() + Span::from_secs(3));
    let facts = state.with_run(|run| run.service(ms(0)).facts);
    let is_locked_out =
        |fact: &ServiceFact| matches!(fact.obstacle, Some(Obstacle::LockHeld { holder: it, .. }) if it == holder);
    assert!(facts.iter().any(is_locked_out), "{facts:#?}");
}

#[test]
fn requests_that_pile_up_count_against_the_service() {
    let state = playground("load");
    state.seek(ms(5_000));
    crash(&state, &["A"]);
    assert_eq!(
        sentence_at(&state, 6_000),
        "In the last 1 s, only 67 of 106 requests were answered in time, and more are piling up: A is down. Since the crash of A, 67 requests have succeeded; otherwise 99 would have."
    );
}

#[test]
fn writes_dont_go_on_for_a_client_that_never_writes() {
    let sentence = sentence_at(&with_crashes("sloppy", &[(50, "A")]), 500);
    assert!(sentence.starts_with("Reads and writes from Mia have stopped"), "{sentence}");
}

#[test]
fn a_store_behind_web_servers_is_named() {
    let sentence = sentence_at(&with_crashes("two-prices", &[(800, "A"), (800, "C"), (1_600, "B")]), 3_500);
    assert!(sentence.starts_with("The store's reads and writes have stopped"), "{sentence}");
}

#[test]
fn a_short_queue_isnt_blamed_for_the_failures_of_an_outage() {
    let state = with_crashes("with-a-budget", &[(4_000, "D"), (8_000, "D")]);
    for at in [8_400, 9_000] {
        let sentence = sentence_at(&state, at);
        assert!(sentence.contains("failed or were late") && !sentence.contains("overloaded"), "{sentence}");
    }
}

#[test]
fn a_request_that_needs_no_agreement_doesnt_wait_for_the_home() {
    let sentence = sentence_at(&with_crashes("one-edit", &[(10, "C")]), 102);
    assert_eq!(sentence, "A request has had no answer yet. Meanwhile, C is down.");
}

#[test]
fn writes_that_had_never_begun_havent_stopped() {
    let sentence = sentence_at(&with_crashes("lost-vote", &[(110, "A")]), 200);
    assert!(sentence.starts_with("Writes have been possible since"), "{sentence}");
}

#[test]
fn a_crash_beside_an_overload_doesnt_explain_it() {
    let state = with_crashes("the-fifth-cache", &[(1_500, "B")]);
    assert!(sentence_at(&state, 14_000).contains("DB is overloaded"));
    assert!(effect(&state).unwrap().explanation.is_none());
}

#[test]
fn a_fault_that_lasts_doesnt_get_the_blame_of_one_that_is_over() {
    let sentence = sentence_at(&with_crashes("the-crash", &[(920, "Queue")]), 7_500);
    assert!(sentence.starts_with("The latest request from Ana timed out."), "{sentence}");
}

#[test]
fn an_old_request_that_still_waits_doesnt_hide_a_recovery() {
    let sentence = sentence_at(&with_crashes("the-pipeline", &[(9_000, "Pipeline"), (20_000, "Pipeline")]), 24_000);
    assert!(sentence.contains("succeeded, but an earlier one has had no answer"), "{sentence}");
}

#[test]
fn a_livelock_says_that_it_repeats_and_isnt_called_a_recovery() {
    let state = lab_named("the-slow-batch");
    state.seek(ms(1_000));
    for action in [Action::Pause as fn(_) -> _, Action::Resume] {
        state.apply_action(action(server(&state, "DB").into()));
    }
    let sentences: Vec<String> = (200..300).map(|tenths| sentence_at(&state, tenths * 100)).collect();
    let is_said = |words| sentences.iter().any(|sentence| sentence.contains(words));
    let livelock = "Processing goes on, but a batch outlasts the poll deadline, so it repeats for ever.";
    assert!(is_said("keeps rebalancing") && is_said(livelock) && !is_said("resumed"), "{sentences:?}");
}

#[test]
fn a_partition_that_waits_behind_a_stuck_one_has_stopped() {
    assert_eq!(
        sentence_at(&with_crashes("the-slow-batch", &[(1_000, "B")]), 30_000),
        "Processing has stopped for 50% of the partitions: B is down, and A has taken over, but never gets past a batch that outlasts the poll deadline. The others only repeat their batches. 11 orders have been processed; without the crash of B, it would be 20."
    );
}

#[test]
fn a_long_stop_of_some_partitions_outweighs_a_short_one_of_all() {
    let state = playground("consumers");
    state.seek(ms(5_000));
    state.apply_action(Action::Pause(server(&state, "A").into()));
    assert_eq!(
        sentence_at(&state, 12_000),
        "For 3.1 s, processing stopped for some partitions, and for 340 ms of that for all. It has resumed. 6 rows are duplicates; without the pause of A, it would be 0."
    );
}

#[test]
fn a_leader_that_no_client_will_reach_is_no_remedy() {
    assert_eq!(
        sentence_at(&with_crashes("on-a-majority", &[(200, "D"), (1_200, "D")]), 2_000),
        "Writes have stopped: A is down, and these requests won't reach the next leader."
    );
}

#[test]
fn nothing_is_said_of_the_writes_of_a_client_that_only_reads() {
    assert_eq!(
        sentence_at(&with_crashes("sloppy", &[(100, "D")]), 5_000),
        "Writes go on: four of five servers are in reach, and two are needed. Earlier, Noor got no answer, but would have been served without the crash of D."
    );
}

#[test]
fn a_run_that_breaks_a_promise_is_no_measure_of_a_loss() {
    assert_eq!(
        sentence_at(&with_crashes("the-sleeper", &[(3_000, "A")]), 15_000),
        "Payouts stopped for 9.7 s, and have resumed. The promise “No payout is lost” would be broken by now without the crash of A."
    );
}

#[test]
fn a_broken_promise_outlasts_a_repair() {
    let state = with_crashes("two-writers", &[(1_200, "Cache"), (3_500, "Cache")]);
    state.seek(ms(6_000));
    let line = render_full_status_line(&state).into_string();
    assert!(line.contains("class=\"broken\"") && line.contains("Why?"), "{line}");
}

#[test]
fn successes_dont_hide_a_machine_that_no_client_waits_for() {
    assert_eq!(
        sentence_at(&with_crashes("the-checker", &[(1_000, "Checker")]), 7_300),
        "The last 4 requests succeeded, but Checker is down. 0 parcels have been sent; without the crash of Checker, it would be 4."
    );
}

#[test]
fn an_overloaded_tier_isnt_blamed_on_one_of_its_machines() {
    let sentence = sentence_at(&with_crashes("sixteen-workers", &[(2_000, "A"), (2_000, "B")]), 9_500);
    assert!(sentence.contains(": 14 nodes are overloaded, and A and B are down."), "{sentence}");
}

#[test]
fn a_change_that_breaks_a_rule_is_no_gain() {
    let accepted_with = |policies: &[(&str, &str)]| {
        let state = lab_named("choose-the-calls");
        state.seek(ms(50));
        for (service, policy) in policies {
            let op = Op::Put { key: format!("policy/{service}"), value: (*policy).to_owned() };
            assert!(state.apply_action(Action::Request { to: ProcessId(5).into(), op }));
        }
        sentence_at(&state, 10_000)
    };
    let fair = accepted_with(&[("Tips", "if_there")]);
    assert!(fair.contains("orders have been accepted"), "{fair}");
    let oversold = accepted_with(&[("Stock", "later"), ("Tips", "if_there")]);
    assert!(!oversold.contains("orders have been accepted"), "{oversold}");
}

#[test]
fn an_operators_commands_arent_the_requests_of_a_fleet() {
    let state = lab_named("place-five");
    let operator = ProcessId(state.lab().scenario.nodes.len() as u8);
    for (machine, room) in [("A", "South"), ("B", "West")] {
        let op = Op::Put { key: format!("policy/{machine}"), value: room.to_owned() };
        assert!(state.apply_action(Action::Request { to: operator.into(), op }));
    }
    assert_eq!(sentence_at(&state, 500), "The service is up: all five machines are running, and three are needed.");
}

#[test]
fn each_consumer_that_stops_a_partition_is_named() {
    let state = with_crashes("a-normal-day", &[(1_880, "A")]);
    state.seek(ms(3_000));
    state.apply_action(Action::Isolate(server(&state, "B").into()));
    assert_eq!(
        sentence_at(&state, 3_500),
        "Processing has stopped: A is down, and B is cut off from DB. 8 orders have been processed; without your cut, it would be 9."
    );
    assert_eq!(why(&state), ["You crash A", "You cut B off from everything else"]);
}

#[test]
fn a_stop_of_all_partitions_isnt_told_as_one_of_some() {
    let state = with_crashes("the-dead-consumer", &[(750, "C")]);
    state.seek(ms(1_200));
    state.apply_action(Action::Isolate(server(&state, "A").into()));
    let during = sentence_at(&state, 2_500);
    state.crash_or_restart(server(&state, "C"));
    assert_eq!(
        [during, sentence_at(&state, 12_000)],
        [
            "Processing has stopped for 67% of the partitions: A is cut off from DB, and C is down. 8 orders have been processed; without your cut, it would be 11.",
            "For 5.9 s, processing stopped for some partitions, and for 518 ms of that for all. It has resumed. 25 orders have been processed; without the restart of C, it would be 14."
        ]
    );
}

#[test]
fn a_backlog_that_fails_at_a_repair_isnt_told_as_a_share_that_still_fails() {
    let state = lab_named("one-box");
    for (at, action) in [(4_000, Action::Pause as fn(_) -> _), (5_500, Action::Resume)] {
        state.seek(ms(at));
        state.apply_action(action(server(&state, "A").into()));
    }
    assert_eq!(
        sentence_at(&state, 7_200),
        "In the last 1.6 s, every request was answered in time, but not all earlier ones were served. Since your repair, 1,948 requests have failed or been late; otherwise 3,344 would have."
    );
}

#[test]
fn a_watcher_that_is_cut_off_is_named_although_the_store_works() {
    let is_it = |lab: &Lab| (&*lab.id, lab.scenario.protocol.name()) == ("the-typo", "coordination");
    let state = opened(course_labs().find(|block| is_it(&block.lab)).unwrap());
    state.seek(ms(1_500));
    state.apply_action(Action::Isolate(server(&state, "S3").into()));
    state.seek(ms(2_500));
    crash(&state, &["C"]);
    assert_eq!(sentence_at(&state, 9_000), "Writes stopped for 196 ms, until D was elected. S3 gets no updates.");
}

#[test]
fn spares_that_were_never_started_dont_count_as_down() {
    let sentence = sentence_at(&with_crashes("the-autoscaler", &[(2_000, "A")]), 55_000);
    assert!(sentence.contains(", and 6 nodes are down. "), "{sentence}");
}

#[test]
fn a_cut_is_named_beside_an_overload() {
    let state = lab_named("twice-the-machines");
    state.seek(ms(3_000));
    let shop = ProcessId(state.lab().scenario.nodes.len() as u8);
    state.apply_action(Action::Cut { from: shop.into(), to: server(&state, "A").into(), both_ways: true });
    assert_eq!(
        sentence_at(&state, 14_000),
        "In the last 2 s, 30% of requests failed or were late: H is overloaded, and A is cut off from Shop. Since your cut, 2,243 requests have failed or been late; otherwise 1,823 would have."
    );
}

#[test]
fn a_client_that_is_cut_off_from_its_server_lacks_no_quorum() {
    let state = lab_numbered("1-5");
    state.seek(ms(1_000));
    let ana = ProcessId(state.lab().scenario.nodes.len() as u8);
    state.apply_action(Action::Cut { from: ana.into(), to: server(&state, "S").into(), both_ways: true });
    let sentence = sentence_at(&state, 9_000);
    assert!(
        sentence.starts_with("Requests from Ana have stopped, but not from Ben and Cleo: S is cut off from Ana."),
        "{sentence}"
    );
}

#[test]
fn a_stop_of_everything_counts_although_it_ended_with_the_repair() {
    let state = lab_named("the-dead-consumer");
    for (at, action) in [(3_200, Action::Pause as fn(_) -> _), (9_000, Action::Resume)] {
        state.seek(ms(at));
        state.apply_action(action(server(&state, "Broker").into()));
    }
    assert_eq!(
        sentence_at(&state, 13_000),
        "For 8.8 s, processing stopped for some partitions, and for 5.6 s of that for all. It has resumed. 40 orders \
         have been processed; without your repair, it would be 24."
    );
    assert_eq!(why(&state), ["You pause Broker", "The lesson crashes B"]);
}

#[test]
fn requests_that_waited_for_a_repair_are_told() {
    let state = lab_named("the-sale");
    for (at, action) in [(300, Action::Pause as fn(_) -> _), (2_000, Action::Resume)] {
        state.seek(ms(at));
        state.apply_action(action(server(&state, "DB").into()));
    }
    assert_eq!(
        sentence_at(&state, 9_500),
        "50 requests that were under way have succeeded, and no new one has come. 50 lamps have been sold; without your \
         repair, it would be 0."
    );
}

#[test]
fn an_outage_that_the_sentence_leaves_out_isnt_explained() {
    let state = lab_named("lost-vote");
    state.seek(ms(110));
    state.apply_action(Action::Pause(server(&state, "C").into()));
    assert!(sentence_at(&state, 1_950).starts_with("Writes can go on, but A and B each act as the leader."));
    assert!(effect(&state).unwrap().explanation.is_none());
    let violation = state.snapshot.get().view.invariants.iter().find_map(|it| it.violation.clone()).unwrap();
    let line = render_full_status_line(&state).into_string();
    assert!(line.contains(&format!("data-event=\"{}\"", violation.event.0)), "{line}");
}

#[test]
fn a_repair_doesnt_pass_for_the_cause_of_an_outage_that_goes_on() {
    let state = lab_named("layers");
    for (at, action) in [(4_000, Action::Pause as fn(_) -> _), (8_000, Action::Resume)] {
        state.seek(ms(at));
        state.apply_action(action(server(&state, "S").into()));
    }
    assert_eq!(sentence_at(&state, 9_000), "In the last 1 s, no request was answered in time.");
    let conclusion = state.short_answer(state.event_to_explain(None).unwrap()).conclusion.unwrap();
    assert_eq!(state.tell(&conclusion), "Without your changes, this would have happened too, sooner or later.");
}

#[test]
fn a_machine_that_no_request_has_missed_isnt_given_as_a_cause() {
    let state = lab_named("three-clocks");
    state.seek(ms(10_000));
    state.apply_action(Action::Isolate(server(&state, "DNS").into()));
    assert_eq!(
        sentence_at(&state, 12_000),
        "The last 4 requests were refused: auth is down. Meanwhile, DNS and config are down. Even without your cut, requests would have been refused."
    );
    assert_eq!(why(&state), ["The lesson crashes auth", "Ben's request to place order 21 is refused"]);
}

#[test]
fn a_crash_that_is_over_doesnt_pass_for_the_cause_of_the_lessons_outage() {
    let state = with_crashes("slow", &[(5_000, "D"), (15_000, "D")]);
    assert!(sentence_at(&state, 20_000).starts_with("17 of the last 20 requests were refused."));
    let steps = why(&state);
    assert!(!steps.contains(&"You crash D".to_owned()), "{steps:?}");
    assert!(steps.last().unwrap().ends_with("But most requests would be failing anyway."), "{steps:?}");
}

#[test]
fn a_client_that_never_talks_to_the_leader_isnt_said_to_be_cut_off() {
    let sentence = sentence_at(&with_crashes("two-truths", &[(950, "C"), (1_000, "D")]), 11_000);
    assert!(sentence.contains("c2 talks only to A, B and C, and not to E, the leader."), "{sentence}");
}

#[test]
fn a_change_isnt_blamed_for_what_a_later_one_would_have_done_alone() {
    let state = with_crashes("in-doubt", &[(1_500, "North"), (2_500, "C")]);
    assert!(sentence_at(&state, 9_000).starts_with("The latest request from the banking app was refused."));
    assert!(state.blame(effect(&state).unwrap().explanation.unwrap().event).is_none());
}

#[test]
fn requests_that_fail_anyway_arent_put_down_to_a_fault_alone() {
    const ANYWAY: &str = "By now, requests would be failing even without the crash of S.";
    let state = with_crashes("layers", &[(3_200, "S")]);
    assert_eq!(
        sentence_at(&state, 7_400),
        format!("In the last 2 s, no request was answered in time: S is down. {ANYWAY}")
    );
    assert_eq!(why(&state), ["You crash S", ANYWAY]);
}

#[test]
fn nothing_has_stopped_for_a_client_that_hasnt_asked_yet_and_never_had_a_link() {
    let state = with_crashes("no-fence", &[(800, "M")]);
    assert_eq!(
        sentence_at(&state, 1_500),
        "Writes go on under A, but M is down, so there can be no failover. Ben has no link to A."
    );
}

#[test]
fn a_client_that_only_writes_isnt_said_to_read() {
    assert_eq!(
        sentence_at(&with_crashes("now-you-see-it", &[(100, "B")]), 300),
        "Reads from Noor have stopped, but not from Omar: B is down. Writes go on."
    );
}

#[test]
fn lasting_harm_is_told_although_the_reader_didnt_cause_it() {
    let lost = sentence_at(&with_crashes("fast-clock", &[(200, "C")]), 3_000);
    assert!(lost.ends_with("needs two. No server has price = 40 any more, although it was confirmed."), "{lost}");
    assert_eq!(
        sentence_at(&with_crashes("oversold", &[(300, "C")]), 4_000),
        "The last 6 requests succeeded, but C is down. 2 lamps have been sold that never existed."
    );
}

#[test]
fn a_request_doesnt_wait_for_a_worker_in_the_background() {
    let state = lab_named("find-the-gap");
    state.seek(ms(2_500));
    state.apply_action(Action::Pause(server(&state, "Relay").into()));
    assert_eq!(sentence_at(&state, 6_000), "A request has had no answer yet. Meanwhile, Relay is paused.");
}

#[test]
fn a_repair_isnt_blamed_for_what_the_readers_fault_had_only_held_up() {
    let state = lab_named("the-card");
    for (at, action) in [(50, Action::Pause as fn(_) -> _), (4_000, Action::Resume)] {
        state.seek(ms(at));
        state.apply_action(action(server(&state, "DB").into()));
    }
    state.seek(ms(7_500));
    let violation = state.snapshot.get().view.invariants.iter().find_map(|it| it.violation.clone()).unwrap();
    let conclusion = state.short_answer(violation.event).conclusion.unwrap();
    assert_eq!(state.tell(&conclusion), "Without your changes, this would have happened too, sooner or later.");
}

#[test]
fn an_outage_begins_when_a_lease_runs_out() {
    let state = lab_named("lease-and-clock");
    state.seek(ms(2_450));
    let service = state.with_run(|run| run.service(ms(0)));
    let reads = service.outages.iter().filter(|it| it.operation == Operation::Reads && it.to.is_none());
    let starts: Vec<_> = reads.map(|outage| outage.from).collect();
    assert!(matches!(starts[..], [from] if ms(2_230) < from && from < ms(2_450)), "{starts:?}");
}

#[test]
fn payouts_dont_go_on_behind_a_session_that_ended_outside_the_log() {
    let state = lab_named("the-numbers");
    state.set_setting("coordination.rules.end_by_clock", "true").unwrap();
    let sentence = sentence_at(&state, 11_300);
    assert!(sentence.starts_with("Payouts have stopped: A is paused, and still holds the lock."), "{sentence}");
}

#[test]
fn why_stands_before_harm_that_it_doesnt_explain() {
    let state = with_crashes("fast-clock", &[(300, "A")]);
    sentence_at(&state, 1_500);
    let line = render_full_status_line(&state).into_string();
    assert!(line.find("Why?").unwrap() < line.find("No server has").unwrap(), "{line}");
}

#[test]
fn no_recovery_is_promised_that_the_run_is_too_short_to_show() {
    let sentence = sentence_at(&with_crashes("before-fsync", &[(400, "C")]), 1_000);
    assert!(sentence.contains("on hold") && !sentence.contains("resume"), "{sentence}");
}

#[test]
fn consumers_without_a_broker_only_finish_their_batches() {
    let sentence = sentence_at(&with_crashes("a-normal-day", &[(3_000, "Broker")]), 3_500);
    assert_eq!(sentence, "Processing goes on only until the batches in hand are done: Broker is down.");
}

#[test]
fn a_repair_isnt_blamed_for_harm_that_a_stopped_system_cant_do() {
    let state = lab_named("the-dead-consumer");
    for (at, action) in [(4_000, Action::Pause as fn(_) -> _), (9_000, Action::Resume)] {
        state.seek(ms(at));
        state.apply_action(action(server(&state, "DB").into()));
    }
    let sentence = sentence_at(&state, 25_000);
    assert!(!sentence.contains("duplicate"), "{sentence}");
}

#[test]
fn one_clients_failure_doesnt_stand_for_those_of_several() {
    let state = lab_named("five-browsers");
    state.seek(ms(5_000));
    state.apply_action(Action::Pause(server(&state, "D").into()));
    let sentence = sentence_at(&state, 16_000);
    assert!(sentence.starts_with("The last 4 requests timed out"), "{sentence}");
}

#[test]
fn a_fault_that_holds_everyone_up_isnt_excused_by_one_long_wait() {
    let state = lab_named("the-sale");
    state.seek(ms(1_000));
    let (from, to) = (server(&state, "Shop").into(), server(&state, "DB").into());
    state.apply_action(Action::Cut { from, to, both_ways: true });
    let sentence = sentence_at(&state, 3_000);
    assert!(sentence.ends_with("4 lamps have been sold; without your cut, it would be 20."), "{sentence}");
}

#[test]
fn a_short_outage_doesnt_take_the_place_of_a_clients_long_one() {
    let state = lab_named("ask-first");
    state.seek(ms(1_500));
    state.apply_action(Action::Isolate(server(&state, "A").into()));
    let sentence = sentence_at(&state, 5_000);
    assert!(sentence.starts_with("Writes stopped for another 198 ms"), "{sentence}");
}

#[test]
fn a_refusal_doesnt_hide_a_machine_that_is_still_down_or_what_it_holds_up() {
    assert_eq!(
        sentence_at(&with_crashes("in-doubt", &[(1_500, "South")]), 9_500),
        "The latest request from the banking app was refused. The café got an answer. Meanwhile, South is down. 1 transfer is in doubt; without the crash of South, it would be 0."
    );
}

#[test]
fn a_machine_that_is_down_is_named_while_no_request_tells_anything() {
    assert_eq!(
        sentence_at(&with_crashes("find-the-gap", &[(3_000, "Relay")]), 28_000),
        "1 request that was under way has succeeded, and no new one has come. Meanwhile, Relay is down. The warehouse has 0 shipments; without the crash of Relay, it would be 1."
    );
}

#[test]
fn coordinators_without_a_majority_are_counted() {
    let state = with_crashes("three-coordinators", &[(150, "C3")]);
    let sentence = sentence_at(&state, 3_800);
    assert!(sentence.contains("for 3.5 s: one of three coordinators is up, and two are needed."), "{sentence}");
    assert_eq!(why(&state)[..2], ["You crash C3", "The lesson crashes C1"]);
}

#[test]
fn a_repair_isnt_blamed_for_a_promise_that_breaks_on_another_machine_without_any_change() {
    let state = with_crashes("the-list", &[(300, "B"), (1_500, "B")]);
    state.seek(ms(3_800));
    let invariants = state.with_run(|run| run.brief_view().invariants);
    let violation = invariants.into_iter().find_map(|it| it.violation).unwrap();
    let conclusion = state.short_answer(violation.event).conclusion.unwrap();
    assert_eq!(state.tell(&conclusion), "Without your changes, this would have happened too, sooner or later.");
}

#[test]
fn writes_that_nobody_has_tried_are_only_possible() {
    assert_eq!(
        sentence_at(&with_crashes("two-of-three", &[(500, "B")]), 600),
        "Writes can go on: each key has at least two of three replicas in reach, and needs two."
    );
}

#[test]
fn a_fault_is_given_only_the_failures_that_came_after_it() {
    let state = lab_named("the-split");
    state.seek(ms(1_000));
    state.apply_action(Action::Pause(server(&state, "Stock").into()));
    // The lesson crashes it at 2550 ms.
    let expected = [
        (2_500, "The last 15 requests from a customer timed out: Stock is paused."),
        (2_600, "The last 16 requests from a customer timed out. Meanwhile, Stock is down."),
        (3_000, "The last 4 requests from a customer timed out: Stock is down."),
    ];
    for (at, start) in expected {
        let sentence = sentence_at(&state, at);
        assert!(sentence.starts_with(start), "{sentence}");
    }
}

#[test]
fn answers_that_were_on_their_way_dont_hide_a_cut_or_the_requests_behind_it() {
    assert_eq!(
        sentence_at(&with_isolations("one-slow-call", &[(3_277, "A")]), 4_533),
        "In the last 1.2 s, 9 requests were answered in time and 13 are waiting, but A is cut off from the client."
    );
}

#[test]
fn a_cut_is_named_although_no_client_waits_for_what_it_stops() {
    let sentence = sentence_at(&with_isolations("find-the-gap", &[(3_000, "Relay")]), 28_000);
    assert!(sentence.contains("Meanwhile, Relay is cut off from DB."), "{sentence}");
}

#[test]
fn one_of_several_cuts_is_told_by_its_time() {
    let sentence = sentence_at(&with_isolations("remove-first", &[(2_705, "A"), (4_411, "C")]), 5_491);
    assert!(sentence.ends_with("even without your cut at 4411 ms."), "{sentence}");
}

#[test]
fn machines_that_may_not_matter_arent_given_as_causes_of_a_stop() {
    let state = with_crashes("three-clocks", &[(6_520, "D")]);
    let sentence = sentence_at(&state, 17_000);
    assert!(
        sentence.starts_with("Requests have stopped: D is down. Meanwhile, DNS and config are down."),
        "{sentence}"
    );
    assert_eq!(why(&state), ["You crash D", "Ben gives up on the page request: no answer came"]);
}

#[test]
fn one_clients_certain_stop_doesnt_hide_the_failures_of_another() {
    let state = with_isolations("the-rename", &[(753, "A"), (3_011, "DB"), (4_270, "Plan")]);
    assert_eq!(
        sentence_at(&state, 5_652),
        "Requests from the operator have stopped: Plan is cut off from the operator. The last 14 requests from a customer timed out: DB is cut off from B. Meanwhile, A is cut off from DB, and A is cut off from a customer."
    );
}

#[test]
fn tiers_arent_described_as_servers_of_which_one_is_enough() {
    let state = with_crashes("a-cold-cache", &[(3_576, "D")]);
    assert!(sentence_at(&state, 5_076).starts_with("Requests have stopped: neither of the two servers is up."));
    assert!(why(&state).iter().all(|step| !step.contains("one of two")), "{:?}", why(&state));
}

#[test]
fn a_client_that_waits_for_a_deposed_leader_isnt_called_spared() {
    let state = with_crashes("two-leaders", &[(930, "A")]);
    for (at, action) in [(1_866, Action::Pause as fn(_) -> _), (2_494, Action::Resume)] {
        state.seek(ms(at));
        state.apply_action(action(server(&state, "E").into()));
    }
    let expected =
        "Writes from c1 have stopped: c1 can't reach C, the leader. c2 is still looking for a server that answers.";
    assert_eq!([3_244, 4_010].map(|at| sentence_at(&state, at)), [expected; 2]);
}

#[test]
fn a_pause_that_the_lesson_repeats_is_told_by_its_time() {
    let state = lab_named("a-short-stall");
    state.seek(ms(2_707));
    state.apply_action(Action::Pause(server(&state, "D").into()));
    let sentences = [4_000, 5_500, 7_000].map(|at| sentence_at(&state, at));
    assert!(sentences.iter().any(|it| it.contains("the pause of D at 2707 ms")), "{sentences:?}");
}

#[test]
fn requests_that_an_outage_has_left_hanging_dont_pass_for_a_new_one() {
    let state = with_isolations("one-slow-call", &[(3_040, "J")]);
    state.seek(ms(3_634));
    state.apply_action(Action::HealAll);
    for (at, words) in [
        (7_500, "every answer came in time, but requests from before the repair may still time out."),
        (9_941, "27% of requests failed or were late; those were sent before the repair."),
        (12_000, "every request was answered in time"),
    ] {
        let sentence = sentence_at(&state, at);
        assert!(sentence.contains(words), "{sentence}");
    }
}

#[test]
fn each_cashier_that_is_kept_from_its_work_is_named() {
    let state = with_isolations("the-numbers", &[(1_479, "B")]);
    let sentence = sentence_at(&state, 3_800);
    assert!(sentence.starts_with("Payouts have stopped: A is paused, and Book is cut off from B."), "{sentence}");
    assert!(why(&state)[0].contains("pauses A"), "{:?}", why(&state));
}

#[test]
fn partitions_that_only_repeat_a_batch_dont_pass_for_healthy() {
    let state = with_isolations("the-slow-batch", &[(1_642, "A")]);
    state.seek(ms(5_010));
    state.apply_action(Action::HealAll);
    let sentence = sentence_at(&state, 14_919);
    assert!(sentence.contains("The others only repeat their batches."), "{sentence}");
}

#[test]
fn a_partition_that_had_stopped_before_the_broker_names_its_consumer() {
    let sentence = sentence_at(&with_crashes("the-slow-batch", &[(1_880, "B"), (5_142, "Broker")]), 6_480);
    assert!(sentence.contains("50% of the partitions") && sentence.contains("B and Broker"), "{sentence}");
}

#[test]
fn a_client_whose_last_request_failed_isnt_called_spared() {
    let state = lab_named("on-a-majority");
    act(&state, 332, cut(&state, ["C", "D"]));
    act(&state, 502, Action::Pause(server(&state, "A").into()));
    let sentence = sentence_at(&state, 956);
    assert!(sentence.starts_with("Writes from Ana have stopped:"), "{sentence}");
}

#[test]
fn a_primary_that_gives_up_on_its_backups_says_how_long_it_waits() {
    let state = lab_named("first-to-answer");
    state.set_setting("backup.degrade_after", "50ms").unwrap();
    let rule = state.with_run(|run| run.replication(&run.view())).unwrap().commit_rule;
    assert_eq!(state.tell(&rule), "Waits up to 50 ms for one backup");
}

#[test]
fn each_consumer_that_could_take_over_is_named() {
    let state = with_crashes("the-slow-batch", &[(1_201, "A")]);
    act(&state, 4_818, cut(&state, ["B", "DB"]));
    let sentence = sentence_at(&state, 14_000);
    assert!(sentence.starts_with("Processing has stopped: A is down, and B is cut off from DB."), "{sentence}");
    assert_eq!(why(&state).len(), 2, "{:?}", why(&state));
}

#[test]
fn reads_from_a_servers_own_copy_dont_pass_for_the_part_that_works() {
    let sentence = sentence_at(&with_crashes("two-truths", &[(340, "B")]), 3_750);
    assert!(sentence.contains("Reads go on, but may be stale."), "{sentence}");
}

#[test]
fn locks_in_doubt_arent_the_cause_of_a_refusal() {
    let sentence = sentence_at(&with_crashes("three-transfers", &[(2_357, "North"), (4_357, "North")]), 4_700);
    assert!(sentence.contains("was refused. Meanwhile, "), "{sentence}");
}

#[test]
fn a_client_whose_own_server_leads_in_vain_is_told_why() {
    let state = with_crashes("two-at-once", &[(1_136, "D")]);
    let sentence = sentence_at(&state, 2_600);
    assert!(sentence.contains("A leads, but has only two"), "{sentence}");
    assert!(why(&state).contains(&"You crash D".to_owned()), "{:?}", why(&state));
}

#[test]
fn a_cut_doesnt_hide_an_overload() {
    let state = lab_named("the-fifth-cache");
    act(&state, 2_409, cut(&state, ["A", "DB"]));
    let sentence = sentence_at(&state, 4_009);
    assert!(sentence.contains("DB is overloaded"), "{sentence}");
}

#[test]
fn several_accusers_arent_said_to_list_all_of_the_accused() {
    let state = lab_named("the-accuser");
    act(&state, 16_340, Action::Pause(server(&state, "n15").into()));
    act(&state, 28_740, Action::Resume(server(&state, "n15").into()));
    let sentence = sentence_at(&state, 58_900);
    assert!(sentence.contains("are running, but each is listed as dead by some others."), "{sentence}");
}

#[test]
fn a_request_that_a_crash_has_lost_isnt_called_under_way() {
    let sentence = sentence_at(&with_crashes("the-purses", &[(2_290, "A"), (3_890, "A")]), 7_600);
    assert!(sentence.starts_with("A request has had no answer yet."), "{sentence}");
}

#[test]
fn a_client_without_a_link_to_either_primary_isnt_told_of_a_quorum() {
    let state = lab_named("no-fence");
    act(&state, 2_100, cut(&state, ["A", "B"]));
    act(
        &state,
        3_300,
        Action::Heal { from: server(&state, "A").into(), to: server(&state, "B").into(), both_ways: true },
    );
    let sentence = sentence_at(&state, 5_700);
    assert!(sentence.contains("Ben can't reach") && !sentence.contains("quorum"), "{sentence}");
}

#[test]
fn a_repair_that_stops_the_writes_is_said_to() {
    let state = with_isolations("two-at-once", &[(900, "B")]);
    state.seek(ms(2_100));
    state.reconnect(server(&state, "B"));
    let sentence = sentence_at(&state, 2_880);
    assert!(sentence.ends_with("Without your repair, writes would be possible."), "{sentence}");
}

fn with_slowdown(number: &str, at: u64, name: &str) -> LabState {
    let state = lab_numbered(number);
    act(&state, at, slow(&state, name));
    state
}

#[test]
fn a_slow_machine_is_blamed_for_a_timeout_but_not_for_a_refusal() {
    let timeout = sentence_at(&with_slowdown("8-2", 2_400, "Shop"), 5_000);
    assert!(timeout.contains("timed out: Shop is slow. Meanwhile, Mail is down."), "{timeout}");
    let refusal = sentence_at(&with_slowdown("10-4", 1_700, "Flight"), 3_350);
    assert!(refusal.contains("was refused. Meanwhile, Flight is slow."), "{refusal}");
}

#[test]
fn a_slow_machine_isnt_blamed_for_a_request_that_a_crash_has_lost() {
    let sentence = sentence_at(&with_slowdown("10-1", 2_184, "Queue"), 3_984);
    assert!(sentence.contains("Meanwhile, Queue is slow."), "{sentence}");
}

#[test]
fn clients_that_have_each_lost_their_server_are_told_which() {
    let state = lab_numbered("3-2");
    act(&state, 430, Action::Crash(server(&state, "C").into()));
    act(&state, 580, Action::Pause(server(&state, "A").into()));
    let sentence = sentence_at(&state, 750);
    assert!(sentence.contains("but not from Script: A is paused, and C is down."), "{sentence}");
}

#[test]
fn one_clients_stop_doesnt_hide_a_cut_that_holds_up_other_work() {
    let state = lab_named("the-rollback");
    act(&state, 2_323, cut(&state, ["Packer", "Queue"]));
    act(&state, 3_394, Action::Crash(server(&state, "Plan").into()));
    let sentence = sentence_at(&state, 11_760);
    assert!(sentence.contains("Plan is down. Meanwhile, Queue is cut off from Packer."), "{sentence}");
}

#[test]
fn a_machine_that_only_works_through_a_queue_isnt_blamed_for_a_request() {
    let state = lab_named("the-note");
    act(&state, 1_471, Action::Pause(server(&state, "DB").into()));
    let sentence = sentence_at(&state, 4_151);
    assert!(sentence.contains("were refused: DB is paused. Meanwhile, Mail is down."), "{sentence}");
}

#[test]
fn another_clients_trouble_is_told_as_what_it_is() {
    let state = lab_named("the-last-seat");
    act(&state, 1_919, cut_from_client(&state, "Flight", 1));
    act(&state, 2_388, Action::Crash(server(&state, "Flight").into()));
    act(&state, 3_335, Action::HealAll);
    assert_eq!(
        sentence_at(&state, 6_720),
        "Requests from Ben have stopped: Flight is down. The latest request from Ana was refused."
    );
}

#[test]
fn clients_that_fail_for_different_reasons_are_told_each() {
    let state = lab_named("overwrite-it");
    act(&state, 1_155, Action::Pause(server(&state, "C").into()));
    assert_eq!(
        sentence_at(&state, 2_101),
        "Writes have stopped: the servers that Ana reaches can't form a quorum, and E is down."
    );
}

#[test]
fn the_failures_of_other_clients_dont_excuse_one_clients_stop() {
    let state = with_crashes("the-rename", &[(1_000, "Plan")]);
    let sentence = sentence_at(&state, 6_000);
    assert!(sentence.starts_with("Requests from the operator have stopped"), "{sentence}");
    assert!(!sentence.contains("even without") && !why(&state).concat().contains("even without"), "{sentence}");
}

#[test]
fn reads_that_go_on_dont_hide_a_client_that_is_still_looking() {
    let state = with_crashes("two-truths", &[(950, "A")]);
    let sentence = sentence_at(&state, 3_000);
    assert!(sentence.contains("may be stale. c2 is still looking for a server that answers."), "{sentence}");
}

#[test]
fn the_time_that_it_takes_to_notice_a_crash_isnt_called_trouble() {
    let state = with_isolations("a-hundred-nodes", &[(1_000, "n7")]);
    let sentence = sentence_at(&state, 8_000);
    assert!(sentence.ends_with("Even without your cut, some nodes would have a wrong list right now."), "{sentence}");
}

#[test]
fn no_request_is_said_to_be_left_over_once_the_backlog_has_drained() {
    let state = lab_named("same-utilisation");
    act(&state, 2_000, Action::Pause(server(&state, "A").into()));
    act(&state, 2_500, Action::Resume(server(&state, "A").into()));
    let sentence = sentence_at(&state, 9_900);
    assert!(sentence.starts_with("In the last 2 s, every request was answered in time."), "{sentence}");
}

#[test]
fn a_cut_that_holds_up_all_the_work_doesnt_pass_for_harmless() {
    let state = lab_named("the-courier");
    act(&state, 2_600, cut(&state, ["Relay", "Queue"]));
    let sentence = sentence_at(&state, 9_800);
    assert!(sentence.ends_with("The warehouse has 0 shipments; without your cut, it would be 2."), "{sentence}");
}

#[test]
fn the_word_for_a_row_doesnt_rename_a_machine() {
    let sentence = sentence_at(&with_crashes("the-note", &[(1_000, "Mail")]), 1_900);
    assert!(sentence.contains("Mail is down"), "{sentence}");
}
