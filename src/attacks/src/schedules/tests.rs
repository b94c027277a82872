//! The schedules, as the simulator plays them.

use model::rng::SeededRng;
use model::scenario::Scenario;
use model::testing::{self, StandaloneConfig, action_at, ms};
use protocol_scripts::{HandlerCache, Request, Scripts, ScriptsConfig, Service, Source};
use sim::{Action, EventKind, ProcessId, UntracedRun};

use super::adversary::Trial;
use super::playout::Playout;
use super::{AttackedScript, Faults, LATENCY, deadline};

fn target(service: Service, nodes: usize, source: &str) -> (Scenario<StandaloneConfig<Scripts>>, AttackedScript) {
    let config = ScriptsConfig { service, source: Source(source.to_owned()) };
    let clients = service.client_names().iter().map(|name| testing::client(name, 1_000)).collect();
    let mut scenario = testing::scenario(StandaloneConfig(config.clone()), ["A", "B", "C"], clients, ms(1));
    scenario.nodes.truncate(nodes);
    scenario.network.quality.latency = sim::Latency::Fixed(LATENCY);
    let target = AttackedScript::new(&scenario, &config, Faults { crashes: true, losses: true, delays: true });
    (scenario, target)
}

#[test]
fn the_simulator_finds_a_wrong_answer_exactly_when_the_playout_does() {
    let cases = [
        (Service::Consensus, 3, "paxos/wrong-accepted-in-memory"),
        (Service::Register, 3, "quorum-register/wrong-reads-locally"),
        (Service::Transfer, 3, "two-phase-commit/wrong-commits-on-timeout"),
        (Service::Counter, 1, "count-deposits/wrong-ids-in-memory"),
    ];
    let _cache = HandlerCache::enable();
    for (service, nodes, name) in cases {
        let path = format!("{}/../../tests/repairs/{name}.rhai", env!("CARGO_MANIFEST_DIR"));
        let (mut scenario, target) = target(service, nodes, &std::fs::read_to_string(path).unwrap());
        let mut verdicts = [0; 2];
        for seed in testing::seeds(2_000) {
            let moves = Trial::draw(&target, &mut SeededRng::new(seed));
            (scenario.seed, scenario.script) = (seed, Playout::play(&target, seed, &moves).schedule());
            scenario.until = deadline(&scenario.script) + sim::Span::from_secs(100);
            let mut playout = Playout::play(&target, seed, &moves);
            playout.finish();
            let invariants = testing::run_until(&scenario, scenario.until).brief_view().invariants;
            let is_broken = invariants.iter().any(|invariant| invariant.violation.is_some());
            assert_eq!(is_broken, playout.is_broken(), "{name}, seed {seed}: {moves:?}");
            verdicts[usize::from(is_broken)] += 1;
        }
        assert!(!verdicts.contains(&0), "{name}: {verdicts:?}");
    }
}

#[test]
fn a_raft_recovers_a_log_of_400_entries_within_the_limits() {
    let (mut scenario, target) = target(Service::Counter, 3, include_str!("../../../../tests/bench/raft/raft.rhai"));
    let deposits = (0..400).map(|nth| action_at(500 + 60 * nth, target.request(0, &Request::Deposit(1))));
    let restarts = (0..3).map(ProcessId).flat_map(|node| [Action::Crash(node.into()), Action::Restart(node.into())]);
    scenario.script = deposits.chain(restarts.map(|action| action_at(26_000, action))).collect();
    scenario.script.push(action_at(27_000, target.request(1, &Request::Read)));

    let _cache = HandlerCache::enable();
    let mut run = UntracedRun::new(target.protocol.clone(), 1, scenario.network, scenario.script);
    run.run_to(ms(50_000));
    let processes = || run.world().processes().iter().flatten();
    assert_eq!(processes().find_map(|process| process.node()?.error.clone()), None);
    assert_eq!(processes().next_back().unwrap().client().unwrap().answered, (1, protocol_scripts::Value::Int(400)));
}

#[test]
fn only_a_limit_is_about_capacity_whatever_an_error_says() {
    let cases = [
        ("loop { }", true),
        ("let a = []; a.pad(2600, #{ n: 0 }); send(0, a);", true),
        ("let n = 2; loop { n *= n; }", true),
        ("let n = 0; 1 / n;", false),
        ("throw \"no entries\";", false),
        ("this.flood();", false),
    ];
    for (body, expected) in cases {
        let source = format!("fn on_start() {{ {body} }}");
        let (scenario, target) = target(Service::Counter, 1, &source);
        let mut run = UntracedRun::new(target.protocol.clone(), scenario.seed, scenario.network.clone(), Vec::new());
        run.run_to(ms(0));
        assert!(run.outcomes().iter().any(|event| matches!(event.kind, EventKind::Violated(_))), "{body}");
        assert_eq!(target.exceeds_capacity(&scenario, ms(0)), expected, "{body}");
    }
}
