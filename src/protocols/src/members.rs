//! Sets of servers, small enough to be copied.

use core::fmt;

use sim::ProcessId;

/// A set of servers. Servers have the ids below [`Members::LIMIT`], so one word holds it.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
// With the alignment of its number, every event of a protocol that notes such a set would be 16 bytes longer.
#[repr(Rust, packed(8))]
pub struct Members(u128);

impl Members {
    /// Ids from here on are in no set.
    pub const LIMIT: u8 = 128;

    /// Nobody.
    pub const NOBODY: Self = Self(0);

    /// The servers with the first `count` ids.
    #[must_use]
    pub fn first(count: u8) -> Self {
        (0..count).map(ProcessId).collect()
    }

    const fn bit(id: ProcessId) -> u128 {
        if id.0 < Self::LIMIT { 1 << id.0 } else { 0 }
    }

    /// Whether a server is in it.
    #[must_use]
    pub const fn contains(self, id: ProcessId) -> bool {
        self.0 & Self::bit(id) != 0
    }

    /// The same with a server in it.
    #[must_use]
    pub const fn with(self, id: ProcessId) -> Self {
        Self(self.0 | Self::bit(id))
    }

    /// The same without a server.
    #[must_use]
    pub const fn without(self, id: ProcessId) -> Self {
        Self(self.0 & !Self::bit(id))
    }

    /// Those in either.
    #[must_use]
    pub const fn or(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// Those in both.
    #[must_use]
    pub const fn and(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    /// How many there are.
    #[must_use]
    pub fn len(self) -> u8 {
        u8::try_from(self.0.count_ones()).unwrap_or(Self::LIMIT)
    }

    /// Whether nobody is in it.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// The servers, in the order of ids.
    pub fn iter(self) -> impl Iterator<Item = ProcessId> {
        let mut rest = self.0;
        core::iter::from_fn(move || {
            let id = u8::try_from(rest.trailing_zeros()).ok().filter(|&id| id < Self::LIMIT)?;
            rest &= rest - 1;
            Some(ProcessId(id))
        })
    }
}

impl FromIterator<ProcessId> for Members {
    fn from_iter<I: IntoIterator<Item = ProcessId>>(ids: I) -> Self {
        ids.into_iter().fold(Self::NOBODY, Self::with)
    }
}

impl fmt::Debug for Members {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.iter().map(|id| id.0)).finish()
    }
}
