//! The state of a repair's page, and its jobs for the worker.

use labs::attack::repair::{Exercise, Task, add_warnings};
use labs::attack::{Outcome, Report, decode_message, encode_message};
use leptos::prelude::*;
use model::view::sequence::{Sequence, StateChange, Step, Warning};
use sim::Span;
use viz::dom::page::{attribute, field_value, find, matches_media};
use web_sys::{Element, Event};

use crate::components::attack::{AttackWorker, Progress};

/// From this width on, the script, the attack and the run are all in sight.
const WIDE_MEDIA_QUERY: &str = "(min-width: 61.01rem)";

/// A part of the page that a tab shows.
#[derive(Clone, Copy, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(super) enum Pane {
    Script,
    Attack,
    Run,
    Hints,
    Reference,
}

impl Pane {
    pub(super) const ALL: [Self; 5] = [Self::Script, Self::Attack, Self::Run, Self::Hints, Self::Reference];

    pub(super) const fn label(self) -> &'static str {
        ["Script", "Attack", "Run", "Hints", "Reference"][self as usize]
    }
}

/// Where the run that is shown comes from.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    Example,
    FirstFailure,
    /// A tile or a trap, by its number.
    Numbered(u32),
    /// A row of the shrinking.
    Unshrunk,
    Link,
    /// Any of them but the example, after an edit.
    SameFaults,
}

/// A run of the script.
#[derive(Clone, PartialEq)]
pub(super) struct Replay {
    pub(super) encoded_run: String,
    pub(super) source: String,
    pub(super) origin: Origin,
    pub(super) sequence: Sequence,
    /// What went wrong in it, if anything did.
    pub(super) violation: Option<String>,
}

/// The playhead: a step, and perhaps one of the lines that its handler ran.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Cursor {
    pub(super) step: usize,
    pub(super) line: Option<usize>,
}

impl Replay {
    pub(super) fn step_at(&self, cursor: Cursor) -> Option<&Step> {
        self.sequence.steps.get(cursor.step)
    }

    /// Returns what went wrong, if that is a missing answer, which has no step of its own.
    pub(super) fn missing_answer_text(&self) -> Option<String> {
        let violation = self.violation.as_ref().filter(|_| self.sequence.steps.iter().all(|step| !step.is_violation));
        violation.map(|violation| format!("{violation}."))
    }

    pub(super) fn state_change_at(&self, cursor: Cursor) -> Option<&StateChange> {
        self.step_at(cursor)?.state.as_ref()
    }
}

#[derive(Clone, Copy)]
pub(super) struct Workbench {
    pub(super) exercise: StoredValue<Exercise>,
    /// The `<textarea>` with the script.
    pub(super) script_textarea: StoredValue<Element, LocalStorage>,
    pub(super) source: RwSignal<String>,
    /// Its line, which is 0 if none is to blame, and its message.
    pub(super) syntax_error: RwSignal<Option<(u32, String)>>,
    /// A script, and the warnings that its runs have given so far.
    warnings: RwSignal<(String, Vec<Warning>)>,
    pub(super) progress: RwSignal<Progress>,
    /// The code of each run in `progress`.
    run_codes: StoredValue<Vec<String>>,
    /// The script that `progress` is about.
    pub(super) attacked_source: RwSignal<String>,
    /// The number of broken runs in the attack on the script before that.
    pub(super) broken_before: RwSignal<Option<usize>>,
    /// A collection on disk that only grew, with its size.
    pub(super) growth: RwSignal<Option<(String, u32)>>,
    /// The longest outage and the most requests in a run that the script has survived.
    pub(super) extent: RwSignal<(Span, u32)>,
    pub(super) replay: RwSignal<Option<Replay>>,
    /// The code of the run that is played again after an edit, unless that is the example.
    repeated_run: StoredValue<Option<String>>,
    pub(super) cursor: RwSignal<Cursor>,
    pub(super) pane: RwSignal<Pane>,
    /// A link's code and its script, which wait for the reader's consent.
    pub(super) linked: RwSignal<Option<(String, String)>>,
    /// The job that the worker has: its script, its task, and where its replay comes from.
    job: StoredValue<Option<(String, Task, Origin)>>,
    worker: StoredValue<Option<AttackWorker>, LocalStorage>,
}

