//! What is measured: the same runs natively and in WASM. Nothing here looks at a clock.

use labs::{Lab, decode};
use model::View;
use model::scenario::ClientConfig;
use model::testing::{self, action_at, writer};
use protocol_fleet::{FleetConfig, SharedResource};
use protocol_gossip::GossipConfig;
use protocol_load::{CallConfig, KeyDistribution, KeyPlacement, LoadConfig, Popularity, ServiceTime, Tier, Workload};
use protocol_raft::RaftConfig;
use registry::{ProtocolConfig, Run, Scenario};
use sim::{Action, Network, ProcessId, Span, Time};
use wasm_tests::golden::Line;
use wasm_tests::started;

/// Five servers and a client that writes each 100 ms, for so long.
pub fn steady(seconds: u64) -> Scenario {
    cluster(5, Network::default(), RaftConfig::default(), seconds)
}

/// A cluster of so many servers whose links are slow enough that at any moment about ten messages a server are on
/// their way: 100 servers have 1,000.
pub fn crowd(servers: u8, seconds: u64) -> Scenario {
    let network = Network::uniform(Span::from_millis(200), Span::from_millis(300));
    let election_timeout_range = (Span::from_millis(1_500), Span::from_millis(3_000));
    cluster(servers, network, RaftConfig { election_timeout_range, ..RaftConfig::default() }, seconds)
}

/// Five servers and so many clients, each of which writes each 100 ms, for ten seconds.
pub fn busy(clients: u8) -> Scenario {
    let base = steady(10);
    let client = |nth| ClientConfig { name: format!("c{nth}"), ..base.clients[0].clone() };
    Scenario { clients: (0..clients).map(client).collect(), ..base }
}

fn cluster(servers: u8, network: Network, config: RaftConfig, seconds: u64) -> Scenario {
    let nodes = (1..=servers).map(|n| format!("n{n}"));
    let (clients, until) = (vec![writer("c1", 100, 2_000)], Time(seconds * 1_000_000));
    Scenario { seed: 7, network, ..testing::scenario(ProtocolConfig::Raft(config), nodes, clients, until) }
}

/// A year of so many machines that fail monthly, in three rooms.
pub fn year(machines: u8) -> Scenario {
    let config = FleetConfig { shared_resources: vec![SharedResource::default(); 3], ..FleetConfig::default() };
    let nodes = cluster(machines + 3, Network::default(), RaftConfig::default(), 15);
    Scenario { protocol: ProtocolConfig::Fleet(config), clients: Vec::new(), ..nodes }
}

/// A minute of gossip among so many nodes, of which one crashes.
pub fn gossip(nodes: u8) -> Scenario {
    let script = vec![action_at(6_000, Action::Crash(ProcessId(6).into()))];
    let nodes = cluster(nodes, Network::default(), RaftConfig::default(), 60);
    Scenario { protocol: ProtocolConfig::Gossip(GossipConfig::default()), clients: Vec::new(), script, ..nodes }
}

/// A second of 2,000 requests for each of so many machines, a multiple of five, which share 10,000 keys on a ring. They are
/// half busy on average.
pub fn shards(machines: u8) -> Scenario {
    let key_distribution = Some(KeyDistribution {
        key_count: 10_000,
        popularity: Popularity::Zipf,
        replica_count: 5,
        replicated_key_count: 20,
        ..KeyDistribution::default()
    });
    let call_config = CallConfig { key_placement: KeyPlacement::VirtualNodes, ..CallConfig::default() };
    let workload = Workload { requests_per_second: 10_000, key_distribution, call_config, ..Workload::default() };
    let (name, nodes) = ("store".to_owned(), (0..machines).map(ProcessId).collect());
    let service_time = ServiceTime::Fixed(Span::from_millis(1));
    let tier = Tier { name, nodes, concurrency_limit: 4, service_time, ..Tier::default() };
    let base = cluster(machines, Network::uniform(Span(500), Span(1_500)), RaftConfig::default(), 1);
    let clients =
        (0..machines / 5).map(|nth| ClientConfig { name: format!("c{nth}"), ..base.clients[0].clone() }).collect();
    let protocol = ProtocolConfig::Load(LoadConfig { workload, tiers: vec![tier], ..LoadConfig::default() });
    Scenario { protocol, clients, ..base }
}

/// A run played to its end in sixty frames a second, each with its picture and its cards.
///
/// # Panics
/// If the scenario can't be run, or stops at a limit.
pub fn in_frames(scenario: &Scenario) -> Run {
    let mut run = started(scenario);
    for frame in 1..=scenario.until.0 * 60 / 1_000_000 {
        run.seek(Time(frame * 1_000_000 / 60));
        core::hint::black_box((run.brief_view(), run.summary()));
    }
    assert_eq!(run.cursor_time(), scenario.until, "it meets no limit");
    run
}

/// A run played to its end.
///
/// # Panics
/// If the scenario can't be run.
pub fn played(scenario: &Scenario) -> Run {
    let mut run = started(scenario);
    run.seek(run.end_time());
    run
}

/// A lab's first frame, from the text in its page to the picture at the moment that it opens at.
///
/// # Panics
/// If the text is not that of a lab.
pub fn first_frame(code: &str) -> View {
    let lab = decode(code).expect("the golden file's labs can be read");
    let mut run = started(&lab.scenario);
    run.seek(lab.poster);
    run.view()
}

/// The text of the lab whose scenario has the most actions.
///
/// # Panics
/// If the golden file has no lab.
pub fn a_lab(golden: &str) -> String {
    let lines = Line::read_all(golden);
    let actions = |code: &&String| decode(code).map_or(0, |lab: Lab| lab.scenario.script.len());
    lines.iter().filter_map(Line::code).max_by_key(actions).expect("the golden file has labs").clone()
}
