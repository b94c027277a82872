//! Checks the causes that a lab gives for its trouble, by playing the run again with only some of its faults.

use model::scenario::SETUP_ENDS_AT;
use model::view::service::{Absence, Obstacle, Service, ServiceFact, ServiceState, Support, Trouble};
use model::view::{EventKind, EventView};
use registry::Run;
use sim::{Action, ProcessId, Span, Time};

use crate::lab::counterfactual::{Difference, Effect};
use crate::lab::state::LabState;

/// Every combination of a run's faults may be played, so a run with more of them isn't checked.
const FAULTS_MAX: usize = 6;
/// Under random load, a smaller share of failures may be chance, in percent.
const NOTICEABLE_HARM: u32 = 10;
/// The times that a fault may take to show, if no other has prepared the ground. A failover can end its harm again.
const ONSETS: [Span; 3] = [Span::ZERO, Span::from_millis(300), Span::from_secs(3)];

/// Some of a run's faults. Bit `n` stands for its `n`th.
type FaultSet = u32;

/// Plays a run that is in trouble with only some of its faults.
struct Replays<'a> {
    run: &'a Run,
    effect: &'a Effect,
    /// The time of the latest change.
    since: Time,
    /// The faults of one moment count as one.
    fault_times: Vec<Time>,
}

/// Returns the share of an operation that isn't served, or soon won't be, in percent.
fn harm_of(fact: &ServiceFact) -> u32 {
    match (fact.state, fact.support) {
        (_, Some(Support::LastBatches { .. })) => 100,
        (ServiceState::Degraded { percent_working, .. }, _) => 100 - u32::from(percent_working),
        _ => 100 * u32::from(fact.is_troubled()),
    }
}

impl Replays<'_> {
    fn all(&self) -> FaultSet {
        (1 << self.fault_times.len()) - 1
    }

    fn set_of(&self, faults: &[EventView]) -> FaultSet {
        let is_among = |at: &Time| faults.iter().any(|fault| fault.kind == EventKind::Fault && fault.at == *at);
        (0..).zip(&self.fault_times).filter(|(_, at)| is_among(at)).map(|(nth, _)| 1 << nth).sum()
    }

    /// Returns the faults behind an obstacle. A machine that was paused until it crashed has been absent since the pause.
    fn behind(&self, obstacle: &Obstacle) -> FaultSet {
        let mut faults = self.run.faults_behind(obstacle, self.run.cursor_time());
        if let (Obstacle::Dependency(absence @ Absence { trouble: Trouble::Down, .. }), Some(crash)) =
            (obstacle, faults.first())
        {
            let paused = Obstacle::Dependency(Absence { trouble: Trouble::Paused, ..*absence });
            faults.extend(self.run.faults_behind(&paused, crash.at - Span(1)));
        }
        self.set_of(&faults)
    }

    fn replay(&self, faults: FaultSet) -> Run {
        let (mut scenario, now) = (self.run.scenario(), self.run.cursor_time());
        let is_left_out = |at| self.fault_times.binary_search(&at).is_ok_and(|nth| faults & (1 << nth) == 0);
        scenario.script.retain(|it| it.at <= now && !(it.action.is_fault() && is_left_out(it.at)));
        let mut run = scenario.start_unchecked();
        run.seek(now);
        run
    }

    /// Returns the mean harm to those whom the sentence is about.
    fn harm_in(&self, service: &Service) -> u32 {
        let news = &self.effect.report.news;
        let is_meant =
            |client: Option<ProcessId>| client.map_or(news.affected.is_empty(), |id| news.affected.contains(&id));
        let facts = service.facts.iter().filter(|it| it.operation == news.fact.operation && is_meant(it.client));
        facts.map(harm_of).sum::<u32>() / news.affected.len().max(1) as u32
    }

    /// Returns the harm after each of the onsets.
    fn harms_with(&self, faults: FaultSet) -> [u32; ONSETS.len()] {
        let mut run = self.replay(faults);
        ONSETS.map(|onset| {
            run.seek(self.run.cursor_time() + onset);
            self.harm_in(&run.service(self.since))
        })
    }

    /// Whether some faults make things worse, alone or together with any others.
    fn can_harm(&self, faults: FaultSet) -> bool {
        (0..=self.all()).filter(|others| others & faults == 0).any(|others| {
            let (with, without) = (self.harms_with(others | faults), self.harms_with(others));
            with.iter().zip(&without).any(|(with, without)| with > without)
        })
    }

    /// Whether the sentence would give another reason without a fault, such as two servers that are up instead of one.
    fn shapes_reason(&self, fault: FaultSet) -> bool {
        let reason =
            |run: &Run| Some(run.service_wording().obstacle(&run.service(self.since).news(self.since)?.fact.obstacle?));
        self.effect.report.news.fact.is_forecast() && reason(self.run) != reason(&self.replay(self.all() & !fault))
    }
}

/// Returns what is wrong with the causes in a sentence and in its *Why?*. `since` is the time of the latest change.
pub(super) fn wrong_causes(state: &LabState, effect: &Effect, since: Time) -> Vec<String> {
    // As the button does. The first page's lab plays by itself.
    state.pause();
    let lists = effect.explanation.iter().filter(|it| it.steps.is_some()).map(|it| state.short_answer(it.event));
    // A conclusion says that it would have happened anyway.
    let listed: Vec<EventView> = lists.filter(|it| it.conclusion.is_none()).flat_map(|it| it.events).collect();
    state.with_run(|run| check(run, effect, &listed, since))
}

fn check(run: &Run, effect: &Effect, listed: &[EventView], since: Time) -> Vec<String> {
    let (now, fact) = (run.cursor_time(), &effect.report.news.fact);
    // A timer that runs out early only casts the roles.
    let script = run.scenario().script.into_iter().filter(|it| !matches!(it.action, Action::Expire { .. }));
    let faults = script.filter(|it| it.action.is_fault() && SETUP_ENDS_AT < it.at && it.at <= now);
    let mut fault_times: Vec<Time> = faults.map(|it| it.at).collect();
    fault_times.sort();
    fault_times.dedup();
    let replays = Replays { run, effect, since, fault_times };
    let harm = replays.harm_in(&effect.report.service);
    if !fact.is_troubled() || harm < NOTICEABLE_HARM || replays.fault_times.len() > FAULTS_MAX {
        return Vec::new();
    }
    let mut mistakes = Vec::new();
    let of_other_clients = effect.report.news.cause_of_other_trouble().map_or(0, |obstacle| replays.behind(obstacle));
    // An earlier fault may have become needless since, but it did break what is broken.
    for event in listed.iter().filter(|it| it.at == since && fact.state == ServiceState::Stopped) {
        let fault = replays.set_of(std::slice::from_ref(event));
        if fault & !of_other_clients != 0 && !replays.shapes_reason(fault) && !replays.can_harm(fault) {
            mistakes.push(format!("Why? lists a bystander, {}", event.text.default_wording()));
        }
    }
    // A protocol's own reason is checked against the picture. Any other is inferred from the requests.
    let blamed = fact.obstacle.as_ref().filter(|_| !fact.is_forecast()).map_or(0, |obstacle| replays.behind(obstacle));
    let is_excused = matches!(effect.difference, Some(Difference::NoBetter(_)));
    // If the story alone does as much harm, no fault can show that it does any.
    if blamed != 0 && !is_excused && replays.harms_with(0)[0] < harm && !replays.can_harm(blamed) {
        mistakes.push(format!("{:?} does no harm", fact.obstacle));
    }
    mistakes
}
