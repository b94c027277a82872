//! Why a service doesn't work, or why it still does.

use serde::Serialize;
use sim::ProcessId;

use crate::collections::members::Members;

/// What keeps an operation from working.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Obstacle {
    /// No server has a quorum.
    NoQuorum(Headcount),
    /// Nobody leads who could.
    NoLeader {
        /// The server that led last, if it is down or paused.
        former: Option<Absence>,
        hitch: Option<Hitch>,
    },
    /// The leader has no quorum, but another server could have one.
    LeaderWithoutQuorum { leader: ProcessId, headcount: Headcount },
    /// The leader needs a follower that is loading a snapshot.
    CatchingUp { server: ProcessId },
    /// Leaders are deposed again and again.
    UnstableLeader { voters: Members },
    /// The primary needs a backup's answer.
    WaitsForBackup {
        primary: ProcessId,
        /// The backups that it can't use.
        backups: Members,
        /// Whether any one of them would do.
        needs_any: bool,
        /// Why no monitor can take them out of the in-sync set, if none can.
        monitor: Option<MonitorTrouble>,
    },
    /// The primary has no lease, so it confirms no writes.
    NoLease {
        primary: ProcessId,
        /// Why it gets none, unless one is on its way.
        monitor: Option<MonitorTrouble>,
    },
    LeaderOutOfReach {
        client: ProcessId,
        leader: ProcessId,
        /// The servers that the client has links to, whether or not those work.
        linked: Members,
        /// If the leader isn't among those, why one of them that leads too can't serve it.
        of_own_leader: Option<Box<Self>>,
    },
    /// A client has heard of a later leader, so it accepts nothing from this one.
    LeaderDistrusted { client: ProcessId, leader: ProcessId },
    /// None of the servers that a client reaches could serve it.
    QuorumOutOfReach { client: ProcessId, servers: Members },
    /// A client reaches no running server.
    ServersOutOfReach { client: ProcessId, servers: Members },
    /// Clients are kept from the servers that work, in a way that no other obstacle describes.
    ClientsCutOff {
        clients: Vec<ProcessId>,
        servers: Members,
        leader: Option<ProcessId>,
        /// The clients' own obstacles, if it sums those up.
        #[serde(skip)]
        of_each: Vec<Self>,
    },
    /// A machine that the operation needs doesn't answer.
    Dependency(Absence),
    /// Several machines don't answer, and none of them explains it alone.
    Dependencies { absences: Vec<Absence> },
    /// The holder of a lock can't finish its work.
    LockHeld {
        holder: ProcessId,
        /// `None` if the lock is from before the holder's restart.
        absence: Option<Absence>,
    },
    /// None of those that take the lock is running.
    NoCashier { cashiers: Members },
    /// Transactions hold their locks until they hear from a coordinator.
    InDoubt { transactions: u32, coordinator: Absence },
    /// The overloaded servers of one tier.
    Overloaded { servers: Members },
    /// Consumers are dividing the partitions.
    Rebalancing,
    /// The same, again and again, because a batch takes too long to be committed.
    EndlessRebalancing,
    /// A consumer has taken a partition over from an absent one, but never gets past such a batch to reach it.
    Starved { consumer: ProcessId, absence: Absence },
    /// A service is moving to a spare machine.
    SwitchingOver { from: ProcessId },
    /// Some nodes' lists of members are wrong.
    WrongLists {
        /// The crashed nodes that some still list as members.
        unnoticed: Members,
        /// The number of running nodes that list any of them.
        unaware: u8,
        running: Members,
        /// The running nodes that some list as dead.
        accused: Members,
        /// The nodes that list them so.
        accusers: Members,
        /// The number of groups whose members list nobody of another.
        clusters: u8,
    },
}

/// Why no other server takes the lead.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Hitch {
    /// Every election or failover fails.
    NoWinner {
        voters: Members,
    },
    /// Another server may take the lead, but won't be able to serve.
    NoRemedy {
        servers: Members,
        /// Whether that is only because it will be out of reach.
        is_out_of_reach: bool,
    },
    NoMonitor {
        monitor: MonitorTrouble,
    },
    /// The servers that the monitor reaches may lack confirmed writes.
    NoSafeSuccessor {
        monitor: ProcessId,
        servers: Members,
    },
}

/// Why the monitors of a primary can't decide anything, or can't tell it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum MonitorTrouble {
    /// The only monitor, or the one that leads the others.
    Absent(Absence),
    NoMajority(Headcount),
    /// The primary reaches too few of them.
    OutOfReach {
        primary: ProcessId,
        headcount: Headcount,
    },
    /// Some have lost their disks, and don't vote until they have heard from all the others.
    Wiped {
        wiped: Members,
        monitors: Members,
    },
}

