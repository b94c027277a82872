//! What the quorum store keeps and does not keep: what a judge of histories says of it, what hunts find of each broken
//! rule, and that servers agree once all is quiet.

use check::ClientHistory;
use check::history::{Level, Verdict};
use check::hunt::{Judge, Mix, Options, stage};
use model::Op;
use model::op::OpKind;
use model::scenario::{ClientConfig, Scheduled};
use model::testing::{self, action_at, get, ms, put};
use protocol_quorum::{BrokenQuorumRules, QuorumConfig, Versioning};
use registry::{ProtocolConfig, Run, Scenario};
use sim::{Action, Change, Latency, Network, Pick, ProcessId, Span, Target};

use crate::common::found;

fn server(letter: char) -> ProcessId {
    ProcessId(letter as u8 - b'A')
}

/// Servers with these letters, and a client near each that is named.
fn cluster(servers: &str, clients: &str, config: QuorumConfig) -> Scenario {
    let client = |(nth, near): (usize, char)| ClientConfig {
        linked_servers: vec![server(near)],
        ..testing::client(&format!("c{}", nth + 1), 2_000)
    };
    let mut network = Network::default();
    network.quality.latency = Latency::Fixed(Span::from_millis(10));
    let (protocol, clients) = (ProtocolConfig::Quorum(config), clients.chars().enumerate().map(client).collect());
    Scenario { seed: 0, network, ..testing::scenario(protocol, servers.chars(), clients, ms(3_000)) }
}

/// A link that is slower or faster than others, both ways.
fn link(scenario: &mut Scenario, a: char, b: char, latency: u64) {
    let latency = Latency::Fixed(Span::from_millis(latency));
    let change = Change { latency: Some(latency), ..Change::default() };
    scenario.network.links.extend([(server(a), server(b), change), (server(b), server(a), change)]);
}

/// A client of a cluster of so many servers, from 1.
fn asks(time: u64, servers: u8, nth: u8, op: Op) -> Scheduled {
    action_at(time, Action::Request { to: ProcessId(servers + nth - 1).into(), op })
}

fn ended(scenario: &Scenario) -> Run {
    let mut run = scenario.start().expect("the scenario is valid");
    run.seek(run.end_time());
    run
}

/// Whether the history of a run's clients is linearizable.
fn is_linearizable(run: &Run) -> bool {
    let history = ClientHistory::of(&run.op_history(), run.end_time(), &|id| id.0.to_string());
    let report = history.judge(&[Level::Linearizable]).expect("it is short");
    match report.verdict(Level::Linearizable).expect("that was asked") {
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
        link(&mut scenario, 'A', 'C', 60);
        // The read begins as soon as the write is acknowledged.
        let written = if w == 3 { 241 } else { 141 };
        scenario.script = vec![asks(100, 3, 1, put("1")), asks(written, 3, 2, get())];
        let run = ended(&scenario);
        assert!(keeps_promises(&run), "R = {r}, W = {w}");
        assert_eq!(is_linearizable(&run), linearizable, "R = {r}, W = {w}: {:?}", run.op_history());
    }
}

#[test]
fn a_read_at_the_moment_at_which_the_write_is_acknowledged_is_stale_too() {
    let config = QuorumConfig { r: 1, w: 1, ..QuorumConfig::default() };
    let mut scenario = cluster("ABC", "AC", config);
    link(&mut scenario, 'A', 'C', 60);
    scenario.script = vec![asks(100, 3, 1, put("1"))];
    let mut run = scenario.start().expect("the scenario is valid");
    // As a reader steps from event to event.
    while run.op_history().first().is_none_or(|write| write.completion.is_none()) {
        let next = run.next_event_time().expect("the write is acknowledged");
        run.seek(next);
    }
    run.act(Action::Request { to: ProcessId(4).into(), op: get() }).expect("c2 can be asked");
    run.seek(run.end_time());
    let history = run.op_history();
    assert_eq!(history[0].completion.as_ref().map(|(at, _)| *at), Some(history[1].invoked_at), "{history:?}");
    assert!(!is_linearizable(&run), "{history:?}");
}

