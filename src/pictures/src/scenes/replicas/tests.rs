//! The rows, of real runs.

use labs::Size;
use model::Op;
use model::scenario::ClientConfig;
use model::testing::{A, B, E, ms};
use model::view::{NodeKind, Role};
use protocol_quorum::QuorumConfig;
use protocol_raft::{BrokenRaftRules, RaftConfig};
use protocol_regions::{PartitionPolicy, RegionsConfig};
use registry::ProtocolConfig;
use sim::{Action, ClockChange, ProcessId, Span};

use super::{VoteStatus, vote_status};
use crate::canvas::audit::audit;
use crate::fixture::{
    TestLab, course_lab, course_labs, deposed_leader_lab, solved_challenge_lab, two_leaders_lab, unscripted_lab,
};
use crate::key::{render_legend, render_whole_legend};
use crate::snapshot::Selection;
use crate::stage::{Picture, draw_rows_without_network, wide_viewport};
use crate::viewport::{LayoutKind, Viewport};

fn drawn(state: &TestLab) -> String {
    Picture::of(&state.facts(), wide_viewport(&state.facts()), None).draw_svg("").into_string()
}

fn words(markup: &str) -> String {
    markup.split('<').filter_map(|piece| Some(piece.split_once('>')?.1)).collect()
}

#[test]
fn a_side_whose_servers_are_all_down_is_not_said_to_accept_writes() {
    let state = course_lab("oversold");
    state.seek(ms(10));
    assert!(state.apply_action(Action::Isolate(A.into())));
    let count = || drawn(&state).matches("writes on its own").count();
    let before = count();
    assert!(state.apply_action(Action::Crash(A.into())));
    assert_eq!(count() + 1, before);
}

#[test]
fn a_small_picture_names_the_policy_of_each_key() {
    let state = course_lab("thirty-seconds");
    for at in [2_050, 12_000] {
        state.seek(ms(at));
        for height in (220..300).step_by(10) {
            let frame = Viewport::NARROW.with_layout(LayoutKind::Rows, 354, height);
            let (picture, faults) = audit(|| Picture::of(&state.facts(), frame, None).draw_svg(""));
            assert!(faults.is_empty(), "at {at} ms, {height} px: {faults:?}");
            assert_eq!(words(&picture.into_string()).matches("via home").count(), 3, "at {at} ms, {height} px");
        }
    }
}

#[test]
fn a_small_picture_says_which_side_cannot_commit_with_up_to_seven_servers() {
    for (count, prefix) in [(5, "n"), (6, "n"), (7, "n"), (7, "payments-db-")] {
        let mut lab = two_leaders_lab(Size::Small);
        lab.scenario.nodes = (1..=count).map(|nth| format!("{prefix}{nth}")).collect();
        lab.scenario.script.clear();
        let run = lab.start();
        let state = TestLab::new(lab, run);
        state.seek(ms(1_000));
        let side = |is_minority| {
            (0..count + 2)
                .filter(|id| (*id < 2 || *id == count) == is_minority)
                .map(|id| ProcessId(id).into())
                .collect()
        };
        assert!(state.apply_action(Action::Partition { groups: vec![side(true), side(false)] }));
        state.seek(ms(3_000));
        let check = |(picture, faults): (maud::Html, Vec<String>), place: &str| {
            assert!(faults.is_empty(), "{count} servers, {place}: {faults:?}");
            let words = words(&picture.into_string());
            assert!(words.contains(&format!("2 of {count} cannot commit")), "{place}: {words}");
            assert!(state.lab().scenario.nodes.iter().all(|name| words.contains(name)), "{place}: {words}");
        };
        check(audit(|| draw_rows_without_network(&state.facts())), "beside the map");
        for (screen, width) in [(Viewport::NARROW, 324), (Viewport::NARROW, 430), (Viewport::WIDE, 466)] {
            for frame in (220..420).step_by(7).map(|height| screen.with_layout(LayoutKind::Rows, width, height)) {
                check(audit(|| Picture::of(&state.facts(), frame, None).draw_svg("")), &format!("{frame:?}"));
            }
        }
    }
}

