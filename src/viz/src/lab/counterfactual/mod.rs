//! What the reader's latest change did to a run.
//!
//! The **effect** of a change says first whether the system still works. The **baseline** is the same scenario without that
//! change. It plays unseen on the lab's clock, and may add one thing that would be different there.

mod baseline;
mod blame;
mod change;
mod difference;
mod requests;
mod shared_trouble;
mod words;

use core::cell::{RefCell, RefMut};
use std::rc::Rc;

use check::GoalProgress;
use model::view::service::ServiceState;
use model::words::{Sentence, ServiceWording};
use reactive_graph::prelude::*;
use reactive_graph::signal::ArcTrigger;
use registry::{Run, Scenario};
use sim::{Span, Time};

use self::baseline::Baseline;
pub use self::blame::Blame;
use self::blame::KnownAnswers;
#[cfg(test)]
pub(crate) use self::blame::invariant_broken_by;
pub(super) use self::blame::{Attribution, is_any_among};
pub(crate) use self::change::{Change, have_same_actions};
pub(crate) use self::difference::Difference;
#[cfg(test)]
pub(crate) use self::requests::{Fate, RequestDifference, StreamMeasure};
#[cfg(test)]
pub(crate) use self::shared_trouble::Plight;
use self::words::Wording;
use super::service::{Explanation, ServiceReport, wording_for};
use super::state::LabState;
use super::story_figures::describe_overselling;

/// Two timings are alike if a reader who watches at the lab's own speed sees them this close together.
const UNNOTICED_DELAY: Span = Span::from_millis(250);

/// How the system stands at some moment, and what the latest change has to do with that.
#[derive(Clone, Debug)]
pub(crate) struct Effect {
    pub(crate) report: ServiceReport,
    /// The report in words.
    pub(crate) sentence: Sentence,
    /// Lasting harm that the explanation isn't about.
    pub(crate) harm: Option<Sentence>,
    pub(crate) difference: Option<Difference>,
    /// The difference in words.
    pub(crate) remark: Option<Sentence>,
    /// The invariants that the change is to blame for.
    pub(crate) broken_invariants: Vec<&'static str>,
    pub(crate) explanation: Option<Explanation>,
    /// Whether that explains the remark, and not the sentence.
    pub(crate) explains_remark: bool,
}

#[derive(Default)]
struct Counterfactual {
    /// The changes in the current run, oldest first.
    changes: RefCell<Vec<Rc<Change>>>,
    baseline: RefCell<Option<Baseline>>,
    /// The last effect that was worked out, and its moment.
    effect: RefCell<Option<(Time, Effect)>>,
    answers: KnownAnswers,
    /// Notifies when the baseline has caught up with a lab that was waiting for it.
    caught_up: ArcTrigger,
}

impl Counterfactual {
    /// Returns a change's baseline, which takes the place of any other.
    fn baseline_of(&self, change: &Rc<Change>) -> Option<RefMut<'_, Baseline>> {
        let mut slot = self.baseline.borrow_mut();
        if slot.as_mut().is_none_or(|baseline| !baseline.adopt(change)) {
            *slot = Baseline::start(change);
        }
        RefMut::filter_map(slot, Option::as_mut).ok()
    }
}

impl LabState {
    fn counterfactual(&self) -> Rc<Counterfactual> {
        self.extensions.get_or_default()
    }

    /// Finds the reader's changes again, because the run is another one.
    pub(super) fn record_changes(&self) {
        let before_settings = self.comparison.before_settings.borrow();
        let changes = self.scenario.with(|scenario| Change::find_all(scenario, before_settings.as_ref()));
        let (counterfactual, inherited) = (self.counterfactual(), self.comparison.inherited_actions.borrow());
        let is_inherited = |change: &Change| {
            inherited.iter().any(|it| it.at == change.at && change.actions.first() == Some(&it.action))
        };
        counterfactual
            .changes
            .replace(changes.into_iter().filter(|change| !is_inherited(change)).map(Rc::new).collect());
        counterfactual.effect.take();
        counterfactual.answers.forget();
    }

    /// Returns the changes that had been made by a moment, the latest first.
    fn changes_until(&self, at: Time) -> Vec<Rc<Change>> {
        self.counterfactual().changes.borrow().iter().rev().filter(|change| change.at <= at).cloned().collect()
    }

    /// Whether there is memory for a baseline. A run and its baseline each get half of what one run may use.
    fn can_afford_baseline(&self) -> bool {
        !self.with_run(|run| run.is_large())
    }

    /// Returns the latest change that had been made by the cursor.
    pub(crate) fn latest_change(&self) -> Option<Rc<Change>> {
        self.changes_until(self.now()).into_iter().next()
    }

    /// Returns the most by which two runs' timings differ by chance: a round trip, or what nobody would see.
    ///
    /// Under load that is left to statistics, because to look at other moments would replay thousands of events.
    fn jitter(&self) -> Span {
        if self.lab().scenario.protocol.tier_count() > 0 {
            return Span::ZERO;
        }
        let latency = self.scenario.with(|scenario: &Scenario| match scenario.network.quality.latency {
            sim::Latency::Fixed(span) | sim::Latency::Uniform(_, span) => span,
            sim::Latency::LongTail { usual, .. } => usual + usual,
        });
        (latency + latency).max(Span(UNNOTICED_DELAY.0 / u64::from(self.lab().slowdown.max(1))))
    }

