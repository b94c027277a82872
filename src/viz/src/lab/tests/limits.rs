//! Labs at the limits of a link and of a run.

use model::Op;
use model::op::OpKind;
use model::scenario::{ClientConfig, RUN_END_MAX, SCRIPT_ACTIONS_MAX, Scheduled};
use sim::{Action, ClockChange, Initiator, Latency, LinkOverride, Span, Target};

use super::*;
use crate::lab::fixture::playground_labs;

const A: ProcessId = ProcessId(0);

fn assert_link_opens(state: &LabState) {
    labs::decode_run(&labs::encode_run(&state.scenario.scenario(), state.now())).unwrap();
}

/// Starts a lab whose script, at one second, has an action so many times.
fn with_script(mut lab: Lab, action: &Action<Op>, times: usize) -> LabState {
    lab.scenario.script = vec![Scheduled { at: ms(1_000), by: Initiator::Lesson, action: action.clone() }; times];
    assert_eq!(lab.scenario.validate(), Ok(()));
    begun(lab)
}

fn with_servers(count: u8) -> Lab {
    let mut lab = quiet();
    lab.scenario.nodes = (0..count).map(|nth| format!("n{nth}")).collect();
    lab.scenario.clients.clear();
    lab
}

fn halves(count: u8) -> Action<Op> {
    let side = |ids: core::ops::Range<u8>| ids.map(|id| Target::from(ProcessId(id))).collect();
    Action::Partition { groups: vec![side(0..count / 2), side(count / 2..count)] }
}

#[test]
fn the_action_after_the_last_that_a_link_holds_is_refused() {
    let state = with_script(quiet(), &Action::HealAll, SCRIPT_ACTIONS_MAX - 1);
    state.seek(ms(500));
    assert!(state.apply_action(Action::Crash(A.into())));
    assert_eq!(state.offers_for_server(A), []);
    assert!(!state.apply_action(Action::Restart(A.into())) && !state.apply_control(Action::Restart(A.into())));
    assert!(sentence(&state).contains("a run can hold 1000 actions"), "{}", sentence(&state));
    assert_link_opens(&state);
    // A branch from before the reader's own action has room again.
    state.seek(ms(400));
    assert!(state.apply_action(Action::Pause(A.into())));
    assert_link_opens(&state);
}

#[test]
fn a_partition_is_refused_when_the_link_has_no_room_for_its_sides() {
    let state = with_script(with_servers(40), &halves(40), 500);
    assert!(!state.apply_action(halves(40)));
    assert!(state.apply_action(Action::Isolate(A.into())));
    assert_link_opens(&state);
}

#[test]
fn a_number_that_a_link_cant_hold_is_refused() {
    let latency = |span| Some(LinkOverride { latency: Some(Latency::Fixed(span)), ..LinkOverride::default() });
    let shape = |span| Action::Shape { from: None, to: None, both_ways: true, change: latency(span) };
    let state = begun(playground_labs().find(|lab| lab.scenario.protocol.name() == "clocks").unwrap());
    for action in [
        Action::Slow { target: A.into(), ms_per_input: 5_000 },
        Action::SetClock { target: A.into(), change: ClockChange::Step(1_800_000_000) },
        shape(Span::ZERO),
        shape(Span::from_secs(700)),
    ] {
        assert!(!state.apply_action(action.clone()), "{action:?}");
        assert!(sentence(&state).contains("choose"), "{}", sentence(&state));
    }
    assert_link_opens(&state);
}

#[test]
fn healing_a_large_cut_doesnt_fill_the_run() {
    let state = begun(with_servers(70));
    assert!(state.apply_action(halves(70)));
    state.heal_last_cut();
    assert_eq!((state.with_script(<[_]>::len), state.snapshot.get().view.has_cut_link()), (2, false));
    assert!(state.apply_action(Action::Isolate(A.into())) && state.apply_action(halves(70)));
    state.heal_last_cut();
    assert_eq!(state.with_script(<[_]>::len), 4);
    assert!(sentence(&state).ends_with("Heal all links at once instead."));
}

/// Starts a lab that halts after a few seconds, because its clients add to a list that is sent whole each time.
fn growing_list() -> LabState {
    let mut lab = playground_labs().find(|lab| lab.scenario.protocol.name() == "merge").unwrap();
    let client = ClientConfig {
        op_interval: Some(Span::from_millis(5)),
        op_kinds: vec![OpKind::Append],
        ..ClientConfig::idle("c1")
    };
    (lab.scenario.clients, lab.scenario.until) = (vec![client], RUN_END_MAX);
    lab.scenario.script.clear();
    lab.scenario.network = sim::Network::default();
    begun(lab)
}

#[test]
fn a_large_run_gets_no_baseline_and_says_where_it_stops() {
    let state = growing_list();
    state.seek(ms(100));
    assert!(state.apply_action(Action::Crash(ProcessId(2).into())));
    state.seek(ms(200));
    assert!(state.compute_effect().is_some());

    state.toggle_play();
    state.advance(RUN_END_MAX.since(Time::ZERO));
    assert!(state.now() < RUN_END_MAX && !state.playback.playing.get());
    assert!(!state.advance_baseline(|| panic!("a second large run is simulated")));
    assert!(sentence(&state).starts_with("The run stops here: more than 150 MB"), "{}", sentence(&state));

    state.seek(ms(200));
    assert!(state.compute_effect().is_some());
}
