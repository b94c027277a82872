//! A lab that is written as TOML reads back unchanged.

use labs::Lab;
use labs::write::{Heading, lab_toml};
use protocol_raft::RaftConfig;
use registry::ProtocolConfig;
use registry::random;
use sim::{Action, By, ClockChange, Network, ProcessId, Scheduled, Target, Time};

const HEADING: Heading<'_> = Heading {
    id: "found",
    title: "Found by \"hunt\"",
    caption: "Line one.\nLine two: C:\\.",
    poster: Time(1_500_000),
    remark: "Seed 7 breaks election safety.\n\nIt was shrunk.",
};

fn read(toml: &str) -> Lab {
    let read = course::lab_file::parse("found.toml", toml).unwrap_or_else(|problems| {
        let told: Vec<String> = problems.iter().map(ToString::to_string).collect();
        panic!("{}\n{toml}", told.join("\n"))
    });
    read.0
}

#[test]
fn every_scenario_reads_back_as_it_was() {
    for (name, number) in
        ProtocolConfig::NAMES.iter().flat_map(|name| model::testing::seeds(1_000).map(move |n| (name, n)))
    {
        let scenario = random::scenario(name, number);
        assert_eq!(scenario.validate(), Ok(()), "{name} {number} can be run");
        let toml = lab_toml(&scenario, &HEADING);
        assert_eq!(read(&toml).scenario, scenario, "{name} {number}\n{toml}");
        let code = labs::encode_run(&scenario, Time(number));
        assert_eq!(labs::decode_run(&code), Ok((scenario, Time(number))), "{name} {number} as a link");
    }
}

#[test]
fn the_heading_reads_back_as_it_was() {
    let lab = read(&lab_toml(&random::scenario("raft", 1), &HEADING));
    assert_eq!((&*lab.id, &*lab.title, &*lab.caption), (HEADING.id, HEADING.title, HEADING.caption));
    assert_eq!(lab.poster, HEADING.poster);
}

#[test]
fn a_lab_is_written_to_be_read_by_people() {
    let mut scenario = random::scenario("raft", 0);
    scenario.nodes = ["A", "B", "C"].map(str::to_owned).to_vec();
    scenario.clients = Vec::new();
    scenario.seed = 7;
    scenario.until = Time(20_000_000);
    scenario.network = Network::default();
    scenario.protocol = ProtocolConfig::Raft(RaftConfig { pre_vote: true, ..RaftConfig::default() });
    let step = |ms: u64, by, action| Scheduled { at: Time(ms * 1_000), by, action };
    let b = || Target::Process(ProcessId(1));
    scenario.script = vec![
        step(1_000, By::Lesson, Action::Isolate(Target::Role { role: "leader".into(), nth: 0 })),
        step(1_250, By::Reader, Action::SetClock { who: b(), change: ClockChange::Step(-2_000_000) }),
    ];
    assert_eq!(
        lab_toml(&scenario, &HEADING),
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
