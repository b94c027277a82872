//! Games: they start healthy, nothing goes back beyond their start, and every fault counts.

use model::Op;
use model::testing::{action_at, seeds};
use sim::{Action, DrawPurpose, Initiator, KeyedRng, Span};

use super::*;
use crate::lab::fixture::course_labs;
use crate::lab::joint::Revert;

const FAULTS_MAX: u32 = 2;

fn crash(id: u8) -> Action<Op> {
    Action::Crash(ProcessId(id).into())
}

/// Returns a lab whose lesson cuts the cluster in two, and heals it a second later.
fn healed() -> LabState {
    let mut lab = two_leaders_lab(Size::Small);
    lab.scenario.script.push(action_at(4_000, Action::HealAll));
    begun(lab)
}

fn start_game(state: &LabState) {
    state.start_joint_run(true);
    state.lead_joint_run(Some(FAULTS_MAX));
}

fn down_servers(state: &LabState) -> Vec<u8> {
    (0..5).filter(|&id| status(state, ProcessId(id)) == Status::Down).collect()
}

fn is_healthy(state: &LabState) -> bool {
    down_servers(state).is_empty() && !state.snapshot.get().view.has_cut_link()
}

/// The ways to give a lab another run, or other settings.
const REPLACEMENTS: [fn(&LabState); 5] = [
    |state| state.set_setting("raft.election_timeout", "1s..2s").unwrap(),
    |state| state.seek_in_lesson_run(ms(3_500)),
    |state| state.play_to_answer(ms(3_500), false),
    |state| state.reset_and_seek(ms(100)),
    |state| state.remove_scripted_actions_at(state.lab().scenario.script.last().unwrap().at),
];

#[test]
fn a_game_is_the_same_whatever_was_done_to_the_lab() {
    let start_of = |prepare: fn(&LabState)| {
        let state = healed();
        prepare(&state);
        start_game(&state);
        assert!(is_healthy(&state));
        (state.scenario.scenario(), state.now(), state.playback.slowdown.get(), state.joint_faults_left())
    };
    let changes: [fn(&LabState); 5] = [
        |state| state.seek(Time(u64::MAX)),
        |state| state.set_slowdown(100),
        |state| assert!(state.apply_action(crash(4))),
        |state| {
            let mut attacked = state.scenario.scenario();
            attacked.script.insert(0, action_at(10, crash(0)));
            state.show_other_run(attacked.start().unwrap(), ms(500));
        },
        |state| {
            state.start_joint_run(false);
            state.take_turn(&[crash(4)]).unwrap();
        },
    ];
    let untouched = start_of(|_| {});
    for (nth, change) in changes.into_iter().chain(REPLACEMENTS).enumerate() {
        assert!(start_of(change) == untouched, "change {nth}");
    }
}

#[test]
fn a_game_leaves_out_the_faults_that_the_lesson_never_heals() {
    let restart = Action::Restart(ProcessId(0).into());
    let mut lab = quiet();
    lab.scenario.script = vec![action_at(500, crash(0)), action_at(900, restart), action_at(1_000, crash(1))];
    let state = begun(lab);
    start_game(&state);
    assert!(is_healthy(&state) && state.now() > ms(1_000));
    assert_eq!(state.with_script(<[_]>::len), 2);
}

#[test]
fn the_courses_games_start_with_no_cut_and_no_second_leader() {
    for id in ["two-leaders", "two-regions"] {
        let state = begun(course_labs().find(|block| block.lab.id == id).unwrap().lab.clone());
        start_game(&state);
        let leaders = state.snapshot.get().view.nodes.iter().filter(|node| node.role == Role::Leader).count();
        assert!(is_healthy(&state) && leaders <= 1, "{id}");
    }
}

#[test]
fn the_presenters_stroke_is_one_fault_and_the_next_stroke_another() {
    let cut = |to| Action::Cut { from: ProcessId(0).into(), to: ProcessId(to).into(), both_ways: true };
    let state = healed();
    start_game(&state);
    for (stroke, left) in [([1, 2], 1), ([3, 4], 0)] {
        assert!(stroke.into_iter().all(|to| state.apply_action(cut(to))));
        state.lead_joint_run(Some(FAULTS_MAX));
        assert_eq!(state.joint_faults_left(), Some(left));
    }
    assert!(!state.apply_action(crash(1)));
}

