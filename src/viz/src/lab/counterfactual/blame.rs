//! Connects an event with the reader's change that it wouldn't have happened without.

use core::cell::RefCell;
use std::rc::Rc;

use model::view::service::{Obstacle, ServiceNews};
use model::view::{EventKind, EventView};
use model::words::Sentence;
use registry::Run;
use sim::{EventId, Span, Time};

use super::change::Change;
use super::shared_trouble::SharedTrouble;
use super::words::Wording;
use crate::lab::service::ServiceReport;
use crate::lab::state::LabState;

/// The most changes that one *Why?* simulates a baseline for.
const BLAMED_CHANGES_MAX: usize = 6;
/// How far the baseline is searched for an event of the story that the change has only delayed.
const DELAY_MAX: Span = Span::from_secs(30);
/// The same for one that it has only brought forward.
const ADVANCE_MAX: Span = Span::from_secs(3);
/// Messages and timers are too many for that, and repeat all the time.
const ROUTINE_SHIFT_MAX: Span = Span::from_millis(500);

/// What the reader's changes have to do with an event.
#[derive(Clone, Debug, Default)]
pub(crate) struct Attribution {
    pub(crate) blame: Option<Blame>,
    /// Says that it happens without any of them, if a repair has only let the story go on.
    pub(crate) delay: Option<Sentence>,
    /// For the changes after that one, the latest first.
    pub(crate) excuses: Vec<Excuse>,
}

/// A change without which an event would have happened too.
#[derive(Clone, Debug)]
pub(crate) struct Excuse {
    pub(crate) actions: Vec<EventView>,
    pub(crate) sentence: Sentence,
    /// A repair may have brought the event forward without being among its causes.
    pub(crate) is_repair: bool,
}

/// The change that an event wouldn't have happened without.
#[derive(Clone, Debug)]
pub struct Blame {
    /// The events of its actions; none if the settings were changed.
    pub actions: Vec<EventView>,
    /// A sentence that says so.
    pub sentence: Sentence,
    /// Whether most requests would be failing by then without the change too.
    pub fails_anyway: bool,
}

/// Changes without which the service would be in trouble too.
#[derive(Clone, Debug)]
pub(in crate::lab) struct TroubleExcuse {
    pub(in crate::lab) sentence: Sentence,
    /// Their actions, if the other causes explain the very same reason.
    pub(in crate::lab) bystanders: Vec<EventId>,
}

/// Whether an event happens in a baseline too.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Recurrence {
    Same,
    /// The protocol takes the same step with other machines, so the change may only have shuffled their parts.
    WithOthers,
    Never,
}

/// The last answer to each question that takes other runs.
#[derive(Default)]
pub(super) struct KnownAnswers {
    attribution: RefCell<Option<(EventId, Attribution)>>,
    trouble_excuse: RefCell<Option<KnownExcuse>>,
}

/// An answer of [`LabState::excuse_trouble`], with its question.
struct KnownExcuse {
    event: EventId,
    at: Time,
    excuse: Option<TroubleExcuse>,
}

impl KnownAnswers {
    pub(super) fn forget(&self) {
        self.attribution.take();
        self.trouble_excuse.take();
    }
}

impl LabState {
    /// Returns the latest of the reader's changes that an event wouldn't have happened without.
    pub fn blame(&self, id: EventId) -> Option<Blame> {
        self.attribute(id).blame
    }

    /// Finds out what the reader's changes have to do with an event.
    pub(in crate::lab) fn attribute(&self, id: EventId) -> Attribution {
        let counterfactual = self.counterfactual();
        if let Some((_, known)) = counterfactual.answers.attribution.borrow().as_ref().filter(|(event, _)| *event == id)
        {
            return known.clone();
        }
        // An action has no cause in the run.
        let event = self.with_run(|run| run.event(id)).filter(|it| it.cause.is_some() && self.can_afford_baseline());
        let attribution = event.map_or_default(|event| self.try_without_each_change(&event));
        counterfactual.answers.attribution.replace(Some((id, attribution.clone())));
        attribution
    }

    /// Leaves out one change at a time, the latest first, until the event doesn't happen.
    fn try_without_each_change(&self, event: &EventView) -> Attribution {
        let (counterfactual, changes) = (self.counterfactual(), self.changes_until(event.at));
        let service = self.with_run(|run| self.service_wording(run));
        let invariant = self.with_run(|run| invariant_broken_by(event.id, run));
        let mut attribution = Attribution::default();
        for change in changes.iter().take(BLAMED_CHANGES_MAX) {
            let mut actions = self.with_run(|run| change.events(run));
            actions.retain(|action| action.id < event.id);
            let alone = Rc::new(self.scenario.with(|scenario| change.among(&changes, scenario)));
            let has_preceded = change.is_of_settings() || !actions.is_empty();
            let Some(mut baseline) = has_preceded.then(|| counterfactual.baseline_of(&alone)).flatten() else {
                continue;
            };
            let wording = Wording::of(change, &actions, &service);
            let recurrence = recurrence_of(event, invariant, change, &mut baseline.run);
            let is_about_change = actions.iter().any(|action| action.text.shares_name_with(&event.text));
            if recurrence == Recurrence::Never || (recurrence == Recurrence::WithOthers && is_about_change) {
                let fails_anyway = fails_anyway(&mut baseline.run, event.at);
                drop(baseline);
                if change.is_repair() && event.kind.is_notable() && self.happens_without_any(event, invariant, &changes)
                {
                    attribution.delay = Some(Wording::of_all_changes(&service).excuse());
                } else {
                    attribution.blame = Some(Blame { sentence: wording.blame(), actions, fails_anyway });
                }
                break;
            }
            if recurrence == Recurrence::Same && event.kind.is_notable() {
                attribution.excuses.push(Excuse { sentence: wording.excuse(), actions, is_repair: change.is_repair() });
            }
        }
        attribution
    }