#[test]
fn an_overwritten_entry_stays_under_its_log_from_then_on_and_not_before() {
    let state = deposed_leader_lab();
    let removed = || drawn(&state).matches("data-removed").count();
    assert_eq!(removed(), 0);
    state.apply_action(Action::HealAll);
    state.seek(ms(3_200));
    assert_eq!(removed(), 1);
    assert!(drawn(&state).contains("never confirmed"));
    state.seek(ms(2_000));
    assert_eq!(removed(), 0);
    state.apply_action(Action::Crash(ProcessId(0).into()));
    state.seek(ms(4_000));
    assert_eq!(removed(), 0, "in this run it is still on the disk");
}

#[test]
fn an_entry_that_is_written_and_overwritten_in_one_instant_stays_under_its_log() {
    let state = solved_challenge_lab("lose-one");
    state.seek(ms(2_000));
    assert_eq!(drawn(&state).matches("data-removed").count(), 1);
}

#[test]
fn older_commits_of_several_terms_are_grey_in_the_key_as_in_their_fold() {
    let state = course_lab("two-leaders");
    state.seek(ms(5_157));
    let key = render_legend(&state.facts()).into_string();
    let entry = key.split("<span").find(|entry| entry.contains("older commits")).unwrap();
    assert!(entry.contains("class=\"t0\""), "{entry}");
}

#[test]
fn a_log_that_ends_within_a_fold_says_where() {
    let state = course_lab("no-rest");
    state.seek(ms(3_440));
    assert!(drawn(&state).contains("ends at 17"));
}

#[test]
fn a_clients_note_is_redrawn_when_a_setting_changes_only_how_long_it_waited() {
    let note = |state: &TestLab| {
        state.seek(ms(4_170));
        let picture = Picture::of(&state.facts(), wide_viewport(&state.facts()), None);
        let clients = picture.layers.iter().find(|layer| layer.name == "clients").unwrap();
        (clients.keyed_items)(&picture)
    };
    let state = course_lab("wait-for-all");
    let before = note(&state);
    state.set_setting("backup.ack", "one").unwrap();
    assert_ne!(note(&state), before);
}

#[test]
fn a_server_that_never_ran_is_not_drawn_as_crashed_and_a_wiped_one_says_so() {
    let state = unscripted_lab(two_leaders_lab(Size::Small));
    assert!(state.apply_action(Action::Crash(ProcessId(4).into())));
    state.seek(ms(1_000));
    assert!(drawn(&state).contains("is a voter, but never ran") && !drawn(&state).contains("fault-badge"));
    assert!(
        state.apply_action(Action::Crash(ProcessId(3).into())) && state.apply_action(Action::Wipe(ProcessId(3).into()))
    );
    state.seek(ms(1_100));
    assert!(drawn(&state).contains("its disk wiped"));
    assert_eq!(drawn(&state).matches("fault-badge").count(), 1);
}

#[test]
fn only_the_side_without_a_majority_is_marked_as_stuck() {
    let picture = drawn(&deposed_leader_lab());
    assert_eq!(picture.matches("is-stuck").count(), 1);
    assert!(words(&picture).contains("1 of 5 cannot commit") && words(&picture).contains("4 of 5 can commit"));
}

#[test]
fn a_side_that_crashes_left_without_a_majority_says_so() {
    let state = deposed_leader_lab();
    (3..5).for_each(|id| assert!(state.apply_action(Action::Crash(ProcessId(id).into()))));
    state.seek(ms(4_000));
    assert!(drawn(&state).contains("up: no majority"));
}

#[test]
fn a_paused_server_doesnt_count_towards_its_sides_majority() {
    let state = deposed_leader_lab();
    (3..5).for_each(|id| assert!(state.apply_action(Action::Pause(ProcessId(id).into()))));
    state.seek(ms(4_000));
    let words = words(&drawn(&state));
    assert!(words.contains("2 of 5 running: no majority"), "{words}");
}

