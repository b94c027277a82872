//! A run's memory grows no faster than the run, or counts towards the limit that halts it.
//!
//! These tests have a binary of their own, because they replace the allocator.

use model::op::OpKind::{self, Append, Cas, Delete, Get, Put, Take};
use model::scenario::{ClientConfig, RUN_END_MAX};
use model::testing::{self, action_at, seeds};
use registry::{ProtocolConfig, Run, Scenario, random};
use sim::limits::PAYLOAD_BYTES_MAX;
use sim::{Action, Limit, Network, ProcessId, Span};

/// Appends make a value grow, and each other kind of operation may copy it.
const WORKLOADS: [&[OpKind]; 5] =
    [&[Append], &[Append, Get], &[Append, Take], &[Append, Cas], &[Put, Append, Get, Cas, Take, Delete]];

/// The interpreter limits what these keep, and stops a script that keeps more.
const SCRIPTED: [&str; 2] = ["scripts", "ownraft"];

/// The growth in bytes per event that comes from vectors doubling their capacity.
const TOLERANCE: i64 = 30;

/// The events before the first half. They are left out, since a run can be cheaper while its cluster starts.
const WARM_UP: usize = 4_000;

/// The events in each of the two halves that are compared.
const HALF: usize = 16_000;

fn busy_clients(op_kinds: &[OpKind], every: Span) -> Vec<ClientConfig> {
    let client =
        |name| ClientConfig { op_interval: Some(every), op_kinds: op_kinds.to_vec(), ..ClientConfig::idle(name) };
    ["c0", "c1", "c2"].map(client).into()
}

/// Returns random settings under a workload. With faults, one server is cut off and another's fsync lies for good.
fn busy_scenario(protocol: &str, number: u64, op_kinds: &[OpKind], has_faults: bool) -> Scenario {
    let random = random::scenario(protocol, number);
    let last = ProcessId(random.nodes.len() as u8 - 1);
    let faults = [Action::Isolate(last.into()), Action::SetFsync { target: ProcessId(0).into(), is_lying: true }];
    Scenario {
        clients: busy_clients(op_kinds, Span::from_millis(20)),
        network: Network::default(),
        script: faults.into_iter().filter(|_| has_faults).map(|fault| action_at(500, fault)).collect(),
        until: RUN_END_MAX,
        ..random
    }
}

/// Plays on until the run has this many events. Returns the bytes per new event that no limit counts, unless the run
/// ends first.
fn uncounted_bytes_per_event(run: &mut Run, events: usize) -> Option<i64> {
    let before = run.memory_usage();
    let heap = allocation_counter::measure(|| {
        let mut last = None;
        while run.memory_usage().event_count < events && last.replace(run.cursor_time()) != Some(run.cursor_time()) {
            run.seek(run.cursor_time() + Span::from_millis(100));
        }
    });
    let after = run.memory_usage();
    let signed = |count: usize| i64::try_from(count).expect("a run fits into memory");
    let counted =
        signed(after.checkpoint_bytes + after.payload_bytes) - signed(before.checkpoint_bytes + before.payload_bytes);
    let new_events = signed(after.event_count - before.event_count);
    (after.event_count >= events && new_events > 0).then(|| (heap.bytes_current - counted) / new_events)
}

#[test]
fn the_second_half_of_a_run_needs_no_more_uncounted_memory_than_the_first() {
    let (mut too_fast, mut measured) = (Vec::new(), 0);
    for protocol in ProtocolConfig::all().filter(|protocol| !SCRIPTED.contains(&protocol.name())) {
        for (seed, (nth, op_kinds)) in seeds(10).flat_map(|seed| (0..).zip(WORKLOADS).map(move |it| (seed, it))) {
            let number = 5 * seed + nth;
            let mut run = busy_scenario(protocol.name(), number, op_kinds, number % 2 == 1).start().unwrap();
            let ends = [WARM_UP, WARM_UP + HALF, WARM_UP + 2 * HALF];
            let stretches = ends.map(|events| uncounted_bytes_per_event(&mut run, events));
            let [_warm_up, Some(first), Some(second)] = stretches else { continue };
            measured += 1;
            if second > first.max(0) + TOLERANCE {
                too_fast.push(format!("{} {number} {op_kinds:?}: {first}, then {second} bytes", protocol.name()));
            }
        }
    }
    assert!(measured >= 50, "only {measured} runs were long enough");
    assert!(too_fast.is_empty(), "see `Protocol::payload_bytes`: {too_fast:#?}");
}

#[test]
fn endless_appends_halt_the_run_before_it_needs_twice_the_limit() {
    let clocks = ProtocolConfig::all().find(|protocol| protocol.name() == "clocks").unwrap();
    let clients = busy_clients(&[Append, Get], Span::from_millis(50));
    let mut run = testing::scenario(clocks, ["N0", "N1", "N2"], clients, RUN_END_MAX).start().unwrap();
    let heap = allocation_counter::measure(|| run.seek(RUN_END_MAX));
    assert_eq!(run.overview().halted_by, Some(Limit::PayloadBytes));
    assert!(heap.bytes_max < 2 * u64::from(PAYLOAD_BYTES_MAX), "{} bytes", heap.bytes_max);
    assert_eq!(
        run.headline().unwrap().text.default_wording(),
        "The run stops here: more than 150 MB of values have been written and sent."
    );
}
