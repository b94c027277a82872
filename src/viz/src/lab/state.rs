//! The state of one lab: its run, cursor, selection and active tool. Everything drawn is derived from it.

use core::cell::{Cell, OnceCell, RefCell};
use core::ops::Range;
use std::sync::Arc;

use check::Predicate;
use labs::{Challenge, Control, EncodedChallenge, Lab};
use labs::{LessonSentence, LessonText, People};
use model::chart::{Chart, METRICS_WINDOW};
use model::headline::Headline;
use model::scenario::Scheduled;
use model::view::{BusinessImpact, ImpactQuery, ServerRequests};
use reactive_graph::prelude::*;
use reactive_graph::signal::{ArcRwSignal, ArcTrigger};
use registry::Run;
use sim::{EventId, ProcessId, Time};

use super::attempt::ChallengeAttempt;
use super::comparison::Comparison;
use super::extensions::Extensions;
use super::minimize::SolutionMinimizer;
use super::scenario::CurrentScenario;
use super::sheet::Sheet;
pub use super::snapshot::Selection;
use super::snapshot::{ComputeDetails, Snapshot, SnapshotRequest};
use super::viewport::{ChartWidth, TimelineScale, Viewport};

/// One lab on the page.
pub struct LabState {
    lab: Arc<Lab>,
    run: RefCell<Run>,
    /// Whether the lab is interactive. A poster isn't.
    is_live: bool,
    /// The lesson's own words for the lab's run.
    pub lesson_text: LessonText,
    /// The data to draw. Changes when something happens, not with every frame.
    pub snapshot: ArcRwSignal<Arc<Snapshot>>,
    /// The cache for `full_snapshot()`: a brief snapshot, and its full version.
    full_snapshot: RefCell<Option<(Arc<Snapshot>, Arc<Snapshot>)>>,
    /// The cache for `with_charts`.
    charts: RefCell<Option<ChartCache>>,
    /// Whether the lab is playing.
    pub playing: ArcRwSignal<bool>,
    /// The factor by which playback is slower than real time.
    pub slowdown: ArcRwSignal<u32>,
    /// While a span from the text plays: the time to stop at, and the slowdown to restore.
    pub play_until: Cell<Option<(Time, u32)>>,
    /// The lesson's closing sentence for an experiment, until the run changes.
    pub(crate) experiment_outcome: RefCell<Option<LessonSentence>>,
    /// The current selection.
    pub selection: ArcRwSignal<Selection>,
    /// The span that the reader zoomed to; `None` while it follows the cursor.
    pub zoomed_span: ArcRwSignal<Option<(Time, Time)>>,
    /// The sides picked so far, while the side picker is open. All other processes form one more side.
    pub picked_sides: ArcRwSignal<Option<Vec<Vec<ProcessId>>>>,
    /// The direction in which the sides will be cut.
    pub(crate) cut_direction: ArcRwSignal<CutDirection>,
    /// The links that the stroke in progress would cut.
    pub(crate) cut_preview: ArcRwSignal<Vec<(ProcessId, ProcessId)>>,
    /// The last feedback to the reader: a refusal or a confirmation.
    pub notice: ArcRwSignal<String>,
    /// The latest line for screen readers.
    pub announcement: ArcRwSignal<String>,
    /// The urgent line for screen readers: the last invariant violation.
    pub(crate) alert: ArcRwSignal<String>,
    /// The event that "Why?" explains, while its short answer is shown.
    pub(crate) why_event: ArcRwSignal<Option<EventId>>,
    /// The open sheet of *Details and settings*.
    pub open_sheet: ArcRwSignal<Option<Sheet>>,
    /// The sheet to open by default: the last one used, or the lesson's first panel.
    pub default_sheet: Cell<Sheet>,
    /// The number of event log lines to show; 0 while the text view is closed.
    pub(crate) log_line_count: ArcRwSignal<usize>,
    /// The stage's layout and size.
    pub viewport: ArcRwSignal<Viewport>,
    /// The width available to charts and diagrams.
    pub(crate) chart_width: ArcRwSignal<ChartWidth>,
    /// The timeline's width, in px.
    pub(crate) timeline_px: ArcRwSignal<f32>,
    /// The scale at which the timeline was last drawn.
    pub(crate) timeline_scale: Cell<TimelineScale>,
    /// Whether the reader prefers reduced motion.
    pub reduced_motion: Cell<bool>,
    /// Whether the run is the lesson's original, unchanged by the reader.
    pub is_lesson_run: Cell<bool>,
    /// The current scenario, for share links.
    pub scenario: CurrentScenario,
    /// The comparison with a second run.
    pub comparison: Comparison,
    /// The challenge, as encoded in the page.
    pub(crate) encoded_challenge: Option<EncodedChallenge>,
    pub(super) challenge: OnceCell<Option<Challenge>>,
    /// The reader's progress in the challenge.
    pub(crate) attempt: ArcRwSignal<ChallengeAttempt>,
    /// The search for a minimal solution, while it runs.
    pub(super) minimizer: RefCell<Option<SolutionMinimizer>>,
    /// Whether the current update comes from playback alone.
    pub(crate) is_playback_update: Cell<bool>,
    /// Notifies when an action, a setting or a branch switch changes the run.
    pub scenario_changed: ArcTrigger,
    /// Functions from the chunk `controls`, once it is attached.
    pub(crate) hooks: Cell<Option<&'static ControlHooks>>,
    /// Computes the snapshot's details, once its chunk has loaded.
    pub compute_details: Cell<Option<ComputeDetails>>,
    /// Data that higher layers keep about this lab.
    pub extensions: Extensions,
}