impl Workbench {
    pub(super) fn new(root: &Element) -> Option<Self> {
        let field = find(root, "textarea[data-source]")?;
        let bench = Self {
            exercise: StoredValue::new(decode_message(&attribute(root, "data-repair"))?),
            source: RwSignal::new(field_value(&field)),
            script_textarea: StoredValue::new_local(field),
            syntax_error: RwSignal::default(),
            warnings: RwSignal::default(),
            run_codes: StoredValue::default(),
            progress: RwSignal::new(Progress { total: labs::attack::RUN_COUNTS[0], ..Progress::default() }),
            attacked_source: RwSignal::default(),
            broken_before: RwSignal::default(),
            growth: RwSignal::default(),
            extent: RwSignal::default(),
            replay: RwSignal::default(),
            repeated_run: StoredValue::default(),
            cursor: RwSignal::default(),
            pane: RwSignal::new(if matches_media(WIDE_MEDIA_QUERY) { Pane::Run } else { Pane::Script }),
            linked: RwSignal::default(),
            job: StoredValue::default(),
            worker: StoredValue::new_local(None),
        };
        let chunks = "repair_worker scripts scripts_queries".to_owned();
        bench
            .worker
            .set_value(Some(AttackWorker::new(chunks, move |report| untrack(|| bench.on_worker_report(report)))));
        Some(bench)
    }

    /// Whether the script has been edited since it was attacked.
    pub(super) fn is_attack_stale(self) -> bool {
        *self.source.read() != *self.attacked_source.read()
    }

    pub(super) fn is_solved(self) -> bool {
        self.progress.with(|it| it.has_survived() && !it.is_running) && !self.is_attack_stale()
    }

    /// Returns the warnings about the script as it is now, by line.
    pub(super) fn current_warnings(self) -> Vec<Warning> {
        let (source, mut warnings) = self.warnings.get();
        warnings.sort();
        if source == *self.source.read() { warnings } else { Vec::new() }
    }

    /// Takes in an edit, which makes the errors of the earlier script obsolete.
    pub(super) fn on_edit(self) {
        self.source.set(field_value(&self.script_textarea.read_value()));
        self.stop_worker();
        self.syntax_error.set(None);
        self.replay.maybe_update(|replay| replay.take_if(|it| it.sequence.script_error.is_some()).is_some());
    }

    /// Shows a pane. On a wide screen, only the run may be out of sight.
    pub(super) fn show_pane(self, pane: Pane) {
        self.pane.set(if matches_media(WIDE_MEDIA_QUERY) { Pane::Run } else { pane });
    }

    pub(super) fn start_attack(self, runs: u32) {
        let (source, last) = (self.source.get_untracked(), self.progress.get_untracked());
        if last.total != runs {
            self.broken_before.set(None);
        } else if source != self.attacked_source.get_untracked() {
            self.broken_before.set((last.runs.len() == runs as usize).then(|| last.outcome_count(&Outcome::Broken)));
        }
        self.replay.maybe_update(|replay| replay.take_if(|it| it.source != source).is_some());
        self.run_codes.write_value().clear();
        self.attacked_source.set(source);
        self.growth.set(None);
        self.show_pane(Pane::Attack);
        self.stop_worker();
        self.progress.set(Progress::started(runs));
        self.start_worker_task(Task::Attack(runs), Origin::FirstFailure);
    }

    pub(super) fn stop_worker(self) {
        self.worker.write_value().iter_mut().for_each(AttackWorker::stop_job);
        self.progress.write().is_running = false;
    }

    /// Opens one of the attack's runs, shrunk if it fails.
    pub(super) fn open_numbered_run(self, number: u32) {
        let index = number as usize - 1;
        let trap = self.exercise.read_value().schedules.traps.get(index).cloned();
        let Some(code) = trap.or_else(|| self.run_codes.read_value().get(index).cloned()) else { return };
        self.stop_worker();
        self.progress.write().forget_failure();
        self.show_pane(Pane::Run);
        self.start_worker_task(Task::Open(number, code), Origin::Numbered(number));
    }

