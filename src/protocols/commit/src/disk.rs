//! The state that survives a crash: a coordinator's log, and a database's accounts with its prepared transactions.

use protocol_raft as raft;
use sim::{Disk, OpId};

use crate::Payment;
use crate::payment::{OPENING_BALANCE, ROWS};

/// Persistent state. Each process uses one part of it.
#[derive(Clone, Debug, Default)]
pub struct DiskState {
    pub raft: raft::PersistentState,
    pub ledger: Ledger,
}

/// A database's accounts and transactions.
#[derive(Clone, Debug)]
pub struct Ledger {
    /// The committed balances.
    pub balances: [i64; ROWS],
    /// The prepared transaction that holds each account's lock.
    pub locks: [Option<Payment>; ROWS],
    /// Every transaction that it has taken part in, sorted by id.
    states: Vec<(OpId, LocalState)>,
    /// Every operator's command, with the transaction that it named.
    pub commands: Vec<(OpId, Option<Payment>)>,
}

/// A transaction's state in one database.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LocalState {
    Prepared,
    Committed,
    Aborted,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum DiskWrite {
    Raft(raft::DiskWrite),
    Transaction { payment: Payment, side: u8, state: LocalState },
    Command { id: OpId, target: Option<Payment> },
}

impl Default for Ledger {
    fn default() -> Self {
        Self { balances: [OPENING_BALANCE; ROWS], locks: [None; ROWS], states: Vec::new(), commands: Vec::new() }
    }
}

impl Ledger {
    pub(crate) fn state_of(&self, id: OpId) -> Option<LocalState> {
        self.states.binary_search_by_key(&id, |(id, _)| *id).ok().map(|place| self.states[place].1)
    }

    pub(crate) fn record(&mut self, payment: Payment, side: usize, state: LocalState) {
        match self.states.binary_search_by_key(&payment.id, |(id, _)| *id) {
            Ok(place) => self.states[place].1 = state,
            Err(place) => self.states.insert(place, (payment.id, state)),
        }
        let row = payment.payer.row();
        self.locks[row].take_if(|holder| holder.id == payment.id);
        match state {
            LocalState::Prepared => self.locks[row] = Some(payment),
            LocalState::Committed => self.balances[row] += payment.change_at(side),
            LocalState::Aborted => {}
        }
    }

    pub(crate) fn bytes(&self) -> usize {
        size_of_val(self.states.as_slice()) + size_of_val(self.commands.as_slice())
    }
}

impl Disk for DiskState {
    type Write = DiskWrite;

    fn apply(&mut self, write: &DiskWrite) {
        match *write {
            DiskWrite::Raft(ref write) => self.raft.apply(write),
            DiskWrite::Transaction { payment, side, state } => self.ledger.record(payment, side.into(), state),
            DiskWrite::Command { id, target } => self.ledger.commands.push((id, target)),
        }
    }

    fn bytes(&self) -> usize {
        size_of::<Self>() + self.raft.bytes() + self.ledger.bytes()
    }
}
