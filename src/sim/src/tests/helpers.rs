//! Shorthands for scripting runs of the toy protocol and for inspecting them.

use super::toy::{Op, Toy};
use crate::{
    Action, DropReason, Event, EventKind, EventKindOf, Initiator, LinkOverride, MessageSelector, Network, ProcessId,
    Scheduled, Span, Target, Time, Timeline, Trace,
};

pub(super) type ScriptEntry = Scheduled<Op>;

pub(super) const END: Time = Time(2_000_000);

/// The ids of the first two nodes.
pub(super) const A: ProcessId = ProcessId(0);
pub(super) const B: ProcessId = ProcessId(1);

/// Starts a run of three nodes that lasts until [`END`].
pub(super) fn timeline(seed: u64, script: &[ScriptEntry]) -> Timeline<Toy> {
    let network = Network::uniform(Span::from_millis(5), Span::from_millis(9));
    Timeline::new(Toy { process_count: 3 }, seed, network, script.to_vec(), END)
}

/// Like [`timeline`], with the cursor at the end.
pub(super) fn finished_run(seed: u64, script: &[ScriptEntry]) -> Timeline<Toy> {
    let mut timeline = timeline(seed, script);
    timeline.seek(END);
    timeline
}

/// Schedules an action of the lesson.
pub(super) fn at(ms: u64, action: Action<Op>) -> ScriptEntry {
    Scheduled { at: Time::ZERO + Span::from_millis(ms), by: Initiator::Lesson, action }
}

pub(super) fn ms(ms: u64) -> Time {
    Time::ZERO + Span::from_millis(ms)
}

pub(super) fn node(id: u8) -> Target {
    ProcessId(id).into()
}

pub(super) fn request(id: u8, op: Op) -> Action<Op> {
    Action::Request { to: node(id), op }
}

pub(super) fn partition(left: &[u8], right: &[u8]) -> Action<Op> {
    let side = |ids: &[u8]| ids.iter().map(|&id| node(id)).collect();
    Action::Partition { groups: vec![side(left), side(right)] }
}

/// Formats the whole state at the cursor, so that two worlds can be compared.
pub(super) fn snapshot(timeline: &Timeline<Toy>) -> String {
    use core::fmt::Write;

    let world = timeline.world();
    let mut text = format!("{} {:?} {:?}\n", world.now(), world.monitor(), world.halted_by());
    for id in (0..timeline.protocol().process_count).map(ProcessId) {
        let timers: Vec<_> = world.timers(id).collect();
        writeln!(text, "{:?} {timers:?}", world.process(id)).unwrap();
        writeln!(text, "{:?} {:?} {}", world.disk(id), world.unsynced_writes(id), world.is_fsync_lying(id)).unwrap();
        let inbox: Vec<_> = world.inbox(id).collect();
        writeln!(text, "{inbox:?} {} {}", world.is_paused(id), world.ms_per_input(id)).unwrap();
        writeln!(text, "{} {}", world.clock(id), world.wall_clock_us(id)).unwrap();
    }
    let in_flight: Vec<_> = world.in_flight().collect();
    writeln!(text, "{in_flight:?}\n{:?} {}", world.cuts(), world.event_count()).unwrap();
    text
}

pub(super) fn drops(trace: &Trace<Toy>) -> Vec<(&Event<Toy>, DropReason)> {
    let reason = |event| match event {
        &Event { kind: EventKind::Dropped { reason, .. }, .. } => Some((event, reason)),
        _ => None,
    };
    trace.iter().filter_map(reason).collect()
}

pub(super) fn single_event(trace: &Trace<Toy>, is_match: impl Fn(&Event<Toy>) -> bool) -> &Event<Toy> {
    let found: Vec<_> = trace.iter().filter(|event| is_match(event)).collect();
    assert_eq!(found.len(), 1, "{found:?}");
    found[0]
}

pub(super) fn digest(timeline: &Timeline<Toy>) -> u64 {
    timeline.trace().digest()
}

pub(super) fn count_events(run: &Timeline<Toy>, is_match: impl Fn(&EventKindOf<Toy>) -> bool) -> usize {
    run.trace().iter().filter(|event| is_match(&event.kind)).count()
}

pub(super) fn shape(from: u8, to: u8, change: Option<LinkOverride>) -> Action<Op> {
    Action::Shape { from: Some(node(from)), to: Some(node(to)), both_ways: false, change }
}

pub(super) fn ping(from: u8, to: u8) -> MessageSelector {
    MessageSelector::Matching { kind: Some("ping".into()), from: Some(node(from)), to: Some(node(to)), index: 0 }
}
