//! The run's headline, at the pace at which a lab is played.

use model::headline::{Headline, first_fitting_text};
use model::view::{EventKind, EventView};
use sim::{Action, By, ProcessId, Span, Time};

use super::state::LabState;

/// The slowdown from which a headline's reading time, which is simulated time, keeps the reader waiting.
const SLOW_MOTION: u64 = 10;
/// The time after a fault in which its headline may hide what clients do.
const AFTERMATH: Span = Span::from_millis(200);

/// Returns the headline at a moment. In slow motion a whole request can pass while the headline shows the reader's
/// fault, so the latest step of a scripted client is added to it.
pub(super) fn headline(state: &LabState, at: Time) -> Option<Headline> {
    let headline = state.with_run(|run| run.headline_at(at))?;
    let Some(step) = client_step_after_fault(state, &headline, at) else { return Some(headline) };
    let text = first_fitting_text([format!("{} {}.", headline.text, step.text), format!("{}.", step.text)]);
    Some(Headline { text, event: step.id, at: step.at, violated_invariant: None, has_causal_chain: true })
}

fn client_step_after_fault(state: &LabState, headline: &Headline, now: Time) -> Option<EventView> {
    let has_reader_acted =
        || state.with_script(|script| script.iter().any(|act| act.by == By::Reader && act.at == headline.at));
    if u64::from(state.lab().slowed) < SLOW_MOTION || now <= headline.at || !has_reader_acted() {
        return None;
    }
    let steps = state.with_run(|run| {
        // A summary takes a headline's place, but keeps its event.
        let shows_fault =
            run.event(headline.event)?.kind == EventKind::Fault && run.headline_at(headline.at)? == *headline;
        shows_fault.then(|| run.notable_events(headline.at, now.min(headline.at + AFTERMATH)))
    })?;
    steps.into_iter().rfind(|step| {
        step.id > headline.event && step.cause.is_some() && step.process.is_some_and(|id| is_scripted_client(state, id))
    })
}

/// Whether a process is a client whose requests all come from the script.
fn is_scripted_client(state: &LabState, id: ProcessId) -> bool {
    state.scenario.with(|scenario| {
        let client = id.index().checked_sub(scenario.nodes.len()).and_then(|nth| scenario.clients.get(nth));
        client.is_some_and(|client| client.op_interval.is_none())
            && scenario.script.iter().any(|act| matches!(&act.action, Action::Request { to, .. } if *to == id.into()))
    })
}
