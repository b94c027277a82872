//! Snapshots of past worlds, which keep rewinding fast within a memory budget.

use crate::process::Protocol;
use crate::time::Time;
use crate::world::World;

/// The memory budget for the checkpoints of all branches, as estimated by [`World::bytes`]. The first and the newest
/// checkpoint are kept even if they exceed it.
pub const CHECKPOINT_BYTES_MAX: usize = 32 << 20;

/// The minimum number of events between checkpoints. Replaying that many takes well under a millisecond.
pub const CHECKPOINT_INTERVAL_MIN: u32 = 2_048;

/// The interval between checkpoints is at least the world's size divided by this. That keeps cloning a small part of
/// the running time, and a replay within about ten times the cost of a clone.
const BYTES_PER_EVENT: usize = 32;

/// The checkpoints of all branches, in order of creation.
pub(super) struct Checkpoints<P: Protocol> {
    entries: Vec<Checkpoint<P>>,
    bytes: usize,
    bytes_max: usize,
    interval_min: u32,
}

struct Checkpoint<P: Protocol> {
    world: Box<World<P>>,
    bytes: usize,
    /// The branches whose history includes this world.
    branches: BranchSet,
}

/// A bit set of branch indexes, which are below [`super::BRANCHES_MAX`].
#[derive(Clone, Copy, PartialEq, Eq)]
struct BranchSet(u64);

impl BranchSet {
    const fn only(branch: usize) -> Self {
        Self(1 << branch)
    }

    const fn contains(self, branch: usize) -> bool {
        self.intersects(Self::only(branch))
    }

    const fn with(self, branch: usize) -> Self {
        Self(self.0 | Self::only(branch).0)
    }

    const fn intersects(self, other: Self) -> bool {
        self.0 & other.0 != 0
    }

    /// Removes a branch, and shifts higher indexes down by one.
    const fn without(self, branch: usize) -> Self {
        let lower_mask = (1 << branch) - 1;
        let lower = self.0 & lower_mask;
        let higher = (self.0 >> 1) & !lower_mask;
        Self(lower | higher)
    }
}

impl<P: Protocol> Checkpoints<P> {
    pub(super) fn new(first: World<P>) -> Self {
        let mut checkpoints = Self {
            entries: Vec::new(),
            bytes: 0,
            bytes_max: CHECKPOINT_BYTES_MAX,
            interval_min: CHECKPOINT_INTERVAL_MIN,
        };
        checkpoints.insert(0, first);
        checkpoints
    }

    /// Checkpoints a branch's frontier, evicting others if necessary. Returns the event count at which the next
    /// checkpoint is due.
    pub(super) fn add(&mut self, branch: usize, world: &World<P>) -> u32 {
        let bytes = self.insert(branch, world.clone());
        self.evict_to_budget();
        world.event_count().saturating_add(self.interval(bytes))
    }

    /// Returns a branch's latest checkpoint at or before `at`.
    pub(super) fn latest_until(&self, branch: usize, at: Time) -> &World<P> {
        let candidates = self
            .entries
            .iter()
            .filter(|checkpoint| checkpoint.branches.contains(branch) && checkpoint.world.now() <= at);
        &candidates
            .max_by_key(|checkpoint| checkpoint.world.event_count())
            .expect("the first checkpoint is at time zero")
            .world
    }

    /// Shares the parent's checkpoints up to the fork with a new branch.
    pub(super) fn fork(&mut self, parent: usize, branch: usize, events: u32) {
        for checkpoint in &mut self.entries {
            if checkpoint.branches.contains(parent) && checkpoint.world.event_count() <= events {
                checkpoint.branches = checkpoint.branches.with(branch);
            }
        }
    }

    /// Drops the checkpoints that only this branch used, and renumbers the later branches.
    pub(super) fn remove_branch(&mut self, branch: usize) {
        for checkpoint in &mut self.entries {
            checkpoint.branches = checkpoint.branches.without(branch);
        }
        self.entries.retain(|checkpoint| checkpoint.branches != BranchSet(0));
        self.bytes = self.entries.iter().map(|checkpoint| checkpoint.bytes).sum();
    }

    pub(super) fn set_limits(&mut self, bytes_max: usize, interval_min: u32) {
        self.bytes_max = bytes_max;
        self.interval_min = interval_min;
        self.evict_to_budget();
    }

    /// Returns the number of events between checkpoints for a world of this size.
    pub(super) fn interval(&self, bytes: usize) -> u32 {
        u32::try_from(bytes / BYTES_PER_EVENT).unwrap_or(u32::MAX).max(self.interval_min)
    }

    pub(super) fn bytes(&self) -> usize {
        self.bytes
    }

    /// Returns the event count of each of a branch's checkpoints, in ascending order.
    #[cfg(test)]
    pub(super) fn event_counts(&self, branch: usize) -> Vec<u32> {
        let mut events: Vec<_> = self
            .entries
            .iter()
            .filter(|checkpoint| checkpoint.branches.contains(branch))
            .map(|checkpoint| checkpoint.world.event_count())
            .collect();
        events.sort_unstable();
        events
    }

    /// Stores a checkpoint and returns its size.
    fn insert(&mut self, branch: usize, world: World<P>) -> usize {
        let bytes = world.bytes();
        self.bytes += bytes;
        self.entries.push(Checkpoint { world: Box::new(world), bytes, branches: BranchSet::only(branch) });
        bytes
    }

    fn evict_to_budget(&mut self) {
        while self.bytes > self.bytes_max {
            let Some(index) = self.eviction_candidate() else { return };
            self.bytes -= self.entries.remove(index).bytes;
        }
    }

    /// Picks the checkpoint whose gap to its predecessor is smallest relative to its age, so that checkpoints thin out
    /// towards the past. Never picks the first or the newest.
    fn eviction_candidate(&self) -> Option<usize> {
        let newest = self.entries.last()?.world.event_count();
        let spacing_at = |index: usize| {
            let checkpoint = &self.entries[index];
            let events = checkpoint.world.event_count();
            let previous = self.entries[..index]
                .iter()
                .rev()
                .find(|other| other.branches.intersects(checkpoint.branches) && other.world.event_count() <= events);
            let gap = events - previous.map_or(0, |previous| previous.world.event_count());
            Spacing { gap: u64::from(gap), age: u64::from(newest.abs_diff(events)) + 1 }
        };
        let mut densest: Option<(usize, Spacing)> = None;
        for index in 1..self.entries.len().saturating_sub(1) {
            let spacing = spacing_at(index);
            if densest.is_none_or(|(_, other)| spacing.is_denser_than(other)) {
                densest = Some((index, spacing));
            }
        }
        densest.map(|(index, _)| index)
    }
}

/// A checkpoint's distance from others, in events.
#[derive(Clone, Copy)]
struct Spacing {
    /// The distance from the previous checkpoint.
    gap: u64,
    /// The distance from the newest checkpoint, plus one so that it is never zero.
    age: u64,
}

impl Spacing {
    /// Compares the fractions `gap / age` by cross-multiplying.
    fn is_denser_than(self, other: Self) -> bool {
        self.gap * other.age < other.gap * self.age
    }
}
