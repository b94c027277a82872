//! Raft's part of [`model::headline`].

use model::collections::members::Members;
use model::headline::{
    CompletedOp, Narrate, Narration, NarrationContext, first_fitting_text, format_span, latest_acked_write,
    narrate_completion,
};
use model::op::Outcome;
use model::view::Role;
use model::words::describe_admin;
use sim::{Event, EventKind as Kind, ProcessId, Span, Time};

use super::{Note, Violation, VoteRefusalReason, admin_refused, configuration, share_of_deciding_list};
use crate::view::candidacy::LostElection;
use crate::view::configuration::membership_at;
use crate::{Message, Raft};

type Context<'a> = NarrationContext<'a, Raft>;

impl Narrate for Raft {
    fn narrate_note(context: &Context<'_>, event: &Event<Self>, note: &Note) -> Option<Narration> {
        let who = event.process?;
        let (me, name) = (context.name(who), |id: &ProcessId| context.name(*id));
        match note {
            Note::StartsElection { silent_for, last_leader, .. } => {
                campaign(context, event, who, *silent_for, *last_leader)
            }
            Note::StartsPreVote { silent_for, last_leader, .. } => {
                let cause = describe_silence(context, event, who, *silent_for, *last_leader);
                Narration::intermediate(context.cause_effect_sentence(&cause, who, "asks who would vote for it"))
            }
            Note::BecomesLeader { term, votes, voter_count } => {
                let text = if membership_at(context, event).is_joint() {
                    format!("{me} wins among both the old and the new voters, so it leads term {term}.")
                } else {
                    format!("{me} has {} of {voter_count} votes, so it leads term {term}.", votes.len())
                };
                let old = context.claimed_leaders_at(event.at).into_iter().find(|leader| *leader != who);
                Narration::turning_point(context.append_stale_leader_remark(text, old))
            }
            Note::StepsDown { term, was_leader: true, learned_from: by, .. } => {
                steps_down(context, event, who, *term, *by)
            }
            Note::LosesQuorum { heard_from, voter_count, .. } => Narration::turning_point(format!(
                "{me} hears from only {} of {voter_count}, so it steps down.",
                heard_from.len()
            )),
            Note::LosesJointQuorum { heard_from, voters, .. } => {
                let share = share_of_deciding_list(**voters, *heard_from);
                Narration::turning_point(format!("{me} hears from {share}, so it steps down."))
            }
            Note::StepsDownAfterRemoval { .. } => {
                Narration::turning_point(format!("{me} is no longer a member, so it steps down."))
            }
            Note::RefusesVote { candidate, why, .. } | Note::RefusesPreVote { candidate, why, .. } => {
                refuses_vote(context, who, *candidate, *why)
            }
            Note::TruncatesLog { leader, first_index, term, .. } => {
                context.narrate_truncation(event, *leader, *first_index, *term)
            }
            // Not when it is sent, because a leader also sends snapshots to servers that are down or cut off.
            Note::InstallsSnapshot { leader, .. } => Narration::intermediate(format!(
                "{me} was too far behind, so it has loaded {}'s snapshot.",
                name(leader)
            )),
            Note::DetectsFollowerLogLoss { follower, .. } => {
                let lost = name(follower);
                Narration::turning_point(format!("{lost} has lost what it had stored, so {me} sends it again."))
            }
            // A follower may be catching up on entries that later ones have replaced.
            Note::AdoptsMembership { .. } if !context.claimed_leaders_at(event.at).contains(&who) => None,
            Note::AdoptsMembership { .. } if context.claimed_leaders_at(event.at).last() != Some(&who) => {
                Narration::turning_point(format!("{me} begins a membership change, but there is a newer leader."))
            }
            Note::RevertsMembership { .. } => {
                Narration::intermediate(format!("The leader lacks {me}'s latest membership change, so {me} drops it."))
            }
            Note::AdoptsMembership { membership, .. } if membership.is_joint() => {
                let list = |members: Members| context.names.join_with_and(&members.iter().collect::<Vec<_>>());
                let (next, last) = (list(membership.voters), list(membership.old_voters));
                Narration::turning_point(first_fitting_text([
                    format!("{next} take over from {last}: for now, both have to agree."),
                    format!("{next} are about to take over."),
                ]))
            }
            Note::AdoptsMembership { membership, .. } => {
                Narration::turning_point(format!("{} from now on.", configuration(context.names, *membership)))
            }
            Note::SendsTimeoutNow { to } => {
                Narration::turning_point(format!("{} has the whole log, so {me} hands over to it.", name(to)))
            }
            Note::AbortsLeaderTransfer { to } => {
                Narration::turning_point(format!("{} did not take over in time, so {me} still leads.", name(to)))
            }
            Note::RefusesAdminRequest { command, why } => {
                let command = describe_admin(context.names, command);
                let why = admin_refused(context.names, *why);
                Narration::turning_point(first_fitting_text([
                    format!("{me} does not {command}: {why}."),
                    format!("{me} does not {command}."),
                ]))
            }
            _ => None,
        }
    }

