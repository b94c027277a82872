//! This protocol's narration for [`model::headline`].

use model::chart::{METRICS_WINDOW, MOVING_AVERAGE_WINDOWS, WindowCounts};
use model::headline::{
    CompletedOp, Headline, Narrate, Narration, NarrationContext, latest_heal, narrate_completion, no_failures,
};
use model::op::{Op, Outcome};
use model::system::System as _;
use model::words::{Argument as _, Describe as _, Sentence, brief, count, say, verbatim};
use sim::{Event, EventKind as Kind, Initiator, ProcessId, Span, Time, World};

use super::{CallFailure, CallResult, Message, Note, Violation, cache_is_warm, is_back_without_data};
use crate::Load;
use crate::command::{Command, value_in_words};

impl Narrate for Load {
    fn narrate_note(scene: &NarrationContext<'_, Self>, event: &Event<Self>, note: &Note) -> Option<Narration> {
        let who = event.process?;
        let (me, workload) = (scene.name(who), &scene.protocol_at(event).config.workload);
        let text = match *note {
            Note::Booted { lost_data: true, .. } => {
                say!(fails_every_request, "{cause}, so every [request] to it fails", cause = is_back_without_data(me))
            }
            Note::Booted { cold_cache: true, .. } if event.at > Time::ZERO => {
                let cause = say!(is_back_with_empty_cache, "{me} is back with an empty [cache]");
                let next = next_tier(scene, who);
                if scene.protocol.config.tiers.iter().any(|tier| tier.nodes == [who]) {
                    say!(next_tier_gets_every_request, "{cause}, so {next} gets every [request]")
                } else {
                    say!(next_tier_gets_its_requests, "{cause}, so {next} gets its [requests]")
                }
            }
            Note::QueueFull { queued: 0, .. } => {
                say!(is_fully_busy, "{me} is fully busy, so it starts to refuse [requests]")
            }
            Note::QueueFull { queued, .. } => narrate_full_queue(scene, event, who, queued),
            Note::QueueDrained { .. } => say!(queue_has_room, "{me} has room in its [queue] again"),
            Note::SheddingLoad { .. } => {
                let text =
                    say!(refuses_old_requests, "Some [requests] have waited too long at {me}, so it refuses them");
                return Narration::intermediate(text);
            }
            Note::CacheWarm => {
                let (cause, next) = (cache_is_warm(me), next_tier(scene, who));
                say!(next_tier_has_less_to_do, "{cause}, so {next} has less to do")
            }
            Note::CallsFailing { failure } => super::failure::explain(scene, event, who, failure),
            Note::OpRejected { .. } => say!(cant_do_op, "{me} can't do that, so nothing changes"),
            // Calls are answered again, but possibly after the client's deadline.
            Note::CallsRecovered { .. }
                if workload.response_deadline.is_some_and(|due| due < workload.call_config.timeout) =>
            {
                say!(gets_late_answers, "{me} gets all its answers again, although some may be late")
            }
            Note::CallsRecovered { .. } => match latest_heal(scene, event) {
                Some((heal, _)) => say!(recovers_after_heal, "{heal}, and {me} gets its answers in time"),
                None => say!(gets_answers_in_time, "{me} gets its answers in time again"),
            },
            Note::BreakerOpened { .. } => {
                let cause = say!(too_many_calls_failed, "Too many [calls] in a row have failed");
                say!(stops_calling, "{cause}, so {me} stops calling for a while")
            }
            Note::BreakerClosed => {
                let cause = say!(trial_call_was_answered, "A single [call] was answered");
                say!(resumes_calls, "{cause}, so {me} resumes its [calls]")
            }
            Note::RequestRateChanged { requests_per_second } => {
                say!(sends_at_new_rate, "{me} now sends {rate} [requests] a second", rate = count(requests_per_second))
            }
            Note::RetryBudgetExhausted
            | Note::NodePoolResized { .. }
            | Note::ReplicaCountChanged(_)
            | Note::EjectionLimitChanged(_)
            | Note::CheckKindChanged(_) => Self::describe_note(scene.names, who, note),
            Note::NodesInRotationChanged { in_rotation, pool_size, unhealthy } => {
                narrate_rotation(in_rotation, pool_size, unhealthy)
            }
            Note::SpareStarting => {
                say!(replacements_start, "Machines fail their health checks, so replacements are started")
            }
            Note::SpareJoined(spare) => {
                say!(spare_takes_requests, "{spare} has started, and takes [requests]", spare = scene.name(spare))
            }
            _ => return None,
        };
        Narration::turning_point(text)
    }

