//! Whether a request would succeed at one moment, for each client and for the system as a whole.

use sim::{ProcessId, World};

use crate::collections::members::Members;
use crate::protocol_view::{ProtocolView, Reach, ReportsService as _, Supply};
use crate::view::service::{Absence, Obstacle, Operation, Support};

/// An operation, for one client or, with `None`, for the whole system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Subject {
    pub(crate) operation: Operation,
    pub(crate) client: Option<ProcessId>,
}

#[derive(Clone, Debug)]
pub(crate) struct Access {
    pub(crate) subject: Subject,
    /// The number of shares of the data that are served.
    pub(crate) open_shares: u64,
    pub(crate) all_shares: u64,
    /// Whether nothing is served, or none of the keys in use.
    pub(crate) is_out: bool,
    pub(crate) stopped_keys: Vec<String>,
    /// The obstacle of a share that isn't served, preferring one with a key in use, and then an absent machine.
    pub(crate) obstacle: Option<Obstacle>,
    /// The other machines whose absence stops a share.
    pub(crate) also_absent: Vec<Absence>,
    pub(crate) support: Option<Support>,
    pub(crate) hope: Hope,
}

/// Whether what isn't served will be, without a repair.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Hope {
    Never,
    /// Only a forecast can tell.
    Perhaps,
    Surely,
}

/// How one share is served.
type Answer = Result<Option<Support>, (Obstacle, Hope)>;

/// Returns the access to an operation: the whole system's, and then each client's.
pub(crate) fn accesses<P: ProtocolView>(
    protocol: &P,
    operation: Operation,
    world: &World<P>,
    reach: &Reach,
) -> Vec<Access> {
    let service = protocol.service();
    let clients: Vec<ProcessId> = reach.clients().filter(|client| service.is_asked_by(operation, *client)).collect();
    let supplies = service.supplies(operation, world, reach);
    of_supplies(operation, &supplies, &clients, reach, &|server, client| service.is_trusted_by(server, client, world))
}

fn of_supplies(
    operation: Operation,
    supplies: &[Supply],
    clients: &[ProcessId],
    reach: &Reach,
    is_trusted_by: &dyn Fn(ProcessId, ProcessId) -> bool,
) -> Vec<Access> {
    let of_client = |client: ProcessId| -> Vec<Answer> {
        let reached = reach.reached_by(client);
        let trusted: Members = reached.iter().filter(|server| is_trusted_by(*server, client)).collect();
        supplies.iter().map(|supply| answer_for(client, supply, reach, reached, trusted)).collect()
    };
    let answers: Vec<Vec<Answer>> = clients.iter().copied().map(of_client).collect();
    // A share is as good as for the luckiest client. Of equally unlucky ones, the servers' own reason says the most.
    let overall = supplies.iter().enumerate().map(|(nth, supply)| {
        let luck = |answer: &&Answer| answer.as_ref().err().map_or((true, Hope::Surely), |(_, hope)| (false, *hope));
        match (answers.iter().rev().map(|answers| &answers[nth]).max_by_key(luck), &supply.reason) {
            (Some(Err((_, hope))), Err(obstacle)) if *hope == hope_of(supply) => Err((obstacle.clone(), *hope)),
            (Some(Err((_, hope))), reason) => {
                let of_each = clients
                    .iter()
                    .zip(&answers)
                    .filter_map(|(client, answers)| Some((*client, &answers[nth].as_ref().err()?.0)));
                let leader = reason.as_ref().ok().and_then(|support| (*support)?.leader());
                let obstacle = Obstacle::of_clients(&of_each.collect::<Vec<_>>(), reach.servers(), leader);
                Err((obstacle.expect("one client has an obstacle"), *hope))
            }
            (Some(served), _) => served.clone(),
            (None, reason) => reason.clone().map_err(|obstacle| (obstacle, hope_of(supply))),
        }
    });
    let mut all = vec![Access::of(Subject { operation, client: None }, supplies, &overall.collect::<Vec<_>>())];
    for (client, answers) in clients.iter().zip(&answers) {
        all.push(Access::of(Subject { operation, client: Some(*client) }, supplies, answers));
    }
    all
}

fn hope_of(supply: &Supply) -> Hope {
    match supply {
        Supply { candidates: Members::EMPTY, .. } => Hope::Never,
        Supply { recovers_on_request: true, .. } => Hope::Surely,
        _ => Hope::Perhaps,
    }
}

