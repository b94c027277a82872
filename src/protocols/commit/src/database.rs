//! A database: a participant in transfers, which also serves purchases by itself.
//!
//! Once it has voted yes, it keeps the account locked until it learns the outcome, even across a restart.

use std::sync::Arc;

use model::op::{Op, Outcome};
use model::process::RoleHandler;
use sim::{OpId, ProcessId, Span, Time};

use crate::command::Command;
use crate::config::{IN_DOUBT_DEADLINE, RETRY_INTERVAL};
use crate::disk::Ledger;
use crate::payment::ROWS;
use crate::{
    Authority, Cluster, CommitProcess, Ctx, DiskWrite, InDoubtPolicy, LocalState, Message, Method, Note, Payment, Timer,
};

/// The most payments that wait for locks. Any more are dropped, and their senders try again.
const WAITING_MAX: usize = 16;

/// Holds one account of each pair.
#[derive(Clone, Debug)]
pub struct Database {
    pub(crate) ledger: Ledger,
    /// The payments that wait for a lock, oldest first, each with the process that asked for it.
    pub(crate) waiting: Vec<(Payment, ProcessId)>,
    /// The transactions that changed in the latest step, for the monitor.
    pub(crate) changed_this_step: Vec<(Payment, LocalState)>,
    /// For each locked account, the start of its wait and the time of its next inquiry, on this database's clock.
    doubts: [(Time, Time); ROWS],
    side: usize,
    cluster: Arc<Cluster>,
}

impl Database {
    pub(crate) fn new(side: usize, ledger: Ledger, cluster: Arc<Cluster>) -> Self {
        let (waiting, changed_this_step, doubts) = Default::default();
        Self { ledger, waiting, changed_this_step, doubts, side, cluster }
    }

    fn on_client_request(&mut self, id: OpId, op: &Op, ctx: &mut Ctx<'_>) {
        let outcome = match Command::decode(op) {
            Some(command) if command.side() != Some(self.side) => {
                let to = command.side().map_or(self.cluster.home_of(id.client), |side| self.cluster.databases()[side]);
                return ctx.send(id.client, Message::Redirect { id, to: Some(to) });
            }
            Some(Command::Purchase { payer, amount }) => {
                return self.execute(Payment { id, payer, amount, is_transfer: false }, id.client, ctx);
            }
            Some(Command::ReadBalance(account)) => {
                Outcome::Value(Some(self.ledger.balances[account.row()].to_string()))
            }
            Some(Command::Resolve { account, commits }) => self.resolve(id, account.row(), commits, ctx),
            Some(Command::Transfer { .. }) | None => Outcome::Refused,
        };
        ctx.fsync_and_send(id.client, Message::Reply { id, outcome });
    }

    /// Ends the transaction that was prepared on an account when a command first arrived. A repeat leaves the next alone.
    fn resolve(&mut self, id: OpId, row: usize, commits: bool, ctx: &mut Ctx<'_>) -> Outcome {
        let (holder, known) = (self.ledger.locks[row], self.ledger.commands.iter().rfind(|it| it.0 == id).copied());
        let target = known.map_or(holder, |(_, target)| target);
        if known.is_none() {
            self.ledger.commands.push((id, target));
            ctx.write(DiskWrite::Command { id, target });
        }
        let Some(payment) = target else { return Outcome::ConditionFailed(None) };
        if target == holder {
            self.finish(payment, commits, Authority::Operator, ctx);
        }
        Outcome::Written
    }

    /// Does its part of a payment once the account is free, and answers. A repeated request gets the same answer.
    fn execute(&mut self, payment: Payment, sender: ProcessId, ctx: &mut Ctx<'_>) {
        let row = payment.payer.row();
        if self.ledger.state_of(payment.id).is_none() {
            if let Some(holder) = self.ledger.locks[row] {
                return self.wait_for_lock(payment, holder, sender, ctx);
            }
            let can_pay = self.ledger.balances[row] + payment.change_at(self.side) >= 0;
            if can_pay && payment.is_transfer && self.cluster.config.method == Method::TwoPhase {
                self.write(payment, LocalState::Prepared, ctx);
                ctx.note(Note::Prepared(payment));
                self.begin_doubt(row, ctx);
            } else {
                self.finish(payment, can_pay, if can_pay { Authority::Own } else { Authority::Overdraft }, ctx);
            }
        }
        let (id, is_yes) = (payment.id, self.ledger.state_of(payment.id) != Some(LocalState::Aborted));
        let outcome = if is_yes { Outcome::Written } else { Outcome::Refused };
        ctx.send(
            sender,
            if payment.is_transfer { Message::Vote { payment, is_yes } } else { Message::Reply { id, outcome } },
        );
    }

    fn wait_for_lock(&mut self, payment: Payment, holder: Payment, sender: ProcessId, ctx: &mut Ctx<'_>) {
        if let Some(known) = self.waiting.iter_mut().find(|(other, _)| other.id == payment.id) {
            known.1 = sender;
        } else if self.waiting.len() < WAITING_MAX {
            self.waiting.push((payment, sender));
            ctx.note(Note::WaitsForLock { payment, holder });
        }
    }

