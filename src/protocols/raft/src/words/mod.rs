//! Raft's part of [`model::words`]: its notes, messages, timers and violations as sentences.

mod headline;

use model::client::QUEUED_REQUESTS_MAX;
use model::collections::members::Members;
use model::op::ReadMode;
use model::view::JointVoters;
use model::words::{Describe, Names, count_with_noun, describe_admin, entry_range, format_span_rounded};
use sim::{ProcessId, Protocol as _, Span};

use crate::invariants::Violation;
use crate::log::LogPosition;
use crate::membership::Membership;
use crate::note::{AdminRefusalReason, OpRejectReason};
use crate::{AppendResult, Message, Note, Raft, Timer, VoteRefusalReason};

impl Describe for Raft {
    fn describe_note(names: &Names, who: ProcessId, note: &Note) -> String {
        let me = names.of(who);
        let name = |id: &ProcessId| names.of(*id);
        match note {
            Note::StartsElection { term, .. } => format!("{me} becomes candidate in term {term} and asks for votes"),
            Note::BecomesLeader { term, .. } => format!("{me} becomes leader of term {term}"),
            Note::StepsDown { term, from_term, was_leader, learned_from: by } => {
                let (what, by) = (if *was_leader { "steps down" } else { "gives up its candidacy" }, name(by));
                if term == from_term {
                    format!("{me} {what}: {by} leads term {term}")
                } else {
                    format!("{me} {what}: it hears of term {term} from {by}")
                }
            }
            Note::AdoptsHigherTerm { term, learned_from: by } => {
                format!("{me} enters term {term}, hearing of it from {}", name(by))
            }
            Note::FollowsLeader { leader, term } => format!("{me} follows {}, the leader of term {term}", name(leader)),
            Note::GrantsVote { candidate, term } => format!("{me} votes for {} in term {term}", name(candidate)),
            Note::RefusesVote { candidate, term, why } => {
                let (candidate, why) = (name(candidate), vote_refused(names, who, *candidate, *why));
                format!("{me} refuses {candidate} its vote in term {term}: {why}")
            }
            Note::AppendsOperation { index, term, op, .. } => {
                format!("{me} appends {op} as entry {index}, term {term}")
            }
            Note::AppendsNoOp { index, term } => format!("{me} begins term {term} with a no-op as entry {index}"),
            Note::StoresEntries { leader, first_index, last_position } if *first_index == last_position.index => {
                format!("{me} stores {}'s {}", name(leader), entry(*last_position))
            }
            Note::StoresEntries { leader, first_index, last_position: last } => {
                format!(
                    "{me} stores {}'s {}, up to term {}",
                    name(leader),
                    entry_range(*first_index, last.index),
                    last.term
                )
            }
            Note::TruncatesLog { leader, first_index, last_index: last, term } => {
                format!(
                    "{me} removes its {} of term {term}: {}'s log differs",
                    entry_range(*first_index, *last),
                    name(leader)
                )
            }
            Note::RejectsAppend { leader, prev_log, conflict_term } => {
                let conflict_term = conflict_term.map_or_else(
                    || format!("it has no entry {}", prev_log.index),
                    |term| format!("its entry {} is of term {term}, not {}", prev_log.index, prev_log.term),
                );
                format!("{me} rejects {}'s entries: {conflict_term}", name(leader))
            }
            Note::CommitsEntries { first_index, last_index, copies: Some(copies), voter_count } => {
                let what = if first_index == last_index { "it" } else { "them" };
                format!(
                    "{me} commits {}: {copies} of {voter_count} have stored {what}",
                    entry_range(*first_index, *last_index)
                )
            }
            Note::CommitsEntries { first_index, last_index, copies: None, .. } => {
                let verb = if first_index == last_index { "is" } else { "are" };
                format!("{me} learns that {} {verb} committed", entry_range(*first_index, *last_index))
            }
            Note::RedirectsClient { id, leader: Some(leader) } => {
                format!("{me} turns {} away: {} leads", name(&id.client), name(leader))
            }
            Note::RedirectsClient { id, leader: None } => {
                format!("{me} turns {} away: it knows no leader", name(&id.client))
            }
            Note::ClientSwitchesServer { server, after_timeout: true, .. } => {
                format!("{me} gets no answer, and tries {}", name(server))
            }
            Note::ClientSwitchesServer { server, after_timeout: false, .. } => {
                format!("{me} is redirected to {}", name(server))
            }
            Note::ClientQueueFull { op } => {
                format!("{me} drops {op}: {QUEUED_REQUESTS_MAX} operations are already waiting")
            }
            Note::StartsPreVote { term, .. } => format!("{me} asks whether it could win term {term}"),
            Note::GrantsPreVote { candidate, term } => {
                format!("{me} would vote for {} in term {term}", name(candidate))
            }
            Note::RefusesPreVote { candidate, term, why } => {
                let (candidate, why) = (name(candidate), vote_refused(names, who, *candidate, *why));
                format!("{me} would not vote for {candidate} in term {term}: {why}")
            }
            Note::LosesQuorum { term, heard_from, voter_count } => {
                let heard_from = heard_from.len();
                format!(
                    "{me} steps down in term {term}: it has heard from only {heard_from} of {voter_count}, too few to lead"
                )
            }
            Note::LosesJointQuorum { term, heard_from, voters } => {
                let share = share_of_deciding_list(**voters, *heard_from);
                format!("{me} steps down in term {term}: it has heard from {share}, too few to lead")
            }
            Note::StepsDownAfterRemoval { term } => {
                format!("{me} steps down in term {term}: the configuration without it is committed")
            }
            Note::DetectsFollowerLogLoss { follower, first_index: first, last_index: last } => {
                format!(
                    "{me} finds that {} has lost {}, which it had stored",
                    name(follower),
                    entry_range(*first, *last)
                )
            }
            Note::CompactsLog { last_included } => {
                format!("{me} takes a snapshot up to {} and discards the entries that it covers", entry(*last_included))
            }
            Note::SendsSnapshot { to, last_included } => {
                format!("{me} sends {} its snapshot up to {}: the log before is gone", name(to), entry(*last_included))
            }
            Note::InstallsSnapshot { leader, last_included } => {
                format!("{me} installs {}'s snapshot up to {}", name(leader), entry(*last_included))
            }
            Note::AdoptsMembership { index, membership } => {
                format!("{me} adopts the configuration of entry {index}: {}", configuration(names, *membership))
            }
            Note::CommitsMembership { index, membership } => {
                format!(
                    "{me} knows that the configuration of entry {index} is committed: {}",
                    configuration(names, *membership)
                )
            }
            Note::RevertsMembership { index: 0, membership } => {
                format!("{me} goes back to the first configuration: {}", configuration(names, *membership))
            }
            Note::RevertsMembership { index, membership } => {
                format!("{me} goes back to the configuration of entry {index}: {}", configuration(names, *membership))
            }
            Note::BeginsLeaderTransfer { to } => format!("{me} begins to hand the leadership over to {}", name(to)),
            Note::SendsTimeoutNow { to } => format!("{me} tells {} to campaign: its log is complete", name(to)),
            Note::AbortsLeaderTransfer { to } => format!("{me} stays leader: {} did not take over in time", name(to)),
            Note::RefusesAdminRequest { command, why } => {
                format!("{me} does not {}: {}", describe_admin(names, command), admin_refused(names, *why))
            }
            Note::DefersReadUntilCommit { id } => {
                format!("{me} holds {}'s read: nothing of its own term is committed yet", name(&id.client))
            }
            Note::ChecksLeadershipForRead { id, heartbeat_round: round, lease_expired: false } => {
                format!(
                    "{me} checks that it still leads, with heartbeat round {round}, for {}'s read",
                    name(&id.client)
                )
            }
            Note::ChecksLeadershipForRead { id, heartbeat_round: round, lease_expired: true } => {
                let client = name(&id.client);
                format!(
                    "{me} has no lease, so it checks with heartbeat round {round} that it still leads, for {client}'s read"
                )
            }
            Note::ServesRead { id, mode, applied_index } => {
                let applied_index = match applied_index {
                    0 => "before it has applied any entry".to_owned(),
                    _ => format!("as of log entry {applied_index}"),
                };
                format!("{me} answers {}'s read {}, {applied_index}", name(&id.client), read_by(*mode))
            }
            Note::AnswersDuplicateOp { id } => {
                format!("{me} recognises {}'s retry as already applied, and repeats its answer", name(&id.client))
            }
            Note::RejectsOperation { id, why } => {
                let why = match why {
                    OpRejectReason::TransferringLeadership { to } => format!("it is handing over to {}", name(to)),
                    OpRejectReason::TooManyUncommitted => "too many entries wait to be committed".to_owned(),
                };
                format!("{me} rejects {}'s request for now: {why}", name(&id.client))
            }
        }
    }

