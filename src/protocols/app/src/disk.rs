//! The on-disk state of services and the database.

use model::collections::chunked::ChunkedVec;
use model::op::Op;
use sim::{Disk, OpId, ProcessId};

use super::message::{IdempotencyKey, RequestId};

type ActualValue = String;

/// Persistent state. A node keeps a copy in memory and applies the same [`DiskWrite`]s to the copy and to its disk.
#[derive(Clone, Debug, Default)]
pub struct DiskState {
    pub boot_count: u64,
    /// The committed writes, in order. Only the database has any.
    pub rows: ChunkedVec<Row>,
    /// The idempotency keys of failed conditional writes, each with the value that was found.
    pub failed_conditional_writes: ChunkedVec<(IdempotencyKey, Option<String>)>,
}

/// A committed write.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Row {
    pub op_id: OpId,
    pub op: Op,
    pub idempotency_key: Option<IdempotencyKey>,
    /// The service that sent the statement.
    pub sent_by: ProcessId,
    pub request_id: RequestId,
    /// The database's boot count at the time of the commit.
    pub boot_count: u64,
}

/// An atomic change to the disk. A row and its idempotency key are one transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum DiskWrite {
    SetBootCount(u64),
    AppendRow(Row),
    /// Records that the conditional write with this key failed, and the value that was found.
    FailedConditionalWrite(IdempotencyKey, Option<ActualValue>),
}

impl DiskState {
    /// Returns the number of rows, which is also the last row's index.
    pub fn row_count(&self) -> u64 {
        self.rows.len() as u64
    }

    /// Returns the row at `index`, counting from 1.
    pub fn row(&self, index: u64) -> Option<&Row> {
        self.rows.get(usize::try_from(index.checked_sub(1)?).ok()?)
    }
}

impl Disk for DiskState {
    type Write = DiskWrite;

    fn bytes(&self) -> usize {
        size_of::<Self>() + self.rows.bytes_per_clone() + self.failed_conditional_writes.bytes_per_clone()
    }

    fn apply(&mut self, write: &DiskWrite) {
        match write {
            DiskWrite::SetBootCount(count) => self.boot_count = *count,
            DiskWrite::AppendRow(row) => self.rows.push(row.clone()),
            DiskWrite::FailedConditionalWrite(key, current) => {
                self.failed_conditional_writes.push((*key, current.clone()));
            }
        }
    }
}
