//! Answers *Why?* for elections, timeouts and violations.

use model::headline::{Causes, ExplainCauses, KeyCauses, NarrationContext};
use model::past::PastEvents;
use protocol_raft as raft;
use protocol_raft::election_causes::{ElectionEvents, votes_and_candidacy, why_heartbeat, why_silent};
use protocol_scripts as scripts;
use sim::{EventKind, ProcessId};

use crate::change::Change;
use crate::invariants::Evidence;
use crate::message::{Kind, Message};
use crate::{Note, OwnRaft, Timer};

type Event = sim::Event<OwnRaft>;

impl ExplainCauses for OwnRaft {
    fn direct_causes(past: &PastEvents<'_, Self>, event: &Event) -> Option<Causes> {
        let who = event.process?;
        match event.kind {
            EventKind::Noted(Note::Changed(Change::Leads { term, votes })) if !votes.without(who).is_empty() => {
                let is_vote = |event: &Event| {
                    change_in(event).is_some_and(|(voter, change)| {
                        votes.contains(voter) && *change == Change::Votes { candidate: who, term }
                    })
                };
                let is_candidacy =
                    |event: &Event| matches!(change_in(event), Some((by, Change::Campaigns { .. })) if by == who);
                Some(votes_and_candidacy(past, event, is_vote, is_candidacy))
            }
            EventKind::TimerFired { timer, set_at } => match timer {
                Timer::Election => Some(why_silent(past, event, who, set_at)),
                Timer::Heartbeat => Some(why_heartbeat(past, event, who)),
                Timer::Other(scripts::Timer::Retry) => Some(Causes::blame_timeout_on_message(past, event, set_at)),
                Timer::Other(scripts::Timer::NextOp) => Some(Causes::none()),
                Timer::Other(_) => None,
            },
            _ => None,
        }
    }

    /// Returns the earlier steps that a violation contradicts.
    fn key_causes<'a>(scene: &NarrationContext<'a, Self>, event: &Event) -> Option<KeyCauses<'a, Self>> {
        let EventKind::Violated(violation) = &event.kind else { return None };
        let who = violation.process;
        let latest = |server, is_match: &dyn Fn(&Change) -> bool| {
            scene.past.latest_note(event.id, &|by, note| by == server && note.change().is_some_and(is_match))
        };
        let election = |server| latest(server, &|change| matches!(change, Change::Leads { .. }));
        let vote = |candidate, term| latest(who, &|change| *change == Change::Votes { candidate, term });
        let commit = |server, index| {
            latest(
                server,
                &|change| matches!(*change, Change::Commits { first, last, .. } if (first..=last).contains(&index)),
            )
        };
        Some(match violation.evidence {
            Evidence::Raft(raft::Violation::ElectionSafety { first, second, .. }) => {
                vec![election(second), election(first)]
            }
            Evidence::Raft(raft::Violation::LeaderCompleteness { leader, missing_entry, committed_by, .. }) => {
                vec![election(leader), commit(committed_by, missing_entry.index)]
            }
            Evidence::Raft(raft::Violation::StateMachineSafety { position, first, .. }) => {
                vec![commit(who, position.index), commit(first, position.index)]
            }
            Evidence::Raft(raft::Violation::VotedTwice { term, first: candidate, .. })
            | Evidence::VoteNotSaved { term, candidate }
            | Evidence::VoteCleared { term, candidate } => {
                let vote = vote(candidate, term)?;
                vec![
                    scene.past.latest_wipe_or_crash(who, vote.id, event.id),
                    Some(vote),
                    scene.past.trace.get(event.cause?),
                ]
            }
            Evidence::TooFewCopies { entry, committed_by, .. } | Evidence::Overwritable { entry, committed_by, .. } => {
                vec![scene.past.trace.get(event.cause?), commit(committed_by, entry.index)]
            }
            _ => return None,
        })
    }
}

impl ElectionEvents for OwnRaft {
    fn lost_leader(note: &Note) -> Option<ProcessId> {
        if let Change::Campaigns { last_leader, .. } = note.change()? { *last_leader } else { None }
    }

    fn waiting_server(message: &Message, from: ProcessId, to: ProcessId) -> Option<ProcessId> {
        match message.kind {
            Kind::Heartbeat | Kind::AppendEntries | Kind::Vote => Some(to),
            Kind::RequestVote => Some(from),
            _ => None,
        }
    }
}

fn change_in(event: &Event) -> Option<(ProcessId, &Change)> {
    if let EventKind::Noted(note) = &event.kind { event.process.zip(note.change()) } else { None }
}
