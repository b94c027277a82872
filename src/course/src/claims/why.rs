//! What a lesson claims of "Why?": that the event which it names happens, and what its causes are.

use model::view::{CauseStep, EventKind};
use model::words::has_words;
use registry::{Run, Scenario};
use sim::{EventId, Span, Time};

use crate::course::{LabBlock, SolutionWhy};
use labs::Said;

/// The time between two looks at the headline. Few are shown for less.
const LOOK_EVERY: usize = 10_000;
/// How many events a message offers in place of a wrong `why`.
const SUGGESTIONS: usize = 3;

/// A `why` or `because` that the run doesn't bear out.
pub(super) struct Mismatch {
    pub(super) claimed: String,
    pub(super) found: String,
}

/// Checks each sentence that names an event, and the solution. Returns each result with its line.
pub(super) fn replay(block: &LabBlock) -> Vec<(usize, Result<(), Mismatch>)> {
    let (says, mut results) = (&block.lesson_text.says, Vec::new());
    if says.iter().any(|said| !said.why.is_empty())
        && let Ok(mut run) = block.lab.scenario.start()
    {
        let ends = says.iter().skip(1).map(|next| next.at - Span(1)).chain([run.end_time()]);
        let sentences = says.iter().zip(ends).zip(&block.sentence_lines);
        for ((said, until), &line) in sentences.filter(|((said, _), _)| !said.why.is_empty()) {
            results.push((line, check(&mut run, said, until)));
        }
    }
    if let (Some(why), Some(solved)) = (&block.solution_why, block.lab.solved()) {
        results.push((block.line, check_solution(&solved, why)));
    }
    results
}

fn check(run: &mut Run, said: &Said, until: Time) -> Result<(), Mismatch> {
    run.seek(until);
    let wrong_why = |problem: String| Mismatch {
        claimed: format!("`why = \"{}\"`", said.why),
        found: format!("{problem}. Delete `why`{}", suggestions(run, said.at, until)),
    };
    let Some(event) = said.event(run, until) else {
        return Err(wrong_why(format!("nothing that happens by {until} has those words")));
    };
    let causes = causes(run, event.id);
    if causes.is_empty() {
        return Err(wrong_why(format!("\"{}\" is scripted, so there is nothing to explain", event.text)));
    }
    check_because(&event.text, &causes, &said.because)
}

fn check_solution(solved: &Scenario, why: &SolutionWhy) -> Result<(), Mismatch> {
    let wrong_why =
        |found: String| Mismatch { claimed: format!("`why = \"{}\"` of its solution", why.headline), found };
    let mut run = solved.start().map_err(|invalid| wrong_why(invalid.to_string()))?;
    let headline = (0..=solved.until.0).step_by(LOOK_EVERY).find_map(|at| {
        run.seek(Time(at));
        run.headline().filter(|headline| headline.has_causal_chain && has_words(&headline.text, &why.headline))
    });
    let headline = headline.ok_or_else(|| wrong_why("no sentence that offers Why? has those words".to_owned()))?;
    let causes = causes(&run, headline.event);
    if causes.is_empty() {
        return Err(wrong_why(format!("\"{}\" has no cause in the run", headline.text)));
    }
    check_because(&headline.text, &causes, &why.because)
}

fn causes(run: &Run, event: EventId) -> Vec<String> {
    let steps = run.short_cause_chain(event);
    // The answer begins with the event itself, unless it consists of measurements.
    let is_measured = steps.iter().any(CauseStep::is_measurement);
    steps.into_iter().skip(usize::from(!is_measured)).map(|step| step.event.text).collect()
}

fn check_because(event: &str, causes: &[String], because: &[String]) -> Result<(), Mismatch> {
    let missing = because.iter().find(|words| !causes.iter().any(|cause| has_words(cause, words)));
    missing.map_or(Ok(()), |words| {
        Err(Mismatch {
            claimed: format!("`because = [\"{words}\"]`"),
            found: format!(
                "no cause of \"{event}\" has those words. Delete `because`, or copy a few words from one of its causes:{}",
                listed(causes)
            ),
        })
    })
}

/// Offers the events that are closest to a sentence's moment and have a cause, as the end of a sentence.
fn suggestions(run: &Run, at: Time, until: Time) -> String {
    let mut events = run.notable_events(Time::ZERO, until);
    events.retain(|event| event.kind != EventKind::ActionRefused);
    events.sort_by_key(|event| event.at.0.abs_diff(at.0));
    let explained = events.into_iter().filter(|event| !causes(run, event.id).is_empty());
    let texts: Vec<String> = explained.take(SUGGESTIONS).map(|event| event.text).collect();
    if texts.is_empty() { String::new() } else { format!(", or copy a few words from one of these:{}", listed(&texts)) }
}

fn listed(texts: &[String]) -> String {
    texts.iter().map(|text| format!("\n    {text}")).collect()
}
