//! The isolation levels that the checker decides.

/// An isolation level. Each one implies those before it, and only the last says anything about real time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// Adya's PL-2: transactions read only final, committed writes, and no cycle consists of write and read
    /// dependencies alone.
    ReadCommitted,
    /// In addition, every cycle has two anti-dependencies in a row (Cerone & Gotsman, *Analysing Snapshot Isolation*,
    /// 2016). Equivalently, each transaction reads from one snapshot, and no two writers of a key overlap.
    SnapshotIsolation,
    /// Adya's PL-3: there is no cycle, so the transactions could have run one at a time.
    Serializable,
    /// Adya's PL-SS: in that order, a transaction that was acknowledged before another began comes first.
    StrictSerializable,
}

impl Level {
    /// All levels, the weakest first.
    pub const ALL: [Self; 4] =
        [Self::ReadCommitted, Self::SnapshotIsolation, Self::Serializable, Self::StrictSerializable];

    /// The name on the command line and in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Self::ReadCommitted => "read-committed",
            Self::SnapshotIsolation => "snapshot-isolation",
            Self::Serializable => "serializable",
            Self::StrictSerializable => "strict-serializable",
        }
    }

    /// The name in a sentence, such as after "it satisfies".
    pub fn noun(self) -> &'static str {
        match self {
            Self::ReadCommitted => "read committed",
            Self::SnapshotIsolation => "snapshot isolation",
            Self::Serializable => "serializability",
            Self::StrictSerializable => "strict serializability",
        }
    }
}
