//! Labs for tests: the course's own, and a small one that tests act on.

use std::path::Path;
use std::sync::LazyLock;

use course::{Course, LabBlock, Page};
use labs::Lab;
pub(crate) use labs::testing::two_leaders_lab;
use model::dials;

use crate::lab::state::LabState;

static COURSE: LazyLock<Course> =
    LazyLock::new(|| Course::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../content")).unwrap());

pub(crate) fn course_labs() -> impl Iterator<Item = &'static LabBlock> {
    COURSE.pages().flat_map(Page::labs)
}

pub(crate) fn course_history_exercises() -> impl Iterator<Item = &'static labs::history_exercise::HistoryExercise> {
    COURSE.pages().flat_map(Page::histories).map(|block| &block.exercise)
}

/// Returns the lab that the playground opens for each protocol.
pub(crate) fn playground_labs() -> impl Iterator<Item = Lab> {
    let files = include_str!("../../../page/playground/starts.toml").split("\n# ---");
    files.map(|toml| course::lab_file::parse("starts.toml", toml).unwrap().0)
}

/// Starts a lab of the course, with some settings changed.
pub(crate) fn start_lab_with_settings(block: &LabBlock, settings: &[(&str, &str)]) -> LabState {
    let mut lab = block.lab.clone();
    for (key, value) in settings {
        dials::set(&mut lab.scenario, key, value).unwrap();
    }
    let run = lab.start();
    let mut state = LabState::new(lab, run);
    state.set_lesson_text(block.lesson_text.clone());
    state
}

/// Starts the first lab of the course that has this id.
pub(crate) fn course_lab(id: &str) -> LabState {
    start_lab_with_settings(course_labs().find(|block| block.lab.id == id).unwrap(), &[])
}

/// Starts a challenge of the course, with its solution in the script.
pub(crate) fn solved_challenge_lab(id: &str) -> LabState {
    let mut block = course_labs().find(|block| block.lab.id == id).unwrap().clone();
    block.lab.scenario = block.lab.solved_scenario().unwrap();
    start_lab_with_settings(&block, &[])
}

/// Starts a lab with one idle client and no script, so that only the test acts on it.
pub(crate) fn unscripted_lab(mut lab: Lab) -> LabState {
    lab.scenario.script.clear();
    lab.scenario.clients.truncate(1);
    for client in &mut lab.scenario.clients {
        client.linked_servers.clear();
        client.op_interval = None;
    }
    let run = lab.start();
    LabState::new(lab, run)
}
