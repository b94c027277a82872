//! Tracks the participants. Each browser has one seat.
//!
//! An expired seat no longer counts as present, but its answer and challenges still do, so it is kept until a new seat
//! replaces it. That bounds memory, and an address can't gain extra votes by waiting.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::time::Duration;

use super::limits;
use super::seat_id::SeatId;
use crate::server::peer::Peer;

#[derive(Debug, Default)]
pub(super) struct Seats {
    by_id: BTreeMap<SeatId, Seat>,
    /// Addresses that were refused a seat for having too many, and when each report expires.
    crowded_until: BTreeMap<IpAddr, Duration>,
}

#[derive(Debug)]
struct Seat {
    address: IpAddr,
    is_following: bool,
    last_request_at: Duration,
}

impl Seat {
    fn quiet_at(&self) -> Duration {
        self.last_request_at + limits::QUIET_AFTER
    }

    fn expires_at(&self) -> Duration {
        self.last_request_at + limits::EXPIRE_AFTER
    }
}

/// The result of [`Seats::check_in`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Seating {
    Seated { evicted: Option<SeatId> },
    Refused,
}

/// A summary of the seats for the presenter.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Attendance {
    pub(super) following_count: usize,
    pub(super) independent_count: usize,
    pub(super) quiet_count: usize,
    pub(super) crowded_addresses: Vec<IpAddr>,
}

impl Seats {
    /// Records a request from a seat, and creates the seat if it is new and the limits allow it.
    pub(super) fn check_in(
        &mut self,
        id: SeatId,
        peer: Peer,
        is_following: Option<bool>,
        has_raised_limits: bool,
        now: Duration,
    ) -> Seating {
        // A phone that switches networks keeps its seat, which still counts against its first address.
        if let Some(seat) = self.by_id.get_mut(&id) {
            seat.is_following = is_following.unwrap_or(seat.is_following);
            seat.last_request_at = now;
            return Seating::Seated { evicted: None };
        }

        let has_same_address = |seat: &Seat| seat.address == peer.address;
        let address_seat_count = self.by_id.values().filter(|seat| has_same_address(seat)).count();
        let is_exempt = has_raised_limits || peer.is_local;
        let mut evicted = None;
        if !is_exempt && address_seat_count >= limits::SEATS_PER_ADDRESS {
            evicted = self.evict_oldest_expired(now, has_same_address);
            if evicted.is_none() {
                self.report_crowded(peer.address, now);
                return Seating::Refused;
            }
        } else if self.by_id.len() >= limits::SEATS {
            evicted = self.evict_oldest_expired(now, |_| true);
            if evicted.is_none() {
                return Seating::Refused;
            }
        }

        let seat = Seat { address: peer.address, is_following: is_following.unwrap_or(false), last_request_at: now };
        self.by_id.insert(id, seat);
        Seating::Seated { evicted }
    }

    pub(super) fn contains(&self, id: SeatId) -> bool {
        self.by_id.contains_key(&id)
    }

    pub(super) fn clear_crowded_addresses(&mut self) {
        self.crowded_until.clear();
    }

    pub(super) fn attendance(&self, now: Duration) -> Attendance {
        let mut attendance = Attendance::default();
        for seat in self.by_id.values().filter(|seat| now < seat.expires_at()) {
            if now >= seat.quiet_at() {
                attendance.quiet_count += 1;
            } else if seat.is_following {
                attendance.following_count += 1;
            } else {
                attendance.independent_count += 1;
            }
        }
        for (&address, &until) in &self.crowded_until {
            if now < until {
                attendance.crowded_addresses.push(address);
            }
        }
        attendance
    }

    /// Returns the time at which the attendance will next change if no request arrives.
    pub(super) fn next_attendance_change(&self, now: Duration) -> Option<Duration> {
        let seat_changes = self.by_id.values().flat_map(|seat| [seat.quiet_at(), seat.expires_at()]);
        seat_changes.chain(self.crowded_until.values().copied()).filter(|&time| time > now).min()
    }

    fn evict_oldest_expired(&mut self, now: Duration, matches: impl Fn(&Seat) -> bool) -> Option<SeatId> {
        let expired = self.by_id.iter().filter(|(_, seat)| now >= seat.expires_at() && matches(seat));
        let (&oldest, _) = expired.min_by_key(|(_, seat)| seat.last_request_at)?;
        self.by_id.remove(&oldest);
        Some(oldest)
    }

    fn report_crowded(&mut self, address: IpAddr, now: Duration) {
        self.crowded_until.retain(|_, until| now < *until);
        if self.crowded_until.len() < limits::CROWDED_ADDRESSES || self.crowded_until.contains_key(&address) {
            self.crowded_until.insert(address, now + limits::EXPIRE_AFTER);
        }
    }
}
