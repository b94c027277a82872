//! All that a picture may know of its lab.

mod anchors;
mod lesson_run;

use core::cell::{Ref, RefCell};
use core::ops::Range;
use std::sync::Arc;

use check::Predicate;
use labs::{Challenge, Control, Lab, LessonText, Size};
use model::View;
use model::view::scene::SceneKind;
use model::view::{BusinessImpact, ImpactQuery, ValuesView};
use model::words::{Pronoun, Sentence, Voice};
use registry::{Run, Scenario};
use sim::{Action, ProcessId, Time};

pub(crate) use self::lesson_run::UnsyncedState;
use crate::snapshot::{Selection, Snapshot};
use crate::type_map::TypeMap;
use crate::viewport::Viewport;

/// A lab at one moment. Drawing changes nothing in it but `memory`.
pub struct LabFacts<'a> {
    /// The lab as the lesson defines it.
    pub lab: &'a Lab,
    /// The lesson's words for it.
    pub lesson_text: &'a LessonText,
    /// Its challenge, once the page has decoded it.
    pub challenge: Option<&'a Challenge>,
    /// Whether it has a challenge, even if that isn't decoded yet.
    pub has_challenge: bool,
    /// Whether the reader can act on it, as they can't on a poster.
    pub is_live: bool,
    /// How sentences speak of the reader.
    pub reader: Pronoun,

    /// The run, for what the snapshot doesn't hold.
    pub run: ReadOnly<'a, Run>,
    /// The run's scenario, with the reader's changes.
    pub scenario: ReadOnly<'a, Scenario>,
    /// The run at its cursor.
    pub snapshot: Arc<Snapshot>,
    /// Whether the reader has changed nothing.
    pub is_lesson_run: bool,
    /// Whether the lab's first question is still open, so that no picture may give its answer away.
    pub withholds_answer: bool,
    /// Whether the picture offers the home page's first cut.
    pub invites_cut: bool,

    /// Whether the lab is playing.
    pub playing: bool,
    /// Whether the marks that only move are [sprites](crate::motion). Whoever sets it has to show them.
    pub is_animated: bool,
    /// Whether the reader has asked for reduced motion, so that a message stays in the middle of its way.
    pub reduces_motion: bool,
    /// The factor by which playback is slower than real time.
    pub slowdown: u32,
    /// Whether only playback has changed the run since it was last drawn.
    pub is_playback_update: bool,
    /// The reader's selection.
    pub selection: Selection,
    /// The sides picked so far, while the side picker is open.
    pub picked_sides: Option<Vec<Vec<ProcessId>>>,
    /// The room for the stage.
    pub viewport: Viewport,

    /// What pictures keep from one frame to the next: their labels' places, caches, and the results of earlier runs.
    pub memory: &'a TypeMap,
}

/// A value that its owner can change, and a picture can only read.
pub struct ReadOnly<'a, T>(&'a RefCell<T>);

impl<'a, T> From<&'a RefCell<T>> for ReadOnly<'a, T> {
    fn from(cell: &'a RefCell<T>) -> Self {
        Self(cell)
    }
}

impl<'a> LabFacts<'a> {
    pub(crate) fn run(&self) -> Ref<'a, Run> {
        self.run.0.borrow()
    }

    pub(crate) fn scenario(&self) -> Ref<'a, Scenario> {
        self.scenario.0.borrow()
    }

    /// Whether the picture leaves out the details that only a lesson can explain.
    pub(crate) fn is_introductory(&self) -> bool {
        is_introductory(self.lab, &self.snapshot.view)
    }

    pub(crate) fn allows_cuts(&self) -> bool {
        allows_cuts(self.lab)
    }

    pub(crate) fn has_scripted_crash(&self) -> bool {
        self.lab.scenario.script.iter().any(|step| matches!(step.action, Action::Crash(_)))
    }

    /// Whether the figures under the scene can repeat one in it, and so have to be redrawn in the same frame. They are
    /// then only the protocol's summary, which is cheap.
    pub fn are_figures_drawn_with_stage(&self) -> bool {
        match self.lesson_text.stake.scene() {
            // After a crash, the scene may have the figures itself.
            Some(SceneKind::Gossip) => !self.has_scripted_crash(),
            // Those of a system under load go with the sentence, which quotes them.
            Some(kind) => !kind.follows_requests() && self.lab.scenario.protocol.tier_count() == 0,
            None => false,
        }
    }

    pub(crate) fn format_time(&self, at: Time) -> String {
        self.snapshot.view.moment(at)
    }

    pub(crate) fn selected_process(&self) -> Option<ProcessId> {
        self.snapshot.process_of(self.selection)
    }

    /// Returns the voice that has the lab's own words.
    pub fn voice(&self) -> Voice<'a> {
        Voice { reader: self.reader, ..self.lesson_text.stake.people.voice() }
    }

    /// Renders a label in the lab's words.
    pub(crate) fn say(&self, label: &Sentence) -> String {
        self.voice().label(label)
    }

    /// Returns each server's values, if the protocol replicates values.
    pub fn replicated_values(&self) -> Option<Arc<ValuesView>> {
        let find = || self.run().replicated_values(self.lesson_text.stake.copies_key()).map(Arc::new);
        self.snapshot.values.get_or_init(find).clone()
    }

    /// Returns the business figures that the lesson asks for.
    pub fn business_impact(&self) -> BusinessImpact {
        let asked = self.lesson_text.stake.impact_query();
        self.run().business_impact(&ImpactQuery { period: self.challenge_period().or(asked.period), ..asked })
    }

    /// Returns the period whose requests the challenge counts, if it has one.
    pub(crate) fn challenge_period(&self) -> Option<Range<Time>> {
        self.challenge?.targets().find_map(|target| match target {
            Predicate::AnswerRate { since, to, .. } => Some(Time::ZERO + since.0..Time::ZERO + to.0),
            _ => None,
        })
    }
}

/// Whether a lab is a home page's Raft cluster.
pub fn is_introductory(lab: &Lab, view: &View) -> bool {
    lab.size == Size::Hero && view.elects_by_vote && !view.clients.is_empty()
}

/// Whether a stroke across a lab's picture cuts links. In labs that aren't about cuts, it would be an accident.
pub fn allows_cuts(lab: &Lab) -> bool {
    lab.controls.contains(&Control::Cut)
}
