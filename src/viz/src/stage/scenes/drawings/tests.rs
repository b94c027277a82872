//! The drawings, of real runs.

use check::{Goal, Predicate, SpanText};
use lesson::lab::{NamedGoal, Stake};
use lesson::{Challenge, Size};
use maud::Render as _;
use model::testing::ms;
use protocol_load::{CallConfig, LoadConfig, Tier, Workload};
use registry::ProtocolConfig;
use sim::{Action, ProcessId, Span};

use super::*;
use crate::lab::fixture::{course_lab, deposed_leader_lab, two_leaders_lab, unscripted_lab};

/// Two machines that can do 100 requests a second each, and get 150 together.
fn loaded(drawing: Drawing) -> LabState {
    let mut lab = two_leaders_lab(Size::Small);
    let call_config = CallConfig { max_retries: 1, ..CallConfig::default() };
    let arrivals = protocol_load::ArrivalProcess::EvenlySpaced;
    let workload = Workload { requests_per_second: 150, arrivals, call_config, ..Workload::default() };
    let nodes = vec![ProcessId(0), ProcessId(1)];
    let tier = Tier { name: "service".into(), nodes, queue_capacity: 1_000, ..Tier::default() };
    lab.scenario.nodes.truncate(2);
    lab.scenario.protocol = ProtocolConfig::Load(LoadConfig { workload, tiers: vec![tier], ..LoadConfig::default() });
    let mut state = unscripted_lab(lab);
    state.lesson_text.stake.picture = Some(drawing);
    state.seek(ms(5_000));
    state
}

/// Its words.
fn read(drawn: &Markup) -> String {
    let texts = drawn.0.split('<').filter_map(|piece| Some(piece.split_once('>')?.1));
    texts.flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ")
}

#[test]
fn copies_are_what_machines_have_applied_and_clients_were_told_by_then() {
    let state = deposed_leader_lab();
    for (at, held, told) in [
        (400, "nothing", "no request yet"),
        (900, "1", "x = 1 confirmed"),
        (1_500, "1", "x = 2 waiting…"),
        (3_000, "1", "x = 2 no answer"),
    ] {
        state.seek(ms(at));
        let said = read(&copies::render_replica_values(&state, "x"));
        assert!(said.starts_with(&format!("x at A {held} ")) && said.contains(told), "{said}");
        assert_eq!(said.contains("log: 2 x at B 1 x"), at > 1_000, "{said}");
    }
}

#[test]
fn a_standstill_grows_only_while_nobody_can_commit() {
    let mut state = deposed_leader_lab();
    state.lesson_text.stake = Stake { standstill: Some("Stuck".into()), ..Stake::default() };
    let tenths = |at| {
        state.seek(ms(at));
        let said = read(&standstill::render_total_stall_time(&state, "Stuck"));
        said.split(' ').nth(2).unwrap().replace('.', "").parse::<u32>().unwrap()
    };
    let election = tenths(3_000);
    assert!((1..10).contains(&election));
    assert_eq!(tenths(4_000), election);
    (1..4).for_each(|id| assert!(state.apply_action(Action::Crash(ProcessId(id).into()))));
    assert_eq!(tenths(6_000), election + 20);
}

#[test]
fn load_is_told_against_what_the_machines_can_do() {
    let state = loaded(Drawing::Load);
    let said = read(&render_stage_replacement(&state));
    assert!(said.contains("150 requests/s 0 retries/s") && said.contains("capacity 200/s"), "{said}");
    (0..2).for_each(|id| assert!(state.apply_action(Action::Pause(ProcessId(id).into()))));
    state.seek(ms(10_000));
    let said = read(&render_stage_replacement(&state));
    assert!(said.contains("150 retries/s 0 in time/s") && said.contains("timed out"), "{said}");
}

