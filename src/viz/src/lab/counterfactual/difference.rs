//! Finds the one thing that the baseline adds to the sentence about the service.
//!
//! Whatever it finds is true of the two runs as they stand. It never concludes that they are the same.

use labs::Stake;
use model::View;
use model::view::service::{Loss, Operation, ServiceFact, ServiceState};
use model::view::{ClientLane, Role, RunOverview, Status};
use model::words::Vocabulary;
use registry::Run;
use sim::{EventId, ProcessId, Span, Time};

use super::change::Change;
use super::requests::{Fate, Period, RequestDifference, StreamMeasure, Totals, is_beyond_chance};
use super::shared_trouble::SharedTrouble;
use crate::lab::service::ServiceReport;
use crate::lab::story_figures::{FigureKind, StoryFigure, story_figures};

/// A figure that differs by less than this share of its larger value isn't worth a word, in percent.
const FIGURE_NOISE_PERCENT: u64 = 5;
/// The same under random load, whose figures are averages over a few seconds.
const FIGURE_NOISE_PERCENT_UNDER_LOAD: u64 = 20;

/// What the baseline has in place of something in the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Difference {
    /// An invariant is violated here, in this event, or else only in the baseline.
    Promise {
        invariant: &'static str,
        violation: Option<EventId>,
    },
    Figure {
        figure: StoryFigure,
        baseline: i64,
    },
    /// These unconfirmed writes are gone only here.
    Dropped(Vec<Loss>),
    /// The service is in trouble, and so is the baseline's.
    NoBetter(SharedTrouble),
    /// The outages that have ended were as long in the baseline.
    SameDowntime,
    /// The service works, and the baseline's doesn't, for everyone or for these clients.
    Spared {
        operation: Operation,
        clients: Vec<ProcessId>,
    },
    /// A repair has stopped the service, and the baseline's works.
    Undisturbed(Operation),
    /// The baseline's outages since the change, in all.
    Downtime {
        operation: Operation,
        client: Option<ProcessId>,
        baseline: Span,
        is_one_outage: bool,
    },
    /// Requests of several people that fared alike.
    Requests(Vec<RequestDifference>),
    /// A measure of all requests since the change.
    Stream {
        measure: StreamMeasure,
        value: u64,
        baseline: u64,
        is_under_load: bool,
    },
    /// The baseline's leader, which doesn't lead here.
    Leader(ProcessId),
}

/// One of the two runs at the cursor.
struct Side {
    view: View,
    overview: RunOverview,
}

/// A run and its baseline at one moment. The baseline is also read shortly before and after it: whatever it shows at
/// any of the three is only jitter.
pub(super) struct Runs<'a> {
    change: &'a Change,
    vocabulary: &'a Vocabulary,
    period: Period,
    report: &'a ServiceReport,
    baseline_report: Option<ServiceReport>,
    own: Side,
    baseline: Side,
    figures: Vec<StoryFigure>,
    baseline_figures: [Vec<StoryFigure>; 3],
    totals: Totals,
    baseline_totals: [Totals; 3],
    /// The invariants that the baseline violates by the last of the three moments.
    soon_violated: Vec<&'static str>,
    /// Whether each client acts only when it is asked to.
    is_person: Vec<bool>,
    is_under_load: bool,
    /// Whether this run has broken a rule of the lab's challenge.
    has_lost_challenge: bool,
}

impl<'a> Runs<'a> {
    pub(super) fn read(
        run: &Run,
        report: &'a ServiceReport,
        baseline: &mut Run,
        stake: &'a Stake,
        change: &'a Change,
        jitter: Span,
        has_lost_challenge: bool,
    ) -> Self {
        let (from, now) = (change.at, run.cursor_time());
        let moments = [now - jitter, now, now + jitter];
        let figures_at = |baseline: &mut Run, at| {
            baseline.seek(at);
            story_figures(baseline, stake)
        };
        let (before, figures) = (figures_at(baseline, moments[0]), figures_at(baseline, now));
        let (view, baseline_report) = (baseline.brief_view(), ServiceReport::of(baseline, from));
        let after = figures_at(baseline, moments[2]);
        let invariants = baseline.brief_view().invariants.into_iter();
        let soon_violated = invariants.filter(|it| it.violation.is_some()).map(|it| it.name).collect();
        let (own, metrics) = (Side { view: run.brief_view(), overview: run.overview() }, run.metrics());
        let (other, baseline_metrics) = (Side { view, overview: baseline.overview() }, baseline.metrics());
        let totals = |metrics: Option<&_>, lanes: &[ClientLane], left_out: &[EventId], to| match metrics {
            Some(metrics) => Totals::of_metrics(metrics, from, to),
            None => Totals::of_lanes(lanes, left_out, from, to),
        };
        let own_requests = change.invocations(&own.overview.client_lanes);
        Self {
            change,
            vocabulary: &stake.people.phrases,
            period: Period { from, now, jitter },
            report,
            baseline_report,
            figures: story_figures(run, stake),
            baseline_figures: [before, figures, after],
            totals: totals(metrics.as_ref(), &own.overview.client_lanes, &own_requests, now),
            baseline_totals: moments.map(|at| totals(baseline_metrics.as_ref(), &other.overview.client_lanes, &[], at)),
            own,
            baseline: other,
            soon_violated,
            is_person: run.scenario().clients.iter().map(|client| client.op_interval.is_none()).collect(),
            is_under_load: metrics.is_some(),
            has_lost_challenge,
        }
    }

