//! The protocol's settings and fixed timeouts.

use model::settings::RULES_HEADING;
use serde::{Deserialize, Serialize};
use sim::Span;

pub(crate) const COORDINATORS_MAX: usize = 5;
/// The interval at which a coordinator repeats its requests, and a database in doubt its question.
pub(crate) const RETRY_INTERVAL: Span = Span::from_millis(500);
/// The time after which a coordinator aborts for lack of a vote. This also breaks deadlocks.
pub(crate) const VOTE_TIMEOUT: Span = Span::from_secs(2);
/// The time after which a database in doubt follows its [`InDoubtPolicy`].
pub(crate) const IN_DOUBT_DEADLINE: Span = Span::from_secs(2);

const HEADING: &str = "Transfers";

model::settings_table! {
    /// The settings. By default every transfer is atomic.
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct CommitConfig {
        pub method: Method = Method::TwoPhase => {
            kind: choice(&Method::NAMED),
            heading: HEADING, label: "Method",
            help: "Two-phase commit locks both accounts until both commit. A saga commits one database \
                   after the other.",
        }
        pub in_doubt_policy: InDoubtPolicy = InDoubtPolicy::Wait => {
            key: "in_doubt", kind: choice(&InDoubtPolicy::NAMED),
            heading: HEADING, label: "After 2 s in doubt",
            help: "A prepared database keeps waiting, rolls back, commits, or asks the other database.",
        }
        pub crash_point: CrashPoint = CrashPoint::Never => {
            key: "crash", kind: choice(&CrashPoint::NAMED),
            heading: HEADING, label: "The coordinator crashes",
            help: "The point of its first two-phase commit at which the first coordinator crashes.",
        }
        pub is_replicated: bool = true => {
            key: "replicated", kind: Switch,
            heading: HEADING, label: "Replicated coordinator",
            help: "The coordinators share one Raft log. Otherwise each has its own log and its own clients.",
        }
        pub broken_rules: BrokenCommitRules = BrokenCommitRules::default() => {
            key: "rules", kind: Table,
            heading: RULES_HEADING,
        }
    }
}

model::named_enum! {
    /// The way in which a transfer changes both databases.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub enum Method {
        /// Both prepare, and then both commit.
        TwoPhase = "two_phase",
        /// The payer's database commits, and then the payee's.
        Saga = "saga",
    }
}

model::named_enum! {
    /// A database's reaction to being in doubt for too long.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub enum InDoubtPolicy {
        /// It keeps asking the coordinator.
        Wait = "wait",
        /// It rolls back: a heuristic decision.
        Abort = "abort",
        /// It commits: a heuristic decision.
        Commit = "commit",
        /// It also asks the other database: cooperative termination.
        AskPeer = "ask",
    }
}

model::named_enum! {
    /// The point of a two-phase commit at which the coordinator crashes.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub enum CrashPoint {
        /// It doesn't.
        Never = "never",
        /// It has asked only the first database to prepare.
        AfterOnePrepare = "after_one_prepare",
        /// It has both votes, but hasn't logged a decision. In a saga, only the first step is done.
        AfterVotes = "after_votes",
        /// It has logged its decision, but has told nobody.
        AfterLogging = "after_logging",
        /// It has told only the first database.
        AfterOneCommit = "after_one_commit",
    }
}

model::settings_table! {
    /// Rules that a lab can break to show why they are needed.
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct BrokenCommitRules {
        pub vote_before_fsync: bool = false => {
            kind: Switch,
            label: "Vote before fsync",
            help: "A database that crashes after its vote forgets what it has promised to commit.",
        }
        pub announce_before_logging: bool = false => {
            kind: Switch,
            label: "Announce before logging",
            help: "A coordinator that crashes after announcing a commit presumes an abort when it is back.",
        }
    }
}
