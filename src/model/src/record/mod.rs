//! Indexes built while a branch is simulated, so that drawing never scans the whole trace: lanes, cuts, marks, the
//! client history and violations.
//!
//! It only reads the trace, each event once.

pub(crate) mod availability;
pub(crate) mod flights;
mod lane;

use core::cell::RefCell;

use litemap::LiteMap;
use sim::{By, Event, EventId, EventKind, OpId, ProcessId, Time, Trace};

use self::availability::AvailabilityTracker;
use self::flights::Flights;
use self::lane::Lane;
use crate::collections::chunked::ChunkedVec;
use crate::invariants::InvariantViolation as _;
use crate::op::{OpRecord, Outcome};
use crate::protocol_view::{ProtocolView, TimelineChange};
use crate::view::{CutSpan, OpEnd, OpSpan, Role, RoleSpan, Status};
use crate::words;

/// The record of one branch.
#[derive(Clone, Debug, Default)]
pub(crate) struct Record {
    /// The number of trace events processed.
    events: usize,
    pub(crate) lanes: Vec<Lane>,
    pub(crate) cuts: Vec<CutSpan>,
    /// For each cut, its links that are not healed yet.
    open: Vec<Vec<(ProcessId, ProcessId)>>,
    pub(crate) marks: Vec<EventId>,
    /// The external actions, except requests to clients.
    pub(crate) actions: Vec<EventId>,
    pub history: Vec<OpRecord>,
    /// Each client's operations, as the timeline shows them.
    pub(crate) spans: Vec<ChunkedVec<OpSpan>>,
    /// For each process, the index in `history` of each operation, by sequence number.
    ops: Vec<LiteMap<u32, usize>>,
    /// For each invariant, the time and event of its first violation.
    pub(crate) violations: Vec<Option<(Time, EventId)>>,
    /// The events at which servers entered new epochs, with those epochs.
    pub(crate) epochs: Vec<(EventId, u64)>,
    pub(crate) availability: AvailabilityTracker,
    /// Built on demand.
    pub(crate) flights: RefCell<Flights>,
}

impl Record {
    pub(crate) fn new<P: ProtocolView>(protocol: &P) -> Self {
        let servers = protocol.server_count();
        Self {
            lanes: vec![Lane::default(); usize::from(servers)],
            spans: vec![ChunkedVec::default(); usize::from(protocol.population() - servers)],
            ops: vec![LiteMap::new(); usize::from(protocol.population())],
            availability: AvailabilityTracker::new(protocol),
            violations: vec![None; P::INVARIANTS.len()],
            ..Self::default()
        }
    }

    /// Processes the events since the last call.
    pub(crate) fn follow<P: ProtocolView>(&mut self, protocol: &P, trace: &Trace<P>) {
        for event in trace.since(self.events) {
            // Four events in five are of these kinds, and nothing is kept of them.
            if matches!(event.kind, EventKind::Sent { .. } | EventKind::Delivered { .. } | EventKind::TimerFired { .. })
            {
                continue;
            }
            self.availability.flush_before(event.at, &self.lanes);
            self.process_event(event);
            self.availability.process_event(protocol, event);
        }
        self.availability.flush(&self.lanes);
        self.events = trace.len();
    }

    pub(crate) fn op(&self, id: OpId) -> Option<&OpRecord> {
        self.history.get(self.index_of(id)?)
    }

    fn op_mut(&mut self, id: OpId) -> Option<&mut OpRecord> {
        let position = self.index_of(id)?;
        self.history.get_mut(position)
    }

    fn index_of(&self, id: OpId) -> Option<usize> {
        self.ops.get(id.client.index())?.get(&id.seq).copied()
    }

    /// The last operation that a client had begun by a moment.
    fn latest(&self, client: ProcessId, at: Time) -> Option<&OpRecord> {
        let begun = self.history.partition_point(|record| record.invoked_at <= at);
        self.history[..begun].iter().rev().find(|record| record.id.client == client)
    }

    /// The operation that a client waits for at a moment.
    pub(crate) fn pending(&self, client: ProcessId, at: Time) -> Option<&OpRecord> {
        let latest = self.latest(client, at)?;
        let open = latest.completion.as_ref().is_none_or(|(end, _)| *end > at);
        open.then_some(latest)
    }

    /// Returns a client's latest outcome as of `at`. Its latest write takes precedence over later reads, unless the
    /// last read failed.
    pub(crate) fn last_outcome(&self, client: ProcessId, at: Time) -> Option<&Outcome> {
        let begun = self.history.partition_point(|record| record.invoked_at <= at);
        let own = self.history[..begun].iter().rev().filter(|record| record.id.client == client);
        let mut ended = own.filter_map(|record| {
            let (end, outcome) = record.completion.as_ref()?;
            (*end <= at).then_some((record.op.is_write(), outcome))
        });
        let last = ended.next()?;
        let changed = if last.0 || matches!(last.1, Outcome::Unknown | Outcome::Refused) {
            None
        } else {
            ended.find(|(changes, _)| *changes)
        };
        Some(changed.unwrap_or(last).1)
    }

