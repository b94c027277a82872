//! One transfer as a sequence diagram, read from the trace.

use model::Outcome;
use model::headline::format_span;
use model::view::Role;
use model::view::scene::{CommitArrow, CommitLane, CommitSequence, CommitSpan, CommitStep, Label, Tone};
use model::words::Names;
use sim::{Event, EventId, EventKind as Kind, ProcessId, Span, Time, Timeline};

use super::{account_state, harm};
use crate::config::RETRY_INTERVAL;
use crate::current_state::current_monitor;
use crate::invariants::Transfer;
use crate::{Account, Authority, Commit, CommitProcess, LocalState, Message, Method, Note, Payment};

/// The most events that are searched for a transfer, and then read.
const EVENTS_MAX: usize = 30_000;

/// A message whose arrow has no end yet.
struct Flight {
    sent: EventId,
    lane: CommitLane,
    row: usize,
    text: &'static str,
    to: ProcessId,
    is_decision: bool,
}

/// Collects the rows. Things that happen at the same time in different lanes share one.
struct Builder<'a> {
    system: &'a Commit,
    names: &'a Names,
    payment: Payment,
    sequence: CommitSequence,
    /// The time of the last row.
    row_time: Option<Time>,
    /// The messages about this transfer that haven't arrived, each with its lane, its row, its label and its receiver.
    in_flight: Vec<Flight>,
    /// The time at which the first message was sent, and the time that it took.
    first_message: (Option<Time>, Option<Span>),
    /// The time of the coordinator's latest crash.
    crashed_at: Option<Time>,
    /// The time at which each lock was taken, and at which it was released.
    lock_times: Vec<(Time, Option<Time>)>,
    /// The payments that have had to wait for its locks.
    blocked: Vec<Payment>,
    /// Whether a database has decided alone at its deadline.
    has_guess: bool,
    /// The coordinator that is in charge of the transfer.
    coordinator: Option<ProcessId>,
    /// The lane, the row and the time of each crash after which a database hasn't found its lock again.
    unrecovered: Vec<(CommitLane, usize, Time)>,
}

/// Shows the transfer that has been in doubt for longest, or else the latest.
pub(super) fn sequence(system: &Commit, names: &Names, timeline: &Timeline<Commit>) -> CommitSequence {
    let (world, trace) = (timeline.world(), timeline.trace());
    let monitor = current_monitor(system, world);
    let transfers = || monitor.transfers.iter();
    let in_doubt = transfers().filter(|transfer| transfer.states.contains(&Some(LocalState::Prepared)));
    let stuck = in_doubt.min_by_key(|transfer| transfer.first_seen);
    let start =
        trace.until(stuck.map_or(timeline.now(), |it| it.first_seen)).rev().take(EVENTS_MAX).find_map(|event| {
            let Kind::Noted(Note::Begins(payment)) = event.kind else { return None };
            stuck.is_none_or(|transfer| transfer.payment == payment).then_some((event, payment))
        });
    let row = start.map_or(0, |(_, payment)| payment.payer.row());
    let accounts = [0, 1].map(|side| account_state(system, world, Account::new(side, row)));
    let sequence = CommitSequence { accounts, ..CommitSequence::default() };
    let Some((begin, payment)) = start else { return sequence };

    let (row_time, in_flight, first_message, crashed_at, lock_times, blocked) = Default::default();
    let mut builder = Builder {
        system,
        names,
        payment,
        sequence,
        row_time,
        in_flight,
        first_message,
        crashed_at,
        lock_times,
        blocked,
        has_guess: false,
        coordinator: begin.process,
        unrecovered: Vec::new(),
    };
    for id in system.cluster.databases() {
        let earlier = trace.until(begin.at).rev().take(EVENTS_MAX).filter(|event| event.id < begin.id);
        builder.show_earlier_fault(id, earlier.filter(|event| event.process == Some(id)), begin.at);
    }
    let events = trace.since(begin.id.0 as usize).take_while(|event| event.at <= timeline.now());
    events.take(EVENTS_MAX).for_each(|event| builder.read(event, begin.at));
    if let Some(transfer) = transfers().find(|transfer| transfer.payment == payment) {
        let is_queued = system.cluster.databases().map(|id| {
            world
                .process(id)
                .and_then(CommitProcess::database)
                .is_some_and(|it| it.waiting.iter().any(|it| it.0 == payment))
        });
        builder.conclude(transfer, is_queued, timeline.now());
    }
    builder.label_locks();
    builder.sequence
}

