//! Lab features beyond playback and actions. Their code loads in a later chunk, so the lab calls it through a table of
//! function pointers.

use labs::LessonSentence;
use model::headline::Headline;
use pictures::people::with_client_names;
use pictures::words::process_names;
use reactive_graph::prelude::*;
use sim::{EventId, Span, Time};

use super::counterfactual::Effect;
use super::explain::event_for_sentence;
use super::state::{Announce, ControlHooks, EffectSummary, LabState};

/// How long a headline is shown beside an effect, in real time at the lab's own speed.
const NEWS_AGE_MAX: Span = Span::from_secs(3);

impl ControlHooks {
    /// Returns the full table. The announcer is passed in because it belongs to a higher layer.
    pub(crate) const fn with_announcer(tell: Announce) -> Self {
        Self {
            is_lesson_run: is_lesson_scenario,
            accepts_faults: |state| state.refusal_of_faults().is_none(),
            objection_to: LabState::objection_to,
            limit_notice: |state| {
                state.limit_at_cursor().map(|limit| format!("The run stops here: {limit}. Rewind, or start again."))
            },
            record_changes: LabState::record_changes,
            effect: summarize_effect,
            after_update: on_snapshot_change,
            headline,
            event_to_explain: event_for_sentence,
            in_lesson_terms,
            announce: tell,
        }
    }
}

impl LabState {
    /// Rewrites a generated sentence in the lesson's terms. Returns it unchanged until the hooks have loaded.
    pub fn in_lesson_terms(&self, text: &str, names: &[String]) -> String {
        self.hooks.get().map_or_else(|| text.to_owned(), |rest| (rest.in_lesson_terms)(self, text, names))
    }

    /// Like [`Self::in_lesson_terms`], for a caller that doesn't have the names at hand.
    pub fn retell(&self, text: &str) -> String {
        self.in_lesson_terms(text, &self.snapshot.with_untracked(|snapshot| process_names(&snapshot.view)))
    }

    /// Returns the one name that readers know an invariant by.
    pub fn promise_name(&self, invariant: &str) -> String {
        self.in_lesson_terms(&["“", invariant, "”"].concat(), &[]).replace(['“', '”'], "")
    }

    /// Returns the names of all processes, by id, with the story's names for its people.
    pub fn story_names(&self) -> Vec<String> {
        let mut names = self.snapshot.with_untracked(|snapshot| process_names(&snapshot.view));
        for (id, person) in &self.lesson_text.stake.people.names {
            if let Some(name) = names.get_mut(id.index()) {
                name.clone_from(person);
            }
        }
        names
    }

    /// Returns what had just happened at a moment, and why; `None` until the hooks have loaded.
    pub(crate) fn headline(&self, at: Time) -> Option<Headline> {
        self.hooks.get().and_then(|rest| (rest.headline)(self, at))
    }

    /// Returns the sentence about the limit that has stopped the run here; `None` until the hooks have loaded.
    pub(crate) fn limit_notice(&self) -> Option<String> {
        self.hooks.get().and_then(|rest| (rest.limit_notice)(self))
    }

    /// Returns what the reader's latest change has done; `None` until the hooks have loaded.
    pub(crate) fn effect(&self) -> Option<EffectSummary> {
        self.hooks.get().and_then(|rest| (rest.effect)(self))
    }

    /// Returns the event that "Why?" explains, for a lesson's sentence or else the run's headline.
    pub(crate) fn event_to_explain(&self, sentence: Option<&LessonSentence>) -> Option<EventId> {
        self.hooks.get().and_then(|rest| (rest.event_to_explain)(self, sentence))
    }
}

/// In a joint run everybody reads the same sentence, whoever has acted, so it says "we" instead of "you". Of a
/// participant's run on the projector it says "they".
fn in_lesson_terms(state: &LabState, text: &str, names: &[String]) -> String {
    let text = with_client_names(text, names, &state.lesson_text.stake.people);
    let pronouns = if state.is_in_joint_run() {
        [("You", "We"), ("you", "we"), ("Your", "Our"), ("your", "our")]
    } else if state.shows_participants_run() {
        [("You", "They"), ("you", "they"), ("Your", "Their"), ("your", "their")]
    } else {
        return text;
    };
    let is_gap = |letter: char| !letter.is_ascii_alphabetic();
    let pieces = text.split_inclusive(is_gap).flat_map(|piece| {
        let word = piece.trim_end_matches(is_gap);
        [pronouns.iter().find(|(second, _)| *second == word).map_or(word, |(_, other)| other), &piece[word.len()..]]
    });
    pieces.collect()
}

/// Whether the run is the lesson's, with nothing changed.
fn is_lesson_scenario(state: &LabState) -> bool {
    state.scenario.with(|scenario| *scenario == state.lab().scenario)
}

/// Returns the run's headline at a moment, at the lab's own pace.
pub(crate) fn headline(state: &LabState, at: Time) -> Option<Headline> {
    state.with_run(|run| run.paced_headline_at(at, state.lab().slowdown.into()))
}

fn summarize_effect(state: &LabState) -> Option<EffectSummary> {
    let Effect { finding, sentence, broken_invariants, event_to_explain, .. } = state.compute_effect()?;
    let is_headline_news =
        headline(state, state.now()).is_some_and(|headline| is_news(state, &headline, finding.is_ok()));
    Some(EffectSummary { sentence: state.retell(&sentence), is_headline_news, broken_invariants, event_to_explain })
}

/// Whether a headline adds something to an effect: it is of something that has just happened by itself. If new settings
/// have made no difference, the run is narrated as usual.
fn is_news(state: &LabState, headline: &Headline, has_mattered: bool) -> bool {
    let acted_at = state.latest_change().filter(|change| !change.is_of_settings()).map(|change| change.last_at);
    let readers = state.with_run(|run| run.reader_actions(headline.at, headline.at));
    let is_recent = state.now().since(headline.at).0 * u64::from(state.lab().slowdown.max(1)) <= NEWS_AGE_MAX.0;
    let is_event = headline.has_causal_chain && is_recent && Some(headline.at) > acted_at;
    readers.iter().all(|action| action.id != headline.event) && (is_event || (acted_at.is_none() && !has_mattered))
}

fn on_snapshot_change(state: &LabState, is_due: bool) {
    if is_due {
        state.check_challenge();
    }
    state.refresh_comparison();
}
