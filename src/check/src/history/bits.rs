//! Indexing for bit sets that are stored as slices of `u64`.

pub(super) const WORD_BITS: usize = u64::BITS as usize;

/// Returns the index of the word that holds a bit, and the bit's mask within that word.
#[inline]
pub(super) const fn locate_bit(index: u32) -> (usize, u64) {
    (index as usize / WORD_BITS, 1 << (index % u64::BITS))
}
