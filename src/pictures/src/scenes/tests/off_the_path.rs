//! The scenes of gossip, membership, lanes and two-phase commit after faults that their lessons don't script.

use model::op::{Admin, Op};
use model::testing::{A, B, C, D, ms};
use sim::{Action, ProcessId};

use super::{DESK, draw_scene, lab, membership_lab, role_in_ring, words};
use crate::fixture::TestLab;
use crate::snapshot::Selection;

fn act(state: &TestLab, at: u64, action: Action<Op>) {
    state.seek(ms(at));
    assert!(state.apply_action(action));
}

fn command(admin: Admin) -> Action<Op> {
    Action::Request { to: A.into(), op: Op::Admin(admin) }
}

#[test]
fn a_selected_node_shows_its_own_list_alone() {
    let state = lab("the-accuser", &[]);
    act(&state, 5_000, Action::Pause(B.into()));
    let groups = [0..30, 30..50].map(|side| side.map(|id| ProcessId(id).into()).collect()).into();
    act(&state, 5_000, Action::Partition { groups });
    state.seek(ms(30_000));
    let dead_for = |id| {
        state.selection.set(Selection::Process(id));
        let markup = draw_scene(&state.facts(), DESK).unwrap().markup;
        assert!(!markup.contains("is-wronged"));
        markup.matches("is-dead").count()
    };
    assert_eq!([dead_for(B), dead_for(ProcessId(44))], [0, 30]);
}

#[test]
fn the_steps_of_one_instant_keep_their_order() {
    let state = membership_lab("the-typo");
    act(&state, 1_500, Action::Crash(A.into()));
    let text = words(&state, 2_000);
    assert!(text.contains("|C crashes|A|B|C|go on|2 up, needs 2|A crashes|B|A|C|stop"), "{text}");
}

#[test]
fn joint_consensus_counts_the_list_that_lacks_its_majority() {
    let state = membership_lab("the-typo");
    act(&state, 1_000, command(Admin::Reconfigure(vec![C, D])));
    let text = words(&state, 1_400);
    assert!(text.contains("|1 new up, needs 2|"), "{text}");
}

#[test]
fn a_learner_that_the_next_leader_lacks_loses_its_seat() {
    let state = membership_lab("the-typo");
    act(&state, 600, Action::Isolate(A.into()));
    act(&state, 610, command(Admin::AddLearner(D)));
    let text = words(&state, 1_400);
    assert!(text.contains("|as learner|B|C|A|D|") && text.contains("|learners change|B|C|A|go on|"), "{text}");
}

#[test]
fn a_repair_that_leaves_a_voter_cut_off_heals_only_one_cut() {
    let state = membership_lab("the-typo");
    act(&state, 600, Action::Isolate(C.into()));
    act(&state, 700, Action::Cut { from: A.into(), to: B.into(), both_ways: true });
    act(&state, 800, Action::Heal { from: A.into(), to: B.into(), both_ways: true });
    let text = words(&state, 900);
    assert!(text.contains("|one cut healed|"), "{text}");
}

#[test]
fn a_transfer_shows_pauses_and_erased_disks() {
    let state = lab("in-doubt", &[]);
    act(&state, 1_300, Action::Pause(B.into()));
    assert!(words(&state, 2_000).contains("|North is paused|"));
    act(&state, 3_200, Action::Wipe(B.into()));
    let text = words(&state, 3_400);
    assert!(text.contains("|North crashes|North loses its data|") && text.contains("|has lost its half|"), "{text}");
}

#[test]
fn a_crashed_server_shows_no_price_in_the_history() {
    let state = lab("the-typo 2", &[]);
    let prices = words(&state, 9_000).matches("|10").count();
    let server = state.snapshot().view.nodes.iter().find(|node| node.name == "S3").unwrap().id;
    act(&state, 100, Action::Crash(server.into()));
    let text = words(&state, 9_000);
    assert!(text.contains("|down|") && text.matches("|10").count() == prices - 2, "{text}");
}

#[test]
fn a_paused_newcomer_is_a_member_in_the_ring_as_in_the_table() {
    let state = membership_lab("the-typo");
    act(&state, 2_400, Action::Restart(D.into()));
    act(&state, 2_450, Action::Pause(D.into()));
    let text = words(&state, 4_000);
    assert!(text.contains("needs 3") && role_in_ring(&text, 3) == "paused" && !text.contains("not a member"), "{text}");
}

#[test]
fn a_crashed_stores_tracks_are_broken() {
    for (id, names, tracks) in [
        ("the-card", &["DB"][..], 1),
        ("the-numbers", &["Book"], 2),
        ("the-numbers", &["S1"], 0),
        ("the-numbers", &["S1", "S2"], 1),
    ] {
        let state = lab(id, &[]);
        for node in state.snapshot().view.nodes.iter().filter(|node| names.contains(&&*node.name)) {
            act(&state, 2_800, Action::Crash(node.id.into()));
        }
        state.seek(ms(2_900));
        assert_eq!(
            draw_scene(&state.facts(), DESK).unwrap().markup.matches("lifeline is-down").count(),
            tracks,
            "{names:?}"
        );
    }
}

#[test]
fn a_program_resumes_before_its_next_line() {
    let state = lab("the-card", &[]);
    let id = state.snapshot().view.nodes.iter().find(|node| node.name == "A").unwrap().id;
    act(&state, 1, Action::Pause(id.into()));
    act(&state, 2_500, Action::Resume(id.into()));
    let markup = draw_scene(&state.facts(), DESK).unwrap().markup;
    let lowest = |text: &str| {
        let y = |(at, _)| markup[..at].rsplit(" y=\"").next().unwrap().split('"').next().unwrap().parse().unwrap();
        markup.match_indices(text).map(y).fold(0.0, f32::max)
    };
    assert!(markup.contains(">A resumes<") && lowest(">A resumes<") < lowest(">BEGIN<"), "{markup}");
}