    fn describe_message(names: &Names, message: &Message) -> String {
        let kind = Self::message_kind(message);
        match message {
            Message::RequestPreVote { term, .. }
            | Message::PreVoteResponse { proposed_term: term, .. }
            | Message::RequestVote { term, .. }
            | Message::VoteResponse { term, .. } => format!("{kind} for term {term}"),
            Message::InstallSnapshot { chunk, .. } => {
                let last = chunk.last_included.index;
                format!("{kind} up to entry {last}, {}", items(chunk.item_offset, chunk.items.len() as u64))
            }
            Message::TimeoutNow { term } => format!("{kind} of term {term}"),
            Message::AppendEntries { term, entries, .. } if entries.is_empty() => format!("{kind} of term {term}"),
            Message::AppendEntries { prev_log, entries, .. } => {
                format!("{kind} with {}", entry_range(prev_log.index + 1, prev_log.index + entries.len() as u64))
            }
            Message::AppendResponse { term, result, .. } => match result {
                AppendResult::LogMatches { match_index } => format!("{kind} up to entry {match_index}"),
                AppendResult::SnapshotProgress { last_included_index, items_received } => {
                    format!(
                        "{kind} of {} of the snapshot up to entry {last_included_index}",
                        count_with_noun(u64::from(*items_received), "item")
                    )
                }
                AppendResult::LogMismatch { prev_log_index, .. } => format!("{kind} at entry {prev_log_index}"),
                AppendResult::StaleTerm => format!("{kind} in term {term}"),
            },
            Message::ClientRequest { op, .. } => format!("{kind} {op}"),
            Message::ClientReply { .. } => kind.to_owned(),
            Message::NotLeader { leader: Some(leader), .. } => format!("{kind} to {}", names.of(*leader)),
            Message::NotLeader { leader: None, .. } => format!("{kind} to nobody"),
        }
    }