fn answer_for(client: ProcessId, supply: &Supply, reach: &Reach, reached: Members, trusted: Members) -> Answer {
    let reaches_candidate = !reached.intersection(supply.candidates).is_empty();
    let obstacle = match &supply.reason {
        Ok(support) if !trusted.intersection(supply.serving).is_empty() => return Ok(*support),
        Err(obstacle) if reaches_candidate || supply.candidates.is_empty() => {
            return Err((obstacle.clone(), hope_of(supply)));
        }
        _ if reached.is_empty() => isolation_of(client, reach),
        Ok(_) if let Some(leader) = reached.intersection(supply.serving).iter().next() => {
            Obstacle::LeaderDistrusted { client, leader }
        }
        Ok(Some(support)) if let Some(leader) = support.leader() => {
            let linked = reach.linked_to(client);
            let own = supply.stalled_leaders.iter().find(|(id, _)| reached.contains(*id) && !linked.contains(leader));
            Obstacle::LeaderOutOfReach {
                client,
                leader,
                linked,
                of_own_leader: own.map(|(_, why)| Box::new(why.clone())),
            }
        }
        Ok(None | Some(Support::AnyServer | Support::Rivals { .. })) => separation_of(client, supply.serving, reach),
        _ => Obstacle::QuorumOutOfReach { client, servers: reach.servers() },
    };
    Err((obstacle, if reaches_candidate { Hope::Perhaps } else { Hope::Never }))
}

/// Says why a client reaches no running server.
fn isolation_of(client: ProcessId, reach: &Reach) -> Obstacle {
    let servers = reach.linked_to(client);
    let obstacle = reach.halt_of(client).map(Obstacle::Dependency).or_else(|| obstacle_of_only(servers, client, reach));
    obstacle.unwrap_or(Obstacle::ServersOutOfReach { client, servers })
}

/// Says why a client reaches other servers, but none of those that would each serve it by themselves.
fn separation_of(client: ProcessId, serving: Members, reach: &Reach) -> Obstacle {
    let cut_off = || Obstacle::ClientsCutOff {
        clients: vec![client],
        servers: reach.linked_to(client),
        leader: None,
        of_each: Vec::new(),
    };
    obstacle_of_only(serving.intersection(reach.linked_to(client)), client, reach).unwrap_or_else(cut_off)
}

fn obstacle_of_only(servers: Members, client: ProcessId, reach: &Reach) -> Option<Obstacle> {
    reach.obstacle_between(client, servers.iter().next().filter(|_| servers.len() == 1)?)
}

impl Access {
    fn of(subject: Subject, supplies: &[Supply], answers: &[Answer]) -> Self {
        let shares = || supplies.iter().zip(answers);
        let blocked = || shares().filter_map(|(supply, answer)| Some((supply, answer.as_ref().err()?)));
        let stopped_keys: Vec<String> = blocked().flat_map(|(supply, _)| supply.keys.iter().cloned()).collect();
        let key_count: usize = supplies.iter().map(|supply| supply.keys.len()).sum();
        let open_shares = (answers.len() - blocked().count()) as u64;
        let obstacle = blocked()
            .min_by_key(|(supply, (obstacle, _))| (supply.keys.is_empty(), obstacle.absences().is_empty()))
            .map(|(_, (obstacle, _))| obstacle.clone());
        let mut also_absent: Vec<Absence> = Vec::new();
        let named = obstacle.as_ref().map_or_default(Obstacle::absences);
        for (_, (other, _)) in blocked() {
            for absence in other.absences() {
                if !named.contains(absence) && !also_absent.contains(absence) {
                    also_absent.push(*absence);
                }
            }
        }
        let margin = |support: &Support| match support {
            Support::Quorum { headcount, .. } => headcount.reached,
            _ => 0,
        };
        Self {
            subject,
            open_shares,
            all_shares: answers.len() as u64,
            is_out: open_shares == 0 || (key_count > 0 && stopped_keys.len() == key_count),
            stopped_keys: if open_shares == 0 { Vec::new() } else { stopped_keys },
            obstacle,
            also_absent,
            support: answers.iter().filter_map(|answer| *answer.as_ref().ok()?).min_by_key(margin),
            hope: blocked().map(|(_, (_, hope))| *hope).max().unwrap_or(Hope::Surely),
        }
    }
}

impl Obstacle {
    /// Adds what has become of the server that led last, which a protocol's state doesn't tell.
    pub(crate) fn after_leader(self, leader: Option<ProcessId>, reach: &Reach) -> Self {
        match self {
            Self::NoLeader { hitch, .. } => Self::NoLeader { former: leader.and_then(|id| reach.halt_of(id)), hitch },
            other => other,
        }
    }
}
