//! Picks the one thing to say first about a service.

use sim::{ProcessId, Span, Time};

use super::{Obstacle, Operation, Outage, Reason, Service, ServiceFact, ServiceState, Support};
use crate::collections::members::Members;

/// The worst that is true of a service now or, if all is well, what has happened to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServiceNews {
    pub fact: ServiceFact,
    /// The clients that it is about, if it isn't about the system as a whole.
    pub affected: Vec<ProcessId>,
    /// The clients that are served all the same.
    pub spared: Vec<ProcessId>,
    /// The facts of other clients that have lesser trouble, or trouble that is less certain.
    pub other_trouble: Vec<ServiceFact>,
    /// Whether it is about writes, and reads fare just the same.
    pub includes_reads: bool,
    /// An operation that works for the same clients, although this one doesn't.
    pub still_working: Option<Operation>,
    /// Whether that is reads, which servers answer without asking the others.
    pub may_read_stale: bool,
    /// The clients that would be served, but are still trying a server that can't answer.
    pub searching: Vec<ProcessId>,
    /// The clients for which it won't resume, although it will for others.
    pub stranded: Vec<ProcessId>,
    /// The clients that haven't asked yet, and have no link to the leader. Nothing has stopped for them.
    pub unlinked: Vec<ProcessId>,
    /// See [`Service::left_behind`].
    pub left_behind: Members,
    /// The outages that have ended, for everyone or else for one client. Empty while there is trouble.
    pub past_outages: Vec<Outage>,
    /// Set if it didn't work for some of the data, and that has ended and was clearly longer than those outages.
    pub past_partial_outage: Option<PartialOutage>,
    /// Whether the only past outage is everyone's, and came after a client's own.
    pub is_second_outage: bool,
    /// Whether the only past outage prolonged the system's start, so that it had never worked before.
    pub has_started_late: bool,
    /// Whether it is about a store behind other servers.
    pub is_of_inner_store: bool,
    /// Whether it is about requests, and no client has sent one yet.
    pub is_untried: bool,
}

/// The times in which an operation didn't work for some of the data, taken together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartialOutage {
    pub length: Span,
    /// The part of that in which it didn't work at all.
    pub length_for_all: Span,
    pub reasons: Vec<Reason>,
}

impl Service {
    /// Returns what matters most. Outages that had ended by `since` are old news.
    pub fn news(&self, since: Time) -> Option<ServiceNews> {
        let overall = self.facts.iter().filter(|fact| fact.client.is_none());
        let told = overall.enumerate().filter(|(nth, fact)| *nth == 0 || fact.is_in_use);
        let all: Vec<ServiceNews> = told.map(|(_, fact)| self.news_of(fact)).collect();
        let mut news = all.iter().rev().max_by_key(|news| (severity(&news.fact), news.affected.is_empty()))?.clone();
        let of = |operation| all.iter().find(|other| other.fact.operation == operation);
        let counterpart = news.fact.operation.counterpart().and_then(of);
        if let Some(other) = counterpart.filter(|_| news.fact.is_forecast()) {
            let is_same = (other.fact.state, &other.affected) == (news.fact.state, &news.affected);
            news.includes_reads = is_same && news.fact.is_troubled() && news.fact.operation == Operation::Writes;
            let works = news.fact.is_troubled() && other.fact.state == ServiceState::Working;
            news.still_working = works.then_some(other.fact.operation);
            news.may_read_stale = news.still_working == Some(Operation::Reads)
                && matches!(other.fact.support, Some(Support::AnyServer | Support::Rivals { .. }));
        }
        let has_requests = self.facts.iter().any(|fact| fact.operation == Operation::Requests);
        let has_front = has_requests || !self.left_behind.is_empty();
        news.is_of_inner_store = has_front && news.fact.operation.counterpart().is_some();
        let is_asked_for = matches!(news.fact.operation, Operation::Writes | Operation::Reads | Operation::Requests);
        let mut clients = self.facts.iter().filter_map(|fact| fact.client);
        news.is_untried =
            is_asked_for && !news.is_of_inner_store && clients.all(|client| self.silent_clients.contains(&client));
        let is_searching = |fact: &&ServiceFact| fact.seen.is_searching && severity(fact) < OUT;
        for fact in self.facts.iter().filter(is_searching) {
            let Some(client) = fact.client else { continue };
            let is_unserved = news.affected.contains(&client) && news.still_working != Some(fact.operation);
            if !is_unserved && !news.searching.contains(&client) {
                news.searching.push(client);
            }
        }
        news.left_behind = self.left_behind;
        // Failures over years are a matter for statistics.
        if news.fact.state == ServiceState::Working && news.fact.operation != Operation::Uptime {
            news.past_outages = self.outages_ended_since(news.fact.operation, since);
            if let [only] = &news.past_outages[..] {
                let is_before = |it: &Outage| (it.client, it.to) == (only.client, Some(only.from));
                let is_earlier = |it: &Outage| has_ended_since(it, only.operation, since) && it.to < Some(only.from);
                news.is_second_outage = only.client.is_none() && self.outages.iter().any(is_earlier);
                news.has_started_late = self.outages.iter().any(|it| it.is_startup && is_before(it));
            }
            let whole: u64 = news.past_outages.iter().map(ended_length).sum();
            let partial = self.partial_outage_since(news.fact.operation, since);
            news.past_partial_outage = (partial.length.0 > whole + whole / 4).then_some(partial);
        }
        Some(news)
    }

