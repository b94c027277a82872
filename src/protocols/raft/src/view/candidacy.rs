//! An election that a candidate did not win: the votes that it got, and the faults that kept the rest away.

use model::collections::members::Members;
use model::past::PastEvents;
use sim::{EventKind as Kind, ProcessId};

use crate::{Membership, Message, Note, Raft};

type Event = sim::Event<Raft>;

/// A candidacy that ended with the candidate's election timeout.
pub(crate) struct LostElection<'a> {
    /// The event in which the server became a candidate.
    pub(crate) began: &'a Event,
    /// The servers whose votes arrived, including the candidate.
    pub(crate) votes: Members,
    /// Each fault that lost a request or a vote, with the servers that it silenced.
    faults: Vec<(&'a Event, Members)>,
}

impl<'a> LostElection<'a> {
    /// The candidacy whose timeout made a server campaign again in `retry`, if there was one.
    pub(crate) fn before(past: &PastEvents<'a, Raft>, retry: &Event) -> Option<Self> {
        let (who, fired) = (retry.process?, past.trace.get(retry.cause?)?);
        let Kind::TimerFired { set_at, .. } = fired.kind else { return None };
        let began = past.trace.between(set_at, set_at).find(|event| {
            event.process == Some(who)
                && event.id < retry.id
                && matches!(event.kind, Kind::Noted(Note::StartsElection { .. }))
        })?;
        let Kind::Noted(Note::StartsElection { term, .. }) = began.kind else { return None };
        let message = |sent| past.sent_message(sent).filter(|message| message.term() == Some(term));
        let mut election = Self { began, votes: Members::default().with(who), faults: Vec::new() };
        for event in past.events_between(retry.id, began.id) {
            match event.kind {
                Kind::Delivered { from, sent, .. } if event.process == Some(who) => {
                    if let Some(Message::VoteResponse { granted: true, .. }) = message(sent) {
                        election.votes = election.votes.with(from);
                    }
                }
                Kind::Dropped { from, to, sent, .. } => {
                    let voter = match message(sent) {
                        Some(Message::RequestVote { .. }) if from == who => to,
                        Some(Message::VoteResponse { granted: true, .. }) if to == who => from,
                        _ => continue,
                    };
                    election.blame(past.fault_behind_drop(event).unwrap_or(event), voter);
                }
                Kind::Queued { from, sent, .. } if from == who && message(sent).is_some() => {
                    let voter = event.process?;
                    if let Some(pause) = past.active_pause(voter, retry.id) {
                        election.blame(pause, voter);
                    }
                }
                _ => {}
            }
        }
        Some(election)
    }

    fn blame(&mut self, fault: &'a Event, voter: ProcessId) {
        match self.faults.iter_mut().find(|(known, _)| known.id == fault.id) {
            Some((_, silenced)) => *silenced = silenced.with(voter),
            None => self.faults.push((fault, Members::default().with(voter))),
        }
    }

    /// The faults that stood between the candidate and its missing majority, newest first. A fault is left out if
    /// it makes no difference, whichever of the others are undone.
    pub(super) fn decisive_faults(&self, membership: Membership) -> Vec<&'a Event> {
        let voters = membership.joint_voters().map_or(membership.voters, |joint| joint.deciding_list(self.votes).0);
        let count = |servers: &Members| servers.intersection(voters).len();
        let missing = (voters.len() / 2 + 1).saturating_sub(count(&self.votes));
        let is_decisive = |(fault, silenced): &&(&Event, Members)| {
            // Bit n is set if undoing some of the other faults brings exactly n more votes.
            let others = self.faults.iter().filter(|(other, _)| other.id != fault.id);
            let gains = others.fold(1_u128, |gains, (_, silenced)| gains | gains << count(silenced));
            (missing.saturating_sub(count(silenced))..missing).any(|gain| gains >> gain & 1 == 1)
        };
        self.faults.iter().filter(is_decisive).map(|(fault, _)| *fault).collect()
    }
}