/// A write that only A has; then a read by B, which hears from A; then one by C, which hears from B.
fn later_read_sees_less(config: QuorumConfig, later: u64) -> Scenario {
    let mut scenario = cluster("ABC", "ABC", config);
    link(&mut scenario, 'A', 'B', 5);
    link(&mut scenario, 'B', 'C', 50);
    link(&mut scenario, 'A', 'C', 100);
    let delay = |to| {
        let pick = Pick::Fitting {
            kind: Some("write".into()),
            from: Some(Target::Process(server('A'))),
            to: Some(Target::Process(server(to))),
            nth: 0,
        };
        action_at(111, Action::DelayMessage { pick, by: Span::from_secs(1) })
    };
    let reads = [asks(200, 3, 2, get()), asks(later, 3, 3, get())];
    scenario.script = [asks(100, 3, 1, put("1")), delay('B'), delay('C')].into_iter().chain(reads).collect();
    scenario
}

#[test]
fn two_of_three_are_not_linearizable() {
    let config =
        |read_repair| QuorumConfig { read_repair, replica_timeout: Span::from_secs(2), ..QuorumConfig::default() };
    // Without read repair the second read may come late; with it, it has to come before the first has repaired anything.
    for (read_repair, later, linearizable) in [(false, 700, false), (true, 700, true), (true, 240, false)] {
        let run = ended(&later_read_sees_less(config(read_repair), later));
        assert!(keeps_promises(&run));
        assert_eq!(is_linearizable(&run), linearizable, "{read_repair}, {later}: {:?}", run.op_history());
    }
}

#[test]
fn several_values_at_once_are_no_register() {
    let config = QuorumConfig { versioning: Versioning::VersionVectors, ..QuorumConfig::default() };
    let mut scenario = cluster("ABC", "ABC", config);
    scenario.script = vec![asks(100, 3, 1, put("1")), asks(100, 3, 2, put("2")), asks(500, 3, 3, get())];
    let run = ended(&scenario);
    let answer = run.op_history().last().and_then(|record| record.completion.clone()).expect("it was answered").1;
    assert_eq!(answer, model::Outcome::Siblings(vec![Some("1".into()), Some("2".into())]));
    assert!(!is_linearizable(&run) && keeps_promises(&run));
}

/// A cluster whose clients do something all the time.
fn busy(servers: &str, config: QuorumConfig) -> Scenario {
    let mut scenario = cluster(servers, "ABA", config);
    let does = [vec![OpKind::Put, OpKind::Get], vec![OpKind::Put, OpKind::Delete, OpKind::Get], vec![OpKind::Get]];
    for ((client, does), every) in scenario.clients.iter_mut().zip(does).zip([110, 130, 170]) {
        (client.linked_servers, client.op_kinds, client.op_interval) =
            (Vec::new(), does, Some(Span::from_millis(every)));
    }
    scenario.network = Network::default();
    // Two that write to one key.
    for nth in 0..40 {
        let op = if nth % 3 == 0 { get() } else { put(&format!("s{nth}")) };
        scenario.script.push(asks(300 * nth + 50, u8::try_from(servers.len()).expect("there are few"), 3, op));
    }
    scenario.until = ms(60_000);
    scenario
}

/// Every way to run it that makes a difference.
fn ways() -> Vec<QuorumConfig> {
    let usual = QuorumConfig { anti_entropy_interval: Some(Span::from_secs(1)), ..QuorumConfig::default() };
    let vectors = QuorumConfig { versioning: Versioning::VersionVectors, ..usual.clone() };
    let client_clock = QuorumConfig { versioning: Versioning::LwwClientClock, ..usual.clone() };
    vec![
        usual.clone(),
        QuorumConfig { n: 4, r: 1, w: 4, anti_entropy_interval: None, ..client_clock },
        QuorumConfig { r: 1, w: 1, hinted_handoff: false, read_repair: false, ..usual.clone() },
        QuorumConfig { sloppy_quorum: true, ..usual },
        QuorumConfig { sloppy_quorum: true, hint_delivery_interval: Span::from_millis(200), ..vectors.clone() },
        QuorumConfig { anti_entropy_interval: None, replica_timeout: Span::from_millis(40), ..vectors },
    ]
}

