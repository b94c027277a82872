//! Fingerprints: hashes of an item's appearance, so it is redrawn only when that changes.

use core::hash::{Hash, Hasher};

use crate::canvas::Point;

/// Combines hashes into one fingerprint. Collisions are rare enough to ignore.
pub(crate) fn fingerprint(parts: &[u64]) -> u64 {
    parts.iter().fold(0x51_7c_c1_b7, |all, part| mix(all, *part))
}

const fn mix(all: u64, part: u64) -> u64 {
    (all ^ part).wrapping_mul(0x9e37_79b9_7f4a_7c15).rotate_left(29)
}

pub fn hash_text(text: &str) -> u64 {
    // Eight bytes at a time, because a scene's whole markup is hashed in every frame.
    let (words, rest) = text.as_bytes().as_chunks();
    let all = words.iter().fold(text.len() as u64, |all, word| mix(all, u64::from_le_bytes(*word)));
    rest.iter().fold(all, |all, byte| mix(all, (*byte).into()))
}

pub(crate) fn hash_point(at: Point) -> u64 {
    u64::from(at.x.to_bits()) << 32 | u64::from(at.y.to_bits())
}

pub(crate) fn hash_value(value: &impl Hash) -> u64 {
    let mut hasher = FingerprintHasher(0);
    value.hash(&mut hasher);
    hasher.0
}

/// Replaces the standard library's hasher, which is slower and would add to the WASM.
struct FingerprintHasher(u64);

impl Hasher for FingerprintHasher {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write(&mut self, bytes: &[u8]) {
        bytes.iter().for_each(|byte| self.write_u64((*byte).into()));
    }

    fn write_u64(&mut self, value: u64) {
        self.0 = fingerprint(&[self.0, value]);
    }
}
