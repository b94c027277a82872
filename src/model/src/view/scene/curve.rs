//! The scene of curves: throughput against machines, and response time against utilisation.

use crate::chart::LatencyHistogram;
use sim::Span;

use super::queue::QueueingView;

/// One client's load on a tier of identical machines.
#[derive(Clone, Debug, PartialEq)]
pub struct CurveView {
    /// The queues and workers at this moment.
    pub queues: QueueingView,
    /// The number of machines in use.
    pub machines: u32,
    /// The number of requests that each machine works on at once; 0 for no limit.
    pub cores: u32,
    /// The calls that each request makes.
    pub fan_out: u32,
    /// The mean service time of a call, without coordination.
    pub work: Span,
    /// The number of other machines that each one coordinates with.
    pub peers: u32,
    /// The time that each peer adds to a call.
    pub cost_per_peer: Span,
    /// A digest of all settings but the machines, the cores and the rates. Runs are comparable if it is the same.
    pub assumptions: u64,
    /// The trials that have begun, oldest first. The last one is under way.
    pub trials: Vec<Trial>,
    /// The trials that the settings and the script have still to begin.
    pub planned: Vec<Trial>,
    /// The first action that made the run differ from its settings in more than its rate.
    pub disturbance: Option<Disturbance>,
    /// Whether the machines serve the lesser of their capacity and the demand, as long as no call times out.
    pub serves_at_capacity: bool,
    /// The mean round trip, if the system is an M/M/c queue as long as no call is refused or times out.
    pub mmc_round_trip: Option<Span>,
}

impl CurveView {
    /// Returns the mean service time of a call, with coordination.
    pub const fn service_time(&self) -> Span {
        Span(self.work.0 + self.cost_per_peer.0 * self.peers as u64)
    }
}

/// A part of a run that has one rate of requests.
#[derive(Clone, Debug, PartialEq)]
pub struct Trial {
    /// A digest of the settings and the actions that lead up to it.
    pub id: u64,
    /// The requests a second that the client is set to send; `None` in a closed loop.
    pub rate: Option<u32>,
    /// Whether it comes after the run's disturbance.
    pub is_disturbed: bool,
    /// Its latest results. Only the last few trials have them.
    pub measurement: Option<Measurement>,
}

/// The results of a trial's last ten seconds, without its warm-up.
#[derive(Clone, Debug, PartialEq)]
pub struct Measurement {
    /// The time that it covers; zero while the backlog of an earlier trial is draining.
    pub steady_for: Span,
    /// The requests a second that were answered.
    pub throughput: u32,
    /// The time until each answer or timeout.
    pub latencies: LatencyHistogram,
    /// Their median over up to thirty seconds, which evens out the swings of a busy queue.
    pub median: Option<Span>,
}

/// A reason why measurements don't follow from a run's settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Disturbance {
    /// A fault was injected.
    Fault,
    /// The running client was given other settings.
    Reconfigured,
}
