//! Machines in rooms and zones: their failures over the years, or the traffic that a load balancer sends them.

use sim::{ProcessId, Time};

use super::{Designs, MachineLoad, Move};

/// Machines that fail and are repaired.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SitesView {
    /// The machines in use.
    pub machines: Vec<SiteMachine>,
    pub rooms: Vec<SharedCause>,
    /// Whatever all machines depend on, such as a release.
    pub shared_by_all: Vec<SharedCause>,
    /// The number of machines that have to run.
    pub needed: usize,
    /// The machine that does the work, if the others stand by for a failover.
    pub active: Option<ProcessId>,
    /// Whether the service is down now.
    pub is_down: bool,
    /// The times at which the service was down.
    pub outages: Vec<(Time, Time)>,
    /// The names of the parts of the bill; empty if there is none.
    pub bill: &'static [&'static str],
    /// This design, after a smaller one that has had the same failures.
    pub designs: Designs,
    /// The moves of machines to other rooms.
    pub moves: Vec<Move>,
}

/// A machine and its past.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SiteMachine {
    pub id: ProcessId,
    /// Its room, if there are rooms.
    pub room: Option<ProcessId>,
    /// Whether it runs now.
    pub is_running: bool,
    /// The times at which it didn't run, each with whether a shared cause was to blame.
    pub outages: Vec<(Time, Time, bool)>,
}

/// Something whose outage takes several machines down.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SharedCause {
    pub id: ProcessId,
    /// The times at which its outages began.
    pub failed_at: Vec<Time>,
}

/// Machines in zones, behind a load balancer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ZonesView {
    pub zones: Vec<ZoneView>,
    /// The requests that arrive each second.
    pub demand: u32,
    /// The control plane, with the index of its zone if it is in one.
    pub control: Option<(ProcessId, Option<usize>)>,
    /// The most machines that health checks may eject, if that is fewer than all.
    pub ejection_limit: Option<usize>,
    /// When the first replacement began to start, and when it is ready.
    pub startup: Option<(Time, Time)>,
    /// The requests a second that were answered and that failed, in equal steps of time up to now.
    pub history: Vec<(u32, u32)>,
    /// The design in force.
    pub designs: Designs,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ZoneView {
    pub name: String,
    /// Its machines that are in use or starting.
    pub machines: Vec<ZoneMachine>,
    /// The number of further machines that the control plane could start in it.
    pub free: usize,
}

/// A machine behind the load balancer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ZoneMachine {
    /// Its traffic.
    pub load: MachineLoad,
    /// Whether it gets requests.
    pub membership: Membership,
    /// Whether it passed its latest health check; `None` before the first.
    pub passed_check: Option<bool>,
    /// Whether the autoscaler has started it.
    pub is_replacement: bool,
}

/// A machine's status in the load balancer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Membership {
    /// It gets requests.
    InRotation,
    /// The health checker has removed it.
    Ejected,
    /// It is not in use yet. So many percent of its startup time have passed.
    Starting(u8),
}
