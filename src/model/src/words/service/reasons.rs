//! The clauses that say why a service doesn't work, or why it does.

use super::ServiceWording;
use crate::collections::members::Members;
use crate::sentence::{Sentence, Separators, count, joined, say, spell_number, verbatim};
use crate::view::service::{Absence, Headcount, Hitch, MonitorTrouble, Obstacle, Population, Support, Trouble};

/// The highest number that is written as a word.
const SPELLED_MAX: usize = 9;
/// The most servers that a clause names.
const NAMED_MAX: u8 = 4;
/// The most clauses that give the reasons of several clients.
const CLAUSES_MAX: usize = 3;
const CLAUSES: &Separators = &Separators { between: ", ", before_last: ", and " };

impl ServiceWording {
    pub fn obstacle(&self, obstacle: &Obstacle) -> Sentence {
        let name = |id| self.name(id);
        match *obstacle {
            Obstacle::NoQuorum(headcount) => too_few(headcount),
            Obstacle::NoLeader { former, hitch } => self.no_leader(former, hitch),
            Obstacle::LeaderWithoutQuorum { leader, headcount } if headcount.reached <= 1 => {
                say!(leader_is_alone, "{leader} still leads, but is on its own", leader = name(leader))
            }
            Obstacle::LeaderWithoutQuorum { leader, headcount } => say!(
                leader_lacks_quorum,
                "{leader} leads, but has only {part} on its side, and needs {needed}",
                leader = name(leader),
                part = part_of(headcount, headcount.reached),
                needed = spelled(headcount.needed),
            ),
            Obstacle::UnstableLeader { .. } => {
                say!(leader_is_unstable, "the [leader] is deposed again and again")
            }
            Obstacle::WaitsForBackup { primary, backups, needs_any, monitor } => {
                let (me, n, backups) = (name(primary), backups.len(), self.servers(backups));
                match monitor.map(|monitor| self.monitor_trouble(monitor)) {
                    Some(absence) => say!(
                        "{me} gets no answer from {backups}, and can't go on without {n|it|them}, because {absence}"
                    ),
                    None if needs_any && n > 1 => {
                        say!("{me} needs an answer from a [backup], and gets none")
                    }
                    None => say!("{me} needs an answer from {backups}, and gets none"),
                }
            }
            Obstacle::NoLease { primary, monitor: Some(monitor) } => {
                say!(
                    "{me} is read-only, because {trouble}",
                    me = name(primary),
                    trouble = self.monitor_trouble(monitor)
                )
            }
            Obstacle::NoLease { primary, monitor: None } => say!("{me} is waiting for its lease", me = name(primary)),
            Obstacle::LeaderOutOfReach { of_own_leader: Some(ref obstacle), .. } => self.obstacle(obstacle),
            Obstacle::LeaderOutOfReach { client, leader, linked, .. } if !linked.contains(leader) => say!(
                leader_is_not_asked,
                "{me} talks only to {servers}, and not to {leader}, the {role}",
                me = name(client),
                servers = self.servers(linked),
                leader = name(leader),
                role = self.leader(),
            ),
            Obstacle::LeaderOutOfReach { client, leader, .. } => say!(
                leader_is_out_of_reach,
                "{me} can't reach {leader}, the {role}",
                me = name(client),
                leader = name(leader),
                role = self.leader(),
            ),
            Obstacle::LeaderDistrusted { client, leader } => say!(
                "{me} ignores {leader}, having heard of a newer {role}",
                me = name(client),
                leader = name(leader),
                role = self.leader(),
            ),
            Obstacle::QuorumOutOfReach { client, .. } => {
                say!(quorum_is_out_of_reach, "the servers that {me} reaches can't form a quorum", me = name(client))
            }
            Obstacle::ServersOutOfReach { client, .. } => {
                say!(servers_are_out_of_reach, "{me} can't reach any running server", me = name(client))
            }
            Obstacle::ClientsCutOff { ref of_each, .. } if let Some(own) = self.own_reasons(of_each) => own,
            Obstacle::ClientsCutOff { ref clients, leader, .. } => {
                let target = leader.map(|id| say!("{leader}, the {role}", leader = name(id), role = self.leader()));
                let target = target.unwrap_or_else(|| say!("a server that could serve them"));
                say!(clients_are_cut_off, "{who} can't reach {target}", who = self.clients(clients))
            }
            Obstacle::Dependency(absence) => self.absence(absence),
            Obstacle::Dependencies { ref absences } => self.absences(absences),
            Obstacle::LockHeld { holder, absence: None } => {
                say!("{me} still holds the lock from before its restart", me = name(holder))
            }
            Obstacle::LockHeld { holder, absence: Some(absence) } if absence.process == holder => {
                say!("{absence}, and still holds the lock", absence = self.absence(absence))
            }
            Obstacle::LockHeld { holder, absence: Some(absence) } => {
                say!("{me} holds the lock, but {absence}", me = name(holder), absence = self.absence(absence))
            }
            Obstacle::InDoubt { transactions: n, coordinator } => say!(
                "{absence}, and {n} {n|[transfer] holds its|[transfers] hold their} locks in doubt",
                absence = self.absence(coordinator),
            ),
            Obstacle::NoCashier { .. } => say!("no [cashier] is running"),
            Obstacle::CatchingUp { server } => {
                say!("{me}'s vote is needed, and it is still catching up", me = name(server))
            }
            Obstacle::Overloaded { servers } => say!(
                servers_are_overloaded,
                "{them} {n|is|are} overloaded",
                them = self.servers(servers),
                n = servers.len()
            ),
            Obstacle::Rebalancing => say!("the group is rebalancing"),
            Obstacle::EndlessRebalancing => say!("a batch outlasts the poll deadline, so the group keeps rebalancing"),
            Obstacle::Starved { consumer, absence } => say!(
                "{absence}, and {me} has taken over, but never gets past a batch that outlasts the poll deadline",
                absence = self.absence(absence),
                me = name(consumer),
            ),
            Obstacle::SwitchingOver { from } => {
                say!("a spare is taking over from {me}", me = name(from))
            }
            Obstacle::WrongLists { unnoticed, unaware, running, accused, accusers, clusters } => {
                self.wrong_lists(unnoticed, (unaware, running.len()), (accused, accusers), clusters)
            }
        }
    }

