//! The sentences about whether a system still works. They come without their last full stop.

mod reasons;
mod seen;

use sim::{ProcessId, Span, Time};

use super::Names;
use crate::collections::members::Members;
use crate::sentence::{Argument as _, Sentence, brief, count, key, list, moment, say};
use crate::view::service::{
    Disruption, Loss, Obstacle, Operation, Outage, ServiceFact, ServiceNews, ServiceState, Support, Whole,
};

/// The most clients or keys that a sentence names.
const NAMED_MAX: usize = 3;

/// Words the facts about the service of one lab.
#[derive(Clone, Debug)]
pub struct ServiceWording {
    names: Names,
    /// The clients that the picture shows without a name.
    anonymous: Vec<ProcessId>,
    client_count: usize,
    has_leaders: bool,
    /// Whether a monitor chooses the leader, which is then called the primary.
    is_leader_appointed: bool,
}

/// The subject of a sentence.
struct Topic {
    what: Sentence,
    /// 1 if its verb is in the singular.
    n: u8,
}

impl ServiceWording {
    pub(crate) fn new(names: Names, client_count: usize, has_leaders: bool, is_leader_appointed: bool) -> Self {
        Self { names, anonymous: Vec::new(), client_count, has_leaders, is_leader_appointed }
    }

    /// Leaves these clients without a name, because the picture has none for them.
    #[must_use]
    pub fn with_anonymous(self, anonymous: Vec<ProcessId>) -> Self {
        Self { anonymous, ..self }
    }

    /// Names a process. An anonymous client is the only one, or has just been introduced.
    pub fn name(&self, id: ProcessId) -> Sentence {
        if self.anonymous.contains(&id) { say!("the [client]") } else { self.names.of(id).to_sentence() }
    }

    /// Names a few clients, or counts them.
    pub fn clients(&self, ids: &[ProcessId]) -> Sentence {
        let is_anonymous = ids.iter().any(|id| self.anonymous.contains(id));
        match ids {
            [_] if is_anonymous && self.client_count > 1 => say!("one [client]"),
            [only] => self.name(*only),
            _ if ids.len() > NAMED_MAX || is_anonymous => say!("{number} [clients]", number = count(ids.len())),
            _ => self.names.list(ids),
        }
    }

    /// The same, after other clients have been mentioned.
    fn other_clients(&self, ids: &[ProcessId]) -> Sentence {
        match ids.len() {
            1 if self.anonymous.contains(&ids[0]) => say!("another [client]"),
            n if n > NAMED_MAX || ids.iter().any(|id| self.anonymous.contains(id)) => say!("{n} others", n = count(n)),
            _ => self.names.list(ids),
        }
    }

    /// Returns the protocol's word for a leader.
    pub fn leader(&self) -> Sentence {
        if self.is_leader_appointed { say!("[primary]") } else { say!("[leader]") }
    }

    /// Says whether the system works, and why or why not.
    pub fn news(&self, news: &ServiceNews, now: Time) -> Sentence {
        let mut state = self.main_news(news, now);
        if let Some(leader) = news.fact.support.and_then(Support::leader).filter(|_| !news.unlinked.is_empty()) {
            let (who, n) = (self.clients(&news.unlinked), news.unlinked.len());
            let rest = say!("{who} {n|has|have} no link to {leader}", leader = self.name(leader));
            state = say!("{state}. {rest}");
        }
        let is_named = |id: &ProcessId| {
            let blamed = news.fact.obstacle.as_ref().map_or_default(Obstacle::absences);
            blamed.iter().chain(&news.fact.also_absent).any(|absence| absence.process == *id)
        };
        match news.left_behind.iter().filter(|id| !is_named(id)).collect() {
            Members::EMPTY => state,
            behind => {
                let (who, n) = (self.servers(behind), behind.len());
                say!(
                    "{state}. {rest}",
                    rest = say!(machines_are_left_behind, "{who} {n|gets|get} no updates", who = who, n = n)
                )
            }
        }
    }

