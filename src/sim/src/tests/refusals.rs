//! Impossible actions are refused, and change nothing.

use super::helpers::{
    A, END, at, finished_run, ms, node, partition, ping, request, shape, single_event, snapshot, timeline,
};
use super::toy::Op;
use crate::world::{DRIFT_MAX, STEP_MAX};
use crate::{
    Action, By, Change, ClockChange, EventKind, Latency, MsgId, Pick, ProcessId, Refused, Share, Span, Target,
};

#[test]
fn a_refused_action_of_the_reader_changes_nothing() {
    let mut run = finished_run(5, &[]);
    run.seek(ms(100));
    let before = snapshot(&run);
    let role = |index| Target::Role { role: "running".into(), nth: index };
    let refusals = [
        (Action::Crash(node(3)), Refused::NoSuchProcess(ProcessId(3))),
        (Action::Crash(role(3)), Refused::NobodyPlays { role: "running".into(), nth: 3 }),
        (Action::Restart(role(2)), Refused::Up(ProcessId(2))),
        (Action::HealAll, Refused::NothingToHeal),
        (Action::Heal { from: node(0), to: node(1), both: true }, Refused::NothingToHeal),
        (Action::Cut { from: node(1), to: node(1), both: true }, Refused::NoLink(ProcessId(1), ProcessId(1))),
        (partition(&[0, 1], &[1, 2]), Refused::OnTwoSides(ProcessId(1))),
        (partition(&[0, 1, 2], &[]), Refused::TooFewSides),
    ];
    for (action, error) in refusals {
        assert_eq!(run.act(action), Err(error));
    }
    assert_eq!((run.branches().count(), snapshot(&run)), (1, before));
    run.act(Action::Crash(node(0))).unwrap();
    assert_eq!(run.act(Action::Crash(node(0))), Err(Refused::Down(ProcessId(0))));
    assert_eq!(run.act(request(0, Op::PingAll)), Err(Refused::Down(ProcessId(0))));
    run.act(partition(&[0], &[1, 2])).unwrap();
    assert_eq!(run.act(Action::Isolate(node(0))), Err(Refused::NothingToCut));
    run.seek(END);
    assert_eq!(run.act(Action::HealAll), Err(Refused::Ended));
}

#[test]
fn a_refused_action_of_the_script_is_recorded_with_its_reason() {
    let missing_role = Target::Role { role: "emperor".into(), nth: 0 };
    let run = finished_run(5, &[at(100, Action::Crash(missing_role.clone()))]);
    let refused = single_event(run.trace(), |event| matches!(event.kind, EventKind::Refused { .. }));
    let EventKind::Refused { by, action, why: error } = &refused.kind else { panic!("{refused:?}") };
    assert_eq!((refused.at, *by, &**action), (ms(100), By::Lesson, &Action::Crash(missing_role)));
    assert_eq!(error.to_string(), "there is no emperor at the moment");
    assert_eq!(run.now(), END);
}

#[test]
fn impossible_faults_are_refused() {
    let mut run = timeline(1, &[]);
    run.seek(ms(5));
    let clock = |change| Action::SetClock { who: node(0), change };
    let expire = |timer: &str| Action::Expire { who: node(0), timer: timer.into() };
    let with_loss = |ppm| Some(Change { loss: Some(Share(ppm)), ..Change::default() });
    let backwards = Latency::Uniform(Span(2), Span(1));
    let refusals = [
        (Action::Resume(node(0)), Refused::NotPaused(A), "process 0 is not paused"),
        (Action::Wipe(node(0)), Refused::Up(A), "process 0 is running"),
        (Action::Slow { who: node(0), times: 0 }, Refused::AsItIs(A), "that would change nothing at process 0"),
        (Action::SetFsync { who: node(0), lies: false }, Refused::AsItIs(A), "that would change nothing at process 0"),
        (clock(ClockChange::Drift(0)), Refused::AsItIs(A), "that would change nothing at process 0"),
        (
            clock(ClockChange::Drift(DRIFT_MAX + 1)),
            Refused::TooMuchDrift(DRIFT_MAX + 1),
            "a clock can't drift by 500001 ppm: at most 500000 either way",
        ),
        (
            clock(ClockChange::Step(-STEP_MAX - 1)),
            Refused::TooFarAStep(-STEP_MAX - 1),
            "a clock can't jump by -3600000001 us at once: at most an hour either way",
        ),
        (Action::DropMessage(Pick::Id(MsgId(9))), Refused::NoSuchMessage(MsgId(9)), "message 9 is not in flight"),
        (Action::DuplicateMessage(ping(0, 1)), Refused::NoMessageFits { nth: 0 }, "no such message is in flight"),
        (expire("nap"), Refused::NoSuchTimer("nap".into()), "there is no timer called nap"),
        (
            expire("flood"),
            Refused::TimerNotSet { who: A, timer: "flood".into() },
            "process 0 has not set its flood timer",
        ),
        (shape(0, 0, None), Refused::NothingToShape, "there is no link between them"),
        (
            shape(0, 1, with_loss(1_000_001)),
            Refused::ImpossibleQuality,
            "a latency range must not be empty, and a rate must not exceed 100%",
        ),
        (
            shape(0, 1, Some(Change { latency: Some(backwards), ..Change::default() })),
            Refused::ImpossibleQuality,
            "a latency range must not be empty, and a rate must not exceed 100%",
        ),
    ];
    for (action, error, message) in refusals {
        assert_eq!((run.act(action), error.to_string().as_str()), (Err(error), message));
    }
    run.act(Action::Pause(node(0))).unwrap();
    assert_eq!(run.act(Action::Pause(node(0))), Err(Refused::Paused(A)));
    run.act(Action::Crash(node(0))).unwrap();
    for action in
        [Action::Pause(node(0)), Action::Resume(node(0)), expire("beat"), Action::CrashTorn { who: node(0), kept: 1 }]
    {
        assert_eq!(run.act(action), Err(Refused::Down(A)));
    }
    let missing_role = Target::Role { role: "emperor".into(), nth: 0 };
    assert!(matches!(run.act(Action::Pause(missing_role)), Err(Refused::NobodyPlays { .. })));
}