    fn narrate_violation(context: &Context<'_>, at: Time, violation: &Violation) -> String {
        let name = |id: &ProcessId| context.name(*id);
        match violation {
            Violation::ElectionSafety { term, first, second } => {
                format!("{} and {} were both elected in term {term}.", name(first), name(second))
            }
            Violation::LeaderAppendOnly { leader, previous_last_entry: had, .. } => {
                format!("{} leads, but it has changed entry {} of its own log.", name(leader), had.index)
            }
            Violation::LogMatching { position, first, second } => {
                format!("{} and {} agree on entry {}, but differ before it.", name(first), name(second), position.index)
            }
            Violation::LeaderCompleteness { leader, missing_entry, committed_by, .. } => {
                let (leader, index) = (name(leader), missing_entry.index);
                let asked = context.op_in_log_entry(index, missing_entry.term);
                let what = asked.map_or_else(|| format!("entry {index}"), |asked| asked.op.to_string());
                first_fitting_text([
                    format!("{} committed {what}, but the new leader {leader} does not have it.", name(committed_by)),
                    format!("The new leader {leader} lacks an entry that was committed."),
                ])
            }
            Violation::StateMachineSafety { position, first, second, .. } => {
                format!(
                    "{} and {} have applied different entries at index {}.",
                    name(first),
                    name(second),
                    position.index
                )
            }
            Violation::VotedTwice { server, term, first, second } => {
                format!("{} voted for {} and for {} in term {term}.", name(server), name(first), name(second))
            }
            Violation::CommitIndexDecreased { server, from, to } => {
                format!("{} had {from} entries committed, and now knows of only {to}.", name(server))
            }
            Violation::NotAppliedExactlyOnce { server, applied_ops, distinct_ops, .. } => {
                let operations = if *distinct_ops == 1 { "operation was" } else { "operations were" };
                format!("{distinct_ops} {operations} asked for, but {applied_ops} took effect at {}.", name(server))
            }
            Violation::StaleRead { server, client, .. } => {
                let read = context.pending_op(*client, at);
                let latest = read.and_then(|read| latest_acked_write(context, read.op.key()?, read.invoked_at));
                let what = latest.map_or_else(|| "A write".to_owned(), |write| write.op.to_string());
                first_fitting_text([
                    format!("{what} was accepted, but {} answers {} without it.", name(server), name(client)),
                    format!("{} answers {} with an old value.", name(server), name(client)),
                ])
            }
        }
    }

    fn narrate_completion(context: &Context<'_>, event: &Event<Self>, end: &CompletedOp<'_>) -> Option<Narration> {
        let client = event.process?;
        let asks = |other: &Event<Self>| match &other.kind {
            Kind::Sent { to, message: Message::ClientRequest { .. }, .. } if other.process == Some(client) => Some(*to),
            _ => None,
        };
        if *end.outcome != Outcome::Unknown {
            return narrate_completion(context, event, end);
        }
        let waited = format_span(event.at.since(end.op.invoked_at));
        let effect = format!("{} waits {waited} and gives up", context.name(client));
        let leaders = context.claimed_leaders_at(event.at);
        let Some((_, old)) = leaders.split_last() else {
            return Narration::client_impact(format!("Nobody leads, so {effect}."));
        };
        let mut asked = context.past.events_between(event.id, end.op.invoke_event).filter_map(asks);
        match asked.find(|asked| old.contains(asked)) {
            Some(old) => Narration::client_impact(format!("{} can no longer commit, so {effect}.", context.name(old))),
            None => narrate_completion(context, event, end),
        }
    }
}

