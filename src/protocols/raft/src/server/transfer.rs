//! Leadership transfer (thesis §3.10).

use model::collections::members::Members;
use model::op::Admin;
use sim::ProcessId;

use super::{LeaderTransfer, Role, Server};
use crate::message::Message;
use crate::note::{AdminRefusalReason, Note};
use crate::{Ctx, Timer};

impl Server {
    /// "The prior leader stops accepting new client requests", brings the target's log up to date, and then tells it
    /// to campaign.
    pub(super) fn begin_transfer(&mut self, to: ProcessId, ctx: &mut Ctx<'_>) -> Result<(), AdminRefusalReason> {
        let Role::Leader(leadership) = &self.role else {
            return Err(AdminRefusalReason::NotLeader { leader: self.volatile.leader });
        };
        if to.0 >= self.servers {
            return Err(AdminRefusalReason::NoSuchServer);
        }
        if to == self.id {
            return Err(AdminRefusalReason::WouldChangeNothing);
        }
        if let Some(transfer) = leadership.leader_transfer {
            return Err(AdminRefusalReason::TransferringLeadership { to: transfer.target });
        }
        if !self.membership().old_and_new_voters().contains(to) {
            return Err(AdminRefusalReason::TargetNotVoter);
        }
        ctx.note(Note::BeginsLeaderTransfer { to });
        ctx.set_timer(Timer::LeaderTransferTimeout, self.election_timeout());
        if let Some(leadership) = self.leadership_mut() {
            leadership.leader_transfer = Some(LeaderTransfer { target: to, timeout_now_sent: false });
        }
        self.hand_over_if_caught_up(ctx);
        Ok(())
    }

    /// "The prior leader sends a TimeoutNow request to the target server" once their logs match. From then on others
    /// may vote for it although they hear from this leader, so no lease of this term counts any more.
    pub(super) fn hand_over_if_caught_up(&mut self, ctx: &mut Ctx<'_>) {
        let (term, last) = (self.persistent.term, self.persistent.log.last_index());
        let Some(leadership) = self.leadership_mut() else { return };
        let Some(LeaderTransfer { target: to, timeout_now_sent: false }) = leadership.leader_transfer else { return };
        if leadership.follower_progress.get(&to).is_some_and(|progress| progress.match_index == last) {
            leadership.leader_transfer = Some(LeaderTransfer { target: to, timeout_now_sent: true });
            leadership.heartbeat_rounds.lease_revoked = true;
            ctx.note(Note::SendsTimeoutNow { to });
            self.send(to, Message::TimeoutNow { term }, ctx);
        }
    }

    /// "If leadership transfer does not complete after about an election timeout, the prior leader aborts the
    /// transfer and resumes accepting client requests."
    pub(super) fn abort_transfer(&mut self, ctx: &mut Ctx<'_>) {
        if let Some(transfer) = self.leadership_mut().and_then(|leadership| leadership.leader_transfer.take()) {
            ctx.note(Note::AbortsLeaderTransfer { to: transfer.target });
        }
    }

    /// Aborts a transfer whose target is not among `voters`.
    pub(super) fn abort_transfer_unless_in(&mut self, voters: Members, ctx: &mut Ctx<'_>) {
        let Some(leadership) = self.leadership_mut() else { return };
        if let Some(transfer) = leadership.leader_transfer.take_if(|transfer| !voters.contains(transfer.target)) {
            let command = Admin::TransferLeader(transfer.target);
            ctx.cancel_timer(Timer::LeaderTransferTimeout);
            ctx.note(Note::RefusesAdminRequest { command, why: AdminRefusalReason::TargetNotVoter });
        }
    }

    /// The request "has the same effect as the target server's election timer firing", except that it skips PreVote.
    pub(super) fn on_timeout_now(&mut self, term: u64, ctx: &mut Ctx<'_>) {
        if term == self.persistent.term && !self.is_leader() && self.is_voter() {
            self.campaign(true, ctx);
        }
    }
}