    /// Words the obstacles of several clients one by one, if any of them is more than a matter of the client's links.
    fn own_reasons(&self, of_each: &[Obstacle]) -> Option<Sentence> {
        let (mut absences, mut clauses, mut is_about_servers) = (Vec::new(), Vec::new(), false);
        for obstacle in of_each {
            is_about_servers |= match obstacle {
                Obstacle::Dependency(absence) => !matches!(absence.trouble, Trouble::CutOffFrom(_)),
                Obstacle::LeaderOutOfReach { of_own_leader, .. } => of_own_leader.is_some(),
                _ => !obstacle.is_about_clients(),
            };
            match obstacle.absences() {
                [] => {
                    let clause = self.obstacle(obstacle);
                    if !clauses.contains(&clause) {
                        clauses.push(clause);
                    }
                }
                some => absences.extend_from_slice(some),
            }
        }
        clauses.extend(Obstacle::of_absences(&absences).map_or_default(|all| self.absence_clauses(all.absences())));
        (is_about_servers && clauses.len() <= CLAUSES_MAX).then(|| joined(clauses, CLAUSES))
    }

    /// Words an obstacle, with the other machines that are absent.
    pub(super) fn reason(&self, obstacle: &Obstacle, also_absent: &[Absence]) -> Sentence {
        match obstacle.absences() {
            _ if also_absent.is_empty() => self.obstacle(obstacle),
            named @ [_, ..] => {
                let absences = [named, also_absent];
                self.absences(&absences.concat())
            }
            _ => joined([self.obstacle(obstacle)].into_iter().chain(self.absence_clauses(also_absent)), CLAUSES),
        }
    }

    pub(super) fn absences(&self, absences: &[Absence]) -> Sentence {
        joined(self.absence_clauses(absences), CLAUSES)
    }