#[test]
fn a_mark_joins_the_key_when_it_first_appears() {
    let state = deposed_leader_lab();
    assert!(!render_legend(&state.facts()).into_string().contains("overwritten"));
    state.apply_action(Action::HealAll);
    state.seek(ms(3_200));
    assert!(render_legend(&state.facts()).into_string().contains("overwritten"));
}

#[test]
fn a_write_and_a_read_show_their_quorums_and_where_they_overlap() {
    let mut lab = two_leaders_lab(Size::Small);
    lab.scenario.nodes.truncate(3);
    lab.scenario.protocol = ProtocolConfig::Quorum(QuorumConfig::default());
    let state = unscripted_lab(lab);
    state.send_write_request();
    state.seek(ms(500));
    let picture = drawn(&state);
    assert!(picture.contains("N=3") && picture.contains("W=2") && !picture.contains("overlap"));
    assert_eq!(picture.matches("data-member").count(), 2);
    state.send_read_request();
    state.seek(ms(1_000));
    let picture = drawn(&state);
    assert!(picture.contains("R=2") && picture.contains("overlap"));
    assert_eq!(picture.matches("data-member").count(), 4);
}

/// Three servers without read repair. The writer and one reader are at the first, and another reader is at the last.
fn quorum_lab(r: u32, w: u32) -> TestLab {
    let mut lab = two_leaders_lab(Size::Small);
    let near = |name: &str, id| ClientConfig { linked_servers: vec![ProcessId(id)], ..ClientConfig::idle(name) };
    lab.scenario.nodes.truncate(3);
    lab.scenario.clients = vec![near("writer", 0), near("far", 2), near("near", 0)];
    lab.scenario.protocol =
        ProtocolConfig::Quorum(QuorumConfig { r, w, read_repair: false, ..QuorumConfig::default() });
    lab.scenario.script.clear();
    let run = lab.start();
    TestLab::new(lab, run)
}

fn request(state: &TestLab, client: u8, op: Op) {
    assert!(state.apply_action(Action::Request { to: ProcessId(client).into(), op }));
}

#[test]
fn a_server_that_answered_a_read_before_it_stored_the_write_is_no_overlap() {
    let state = quorum_lab(2, 2);
    let to_others = |change: &dyn Fn(_, _) -> Action<Op>| {
        (1..3).all(|id| state.apply_action(change(ProcessId(0).into(), ProcessId(id).into())))
    };
    assert!(to_others(&|from, to| Action::Cut { from, to, both_ways: true }));
    request(&state, 3, Op::Put { key: "x".to_owned(), value: "new".to_owned() });
    state.seek(ms(50));
    request(&state, 4, Op::Get { key: "x".to_owned() });
    state.seek(ms(150));
    assert!(to_others(&|from, to| Action::Heal { from, to, both_ways: true }));
    state.seek(ms(2_000));
    let ops = &state.facts().replicated_values().unwrap().quorum_ops;
    let [write, read] = &ops[..] else { panic!("{ops:?}") };
    assert!(read.responses.iter().any(|response| write.response_of(response.server).is_some()), "{ops:?}");
    let picture = drawn(&state);
    assert!(!picture.contains("overlap") && picture.matches(">nothing<").count() >= 2, "{picture}");
}

#[test]
fn a_read_that_misses_an_unconfirmed_write_is_stale_only_if_another_read_has_seen_it() {
    let is_stale = |was_seen| {
        let state = quorum_lab(1, 3);
        let get = || Op::Get { key: "x".to_owned() };
        for id in 1..3 {
            assert!(state.apply_action(Action::Cut {
                from: ProcessId(0).into(),
                to: ProcessId(id).into(),
                both_ways: true
            }));
        }
        request(&state, 3, Op::Put { key: "x".to_owned(), value: "new".to_owned() });
        state.seek(ms(50));
        if was_seen {
            request(&state, 5, get());
        }
        state.seek(ms(150));
        request(&state, 4, get());
        state.seek(ms(250));
        let snapshot = state.snapshot();
        let end = snapshot.overview.client_lanes[1].latest_ops(ms(250)).next().unwrap().completion.clone().unwrap();
        assert_eq!(end.result_label, "nothing");
        end.is_stale_read
    };
    assert_eq!([is_stale(false), is_stale(true)], [false, true]);
}

