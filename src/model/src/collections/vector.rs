//! Version vectors (Parker et al., "Detection of Mutual Inconsistency in Distributed Systems", 1983).

use litemap::LiteMap;
use sim::ProcessId;

/// For each process, the counter up to which all its updates were seen. Counters start at 1; a missing process has 0.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct VersionVector(LiteMap<ProcessId, u32>);

impl VersionVector {
    /// Returns the counter of a process.
    pub fn get(&self, who: ProcessId) -> u32 {
        self.0.get(&who).copied().unwrap_or(0)
    }

    /// Raises the counter of a process to at least `number`.
    pub fn raise_counter(&mut self, who: ProcessId, number: u32) {
        if number > self.get(who) {
            self.0.insert(who, number);
        }
    }

    /// Merges another vector into this one, taking the maximum of each counter.
    pub fn join(&mut self, other: &Self) {
        for (who, number) in other.iter() {
            self.raise_counter(who, number);
        }
    }

    /// Returns whether every counter is at least as high as the other vector's.
    pub fn covers(&self, other: &Self) -> bool {
        other.iter().all(|(who, number)| self.get(who) >= number)
    }

    /// Iterates over the non-zero counters, in order of process id.
    pub fn iter(&self) -> impl Iterator<Item = (ProcessId, u32)> {
        self.0.iter().map(|(who, number)| (*who, *number))
    }
}

/// Raises each number in `mine` to at least the one at the same index in `theirs`. Missing numbers count as 0.
pub fn merge_elementwise_max(mine: &mut Vec<u64>, theirs: &[u64]) {
    if mine.len() < theirs.len() {
        mine.resize(theirs.len(), 0);
    }
    for (mine, theirs) in mine.iter_mut().zip(theirs) {
        *mine = (*mine).max(*theirs);
    }
}

#[cfg(test)]
mod tests {
    use super::VersionVector;
    use sim::ProcessId;

    fn vector(numbers: [u32; 3]) -> VersionVector {
        let mut vector = VersionVector::default();
        for (number, who) in numbers.into_iter().zip(0..) {
            vector.raise_counter(ProcessId(who), number);
        }
        vector
    }

    #[test]
    fn of_two_vectors_one_covers_the_other_or_neither_does() {
        let cases = [
            ([1, 0, 0], [1, 0, 0], true, true),
            ([2, 0, 0], [1, 0, 0], true, false),
            ([1, 1, 0], [1, 0, 0], true, false),
            ([1, 0, 0], [0, 1, 0], false, false),
            ([2, 0, 0], [1, 1, 0], false, false),
        ];
        for (a, b, covers, covered) in cases {
            let (one, other) = (vector(a), vector(b));
            assert_eq!((one.covers(&other), other.covers(&one)), (covers, covered), "{a:?} and {b:?}");
        }
    }

    #[test]
    fn a_joined_vector_covers_both() {
        let mut joined = vector([2, 0, 1]);
        joined.join(&vector([1, 3, 0]));
        assert_eq!(joined, vector([2, 3, 1]));
    }
}
