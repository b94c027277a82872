//! Cluster configurations and their quorums (paper §6, thesis chapter 4).
//!
//! This module is independent of the log and of messages.

use model::collections::members::Members;
pub use model::quorum::QuorumSizeRule;
use model::view::JointVoters;

/// A configuration: the servers that vote and those that only receive the log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Membership {
    /// The voters; during joint consensus, those of the new configuration (§6).
    pub voters: Members,
    /// During joint consensus, the voters of the old configuration, who must also agree (§6). Otherwise empty.
    pub old_voters: Members,
    /// The servers that receive the log but don't vote (thesis §4.2.1).
    pub learners: Members,
}

impl Membership {
    /// A configuration of these voters alone.
    pub fn from_voters(voters: Members) -> Self {
        Self { voters, old_voters: Members::EMPTY, learners: Members::EMPTY }
    }

    /// Whether two configurations decide together (§6, joint consensus).
    pub fn is_joint(self) -> bool {
        !self.old_voters.is_empty()
    }

    /// Both lists of voters, if the configuration is joint.
    pub(crate) fn joint_voters(self) -> Option<JointVoters> {
        self.is_joint().then_some(JointVoters { old: self.old_voters, new: self.voters })
    }

    /// The voters of both the old and the new configuration.
    pub fn old_and_new_voters(self) -> Members {
        self.voters.union(self.old_voters)
    }

    /// All voters and learners.
    pub fn all_members(self) -> Members {
        self.old_and_new_voters().union(self.learners)
    }

    /// Whether these servers form a quorum. In a joint configuration, "agreement (for elections and entry commitment)
    /// requires separate majorities from both the old and new configurations" (§6).
    pub fn is_quorum(self, of: Members, quorum: QuorumSizeRule) -> bool {
        let enough = |half: Members| of.intersection(half).len() >= quorum.size(half.len());
        enough(self.voters) && (!self.is_joint() || enough(self.old_voters))
    }

    /// The configuration that follows a joint one: the new half alone (§6).
    #[must_use]
    pub fn without_old_voters(self) -> Self {
        Self { old_voters: Members::EMPTY, ..self }
    }
}

/// The configurations of a log, in the order of their entries: "a server always uses the latest configuration in
/// its log, regardless of whether the entry is committed" (§6).
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ConfigurationHistory {
    /// The cluster's initial configuration, or the snapshot's.
    base: ConfigurationEntry,
    /// The configurations in the log, oldest first. There are few, because changes happen one at a time.
    later: Vec<ConfigurationEntry>,
}

/// A configuration with the index of its entry; 0 for the cluster's first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct ConfigurationEntry {
    pub index: u64,
    /// The configuration.
    pub membership: Membership,
}

impl ConfigurationHistory {
    /// Starts with only the base configuration.
    pub fn new(base: ConfigurationEntry) -> Self {
        Self { base, later: Vec::new() }
    }

    /// The configuration in effect.
    pub fn latest(&self) -> ConfigurationEntry {
        self.later.last().copied().unwrap_or(self.base)
    }

    /// The configuration in effect at an index; the base for any earlier index.
    pub fn in_effect_at(&self, index: u64) -> ConfigurationEntry {
        self.later.iter().copied().rfind(|one| one.index <= index).unwrap_or(self.base)
    }

    /// The configurations that some server may still be using: the one in effect at `commit` and all later ones.
    pub fn in_effect_since(&self, commit: u64) -> impl Iterator<Item = ConfigurationEntry> {
        let later = self.later.iter().copied().filter(move |one| one.index > commit);
        core::iter::once(self.in_effect_at(commit)).chain(later)
    }

    /// Records a configuration appended at `index`; it takes effect immediately.
    pub fn append(&mut self, index: u64, membership: Membership) {
        debug_assert!(index > self.latest().index, "configurations stand in the order of the log");
        self.later.push(ConfigurationEntry { index, membership });
    }

    /// Drops the configurations from `index` on. Returns whether there were any.
    pub fn truncate_from(&mut self, index: u64) -> bool {
        let before = self.later.len();
        while self.later.last().is_some_and(|last| last.index >= index) {
            self.later.pop();
        }
        self.later.len() < before
    }

    /// Moves the base up to `index` after a compaction.
    pub fn compact_through(&mut self, index: u64) {
        self.base = self.in_effect_at(index);
        self.later.retain(|one| one.index > index);
    }
}
