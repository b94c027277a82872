//! The anomalies, and the evidence that shows each of them.

use super::history::OpId;
use super::level::Level;

/// One kind of anomaly in a history, with an example.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Anomaly {
    pub kind: AnomalyKind,
    /// A lower bound, because the checker doesn't enumerate every cycle.
    pub count: usize,
    /// The first one found, or the shortest if it is a cycle.
    pub evidence: Evidence,
}

/// Ordered from most to least severe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum AnomalyKind {
    /// A read found a value that nobody wrote.
    UnwrittenValue,
    /// A list holds an element twice.
    DuplicateElement,
    /// No single order of appends explains the reads of a list.
    IncompatibleOrder,
    /// A read contradicts the writes of its own transaction.
    Internal,
    /// G0: a cycle of write dependencies.
    DirtyWrite,
    /// G1a: a read found the write of a failed transaction.
    AbortedRead,
    /// G1b: a read found a write that was not its transaction's last to the key.
    IntermediateRead,
    /// G1c: a cycle of write and read dependencies.
    CircularFlow,
    /// A transaction read two versions of a key. Elle counts this as internal, but read committed allows it.
    NonRepeatableRead,
    /// P4: a transaction wrote a key after reading a version that another had already replaced.
    LostUpdate,
    /// G-single: a cycle with exactly one anti-dependency.
    ReadSkew,
    /// Two readers saw two writes in opposite orders: the shortest G-nonadjacent.
    LongFork,
    /// G-nonadjacent: a cycle with several anti-dependencies, no two of them in a row.
    Nonadjacent,
    /// The reads leave the order of some writes open, but every order has a cycle that this level forbids.
    NoWriteOrder(Level),
    /// Each of two transactions missed the other's write: the shortest G2-item.
    WriteSkew,
    /// G2-item: a cycle with two anti-dependencies in a row.
    AntiDependencyCycle,
    /// G-single-realtime: a transaction missed a write that had been acknowledged before it began.
    StaleRead,
    /// Any other cycle that needs the order of real time, such as a causal reverse or a read from the future.
    RealTimeCycle,
}

impl AnomalyKind {
    /// The weakest level that forbids it. Every stronger level does too.
    pub fn weakest_forbidding_level(self) -> Level {
        match self {
            Self::UnwrittenValue
            | Self::DuplicateElement
            | Self::IncompatibleOrder
            | Self::Internal
            | Self::DirtyWrite
            | Self::AbortedRead
            | Self::IntermediateRead
            | Self::CircularFlow => Level::ReadCommitted,
            Self::NonRepeatableRead | Self::LostUpdate | Self::ReadSkew | Self::LongFork | Self::Nonadjacent => {
                Level::SnapshotIsolation
            }
            Self::NoWriteOrder(level) => level,
            Self::WriteSkew | Self::AntiDependencyCycle => Level::Serializable,
            Self::StaleRead | Self::RealTimeCycle => Level::StrictSerializable,
        }
    }

    /// Returns the common name, and the code used in the literature if there is one.
    pub fn name_and_code(self) -> (&'static str, Option<&'static str>) {
        match self {
            Self::UnwrittenValue => ("value that nobody wrote", None),
            Self::DuplicateElement => ("duplicate element", None),
            Self::IncompatibleOrder => ("incompatible orders", None),
            Self::Internal => ("internal inconsistency", None),
            Self::DirtyWrite => ("dirty write", Some("G0")),
            Self::AbortedRead => ("dirty read of an aborted write", Some("G1a")),
            Self::IntermediateRead => ("dirty read of an intermediate write", Some("G1b")),
            Self::CircularFlow => ("dirty read with circular information flow", Some("G1c")),
            Self::NonRepeatableRead => ("non-repeatable read", Some("P2")),
            Self::LostUpdate => ("lost update", Some("P4")),
            Self::ReadSkew => ("read skew", Some("G-single")),
            Self::LongFork => ("long fork", Some("G-nonadjacent")),
            Self::Nonadjacent => ("cycle of nonadjacent anti-dependencies", Some("G-nonadjacent")),
            Self::NoWriteOrder(_) => ("cycle in every order of the writes", None),
            Self::WriteSkew => ("write skew", Some("G2-item")),
            Self::AntiDependencyCycle => ("anti-dependency cycle", Some("G2-item")),
            Self::StaleRead => ("stale read", Some("G-single-realtime")),
            Self::RealTimeCycle => ("cycle with real time", None),
        }
    }
}

/// The operations that demonstrate an anomaly.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Evidence {
    /// A read that is wrong in any order of the transactions.
    Read(OpId, ReadAnomaly),
    /// Each dependency leads to the transaction of the next, and the last leads back to the first.
    Cycle(Vec<Dependency>),
    /// Both orders of two writes, each with the cycle that it closes.
    Cases(Box<[Case; 2]>),
}

