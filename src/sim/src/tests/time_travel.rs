//! Seeking, branching and checkpoints.

use super::helpers::{END, ScriptEntry, at, digest, finished_run, ms, node, partition, request, snapshot, timeline};
use super::toy::{Op, Toy};
use crate::timeline::{BRANCH_NAME_MAX, BRANCHES_MAX, CHECKPOINT_INTERVAL_MIN};
use crate::{Action, ActionError, Event, EventKind, Initiator, Network, ProcessId, Span, Time, Timeline};

#[test]
fn seeking_anywhere_shows_what_a_straight_run_showed() {
    let script = [
        at(100, partition(&[0], &[1, 2])),
        at(300, Action::Crash(node(1))),
        at(400, Action::HealAll),
        at(500, Action::Restart(node(1))),
    ];
    let mut straight = timeline(5, &script);
    let snapshots: Vec<_> = (0..200)
        .map(|step| ms(step * 10))
        .map(|at| {
            straight.seek(at);
            (at, snapshot(&straight))
        })
        .collect();
    straight.seek(END);
    let full_digest = digest(&straight);

    let mut other = timeline(5, &script);
    other.seek(END);
    assert_eq!(digest(&other), full_digest, "one long seek records the same as many short ones");
    // Each jump is coprime to 200, so it visits every snapshot, in a different order.
    for jump in [1, 199, 77, 131] {
        for step in 0..snapshots.len() {
            let (at, expected) = &snapshots[step * jump % snapshots.len()];
            other.seek(*at);
            assert_eq!(&snapshot(&other), expected);
        }
    }
    assert_eq!((digest(&other), other.branches().count(), other.frontier()), (full_digest, 1, END));
}

#[test]
fn acting_in_the_past_starts_a_branch_and_leaves_the_old_future_untouched() {
    let mut run = finished_run(5, &[at(1_500, Action::Crash(node(1)))]);
    let old = digest(&run);
    run.seek(ms(900));
    let event = run.apply_action(partition(&[0], &[1, 2])).unwrap();
    assert_eq!((run.current_branch(), run.now(), run.frontier()), (1, ms(900), ms(900)));
    assert_eq!(run.branches().collect::<Vec<_>>(), [(0, Time::ZERO), (0, ms(900))]);
    assert!(matches!(run.trace().get(event), Some(Event { kind: EventKind::Cut { by: Initiator::Reader, .. }, .. })));
    run.seek(END);
    assert_ne!(digest(&run), old);
    assert!(run.world().process(ProcessId(1)).is_none(), "the lesson's script continues in the branch");

    run.switch_branch(0);
    assert_eq!((run.now(), digest(&run)), (END, old));
    assert!(run.world().cuts().is_empty());
    run.seek(ms(900));
    run.switch_branch(1);
    assert_eq!((run.now(), run.world().cuts().len()), (ms(900), 1));
}

#[test]
fn forking_at_a_scripted_action_does_not_repeat_it() {
    let mut run = finished_run(5, &[at(300, request(0, Op::AddSynced(10)))]);
    run.seek(ms(300));
    run.apply_action(request(1, Op::PingAll)).unwrap();
    assert_eq!(run.script().len(), 2);
    run.seek(END);
    let requests = run.trace().iter().filter(|event| matches!(event.kind, EventKind::Requested { .. }));
    assert_eq!(requests.count(), 2);
}

#[test]
fn acting_at_the_frontier_extends_the_same_branch() {
    let mut run = timeline(5, &[]);
    run.seek(ms(300));
    run.apply_action(Action::Crash(node(0))).unwrap();
    run.apply_action(Action::Crash(node(1))).unwrap();
    run.apply_action(Action::Restart(node(0))).unwrap();
    run.seek(ms(600));
    assert_eq!((run.branches().count(), run.script().len(), run.now()), (1, 3, ms(600)));
    run.seek(ms(300));
    let running: Vec<_> = run.world().processes().iter().map(Option::is_some).collect();
    assert_eq!(running, [true, false, true], "seeking to an action's time shows its effect");
}

