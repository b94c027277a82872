//! Keys, the machines that are their homes, and the traffic that they attract.

use sim::{ProcessId, Span, Time};

use super::Designs;

/// A tier of machines that share out keys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeysView {
    /// The rule that places keys; `None` if any machine serves any key.
    pub placement: Option<Placement>,
    /// The machines in use.
    pub homes: Vec<KeyHome>,
    /// The machine that would be added next.
    pub next: Option<ProcessId>,
    /// The percentage of requests that are for the hot key; 0 if there is none.
    pub hot_percent: u32,
    /// The writes a second to the hot key, each of which goes to all of its copies.
    pub hot_writes: u32,
    /// The first machine of the tier behind, if there is one.
    pub database: Option<MachineLoad>,
    /// Whether its recent calls include retries.
    pub database_gets_retries: bool,
    /// The time that the machines wait for it.
    pub database_timeout: Span,
    /// The calls a second that it got, in equal steps of time up to now.
    pub database_history: Vec<u32>,
    /// The designs that have been in force.
    pub designs: Designs,
}

/// The rule that places keys. Machines are named by their index in the tier.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Placement {
    /// The rule's name, and a few words about it.
    pub title: [String; 2],
    /// Whether each machine owns one arc of the ring.
    pub has_arcs: bool,
    /// The first and the present owner of evenly spaced points on the ring.
    pub ring: Vec<(u8, u8)>,
    /// The time of the latest change of the map.
    pub changed_at: Option<Time>,
}

/// A machine with its keys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyHome {
    /// Its traffic.
    pub load: MachineLoad,
    /// The number of its keys, by the index of their first home.
    pub keys_by_origin: Vec<u32>,
    /// The number of those that it has cached, if it is a cache.
    pub cached: Option<u32>,
    /// The requests that wait there for the tier behind.
    pub waiting: u32,
    /// Whether it has the hot key, or a copy of it.
    pub has_hot_key: bool,
}

/// A machine's traffic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MachineLoad {
    pub id: ProcessId,
    /// The calls a second that were sent to it lately.
    pub calls: u32,
    /// The calls a second that it can serve, if that has a limit.
    pub capacity: Option<u32>,
    /// The length of its queue.
    pub queued: u32,
    /// The most that its queue holds.
    pub queue_capacity: u32,
}

impl MachineLoad {
    /// Returns the calls a second beyond its capacity.
    pub fn excess(&self) -> u32 {
        self.capacity.map_or(0, |capacity| self.calls.saturating_sub(capacity))
    }
}

impl KeyHome {
    pub fn key_count(&self) -> u32 {
        self.keys_by_origin.iter().sum()
    }
}
