//! A server: a replica of some keys, and the coordinator of any request that a client sends it. Section numbers refer
//! to the Dynamo paper.
//!
//! Writes are fsynced before any message is sent. This module must not depend on `view` or `words`.

mod anti_entropy;
mod coordinator;
mod hinted_handoff;
mod replica;

use std::sync::Arc;

use litemap::LiteMap;
use model::op::{Admin, Key};
use model::process::RoleHandler;
use sim::{Disk as _, OpId, ProcessId};

use crate::disk::{DiskState, DiskWrite};
use crate::message::Message;
use crate::note::Note;
use crate::ring::Ring;
use crate::version::{Version, Versions};
use crate::{Ctx, QuorumConfig, QuorumProcess, Timer};

pub(crate) use coordinator::{ExpectedResponse, PendingRequest};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    /// Includes writes that are not fsynced yet.
    pub persistent: DiskState,
    pub volatile: VolatileState,
    id: ProcessId,
    ring: Ring,
    config: Arc<QuorumConfig>,
}

/// The state that a server loses in a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct VolatileState {
    /// The requests it is coordinating.
    pub pending_requests: LiteMap<OpId, PendingRequest>,
    /// The deadline that the request timer is set for.
    pub request_timer_deadline: Option<sim::Time>,
    /// The next peer for anti-entropy, as an index into [`Ring::peers_sharing_keys`].
    pub next_anti_entropy_peer: u8,
    pub handoff_timer_set: bool,
    /// The current step's milestones, for the invariant checker.
    pub milestones_this_step: Vec<RequestMilestone>,
}

/// A point in a request's life at which invariants are checked.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RequestMilestone {
    ReadStarted(OpId, Key),
    WriteAcknowledged(OpId, Key, Arc<Version>),
    ReadAnswered(OpId, Key, Arc<Versions>),
}

impl Server {
    /// Boots a server from its disk.
    pub fn new(id: ProcessId, ring: Ring, config: Arc<QuorumConfig>, disk: DiskState) -> Self {
        Self { persistent: disk, volatile: VolatileState::default(), id, ring, config }
    }

    pub fn id(&self) -> ProcessId {
        self.id
    }

    /// Changes the persistent state: in memory at once, on disk at the next fsync.
    fn write(&mut self, write: DiskWrite, ctx: &mut Ctx<'_>) {
        self.persistent.apply(&write);
        ctx.write(write);
    }
}

impl RoleHandler<QuorumProcess> for Server {
    /// Starts anti-entropy at a random offset, so that servers do not all run it at once.
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        let has_peers = !self.ring.peers_sharing_keys(self.id).is_empty();
        if let Some(every) = self.config.anti_entropy_interval.filter(|_| has_peers) {
            let first = ctx.random_span(sim::Span(1), every);
            ctx.set_timer(Timer::AntiEntropy, first);
        }
        self.reset_handoff_timer(ctx);
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        self.volatile.milestones_this_step.clear();
        match message {
            Message::Request { id, op, causal_context, wall_clock_us: wall } => {
                self.coordinate(id, op, causal_context, wall, ctx);
            }
            Message::ReplicaWrite { id, attempt, key, version, hint } => {
                self.local_put(&key, &version, hint, from, ctx);
                ctx.fsync_and_send(from, Message::WriteAck { id, attempt });
            }
            Message::WriteAck { id, attempt } => self.on_stored(from, id, attempt, ctx),
            Message::ReplicaRead { id, attempt, key } => {
                let versions = Arc::new(self.local_get(&key));
                ctx.fsync_and_send(from, Message::ReadResponse { id, attempt, versions });
            }
            Message::ReadResponse { id, attempt, versions } => self.on_found(from, id, attempt, versions, ctx),
            Message::ReadRepair { key, versions } => self.on_repair(from, &key, &versions, ctx),
            Message::HintedHandoff { key, versions } => self.on_handoff(from, key, &versions, ctx),
            Message::HandoffAck { key, digest } => self.on_accepted(from, &key, digest, ctx),
            Message::MerkleDigests { digests } => self.on_tree(from, &digests, ctx),
            Message::DigestsMatch => ctx.note(Note::ReplicasInSync { peer: from }),
            Message::SyncDifferingKeys { leaves, rows, wants_reply } => {
                self.on_range(from, &leaves, &rows, wants_reply, ctx);
            }
            // Only clients get these.
            Message::Reply { .. } => {}
        }
        ctx.fsync_if_written();
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        self.volatile.milestones_this_step.clear();
        match timer {
            Timer::ReplicaTimeout => self.on_request_timeout(ctx),
            Timer::HintedHandoff => self.on_handoff_timer(ctx),
            Timer::AntiEntropy => self.on_anti_entropy_timer(ctx),
            _ => {}
        }
        ctx.fsync_if_written();
    }

    /// Refuses every admin command, because there are no roles to hand over.
    fn on_admin(&mut self, admin: Admin, ctx: &mut Ctx<'_>) {
        self.volatile.milestones_this_step.clear();
        ctx.note(Note::AdminCommandRefused { admin });
    }

    fn bytes(&self) -> usize {
        let pending: usize = self.volatile.pending_requests.values().map(PendingRequest::bytes).sum();
        size_of::<Self>() + self.persistent.bytes() + pending
    }
}
