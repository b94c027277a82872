//! What a lab says about the reader's own changes.

mod cases;
mod causes;
mod every_lab;
mod probe;
mod reader;
mod recount;
mod service;
mod why;

use labs::Lab;

use super::begun;
use crate::lab::counterfactual::Effect;
use crate::lab::fixture::course_labs;
use crate::lab::state::LabState;

fn opened(block: &course::LabBlock) -> LabState {
    let mut state = begun(Lab { challenge: None, ..block.lab.clone() });
    state.set_lesson_text(block.lesson_text.clone());
    state.start_challenge(block.lab.challenge.clone());
    state.rebuild_snapshot();
    state
}

fn lab_numbered(number: &str) -> LabState {
    opened(course_labs().find(|block| block.lab.number == number).unwrap())
}

fn lab_named(id: &str) -> LabState {
    opened(course_labs().find(|block| block.lab.id == id).unwrap())
}

/// Returns the effect once the baseline has caught up.
fn effect(state: &LabState) -> Option<Effect> {
    assert!(!state.advance_baseline(|| false));
    state.compute_effect()
}
