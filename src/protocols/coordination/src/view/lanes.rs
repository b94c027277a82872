//! Two cashiers' steps beside the lock and the book. Rounds in which nothing went wrong are folded.

use model::view::scene::{
    Access, Activity, Anomaly, AnomalyKind, Label, LaneStep, LanesView, RaceWindow, Tone, Track, ValueCell,
};
use model::words::{Names, count_with_noun};
use sim::{Event, EventKind, ProcessId, Span, Time, Timeline, World};

use crate::cashier::CashierProgramStep as Step;
use crate::disk::OPENING_BALANCE;
use crate::ledger::PAYOUT;
use crate::{Coordination, CoordinationProcess, Message, Note};

const SERVERS_MAX: u8 = 3;
/// The tracks' indexes. The last exists only with fencing.
const LOCK: usize = 0;
const BALANCE: usize = 1;
const HIGHEST_TOKEN: usize = 2;

/// Builds a label from format strings, longest first.
macro_rules! label {
    ($($text:literal),+) => { vec![$(format!($text)),+] };
}

#[derive(Clone, Default)]
struct CashierState {
    /// The token, while it believes that it holds the lock.
    token: Option<u32>,
    /// The index of its latest round.
    round: usize,
    /// The number of writes that the book had accepted when it read the balance.
    read_version: usize,
    /// The index of the step in which its current round has read the balance.
    read_step: Option<usize>,
    /// The index of the step in which its current lease has expired.
    expiry_step: Option<usize>,
    /// The token of a write that it has sent, and that hasn't reached the book.
    write_in_flight: Option<u32>,
    paused_at: Time,
}

struct Builder<'a> {
    system: &'a Coordination,
    names: &'a Names,
    actors: [ProcessId; 2],
    /// Each step with the index of its round, or `None` if it must stay in sight.
    steps: Vec<(Option<usize>, LaneStep)>,
    /// Whether each round must stay in sight.
    is_notable: Vec<bool>,
    cashiers: [CashierState; 2],
    /// The lane that has the lock according to the service.
    holder: Option<usize>,
    /// The lane of each write that the book has accepted.
    writers: Vec<usize>,
    highest_token: u32,
    /// The lock servers and the book, while they are paused or down.
    stopped: Vec<ProcessId>,
    /// The token of the latest write that passed the fence although its lease had expired, and whether that write
    /// outlived its sender.
    stale_token_accepted: Option<(u32, bool)>,
    anomaly: Option<Anomaly>,
    safeguard: Label,
    window: Option<RaceWindow>,
}

/// Returns `None` unless there are two cashiers and a few servers, and nobody else.
pub(super) fn view(system: &Coordination, names: &Names, timeline: &Timeline<Coordination>) -> Option<LanesView> {
    let (layout, world) = (system.layout, timeline.world());
    if layout.cashier_count != 2
        || layout.server_count > SERVERS_MAX
        || layout.shop_count > 0
        || !system.clients.is_empty()
    {
        return None;
    }
    let actors = [0, 1].map(|nth| ProcessId(layout.server_count + nth));
    let (steps, is_notable, cashiers, holder, writers, highest_token, stale_token_accepted, anomaly, safeguard, window) =
        Default::default();
    let mut builder = Builder {
        system,
        names,
        actors,
        steps,
        is_notable,
        cashiers,
        holder,
        writers,
        highest_token,
        stopped: Vec::new(),
        stale_token_accepted,
        anomaly,
        safeguard,
        window,
    };
    timeline.trace().until(timeline.now()).for_each(|event| builder.add_event(event));
    let track = |name, owners, initial: Option<i64>| Track {
        name,
        owners,
        initial: initial.map(|value| cell(value, None)),
        lease_left: None,
    };
    let lease_left = builder.holder.and_then(|lane| lease_left(system, world, actors[lane]));
    let mut tracks = vec![
        Track {
            lease_left,
            ..track(label!("lock service", "lock"), (0..layout.server_count).map(ProcessId).collect(), None)
        },
        track(label!("balance"), vec![layout.ledger_id()], Some(OPENING_BALANCE)),
    ];
    if system.config.fencing_enabled {
        tracks.push(track(label!("highest token", "token seen", "token"), vec![layout.ledger_id()], Some(0)));
    }
    let upcoming = [0, 1].map(|lane| match world.process(actors[lane]).filter(|_| !builder.has_verdict()) {
        Some(CoordinationProcess::Cashier(cashier)) => upcoming(system, cashier.program_step, &builder.cashiers[lane]),
        _ => Vec::new(),
    });
    let (anomaly, safeguard) = (builder.anomaly.clone(), builder.safeguard.clone());
    Some(LanesView {
        actors,
        tracks,
        upcoming,
        anomaly,
        safeguard,
        guarantee: builder.guarantee(),
        window: builder.window.clone(),
        steps: builder.folded(),
    })
}

