//! Protocol-specific causes of an expired session, a wrong balance or a stale price.
//!
//! [`model::simulation`] explains the rest, since it knows the messages, timers and faults of any protocol.

use model::headline::{Causes, ExplainCauses, KeyCauses, NarrationContext};
use model::past::PastEvents;
use model::view::CauseLink;
use sim::{EventId, EventKind as Kind, ProcessId};

use crate::store::StoreCall;
use crate::{Coordination, Invariant, Note, Timer};

type Event = sim::Event<Coordination>;

impl ExplainCauses for Coordination {
    fn direct_causes(past: &PastEvents<'_, Coordination>, event: &Event) -> Option<Causes> {
        let who = event.process?;
        let latest = |predicate: &dyn Fn(ProcessId, &Note) -> bool| past.latest_note(event.id, predicate);
        let clock_change = |id| past.actions_on(id, event.id).find(|act| matches!(act.kind, Kind::ClockSet { .. }));
        let expiry = |owner: Option<ProcessId>| {
            let predicate = |_, note: &Note| matches!(note, Note::ExpiringSession { client, .. } if owner.is_none_or(|id| id == *client));
            latest(&predicate).map(|expires| Causes::intermediate_cause(CauseLink::AlsoCausedBy, expires.id))
        };
        match &event.kind {
            Kind::Noted(Note::ExpiringSession { client, bypasses_log: true, .. })
                if past.active_crash_or_pause(*client, event.id).is_none()
                    && let Some(change) = clock_change(*client).or_else(|| clock_change(who)) =>
            {
                Some(Causes::root_cause(CauseLink::ClockSkewed, change.id))
            }
            Kind::Noted(Note::ExpiringSession { client, silent_for, .. }) => {
                let because = CauseLink::NothingHeardSince(event.at - *silent_for);
                let stop =
                    past.active_crash_or_pause(*client, event.id).map(|stop| Causes::root_cause(because, stop.id));
                stop.or_else(|| Causes::first_undelivered(past, event, *client, event.at - *silent_for))
            }
            Kind::Noted(
                Note::SessionExpired | Note::CashierAbortedCriticalSection(true) | Note::LockChecked { is_held: false },
            ) => expiry(Some(who)),
            Kind::Noted(Note::CashierAbortedCriticalSection(false)) => {
                Causes::first_undelivered(past, event, who, past.actions_before(event.id).next()?.at)
            }
            Kind::Noted(Note::StaleTokenRejected { cashier, .. }) => expiry(Some(*cashier)),
            Kind::Violated(violation) if violation.invariant == Invariant::OneLockHolder => expiry(None),
            // The lock is free because the previous holder deleted its node or lost its session.
            Kind::Noted(Note::LockAcquired(_)) => {
                let freed = latest(&|_, note| match note {
                    Note::Committed(_, proposal) => {
                        matches!(proposal.call, StoreCall::Delete(_) | StoreCall::ExpireSession)
                    }
                    _ => false,
                })?;
                let by_expiry = matches!(&freed.kind, Kind::Noted(Note::Committed(_, proposal)) if proposal.call == StoreCall::ExpireSession);
                if by_expiry { expiry(None) } else { Some(Causes::root_cause(CauseLink::AlsoCausedBy, freed.id)) }
            }
            Kind::Noted(Note::PriceChanged(_) | Note::ZeroPriceSale) => {
                let stage =
                    latest(&|_, note| matches!(note, Note::RolloutStageStarted(..) | Note::PriceRolledBack(_)))?;
                Some(Causes::intermediate_cause(CauseLink::AlsoCausedBy, stage.id))
            }
            Kind::Noted(Note::PriceRolledBack(_)) => latest(&|_, note| *note == Note::ZeroPriceSale)
                .map(|giveaway| Causes::intermediate_cause(CauseLink::AlsoCausedBy, giveaway.id)),
            Kind::Noted(Note::ShopPageServed(_, price)) => {
                let change = latest(&|_, note| matches!(note, Note::RolloutStageStarted(..)))?;
                let current =
                    matches!(change.kind, Kind::Noted(Note::RolloutStageStarted(wanted, _)) if wanted == *price);
                Causes::first_undelivered(past, event, who, change.at).filter(|_| !current)
            }
            Kind::TimerFired { timer: Timer::ServerReplyTimeout | Timer::OpTimeout, set_at } => {
                Some(Causes::blame_timeout_on_message(past, event, *set_at))
            }
            Kind::TimerFired { timer: Timer::NextCashierStep, .. } => {
                let resumed = past.actions_on(who, event.id).next().filter(|act| act.at == event.at)?;
                Some(Causes::root_cause(CauseLink::ProcessPaused, resumed.id))
            }
            Kind::TimerFired {
                timer: Timer::NextOp | Timer::SessionPing | Timer::NextSale | Timer::PollPrice, ..
            } => Some(Causes::none()),
            _ => None,
        }
    }

    fn key_causes<'a>(scene: &NarrationContext<'a, Self>, event: &Event) -> Option<KeyCauses<'a, Self>> {
        let (past, who) = (&scene.past, event.process?);
        let noted = |predicate: &dyn Fn(ProcessId, &Note) -> bool| past.latest_note(event.id, predicate);
        if let Kind::Noted(Note::PriceChanged(_)) = event.kind {
            // A shop that polls learns of a price no sooner than its next poll.
            let stage = noted(&|_, note| matches!(note, Note::RolloutStageStarted(..) | Note::PriceRolledBack(_)))?;
            let polls = |other: &&Event| {
                other.process == Some(who) && matches!(other.kind, Kind::TimerFired { timer: Timer::PollPrice, .. })
            };
            return Some(vec![Some(stage), Some(past.events_between(event.id, stage.id).find(polls)?)]);
        }
        let Kind::Violated(violation) = &event.kind else { return None };
        match violation.invariant {
            Invariant::BalanceMatchesPayouts if violation.process != who => {
                let read = noted(&|by, note| by == violation.process && matches!(note, Note::LedgerBalanceRead(_)));
                let by_another = |cashier: &ProcessId| *cashier != violation.process;
                let between =
                    noted(&|_, note| matches!(note, Note::LedgerWriteAccepted { cashier, .. } if by_another(cashier)));
                Some(vec![noted(&|_, note| matches!(note, Note::ExpiringSession { .. })), read, between])
            }
            Invariant::BalanceMatchesPayouts | Invariant::Durability => {
                Some(vec![past.latest_wipe_or_crash(who, EventId(0), event.id)])
            }
            _ => None,
        }
    }
}
