//! Which partitions somebody is working through.

use model::collections::members::Members;
use model::protocol_view::{Reach, ReportsService, Supply};
use model::view::service::{Obstacle, Operation, Support};
use sim::{DiskOf, ProcessId, Span, World};

use crate::broker::Broker;
use crate::broker::group::GroupState;
use crate::config::{CommitMode, SESSION_TIMEOUT};
use crate::{Consumer, Consumers, ConsumersProcess, Note};

impl ReportsService<Self> for Consumers {
    fn operations(&self) -> Vec<Operation> {
        vec![Operation::Processing, Operation::Requests]
    }

    fn can_tell(&self, operation: Operation) -> bool {
        operation == Operation::Processing
    }

    fn supplies(&self, operation: Operation, world: &World<Self>, reach: &Reach) -> Vec<Supply> {
        let broker = self.layout.broker();
        if operation == Operation::Requests {
            return vec![Supply::of_any(Members::EMPTY.with(broker), reach)];
        }
        let partitions =
            world.process(broker).and_then(ConsumersProcess::broker).map_or(world.disk(broker), |it| &it.disk);
        (0..=u8::MAX).take(partitions.logs.len().max(1)).map(|nth| self.partition_supply(nth, world, reach)).collect()
    }

    fn changes_supplies(&self, note: &Note) -> bool {
        !matches!(note, Note::Appended { .. } | Note::ProducerRetries | Note::ProducerQueueFull)
    }

    /// A batch begins with the broker's answer, and ends with the warehouse's.
    fn changes_supplies_silently(&self, receiver: ProcessId) -> bool {
        self.layout.consumers().any(|consumer| consumer == receiver)
    }

    /// A rebalance waits for a session or a poll deadline, and a consumer may have a whole batch to finish first.
    fn recovery_time(&self) -> Span {
        let batch = self.config.record_time.0 * u64::from(self.config.max_poll_records);
        Span((SESSION_TIMEOUT.0 + self.config.max_poll_interval.0 + batch) * 2)
    }
}

impl Consumers {
    /// Whether a partition's next batch takes so long that its consumer will have left the group before it commits.
    fn is_batch_too_long(&self, broker: &DiskOf<Self>, partition: u8) -> bool {
        let (config, partition) = (&self.config, usize::from(partition));
        let records = broker.logs.get(partition).map_or(0, Vec::len) as u64;
        let batch = records.saturating_sub(broker.offsets[partition].into()).min(config.max_poll_records.into());
        config.commit_mode == CommitMode::After
            && !config.broken_rules.accept_old_generation
            && batch * config.record_time.0 > config.max_poll_interval.0
    }

    fn partition_supply(&self, partition: u8, world: &World<Self>, reach: &Reach) -> Supply {
        let (broker_id, warehouse) = (self.layout.broker(), self.layout.warehouse());
        let consumer = |id: ProcessId| world.process(id).and_then(ConsumersProcess::consumer);
        let absence_of = |id: ProcessId| {
            let across = |needed| reach.absence(needed, id).or_else(|| reach.halt_of(needed));
            across(warehouse).or_else(|| across(broker_id))
        };
        let able: Members = self.layout.consumers().filter(|id| absence_of(*id).is_none()).collect();
        // A consumer finishes its batch without the broker, and through a rebalance.
        let is_finishing = |id: &ProcessId| {
            reach.reached_by(*id).contains(warehouse) && consumer(*id).is_some_and(|it| it.has_batch_from(partition))
        };
        let broker = world.process(broker_id).and_then(ConsumersProcess::broker);
        let owner = broker.and_then(|broker| broker.disk.owners.get(usize::from(partition)).copied());
        let is_stable = broker.is_some_and(|broker| broker.group.state == GroupState::Stable);
        let is_reading = |id: &ProcessId| {
            let is_current = |it: &Consumer| !it.has_left && Some(it.generation) == broker.map(|it| it.disk.generation);
            is_stable && able.contains(*id) && consumer(*id).is_some_and(is_current)
        };
        // A consumer that rejoins begins with its first partition, so it never gets past one that is stuck.
        let is_starved = broker.is_some_and(|Broker { disk, .. }| {
            (0..partition)
                .any(|nth| disk.owners.get(usize::from(nth)).copied() == owner && self.is_batch_too_long(disk, nth))
        });
        let reader = owner.filter(|id| is_reading(id) && !is_starved);
        let serving: Members = self.layout.consumers().filter(is_finishing).chain(reader).collect();
        if !serving.is_empty() {
            let is_stuck = broker.is_some_and(|broker| self.is_batch_too_long(&broker.disk, partition));
            let last_batches = reach.halt_of(broker_id).map(|broker| Support::LastBatches { broker });
            return Supply::open(serving, last_batches.or(is_stuck.then_some(Support::Livelock)));
        }
        // The other partitions finish their batches without the broker, so its absence alone doesn't explain this one.
        let last_owner = owner.or_else(|| world.disk(broker_id).owners.get(usize::from(partition)).copied());
        if let (Some(owner), Some(broker)) = (last_owner.and_then(|id| reach.halt_of(id)), reach.halt_of(broker_id)) {
            return Supply::blocked(Obstacle::Dependencies { absences: vec![owner, broker] });
        }
        let shared = reach.halt_of(warehouse).or_else(|| reach.halt_of(broker_id));
        // Any other consumer could take the partition over.
        if shared.is_none()
            && able.is_empty()
            && let Some(obstacle) =
                Obstacle::of_absences(&self.layout.consumers().filter_map(absence_of).collect::<Vec<_>>())
        {
            return Supply::blocked(obstacle);
        }
        let of_anyone = || self.layout.consumers().find_map(absence_of).filter(|_| able.is_empty() || is_starved);
        let absence = shared.or_else(|| owner.and_then(absence_of)).or_else(of_anyone);
        let is_endless = broker.is_some_and(|broker| {
            (0..=u8::MAX).take(broker.disk.logs.len()).any(|nth| self.is_batch_too_long(&broker.disk, nth))
        });
        let rebalancing = if is_endless { Obstacle::EndlessRebalancing } else { Obstacle::Rebalancing };
        let obstacle = match (absence, owner.filter(|id| is_starved && able.contains(*id))) {
            (Some(absence), Some(consumer)) => Obstacle::Starved { consumer, absence },
            (Some(absence), None) => Obstacle::Dependency(absence),
            (None, _) => rebalancing,
        };
        Supply::blocked(obstacle).with_candidates(able)
    }
}
