//! Describes notes, messages, timers and violations in sentences, for [`model::words`].

mod headline;

use model::client::QUEUED_REQUESTS_MAX;
use model::op::Op;
use model::view::Role;
use model::words::{Describe, Names, count_with_noun, format_span_rounded, join_with_and};
use protocol_raft::{self as raft};
use sim::{ProcessId, Protocol as _, Span};

use crate::cashier::CashierProgramStep as Step;
use crate::command::{Command, StagedPrice, decode};
use crate::key::is_parent;
use crate::store::{ReadKind, StoreCall};
use crate::{Coordination, Invariant, Message, Note, Timer, Violation};

impl Describe for Coordination {
    fn describe_note(names: &Names, who: ProcessId, note: &Note) -> String {
        let name = |id: &ProcessId| names.of(*id);
        let action = match note {
            Note::RaftRoleChanged(Role::Leader | Role::Standalone, term) => format!("becomes leader of term {term}"),
            Note::RaftRoleChanged(Role::Candidate, _) => "asks for votes".to_owned(),
            Note::RaftRoleChanged(Role::Follower, term) => format!("follows in term {term}"),
            Note::Committed(index, proposal) => {
                format!("commits entry {index} for {}: {}", name(&proposal.client), call(&proposal.call))
            }
            Note::ExpiringSession { client, bypasses_log: true, .. } => {
                format!("finds {0} overdue, going by {0}'s clock, and ends its session without the log", name(client))
            }
            Note::ExpiringSession { client, silent_for, .. } => {
                let silence = format_span_rounded(*silent_for);
                format!("has heard nothing from {} for {silence}, and proposes to end its session", name(client))
            }
            Note::IgnoredClientWithNewerState(client) => {
                format!("does not answer {}, which has seen more of the log", name(client))
            }
            Note::SwitchedServer { from, to } => format!("has no answer from {} and moves to {}", name(from), name(to)),
            Note::WatchFired(change) => format!("gets a watch event: {} has changed", change.key),
            Note::SessionExpired => "learns that its session has ended".to_owned(),
            Note::ClientQueueFull => format!("drops an operation: {QUEUED_REQUESTS_MAX} are already waiting"),
            Note::CashierAbortedCriticalSection(true) => "stops work: its session has ended".to_owned(),
            Note::CashierAbortedCriticalSection(false) => "stops work: its session is about to end".to_owned(),
            Note::WaitingForLock(number) => format!("waits for the lock with sequence number {number}"),
            Note::LockAcquired(number) => format!("gets the lock, with token {number}"),
            Note::LockChecked { is_held: true } => "checks the lock, and still holds it".to_owned(),
            Note::LockChecked { is_held: false } => "checks the lock, and has lost it".to_owned(),
            Note::LedgerBalanceRead(balance) => format!("reads the balance: {balance}"),
            Note::WritingBalance(balance) => format!("writes the balance: {balance}"),
            Note::LedgerWriteAccepted { cashier, old_balance, new_balance } => {
                format!("accepts {}'s write: {old_balance} becomes {new_balance}", name(cashier))
            }
            Note::StaleTokenRejected { cashier, token, highest_token } => {
                format!("rejects {}: its token is {token}, and {highest_token} has been seen", name(cashier))
            }
            Note::PriceChanged(price) => format!("now shows the price {price}"),
            Note::ShopPageServed(customer, price) => format!("gives {} a page with the price {price}", name(customer)),
            Note::ZeroPriceSale => "gives a lamp away".to_owned(),
            Note::RolloutStageStarted(price, shops) => {
                format!("rolls the price {price} out to {}", count_with_noun((*shops).into(), "shop"))
            }
            Note::PriceRolledBack(price) => format!("notices that lamps are given away, and rolls back to {price}"),
        };
        [names.of(who), " ", &action].concat()
    }

    fn describe_custom_op(op: &Op) -> Option<String> {
        match decode(op).command {
            Command::CreateSequential { parent } => Some(format!("create a numbered child of {parent}")),
            Command::StagePrice(stage) => Some(format!("set the price to {}", describe_stage(&stage))),
            _ => None,
        }
    }

    fn describe_message(_names: &Names, of: &Message) -> String {
        message(of)
    }

