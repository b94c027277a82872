//! A cashier takes the lock, reads the balance, counts out coins, writes the new balance and releases the lock.
//!
//! The lock follows ZooKeeper's recipe (paper §2.4; recipes, "Locks"), as etcd's does: each cashier creates an
//! ephemeral node with a sequence number, and the lowest number holds the lock. The holder stops if its session
//! disconnects or expires, and it may ask the service again before it writes. It can be paused right after either check.
//!
//! After a lost response, a ZooKeeper client must look for its own node before it creates another (recipes,
//! "Recoverable Errors and the GUID"). That step isn't needed here, because the store deduplicates calls.

use std::sync::Arc;

use model::process::RoleHandler;
use sim::{ProcessId, Span};

use self::CashierProgramStep as Step;
use crate::command::LOCK;
use crate::key::child_key;
use crate::ledger::PAYOUT;
use crate::store::{CallResult, ReadKind, StoreCall};
use crate::{CoordinationConfig, CoordinationProcess, Ctx, Message, Note, ProcessIdLayout, Session, Timer};

#[derive(Clone, Debug)]
pub struct Cashier {
    pub session: Session,
    pub program_step: CashierProgramStep,
    /// Its sequence number in the lock queue, and so its fencing token. Valid from [`CashierProgramStep::AwaitLock`].
    pub fencing_token: u32,
    /// The balance that it read. Valid from [`CashierProgramStep::ComputeNewBalance`].
    pub last_read_balance: i64,
    /// Whether it knows that it lost the lock this round, because the book rejected it or it stopped work.
    pub knows_lock_lost: bool,
    /// Whether it learned this round that its session has expired.
    expired: bool,
    nth: u8,
    book: ProcessId,
    config: Arc<CoordinationConfig>,
}

/// The steps of a cashier's program, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CashierProgramStep {
    /// Creates its node in the lock queue.
    RequestLock,
    /// Waits until no lower sequence number is left.
    AwaitLock,
    ReadBalance,
    ComputeNewBalance,
    /// Asks the service whether it still holds the lock, if the settings say so.
    CheckLock,
    /// Has been told that it does, and is about to write.
    LockConfirmed,
    /// Writes the new balance, and pays out if the book accepts it.
    WriteBalance,
    /// Deletes its node.
    ReleaseLock,
}

impl Cashier {
    pub fn new(nth: u8, layout: ProcessIdLayout, config: Arc<CoordinationConfig>) -> Self {
        let session = Session::new((0..layout.server_count).map(ProcessId).collect(), nth, Arc::clone(&config));
        Self {
            session,
            program_step: Step::RequestLock,
            fencing_token: 0,
            last_read_balance: 0,
            knows_lock_lost: false,
            expired: false,
            nth,
            book: layout.ledger_id(),
            config,
        }
    }

    /// Returns the fencing token, if the cashier believes that it holds the lock.
    pub fn held_fencing_token(&self) -> Option<u32> {
        (self.program_step >= Step::ReadBalance && !self.knows_lock_lost).then_some(self.fencing_token)
    }

    /// Lists and watches the lock queue. A stale list is safe, because lower numbers only ever leave it.
    fn watch_queue(&mut self, ctx: &mut Ctx<'_>) {
        self.session.call(StoreCall::Read(LOCK.to_owned(), ReadKind::LocalWithWatch), ctx);
    }

    fn send_to_book(&self, balance: Option<i64>, ctx: &mut Ctx<'_>) {
        ctx.send(self.book, Message::LedgerRequest { fencing_token: self.fencing_token, balance });
        ctx.set_timer(Timer::NextCashierStep, self.config.request_timeout);
    }

    fn on_book_response(&mut self, balance: Option<i64>, ctx: &mut Ctx<'_>) {
        match balance.filter(|_| self.program_step == Step::ReadBalance) {
            Some(balance) => {
                self.last_read_balance = balance;
                ctx.note(Note::LedgerBalanceRead(balance));
                self.go_to(Step::ComputeNewBalance, ctx);
            }
            None => self.go_to(Step::ReleaseLock, ctx),
        }
        self.knows_lock_lost = balance.is_none();
    }

