//! Two instances' statements beside the versions of the rows that they share.
//!
//! The journal has the lines that ran, and the trace has what the stores made of them.

mod anomaly;

use model::view::scene::{Access, Activity, Anomaly, Label, LaneStep, LanesView, RaceWindow, Tone, Track, ValueCell};
use model::words::Names;
use sim::{Event, EventKind, ProcessId, Time, Timeline, World};

use self::anomaly::Commit;
use super::sql::{self, label};
use crate::code::Code;
use crate::journal::ExecutedLine;
use crate::language::{RowKind, Step};
use crate::message::{Failure, Message, Response, RowAccess};
use crate::note::RowVersion;
use crate::server::Service;
use crate::{Isolation, Note, Programs, ProgramsProcess};

/// The most rows that fit between the lanes.
const TRACKS_MAX: usize = 3;

struct Builder<'a> {
    code: &'a Code,
    names: &'a Names,
    actors: [ProcessId; 2],
    steps: Vec<LaneStep>,
    /// The committed versions of each row, by their number.
    versions: Vec<Vec<ValueCell>>,
    /// The row that each lane's latest line uses, and whether that line is a compensation.
    latest: [(Option<usize>, bool); 2],
    in_transaction: [bool; 2],
    /// Whether each lane is paused or down.
    is_stopped: [bool; 2],
    /// Whether each lane's transaction will take a snapshot at its next access.
    needs_snapshot: [bool; 2],
    commits: Vec<Commit>,
    anomaly: Option<Anomaly>,
    safeguard: Label,
    window: Option<RaceWindow>,
}

/// Returns `None` unless there are two instances, one to three rows and no queue.
pub(super) fn view(system: &Programs, names: &Names, timeline: &Timeline<Programs>) -> Option<LanesView> {
    let (code, world) = (&*system.code, timeline.world());
    let instances: Vec<ProcessId> = code.config.services.iter().flat_map(|it| it.instance_nodes.clone()).collect();
    let actors: [ProcessId; 2] = instances.try_into().ok()?;
    let has_track = |store: &ProcessId| code.rows.iter().any(|row| code.store_of(row) == Some(*store));
    let stores_fit = code.config.queue_node.is_none()
        && code.config.database_node.iter().chain(&code.config.cache_node).all(has_track);
    if !stores_fit || !(1..=TRACKS_MAX).contains(&code.rows.len()) {
        return None;
    }
    let initial = |value: i64| vec![ValueCell { text: value.to_string(), ..ValueCell::default() }];
    let versions = code.rows.iter().map(|row| initial(row.value)).collect();
    let (steps, latest, in_transaction, needs_snapshot, commits, anomaly, safeguard, window) = Default::default();
    let mut builder = Builder {
        code,
        names,
        actors,
        steps,
        versions,
        latest,
        in_transaction,
        is_stopped: [false; 2],
        needs_snapshot,
        commits,
        anomaly,
        safeguard,
        window,
    };
    let journal = &world.monitor().journal;
    let since = journal.complete_since(actors[0]).max(journal.complete_since(actors[1]));
    let mut lines = actors.map(|actor| journal.of(actor).filter(|(at, _)| *at >= since).peekable());
    let mut first_values: Option<Vec<_>> = None;
    for event in timeline.trace().until(timeline.now()) {
        if first_values.is_none() && event.at >= since {
            builder.steps.clear();
            builder.commits.clear();
            first_values = Some(builder.versions.iter().map(|versions| versions.last().cloned()).collect());
        }
        for (lane, lines) in lines.iter_mut().enumerate() {
            // A note can precede the lines that run in the same step, as a retry does. So does the end of a pause.
            let is_event_first = builder.is_stopped[lane] || matches!(event.kind, EventKind::Noted(_));
            let is_due = |at: Time| at < event.at || (at == event.at && !is_event_first);
            while let Some((_, line)) = lines.next_if(|(at, _)| is_due(*at)) {
                builder.add_line(lane, line);
            }
        }
        builder.add_event(event);
    }
    for (lane, lines) in lines.into_iter().enumerate() {
        lines.for_each(|(_, line)| builder.add_line(lane, line));
    }
    // The last rows are left out if only other versions of the programs use them.
    let programs = actors.iter().filter_map(|actor| current_program(code, world, *actor));
    let used = programs
        .flat_map(|(service, version)| code.program(service, version))
        .filter_map(|line| line.step.row().map(usize::from));
    let touched = builder.steps.iter().filter_map(|step| Some(step.access?.1));
    let first_of_store = |store| code.rows.iter().position(|row| code.store_of(row) == store);
    let needed = [code.config.database_node, code.config.cache_node].into_iter().filter_map(first_of_store);
    let count = used.chain(touched).chain(needed).max().unwrap_or_default() + 1;
    let tracks = code.rows[..count].iter().zip(first_values?).map(|(row, initial)| Track {
        name: vec![row.name.to_string()],
        owners: code.store_of(row).into_iter().collect(),
        initial,
        lease_left: None,
    });
    let upcoming = actors.map(|actor| upcoming(code, world, actor));
    let Builder { steps, anomaly, safeguard, window, .. } = builder;
    let (tracks, guarantee) = (tracks.collect(), guarantee(code, world, actors));
    Some(LanesView { actors, tracks, steps, upcoming, anomaly, safeguard, guarantee, window })
}

