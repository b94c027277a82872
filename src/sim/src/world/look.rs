//! What can be seen of a world.

use super::World;
use super::slot::ProcessSlot;
use crate::event::Limit;
use crate::flight::InFlight;
use crate::id::{EventId, ProcessId};
use crate::links::Cut;
use crate::network::{Change, Quality};
use crate::process::{Disk, DiskOf, Monitor, MsgOf, Process, Protocol, TimerOf};
use crate::time::Time;

/// A timer that is set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ArmedTimer<T> {
    /// Its name.
    pub timer: T,
    /// When it was set.
    pub set_at: Time,
    /// When it runs out.
    pub due: Time,
    /// The root event of the step that set it.
    pub set_by: EventId,
}

impl<P: Protocol> World<P> {
    /// The moment. Everything up to and with it has happened.
    pub fn now(&self) -> Time {
        self.now
    }

    /// The processes by id; `None` where one is down.
    pub fn processes(&self) -> &[Option<P::Process>] {
        &self.processes
    }

    /// One process; `None` while it is down.
    pub fn process(&self, id: ProcessId) -> Option<&P::Process> {
        self.processes.get(id.index()).and_then(Option::as_ref)
    }

    /// What a process has on disk for good: what it would be restarted from.
    pub fn disk(&self, id: ProcessId) -> &DiskOf<P> {
        &self.slots[id.index()].disk
    }

    /// The writes that a crash now would undo, oldest first.
    pub fn unsynced(&self, id: ProcessId) -> &[<DiskOf<P> as Disk>::Write] {
        &self.slots[id.index()].unsynced
    }

    /// A process's timers that are set.
    pub fn timers(&self, id: ProcessId) -> impl Iterator<Item = ArmedTimer<TimerOf<P>>> {
        self.slots[id.index()].timers.iter().filter_map(|entry| {
            let armed = entry.armed?;
            Some(ArmedTimer { timer: entry.timer, set_at: armed.set_at, due: armed.key.0, set_by: armed.set_by })
        })
    }

    /// One of a process's timers, if it is set.
    pub fn timer(&self, id: ProcessId, timer: TimerOf<P>) -> Option<ArmedTimer<TimerOf<P>>> {
        self.timers(id).find(|armed| armed.timer == timer)
    }

    /// Whether a process is stalled.
    pub fn is_paused(&self, id: ProcessId) -> bool {
        self.slots[id.index()].paused
    }

    /// How slow a process is: what it needs for one input, in units of [`WORK`]. It stays so over a restart.
    pub fn slowness(&self, id: ProcessId) -> u16 {
        self.slots[id.index()].slowness
    }

    /// Whether a process's fsync does nothing and says that it did.
    pub fn lies(&self, id: ProcessId) -> bool {
        self.slots[id.index()].lies
    }

    /// What a process's own clock shows.
    pub fn clock(&self, id: ProcessId) -> Time {
        self.slots[id.index()].clock.shows(self.now)
    }

    /// A process's time of day, in µs.
    pub fn wall(&self, id: ProcessId) -> i64 {
        self.slots[id.index()].clock.wall(self.now)
    }

    /// What a process's clock gains on the true time, in parts per million.
    pub fn drift(&self, id: ProcessId) -> i32 {
        self.slots[id.index()].clock.drift()
    }

    /// The messages that have arrived at a process and wait for it, in the order of arrival.
    pub fn inbox(&self, id: ProcessId) -> impl Iterator<Item = &InFlight<MsgOf<P>>> {
        self.slots[id.index()].waiting_messages()
    }

    /// How the link from one process to another treats what is sent over it now.
    pub fn quality(&self, from: ProcessId, to: ProcessId) -> Quality {
        self.links.quality(from, to)
    }

    /// In what a link from one process to another is not as it was at first, if somebody changed it.
    pub fn changed(&self, from: ProcessId, to: ProcessId) -> Option<Change> {
        self.links.shape_of((from, to))
    }

    /// The messages on their way, in the order of sending.
    pub fn in_flight(&self) -> impl Iterator<Item = &InFlight<MsgOf<P>>> {
        self.in_flight.iter()
    }

    /// Whether there is a link from one process to another, cut or whole.
    pub fn is_linked(&self, from: ProcessId, to: ProcessId) -> bool {
        self.links.exists(from, to)
    }

    /// Whether messages from one process to another are cut off.
    pub fn is_cut(&self, from: ProcessId, to: ProcessId) -> bool {
        self.links.exists(from, to) && self.links.cut_by(from, to).is_some()
    }

    /// Whether no link is cut, and none was ever changed: there is no need to ask for each.
    pub fn has_untouched_links(&self) -> bool {
        self.links.are_untouched()
    }

    /// The cuts in force, oldest first: one for each act of cutting.
    pub fn cuts(&self) -> &[Cut] {
        self.links.cuts()
    }

    /// What watches for broken rules, with what it remembers.
    pub fn monitor(&self) -> &P::Monitor {
        &self.monitor
    }

    /// The limit that has stopped the run, if one has.
    pub fn halted(&self) -> Option<Limit> {
        self.halted
    }

    /// About how many bytes a clone takes: what bounds checkpoints.
    pub fn bytes(&self) -> usize {
        let processes: usize = self.processes.iter().flatten().map(Process::bytes).sum();
        let slots: usize = self.slots.iter().map(ProcessSlot::bytes).sum();
        let network = self.in_flight.bytes() + self.links.bytes() + self.queue.bytes();
        size_of::<Self>() + processes + slots + network + self.monitor.bytes()
    }

    /// How many events have happened.
    pub fn events(&self) -> u32 {
        self.events
    }
}
