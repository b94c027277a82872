//! Timestamps and the clocks that generate them.
//!
//! Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", 1978; Fidge, "Timestamps in
//! Message-Passing Systems That Preserve the Partial Ordering", 1988; Mattern, "Virtual Time and Global States of
//! Distributed Systems", 1989; Kulkarni, Demirbas, Madappa, Avva and Leone, "Logical Physical Clocks", 2014.

use core::cmp::Ordering;
use core::fmt;
use std::sync::Arc;

use sim::{ProcessId, Span};

use crate::config::StampKind;

type Microseconds = i64;

/// The timestamp of an event, according to one process's clock.
///
/// The order is partial, because two vectors can be concurrent.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Stamp {
    /// Wall-clock time, in µs since the start of the run.
    Wall(Microseconds),
    /// A Lamport counter.
    Lamport(u64),
    /// The number of known events of each process, by id.
    Vector(Arc<Vec<u32>>),
    /// The latest wall-clock time seen, with a counter to order events that share it.
    Hybrid {
        /// The time in µs, or `NO_TIME` if none has been seen.
        physical_us: i64,
        /// The number of events since that time was first seen.
        logical: u32,
    },
}

/// The time in a stamp whose clock has not seen any time yet.
pub(crate) const NO_TIME: i64 = i64::MIN;

impl Stamp {
    /// Returns the lowest stamp of a kind.
    pub fn initial(by: StampKind, process_count: u8) -> Self {
        match by {
            StampKind::Wall => Self::Wall(NO_TIME),
            StampKind::Lamport => Self::Lamport(0),
            StampKind::Vector => Self::Vector(Arc::new(vec![0; usize::from(process_count)])),
            StampKind::Hybrid => Self::Hybrid { physical_us: NO_TIME, logical: 0 },
        }
    }

    /// Returns how far a hybrid stamp is ahead of `wall` (in µs). Zero if it is not ahead, or not hybrid.
    pub fn ahead_of_wall_clock_by(&self, wall: i64) -> Span {
        match self {
            Self::Hybrid { physical_us: of, .. } => Span(of.saturating_sub(wall).max(0).unsigned_abs()),
            _ => Span::ZERO,
        }
    }

    /// Returns whether the stamp tracks causality, which wall-clock stamps don't.
    pub fn tracks_causality(&self) -> bool {
        !matches!(self, Self::Wall(_))
    }
}

impl PartialOrd for Stamp {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        match (self, other) {
            (Self::Wall(a), Self::Wall(b)) => Some(a.cmp(b)),
            (Self::Lamport(a), Self::Lamport(b)) => Some(a.cmp(b)),
            (Self::Hybrid { physical_us: a, logical: c }, Self::Hybrid { physical_us: b, logical: d }) => {
                Some((a, c).cmp(&(b, d)))
            }
            (Self::Vector(a), Self::Vector(b)) => {
                let pairs = || a.iter().zip(b.iter());
                match (pairs().all(|(a, b)| a <= b), pairs().all(|(a, b)| a >= b)) {
                    (true, true) => Some(Ordering::Equal),
                    (true, false) => Some(Ordering::Less),
                    (false, true) => Some(Ordering::Greater),
                    (false, false) => None,
                }
            }
            _ => None,
        }
    }
}

/// Compact enough for diagrams: `12.5 ms`, `7`, `[2,0,1]`, `12.5 ms+1`.
impl fmt::Display for Stamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let time = |f: &mut fmt::Formatter<'_>, us: i64| {
            let sign = if us < 0 { "−" } else { "" };
            write!(f, "{sign}{}", Span(us.unsigned_abs()))
        };
        match self {
            Self::Wall(NO_TIME) => f.write_str("none"),
            Self::Wall(us) => time(f, *us),
            Self::Lamport(count) => write!(f, "{count}"),
            Self::Vector(counts) => {
                let counts: Vec<String> = counts.iter().map(u32::to_string).collect();
                write!(f, "[{}]", counts.join(","))
            }
            Self::Hybrid { physical_us: NO_TIME, logical } => write!(f, "+{logical}"),
            Self::Hybrid { physical_us, logical } => {
                time(f, *physical_us)?;
                write!(f, "+{logical}")
            }
        }
    }
}

/// A process's clock.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Clock {
    /// The stamp of the process's latest event.
    pub latest_stamp: Stamp,
    /// The process's slot in vector stamps.
    own: usize,
    /// Whether a hybrid clock reads the wall clock. A client's doesn't: it only passes on the times it receives.
    reads_wall: bool,
}

impl Clock {
    /// Creates a process's clock, starting at `now`.
    pub fn new(own: ProcessId, reads_wall: bool, now: Stamp) -> Self {
        Self { latest_stamp: now, own: own.index(), reads_wall }
    }

    /// Advances the clock for a local event. `wall` is the machine's wall-clock time in µs.
    pub fn tick(&mut self, wall: i64) {
        let physical = if self.reads_wall { wall } else { NO_TIME };
        match &mut self.latest_stamp {
            Stamp::Wall(now) => *now = wall,
            Stamp::Lamport(now) => *now += 1,
            Stamp::Vector(now) => {
                if let Some(own) = Arc::make_mut(now).get_mut(self.own) {
                    *own += 1;
                }
            }
            Stamp::Hybrid { physical_us: latest, logical } if physical > *latest => (*latest, *logical) = (physical, 0),
            Stamp::Hybrid { logical, .. } => *logical += 1,
        }
    }

    /// Skips a vector clock's own count ahead after its state was lost, so that no count is used twice.
    pub fn raise_own_vector_entry(&mut self, count: u32) {
        if let Stamp::Vector(now) = &mut self.latest_stamp
            && let Some(own) = Arc::make_mut(now).get_mut(self.own)
        {
            *own = (*own).max(count);
        }
    }

    /// Merges a received stamp and ticks, so that the arrival is ordered after the send.
    pub fn merge_and_tick(&mut self, theirs: &Stamp, wall: i64) {
        match (&mut self.latest_stamp, theirs) {
            (Stamp::Lamport(now), Stamp::Lamport(theirs)) => *now = (*now).max(*theirs),
            (Stamp::Vector(now), Stamp::Vector(theirs)) => {
                Arc::make_mut(now).iter_mut().zip(theirs.iter()).for_each(|(now, theirs)| *now = (*now).max(*theirs));
            }
            (Stamp::Hybrid { physical_us, logical }, Stamp::Hybrid { physical_us: theirs, logical: their_count }) => {
                (*physical_us, *logical) = (*physical_us, *logical).max((*theirs, *their_count));
            }
            _ => {}
        }
        self.tick(wall);
    }
}
