//! A lab that is written as TOML reads back unchanged.

use labs::Lab;
use labs::toml_writer::{LabHeader, to_lab_toml};
use protocol_raft::RaftConfig;
use registry::ProtocolConfig;
use registry::random;
use sim::{Action, ClockChange, Initiator, Network, ProcessId, Scheduled, Target, Time};

const HEADER: LabHeader<'_> = LabHeader {
    id: "found",
    title: "Found by \"hunt\"",
    caption: "Line one.\nLine two: C:\\.",
    poster: Time(1_500_000),
    comment: "Seed 7 breaks election safety.\n\nIt was shrunk.",
};

fn parse_lab(toml: &str) -> Lab {
    let (lab, _claims) = course::lab_file::parse("found.toml", toml).unwrap_or_else(|problems| {
        let messages: Vec<String> = problems.iter().map(ToString::to_string).collect();
        panic!("{}\n{toml}", messages.join("\n"))
    });
    lab
}

#[test]
fn random_scenarios_round_trip_as_toml_and_as_codes() {
    for (protocol, seed) in
        ProtocolConfig::NAMES.iter().flat_map(|protocol| model::testing::seeds(1_000).map(move |seed| (protocol, seed)))
    {
        let scenario = random::scenario(protocol, seed);
        assert_eq!(scenario.validate(), Ok(()), "{protocol} {seed} should be valid");
        let toml = to_lab_toml(&scenario, &HEADER);
        assert_eq!(parse_lab(&toml).scenario, scenario, "{protocol} {seed}\n{toml}");
        let code = labs::encode_run(&scenario, Time(seed));
        assert_eq!(labs::decode_run(&code), Ok((scenario, Time(seed))), "{protocol} {seed} as a link");
    }
}

#[test]
fn the_header_round_trips() {
    let lab = parse_lab(&to_lab_toml(&random::scenario("raft", 1), &HEADER));
    assert_eq!((&*lab.id, &*lab.title, &*lab.caption), (HEADER.id, HEADER.title, HEADER.caption));
    assert_eq!(lab.poster, HEADER.poster);
}

#[test]
fn the_toml_looks_handwritten() {
    let mut scenario = random::scenario("raft", 0);
    scenario.nodes = ["A", "B", "C"].map(str::to_owned).to_vec();
    scenario.clients = Vec::new();
    scenario.seed = 7;
    scenario.until = Time(20_000_000);
    scenario.network = Network::default();
    scenario.protocol = ProtocolConfig::Raft(RaftConfig { pre_vote: true, ..RaftConfig::default() });
    let step = |ms: u64, by, action| Scheduled { at: Time(ms * 1_000), by, action };
    let node_b = || Target::Process(ProcessId(1));
    scenario.script = vec![
        step(1_000, Initiator::Lesson, Action::Isolate(Target::Role { role: "leader".into(), index: 0 })),
        step(1_250, Initiator::Reader, Action::SetClock { target: node_b(), change: ClockChange::Step(-2_000_000) }),
    ];
    assert_eq!(
        to_lab_toml(&scenario, &HEADER),
        r#"# Seed 7 breaks election safety.
#
# It was shrunk.
id = "found"
title = "Found by \"hunt\""
caption = "Line one.\nLine two: C:\\."
protocol = "raft"
nodes = ["A", "B", "C"]
seed = 7
until = "20s"
poster = "1.5s"

[network]
latency = "10ms..20ms"

[raft]
election_timeout = "150ms..300ms"
heartbeat = "50ms"
pre_vote = true

[[at]]
time = "1s"
do = { isolate = "leader" }

[[at]]
time = "1.25s"
by = "reader"
do = { clock = { node = "B", step = "-2s" } }
"#
    );
}