#[test]
fn a_stopped_machine_has_a_badge() {
    for drawing in [Drawing::Load, Drawing::Traffic] {
        let state = loaded(drawing);
        let count = |class| render_stage_replacement(&state).0.matches(class).count();
        assert_eq!(count("fault-badge"), 0);
        assert!(state.apply_action(Action::Pause(ProcessId(0).into())));
        assert!(state.apply_action(Action::Crash(ProcessId(1).into())));
        assert_eq!([count("fault-badge"), count("is-crashed")], [2, 1]);
    }
}

#[test]
fn timed_out_requests_are_at_the_head_of_the_queue() {
    let state = loaded(Drawing::Load);
    (0..2).for_each(|id| assert!(state.apply_action(Action::Pause(ProcessId(id).into()))));
    state.seek(ms(8_000));
    let drawn = render_stage_replacement(&state).0;
    let starts: Vec<f32> =
        drawn.split(" x=\"").skip(1).take(2).map(|rest| rest.split('"').next().unwrap().parse().unwrap()).collect();
    assert!(starts[0] < starts[1] && read(&maud::PreEscaped(drawn)).contains("timed out"), "{starts:?}");
}

#[test]
fn machines_in_turn_get_equal_shares() {
    assert!(read(&render_stage_replacement(&loaded(Drawing::Traffic))).ends_with("A 50% 0 waiting B 50% 0 waiting"));
    assert_eq!([999, 1_007, 2_000_030].map(with_thousands_separators), ["999", "1,007", "2,000,030"]);
}

#[test]
fn a_response_time_is_divided_into_the_messages_that_it_waited_for() {
    let state = deposed_leader_lab();
    let hops = |at| {
        state.seek(ms(at));
        latencies::render_latency_bars(&state).0.matches("in-transit").count()
    };
    assert_eq!([hops(400), hops(900)], [0, 4], "to the leader, to a follower, and both ways back");
}

#[test]
fn response_times_are_drawn_against_the_deadline_of_a_challenge() {
    let state = deposed_leader_lab();
    state.seek(ms(900));
    assert!(!latencies::render_latency_bars(&state).0.contains("<line"));
    let (since, at_most) = (SpanText(Span::ZERO), Some(SpanText(Span::from_millis(20))));
    let goal = Goal::Reach(Predicate::Took { percent: 50, since, of: None, at_least: None, at_most });
    state.start_challenge(Some(Challenge {
        goal: String::new(),
        goals: vec![NamedGoal { text: String::new(), goal }],
        fault_budget: 0,
        hints: Vec::new(),
        solution: Vec::new(),
        settings: Vec::new(),
    }));
    let drawn = latencies::render_latency_bars(&state);
    assert!(drawn.0.contains("<line") && read(&drawn).contains("goal: 20 ms"), "{}", drawn.0);
}

#[test]
fn response_times_keep_their_scale_when_a_setting_makes_them_shorter() {
    let state = course_lab("wait-for-all");
    state.set_setting("backup.ack", "one").unwrap();
    state.seek(ms(4_170));
    let drawn = latencies::render_latency_bars(&state).0;
    assert!(drawn.contains(&format!("<rect width=\"{}\"", Percent(40.0 / 280.0).render().0)), "{drawn}");
}

#[test]
fn capacity_counts_only_the_running_machines() {
    let state = loaded(Drawing::Load);
    let [one, other] = [0, 1].map(ProcessId);
    for (at, action, capacity) in [
        (6_000, Action::Crash(one.into()), 100),
        (7_000, Action::Pause(other.into()), 0),
        (8_000, Action::Restart(one.into()), 100),
    ] {
        state.seek(ms(at));
        assert!(state.apply_action(action));
        let said = read(&load::render_load_picture(&state));
        assert!(said.contains(&format!("capacity {capacity}/s")), "{said}");
        assert_eq!(traffic::render_traffic_bars(&state).0.matches("<line x1").count(), capacity / 100);
    }
    state.seek(ms(5_500));
    assert!(read(&load::render_load_picture(&state)).contains("capacity 200/s"));
}