#[test]
fn a_commit_that_a_new_leader_inherits_is_not_called_a_fault() {
    let mut lab = two_leaders_lab(Size::Small);
    let ProtocolConfig::Raft(config) = &mut lab.scenario.protocol else { unreachable!() };
    config.no_op_on_election = false;
    let state = unscripted_lab(lab);
    state.send_write_request();
    state.seek(ms(2_000));
    assert!(state.apply_action(Action::Crash(state.snapshot().leader().unwrap().id.into())));
    state.seek(ms(4_000));
    let picture = drawn(&state);
    assert!(picture.contains("entry 1 committed, on ") && !picture.contains("old term"), "{picture}");
}

#[test]
fn a_vote_from_before_a_restart_is_not_drawn_as_a_new_one() {
    let state = unscripted_lab(two_leaders_lab(Size::Small));
    state.seek(ms(1_000));
    let follower = state.snapshot().view.nodes.iter().find(|node| node.role == Role::Follower).unwrap().id;
    assert!(state.apply_action(Action::Crash(follower.into())) && state.apply_action(Action::Restart(follower.into())));
    let picture = drawn(&state);
    assert!(picture.contains("knows no leader") && !picture.contains("voted for"), "{picture}");
}

#[test]
fn a_write_is_drawn_as_lost_only_if_no_later_write_replaced_it() {
    let lost = |clock_jump_us| {
        let mut lab = two_leaders_lab(Size::Small);
        lab.scenario.nodes.truncate(3);
        lab.scenario.protocol = ProtocolConfig::Quorum(QuorumConfig::default());
        let state = unscripted_lab(lab);
        let jump = |us| {
            (0..3).all(|id| {
                state.apply_action(Action::SetClock { target: ProcessId(id).into(), change: ClockChange::Step(us) })
            })
        };
        assert!(jump(5_000_000));
        state.send_write_request();
        state.seek(ms(500));
        assert!(jump(clock_jump_us));
        state.send_write_request();
        state.seek(ms(1_000));
        let picture = drawn(&state);
        picture.split_once("data-removed").map(|(_, rest)| rest.split("</g>").next().unwrap().contains(", at "))
    };
    assert_eq!([lost(1_000), lost(-4_000_000)], [None, Some(true)], "a lost write shows its timestamp");
}

#[test]
fn a_deposed_leader_says_why_it_cannot_commit_and_then_why_it_stepped_down() {
    let state = deposed_leader_lab();
    let picture = drawn(&state);
    assert!(picture.contains("still leads term") && picture.contains("1 of 5, needs 3"), "{picture}");
    state.apply_action(Action::HealAll);
    state.seek(state.now() + Span::from_millis(300));
    let picture = drawn(&state);
    assert!(picture.contains("stepped down") && !picture.contains("still leads"), "{picture}");
    assert!(!picture.contains("confirmed, "), "its write was never confirmed");
}

#[test]
fn only_the_links_on_which_a_leader_is_followed_are_coloured() {
    let state = deposed_leader_lab();
    let coloured = || drawn(&state).matches("is-related").count();
    assert_eq!(coloured(), 3);
    state.apply_action(Action::HealAll);
    state.seek(ms(4_000));
    assert_eq!(coloured(), 4);
    state.apply_action(Action::Crash(state.snapshot().leader().unwrap().id.into()));
    assert_eq!(coloured(), 0);
}

#[test]
fn without_clients_rows_show_timers_and_then_the_votes_that_won() {
    let mut lab = two_leaders_lab(Size::Small);
    lab.scenario.clients.clear();
    let state = unscripted_lab(lab);
    let counts = |at| {
        state.seek(ms(at));
        ["timer-bar", "is-cast"].map(|mark| drawn(&state).matches(mark).count())
    };
    assert_eq!(counts(1), [5, 0]);
    assert_eq!(counts(1_000), [4, 3], "three votes elect a leader, however many come after them");
    assert!(drawn(&state).contains("is-late") && render_legend(&state.facts()).into_string().contains("late vote"));
}

