//! The exit codes of `cutset check`. Users' scripts depend on them.

pub(super) const HOLDS: u8 = 0;
pub(super) const FAILS: u8 = 1;
/// The history can't be read or tests nothing, or a flag doesn't apply to it.
pub(super) const BAD_INPUT: u8 = 2;
/// A search hit its limit, or the model can't be checked on this history.
pub(super) const UNKNOWN: u8 = 3;
