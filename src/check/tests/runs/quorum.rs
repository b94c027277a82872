//! The quorum store's guarantees: when it is linearizable, which promise each broken rule violates, and convergence.

use check::ClientHistory;
use check::history::{Level, Verdict};
use check::hunt::{FaultMix, HuntOptions, RunChecker, with_random_faults};
use model::Op;
use model::op::OpKind;
use model::scenario::{ClientConfig, Scheduled};
use model::testing::{self, action_at, get, ms, put};
use protocol_quorum::{BrokenQuorumRules, QuorumConfig, Versioning};
use registry::{ProtocolConfig, Run, Scenario};
use sim::{Action, Latency, LinkOverride, MessageSelector, Network, ProcessId, Span, Target};

use crate::common::find_failure;

fn server(name: char) -> ProcessId {
    ProcessId(name as u8 - b'A')
}

/// One server for each character of `servers`. Each character of `clients` adds a client linked to that server.
fn cluster(servers: &str, clients: &str, config: QuorumConfig) -> Scenario {
    let client = |(index, linked_server): (usize, char)| ClientConfig {
        linked_servers: vec![server(linked_server)],
        ..testing::client(&format!("c{}", index + 1), 2_000)
    };
    let mut network = Network::default();
    network.quality.latency = Latency::Fixed(Span::from_millis(10));
    let protocol = ProtocolConfig::Quorum(config);
    let clients = clients.chars().enumerate().map(client).collect();
    Scenario { seed: 0, network, ..testing::scenario(protocol, servers.chars(), clients, ms(3_000)) }
}

/// Sets a fixed latency in both directions.
fn set_latency(scenario: &mut Scenario, a: char, b: char, latency: u64) {
    let latency = Latency::Fixed(Span::from_millis(latency));
    let change = LinkOverride { latency: Some(latency), ..LinkOverride::default() };
    scenario.network.links.extend([(server(a), server(b), change), (server(b), server(a), change)]);
}

/// Schedules a request. Client numbers start at 1.
fn request_at(at_ms: u64, server_count: u8, client_number: u8, op: Op) -> Scheduled {
    action_at(at_ms, Action::Request { to: ProcessId(server_count + client_number - 1).into(), op })
}

fn run_to_end(scenario: &Scenario) -> Run {
    let mut run = scenario.start().expect("the scenario is valid");
    run.seek(run.end_time());
    run
}

fn is_linearizable(run: &Run) -> bool {
    let history = ClientHistory::from_records(&run.op_history(), run.end_time(), &|id| id.0.to_string());
    let report = history.check(&[Level::Linearizable]).expect("the history is short enough to check");
    match report.verdict(Level::Linearizable).expect("that level was checked") {
        Verdict::Holds => true,
        Verdict::Fails(_) => false,
        verdict => panic!("{verdict:?}"),
    }
}

fn keeps_promises(run: &Run) -> bool {
    run.view().invariants.iter().all(|promise| promise.violation.is_none())
}

#[test]
fn without_overlap_a_read_is_stale_with_no_fault() {
    for (r, w, linearizable) in [(1, 1, false), (2, 2, true), (1, 3, true)] {
        let config = QuorumConfig { r, w, ..QuorumConfig::default() };
        let mut scenario = cluster("ABC", "AC", config);
        set_latency(&mut scenario, 'A', 'C', 60);
        // The read begins as soon as the write is acknowledged.
        let written = if w == 3 { 241 } else { 141 };
        scenario.script = vec![request_at(100, 3, 1, put("1")), request_at(written, 3, 2, get())];
        let run = run_to_end(&scenario);
        assert!(keeps_promises(&run), "R = {r}, W = {w}");
        assert_eq!(is_linearizable(&run), linearizable, "R = {r}, W = {w}: {:?}", run.op_history());
    }
}

#[test]
fn a_read_at_the_moment_at_which_the_write_is_acknowledged_is_stale_too() {
    let config = QuorumConfig { r: 1, w: 1, ..QuorumConfig::default() };
    let mut scenario = cluster("ABC", "AC", config);
    set_latency(&mut scenario, 'A', 'C', 60);
    scenario.script = vec![request_at(100, 3, 1, put("1"))];
    let mut run = scenario.start().expect("the scenario is valid");
    // Step from event to event, as a reader would.
    while run.op_history().first().is_none_or(|write| write.completion.is_none()) {
        let next = run.next_event_time().expect("the write is acknowledged");
        run.seek(next);
    }
    run.act(Action::Request { to: ProcessId(4).into(), op: get() }).expect("c2 is running");
    run.seek(run.end_time());
    let history = run.op_history();
    assert_eq!(history[0].completion.as_ref().map(|(at, _)| *at), Some(history[1].invoked_at), "{history:?}");
    assert!(!is_linearizable(&run), "{history:?}");
}

