//! A coordinator: it collects the votes, logs a decision, and only then announces it. Only its log survives a crash.

mod log;

use std::sync::Arc;

use model::op::{Op, Outcome};
use model::process::RoleHandler;
use protocol_raft as raft;
use sim::{OpId, Process as _, ProcessId, Time};

pub(crate) use self::log::{Entry, first_decision};
use crate::command::Command;
use crate::config::{RETRY_INTERVAL, VOTE_TIMEOUT};
use crate::{Cluster, CommitProcess, CrashPoint, Ctx, Message, Method, Note, Payment, Timer};

/// Decides transfers while it leads.
#[derive(Clone, Debug)]
pub struct Coordinator {
    pub(crate) raft_process: raft::RaftProcess,
    /// The transfers in the applied part of the log, sorted by id, each with its first decision if it has one.
    pub(crate) logged: Vec<Entry>,
    /// The transfers that it is working on.
    pub(crate) open: Vec<OpenTransfer>,
    /// The decisions that it applied in the latest step, for the monitor.
    pub(crate) decided_this_step: Vec<(Payment, bool)>,
    applied_index: u64,
    /// The first transfer that it was asked for, which is the one that a [`CrashPoint`] applies to.
    first_transfer: Option<OpId>,
    has_restarted: bool,
    cluster: Arc<Cluster>,
}

/// A transfer without a decision in the log.
#[derive(Clone, Copy, Debug)]
pub(crate) struct OpenTransfer {
    payment: Payment,
    began: Time,
    /// Whether each database has said yes.
    votes: [bool; 2],
    /// Whether it has proposed a decision.
    is_deciding: bool,
}

impl Coordinator {
    pub(crate) fn new(raft_process: raft::RaftProcess, cluster: Arc<Cluster>) -> Self {
        let (logged, open, decided_this_step) = Default::default();
        Self {
            raft_process,
            logged,
            open,
            decided_this_step,
            applied_index: 0,
            first_transfer: None,
            has_restarted: false,
            cluster,
        }
    }

    pub(crate) fn raft(&self) -> &raft::Server {
        self.raft_process.server().expect("it was booted as a server")
    }

    fn on_client_request(&mut self, id: OpId, op: &Op, ctx: &mut Ctx<'_>) {
        let home = self.cluster.home_of(id.client);
        let to = match Command::decode(op) {
            None => return ctx.send(id.client, Message::Reply { id, outcome: Outcome::Refused }),
            Some(Command::Transfer { .. }) if !self.cluster.is_replicated() && home != ctx.id() => Some(home),
            Some(Command::Transfer { .. }) if !self.raft().is_leader() => self.raft().volatile.leader,
            Some(Command::Transfer { payer, amount }) => {
                return self.begin(Payment { id, payer, amount, is_transfer: true }, ctx);
            }
            Some(command) => command.side().map(|side| self.cluster.databases()[side]),
        };
        ctx.send(id.client, Message::Redirect { id, to });
    }

    fn begin(&mut self, payment: Payment, ctx: &mut Ctx<'_>) {
        if let Some(commits) = self.decision_on(payment.id) {
            return reply(payment, commits, ctx);
        }
        if !self.open(payment, ctx) {
            return;
        }
        self.first_transfer.get_or_insert(payment.id);
        ctx.note(Note::Begins(payment));
        match self.cluster.config.method {
            Method::TwoPhase => self.request_votes(payment, [false; 2], ctx),
            // A saga's first step commits, so its successor has to know of it.
            Method::Saga => self.propose(Entry { payment, decision: None }, ctx),
        }
    }

    /// Starts to work on a transfer. Returns `false` if it already does.
    fn open(&mut self, payment: Payment, ctx: &mut Ctx<'_>) -> bool {
        if self.open.iter().any(|open| open.payment.id == payment.id) {
            return false;
        }
        if self.open.is_empty() {
            ctx.set_timer(Timer::Resend, RETRY_INTERVAL);
        }
        self.open.push(OpenTransfer { payment, began: ctx.clock(), votes: [false; 2], is_deciding: false });
        true
    }

    /// Asks the databases that haven't said yes: both at once, or in a saga the payer's first.
    fn request_votes(&self, payment: Payment, votes: [bool; 2], ctx: &mut Ctx<'_>) {
        let databases = self.cluster.databases();
        if self.cluster.config.method == Method::Saga {
            let payer = payment.payer.side();
            return ctx.send(databases[if votes[payer] { 1 - payer } else { payer }], Message::SagaStep(payment));
        }
        for (database, _) in databases.into_iter().zip(votes).filter(|(_, has_voted)| !has_voted) {
            ctx.send(database, Message::Prepare(payment));
            self.failpoint(CrashPoint::AfterOnePrepare, payment, ctx);
        }
    }

    fn on_vote(&mut self, side: usize, payment: Payment, is_yes: bool, ctx: &mut Ctx<'_>) {
        let is_awaited =
            |open: &&mut OpenTransfer| open.payment.id == payment.id && !open.is_deciding && !open.votes[side];
        let Some(open) = self.open.iter_mut().find(is_awaited) else { return };
        open.votes[side] = is_yes;
        let (votes, config) = (open.votes, Arc::clone(&self.cluster.config));
        if !is_yes {
            self.decide(payment, false, ctx);
        } else if votes != [true; 2] {
            if config.method == Method::Saga && !self.failpoint(CrashPoint::AfterVotes, payment, ctx) {
                self.request_votes(payment, votes, ctx);
            }
        } else if config.broken_rules.announce_before_logging {
            self.announce(payment, true, ctx);
        } else if !self.failpoint(CrashPoint::AfterVotes, payment, ctx) {
            self.decide(payment, true, ctx);
        }
    }

