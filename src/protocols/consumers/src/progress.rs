//! The group's progress through the topic, as the disks have it now, and the orders that it will never reach.

use model::past::PastEvents;
use sim::{Event, EventId, EventKind, ProcessId, World};

use crate::invariants::orders_in_progress;
use crate::{CommitMode, Consumers, ConsumersProcess, DiskState, Message, Response};

/// Returns the state of the broker or the warehouse, whether it is up or down.
fn disk(world: &World<Consumers>, id: ProcessId) -> &DiskState {
    match world.process(id) {
        Some(ConsumersProcess::Broker(broker)) => &broker.disk,
        Some(ConsumersProcess::Warehouse(warehouse)) => &warehouse.disk,
        _ => world.disk(id),
    }
}

pub(crate) fn broker_disk<'a>(system: &Consumers, world: &'a World<Consumers>) -> &'a DiskState {
    disk(world, system.layout.broker())
}

/// Returns the offset at which a new owner of each partition would start.
pub(crate) fn committed_offsets<'a>(system: &Consumers, world: &'a World<Consumers>) -> &'a [u32] {
    let is_with_result = system.config.commit_mode == CommitMode::WithResult;
    &disk(world, if is_with_result { system.layout.warehouse() } else { system.layout.broker() }).offsets
}

/// Returns the sorted ids of the unshipped orders that nobody is working on, and that are committed or gone from the
/// topic.
pub(crate) fn lost_orders(system: &Consumers, world: &World<Consumers>) -> Vec<u32> {
    let (topic, nodes) = (broker_disk(system, world), (0..system.layout.node_count()).map(ProcessId));
    let undelivered: Vec<&Message> =
        world.in_flight().chain(nodes.flat_map(|id| world.inbox(id))).map(|flight| &flight.message).collect();
    let fetched = undelivered.iter().flat_map(|message| match message {
        Message::Response { response: Response::Records { records, .. }, .. } => records.as_slice(),
        _ => &[],
    });
    let unread = topic
        .logs
        .iter()
        .zip(committed_offsets(system, world))
        .flat_map(|(log, offset)| log.iter().skip(*offset as usize));
    let in_progress = orders_in_progress(world.processes(), undelivered.iter().copied());
    let mut is_pending = vec![false; topic.order_ids.highest as usize + 1];
    for order in unread.chain(fetched).map(|record| record.order).chain(in_progress) {
        is_pending[order as usize] = true;
    }
    (1..=topic.order_ids.highest)
        .filter(|&order| !is_pending[order as usize] && world.monitor().fate(order).parcels == 0)
        .collect()
}

/// Returns the latest assignment of a partition, if it went to another consumer than `reader`.
pub(crate) fn reassignment<'a>(
    past: &PastEvents<'a, Consumers>,
    before: EventId,
    partition: u8,
    reader: ProcessId,
) -> Option<&'a Event<Consumers>> {
    past.events_before(before).find_map(|event| match &event.kind {
        EventKind::Sent {
            to,
            message: Message::Response { response: Response::Assignment { offsets, .. }, .. },
            ..
        } => offsets.iter().any(|it| it.0 == partition).then_some((*to != reader).then_some(event)),
        _ => None,
    })?
}
