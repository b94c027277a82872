//! The presenter's key, and other text that nobody can guess.

use std::fmt;

use constant_time_eq::constant_time_eq;

/// Base32 (RFC 4648) in lower case: five bits a character.
const ALPHABET: &[u8; 32] = b"abcdefghijklmnopqrstuvwxyz234567";

/// What the presenter proves with that they lead the room: 100 bits.
pub(super) struct Key(String);

impl Key {
    pub(super) fn new() -> Result<Self, getrandom::Error> {
        random::<20>().map(Self)
    }

    /// Whether this is the key. The time it takes does not tell how much of it was right.
    pub(super) fn is(&self, shown: &[u8]) -> bool {
        constant_time_eq(self.0.as_bytes(), shown)
    }

    pub(super) fn reveal(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Key(…)")
    }
}

/// `N` characters from the system's random numbers.
pub(super) fn random<const N: usize>() -> Result<String, getrandom::Error> {
    let mut bytes = [0; N];
    getrandom::fill(&mut bytes)?;
    Ok(bytes.iter().map(|&byte| char::from(ALPHABET[usize::from(byte) % ALPHABET.len()])).collect())
}