    fn on_decision(&mut self, from: ProcessId, payment: Payment, commits: bool, ctx: &mut Ctx<'_>) {
        let authority = if self.cluster.side_of(from).is_some() { Authority::Peer } else { Authority::Coordinator };
        match self.ledger.state_of(payment.id) {
            Some(LocalState::Prepared) => self.finish(payment, commits, authority, ctx),
            None => self.finish(payment, false, if commits { Authority::Forgotten } else { authority }, ctx),
            Some(LocalState::Committed | LocalState::Aborted) => {}
        }
    }

    /// Tells the other database the outcome, if it can. If it hasn't voted yet, it aborts, so that it will vote no.
    fn on_inquiry(&mut self, from: ProcessId, payment: Payment, ctx: &mut Ctx<'_>) {
        let state = self.ledger.state_of(payment.id);
        match state {
            Some(LocalState::Prepared) => return ctx.note(Note::AlsoInDoubt(payment)),
            None => self.finish(payment, false, Authority::Own, ctx),
            Some(LocalState::Committed | LocalState::Aborted) => {}
        }
        ctx.send(from, Message::Decision { payment, commits: state == Some(LocalState::Committed) });
    }

    /// Commits or rolls back, and lets the payments that waited for the lock go on.
    fn finish(&mut self, payment: Payment, commits: bool, authority: Authority, ctx: &mut Ctx<'_>) {
        let held_lock = self.ledger.state_of(payment.id) == Some(LocalState::Prepared);
        self.write(payment, if commits { LocalState::Committed } else { LocalState::Aborted }, ctx);
        ctx.note(Note::Finished { payment, commits, authority });
        self.waiting.retain(|(other, _)| other.id != payment.id);
        if !held_lock {
            return;
        }
        let row = payment.payer.row();
        while self.ledger.locks[row].is_none()
            && let Some(place) = self.waiting.iter().position(|(other, _)| other.payer.row() == row)
        {
            let (next, sender) = self.waiting.remove(place);
            self.execute(next, sender, ctx);
        }
        self.set_inquiry_timer(ctx);
    }

    fn write(&mut self, payment: Payment, state: LocalState, ctx: &mut Ctx<'_>) {
        self.ledger.record(payment, self.side, state);
        self.changed_this_step.push((payment, state));
        ctx.write(DiskWrite::Transaction { payment, side: self.side as u8, state });
        if state != LocalState::Prepared || !self.cluster.config.broken_rules.vote_before_fsync {
            ctx.fsync();
        }
    }
}

/// Being in doubt.
impl Database {
    fn begin_doubt(&mut self, row: usize, ctx: &mut Ctx<'_>) {
        self.doubts[row] = (ctx.clock(), ctx.clock() + RETRY_INTERVAL);
        self.set_inquiry_timer(ctx);
    }

    fn set_inquiry_timer(&self, ctx: &mut Ctx<'_>) {
        let locked = self.doubts.iter().zip(self.ledger.locks).filter(|(_, holder)| holder.is_some());
        match locked.map(|((_, next), _)| *next).min() {
            Some(next) => ctx.set_timer(Timer::Inquire, next.since(ctx.clock())),
            None => ctx.cancel_timer(Timer::Inquire),
        }
    }

    fn inquire(&mut self, payment: Payment, waited: Span, ctx: &mut Ctx<'_>) {
        let cluster = Arc::clone(&self.cluster);
        match if waited >= IN_DOUBT_DEADLINE { cluster.config.in_doubt_policy } else { InDoubtPolicy::Wait } {
            InDoubtPolicy::Abort => return self.finish(payment, false, Authority::Deadline, ctx),
            InDoubtPolicy::Commit => return self.finish(payment, true, Authority::Deadline, ctx),
            InDoubtPolicy::AskPeer => ctx.send(cluster.databases()[1 - self.side], Message::Inquiry(payment)),
            InDoubtPolicy::Wait => {}
        }
        let home = cluster.home_of(payment.id.client);
        for coordinator in cluster.coordinators().filter(|id| cluster.is_replicated() || *id == home) {
            ctx.send(coordinator, Message::Inquiry(payment));
        }
    }
}

impl RoleHandler<CommitProcess> for Database {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        for payment in self.ledger.locks.into_iter().flatten() {
            ctx.note(Note::Recovered(payment));
            self.begin_doubt(payment.payer.row(), ctx);
        }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        self.changed_this_step.clear();
        match message {
            Message::Request { id, op } => self.on_client_request(id, &op, ctx),
            Message::Prepare(payment) | Message::SagaStep(payment) => self.execute(payment, from, ctx),
            Message::Decision { payment, commits } => self.on_decision(from, payment, commits, ctx),
            Message::Inquiry(payment) => self.on_inquiry(from, payment, ctx),
            Message::Raft(_) | Message::Reply { .. } | Message::Redirect { .. } | Message::Vote { .. } => {}
        }
    }

    fn on_timer(&mut self, _timer: Timer, ctx: &mut Ctx<'_>) {
        self.changed_this_step.clear();
        let now = ctx.clock();
        for row in 0..ROWS {
            let (since, next) = self.doubts[row];
            if let Some(payment) = self.ledger.locks[row].filter(|_| next <= now) {
                self.doubts[row].1 = now + RETRY_INTERVAL;
                self.inquire(payment, now.since(since), ctx);
            }
        }
        self.set_inquiry_timer(ctx);
    }

    fn bytes(&self) -> usize {
        size_of::<Self>() + self.ledger.bytes()
    }
}
