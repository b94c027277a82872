//! The settings of the quorum store.

use serde::{Deserialize, Serialize};
use sim::Span;

/// The quorum store's settings. The default is N = 3, R = W = 2.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct QuorumConfig {
    /// The number of replicas of each key (Dynamo's N).
    pub n: u32,
    /// The number of responses a read waits for (R).
    pub r: u32,
    /// The number of copies a write waits for (W).
    pub w: u32,
    /// The way versions of a key are ordered.
    pub versioning: Versioning,
    /// Read repair (§5): a read updates the replicas that returned stale versions.
    pub read_repair: bool,
    /// Hinted handoff (§4.6): a write that a replica missed is kept elsewhere and delivered later.
    pub hinted_handoff: bool,
    /// Sloppy quorums (§4.6): a fallback server replaces an unresponsive replica and counts towards the quorum.
    pub sloppy_quorum: bool,
    /// The interval between anti-entropy rounds (§4.7); `None` disables them.
    pub anti_entropy_interval: Option<Span>,
    /// The interval between attempts to deliver hints.
    pub hint_delivery_interval: Span,
    /// The coordinator's timeout for a server's response.
    pub replica_timeout: Span,
    /// Deliberate bugs, all off by default.
    pub broken_rules: BrokenQuorumRules,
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

/// Deliberate bugs that a lab can enable to show why each rule exists. All are off by default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BrokenQuorumRules {
    /// Acknowledges a write as soon as one server has it, regardless of W.
    pub ack_after_one_copy: bool,
    /// Answers a read after the first response, regardless of R.
    pub read_from_one_replica: bool,
    /// Keeps only the sibling that arrived last.
    pub drop_siblings: bool,
    /// Keeps versions that a descendant has replaced.
    pub keep_ancestor_versions: bool,
    /// Drops a hint as soon as it is sent.
    pub drop_hints_before_ack: bool,
    /// Makes read repair spread the first response, overwriting whatever the replicas have.
    pub repair_from_first_reply: bool,
    /// Removes a deleted key instead of writing a tombstone.
    pub delete_without_tombstone: bool,
}

impl Default for QuorumConfig {
    fn default() -> Self {
        Self {
            n: 3,
            r: 2,
            w: 2,
            versioning: Versioning::LwwCoordinatorClock,
            read_repair: true,
            hinted_handoff: true,
            sloppy_quorum: false,
            anti_entropy_interval: None,
            hint_delivery_interval: Span::from_millis(500),
            replica_timeout: Span::from_millis(100),
            broken_rules: BrokenQuorumRules::default(),
        }
    }
}

impl QuorumConfig {
    /// Whether every read quorum intersects every write quorum.
    pub fn quorums_overlap(&self) -> bool {
        self.r + self.w > self.n && !self.sloppy_quorum
    }
}
