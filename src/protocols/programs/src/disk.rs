//! The state that survives a crash. Each role uses only some of the fields.

use sim::{Disk, ProcessId};

use crate::bit_set::{BitSet, NamedSets, entry};
use crate::config::{ROWS_MAX, SERVICES_MAX};
use crate::language::TableStatement;
use crate::message::{CustomerOrder, ItemName, MessageId, OrderNumber, ProgramVersionIndex, RequestSeq, ServiceIndex};
use crate::table::Table;

/// A process keeps a copy of this in memory, and applies every write to both the copy and the disk.
#[derive(Clone, Debug, Default)]
pub struct DurableState {
    /// The sequence number of the latest request sent.
    pub(super) sent: u32,
    /// The sequence numbers received, by sender.
    pub(super) received: Vec<BitSet>,
    /// An instance's current and previous version, once it has been redeployed.
    pub(super) versions: Option<(u8, u8)>,
    /// The deployments that this instance has run, by target service.
    pub(super) deployments: [Option<DeploymentHistory>; SERVICES_MAX],
    /// The order numbers already handled, by item handed out.
    pub(super) handled_orders: NamedSets,
    pub(super) commits: u32,
    pub(super) rows: Rows,
    pub(super) table: Table,
    /// The unacknowledged outbox rows or queue messages, oldest first.
    pub(super) outbox: Vec<PendingMessage>,
    /// The number of messages ever added to `outbox`.
    pub(super) enqueued: u32,
}

/// One service's deployment history, as recorded by the deployer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct DeploymentHistory {
    /// The version deployed last, even if it has not reached every instance.
    pub(super) current: u8,
    /// The version that a rollback returns to.
    pub(super) previous: u8,
    pub(super) unfinished: bool,
    /// Set once a deployment is left unfinished: instances then disagree on the previous version, so rollbacks name it.
    pub(super) diverged: bool,
}

pub(super) type Rows = [StoredRow; ROWS_MAX];

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct StoredRow {
    pub(super) value: i64,
    /// The number of commits that have written the row.
    pub(super) version: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RowWrite {
    pub(super) row: u8,
    pub(super) value: i64,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OutgoingMessage {
    pub(super) service: u8,
    pub(super) order: CustomerOrder,
}

/// An outbox row in the database, or a message in the queue.
#[derive(Clone, Debug)]
pub(super) struct PendingMessage {
    pub(super) number: u32,
    pub(super) service: u8,
    pub(super) order: CustomerOrder,
}

/// An atomic change to the disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum DiskWrite {
    IncrementRequestSeq,
    /// The sender and sequence number of a request that arrived.
    RecordReceivedSeq(ProcessId, RequestSeq),
    SetCurrentAndPrevVersion(ProgramVersionIndex, ProgramVersionIndex),
    RecordOrderForDedup(ItemName, OrderNumber),
    Commit(Vec<RowWrite>, Vec<OutgoingMessage>),
    ApplyTableStatement(TableStatement, OrderNumber),
    RemoveAckedMessage(MessageId),
    /// Written as a deployment or rollback of this service starts, advances and ends.
    SetDeploymentHistory(ServiceIndex, DeploymentHistory),
}

impl Disk for DurableState {
    type Write = DiskWrite;

    fn bytes(&self) -> usize {
        size_of::<Self>() + size_of_val(&self.outbox[..]) + self.received.iter().map(BitSet::bytes).sum::<usize>()
    }

    fn apply(&mut self, write: &DiskWrite) {
        match write {
            DiskWrite::IncrementRequestSeq => self.sent += 1,
            DiskWrite::RecordReceivedSeq(from, seq) => {
                while self.received.len() <= from.index() {
                    self.received.push(BitSet::default());
                }
                self.received[from.index()].add(*seq);
            }
            DiskWrite::SetCurrentAndPrevVersion(now, before) => self.versions = Some((*now, *before)),
            DiskWrite::RecordOrderForDedup(item, order) => entry(&mut self.handled_orders, item).add(*order),
            DiskWrite::Commit(rows, outbox) => {
                self.commits += 1;
                for RowWrite { row, value } in rows {
                    let row = &mut self.rows[usize::from(*row)];
                    *row = StoredRow { value: *value, version: row.version + 1 };
                }
                for OutgoingMessage { service, order } in outbox {
                    self.enqueued += 1;
                    self.outbox.push(PendingMessage { number: self.enqueued, service: *service, order: order.clone() });
                }
            }
            DiskWrite::ApplyTableStatement(change, order) => self.table.apply(change, *order),
            DiskWrite::RemoveAckedMessage(number) => self.outbox.retain(|pending| pending.number != *number),
            DiskWrite::SetDeploymentHistory(service, history) => {
                self.deployments[usize::from(*service)] = Some(*history);
            }
        }
    }

    /// Sequence and message numbers model connections and delivery tags, which are never reused even without a disk.
    fn on_write_lost(&mut self, write: &DiskWrite) {
        match write {
            DiskWrite::IncrementRequestSeq | DiskWrite::RecordReceivedSeq(..) => self.apply(write),
            DiskWrite::Commit(_, outbox) => outbox.iter().for_each(|_| self.enqueued += 1),
            _ => {}
        }
    }

    fn wipe(&mut self) {
        let received = core::mem::take(&mut self.received);
        *self = Self { sent: self.sent, received, enqueued: self.enqueued, ..Self::default() };
    }
}