fn options(seeds: u64, promise: Option<&str>) -> Options {
    let judge = Judge { promise: promise.map(str::to_owned), ..Judge::default() };
    Options { seeds: 0..seeds, until: ms(15_000), judge, jobs: 2, ..Options::default() }
}

#[test]
fn with_all_rules_kept_no_promise_is_broken() {
    for config in ways() {
        let found = found(&busy("ABCDE", config.clone()), &options(testing::seeds(40).end, None));
        assert_eq!(found.map(|found| (found.seed, found.shrunk_broken)), None, "{config:?}");
    }
}

/// Each rule, in which cluster, and the promise that goes with it.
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
fn each_broken_rule_is_found_out_by_the_promise_that_goes_with_it() {
    for (rule, breaks, promise) in CASES {
        let mut config = QuorumConfig::default();
        breaks(&mut config);
        let found = found(&busy("ABCDE", config), &options(40, Some(promise)));
        let found = found.unwrap_or_else(|| panic!("{rule} breaks {promise} in no run"));
        assert_eq!(found.shrunk_broken.promise, promise, "{rule}");
    }
    assert_eq!(CASES.len(), 7, "every rule that can be broken has a case");
}

/// What each server holds of each key, as it is shown.
fn held(run: &Run) -> Vec<(String, Vec<String>)> {
    let mut all: Vec<(String, Vec<String>)> = Vec::new();
    for pair in run.view().nodes.iter().flat_map(|node| &node.kv_entries) {
        let value = pair.value.clone().unwrap_or_default();
        match all.iter_mut().find(|(key, _)| *key == pair.key) {
            Some((_, values)) => values.push(value),
            None => all.push((pair.key.clone(), vec![value])),
        }
    }
    all
}

#[test]
fn once_all_is_quiet_every_server_holds_the_same_if_they_compare() {
    let mut differed = 0;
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
                let mut scenario = busy("ABCDE", config);
                // The clients stop when they are out of work.
                for client in &mut scenario.clients {
                    client.op_interval = None;
                }
                scenario.until = ms(15_000);
                let mut staged = stage(&scenario, seed, &Options { mix: Mix::default(), ..options(1, None) });
                staged.until = ms(until);
                let run = ended(&staged);
                let same =
                    held(&run).iter().all(|(_, values)| values.len() == 3 && values.iter().all(|v| *v == values[0]));
                assert!(same || anti_entropy.is_none(), "{versions:?}, seed {seed}: {:?}", held(&run));
                differed += u32::from(!same);
            }
        }
    }
    assert!(differed > 0, "without comparing, some servers differ");
}

#[test]
fn a_hunt_for_liveness_reads_acknowledged_writes_back_although_no_server_keeps_a_log() {
    let mut scenario = cluster("ABC", "A", QuorumConfig::default());
    scenario.clients[0].linked_servers.clear();
    let write = Action::Request { to: ProcessId(3).into(), op: put("x") };
    scenario.script = vec![action_at(100, write), action_at(1_000, Action::HealAll)];
    let broken = |within| {
        let judge = Judge { live: Some(Span::from_millis(within)), ..Judge::default() };
        judge.judge(&scenario).unwrap().broken.map(|broken| broken.promise)
    };
    assert_eq!(broken(1_000), None);
    // A read takes four messages of 10 ms.
    assert_eq!(broken(20).as_deref(), Some(check::hunt::judge::READS_AGAIN));
}