#[test]
fn disks_are_drawn_once_a_server_can_acknowledge_what_is_not_on_them() {
    let disks = |ack_before_fsync| {
        let mut lab = two_leaders_lab(Size::Small);
        let ProtocolConfig::Raft(config) = &mut lab.scenario.protocol else { unreachable!() };
        config.broken_rules.ack_before_fsync = ack_before_fsync;
        drawn(&unscripted_lab(lab)).matches(">disk<").count()
    };
    assert_eq!([disks(false), disks(true)], [0, 5]);
}

#[test]
fn an_entry_stays_committed_when_a_restart_makes_a_server_forget_that() {
    let state = unscripted_lab(two_leaders_lab(Size::Small));
    state.send_write_request();
    state.seek(ms(2_000));
    assert!(!drawn(&state).contains("is-untold"));
    state.apply_action(Action::Crash(ProcessId(0).into()));
    state.apply_action(Action::Restart(ProcessId(0).into()));
    assert!(drawn(&state).contains("is-untold"));
}

#[test]
fn rows_are_drawn_in_any_room_whoever_is_cut_off() {
    for id in (0..5).map(ProcessId) {
        let state = unscripted_lab(two_leaders_lab(Size::Small));
        state.apply_action(Action::Isolate(id.into()));
        for (width, height) in (200..560).step_by(3).map(|height| (330 + height % 7 * 70, height)) {
            let frame = Viewport::WIDE.with_layout(LayoutKind::Rows, width, height);
            let picture = Picture::of(&state.facts(), frame, None).draw_svg("").into_string();
            assert!(picture.matches("data-log").count() == 5 && !picture.contains("NaN"), "{id:?} in {frame:?}");
        }
    }
}

#[test]
fn a_candidate_shows_which_voters_it_cannot_reach() {
    let mut lab = two_leaders_lab(Size::Small);
    lab.scenario.clients.clear();
    let state = unscripted_lab(lab);
    state.apply_action(Action::Isolate(ProcessId(0).into()));
    state.seek(ms(2_000));
    assert_eq!(drawn(&state).matches("is-unreachable").count(), 4);
    assert!(render_legend(&state.facts()).into_string().contains("out of its reach"));
}

/// A shop in two regions, in which each has a client that edits the profile at the same moment.
fn edited_twice(policy: PartitionPolicy) -> String {
    let mut lab = two_leaders_lab(Size::Small);
    let near = |name: &str, id| ClientConfig { linked_servers: vec![ProcessId(id)], ..ClientConfig::idle(name) };
    lab.scenario.clients = vec![near("w", 0), near("e", 4)];
    lab.scenario.protocol = ProtocolConfig::Regions(RegionsConfig { profile_policy: policy, ..Default::default() });
    lab.scenario.script.clear();
    let run = lab.start();
    let state = TestLab::new(lab, run);
    for (client, value) in [(5, "west"), (6, "east")] {
        let op = Op::Put { key: "profile".to_owned(), value: value.to_owned() };
        assert!(state.apply_action(Action::Request { to: ProcessId(client).into(), op }));
    }
    state.seek(ms(1_000));
    drawn(&state)
}

#[test]
fn concurrent_edits_stand_side_by_side_with_their_writers() {
    let picture = edited_twice(PartitionPolicy::AlwaysAvailable);
    assert_eq!([">by w<", ">by e<"].map(|writer| picture.matches(writer).count()), [5, 5], "{picture}");
}

#[test]
fn an_edit_that_the_home_has_put_before_another_is_not_lost() {
    let picture = edited_twice(PartitionPolicy::Linearizable);
    assert_eq!(picture.matches(">by ").count(), 5, "{picture}");
    assert!(!picture.contains("data-removed"));
}

