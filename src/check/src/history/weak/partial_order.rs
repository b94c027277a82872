//! A strict partial order that stays transitively closed as edges are added.

use crate::history::bits::{WORD_BITS, locate_bit};

/// Testing one bit in this many rows counts as one unit of [`PartialOrder::work`].
const ROWS_PER_WORK_UNIT: u64 = 8;

/// The new edge would make an element precede itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CycleError;

/// A partial order on `0..count`, stored as a bit matrix.
#[derive(Clone, Debug)]
pub(crate) struct PartialOrder {
    /// One row per element, with a bit for each element that follows it.
    successors: Vec<u64>,
    words_per_row: usize,
    count: usize,
    /// Roughly the number of words processed so far, which counts toward the step limit.
    pub(crate) work: u64,
}

impl PartialOrder {
    pub(crate) fn new(count: u32) -> Self {
        let count = count as usize;
        let words_per_row = count.div_ceil(WORD_BITS);
        Self { successors: vec![0; words_per_row * count], words_per_row, count, work: 0 }
    }

    /// The size of the matrix for `count` elements.
    pub(crate) fn memory_bytes(count: u32) -> u64 {
        let row_bytes = (count as usize).div_ceil(WORD_BITS) * size_of::<u64>();
        row_bytes as u64 * u64::from(count)
    }

    pub(crate) fn precedes(&self, before: u32, after: u32) -> bool {
        let (word, mask) = locate_bit(after);
        self.successors[before as usize * self.words_per_row + word] & mask != 0
    }

    /// Adds an edge and all that follow by transitivity. Returns whether the edge is new.
    pub(crate) fn add(&mut self, before: u32, after: u32) -> Result<bool, CycleError> {
        if before == after || self.precedes(after, before) {
            return Err(CycleError);
        }
        if self.precedes(before, after) {
            return Ok(false);
        }
        // `before` and its predecessors gain `after` and its successors.
        let (before_word, before_mask) = locate_bit(before);
        let (after_word, after_mask) = locate_bit(after);
        let mut added: Vec<u64> = self.successors[after as usize * self.words_per_row..][..self.words_per_row].to_vec();
        added[after_word] |= after_mask;
        for element in 0..self.count {
            let bits = &mut self.successors[element * self.words_per_row..][..self.words_per_row];
            let gains_successors = element == before as usize || bits[before_word] & before_mask != 0;
            if gains_successors {
                bits.iter_mut().zip(&added).for_each(|(bits, added)| *bits |= added);
                self.work += self.words_per_row as u64;
            }
        }
        self.work += self.count as u64 / ROWS_PER_WORK_UNIT;
        Ok(true)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn edges_are_transitive_and_cycles_are_rejected() {
        let mut order = PartialOrder::new(130);
        for (before, after) in [(0, 1), (2, 129), (1, 2)] {
            assert_eq!(order.add(before, after), Ok(true));
        }
        assert!(order.precedes(0, 129) && !order.precedes(129, 0));
        assert_eq!(order.add(0, 129), Ok(false));
        assert_eq!(order.add(129, 0), Err(CycleError));
        assert_eq!(order.add(5, 5), Err(CycleError));
    }
}
