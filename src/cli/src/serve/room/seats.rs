//! Who is in the room.
//!
//! A forgotten seat is no longer here, but what it has answered and passed still counts, so it is kept until a new seat
//! needs its place. That bounds memory, and waiting gains an address no more answers than it has seats.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::time::Duration;

use super::limits::{CROWDED_ADDRESSES, FORGOTTEN, QUIET, SEATS, SEATS_PER_ADDRESS};
use super::messages::SeatId;
use crate::serve::peer::Peer;

#[derive(Debug, Default)]
pub(super) struct Seats {
    taken: BTreeMap<SeatId, Seat>,
    /// The addresses that were refused a seat because they have too many, and when that last happened.
    crowded: BTreeMap<IpAddr, Duration>,
}

#[derive(Debug)]
struct Seat {
    address: IpAddr,
    follows: bool,
    /// When its last request arrived.
    heard: Duration,
}

/// What came of asking for a seat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Seating {
    Seated,
    /// Seated in the place of this forgotten seat.
    Replaced(SeatId),
    Refused,
}

/// What the presenter sees of the seats.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Attendance {
    /// How many follow, are on their own, and are quiet.
    pub(super) here: [usize; 3],
    pub(super) crowded: Vec<IpAddr>,
}

impl Seats {
    /// Notes a request of a seat. With `all`, an address may have any number of seats.
    pub(super) fn sit(&mut self, id: SeatId, peer: Peer, follows: Option<bool>, all: bool, now: Duration) -> Seating {
        // A phone that has joined another network keeps its seat, which still counts for the address that it came from.
        if let Some(seat) = self.taken.get_mut(&id) {
            (seat.follows, seat.heard) = (follows.unwrap_or(seat.follows), now);
            return Seating::Seated;
        }
        let of_address = |seat: &Seat| seat.address == peer.address;
        let is_crowded = !all && !peer.is_local && self.among(of_address).count() >= SEATS_PER_ADDRESS;
        let mut seating = Seating::Seated;
        if is_crowded || self.taken.len() >= SEATS {
            let forgotten = self.among(|seat| now >= seat.heard + FORGOTTEN && (!is_crowded || of_address(seat)));
            let Some((&oldest, _)) = forgotten.min_by_key(|(_, seat)| seat.heard) else {
                if is_crowded {
                    self.note_crowded(peer.address, now);
                }
                return Seating::Refused;
            };
            self.taken.remove(&oldest);
            seating = Seating::Replaced(oldest);
        }
        self.taken.insert(id, Seat { address: peer.address, follows: follows.unwrap_or(false), heard: now });
        seating
    }

    pub(super) fn has(&self, id: SeatId) -> bool {
        self.taken.contains_key(&id)
    }

    pub(super) fn forget_crowded(&mut self) {
        self.crowded.clear();
    }

    pub(super) fn attendance(&self, now: Duration) -> Attendance {
        let mut here = [0; 3];
        for seat in self.taken.values().filter(|seat| now < seat.heard + FORGOTTEN) {
            here[if now >= seat.heard + QUIET { 2 } else { usize::from(!seat.follows) }] += 1;
        }
        let crowded = self.crowded.iter().filter(|(_, refused)| now < **refused + FORGOTTEN);
        Attendance { here, crowded: crowded.map(|(address, _)| *address).collect() }
    }

    /// The next moment at which the attendance changes if no request arrives.
    pub(super) fn next_change(&self, now: Duration) -> Option<Duration> {
        let seats = self.taken.values().flat_map(|seat| [seat.heard + QUIET, seat.heard + FORGOTTEN]);
        seats.chain(self.crowded.values().map(|refused| *refused + FORGOTTEN)).filter(|moment| *moment > now).min()
    }

    fn among(&self, is_meant: impl Fn(&Seat) -> bool) -> impl Iterator<Item = (&SeatId, &Seat)> {
        self.taken.iter().filter(move |(_, seat)| is_meant(seat))
    }

    fn note_crowded(&mut self, address: IpAddr, now: Duration) {
        self.crowded.retain(|_, refused| now < *refused + FORGOTTEN);
        if self.crowded.len() < CROWDED_ADDRESSES || self.crowded.contains_key(&address) {
            self.crowded.insert(address, now);
        }
    }
}
