//! Typed operator commands. No other file knows how they are encoded in an [`Op`].

use model::op::{Op, POLICY_KEY_PREFIX};
use sim::ProcessId;

use crate::FleetLayout;

pub(crate) const EXAMPLE_KEYS: &[&str] = &["policy/A", "policy/B"];

/// A command as written. Its names may not exist.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Command<'a> {
    /// A write to `policy/MACHINE`. `room` is a room's name, in any case, or its number, counted from 1.
    Move { machine: &'a str, room: &'a str },
}

impl<'a> Command<'a> {
    pub(crate) fn decode(op: &'a Op) -> Option<Self> {
        let Op::Put { key, value } = op else { return None };
        Some(Self::Move { machine: key.strip_prefix(POLICY_KEY_PREFIX)?, room: value })
    }
}

pub(crate) fn move_key(machine: &str) -> String {
    [POLICY_KEY_PREFIX, machine].concat()
}

/// Returns the machine and the room, if `op` moves a machine that is in use to a room that exists.
pub(crate) fn resolve_move(op: &Op, layout: &FleetLayout) -> Option<(ProcessId, ProcessId)> {
    let Command::Move { machine, room } = Command::decode(op)?;
    let (machine, _) = (0..).zip(&layout.node_names[..layout.machine_count]).find(|(_, name)| *name == machine)?;
    let named = layout.room_ids.iter().find(|id| layout.node_names[id.index()].eq_ignore_ascii_case(room));
    let room = named.or_else(|| layout.room_ids.get(room.parse::<usize>().ok()?.checked_sub(1)?))?;
    Some((ProcessId(machine), *room))
}
