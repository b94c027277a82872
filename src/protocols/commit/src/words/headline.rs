//! Headlines for [`model::headline`].

use model::headline::{CompletedOp, Headline, Narrate, Narration, NarrationContext, narrate_completion};
use model::op::Outcome;
use model::view::Role;
use model::words::Describe as _;
use sim::{Event, Time, World};

use super::describe_payment;
use crate::current_state::current_monitor;
use crate::{Authority, Commit, LocalState, Note, Violation};

type Context<'a> = NarrationContext<'a, Commit>;

impl Narrate for Commit {
    fn narrate_note(context: &Context<'_>, event: &Event<Self>, note: &Note) -> Option<Narration> {
        let me = context.name(event.process?);
        let it = note.payment().map(describe_payment).unwrap_or_default();
        match *note {
            Note::RoleChanged(Role::Leader, 2..) => {
                Narration::turning_point(format!("{me} takes over as coordinator."))
            }
            Note::Begins(_) => Narration::routine(format!("{me} begins {it}.")),
            Note::Prepared(_) => Narration::intermediate(format!("{me} votes yes, so it may no longer decide alone.")),
            Note::Decided { commits, .. } => Narration::turning_point(format!(
                "{me}'s log now says that {it} {}.",
                if commits { "commits" } else { "aborts" }
            )),
            Note::Recovered(_) => Narration::turning_point(format!("{it} is on {me}'s disk, so its lock is back.")),
            Note::WaitsForLock { .. } => Narration::client_impact(format!("The account is locked, so {it} waits.")),
            Note::AlsoInDoubt(_) => Narration::intermediate("The databases ask each other, but both are in doubt."),
            Note::Finished { payment, commits, authority } => {
                let does = if commits { "commits" } else { "rolls back" };
                Narration::turning_point(match authority {
                    Authority::Deadline => format!("{me} stops waiting, and {does} on its own."),
                    Authority::Overdraft => {
                        let refuses = if payment.is_transfer { "votes no" } else { "declines it" };
                        format!("{it} would overdraw the account, so {me} {refuses}.")
                    }
                    Authority::Peer => format!("The other database knows the outcome, so {me} {does}."),
                    _ => format!("{me} {does} {it}."),
                })
            }
            _ => None,
        }
    }

    fn narrate_violation(context: &Context<'_>, _at: Time, violation: &Violation) -> String {
        Self::describe_violation(context.names, violation) + "."
    }

    /// The servers' notes have already told what became of a payment.
    fn narrate_completion(context: &Context<'_>, event: &Event<Self>, end: &CompletedOp<'_>) -> Option<Narration> {
        let is_told = matches!(end.outcome, Outcome::Written | Outcome::ConditionFailed(_));
        if is_told { None } else { narrate_completion(context, event, end) }
    }

    fn summarize(context: &Context<'_>, world: &World<Self>, headline: &Headline, is_stale: bool) -> Option<String> {
        let monitor = current_monitor(context.protocol, world);
        let in_doubt = monitor.transfers.iter().filter(|it| it.states.contains(&Some(LocalState::Prepared)));
        match in_doubt.count() {
            _ if !is_stale || headline.violated_invariant.is_some() => None,
            0 => None,
            1 => Some("One transfer is in doubt, and holds its locks until the decision arrives.".to_owned()),
            count => Some(format!("{count} transfers are in doubt, and hold their locks until the decisions arrive.")),
        }
    }
}
