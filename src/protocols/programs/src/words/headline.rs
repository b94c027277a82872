//! Narrates a run, for [`model::headline`].

use model::headline::{
    CompletedOp, HEADLINE_CHARS_MAX, Headline, Narrate, Narration, NarrationContext, first_fitting_text,
};
use model::op::Outcome;
use model::words::{Describe as _, capitalize, with_commas};
use sim::{Event, EventKind, Time, World};

use crate::language::{Counter, Operand, TableStatement};
use crate::message::{Failure, Response};
use crate::{Invariant, Note, Programs, Violation};

/// Every step is narrated up to this order number. After that, only failures are.
const NARRATED_ORDERS_MAX: u32 = 4;

impl Narrate for Programs {
    fn narrate_note(scene: &NarrationContext<'_, Self>, event: &Event<Self>, note: &Note) -> Option<Narration> {
        let who = event.process?;
        let me = scene.name(who);
        let sentence = |short: &str| {
            first_fitting_text([Self::describe_note(scene.names, who, note) + ".", format!("{me} {short}.")])
        };
        let in_a_stream = || {
            let latest = scene.latest_note(event, |_, note| matches!(note, Note::RequestAttemptStarted(..)));
            let latest = latest.map(|latest| &latest.kind);
            matches!(latest, Some(EventKind::Noted(Note::RequestAttemptStarted(order, _))) if *order > NARRATED_ORDERS_MAX)
        };
        // Each client numbers its own orders.
        let order_label = |order: u32| {
            let by_another = |it: &Event<Self>| it.process != Some(who) && matches!(it.kind, EventKind::Invoked { .. });
            let is_ambiguous = order <= NARRATED_ORDERS_MAX && scene.past.events_before(event.id).any(by_another);
            if is_ambiguous { format!("{order} from {me}") } else { order.to_string() }
        };
        match note {
            Note::RowAccessed(..)
            | Note::BlockedOnLock(..)
            | Note::MessageEnqueued { .. }
            | Note::Committed { .. }
            | Note::SideEffectPerformed(..)
                if in_a_stream() =>
            {
                None
            }
            Note::ClientOrderFinished(order, by, Response::Success) if *order > NARRATED_ORDERS_MAX => {
                Narration::routine(format!("{} is accepting orders.", scene.name(*by)))
            }
            Note::RowAccessed(..) | Note::BlockedOnLock(..) | Note::MessageEnqueued { .. } => {
                Narration::intermediate(sentence("runs a statement"))
            }
            Note::Committed { writes, .. } if !writes.is_empty() => Narration::intermediate(sentence("commits")),
            Note::StatementRejected(_, failure) if failure.is_retryable() => {
                Narration::turning_point(sentence("aborts a transaction"))
            }
            Note::TableStatementRan(_, TableStatement::Insert(_) | TableStatement::Select(_), _) => None,
            Note::TableStatementRan(..) => Narration::turning_point(sentence("changes the table")),
            Note::VersionDeployed(_) => Narration::turning_point(sentence("is replaced")),
            Note::SideEffectPerformed(..) | Note::DuplicateSkipped(..) => {
                Narration::client_impact(sentence("gets an order"))
            }
            Note::Redelivered(..) => Narration::intermediate(sentence("redelivers an order")),
            Note::RolledBack(_, true) => Narration::turning_point(sentence("rolls back")),
            Note::Compensating(..) => Narration::turning_point(sentence("compensates a step")),
            Note::SoftDependencyFailed(Failure::Timeout(silent)) => {
                let cause = scene.explain_no_response(event, who, *silent, None);
                Narration::client_impact(scene.cause_effect_sentence(&cause, who, "does without it"))
            }
            Note::RequestFinished {
                order_number, response: Response::Failed(Failure::UnknownField(field), _), ..
            } => {
                let long = format!("{me} doesn't know the field {field}, so order {order_number} fails.");
                Narration::client_impact(first_fitting_text([long, format!("{me} fails on a field.")]))
            }
            Note::ClientOrderFinished(order, _, Response::Failed(failure, may_have_effect)) => {
                let cause = match failure {
                    Failure::Timeout(silent) if scene.past.active_crash_or_pause(*silent, event.id).is_some() => {
                        scene.explain_no_response(event, who, *silent, None)
                    }
                    Failure::Timeout(_) => super::describe_failure(scene.names, failure),
                    _ if failure.is_retryable() => "The database aborts it".to_owned(),
                    _ => capitalize(&super::describe_failure(scene.names, failure)),
                };
                let order = order_label(*order);
                let ends = match (failure, may_have_effect) {
                    (Failure::Timeout(_), true) => "has an unknown outcome",
                    (_, true) => "fails partway",
                    (_, false) => "fails",
                };
                let long = format!("{cause}, so order {order} {ends}.");
                Narration::client_impact(first_fitting_text([long, format!("Order {order} {ends}.")]))
            }
            Note::ClientOrderFinished(order, by, Response::DeclinedByBusinessRule) => {
                Narration::client_impact(format!("{} declines order {}.", scene.name(*by), order_label(*order)))
            }
            Note::ClientOrderFinished(order, by, _) => {
                Narration::client_impact(format!("{} accepts order {}.", scene.name(*by), order_label(*order)))
                    .map(Narration::hide_why_button)
            }
            _ => None,
        }
    }

