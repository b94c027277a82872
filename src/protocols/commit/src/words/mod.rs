//! Describes notes, messages, timers and violations for [`model::words`].

mod headline;

use model::client::QUEUED_REQUESTS_MAX;
use model::headline::format_span;
use model::op::Op;
use model::view::Role;
use model::words::{Describe, Names};
use protocol_raft::Raft;
use sim::{ProcessId, Protocol as _, Span};

use crate::LocalState::{Aborted, Committed};
use crate::command::Command;
use crate::{Authority, Commit, Invariant, Message, Note, Payment, Timer, Violation};

impl Describe for Commit {
    fn describe_note(names: &Names, who: ProcessId, note: &Note) -> String {
        let it = note.payment().map(describe_payment).unwrap_or_default();
        let decision = |commits| if commits { "commit" } else { "abort" };
        let does = match *note {
            Note::RoleChanged(Role::Leader, term) => format!("becomes leader of term {term}"),
            Note::RoleChanged(Role::Follower, term) => format!("follows in term {term}"),
            Note::RoleChanged(..) => "asks for votes".to_owned(),
            Note::Begins(_) => format!("begins {it}"),
            Note::VoteTimedOut(_) => format!("stops waiting for a vote on {it}"),
            Note::PresumesAbort(_) => format!("has no decision on {it}, and presumes an abort"),
            Note::Decided { commits, .. } => format!("logs the decision to {} {it}", decision(commits)),
            Note::RepeatsDecision { commits, .. } => {
                format!("finds in its log the decision to {} {it}", decision(commits))
            }
            Note::Prepared(_) => format!("prepares {it}, and votes yes"),
            Note::Recovered(_) => format!("finds {it} prepared on its disk, and locks the account again"),
            Note::WaitsForLock { holder, .. } => {
                format!("makes {it} wait: {} holds the lock", describe_payment(holder))
            }
            Note::Finished { payment, commits, authority } => {
                let reason = match authority {
                    Authority::Overdraft if payment.is_transfer => ", and votes no: there isn't enough money",
                    Authority::Overdraft => ": there isn't enough money",
                    Authority::Own if !commits => ": it is asked for the outcome before it has voted",
                    Authority::Own | Authority::Coordinator => "",
                    Authority::Peer => ", as the other database has",
                    Authority::Deadline => " on its own: its deadline has passed",
                    Authority::Operator => " at an operator's command",
                    Authority::Forgotten => ": it is told to commit, but has no trace of it",
                };
                format!("{} {it}{reason}", if commits { "commits" } else { "rolls back" })
            }
            Note::AlsoInDoubt(_) => format!("is asked about {it}, but is in doubt too"),
            Note::ClientAsks { server, after_silence: true } => format!("has no answer, and asks {}", names.of(server)),
            Note::ClientAsks { server, .. } => format!("is redirected to {}", names.of(server)),
            Note::ClientQueueFull => format!("drops an operation: {QUEUED_REQUESTS_MAX} are already waiting"),
        };
        [names.of(who), " ", &does].concat()
    }

    fn describe_custom_op(op: &Op) -> Option<String> {
        Some(match Command::decode(op)? {
            Command::Transfer { payer, amount } => {
                format!("transfer €{amount} from {} to {}", payer.owner(), payer.partner().owner())
            }
            Command::Purchase { payer, amount } => format!("spend €{amount} of {}'s money", payer.owner()),
            Command::ReadBalance(account) => format!("read {}'s balance", account.owner()),
            Command::Resolve { account, commits } => {
                format!("{} what is prepared for {}", if commits { "commit" } else { "roll back" }, account.owner())
            }
        })
    }

    fn describe_message(names: &Names, message: &Message) -> String {
        match *message {
            Message::Raft(ref message) => Raft::describe_message(names, message),
            Message::Prepare(payment)
            | Message::SagaStep(payment)
            | Message::Vote { payment, .. }
            | Message::Decision { payment, .. }
            | Message::Inquiry(payment) => {
                format!("“{}” for {}", Self::message_kind(message), describe_payment(payment))
            }
            Message::Request { .. } | Message::Reply { .. } | Message::Redirect { .. } => {
                Self::message_kind(message).to_owned()
            }
        }
    }

    fn describe_timer(names: &Names, who: ProcessId, timer: Timer, after: Span) -> String {
        let (me, waited) = (names.of(who), format_span(after));
        match timer {
            Timer::Raft(timer) => Raft::describe_timer(names, who, timer, after),
            Timer::Resend => format!("{me} checks its open transfers"),
            Timer::Inquire => format!("{me} has waited another {waited} for a decision"),
            Timer::NextOp => format!("{me}'s next payment is due"),
            Timer::ClientRetry => format!("{me} has waited {waited} for an answer"),
            Timer::OpTimeout => format!("{me} gives up after {waited}"),
        }
    }

    fn describe_violation(_names: &Names, violation: &Violation) -> String {
        let Violation { invariant, payment, states } = *violation;
        let (payer, payee, amount) = (payment.payer.owner(), payment.payer.partner().owner(), payment.amount);
        match (invariant, states[payment.payer.side()], states[1 - payment.payer.side()]) {
            (_, Some(Committed), Some(Aborted)) => format!("{payer} has paid €{amount}, but {payee} won't get it"),
            (_, Some(Aborted), Some(Committed)) => format!("{payee} has got €{amount}, but {payer} won't pay it"),
            (Invariant::Unanimity, Some(Committed), _) => {
                format!("{payer} has paid €{amount}, but {payee}'s database hasn't voted")
            }
            (Invariant::Unanimity, _, Some(Committed)) => {
                format!("{payee} has got €{amount}, but {payer}'s database hasn't voted")
            }
            (_, Some(Committed), None) => {
                format!("{payer} has paid €{amount}, but {payee}'s database has no record of it")
            }
            (_, None, Some(Committed)) => {
                format!("{payee} has got €{amount}, but {payer}'s database has no record of it")
            }
            (Invariant::Durability, ..) if states.contains(&None) => {
                format!("{payer} was told that {payee} has the money, but a database has lost the transfer")
            }
            (Invariant::Durability, ..) => {
                format!("{payer} was told that {payee} has the money, but it is being undone")
            }
            (Invariant::Unanimity, ..) => format!("{} commits without both votes", describe_payment(payment)),
            (Invariant::OneOutcome, ..) => format!("The log and a database disagree on {}", describe_payment(payment)),
        }
    }
}

/// Names a payment: `Ana's €30 transfer`.
pub(crate) fn describe_payment(payment: Payment) -> String {
    let kind = if payment.is_transfer { "transfer" } else { "purchase" };
    format!("{}'s €{} {kind}", payment.payer.owner(), payment.amount)
}
