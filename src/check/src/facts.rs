//! Judging: what a run shows at one moment, and what a predicate finds there.

mod clients;
mod gauges;
mod leaders;
mod logs;
mod quotes;
mod stock;

use std::collections::BinaryHeap;

use model::chart::Metrics;
use model::op::OpRecord;
use model::view::{
    EventKind, EventView, Figure, LinkView, MarkKind, NodeView, Role, RunOverview, Status, TimelineMark, View,
    Violation,
};
use model::words::has_words;
use registry::Run;
use sim::{OpId, ProcessId, Span, Time};

use crate::clients::ClientHistory;
use crate::history::{Level, Report, Verdict};
use crate::predicate::{Asked, Part, Predicate, SpanText, count_of};
use crate::stop;
use clients::client_name;
use leaders::plays;
pub(crate) use quotes::QuotedEvents;

/// What judging found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// Whether the predicate holds.
    pub holds: bool,
    /// Whether that is known. What is not holds no more than its opposite does.
    pub known: bool,
    /// What was found, as a short sentence, whether it holds or not: `D leads in term 3; A leads in term 2`.
    pub found: String,
    /// For predicates with a length, a share or a count: how far it got.
    pub progress: Option<Meter>,
}

impl Finding {
    /// Whether all that was found is that an event hasn't happened.
    pub fn awaits_event(&self) -> bool {
        self.found == NOT_YET
    }
}

/// A measured value and the value that a predicate wants.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Meter {
    /// The measured value.
    pub got: u64,
    /// The value that it has to reach.
    pub wanted: u64,
    /// The unit of both.
    pub unit: Unit,
}

/// The unit of a [`Meter`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// A number of things.
    Count,
    /// A share, in percent.
    Percent,
    /// A length of time, in µs.
    Micros,
}

impl Unit {
    const fn meter(self, got: u64, wanted: u64) -> Meter {
        Meter { got, wanted, unit: self }
    }
}

/// Everything that predicates ask of a run at one moment, gathered once so that many can be judged.
///
/// The story is clipped to the moment: what was simulated after it does not count.
#[derive(Clone, Debug)]
pub(crate) struct Facts {
    pub(crate) view: View,
    story: RunOverview,
    history: Vec<OpRecord>,
    /// The acknowledged operations that the leader of the newest epoch that had one does not have, if it leads still.
    missing: Vec<OpId>,
    pub(crate) quoted_events: QuotedEvents,
    /// The sentence under the picture, if a predicate asks for it and there is one.
    headline: Option<String>,
    /// What was measured, if a predicate asks for it.
    measures: Option<Metrics>,
    /// The protocol's figures.
    figures: Vec<Figure>,
    /// Whether each key that a predicate asks about is oversold.
    oversold: Vec<(Finding, String)>,
    /// What the clients' history comes to, if a predicate asks for it; or why it is not judged.
    judged: Result<Report, String>,
}

/// In ascending order, by a heap: a tenth of the WASM of the standard library's sort.
fn sorted<T: Ord>(items: Vec<T>) -> Vec<T> {
    BinaryHeap::from(items).into_sorted_vec()
}

impl Predicate {
    /// Judges the predicate at a moment. Moves the run's cursor there. Nothing is known of a moment that the run does
    /// not reach.
    pub fn judge(&self, run: &mut Run, at: Time) -> Finding {
        match stop::reach(run, at) {
            Ok(()) => Facts::now(run, [self]).judge(self),
            Err(short) => unknown(short),
        }
    }
}