/// Says what has become of a payment that needs the transfer's lock.
fn describe_next(payment: Payment, what: &str) -> Label {
    let (amount, kind) = (payment.amount, if payment.is_transfer { "transfer" } else { "purchase" });
    vec![format!("€{amount} {kind} {what}"), format!("€{amount} {what}")]
}

fn label(wordings: &[&str]) -> Label {
    wordings.iter().map(|&text| text.to_owned()).collect()
}

impl Builder<'_> {
    fn lane_of(&self, id: ProcessId) -> Option<CommitLane> {
        match self.system.cluster.side_of(id) {
            Some(side) => Some([CommitLane::Left, CommitLane::Right][side]),
            None => (id.0 < self.system.cluster.coordinator_count).then_some(CommitLane::Middle),
        }
    }

    /// Returns the row of a moment, adding one if that moment is new.
    fn row(&mut self, at: Time) -> usize {
        if self.row_time.replace(at) != Some(at) {
            self.sequence.row_count += 1;
        }
        self.sequence.row_count - 1
    }

    fn step(&mut self, at: Time, lane: CommitLane, tone: Tone, text: Label) -> usize {
        let mut row = self.row(at);
        if self.sequence.steps.iter().any(|step| step.row == row && step.lane == lane) {
            (row, self.sequence.row_count) = (row + 1, row + 2);
        }
        self.sequence.steps.push(CommitStep { lane, row, text, tone });
        row
    }

    /// Adds a step, unless the lane has the same already.
    fn step_once(&mut self, at: Time, lane: CommitLane, tone: Tone, text: Label) {
        if self.sequence.steps.iter().all(|step| step.lane != lane || step.text != text) {
            self.step(at, lane, tone, text);
        }
    }

    fn read(&mut self, event: &Event<Commit>, began: Time) {
        let (at, lane) = (event.at, event.process.and_then(|id| self.lane_of(id)));
        match (&event.kind, lane) {
            (Kind::Noted(note), Some(lane)) => self.read_note(event, lane, note),
            // Inquiries would fill the picture, so only the first one to the other database is drawn.
            (Kind::Sent { message: Message::Inquiry(payment), to, .. }, Some(lane)) => {
                let text = vec![format!("asks {}", self.names.of(*to)), "asks".to_owned()];
                let is_first = self.sequence.steps.iter().all(|step| step.lane != lane || step.text != text);
                if *payment == self.payment && self.system.cluster.side_of(*to).is_some() && is_first {
                    let row = self.step(at, lane, Tone::Warning, text);
                    self.in_flight.push(Flight {
                        sent: event.id,
                        lane,
                        row,
                        text: "outcome?",
                        to: *to,
                        is_decision: false,
                    });
                }
            }
            (Kind::Sent { message, to, .. }, Some(lane)) => {
                let is_news = |text: &&str| {
                    self.in_flight.iter().all(|flight| (flight.lane, flight.text, flight.to) != (lane, text, *to))
                };
                let Some(text) = self.arrow_label(message).filter(is_news) else { return };
                let row = self.row(at);
                self.first_message.0.get_or_insert(at);
                let is_decision = matches!(message, Message::Decision { .. });
                self.in_flight.push(Flight { sent: event.id, lane, row, text, to: *to, is_decision });
            }
            (&Kind::Delivered { sent, .. }, Some(lane)) => self.arrive(at, sent, lane, false),
            (&Kind::Dropped { sent, to, .. }, _) => {
                self.lane_of(to).into_iter().for_each(|to| self.arrive(at, sent, to, true));
            }
            (Kind::Crashed { .. } | Kind::Restarted { .. }, Some(lane)) => self.read_fault(event, lane),
            (Kind::Paused { .. }, Some(lane)) => self.named_step(event, lane, Tone::Fault, "is paused", "paused"),
            (Kind::Resumed { .. }, Some(lane)) => self.named_step(event, lane, Tone::Remark, "resumes", "resumes"),
            (Kind::Wiped { .. }, Some(lane)) => self.named_step(event, lane, Tone::Fault, "loses its data", "erased"),
            (Kind::Completed { id, outcome: outcome @ (Outcome::Written | Outcome::Refused) }, _)
                if *id == self.payment.id =>
            {
                let word = if *outcome == Outcome::Written { "paid" } else { "failed" };
                let (payer, took) = (self.payment.payer.owner(), format_span(at.since(began)));
                let told = format!("{payer} is told “{word}” after {took}");
                let hop = self.first_message.1.map(format_span);
                let with_hop = hop
                    .iter()
                    .flat_map(|hop| [format!("{told}, on links that take {hop}"), format!("{told} ({hop} links)")]);
                self.sequence.verdict.0 = with_hop.chain([told.clone()]).collect();
            }
            _ => {}
        }
    }

    /// Returns the label of a message about this transfer.
    fn arrow_label(&self, message: &Message) -> Option<&'static str> {
        let is_saga = self.system.cluster.config.method == Method::Saga;
        let (payment, text) = match *message {
            Message::Prepare(payment) => (payment, "prepare"),
            Message::SagaStep(payment) => (payment, "update"),
            Message::Vote { payment, is_yes: true } => (payment, if is_saga { "done" } else { "yes" }),
            Message::Vote { payment, is_yes: false } => (payment, "no"),
            Message::Decision { payment, commits } => (payment, if commits { "commit" } else { "abort" }),
            _ => return None,
        };
        (payment == self.payment).then_some(text)
    }

    fn arrive(&mut self, at: Time, sent: EventId, lane: CommitLane, is_lost: bool) {
        let Some(place) = self.in_flight.iter().position(|flight| flight.sent == sent) else { return };
        let Flight { lane: from_lane, row: from_row, text, is_decision, .. } = self.in_flight.remove(place);
        if let (Some(sent_at), took @ None) = &mut self.first_message
            && !is_lost
        {
            *took = Some(at.since(*sent_at));
        }
        let arrow = CommitArrow { from: (from_lane, from_row), to: (lane, self.row(at)), text, is_lost, is_decision };
        self.sequence.arrows.push(arrow);
    }

    /// Adds a step that names the event's process, if there is room for that.
    fn named_step(&mut self, event: &Event<Commit>, lane: CommitLane, tone: Tone, does: &str, short: &str) {
        let name = event.process.map_or("", |id| self.names.of(id));
        self.step(event.at, lane, tone, vec![format!("{name} {does}"), short.to_owned()]);
    }

    /// Shows that a database is already down or paused as the transfer begins, given its earlier events, newest first.
    fn show_earlier_fault<'e>(
        &mut self,
        id: ProcessId,
        mut earlier: impl Iterator<Item = &'e Event<Commit>>,
        at: Time,
    ) {
        let state = earlier.find_map(|event| match event.kind {
            Kind::Crashed { .. } => Some(Some("down")),
            Kind::Paused { .. } => Some(Some("paused")),
            Kind::Restarted { .. } | Kind::Resumed { .. } | Kind::Noted(_) => Some(None),
            _ => None,
        });
        if let Some((state, lane)) = state.flatten().zip(self.lane_of(id)) {
            self.step(at, lane, Tone::Fault, vec![format!("{} is {state}", self.names.of(id)), state.to_owned()]);
        }
    }

    fn begin_lock(&mut self, lane: CommitLane, from: usize, at: Time) {
        self.sequence.locks.push(CommitSpan { lane, from, to: None });
        self.lock_times.push((at, None));
    }

    fn has_lock(&self, lane: CommitLane) -> bool {
        self.sequence.locks.iter().any(|lock| lock.lane == lane && lock.to.is_none())
    }

    fn end_lock(&mut self, lane: CommitLane, row: usize, at: Time) {
        end_span(&mut self.sequence.locks, lane, row);
        for (_, (_, end)) in self.sequence.locks.iter().zip(&mut self.lock_times).filter(|(lock, _)| lock.lane == lane)
        {
            end.get_or_insert(at);
        }
    }

    /// Ends a lock at the crash that it didn't survive, if there was one.
    fn end_lost_lock(&mut self, lane: CommitLane) {
        if let Some(&(_, row, at)) = self.unrecovered.iter().find(|crash| crash.0 == lane) {
            self.end_lock(lane, row, at);
        }
        self.unrecovered.retain(|crash| crash.0 != lane);
    }

    fn read_fault(&mut self, event: &Event<Commit>, lane: CommitLane) {
        let name = event.process.map_or("", |id| self.names.of(id));
        if lane == CommitLane::Middle && event.process != self.coordinator {
            let (tone, does) = if matches!(event.kind, Kind::Crashed { .. }) {
                (Tone::Fault, "crashes")
            } else {
                (Tone::Remark, "restarts")
            };
            return self.named_step(event, lane, tone, does, does);
        }
        let is_one_of_several = lane == CommitLane::Middle && self.system.cluster.is_replicated();
        if matches!(event.kind, Kind::Crashed { .. }) {
            let is_decided = self.sequence.steps.iter().any(|step| step.lane == lane && step.tone == Tone::Statement);
            let is_undecided = lane == CommitLane::Middle && !is_decided;
            let is_saga = self.system.cluster.config.method == Method::Saga;
            let when = if is_undecided && !is_saga { " before it decides" } else { "" };
            let text = vec![format!("{name} crashes{when}"), format!("{name} crashes"), "crashes".to_owned()];
            let from = self.step(event.at, lane, Tone::Fault, text);
            self.crashed_at = Some(event.at).filter(|_| lane == CommitLane::Middle).or(self.crashed_at);
            self.sequence.outages.push(CommitSpan { lane, from, to: None });
            self.unrecovered.push((lane, from, event.at));
        } else {
            let mut text = vec![format!("{name} restarts"), "restarts".to_owned()];
            if lane == CommitLane::Middle && !is_one_of_several {
                self.add_outage_length(&mut text, event.at);
            }
            let row = self.step(event.at, lane, Tone::Remark, text);
            if !is_one_of_several {
                end_span(&mut self.sequence.outages, lane, row);
            }
        }
    }

    /// Adds a longest wording, which says how long there was no coordinator.
    fn add_outage_length(&mut self, text: &mut Label, at: Time) {
        if let Some(crash) = self.crashed_at.take() {
            text.insert(0, format!("{} after {}", text[0], format_span(at.since(crash))));
        }
    }

    /// Writes the length of each lock that has ended beside its bar, in the free row that is nearest to its middle. Rows
    /// aren't to scale.
    fn label_locks(&mut self) {
        for (lock, (from, to)) in self.sequence.locks.iter().zip(&self.lock_times) {
            let (Some(last), Some(to)) = (lock.to, to) else { continue };
            let is_free =
                |row: &usize| self.sequence.steps.iter().all(|step| (step.lane, step.row) != (lock.lane, *row));
            if let Some(row) = (lock.from..last).filter(is_free).min_by_key(|row| (2 * row).abs_diff(lock.from + last))
            {
                let length = format_span(to.since(*from));
                let text = vec![format!("locked for {length}"), format!("locked {length}"), length];
                self.sequence.steps.push(CommitStep { lane: lock.lane, row, text, tone: Tone::Warning });
            }
        }
    }

    fn read_note(&mut self, event: &Event<Commit>, lane: CommitLane, note: &Note) {
        let (at, name) = (event.at, event.process.map_or("", |id| self.names.of(id)));
        match *note {
            Note::RoleChanged(Role::Leader, _) => {
                self.coordinator = event.process;
                let mut text = vec![format!("{name} takes over")];
                self.add_outage_length(&mut text, at);
                let row = self.step(at, lane, Tone::Warning, text);
                end_span(&mut self.sequence.outages, lane, row);
            }
            Note::WaitsForLock { payment, holder } if holder == self.payment => {
                let (payer, again) = (payment.payer.owner(), self.blocked.contains(&payment));
                let text = match again {
                    true => vec![format!("{payer}'s retry waits too"), "retry waits".to_owned()],
                    false => describe_next(payment, "waits"),
                };
                self.blocked.push(payment);
                self.step_once(at, lane, Tone::Fault, text);
            }
            Note::Finished { payment, commits: true, .. } if self.blocked.contains(&payment) => {
                let text = describe_next(payment, "paid");
                self.step_once(at, lane, Tone::Remark, text);
            }
            _ if note.payment() != Some(self.payment) => {}
            Note::Begins(payment) => {
                let text = vec![format!(
                    "{} pays {} €{}",
                    payment.payer.owner(),
                    payment.payer.partner().owner(),
                    payment.amount
                )];
                self.step_once(at, lane, Tone::Remark, text);
            }
            Note::Prepared(_) => {
                let from = self.step(at, lane, Tone::Statement, label(&["PREPARE TRANSACTION", "PREPARE"]));
                self.end_lost_lock(lane);
                self.begin_lock(lane, from, at);
            }
            Note::Recovered(_) => {
                let row = self.step(at, lane, Tone::Warning, label(&["still prepared, still locked", "still locked"]));
                self.unrecovered.retain(|crash| crash.0 != lane);
                if !self.has_lock(lane) {
                    self.begin_lock(lane, row, at);
                }
            }
            Note::VoteTimedOut(_) => _ = self.step(at, lane, Tone::Remark, label(&["a vote is missing"])),
            Note::PresumesAbort(_) => _ = self.step(at, lane, Tone::Remark, label(&["finds no decision"])),
            Note::RepeatsDecision { .. } if self.in_flight.iter().any(|flight| flight.lane == lane) => {}
            Note::RepeatsDecision { .. } => self.step_once(at, lane, Tone::Remark, label(&["finds it in the log"])),
            Note::Decided { commits, .. } => {
                self.step(at, lane, Tone::Statement, label(&[if commits { "log: commit" } else { "log: abort" }]));
            }
            Note::AlsoInDoubt(_) => {
                self.step_once(at, lane, Tone::Remark, label(&["asked, but doesn't know", "can't say"]));
            }
            Note::Finished { commits, authority, .. } => self.read_finish(at, lane, commits, authority),
            _ => {}
        }
    }

    fn read_finish(&mut self, at: Time, lane: CommitLane, commits: bool, authority: Authority) {
        self.end_lost_lock(lane);
        let was_prepared = self.has_lock(lane);
        match authority {
            Authority::Deadline => {
                self.has_guess = true;
                _ = self.step(at, lane, Tone::Fault, label(&["stops waiting after 2 s", "2 s deadline", "deadline"]));
            }
            Authority::Operator => _ = self.step(at, lane, Tone::Warning, label(&["an operator decides", "by hand"])),
            Authority::Forgotten => {
                _ = self.step(at, lane, Tone::Fault, label(&["has lost its promise", "has forgotten"]));
            }
            Authority::Overdraft => _ = self.step(at, lane, Tone::Warning, label(&["not enough money", "overdraft"])),
            Authority::Own | Authority::Coordinator | Authority::Peer => {}
        }
        let text: &[&str] = match (commits, was_prepared) {
            (true, true) => &["COMMIT PREPARED", "COMMIT"],
            (true, false) => &["UPDATE; COMMIT", "COMMIT"],
            (false, true) => &["ROLLBACK PREPARED", "ROLLBACK"],
            (false, false) => &["ROLLBACK"],
        };
        let row = self.step(at, lane, Tone::Statement, label(text));
        self.end_lock(lane, row, at);
    }

    /// Adds the state of the databases that haven't finished, and the verdict.
    fn conclude(&mut self, transfer: &Transfer, is_queued: [bool; 2], now: Time) {
        let harm = harm(self.system, transfer);
        let is_blocked = |side: usize| transfer.prepared_at[side].is_some_and(|at| now.since(at) >= RETRY_INTERVAL);
        for (side, lane) in [CommitLane::Left, CommitLane::Right].into_iter().enumerate() {
            // A row of its own, after everything that has happened.
            let at = now + Span(1);
            if transfer.states[side] != Some(LocalState::Prepared) {
                self.end_lost_lock(lane);
            }
            match transfer.states[side] {
                Some(LocalState::Prepared) if is_blocked(side) => {
                    let held = transfer.lock_age(side, now);
                    let text = vec![format!("in doubt for {}", format_span(held)), "in doubt".to_owned()];
                    self.step(at, lane, Tone::Warning, text);
                }
                None if transfer.is_lost_at(side) => {
                    self.step(at, lane, Tone::Fault, label(&["has lost its half", "has lost it"]));
                }
                None if is_queued[side] => {
                    _ = self.step(at, lane, Tone::Warning, label(&["waits for a lock", "waits"]));
                }
                None if !harm.is_empty() || is_blocked(1 - side) => {
                    self.step(at, lane, Tone::Remark, label(&["knows nothing of it", "no record"]));
                }
                _ => {}
            }
        }
        if !harm.is_empty() {
            self.sequence.verdict = (harm, true);
        } else if transfer.imbalance() != 0 {
            let amount = transfer.payment.amount;
            let place = if transfer.imbalance() < 0 { "neither account" } else { "both accounts" };
            self.sequence.verdict.0 = vec![format!("for now, €{amount} is in {place}")];
        } else if self.has_guess && !transfer.states.contains(&Some(LocalState::Prepared)) {
            self.sequence.verdict.0 = label(&["That was a guess: the two agree only by luck", "right only by luck"]);
        }
    }
}

fn end_span(spans: &mut [CommitSpan], lane: CommitLane, row: usize) {
    spans.iter_mut().filter(|span| span.lane == lane && span.to.is_none()).for_each(|span| span.to = Some(row));
}