    fn main_news(&self, news: &ServiceNews, now: Time) -> Sentence {
        let fact = &news.fact;
        let has_catch = fact.has_catch();
        if let (Some(partial), false) = (&news.past_partial_outage, has_catch) {
            let length = brief(partial.length);
            let Topic { what, n } = topic_of(fact.operation);
            let some = if fact.operation == Operation::Processing { say!("partitions") } else { say!("keys") };
            return match partial.length_for_all {
                Span::ZERO => say!(
                    service_stopped_in_part,
                    "For {length}, {what} stopped for some {some}, and {n|has|have} resumed"
                ),
                whole => say!(
                    service_stopped_in_part_and_in_whole,
                    "For {length}, {what} stopped for some {some}, and for {whole} of that for all. {n|It has|They have} resumed",
                    whole = brief(whole),
                ),
            };
        }
        if let (Some(latest), false) = (news.past_outages.last(), has_catch) {
            if let Some(at) = latest.to.filter(|_| news.has_started_late).map(moment) {
                let Topic { what, n } = self.topic(latest.operation, false, latest.client.as_slice());
                return say!(service_has_started_late, "{what} {n|has|have} been possible since {at}");
            }
            let length = brief(news.past_downtime(now));
            let length = if news.is_second_outage { say!("another {length}") } else { length };
            return followed_by(self.past(latest, news.past_outages.len(), &length), self.afterthought(news));
        }
        let mut topic = self.topic(fact.operation, news.includes_reads, &news.affected);
        if news.is_of_inner_store && news.affected.is_empty() {
            topic.what = say!(operations_of_store, "the store's {what}", what = topic.what);
        }
        let state = self.state(fact, &topic, news);
        // These may not matter at all, so they aren't given as a reason.
        let are_absences_apart = match fact.obstacle {
            Some(_) => fact.has_single_cause,
            None => fact.is_troubled() || fact.seen.succeeded == 0,
        };
        let (apart, absent) =
            if are_absences_apart { (&*fact.also_absent, &[][..]) } else { (&[][..], &*fact.also_absent) };
        let state = match &fact.obstacle {
            Some(obstacle) if fact.operation == Operation::Membership => self.obstacle(obstacle),
            Some(obstacle) => say!("{state}: {reason}", reason = self.reason(obstacle, absent)),
            None if absent.is_empty() => state,
            None if fact.seen.earlier_failures > 0 => say!("{state}, and {absences}", absences = self.absences(absent)),
            None => say!(served_despite_absences, "{state}, but {absences}", absences = self.absences(absent)),
        };
        let others =
            (!apart.is_empty()).then(|| say!(others_are_absent, "Meanwhile, {them}", them = self.absences(apart)));
        followed_by(followed_by(state, self.afterthought(news)), others)
    }

    /// Says what will become of the trouble, or what it spares.
    fn afterthought(&self, news: &ServiceNews) -> Option<Sentence> {
        let fact = &news.fact;
        Some(match (fact.state, news.still_working) {
            // The run won't show that recovery, and its script may bring an earlier one.
            (ServiceState::Interrupted, _) if fact.outlasts_run => return None,
            (ServiceState::Interrupted, _) => {
                let resume = say!(
                    service_will_resume,
                    "If nothing else happens, {n|it|they} will resume",
                    n = topic_of(fact.operation).n
                );
                match &news.stranded[..] {
                    [] => resume,
                    stranded => say!("{resume}, but not for {who}", who = self.clients(stranded)),
                }
            }
            _ if !news.other_trouble.is_empty() => self.other_trouble(news),
            (_, Some(other)) => {
                let goes_on = if news.may_read_stale {
                    say!("[reads] go on, but may be stale")
                } else {
                    say!(service_also_goes_on, "{what} go on", what = topic_of(other).what)
                };
                followed_by(goes_on, self.searching(news))
            }
            (ServiceState::Unknown, _) if !news.spared.is_empty() => {
                say!(others_got_answers, "{who} got an answer", who = self.other_clients(&news.spared))
            }
            (ServiceState::Working | ServiceState::Stopped | ServiceState::Degraded { of: Whole::Keys, .. }, _)
                if !news.searching.is_empty() =>
            {
                return self.searching(news);
            }
            (ServiceState::Degraded { .. }, _) if fact.support == Some(Support::Livelock) => match fact.obstacle {
                Some(Obstacle::EndlessRebalancing | Obstacle::Starved { .. }) => {
                    say!("The others only repeat their batches")
                }
                _ => say!("In the others, a batch outlasts the poll deadline, so it repeats for ever"),
            },
            _ => return None,
        })
    }

    fn searching(&self, news: &ServiceNews) -> Option<Sentence> {
        news.searching.first()?;
        let (who, n) = (self.clients(&news.searching), news.searching.len());
        Some(say!(client_is_searching, "{who} {n|is|are} still looking for a server that answers"))
    }