/// An override for the lab's caption.
#[derive(Default)]
struct Caption(RefCell<Option<String>>);

/// The charts of the whole run so far.
struct ChartCache {
    /// The number of complete metrics windows that they cover.
    windows: u64,
    branch: usize,
    charts: Vec<Chart>,
}

impl LabState {
    /// Creates a non-interactive lab at its run's cursor.
    pub fn new(lab: Lab, run: Run) -> Self {
        let snapshot = Snapshot::of(&run, SnapshotRequest::of(None, Selection::Nothing, None), None);
        Self {
            is_live: false,
            lesson_text: LessonText::default(),
            snapshot: ArcRwSignal::new(Arc::new(snapshot)),
            full_snapshot: RefCell::default(),
            charts: RefCell::default(),
            playing: ArcRwSignal::default(),
            slowdown: ArcRwSignal::new(lab.slowdown),
            play_until: Cell::default(),
            experiment_outcome: RefCell::default(),
            selection: ArcRwSignal::default(),
            zoomed_span: ArcRwSignal::default(),
            picked_sides: ArcRwSignal::default(),
            cut_direction: ArcRwSignal::default(),
            cut_preview: ArcRwSignal::default(),
            why_event: ArcRwSignal::default(),
            notice: ArcRwSignal::default(),
            announcement: ArcRwSignal::default(),
            alert: ArcRwSignal::default(),
            open_sheet: ArcRwSignal::default(),
            default_sheet: Cell::new(lab.panels.first().map_or(Sheet::Machines, |panel| Sheet::from(*panel))),
            log_line_count: ArcRwSignal::default(),
            viewport: ArcRwSignal::new(Viewport::WIDE),
            chart_width: ArcRwSignal::new(ChartWidth::Column),
            timeline_px: ArcRwSignal::new(TimelineScale::DEFAULT_WIDTH_PX),
            timeline_scale: Cell::new(TimelineScale::UNDRAWN),
            reduced_motion: Cell::default(),
            is_lesson_run: Cell::new(true),
            scenario: CurrentScenario::new(&run),
            comparison: Comparison::default(),
            encoded_challenge: None,
            challenge: OnceCell::new(),
            attempt: ArcRwSignal::default(),
            minimizer: RefCell::default(),
            is_playback_update: Cell::default(),
            scenario_changed: ArcTrigger::new(),
            hooks: Cell::default(),
            compute_details: Cell::default(),
            extensions: Extensions::default(),
            run: RefCell::new(run),
            lab: Arc::new(lab),
        }
    }

