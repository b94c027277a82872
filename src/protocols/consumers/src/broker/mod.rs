//! The broker: it appends orders, serves fetches, and stores the group's offsets. Reading removes nothing.

pub(crate) mod group;

use std::sync::Arc;

use model::op::{Op, Outcome};
use model::process::RoleHandler;
use sim::{Disk as _, OpId, ProcessId, Span};

use self::group::Group;
use crate::command::Command;
use crate::config::CUSTOMERS;
use crate::note::RebalanceReason;
use crate::{
    ConsumersConfig, ConsumersProcess, Ctx, DiskState, DiskWrite, Message, Note, Offsets, Record, Request, Response,
    Timer,
};

/// Stores the topic, and coordinates the group.
#[derive(Clone, Debug)]
pub struct Broker {
    pub(crate) disk: DiskState,
    pub(crate) group: Group,
    pub(crate) config: Arc<ConsumersConfig>,
}

/// Returns a topic with the backlog, in which customers take turns.
pub(crate) fn initial_disk(config: &ConsumersConfig) -> DiskState {
    let (mut disk, partitions) = (DiskState::default(), config.partitions as u8);
    disk.apply(&DiskWrite::GrowTopic(partitions));
    for nth in 0..config.backlog {
        let record = Record { order: nth + 1, customer: (nth % u32::from(CUSTOMERS)) as u8 };
        disk.apply(&DiskWrite::Append { partition: record.customer % partitions, record, producer: None });
    }
    disk
}

impl Broker {
    pub(crate) fn new(disk: DiskState, config: Arc<ConsumersConfig>) -> Self {
        Self { disk, group: Group::default(), config }
    }

    pub(crate) fn write(&mut self, write: DiskWrite, ctx: &mut Ctx<'_>) {
        self.disk.apply(&write);
        ctx.write(write);
        ctx.fsync();
    }

    fn produce(&mut self, id: OpId, op: &Op, ctx: &mut Ctx<'_>) -> Outcome {
        let count = self.disk.logs.len() as u8;
        match Command::decode(op) {
            Some(Command::Order { .. })
                if self.disk.latest_produced.iter().any(|done| done.client == id.client && done.seq >= id.seq) => {}
            Some(Command::Order { customer }) => {
                let Some(order) = self.disk.order_ids.for_request(id) else { return Outcome::Written };
                let partition = if self.config.broken_rules.random_partition {
                    ctx.random_span(Span::ZERO, Span((count - 1).into())).0 as u8
                } else {
                    customer % count
                };
                let record = Record { order, customer };
                let offset = self.disk.logs[usize::from(partition)].len() as u32;
                self.write(DiskWrite::Append { partition, record, producer: Some(id) }, ctx);
                ctx.note(Note::Appended { partition, offset, record });
            }
            Some(Command::GrowTopic { partitions }) if partitions > count => {
                self.write(DiskWrite::GrowTopic(partitions), ctx);
                ctx.note(Note::TopicGrown { partitions });
                self.begin_rebalance(RebalanceReason::TopicGrew, ctx);
            }
            Some(Command::GrowTopic { partitions }) if partitions == count => {}
            // A topic can't shrink.
            Some(Command::GrowTopic { .. }) | None => return Outcome::Refused,
        }
        Outcome::Written
    }

    fn fetch(&self, positions: &Offsets) -> Response {
        let batch = |&(partition, offset): &(u8, u32)| {
            let rest = self.disk.logs.get(usize::from(partition))?.get(offset as usize..)?;
            let records = rest[..rest.len().min(self.config.max_poll_records as usize)].to_vec();
            (!records.is_empty()).then_some(Response::Records { partition, records })
        };
        positions.iter().find_map(batch).unwrap_or(Response::Records { partition: 0, records: Vec::new() })
    }

    /// Accepts a commit from a member of the current generation, even while a rebalance is being prepared.
    fn commit(&mut self, by: ProcessId, generation: u32, mut offsets: Offsets, ctx: &mut Ctx<'_>) -> Response {
        let is_current = generation == self.disk.generation && self.group.has_member(by);
        if !is_current && !self.config.broken_rules.accept_old_generation {
            ctx.note(Note::CommitRejected { by, generation });
            return Response::Committed { is_accepted: false };
        }
        // Kafka gets a member's commits in order, over TCP. Here a late one has to be ignored.
        offsets.retain(|&(partition, offset)| !is_current || offset > self.disk.offsets[usize::from(partition)]);
        for &(partition, offset) in &offsets {
            self.write(DiskWrite::Commit { partition, offset }, ctx);
        }
        if !offsets.is_empty() {
            ctx.note(Note::OffsetsCommitted { by, offsets });
        }
        Response::Committed { is_accepted: true }
    }
}

impl RoleHandler<ConsumersProcess> for Broker {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        if self.disk.logs.is_empty() {
            self.write(DiskWrite::GrowTopic(self.config.partitions as u8), ctx);
        }
        self.load_group(ctx);
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        match message {
            Message::Request { number, request: request @ (Request::Join | Request::JoinAfterRestart) } => {
                self.on_join(from, number, request == Request::JoinAfterRestart, ctx);
            }
            Message::Request { number, request: Request::Fetch(positions) } => {
                ctx.send(from, Message::Response { number, response: self.fetch(&positions) });
            }
            Message::Request { number, request: Request::Commit { generation, offsets } } => {
                let response = self.commit(from, generation, offsets, ctx);
                ctx.send(from, Message::Response { number, response });
            }
            Message::Heartbeat { generation } => self.on_heartbeat(from, generation, ctx),
            Message::Leave { generation } => self.on_leave(from, generation, ctx),
            Message::Produce { id, op } => {
                let outcome = self.produce(id, &op, ctx);
                ctx.send(from, Message::Produced { id, outcome });
            }
            Message::Request { .. } | Message::Response { .. } | Message::Rejoin { .. } | Message::Produced { .. } => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        if timer == Timer::Session { self.expire_sessions(ctx) } else { self.finish_rebalance(ctx) }
    }

    fn bytes(&self) -> usize {
        size_of::<Self>() + self.disk.bytes()
    }
}