    /// Says how the clients fare that the news isn't mainly about. Their trouble may have nothing to do with it.
    fn other_trouble(&self, news: &ServiceNews) -> Sentence {
        let clients: Vec<ProcessId> = news.other_trouble.iter().filter_map(|fact| fact.client).collect();
        let topic = self.topic(news.fact.operation, false, &clients);
        let trouble = match &news.other_trouble[..] {
            [only] => self.state(only, &topic, &ServiceNews::of_fact(only)),
            _ => say!("{what} {n|is|are} in trouble too", what = topic.what, n = topic.n),
        };
        match news.cause_of_other_trouble() {
            Some(cause) => say!("{trouble}: {reason}", reason = self.obstacle(cause)),
            None => trouble,
        }
    }

    /// Describes one fact by itself.
    pub fn fact(&self, fact: &ServiceFact, now: Time) -> Sentence {
        self.news(&ServiceNews::of_fact(fact), now)
    }

    fn topic(&self, operation: Operation, includes_reads: bool, clients: &[ProcessId]) -> Topic {
        let Topic { what, n } = topic_of(operation);
        let what = if includes_reads { say!("[reads] and [writes]") } else { what };
        Topic {
            what: if clients.is_empty() { what } else { say!("{what} from {who}", who = self.clients(clients)) },
            n,
        }
    }

    fn state(&self, fact: &ServiceFact, Topic { what, n }: &Topic, news: &ServiceNews) -> Sentence {
        let except = |state: Sentence| match news.spared[..] {
            [] => state,
            _ => say!(service_spares_others, "{state}, but not from {who}", who = self.other_clients(&news.spared)),
        };
        match fact.state {
            ServiceState::Working => self.working(fact, what, *n, news.is_untried),
            ServiceState::Stopped => except(say!(service_has_stopped, "{what} {n|has|have} stopped")),
            ServiceState::Interrupted => except(say!(service_is_on_hold, "{what} {n|is|are} on hold")),
            ServiceState::Degraded { percent_working: percent, of: Whole::Time } => {
                say!(service_comes_and_goes, "{what} {n|works|work} only {percent}% of the time")
            }
            ServiceState::Degraded { percent_working, of: Whole::Keys } => {
                let percent = 100 - percent_working;
                let stopped = say!(service_lacks_keys, "{what} {n|has|have} stopped for {percent}% of all keys");
                match &fact.stopped_keys[..] {
                    [] if fact.is_in_use => say!("{stopped}, though not for those in use"),
                    [] => stopped,
                    keys => {
                        say!("{stopped}, including {keys}", keys = list(keys.iter().take(NAMED_MAX).map(|it| key(it))))
                    }
                }
            }
            ServiceState::Degraded { percent_working, of: Whole::Partitions | Whole::Nodes } => {
                let percent = 100 - percent_working;
                say!("{what} {n|has|have} stopped for {percent}% of the partitions")
            }
            ServiceState::Degraded { of: Whole::Requests, .. } | ServiceState::Unknown => self.seen(fact, what, news),
        }
    }

    fn working(&self, fact: &ServiceFact, what: &Sentence, n: u8, is_untried: bool) -> Sentence {
        let go = if is_untried { say!("can go") } else { say!("{n|goes|go}") };
        let works = match (fact.operation, fact.support) {
            (Operation::Membership, _) => say!("Right now, no [node] is wrongly listed as up or as dead"),
            (Operation::Uptime, _) => say!("The service is up"),
            (_, Some(Support::Quorum { leader: Some(leader), .. } | Support::Primary { primary: leader, .. })) => {
                say!(service_goes_on_under, "{what} {go} on under {leader}", leader = self.name(leader))
            }
            (Operation::Requests, _) if !is_untried => say!(requests_go_through, "{what} still go through"),
            _ => say!(service_goes_on, "{what} {go} on"),
        };
        match fact.support {
            Some(support) => self.with_support(works, support),
            None => works,
        }
    }

    fn past(&self, latest: &Outage, times: usize, length: &Sentence) -> Sentence {
        let Topic { what, n } = self.topic(latest.operation, false, latest.client.as_slice());
        let is_once = times == 1;
        let times = if times == 2 { say!("twice") } else { say!("{times} times", times = count(times)) };
        match latest.new_leader.map(|id| self.name(id)) {
            _ if !is_once => {
                say!(service_stopped_often, "{what} stopped {times}, for {length} in all, and {n|has|have} resumed")
            }
            Some(leader) if !self.is_leader_appointed => {
                say!(service_stopped_until_election, "{what} stopped for {length}, until {leader} was elected")
            }
            Some(leader) => {
                say!("{what} stopped for {length}, until {leader} took over")
            }
            None => say!(service_has_resumed, "{what} stopped for {length}, and {n|has|have} resumed"),
        }
    }

