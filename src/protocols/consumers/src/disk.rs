//! The state that survives a crash: the broker's topic and group, and the warehouse's shipments.

use sim::{Disk, OpId, ProcessId};

use crate::config::{CONSUMERS_MAX, PARTITIONS_MAX};

/// An order in the topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Record {
    /// The order's id. Ids count up from 1, in the order in which the broker got them.
    pub order: u32,
    /// The record's key.
    pub customer: u8,
}

/// Persistent state. A process keeps a copy in memory, and applies each write to both.
#[derive(Clone, Debug, Default)]
pub struct DiskState {
    /// The broker's partitions.
    pub logs: Vec<Vec<Record>>,
    /// Each partition's next offset: as the group has committed it at the broker, or as the warehouse has stored it.
    pub offsets: [u32; PARTITIONS_MAX as usize],
    pub generation: u32,
    /// The members of that generation, each with the number of its join request.
    pub members: Vec<(ProcessId, u64)>,
    /// The owner of each partition in that generation.
    pub owners: Vec<ProcessId>,
    pub order_ids: OrderIds,
    /// Each producer's latest order, so that a retry isn't appended again.
    pub latest_produced: Vec<OpId>,
    /// By order id, the number of parcels that the warehouse has shipped.
    pub parcels: Vec<u16>,
    /// The number of each consumer's latest request to the warehouse, so that a resend ships nothing.
    pub latest_requests: [u64; CONSUMERS_MAX],
}

/// The order ids in use. A real order brings its id along, so no fault of the broker's disk resets them.
#[derive(Clone, Debug, Default)]
pub struct OrderIds {
    pub highest: u32,
    /// Each producer's latest request, with its order's id.
    latest: Vec<(OpId, u32)>,
}

impl OrderIds {
    /// Returns the id of a request's order, or `None` if its producer has placed a later one.
    pub(crate) fn for_request(&self, id: OpId) -> Option<u32> {
        match self.latest.iter().find(|(known, _)| known.client == id.client && known.seq >= id.seq) {
            Some(&(known, order)) => (known == id).then_some(order),
            None => Some(self.highest + 1),
        }
    }

    fn record(&mut self, order: u32, producer: Option<OpId>) {
        self.highest = self.highest.max(order);
        if let Some(id) = producer {
            self.latest.retain(|(known, _)| known.client != id.client);
            self.latest.push((id, order));
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum DiskWrite {
    GrowTopic(u8),
    Append { partition: u8, record: Record, producer: Option<OpId> },
    Commit { partition: u8, offset: u32 },
    Generation { generation: u32, members: Vec<(ProcessId, u64)> },
    Shipment { by: ProcessId, request: u64, partition: u8, offset: u32, order: u32 },
}

impl DiskState {
    pub fn record_count(&self) -> u32 {
        self.logs.iter().map(|log| log.len() as u32).sum()
    }

    /// Counts the records from these offsets on. An offset can be past the end of a partition that has lost records.
    pub fn lag(&self, committed: &[u32]) -> u32 {
        self.logs.iter().zip(committed).map(|(log, offset)| (log.len() as u32).saturating_sub(*offset)).sum()
    }

    pub fn parcels_for(&self, order: u32) -> u16 {
        self.parcels.get(order as usize).copied().unwrap_or(0)
    }
}

impl Disk for DiskState {
    type Write = DiskWrite;

    fn apply(&mut self, write: &DiskWrite) {
        match *write {
            DiskWrite::GrowTopic(partitions) => self.logs.resize(partitions.into(), Vec::new()),
            DiskWrite::Append { partition, record, producer } => {
                self.logs[usize::from(partition)].push(record);
                self.latest_produced.retain(|earlier| producer.is_none_or(|id| id.client != earlier.client));
                self.latest_produced.extend(producer);
                self.order_ids.record(record.order, producer);
            }
            DiskWrite::Commit { partition, offset } => self.offsets[usize::from(partition)] = offset,
            DiskWrite::Generation { generation, ref members } => {
                self.owners = members.iter().map(|(id, _)| *id).cycle().take(self.logs.len()).collect();
                (self.generation, self.members) = (generation, members.clone());
            }
            DiskWrite::Shipment { by, request, partition, offset, order } => {
                let (next, order) = (&mut self.offsets[usize::from(partition)], order as usize);
                *next = (offset + 1).max(*next);
                self.latest_requests[by.index()] = request;
                self.parcels.resize(self.parcels.len().max(order + 1), 0);
                self.parcels[order] = self.parcels[order].saturating_add(1);
            }
        }
    }

    fn on_write_lost(&mut self, write: &DiskWrite) {
        if let DiskWrite::Append { record, producer, .. } = *write {
            self.order_ids.record(record.order, producer);
        }
    }

    fn wipe(&mut self) {
        *self = Self { order_ids: core::mem::take(&mut self.order_ids), ..Self::default() };
    }

    fn bytes(&self) -> usize {
        size_of::<Self>() + self.record_count() as usize * size_of::<Record>() + size_of_val(self.parcels.as_slice())
    }
}
