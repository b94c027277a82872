//! Labs for the tests of pictures: the course's own, and a small one that tests act on.

use core::cell::{Cell, RefCell};
use std::path::Path;
use std::sync::{Arc, LazyLock};

use course::{Course, LabBlock, Page};
pub(crate) use labs::testing::two_leaders_lab;
use labs::{Challenge, Lab, LessonText, Size};
use model::testing::ms;
use model::words::Pronoun;
use model::{Op, dials};
use registry::{Run, Scenario};
use sim::{Action, ProcessId, Time};

use crate::facts::LabFacts;
use crate::snapshot::{Selection, Snapshot, SnapshotRequest};
use crate::timeline::line::draw_actions_layer;
use crate::type_map::TypeMap;
use crate::viewport::{TimelineScale, Viewport};

/// A run that a test can seek in and act on, and then draw.
pub(crate) struct TestLab {
    lab: Lab,
    run: RefCell<Run>,
    scenario: RefCell<Scenario>,
    snapshot: RefCell<Option<Arc<Snapshot>>>,
    memory: TypeMap,
    pub(crate) lesson_text: LessonText,
    pub(crate) challenge: Option<Challenge>,
    /// Whether a page asks the lab's question.
    pub(crate) is_asked: Cell<bool>,
    pub(crate) playing: Cell<bool>,
    pub(crate) is_playback_update: Cell<bool>,
    pub(crate) selection: Cell<Selection>,
    pub(crate) viewport: Cell<Viewport>,
}

impl TestLab {
    pub(crate) fn new(lab: Lab, run: Run) -> Self {
        Self {
            lab,
            scenario: RefCell::new(run.scenario()),
            run: RefCell::new(run),
            snapshot: RefCell::default(),
            memory: TypeMap::default(),
            lesson_text: LessonText::default(),
            challenge: None,
            is_asked: Cell::new(true),
            playing: Cell::default(),
            is_playback_update: Cell::default(),
            selection: Cell::default(),
            viewport: Cell::new(Viewport::WIDE),
        }
    }

    pub(crate) fn facts(&self) -> LabFacts<'_> {
        LabFacts {
            lab: &self.lab,
            lesson_text: &self.lesson_text,
            challenge: self.challenge.as_ref(),
            has_challenge: self.lab.challenge.is_some(),
            is_live: false,
            reader: Pronoun::You,
            run: (&self.run).into(),
            scenario: (&self.scenario).into(),
            snapshot: self.snapshot(),
            is_lesson_run: *self.scenario.borrow() == self.lab.scenario,
            withholds_answer: self.is_asked.get() && self.lesson_text.answer_time.is_some_and(|at| self.now() < at),
            invites_cut: false,
            playing: self.playing.get(),
            is_animated: false,
            reduces_motion: false,
            slowdown: self.lab.slowdown,
            is_playback_update: self.is_playback_update.get(),
            selection: self.selection.get(),
            picked_sides: None,
            viewport: self.viewport.get(),
            memory: &self.memory,
        }
    }

    /// Returns the snapshot at the cursor.
    pub(crate) fn snapshot(&self) -> Arc<Snapshot> {
        let take = || {
            let mut snapshot = Snapshot::of(&self.run.borrow(), SnapshotRequest::default(), None);
            snapshot.apply_stake(&self.lesson_text.stake);
            Arc::new(snapshot)
        };
        Arc::clone(self.snapshot.borrow_mut().get_or_insert_with(take))
    }

    pub(crate) const fn lab(&self) -> &Lab {
        &self.lab
    }

    pub(crate) fn now(&self) -> Time {
        self.run.borrow().cursor_time()
    }

    pub(crate) fn with_run<T>(&self, work: impl FnOnce(&mut Run) -> T) -> T {
        self.snapshot.take();
        work(&mut self.run.borrow_mut())
    }

    pub(crate) fn seek(&self, to: Time) {
        self.with_run(|run| run.seek(to));
    }

    /// Returns whether the run accepted it.
    pub(crate) fn apply_action(&self, action: Action<Op>) -> bool {
        let is_accepted = self.with_run(|run| run.act(action)).is_ok();
        self.scenario.replace(self.run.borrow().scenario());
        is_accepted
    }

    /// Replays the run with one setting changed.
    pub(crate) fn set_setting(&self, key: &str, value: &str) -> Result<(), model::Refusal> {
        let mut scenario = self.scenario.borrow().clone();
        dials::set(&mut scenario, key, value)?;
        self.restart_scenario_at(&scenario, self.now());
        Ok(())
    }

    pub(crate) fn restart_scenario_at(&self, scenario: &Scenario, at: Time) {
        self.scenario.replace(scenario.clone());
        self.run.replace(scenario.start().unwrap());
        self.seek(at);
    }

    /// Draws the marks of a timeline of this width.
    pub(crate) fn draw_actions_layer(&self, width_px: f32) -> String {
        let facts = self.facts();
        draw_actions_layer(&facts, TimelineScale::of(&facts, width_px)).into_string()
    }

    /// Has the first client write the next number to the lab's key.
    pub(crate) fn send_write_request(&self) {
        let is_write = |op: &Op| matches!(op, Op::Put { key, .. } if *key == self.key());
        let writes = self.run.borrow().op_history().iter().filter(|record| is_write(&record.op)).count();
        self.send_request(Op::Put { key: self.key(), value: (writes + 1).to_string() });
    }

    pub(crate) fn send_read_request(&self) {
        self.send_request(Op::Get { key: self.key() });
    }

    fn key(&self) -> String {
        self.lesson_text.stake.copies_key().unwrap_or("x").to_owned()
    }

    fn send_request(&self, op: Op) {
        self.apply_action(Action::Request { to: self.snapshot().view.clients[0].id.into(), op });
    }
}