fn cell(value: impl Into<i64>, writer: Option<usize>) -> ValueCell {
    ValueCell { text: value.into().to_string(), writer, ..ValueCell::default() }
}

/// Returns a token's cell, which can't be taken for a balance.
fn token_cell(token: u32, lane: usize) -> ValueCell {
    ValueCell { text: format!("#{token}"), writer: Some(lane), ..ValueCell::default() }
}

fn unseen(token: u32) -> Label {
    label!(
        "the book hasn’t seen token {token}",
        "book hasn’t seen token {token}",
        "book hasn’t seen #{token}",
        "#{token} not seen"
    )
}

fn balance_after(payouts: usize) -> i64 {
    (0..payouts).fold(OPENING_BALANCE, |balance, _| balance - PAYOUT)
}

/// Sets a balance against the one that the book should have after a number of payouts.
fn wrong_balance(balance: &str, payouts: usize) -> Label {
    let correct = balance_after(payouts);
    label!("{balance} should be {correct}", "should be {correct}", "not {correct}")
}

/// Returns the value that a step stores in a track.
fn stored_in(step: &LaneStep, track: usize) -> Option<&ValueCell> {
    step.stored.iter().find(|(index, _)| *index == track)?.1.as_ref()
}

/// Returns one row for the whole round that ends in a write: its token is taken and released in that row. `highest` is
/// the book's highest token, if a folded read has raised it.
fn folded_round(write: LaneStep, token: Option<ValueCell>, highest: Option<ValueCell>, text: Label) -> LaneStep {
    let is_released = write.stored.contains(&(LOCK, None));
    let taken = token.filter(|_| is_released).map(|token| (LOCK, Some(token)));
    let raised = highest.filter(|_| stored_in(&write, HIGHEST_TOKEN).is_none()).map(|it| (HIGHEST_TOKEN, Some(it)));
    let stored = taken.into_iter().chain(write.stored).chain(raised).collect();
    LaneStep { lane: write.lane, text, tone: Tone::Remark, access: write.access, stored, ..LaneStep::default() }
}

/// Removes the latest remark about a wrong balance.
fn remove_remark(steps: &mut Vec<LaneStep>) -> Option<LaneStep> {
    let is_remark = |step: &LaneStep| {
        step.tone == Tone::Fault && step.lane.is_some() && step.access.is_none() && step.activity.is_none()
    };
    steps.iter().rposition(is_remark).map(|index| steps.remove(index))
}

/// Appends the row of some folded rounds. They carry an error along, so the latest remark about a wrong balance moves
/// after them.
fn add_folded_row(steps: &mut Vec<LaneStep>, row: Option<LaneStep>, payouts: usize) {
    let Some(row) = row else { return };
    let remark = remove_remark(steps);
    let moved = remark.zip(stored_in(&row, BALANCE)).map(|(remark, balance)| LaneStep {
        lane: row.lane,
        text: wrong_balance(&balance.text, payouts),
        ..remark
    });
    steps.push(row);
    steps.extend(moved);
}

/// Appends one row for all that has happened since the last step in sight, with each track's present value. `latest`
/// has the last value that each track has stored.
fn add_present_row(steps: &mut Vec<LaneStep>, latest: [Option<ValueCell>; 3], turns: u64, payouts: usize) {
    let is_in_sight =
        |track: usize, cell: &ValueCell| steps.iter().rev().find_map(|it| stored_in(it, track)) == Some(cell);
    let unseen =
        latest.into_iter().enumerate().filter(|(track, cell)| cell.as_ref().is_some_and(|it| !is_in_sight(*track, it)));
    let row = LaneStep { tone: Tone::Remark, stored: unseen.collect(), ..LaneStep::default() };
    let Some(lane) = row.stored.first().and_then(|(_, cell)| cell.as_ref()?.writer) else { return };
    let Some(balance) = stored_in(&row, BALANCE).map(|cell| cell.text.clone()) else {
        return steps.push(LaneStep { lane: Some(lane), text: label!("takes its turn", "its turn"), ..row });
    };
    let (text, tone) = if balance == balance_after(payouts).to_string() {
        (label!("the balance is right", "balance is right", "correct"), Tone::Remark)
    } else {
        (wrong_balance(&balance, payouts), Tone::Fault)
    };
    remove_remark(steps);
    steps.push(LaneStep { lane: Some(0), text: more_payouts(turns), ..row });
    steps.push(LaneStep { lane: Some(1), text, tone, ..LaneStep::default() });
}