    /// Simulates the baseline up to the cursor, for as long as there is time. Returns whether it is still behind.
    pub(crate) fn advance_baseline(&self, is_out_of_time: impl Fn() -> bool) -> bool {
        let counterfactual = self.counterfactual();
        let Some(change) = self.latest_change().filter(|_| self.can_afford_baseline()) else {
            counterfactual.baseline.take();
            return false;
        };
        let Some(mut baseline) = counterfactual.baseline_of(&change) else { return false };
        let is_behind = !baseline.simulate_until(self.now() + self.jitter(), is_out_of_time);
        let was_awaited = !is_behind && core::mem::take(&mut baseline.is_awaited);
        drop(baseline);
        if was_awaited {
            counterfactual.caught_up.notify();
        }
        is_behind
    }

    /// Returns what the latest change has done by the cursor, or `None` at the moment of its action.
    ///
    /// Without a change there is an effect only while the script's faults have stopped the system, and the lesson says
    /// nothing of its own.
    pub(crate) fn compute_effect(&self) -> Option<Effect> {
        let (counterfactual, now) = (self.counterfactual(), self.now());
        counterfactual.caught_up.track();
        let change = self.latest_change();
        if change.as_ref().map_or_else(|| self.lesson_sentence_at(now).is_some(), |change| change.last_at == now) {
            return None;
        }
        if let Some((_, effect)) = counterfactual.effect.borrow().as_ref().filter(|(at, _)| *at == now) {
            return Some(effect.clone());
        }
        let Some(change) = change else {
            let effect = self.with_run(|run| self.effect_without_baseline(run, Time::ZERO));
            let fact = effect.as_ref().map(|effect| &effect.report.news.fact);
            let has_stopped = fact.is_some_and(|fact| fact.state == ServiceState::Stopped && fact.since < Some(now));
            return effect.filter(|_| has_stopped);
        };
        let mut effect = self.with_run(|run| self.effect_without_baseline(run, change.at))?;
        let baseline = self.can_afford_baseline().then(|| counterfactual.baseline_of(&change)).flatten();
        if let Some(mut baseline) = baseline.filter(|baseline| !baseline.stops_before(now)) {
            if baseline.is_far_behind(now) {
                baseline.is_awaited = true;
                return Some(effect);
            }
            let jitter = self.jitter();
            self.with_run(|run| self.add_difference(&mut effect, run, &mut baseline.run, &change, jitter));
        }
        counterfactual.effect.replace(Some((now, effect.clone())));
        Some(effect)
    }

    fn effect_without_baseline(&self, run: &Run, since: Time) -> Option<Effect> {
        let (report, wording) = (ServiceReport::of(run, since)?, self.service_wording(run));
        let (sentence, explanation, losses) = match report.explain_losses(run) {
            Some(of_losses) => (report.sentence(&wording), Some(of_losses), None),
            None => (report.state(&wording), report.explain_state(run), report.losses(&wording)),
        };
        Some(Effect {
            sentence,
            harm: losses.or_else(|| describe_overselling(run, &self.lesson_text.stake)),
            explanation,
            report,
            difference: None,
            remark: None,
            broken_invariants: Vec::new(),
            explains_remark: false,
        })
    }

    fn add_difference(&self, effect: &mut Effect, run: &Run, baseline: &mut Run, change: &Change, jitter: Span) {
        let stake = &self.lesson_text.stake;
        let is_lost = self
            .challenge
            .attempt
            .with_untracked(|attempt| attempt.progress.as_ref().is_some_and(GoalProgress::is_lost));
        let runs = difference::Runs::read(run, &effect.report, baseline, stake, change, jitter, is_lost);
        effect.broken_invariants = runs.broken_promises().map(|(invariant, _)| invariant).collect();
        let Some(difference) = runs.main_difference() else { return };
        let service = self.service_wording(run);
        effect.remark =
            Some(Wording::of(change, &change.events(run), &service).describe(&difference, &stake.people.phrases));
        if effect.explanation.is_none() {
            effect.explanation = explain(&difference, run, change);
            effect.explains_remark = effect.explanation.is_some();
        }
        effect.difference = Some(difference);
    }

    pub(super) fn service_wording(&self, run: &Run) -> ServiceWording {
        wording_for(run, &self.snapshot.get_untracked().view, &self.lesson_text.stake)
    }

    /// Returns the name and the scenario of the run without the latest change.
    pub(super) fn baseline_scenario(&self) -> Option<(String, Scenario)> {
        let change = self.latest_change()?;
        let name = self.with_run(|run| Wording::of(&change, &change.events(run), &self.service_wording(run)).without());
        Some((self.tell(&name), change.baseline.clone()))
    }
}

/// Explains a broken promise by its causes, and a request that fared worse by the first message that the change stopped
/// while it was under way. For any other difference, the evidence is *Compare*.
fn explain(difference: &Difference, run: &Run, change: &Change) -> Option<Explanation> {
    let request = match difference {
        Difference::Promise { violation, .. } => return violation.map(Explanation::of_event),
        Difference::Requests(requests) => requests.first().filter(|request| !request.is_good_news())?,
        _ => return None,
    };
    let stopped = change.events(run).into_iter().find_map(|action| {
        let message = run.first_message_stopped_by(action.id, request.sent_at)?;
        request.event.is_none_or(|end| message.id < end).then_some([action, message])
    });
    match stopped.filter(|_| !request.has_other_result()) {
        Some(events) => {
            Explanation::of_steps(events.into_iter().chain(request.event.and_then(|id| run.event(id))).collect())
        }
        None => request.event.filter(|_| !request.is_only_delay()).map(Explanation::of_event),
    }
}