    /// Returns the difference to tell: what lasts comes first, then what people notice, and last the machines.
    pub(super) fn main_difference(&self) -> Option<Difference> {
        let is_worded = |figure: &StoryFigure| figure.figure.statement(self.vocabulary).is_some();
        self.figure(&|figure| figure.kind == FigureKind::Harm && is_worded(figure))
            .or_else(|| self.figure(&|figure| figure.kind == FigureKind::Amount && is_worded(figure)))
            .or_else(|| self.promise())
            .or_else(|| self.dropped_writes())
            .or_else(|| self.shared_trouble().filter(|_| self.may_pass_for_cause()))
            .or_else(|| self.figure(&is_worded))
            .or_else(|| self.service())
            .or_else(|| self.requests())
            .or_else(|| self.stream())
            .or_else(|| self.shared_trouble())
            .or_else(|| self.figure(&|figure| figure.figure.is_of_lab))
            .or_else(|| self.leader())
    }

    /// Whether the sentence makes the change look like the cause of the trouble. If not, it matters more what the change
    /// has done, or how much new settings have helped.
    fn may_pass_for_cause(&self) -> bool {
        !self.change.is_of_settings() && (self.is_under_load || self.report.news.fact.obstacle.is_some())
    }

    /// A fault that hurts the service also keeps bad things from happening, and gets no credit for that. Nor does
    /// a change get any for what it has gained by breaking a rule.
    fn admits_good_news(&self) -> bool {
        !self.has_lost_challenge && (!self.change.is_fault() || self.report.news.is_calm())
    }

    /// Whether a repair has ended a stop, in which nothing happens, good or bad.
    fn has_only_resumed(&self) -> bool {
        let is_stopped = |report: &ServiceReport| report.news.fact.state == ServiceState::Stopped;
        self.change.is_repair() && self.baseline_report.as_ref().is_some_and(is_stopped)
    }

    /// Returns the invariants that only this run violates, each with the event. A repair is to blame for none: it only
    /// lets the story go on.
    pub(super) fn broken_promises(&self) -> impl Iterator<Item = (&'static str, EventId)> {
        let only_here = self.own.view.invariants.iter().filter(|it| !self.soon_violated.contains(&it.name));
        only_here.filter(|_| !self.change.is_repair()).filter_map(|it| Some((it.name, it.violation.as_ref()?.event)))
    }

    /// Playback stops at a violation, and that is the moment when a reader tries the setting that prevents it.
    fn promise(&self) -> Option<Difference> {
        if let Some((invariant, event)) = self.broken_promises().next() {
            return Some(Difference::Promise { invariant, violation: Some(event) });
        }
        // An outage that is over has prevented it for good.
        let is_well = !self.report.is_troubled() && self.report.news.fact.also_absent.is_empty();
        let is_told = !self.change.is_fault() || is_well;
        Some(Difference::Promise { invariant: self.saved_promise().filter(|_| is_told)?, violation: None })
    }

