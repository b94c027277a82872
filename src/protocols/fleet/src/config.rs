//! A fleet's settings and layout.

use model::background_faults::FailurePattern;
use model::scenario::NODES_MAX;
use model::settings::{ListKind, RULES_HEADING};
use serde::{Deserialize, Serialize};
use sim::{ProcessId, Span, Time};

/// Durations in minutes, the unit of background faults.
pub(crate) const HOUR: u64 = 60;
pub(crate) const DAY: u64 = 24 * HOUR;
pub(crate) const YEAR: u64 = 365 * DAY;

/// The maximum number of shared resources.
const SHARED_MAX: usize = 12;
/// Upper limits for mean uptime and outage length.
const DAYS_MAX: u32 = 36_500;
const HOURS_MAX: u32 = 8_760;
const PRICE_MAX: u32 = 10_000_000;

model::settings_table! {
    /// The settings. By default the service needs a majority of machines that fail monthly and take two days to repair.
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct FleetConfig {
        /// Counted from the first. `None` means all.
        pub machine_count: Option<u32> = None => {
            key: "machines", kind: OptionalNumber(1, NODES_MAX as u32),
            heading: "Machines", label: "Machines in use",
            help: "How many of the machines there are. Each keeps its own failures, however many others there are.",
        }
        pub required_machines: RequiredMachines = RequiredMachines::Majority => {
            key: "needs", kind: choice(&RequiredMachines::NAMED), in_file: Always,
            heading: "Machines", label: "Have to run",
            help: "How many of the machines have to run for the service to be up.",
        }
        /// Applies only if one machine is enough.
        pub failover_minutes: u32 = 0 => {
            key: "switch_minutes", kind: Number(0, 10_000),
            heading: "Machines", label: "Minutes to switch to a spare",
            help: "How long the service is down before a spare takes over.",
        }
        pub mean_uptime_days: u32 = 30 => {
            key: "fails_every_days", kind: Number(1, DAYS_MAX), in_file: Always,
            heading: "Machines", label: "Days between failures",
            help: "How long a machine runs on average.",
        }
        pub repair_hours: u32 = 48 => {
            kind: Number(1, HOURS_MAX), in_file: Always,
            heading: "Machines", label: "Hours to repair",
            help: "How long a failed machine is down.",
        }
        /// `None` means all.
        pub initial_room_count: Option<u32> = None => {
            key: "rooms", kind: OptionalNumber(1, SHARED_MAX as u32),
            heading: "What they share", label: "Rooms in use",
            help: "The machines are spread evenly over this many rooms.",
        }
        /// The shared resources, which are the last nodes.
        pub shared_resources: Vec<SharedResource> = Vec::new() => {
            key: "shared", kind: List(ListKind::OnePerDeclaredNode(SHARED_MAX)),
            heading: "What they share",
        }
        pub simulated_years: u32 = 1 => {
            key: "years", kind: Number(1, 100),
            heading: "Time", label: "Years",
            help: "How many years the run stands for. The figures are the average of a year.",
        }
        /// The prices, if the lab shows a bill.
        pub prices: Option<Prices> = None => {
            kind: List(ListKind::Optional),
            heading: "Prices in euros",
        }
        #[serde(rename = "rules")]
        pub broken_rules: BrokenFleetRules = BrokenFleetRules::default() => {
            key: "rules", kind: Table,
            heading: RULES_HEADING,
        }
    }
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

model::settings_table! {
    /// A shared resource, whose outage takes machines down with it.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct SharedResource {
        /// The machines that depend on it.
        pub shared_by: SharedBy = SharedBy::MachinesInRoom => {
            key: "by", kind: choice(&SharedBy::NAMED),
        }
        pub mean_uptime_days: u32 = 180 => {
            key: "fails_every_days", kind: Number(1, DAYS_MAX), in_file: Always,
            label: ": days between outages",
            help: "How long it works on average.",
        }
        pub outage_hours: u32 = 24 => {
            kind: Number(1, HOURS_MAX), in_file: Always,
            label: ": hours of an outage",
            help: "How long it takes its machines down for.",
        }
    }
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

model::settings_table! {
    /// Prices in euros.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct Prices {
        pub per_machine_year: u32 = 0 => {
            key: "machine", kind: Number(0, PRICE_MAX), in_file: Always,
            label: "A machine",
            help: "What a machine costs for a year.",
        }
        pub per_extra_room_year: u32 = 0 => {
            key: "room", kind: Number(0, PRICE_MAX),
            label: "Another room",
            help: "What each room but the first costs for a year.",
        }
        pub per_technician_visit: u32 = 0 => {
            key: "call_out", kind: Number(0, PRICE_MAX), in_file: Always,
            label: "A repair ticket",
            help: "What it costs when somebody has to repair a machine.",
        }
        pub per_downtime_hour: u32 = 0 => {
            key: "hour_down", kind: Number(0, PRICE_MAX), in_file: Always,
            label: "An hour down",
            help: "What an hour without the service costs.",
        }
    }
}

model::settings_table! {
    /// Rules that a lab can break to show why they are needed. None is broken by default.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct BrokenFleetRules {
        pub repair_without_technician: bool = false => {
            key: "repairs_need_nobody", kind: Switch,
            label: "Repairs need nobody",
            help: "Machines come back without a repair ticket, so spares look as if they made no work.",
        }
    }
}

/// The role of each node in a valid scenario, and the mapping from simulated time to years.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FleetLayout {
    pub config: FleetConfig,
    pub node_names: Vec<String>,
    /// The number of machines in use.
    pub machine_count: usize,
    pub room_ids: Vec<ProcessId>,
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