    /// Gives a new lab its lesson's words.
    pub fn set_lesson_text(&mut self, text: LessonText) {
        if let Some(snapshot) = Arc::get_mut(&mut self.snapshot.write_untracked()) {
            snapshot.apply_stake(&text.stake);
        }
        self.lesson_text = text;
    }

    /// Makes the lab interactive.
    pub(crate) const fn make_live(&mut self) {
        self.is_live = true;
    }

    /// Returns the lab's definition.
    pub fn lab(&self) -> &Lab {
        &self.lab
    }

    /// Returns the caption from `set_caption`, or else the lab's own.
    pub fn caption(&self) -> String {
        self.extensions.get_or_default::<Caption>().0.borrow().clone().unwrap_or_else(|| self.lab.caption.clone())
    }

    /// Overrides the caption, for when the run has changed.
    pub fn set_caption(&self, caption: String) {
        self.extensions.get_or_default::<Caption>().0.replace(Some(caption));
    }

    /// Whether this is a home page's Raft cluster, whose picture leaves out the details that only a lesson can explain.
    pub(crate) fn is_introductory(&self, view: &model::View) -> bool {
        self.lab().size == labs::Size::Hero && view.elects_by_vote && !view.clients.is_empty()
    }

    /// Whether the reader can act on it.
    pub(crate) const fn is_live(&self) -> bool {
        self.is_live
    }

    /// Whether a stroke across the picture cuts links. In labs that aren't about cuts, it would be an accident.
    pub(crate) fn allows_cuts(&self) -> bool {
        self.lab.controls.contains(&Control::Cut)
    }

    /// Formats a time in the run's own units.
    pub fn format_time(&self, at: Time) -> String {
        self.snapshot.with_untracked(|snapshot| snapshot.view.moment(at))
    }

    /// Returns the lesson's sentence for this moment, unless the run was changed.
    pub(crate) fn lesson_sentence_at(&self, now: Time) -> Option<&LessonSentence> {
        self.lesson_text.sentence_at(now).filter(|_| self.is_lesson_run.get())
    }

    /// Calls `work` with the run's past and scheduled actions.
    pub(crate) fn with_script<T>(&self, work: impl FnOnce(&[Scheduled]) -> T) -> T {
        self.scenario.with(|scenario| work(&scenario.script))
    }

    /// Calls `work` with the run.
    pub fn with_run<T>(&self, work: impl FnOnce(&mut Run) -> T) -> T {
        work(&mut self.run.borrow_mut())
    }

    /// Replaces the run and clears the chart cache. Returns the old run.
    pub(super) fn replace_run(&self, run: Run) -> Run {
        self.charts.take();
        self.run.replace(run)
    }

    /// Returns the selected process, or the selected event's process.
    pub fn selected_process(&self) -> Option<ProcessId> {
        match self.selection.get() {
            Selection::Process(id) => Some(id),
            Selection::Event(_) => {
                self.snapshot.with(|s| s.explanation.steps.first().and_then(|step| step.event.process))
            }
            _ => None,
        }
    }

    /// Returns each server's values in the current snapshot, if the protocol replicates values.
    pub(crate) fn replicated_values(&self) -> Option<Arc<model::view::ValuesView>> {
        let find = || self.with_run(|run| run.replicated_values(self.lesson_text.stake.copies_key())).map(Arc::new);
        self.snapshot.get().values.get_or_init(find).clone()
    }

    /// Returns the snapshot with the data for the inspector and the logs, which is too slow for every frame.
    pub fn full_snapshot(&self) -> Arc<Snapshot> {
        let snapshot = self.snapshot.get();
        let mut known = self.full_snapshot.borrow_mut();
        if let Some((_, whole)) = known.as_ref().filter(|(of, _)| Arc::ptr_eq(of, &snapshot)) {
            return Arc::clone(whole);
        }
        let mut whole = snapshot.with_view(self.with_run(|run| run.view()));
        whole.apply_stake(&self.lesson_text.stake);
        let whole = Arc::new(whole);
        *known = Some((snapshot, Arc::clone(&whole)));
        whole
    }

