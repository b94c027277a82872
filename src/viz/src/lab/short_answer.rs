//! The short answer to "Why?".

use model::view::{CauseStep, EventView};
use model::words::{Sentence, say};
use reactive_graph::prelude::*;
use sim::EventId;

use super::counterfactual::{Attribution, Blame, is_any_among};
use super::service::Explanation;
use super::state::LabState;

/// A few causes of what a sentence says, oldest first.
#[derive(Clone, Debug)]
pub(crate) struct ShortAnswer {
    pub(crate) events: Vec<EventView>,
    /// The causes that aren't events. They follow the events.
    pub(crate) measurements: Vec<Sentence>,
    /// Says whether it would have happened without the reader's change.
    pub(crate) conclusion: Option<Sentence>,
}

impl LabState {
    /// Explains the sentence about the service if its button names this event. Otherwise explains the event by its causes,
    /// back to the reader's change if it wouldn't have happened without that.
    pub(crate) fn short_answer(&self, id: EventId) -> ShortAnswer {
        let effect = self.compute_effect();
        let trouble = effect.as_ref().map(|effect| &effect.report.news).filter(|news| news.fact.is_troubled());
        let explanation = effect.as_ref().and_then(|effect| effect.explanation.as_ref()).filter(|it| it.event == id);
        let listed = explanation.and_then(|it| self.list_steps(it));
        let has_steps = listed.is_some();
        let mut answer = listed.unwrap_or_else(|| self.explain_event(id, trouble.is_some()));
        // That takes other runs, which are too slow to repeat in every frame.
        if answer.conclusion.is_none()
            && explanation.is_some()
            && !self.playback.playing.get()
            && let Some(excuse) = trouble.and_then(|news| self.excuse_trouble(id, &answer.events, news))
        {
            answer.events.retain(|event| !has_steps || !excuse.bystanders.contains(&event.id));
            answer.conclusion = Some(excuse.sentence);
        }
        answer
    }

    fn list_steps(&self, explanation: &Explanation) -> Option<ShortAnswer> {
        let events = explanation.steps.clone()?;
        let wording = self.with_run(|run| self.service_wording(run));
        let rule = explanation.reasons.iter().find_map(|reason| wording.rule_behind(&reason.obstacle));
        Some(ShortAnswer { events, measurements: rule.into_iter().collect(), conclusion: None })
    }

    /// `is_failing` says whether the service is in trouble.
    fn explain_event(&self, id: EventId, is_failing: bool) -> ShortAnswer {
        let steps = self.with_run(|run| run.short_cause_chain(id));
        let (measured, steps): (Vec<_>, Vec<_>) = steps.into_iter().rev().partition(CauseStep::is_measurement);
        let mut events: Vec<EventView> = steps.into_iter().map(|step| step.event).collect();
        let Attribution { blame, delay, excuses } = self.attribute(id);
        let excuse =
            excuses.into_iter().find(|it| (it.is_repair && blame.is_none()) || is_any_among(&it.actions, &events));
        let blame = blame.filter(|blame| !is_any_among(&blame.actions, &events));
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
        ShortAnswer { events, measurements, conclusion: conclusion.or(delay).or(excuse.map(|excuse| excuse.sentence)) }
    }
}
