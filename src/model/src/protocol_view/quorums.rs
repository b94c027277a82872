//! The quorums of a protocol, from which the timeline derives which side of a partition is available.

use crate::collections::members::Members;
use crate::op::LogIndex;
use crate::quorum::QuorumSizeRule;
use crate::view::{JointVoters, MembershipView};
use sim::{NoteOf, ProcessId, Protocol};

/// A protocol whose availability follows from who is up, who leads and which links work.
pub trait QuorumAvailability<P: Protocol> {
    /// Returns the rule by which servers count votes and copies.
    fn quorum_size_rule(&self) -> QuorumSizeRule {
        QuorumSizeRule::Majority
    }

    /// Returns whether the timeline shows availability.
    fn tracks_availability(&self) -> bool {
        true
    }

    /// Returns the quorum that each server needs at the start.
    fn initial_quorum(&self) -> QuorumRule {
        QuorumRule::default()
    }

    /// Returns how a note changes the quorum of its server.
    fn quorum_change(&self, _note: &NoteOf<P>) -> Option<QuorumChange> {
        None
    }

    /// Returns who serves reads, if a leader serves writes.
    fn who_serves_reads(&self) -> WhoServesReads {
        WhoServesReads::default()
    }

    /// Returns the quorums that a coordinator needs, if any server can coordinate. `None` if there is a leader.
    fn coordinator_quorums(&self) -> Option<CoordinatorQuorums> {
        None
    }
}

impl<P: Protocol> QuorumAvailability<P> for () {
    fn tracks_availability(&self) -> bool {
        false
    }
}

/// A quorum, as groups of servers with the number needed from each. A server counts itself if it is a member.
///
/// In joint consensus the new voters come before the old ones. Learners are a group from which none is needed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct QuorumRule(pub Vec<(Vec<ProcessId>, u8)>);

impl QuorumRule {
    /// Returns the configuration that a leader's quorum stands for.
    pub(crate) fn membership(&self) -> MembershipView {
        let mut view = MembershipView::default();
        for (members, needed) in &self.0 {
            let members: Members = members.iter().copied().collect();
            if *needed == 0 {
                view.learners = members;
            } else {
                view.joint = (!view.voters.is_empty()).then_some(JointVoters { old: members, new: view.voters });
                view.voters = view.voters.union(members);
            }
        }
        view
    }

    /// Returns whether the servers for which `holds` is true form a quorum.
    pub fn is_met(&self, holds: impl Fn(ProcessId) -> bool) -> bool {
        self.0
            .iter()
            .all(|(members, enough)| members.iter().filter(|&&member| holds(member)).count() >= usize::from(*enough))
    }
}

/// The servers that can serve reads.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum WhoServesReads {
    /// A leader that can commit.
    #[default]
    LeaderWithQuorum,
    /// Any server that considers itself leader.
    AnyClaimedLeader,
    /// Any server that is asked.
    AnyServer,
    /// A leader with a valid lease. That depends on its clock, not on which servers it can reach.
    LeaseHolder,
}

/// The quorums that a coordinator has to reach, counting itself.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CoordinatorQuorums {
    /// The quorum for a write of any key.
    pub write_quorum: QuorumRule,
    /// The quorum for a read of any key.
    pub read_quorum: QuorumRule,
}

/// A change in the quorum that a server uses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum QuorumChange {
    /// The server starts to use this quorum.
    Adopted(QuorumRule),
    /// The log entry at this index, which sets this quorum, is committed.
    Committed(LogIndex, QuorumRule),
    /// The server goes back to the last quorum committed at or before this index.
    RevertedToCommitted(LogIndex),
    /// This other server is being sent a snapshot.
    AwaitsSnapshot(ProcessId),
}
