//! Headlines for the application; see [`model::headline`].

use model::headline::{
    CompletedOp, Narrate, Narration, NarrationContext, first_fitting_text, format_span, narrate_completion,
};
use model::op::Outcome;
use model::words::count_with_noun;
use sim::{Event, EventKind as Kind, ProcessId, Span, Time};

use super::{Note, RefusalReason, RetryReason, Violation};
use crate::App;

type Scene<'a> = NarrationContext<'a, App>;

impl Narrate for App {
    fn narrate_note(scene: &Scene<'_>, event: &Event<Self>, note: &Note) -> Option<Narration> {
        let who = event.process?;
        let (me, database) = (scene.name(who), scene.protocol.database_id());
        match note {
            Note::RefusesRequest { id, why, .. } => {
                let client = scene.name(id.client);
                narrate_effect(scene, who, refusal_reason(scene, event, who, *why), &format!("turns {client} away"))
            }
            Note::BlockedByDependency { dependency, .. } => {
                narrate_effect(scene, who, unavailable_reason(scene, event, who, *dependency), "can't send the request")
            }
            Note::DependencyTimesOut { dependency } if can_use_cached(scene, event, who, *dependency) => {
                let silent = scene.explain_no_response(event, who, *dependency, None);
                Narration::turning_point(format!("{silent}, but {me} still has its last answer."))
            }
            Note::RetriesRequest { op, reason: RetryReason::NoReply, .. } => {
                let waited = format_span(scene.protocol.config.browser_retry_timeout);
                Narration::intermediate(format!("{me} has had no answer for {waited}, so it sends {op} again."))
            }
            Note::RetriesStatement { waited, .. } => {
                let silent = scene.explain_no_response(event, who, database, Some(*waited));
                Narration::intermediate(scene.cause_effect_sentence(&silent, who, "asks again"))
            }
            Note::GivesUpOnDatabase { id, waited, reports_failure, .. } => {
                let client = scene.name(id.client);
                let says = if *reports_failure { "that it failed" } else { "that it does not know" };
                let silent = scene.explain_no_response(event, who, database, Some(*waited));
                Narration::client_impact(scene.cause_effect_sentence(&silent, who, &format!("tells {client} {says}")))
            }
            Note::AcksBeforeCommit { id, .. } => {
                Narration::intermediate(format!("{me} tells {} that it is done before it is.", scene.name(id.client)))
            }
            Note::RepliesWithWrongResult { id } => {
                Narration::turning_point(format!("{me} gives {} the answer to another request.", scene.name(id.client)))
            }
            Note::DeduplicatesRetry { id, .. } => {
                let client = scene.name(id.client);
                Narration::turning_point(format!(
                    "{me} knows the key of {client}'s request, so it doesn't repeat the work."
                ))
            }
            _ => None,
        }
    }

    fn narrate_violation(scene: &Scene<'_>, _at: Time, violation: &Violation) -> String {
        let (name, database) = (|id: &ProcessId| scene.name(*id), scene.name(scene.protocol.database_id()));
        match violation {
            Violation::OrderLost { client, op } => first_fitting_text([
                format!("{} was told that {op} is done, but {database} does not have it.", name(client)),
                format!("{} was told that it is done, but {database} does not have it.", name(client)),
            ]),
            Violation::DuplicateOrder { client, op, .. } => first_fitting_text([
                format!("{} asked for {op} once, but {database} has done it twice.", name(client)),
                format!("{} asked once, but {database} has done it twice.", name(client)),
            ]),
            Violation::FailedOrderCommitted { service, client, op, .. } => first_fitting_text([
                format!("{} told {} that {op} failed, but {database} has done it.", name(service), name(client)),
                format!("{} told {} that it failed, but {database} has done it.", name(service), name(client)),
            ]),
            Violation::PhantomOrder { client, op, .. } => first_fitting_text([
                format!("{database} has {op} from {}, who never asked for it.", name(client)),
                format!("{database} has done what {} never asked for.", name(client)),
            ]),
            Violation::PoolExceeded { service, in_use, pool_size } => {
                format!(
                    "{} uses {}, but may use only {pool_size}.",
                    name(service),
                    count_with_noun(u64::from(*in_use), "connection")
                )
            }
        }
    }

    /// Skips failures and unknown outcomes that a service reported, because its reply was already narrated.
    fn narrate_completion(scene: &Scene<'_>, event: &Event<Self>, end: &CompletedOp<'_>) -> Option<Narration> {
        let client = event.process?.0.checked_sub(scene.protocol.node_count)?;
        let timeout = scene.protocol.clients.get(usize::from(client))?.timeout;
        match end.outcome {
            Outcome::Refused => None,
            Outcome::Unknown if event.at.since(end.op.invoked_at) < timeout => None,
            _ => narrate_completion(scene, event, end),
        }
    }
}

/// `auth is down, so S turns c1 away.` Uses the first wording of the cause that fits.
fn narrate_effect(scene: &Scene<'_>, who: ProcessId, why: [String; 2], effect: &str) -> Option<Narration> {
    Narration::client_impact(first_fitting_text(why.map(|why| scene.cause_effect_sentence(&why, who, effect))))
}

/// Returns a long and a short wording of the reason for a refusal.
fn refusal_reason(scene: &Scene<'_>, event: &Event<App>, who: ProcessId, why: RefusalReason) -> [String; 2] {
    let why = match why {
        RefusalReason::QueueFull { .. } | RefusalReason::PoolTimeout { .. } => {
            match scene.protocol.config.connection_pool_size {
                1 => format!("The only connection of {} is in use", scene.name(who)),
                size => format!("All {size} connections of {} are in use", scene.name(who)),
            }
        }
        RefusalReason::DependencyUnavailable(node) => return unavailable_reason(scene, event, who, node),
        RefusalReason::DependencyTimeout(node, waited) => scene.explain_no_response(event, who, node, Some(waited)),
    };
    [why.clone(), why]
}

/// Returns a long and a short wording of why a dependency's answer is unavailable.
fn unavailable_reason(scene: &Scene<'_>, event: &Event<App>, who: ProcessId, node: ProcessId) -> [String; 2] {
    let silent = scene.explain_no_response(event, who, node, None);
    let expires = scene.protocol.dependency_config(node).is_some_and(|dependency| dependency.cache_ttl.is_some());
    if expires && last_answer_age(scene, event, who, node).is_some() {
        return [format!("{silent}, and the last answer has expired"), silent];
    }
    [silent.clone(), silent]
}

/// Whether a process can keep using an unresponsive dependency's last answer.
fn can_use_cached(scene: &Scene<'_>, event: &Event<App>, who: ProcessId, node: ProcessId) -> bool {
    scene.protocol.dependency_config(node).is_some_and(|dependency| {
        !dependency.lookup_schedule.is_request_driven()
            && last_answer_age(scene, event, who, node)
                .is_some_and(|age| dependency.cache_ttl.is_none_or(|ttl| age < ttl))
    })
}

/// Returns the age of a dependency's last answer, if it has answered since the process started.
fn last_answer_age(scene: &Scene<'_>, event: &Event<App>, who: ProcessId, node: ProcessId) -> Option<Span> {
    let own = scene.past.events_before(event.id).filter(|earlier| earlier.process == Some(who));
    own.take_while(|earlier| !matches!(earlier.kind, Kind::Restarted { .. }))
        .find(|earlier| matches!(earlier.kind, Kind::Delivered { from, .. } if from == node))
        .map(|answer| event.at.since(answer.at))
}
