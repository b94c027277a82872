//! The monitor: tracks which machines run and when the service is down, and checks that every repair had a repair ticket.
//!
//! The cost of a machine's step does not depend on the number of machines.

use std::sync::Arc;

use model::collections::chunked::ChunkedVec;
use sim::{Monitor, ProcessId, Span, Time};

use crate::{FleetLayout, FleetProcess, RequiredMachines};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MachineStatus {
    Running,
    /// The machine itself has failed.
    Failed,
    /// It serves no one, but needs no repair.
    Paused,
    /// One of its shared resources has failed or is paused.
    DependencyDown,
}

/// A machine came back without a repair ticket.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct UnattendedRepair {
    pub machine: ProcessId,
}

impl model::invariants::InvariantViolation for UnattendedRepair {
    const INVARIANTS: &[(&str, &str)] =
        &[("Counted repairs", "Somebody is called out for every machine that comes back")];

    fn invariant_index(&self) -> usize {
        0
    }
}

/// The availability and cost accounting of a run.
#[derive(Clone, Debug)]
pub struct InvariantMonitor {
    layout: Arc<FleetLayout>,
    /// Whether each node is up.
    up: Vec<bool>,
    paused: Vec<bool>,
    /// The total occupancy of all rooms but the first up to the latest move, and the time of that move.
    extra_room_time: (Span, Time),
    /// Each machine's current room.
    pub machine_rooms: Vec<Option<ProcessId>>,
    /// Each machine's status changes. A machine starts out running.
    pub status_history: Vec<ChunkedVec<(Time, MachineStatus)>>,
    pub running_count: usize,
    /// With [`RequiredMachines::One`]: the active machine, and when a spare takes over if it is not running.
    pub serving: usize,
    failover_at: Option<Time>,
    /// The times at which the service went down and came back, alternating.
    pub outage_start_and_end_times: ChunkedVec<Time>,
    /// The total length of the outages that have ended.
    past_downtime: Span,
    pub technician_visits: u64,
    reported: bool,
}

impl InvariantMonitor {
    pub fn new(layout: Arc<FleetLayout>) -> Self {
        Self {
            up: vec![true; layout.node_names.len()],
            paused: vec![false; layout.node_names.len()],
            extra_room_time: (Span::ZERO, Time::ZERO),
            machine_rooms: (0..layout.machine_count).map(|machine| layout.initial_room(machine)).collect(),
            status_history: vec![ChunkedVec::default(); layout.machine_count],
            running_count: layout.machine_count,
            serving: 0,
            failover_at: None,
            outage_start_and_end_times: ChunkedVec::default(),
            past_downtime: Span::ZERO,
            technician_visits: 0,
            reported: false,
            layout,
        }
    }

    /// Returns the state at `now`, assuming that nothing else happens until then.
    pub fn advanced_to(&self, now: Time) -> Self {
        let mut monitor = self.clone();
        monitor.advance_to(now);
        monitor
    }

    pub fn is_service_down(&self) -> bool {
        self.outage_start_and_end_times.len() % 2 == 1
    }

    /// Returns the service's total downtime.
    pub fn total_downtime(&self, now: Time) -> Span {
        self.past_downtime
            + self
                .outage_start_and_end_times
                .last()
                .filter(|_| self.is_service_down())
                .map_or(Span::ZERO, |since| now.since(*since))
    }

    /// Returns the total occupancy of all rooms but the first.
    pub fn billable_extra_room_time(&self, now: Time) -> Span {
        let in_use = self.layout.room_ids.iter().filter(|room| self.machine_rooms.contains(&Some(**room))).count();
        self.extra_room_time.0 + Span(now.since(self.extra_room_time.1).0 * in_use.saturating_sub(1) as u64)
    }

    pub fn machine_status(&self, machine: usize) -> MachineStatus {
        self.status_history[machine].last().map_or(MachineStatus::Running, |(_, status)| *status)
    }

    /// Completes a failover that is due, at its scheduled time.
    fn advance_to(&mut self, at: Time) {
        if let Some(due) = self.failover_at.filter(|due| *due <= at) {
            self.update_service(due);
        }
    }

