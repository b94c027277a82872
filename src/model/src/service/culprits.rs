//! Picks the faults that an obstacle comes from, among all that are in force.

use sim::{EventId, ProcessId};

use crate::view::service::{Obstacle, Trouble};

type Link = (ProcessId, ProcessId);

#[derive(Clone, Debug)]
pub(crate) struct Fault {
    pub(crate) event: EventId,
    pub(crate) damage: Damage,
}

/// What is left of a fault.
#[derive(Clone, Debug)]
pub(crate) enum Damage {
    /// A crash or a pause.
    Halt(ProcessId),
    Slowdown(ProcessId),
    Cut(Vec<Link>),
}

/// Returns the events of the faults that are to blame, possibly more than once. `faults` has the latest first.
pub(crate) fn find(obstacle: &Obstacle, faults: &[Fault]) -> Vec<EventId> {
    let mut culprits = Vec::new();
    for part in obstacle.parts() {
        let parties = part.parties();
        let mut damages: Vec<Option<Damage>> = faults.iter().map(|fault| fault.damage.to(&part, &parties)).collect();
        // Of two faults that do the same, the later one is acquitted.
        for (nth, fault) in faults.iter().enumerate() {
            damages[nth] = damages[nth].take().filter(|damage| !damage.is_covered_by(&damages, &part));
            if damages[nth].is_some() {
                culprits.push(fault.event);
            }
        }
    }
    culprits
}

impl Damage {
    /// Returns as much of it as an obstacle can come from.
    fn to(&self, obstacle: &Obstacle, parties: &[ProcessId]) -> Option<Self> {
        let is_right_kind = match (obstacle, self) {
            (Obstacle::Dependency(absence) | Obstacle::InDoubt { coordinator: absence, .. }, _) => matches!(
                (absence.trouble, self),
                (Trouble::Down | Trouble::Paused, Self::Halt(_))
                    | (Trouble::Slow | Trouble::Overloaded, Self::Slowdown(_))
                    | (Trouble::CutOffFrom(_), Self::Cut(_))
            ),
            (Obstacle::NoQuorum(headcount), Self::Cut(_)) => headcount.running >= headcount.needed,
            (_, Self::Slowdown(_)) => obstacle.can_come_from_slowness(),
            _ => true,
        };
        let client = obstacle.stranded_client();
        let is_in_the_way = |(from, to): &Link| {
            parties.contains(from) && parties.contains(to) && client.is_none_or(|id| id == *from || id == *to)
        };
        match self {
            _ if !is_right_kind => None,
            Self::Halt(process) | Self::Slowdown(process) => parties.contains(process).then(|| self.clone()),
            Self::Cut(links) => Some(Self::Cut(links.iter().copied().filter(is_in_the_way).collect())),
        }
    }

    /// Whether it adds nothing to other damage: its links or its machine are dead anyway, or out of the client's reach.
    fn is_covered_by(&self, others: &[Option<Self>], obstacle: &Obstacle) -> bool {
        let is_dead = |link: &Link| {
            others.iter().flatten().any(|other| match other {
                Self::Halt(process) => *process == link.0 || *process == link.1,
                Self::Slowdown(_) => false,
                Self::Cut(links) => links.contains(link),
            })
        };
        match self {
            Self::Halt(server) => obstacle.stranded_client().is_some_and(|client| is_dead(&(client, *server))),
            Self::Slowdown(process) => is_dead(&(*process, *process)),
            Self::Cut(links) => links.iter().all(is_dead),
        }
    }
}
