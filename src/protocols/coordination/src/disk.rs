//! The state that survives a crash: a server's log, the book's balance and a shop's price.

use protocol_raft as raft;
use sim::{Disk, ProcessId};

pub(crate) const OPENING_BALANCE: i64 = 1_000;

/// Persistent state. Each process uses one part of it.
#[derive(Clone, Debug, Default)]
pub struct DiskState {
    /// A server's Raft state. Its store is rebuilt from the log.
    pub raft: raft::PersistentState,
    pub ledger: LedgerState,
    /// A shop's price, once it has changed from the initial one.
    pub shop_price: Option<i64>,
}

/// The book's durable state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LedgerState {
    pub balance: i64,
    /// The total paid out of the till. A cashier pays out whenever the book accepts its write.
    pub total_paid_out: i64,
    /// The highest fencing token checked so far.
    pub highest_fencing_token: u32,
    /// The fencing token of each cashier's latest write, for deduplication.
    pub last_write_token_by_cashier: Vec<(ProcessId, u32)>,
}

impl Default for LedgerState {
    fn default() -> Self {
        Self {
            balance: OPENING_BALANCE,
            total_paid_out: 0,
            highest_fencing_token: 0,
            last_write_token_by_cashier: Vec::new(),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum DiskWrite {
    Raft(raft::DiskWrite),
    Ledger(LedgerState),
    ShopPrice(i64),
}

impl Disk for DiskState {
    type Write = DiskWrite;

    fn bytes(&self) -> usize {
        size_of::<Self>() + self.raft.bytes()
    }

    fn apply(&mut self, write: &DiskWrite) {
        match write {
            DiskWrite::Raft(write) => self.raft.apply(write),
            DiskWrite::Ledger(ledger) => self.ledger = ledger.clone(),
            DiskWrite::ShopPrice(price) => self.shop_price = Some(*price),
        }
    }
}
