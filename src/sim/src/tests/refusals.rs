//! Impossible actions are refused, and change nothing.

use super::helpers::{
    A, END, at, finished_run, ms, node, partition, ping, request, shape, single_event, snapshot, timeline,
};
use super::toy::Op;
use crate::world::{CLOCK_DRIFT_MAX_PPM, CLOCK_STEP_MAX_US};
use crate::{
    Action, ActionError, ClockChange, EventKind, Initiator, Latency, LinkOverride, MessageSelector, MsgId, ProcessId,
    Share, Span, Target,
};

#[test]
fn a_refused_action_of_the_reader_changes_nothing() {
    let mut run = finished_run(5, &[]);
    run.seek(ms(100));
    let before = snapshot(&run);
    let role = |index| Target::Role { role: "running".into(), index };
    let refusals = [
        (Action::Crash(node(3)), ActionError::NoSuchProcess(ProcessId(3))),
        (Action::Crash(role(3)), ActionError::NoProcessWithRole { role: "running".into(), index: 3 }),
        (Action::Restart(role(2)), ActionError::ProcessRunning(ProcessId(2))),
        (Action::HealAll, ActionError::NothingToHeal),
        (Action::Heal { from: node(0), to: node(1), both_ways: true }, ActionError::NothingToHeal),
        (Action::Cut { from: node(1), to: node(1), both_ways: true }, ActionError::NoLink(ProcessId(1), ProcessId(1))),
        (partition(&[0, 1], &[1, 2]), ActionError::OverlappingSides(ProcessId(1))),
        (partition(&[0, 1, 2], &[]), ActionError::TooFewSides),
    ];
    for (action, error) in refusals {
        assert_eq!(run.apply_action(action), Err(error));
    }
    assert_eq!((run.branches().count(), snapshot(&run)), (1, before));
    run.apply_action(Action::Crash(node(0))).unwrap();
    assert_eq!(run.apply_action(Action::Crash(node(0))), Err(ActionError::ProcessDown(ProcessId(0))));
    assert_eq!(run.apply_action(request(0, Op::PingAll)), Err(ActionError::ProcessDown(ProcessId(0))));
    run.apply_action(partition(&[0], &[1, 2])).unwrap();
    assert_eq!(run.apply_action(Action::Isolate(node(0))), Err(ActionError::NothingToCut));
    run.seek(END);
    assert_eq!(run.apply_action(Action::HealAll), Err(ActionError::RunEnded));
}

#[test]
fn a_refused_action_of_the_script_is_recorded_with_its_reason() {
    let missing_role = Target::Role { role: "emperor".into(), index: 0 };
    let run = finished_run(5, &[at(100, Action::Crash(missing_role.clone()))]);
    let refused = single_event(run.trace(), |event| matches!(event.kind, EventKind::Refused { .. }));
    let EventKind::Refused { by, action, error } = &refused.kind else { panic!("{refused:?}") };
    assert_eq!((refused.at, *by, &**action), (ms(100), Initiator::Lesson, &Action::Crash(missing_role)));
    assert_eq!(error.to_string(), "there is no emperor at the moment");
    assert_eq!(run.now(), END);
}

#[test]
fn impossible_faults_are_refused() {
    let mut run = timeline(1, &[]);
    run.seek(ms(5));
    let clock = |change| Action::SetClock { target: node(0), change };
    let expire = |timer: &str| Action::Expire { target: node(0), timer: timer.into() };
    let with_loss = |ppm| Some(LinkOverride { loss: Some(Share(ppm)), ..LinkOverride::default() });
    let backwards = Latency::Uniform(Span(2), Span(1));
    let refusals = [
        (Action::Resume(node(0)), ActionError::NotPaused(A), "process 0 is not paused"),
        (Action::Wipe(node(0)), ActionError::ProcessRunning(A), "process 0 is running"),
        (
            Action::Slow { target: node(0), ms_per_input: 0 },
            ActionError::NoChange(A),
            "that would change nothing at process 0",
        ),
        (
            Action::SetFsync { target: node(0), is_lying: false },
            ActionError::NoChange(A),
            "that would change nothing at process 0",
        ),
        (clock(ClockChange::Drift(0)), ActionError::NoChange(A), "that would change nothing at process 0"),
        (
            clock(ClockChange::Drift(CLOCK_DRIFT_MAX_PPM + 1)),
            ActionError::ClockDriftTooLarge(CLOCK_DRIFT_MAX_PPM + 1),
            "a clock can't drift by 500001 ppm: at most 500000 either way",
        ),
        (
            clock(ClockChange::Step(-CLOCK_STEP_MAX_US - 1)),
            ActionError::ClockStepTooLarge(-CLOCK_STEP_MAX_US - 1),
            "a clock can't jump by -3600000001 us at once: at most an hour either way",
        ),
        (
            Action::DropMessage(MessageSelector::Id(MsgId(9))),
            ActionError::NoSuchMessage(MsgId(9)),
            "message 9 is not in flight",
        ),
        (
            Action::DuplicateMessage(ping(0, 1)),
            ActionError::NoMatchingMessage { index: 0 },
            "no such message is in flight",
        ),
        (expire("nap"), ActionError::NoSuchTimer("nap".into()), "there is no timer called nap"),
        (
            expire("flood"),
            ActionError::TimerNotSet { process: A, timer: "flood".into() },
            "process 0 has not set its flood timer",
        ),
        (shape(0, 0, None), ActionError::NothingToShape, "there is no link between them"),
        (
            shape(0, 1, with_loss(1_000_001)),
            ActionError::InvalidLinkQuality,
            "a latency range must not be empty, and a rate must not exceed 100%",
        ),
        (
            shape(0, 1, Some(LinkOverride { latency: Some(backwards), ..LinkOverride::default() })),
            ActionError::InvalidLinkQuality,
            "a latency range must not be empty, and a rate must not exceed 100%",
        ),
    ];
    for (action, error, message) in refusals {
        assert_eq!((run.apply_action(action), error.to_string().as_str()), (Err(error), message));
    }
    run.apply_action(Action::Pause(node(0))).unwrap();
    assert_eq!(run.apply_action(Action::Pause(node(0))), Err(ActionError::AlreadyPaused(A)));
    run.apply_action(Action::Crash(node(0))).unwrap();
    for action in [
        Action::Pause(node(0)),
        Action::Resume(node(0)),
        expire("beat"),
        Action::CrashTorn { target: node(0), kept_writes: 1 },
    ] {
        assert_eq!(run.apply_action(action), Err(ActionError::ProcessDown(A)));
    }
    let missing_role = Target::Role { role: "emperor".into(), index: 0 };
    assert!(matches!(run.apply_action(Action::Pause(missing_role)), Err(ActionError::NoProcessWithRole { .. })));
}
