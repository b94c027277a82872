//! A replica applies updates locally at once, then sends its state to its peers until they acknowledge it.
//!
//! Every change is on disk before it is sent. This module must not depend on views or words.

use std::sync::Arc;

use model::op::{Op, Outcome};
use model::process::RoleHandler;
use protocol_clocks::{Clock, Stamp, StampKind};
use sim::{Disk as _, OpId, ProcessId, Span, Time};

use crate::config::{CapacityCheck, MergeConfig};
use crate::state::{CrdtState, GCounterId, Totals, Update};
use crate::{Ctx, MergeProcess, Message, Note, REPLICAS_MAX, ReplicaDisk, ReplicaDiskWrite, Timer};

/// The delay before anti-entropy, after a restart or a merge that changed the state.
const ANTI_ENTROPY_DELAY: Span = Span::from_secs(4);

/// A client's update that a replica applied, or rejected for lack of places.
#[derive(Clone, Debug)]
pub struct HandledUpdate {
    pub op_id: OpId,
    pub update: Update,
    pub was_applied: bool,
}

#[derive(Clone, Debug)]
pub struct Replica {
    pub disk: ReplicaDisk,
    /// The update handled in the latest step, for the monitor.
    pub update_handled_this_step: Option<HandledUpdate>,
    /// By id, the peers that may lack an update that this replica merged, or have one that it lost.
    may_differ: [bool; REPLICAS_MAX],
    anti_entropy_scheduled: bool,
    /// The counts that each peer has acknowledged: first this replica's updates, then its visitors.
    confirmed: [Totals; 2],
    resend_scheduled: bool,
    id: ProcessId,
    names: Arc<Vec<String>>,
    config: Arc<MergeConfig>,
}

impl Replica {
    pub fn new(id: ProcessId, names: Arc<Vec<String>>, config: Arc<MergeConfig>, disk: ReplicaDisk) -> Self {
        let (confirmed, may_differ, resend_scheduled, anti_entropy_scheduled) = Default::default();
        Self {
            disk,
            update_handled_this_step: None,
            may_differ,
            anti_entropy_scheduled,
            confirmed,
            resend_scheduled,
            id,
            names,
            config,
        }
    }

    pub fn id(&self) -> ProcessId {
        self.id
    }

    fn write(&mut self, state: Arc<CrdtState>, client_reply: Option<(OpId, Outcome)>, ctx: &mut Ctx<'_>) {
        let write = ReplicaDiskWrite { state, reply_to_cache: client_reply };
        self.disk.apply(&write);
        ctx.write(write);
        ctx.fsync();
    }
}

impl RoleHandler<MergeProcess> for Replica {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        self.schedule_resend(ctx);
        self.may_differ.fill(ctx.clock() > Time::ZERO);
        self.schedule_anti_entropy(ctx);
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        self.update_handled_this_step = None;
        match message {
            Message::AntiEntropy { state, is_reply } => {
                self.merge(from, &state, None, ctx);
                if !is_reply {
                    ctx.send(from, Message::AntiEntropy { state: Arc::clone(&self.disk.state), is_reply: true });
                }
            }
            Message::FullState { state, own_visitor_count: visitors, visitor_increment } => {
                self.merge(from, &state, visitor_increment, ctx);
                ctx.send(
                    from,
                    Message::StateAck { acked_updates: state.version_vector[from.index()], acked_visitors: visitors },
                );
            }
            Message::StateAck { acked_updates, acked_visitors } => {
                for (confirmed, now) in self.confirmed.iter_mut().zip([acked_updates, acked_visitors]) {
                    confirmed[from.index()] = confirmed[from.index()].max(now);
                }
                if self.lagging_peers().next().is_none() && core::mem::take(&mut self.resend_scheduled) {
                    ctx.cancel_timer(Timer::ResendState);
                }
            }
            Message::Request { id, op } => self.on_operation(id, &op, ctx),
            // Only clients get replies.
            Message::Reply { .. } => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        if timer == Timer::AntiEntropy { self.run_anti_entropy(ctx) } else { self.resend(ctx) }
    }

    fn bytes(&self) -> usize {
        size_of::<Self>() + self.disk.state.estimated_bytes()
    }
}

/// Client operations.
impl Replica {
    fn on_operation(&mut self, id: OpId, op: &Op, ctx: &mut Ctx<'_>) {
        let known =
            self.disk.last_reply_per_client.iter().find(|(other, _)| other.client == id.client && other.seq >= id.seq);
        let outcome = match (known, op) {
            (Some((done, _)), _) if done.seq > id.seq => return,
            (Some((_, outcome)), _) => outcome.clone(),
            (None, Op::Get { key } | Op::Read { key, .. }) => Outcome::Value(self.disk.state.read(key)),
            (None, _) => match Update::decode(op, &self.names) {
                Some(update) => self.update(id, update, ctx),
                None => Outcome::Refused,
            },
        };
        ctx.send(id.client, Message::Reply { id, outcome });
    }