#[test]
fn a_confirmed_write_stays_committed_when_every_server_has_crashed() {
    let state = unscripted_lab(two_leaders_lab(Size::Small));
    state.send_write_request();
    state.seek(ms(2_000));
    (0..5).for_each(|id| assert!(state.apply_action(Action::Crash(ProcessId(id).into()))));
    let picture = drawn(&state);
    assert!(picture.contains("is-known") && !picture.contains("is-held"), "{picture}");
}

#[test]
fn a_hub_stands_in_the_middle_and_a_majority_is_shaded_once_it_is_linked() {
    let state = unscripted_lab(two_leaders_lab(Size::Small));
    let link = |a, b| (ProcessId(a).into(), ProcessId(b).into());
    for (from, to) in (1..5).flat_map(|a| (a + 1..5).map(move |b| link(a, b))) {
        assert!(state.apply_action(Action::Cut { from, to, both_ways: true }));
    }
    let layout = Picture::of(&state.facts(), wide_viewport(&state.facts()), None).layout;
    assert_eq!(layout.positions[1..5].iter().filter(|at| at.y < layout.positions[0].y).count(), 2);
    assert!(!drawn(&state).contains("<polygon"));
    let (from, to) = link(1, 2);
    assert!(state.apply_action(Action::Heal { from, to, both_ways: true }));
    assert!(
        drawn(&state).contains("<polygon") && render_legend(&state.facts()).into_string().contains("linked majority")
    );
}

#[test]
fn what_precedes_an_acknowledged_write_stays_committed_when_all_servers_are_down() {
    let state = unscripted_lab(two_leaders_lab(Size::Small));
    state.seek(ms(1_000));
    let view = state.snapshot().view.clone();
    let behind = view.nodes.iter().rfind(|node| node.role == Role::Follower).unwrap().id;
    assert!(state.apply_action(Action::Crash(behind.into())));
    state.send_write_request();
    state.seek(ms(2_000));
    view.nodes
        .iter()
        .filter(|node| node.id != behind)
        .for_each(|node| assert!(state.apply_action(Action::Crash(node.id.into()))));
    state.seek(ms(2_100));
    assert!(!drawn(&state).contains("is-held"), "{}", drawn(&state));
    let key = render_legend(&state.facts()).into_string();
    assert!(key.contains("</svg>committed") && !key.contains("replication"), "{key}");
}

#[test]
fn the_details_list_the_marks_that_the_key_has_no_room_for() {
    let state = deposed_leader_lab();
    state.viewport.set(Viewport::NARROW.with_layout(LayoutKind::Rows, 354, 330));
    assert!(
        !render_legend(&state.facts()).into_string().contains("no leader")
            && render_whole_legend(&state.facts()).into_string().contains("no leader")
    );
}

#[test]
fn a_write_through_the_home_is_drawn_as_stored_before_it_is_applied() {
    let mut lab = two_leaders_lab(Size::Small);
    lab.scenario.protocol = ProtocolConfig::Regions(RegionsConfig::default());
    let state = unscripted_lab(lab);
    let to = ProcessId(5).into();
    state.seek(ms(500));
    assert!(state.apply_action(Action::Request { to, op: Op::Take { key: "stock".to_owned(), count: 1 } }));
    let is_marked = |at| {
        state.seek(ms(at));
        drawn(&state).contains("is-untold\" d=")
            && render_legend(&state.facts()).into_string().contains("write pending")
    };
    assert!((500..700).step_by(10).any(is_marked) && !is_marked(1_500));
}

#[test]
fn one_slot_spans_all_the_entries_that_a_follower_lacks() {
    let state = course_lab("no-rest");
    state.seek(ms(2_388));
    assert!(drawn(&state).contains("8 entries missing"), "{}", drawn(&state));
}

#[test]
fn disks_stay_in_the_picture_when_the_reader_turns_the_fix_on() {
    let state = course_lab("before-fsync");
    state.set_setting("raft.rules.ack_before_fsync", "false").unwrap();
    assert_eq!(drawn(&state).matches(">disk<").count(), 3);
    let state = course_lab("lost-vote");
    state.set_setting("raft.rules.forget_vote", "false").unwrap();
    state.seek(ms(137));
    assert!(drawn(&state).contains(">disk<") && !drawn(&state).contains("is-unsynced"), "{}", drawn(&state));
}

