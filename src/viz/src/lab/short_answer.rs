//! The short answer to "Why?".

use model::view::{CauseStep, EventView};
use model::words::say;
use sim::EventId;

use super::counterfactual::Blame;
use super::service::ShortAnswer;
use super::state::LabState;

impl LabState {
    /// Explains the sentence about the service if its button names this event. Otherwise explains the event by its causes,
    /// back to the reader's change if it wouldn't have happened without that.
    pub(crate) fn short_answer(&self, id: EventId) -> ShortAnswer {
        let effect = self.compute_effect();
        let is_failing = effect.as_ref().is_some_and(|effect| effect.report.news.fact.is_troubled());
        let explanation = effect.and_then(|effect| effect.explanation).filter(|it| it.event == id);
        if let Some(answer) = explanation.and_then(|it| it.answer) {
            return answer;
        }
        let steps = self.with_run(|run| run.short_cause_chain(id));
        let (measured, steps): (Vec<_>, Vec<_>) = steps.into_iter().rev().partition(CauseStep::is_measurement);
        let mut events: Vec<EventView> = steps.into_iter().map(|step| step.event).collect();
        let is_listed = |action: &EventView| events.iter().any(|event| event.id == action.id);
        let excuse = self.excuse(id, &events);
        let blame = self.blame(id).filter(|blame| !blame.actions.iter().any(is_listed));
        let conclusion = blame.map(|Blame { actions, sentence, fails_anyway }| {
            // The change may have caused this one event, but it mustn't pass for the cause of the outage.
            if is_failing && fails_anyway {
                return say!(service_fails_anyway, "{sentence} But most [requests] would be failing anyway.");
            }
            // A stroke may cut many links, and the first stands for all.
            if let Some(action) = actions.into_iter().next() {
                events.insert(events.partition_point(|event| event.id < action.id), action);
            }
            sentence
        });
        let measurements = measured.into_iter().map(|step| step.event.text).collect();
        ShortAnswer { events, measurements, conclusion: conclusion.or(excuse) }
    }
}