    fn narrate_violation(scene: &NarrationContext<'_, Self>, _at: Time, violation: &Violation) -> String {
        let facts = Self::describe_violation(scene.names, violation) + ".";
        let starts_with_verb =
            violation.invariant == Invariant::NoOrderRowAllNull && !violation.affected_object_name.is_empty();
        let facts = if starts_with_verb { capitalize(&facts) } else { facts };
        let (invariant, _) = Self::INVARIANTS[violation.invariant as usize];
        first_fitting_text([facts, format!("A promise is broken: “{invariant}”.")])
    }

    /// Keeps a violated figure's value up to date, or sums up a stream of orders, where no single order matters.
    fn summarize(
        scene: &NarrationContext<'_, Self>,
        world: &World<Self>,
        headline: &Headline,
        is_stale: bool,
    ) -> Option<String> {
        let (code, monitor) = (&scene.protocol.code, world.monitor());
        if headline.violated_invariant.is_some() {
            let EventKind::Violated(violation) = &scene.past.trace.get(headline.event)?.kind else { return None };
            let of_figure =
                matches!(violation.invariant, Invariant::MetricEquationsHoldWhenIdle | Invariant::MetricsWithinLimits);
            let figure =
                code.figures.iter().find(|figure| of_figure && figure.label == violation.affected_object_name)?;
            let (condition, values) = (figure.constraint.as_ref()?, |operand: &Operand| monitor.value(operand));
            if !condition.holds(&values) {
                let (offending_number, metric_bound) = condition.sides(&values);
                let current = Violation { offending_number, metric_bound, ..violation.clone() };
                return Some(Self::narrate_violation(scene, headline.at, &current));
            }
            // The present tense decides whether the facts fit, so that a recovery changes only the verb.
            let sentence = |verb| super::describe_figure(violation, verb) + ".";
            let fits = sentence("is").chars().count() <= HEADLINE_CHARS_MAX;
            return Some(if fits { sentence("was") } else { Self::narrate_violation(scene, headline.at, violation) });
        }
        let counter = |service, counter| monitor.value(&Operand::Counter(service, counter)).unsigned_abs();
        let ended =
            |service| [Counter::Accepted, Counter::Declined, Counter::Failed].map(|each| counter(service, each));
        let services = (0..).zip(&code.config.services).map(|(nth, service)| (ended(nth), &service.name));
        let ([accepted, declined, failed], name) = services.max_by_key(|(ended, _)| ended.iter().sum::<u64>())?;
        if accepted + declined + failed <= NARRATED_ORDERS_MAX.into() || !is_stale {
            return None;
        }
        let all = with_commas(accepted + declined + failed);
        Some(match (declined, failed) {
            (0, 0) => format!("{name} has accepted all {all} orders so far."),
            _ => format!("{name} has accepted {} of {all} orders so far.", with_commas(accepted)),
        })
    }

    fn narrate_fault(scene: &NarrationContext<'_, Self>, event: &Event<Self>) -> Option<String> {
        let (code, who) = (&scene.protocol.code, event.process?);
        let is_outage = matches!(event.kind, EventKind::Crashed { .. } | EventKind::Restarted { .. });
        (is_outage && code.is_unused(code.config.service_index_of_node(who)?))
            .then(|| format!("Nothing calls {}, so its outage changes nothing.", scene.name(who)))
    }

    fn narrate_first_event(scene: &NarrationContext<'_, Self>, event: &Event<Self>) -> Option<Narration> {
        let EventKind::Invoked { .. } = &event.kind else { return None };
        Narration::routine(format!("A request comes from {}.", scene.name(event.process?)))
    }

    /// Narrates a command that the client refuses. An order's outcome is narrated from its note, which has the cause.
    fn narrate_completion(
        scene: &NarrationContext<'_, Self>,
        event: &Event<Self>,
        end: &CompletedOp<'_>,
    ) -> Option<Narration> {
        let is_refused_locally = *end.outcome == Outcome::Refused && end.op.invoke_event.0 + 1 == event.id.0;
        let client = event.process.filter(|_| is_refused_locally)?;
        Narration::turning_point(format!("{} can't do that, so nothing changes.", scene.name(client)))
    }
}
