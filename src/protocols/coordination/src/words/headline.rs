//! Narrates a run, for [`model::headline`].

use model::headline::{
    CompletedOp, Headline, Narrate, Narration, NarrationContext, format_span, narrate_completion, outcome_sentence,
};
use model::op::Outcome;
use model::view::Role;
use model::words::{Describe as _, count_with_noun};
use sim::{Event, EventId, EventKind as Kind, Time, World};

use crate::ledger::PAYOUT;
use crate::{Coordination, CoordinationProcess, Invariant, Note, Violation};

type Context<'a> = NarrationContext<'a, Coordination>;

impl Narrate for Coordination {
    fn narrate_note(context: &Context<'_>, event: &Event<Self>, note: &Note) -> Option<Narration> {
        let who = event.process?;
        let me = context.name(who);
        let is_election = |_, note: &Note| matches!(note, Note::RaftRoleChanged(Role::Leader, _));
        match *note {
            Note::RaftRoleChanged(Role::Leader, term) if context.latest_note(event, is_election).is_none() => {
                let text = format!("{me} is elected, so the service is up.");
                if term == 1 { Narration::routine(text) } else { Narration::turning_point(text) }
            }
            Note::RaftRoleChanged(Role::Leader, _) => {
                Narration::turning_point(format!("{me} is elected, so the service is up again."))
            }
            Note::ExpiringSession { client, bypasses_log: true, .. } => Narration::turning_point(format!(
                "Going by {}'s clock, its session has run out, so {me} ends it.",
                context.name(client)
            )),
            Note::ExpiringSession { client, silent_for, .. } => {
                let is_stopped = context.past.active_crash_or_pause(client, event.id).is_some();
                let (client, silence) = (context.name(client), format_span(silent_for));
                Narration::turning_point(if is_stopped {
                    format!("{client} has been silent for {silence}, so {me} proposes to end its session.")
                } else {
                    format!("Nothing has come from {client} for {silence}, so {me} proposes to end its session.")
                })
            }
            Note::CashierAbortedCriticalSection(true) => {
                Narration::turning_point(format!("{me}'s session has ended, so it stops work."))
            }
            Note::CashierAbortedCriticalSection(false) => {
                Narration::turning_point(format!("{me} is warned that its session may end, so it stops work."))
            }
            Note::SwitchedServer { from, .. } => {
                let silence = context.explain_no_response(event, who, from, None);
                Narration::intermediate(context.cause_effect_sentence(&silence, who, "tries another server"))
            }
            Note::SessionExpired => {
                Narration::intermediate(format!("{me} only now learns that its session has ended."))
            }
            Note::LockAcquired(number) => {
                Narration::turning_point(format!("{me} is first in line, so it gets the lock, with token {number}."))
            }
            Note::LockChecked { is_held: true } => {
                Narration::turning_point(format!("{me} checks, and still holds the lock."))
            }
            Note::LockChecked { is_held: false } => {
                Narration::turning_point(format!("{me} checks, and has lost the lock, so it doesn't write."))
            }
            Note::LedgerBalanceRead(balance) => {
                Narration::turning_point(format!("{me} has read {balance}, and counts out the coins."))
            }
            Note::LedgerWriteAccepted { cashier, new_balance, .. } => Narration::turning_point(format!(
                "The book accepts {new_balance}, so {} pays out {PAYOUT}.",
                context.name(cashier)
            )),
            Note::StaleTokenRejected { cashier, token, highest_token } => {
                let cashier = context.name(cashier);
                Narration::turning_point(format!(
                    "The book has seen token {highest_token}, so it rejects {cashier}'s token {token}."
                ))
            }
            Note::RolloutStageStarted(price, shops) => Narration::turning_point(format!(
                "{me} sends the price {price} to {}.",
                count_with_noun(shops.into(), "shop")
            )),
            Note::PriceChanged(price) => {
                Narration::intermediate(format!("The change has reached {me}, so it shows {price}."))
            }
            Note::ZeroPriceSale => {
                let shown =
                    context.latest_note(event, |shop, note| shop == who && matches!(note, Note::PriceChanged(_)))?;
                let Kind::Noted(Note::PriceChanged(price @ ..=0)) = shown.kind else { return None };
                Narration::client_impact(format!("The price is {price}, so lamps are given away."))
            }
            Note::PriceRolledBack(price) => {
                Narration::turning_point(format!("The alarm goes off, so {me} rolls back to {price}."))
            }
            Note::WatchFired(ref change) if who.0 >= context.protocol.layout.non_client_count() => {
                Narration::turning_point(format!("{me}'s watch fires: {} has changed.", change.key))
            }
            _ => None,
        }
    }

