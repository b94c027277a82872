//! Why a change has made no difference.

use model::view::Status;
use pictures::snapshot::Snapshot;
use sim::ProcessId;

use super::change::Change;
use super::difference::Runs;
use crate::lab::story_figures::StoryFigure;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Reason {
    /// The leader still reaches this many of the voters, itself included.
    Majority {
        leader: ProcessId,
        reached: u8,
        voters: u8,
    },
    /// The fault hasn't been in the way of any message.
    NoMessageStopped,
    /// No request has ended or waited since the change.
    NoRequests,
    /// Every request since the change has succeeded.
    RequestsSucceed,
    /// Requests fail in both runs.
    RequestsFailAnyway,
    /// A figure differs from the baseline's value, but by no more than it would by chance.
    WithinChance(StoryFigure, i64),
    /// The numbers of failed requests do.
    FailuresWithinChance,
    /// One run has just had its first answer since the change, and the other may be about to.
    AnswersWithinChance,
    Unknown,
}

impl Reason {
    pub(super) fn find(runs: &Runs<'_>, change: &Change, has_stopped_message: bool) -> Self {
        let (totals, usual) = (runs.totals, runs.baseline_totals[1]);
        if let Some((figure, usual)) = runs.slight_difference() {
            return Self::WithinChance(figure, usual);
        }
        if totals.failed > 0 && usual.failed > 0 && (change.is_fault() || totals.failed != usual.failed) {
            return Self::RequestsFailAnyway;
        }
        if totals.failed != usual.failed {
            return Self::FailuresWithinChance;
        }
        if (totals.answered == 0) != (usual.answered == 0) {
            return Self::AnswersWithinChance;
        }
        if !change.is_fault() {
            return Self::Unknown;
        }
        let can_stop_messages = change.only_stops_messages();
        // With a calendar, machines fail and send no messages.
        let has_messages = runs.snapshot.view.calendar.is_none();
        match majority(runs.snapshot).filter(|_| can_stop_messages) {
            Some(majority) => majority,
            None if can_stop_messages && has_messages && !has_stopped_message => Self::NoMessageStopped,
            None if totals.answered > 0 => Self::RequestsSucceed,
            None if has_messages && !runs.snapshot.view.clients.is_empty() && totals == Default::default() => {
                Self::NoRequests
            }
            None => Self::Unknown,
        }
    }
}

/// Counts the voters that the leader can exchange messages with, if they are a majority.
fn majority(snapshot: &Snapshot) -> Option<Reason> {
    let view = &snapshot.view;
    let leader = snapshot.leader().filter(|node| view.elects_by_vote && node.status == Status::Up)?.id;
    let election = snapshot.replication.as_ref()?.replicas.get(leader.index())?.election;
    let is_reached = |id: &ProcessId| {
        let is_linked =
            |link: &model::view::LinkView| (link.a, link.b) == (leader.min(*id), leader.max(*id)) && !link.is_cut();
        snapshot.node(*id).is_some_and(|node| node.status == Status::Up)
            && (*id == leader || view.links.iter().any(is_linked))
    };
    let (reached, voters) = (election.voters.iter().filter(is_reached).count() as u8, election.voters.len());
    (election.joint.is_none() && reached * 2 > voters).then_some(Reason::Majority { leader, reached, voters })
}
