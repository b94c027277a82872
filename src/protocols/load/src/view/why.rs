//! Protocol-specific causes: why calls fail, why a queue is full, and why an answer took as long as it did.
//!
//! [`model::simulation`] explains everything else from messages, timers and faults.

use model::headline::{Causes, ExplainCauses, KeyCauses, NarrationContext};
use model::past::PastEvents;
use model::view::CauseLink;
use model::words::Sentence;
use sim::{DropReason, EventId, EventKind as Kind, ProcessId, Time, World};

use crate::message::{CallId, CallResult, Message};
use crate::note::CallFailure;
use crate::{Load, Note, QueueOrder, Timer};

type Event = sim::Event<Load>;

impl ExplainCauses for Load {
    fn measured_causes(
        scene: &NarrationContext<'_, Self>,
        world: &World<Self>,
        event: &Event,
    ) -> Option<Vec<Sentence>> {
        super::latency::explain(scene, world, event)
    }

    fn direct_causes(past: &PastEvents<'_, Load>, event: &Event) -> Option<Causes> {
        let who = event.process?;
        match &event.kind {
            Kind::TimerFired { timer: Timer::NextRequest | Timer::HealthCheck, .. } => Some(Causes::none()),
            Kind::TimerFired { timer: Timer::CallTimeoutOrRetry, set_at } => {
                let because = CauseLink::NothingHeardSince(*set_at);
                let action = || past.active_fault(event.id).or_else(|| past.active_setting_change(event.id));
                let found = last_lost_message(past, event, who).or_else(|| action().map(|act| act.id));
                Some(found.map_or_else(Causes::none, |found| Causes::root_cause(because, found)))
            }
            Kind::Noted(Note::QueueFull { .. } | Note::SheddingLoad { .. }) => {
                let slow = past.active_slowdown(who, event.id).map(|act| (CauseLink::SlowProcess, act.id));
                let paused = || past.actions_on(who, event.id).find(|act| matches!(act.kind, Kind::Paused { .. }));
                let paused = || paused().map(|act| (CauseLink::ProcessPaused, act.id));
                let (because, act) = slow.or_else(paused)?;
                Some(Causes::root_cause(because, act))
            }
            _ => None,
        }
    }

    fn key_causes<'a>(scene: &NarrationContext<'a, Load>, event: &Event) -> Option<KeyCauses<'a, Load>> {
        let (past, who) = (&scene.past, event.process?);
        let noted = |is: &dyn Fn(&Note) -> bool| past.latest_note(event.id, &|_, note| is(note));
        let is_change = |note: &Note| match note {
            Note::Booted { cold_cache, lost_data, .. } => *cold_cache || *lost_data,
            Note::NodesInRotationChanged { in_rotation, pool_size, .. } => in_rotation < pool_size,
            _ => matches!(note, Note::RequestRateChanged { .. } | Note::NodePoolResized { .. }),
        };
        // The latest change that added load or removed capacity.
        let change = || noted(&is_change).filter(|change| change.at > Time::ZERO);
        let overload = || {
            let latest = noted(&|note| matches!(note, Note::QueueFull { .. } | Note::QueueDrained { .. }));
            latest.filter(|latest| matches!(latest.kind, Kind::Noted(Note::QueueFull { .. })))
        };
        if let Kind::Sent { to, message: Message::Answer { id, result: CallResult::Succeeded, .. }, .. } = event.kind {
            return wait_for_answer(scene, event, to, id);
        }
        let Kind::Noted(note) = &event.kind else { return None };
        match note {
            Note::QueueFull { .. } | Note::SheddingLoad { .. } if past.actions_on(who, event.id).next().is_none() => {
                Some(vec![change(), past.active_setting_change(event.id), past.active_fault(event.id)])
            }
            // After a pause, the queue is filled by callers that timed out and retry.
            Note::QueueFull { .. } if past.active_fault(event.id).is_none() => {
                let paused = past.actions_on(who, event.id).find(|act| matches!(act.kind, Kind::Paused { .. }))?;
                let fails =
                    noted(&|note| matches!(note, Note::CallsFailing { .. })).filter(|fails| fails.id > paused.id);
                Some(vec![Some(paused), fails])
            }
            Note::CallsFailing { failure: CallFailure::TimedOut }
                if past.active_fault(event.id).is_some() || last_lost_message(past, event, who).is_some() =>
            {
                None
            }
            Note::CallsFailing { .. } => {
                Some(vec![change(), past.active_setting_change(event.id), overload(), past.active_fault(event.id)])
            }
            Note::NodesInRotationChanged { unhealthy: 1.., .. } => {
                let full = noted(&|note| matches!(note, Note::QueueFull { .. }));
                let removed = full.and_then(|full| past.latest_note(full.id, &|_, note| is_change(note)));
                Some(vec![past.active_fault(event.id), full, removed.filter(|change| change.at > Time::ZERO)])
            }
            Note::RetryBudgetExhausted | Note::BreakerOpened { .. } => Some(vec![
                past.latest_note(event.id, &|by, note| by == who && matches!(note, Note::CallsFailing { .. })),
            ]),
            _ => None,
        }
    }
}

