//! A fleet's settings and layout.

use model::background_faults::FailurePattern;
use serde::{Deserialize, Serialize};
use sim::{ProcessId, Span, Time};

/// Durations in minutes, the unit of background faults.
pub(crate) const HOUR: u64 = 60;
pub(crate) const DAY: u64 = 24 * HOUR;
pub(crate) const YEAR: u64 = 365 * DAY;

/// The settings.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct FleetConfig {
    /// The number of machines in use, counted from the first. `None` means all.
    pub machine_count: Option<u32>,
    /// The number of those that must be running.
    pub required_machines: RequiredMachines,
    /// The failover time, if one machine is enough.
    pub failover_minutes: u32,
    /// A machine's mean uptime.
    pub mean_uptime_days: u32,
    /// The time to repair a machine.
    pub repair_hours: u32,
    /// The number of rooms that machines start in, assigned round-robin. `None` means all.
    pub initial_room_count: Option<u32>,
    /// The shared resources, which are the last nodes.
    pub shared_resources: Vec<SharedResource>,
    /// The number of years that the run represents, whatever its length.
    pub simulated_years: u32,
    /// The prices, if the lab shows a bill.
    pub prices: Option<Prices>,
    /// Rules broken on purpose. None by default.
    #[serde(rename = "rules")]
    pub broken_rules: BrokenFleetRules,
}

model::named_enum! {
    /// The number of machines that must be running for the service to be up.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub enum RequiredMachines {
        /// One serves, and the others are its spares.
        One = "one",
        /// More than half.
        Majority = "majority",
        /// Every one.
        All = "all",
    }
}

impl RequiredMachines {
    /// Returns the required number out of `machines`.
    pub const fn required_count(self, machines: usize) -> usize {
        match self {
            Self::One => 1,
            Self::Majority => machines / 2 + 1,
            Self::All => machines,
        }
    }
}

/// A shared resource, whose outage takes machines down with it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SharedResource {
    /// The machines that depend on it.
    pub shared_by: SharedBy,
    /// Its mean uptime.
    pub mean_uptime_days: u32,
    /// The length of an outage.
    pub outage_hours: u32,
}

impl SharedResource {
    pub(crate) fn is_room(&self) -> bool {
        self.shared_by == SharedBy::MachinesInRoom
    }
}

model::named_enum! {
    /// The machines that depend on a shared resource.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub enum SharedBy {
        /// The resource is a room, and only the machines in it depend on it.
        MachinesInRoom = "room",
        /// All machines depend on it, as they do on a software release.
        AllMachines = "all",
    }
}

/// Prices in euros.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Prices {
    /// A machine, for a year.
    pub per_machine_year: u32,
    /// Each room in use but the first, for a year.
    pub per_extra_room_year: u32,
    /// A repair ticket.
    pub per_technician_visit: u32,
    /// An hour of downtime.
    pub per_downtime_hour: u32,
}

/// Rules that a lab can break to show why they are needed. None is broken by default.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BrokenFleetRules {
    /// Machines come back without a repair ticket.
    pub repair_without_technician: bool,
}

impl Default for FleetConfig {
    /// Needs a majority of unreliable machines, which fail monthly and take two days to repair.
    fn default() -> Self {
        Self {
            machine_count: None,
            required_machines: RequiredMachines::Majority,
            failover_minutes: 0,
            mean_uptime_days: 30,
            repair_hours: 48,
            initial_room_count: None,
            shared_resources: Vec::new(),
            simulated_years: 1,
            prices: None,
            broken_rules: BrokenFleetRules::default(),
        }
    }
}

impl Default for SharedResource {
    /// A room that loses power twice a year, for a day.
    fn default() -> Self {
        Self { shared_by: SharedBy::MachinesInRoom, mean_uptime_days: 180, outage_hours: 24 }
    }
}

/// The role of each node in a valid scenario, and the mapping from simulated time to years.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FleetLayout {
    /// The settings.
    pub config: FleetConfig,
    /// The nodes' names.
    pub node_names: Vec<String>,
    /// The number of machines in use.
    pub machine_count: usize,
    /// The rooms.
    pub room_ids: Vec<ProcessId>,
    /// The end of the run.
    pub run_end: Time,
}

impl FleetLayout {
    /// Assigns roles to the named nodes.
    pub fn new(config: FleetConfig, node_names: Vec<String>, run_end: Time) -> Self {
        let available = node_names.len().saturating_sub(config.shared_resources.len());
        let shared = (0..=u8::MAX).map(ProcessId).skip(available).zip(&config.shared_resources);
        let rooms = shared.filter(|(_, shared)| shared.is_room()).map(|(id, _)| id).collect();
        let machines_in_use = config.machine_count.map_or(available, |machines| available.min(machines as usize));
        Self { config, node_names, machine_count: machines_in_use, room_ids: rooms, run_end }
    }

    /// Returns the number of nodes.
    pub fn node_count(&self) -> u8 {
        u8::try_from(self.node_names.len()).expect("a valid scenario has few nodes")
    }

    /// Returns a node's settings, if it is a shared resource.
    pub fn shared_resource(&self, id: ProcessId) -> Option<&SharedResource> {
        let resources = &self.config.shared_resources;
        resources.get((id.index() + resources.len()).checked_sub(self.node_names.len())?)
    }

    /// Returns a machine's initial room, if there are rooms.
    pub fn initial_room(&self, machine: usize) -> Option<ProcessId> {
        let used =
            self.config.initial_room_count.map_or(self.room_ids.len(), |rooms| self.room_ids.len().min(rooms as usize));
        machine.checked_rem(used).map(|nth| self.room_ids[nth])
    }

    /// Returns a node's failure pattern, or `None` for a machine that is not in use.
    pub fn failure_pattern(&self, id: ProcessId) -> Option<FailurePattern> {
        let (days, hours) = match self.shared_resource(id) {
            Some(shared) => (shared.mean_uptime_days, shared.outage_hours),
            None if id.index() < self.machine_count => (self.config.mean_uptime_days, self.config.repair_hours),
            None => return None,
        };
        Some(FailurePattern { mean_uptime: u64::from(days) * DAY, outage_duration: u64::from(hours) * HOUR })
    }

    /// Returns the number of minutes that the whole run represents.
    pub fn modelled_duration_minutes(&self) -> u64 {
        u64::from(self.config.simulated_years) * YEAR
    }

    /// Converts represented minutes to simulated time.
    pub fn modelled_minutes_to_sim_time(&self, minutes: u64) -> Span {
        Span(minutes * self.run_end.0 / self.modelled_duration_minutes())
    }

    /// Converts simulated time to represented minutes, rounded.
    pub fn sim_time_to_modelled_minutes(&self, span: Span) -> u64 {
        (span.0 * self.modelled_duration_minutes() + self.run_end.0 / 2) / self.run_end.0.max(1)
    }
}