impl Evidence {
    /// Returns the transactions involved, in history order.
    pub fn transactions(&self) -> Vec<usize> {
        let cycle_ops = |cycle: &[Dependency]| cycle.iter().map(|step| step.from).collect::<Vec<_>>();
        let ops = match self {
            Self::Read(read, anomaly) => [*read].into_iter().chain(anomaly.related_op()).collect(),
            Self::Cycle(cycle) => cycle_ops(cycle),
            Self::Cases(cases) => {
                cases.iter().flat_map(|case| [vec![case.first], cycle_ops(&case.cycle)]).flatten().collect()
            }
        };
        let mut transactions: Vec<usize> = ops.iter().map(|op_id| op_id.transaction).collect();
        transactions.sort_unstable();
        transactions.dedup();
        transactions
    }
}

/// The reason that a read is invalid in any order of the transactions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadAnomaly {
    /// No transaction wrote the element at this position.
    Unwritten(usize),
    /// The read returned nil from a register that started with a value.
    MissesInitialValue,
    /// The list contains this append's element twice.
    DuplicateElement(OpId),
    /// The list contains the second of these appends by one transaction, without the first before it.
    Reordered(OpId, OpId),
    /// The list differs from this other read at this position.
    Diverges(OpId, usize),
    /// The result doesn't end with the transaction's own writes. This is the latest one that is missing or misplaced.
    MissesOwnWrite(OpId),
    /// The read saw this write, which its transaction made only later.
    FutureWrite(OpId),
    /// The read saw this write by a failed transaction.
    Aborted(OpId),
    /// The read saw the first of these writes by one transaction, but not the second.
    Intermediate(OpId, OpId),
    /// The read saw a different version from this earlier read in the same transaction.
    NonRepeatable(OpId),
}

impl ReadAnomaly {
    pub fn kind(self) -> AnomalyKind {
        match self {
            Self::Unwritten(_) | Self::MissesInitialValue => AnomalyKind::UnwrittenValue,
            Self::DuplicateElement(_) => AnomalyKind::DuplicateElement,
            Self::Reordered(..) | Self::Diverges(..) => AnomalyKind::IncompatibleOrder,
            Self::MissesOwnWrite(_) | Self::FutureWrite(_) => AnomalyKind::Internal,
            Self::Aborted(_) => AnomalyKind::AbortedRead,
            Self::Intermediate(..) => AnomalyKind::IntermediateRead,
            Self::NonRepeatable(_) => AnomalyKind::NonRepeatableRead,
        }
    }

    fn related_op(self) -> Option<OpId> {
        match self {
            Self::Unwritten(_) | Self::MissesInitialValue => None,
            Self::DuplicateElement(other)
            | Self::Reordered(other, _)
            | Self::Diverges(other, _)
            | Self::MissesOwnWrite(other)
            | Self::FutureWrite(other)
            | Self::Aborted(other)
            | Self::Intermediate(other, _)
            | Self::NonRepeatable(other) => Some(other),
        }
    }
}

/// Two operations on one key that order their transactions. A real-time dependency uses only the transactions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dependency {
    /// The operation that must come first.
    pub from: OpId,
    /// The operation that must come second.
    pub to: OpId,
    pub conflict: Conflict,
    pub basis: Basis,
}

/// Adya's three kinds of dependency, and real time. The later write need not be the very next one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Conflict {
    /// A write dependency: the second write follows the first.
    WriteWrite,
    /// A read dependency: the read found the write.
    WriteRead,
    /// An anti-dependency: the read found a version from before the write.
    ReadWrite,
    /// The first transaction was acknowledged before the second began.
    RealTime,
}

impl Conflict {
    pub fn abbreviation(self) -> &'static str {
        match self {
            Self::WriteWrite => "ww",
            Self::WriteRead => "wr",
            Self::ReadWrite => "rw",
            Self::RealTime => "rt",
        }
    }
}

/// The evidence for the direction of a dependency.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Basis {
    /// The two transactions themselves show it.
    Direct,
    /// This read found both appends, in that order.
    BothSeen(OpId),
    /// This read found the first append, and not the second.
    FirstSeen(OpId),
    /// A [`Case`] assumes it.
    Assumed,
    /// The search found that the opposite order leads to a cycle too.
    Forced,
}

/// One possible order of two writes, and the anomaly that it would cause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Case {
    /// The write that is assumed to come first.
    pub first: OpId,
    /// The write that is assumed to come second.
    pub second: OpId,
    pub kind: AnomalyKind,
    /// The cycle that this order closes.
    pub cycle: Vec<Dependency>,
}
