//! Events that processes record in the trace.

use model::view::Role;
use sim::ProcessId;

use crate::Payment;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    RoleChanged(Role, u64),
    /// The coordinator starts a transfer.
    Begins(Payment),
    /// The coordinator has waited too long for a vote.
    VoteTimedOut(Payment),
    /// The coordinator is asked about a transfer that it has no record of.
    PresumesAbort(Payment),
    /// The coordinator's log holds a decision.
    Decided {
        payment: Payment,
        commits: bool,
    },
    /// The coordinator answers an inquiry from its log.
    RepeatsDecision {
        payment: Payment,
        commits: bool,
    },
    /// A database has written a transaction to disk, and votes yes.
    Prepared(Payment),
    /// A database finds a prepared transaction on its disk after a restart.
    Recovered(Payment),
    WaitsForLock {
        payment: Payment,
        holder: Payment,
    },
    /// A database ends a transaction.
    Finished {
        payment: Payment,
        commits: bool,
        authority: Authority,
    },
    /// A database tells the other that it is in doubt too.
    AlsoInDoubt(Payment),
    ClientAsks {
        server: ProcessId,
        after_silence: bool,
    },
    ClientQueueFull,
}

impl Note {
    /// Returns the payment that it is about.
    pub(crate) fn payment(&self) -> Option<Payment> {
        match *self {
            Self::Begins(payment)
            | Self::VoteTimedOut(payment)
            | Self::PresumesAbort(payment)
            | Self::Decided { payment, .. }
            | Self::RepeatsDecision { payment, .. }
            | Self::Prepared(payment)
            | Self::Recovered(payment)
            | Self::WaitsForLock { payment, .. }
            | Self::Finished { payment, .. }
            | Self::AlsoInDoubt(payment) => Some(payment),
            Self::RoleChanged(..) | Self::ClientAsks { .. } | Self::ClientQueueFull => None,
        }
    }
}

/// The reason why a database ends a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Authority {
    /// It hasn't voted yes, so the choice is its own.
    Own,
    Coordinator,
    /// The other database knew the outcome.
    Peer,
    /// Its policy, after the deadline: a heuristic decision.
    Deadline,
    /// An operator's command: a heuristic decision too.
    Operator,
    /// It is told to commit a transaction that it has lost.
    Forgotten,
    /// The payer has too little money.
    Overdraft,
}
