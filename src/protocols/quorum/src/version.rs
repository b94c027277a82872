//! Versions of a key and their reconciliation.
//!
//! With timestamps, the last writer wins. With version vectors (Dynamo §4.4), a version replaces its ancestors, and
//! concurrent versions are kept as siblings. The vectors count the operations of clients, not servers: a client numbers
//! its own operations, so a version is the same whichever server coordinates it and however often it is resent. The
//! cost is a vector that grows with the number of clients that write the key.

use core::hash::Hash;

use model::collections::vector::VersionVector;
use model::op::Outcome;
use sim::{Digest, OpId, ProcessId};

use super::config::BrokenQuorumRules;

/// A version of a key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Version {
    /// The operation that wrote it.
    pub op_id: OpId,
    pub clock: VersionClock,
    /// `None` is a tombstone.
    pub value: Option<String>,
}

/// The metadata that orders versions.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum VersionClock {
    Timestamp(Timestamp),
    /// The version's causal history, including itself.
    Vector(VersionVector),
}

/// A wall-clock timestamp. Ids break ties, so that all servers agree on the order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Timestamp {
    /// In µs, on the clock of the process that issued it.
    pub wall_clock_us: i64,
    pub issued_by: ProcessId,
    pub op_id: OpId,
}

impl Version {
    /// Whether this version has a later timestamp than `other`, or descends from it.
    pub fn supersedes(&self, other: &Self) -> bool {
        match (&self.clock, &other.clock) {
            (VersionClock::Timestamp(mine), VersionClock::Timestamp(theirs)) => mine > theirs,
            (VersionClock::Vector(mine), VersionClock::Vector(theirs)) => mine != theirs && mine.covers(theirs),
            _ => false,
        }
    }

    /// Whether the two versions are distinct and concurrent.
    pub fn is_sibling_of(&self, other: &Self) -> bool {
        self.clock != other.clock && !self.supersedes(other) && !other.supersedes(self)
    }
}

/// A key's current versions (siblings, if there are several), ordered by operation id. None replaces another.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Versions(Vec<Version>);

/// The maximum number of overwritten versions kept with `keep_ancestor_versions`.
const OVERWRITTEN_MAX: usize = 4;

impl Versions {
    pub fn iter(&self) -> impl Iterator<Item = &Version> {
        self.0.iter()
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether `version`, or one that replaces it, is present.
    pub fn has_or_supersedes(&self, version: &Version) -> bool {
        self.0.iter().any(|held| held.clock == version.clock || held.supersedes(version))
    }

    pub fn has_or_supersedes_all(&self, other: &Self) -> bool {
        other.0.iter().all(|version| self.has_or_supersedes(version))
    }

    /// Finds a version and another that it replaces. Such a pair exists only if a rule is broken.
    pub fn find_superseded_pair(&self) -> Option<(&Version, &Version)> {
        self.0.iter().find_map(|later| Some((later, self.0.iter().find(|earlier| later.supersedes(earlier))?)))
    }

    /// Adds a version unless it is already covered. Returns whether anything changed.
    pub fn insert(&mut self, version: &Version, rules: &BrokenQuorumRules) -> bool {
        if self.has_or_supersedes(version) {
            return false;
        }
        let is_dropped = |held: &Version| {
            let is_overwritten = version.supersedes(held) && !rules.keep_ancestor_versions;
            is_overwritten || (rules.drop_siblings && held.is_sibling_of(version))
        };
        self.0.retain(|held| !is_dropped(held));
        let place = self.0.partition_point(|held| held.op_id < version.op_id);
        self.0.insert(place, version.clone());
        if rules.keep_ancestor_versions {
            self.bound_overwritten();
        }
        true
    }

    /// Adds all of `other`'s versions. Returns whether anything changed.
    pub fn merge(&mut self, other: &Self, rules: &BrokenQuorumRules) -> bool {
        let mut changed = false;
        for version in &other.0 {
            changed |= self.insert(version, rules);
        }
        changed
    }

    fn bound_overwritten(&mut self) {
        let is_overwritten = |held: &Version| self.0.iter().any(|other| other.supersedes(held));
        let mut overwritten: Vec<OpId> =
            self.0.iter().filter(|held| is_overwritten(held)).map(|held| held.op_id).collect();
        let excess = overwritten.len().saturating_sub(OVERWRITTEN_MAX);
        overwritten.truncate(excess);
        self.0.retain(|held| !overwritten.contains(&held.op_id));
    }

    /// Returns the result of a read that finds these versions.
    pub fn read_outcome(&self) -> Outcome {
        match self.0.as_slice() {
            [] => Outcome::Value(None),
            [only] => Outcome::Value(only.value.clone()),
            several => Outcome::Siblings(several.iter().map(|version| version.value.clone()).collect()),
        }
    }

    /// The context (§4.4) that a get returns with them: the join of their vectors.
    pub fn causal_context(&self) -> VersionVector {
        let mut context = VersionVector::default();
        for version in &self.0 {
            if let VersionClock::Vector(vector) = &version.clock {
                context.join(vector);
            }
        }
        context
    }

    pub fn digest(&self) -> u64 {
        Digest::of(self)
    }

    /// Estimates the memory used.
    pub fn memory_bytes(&self) -> usize {
        let text: usize = self.0.iter().filter_map(|version| version.value.as_ref()).map(String::len).sum();
        self.0.len() * size_of::<Version>() + text
    }
}

impl From<Version> for Versions {
    fn from(version: Version) -> Self {
        Self(vec![version])
    }
}
