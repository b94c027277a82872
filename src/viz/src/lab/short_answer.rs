//! The short answer to "Why?".

use model::view::{CauseStep, EventView};
use sim::EventId;

use super::service::ShortAnswer;
use super::state::LabState;

impl LabState {
    /// Explains the sentence about the service if its button names this event. Otherwise explains the event by its causes,
    /// back to the reader's change if it wouldn't have happened without that.
    pub(crate) fn short_answer(&self, id: EventId) -> ShortAnswer {
        let explanation = self.compute_effect().and_then(|effect| effect.explanation).filter(|it| it.event == id);
        if let Some(answer) = explanation.and_then(|it| it.answer) {
            return answer;
        }
        let steps = self.with_run(|run| run.short_cause_chain(id));
        let (measured, steps): (Vec<_>, Vec<_>) = steps.into_iter().rev().partition(CauseStep::is_measurement);
        let mut events: Vec<EventView> = steps.into_iter().map(|step| step.event).collect();
        let is_listed = |action: &EventView| events.iter().any(|event| event.id == action.id);
        let excuse = self.excuse(id, &events);
        let blame = self.blame(id).filter(|blame| !blame.actions.iter().any(is_listed));
        // A stroke may cut many links, and the first stands for all.
        if let Some(action) = blame.as_ref().and_then(|blame| blame.actions.first()) {
            events.insert(events.partition_point(|event| event.id < action.id), action.clone());
        }
        let measurements = measured.into_iter().map(|step| step.event.text).collect();
        ShortAnswer { events, measurements, conclusion: blame.map(|blame| blame.sentence).or(excuse) }
    }
}