#[test]
fn a_fork_inherits_only_the_reader_actions_before_it() {
    let mut run = timeline(5, &[at(100, Action::Isolate(node(2)))]);
    run.seek(ms(200));
    run.apply_action(request(0, Op::AddSynced(1))).unwrap();
    run.seek(ms(400));
    run.apply_action(Action::Crash(node(0))).unwrap();
    run.seek(ms(300));
    run.apply_action(request(1, Op::AddSynced(5))).unwrap();
    run.seek(END);
    assert_eq!(run.script().iter().map(|entry| entry.at).collect::<Vec<_>>(), [ms(100), ms(200), ms(300)]);
    assert!(run.world().process(ProcessId(0)).is_some());
    assert_eq!(digest(&run), digest(&finished_run(5, run.script())));
}

#[test]
fn a_script_with_the_readers_actions_in_it_gives_the_same_run_again() {
    // The reader's actions coincide with a scripted action, with message arrivals, and with each other.
    let mut run = timeline(5, &[at(300, partition(&[0], &[1, 2])), at(301, Action::HealAll)]);
    run.seek(ms(300));
    run.apply_action(Action::Crash(node(1))).unwrap();
    run.apply_action(request(0, Op::PingAll)).unwrap();
    for _ in 0..20 {
        let next = run.next_event_time().unwrap();
        run.seek(next);
        run.apply_action(request(2, Op::AddUnsynced(1))).unwrap();
        run.apply_action(request(2, Op::PingAll)).unwrap();
    }
    run.seek(END);
    let text = serde_json::to_string(run.script()).unwrap();
    let script: Vec<ScriptEntry> = serde_json::from_str(&text).unwrap();
    assert_eq!(script.len(), 44);
    assert_eq!(digest(&finished_run(5, &script)), digest(&run));
}

#[test]
fn a_long_run_stays_within_its_checkpoint_budget_and_replays_exactly() {
    let end = Time(600_000_000);
    let network = Network::uniform(Span::from_millis(5), Span::from_millis(9));
    let mut run = Timeline::new(Toy { process_count: 3 }, 1, network.clone(), vec![], end);
    let bytes_max = 100_000;
    run.limit_checkpoints(bytes_max, CHECKPOINT_INTERVAL_MIN);
    let moments: Vec<_> = (0..60).map(|index| Time(index * 9_876_543)).collect();
    let straight: Vec<_> = moments
        .iter()
        .map(|&at| {
            run.seek(at);
            snapshot(&run)
        })
        .collect();
    run.seek(end);
    assert!(run.trace().len() > 300_000, "{}", run.trace().len());
    for (&at, expected) in moments.iter().zip(&straight).rev() {
        run.seek(at);
        assert_eq!(&snapshot(&run), expected);
        let checkpoints = run.checkpoints();
        assert!(run.checkpoint_bytes() <= bytes_max && checkpoints.len() > 10, "{checkpoints:?}");
        let nearest = checkpoints.iter().rfind(|&&events| events <= run.world().event_count()).unwrap();
        assert!(run.world().event_count() - nearest < 120_000, "a seek replays little");
    }
    // A late fork must equal a fresh run of the same script.
    run.seek(Time(400_000_000));
    run.apply_action(Action::Crash(node(0))).unwrap();
    run.seek(Time(410_000_000));
    let mut replayed = Timeline::new(Toy { process_count: 3 }, 1, network, run.script().to_vec(), end);
    replayed.seek(Time(410_000_000));
    assert_eq!((digest(&run), snapshot(&run)), (digest(&replayed), snapshot(&replayed)));
}

#[test]
fn stepping_visits_every_moment_of_the_run_in_both_directions() {
    let moments: Vec<Time> = {
        let run = finished_run(5, &[]);
        let mut moments: Vec<_> = run.trace().iter().map(|event| event.at).collect();
        moments.dedup();
        moments
    };
    let mut run = timeline(5, &[]);
    let mut forward = vec![run.now()];
    while let Some(next) = run.next_event_time() {
        run.seek(next);
        forward.push(run.now());
    }
    assert_eq!(forward, moments);
    let mut backward = vec![run.now()];
    while let Some(previous) = run.previous_event_time() {
        run.seek(previous);
        backward.push(run.now());
    }
    backward.reverse();
    assert_eq!(backward, moments);
}