/// A write reaches only A. Then B reads from A and itself, and later C reads from B and itself.
fn later_read_sees_less(config: QuorumConfig, later: u64) -> Scenario {
    let mut scenario = cluster("ABC", "ABC", config);
    set_latency(&mut scenario, 'A', 'B', 5);
    set_latency(&mut scenario, 'B', 'C', 50);
    set_latency(&mut scenario, 'A', 'C', 100);
    let delay = |to| {
        let selector = MessageSelector::Matching {
            kind: Some("write".into()),
            from: Some(Target::Process(server('A'))),
            to: Some(Target::Process(server(to))),
            index: 0,
        };
        action_at(111, Action::DelayMessage { selector, delay: Span::from_secs(1) })
    };
    let reads = [request_at(200, 3, 2, get()), request_at(later, 3, 3, get())];
    scenario.script = [request_at(100, 3, 1, put("1")), delay('B'), delay('C')].into_iter().chain(reads).collect();
    scenario
}

#[test]
fn overlapping_quorums_alone_are_not_linearizable() {
    let config =
        |read_repair| QuorumConfig { read_repair, replica_timeout: Span::from_secs(2), ..QuorumConfig::default() };
    // Without read repair the second read may come late; with it, it has to come before the first has repaired anything.
    for (read_repair, later, linearizable) in [(false, 700, false), (true, 700, true), (true, 240, false)] {
        let run = run_to_end(&later_read_sees_less(config(read_repair), later));
        assert!(keeps_promises(&run));
        assert_eq!(is_linearizable(&run), linearizable, "{read_repair}, {later}: {:?}", run.op_history());
    }
}

#[test]
fn a_read_that_returns_siblings_is_not_linearizable() {
    let config = QuorumConfig { versioning: Versioning::VersionVectors, ..QuorumConfig::default() };
    let mut scenario = cluster("ABC", "ABC", config);
    scenario.script =
        vec![request_at(100, 3, 1, put("1")), request_at(100, 3, 2, put("2")), request_at(500, 3, 3, get())];
    let run = run_to_end(&scenario);
    let answer = run.op_history().last().and_then(|record| record.completion.clone()).expect("the read completed").1;
    assert_eq!(answer, model::Outcome::Siblings(vec![Some("1".into()), Some("2".into())]));
    assert!(!is_linearizable(&run) && keeps_promises(&run));
}

/// A cluster whose clients send requests continuously.
fn busy_cluster(servers: &str, config: QuorumConfig) -> Scenario {
    let mut scenario = cluster(servers, "ABA", config);
    let op_kinds = [vec![OpKind::Put, OpKind::Get], vec![OpKind::Put, OpKind::Delete, OpKind::Get], vec![OpKind::Get]];
    for ((client, op_kinds), interval_ms) in scenario.clients.iter_mut().zip(op_kinds).zip([110, 130, 170]) {
        client.linked_servers.clear();
        client.op_kinds = op_kinds;
        client.op_interval = Some(Span::from_millis(interval_ms));
    }
    scenario.network = Network::default();
    // Make a second client write to the same key.
    for index in 0..40 {
        let op = if index % 3 == 0 { get() } else { put(&format!("s{index}")) };
        scenario.script.push(request_at(
            300 * index + 50,
            u8::try_from(servers.len()).expect("the server count fits in a u8"),
            3,
            op,
        ));
    }
    scenario.until = ms(60_000);
    scenario
}

/// Returns configurations that together cover every feature.
fn configs() -> Vec<QuorumConfig> {
    let default = QuorumConfig { anti_entropy_interval: Some(Span::from_secs(1)), ..QuorumConfig::default() };
    let vectors = QuorumConfig { versioning: Versioning::VersionVectors, ..default.clone() };
    let client_clock = QuorumConfig { versioning: Versioning::LwwClientClock, ..default.clone() };
    vec![
        default.clone(),
        QuorumConfig { n: 4, r: 1, w: 4, anti_entropy_interval: None, ..client_clock },
        QuorumConfig { r: 1, w: 1, hinted_handoff: false, read_repair: false, ..default.clone() },
        QuorumConfig { sloppy_quorum: true, ..default },
        QuorumConfig { sloppy_quorum: true, hint_delivery_interval: Span::from_millis(200), ..vectors.clone() },
        QuorumConfig { anti_entropy_interval: None, replica_timeout: Span::from_millis(40), ..vectors },
    ]
}

fn options(seeds: u64, promise: Option<&str>) -> HuntOptions {
    let checker = RunChecker { only_promise: promise.map(str::to_owned), ..RunChecker::default() };
    HuntOptions { seeds: 0..seeds, until: ms(15_000), checker, jobs: 2, ..HuntOptions::default() }
}

