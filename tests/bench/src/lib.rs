//! The benchmarks' workloads, which are the same natively and in WASM. The timing is in `benches/`.

use labs::{Lab, decode_lab};
use model::View;
use model::scenario::ClientConfig;
use model::testing::{self, action_at, writer};
use protocol_fleet::{FleetConfig, SharedResource};
use protocol_gossip::GossipConfig;
use protocol_load::{CallConfig, KeyDistribution, KeyPlacement, LoadConfig, Popularity, ServiceTime, Tier, Workload};
use protocol_raft::RaftConfig;
use registry::{ProtocolConfig, Run, Scenario};
use sim::{Action, Network, ProcessId, Span, Time};
use wasm_tests::golden::GoldenRun;
use wasm_tests::start_run;

/// Five servers, and one client that writes every 100 ms.
pub fn steady_raft(seconds: u64) -> Scenario {
    raft_cluster(5, Network::default(), RaftConfig::default(), seconds)
}

/// A cluster whose links are slow enough to keep about ten messages per server in flight.
pub fn slow_network_raft(server_count: u8, seconds: u64) -> Scenario {
    let network = Network::uniform(Span::from_millis(200), Span::from_millis(300));
    let election_timeout_range = (Span::from_millis(1_500), Span::from_millis(3_000));
    raft_cluster(server_count, network, RaftConfig { election_timeout_range, ..RaftConfig::default() }, seconds)
}

/// Five servers for ten seconds, with clients that each write every 100 ms.
pub fn many_clients_raft(client_count: u8) -> Scenario {
    let base = steady_raft(10);
    let client = |index| ClientConfig { name: format!("c{index}"), ..base.clients[0].clone() };
    Scenario { clients: (0..client_count).map(client).collect(), ..base }
}

fn raft_cluster(server_count: u8, network: Network, config: RaftConfig, seconds: u64) -> Scenario {
    let nodes = (1..=server_count).map(|n| format!("n{n}"));
    let clients = vec![writer("c1", 100, 2_000)];
    let until = Time(seconds * 1_000_000);
    Scenario { seed: 7, network, ..testing::scenario(ProtocolConfig::Raft(config), nodes, clients, until) }
}

/// A year of machines in three rooms, each failing about once a month.
pub fn fleet_year(machine_count: u8) -> Scenario {
    let config = FleetConfig { shared_resources: vec![SharedResource::default(); 3], ..FleetConfig::default() };
    let base = raft_cluster(machine_count + 3, Network::default(), RaftConfig::default(), 15);
    Scenario { protocol: ProtocolConfig::Fleet(config), clients: Vec::new(), ..base }
}

/// A minute of gossip, during which one node crashes.
pub fn gossip_minute(node_count: u8) -> Scenario {
    let script = vec![action_at(6_000, Action::Crash(ProcessId(6).into()))];
    let base = raft_cluster(node_count, Network::default(), RaftConfig::default(), 60);
    Scenario { protocol: ProtocolConfig::Gossip(GossipConfig::default()), clients: Vec::new(), script, ..base }
}

/// One second with 2,000 requests per machine, for 10,000 keys on a hash ring. The average utilisation is 50%.
///
/// `machine_count` must be a multiple of five.
pub fn sharded_store(machine_count: u8) -> Scenario {
    let key_distribution = Some(KeyDistribution {
        key_count: 10_000,
        popularity: Popularity::Zipf,
        replica_count: 5,
        replicated_key_count: 20,
        ..KeyDistribution::default()
    });
    let call_config = CallConfig { key_placement: KeyPlacement::VirtualNodes, ..CallConfig::default() };
    let workload = Workload { requests_per_second: 10_000, key_distribution, call_config, ..Workload::default() };
    let nodes = (0..machine_count).map(ProcessId).collect();
    let service_time = ServiceTime::Fixed(Span::from_millis(1));
    let tier = Tier { name: "store".to_owned(), nodes, concurrency_limit: 4, service_time, ..Tier::default() };
    let base = raft_cluster(machine_count, Network::uniform(Span(500), Span(1_500)), RaftConfig::default(), 1);
    let clients = (0..machine_count / 5)
        .map(|index| ClientConfig { name: format!("c{index}"), ..base.clients[0].clone() })
        .collect();
    let protocol = ProtocolConfig::Load(LoadConfig { workload, tiers: vec![tier], ..LoadConfig::default() });
    Scenario { protocol, clients, ..base }
}

/// Plays a run at 60 frames per second, and builds the view and the summary for each frame.
///
/// # Panics
/// If the scenario is invalid or hits one of the simulator's limits.
pub fn run_frame_by_frame(scenario: &Scenario) -> Run {
    let mut run = start_run(scenario);
    for frame in 1..=scenario.until.0 * 60 / 1_000_000 {
        run.seek(Time(frame * 1_000_000 / 60));
        core::hint::black_box((run.brief_view(), run.summary()));
    }
    assert_eq!(run.cursor_time(), scenario.until, "the run stopped at a limit");
    run
}

/// Panics if the scenario is invalid.
pub fn run_to_end(scenario: &Scenario) -> Run {
    let mut run = start_run(scenario);
    run.seek(run.end_time());
    run
}

/// Does the work for a lab's first frame: decodes it, runs it to its poster and builds the view.
///
/// # Panics
/// If the code is invalid.
pub fn open_lab(code: &str) -> View {
    let lab = decode_lab(code).expect("the golden file's labs can be read");
    let mut run = start_run(&lab.scenario);
    run.seek(lab.poster);
    run.view()
}

/// Returns the code of the lab with the most actions in the golden file, which must contain a lab.
pub fn largest_lab_code(golden: &str) -> String {
    let lines = GoldenRun::parse_all(golden);
    let action_count = |code: &&String| decode_lab(code).map_or(0, |lab: Lab| lab.scenario.script.len());
    lines.iter().filter_map(GoldenRun::code).max_by_key(action_count).expect("the golden file has labs").clone()
}