    /// Whether an event happens without the oldest of several changes and all that follow it.
    fn happens_without_any(&self, event: &EventView, invariant: Option<&str>, changes: &[Rc<Change>]) -> bool {
        let ([_, .., oldest], counterfactual) = (changes, self.counterfactual()) else { return false };
        let baseline = counterfactual.baseline_of(oldest);
        baseline.is_some_and(|mut it| recurrence_of(event, invariant, oldest, &mut it.run) == Recurrence::Same)
    }

    /// Says that the service would be in its present trouble without the reader's changes among some causes, if it would.
    /// `id` is the event that the causes explain.
    pub(in crate::lab) fn excuse_trouble(
        &self,
        id: EventId,
        causes: &[EventView],
        news: &ServiceNews,
    ) -> Option<TroubleExcuse> {
        let (counterfactual, now) = (self.counterfactual(), self.now());
        if let Some(known) =
            counterfactual.answers.trouble_excuse.borrow().as_ref().filter(|it| (it.event, it.at) == (id, now))
        {
            return known.excuse.clone();
        }
        let mut changes = self.changes_until(now);
        changes.retain(|change| !change.is_of_settings() && self.can_afford_baseline());
        let service = self.with_run(|run| self.service_wording(run));
        // The oldest comes first, because its baseline lacks the later ones too.
        let excuse = changes.iter().enumerate().take(BLAMED_CHANGES_MAX).rev().find_map(|(later_count, change)| {
            let actions = self.with_run(|run| change.events(run));
            let mut baseline = is_any_among(&actions, causes).then(|| counterfactual.baseline_of(change))??;
            baseline.run.seek(now);
            let report = ServiceReport::of(&baseline.run, change.at)?;
            let (trouble, usual) = (SharedTrouble::of(news, &report)?, report.news);
            let wording = match later_count {
                0 => Wording::of(change, &actions, &service),
                _ if later_count + 1 == changes.len() => Wording::of_all_changes(&service),
                _ => Wording::of_latest_changes(later_count + 1, &service),
            };
            let reason = |news: &ServiceNews| Some(service.obstacle(news.fact.obstacle.as_ref()?));
            // The script may do later what the reader has done, and then the reader's fault is the one that counts.
            let is_listed = |fault: &EventView| fault.at < change.at || causes.iter().any(|it| it.at == fault.at);
            let is_explained = |obstacle: &Obstacle| baseline.run.faults_behind(obstacle, now).iter().all(is_listed);
            let mut bystanders = Vec::new();
            let is_only_trouble = news.fact.is_forecast() && news.cause_of_other_trouble().is_none();
            if is_only_trouble && reason(news) == reason(&usual) && usual.fact.obstacle.iter().all(is_explained) {
                let actions = self.with_run(|run| run.reader_actions(change.at, now));
                bystanders.extend(actions.iter().map(|action| action.id));
            }
            Some(TroubleExcuse { sentence: wording.excuse_trouble(&trouble), bystanders })
        });
        counterfactual.answers.trouble_excuse.replace(Some(KnownExcuse { event: id, at: now, excuse: excuse.clone() }));
        excuse
    }
}

/// Whether a list of causes has any of a change's actions.
pub(in crate::lab) fn is_any_among(actions: &[EventView], causes: &[EventView]) -> bool {
    actions.iter().any(|action| causes.iter().any(|cause| cause.id == action.id))
}

/// Whether most of a baseline's latest requests have failed, at some moment.
fn fails_anyway(baseline: &mut Run, at: Time) -> bool {
    baseline.seek(at);
    baseline.service(Time::ZERO).facts.first().is_some_and(|fact| fact.seen.is_mostly_unserved())
}

/// Looks for an event in a change's baseline, sooner or later. What came before the change is in both runs, and
/// doesn't count. If the event breaks an invariant, any other way of breaking that one does.
fn recurrence_of(event: &EventView, invariant: Option<&str>, change: &Change, baseline: &mut Run) -> Recurrence {
    let is_notable = event.kind.is_notable();
    let (back, ahead) = match event.kind {
        // A repair may only have brought an answer that was a long time coming.
        EventKind::ClientOp if change.is_repair() => (DELAY_MAX, DELAY_MAX),
        _ if is_notable => (DELAY_MAX, ADVANCE_MAX),
        _ => (ROUTINE_SHIFT_MAX, ROUTINE_SHIFT_MAX),
    };
    let (from, to): (Time, Time) = ((event.at - back).max(change.at), event.at + ahead);
    baseline.seek(baseline.simulated_until().max(to));
    let others = if is_notable { baseline.notable_events(from, to) } else { baseline.events(from, to) };
    let is_step = matches!(event.kind, EventKind::Commit | EventKind::RequestStep | EventKind::OtherProtocolStep);
    let mut recurrence = Recurrence::Never;
    for other in others.iter().filter(|other| other.kind == event.kind) {
        let is_same = match invariant {
            Some(_) => invariant_broken_by(other.id, baseline) == invariant,
            None => other.process == event.process && other.text.is_like(&event.text),
        };
        if is_same {
            return Recurrence::Same;
        }
        if is_step && other.text.is_like_but_for_names(&event.text) {
            recurrence = Recurrence::WithOthers;
        }
    }
    recurrence
}

/// Returns the invariant that an event is the violation of, if the cursor has passed it.
pub(crate) fn invariant_broken_by(event: EventId, run: &Run) -> Option<&'static str> {
    let mut invariants = run.brief_view().invariants.into_iter();
    Some(invariants.find(|it| it.violation.as_ref().is_some_and(|violation| violation.event == event))?.name)
}