/// A game as its rules describe it. Each turn crashes a server, or restarts it if it is down.
struct Model {
    since: Time,
    now: Time,
    turns: Vec<(Time, u8)>,
}

impl Model {
    /// Returns the servers that are down, and the number of faults so far.
    fn standing(&self) -> (Vec<u8>, u32) {
        let count = |id| self.turns.iter().filter(|&&(at, server)| at <= self.now && server == id).count() as u32;
        ((0..5).filter(|&id| count(id) % 2 == 1).collect(), (0..5).map(|id| count(id).div_ceil(2)).sum())
    }

    /// Returns the action on a server, and whether it is accepted.
    fn take_turn(&mut self, id: u8) -> (Action<Op>, bool) {
        let (down, faults) = self.standing();
        let action = if down.contains(&id) { Action::Restart(ProcessId(id).into()) } else { crash(id) };
        let is_accepted = down.contains(&id) || faults < FAULTS_MAX;
        if is_accepted {
            self.turns.retain(|&(at, _)| at <= self.now);
            self.now = self.now.max(self.turns.last().map_or(self.since, |&(at, _)| at) + Span(1));
            self.turns.push((self.now, id));
        }
        (action, is_accepted)
    }

    fn go_back(&mut self, to: Time) {
        self.now = to.max(self.since);
    }

    fn start_again(&mut self) {
        (self.now, self.turns) = (self.since, Vec::new());
    }
}

/// Returns the lab that the projector has after a reload.
fn reloaded(state: &LabState, since: Time) -> LabState {
    let (scenario, at) = labs::decode_run(&labs::encode_run(&state.scenario.scenario(), state.now())).unwrap();
    let state = healed();
    state.restart_scenario_at(&scenario, at);
    state.resume_joint_run(since);
    state.lead_joint_run(Some(FAULTS_MAX));
    state
}

#[test]
fn random_steps_in_a_game_agree_with_its_rules() {
    for seed in seeds(200) {
        let mut state = healed();
        start_game(&state);
        let (first, since) = (state.scenario.scenario(), state.now());
        let mut model = Model { since, now: since, turns: Vec::new() };
        let rewind = Span(10_000_000 / u64::from(state.lab().slowdown));
        for step in 0..60 {
            let draw = |counter, width| KeyedRng::new(seed).bits(DrawPurpose::Fault, step, Time::ZERO, counter) % width;
            let kind = draw(0, 18);
            match kind {
                0..=3 => {
                    model.now += Span::from_millis(draw(1, 400));
                    state.seek(model.now);
                }
                4..=7 => {
                    let (action, is_accepted) = model.take_turn(draw(1, 5) as u8);
                    assert_eq!(state.take_turn(&[action]).is_ok(), is_accepted, "seed {seed}, step {step}");
                }
                8 | 9 => {
                    let (action, is_accepted) = model.take_turn(draw(1, 5) as u8);
                    assert_eq!(state.apply_action(action), is_accepted, "seed {seed}, step {step}");
                }
                10 => {
                    model.go_back(model.now - rewind);
                    state.revert_joint_run(Revert::Rewind);
                }
                11 => {
                    model.now = model.turns.pop().map_or(model.now, |(at, _)| at);
                    state.revert_joint_run(Revert::Undo);
                }
                12 => {
                    let to = model.now - Span::from_millis(draw(1, 1_500));
                    model.go_back(to);
                    state.pause_at(to);
                }
                13 => {
                    model.go_back(state.with_run(|run| run.previous_event_time()).unwrap());
                    state.step_back();
                }
                14 => REPLACEMENTS[draw(1, REPLACEMENTS.len() as u64) as usize](&state),
                15 | 16 => state = reloaded(&state, since),
                _ => {
                    model.start_again();
                    match draw(1, 3) {
                        0 => state.revert_joint_run(Revert::Restart),
                        1 => state.reset(),
                        _ => start_game(&state),
                    }
                }
            }
            let (down, faults) = model.standing();
            assert_eq!(
                (state.now(), down_servers(&state), state.joint_faults_left(), state.last_turn_time().is_some()),
                (model.now, down, Some(FAULTS_MAX - faults), !model.turns.is_empty()),
                "seed {seed}, step {step} of kind {kind}"
            );
            let mut without_turns = state.scenario.scenario();
            without_turns.script.retain(|it| it.by != Initiator::Reader);
            assert!(without_turns == first, "seed {seed}, step {step} of kind {kind}");
        }
    }
}
