//! Fast, deterministic hashing for the checkers' tables.

use core::hash::{BuildHasherDefault, Hasher};
use std::collections::HashMap;

/// A map for lookups. No result may depend on its iteration order.
pub(crate) type FastMap<K, V> = HashMap<K, V, BuildHasherDefault<FastHasher>>;

/// A multiplicative hasher with no random seed.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct FastHasher(u64);

impl FastHasher {
    pub(crate) fn add(&mut self, word: u64) {
        // The multiplier of 64-bit Fibonacci hashing (Knuth, TAOCP 3, 6.4).
        self.0 = (self.0 ^ word).wrapping_mul(0x9E37_79B9_7F4A_7C15);
        self.0 ^= self.0 >> 32;
    }
}

impl Hasher for FastHasher {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write(&mut self, bytes: &[u8]) {
        for chunk in bytes.chunks(8) {
            let mut word = [0; 8];
            word[..chunk.len()].copy_from_slice(chunk);
            // Mix the length into the top byte, so that padding differs from real zeros.
            self.add(u64::from_le_bytes(word) ^ ((chunk.len() as u64) << 56));
        }
    }

    fn write_u32(&mut self, word: u32) {
        self.add(u64::from(word));
    }
}
