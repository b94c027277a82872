//! A copy-on-write vector, which makes logs cheap to keep in checkpoints.
//!
//! Items are stored in fixed-size chunks, each behind an `Arc`. A clone copies one pointer per chunk, and a write
//! copies at most one chunk.

use std::sync::Arc;

/// The number of items per chunk. All chunks but the last are full.
const WIDTH: usize = 64;

/// A vector with cheap clones. Items can be added at the end and removed at either end.
#[derive(Clone, Debug)]
pub struct ChunkedVec<T> {
    chunks: Vec<Arc<Vec<T>>>,
    /// The number of dropped items in the first chunk. They stay in memory until the whole chunk is dropped.
    skip: u32,
}

impl<T> Default for ChunkedVec<T> {
    fn default() -> Self {
        Self { chunks: Vec::new(), skip: 0 }
    }
}

impl<T: Clone> ChunkedVec<T> {
    fn skip(&self) -> usize {
        self.skip as usize
    }

    pub fn len(&self) -> usize {
        self.chunks.last().map_or(0, |last| (self.chunks.len() - 1) * WIDTH + last.len() - self.skip())
    }

    /// Estimates a clone's memory use in bytes: its pointers, plus the last chunk, which is copied when either vector
    /// grows. All other chunks stay shared.
    pub fn bytes_per_clone(&self) -> usize {
        size_of::<Self>() + self.chunks.len() * size_of::<Arc<Vec<T>>>() + WIDTH * size_of::<T>()
    }

    /// Returns whether there are no items.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the item at an index.
    pub fn get(&self, at: usize) -> Option<&T> {
        let at = at.checked_add(self.skip())?;
        self.chunks.get(at / WIDTH)?.get(at % WIDTH)
    }

    /// Returns a mutable reference to the item at an index.
    pub fn get_mut(&mut self, at: usize) -> Option<&mut T> {
        let at = at.checked_add(self.skip())?;
        make_mut(self.chunks.get_mut(at / WIDTH)?).get_mut(at % WIDTH)
    }

    /// The last item.
    pub fn last(&self) -> Option<&T> {
        self.chunks.last()?.last()
    }

    /// Returns a mutable reference to the last item.
    pub fn last_mut(&mut self) -> Option<&mut T> {
        self.get_mut(self.len().checked_sub(1)?)
    }

    /// Adds an item at the end.
    pub fn push(&mut self, item: T) {
        match self.chunks.last_mut() {
            Some(last) if last.len() < WIDTH => make_mut(last).push(item),
            _ => {
                let mut chunk = Vec::with_capacity(WIDTH);
                chunk.push(item);
                self.chunks.push(Arc::new(chunk));
            }
        }
    }

    /// Keeps the first `len` items.
    pub fn truncate(&mut self, len: usize) {
        if len == 0 {
            *self = Self::default();
            return;
        }
        let len = len.saturating_add(self.skip());
        self.chunks.truncate(len.div_ceil(WIDTH));
        if let Some(last) = self.chunks.last_mut()
            && !len.is_multiple_of(WIDTH)
            && last.len() > len % WIDTH
        {
            make_mut(last).truncate(len % WIDTH);
        }
    }

    /// Drops the first `count` items, so that the item at index `count` moves to index 0.
    pub fn drop_first_n(&mut self, count: usize) {
        if count >= self.len() {
            *self = Self::default();
            return;
        }
        let gone = count + self.skip();
        self.chunks.drain(..gone / WIDTH);
        self.skip = u32::try_from(gone % WIDTH).expect("a chunk is small");
    }

    /// Iterates over the items, starting at an index.
    pub fn iter_from(&self, at: usize) -> impl Iterator<Item = &T> {
        let at = at.saturating_add(self.skip());
        self.chunks.iter().skip(at / WIDTH).flat_map(|chunk| chunk.iter()).skip(at % WIDTH)
    }
}

/// Makes a chunk writable. A shared chunk is copied, with capacity for a full chunk.
fn make_mut<T: Clone>(chunk: &mut Arc<Vec<T>>) -> &mut Vec<T> {
    if Arc::strong_count(chunk) > 1 {
        let mut copy = Vec::with_capacity(WIDTH);
        copy.extend_from_slice(chunk);
        *chunk = Arc::new(copy);
    }
    Arc::get_mut(chunk).expect("the copy is held by nobody else")
}

impl<T: Clone + PartialEq> PartialEq for ChunkedVec<T> {
    fn eq(&self, other: &Self) -> bool {
        self.iter_from(0).eq(other.iter_from(0))
    }
}

impl<T: Clone + Eq> Eq for ChunkedVec<T> {}

impl<T: Clone + PartialEq> ChunkedVec<T> {
    /// Returns the first index at which the two differ, or the shorter length. A shared chunk costs one pointer
    /// comparison.
    pub fn first_differing_index(&self, other: &Self) -> usize {
        let both = self.chunks.iter().zip(&other.chunks);
        let shared = both.take_while(|(mine, theirs)| self.skip == other.skip && Arc::ptr_eq(mine, theirs)).count();
        let same = (shared * WIDTH).saturating_sub(self.skip()).min(self.len()).min(other.len());
        same + self.iter_from(same).zip(other.iter_from(same)).take_while(|(a, b)| a == b).count()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn numbers(count: usize) -> ChunkedVec<usize> {
        let mut chunked = ChunkedVec::default();
        (0..count).for_each(|n| chunked.push(n));
        chunked
    }

    #[test]
    fn it_is_a_vector_whatever_its_length() {
        for len in [0, 1, WIDTH - 1, WIDTH, WIDTH + 1, 3 * WIDTH] {
            let whole = numbers(len);
            assert_eq!(whole.len(), len);
            assert_eq!(whole.last().copied(), len.checked_sub(1));
            assert_eq!(whole.get(len), None);
            for keep in 0..=len {
                let mut cut = whole.clone();
                cut.truncate(keep);
                assert_eq!(cut, numbers(keep), "{len} cut to {keep}");
                assert_eq!(whole.iter_from(keep).copied().collect::<Vec<_>>(), (keep..len).collect::<Vec<_>>());
            }
        }
    }

    #[test]
    fn drop_first_shifts_the_remaining_items() {
        for len in [1, WIDTH, 3 * WIDTH + 5] {
            for dropped in 0..=len + 1 {
                let mut rest = numbers(len);
                rest.drop_first_n(dropped / 2);
                rest.drop_first_n(dropped - dropped / 2);
                let mut expected: Vec<usize> = (dropped.min(len)..len).collect();
                assert_eq!(rest.iter_from(0).copied().collect::<Vec<_>>(), expected);
                assert_eq!((rest.len(), rest.last()), (expected.len(), expected.last()));
                rest.push(7);
                expected.push(7);
                assert_eq!(rest.get(expected.len() - 1), Some(&7));
                rest.truncate(2);
                expected.truncate(2);
                assert_eq!(rest.iter_from(0).copied().collect::<Vec<_>>(), expected);
            }
        }
    }

    #[test]
    fn the_first_difference_is_found_in_shared_and_in_copied_chunks() {
        let whole = numbers(200);
        assert_eq!(whole.first_differing_index(&whole.clone()), 200);
        assert_eq!(whole.first_differing_index(&numbers(200)), 200);
        for at in [0, 63, 64, 130, 199] {
            let mut other = whole.clone();
            *other.get_mut(at).expect("the place exists") = 1_000;
            assert_eq!(whole.first_differing_index(&other), at);
            assert_eq!(whole.first_differing_index(&numbers(at)), at);
            assert_eq!(numbers(at).first_differing_index(&whole), at);
        }
    }
}
