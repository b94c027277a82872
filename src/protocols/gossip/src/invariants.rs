//! The invariants. A step costs no more than the changes that it made.

use model::view::scene::Belief;
use sim::{Monitor, ProcessId, Span, Time};

use crate::node::membership::Change;
use crate::stats::Stats;
use crate::update::Status;
use crate::{GossipConfig, GossipProcess};

model::invariants! {
    OwnIncarnation: "Own incarnation", "Only a node itself raises its incarnation number";
    NewerWins: "Newer news wins", "No update replaces a newer one";
    TimeToRefute: "Time to refute", "A node is declared dead only after it has been suspected for the whole timeout";
}

/// A change to one node's list that breaks an invariant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Violation {
    pub invariant: Invariant,
    pub observer: ProcessId,
    pub subject: ProcessId,
    pub old: Status,
    pub new: Status,
}

/// Watches every change to every list.
#[derive(Clone, Debug)]
pub struct InvariantMonitor {
    pub(crate) stats: Stats,
    highest_incarnations: Vec<u32>,
    min_suspicion: Span,
    reported: [bool; Invariant::ALL.len()],
}

impl InvariantMonitor {
    pub(crate) fn new(nodes: u8, config: &GossipConfig) -> Self {
        let busy_node = config.busy_node.filter(|_| config.stall > Span::ZERO);
        Self {
            stats: Stats::new(nodes, busy_node),
            highest_incarnations: vec![0; nodes.into()],
            min_suspicion: config.min_suspicion(nodes),
            reported: Default::default(),
        }
    }

    fn broken_by(&mut self, observer: ProcessId, change: &Change) -> Option<Invariant> {
        let (subject, new) = (change.update.node, change.update.status);
        let highest = &mut self.highest_incarnations[subject.index()];
        if subject == observer {
            *highest = new.incarnation.max(*highest);
        }
        let had_time = change.old.belief == Belief::Suspect && change.old_age >= self.min_suspicion;
        if new.incarnation > *highest {
            Some(Invariant::OwnIncarnation)
        } else if new < change.old {
            Some(Invariant::NewerWins)
        } else {
            (new.belief == Belief::Dead && !change.is_hearsay && !had_time).then_some(Invariant::TimeToRefute)
        }
    }
}

impl Monitor<GossipProcess> for InvariantMonitor {
    type Violation = Violation;

    fn observe(
        &mut self,
        at: Time,
        observer: ProcessId,
        processes: &[Option<GossipProcess>],
        violations: &mut Vec<Violation>,
    ) {
        self.stats.observe(at, observer, processes);
        let Some(GossipProcess::Node(node)) = &processes[observer.index()] else { return };
        for change @ &Change { update, old, .. } in &node.changes_this_step {
            if let Some(invariant) = self.broken_by(observer, change)
                && !core::mem::replace(&mut self.reported[invariant as usize], true)
            {
                violations.push(Violation { invariant, observer, subject: update.node, old, new: update.status });
            }
        }
    }

    fn on_pause_changed(&mut self, at: Time, who: ProcessId, paused: bool, _processes: &[Option<GossipProcess>]) {
        self.stats.observe_pause(at, who, paused);
    }

    fn bytes(&self) -> usize {
        size_of::<Self>() + size_of_val(self.highest_incarnations.as_slice()) + self.stats.heap_bytes()
    }
}