#[test]
fn a_leader_says_that_it_holds_back_a_read() {
    let is_said = |reads| {
        let state = course_lab("lease-and-clock");
        state.set_setting("raft.reads", reads).unwrap();
        state.seek(ms(2_300));
        drawn(&state).contains("the read waits")
    };
    assert_eq!([is_said("lease"), is_said("index")], [false, true]);
}

#[test]
fn a_confirmed_write_that_one_backup_overwrites_is_harm() {
    let state = course_lab("no-fence");
    state.seek(ms(4_000));
    assert!(drawn(&state).contains("is-harm\" data-removed") && !drawn(&state).contains("never confirmed"));
}

#[test]
fn a_crashed_servers_entries_stay_committed_after_the_others_have_compacted_theirs() {
    let state = solved_challenge_lab("replace-two");
    state.seek(ms(12_000));
    let snapshot = state.snapshot();
    let (log, replica) = (&snapshot.view.nodes[2].log, &snapshot.replication.as_ref().unwrap().replicas[2]);
    assert!(snapshot.leader().unwrap().log.first_index > log.last_index);
    assert_eq!(replica.committed_anywhere, log.last_index);
}

/// Returns a lab in which *E* has missed a write, and has just begun an election.
fn lagging_candidate_lab(broken_rules: BrokenRaftRules) -> TestLab {
    let mut lab = two_leaders_lab(Size::Small);
    lab.scenario.protocol = ProtocolConfig::Raft(RaftConfig { broken_rules, ..RaftConfig::default() });
    let state = unscripted_lab(lab);
    let time_out = |id: ProcessId| Action::Expire { target: id.into(), timer: "election".into() };
    assert!(state.apply_action(time_out(A)));
    state.seek(ms(500));
    assert!(state.apply_action(Action::Crash(E.into())));
    state.send_write_request();
    state.seek(ms(2_000));
    assert!(state.apply_action(Action::Restart(E.into())) && state.apply_action(time_out(E)));
    state
}

#[test]
fn a_voter_opposes_a_shorter_log_only_if_it_checks_logs() {
    for (skip_up_to_date_check, expected) in [(false, VoteStatus::Opposed), (true, VoteStatus::Open)] {
        let state = lagging_candidate_lab(BrokenRaftRules { skip_up_to_date_check, ..BrokenRaftRules::default() });
        let snapshot = state.snapshot();
        assert_eq!(vote_status(&snapshot, snapshot.node(E).unwrap(), B), expected);
    }
}

#[test]
fn a_quorum_is_as_large_as_the_protocol_says() {
    for half_counts_as_quorum in [false, true] {
        let state = lagging_candidate_lab(BrokenRaftRules { half_counts_as_quorum, ..BrokenRaftRules::default() });
        assert_eq!(state.snapshot().is_quorum([B, E].into_iter().collect()), half_counts_as_quorum);
    }
}

#[test]
fn a_lone_database_is_no_leader_and_keeps_its_kind_in_a_crash() {
    let block = course_labs().find(|block| block.lab.scenario.protocol.name() == "app").unwrap();
    let state = unscripted_lab(block.lab.clone());
    state.seek(ms(100));
    let database = || state.snapshot().view.nodes.iter().find(|node| node.kind == NodeKind::Database).cloned();
    let before = database().unwrap();
    assert_eq!(before.role, Role::Standalone);
    assert!(state.apply_action(Action::Crash(before.id.into())));
    assert_eq!(database().unwrap().id, before.id);
}

