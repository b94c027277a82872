//! Bounds on the size of a run, so that no protocol or script can hang the page or exhaust its memory.

use core::fmt;

/// The maximum number of events in one instant, which catches livelocks. The busiest legitimate instants, when a
/// resumed process drains its inbox, stay below it.
pub const EVENTS_PER_INSTANT_MAX: u32 = 100_000;

/// The maximum number of events in a run. Ten minutes with five servers produce about 300,000. At 100 to 150 bytes per
/// event, a trace stays below 150 MB.
pub const EVENTS_MAX: u32 = 1_000_000;

/// The maximum size of the values that a run's events hold, by [`Protocol::payload_bytes`](crate::Protocol::payload_bytes).
/// A value that grows is copied into each event that carries it, so the number of events doesn't bound their memory.
pub const PAYLOAD_BYTES_MAX: u32 = 150_000_000;

/// The maximum number of messages in flight, which also keeps checkpoints small. Normal runs have a few hundred, or
/// about [`CONGESTION_THRESHOLD`] when a resumed process answers its whole inbox.
pub const IN_FLIGHT_MAX: u32 = 8_192;

/// With this many messages in flight, draining an inbox takes at least 1 ms per input. This backpressure keeps a
/// resumed process from exceeding [`IN_FLIGHT_MAX`].
pub const CONGESTION_THRESHOLD: u32 = IN_FLIGHT_MAX / 2;

/// The maximum number of servers and clients together. The link tables grow with its square.
pub const PROCESSES_MAX: u8 = 200;

/// The capacity of a process's inbox. Further messages are dropped, as with a full receive buffer. Timers and requests
/// are rare, and are always accepted.
pub const INBOX_MAX: u32 = 4_096;

/// A limit that halts a runaway simulation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Limit {
    /// See [`EVENTS_PER_INSTANT_MAX`].
    EventsPerInstant,
    /// See [`EVENTS_MAX`].
    TotalEvents,
    /// See [`IN_FLIGHT_MAX`].
    MessagesInFlight,
    /// See [`PAYLOAD_BYTES_MAX`].
    PayloadBytes,
}

impl fmt::Display for Limit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::EventsPerInstant => write!(f, "more than {EVENTS_PER_INSTANT_MAX} events happen at one moment"),
            Self::TotalEvents => write!(f, "more than {EVENTS_MAX} events have happened"),
            Self::MessagesInFlight => write!(f, "more than {IN_FLIGHT_MAX} messages are in flight at once"),
            Self::PayloadBytes => {
                write!(f, "more than {} MB of values have been written and sent", PAYLOAD_BYTES_MAX / 1_000_000)
            }
        }
    }
}