fn more_payouts(count: u64) -> Label {
    vec![count_with_noun(count, "more payout"), format!("{count} more")]
}

/// Words a span in seconds, rounded up to a tenth.
fn seconds(span: Span) -> String {
    let tenths = span.0.div_ceil(100_000);
    format!("{}.{} s", tenths / 10, tenths % 10)
}

/// Returns the share and the time that are left of a holder's lease, once it has missed a ping.
fn lease_left(system: &Coordination, world: &World<Coordination>, holder: ProcessId) -> Option<(f32, String)> {
    let (leader, config) = (super::serving_leader(world)?, &system.config);
    let (session, _) = leader.store.open_sessions.iter().rfind(|(_, client)| *client == holder)?;
    let left = system.lease_left(world, leader, *session)?;
    let is_silent =
        world.is_paused(holder) || left + config.ping_interval + config.request_timeout < config.session_timeout;
    is_silent.then(|| (left.0 as f32 / config.session_timeout.0 as f32, format!("{} left", seconds(left))))
}

/// Returns the rest of a cashier's round.
fn upcoming(system: &Coordination, step: Step, cashier: &CashierState) -> Vec<Label> {
    // A read or a write is drawn as soon as the book has answered it.
    let has_written = step == Step::ReleaseLock || (step == Step::WriteBalance && cashier.token.is_none());
    let next = if has_written { Step::RequestLock } else { step };
    let has_read = next == Step::ReadBalance && cashier.read_step.is_some();
    let check =
        system.config.checks_lock_before_write.then(|| (Step::CheckLock, label!("check the lock", "check lock")));
    let wait = if next == Step::AwaitLock {
        label!("waits for the lock", "waits")
    } else {
        label!("acquire the lock", "acquire lock", "get lock")
    };
    let lines = [
        Some((Step::AwaitLock, wait)),
        (!has_read).then(|| (Step::ReadBalance, label!("read balance", "read"))),
        check,
        Some((Step::WriteBalance, label!("write balance", "write"))),
    ];
    lines.into_iter().flatten().filter(|(step, _)| *step >= next).map(|(_, text)| text).collect()
}

