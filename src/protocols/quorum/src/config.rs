//! The settings of the quorum store.

use model::settings::RULES_HEADING;
use serde::{Deserialize, Serialize};
use sim::Span;

model::settings_table! {
    /// The quorum store's settings. The default is N = 3, R = W = 2.
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct QuorumConfig {
        pub n: u32 = 3 => {
            kind: NodeCount, in_file: Always,
            heading: "Quorums", label: "Servers that hold a key (N)",
            help: "How many servers hold each key.",
        }
        pub r: u32 = 2 => {
            kind: NodeCount, in_file: Always,
            heading: "Quorums", label: "Answers a read waits for (R)",
            help: "If R + W is no more than N, a read may miss what was acknowledged.",
        }
        pub w: u32 = 2 => {
            kind: NodeCount, in_file: Always,
            heading: "Quorums", label: "Copies a write waits for (W)",
            help: "How many servers have to have a write before it is acknowledged.",
        }
        pub versioning: Versioning = Versioning::LwwCoordinatorClock => {
            key: "versions", kind: choice(&Versioning::NAMED), in_file: Always,
            heading: "Quorums", label: "Versions",
            help: "With a clock, the last writer wins. With vectors, concurrent writes are kept as siblings.",
        }
        /// Dynamo §5.
        pub read_repair: bool = true => {
            kind: Switch,
            heading: "Repair", label: "Read repair",
            help: "A read updates the replicas that returned stale versions.",
        }
        /// Dynamo §4.6.
        pub hinted_handoff: bool = true => {
            key: "hints", kind: Switch,
            heading: "Repair", label: "Hints",
            help: "A write that a replica missed is kept elsewhere and delivered later.",
        }
        /// Dynamo §4.6. The fallback counts towards the quorum.
        pub sloppy_quorum: bool = false => {
            key: "sloppy", kind: Switch,
            heading: "Quorums", label: "Sloppy quorums",
            help: "A server that does not hold the key takes the place of one that is silent, and keeps a hint.",
        }
        /// Dynamo §4.7. `None` disables anti-entropy.
        pub anti_entropy_interval: Option<Span> = None => {
            key: "anti_entropy", kind: OptionalPeriod,
            heading: "Repair", label: "Compare each",
            help: "How often a server compares what it holds with another's, by a tree of digests.",
        }
        pub hint_delivery_interval: Span = Span::from_millis(500) => {
            key: "handoff", kind: Period,
            heading: "Time", label: "Try hints each",
            help: "How often a server tries to deliver its hints.",
        }
        pub replica_timeout: Span = Span::from_millis(100) => {
            key: "patience", kind: Period,
            heading: "Time", label: "Patience",
            help: "How long a coordinator waits for a server's response.",
        }
        pub broken_rules: BrokenQuorumRules = BrokenQuorumRules::default() => {
            key: "rules", kind: Table,
            heading: RULES_HEADING,
        }
    }

    display_order: [
        n, r, w, versioning, sloppy_quorum, read_repair, hinted_handoff, anti_entropy_interval,
        hint_delivery_interval, replica_timeout, broken_rules,
    ]
}

model::named_enum! {
    /// The way versions of a key are ordered.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum Versioning {
        /// Last writer wins, by the coordinator's wall clock.
        #[default]
        LwwCoordinatorClock = "coordinator_clock",
        /// Last writer wins, by the client's wall clock.
        LwwClientClock = "client_clock",
        /// Version vectors: concurrent writes are kept as siblings.
        VersionVectors = "vectors",
    }
}

model::settings_table! {
    /// Deliberate bugs that a lab can enable to show why each rule exists. All are off by default.
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct BrokenQuorumRules {
        pub ack_after_one_copy: bool = false => {
            key: "ack_before_w", kind: Switch,
            label: "Acknowledge before W have it",
            help: "One copy is enough to acknowledge a write, so losing that copy loses the write.",
        }
        pub read_from_one_replica: bool = false => {
            key: "answer_before_r", kind: Switch,
            label: "Answer before R have answered",
            help: "The first answer is enough for a read: it may miss what was acknowledged.",
        }
        pub drop_siblings: bool = false => {
            kind: Switch,
            label: "Drop siblings",
            help: "Only the last of several concurrent writes to arrive is kept, so the others are lost.",
        }
        pub keep_ancestor_versions: bool = false => {
            key: "keep_overwritten", kind: Switch,
            label: "Keep what is overwritten",
            help: "A version stays beside one that has seen it: a reader gets values that were replaced long ago.",
        }
        pub drop_hints_before_ack: bool = false => {
            key: "forget_hints", kind: Switch,
            label: "Forget hints",
            help: "A hint is dropped as it is sent: if it does not arrive, nobody sends it again.",
        }
        pub repair_from_first_reply: bool = false => {
            key: "repair_backwards", kind: Switch,
            label: "Repair backwards",
            help: "Read repair spreads the answer that came first, however old it is.",
        }
        pub delete_without_tombstone: bool = false => {
            key: "delete_outright", kind: Switch,
            label: "Delete outright",
            help: "A deleted key leaves no tombstone: a server that missed the delete brings the value back.",
        }
    }
}

impl QuorumConfig {
    /// Whether every read quorum intersects every write quorum.
    pub fn quorums_overlap(&self) -> bool {
        self.r + self.w > self.n && !self.sloppy_quorum
    }
}
