//! Identifies a participant.

use serde::Serialize;

use super::error::RoomError;

/// A browser's id in the room: 16 hex digits, which it picks at random.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(into = "String")]
pub(super) struct SeatId(u64);

impl From<SeatId> for String {
    fn from(seat: SeatId) -> Self {
        format!("{:016x}", seat.0)
    }
}

impl SeatId {
    pub(super) fn parse(text: &str) -> Result<Self, RoomError> {
        // `from_str_radix` alone would accept a sign and other lengths.
        let is_well_formed = text.len() == 16 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
        match u64::from_str_radix(text, 16) {
            Ok(id) if is_well_formed => Ok(Self(id)),
            _ => Err(RoomError::malformed("`seat` must be 16 hex digits")),
        }
    }
}
