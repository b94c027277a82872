//! Time travel and determinism.

use super::*;

/// Three clients that order and read, two dependencies, and a fault of each kind.
fn busy() -> (Scenario, Vec<At>) {
    let auth = Dependency::with_schedule(LookupSchedule::EachRequest);
    let dns = Dependency { called_by: DependencyCaller::Browser, cache_ttl: Some(Span::from_secs(3)), ..auth };
    let mut scenario =
        shop(AppConfig { connection_pool_size: 2, dependencies: vec![dns, auth], ..AppConfig::default() });
    scenario.clients = ["Ann", "Bob", "Cid"].map(client).to_vec();
    for (client, ms) in scenario.clients.iter_mut().zip([170, 230, 310]) {
        client.op_interval = Some(Span::from_millis(ms));
        client.op_kinds = vec![model::op::OpKind::Append, model::op::OpKind::Get];
    }
    scenario.until = Time(20_000_000);
    let script = vec![
        (2_000, lose("reply")),
        (4_000, Action::Crash(target(DATABASE))),
        (4_500, Action::Restart(target(DATABASE))),
        (6_000, Action::Pause(ProcessId(3).into())),
        (9_000, Action::Resume(ProcessId(3).into())),
        (11_000, Action::Crash(ProcessId(2).into())),
        (15_000, Action::Restart(ProcessId(2).into())),
        (16_000, Action::Crash(target(APP))),
        (16_500, Action::Restart(target(APP))),
    ];
    (scenario, script)
}

#[test]
fn a_rewound_run_matches_a_fresh_run() {
    let (scenario, script) = busy();
    let straight = run(scenario.clone(), script.clone());
    let mut rewound = run(scenario, script);
    for ms in [1_000, 19_000, 4_200, 4_600, 12_345, 0, 20_000] {
        rewound.seek(Time(ms * 1_000));
        rewound.view();
    }
    assert_eq!(rewound.trace_hash(), straight.trace_hash());
    assert_eq!(rewound.view(), straight.view());
}

#[test]
fn a_branch_matches_a_fresh_run() {
    let (scenario, script) = busy();
    let mut branch = run(scenario, script);
    branch.seek(Time(5_000_000));
    branch.act(Action::Crash(Target::Role { role: "dependency".to_owned(), index: 1 })).unwrap();
    branch.seek(branch.end_time());
    let mut again = branch.scenario().start().unwrap();
    again.seek(again.end_time());
    assert_eq!(again.trace_hash(), branch.trace_hash());
}

#[test]
fn a_busy_run_with_faults_keeps_its_invariants_and_its_hash() {
    let (scenario, script) = busy();
    let run = run(scenario, script);
    assert_eq!(broken_invariants(&run), [""; 0]);
    assert!(outcomes(&run).contains(&Some(Outcome::Refused)), "some orders fail");
    assert_eq!(format!("{:016x}", run.trace_hash()), HASH, "if an application changed on purpose, write this down");
}

/// The trace hash of the busy run.
const HASH: &str = "e89aa4ccd8d9eaca";
