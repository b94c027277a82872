//! The configurations that a search has visited. Keys are stored in full, so a hash collision can't change a verdict.
//!
//! A configuration is a key and, optionally, a vector of costs. It is *dominated* if the same key was visited at costs
//! that are all equal or lower, and then it need not be explored.

use crate::history::hash::{FastHasher, FastMap};

/// A power of two, so that a mask can reduce a hash to a slot.
const INITIAL_SLOT_COUNT: usize = 64;
/// The estimated bookkeeping for each separately allocated cost vector.
const COST_OVERHEAD_BYTES: usize = 32;

/// A hash set of variable-length keys, packed into one allocation.
#[derive(Clone, Debug)]
pub(crate) struct VisitedSet {
    /// An open-addressing table of the keys' start indices in `words`, where 0 marks a free slot.
    slots: Vec<u32>,
    /// The keys. Each follows a header word with its id in the high half and its length in the low half.
    words: Vec<u64>,
    len: usize,
    /// The cost vector of each key's first visit, concatenated in id order.
    first_costs: Vec<u32>,
    /// Further cost vectors by id. Few keys have any.
    other_costs: FastMap<usize, Vec<Box<[u32]>>>,
    other_costs_bytes: usize,
}

impl VisitedSet {
    pub(crate) fn new() -> Self {
        Self {
            slots: vec![0; INITIAL_SLOT_COUNT],
            words: Vec::new(),
            len: 0,
            first_costs: Vec::new(),
            other_costs: FastMap::default(),
            other_costs_bytes: 0,
        }
    }

    pub(crate) fn memory_bytes(&self) -> usize {
        size_of::<u32>() * self.slots.capacity()
            + size_of::<u64>() * self.words.capacity()
            + size_of::<u32>() * self.first_costs.capacity()
            + self.other_costs_bytes
    }

    /// Returns whether `key` is new.
    pub(crate) fn insert(&mut self, key: &[u64]) -> bool {
        let (_, is_new) = self.intern(key);
        is_new
    }

    /// Returns `false` if an earlier visit dominates this one. All cost vectors must have the same length.
    pub(crate) fn insert_with_cost(&mut self, key: &[u64], cost: &[u32]) -> bool {
        let (id, is_new) = self.intern(key);
        if is_new {
            self.first_costs.extend_from_slice(cost);
            return true;
        }
        let dominates = |previous: &[u32]| previous.iter().zip(cost).all(|(previous, cost)| previous <= cost);
        let start = id * cost.len();
        if self.first_costs.get(start..start + cost.len()).is_some_and(dominates) {
            return false;
        }
        let others = self.other_costs.entry(id).or_default();
        if others.iter().any(|previous| dominates(previous)) {
            return false;
        }
        others.push(cost.into());
        self.other_costs_bytes += COST_OVERHEAD_BYTES + size_of_val(cost);
        true
    }

    /// Returns the key's id, and whether the key is new.
    fn intern(&mut self, key: &[u64]) -> (usize, bool) {
        // Keep the table at most half full.
        if (self.len + 1) * 2 > self.slots.len() {
            self.grow();
        }
        let slot = match self.find(key) {
            Ok(slot) => {
                let header = self.words[self.slots[slot] as usize - 1];
                let id = header >> u32::BITS;
                return (usize::try_from(id).unwrap_or(usize::MAX), false);
            }
            Err(slot) => slot,
        };
        let Ok(start) = u32::try_from(self.words.len() + 1) else { return (self.len, true) };
        self.slots[slot] = start;
        let header = ((self.len as u64) << u32::BITS) | key.len() as u64;
        self.words.push(header);
        self.words.extend_from_slice(key);
        self.len += 1;
        (self.len - 1, true)
    }

    /// Returns the key's slot, or as the error the free slot where it belongs.
    fn find(&self, key: &[u64]) -> Result<usize, usize> {
        let mask = self.slots.len() - 1;
        let mut slot = hash(key) & mask;
        loop {
            match self.slots[slot] as usize {
                0 => return Err(slot),
                start if self.key_at(start) == key => return Ok(slot),
                _ => slot = (slot + 1) & mask,
            }
        }
    }

    fn key_at(&self, start: usize) -> &[u64] {
        let header = self.words[start - 1];
        let len = usize::try_from(header & u64::from(u32::MAX)).unwrap_or(0);
        &self.words[start..start + len]
    }

    fn grow(&mut self) {
        let bigger = vec![0; self.slots.len() * 2];
        let old = core::mem::replace(&mut self.slots, bigger);
        let mask = self.slots.len() - 1;
        for start in old.into_iter().filter(|&start| start != 0) {
            let mut slot = hash(self.key_at(start as usize)) & mask;
            while self.slots[slot] != 0 {
                slot = (slot + 1) & mask;
            }
            self.slots[slot] = start;
        }
    }
}

fn hash(key: &[u64]) -> usize {
    let mut hasher = FastHasher::default();
    for &word in key {
        hasher.add(word);
    }
    // The low 32 bits suffice for any table that fits in memory, and are the same on every platform.
    let hash = core::hash::Hasher::finish(&hasher) & 0xFFFF_FFFF;
    usize::try_from(hash).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_new_only_once() {
        let mut visited = VisitedSet::new();
        let keys = || (0..10_000_u64).map(|n| (0..=n % 5).map(|word| n ^ (word << 40)).collect::<Vec<_>>());
        assert!(keys().all(|key| visited.insert(&key)));
        assert!(keys().all(|key| !visited.insert(&key)));
    }

    #[test]
    fn a_key_is_new_unless_an_earlier_cost_dominates_it() {
        let mut visited = VisitedSet::new();
        let cases = [([3, 3], true), ([3, 4], false), ([4, 2], true), ([2, 2], true), ([4, 2], false), ([9, 1], true)];
        for (cost, is_new) in cases {
            assert_eq!(visited.insert_with_cost(&[7], &cost), is_new, "{cost:?}");
        }
        assert!(visited.insert_with_cost(&[8], &[9, 9]));
    }
}