    fn update_machine(&mut self, machine: usize, at: Time) {
        let works = |node: usize| self.up[node] && !self.paused[node];
        let shared = &self.layout.config.shared_resources;
        let mut shared = shared.iter().zip(self.up.len() - shared.len()..);
        let dependencies_up = shared.all(|(shared, node)| works(node) || shared.is_room())
            && self.machine_rooms[machine].is_none_or(|room| works(room.index()));
        let now = match self.up[machine] {
            false => MachineStatus::Failed,
            true if self.paused[machine] => MachineStatus::Paused,
            true if dependencies_up => MachineStatus::Running,
            true => MachineStatus::DependencyDown,
        };
        let before = self.machine_status(machine);
        if now != before {
            self.status_history[machine].push((at, now));
            self.running_count = self.running_count + usize::from(now == MachineStatus::Running)
                - usize::from(before == MachineStatus::Running);
        }
    }

    /// Starts or completes a failover, and records whether the service is up from `at` on.
    fn update_service(&mut self, at: Time) {
        let needs = self.layout.config.required_machines;
        let enough = self.running_count >= needs.required_count(self.layout.machine_count);
        let needs_failover =
            enough && needs == RequiredMachines::One && self.machine_status(self.serving) != MachineStatus::Running;
        let switch = self.layout.modelled_minutes_to_sim_time(self.layout.config.failover_minutes.into());
        self.failover_at = needs_failover.then(|| self.failover_at.unwrap_or(at + switch));
        if self.failover_at.take_if(|due| *due <= at).is_some() {
            let spare =
                (0..self.layout.machine_count).find(|machine| self.machine_status(*machine) == MachineStatus::Running);
            self.serving = spare.unwrap_or(self.serving);
        }
        if (enough && self.failover_at.is_none()) == self.is_service_down() {
            self.past_downtime = self.total_downtime(at);
            self.outage_start_and_end_times.push(at);
        }
    }
}

impl Monitor<FleetProcess> for InvariantMonitor {
    type Violation = UnattendedRepair;

    fn observe(
        &mut self,
        at: Time,
        who: ProcessId,
        processes: &[Option<FleetProcess>],
        violations: &mut Vec<UnattendedRepair>,
    ) {
        self.advance_to(at);
        let (index, process) = (who.index(), processes[who.index()].as_ref());
        let was_up = self.up.get_mut(index).is_none_or(|up| core::mem::replace(up, process.is_some()));
        if process.is_none() {
            self.paused[index] = false;
        }
        match process {
            Some(FleetProcess::Operator(operator)) => {
                let Some((machine, room)) = operator.moved_machine_and_room else { return };
                self.extra_room_time = (self.billable_extra_room_time(at), at);
                self.machine_rooms[machine.index()] = Some(room);
                self.update_machine(machine.index(), at);
            }
            _ if self.layout.shared_resource(who).is_some() => {
                (0..self.layout.machine_count).for_each(|machine| self.update_machine(machine, at));
            }
            _ if index >= self.layout.machine_count => return,
            Some(FleetProcess::Machine(machine)) if !was_up => {
                self.technician_visits += u64::from(machine.was_repaired_by_technician);
                if !machine.was_repaired_by_technician && !core::mem::replace(&mut self.reported, true) {
                    violations.push(UnattendedRepair { machine: who });
                }
                self.update_machine(index, at);
            }
            _ => self.update_machine(index, at),
        }
        self.update_service(at);
    }

    fn on_pause_changed(&mut self, at: Time, who: ProcessId, paused: bool, _processes: &[Option<FleetProcess>]) {
        self.advance_to(at);
        let Some(node) = self.paused.get_mut(who.index()) else { return };
        *node = paused;
        (0..self.layout.machine_count).for_each(|machine| self.update_machine(machine, at));
        self.update_service(at);
    }

    fn bytes(&self) -> usize {
        let history: usize = self.status_history.iter().map(ChunkedVec::bytes_per_clone).sum();
        let nodes = 2 * self.up.len() + size_of_val(self.machine_rooms.as_slice());
        size_of::<Self>() + nodes + history + self.outage_start_and_end_times.bytes_per_clone()
    }
}