/// A machine that doesn't answer in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Absence {
    pub process: ProcessId,
    pub trouble: Trouble,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Trouble {
    Down,
    Paused,
    Slow,
    Overloaded,
    /// The link to this process is cut, in one direction or both.
    CutOffFrom(ProcessId),
}

/// How many of a group are there, and how many are needed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Headcount {
    pub population: Population,
    pub members: Members,
    /// Those that are neither down nor paused.
    pub running: u8,
    pub paused: u8,
    /// The running ones that the leader reaches, or else the best-connected server. It counts itself.
    pub reached: u8,
    pub needed: u8,
}

/// What a [`Headcount`] counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Population {
    Servers,
    /// Some of the servers.
    Voters,
    /// The servers that can hold one key, in a store without a leader.
    Replicas,
    Machines,
    Monitors,
    Coordinators,
}

/// What an operation that works rests on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Support {
    /// Without a leader, the count is the lowest of any key.
    Quorum { leader: Option<ProcessId>, headcount: Headcount },
    Primary {
        primary: ProcessId,
        /// Why no monitor could replace it, if none could.
        monitor: Option<MonitorTrouble>,
        /// Whether that trouble will cost it its lease.
        loses_lease: bool,
    },
    /// Several servers lead, and each confirms writes.
    Rivals { leaders: Members },
    /// Consumers are at work, but a batch takes too long to be committed, so it is done again and again.
    Livelock,
    /// Consumers are finishing their batches, and will get no more from this broker.
    LastBatches { broker: Absence },
    /// Every server answers by itself.
    AnyServer,
}

impl Support {
    pub const fn leader(self) -> Option<ProcessId> {
        match self {
            Self::Quorum { leader, .. } => leader,
            Self::Primary { primary, .. } => Some(primary),
            Self::Rivals { .. } | Self::Livelock | Self::LastBatches { .. } | Self::AnyServer => None,
        }
    }
}

impl Absence {
    /// A cut link is the same from both its ends.
    pub(crate) fn is_same_as(self, other: Self) -> bool {
        self == other
            || (self.trouble == Trouble::CutOffFrom(other.process)
                && other.trouble == Trouble::CutOffFrom(self.process))
    }

    fn parties(self) -> impl Iterator<Item = ProcessId> {
        let other = if let Trouble::CutOffFrom(other) = self.trouble { Some(other) } else { None };
        [self.process].into_iter().chain(other)
    }
}

impl MonitorTrouble {
    fn parties(self) -> Members {
        match self {
            Self::Absent(absence) => absence.parties().collect(),
            Self::NoMajority(headcount) => headcount.members,
            Self::OutOfReach { primary, headcount } => headcount.members.with(primary),
            Self::Wiped { monitors, .. } => monitors,
        }
    }
}

impl Obstacle {
    pub const NO_LEADER: Self = Self::NoLeader { former: None, hitch: None };

    /// Returns one reason for the obstacles of several clients.
    pub(crate) fn of_clients(each: &[(ProcessId, &Self)], servers: Members, leader: Option<ProcessId>) -> Option<Self> {
        let (_, first) = each.first()?;
        let is_shared = each.iter().all(|(_, obstacle)| obstacle == first);
        let clients = each.iter().map(|(client, _)| *client).collect();
        let servers =
            each.iter().flat_map(|(_, obstacle)| obstacle.parties()).filter(|id| servers.contains(*id)).collect();
        let of_each = each.iter().map(|(_, obstacle)| (*obstacle).clone()).collect();
        Some(if is_shared { (*first).clone() } else { Self::ClientsCutOff { clients, servers, leader, of_each } })
    }

    /// Blames all of some machines, each once.
    pub fn of_absences(all: &[Absence]) -> Option<Self> {
        let mut absences: Vec<Absence> = Vec::new();
        for absence in all {
            if !absences.iter().any(|known| known.is_same_as(*absence)) {
                absences.push(*absence);
            }
        }
        match absences[..] {
            [] => None,
            [only] => Some(Self::Dependency(only)),
            _ => Some(Self::Dependencies { absences }),
        }
    }

    /// Returns the machines that don't answer, if that is all there is to it.
    pub(crate) fn absences(&self) -> &[Absence] {
        match self {
            Self::Dependency(absence) => core::slice::from_ref(absence),
            Self::Dependencies { absences } => absences,
            _ => &[],
        }
    }