    fn process_event<P: ProtocolView>(&mut self, event: &Event<P>) {
        let at = event.at;
        match &event.kind {
            EventKind::Started => self.change_band(event, |_| (Status::Up, Role::Follower, 0)),
            EventKind::Crashed { .. } => self.change_band(event, |band| (Status::Down, band.role, band.epoch)),
            EventKind::Restarted { .. } => self.change_band(event, |band| (Status::Up, Role::Follower, band.epoch)),
            EventKind::Paused { .. } => self.change_band(event, |band| (Status::Paused, band.role, band.epoch)),
            EventKind::Resumed { .. } => self.change_band(event, |band| (Status::Up, band.role, band.epoch)),
            EventKind::Wiped { .. } => self.change_band(event, |band| (band.status, band.role, 0)),
            EventKind::Noted(note) => match event.process.and_then(|who| P::timeline_change(who, note)) {
                Some(TimelineChange::RoleChanged(role, epoch)) => {
                    let lane = event.process.and_then(|who| self.lanes.get(who.index()));
                    if lane.and_then(|lane| lane.bands.last()).is_some_and(|last| last.epoch < epoch) {
                        self.epochs.push((event.id, epoch));
                    }
                    self.change_band(event, |_| (Status::Up, role, epoch));
                }
                Some(TimelineChange::Committed) => self.record_commit(event.process, at),
                Some(TimelineChange::Appended { id, index, epoch }) => {
                    if let Some(record) = self.op_mut(id) {
                        record.log_indexes_and_epochs.push((index, epoch));
                    }
                }
                None => {}
            },
            EventKind::Cut { by, sides, links } => {
                self.cuts.push(CutSpan { event: event.id, from: at, to: None, author: *by, sides: sides.clone() });
                self.open.push(links.clone());
            }
            EventKind::Healed { links, .. } => self.heal(at, links),
            EventKind::Invoked { id, op } => {
                self.ops[id.client.index()].insert(id.seq, self.history.len());
                self.history.push(OpRecord {
                    id: *id,
                    op: op.clone(),
                    invoked_at: at,
                    invoke_event: event.id,
                    completion: None,
                    completion_event: None,
                    log_indexes_and_epochs: Vec::new(),
                });
                if let Some(spans) = self.spans_of(event.process) {
                    spans.push(OpSpan { label: P::op_label(op), from: at, invoke_event: event.id, completion: None });
                }
            }
            EventKind::Completed { id, outcome } => {
                if let Some(record) = self.op_mut(*id) {
                    record.completion = Some((at, outcome.clone()));
                    record.completion_event = Some(event.id);
                }
                // A client has only one pending operation.
                if let Some(span) = self.spans_of(event.process).and_then(ChunkedVec::last_mut) {
                    let (verdict, text) = words::verdict(outcome);
                    span.completion = Some(OpEnd { at, event: event.id, verdict, result_label: text });
                }
            }
            EventKind::Violated(violation) => {
                self.violations[violation.invariant_index()].get_or_insert((at, event.id));
            }
            _ => {}
        }
        let action = is_external_action::<P>(event);
        if action {
            self.actions.push(event.id);
        }
        let routine = P::DESCRIPTOR.has_frequent_crashes
            && matches!(
                event.kind,
                EventKind::Crashed { by: By::Lesson, .. } | EventKind::Restarted { by: By::Lesson }
            );
        if (action && !routine) || matches!(event.kind, EventKind::Violated(_)) {
            self.marks.push(event.id);
        }
    }

    /// Ends a server's band and begins the next. Of several simultaneous changes, the last wins.
    fn change_band<P: ProtocolView>(&mut self, event: &Event<P>, next: impl Fn(RoleSpan) -> (Status, Role, u64)) {
        let Some(lane) = event.process.and_then(|who| self.lanes.get_mut(who.index())) else { return };
        let at = event.at;
        let fresh = RoleSpan { from: at, to: at, status: Status::Up, role: Role::Follower, epoch: 0 };
        let last = lane.bands.last().copied().unwrap_or(fresh);
        let (status, role, epoch) = next(last);
        if (last.status, last.role, last.epoch) == (status, role, epoch) && !lane.bands.is_empty() {
            return;
        }
        if last.from == at {
            lane.bands.pop();
        }
        if let Some(last) = lane.bands.last_mut() {
            last.to = at;
        }
        lane.bands.push(RoleSpan { status, role, epoch, ..fresh });
    }

    fn spans_of(&mut self, client: Option<ProcessId>) -> Option<&mut ChunkedVec<OpSpan>> {
        self.spans.get_mut(client?.index().checked_sub(self.lanes.len())?)
    }

    fn record_commit(&mut self, who: Option<ProcessId>, at: Time) {
        if let Some(lane) = who.and_then(|who| self.lanes.get_mut(who.index()))
            && lane.commits.last() != Some(&at)
        {
            lane.commits.push(at);
        }
    }

    fn heal(&mut self, at: Time, links: &[(ProcessId, ProcessId)]) {
        for (cut, open) in self.cuts.iter_mut().zip(&mut self.open).filter(|(cut, _)| cut.to.is_none()) {
            open.retain(|link| !links.contains(link));
            if open.is_empty() {
                cut.to = Some(at);
            }
        }
    }
}

/// Returns whether an event is an external action other than a request or a refused action.
fn is_external_action<P: ProtocolView>(event: &Event<P>) -> bool {
    event.kind.author().is_some() && !matches!(event.kind, EventKind::Requested { .. } | EventKind::Refused { .. })
}