/// Returns the arrival of an answered call. If the call had to queue, also returns the answer that made room for it and
/// the latest change of the load. Handles only a node that serves every call itself, in order of arrival.
fn wait_for_answer<'a>(
    scene: &NarrationContext<'a, Load>,
    answer: &Event,
    caller: ProcessId,
    call: CallId,
) -> Option<KeyCauses<'a, Load>> {
    let (past, node) = (&scene.past, answer.process?);
    let tier = scene.protocol.config.tiers.last().filter(|tier| tier.nodes.contains(&node))?;
    let arrives = |event: &Event| match (&event.kind, event.process == Some(node)) {
        (&Kind::Delivered { from, sent, .. }, true) => match past.sent_message(sent)? {
            Message::Call { id, options, .. } if !id.is_health_check() => Some((from, *id, options.time_left_us)),
            _ => None,
        },
        _ => None,
    };
    let result = |event: &Event| match event.kind {
        Kind::Sent { message: Message::Answer { id, result, .. }, .. } if !id.is_health_check() => {
            (event.process == Some(node)).then_some(result)
        }
        _ => None,
    };
    let is_plain = tier.queue_order == QueueOrder::Fifo && tier.cache.is_none() && tier.max_queue_wait.is_none();
    if !is_plain || call.is_health_check() || past.actions_on(node, answer.id).next().is_some() {
        return None;
    }
    let arrival = past.events_before(answer.id).find(|event| arrives(event) == Some((caller, call, None)))?;
    let earlier = || past.events_before(arrival.id);
    let ahead = earlier().filter_map(arrives).count().saturating_sub(earlier().filter_map(result).count());
    let mut served = past
        .events_since(arrival.at, answer)
        .filter(|event| event.id > arrival.id && result(event) == Some(CallResult::Succeeded));
    let queued_behind = ahead.checked_sub(tier.concurrency_limit as usize).filter(|_| tier.concurrency_limit > 0);
    let made_room = queued_behind.and_then(|calls| served.nth(calls));
    let is_rate_change = |_, note: &Note| matches!(note, Note::RequestRateChanged { .. });
    Some(vec![Some(arrival), made_room, made_room.and_then(|_| past.latest_note(arrival.id, &is_rate_change))])
}

/// The number of events to search for a lost call. One second has a few thousand.
const LOOKBACK_MAX: usize = 5_000;

/// Finds the latest lost message to or from a caller.
fn last_lost_message(past: &PastEvents<'_, Load>, fired: &Event, who: ProcessId) -> Option<EventId> {
    let of_mine = |event: &&Event| match event.kind {
        // A drop at a full inbox is blamed on the fault that pauses or slows the receiver.
        Kind::Dropped { reason: DropReason::NoLink | DropReason::InboxFull, .. } => false,
        Kind::Dropped { from, to, .. } => from == who || to == who,
        _ => false,
    };
    let lost = past.events_before(fired.id).take(LOOKBACK_MAX).find(of_mine)?;
    Some(past.fault_behind_drop(lost).map_or_else(|| lost.cause.unwrap_or(lost.id), |fault| fault.id))
}