    /// Words machines that are absent. Those with the same trouble share a clause.
    fn absence_clauses(&self, absences: &[Absence]) -> Vec<Sentence> {
        let alike = |trouble: Trouble| absences.iter().filter(move |absence| absence.trouble == trouble);
        let firsts = absences.iter().filter(|absence| alike(absence.trouble).next() == Some(absence));
        let clause = |first: &Absence| {
            let processes: Members = alike(first.trouble).map(|absence| absence.process).collect();
            let them = self.servers(processes);
            match first.trouble {
                _ if processes.len() == 1 => self.absence(*first),
                Trouble::Down => say!("{them} are down"),
                Trouble::Paused => say!("{them} are paused"),
                Trouble::Slow => say!("{them} are slow"),
                Trouble::Overloaded => self.obstacle(&Obstacle::Overloaded { servers: processes }),
                Trouble::CutOffFrom(other) => say!("{them} are cut off from {other}", other = self.name(other)),
            }
        };
        firsts.map(clause).collect()
    }

    /// Returns the rule of the protocol that makes an obstacle one, if its own clause doesn't make that plain.
    pub fn rule_behind(&self, obstacle: &Obstacle) -> Option<Sentence> {
        Some(match *obstacle {
            Obstacle::NoQuorum(headcount) | Obstacle::LeaderWithoutQuorum { headcount, .. } => {
                let part = part_of(headcount, headcount.needed);
                match headcount.population {
                    Population::Machines => say!("The service needs {part}"),
                    Population::Replicas => say!("[A request] needs answers from {part}"),
                    // The servers may have different jobs, so that one of them isn't enough.
                    _ if headcount.needed == 1 => return None,
                    _ if !self.has_leaders => say!("[A request] needs answers from {part}"),
                    _ if headcount.needed <= headcount.members.len() / 2 => {
                        return None;
                    }
                    _ => say!("It takes a majority, {part}, to commit [a write]"),
                }
            }
            Obstacle::NoLeader { hitch: Some(Hitch::NoWinner { .. }), .. } if !self.is_leader_appointed => {
                say!(
                    "Only [a leader] takes [writes], and in election after election nobody gets a majority of the votes"
                )
            }
            Obstacle::NoLeader { .. } if !self.is_leader_appointed => {
                say!("Only [a leader] takes [writes], and the others wait for a timeout before they elect another")
            }
            Obstacle::NoLeader { .. } => {
                say!("Only the [primary] takes [writes], and only a monitor can appoint another")
            }
            Obstacle::LeaderOutOfReach { of_own_leader: Some(ref obstacle), .. } => return self.rule_behind(obstacle),
            Obstacle::LeaderOutOfReach { .. } => {
                say!("The other servers don't pass [a request] on to the {role}", role = self.leader())
            }
            Obstacle::WaitsForBackup { needs_any: true, .. } => {
                say!("[A write] is confirmed only once one [backup] has it")
            }
            Obstacle::WaitsForBackup { .. } => {
                say!("[A write] is confirmed only once every in-sync [backup] has it")
            }
            Obstacle::NoLease { .. } => {
                say!("The [primary] confirms [writes] only while a majority of the monitors renews its lease")
            }
            Obstacle::LockHeld { .. } => {
                say!("A lock is held until it is released, or its holder's session ends")
            }
            Obstacle::InDoubt { .. } => {
                say!("A database that has voted yes keeps its locks until it hears the decision")
            }
            _ => return None,
        })
    }

    /// Adds to the statement that an operation works what it rests on.
    pub(super) fn with_support(&self, works: Sentence, support: Support) -> Sentence {
        match support {
            Support::Quorum { leader: Some(_), headcount } if headcount.members.len() == 1 => works,
            Support::Quorum { leader, headcount } => {
                say!("{works}: {reason}", reason = enough(headcount, leader.is_some()))
            }
            Support::Primary { monitor: None, .. } => works,
            Support::Primary { primary, monitor: Some(monitor), loses_lease: true } => say!(
                "{works} only until {me}'s lease runs out: {trouble}",
                me = self.name(primary),
                trouble = self.monitor_trouble(monitor),
            ),
            Support::Primary { monitor: Some(monitor), .. } => {
                say!("{works}, but {absence}, so there can be no failover", absence = self.monitor_trouble(monitor))
            }
            Support::Rivals { leaders } => {
                let leaders = self.servers(leaders);
                say!(leaders_are_rivals, "{works}, but {leaders} each act as the {role}", role = self.leader())
            }
            Support::Livelock => {
                say!(batch_repeats, "{works}, but a batch outlasts the poll deadline, so it repeats for ever")
            }
            Support::LastBatches { broker } => {
                say!("{works} only until the batches in hand are done: {absence}", absence = self.absence(broker))
            }
            Support::AnyServer => say!(any_server_answers, "{works}: any running server answers by itself"),
        }
    }