/// Says what the programs can rely on.
fn guarantee(code: &Code, world: &World<Programs>, actors: [ProcessId; 2]) -> Label {
    let programs = actors.iter().filter_map(|actor| current_program(code, world, *actor));
    let mut lines = programs.flat_map(|(service, version)| code.program(service, version));
    if lines.clone().any(|line| line.undo) {
        return label!(
            "a saga: each step commits by itself, and is undone if a later one fails",
            "a saga: each step commits by itself"
        );
    }
    if !lines.any(|line| line.step == Step::Begin) {
        return label!("no transaction: each write takes effect by itself");
    }
    let level = sql::isolation_name(code.config.isolation_level);
    match code.config.isolation_level {
        Isolation::ReadCommitted => label!("{level}: a row that was read can still change"),
        Isolation::RepeatableRead => label!("{level}: each transaction reads its own snapshot"),
        Isolation::Serializable => label!("{level}: snapshots, and a check for conflicts"),
    }
}

/// Returns the index of an instance's service, and the version that it runs.
fn current_program(code: &Code, world: &World<Programs>, actor: ProcessId) -> Option<(u8, u8)> {
    let service = code.config.service_index_of_node(actor)?;
    Some((service, Service::versions(code, service, super::disk_in(world, actor)).0))
}

/// Returns the lines that an instance has yet to run: all of them, before its first request.
fn upcoming(code: &Code, world: &World<Programs>, actor: ProcessId) -> Vec<Label> {
    let latest = world.monitor().journal.of(actor).next_back();
    let request = world.process(actor).and_then(ProgramsProcess::service).and_then(|it| it.requests.first());
    let (program, first) = match (request, latest, current_program(code, world, actor)) {
        (Some(request), ..) if request.verdict.is_none() => {
            let has_run = latest.is_some_and(|(_, it)| (it.order, it.line) == (request.order.number, request.line));
            (request.program, request.line + usize::from(has_run))
        }
        (None, None, Some(program)) => (program, 0),
        _ => return Vec::new(),
    };
    let lines = code.program(program.0, program.1).iter().skip(first).filter(|line| !line.undo);
    lines.map(|line| sql::statement(code, line, None)).collect()
}

