//! The consistency models, from strongest to weakest, each with its definition and source.
//!
//! Linearizability is checked for every data type, and sequential consistency for registers and key–value stores. The
//! weaker models support only reads, writes and compare-and-sets, because the response to an append doesn't reveal the
//! value it extended. Anything else is [`super::Verdict::Unsupported`].
//!
//! Those weaker models depend on the reads-from relation: which write each read saw. If a key's values are unique, the
//! relation is known and the check takes polynomial time. Otherwise every combination of matching writes is tried,
//! within the limits.
//!
//! Three session guarantees constrain the order in which a process sees writes. A process sees writes only by reading,
//! so monotonic writes and writes-follow-reads are checked on views that preserve the order of its reads. A history
//! without monotonic reads therefore satisfies neither.
//!
//! After an operation of unknown outcome, a client continues as a new process, and so as a new session. The models
//! below sequential consistency treat a pending compare-and-set as a plain write.

use core::fmt;
use core::str::FromStr;

use serde::{Deserialize, Serialize};

/// A consistency model. The binary encoding of labs numbers the variants by position, so add new ones last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Level {
    /// Some total order of the operations explains the responses and respects real time: an operation that returned
    /// before another was invoked comes first. Herlihy & Wing 1990;
    /// <https://jepsen.io/consistency/models/linearizable>.
    Linearizable,
    /// Some total order of the operations explains the responses and respects each process's program order. Lamport,
    /// *How to make a multiprocessor computer that correctly executes multiprocess programs* (1979);
    /// <https://jepsen.io/consistency/models/sequential>.
    Sequential,
    /// For each process, some order of its reads and all writes explains its responses and respects causality: the
    /// transitive closure of program order and reads-from. Ahamad, Neiger, Burns, Kohli & Hutto, *Causal memory:
    /// definitions, implementation, and programming* (1995). Checked as CM in Bouajjani, Enea, Guerraoui & Hamza, *On
    /// verifying causal consistency* (2017), section 4.
    Causal,
    /// For each process, some order of its reads and all writes explains its responses and respects every process's
    /// program order. Lipton & Sandberg, *PRAM: a scalable shared memory* (1988);
    /// <https://jepsen.io/consistency/models/pram>.
    Pram,
    /// A read sees either its process's latest write to the key, or a write by another process. Terry,
    /// Demers, Petersen, Spreitzer, Theimer & Welch, *Session guarantees for weakly consistent replicated data*
    /// (1994), section 3.1; <https://jepsen.io/consistency/models/read-your-writes>.
    ReadYourWrites,
    /// For each process, some order of all writes explains its reads in program order, so it never goes back to an
    /// older value. Terry et al. 1994, section 3.2; <https://jepsen.io/consistency/models/monotonic-reads>.
    MonotonicReads,
    /// Monotonic reads, where the order also keeps each process's writes in sequence. Terry et al. 1994, section 3.4;
    /// <https://jepsen.io/consistency/models/monotonic-writes>.
    MonotonicWrites,
    /// Monotonic reads, where the order also puts each write after the writes that its process had read. Terry et al.
    /// 1994, section 3.3; <https://jepsen.io/consistency/models/writes-follow-reads>.
    WritesFollowReads,
}

impl Level {
    /// Ordered from strongest to weakest.
    pub const ALL: [Self; 8] = [
        Self::Linearizable,
        Self::Sequential,
        Self::Causal,
        Self::Pram,
        Self::ReadYourWrites,
        Self::MonotonicReads,
        Self::MonotonicWrites,
        Self::WritesFollowReads,
    ];

    /// The name on the command line and in JSON.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Linearizable => "linearizable",
            Self::Sequential => "sequential",
            Self::Causal => "causal",
            Self::Pram => "pram",
            Self::ReadYourWrites => "read-your-writes",
            Self::MonotonicReads => "monotonic-reads",
            Self::MonotonicWrites => "monotonic-writes",
            Self::WritesFollowReads => "writes-follow-reads",
        }
    }

    /// The words that complete "the history is …".
    pub const fn adjective(self) -> &'static str {
        match self {
            Self::Linearizable => "linearizable",
            Self::Sequential => "sequentially consistent",
            Self::Causal => "causally consistent",
            Self::Pram => "PRAM consistent",
            Self::ReadYourWrites => "consistent with reading your writes",
            Self::MonotonicReads => "consistent with monotonic reads",
            Self::MonotonicWrites => "consistent with monotonic writes",
            Self::WritesFollowReads => "consistent with writes following reads",
        }
    }

    /// Whether every history that satisfies `self` satisfies `other`.
    pub const fn implies(self, other: Self) -> bool {
        match self {
            Self::Linearizable => true,
            Self::Sequential => !matches!(other, Self::Linearizable),
            Self::Causal => !matches!(other, Self::Linearizable | Self::Sequential),
            Self::Pram => {
                matches!(other, Self::Pram | Self::ReadYourWrites | Self::MonotonicReads | Self::MonotonicWrites)
            }
            Self::ReadYourWrites => matches!(other, Self::ReadYourWrites),
            Self::MonotonicReads => matches!(other, Self::MonotonicReads),
            Self::MonotonicWrites => matches!(other, Self::MonotonicReads | Self::MonotonicWrites),
            Self::WritesFollowReads => matches!(other, Self::MonotonicReads | Self::WritesFollowReads),
        }
    }
}

impl fmt::Display for Level {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl FromStr for Level {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|level| level.name() == text).ok_or_else(|| {
            let names: Vec<_> = Self::ALL.map(Self::name).into();
            format!("`{text}` is not a consistency model; expected one of {}", names.join(", "))
        })
    }
}