    fn partial_outage_since(&self, operation: Operation, since: Time) -> PartialOutage {
        let partial = || self.partial_outages.iter().filter(|outage| has_ended_since(outage, operation, since));
        let is_within = |whole: &&Outage| {
            let mut around = partial().filter(|it| it.from <= whole.from && whole.to <= it.to);
            (whole.operation, whole.client) == (operation, None) && around.next().is_some()
        };
        PartialOutage {
            length: Span(partial().map(ended_length).sum()),
            length_for_all: Span(self.outages.iter().filter(is_within).map(ended_length).sum()),
            reasons: Outage::reasons_of(&mut partial()),
        }
    }

    fn news_of(&self, overall: &ServiceFact) -> ServiceNews {
        let is_unlinked = |fact: &&ServiceFact| match fact.obstacle {
            Some(Obstacle::LeaderOutOfReach { client, leader, linked, .. }) => {
                overall.state == ServiceState::Working
                    && !linked.contains(leader)
                    && self.silent_clients.contains(&client)
            }
            _ => false,
        };
        let of_clients = || self.facts.iter().filter(|it| it.operation == overall.operation && it.client.is_some());
        let clients = || of_clients().filter(|it| self.is_asked_for(it.operation, it.client) && !is_unlinked(it));
        let ids = |is_wanted: &dyn Fn(&ServiceFact) -> bool| -> Vec<ProcessId> {
            clients().filter(|it| is_wanted(it)).filter_map(|it| it.client).collect()
        };
        let mut news = ServiceNews::of_fact(overall);
        news.unlinked = of_clients().filter(is_unlinked).filter_map(|it| it.client).collect();
        let Some(worst) = clients().rev().max_by_key(|it| severity(it)).filter(|it| it.is_troubled()) else {
            return news;
        };
        let alike = ids(&|it| severity(it) == severity(worst));
        let has_stopped_for_all = matches!(overall.state, ServiceState::Interrupted | ServiceState::Stopped);
        // The system may work only for a client that never asks.
        let are_some_served = alike.len() < clients().count() || severity(overall) < severity(worst);
        if worst.is_forecast() && !has_stopped_for_all && are_some_served {
            let troubled = clients().filter(|it| severity(it) == severity(worst));
            let each: Vec<_> = troubled.filter_map(|it| Some((it.client?, it.obstacle.as_ref()?))).collect();
            let obstacle = Obstacle::of_clients(&each, self.servers, overall.support.and_then(Support::leader));
            (news.fact, news.affected) = (ServiceFact { obstacle, ..worst.clone() }, alike);
        } else if !worst.is_forecast() && !has_stopped_for_all && worst.state == ServiceState::Unknown {
            // The counts are one client's, so they don't stand for a system that fails others too.
            if ids(&ServiceFact::is_troubled).len() == 1 || !overall.is_troubled() {
                (news.fact, news.affected) = (worst.clone(), worst.client.into_iter().collect());
            }
        }
        if overall.state == ServiceState::Interrupted {
            news.stranded = ids(&|it| it.state == ServiceState::Stopped);
        }
        if !news.affected.is_empty() {
            let is_served = |it: &ServiceFact| {
                (it.state == ServiceState::Working || it.seen.succeeded > 0)
                    && !it.seen.is_searching
                    && !it.seen.has_last_failed
            };
            news.spared =
                ids(&|it| !it.is_troubled() && is_served(it) && !self.asks_only_for_other(it.operation, it.client));
            let is_other =
                |it: &ServiceFact| it.is_troubled() && it.client.is_some_and(|id| !news.affected.contains(&id));
            news.other_trouble = clients().filter(|it| is_other(it)).cloned().collect();
            let named = news.cause_of_other_trouble().map_or_default(Obstacle::absences).to_vec();
            news.fact.also_absent.retain(|absence| !named.iter().any(|named| named.is_same_as(*absence)));
        }
        news
    }

