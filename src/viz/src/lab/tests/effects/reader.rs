//! What a reader does to a lab in these tests.

use model::Op;
use model::testing::ms;
use reactive_graph::prelude::*;
use sim::Action;

use super::cases::server;
use super::{effect, lab_named};
use crate::lab::fixture::playground_labs;
use crate::lab::state::LabState;
use crate::lab::tests::begun;

/// Opens a system of the playground, and plays it for two seconds.
pub(super) fn playground(id: &str) -> LabState {
    let state = begun(playground_labs().find(|lab| lab.id == id).unwrap());
    state.seek(ms(2_000));
    state
}

pub(super) fn crash(state: &LabState, names: &[&str]) {
    names.iter().for_each(|name| state.crash_or_restart(server(state, name)));
}

/// Returns the steps of the answer to the *Why?* that stands beside the effect.
pub(super) fn why(state: &LabState) -> Vec<String> {
    let answer = state.short_answer(effect(state).unwrap().explanation.unwrap().event);
    let steps = answer.events.iter().map(|event| &event.text).chain(&answer.measurements).chain(&answer.conclusion);
    steps.map(|text| state.tell(text)).collect()
}

/// Opens a lab of the course, and crashes or restarts machines at these times.
pub(super) fn with_crashes(id: &str, crashes: &[(u64, &str)]) -> LabState {
    let state = lab_named(id);
    for (at, name) in crashes {
        state.seek(ms(*at));
        crash(&state, &[name]);
    }
    state
}

pub(super) fn with_isolations(id: &str, isolations: &[(u64, &str)]) -> LabState {
    let state = lab_named(id);
    for (at, name) in isolations {
        state.seek(ms(*at));
        state.apply_action(Action::Isolate(server(&state, name).into()));
    }
    state
}

pub(super) fn act(state: &LabState, at: u64, action: Action<Op>) {
    state.seek(ms(at));
    state.apply_action(action);
}

pub(super) fn cut_from_client(state: &LabState, node: &str, nth: usize) -> Action<Op> {
    let client = state.snapshot.get().view.clients[nth].id;
    Action::Cut { from: server(state, node).into(), to: client.into(), both_ways: true }
}

pub(super) fn cut(state: &LabState, [from, to]: [&str; 2]) -> Action<Op> {
    Action::Cut { from: server(state, from).into(), to: server(state, to).into(), both_ways: true }
}

pub(super) fn slow(state: &LabState, name: &str) -> Action<Op> {
    Action::Slow { target: server(state, name).into(), ms_per_input: 50 }
}