impl Builder<'_> {
    fn lane_of(&self, id: ProcessId) -> Option<usize> {
        self.actors.iter().position(|actor| *actor == id)
    }

    fn has_snapshots(&self) -> bool {
        self.code.config.isolation_level != Isolation::ReadCommitted
    }

    /// Returns whether a lane's access is the first of a transaction that has a snapshot.
    fn take_snapshot(&mut self, lane: usize) -> bool {
        core::mem::take(&mut self.needs_snapshot[lane]) && self.in_transaction[lane]
    }

    fn track_of(&self, name: &str) -> usize {
        self.code.rows.iter().position(|row| *row.name == *name).unwrap_or_default()
    }

    fn push(&mut self, lane: Option<usize>, text: Label, tone: Tone) -> &mut LaneStep {
        self.steps.push_mut(LaneStep { lane, text, tone, ..LaneStep::default() })
    }

    fn add_line(&mut self, lane: usize, executed: &ExecutedLine) {
        let line = &self.code.program(executed.program.0, executed.program.1)[executed.line];
        if executed.is_skipped && line.step != Step::Stop {
            return;
        }
        let is_compensating = self.latest[lane].1;
        if line.undo && !is_compensating {
            self.push(Some(lane), label!("compensating transactions:", "compensates:"), Tone::Remark);
        }
        self.latest[lane] = (line.step.row().map(usize::from), line.undo);
        self.in_transaction[lane] |= line.step == Step::Begin;
        self.needs_snapshot[lane] |= line.step == Step::Begin && self.has_snapshots();
        let is_statement = line.step.row().is_some() || matches!(line.step, Step::Begin | Step::Commit);
        let tone = if is_statement { Tone::Statement } else { Tone::Remark };
        let stops = line.step == Step::Stop;
        let step = self.push(Some(lane), sql::statement(self.code, line, Some(executed)), tone);
        match &line.step {
            Step::Begin => step.activity = Some(Activity::InTransaction),
            Step::HandOut(item) => step.effect = Some(item.to_string()),
            _ if stops && !executed.is_skipped => step.activity = Some(Activity::Idle),
            _ => {}
        }
    }

    /// Returns the step of a lane's statement that a store is running, and moves it to the end, where it takes effect.
    /// A statement that has waited for a lock gets a second step.
    fn running(&mut self, lane: usize) -> &mut LaneStep {
        let is_sent = |step: &LaneStep| step.lane == Some(lane) && step.tone == Tone::Statement;
        let sent = self.steps.iter().rposition(is_sent).filter(|index| self.steps[*index].access.is_none());
        let activity = Some(if self.in_transaction[lane] { Activity::InTransaction } else { Activity::Idle });
        match sent {
            // Behind a crash or a pause it stays where it was sent.
            Some(index) if self.steps[index + 1..].iter().any(|step| step.lane == Some(lane) && !step.turns_stale) => {
                &mut self.steps[index]
            }
            Some(index) => {
                let step = self.steps.remove(index);
                self.steps.push_mut(step)
            }
            None => {
                let step = self.push(Some(lane), label!("gets the lock", "has the lock"), Tone::Remark);
                step.activity = activity;
                step
            }
        }
    }

    fn add_event(&mut self, event: &Event<Programs>) {
        let Some(who) = event.process else { return };
        let (lane, name) = (self.lane_of(who), self.names.of(who));
        let (verb, activity) = match &event.kind {
            EventKind::Noted(note) => return self.add_note(lane, note),
            // Only the response names the version that was read.
            EventKind::Sent {
                to,
                message: Message::Response { response: Response::RowValue(value, version), .. },
                ..
            } => {
                return self.add_read_version(*to, *value, *version);
            }
            EventKind::Violated(_) => return self.add_violation(),
            EventKind::Crashed { .. } => ("crashes", Activity::Down),
            EventKind::Paused { .. } => ("is paused", Activity::Paused(false)),
            EventKind::Restarted { .. } => ("restarts", Activity::Idle),
            EventKind::Resumed { .. } if lane.is_some_and(|lane| self.in_transaction[lane]) => {
                ("resumes", Activity::InTransaction)
            }
            EventKind::Resumed { .. } => ("resumes", Activity::Idle),
            _ => return,
        };
        let is_stopped = matches!(activity, Activity::Down | Activity::Paused(_));
        if let Some(lane) = lane {
            self.is_stopped[lane] = is_stopped;
            self.in_transaction[lane] &= activity != Activity::Down;
        }
        let text = if lane.is_some() { label!("{name} {verb}", "{verb}") } else { label!("{name} {verb}") };
        let track = self.code.rows.iter().position(|row| self.code.store_of(row) == Some(who));
        let step = self.push(lane, text, if is_stopped { Tone::Fault } else { Tone::Remark });
        (step.store_change, step.activity) = (track.map(|track| (track, activity)), lane.map(|_| activity));
    }

    fn add_note(&mut self, at_lane: Option<usize>, note: &Note) {
        match note {
            Note::RowAccessed(by, row, access, value, _) if let Some(lane) = self.lane_of(*by) => {
                self.add_access(lane, self.track_of(row), *access, *value);
            }
            Note::RowValueTooLow(by, row, value) if let Some(lane) = self.lane_of(*by) => {
                let track = self.track_of(row);
                self.running(lane).access = Some((Access::Rejected, track));
                let name = &self.code.rows[track].name;
                let lack = if *value == 0 { "no" } else { "not enough" };
                let text = label!("{lack} {name}: 0 rows updated", "{lack} {name} left", "{lack} {name}", "0 rows");
                self.push(Some(lane), text, Tone::Fault);
            }
            Note::BlockedOnLock(by, row, holder) if let Some(lane) = self.lane_of(*by) => {
                let (track, holder) = (self.track_of(row), self.names.of(*holder));
                let takes_snapshot = self.take_snapshot(lane);
                let step = self.running(lane);
                (step.access, step.activity) = (Some((Access::Blocked, track)), Some(Activity::Waiting));
                step.takes_snapshot = takes_snapshot;
                self.push(Some(lane), label!("waits for {holder}’s lock", "waits"), Tone::Remark);
            }
            Note::Committed { client, reads, writes } if let Some(lane) = self.lane_of(*client) => {
                self.add_commit(lane, reads, writes);
            }
            Note::StatementRejected(by, failure) if let Some(lane) = self.lane_of(*by) => {
                self.add_rejection(lane, failure);
            }
            Note::RolledBack(by, is_idle) if let Some(lane) = self.lane_of(*by) => {
                self.in_transaction[lane] = false;
                if *is_idle {
                    let is_stopped = |step: &&LaneStep| step.lane == Some(lane) && step.activity.is_some();
                    let activity = self.steps.iter().rfind(is_stopped).and_then(|step| step.activity);
                    let step = self.push(Some(lane), label!("idle too long: rolled back", "rolled back"), Tone::Fault);
                    step.activity = activity.filter(|it| matches!(it, Activity::Down | Activity::Paused(_)));
                    step.activity.get_or_insert_default();
                }
            }
            Note::RequestAttemptStarted(_, true) => _ = self.push(at_lane, label!("retries"), Tone::Remark),
            Note::RequestFinished { response, .. } if let Some(lane) = at_lane => {
                (self.latest[lane].1, self.in_transaction[lane]) = (false, false);
                if let Response::Failed(Failure::Timeout(_), _) = response {
                    self.push(at_lane, label!("times out"), Tone::Fault).activity = Some(Activity::Idle);
                }
            }
            _ => {}
        }
    }

    fn add_access(&mut self, lane: usize, track: usize, access: RowAccess, value: i64) {
        let is_empty_set = self.code.rows[track].kind == RowKind::Set && value == 0;
        let locks_nothing = is_empty_set && access == RowAccess::ReadForUpdate;
        let (access, text) = match access {
            RowAccess::ReadForUpdate if !is_empty_set => (Access::LockingRead, value.to_string()),
            RowAccess::Read | RowAccess::ReadForUpdate => (Access::Read, value.to_string()),
            // An insert holds no lock that others could see, unless there is a unique index.
            RowAccess::Insert if !self.code.config.has_unique_index => (Access::Write, "+1".to_owned()),
            RowAccess::Insert => (Access::Lock, "+1".to_owned()),
            _ => (Access::Lock, value.to_string()),
        };
        let takes_snapshot = self.take_snapshot(lane);
        let step = self.running(lane);
        (step.access, step.takes_snapshot) = (Some((access, track)), takes_snapshot);
        step.held = Some(ValueCell { text, writer: Some(lane), is_uncommitted: true, ..ValueCell::default() });
        if locks_nothing {
            self.push(Some(lane), label!("no rows, so nothing is locked", "no rows to lock"), Tone::Warning);
        }
    }

    fn add_read_version(&mut self, reader: ProcessId, value: i64, version: u32) {
        let lane = self.lane_of(reader);
        let Some(step) = self.steps.iter_mut().rfind(|step| step.lane == lane && step.access.is_some()) else { return };
        let read = step.access.and_then(|(_, track)| self.versions[track].get(version as usize));
        // Any other value is its own write.
        if let Some(read) = read.filter(|read| read.text == value.to_string()) {
            step.held = Some(read.clone());
        }
    }

    fn add_commit(&mut self, lane: usize, reads: &[RowVersion], writes: &[RowVersion]) {
        let is_explicit = self.in_transaction[lane] && self.latest[lane].0.is_none();
        let mut stored = Vec::new();
        for write in writes {
            let cell = ValueCell { text: write.value.to_string(), writer: Some(lane), ..ValueCell::default() };
            let track = self.track_of(&write.row);
            // After a disk is wiped, the numbers start again.
            self.versions[track].resize(write.version as usize, ValueCell::default());
            self.versions[track].push(cell.clone());
            stored.push((track, Some(cell)));
        }
        let access = stored.first().map(|(track, _)| (Access::Write, *track));
        if is_explicit {
            self.in_transaction[lane] = false;
            let step = self.running(lane);
            step.activity = step.activity.or(Some(Activity::Idle));
            (step.access, step.stored) = (access, stored);
        } else if let Some(step) = self.steps.iter_mut().rfind(|step| step.lane == Some(lane) && step.access.is_some())
            && access.is_some()
        {
            (step.access, step.held, step.stored) = (access, None, stored);
        }
        let commit =
            Commit { lane, reads: reads.to_vec(), writes: writes.to_vec(), is_compensation: self.latest[lane].1 };
        self.find_anomaly(&commit);
        self.note_stale_read(lane, writes);
        self.commits.push(commit);
    }

    fn add_rejection(&mut self, lane: usize, failure: &Failure) {
        let text = match failure {
            Failure::ConcurrentUpdate(_) if !self.in_transaction[lane] => label!("0 rows updated", "0 rows"),
            Failure::ConcurrentUpdate(_) | Failure::NotSerializable => {
                label!("serialization failure (40001)", "aborted (40001)", "aborted")
            }
            Failure::Deadlock => label!("deadlock detected (40P01)", "deadlock"),
            Failure::UniqueViolation(_) => label!("unique violation (23505)", "duplicate key"),
            _ => label!("the statement fails", "fails"),
        };
        if matches!(failure, Failure::ConcurrentUpdate(_) | Failure::NotSerializable | Failure::UniqueViolation(_)) {
            let (me, other) = (self.names.of(self.actors[lane]), self.names.of(self.actors[1 - lane]));
            self.safeguard =
                label!("the database refused {me}, which conflicted with {other}", "the database refused {me}");
        }
        let track = self.latest[lane].0.unwrap_or(if lane == 0 { 0 } else { self.code.rows.len() - 1 });
        self.in_transaction[lane] = false;
        let step = self.running(lane);
        (step.access, step.activity) = (Some((Access::Rejected, track)), Some(Activity::Idle));
        if step.tone == Tone::Statement {
            self.push(Some(lane), text, Tone::Fault);
        } else {
            (step.text, step.tone) = (text, Tone::Fault);
        }
    }
}