    /// Whether an operation matters to a client. Writes don't to one that only reads, as long as reads are reported.
    fn is_asked_for(&self, operation: Operation, client: Option<ProcessId>) -> bool {
        operation != Operation::Writes || !self.asks_only_for_other(operation, client)
    }

    /// Whether a client never asks for an operation, but for its counterpart.
    fn asks_only_for_other(&self, operation: Operation, client: Option<ProcessId>) -> bool {
        let is_in_use =
            |operation| self.facts.iter().any(|it| (it.operation, it.client) == (operation, client) && it.is_in_use);
        client.is_some() && !is_in_use(operation) && operation.counterpart().is_some_and(is_in_use)
    }

    fn outages_ended_since(&self, operation: Operation, since: Time) -> Vec<Outage> {
        let is_news =
            |outage: &&Outage| has_ended_since(outage, operation, since) && self.is_asked_for(operation, outage.client);
        // One client's outage can outlast everyone's, and then that one is the news.
        let latest = self.outages.iter().filter(is_news).rev().max_by_key(|it| (it.to, it.client.is_none()));
        let Some(latest) = latest else { return Vec::new() };
        self.outages.iter().filter(is_news).filter(|it| it.client == latest.client).cloned().collect()
    }
}

impl ServiceNews {
    /// Returns one fact, with nothing about the others.
    pub fn of_fact(fact: &ServiceFact) -> Self {
        Self {
            fact: fact.clone(),
            affected: fact.client.into_iter().collect(),
            spared: Vec::new(),
            other_trouble: Vec::new(),
            includes_reads: false,
            still_working: None,
            may_read_stale: false,
            searching: Vec::new(),
            stranded: Vec::new(),
            unlinked: Vec::new(),
            left_behind: Members::EMPTY,
            past_outages: Vec::new(),
            past_partial_outage: None,
            is_second_outage: false,
            has_started_late: false,
            is_of_inner_store: false,
            is_untried: false,
        }
    }

    /// Returns the reasons for the trouble, the other clients' too, or else all that the past outages had, in order.
    pub fn reasons(&self, now: Time) -> Vec<Reason> {
        let other_causes = if self.fact.has_single_cause { &[] } else { &self.fact.also_absent[..] };
        let present = |it: &Obstacle| Reason { obstacle: it.clone(), also_absent: other_causes.to_vec(), at: now };
        match (&self.past_partial_outage, &self.past_outages[..]) {
            _ if self.fact.has_catch() => Vec::new(),
            (Some(partial), _) => partial.reasons.clone(),
            (None, []) => {
                let Some(obstacle) = &self.fact.obstacle else { return Vec::new() };
                let mut reasons = vec![present(obstacle)];
                if let Some(other) = self.cause_of_other_trouble() {
                    reasons.push(present(other));
                }
                reasons
            }
            (None, outages) => Outage::reasons_of(&mut outages.iter()),
        }
    }

    /// Returns what is in the way of the other clients, if it is the same for all of them.
    pub fn cause_of_other_trouble(&self) -> Option<&Obstacle> {
        let first = self.other_trouble.first()?;
        first.obstacle.as_ref().filter(|_| self.other_trouble.iter().all(|other| other.obstacle == first.obstacle))
    }

    /// Returns the total length of the past outages.
    pub fn past_downtime(&self, now: Time) -> Span {
        Span(self.past_outages.iter().map(|outage| outage.length(now).0).sum())
    }

    /// Whether nothing is wrong, and nothing has been. A machine that is down counts, unless the protocol can tell.
    pub fn is_calm(&self) -> bool {
        let had_outage = !self.past_outages.is_empty() || self.past_partial_outage.is_some();
        let is_whole = self.fact.also_absent.is_empty() && self.left_behind.is_empty();
        !self.fact.is_troubled() && is_whole && self.fact.seen.earlier_failures == 0 && !had_outage
    }
}

/// Returns an outage's length in µs, or 0 while it lasts.
fn ended_length(outage: &Outage) -> u64 {
    outage.to.map_or(0, |to| to.since(outage.from).0)
}

fn has_ended_since(outage: &Outage, operation: Operation, since: Time) -> bool {
    outage.operation == operation && !outage.is_startup && outage.to > Some(since)
}

/// The least severity of a fact by which the requests in use fail.
const OUT: u16 = 200;

fn severity(fact: &ServiceFact) -> u16 {
    match fact.state {
        ServiceState::Stopped => OUT + 3,
        ServiceState::Degraded { .. } if !fact.stopped_keys.is_empty() => OUT + 2,
        ServiceState::Interrupted => OUT + 1,
        ServiceState::Unknown if fact.is_troubled() => OUT,
        ServiceState::Degraded { percent_working, .. } => 100 - u16::from(percent_working),
        ServiceState::Working | ServiceState::Unknown => 0,
    }
}
