//! Background faults are ordinary actions, and each node's are independent of the other nodes.

use model::view::Status;

use super::*;

/// Returns the intervals in which a node was down.
fn outages(run: &Run, name: &str) -> Vec<(Time, Time)> {
    let lane = run.overview().server_lanes.into_iter().find(|lane| lane.name == name).unwrap();
    lane.role_spans.iter().filter(|span| span.status == Status::Down).map(|span| (span.from, span.to)).collect()
}

#[test]
fn adding_a_machine_or_room_does_not_change_the_other_outages() {
    let room = SharedResource { mean_uptime_days: 20, ..SharedResource::default() };
    for seed in 0..20 {
        let config = |rooms| FleetConfig { shared_resources: vec![room; rooms], ..FleetConfig::default() };
        let of = |machines, rooms| run(&scenario(machines, config(rooms), seed));
        let (few, many) = (of(3, 1), of(9, 3));
        for name in ["M0", "M1", "M2", "S0"] {
            assert!(outages(&few, name).len() > 2);
            assert_eq!(outages(&few, name), outages(&many, name), "{name} with the seed {seed}");
        }
        assert_ne!(outages(&few, "M0"), outages(&few, "M1"));
    }
}

#[test]
fn a_fourth_machine_never_helps_a_majority_of_three() {
    let down = |machines, seed| figure(&run(&scenario(machines, FleetConfig::default(), seed)), "Hours down");
    assert!((0..200).all(|seed| down(4, seed) >= down(3, seed)));
}

#[test]
fn a_share_link_omits_background_faults_and_replays_the_same_run() {
    let mut written = scenario(5, FleetConfig::default(), 3);
    written.script = outage(2, 1, 2).into();
    let mut first = testing::run_until(&written, END);
    first.seek(Time(10));
    first.act(Action::Crash(ProcessId(0).into())).unwrap();
    first.seek(END);
    let shared = first.scenario();
    assert_eq!(
        shared.script.iter().map(|step| step.by).collect::<Vec<_>>(),
        [Initiator::Reader, Initiator::Lesson, Initiator::Lesson]
    );
    assert_eq!(run(&shared).trace_hash(), first.trace_hash());
    assert!(figure(&first, "Call-outs") > 30, "the branch has the weather too");
}

#[test]
fn quiet_time_has_no_events() {
    let run = run(&scenario(9, without_failures(FleetConfig::default()), 1));
    assert_eq!((figure(&run, "Days"), run.events(Time(1), END)), (365, Vec::new()));
}
