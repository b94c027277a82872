//! Derives what a handler has done, in Raft's terms, from the agreed fields before and after it.
//!
//! A change states only what was observed. It never assumes that the script has followed a rule.

use model::collections::members::Members;
use model::view::Role;
use protocol_raft::Entry;
use sim::ProcessId;

use crate::fields::Fields;
use crate::message::{Kind, Received};

/// A leader's new entries are noted one by one, unless a single handler adds more than this.
const APPENDS_NOTED_MAX: u64 = 4;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Change {
    Starts {
        role: Role,
        term: u64,
        last_index: u64,
    },
    /// The script has failed.
    Stops {
        term: u64,
    },
    Campaigns {
        term: u64,
        last_leader: Option<ProcessId>,
    },
    Leads {
        term: u64,
        votes: Members,
    },
    /// `informer` is the server whose message brought a later term.
    StepsDown {
        term: u64,
        was_leader: bool,
        informer: Option<ProcessId>,
    },
    /// The term changes, but the role doesn't.
    EntersTerm {
        role: Role,
        term: u64,
        previous: u64,
    },
    Follows {
        leader: ProcessId,
    },
    Votes {
        candidate: ProcessId,
        term: u64,
    },
    ClearsVote,
    RefusesVote {
        candidate: ProcessId,
        term: u64,
        obstacle: Option<VoteObstacle>,
    },
    /// A leader adds an entry.
    Appends {
        index: u64,
        entry: Entry,
    },
    /// `term` is that of the last entry.
    Stores {
        first: u64,
        last: u64,
        term: u64,
    },
    Removes {
        first: u64,
        last: u64,
    },
    Commits {
        first: u64,
        last: u64,
        is_leader: bool,
    },
    /// The commit index falls, or moves beyond the log.
    MovesCommit {
        from: u64,
        to: u64,
    },
}

/// A fact that forbids a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VoteObstacle {
    LaterTerm,
    AlreadyVoted,
    LogBehind,
}

/// The outcome of the current term's election, according to the messages that have reached a server.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Election {
    pub(crate) leader: Option<ProcessId>,
    pub(crate) votes: Members,
}

/// Reports a handler's changes, and updates `election`.
pub(crate) fn find_all(
    id: ProcessId,
    [before, after]: [&Fields; 2],
    received: Option<Received>,
    election: &mut Election,
    note: &mut impl FnMut(Change),
) {
    let (role, term, last_leader) = (after.role, after.term, election.leader.filter(|leader| *leader != id));
    let has_new_term = term != before.term;
    if has_new_term {
        *election = Election::default();
    }
    let current = received.filter(|received| received.term == term);
    if let Some(Received { kind: Kind::Vote, from, .. }) = current {
        election.votes = election.votes.with(from);
    }
    if after.vote == Some(id) {
        election.votes = election.votes.with(id);
    }
    if has_new_term || role != before.role {
        election.leader = after.is_leader().then_some(id);
        let informer = current.filter(|_| term > before.term).map(|received| received.from);
        note(match role {
            Role::Candidate if role != before.role || received.is_none() => Change::Campaigns { term, last_leader },
            _ if role == before.role => Change::EntersTerm { role, term, previous: before.term },
            Role::Leader => Change::Leads { term, votes: election.votes },
            _ => Change::StepsDown { term, was_leader: before.is_leader(), informer },
        });
    }
    if let Some(Received { kind: Kind::Heartbeat | Kind::AppendEntries, from, .. }) = current
        && role == Role::Follower
        && election.leader.is_none()
    {
        election.leader = Some(from);
        note(Change::Follows { leader: from });
    }
    find_vote_changes(id, [before, after], received, note);
    find_log_changes(before, after, note);
}

fn find_vote_changes(
    id: ProcessId,
    [before, after]: [&Fields; 2],
    received: Option<Received>,
    note: &mut impl FnMut(Change),
) {
    let (term, request) = (after.term, received.filter(|received| received.kind == Kind::RequestVote));
    let is_renewed = term != before.term && request.is_some_and(|request| !request.is_refused_by(after));
    match after.vote {
        Some(candidate) if candidate != id && (after.vote != before.vote || is_renewed) => {
            return note(Change::Votes { candidate, term });
        }
        None if before.vote.is_some() && term == before.term => note(Change::ClearsVote),
        _ => {}
    }
    if let Some(request) = request.filter(|request| request.is_refused_by(after)) {
        let obstacle = if request.term < term {
            Some(VoteObstacle::LaterTerm)
        } else if request.term == before.term && after.vote.is_some() {
            Some(VoteObstacle::AlreadyVoted)
        } else {
            (request.log_end < after.log.last_position()).then_some(VoteObstacle::LogBehind)
        };
        note(Change::RefusesVote { candidate: request.from, term: request.term, obstacle });
    }
}

fn find_log_changes(before: &Fields, after: &Fields, note: &mut impl FnMut(Change)) {
    let (last, is_leader) = (after.log.last_index(), after.is_leader());
    if before.log.digest() != after.log.digest() {
        let first = before.log.first_differing_index(&after.log);
        if first <= before.log.last_index() {
            note(Change::Removes { first, last: before.log.last_index() });
        }
        if is_leader && last < first + APPENDS_NOTED_MAX {
            for (index, entry) in (first..=last).zip(after.log.entries_from(first, usize::MAX)) {
                note(Change::Appends { index, entry: entry.clone() });
            }
        } else if first <= last {
            note(Change::Stores { first, last, term: after.log.last_position().term });
        }
    }
    if before.commit < after.commit && after.commit <= last {
        note(Change::Commits { first: before.commit + 1, last: after.commit, is_leader });
    } else if before.commit != after.commit {
        note(Change::MovesCommit { from: before.commit, to: after.commit });
    }
}
