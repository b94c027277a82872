//! What is measured: the same runs natively and in WASM. Nothing here looks at a clock.

use lesson::{Lab, decode};
use protocols::fleet::{FleetConfig, Shared};
use protocols::load::{Calls, Demand, Home, Keys, LoadConfig, Popularity, Service, Tier};
use protocols::raft::RaftConfig;
use protocols::scenario::{ClientConfig, ProtocolConfig, Scenario};
use protocols::{Run, View};
use sim::{Network, ProcessId, Span, Time};

use crate::golden::Line;
use crate::started;

/// Five servers and a client that writes each 100 ms, for so long.
#[must_use]
pub fn steady(seconds: u64) -> Scenario {
    cluster(5, Network::default(), RaftConfig::default(), seconds)
}

/// A cluster of so many servers whose links are slow enough that at any moment about ten messages a server are on
/// their way: 100 servers have 1,000.
#[must_use]
pub fn crowd(servers: u8, seconds: u64) -> Scenario {
    let network = Network::uniform(Span::from_millis(200), Span::from_millis(300));
    let election_timeout = (Span::from_millis(1_500), Span::from_millis(3_000));
    cluster(servers, network, RaftConfig { election_timeout, ..RaftConfig::default() }, seconds)
}

/// Five servers and so many clients, each of which writes each 100 ms, for ten seconds.
#[must_use]
pub fn busy(clients: u8) -> Scenario {
    let base = steady(10);
    let client = |nth| ClientConfig { name: format!("c{nth}"), ..base.clients[0].clone() };
    Scenario { clients: (0..clients).map(client).collect(), ..base }
}

fn cluster(servers: u8, network: Network, config: RaftConfig, seconds: u64) -> Scenario {
    let client = ClientConfig {
        name: "c1".to_owned(),
        near: Vec::new(),
        write_every: Some(Span::from_millis(100)),
        does: Vec::new(),
        timeout: Span::from_secs(2),
    };
    Scenario {
        protocol: ProtocolConfig::Raft(config),
        nodes: (1..=servers).map(|n| format!("n{n}")).collect(),
        clients: vec![client],
        seed: 7,
        network,
        script: Vec::new(),
        until: Time(seconds * 1_000_000),
    }
}

/// A year of so many machines that fail monthly, in three rooms.
#[must_use]
pub fn year(machines: u8) -> Scenario {
    let config = FleetConfig { shared: vec![Shared::default(); 3], ..FleetConfig::default() };
    let nodes = cluster(machines + 3, Network::default(), RaftConfig::default(), 15);
    Scenario { protocol: ProtocolConfig::Fleet(config), clients: Vec::new(), ..nodes }
}

/// A second of 2,000 requests for each of so many machines, a multiple of five, which share 10,000 keys on a ring. They are
/// half busy on average.
#[must_use]
pub fn shards(machines: u8) -> Scenario {
    let keys = Keys { count: 10_000, popularity: Popularity::Zipf, copies: 5, copied: 20, ..Keys::default() };
    let calls = Calls { home: Home::ManyPoints, ..Calls::default() };
    let client = Demand { rate: 10_000, keys: Some(keys), calls, ..Demand::default() };
    let (name, nodes) = ("store".to_owned(), (0..machines).map(ProcessId).collect());
    let tier = Tier { name, nodes, concurrency: 4, service: Service::Fixed(Span::from_millis(1)), ..Tier::default() };
    let base = cluster(machines, Network::uniform(Span(500), Span(1_500)), RaftConfig::default(), 1);
    let clients =
        (0..machines / 5).map(|nth| ClientConfig { name: format!("c{nth}"), ..base.clients[0].clone() }).collect();
    Scenario {
        protocol: ProtocolConfig::Load(LoadConfig { client, tiers: vec![tier], ..LoadConfig::default() }),
        clients,
        ..base
    }
}

/// A run played to its end in sixty frames a second, each with its picture and its cards.
///
/// # Panics
/// If the scenario can't be run, or stops at a limit.
#[must_use]
pub fn in_frames(scenario: &Scenario) -> Box<dyn Run> {
    let mut run = started(scenario);
    for frame in 1..=scenario.until.0 * 60 / 1_000_000 {
        run.seek(Time(frame * 1_000_000 / 60));
        core::hint::black_box((run.glance(), run.cards()));
    }
    assert_eq!(run.now(), scenario.until, "it meets no limit");
    run
}

/// A run played to its end.
///
/// # Panics
/// If the scenario can't be run.
#[must_use]
pub fn played(scenario: &Scenario) -> Box<dyn Run> {
    let mut run = started(scenario);
    run.seek(run.end());
    run
}

/// A lab's first frame, from the text in its page to the picture at the moment that it opens at.
///
/// # Panics
/// If the text is not that of a lab.
#[must_use]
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
#[must_use]
pub fn a_lab(golden: &str) -> String {
    let lines = Line::read_all(golden);
    let actions = |code: &&String| decode(code).map_or(0, |lab: Lab| lab.scenario.script.len());
    lines.iter().filter_map(Line::code).max_by_key(actions).expect("the golden file has labs").clone()
}