    /// Answers a database in doubt. A transfer that isn't in the log can't have been announced, so it can be aborted.
    fn on_inquiry(&mut self, from: ProcessId, payment: Payment, ctx: &mut Ctx<'_>) {
        if let Some(commits) = self.decision_on(payment.id) {
            ctx.note(Note::RepeatsDecision { payment, commits });
            ctx.send(from, Message::Decision { payment, commits });
        } else if self.open(payment, ctx) {
            ctx.note(Note::PresumesAbort(payment));
            self.decide(payment, false, ctx);
        }
    }

    /// Repeats unanswered requests, and aborts the two-phase commits that have waited too long.
    fn resend(&mut self, ctx: &mut Ctx<'_>) {
        for OpenTransfer { payment, began, votes, is_deciding } in self.open.clone() {
            let (waited, is_saga) = (ctx.clock().since(began), self.cluster.config.method == Method::Saga);
            if is_deciding || (is_saga && self.logged_entry(payment.id).is_none()) {
                continue;
            } else if votes == [true; 2] {
                self.decide(payment, true, ctx);
            } else if waited >= VOTE_TIMEOUT && !is_saga {
                ctx.note(Note::VoteTimedOut(payment));
                self.decide(payment, false, ctx);
            } else if waited >= RETRY_INTERVAL {
                self.request_votes(payment, votes, ctx);
            }
        }
        if !self.open.is_empty() {
            ctx.set_timer(Timer::Resend, RETRY_INTERVAL);
        }
    }

    fn decide(&mut self, payment: Payment, commits: bool, ctx: &mut Ctx<'_>) {
        self.open.iter_mut().filter(|open| open.payment.id == payment.id).for_each(|open| open.is_deciding = true);
        self.propose(Entry { payment, decision: Some(commits) }, ctx);
    }

    /// Acts on an entry that the log has committed, if it is the leader and the entry is news.
    fn on_logged(&mut self, Entry { payment, decision }: Entry, ctx: &mut Ctx<'_>) {
        let was_open = self.open.iter().any(|open| open.payment.id == payment.id);
        match decision {
            None if was_open => self.request_votes(payment, [false; 2], ctx),
            Some(commits) if was_open => {
                self.open.retain(|open| open.payment.id != payment.id);
                ctx.note(Note::Decided { payment, commits });
                self.failpoint(CrashPoint::AfterLogging, payment, ctx);
                self.announce(payment, commits, ctx);
            }
            _ => {}
        }
    }

    fn announce(&self, payment: Payment, commits: bool, ctx: &mut Ctx<'_>) {
        for database in self.cluster.databases().into_iter().filter(|_| self.cluster.config.method == Method::TwoPhase)
        {
            ctx.send(database, Message::Decision { payment, commits });
            self.failpoint(CrashPoint::AfterOneCommit, payment, ctx);
        }
        reply(payment, commits, ctx);
    }

    /// Crashes, if the settings ask for that at this point. Returns whether it did.
    fn failpoint(&self, point: CrashPoint, payment: Payment, ctx: &mut Ctx<'_>) -> bool {
        let is_first = ctx.id() == ProcessId(0) && !self.has_restarted && self.raft().persistent.term == 1;
        let crashes = self.cluster.config.crash_point == point && is_first && self.first_transfer == Some(payment.id);
        if crashes {
            ctx.crash();
        }
        crashes
    }
}

fn reply(payment: Payment, commits: bool, ctx: &mut Ctx<'_>) {
    let outcome = if commits { Outcome::Written } else { Outcome::Refused };
    ctx.send(payment.id.client, Message::Reply { id: payment.id, outcome });
}

impl RoleHandler<CommitProcess> for Coordinator {
    /// A lone coordinator leads at once, and so does the first replica of a new cluster.
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        self.has_restarted = ctx.clock() > Time::ZERO;
        self.step_raft(&mut |process, ctx| process.start(ctx), ctx);
        if !self.cluster.is_replicated() || (ctx.id() == ProcessId(0) && !self.has_restarted) {
            self.step_raft(&mut |process, ctx| process.on_timer(raft::Timer::Election, ctx), ctx);
        }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        self.decided_this_step.clear();
        match (message, self.cluster.side_of(from)) {
            (Message::Raft(message), _) => {
                self.step_raft(&mut |process, ctx| process.on_message(from, message.clone(), ctx), ctx);
            }
            (Message::Request { id, op }, _) => self.on_client_request(id, &op, ctx),
            (Message::Vote { payment, is_yes }, Some(side)) => self.on_vote(side, payment, is_yes, ctx),
            // A new leader knows which decisions count only once it has committed an entry of its own.
            (Message::Inquiry(payment), _) if self.raft().is_leader() && self.raft().has_committed_in_its_term() => {
                self.on_inquiry(from, payment, ctx);
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        self.decided_this_step.clear();
        match timer {
            Timer::Raft(timer) => self.step_raft(&mut |process, ctx| process.on_timer(timer, ctx), ctx),
            _ => self.resend(ctx),
        }
    }

    fn bytes(&self) -> usize {
        size_of::<Self>() + self.raft_process.bytes() + size_of_val(self.logged.as_slice())
    }
}
