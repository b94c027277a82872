//! The presenter's secret key, and random ids.

use std::fmt;

use constant_time_eq::constant_time_eq;

/// Base32 (RFC 4648) in lower case: five bits per character.
const ALPHABET: &[u8; 32] = b"abcdefghijklmnopqrstuvwxyz234567";
const KEY_CHARS: usize = 20;

/// A 100-bit bearer token that grants control of the room. Its `Debug` output hides it.
pub(super) struct PresenterKey(String);

impl PresenterKey {
    pub(super) fn generate() -> Result<Self, getrandom::Error> {
        random_base32(KEY_CHARS).map(Self)
    }

    /// Compares in constant time, so that timing doesn't reveal how much of a guess was right.
    pub(super) fn matches(&self, candidate: &[u8]) -> bool {
        constant_time_eq(self.0.as_bytes(), candidate)
    }

    pub(super) fn reveal(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for PresenterKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("PresenterKey(…)")
    }
}

/// Draws `length` characters from the operating system's secure random source.
pub(super) fn random_base32(length: usize) -> Result<String, getrandom::Error> {
    let mut bytes = vec![0; length];
    getrandom::fill(&mut bytes)?;
    Ok(bytes.iter().map(|&byte| char::from(ALPHABET[usize::from(byte) % ALPHABET.len()])).collect())
}
