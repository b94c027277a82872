//! A 64-bit, non-cryptographic hash that is the same on every platform.
//!
//! `#[derive(Hash)]` only feeds integers to a hasher, so portability is up to the hasher. This one widens each integer
//! to 64 bits, including the `usize` and `isize` of lengths and enum discriminants.
//!
//! Hashed types must not contain a slice of `usize`, because the standard library hashes that as raw memory.

use core::hash::Hasher;

use crate::rng::{GOLDEN_GAMMA, mix};

/// An arbitrary nonzero value, borrowed from FNV's offset basis.
const INITIAL_STATE: u64 = 0xcbf2_9ce4_8422_2325;

/// A portable [`Hasher`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Digest(u64);

impl Default for Digest {
    fn default() -> Self {
        Self(INITIAL_STATE)
    }
}

impl Digest {
    pub fn of(value: &impl core::hash::Hash) -> u64 {
        let mut digest = Self::default();
        value.hash(&mut digest);
        digest.finish()
    }

    /// Mixes one word into the state. From the same state, different words always give different states.
    const fn absorb(&mut self, word: u64) {
        let product = (self.0 ^ word).wrapping_mul(GOLDEN_GAMMA);
        // Multiplication only carries upwards, so fold the high half back into the low one.
        self.0 = product ^ (product >> 32);
    }
}

impl Hasher for Digest {
    fn finish(&self) -> u64 {
        mix(self.0)
    }

    fn write(&mut self, bytes: &[u8]) {
        for chunk in bytes.chunks(8) {
            let mut word = [0; 8];
            word[..chunk.len()].copy_from_slice(chunk);
            self.absorb(u64::from_le_bytes(word));
        }
        self.absorb(bytes.len() as u64);
    }

    fn write_u8(&mut self, value: u8) {
        self.absorb(u64::from(value));
    }

    fn write_u16(&mut self, value: u16) {
        self.absorb(u64::from(value));
    }

    fn write_u32(&mut self, value: u32) {
        self.absorb(u64::from(value));
    }

    fn write_u64(&mut self, value: u64) {
        self.absorb(value);
    }

    fn write_u128(&mut self, value: u128) {
        self.write(&value.to_le_bytes());
    }

    fn write_usize(&mut self, value: usize) {
        self.absorb(value as u64);
    }

    fn write_i8(&mut self, value: i8) {
        self.write_i64(i64::from(value));
    }

    fn write_i16(&mut self, value: i16) {
        self.write_i64(i64::from(value));
    }

    fn write_i32(&mut self, value: i32) {
        self.write_i64(i64::from(value));
    }

    fn write_i64(&mut self, value: i64) {
        self.absorb(value.cast_unsigned());
    }

    fn write_i128(&mut self, value: i128) {
        self.write_u128(value.cast_unsigned());
    }

    fn write_isize(&mut self, value: isize) {
        self.write_i64(value as i64);
    }
}

#[cfg(test)]
mod tests {
    use core::hash::{Hash, Hasher};

    use super::Digest;

    fn digest(value: impl Hash) -> u64 {
        let mut digest = Digest::default();
        value.hash(&mut digest);
        digest.finish()
    }

    #[test]
    fn digests_match_their_golden_values() {
        // If these values change, so does every recorded trace hash.
        assert_eq!(
            (digest(0_u8), digest("cutset"), digest(Some(vec![1_u16, 2, 3])), digest((-1_isize, 7_usize))),
            (
                14_589_043_913_806_031_232,
                8_884_321_742_746_175_746,
                13_134_350_240_895_496_718,
                11_160_809_559_515_411_627
            )
        );
    }

    #[test]
    fn order_length_and_variant_all_affect_the_digest() {
        let digests = [
            digest((1_u8, 2_u8)),
            digest((2_u8, 1_u8)),
            digest("12"),
            digest(("1", "2")),
            digest(None::<u8>),
            digest(Some(0_u8)),
        ];
        for (index, value) in digests.iter().enumerate() {
            assert!(!digests[..index].contains(value), "{index} collides: {digests:?}");
        }
    }
}