impl Builder<'_> {
    fn lane_of(&self, id: ProcessId) -> Option<usize> {
        self.actors.iter().position(|actor| *actor == id)
    }

    /// Adds a step to a cashier's round. Any but a statement keeps that round in sight.
    fn push(&mut self, lane: usize, text: Label, tone: Tone) -> &mut LaneStep {
        let CashierState { token, round, .. } = self.cashiers[lane];
        if tone != Tone::Statement && token.is_some() {
            self.is_notable[round] = true;
        }
        let round = (tone == Tone::Statement).then_some(round);
        &mut self.steps.push_mut((round, LaneStep { lane: Some(lane), text, tone, ..LaneStep::default() })).1
    }

    /// Adds a remark that is folded away with its round.
    fn explain(&mut self, lane: usize, text: Label) {
        self.push(lane, text, Tone::Statement).tone = Tone::Warning;
    }

    /// Opens the window at a step, in place of any earlier one, and closes it at another.
    fn set_window(&mut self, bounds: [Option<usize>; 2], text: Label, lane: usize) {
        self.steps
            .iter_mut()
            .enumerate()
            .for_each(|(index, (_, step))| step.bounds_window = bounds.contains(&Some(index)));
        self.window = Some(RaceWindow { text, lane, track: None });
    }

    /// Closes the window at the latest step, if it is this cashier's and still open.
    fn close_window(&mut self, lane: usize) {
        self.cashiers[lane].expiry_step = None;
        let is_own = self.window.as_ref().is_some_and(|window| window.lane == lane);
        if is_own && self.is_window_open() {
            self.steps.last_mut().into_iter().for_each(|(_, step)| step.bounds_window = true);
        }
    }

    /// Whether the window has its first step, but not yet its last.
    fn is_window_open(&self) -> bool {
        self.steps.iter().filter(|(_, step)| step.bounds_window).count() == 1
    }

    /// Whether the book checks the tokens of writes, but not those of reads.
    fn has_unfenced_reads(&self) -> bool {
        self.system.config.fencing_enabled && self.system.config.broken_rules.fence_writes_only
    }

    fn guarantee(&self) -> Label {
        if self.stopped.contains(&self.system.layout.ledger_id()) {
            label!("the book isn’t running, so nobody can read or write")
        } else if self.has_unfenced_reads() {
            label!("the book checks the tokens of writes, but not of reads")
        } else if self.system.config.fencing_enabled {
            label!("the book checks the tokens of reads and writes")
        } else {
            label!("the book accepts any write, with or without the lock")
        }
    }

    fn has_verdict(&self) -> bool {
        self.anomaly.is_some() || !self.safeguard.is_empty()
    }

    /// Ends a cashier's round with its latest step.
    fn end_round(&mut self, lane: usize) {
        self.cashiers[lane].token = None;
        self.close_window(lane);
        let is_released = self.holder.take_if(|holder| *holder == lane).is_some();
        if let Some((_, step)) = self.steps.last_mut() {
            step.activity = Some(Activity::Idle);
            step.stored.extend(is_released.then_some((LOCK, None)));
        }
    }

    fn add_event(&mut self, event: &Event<Coordination>) {
        let Some(who) = event.process else { return };
        match (&event.kind, self.lane_of(who)) {
            (EventKind::Noted(note), lane) => self.add_note(lane, note),
            (
                EventKind::Sent {
                    to,
                    message: Message::LedgerResponse { fencing_token, is_write: false, balance: Some(balance) },
                    ..
                },
                _,
            ) => {
                self.lane_of(*to).into_iter().for_each(|lane| self.add_read(lane, *fencing_token, *balance));
            }
            (
                EventKind::Sent { message: Message::LedgerRequest { fencing_token, balance: Some(_) }, .. },
                Some(lane),
            ) => self.cashiers[lane].write_in_flight = Some(*fencing_token),
            (EventKind::Paused { .. }, Some(lane)) => {
                self.cashiers[lane].paused_at = event.at;
                let activity = Some(Activity::Paused(self.cashiers[lane].token.is_some()));
                self.push(lane, label!("is paused"), Tone::Warning).activity = activity;
            }
            (EventKind::Resumed { .. }, Some(lane)) => {
                let CashierState { token, paused_at, .. } = self.cashiers[lane];
                let length = seconds(event.at.since(paused_at));
                let is_pause = |step: &&mut LaneStep| {
                    step.lane == Some(lane) && matches!(step.activity, Some(Activity::Paused(_)))
                };
                if let Some(pause) = self.steps.iter_mut().map(|(_, step)| step).rfind(is_pause) {
                    pause.text = label!("paused for {length}", "paused {length}", "paused");
                }
                let step = self.push(lane, Label::new(), Tone::Remark);
                step.activity = Some(if token.is_some() { Activity::Holding } else { Activity::Idle });
            }
            (EventKind::Crashed { .. }, Some(lane)) => {
                let text = match self.cashiers[lane].write_in_flight {
                    Some(_) => label!("sends its write, crashes", "sends, then crashes", "sends, dies"),
                    None => label!("crashes"),
                };
                self.push(lane, text, Tone::Fault).activity = Some(Activity::Down);
                self.close_window(lane);
                self.cashiers[lane].token = None;
            }
            (EventKind::Wiped { .. }, _) if who == self.system.layout.ledger_id() => {
                self.highest_token = 0;
                let text = label!("the book is erased, and starts again from {OPENING_BALANCE}", "the book is erased");
                self.steps.push((None, LaneStep { text, tone: Tone::Warning, ..LaneStep::default() }));
            }
            (EventKind::Restarted { .. }, Some(lane)) => {
                self.push(lane, label!("restarts"), Tone::Remark).activity = Some(Activity::Idle);
            }
            (EventKind::Crashed { .. }, None) => self.add_store_change(who, "crashes", Activity::Down),
            (EventKind::Paused { .. }, None) => self.add_store_change(who, "is paused", Activity::Paused(false)),
            (EventKind::Restarted { .. }, None) => self.add_store_change(who, "restarts", Activity::Idle),
            (EventKind::Resumed { .. }, None) => self.add_store_change(who, "resumes", Activity::Idle),
            _ => {}
        }
    }

    fn is_lock_majority_running(&self) -> bool {
        let count = self.system.layout.server_count;
        2 * self.stopped.iter().filter(|id| id.0 < count).count() < usize::from(count)
    }

    /// Adds a step when the book, or the lock service as a whole, stops or runs again.
    fn add_store_change(&mut self, who: ProcessId, verb: &str, activity: Activity) {
        let (had_majority, is_running) = (self.is_lock_majority_running(), activity == Activity::Idle);
        self.stopped.retain(|id| *id != who);
        self.stopped.extend((!is_running).then_some(who));
        let (track, text) = if who == self.system.layout.ledger_id() {
            (BALANCE, label!("the book {verb}"))
        } else if had_majority == self.is_lock_majority_running() {
            return;
        } else {
            (LOCK, if is_running { label!("lock service is back") } else { label!("lock service stops") })
        };
        let tone = if is_running { Tone::Remark } else { Tone::Fault };
        self.steps.push((None, LaneStep { text, tone, store_change: Some((track, activity)), ..LaneStep::default() }));
    }

    fn add_note(&mut self, at_lane: Option<usize>, note: &Note) {
        match (note, at_lane) {
            (&Note::LockAcquired(token), Some(lane)) => {
                // The first round beside a stale holder shows how there came to be two.
                let other = &self.cashiers[1 - lane];
                self.is_notable.push(other.token.is_some() && self.cashiers[lane].round <= other.round);
                let round = self.is_notable.len() - 1;
                self.cashiers[lane] = CashierState { token: Some(token), round, ..CashierState::default() };
                self.holder = Some(lane);
                let step = self.push(lane, label!("acquire: token {token}", "gets #{token}"), Tone::Statement);
                (step.access, step.activity) = (Some((Access::Read, LOCK)), Some(Activity::Holding));
                step.stored = vec![(LOCK, Some(token_cell(token, lane)))];
            }
            (&Note::LockChecked { is_held: true }, Some(lane)) => {
                self.push(lane, label!("check: still mine", "check: mine"), Tone::Statement).access =
                    Some((Access::Read, LOCK));
            }
            (Note::LockChecked { .. }, Some(lane)) => {
                self.push(lane, label!("check: lost, so stop", "check: lost"), Tone::Remark).access =
                    Some((Access::Read, LOCK));
                self.end_round(lane);
            }
            (Note::CashierAbortedCriticalSection(_), Some(lane)) => {
                self.push(lane, label!("lost its session: stops", "stops work"), Tone::Remark);
                self.end_round(lane);
            }
            (Note::ExpiringSession { client, .. }, _) => {
                if let Some(lane) = self.holder.take_if(|holder| self.actors[*holder] == *client) {
                    let step = self.push(lane, label!("its lease expires", "lease expires"), Tone::Warning);
                    (step.access, step.stored) = (Some((Access::Expired, LOCK)), vec![(LOCK, None)]);
                    self.cashiers[lane].expiry_step = self.cashiers[lane].token.map(|_| self.steps.len() - 1);
                    if self.anomaly.is_none()
                        && self.cashiers[lane].token.is_some()
                        && !self.system.config.fencing_enabled
                    {
                        self.set_window([self.cashiers[lane].expiry_step, None], self.unaware(lane), lane);
                    }
                }
            }
            (&Note::LedgerWriteAccepted { cashier, new_balance, .. }, _) if let Some(lane) = self.lane_of(cashier) => {
                self.add_write(lane, new_balance);
            }
            (&Note::StaleTokenRejected { cashier, token, highest_token }, _)
                if let Some(lane) = self.lane_of(cashier) =>
            {
                let text = label!(
                    "token {token} < {highest_token}: rejected",
                    "{token} < {highest_token}: rejected",
                    "#{token} rejected"
                );
                self.cashiers[lane].write_in_flight = None;
                self.push(lane, text, Tone::Fault).access =
                    Some((Access::Rejected, if lane == 0 { BALANCE } else { HIGHEST_TOKEN }));
                self.end_round(lane);
                self.safeguard = label!(
                    "fenced off: the book has seen token {highest_token}, so it rejects token {token}",
                    "fenced off: the book has seen token {highest_token}"
                );
            }
            _ => {}
        }
    }

    fn unaware(&self, lane: usize) -> Label {
        let name = self.names.of(self.actors[lane]);
        label!(
            "{name} thinks it has the lock",
            "{name} thinks it still has it",
            "{name} thinks it has it",
            "doesn’t know"
        )
    }

    /// Returns the change of the book's highest token, if a request that it checks raises that.
    fn raise_token(&mut self, lane: usize, token: u32, is_write: bool) -> Option<(usize, Option<ValueCell>)> {
        let config = &self.system.config;
        let raises = config.fencing_enabled
            && (is_write || !config.broken_rules.fence_writes_only)
            && token > self.highest_token;
        raises.then(|| {
            self.highest_token = token;
            (HIGHEST_TOKEN, Some(token_cell(token, lane)))
        })
    }

    fn add_read(&mut self, lane: usize, token: u32, balance: i64) {
        if self.is_notable.is_empty() {
            return;
        }
        self.cashiers[lane].read_version = self.writers.len();
        let (held, raised) = (cell(balance, self.writers.last().copied()), self.raise_token(lane, token, false));
        let text = if raised.is_some() {
            label!("read, token {token}", "read, #{token}")
        } else if self.has_unfenced_reads() {
            label!("read, not checked", "read {balance}", "read")
        } else {
            label!("read balance", "read")
        };
        let step = self.push(lane, text, Tone::Statement);
        (step.access, step.held, step.stored) =
            (Some((Access::Read, BALANCE)), Some(held), raised.into_iter().collect());
        self.cashiers[lane].read_step = Some(self.steps.len() - 1);
        let other = &self.cashiers[1 - lane];
        if self.system.config.fencing_enabled
            && token > self.highest_token
            && other.token.or(other.write_in_flight).is_some()
        {
            if self.anomaly.is_none() {
                self.set_window([self.cashiers[lane].read_step, None], unseen(token), lane);
            }
            if let Some((_, read)) = self.steps.last_mut() {
                read.unrecorded = Some((HIGHEST_TOKEN, token_cell(token, lane)));
            }
        }
    }

    fn add_write(&mut self, lane: usize, balance: i64) {
        let CashierState { token: held, read_version, round, .. } = self.cashiers[lane];
        // A write can arrive after its sender has stopped.
        let token = self.cashiers[lane].write_in_flight.take().or(held);
        let lost =
            self.writers[read_version.min(self.writers.len())..].iter().filter(|writer| **writer != lane).count();
        let (config, is_stale) = (&self.system.config, self.holder != Some(lane));
        let (stale_token, highest) = (token.filter(|_| is_stale && config.fencing_enabled), self.highest_token);
        self.stale_token_accepted = stale_token.map(|token| (token, held.is_none())).or(self.stale_token_accepted);
        if lost > 0 {
            self.mark_lost(1 - lane, lost);
            // The holder may overwrite a stale write in turn, but that one stays the cause.
            if is_stale || self.anomaly.is_none() {
                self.name_anomaly(lane, lost);
            }
            self.is_notable[round] = true;
        }
        let is_harmful = lost > 0 && (is_stale || !self.blame_stale_token());
        let closes_window = lost > 0 && self.is_window_open();
        self.writers.push(lane);
        let raised = token.and_then(|token| self.raise_token(lane, token, true));
        let text = match token.filter(|_| self.system.config.fencing_enabled) {
            _ if held.is_none() => label!("its write arrives late", "late write"),
            Some(token) => label!("write {balance}, token {token}", "write, #{token}"),
            None => label!("write {balance}, pay {PAYOUT}", "write {balance}"),
        };
        let step = self.push(lane, text, Tone::Statement);
        (step.access, step.bounds_window) = (Some((Access::Write, BALANCE)), closes_window);
        step.stored = [(BALANCE, Some(ValueCell { is_harmful, ..cell(balance, Some(lane)) }))]
            .into_iter()
            .chain(raised)
            .collect();
        if held.is_some() {
            self.end_round(lane);
        }
        if let Some(token) = stale_token {
            let text = label!("token {token} ≥ {highest}: accepted", "#{token} accepted");
            self.explain(lane, text);
        }
        if lost > 0 {
            self.push(lane, wrong_balance(&balance.to_string(), self.writers.len()), Tone::Statement).tone =
                Tone::Fault;
        }
    }

    /// Marks the last `count` balances that a cashier has written as lost.
    fn mark_lost(&mut self, lane: usize, count: usize) {
        let stored = self.steps.iter_mut().rev().flat_map(|(_, step)| &mut step.stored);
        let balances = stored.filter_map(|(track, cell)| cell.as_mut().filter(|_| *track == BALANCE));
        for cell in balances.filter(|cell| cell.writer == Some(lane)).take(count) {
            cell.is_lost = true;
        }
    }

    /// Marks the token of the latest write, which got in between the holder's read and write. Returns whether the book
    /// has stored one for it.
    fn blame_stale_token(&mut self) -> bool {
        let write = self.steps.iter_mut().map(|(_, step)| step).rfind(|step| stored_in(step, BALANCE).is_some());
        let token = write.and_then(|step| step.stored.iter_mut().find(|(track, _)| *track == HIGHEST_TOKEN));
        let Some((_, Some(token))) = token else { return false };
        token.is_harmful = true;
        true
    }

    /// Names the way in which a cashier's write, which is the next step, has come to erase payouts.
    fn name_anomaly(&mut self, lane: usize, lost: usize) {
        let (me, other) = (self.names.of(self.actors[lane]), self.names.of(self.actors[1 - lane]));
        let payouts = count_with_noun(lost as u64, "payout");
        let CashierState { token, read_step, expiry_step, .. } = self.cashiers[lane];
        let (start, text) = match self.stale_token_accepted.and(token) {
            Some(new) => (read_step, unseen(new)),
            None if self.holder == Some(lane) => (read_step, label!("{other} can still write", "{other} writes too")),
            None if token.is_none() => (read_step, label!("{me}’s write is on its way")),
            None => (expiry_step.or(read_step), self.unaware(lane)),
        };
        self.set_window([start, None], text, lane);
        let text = match (self.stale_token_accepted, token) {
            (Some((_, true)), Some(_)) => label!(
                "lost update: checking only writes left a gap between {me}’s read and its write",
                "checking only writes leaves a gap after {me}’s read"
            ),
            (Some((old, _)), Some(new)) => label!(
                "lost update: token {old} got in before the book had seen token {new}",
                "token {old} got in before the book had seen token {new}"
            ),
            _ if self.system.config.checks_lock_before_write && self.holder != Some(lane) => label!(
                "stale check: {me} lost the lock after checking it, and erased {payouts} by {other}",
                "stale check: {me} lost the lock after checking it"
            ),
            _ if self.holder == Some(lane) => label!(
                "lost update: {other} wrote without the lock, between {me}’s read and write",
                "lost update: {other} wrote without the lock"
            ),
            _ => label!(
                "lost update: {me} wrote from a stale balance, and erased {payouts} by {other}",
                "lost update: {me} erased {payouts} by {other}"
            ),
        };
        self.anomaly = Some(Anomaly { kind: AnomalyKind::LostUpdate, text });
    }

    /// Returns the steps, with one row in the place of each run of ordinary rounds. Until there is a verdict, the
    /// latest two rounds stay as they are. After it, one row follows the run, so that the verdict stays in sight.
    fn folded(self) -> Vec<LaneStep> {
        let has_verdict = self.has_verdict();
        let first_recent = self.is_notable.len().saturating_sub(if has_verdict { 0 } else { 2 });
        let (mut steps, mut run): (Vec<LaneStep>, Option<LaneStep>) = (Vec::new(), None);
        let (mut turns, mut writes, mut highest) = (0, 0, None);
        let mut latest: [Option<ValueCell>; 3] = Default::default();
        for (round, step) in self.steps {
            for (track, cell) in step.stored.iter().filter(|(_, cell)| cell.is_some()) {
                latest[*track].clone_from(cell);
            }
            highest = stored_in(&step, HIGHEST_TOKEN).cloned().or(highest);
            let is_write = stored_in(&step, BALANCE).is_some();
            if round.is_none_or(|round| round >= first_recent || self.is_notable[round]) {
                (turns, highest) = (0, None);
                add_folded_row(&mut steps, run.take(), writes);
                steps.push(step);
            } else if is_write {
                turns += 1;
                run = Some(folded_round(step, latest[LOCK].clone(), highest.clone(), more_payouts(turns)));
            }
            writes += usize::from(is_write);
        }
        if has_verdict {
            let count = steps.len();
            add_present_row(&mut steps, latest, turns, writes);
            // A token that has been released ends in its row.
            if let Some(row) = steps.get_mut(count).filter(|_| self.holder.is_none()) {
                row.stored.push((LOCK, None));
            }
        } else {
            add_folded_row(&mut steps, run, writes);
        }
        steps
    }
}