#[test]
fn a_short_remark_names_the_entry_that_has_only_one_copy() {
    let block = course_labs().find(|block| block.lab.title == "Three logs of orders").unwrap();
    let state = course_lab(&block.lab.id);
    state.seek(ms(1_900));
    assert!(state.apply_action(Action::Crash(ProcessId(3).into())));
    state.seek(ms(3_600));
    let text = words(
        &Picture::of(&state.facts(), Viewport::NARROW.with_layout(LayoutKind::Rows, 354, 300), None)
            .draw_svg("")
            .into_string(),
    );
    assert!(text.contains("only copy of entry 3"), "{text}");
}

#[test]
fn the_lowest_servers_brackets_stay_in_the_picture() {
    let state = deposed_leader_lab();
    state.selection.set(Selection::Process(E));
    let picture = Picture::of(&state.facts(), Viewport::NARROW.with_layout(LayoutKind::Rows, 354, 240), None);
    let markup = picture.draw_svg("").into_string();
    let path = markup.split_once("class=\"select\" d=\"M-").unwrap().1;
    let reach: f32 = path.split_once('-').unwrap().0.parse().unwrap();
    assert!(picture.layout.position(E).y + reach <= 240.0);
}

#[test]
fn a_harmless_overwrite_is_dropped_at_the_next_fault_and_a_harmful_one_is_kept() {
    for fault in [Action::Isolate(E.into()), Action::Crash(E.into())] {
        let state = course_lab("two-leaders");
        state.seek(ms(6_000));
        assert!(drawn(&state).contains("data-removed"));
        assert!(state.apply_action(fault));
        assert!(!drawn(&state).contains("data-removed"));
    }
    let state = course_lab("on-a-majority");
    state.seek(ms(1_200));
    assert_eq!(drawn(&state).matches("data-removed").count(), 2, "the lesson's faults come before the overwrite");
    let state = solved_challenge_lab("lose-one");
    state.seek(ms(2_000));
    assert!(state.apply_action(Action::Isolate(B.into())));
    assert!(drawn(&state).contains("data-removed"));
}

#[test]
fn a_term_is_written_in_a_ring_only_if_it_clears_the_stroke() {
    let state = course_lab("two-leaders");
    let frame = Viewport::WIDE.with_layout(LayoutKind::Rows, 630, 385);
    let has_term_in_ring = |text: &str| {
        let markup = Picture::of(&state.facts(), frame, None).draw_svg("").into_string();
        markup.split("class=\"nodes\"").nth(1).unwrap().contains(&format!(">{text}<"))
    };
    state.seek(ms(6_000));
    assert!(has_term_in_ring("term 3") && state.apply_action(Action::Isolate(E.into())));
    state.seek(ms(9_000));
    let term = state.snapshot().view.nodes[E.index()].epoch;
    assert!(term >= 10 && !has_term_in_ring(&format!("term {term}")), "{term}");
}

/// Returns the words in the picture of a lab file at its end.
fn words_of_file(toml: &str) -> String {
    let (lab, _) = course::lab_file::parse("a.toml", toml).unwrap();
    let (run, end) = (lab.start(), lab.scenario.until);
    let state = TestLab::new(lab, run);
    state.seek(end);
    words(&drawn(&state))
}

#[test]
fn a_server_stands_in_only_if_quorums_are_sloppy() {
    let file = "protocol = 'quorum'
        nodes = ['A', 'B', 'C', 'D', 'E']
        until = '1s'
        clients = [{ name = 'c1', near = ['A'] }]
        at = [
          { time = '50ms', do = { crash = 'C' } },
          { time = '100ms', do = { write = { client = 'c1', key = 'x', value = '1' } } },
        ]";
    let (strict, sloppy) = (words_of_file(file), words_of_file(&format!("{file}\nquorum.sloppy = true")));
    assert!(strict.contains("has a hint for C") && !strict.contains("stands in"), "{strict}");
    assert!(sloppy.contains("stands in for C"), "{sloppy}");
}

#[test]
fn one_voter_is_singular() {
    let shown = words_of_file("protocol = 'raft'\nnodes = ['A', 'B']\nuntil = '1s'\nraft.voters = ['A']");
    assert!(shown.contains(", 1 voter") && !shown.contains("1 voters"), "{shown}");
}
