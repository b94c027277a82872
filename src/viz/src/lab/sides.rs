//! The side picker's state: which processes are on which side of a partition, and the cut's direction.

use model::view::NodeView;
use pictures::sides::assign_clients_to_sides;
use reactive_graph::prelude::*;
use sim::{Action, ProcessId, Target};

use super::state::{CutDirection, LabState};

/// Returns the picked sides, then one side with all other nodes. Drops empty sides.
fn sides_with_remaining_nodes(sides: &[Vec<ProcessId>], nodes: &[NodeView]) -> Vec<Vec<ProcessId>> {
    let mut all = sides.to_vec();
    let rest = nodes.iter().map(|n| n.id).filter(|id| !sides.iter().any(|side| side.contains(id)));
    all.push(rest.collect());
    all.retain(|side| !side.is_empty());
    all
}

impl LabState {
    /// Pauses and opens the side picker, or says why nothing can be cut. Returns whether it opened.
    pub(crate) fn open_side_picker(&self) -> bool {
        if let Some(why) = self.refusal_of_cuts() {
            self.feedback.notice.set(why);
            return false;
        }
        self.end_typing();
        self.cut_tools.cut_direction.set(CutDirection::Both);
        self.cut_tools.picked_sides.set(Some(Vec::new()));
        self.playback.playing.set(false);
        true
    }

    /// Returns all sides of the cut that is being picked, with the other servers and the clients.
    pub(crate) fn complete_sides(&self, picked: &[Vec<ProcessId>]) -> Vec<Vec<ProcessId>> {
        let view = &self.snapshot.get().view;
        assign_clients_to_sides(view, &sides_with_remaining_nodes(picked, &view.nodes))
    }

    /// Adds a process to the side being picked, or removes it.
    pub(crate) fn toggle_side(&self, id: ProcessId) {
        let on_last = |sides: &Option<Vec<Vec<ProcessId>>>| {
            sides.as_ref().and_then(|sides| sides.last()).is_some_and(|side| side.contains(&id))
        };
        if self.cut_tools.picked_sides.with_untracked(on_last) {
            self.cut_tools
                .picked_sides
                .update(|sides| sides.iter_mut().flatten().for_each(|side| side.retain(|other| *other != id)));
        } else {
            self.put_on_side(id);
        }
    }

    /// Moves a process to the side being picked.
    pub(crate) fn put_on_side(&self, id: ProcessId) {
        self.cut_tools.picked_sides.update(|sides| {
            if let Some(sides) = sides {
                for side in sides.iter_mut() {
                    side.retain(|other| *other != id);
                }
                if sides.is_empty() {
                    sides.push(Vec::new());
                }
                if let Some(side) = sides.last_mut() {
                    side.push(id);
                }
            }
        });
    }

    /// Starts another side, unless the last one is empty.
    pub(crate) fn add_side(&self) {
        self.cut_tools.picked_sides.update(|sides| {
            if let Some(sides) = sides
                && sides.last().is_some_and(|side| !side.is_empty())
            {
                sides.push(Vec::new());
            }
        });
    }

    /// Partitions the picked sides and closes the picker. On failure, the picker stays open.
    pub(crate) fn cut_picked_sides(&self) {
        let Some(picked) = self.cut_tools.picked_sides.get_untracked() else { return };
        let mut all = self.complete_sides(&picked);
        if all.len() < 2 {
            self.feedback.notice.set("Put at least one node on each side, then cut.".to_owned());
            return;
        }
        let way = self.cut_tools.cut_direction.get_untracked();
        if way == CutDirection::Back {
            all.reverse();
        }
        let groups = side_targets(&all);
        let action =
            if way == CutDirection::Both { Action::Partition { groups } } else { Action::PartitionOneWay { groups } };
        if self.apply_action(action) {
            self.cut_tools.picked_sides.set(None);
        }
    }

    /// Partitions the network into these sides.
    pub(crate) fn partition(&self, sides: &[Vec<ProcessId>]) {
        self.apply_action(Action::Partition { groups: side_targets(sides) });
    }
}

fn side_targets(sides: &[Vec<ProcessId>]) -> Vec<Vec<Target>> {
    sides.iter().map(|side| side.iter().copied().map(Target::from).collect()).collect()
}