    fn go_to(&mut self, step: Step, ctx: &mut Ctx<'_>) {
        (self.program_step, self.knows_lock_lost) = (step, false);
        let CoordinationConfig { read_to_write_delay, cashier_step_delay, .. } = *self.config;
        let delay = if step == Step::ComputeNewBalance { read_to_write_delay } else { cashier_step_delay };
        ctx.set_timer(Timer::NextCashierStep, delay);
    }
}

impl RoleHandler<CoordinationProcess> for Cashier {
    /// Staggers the cashiers' first rounds, starting after the first election.
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        self.session.start(ctx);
        let stagger = Span(self.config.cashier_step_delay.0 * (u64::from(self.nth) + 1));
        ctx.set_timer(Timer::NextCashierStep, self.config.request_timeout + stagger);
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        if let Message::LedgerResponse { fencing_token: token, is_write, balance } = message {
            let awaited = if is_write { Step::WriteBalance } else { Step::ReadBalance };
            if (token, awaited) == (self.fencing_token, self.program_step) {
                self.on_book_response(balance, ctx);
            }
            return;
        }
        let update = self.session.on_message(from, &message, ctx);
        self.expired |= update.expired;
        match (self.program_step, update.answer) {
            (Step::RequestLock | Step::AwaitLock | Step::ReleaseLock, _) if update.expired => {
                self.go_to(Step::RequestLock, ctx);
            }
            (Step::RequestLock, Some(CallResult::ChildCreated(number))) => {
                (self.program_step, self.fencing_token) = (Step::AwaitLock, number);
                self.watch_queue(ctx);
            }
            (Step::AwaitLock, Some(CallResult::Children(queue))) if queue.first() == Some(&self.fencing_token) => {
                ctx.note(Note::LockAcquired(self.fencing_token));
                self.go_to(Step::ReadBalance, ctx);
            }
            (Step::AwaitLock, Some(CallResult::Children(queue))) if queue.contains(&self.fencing_token) => {
                ctx.note(Note::WaitingForLock(self.fencing_token));
            }
            (Step::AwaitLock, Some(CallResult::Children(_))) | (Step::ReleaseLock, Some(CallResult::Succeeded)) => {
                self.go_to(Step::RequestLock, ctx);
            }
            (Step::CheckLock, answer) if update.expired || answer.is_some() => {
                let is_held =
                    matches!(answer, Some(CallResult::Children(queue)) if queue.first() == Some(&self.fencing_token));
                ctx.note(Note::LockChecked { is_held });
                self.go_to(if is_held { Step::LockConfirmed } else { Step::ReleaseLock }, ctx);
                self.knows_lock_lost = !is_held;
            }
            (Step::AwaitLock, _) if update.watch_fired => self.watch_queue(ctx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        if timer != Timer::NextCashierStep {
            return self.session.on_timer(timer, ctx);
        }
        match self.program_step {
            Step::ReadBalance | Step::ComputeNewBalance | Step::LockConfirmed | Step::WriteBalance
                if self.expired || self.session.may_have_expired =>
            {
                ctx.note(Note::CashierAbortedCriticalSection(self.expired));
                self.go_to(Step::ReleaseLock, ctx);
                self.knows_lock_lost = true;
            }
            Step::RequestLock => {
                self.expired = false;
                self.session.call(StoreCall::Write { key: LOCK.to_owned(), value: String::new(), version: None }, ctx);
            }
            Step::AwaitLock | Step::CheckLock => {}
            Step::ReadBalance => self.send_to_book(None, ctx),
            Step::ComputeNewBalance if self.config.checks_lock_before_write => {
                self.program_step = Step::CheckLock;
                self.session.call(StoreCall::Read(LOCK.to_owned(), ReadKind::ThroughLog), ctx);
            }
            Step::ComputeNewBalance | Step::LockConfirmed | Step::WriteBalance => {
                if core::mem::replace(&mut self.program_step, Step::WriteBalance) != Step::WriteBalance {
                    ctx.note(Note::WritingBalance(self.last_read_balance - PAYOUT));
                }
                self.send_to_book(Some(self.last_read_balance - PAYOUT), ctx);
            }
            Step::ReleaseLock => self.session.call(StoreCall::Delete(child_key(LOCK, self.fencing_token)), ctx),
        }
    }
}
