//! The anomalies, and the evidence that shows each of them.

use super::history::At;
use super::level::Level;

/// One kind of anomaly in a history, with an example.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Anomaly {
    /// Which kind.
    pub kind: AnomalyKind,
    /// How many were found. There may be more, because not every cycle is looked for.
    pub count: usize,
    /// The first one found, or the shortest if it is a cycle.
    pub evidence: Evidence,
}

/// The kinds of anomaly, the gravest first.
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
    pub fn rules_out(self) -> Level {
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

    /// Its common name, and its code in the literature if it has one.
    pub fn names(self) -> (&'static str, Option<&'static str>) {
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

/// What shows an anomaly.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Evidence {
    /// A read that is wrong in any order of the transactions.
    Read(At, Flaw),
    /// Each dependency leads to the transaction of the next, and the last leads back to the first.
    Cycle(Vec<Dependency>),
    /// Both orders of two writes, each with the cycle that it closes.
    Cases(Box<[Case; 2]>),
}

impl Evidence {
    /// The transactions that it mentions, in the order of the history.
    pub fn transactions(&self) -> Vec<usize> {
        let of_cycle = |cycle: &[Dependency]| cycle.iter().map(|step| step.from).collect::<Vec<_>>();
        let ops = match self {
            Self::Read(read, flaw) => [*read].into_iter().chain(flaw.other()).collect(),
            Self::Cycle(cycle) => of_cycle(cycle),
            Self::Cases(cases) => {
                cases.iter().flat_map(|case| [vec![case.first], of_cycle(&case.cycle)]).flatten().collect()
            }
        };
        let mut transactions: Vec<usize> = ops.iter().map(|at| at.transaction).collect();
        transactions.sort_unstable();
        transactions.dedup();
        transactions
    }
}

/// What is wrong with a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flaw {
    /// Nobody wrote what it found at this position.
    Unwritten(usize),
    /// It found nothing in a register that started with a value.
    Vanished,
    /// It found the element of this append twice.
    Twice(At),
    /// It found the second of these appends of one transaction without the first before it.
    Reordered(At, At),
    /// It differs from this other read at this position.
    Diverges(At, usize),
    /// It does not end with its own transaction's writes, of which this is the latest that is out of place.
    MissesOwn(At),
    /// It found this write, which its own transaction made only later.
    Future(At),
    /// It found this write of a failed transaction.
    Aborted(At),
    /// It found the first of these writes of one transaction, and not the second.
    Intermediate(At, At),
    /// It found another version than this earlier read of the same transaction.
    Changed(At),
}

impl Flaw {
    /// The anomaly that it amounts to.
    pub fn kind(self) -> AnomalyKind {
        match self {
            Self::Unwritten(_) | Self::Vanished => AnomalyKind::UnwrittenValue,
            Self::Twice(_) => AnomalyKind::DuplicateElement,
            Self::Reordered(..) | Self::Diverges(..) => AnomalyKind::IncompatibleOrder,
            Self::MissesOwn(_) | Self::Future(_) => AnomalyKind::Internal,
            Self::Aborted(_) => AnomalyKind::AbortedRead,
            Self::Intermediate(..) => AnomalyKind::IntermediateRead,
            Self::Changed(_) => AnomalyKind::NonRepeatableRead,
        }
    }

    fn other(self) -> Option<At> {
        match self {
            Self::Unwritten(_) | Self::Vanished => None,
            Self::Twice(other)
            | Self::Reordered(other, _)
            | Self::Diverges(other, _)
            | Self::MissesOwn(other)
            | Self::Future(other)
            | Self::Aborted(other)
            | Self::Intermediate(other, _)
            | Self::Changed(other) => Some(other),
        }
    }
}

/// Two operations on one key, which put their transactions in order. For real time, only the transactions count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dependency {
    /// The operation that must come first.
    pub from: At,
    /// The operation that must come second.
    pub to: At,
    /// Which of them read and which write.
    pub conflict: Conflict,
    /// How the order of the writes is known.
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
    /// Its usual abbreviation.
    pub fn word(self) -> &'static str {
        match self {
            Self::WriteWrite => "ww",
            Self::WriteRead => "wr",
            Self::ReadWrite => "rw",
            Self::RealTime => "rt",
        }
    }
}

/// How the order behind a dependency is known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Basis {
    /// From the two transactions themselves.
    Direct,
    /// This read found both appends, in that order.
    BothSeen(At),
    /// This read found the first append, and not the second.
    FirstSeen(At),
    /// It is what a [`Case`] assumes.
    Assumed,
    /// The search found that the opposite order leads to a cycle too.
    Forced,
}

/// One order of two writes, and what follows from it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Case {
    /// The write that is assumed to come first.
    pub first: At,
    /// The write that is assumed to come second.
    pub second: At,
    /// What the cycle would be.
    pub kind: AnomalyKind,
    /// The cycle that this order closes.
    pub cycle: Vec<Dependency>,
}
