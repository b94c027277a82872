//! The topic as a scene: each record's fate, and who reads which partition.

use model::view::scene::{ConsumerView, PartitionView, RecordView, TopicView};
use sim::{EventKind, ProcessId, Span, Time, Timeline, World};

use crate::broker::group::{Group, GroupState};
use crate::progress::{broker_disk, committed_offsets, lost_orders};
use crate::{Consumer, Consumers, ConsumersProcess, Note, Request, Timer};

/// The time for which a consumer is said to have had a commit rejected.
const REJECTION_SHOWN: Span = Span::from_millis(1_500);

pub(super) fn view(system: &Consumers, timeline: &Timeline<Consumers>) -> TopicView {
    let (layout, world) = (system.layout, timeline.world());
    let is_rebalancing = |group: &Group| matches!(group.state, GroupState::Forming | GroupState::Rebalancing);
    TopicView {
        broker: layout.broker(),
        warehouse: layout.warehouse(),
        partitions: partitions(system, world),
        consumers: layout.consumers().map(|id| describe_consumer(timeline, id)).collect(),
        generation: broker_disk(system, world).generation,
        is_rebalancing: group(system, world).is_some_and(is_rebalancing),
    }
}

pub(super) fn partitions(system: &Consumers, world: &World<Consumers>) -> Vec<PartitionView> {
    let (layout, disk, monitor) = (system.layout, broker_disk(system, world), world.monitor());
    let lost = lost_orders(system, world);
    let fate = |order| RecordView { is_lost: lost.binary_search(&order).is_ok(), ..monitor.fate(order) };
    let partition = |nth: usize| {
        let position = |id: ProcessId| {
            let consumer = consumer(world, id)?;
            let &(_, next) = consumer.positions.iter().find(|(partition, _)| usize::from(*partition) == nth)?;
            let is_batch = consumer.positions.last().is_some_and(|(partition, _)| usize::from(*partition) == nth);
            Some((consumer.generation, id, next, if is_batch { consumer.batch.len() as u32 } else { 0 }))
        };
        // A consumer that has lost the partition still counts while nobody else works on it.
        let reader = layout.consumers().filter_map(position).max();
        let assigned = group(system, world)
            .and_then(|group| disk.owners.get(nth).copied().filter(|id| group.has_member(*id)))
            .filter(|id| !consumer(world, *id).is_some_and(is_joining));
        PartitionView {
            records: disk.logs[nth].iter().map(|record| fate(record.order)).collect(),
            committed: committed_offsets(system, world)[nth],
            owner: reader.map(|(_, id, ..)| id).or(assigned),
            position: reader.map(|(.., next, _)| next),
            polled: reader.map_or(0, |(.., polled)| polled),
        }
    };
    (0..disk.logs.len()).map(partition).collect()
}

fn group<'a>(system: &Consumers, world: &'a World<Consumers>) -> Option<&'a Group> {
    world.process(system.layout.broker()).and_then(ConsumersProcess::broker).map(|broker| &broker.group)
}

fn consumer(world: &World<Consumers>, id: ProcessId) -> Option<&Consumer> {
    world.process(id)?.consumer()
}

fn is_joining(consumer: &Consumer) -> bool {
    matches!(consumer.pending, Some((_, Request::Join | Request::JoinAfterRestart)))
}

/// Returns whether the broker has just rejected a consumer's commit, and has accepted none of its commits since.
fn was_just_rejected(timeline: &Timeline<Consumers>, id: ProcessId) -> bool {
    let now = timeline.now();
    let recent = timeline.trace().between(Time(now.0.saturating_sub(REJECTION_SHOWN.0)), now);
    let latest = recent.rev().find_map(|event| match event.kind {
        EventKind::Noted(Note::CommitRejected { by, .. }) if by == id => Some(true),
        EventKind::Noted(Note::OffsetsCommitted { by, .. }) if by == id => Some(false),
        _ => None,
    });
    latest == Some(true)
}

fn describe_consumer(timeline: &Timeline<Consumers>, id: ProcessId) -> ConsumerView {
    let world = timeline.world();
    let consumer = consumer(world, id);
    let is_past_deadline = consumer.is_some_and(|it| it.has_left && !is_joining(it));
    let label = |wordings: &[&str]| wordings.iter().map(|&text| text.to_owned()).collect::<Vec<_>>();
    let (status, is_failing) = match consumer {
        None => (label(&["crashed"]), true),
        Some(_) if is_past_deadline => (label(&["missed its deadline", "past deadline", "too slow"]), true),
        Some(_) if was_just_rejected(timeline, id) => {
            (label(&["late commit rejected", "commit rejected", "rejected", "denied"]), true)
        }
        Some(it) if is_joining(it) => (label(&["joining"]), false),
        Some(it) if it.positions.is_empty() => (label(&["idle: no partition", "idle"]), false),
        Some(it) if it.batch.is_empty() => (Vec::new(), false),
        Some(it) => (vec![format!("batch: {} to go", it.batch.len()), format!("{} to go", it.batch.len())], false),
    };
    let deadline_percent = world
        .timer(id, Timer::PollDeadline)
        .map(|timer| (100 * world.now().since(timer.set_at).0 / timer.due.since(timer.set_at).0.max(1)).min(99) as u8);
    ConsumerView { status, is_failing, deadline_percent: deadline_percent.or(is_past_deadline.then_some(100)) }
}