    fn absence(&self, Absence { process, trouble }: Absence) -> Sentence {
        let me = self.name(process);
        match trouble {
            Trouble::Down => say!(absent_is_down, "{me} is down"),
            Trouble::Paused => say!(absent_is_paused, "{me} is paused"),
            Trouble::Slow => say!(absent_is_slow, "{me} is slow"),
            Trouble::Overloaded => self.obstacle(&Obstacle::Overloaded { servers: Members::EMPTY.with(process) }),
            Trouble::CutOffFrom(other) => {
                say!(absent_is_cut_off, "{me} is cut off from {other}", other = self.name(other))
            }
        }
    }

    fn monitor_trouble(&self, trouble: MonitorTrouble) -> Sentence {
        match trouble {
            MonitorTrouble::Absent(absence) => self.absence(absence),
            MonitorTrouble::NoMajority(headcount) => {
                let part = part_of(headcount, headcount.reached);
                match headcount.running {
                    0 => say!("{part} is running"),
                    running if running < headcount.needed => {
                        say!("{part} {running|is|are} no majority", part = part_of(headcount, running))
                    }
                    _ => say!("no majority of the monitors is connected"),
                }
            }
            MonitorTrouble::OutOfReach { primary, headcount } => {
                let (me, part) = (self.name(primary), part_of(headcount, headcount.reached));
                if headcount.reached == 0 { say!("{me} reaches {part}") } else { say!("{me} reaches only {part}") }
            }
            MonitorTrouble::Wiped { wiped, .. } => {
                say!("{them} {n|has lost its disk|have lost their disks}", them = self.servers(wiped), n = wiped.len())
            }
        }
    }

    pub(super) fn servers(&self, members: Members) -> Sentence {
        if members.len() > NAMED_MAX {
            return say!("{number} [nodes]", number = members.len());
        }
        self.names.list(&members.iter().collect::<Vec<_>>())
    }

    fn no_leader(&self, former: Option<Absence>, hitch: Option<Hitch>) -> Sentence {
        let role = self.leader();
        let lack = former.map_or_else(|| say!(no_leader_now, "there is no {role}"), |former| self.absence(former));
        let hitch = match hitch {
            None if former.is_none() => return say!(no_leader_yet, "there is no {role} yet"),
            None => say!(no_new_leader_yet, "there is no new {role} yet"),
            Some(Hitch::NoRemedy { is_out_of_reach: true, .. }) => {
                say!(new_leader_is_out_of_reach, "these [requests] won't reach the next {role}")
            }
            Some(Hitch::NoRemedy { .. }) => say!(new_leader_wont_help, "the next {role} won't be able to commit"),
            Some(Hitch::NoWinner { .. }) if self.is_leader_appointed => {
                say!("no failover succeeds")
            }
            Some(Hitch::NoWinner { .. }) => say!(no_election_succeeds, "no server can win an election"),
            Some(Hitch::NoMonitor { monitor }) => {
                say!("nobody can take over, because {absence}", absence = self.monitor_trouble(monitor))
            }
            Some(Hitch::NoSafeSuccessor { monitor, .. }) => {
                say!("{me} finds no server that is sure to have every confirmed [write]", me = self.name(monitor))
            }
        };
        say!("{lack}, and {hitch}")
    }

