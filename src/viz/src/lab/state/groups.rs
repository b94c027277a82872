//! The groups of a lab's fields, each with one job.

use core::cell::{Cell, OnceCell, RefCell};
use std::rc::Rc;

use labs::{Challenge, EncodedChallenge, LessonSentence};
use model::Op;
use pictures::snapshot::Selection;
use pictures::viewport::{ChartWidth, TimelineScale, Viewport};
use reactive_graph::signal::ArcRwSignal;
use sim::{Action, EventId, ProcessId, Time};

use super::{CutDirection, LabState};
use crate::lab::attempt::ChallengeAttempt;
use crate::lab::minimize::SolutionMinimizer;
use crate::lab::sheet::Sheet;

/// How the run is played.
#[derive(Default)]
pub struct Playback {
    /// Whether the lab is playing.
    pub playing: ArcRwSignal<bool>,
    /// The factor by which playback is slower than real time.
    pub slowdown: ArcRwSignal<u32>,
    /// While a span from the text plays: the time to stop at, and the slowdown to restore.
    pub play_until: Cell<Option<(Time, u32)>>,
    /// The moment that a control in the text is taking the lab to. Playback pauses for no question up to there.
    pub(in crate::lab) experiment_end: Cell<Time>,
    /// The lesson's closing sentence for an experiment, until the run changes.
    pub(crate) experiment_outcome: RefCell<Option<LessonSentence>>,
    /// Whether the reader prefers reduced motion.
    pub reduced_motion: Cell<bool>,
    /// Whether the current update comes from playback alone.
    pub(crate) is_playback_update: Cell<bool>,
    /// Set while the lab follows the text.
    pub(in crate::lab) glide: Cell<Option<Glide>>,
}

/// A lab's way to a moment of the text.
#[derive(Clone, Copy)]
pub(in crate::lab) struct Glide {
    pub(in crate::lab) from: Time,
    pub(in crate::lab) to: Time,
    pub(in crate::lab) began_ms: f64,
    /// The moment that it has brought the lab to.
    pub(in crate::lab) reached: Time,
}

/// A lab's part in a joint run, which a whole room acts on.
#[derive(Clone)]
pub(crate) enum JointRole {
    /// It applies the participants' turns.
    Author(JointAuthor),
    /// It shows the author's run. Its own actions are only proposed.
    Participant(Rc<ProposeAction>),
}

/// The state of a joint run's author. It holds its functions, which keeps their code out of the first chunk.
#[derive(Clone, Copy)]
pub(crate) struct JointAuthor {
    /// When the room was given the run. Every turn is later, and the cursor is never earlier.
    pub(in crate::lab) since: Time,
    /// How many turns with a fault the room has.
    pub(in crate::lab) faults_max: Option<u32>,
    /// The time of the latest turn, while more links of its stroke may follow.
    pub(in crate::lab) stroke_at: Option<Time>,
    /// Prepares the run for an action, and returns whether the room may take it.
    pub(in crate::lab) admit: fn(&LabState, &Action<Op>) -> bool,
    /// Removes all turns.
    pub(in crate::lab) restart: fn(&LabState),
}

/// Sends an action to a joint run's author, and returns whether it could be sent.
type ProposeAction = dyn Fn(&LabState, &Action<Op>) -> bool;

/// What the reader is looking at.
#[derive(Default)]
pub struct Focus {
    /// The current selection.
    pub selection: ArcRwSignal<Selection>,
    /// The span that the reader zoomed to; `None` while it follows the cursor.
    pub zoomed_span: ArcRwSignal<Option<(Time, Time)>>,
    /// The event that "Why?" explains, while its short answer is shown.
    pub(crate) why_event: ArcRwSignal<Option<EventId>>,
}

/// The cut that the reader is preparing.
#[derive(Default)]
pub struct CutTools {
    /// The sides picked so far, while the side picker is open. All other processes form one more side.
    pub picked_sides: ArcRwSignal<Option<Vec<Vec<ProcessId>>>>,
    /// The direction in which the sides will be cut.
    pub(crate) cut_direction: ArcRwSignal<CutDirection>,
    /// The sentence about what the stroke in progress would cut.
    pub(crate) cut_preview: RefCell<String>,
}

/// What the lab tells the reader.
#[derive(Default)]
pub struct Feedback {
    /// The last feedback to the reader: a refusal or a confirmation.
    pub notice: ArcRwSignal<String>,
    /// The latest line for screen readers.
    pub announcement: ArcRwSignal<String>,
    /// The urgent line for screen readers: the last invariant violation.
    pub(crate) alert: ArcRwSignal<String>,
}

/// The state of *Details and settings*.
pub struct Details {
    /// The open sheet of *Details and settings*.
    pub open_sheet: ArcRwSignal<Option<Sheet>>,
    /// The sheet to open by default: the last one used, or the lesson's first panel.
    pub default_sheet: Cell<Sheet>,
    /// The number of event log lines to show; 0 while the text view is closed.
    pub(crate) log_line_count: ArcRwSignal<usize>,
}

/// The room that the page gives to each picture.
pub struct Sizes {
    /// The stage's layout and size.
    pub viewport: ArcRwSignal<Viewport>,
    /// The width and the height of the stage's element, in px.
    pub(crate) stage_room: Cell<(f32, f32)>,
    /// The width available to charts and diagrams.
    pub(crate) chart_width: ArcRwSignal<ChartWidth>,
    /// The timeline's width, in px.
    pub(crate) timeline_px: ArcRwSignal<f32>,
    /// The scale at which the timeline was last drawn.
    pub(crate) timeline_scale: Cell<TimelineScale>,
}

impl Default for Sizes {
    fn default() -> Self {
        Self {
            viewport: ArcRwSignal::new(Viewport::WIDE),
            stage_room: Cell::new(Viewport::WIDE.size()),
            chart_width: ArcRwSignal::new(ChartWidth::Column),
            timeline_px: ArcRwSignal::new(TimelineScale::DEFAULT_WIDTH_PX),
            timeline_scale: Cell::new(TimelineScale::UNDRAWN),
        }
    }
}

/// The lab's challenge, and the reader's attempt at it.
#[derive(Default)]
pub(crate) struct ChallengeState {
    /// The challenge, as encoded in the page.
    pub(crate) encoded: Option<EncodedChallenge>,
    /// Set once the chunk `controls` has decoded it.
    pub(in crate::lab) decoded: OnceCell<Option<Challenge>>,
    /// The reader's progress in the challenge.
    pub(crate) attempt: ArcRwSignal<ChallengeAttempt>,
    /// The search for a minimal solution, while it runs.
    pub(in crate::lab) minimizer: RefCell<Option<SolutionMinimizer>>,
}