/// `Nothing has come from A for 212 ms`, or the equivalent for a server that knows no leader.
fn describe_silence(
    context: &Context<'_>,
    event: &Event<Raft>,
    who: ProcessId,
    silence: Span,
    leader: Option<ProcessId>,
) -> String {
    match leader {
        Some(leader) => format!("Nothing has come from {} for {}", context.name(leader), format_span(silence)),
        None if context.claimed_leaders_at(event.at).is_empty() => "Nobody leads".to_owned(),
        None => format!("{} hears from no leader", context.name(who)),
    }
}

/// Narrates a campaign, unless it follows a pre-vote, which has already been narrated.
fn campaign(
    context: &Context<'_>,
    event: &Event<Raft>,
    who: ProcessId,
    silence: Span,
    leader: Option<ProcessId>,
) -> Option<Narration> {
    if matches!(context.past.trace.get(event.cause?)?.kind, Kind::Delivered { .. }) {
        return None;
    }
    let at_once = context.past.events_before(event.id).take_while(|other| other.at == event.at);
    let asks = |other: &Event<Raft>| match other.kind {
        Kind::Noted(Note::StartsElection { .. }) => other.process,
        _ => None,
    };
    let mut candidates: Vec<ProcessId> = at_once.filter_map(asks).collect();
    candidates.push(who);
    candidates.sort_unstable();
    let (names, one) = (context.names.join_with_and(&candidates), candidates.len() == 1);
    let asked_before = context.previous_role_span(who, event.at).is_some_and(|band| band.role == Role::Candidate);
    let cause = || describe_silence(context, event, who, silence, leader);
    Narration::intermediate(match (asked_before, one) {
        (false, true) => context.cause_effect_sentence(&cause(), who, "asks for votes"),
        (false, false) => format!("{}, so {names} ask for votes.", cause()),
        (true, true) => match LostElection::before(&context.past, event).map(|lost| lost.votes) {
            Some(votes) if let Some(voters) = membership_at(context, event).joint_voters() => {
                format!("{names} won {}, so it asks again.", share_of_deciding_list(voters, votes))
            }
            Some(votes) if votes.len() == 1 => format!("{names} got only its own vote, so it asks again."),
            Some(votes) => format!("{names} got only {} votes, so it asks again.", votes.len()),
            None => format!("{names} got too few votes, so it asks again."),
        },
        (true, false) => format!("Nobody got enough votes, so {names} ask again."),
    })
}

/// Narrates a leader learning of a later term, over a healed link or through a third server.
fn steps_down(
    context: &Context<'_>,
    event: &Event<Raft>,
    who: ProcessId,
    term: u64,
    by: ProcessId,
) -> Option<Narration> {
    let (me, from) = (context.name(who), context.name(by));
    let heard = context.past.trace.get(event.cause?)?;
    match context.past.heal_before_delivery(heard).map(|heal| &heal.kind) {
        Some(Kind::Healed { links, .. }) if links.len() > 2 && context.is_fully_connected(event) => {
            let text = format!("The network is whole again, so {me} hears of term {term} and steps down.");
            return Narration::turning_point(text);
        }
        Some(_) => {
            return Narration::turning_point(format!(
                "{me} hears from {from} again and learns of term {term}, so it steps down."
            ));
        }
        None => {}
    }
    let begins = |other: &Event<Raft>| match other.kind {
        Kind::Noted(Note::StartsElection { term: of, .. }) if of == term => other.process,
        _ => None,
    };
    Narration::turning_point(match context.past.events_before(event.id).find_map(begins).filter(|&other| other != by) {
        Some(candidate) => format!("{from} passes on {}'s new term, so {me} steps down.", context.name(candidate)),
        None => format!("{me} hears of term {term} from {from}, so it steps down."),
    })
}

fn refuses_vote(
    context: &Context<'_>,
    who: ProcessId,
    candidate: ProcessId,
    why: VoteRefusalReason,
) -> Option<Narration> {
    let (me, candidate) = (context.name(who), context.name(candidate));
    match why {
        VoteRefusalReason::RecentLeaderContact { leader: Some(leader) } if leader != who => Narration::intermediate(
            format!("{me} still hears from {}, so it does not vote for {candidate}.", context.name(leader)),
        ),
        VoteRefusalReason::CandidateLogBehind { .. } => {
            Narration::intermediate(format!("{candidate}'s log is behind {me}'s, so {me} does not vote for it."))
        }
        _ => None,
    }
}