static COURSE: LazyLock<Course> =
    LazyLock::new(|| Course::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../content")).unwrap());

pub(crate) fn course_labs() -> impl Iterator<Item = &'static LabBlock> {
    COURSE.pages().flat_map(Page::labs)
}

/// Starts a lab of the course, with some settings changed.
pub(crate) fn start_lab_with_settings(block: &LabBlock, settings: &[(&str, &str)]) -> TestLab {
    let mut lab = block.lab.clone();
    for (key, value) in settings {
        dials::set(&mut lab.scenario, key, value).unwrap();
    }
    let run = lab.start();
    let mut state = TestLab::new(lab, run);
    state.lesson_text = block.lesson_text.clone();
    state
}

/// Starts the first lab of the course that has this id.
pub(crate) fn course_lab(id: &str) -> TestLab {
    start_lab_with_settings(course_labs().find(|block| block.lab.id == id).unwrap(), &[])
}

/// Starts a challenge of the course, with its solution in the script.
pub(crate) fn solved_challenge_lab(id: &str) -> TestLab {
    let mut block = course_labs().find(|block| block.lab.id == id).unwrap().clone();
    block.lab.scenario = block.lab.solved_scenario().unwrap();
    start_lab_with_settings(&block, &[])
}

/// Starts a lab with one idle client and no script, so that only the test acts on it.
pub(crate) fn unscripted_lab(mut lab: Lab) -> TestLab {
    lab.scenario.script.clear();
    lab.scenario.clients.truncate(1);
    for client in &mut lab.scenario.clients {
        client.linked_servers.clear();
        client.op_interval = None;
    }
    let run = lab.start();
    TestLab::new(lab, run)
}

/// Returns five servers, of which *A* is elected and then cut off with the client.
pub(crate) fn deposed_leader_lab() -> TestLab {
    let state = unscripted_lab(two_leaders_lab(Size::Small));
    assert!(state.apply_action(Action::Expire { target: ProcessId(0).into(), timer: "election".into() }));
    state.seek(ms(500));
    state.send_write_request();
    state.seek(ms(1_000));
    let side = |ids: &[u8]| ids.iter().map(|&id| ProcessId(id).into()).collect();
    assert!(state.apply_action(Action::Partition { groups: vec![side(&[0, 5]), side(&[1, 2, 3, 4])] }));
    state.send_write_request();
    state.seek(ms(3_000));
    state
}