    pub(super) fn open_encoded_run(self, code: String, origin: Origin) {
        self.stop_worker();
        self.show_pane(Pane::Run);
        self.start_worker_task(Task::Replay(code), origin);
    }

    /// Plays the run that is shown with the script as it is now. One that only showed an error gives way to the example.
    pub(super) fn replay_with_current_script(self) {
        let example = || (self.exercise.read_value().schedules.example.clone(), Origin::Example);
        let (code, origin) = self.repeated_run.get_value().map_or_else(example, |code| (code, Origin::SameFaults));
        self.stop_worker();
        self.start_worker_task(Task::Replay(code), origin);
    }

    /// Asks for the script in the page's address, without running it. Returns whether there is one.
    pub(super) fn request_linked_script(self) -> bool {
        let fragment = location().hash().unwrap_or_default().replace("%3D", "=");
        let Some((_, rest)) = fragment.split_once("run=") else { return false };
        let code = rest.split(|c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '_').next().unwrap_or_default();
        self.stop_worker();
        self.start_worker_task(Task::ReadLink(code.to_owned()), Origin::Link);
        true
    }

    fn start_worker_task(self, task: Task, origin: Origin) {
        let source = self.source.get_untracked();
        let job = encode_message(&(&self.exercise.read_value().schedules, &source, &task));
        self.job.set_value(Some((source, task, origin)));
        self.progress.write().failure = None;
        // A worker that can't be started reports at once, and a report may start another job.
        let mut worker = self.worker.write_value().take();
        worker.iter_mut().for_each(|worker| worker.start_job(&job));
        self.worker.set_value(worker);
    }

    fn on_worker_report(self, report: Report) {
        let Some((source, task, origin)) = self.job.get_value() else { return };
        match (report, task) {
            (Report::SyntaxError { line, message, .. }, _) => self.syntax_error.set(Some((line, message))),
            (Report::Warnings(more), _) => self.warnings.update(|known| {
                if known.0 != source {
                    *known = (source, Vec::new());
                }
                add_warnings(&mut known.1, more);
            }),
            (Report::Schedule(code), _) => self.run_codes.write_value().push(code),
            (Report::Coverage(outage, requests), _) => self.extent.set((outage, requests)),
            (Report::Growth(field, entries), _) => self.growth.set(Some((field, entries))),
            (Report::LinkedScript(script), Task::ReadLink(code)) => {
                self.linked.set(Some((code, script)));
                self.show_pane(Pane::Script);
            }
            (Report::Replayed { code, sequence, violation }, _) => {
                let is_uneventful = origin == Origin::Example && violation.is_none();
                let step = if is_uneventful { 0 } else { sequence.steps.len().saturating_sub(1) };
                self.cursor.set(Cursor { step, line: None });
                let replay = Replay { encoded_run: code, source, origin, sequence, violation };
                let is_worth_repeating = origin != Origin::Example && replay.sequence.script_error.is_none();
                self.repeated_run.set_value(is_worth_repeating.then(|| replay.encoded_run.clone()));
                self.replay.set(Some(replay));
            }
            (Report::Finished, task) => {
                self.progress.write().is_running = false;
                self.on_task_finished(&task, &source);
            }
            (report, _) => self.progress.write().add_report(report),
        }
    }

    fn on_task_finished(self, task: &Task, source: &str) {
        let has_failed = self.progress.read().failure.is_some();
        let is_outdated = self.replay.read().as_ref().is_none_or(|replay| replay.source != source);
        if matches!(task, Task::Attack(_)) && self.is_solved() && source != self.exercise.read_value().solution {
            let _ = Event::new("survived").map(|event| self.script_textarea.read_value().dispatch_event(&event));
        }
        let is_compiled = self.syntax_error.read().is_none();
        if is_outdated && is_compiled && !has_failed && matches!(task, Task::Attack(_) | Task::ReadLink(_)) {
            self.replay_with_current_script();
        }
    }
}