    fn describe_timer(names: &Names, who: ProcessId, timer: Timer, after: Span) -> String {
        let (me, after) = (names.of(who), format_span_rounded(after));
        match timer {
            Timer::Election => format!("{me}'s election timer runs out: it has heard from no leader for {after}"),
            Timer::Heartbeat => format!("{me}'s next heartbeat is due, {after} after the last"),
            Timer::LeaderTransferTimeout => format!("{me} has waited {after} for another to take over"),
            Timer::DelayedFsync => format!("{me}'s next fsync is due"),
            Timer::NextClientOp => format!("{me}'s next write is due"),
            Timer::ClientRetry => format!("{me} has waited {after} for an answer"),
            Timer::ClientOpTimeout => format!("{me}'s request times out after {after}"),
        }
    }

    fn describe_violation(names: &Names, violation: &Violation) -> String {
        let name = |id: &ProcessId| names.of(*id);
        let entry = |at: LogPosition| format!("entry {} (term {})", at.index, at.term);
        match violation {
            Violation::ElectionSafety { term, first, second } => {
                format!("{} leads term {term}, although {} has already won that term", name(second), name(first))
            }
            Violation::LeaderAppendOnly { leader, term, previous_last_entry: had, term_now_at_index: has } => {
                let has = has.map_or_else(|| "it has none".to_owned(), |has| format!("it has one of term {has}"));
                format!("{}, leader of term {term}, had {}, and now {has} there", name(leader), entry(*had))
            }
            Violation::LogMatching { position, first, second } => {
                format!("{} and {} both have {}, but differ before it", name(first), name(second), entry(*position))
            }
            Violation::LeaderCompleteness { leader, term, missing_entry: lacks, committed_by, commit_term } => {
                let (leader, lacks, by) = (name(leader), entry(*lacks), name(committed_by));
                format!("{leader} leads term {term} without {lacks}, which {by} committed in term {commit_term}")
            }
            Violation::StateMachineSafety { position, first, second, conflicting_term: other_term } => {
                let (first, second) = (name(first), name(second));
                format!(
                    "{first} applied {}, but {second} applies an entry of term {other_term} in its place",
                    entry(*position)
                )
            }
            Violation::VotedTwice { server: who, term, first, second } => {
                format!(
                    "{} votes for {} in term {term}, but has already voted for {}",
                    name(who),
                    name(second),
                    name(first)
                )
            }
            Violation::CommitIndexDecreased { server, from, to } => {
                format!("{}'s commit index falls from {from} to {to}", name(server))
            }
            Violation::NotAppliedExactlyOnce { server, applied_index, applied_ops, distinct_ops } => {
                let distinct_ops = count_with_noun(*distinct_ops, "operation");
                format!(
                    "{} should have applied {distinct_ops} by entry {applied_index}, but has applied {applied_ops}",
                    name(server)
                )
            }
            Violation::StaleRead { server, client, mode, missing_entry, commit_index_at_start: asked } => format!(
                "{} answers {}'s read {} without {}, although entries up to {asked} were committed when it was asked",
                name(server),
                name(client),
                read_by(*mode),
                entry(*missing_entry)
            ),
        }
    }
}