    /// Narrates a zone's outage or recovery as one event.
    fn narrate_fault(scene: &NarrationContext<'_, Self>, event: &Event<Self>) -> Option<Sentence> {
        let config = &scene.protocol.config;
        let zone = &config.zones[config.zone_of(event.process?)?];
        let failing = Time::ZERO + zone.fails_at?;
        match event.kind {
            Kind::Crashed { by: Initiator::Lesson, .. } if event.at == failing => {
                Some(say!(zone_goes_down, "The whole {zone} zone goes down", zone = verbatim(&zone.name)))
            }
            Kind::Restarted { by: Initiator::Lesson } if event.at == failing + zone.outage_duration? => {
                Some(say!(zone_is_back, "The {zone} zone is back", zone = verbatim(&zone.name)))
            }
            _ => None,
        }
    }

    fn narrate_violation(scene: &NarrationContext<'_, Self>, _at: Time, violation: &Violation) -> Sentence {
        match *violation {
            Violation::RequestsUnaccountedFor { process, .. } => say!(
                requests_have_vanished,
                "[Requests] at {process} have neither ended nor are they still there",
                process = scene.name(process),
            ),
            Violation::LittlesLawMismatch { client, .. } => say!(
                times_dont_add_up,
                "The times that {client} measures do not add up to what was in the system",
                client = scene.name(client),
            ),
            Violation::QueueTooLong { node, queued, limit } => say!(
                too_many_requests_wait,
                "{queued} [requests] wait at {server}, but only {limit} may",
                server = scene.name(node),
            ),
            Violation::ConcurrencyExceeded { node, active, limit } => say!(
                works_on_too_many_requests,
                "{server} works on {active} [requests] at once, over its limit of {limit}",
                server = scene.name(node),
            ),
            Violation::RetryBudgetOverdrawn { caller, .. } => say!(
                retries_without_budget,
                "{caller} retries although its budget is spent",
                caller = scene.name(caller),
            ),
            Violation::RequestEndedTwice { client, .. } => {
                say!(request_has_ended_twice, "[A request] of {client}'s has ended twice", client = scene.name(client))
            }
            Violation::KeyMisrouted { caller, node, .. } => say!(
                asks_wrong_server,
                "{caller} asks {server} for a key that lives elsewhere",
                caller = scene.name(caller),
                server = scene.name(node),
            ),
            Violation::EjectionLimitExceeded { removed, limit, .. } => say!(
                removes_too_many_machines,
                "The health checker has removed {removed} {removed|machine|machines}, but may only remove {limit}",
                removed = count(removed),
            ),
        }
    }

    /// A client's only operations are changes to its settings.
    fn narrate_completion(
        scene: &NarrationContext<'_, Self>,
        event: &Event<Self>,
        end: &CompletedOp<'_>,
    ) -> Option<Narration> {
        let (Op::Put { key, value }, Outcome::Written) = (&end.op.op, end.outcome) else {
            return narrate_completion(scene, event, end);
        };
        let setting = Self::DESCRIPTOR.live_settings.iter().find(|setting| setting.key == key)?;
        let is_rate = matches!(Command::decode(&end.op.op), Some(Command::Rate(_)));
        let setting = if is_rate { say!("[Requests] a second") } else { setting.label.to_sentence() };
        let value = verbatim(&value_in_words(value));
        Narration::turning_point(say!(setting_is_changed, "“{setting}” is now set to {value}"))
    }

