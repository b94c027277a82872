//! The line under the picture. It is plain text, so it has no backticks.

use model::headline::{CompletedOp, Narrate, Narration, NarrationContext, first_fitting_text};
use model::op::Outcome;
use model::view::Role;
use model::words::Describe as _;
use sim::{Event, EventKind, Time};

use super::messages::{amount_of, request_noun};
use crate::change::{Change, VoteObstacle};
use crate::invariants::{Invariant, Violation};
use crate::{Note, OwnRaft, Timer};

type Context<'a> = NarrationContext<'a, OwnRaft>;

impl Narrate for OwnRaft {
    fn narrate_note(context: &Context<'_>, event: &Event<Self>, note: &Note) -> Option<Narration> {
        let who = event.process?;
        let (me, plain) = (context.name(who), || Self::describe_note(context.names, who, note) + ".");
        match *note.change()? {
            Change::Starts { role: Role::Follower, term: 0, .. } if event.at == Time::ZERO => {
                Narration::routine("No server has started an election yet.")
            }
            Change::Campaigns { term, .. } => {
                Narration::intermediate(match context.past.trace.get(event.cause?)?.kind {
                    EventKind::TimerFired { timer: Timer::Election, .. } => {
                        format!("{me}'s election timer fires: it becomes a candidate in term {term}.")
                    }
                    _ => plain(),
                })
            }
            Change::Leads { term, votes } => {
                let cluster = &context.protocol.cluster;
                let text = if votes.len() < cluster.majority() {
                    plain()
                } else {
                    format!("{me} has {} of {} votes, so it leads term {term}.", votes.len(), cluster.server_count())
                };
                let old = context.claimed_leaders_at(event.at).into_iter().take_while(|leader| *leader != who).last();
                Narration::turning_point(context.append_stale_leader_remark(text, old))
            }
            Change::StepsDown { term, was_leader: true, informer: Some(informer) } => Narration::turning_point(
                format!("{me} hears of term {term} from {}, so it steps down.", context.name(informer)),
            ),
            Change::StepsDown { was_leader: true, .. } => Narration::turning_point(plain()),
            Change::RefusesVote { obstacle: Some(VoteObstacle::LogBehind), .. } | Change::Removes { .. } => {
                Narration::intermediate(plain())
            }
            _ => None,
        }
    }

    fn narrate_violation(context: &Context<'_>, _at: Time, violation: &Violation) -> String {
        let (me, whole) =
            (context.name(violation.process), Self::describe_violation(context.names, violation).replace('`', ""));
        let first_clause = [", so ", ": ", ". "]
            .into_iter()
            .filter_map(|joint| whole.find(joint))
            .min()
            .map_or(&*whole, |end| &whole[..end]);
        let shortest = match violation.invariant {
            Invariant::NoErrors => format!("{me}'s script fails."),
            Invariant::RightAnswers => format!("{me} gets a wrong answer."),
            Invariant::CommitBeforeReply => format!("{me} acknowledges a deposit that isn't committed."),
            Invariant::ValidFields => format!("One of {me}'s fields can't be read."),
            Invariant::OneVotePerTerm => format!("{me}'s vote isn't valid in its term."),
            Invariant::LogMatching => format!("{me}'s log doesn't match the entries that were created before."),
            Invariant::StateMachineSafety => "Two different entries have been committed at the same index.".to_owned(),
            Invariant::SafeCommits => "An entry is committed, but could still be lost.".to_owned(),
            invariant => format!("{me} breaks “{}”.", Self::INVARIANTS[invariant as usize].0),
        };
        first_fitting_text([format!("{whole}."), format!("{first_clause}."), shortest])
    }

    fn narrate_completion(context: &Context<'_>, event: &Event<Self>, end: &CompletedOp<'_>) -> Option<Narration> {
        let me = context.name(event.process?);
        let text = match end.outcome {
            Outcome::Value(value) => format!("{me} reads {}.", value.as_deref().unwrap_or("nothing")),
            _ => format!("{me}'s {} is acknowledged.", request_noun(amount_of(&end.op.op))),
        };
        if context.was_user_requested(end.op) { Narration::turning_point(text) } else { Narration::routine(text) }
    }
}