impl Facts {
    /// What the run shows at its cursor, as far as these predicates ask for it. Does not move it.
    pub(crate) fn now<'p>(run: &Run, predicates: impl IntoIterator<Item = &'p Predicate>) -> Self {
        Self::gather(run, predicates, QuotedEvents::default())
    }

    /// Like [`Self::now`], with the events that an earlier look at this branch found for the same predicates.
    pub(crate) fn gather<'p>(
        run: &Run,
        predicates: impl IntoIterator<Item = &'p Predicate>,
        mut quoted_events: QuotedEvents,
    ) -> Self {
        let (at, mut story, mut history) = (run.cursor_time(), run.overview(), run.op_history());
        for lane in &mut story.server_lanes {
            lane.role_spans.retain(|band| band.from <= at);
            for band in &mut lane.role_spans {
                band.to = band.to.min(at);
            }
            // A lane's last band may end before the moment if nothing has been recorded since: it goes on.
            if let Some(last) = lane.role_spans.last_mut() {
                last.to = at;
            }
            lane.commit_times.retain(|commit| *commit <= at);
        }
        history.retain(|op| op.invoked_at <= at);
        for op in &mut history {
            op.completion.take_if(|(ended, _)| *ended > at);
        }
        let mut asked = Asked::default();
        for predicate in predicates {
            predicate.ask(&mut asked);
        }
        let Asked { quotes, headline, measures, models, stock_keys } = asked;
        quoted_events.update(run, &quotes);
        let measures = if measures { run.metrics() } else { None };
        let (view, figures) = (run.view(), run.summary().figures);
        let mut facts = Self {
            view,
            story,
            history,
            missing: Vec::new(),
            quoted_events,
            headline: headline.then(|| run.headline()).flatten().map(|headline| headline.text),
            measures,
            figures,
            oversold: stock_keys.into_iter().map(|key| (stock::oversold(run, &key), key)).collect(),
            judged: Err(String::new()),
        };
        if !facts.view.is_plain_store {
            facts.judged = Err("this system is no plain store of values".to_owned());
        } else if !models.is_empty() {
            facts.judged = ClientHistory::of(&facts.history, at, &|id| client_name(&facts.view, id)).judge(&models);
        }
        facts.missing = facts.newest_leader().map_or_else(Vec::new, |leader| run.missing_acked_writes(leader.id));
        facts
    }

    /// The moment.
    pub(crate) fn at(&self) -> Time {
        self.view.at
    }

    /// Judges one predicate.
    pub(crate) fn judge(&self, predicate: &Predicate) -> Finding {
        match predicate {
            Predicate::LeaderIn(on) => self.here(self.leaders().any(|node| on.contains(&node.name))),
            Predicate::Leaders(count) => {
                let leaders = self.leaders().count() as u64;
                Finding {
                    progress: Some(Unit::Count.meter(leaders, u64::from(*count))),
                    ..self.here(leaders == u64::from(*count))
                }
            }
            Predicate::Epoch { node, is } => self.at_node(node, |node| node.epoch == *is),
            Predicate::EpochAtLeast { node, at_least } => self.at_node(node, |node| node.epoch >= *at_least),
            Predicate::Plays { node, part } => self.at_node(node, |node| plays(node, *part)),
            Predicate::Settled { on, at_least } => {
                self.on_each(on, *at_least, "known to be committed", |node| node.log.commit_index)
            }
            Predicate::Unsettled { on, at_least } => self
                .on_each(on, *at_least, "not known to be committed", |node| node.log.len() - node.log.committed_len()),
            Predicate::SettledIs { on, is } => self.settled_is(on, *is),
            Predicate::Log { node, terms } => self.log(node, terms),
            Predicate::SameLog(on) => self.same_log(on),
            Predicate::Shows { node, row, is } => self.shows(node, row, is),
            Predicate::ReadGave { client, key, value } => self.read_gave(client, key, value.as_deref()),
            Predicate::Tells { words, since, at_least, at_most } => self.tells(words, *since, *at_least, *at_most),
            Predicate::Available { since, each, at_least, at_most } => {
                self.available(since.0, each.0, *at_least, *at_most)
            }
            Predicate::NoCommitFor(lasting) => self.no_commit_for(lasting.0),
            Predicate::Figure { name, at_least, at_most } => self.figure_within(name, *at_least, *at_most),
            Predicate::Headline(words) => match &self.headline {
                Some(text) => told(has_words(text, words), text.clone()),
                None => told(false, "nothing has happened yet".to_owned()),
            },
            Predicate::Oversold(key) => {
                let counted = self.oversold.iter().find(|(_, of)| of == key);
                counted.map_or_else(|| unknown(format!("{key} isn't counted")), |(finding, _)| finding.clone())
            }
            Predicate::Breaks(promise) => self.breaks(promise),
            Predicate::Goodput(_)
            | Predicate::Offered(_)
            | Predicate::Extra(_)
            | Predicate::Latency { .. }
            | Predicate::Share(_)
            | Predicate::Arrivals(_)
            | Predicate::Utilisation(_)
            | Predicate::Queued(_) => self.measured(predicate),
            Predicate::Success { lasting, client, at_least, at_most } => {
                self.success(lasting.0, client.as_deref(), *at_least, *at_most)
            }
            Predicate::Effects { client, at_least } => self.effects(client, *at_least),
            Predicate::FaultsOnlyOn(on) => self.faults_only_on(on),
            Predicate::SkewAtMost(skew) => self.skew_at_most(skew.0),
            Predicate::MajorityLinked(wanted) => self.majority_linked(*wanted),
            Predicate::Answered { since, to, key, at_least, at_most } => {
                self.answered((since.0, to.0), key.as_deref(), *at_least, *at_most)
            }
            Predicate::Took { percent, since, of, at_least, at_most } => {
                self.took(*percent, since.0, *of, (at_least.map(|span| span.0), at_most.map(|span| span.0)))
            }
            Predicate::Acknowledged(count) => {
                let done = self.acknowledged().count() as u64;
                at_least(
                    Unit::Count.meter(done, u64::from(*count)),
                    count_of(done, "operation acknowledged", "operations acknowledged"),
                )
            }
            Predicate::AcknowledgedAmid { leaders, at_least: count } => self.acknowledged_amid(*leaders, *count),
            Predicate::Waits { client, lasting } => self.waits(client, lasting.0),
            Predicate::LeadersAtOnce { count, lasting } => {
                let words = format!("{} at once", count_of(u64::from(*count), "leader", "leaders or more"));
                self.lasted(lasting.0, &words, |leaders| leaders >= *count)
            }
            Predicate::NoLeaderFor(lasting) => self.lasted(lasting.0, "without a leader", |leaders| leaders == 0),
            Predicate::ElectionsAtMost(count) => self.elections(*count, |had, wanted| had <= wanted),
            Predicate::ElectionsAtLeast(count) => self.elections(*count, |had, wanted| had >= wanted),
            Predicate::CrashesAtMost(count) => {
                // Not by bands: there is none of a server that was up again at the same moment.
                let crashed = |mark: &&TimelineMark| mark.kind == MarkKind::Crash && mark.event.at <= self.at();
                let crashes = self.story.marks.iter().filter(crashed).count() as u64;
                told(crashes <= u64::from(*count), count_of(crashes, "crash", "crashes"))
            }
            Predicate::PromisesHold(wanted) => self.promises(*wanted),
            Predicate::NoAcknowledgedWriteLost(wanted) => self.no_write_lost(*wanted),
            Predicate::All(inner) => self.several(inner, false),
            Predicate::Any(inner) => self.several(inner, true),
            Predicate::Not(inner) => {
                let Finding { holds, known, found, .. } = self.judge(inner);
                Finding { holds: known && !holds, known, found, progress: None }
            }
            Predicate::Linearizable(wanted) => self.consistent(Level::Linearizable, *wanted),
            Predicate::Consistent { model, holds } => self.consistent(*model, *holds),
        }
    }

    /// What a predicate about measures finds.
    fn measured(&self, predicate: &Predicate) -> Finding {
        let Some(measures) = &self.measures else { return unknown("nothing is measured in this run".to_owned()) };
        let id = |name: &str| self.node(name).map(|node| node.id);
        gauges::judge(measures, self.at(), predicate, id).unwrap_or_else(unknown)
    }

    /// The verdict on a model, if there is one.
    fn verdict(&self, model: Level) -> Option<&Verdict> {
        self.judged.as_ref().ok()?.verdict(model)
    }

    /// What clients were told satisfies a model, or does not. What is not known is neither.
    fn consistent(&self, model: Level, wanted: bool) -> Finding {
        let phrase = model.phrase();
        match self.verdict(model) {
            Some(Verdict::Holds) => told(wanted, format!("what clients were told is {phrase}")),
            Some(Verdict::Fails(witness)) => {
                let sentence = witness.sentence.trim_end_matches('.');
                told(!wanted, format!("what clients were told is not {phrase}: {sentence}"))
            }
            Some(Verdict::Unknown(bound)) => unknown(format!("unknown whether it is {phrase}: {bound} was met")),
            Some(Verdict::NotJudged { .. }) => {
                unknown(format!("unknown whether it is {phrase}: that is not judged with appends"))
            }
            None => {
                let why = self.judged.as_ref().err().map_or("", String::as_str);
                unknown(format!("unknown whether it is {phrase}: {why}"))
            }
        }
    }

    /// A finding about who leads now.
    fn here(&self, holds: bool) -> Finding {
        let mut leaders: Vec<&NodeView> = Vec::new();
        for node in self.leaders() {
            let place = leaders.partition_point(|other| other.epoch >= node.epoch);
            leaders.insert(place, node);
        }
        let word = self.view.epoch_word;
        let each: Vec<String> =
            leaders.iter().map(|node| format!("{} leads in {word} {}", node.name, node.epoch)).collect();
        told(holds, if each.is_empty() { "nobody leads".to_owned() } else { each.join("; ") })
    }

    /// How far the nodes' wall clocks are apart.
    fn skew_at_most(&self, most: Span) -> Finding {
        let ahead = || self.view.nodes.iter().map(|node| node.machine.clock_offset_us);
        let (low, high) = (ahead().min().unwrap_or(0), ahead().max().unwrap_or(0));
        let apart = Span(high.abs_diff(low));
        told(apart <= most, format!("two wall clocks are {apart} apart"))
    }

    pub(crate) fn node(&self, name: &str) -> Option<&NodeView> {
        self.view.nodes.iter().find(|node| node.name == name)
    }

    /// Judges a claim about a node's role. If it fails, the finding names the role that the node has.
    fn at_node(&self, name: &str, holds: impl Fn(&NodeView) -> bool) -> Finding {
        let Some(node) = self.node(name) else { return unknown(format!("there is no node {name}")) };
        let part = match (node.status, node.role) {
            (Status::Down, _) => "is down".to_owned(),
            (Status::Up | Status::Paused, Role::Follower) => Part::Follows.to_string(),
            (Status::Up | Status::Paused, Role::Candidate) => Part::Asks.to_string(),
            (Status::Up | Status::Paused, Role::Leader | Role::Standalone) => Part::Leads.to_string(),
        };
        told(holds(node), format!("{name} {part} in {} {}", self.view.epoch_word, node.epoch))
    }

    fn on_each(&self, on: &[String], wanted: u64, what: &str, count: impl Fn(&NodeView) -> u64) -> Finding {
        let counts: Vec<(&str, Option<u64>)> = on.iter().map(|name| (&**name, self.node(name).map(&count))).collect();
        let each: Vec<String> = counts
            .iter()
            .map(|(name, count)| match count {
                Some(count) => format!("{count} on {name}"),
                None => format!("there is no node {name}"),
            })
            .collect();
        let least = counts.iter().map(|(_, count)| count.unwrap_or(0)).min().unwrap_or(0);
        at_least(Unit::Count.meter(least, wanted), format!("entries {what}: {}", each.join(", ")))
    }

    fn promises(&self, wanted: bool) -> Finding {
        let mut broken = self.view.invariants.iter().filter_map(|promise| {
            let Violation { at, description: facts, .. } =
                promise.violation.as_ref().filter(|breach| breach.at <= self.at())?;
            Some(format!("{} broke at {at}: {facts}", promise.name))
        });
        let found = broken.next();
        told(found.is_none() == wanted, found.unwrap_or_else(|| "every promise holds".to_owned()))
    }

    /// One of the protocol's figures.
    pub(crate) fn figure(&self, name: &str) -> Option<i64> {
        self.figures.iter().find(|figure| figure.name == *name).map(|figure| figure.value)
    }

    fn figure_within(&self, name: &str, low: Option<u32>, high: Option<u32>) -> Finding {
        let Some(value) = self.figure(name) else { return unknown(format!("there is no figure {name}")) };
        let holds = low.is_none_or(|low| value >= low.into()) && high.is_none_or(|high| value <= high.into());
        told(holds, format!("{name}: {value}"))
    }

    fn breaks(&self, name: &str) -> Finding {
        let Some(promise) = self.view.invariants.iter().find(|promise| promise.name == name) else {
            return unknown(format!("there is no promise {name}"));
        };
        match promise.violation.as_ref().filter(|breach| breach.at <= self.at()) {
            Some(Violation { at, description: facts, .. }) => told(true, format!("{name} broke at {at}: {facts}")),
            None => told(false, format!("the promise “{name}” still holds")),
        }
    }

    /// See [`Predicate::MajorityLinked`].
    fn majority_linked(&self, wanted: bool) -> Finding {
        let nodes = &self.view.nodes;
        let runs = |id: ProcessId| nodes.get(id.index()).is_some_and(|node| node.status == Status::Up);
        let found = nodes.iter().find(|node| {
            // Ids of servers come before those of clients, so a client is the second end.
            let links = || self.view.links.iter().filter(|link| link.a == node.id || link.b == node.id);
            let whole = |link: &LinkView| !link.a_to_b_cut && !link.b_to_a_cut;
            let linked = links().filter(|link| whole(link) && runs(link.a) && runs(link.b)).count();
            let served = links().all(|link| whole(link) || nodes.get(link.b.index()).is_some());
            runs(node.id) && served && 2 * (1 + linked) > nodes.len()
        });
        let who = found.map_or("nobody", |node| &node.name);
        told(found.is_some() == wanted, format!("{who} is linked with a majority"))
    }

    fn tells(&self, words: &[String], since: Option<SpanText>, low: Option<u32>, high: Option<u32>) -> Finding {
        let since = since.map_or(Time::ZERO, |since| Time::ZERO + since.0);
        let mut telling = self.quoted_events.matching(words).filter(|event| event.at >= since);
        let first = telling.next();
        let count = first.map_or(0, |_| 1 + telling.count() as u64);
        let low = low.or(high.is_none().then_some(1)).map_or(0, u64::from);
        let found = match first {
            None => NOT_YET.to_owned(),
            Some(first) => {
                let events = count_of(count, "event", "events");
                format!("{events}, the first at {}: {}", first.at, first.text)
            }
        };
        told(low <= count && high.is_none_or(|high| count <= u64::from(high)), found)
    }

    /// In how many steps of this length since then a commit index moved, and how many steps there were.
    pub(crate) fn served(&self, since: Span, each: Span) -> (u64, u64) {
        let (since, each) = (since.0, each.0.max(1));
        let steps = self.at().0.saturating_sub(since) / each;
        let end = since.saturating_add(steps.saturating_mul(each));
        let within = |commit: &&Time| since <= commit.0 && commit.0 < end;
        let commits = self.story.server_lanes.iter().flat_map(|lane| lane.commit_times.iter().filter(within));
        let mut served = sorted(commits.map(|commit| (commit.0 - since) / each).collect());
        served.dedup();
        (served.len() as u64, steps)
    }

    fn no_commit_for(&self, lasting: Span) -> Finding {
        let commits = self.story.server_lanes.iter().flat_map(|lane| lane.commit_times.iter().copied());
        let latest = commits.clone().max().unwrap_or(Time::ZERO);
        let moments = sorted(commits.chain([self.at()]).collect());
        let (mut before, mut longest, mut from) = (Time::ZERO, Span::ZERO, Time::ZERO);
        for moment in moments {
            if moment.since(before) > longest {
                (longest, from) = (moment.since(before), before);
            }
            before = moment;
        }
        // A gap that ended too early brings the goal no nearer, so only the current one counts as progress.
        let gap = if longest >= lasting { longest } else { self.at().since(latest.min(self.at())) };
        at_least(
            Unit::Micros.meter(gap.0, lasting.0),
            format!("nothing was committed for {longest}, starting at {from}"),
        )
    }

    /// See [`Predicate::FaultsOnlyOn`].
    fn faults_only_on(&self, on: &[String]) -> Finding {
        let named = |id: &ProcessId| self.view.nodes.get(id.index()).is_some_and(|node| on.contains(&node.name));
        let faults = self.story.marks.iter().map(|mark| &mark.event);
        let faults = faults.filter(|event| event.kind == EventKind::Fault && event.at <= self.at());
        let elsewhere = |event: &&EventView| {
            let cut = self.story.cuts.iter().find(|cut| cut.event == event.id);
            match (cut, &event.process) {
                // Of a cut's sides, all but one have to be of these nodes alone.
                (Some(cut), _) => cut.sides.iter().filter(|side| !side.iter().all(named)).count() > 1,
                (None, Some(who)) => !named(who),
                (None, None) => true,
            }
        };
        match faults.clone().find(elsewhere) {
            Some(fault) => told(false, fault.text.clone()),
            None => {
                told(true, format!("{} on {} alone", count_of(faults.count() as u64, "fault", "faults"), on.join(", ")))
            }
        }
    }

    /// Several at once: `decides` is what one of them alone makes of all. What is not known decides nothing, and leaves
    /// them unknown if no other does.
    fn several(&self, inner: &[Predicate], decides: bool) -> Finding {
        let findings: Vec<Finding> = inner.iter().map(|predicate| self.judge(predicate)).collect();
        let decided = findings.iter().any(|finding| finding.known && finding.holds == decides);
        let known = decided || findings.iter().all(|finding| finding.known);
        // Of all that have to hold, only those that are known to fail matter, once there is one.
        let telling = findings.iter().filter(|finding| decides || !decided || finding.known && !finding.holds);
        let mut found: Vec<&str> = telling.map(|finding| finding.found.as_str()).collect();
        found.dedup();
        if found.len() > 1 {
            found.retain(|found| *found != NOT_YET);
        }
        // A percentage needs no label to say which of the parts it measures, and nor does the only part left after it.
        let is_percentage = |finding: &&Finding| finding.progress.is_some_and(|meter| meter.unit == Unit::Percent);
        let shown = match &findings.iter().filter(|finding| !finding.holds).collect::<Vec<_>>()[..] {
            [only] if findings.iter().any(|finding| is_percentage(&finding)) => Some(*only),
            _ => findings.iter().find(is_percentage),
        };
        let progress = shown.filter(|_| !decides).and_then(|finding| finding.progress);
        Finding { holds: known && decided == decides, known, found: found.join("; "), progress }
    }
}

/// The finding about an event that hasn't happened. Beside other findings, it doesn't say which event that is.
const NOT_YET: &str = "not yet";

/// Whether something holds, and what shows it.
fn told(holds: bool, found: String) -> Finding {
    Finding { holds, known: true, found, progress: None }
}

/// Nobody can tell whether it holds, and why.
fn unknown(found: String) -> Finding {
    Finding { holds: false, known: false, found, progress: None }
}

fn at_least(meter: Meter, found: String) -> Finding {
    Finding { progress: Some(meter), ..told(meter.got >= meter.wanted, found) }
}