    /// Summarizes the recent windows, because queues and failures keep changing after the event that started them.
    fn summarize(
        _scene: &NarrationContext<'_, Self>,
        world: &World<Self>,
        headline: &Headline,
        is_stale: bool,
    ) -> Option<Sentence> {
        if headline.violated_invariant.is_some() || !is_stale {
            return None;
        }
        let sum = |count: fn(&WindowCounts) -> u32| world.monitor().recent_windows(world.now()).map(count).sum::<u32>();
        let failed = sum(WindowCounts::failed);
        let ended = failed + sum(|window| window.answered_in_time);
        let period = brief(Span(METRICS_WINDOW.0 * MOVING_AVERAGE_WINDOWS as u64));
        Some(match (failed, (failed * 100 + ended / 2) / ended.max(1)) {
            _ if ended == 0 => say!(none_answered_lately, "In the last {period}, no [request] was answered"),
            (0, _) => say!(all_answered_lately, "In the last {period}, every [request] was answered in time"),
            (_, 0) => say!(few_failed_lately, "In the last {period}, under 1% of [requests] failed or were late"),
            (_, percent) => {
                say!(some_failed_lately, "In the last {period}, {percent}% of [requests] failed or were late")
            }
        })
    }

    /// Requests are too numerous to narrate individually.
    fn narrate_first_event(scene: &NarrationContext<'_, Self>, event: &Event<Self>) -> Option<Narration> {
        let Kind::Delivered { sent, .. } = event.kind else { return None };
        let to_client = event.process?.0 >= scene.protocol.node_count;
        match &scene.past.trace.get(sent).filter(|_| to_client)?.kind {
            Kind::Sent { message: Message::Answer { result: CallResult::Succeeded, id, .. }, .. }
                if !id.is_health_check() =>
            {
                Narration::routine(no_failures())
            }
            _ => None,
        }
    }
}

/// Describes a health checker's decision.
fn narrate_rotation(in_rotation: u32, pool_size: u32, unhealthy: u32) -> Sentence {
    let cause = match unhealthy {
        0 => return say!(all_pass_checks, "All {pool_size} machines pass their health checks, so all get [requests]"),
        _ if in_rotation == pool_size && unhealthy == pool_size => {
            return say!(checks_are_ignored, "Every machine fails its health checks, so the checks are ignored");
        }
        1 => say!(one_fails_checks, "One machine fails its health checks"),
        _ => say!(several_fail_checks, "{unhealthy} machines fail their health checks"),
    };
    say!(some_get_requests, "{cause}, so {in_rotation} of {pool_size} get [requests]")
}

/// Describes a full queue. If the node's fault is over, the backlog itself is what makes answers late.
fn narrate_full_queue(
    scene: &NarrationContext<'_, Load>,
    event: &Event<Load>,
    who: ProcessId,
    queued: u32,
) -> Sentence {
    let (me, queued) = (scene.name(who), count(queued));
    let past = &scene.past;
    let stops = past.active_crash_or_pause(who, event.id).or_else(|| past.active_slowdown(who, event.id));
    let is_recovery = |action: &Event<Load>| {
        matches!(action.kind, Kind::Restarted { .. } | Kind::Resumed { .. } | Kind::Slowed { .. })
    };
    let was_hit = past.actions_on(who, event.id).any(is_recovery) && stops.is_none();
    let failing = past.events_before(event.id).find_map(|other| match other.kind {
        Kind::Noted(Note::CallsFailing { failure }) => Some(failure == CallFailure::TimedOut),
        Kind::Noted(Note::CallsRecovered { .. }) => Some(false),
        _ => None,
    });
    if was_hit && failing == Some(true) {
        return say!(
            backlog_delays_answers,
            "{me} is healthy again, but {queued} [requests] are queued, so answers are late"
        );
    }
    say!(queue_reaches_limit, "{me}'s [queue] has reached its limit of {queued}, so it starts to refuse [requests]")
}

/// Lists the nodes of the tier behind `who`.
fn next_tier(scene: &NarrationContext<'_, Load>, who: ProcessId) -> Sentence {
    let config = &scene.protocol.config;
    let next = config.tier_of(who).and_then(|tier| config.tiers.get(tier + 1));
    next.map_or_else(|| say!("nobody else"), |next| scene.names.list(&next.nodes))
}
