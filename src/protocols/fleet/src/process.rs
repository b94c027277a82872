//! The processes (machines, shared resources and operators), with their disk and their notes.

use std::sync::Arc;

use model::op::{Op, Outcome};
use model::process::RoleHandler;
use sim::{Disk, OpId, ProcessId};

use crate::{BrokenFleetRules, Ctx, FleetLayout, FleetProcess, command};

/// An event that a process records in the trace.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// A technician repaired the machine. `technician_visits` is its total so far.
    Repaired { technician_visits: u32 },
    /// An operator moved a machine, with immediate effect.
    MachineMoved { machine: ProcessId, room: ProcessId },
    /// An operator was asked for something other than a valid move.
    OpRefused { op: Op },
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct MachineDisk {
    pub never_started: bool,
    pub technician_visits: u32,
}

/// A change to the disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum DiskWrite {
    /// The machine started without a repair ticket, as it does the first time.
    RecordBoot,
    /// A technician repaired the machine.
    RecordTechnicianVisit,
}

impl Disk for MachineDisk {
    type Write = DiskWrite;

    fn apply(&mut self, write: &DiskWrite) {
        match write {
            DiskWrite::RecordBoot => self.never_started = false,
            DiskWrite::RecordTechnicianVisit => self.technician_visits += 1,
        }
    }

    /// A machine that has run is no longer new, even if the write is lost.
    fn on_write_lost(&mut self, _write: &DiskWrite) {
        self.never_started = false;
    }
}

/// A machine that is up. All it does is record the repair ticket that brought it back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Machine {
    pub disk: MachineDisk,
    pub was_repaired_by_technician: bool,
}

impl Machine {
    pub fn new(disk: MachineDisk, rules: &BrokenFleetRules) -> Self {
        Self { disk, was_repaired_by_technician: !disk.never_started && !rules.repair_without_technician }
    }
}

impl RoleHandler<FleetProcess> for Machine {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        let write =
            if self.was_repaired_by_technician { DiskWrite::RecordTechnicianVisit } else { DiskWrite::RecordBoot };
        self.disk.apply(&write);
        ctx.write(write);
        ctx.fsync();
        if self.was_repaired_by_technician {
            ctx.note(Note::Repaired { technician_visits: self.disk.technician_visits });
        }
    }
}

/// Something that machines depend on, such as a room. It has no state: it is either up or down.
#[derive(Clone, Debug)]
pub struct Resource;

impl RoleHandler<FleetProcess> for Resource {}

/// A client that moves machines between rooms, with immediate effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operator {
    layout: Arc<FleetLayout>,
    /// The machine and destination of the move in its latest step, for the monitor.
    pub moved_machine_and_room: Option<(ProcessId, ProcessId)>,
    pub move_count: u32,
}

impl Operator {
    pub fn new(layout: Arc<FleetLayout>) -> Self {
        Self { layout, moved_machine_and_room: None, move_count: 0 }
    }
}

impl RoleHandler<FleetProcess> for Operator {
    fn on_request(&mut self, op: Op, ctx: &mut Ctx<'_>) {
        self.moved_machine_and_room = command::resolve_move(&op, &self.layout);
        let Some((machine, room)) = self.moved_machine_and_room else { return ctx.note(Note::OpRefused { op }) };
        self.move_count += 1;
        let id = OpId { client: ctx.id(), seq: self.move_count };
        ctx.invoke(id, op);
        ctx.note(Note::MachineMoved { machine, room });
        ctx.complete(id, Outcome::Written);
    }
}
