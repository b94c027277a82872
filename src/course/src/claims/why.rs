//! Checks a lab's `why` and `because` keys: the named event must happen, and must have the named causes.

use labs::LessonSentence;
use model::view::{CauseStep, EventKind, EventView};
use model::words::has_words;
use registry::{Run, Scenario};
use sim::{EventId, Span, Time};

use super::report::{Location, Mismatch, Report};
use crate::{LabBlock, SolutionWhy};

/// Few headlines are shown for less time than this.
const HEADLINE_CHECK_INTERVAL_US: usize = 10_000;
const SUGGESTIONS_MAX: usize = 3;

/// Checks each sentence that has a `why`, and the `why` of the challenge's solution.
pub(super) fn replay(file: &str, block: &LabBlock) -> Report {
    let mut report = Report::default();
    let location = |line| Location { file, line, lab: &block.lab.id };
    let sentences = &block.lesson_text.sentences;
    if sentences.iter().any(|sentence| !sentence.why.is_empty())
        && let Ok(mut run) = block.lab.scenario.start()
    {
        let end_time = run.end_time();
        for (index, (sentence, &line)) in sentences.iter().zip(&block.sentence_lines).enumerate() {
            if !sentence.why.is_empty() {
                let shown_until = sentences.get(index + 1).map_or(end_time, |next| next.at - Span(1));
                report.record(location(line), check_sentence(&mut run, sentence, shown_until));
            }
        }
    }
    if let (Some(why), Some(solved)) = (&block.solution_why, block.lab.solved_scenario()) {
        report.record(location(block.line), check_solution(&solved, why));
    }
    report
}

fn check_sentence(run: &mut Run, sentence: &LessonSentence, until: Time) -> Result<(), Mismatch> {
    run.seek(until);
    let mismatch = |reason: String| Mismatch {
        claimed: format!("`why = \"{}\"`", sentence.why),
        found: format!("{reason}. Delete `why`{}", suggest_events(run, sentence.at, until)),
    };
    let Some(event) = sentence.find_event(run, until) else {
        return Err(mismatch(format!("nothing that happens by {until} has those words")));
    };
    let causes = short_causes(run, event.id);
    if causes.is_empty() {
        return Err(mismatch(format!("\"{}\" is scripted, so there is nothing to explain", event.text)));
    }
    check_because(run, &event.text, &causes, &sentence.because)
}

fn check_solution(solved: &Scenario, why: &SolutionWhy) -> Result<(), Mismatch> {
    let mismatch = |found: String| Mismatch { claimed: format!("`why = \"{}\"` of its solution", why.headline), found };
    let mut run = solved.start().map_err(|error| mismatch(error.to_string()))?;
    let headline = (0..=solved.until.0).step_by(HEADLINE_CHECK_INTERVAL_US).find_map(|at| {
        run.seek(Time(at));
        run.headline().filter(|headline| headline.has_causal_chain && has_words(&headline.text, &why.headline))
    });
    let headline = headline.ok_or_else(|| mismatch("no sentence that offers Why? has those words".to_owned()))?;
    let causes = short_causes(&run, headline.event);
    if causes.is_empty() {
        return Err(mismatch(format!("\"{}\" has no cause in the run", headline.text)));
    }
    check_because(&run, &headline.text, &causes, &why.because)
}

fn short_causes(run: &Run, event: EventId) -> Vec<EventView> {
    let steps = run.short_cause_chain(event);
    // The chain starts with the event itself, unless it consists of measurements.
    let is_measured = steps.iter().any(CauseStep::is_measurement);
    steps.into_iter().skip(usize::from(!is_measured)).map(|step| step.event).collect()
}

fn check_because(run: &Run, event: &str, causes: &[EventView], because: &[String]) -> Result<(), Mismatch> {
    // The short answer abridges faults and violations, but a quote may come from their full sentences.
    let full = causes.iter().filter_map(|cause| run.event(cause.id));
    let abridged: Vec<_> = full.filter(|event| matches!(event.kind, EventKind::Fault | EventKind::Violation)).collect();
    for phrase in because {
        if !causes.iter().chain(&abridged).any(|cause| has_words(&cause.text, phrase)) {
            let found = format!(
                "no cause of \"{event}\" has those words. Delete `because`, or copy a few words from one of its causes:{}",
                indented_lines(causes)
            );
            return Err(Mismatch::new(format!("`because = [\"{phrase}\"]`"), found));
        }
    }
    Ok(())
}

/// Returns the end of a failure message, which lists the events nearest to `at` that have a cause.
fn suggest_events(run: &Run, at: Time, until: Time) -> String {
    let mut events = run.notable_events(Time::ZERO, until);
    events.retain(|event| event.kind != EventKind::ActionRefused);
    events.sort_by_key(|event| event.at.0.abs_diff(at.0));
    let with_causes = events.into_iter().filter(|event| !short_causes(run, event.id).is_empty());
    let nearest: Vec<EventView> = with_causes.take(SUGGESTIONS_MAX).collect();
    if nearest.is_empty() {
        String::new()
    } else {
        format!(", or copy a few words from one of these:{}", indented_lines(&nearest))
    }
}

fn indented_lines(events: &[EventView]) -> String {
    events.iter().flat_map(|event| ["\n    ", &event.text]).collect()
}