    /// Returns an invariant that only the baseline violates.
    fn saved_promise(&self) -> Option<&'static str> {
        let jitter = if self.change.is_of_settings() { Span::ZERO } else { self.period.jitter };
        let holds = |name| self.own.view.invariants.iter().any(|it| it.name == name && it.violation.is_none());
        let broken = self.baseline.view.invariants.iter().find(|invariant| {
            invariant.violation.as_ref().is_some_and(|it| it.at + jitter <= self.period.now) && holds(invariant.name)
        });
        Some(broken?.name)
    }

    fn dropped_writes(&self) -> Option<Difference> {
        let usual = &self.baseline_report.as_ref()?.service.losses;
        let is_new = |loss: &&Loss| loss.confirmation.is_none() && usual.iter().all(|other| other.id != loss.id);
        let dropped: Vec<Loss> = self.report.service.losses.iter().filter(is_new).cloned().collect();
        (!dropped.is_empty()).then_some(Difference::Dropped(dropped))
    }

    /// Returns the first figure that differs, among those that are wanted in either run.
    fn figure(&self, is_wanted: &dyn Fn(&StoryFigure) -> bool) -> Option<Difference> {
        self.figures.iter().filter(|figure| figure.kind != FigureKind::Tally).find_map(|figure| {
            let namesakes =
                self.baseline_figures.each_ref().map(|all| all.iter().find(|it| it.name() == figure.name()));
            let usual = namesakes[1].filter(|usual| is_wanted(figure) || is_wanted(usual))?;
            let is_comparable = figure.figure.has_statement() == usual.figure.has_statement();
            let values = || namesakes.iter().flatten().map(|other| other.value());
            let is_in_range = (values().min()?..=values().max()?).contains(&figure.value());
            let is_told = is_comparable && !is_in_range && self.is_fair_comparison(figure, usual);
            (is_told && self.is_clear_difference(figure, usual))
                .then(|| Difference::Figure { figure: figure.clone(), baseline: usual.value() })
        })
    }

    fn is_fair_comparison(&self, figure: &StoryFigure, usual: &StoryFigure) -> bool {
        if self.is_good_news(figure, usual) {
            return self.admits_good_news();
        }
        // A run that has broken a promise is no measure of how much could have been had, only that something could.
        let is_measure = self.saved_promise().is_none() || self.has_come_to_nothing(figure);
        is_measure && !self.has_only_resumed()
    }

    fn is_good_news(&self, figure: &StoryFigure, usual: &StoryFigure) -> bool {
        match (figure.kind == FigureKind::Harm, usual.kind == FigureKind::Harm) {
            (false, false) => (figure.value() < usual.value()) == figure.figure.is_cost(self.vocabulary),
            (true, true) => figure.value().abs() < usual.value().abs(),
            (true, false) => false,
            // Nothing at all is no cure for too much.
            (false, true) => !self.has_come_to_nothing(figure),
        }
    }

    /// Whether a run that has had trouble has none of what the story is there to produce.
    fn has_come_to_nothing(&self, StoryFigure { figure, kind }: &StoryFigure) -> bool {
        let is_product = figure.is_of_lab && *kind != FigureKind::Harm && !figure.is_cost(self.vocabulary);
        is_product && figure.value == 0 && !self.report.news.is_calm()
    }

    fn is_clear_difference(&self, figure: &StoryFigure, usual: &StoryFigure) -> bool {
        let gap = figure.value().abs_diff(usual.value());
        let sizes = [figure.value(), usual.value()].map(i64::unsigned_abs);
        let is_large = |percent: u64| gap.saturating_mul(100) >= sizes[0].max(sizes[1]).saturating_mul(percent);
        if self.is_under_load {
            is_large(FIGURE_NOISE_PERCENT_UNDER_LOAD) && is_beyond_chance(sizes[0], sizes[1])
        } else {
            is_large(FIGURE_NOISE_PERCENT) || figure.kind != usual.kind
        }
    }

    /// Nobody takes a repair for the cause of an outage.
    fn shared_trouble(&self) -> Option<Difference> {
        let baseline = self.baseline_report.as_ref().filter(|_| !self.change.is_repair())?;
        SharedTrouble::of(&self.report.news, baseline).map(Difference::NoBetter)
    }

    /// Compares the states that are forecasts. For the others, the counts of requests say more.
    fn service(&self) -> Option<Difference> {
        let (news, baseline) = (&self.report.news, self.baseline_report.as_ref()?);
        let (state, usual) = (news.fact.state, baseline.news.fact.state);
        let operation = baseline.news.fact.operation;
        let Period { from, now, jitter } = self.period;
        // The other run may be about to stop too.
        let has_been_out = |fact: &ServiceFact| {
            matches!(fact.state, ServiceState::Stopped | ServiceState::Interrupted)
                && fact.since.is_none_or(|since| since + jitter < now)
        };
        let is_out_for_all = has_been_out(&news.fact) && news.affected.is_empty();
        if is_out_for_all && self.change.is_repair() && usual == ServiceState::Working {
            return Some(Difference::Undisturbed(news.fact.operation));
        }
        if state != ServiceState::Working || news.past_partial_outage.is_some() {
            return None;
        }
        if has_been_out(&baseline.news.fact) {
            let clients = baseline.news.affected.clone();
            return self.admits_good_news().then_some(Difference::Spared { operation, clients });
        }
        // The outages are compared for whoever the sentence is about.
        let (operation, client) = (news.fact.operation, news.past_outages.last().and_then(|outage| outage.client));
        let outages = baseline.service.outages.iter().filter(|it| (it.operation, it.client) == (operation, client));
        let outages = outages.filter(|outage| !outage.is_startup && outage.to > Some(from));
        let is_one_outage = outages.clone().count() == 1;
        let downtime = Span(outages.map(|outage| outage.length(now).0).sum());
        let own = news.past_downtime(now).0;
        let difference = match own.abs_diff(downtime.0) {
            gap if own > 0 && gap <= jitter.0 => Difference::SameDowntime,
            _ => Difference::Downtime { operation, client, baseline: downtime, is_one_outage },
        };
        (downtime > jitter && operation != Operation::Uptime).then_some(difference)
    }

    /// Returns the latest request of a person that fared differently, and those of others that fared the same way.
    fn requests(&self) -> Option<Difference> {
        let lanes = self.own.overview.client_lanes.iter().zip(&self.baseline.overview.client_lanes);
        let people = lanes.zip(&self.is_person).filter(|(_, is_person)| **is_person && !self.is_under_load);
        let news = &self.report.news;
        let is_told = |request: &RequestDifference| {
            let is_said =
                news.fact.is_troubled() && (news.affected.is_empty() || news.affected.contains(&request.client));
            let is_served = matches!(request.fate, Fate::Answered { .. });
            (is_served || !is_said) && (self.admits_good_news() || !request.is_good_news())
        };
        let latest_of = |((lane, baseline), _)| {
            let all = RequestDifference::find_all(lane, baseline, self.period);
            all.into_iter().filter(is_told).max_by_key(|request| !request.is_only_delay())
        };
        let mut latest: Vec<RequestDifference> = people.filter_map(latest_of).collect();
        let first = latest.iter().min_by_key(|request| request.is_only_delay())?;
        let fates: (Fate, Fate) = (first.fate.clone(), first.baseline.clone());
        latest.retain(|request| (&request.fate, &request.baseline) == (&fates.0, &fates.1));
        Some(Difference::Requests(latest))
    }

    fn stream(&self) -> Option<Difference> {
        let measures: &[StreamMeasure] = match self.report.news.fact.state {
            // Few requests get as far as failing, because each of them waits.
            ServiceState::Stopped | ServiceState::Interrupted => &[StreamMeasure::Answered, StreamMeasure::Failed],
            _ if self.report.news.fact.is_troubled() => &[StreamMeasure::Failed, StreamMeasure::Answered],
            _ => &StreamMeasure::ALL,
        };
        // That nothing has succeeded yet would seem to contradict the sentence.
        let is_anyone_served = !self.report.news.spared.is_empty() || self.report.news.still_working.is_some();
        measures.iter().copied().find_map(|measure| {
            let (value, baseline) = (self.totals.value(measure), self.baseline_totals[1].value(measure));
            let is_good_news = (value > baseline) == (measure == StreamMeasure::Answered);
            let is_told = self.totals.differs(&self.baseline_totals, measure, self.period.jitter)
                && (self.admits_good_news() || !is_good_news)
                && !(is_anyone_served && (measure, value) == (StreamMeasure::Answered, 0));
            is_told.then_some(Difference::Stream { measure, value, baseline, is_under_load: self.is_under_load })
        })
    }

    fn leader(&self) -> Option<Difference> {
        let leader_of = |view: &'_ View| -> Option<(ProcessId, Time)> {
            let leaders = view.nodes.iter().filter(|node| node.role == Role::Leader && node.status != Status::Down);
            let leader = view.newest_leader().filter(|node| view.has_leaders && node.role == Role::Leader)?;
            // Of two leaders, neither is the leader.
            let leader = (leaders.count() == 1).then_some(leader)?;
            Some((leader.id, leader.role_since))
        };
        let ((leader, _), (baseline, since)) = (leader_of(&self.own.view)?, leader_of(&self.baseline.view)?);
        // After an outage, the sentence has named the new leader already.
        let is_news = self.report.news.is_calm() && since + self.period.jitter < self.period.now;
        (leader != baseline && is_news).then_some(Difference::Leader(baseline))
    }
}