#[test]
fn the_correct_protocol_keeps_its_promises() {
    for config in configs() {
        let failure = find_failure(&busy_cluster("ABCDE", config.clone()), &options(testing::seeds(40).end, None));
        assert_eq!(failure.map(|failure| (failure.seed, failure.shrunk_broken)), None, "{config:?}");
    }
}

/// A rule's name, a function that breaks it, and the promise that it then violates.
type Case = (&'static str, fn(&mut QuorumConfig), &'static str);

const CASES: [Case; 7] = [
    ("ack_before_w", |config| config.broken_rules.ack_after_one_copy = true, "W copies"),
    ("answer_before_r", |config| config.broken_rules.read_from_one_replica = true, "Quorums overlap"),
    ("drop_siblings", |config| vectors(config).drop_siblings = true, "No sibling is dropped"),
    ("keep_overwritten", |config| vectors(config).keep_ancestor_versions = true, "Siblings are concurrent"),
    ("forget_hints", |config| config.broken_rules.drop_hints_before_ack = true, "Hints are delivered or kept"),
    ("repair_backwards", |config| config.broken_rules.repair_from_first_reply = true, "The last writer wins"),
    ("delete_outright", |config| config.broken_rules.delete_without_tombstone = true, "The last writer wins"),
];

fn vectors(config: &mut QuorumConfig) -> &mut BrokenQuorumRules {
    config.versioning = Versioning::VersionVectors;
    &mut config.broken_rules
}

#[test]
fn each_broken_rule_breaks_its_promise() {
    for (rule, break_rule, promise) in CASES {
        let mut config = QuorumConfig::default();
        break_rule(&mut config);
        let failure = find_failure(&busy_cluster("ABCDE", config), &options(40, Some(promise)));
        let failure = failure.unwrap_or_else(|| panic!("{rule} breaks {promise} in no run"));
        assert_eq!(failure.shrunk_broken.promise, promise, "{rule}");
    }
    assert_eq!(CASES.len(), 7, "every rule that can be broken has a case");
}

/// Returns each key with the values that its replicas store.
fn replica_values(run: &Run) -> Vec<(String, Vec<String>)> {
    let mut values_by_key: Vec<(String, Vec<String>)> = Vec::new();
    for entry in run.view().nodes.iter().flat_map(|node| &node.kv_entries) {
        let value = entry.value.clone().unwrap_or_default();
        match values_by_key.iter_mut().find(|(key, _)| *key == entry.key) {
            Some((_, values)) => values.push(value),
            None => values_by_key.push((entry.key.clone(), vec![value])),
        }
    }
    values_by_key
}

#[test]
fn anti_entropy_makes_idle_replicas_converge() {
    let mut diverged_count = 0;
    for versions in [Versioning::LwwCoordinatorClock, Versioning::VersionVectors] {
        for seed in 0..20 {
            for (anti_entropy, until) in [(None, 40_000), (Some(Span::from_millis(500)), 40_000)] {
                let config = QuorumConfig {
                    versioning: versions,
                    hinted_handoff: false,
                    read_repair: false,
                    anti_entropy_interval: anti_entropy,
                    ..QuorumConfig::default()
                };
                let mut scenario = busy_cluster("ABCDE", config);
                // Send only the scripted requests, so that the cluster becomes idle.
                for client in &mut scenario.clients {
                    client.op_interval = None;
                }
                scenario.until = ms(15_000);
                let mut faulty =
                    with_random_faults(&scenario, seed, &HuntOptions { mix: FaultMix::default(), ..options(1, None) });
                faulty.until = ms(until);
                let run = run_to_end(&faulty);
                let has_converged = replica_values(&run)
                    .iter()
                    .all(|(_, values)| values.len() == 3 && values.iter().all(|value| *value == values[0]));
                assert!(
                    has_converged || anti_entropy.is_none(),
                    "{versions:?}, seed {seed}: {:?}",
                    replica_values(&run)
                );
                diverged_count += u32::from(!has_converged);
            }
        }
    }
    assert!(diverged_count > 0, "without anti-entropy, some replicas should diverge");
}

#[test]
fn a_hunt_for_liveness_reads_acknowledged_writes_back_although_no_server_keeps_a_log() {
    let mut scenario = cluster("ABC", "A", QuorumConfig::default());
    scenario.clients[0].linked_servers.clear();
    let write = Action::Request { to: ProcessId(3).into(), op: put("x") };
    scenario.script = vec![action_at(100, write), action_at(1_000, Action::HealAll)];
    let broken = |within| {
        let checker = RunChecker { recovery_time: Some(Span::from_millis(within)), ..RunChecker::default() };
        checker.check(&scenario).unwrap().broken.map(|broken| broken.promise)
    };
    assert_eq!(broken(1_000), None);
    // A read takes four messages of 10 ms.
    assert_eq!(broken(20).as_deref(), Some(check::hunt::checker::READS_AFTER_FAULTS));
}