    /// Calls `work` with the charts of the run so far. They are computed on demand, not for every snapshot.
    pub(crate) fn with_charts<T>(&self, work: impl FnOnce(&[Chart]) -> T) -> T {
        let mut last = self.charts.borrow_mut();
        let known = last.take();
        let charts = self.with_run(|run| {
            let (branch, windows) = (run.current_branch(), run.simulated_until().0 / METRICS_WINDOW.0);
            let still_holds = |known: &ChartCache| (known.branch, known.windows) == (branch, windows);
            known.filter(still_holds).unwrap_or_else(|| ChartCache { windows, branch, charts: run.charts() })
        });
        work(&last.insert(charts).charts)
    }

    /// Returns the requests at each server.
    pub(crate) fn server_requests(&self) -> Vec<ServerRequests> {
        self.with_run(|run| run.server_requests())
    }

    /// Returns the business figures that the lesson asks for.
    pub(crate) fn business_impact(&self) -> BusinessImpact {
        let asked = self.lesson_text.stake.impact_query();
        let query = ImpactQuery { period: self.challenge_period().or(asked.period), ..asked };
        self.with_run(|run| run.business_impact(&query))
    }

    /// Returns the period whose requests the challenge counts, if it has one.
    pub(crate) fn challenge_period(&self) -> Option<Range<Time>> {
        self.challenge()?.targets().find_map(|target| match target {
            Predicate::AnswerRate { since, to, .. } => Some(Time::ZERO + since.0..Time::ZERO + to.0),
            _ => None,
        })
    }

    /// Whether the tab that shows this sheet is open.
    pub fn shows_sheet(&self, sheet: Sheet) -> bool {
        self.open_sheet.get().is_some_and(|open| open.tab() == sheet.tab())
    }

    /// Subscribes to the signals that the reader changes, as opposed to playback.
    pub fn track_reader_input(&self) {
        self.playing.track();
        self.selection.track();
        self.zoomed_span.track();
        self.picked_sides.track();
        self.cut_direction.track();
        self.notice.track();
        self.open_sheet.track();
        self.log_line_count.track();
        self.chart_width.track();
        self.timeline_px.track();
        self.attempt.track();
    }
}

/// Returns a branch's letter: a, b, c and so on.
pub fn branch_letter(branch: usize) -> char {
    u8::try_from(branch).ok().and_then(|i| b'a'.checked_add(i)).filter(u8::is_ascii_lowercase).map_or('z', char::from)
}

/// The direction of a partition.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum CutDirection {
    /// Nothing gets through.
    #[default]
    Both,
    /// Nothing gets from a side to a later one.
    Onward,
    /// Nothing gets from a side to an earlier one.
    Back,
}

/// Functions that load with the chunk `controls`.
pub(crate) struct ControlHooks {
    /// Whether the run is the lesson's original, unchanged by the reader.
    pub(crate) is_lesson_run: fn(&LabState) -> bool,
    /// Refreshes the comparison and, if the flag is set, checks the challenge.
    pub(crate) after_update: fn(&LabState, bool),
    /// Returns what had just happened at a moment, and why.
    pub(crate) headline: fn(&LabState, Time) -> Option<Headline>,
    /// Returns the event for a lesson's sentence, or else for the run's headline.
    pub(super) event_to_explain: fn(&LabState, Option<&LessonSentence>) -> Option<EventId>,
    /// Rewrites a sentence in the lesson's terms, given the process names.
    pub(super) with_client_names: fn(&str, &[String], &People) -> String,
    /// Announces to screen readers what happened between two snapshots.
    pub(crate) announce: Announce,
}

/// Announces what happened between two snapshots.
pub(crate) type Announce = fn(&LabState, &Snapshot, &Snapshot);