#[test]
fn branches_can_be_named_and_deleted_except_the_original_and_the_current_one() {
    let mut run = finished_run(5, &[]);
    for (at, id) in [(300, 0), (600, 1), (900, 2)] {
        run.seek(ms(at));
        run.apply_action(Action::Crash(node(id))).unwrap();
        run.seek(END);
    }
    assert_eq!(run.branches().collect::<Vec<_>>(), [(0, Time::ZERO), (0, ms(300)), (1, ms(600)), (2, ms(900))]);
    run.rename_branch(3, Some("the last".into())).unwrap();
    assert_eq!(run.rename_branch(0, Some("x".repeat(BRANCH_NAME_MAX + 1))), Err(ActionError::BranchNameTooLong));
    assert_eq!(run.rename_branch(4, None), Err(ActionError::NoSuchBranch));
    assert_eq!(run.delete_branch(0), Err(ActionError::CannotDeleteOriginalBranch));
    assert_eq!(run.delete_branch(3), Err(ActionError::CannotDeleteCurrentBranch));
    assert_eq!(run.delete_branch(4), Err(ActionError::NoSuchBranch));
    let recorded = digest(&run);
    run.delete_branch(1).unwrap();
    assert_eq!(run.branches().collect::<Vec<_>>(), [(0, Time::ZERO), (0, ms(300)), (1, ms(900))]);
    assert_eq!((run.current_branch(), run.branch_name(2), run.branch_name(1)), (2, Some("the last"), None));
    for at in [100, 400, 700, 2_000] {
        run.seek(ms(at));
        let mut straight = timeline(5, run.script());
        straight.seek(ms(at));
        assert_eq!(snapshot(&run), snapshot(&straight));
    }
    assert_eq!(digest(&run), recorded);
}

#[test]
fn two_branches_first_differ_where_one_of_them_was_acted_on() {
    let mut run = finished_run(5, &[]);
    run.seek(ms(1_500));
    let event = run.apply_action(Action::Crash(node(1))).unwrap();
    run.seek(ms(1_600));
    assert_eq!((run.first_difference(0, 1), run.first_difference(1, 0)), (Some(event), Some(event)));
    assert!(matches!(run.trace().get(event).unwrap().kind, EventKind::Crashed { .. }));
    assert!(run.first_difference(1, 1).is_none());
}

#[test]
fn the_number_of_branches_is_limited() {
    let mut run = finished_run(5, &[]);
    for _ in 1..BRANCHES_MAX {
        run.switch_branch(0);
        run.seek(ms(1_900));
        run.apply_action(Action::Crash(node(0))).unwrap();
    }
    run.switch_branch(0);
    run.seek(ms(1_900));
    let refused = run.apply_action(Action::Crash(node(0))).unwrap_err();
    assert_eq!((refused.to_string().as_str(), run.branches().count()), ("there are too many branches", BRANCHES_MAX));
    run.delete_branch(BRANCHES_MAX - 1).unwrap();
    run.apply_action(Action::Crash(node(0))).unwrap();
}

#[test]
fn checkpoints_thin_out_with_age() {
    let network = Network::uniform(Span::from_millis(5), Span::from_millis(9));
    let end = Time(600_000_000);
    let mut run = Timeline::new(Toy { process_count: 3 }, 1, network, vec![], end);
    run.limit_checkpoints(60_000, CHECKPOINT_INTERVAL_MIN);
    run.seek(end);
    let checkpoints = run.checkpoints();
    let gaps: Vec<_> = checkpoints.windows(2).map(|pair| pair[1] - pair[0]).collect();
    let half = gaps.len() / 2;
    let mean = |gaps: &[u32]| gaps.iter().sum::<u32>() / u32::try_from(gaps.len()).unwrap();
    assert!(checkpoints[0] < 20 && run.checkpoint_bytes() <= 60_000);
    assert!(mean(&gaps[..half]) > 3 * mean(&gaps[half..]), "{gaps:?}");
}

#[test]
fn a_run_of_two_hundred_processes_can_be_rewound() {
    let network = Network::uniform(Span::from_millis(5), Span::from_millis(9));
    let mut run = Timeline::new(Toy { process_count: 200 }, 1, network, vec![], Time(40_000));
    run.seek(Time(20_000));
    let expected = snapshot(&run);
    run.seek(Time(21_000));
    run.seek(Time(20_000));
    assert_eq!(snapshot(&run), expected);
}
