//! What a lesson's sentences claim of "Why?": that the event which each names happens, and what its causes are.

use registry::Run;
use sim::{Span, Time};

use crate::course::LabBlock;
use crate::lab::Said;

/// For each sentence that names an event: what is claimed, and what was found if that is false.
pub(super) fn replay(block: &LabBlock) -> Vec<(String, Result<(), String>)> {
    let says = &block.telling.says;
    if says.iter().all(|said| said.why.is_empty()) {
        return Vec::new();
    }
    let Ok(mut run) = block.lab.scenario.start() else { return Vec::new() };
    let ends = says.iter().skip(1).map(|next| next.at - Span(1)).chain([run.end_time()]);
    let named = says.iter().zip(ends).filter(|(said, _)| !said.why.is_empty());
    named.map(|(said, until)| (claimed(said), check(&mut run, said, until))).collect()
}

fn claimed(said: &Said) -> String {
    let names =
        if said.because.is_empty() { "a cause".to_owned() } else { format!("\"{}\"", said.because.join("\" and \"")) };
    format!("at {}: that Why? explains \"{}\", and names {names}", said.at, said.why)
}

fn check(run: &mut Run, said: &Said, until: Time) -> Result<(), String> {
    run.seek(until);
    let event = said.event(run, until).ok_or_else(|| format!("no event up to {until} has these words"))?;
    let causes: Vec<String> = run.short_cause_chain(event.id).into_iter().skip(1).map(|step| step.event.text).collect();
    let is_named = |words: &String| causes.iter().any(|cause| cause.contains(words));
    match causes.as_slice() {
        [] => Err(format!("nothing in the run has caused this: {}", event.text)),
        _ if said.because.iter().all(is_named) => Ok(()),
        _ => Err(format!("{}, because: {}", event.text, causes.join("; "))),
    }
}