    fn wrong_lists(
        &self,
        unnoticed: Members,
        (unaware, running): (u8, u8),
        (accused, accusers): (Members, Members),
        clusters: u8,
    ) -> Sentence {
        let (n, crashed) = (unnoticed.len(), self.servers(unnoticed));
        let is_down = match n {
            1 => say!("{crashed} is down"),
            2 => say!("{crashed} are both down"),
            _ => say!("{crashed} are all down"),
        };
        let behind = if unaware == running {
            say!("no running [node] has concluded yet that {is_down}")
        } else {
            say!("{unaware} of {running} running [nodes] {unaware|hasn't|haven't} concluded yet that {is_down}")
        };
        let wrong = match accused.len() {
            0 => return behind,
            _ if clusters > 1 => {
                say!("the [nodes] have split into {clusters} clusters that take each other for dead")
            }
            n if n > NAMED_MAX => say!("{n} running [nodes] are listed as dead by some others"),
            // Not every accuser need list every one of them.
            2.. if accusers.len() > 1 => {
                say!(
                    "{accused} are running, but each is listed as dead by some others",
                    accused = self.servers(accused)
                )
            }
            n => say!(
                "{accused} {n|is|are} running, but {others} {by|lists|list} {n|it|them} as dead",
                accused = self.servers(accused),
                others = self.servers(accusers),
                by = accusers.len(),
            ),
        };
        if unaware == 0 { wrong } else { say!("{wrong}, and {behind}") }
    }
}

fn spelled(number: u8) -> Sentence {
    if usize::from(number) > SPELLED_MAX { count(number) } else { verbatim(&spell_number(number.into(), SPELLED_MAX)) }
}

fn noun(population: Population) -> Sentence {
    match population {
        Population::Servers => say!("servers"),
        Population::Voters => say!("voters"),
        Population::Monitors => say!("monitors"),
        Population::Coordinators => say!("coordinators"),
        Population::Replicas => say!("[replicas]"),
        Population::Machines => say!("[machines]"),
    }
}

/// `two of five servers`
fn part_of(headcount: Headcount, number: u8) -> Sentence {
    let (all, noun) = (spelled(headcount.members.len()), noun(headcount.population));
    match (number, headcount.members.len()) {
        (0, 2) => say!("neither of the two {noun}"),
        (0, _) => say!("none of the {all} {noun}"),
        (2, 2) => say!("both {noun}"),
        _ if number == headcount.members.len() => say!("all {all} {noun}"),
        _ => say!("{part} of {all} {noun}", part = spelled(number)),
    }
}

fn too_few(headcount: Headcount) -> Sentence {
    let Headcount { running, reached, needed: n, .. } = headcount;
    let have = if running < n {
        let is = if headcount.paused > 0 { say!("running") } else { say!("up") };
        say!(too_few_are_up, "{part} {verb|is|are} {is}", part = part_of(headcount, running), verb = running.max(1))
    } else if reached == 1 && matches!(headcount.population, Population::Servers | Population::Voters) {
        say!("no two {noun} can reach each other", noun = noun(headcount.population))
    } else {
        say!(too_few_are_connected, "no server has more than {part} on its side", part = part_of(headcount, reached))
    };
    if n == 1 { have } else { say!(more_are_needed, "{have}, and {needed} are needed", needed = spelled(n)) }
}

fn enough(headcount: Headcount, has_leader: bool) -> Sentence {
    let Headcount { reached, needed: n, population, .. } = headcount;
    let (all, part, needed) = (headcount.members.len(), part_of(headcount, reached), spelled(n));
    match population {
        _ if has_leader && reached == all => {
            say!(leader_reaches_all, "it reaches all the other {noun}", noun = noun(population))
        }
        _ if has_leader && n == all / 2 + 1 => say!(part_is_a_majority, "{part} are a majority"),
        Population::Replicas => {
            let part = if reached < all { say!("at least {part}") } else { part };
            say!(keys_have_replicas, "each key has {part} in reach, and needs {needed}")
        }
        Population::Machines if all == 1 => say!("its one [machine] is running"),
        Population::Machines => {
            say!("{part} {reached|is|are} running, and {needed} {n|is|are} needed")
        }
        _ => say!(enough_are_in_reach, "{part} {reached|is|are} in reach, and {needed} {n|is|are} needed"),
    }
}