    fn describe_timer(names: &Names, who: ProcessId, timer: Timer, after: Span) -> String {
        let (me, after) = (names.of(who), format_span_rounded(after));
        match timer {
            Timer::Raft(raft::Timer::Election) => format!("{me} has heard from no leader for {after}"),
            Timer::Raft(_) => format!("{me}'s heartbeat is due"),
            Timer::SessionExpiry => format!("{me} checks whether a session has run out"),
            Timer::ServerReplyTimeout => format!("{me} has waited {after} for its server"),
            Timer::NextCashierStep => format!("{me} continues after {after}"),
            Timer::ShopRedeployDone => format!("{me}'s release is done after {after}"),
            Timer::PriceRollbackDue => format!("{me}'s alarm goes off after {after}"),
            Timer::OpTimeout => format!("{me}'s request times out after {after}"),
            Timer::SessionPing | Timer::PollPrice | Timer::NextSale | Timer::NextRolloutStage | Timer::NextOp => {
                format!("{me}'s next {} is due", Self::timer_name(timer))
            }
        }
    }

    fn describe_violation(names: &Names, violation: &Violation) -> String {
        let (who, has, against) = (names.of(violation.process), violation.observed_value, violation.conflicting_value);
        match violation.invariant {
            Invariant::ReplicasAgree => format!("{who} does not hold what the log says up to entry {has}"),
            Invariant::OneLockHolder => {
                format!("{who} gets token {has}, but the log says that token {against} holds the lock")
            }
            Invariant::FencingTokensIncrease => format!("{who} gets token {has}, and {against} was given out before"),
            Invariant::WatchEventBeforeData => {
                format!("{who} has seen entry {has}, and was not told of the change in entry {against}")
            }
            Invariant::MonotonicReads => format!("{who} is told of entry {has} after entry {against}"),
            Invariant::NoStaleTokenWrites => {
                format!("the book accepts {who}'s write with token {has}, and has seen {against}")
            }
            Invariant::BalanceMatchesPayouts => format!("{against} is paid out, but the balance is down by {has}"),
            Invariant::Durability => format!("{who} leads with {has} of {against} committed entries"),
        }
    }
}

/// Describes a message by its kind and contents.
pub(super) fn message(message: &Message) -> String {
    let details = match message {
        Message::Request(request) => request.pending_call.as_ref().map(|(_, asked)| call(asked)),
        Message::ForwardToLeader(proposal) => Some(call(&proposal.call)),
        Message::Response(response) if !response.watch_events.is_empty() => {
            let keys: Vec<&str> = response.watch_events.iter().map(|event| event.key.as_str()).collect();
            Some(format!("that {} changed", join_with_and(&keys)))
        }
        Message::LedgerRequest { fencing_token, balance: None } => Some(format!("with token {fencing_token}")),
        Message::LedgerRequest { fencing_token: token, balance: Some(balance) } => {
            Some(format!("of {balance} with token {token}"))
        }
        Message::LedgerResponse { balance: Some(amount), .. } | Message::NewPrice(amount) => Some(amount.to_string()),
        Message::ShopPageResponse(_, price) => Some(format!("with the price {price}")),
        _ => None,
    };
    let kind = Coordination::message_kind(message);
    details.map_or_else(|| kind.to_owned(), |details| [kind, " ", &details].concat())
}

/// Describes a call briefly, as the label of a log entry.
pub(super) fn call(call: &StoreCall) -> String {
    match call {
        StoreCall::OpenSession => "open session".to_owned(),
        StoreCall::ExpireSession => "end session".to_owned(),
        StoreCall::Write { key, .. } if is_parent(key) => format!("number under {key}"),
        StoreCall::Write { key, value, version: None } => {
            format!("{key} = {}", StagedPrice::parse(value).as_ref().map(describe_stage).as_ref().unwrap_or(value))
        }
        StoreCall::Write { key, value, version: Some(version) } => format!("{key} = {value} if version {version}"),
        StoreCall::Delete(key) => format!("delete {key}"),
        StoreCall::Read(key, ReadKind::LocalWithWatch) => format!("watch {key}"),
        StoreCall::Read(key, _) => format!("read {key}"),
    }
}

fn describe_stage(stage: &StagedPrice<'_>) -> String {
    format!("{} in {}, and {} in the rest", stage.price, count_with_noun(stage.shops, "shop"), stage.fallback)
}

pub(super) const fn step(step: Step) -> &'static str {
    match step {
        Step::RequestLock | Step::AwaitLock => "take the lock",
        Step::ReadBalance => "read the balance",
        Step::ComputeNewBalance => "count out the coins",
        Step::CheckLock => "check the lock",
        Step::LockConfirmed | Step::WriteBalance => "write, pay out",
        Step::ReleaseLock => "release the lock",
    }
}