    /// Says when an outage was, whom it affected, and why it began.
    pub fn outage(&self, outage: &Outage, now: Time) -> Sentence {
        let Topic { what, n } = self.topic(outage.operation, false, outage.client.as_slice());
        let (from, length) = (moment(outage.from), brief(outage.length(now)));
        let start = match &outage.obstacle {
            Some(obstacle) => {
                say!("At {from}, {what} {n|stops|stop}: {reason}", reason = self.reason(obstacle, &outage.also_absent))
            }
            None => say!("At {from}, {what} {n|begins|begin} to fail"),
        };
        match outage.to {
            Some(_) => say!("{start}. The outage lasts {length}"),
            None => say!("{start}. The outage has lasted {length} so far"),
        }
    }

    /// Says that writes are gone. They are all confirmed, or none is.
    pub fn losses(&self, losses: &[&Loss]) -> Option<Sentence> {
        let (latest, number) = (losses.last()?, count(losses.len()));
        let op = if losses.len() == 1 { latest.op.to_sentence() } else { say!("{number} [writes]") };
        let n = losses.len().min(2) as u64;
        Some(match (latest.confirmation, latest.missing_at.map(|id| self.name(id))) {
            (Some(_), Some(leader)) => {
                say!(leader_lacks_confirmed, "{leader} doesn't have {op}, although {n|it was|they were} confirmed")
            }
            (Some(_), None) => {
                say!(confirmed_write_is_gone, "No server has {op} any more, although {n|it was|they were} confirmed")
            }
            (None, _) => {
                say!(unconfirmed_write_is_gone, "No server has {op} any more; {n|it was|they were} never confirmed")
            }
        })
    }

    /// Names an operation, of everyone or of some clients: `writes from Ana`.
    pub fn operation(&self, operation: Operation, clients: &[ProcessId]) -> Sentence {
        let has_one_unnamed_client = self.client_count == 1 && !self.anonymous.is_empty();
        self.topic(operation, false, if has_one_unnamed_client { &[] } else { clients }).what
    }
}

/// Says how often a service was disturbed in runs that have just been counted.
pub fn describe_disruption(disruption: Disruption) -> Sentence {
    let (what, runs) = (topic_of(disruption.operation).what, count(disruption.disrupted_count));
    let is_all = disruption.disrupted_count == disruption.run_count;
    let some = if is_all { say!("every run") } else { say!("{runs} {runs|run|runs}") };
    match disruption.downtime {
        None if disruption.disrupted_count == 0 => say!("No [request] was refused or timed out"),
        None => say!("Meanwhile, [requests] were refused or timed out in {some}"),
        Some(Span::ZERO) => say!("No stop of {what} was seen"),
        Some(downtime) => {
            let percent = (u128::from(downtime.0) * 100 / u128::from(disruption.simulated.0.max(1))) as u64;
            let share = if percent == 0 { say!("under 1%") } else { say!("about {percent}%") };
            // The runs are only sampled, so a short outage can go unnoticed.
            let some = if is_all { some } else { say!("at least {some}") };
            say!("Meanwhile, {what} stopped in {some}, for {share} of the time")
        }
    }
}

/// Returns the label of an outage on the timeline.
pub(crate) fn outage_label(outage: &Outage) -> Sentence {
    match outage.obstacle {
        Some(_) => say!("{what} stopped", what = topic_of(outage.operation).what),
        None => say!("[requests] fail"),
    }
}

fn followed_by(first: Sentence, rest: Option<Sentence>) -> Sentence {
    match rest {
        Some(rest) => say!("{first}. {rest}"),
        None => first,
    }
}

fn topic_of(operation: Operation) -> Topic {
    let (what, n) = match operation {
        Operation::Writes => (say!("[writes]"), 2),
        Operation::Reads => (say!("[reads]"), 2),
        Operation::Requests => (say!("[requests]"), 2),
        Operation::Payouts => (say!(payouts, "payouts"), 2),
        Operation::Processing => (say!(processing, "processing"), 1),
        Operation::Uptime => (say!("the service"), 1),
        Operation::Membership => (say!("failure detection"), 1),
    };
    Topic { what, n }
}