    fn update(&mut self, id: OpId, update: Update, ctx: &mut Ctx<'_>) -> Outcome {
        if let Update::IncrementCounter(counter, requested) = update
            && matches!(counter, GCounterId::PeopleAdmitted | GCounterId::EscrowTransferredTo(_))
        {
            let left = self.available_places(counter);
            if left < requested.into() {
                ctx.note(Note::InsufficientCapacity { requested, available: left });
                self.update_handled_this_step = Some(HandledUpdate { op_id: id, update, was_applied: false });
                let outcome = Outcome::ConditionFailed(Some(left.to_string()));
                self.write(Arc::clone(&self.disk.state), Some((id, outcome.clone())), ctx);
                return outcome;
            }
        }
        let mut state = CrdtState::clone(&self.disk.state);
        let latest = state.latest_timestamp().cloned().unwrap_or_else(|| Stamp::initial(StampKind::Hybrid, 0));
        let mut clock = Clock::new(self.id, true, latest);
        clock.tick(ctx.wall_clock_us());
        state.apply_update(self.id, &update, &clock.latest_stamp, self.config.list_merge_strategy);
        ctx.note(Note::UpdateApplied(update.clone()));
        self.write(Arc::new(state), Some((id, Outcome::Written)), ctx);
        let more = if let Update::IncrementCounter(GCounterId::Visitors, more) = update { more } else { 0 };
        self.update_handled_this_step = Some(HandledUpdate { op_id: id, update, was_applied: true });
        self.lagging_peers().for_each(|peer| self.send_state(peer, more.into(), ctx));
        self.schedule_resend(ctx);
        Outcome::Written
    }

    /// Returns the number of places that this replica may use or transfer.
    fn available_places(&self, counter: GCounterId) -> i64 {
        let (state, config) = (&self.disk.state, &self.config);
        let trusts_the_count =
            config.capacity_check == CapacityCheck::MergedAdmittedCount || config.broken_rules.spend_peer_shares;
        if trusts_the_count && counter == GCounterId::PeopleAdmitted {
            config.total_capacity() - state.counter_value(GCounterId::PeopleAdmitted)
        } else {
            state.remaining_escrow_share(self.id, config)
        }
        .max(0)
    }
}

/// Replication.
impl Replica {
    fn merge(&mut self, from: ProcessId, theirs: &CrdtState, more: Option<i64>, ctx: &mut Ctx<'_>) {
        let before = &self.disk.state;
        let mut state = CrdtState::clone(before);
        state.merge(theirs, &self.config);
        if let Some(more) = more {
            state.increment_counter(GCounterId::Visitors, from, more);
        }
        let changed = state.keys().find(|key| before.read(key) != state.read(key));
        let changed = changed.map(|key| (key.to_owned(), state.read(key)));
        ctx.note(Note::StateMerged { from, first_changed_key: changed });
        if state != **before {
            self.may_differ.fill(true);
        }
        self.may_differ[from.index()] &= state != *theirs;
        self.write(Arc::new(state), None, ctx);
        self.schedule_anti_entropy(ctx);
    }

    /// Returns the peers for the next round. Raw increments can't be relayed, because they would count twice.
    fn anti_entropy_peers(&self) -> impl Iterator<Item = ProcessId> + '_ {
        self.peers().filter(|peer| self.may_differ[peer.index()] && !self.config.broken_rules.non_idempotent_increments)
    }

    fn run_anti_entropy(&mut self, ctx: &mut Ctx<'_>) {
        (self.update_handled_this_step, self.anti_entropy_scheduled) = (None, false);
        for peer in self.anti_entropy_peers() {
            ctx.send(peer, Message::AntiEntropy { state: Arc::clone(&self.disk.state), is_reply: false });
        }
        self.schedule_anti_entropy(ctx);
    }

    fn schedule_anti_entropy(&mut self, ctx: &mut Ctx<'_>) {
        if !self.anti_entropy_scheduled && self.anti_entropy_peers().next().is_some() {
            self.anti_entropy_scheduled = true;
            ctx.set_timer(Timer::AntiEntropy, ANTI_ENTROPY_DELAY);
        }
    }

    fn peers(&self) -> impl Iterator<Item = ProcessId> + '_ {
        (0..=u8::MAX).map(ProcessId).take(self.names.len()).filter(|peer| *peer != self.id)
    }

    /// Returns the peers that have not acknowledged this replica's latest update.
    fn lagging_peers(&self) -> impl Iterator<Item = ProcessId> + '_ {
        let own = self.disk.state.version_vector[self.id.index()];
        self.peers().filter(move |peer| self.confirmed[0][peer.index()] < own)
    }

    fn visitors(&self) -> i64 {
        self.disk.state.per_replica_totals(GCounterId::Visitors)[self.id.index()]
    }

    fn send_state(&self, to: ProcessId, more: i64, ctx: &mut Ctx<'_>) {
        let (state, more) =
            (Arc::clone(&self.disk.state), self.config.broken_rules.non_idempotent_increments.then_some(more));
        ctx.send(to, Message::FullState { state, own_visitor_count: self.visitors(), visitor_increment: more });
    }

    fn resend(&mut self, ctx: &mut Ctx<'_>) {
        (self.update_handled_this_step, self.resend_scheduled) = (None, false);
        self.lagging_peers()
            .for_each(|peer| self.send_state(peer, self.visitors() - self.confirmed[1][peer.index()], ctx));
        self.schedule_resend(ctx);
    }

    fn schedule_resend(&mut self, ctx: &mut Ctx<'_>) {
        if !self.resend_scheduled && self.lagging_peers().next().is_some() {
            self.resend_scheduled = true;
            ctx.set_timer(Timer::ResendState, self.config.state_resend_interval);
        }
    }
}