/// `only 1 of 3 old voters`, or `no new voter`.
fn share_of_deciding_list(voters: JointVoters, supporters: Members) -> String {
    let (list, name) = voters.deciding_list(supporters);
    match list.intersection(supporters).len() {
        0 => format!("no {name} voter"),
        count => format!("only {count} of {} {name} voters", list.len()),
    }
}

/// `entry 7, term 2`.
fn entry(at: LogPosition) -> String {
    format!("entry {}, term {}", at.index, at.term)
}

/// `item 3`, `items 3 to 6`, or `no items`.
fn items(before: u32, number: u64) -> String {
    let first = u64::from(before) + 1;
    match number {
        0 => "no items".to_owned(),
        1 => format!("item {first}"),
        number => format!("items {first} to {}", first + number - 1),
    }
}

/// Describes the end of a log: `ends at entry 7, term 2` or `is empty`.
fn end(last: LogPosition) -> String {
    if last.index == 0 { "is empty".to_owned() } else { format!("ends at {}", entry(last)) }
}

/// The reason for refusing a vote, as a clause about the voter.
fn vote_refused(names: &Names, who: ProcessId, candidate: ProcessId, why: VoteRefusalReason) -> String {
    match why {
        VoteRefusalReason::StaleTerm { voter_term } => format!("it is in term {voter_term} already"),
        VoteRefusalReason::AlreadyVoted { voted_for } if voted_for == who => "it has voted for itself".to_owned(),
        VoteRefusalReason::AlreadyVoted { voted_for } => format!("it has voted for {}", names.of(voted_for)),
        VoteRefusalReason::RecentLeaderContact { leader: Some(leader) } if leader == who => "it leads".to_owned(),
        VoteRefusalReason::RecentLeaderContact { leader: Some(leader) } => {
            format!("it hears from {}, which leads", names.of(leader))
        }
        VoteRefusalReason::RecentLeaderContact { leader: None } => {
            "it started so recently that a leader's lease may still depend on it".to_owned()
        }
        VoteRefusalReason::CandidateLogBehind { candidate_last, voter_last } => {
            format!("{}'s log {}, but its own {}", names.of(candidate), end(candidate_last), end(voter_last))
        }
    }
}

/// The reason for refusing an operator's request, as a clause about the server.
fn admin_refused(names: &Names, why: AdminRefusalReason) -> String {
    match why {
        AdminRefusalReason::NotLeader { leader: Some(leader) } => format!("{} leads", names.of(leader)),
        AdminRefusalReason::NotLeader { leader: None } => "it does not lead, and knows no leader".to_owned(),
        AdminRefusalReason::WouldChangeNothing => "that would change nothing".to_owned(),
        AdminRefusalReason::AlreadyVoter => "that server is already a voter".to_owned(),
        AdminRefusalReason::MembershipChangePending { index } => format!("the change of entry {index} is under way"),
        AdminRefusalReason::NoCommitInCurrentTerm => "nothing of its own term is committed yet".to_owned(),
        AdminRefusalReason::TransferringLeadership { to } => format!("it is handing over to {}", names.of(to)),
        AdminRefusalReason::TargetNotVoter => "only voters lead".to_owned(),
        AdminRefusalReason::NoSuchServer => "there is no such server".to_owned(),
        AdminRefusalReason::WouldRemoveLastVoter => "nobody would be left to vote".to_owned(),
        AdminRefusalReason::NothingToCompact => "nothing was applied since the last snapshot".to_owned(),
    }
}

/// `A, B and C vote`, or `A and B vote, while D is a learner`.
fn configuration(names: &Names, membership: Membership) -> String {
    let list = |members: Members| names.join_with_and(&members.iter().collect::<Vec<_>>());
    let verb = if membership.voters.len() == 1 { "votes" } else { "vote" };
    let mut words = format!("{} {verb}", list(membership.voters));
    if membership.is_joint() {
        words = format!(
            "both a majority of {} and a majority of {} have to agree",
            list(membership.old_voters),
            list(membership.voters)
        );
    }
    if !membership.learners.is_empty() {
        let role = if membership.learners.len() == 1 { "is a learner" } else { "are learners" };
        words = format!("{words}, while {} {role}", list(membership.learners));
    }
    words
}

fn read_by(how: ReadMode) -> &'static str {
    match how {
        ReadMode::Log => "through the log",
        ReadMode::Index => "by read index",
        ReadMode::Lease => "by lease",
        ReadMode::Local => "from its own state",
    }
}