    /// Whether it only keeps clients from servers that may well work.
    pub(crate) const fn is_about_clients(&self) -> bool {
        matches!(
            self,
            Self::LeaderOutOfReach { .. }
                | Self::LeaderDistrusted { .. }
                | Self::QuorumOutOfReach { .. }
                | Self::ServersOutOfReach { .. }
                | Self::ClientsCutOff { .. }
        )
    }

    /// Whether every start of a healthy system has it.
    pub(crate) fn is_usual_at_startup(&self) -> bool {
        matches!(self, Self::NoLeader { former: None, hitch: None } | Self::Rebalancing | Self::EndlessRebalancing)
    }

    /// Whether it is more than a matter of who runs, and who reaches whom.
    pub(crate) const fn can_come_from_slowness(&self) -> bool {
        match self {
            Self::NoQuorum(_) | Self::LeaderWithoutQuorum { .. } | Self::WrongLists { clusters: 2.., .. } => false,
            _ => !self.is_about_clients(),
        }
    }

    /// Returns the client, if all that matters is which servers it reaches.
    pub(crate) const fn stranded_client(&self) -> Option<ProcessId> {
        if let Self::ServersOutOfReach { client, .. } = self { Some(*client) } else { None }
    }

    /// Returns the obstacles that it sums up, or else itself.
    pub(crate) fn parts(&self) -> Vec<Self> {
        match self {
            Self::ClientsCutOff { of_each, .. } if !of_each.is_empty() => of_each.clone(),
            Self::LeaderOutOfReach { of_own_leader: Some(obstacle), .. } => obstacle.parts(),
            Self::Dependencies { absences } => absences.iter().copied().map(Self::Dependency).collect(),
            _ => vec![self.clone()],
        }
    }

    /// Returns the processes whose faults, and the cuts between which, are to blame for it.
    pub(crate) fn parties(&self) -> Vec<ProcessId> {
        let (group, one, absence): (Members, Option<ProcessId>, Option<Absence>) = match *self {
            Self::NoQuorum(headcount) => (headcount.members, None, None),
            Self::LeaderWithoutQuorum { leader, headcount } => (headcount.members, Some(leader), None),
            Self::NoLeader { former, hitch } => match hitch {
                None => (Members::EMPTY, None, former),
                Some(Hitch::NoWinner { voters: servers } | Hitch::NoRemedy { servers, .. }) => (servers, None, former),
                Some(Hitch::NoMonitor { monitor }) => (monitor.parties(), None, former),
                Some(Hitch::NoSafeSuccessor { monitor, servers }) => (servers, Some(monitor), former),
            },
            Self::WaitsForBackup { primary, backups, monitor, .. } => {
                (monitor.map_or(backups, |monitor| backups.union(monitor.parties())), Some(primary), None)
            }
            Self::NoLease { primary, monitor } => {
                (monitor.map_or(Members::EMPTY, MonitorTrouble::parties), Some(primary), None)
            }
            Self::LeaderOutOfReach { of_own_leader: Some(ref obstacle), .. } => return obstacle.parties(),
            Self::LeaderOutOfReach { client, leader, .. } | Self::LeaderDistrusted { client, leader } => {
                (Members::EMPTY.with(leader), Some(client), None)
            }
            Self::QuorumOutOfReach { client, servers } | Self::ServersOutOfReach { client, servers } => {
                (servers, Some(client), None)
            }
            Self::Dependency(absence) | Self::InDoubt { coordinator: absence, .. } | Self::Starved { absence, .. } => {
                (Members::EMPTY, None, Some(absence))
            }
            Self::LockHeld { holder, absence } => (Members::EMPTY, Some(holder), absence),
            Self::CatchingUp { server } | Self::SwitchingOver { from: server } => (Members::EMPTY, Some(server), None),
            Self::UnstableLeader { voters: group }
            | Self::NoCashier { cashiers: group }
            | Self::Overloaded { servers: group } => (group, None, None),
            Self::WrongLists { unnoticed, accused, accusers, .. } => {
                (unnoticed.union(accused).union(accusers), None, None)
            }
            Self::Dependencies { ref absences } => {
                return absences.iter().copied().flat_map(Absence::parties).collect();
            }
            Self::ClientsCutOff { ref clients, servers, .. } => {
                return servers.iter().chain(clients.iter().copied()).collect();
            }
            Self::Rebalancing | Self::EndlessRebalancing => (Members::EMPTY, None, None),
        };
        group.iter().chain(one).chain(absence.into_iter().flat_map(Absence::parties)).collect()
    }
}