    fn narrate_violation(context: &Context<'_>, _at: Time, violation: &Violation) -> String {
        let (who, has, against) =
            (context.name(violation.process), violation.observed_value, violation.conflicting_value);
        match violation.invariant {
            Invariant::ReplicasAgree => format!("{who} no longer holds what the log says."),
            Invariant::OneLockHolder => {
                format!("{who} gets token {has}, but the log says that token {against} still holds the lock.")
            }
            Invariant::FencingTokensIncrease => {
                format!("{who} gets token {has}, although {against} was given out before.")
            }
            Invariant::WatchEventBeforeData => format!("A key that {who} watches has changed, and {who} was not told."),
            Invariant::MonotonicReads => format!("{who} is told of an older state than it has seen already."),
            Invariant::NoStaleTokenWrites => {
                format!("The book has seen token {against}, but it accepts {who}'s token {has}.")
            }
            Invariant::Durability => format!("{who} leads, but it lacks entries that were committed."),
            Invariant::BalanceMatchesPayouts if violation.process == context.protocol.layout.ledger_id() => {
                format!("{who} has lost writes: {against} is paid out, but {has} is booked.")
            }
            Invariant::BalanceMatchesPayouts => {
                format!("{who} overwrites a newer balance: {against} is paid out, but {has} is booked.")
            }
        }
    }

    /// Reports states that produce no event: cashiers waiting for a book that is down, or a shop with an old price.
    fn summarize(context: &Context<'_>, world: &World<Self>, headline: &Headline, is_stale: bool) -> Option<String> {
        let layout = context.protocol.layout;
        if !is_stale || headline.violated_invariant.is_some() {
            return None;
        }
        if layout.cashier_count > 0 && world.process(layout.ledger_id()).is_none() {
            return Some(format!("{} is down, so no cashier can pay out.", context.name(layout.ledger_id())));
        }
        let price = |nth| match world.process(layout.shop_id(nth))? {
            CoordinationProcess::Shop(shop) => Some((shop.price, layout.shop_id(nth))),
            _ => None,
        };
        let shops: Vec<_> = (0..layout.shop_count).filter_map(price).collect();
        let showing = |price: i64| shops.iter().filter(|(other, _)| *other == price).count();
        let (odd, shop) = shops.iter().find(|(price, _)| shops.len() > 2 && showing(*price) == 1)?;
        let (usual, _) = shops.iter().find(|(price, _)| showing(*price) == shops.len() - 1)?;
        Some(format!("{} shows {odd}, but the other shops that are up show {usual}.", context.name(*shop)))
    }

    /// Narrates a customer's read by naming the shop that served the page.
    fn narrate_completion(context: &Context<'_>, event: &Event<Self>, end: &CompletedOp<'_>) -> Option<Narration> {
        let client = event.process?;
        let page = |other: &Event<Self>| -> Option<(&str, EventId)> {
            let serves = matches!(other.kind, Kind::Noted(Note::ShopPageServed(customer, _)) if customer == client);
            Some((context.name(other.process?), other.id)).filter(|_| serves)
        };
        match (context.past.events_between(event.id, end.op.invoke_event).find_map(page), end.outcome) {
            (Some((shop, served)), Outcome::Value(Some(price))) => {
                let text = format!("{}'s page comes from {shop}, which shows {price}.", context.name(client));
                Narration::turning_point(text).map(|narration| narration.with_explaining_event(Some(served)))
            }
            // A key can change without a plain write: by session expiry, a new child or a conditional write.
            (_, Outcome::Value(_)) if context.was_user_requested(end.op) && !end.previous_op_failed => {
                Narration::turning_point(outcome_sentence(context.name(client), &end.op.op, end.outcome))
            }
            // A stage was already narrated when the operator started it.
            (_, Outcome::Written) if Self::describe_custom_op(&end.op.op).is_some() && !end.previous_op_failed => None,
            _ => narrate_completion(context, event, end),
        }
    }
}
