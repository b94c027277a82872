//! The group coordinator, which is a part of the broker.
//!
//! Any change of the members starts a rebalance. It ends once every member has joined again, or after the poll deadline
//! without those that haven't. Then the generation goes up, and each member gets its partitions.

use sim::{ProcessId, Time};

use crate::config::{INITIAL_REBALANCE_DELAY, SESSION_TIMEOUT};
use crate::note::RebalanceReason;
use crate::{Broker, Ctx, DiskWrite, Message, Note, Response, Timer};

#[derive(Clone, Debug, Default)]
pub(crate) struct Group {
    /// The members, by id. During a rebalance, a restarted consumer follows the member that it was before.
    pub members: Vec<GroupMember>,
    pub state: GroupState,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum GroupState {
    #[default]
    Empty,
    /// The first member has joined, and others get a moment to follow.
    Forming,
    Rebalancing,
    Stable,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct GroupMember {
    pub id: ProcessId,
    session_deadline: Time,
    /// The number of its latest join request.
    join_number: u64,
    /// Whether that request is waiting for the end of a rebalance.
    is_waiting: bool,
}

impl Group {
    pub(crate) fn has_member(&self, id: ProcessId) -> bool {
        self.members.iter().any(|member| member.id == id)
    }
}

impl Broker {
    /// Restores the latest generation from disk, and gives each member a whole session, as Kafka's `onGroupLoaded` does.
    pub(crate) fn load_group(&mut self, ctx: &mut Ctx<'_>) {
        if self.disk.members.is_empty() {
            return;
        }
        let session_deadline = ctx.clock() + SESSION_TIMEOUT;
        let member = |&(id, join_number)| GroupMember { id, session_deadline, join_number, is_waiting: false };
        self.group = Group { members: self.disk.members.iter().map(member).collect(), state: GroupState::Stable };
        self.set_session_timer(ctx);
        if self.disk.owners.len() < self.disk.logs.len() {
            self.begin_rebalance(RebalanceReason::TopicGrew, ctx);
        }
    }

    pub(crate) fn on_join(&mut self, id: ProcessId, join_number: u64, has_restarted: bool, ctx: &mut Ctx<'_>) {
        let members = &mut self.group.members;
        let place = members.iter().rposition(|member| member.id == id);
        let known = place.map(|place| members[place].join_number);
        if known > Some(join_number) {
            return;
        }
        // The member didn't get its assignment.
        let is_retry = known == Some(join_number) && self.group.state == GroupState::Stable;
        let session_deadline = ctx.clock() + SESSION_TIMEOUT;
        let member = GroupMember { id, session_deadline, join_number, is_waiting: !is_retry };
        let mut reason = RebalanceReason::Joined(id);
        match place {
            // The old member will never join again, so the rebalance waits for its session to run out.
            Some(place) if has_restarted && known < Some(join_number) => {
                members[place].is_waiting = false;
                members.insert(place + 1, member);
                reason = RebalanceReason::Restarted(id);
            }
            Some(place) => members[place] = member,
            None => members.insert(members.partition_point(|other| other.id < id), member),
        }
        self.set_session_timer(ctx);
        if is_retry {
            self.send_assignment(member, ctx);
        } else {
            self.begin_rebalance(reason, ctx);
        }
    }

    pub(crate) fn on_heartbeat(&mut self, id: ProcessId, generation: u32, ctx: &mut Ctx<'_>) {
        let is_current = generation == self.disk.generation;
        let member = self.group.members.iter_mut().find(|member| member.id == id && is_current);
        if member.is_none() || self.group.state != GroupState::Stable {
            ctx.send(id, Message::Rejoin { generation });
        }
        if let Some(member) = member {
            member.session_deadline = ctx.clock() + SESSION_TIMEOUT;
            self.set_session_timer(ctx);
        }
    }

    pub(crate) fn on_leave(&mut self, id: ProcessId, generation: u32, ctx: &mut Ctx<'_>) {
        let place = self.group.members.iter().position(|member| member.id == id && !member.is_waiting);
        if let Some(place) = place
            && generation == self.disk.generation
        {
            self.group.members.remove(place);
            self.rebalance_after_removal(RebalanceReason::Left(id), ctx);
        }
    }

    pub(crate) fn expire_sessions(&mut self, ctx: &mut Ctx<'_>) {
        let now = ctx.clock();
        while let Some(place) = self.group.members.iter().position(|it| it.session_deadline <= now) {
            let id = self.group.members.remove(place).id;
            let reason = if self.group.has_member(id) {
                RebalanceReason::OldSessionExpired(id)
            } else {
                RebalanceReason::SessionExpired(id)
            };
            self.rebalance_after_removal(reason, ctx);
        }
        self.set_session_timer(ctx);
    }

    fn rebalance_after_removal(&mut self, reason: RebalanceReason, ctx: &mut Ctx<'_>) {
        if self.group.state != GroupState::Stable {
            ctx.note(Note::RebalanceBegins(reason));
        }
        self.begin_rebalance(reason, ctx);
    }

    /// Starts a rebalance, unless one is under way, and ends it if nobody is missing.
    pub(crate) fn begin_rebalance(&mut self, reason: RebalanceReason, ctx: &mut Ctx<'_>) {
        let next = match self.group.state {
            GroupState::Empty => Some((GroupState::Forming, INITIAL_REBALANCE_DELAY)),
            GroupState::Stable => Some((GroupState::Rebalancing, self.config.max_poll_interval)),
            GroupState::Forming | GroupState::Rebalancing => None,
        };
        if let Some((state, timeout)) = next {
            self.group.state = state;
            ctx.note(Note::RebalanceBegins(reason));
            ctx.set_timer(Timer::Rebalance, timeout);
        }
        if self.group.state == GroupState::Rebalancing && self.group.members.iter().all(|member| member.is_waiting) {
            self.finish_rebalance(ctx);
        }
    }

    /// Starts the next generation with the members that have joined.
    pub(crate) fn finish_rebalance(&mut self, ctx: &mut Ctx<'_>) {
        ctx.cancel_timer(Timer::Rebalance);
        let (generation, partitions) = (self.disk.generation + 1, self.disk.logs.len());
        let Group { members, state } = &mut self.group;
        let mut late: Vec<ProcessId> =
            members.extract_if(.., |it| !core::mem::take(&mut it.is_waiting)).map(|it| it.id).collect();
        late.retain(|id| members.iter().all(|member| member.id != *id));
        *state = if members.is_empty() { GroupState::Empty } else { GroupState::Stable };
        let (member_count, idle_count) = (members.len() as u8, members.len().saturating_sub(partitions) as u8);
        let members = members.iter().map(|member| (member.id, member.join_number)).collect();
        self.write(DiskWrite::Generation { generation, members }, ctx);
        ctx.note(Note::RebalanceEnds { generation, member_count, idle_count });
        for id in late {
            ctx.note(Note::MemberDropped(id));
        }
        for member in &self.group.members {
            self.send_assignment(*member, ctx);
        }
    }

    fn send_assignment(&self, member: GroupMember, ctx: &mut Ctx<'_>) {
        let owned = (0..).zip(&self.disk.owners).filter(|(_, owner)| **owner == member.id);
        let offsets = owned.map(|(partition, _): (u8, _)| (partition, self.disk.offsets[usize::from(partition)]));
        let response = Response::Assignment { generation: self.disk.generation, offsets: offsets.collect() };
        ctx.send(member.id, Message::Response { number: member.join_number, response });
    }

    fn set_session_timer(&self, ctx: &mut Ctx<'_>) {
        if let Some(deadline) = self.group.members.iter().map(|member| member.session_deadline).min() {
            ctx.set_timer(Timer::Session, deadline.since(ctx.clock()));
        }
    }
}
