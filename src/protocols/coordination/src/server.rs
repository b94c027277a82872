//! A server: a Raft member, the store on top of it, and its client connections.
//!
//! As in ZooKeeper (paper §4.4), a client talks to one server, which needn't be the leader. That server forwards writes
//! to the leader, responds once it has applied them itself, and sends the client's watch events. Only the leader tracks
//! session timeouts, and it can expire a session only by proposing a log entry.

use std::sync::Arc;

use model::process::RoleHandler;
use model::protocol_view::{ProtocolView as _, TimelineChange};
use protocol_raft::{self as raft, Raft};
use sim::{Effect, Process as _, ProcessId, Span};

use crate::message::{ClientRequest, ServerResponse};
use crate::store::{CallResult, KeyChange, Proposal, ReadKind, Store, StoreCall};
use crate::{CoordinationConfig, CoordinationProcess, Ctx, DiskWrite, Message, Note, ProcessIdLayout, Timer};

#[derive(Clone, Debug)]
pub struct Server {
    pub raft_process: raft::RaftProcess,
    pub store: Store,
    /// The latest request from each client that has connected.
    connections: Vec<Connection>,
    /// Each session's deadline, in µs on this server's clock. A leader forgets them when it steps down, so its
    /// successor gives every session a full timeout, as ZooKeeper and etcd do.
    deadlines: Vec<(u64, i64)>,
    layout: ProcessIdLayout,
    config: Arc<CoordinationConfig>,
}

#[derive(Clone, Debug)]
struct Connection {
    client: ProcessId,
    request: Arc<ClientRequest>,
    sent: Sent,
}

/// The parts of a response that were sent since the client's latest request. If they are lost, the client retries.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Sent {
    result: bool,
    watch_events: bool,
    session_expiry: bool,
}

const EXPIRY_PROPOSED: i64 = i64::MAX;

impl Server {
    /// Starts with an empty store, and replays the log as it learns which entries are committed.
    pub fn new(raft_process: raft::RaftProcess, layout: ProcessIdLayout, config: Arc<CoordinationConfig>) -> Self {
        Self { raft_process, store: Store::default(), connections: Vec::new(), deadlines: Vec::new(), layout, config }
    }

    pub fn raft(&self) -> &raft::Server {
        self.raft_process.server().expect("it was booted as a server")
    }

    /// Returns a session's deadline in local µs, if this server tracks it and hasn't proposed its expiry.
    pub fn session_deadline(&self, session: u64) -> Option<i64> {
        self.deadlines.iter().find(|(id, due)| *id == session && *due != EXPIRY_PROPOSED).map(|(_, due)| *due)
    }
}

impl RoleHandler<CoordinationProcess> for Server {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        self.step_raft(&mut |process, ctx| process.start(ctx), ctx);
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        match message {
            Message::Raft(message) => {
                self.step_raft(&mut |process, ctx| process.on_message(from, message.clone(), ctx), ctx);
            }
            Message::Request(request) => self.on_client_request(from, &request, ctx),
            Message::ForwardToLeader(proposal) => self.propose(&proposal, ctx),
            Message::SessionKeepAlive { session, wall_clock_us } => self.renew(session, wall_clock_us, ctx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        match timer {
            Timer::Raft(timer) => self.step_raft(&mut |process, ctx| process.on_timer(timer, ctx), ctx),
            Timer::SessionExpiry => self.expire_sessions(ctx),
            // Only cashiers, shops and clients set these.
            Timer::SessionPing | Timer::ServerReplyTimeout | Timer::NextCashierStep => {}
            Timer::PollPrice | Timer::NextSale | Timer::ShopRedeployDone => {}
            Timer::NextRolloutStage | Timer::PriceRollbackDue | Timer::NextOp | Timer::OpTimeout => {}
        }
    }

    fn bytes(&self) -> usize {
        size_of::<Self>() + self.raft_process.bytes() + self.store.estimated_bytes()
    }
}

/// The log.
impl Server {
    /// Feeds Raft one input, performs its effects and applies newly committed entries.
    fn step_raft(&mut self, input: &mut dyn FnMut(&mut raft::RaftProcess, &mut raft::Ctx<'_>), ctx: &mut Ctx<'_>) {
        for effect in ctx.run_nested(|inner| input(&mut self.raft_process, inner)) {
            match effect {
                Effect::Send { to, msg } => ctx.send(to, Message::Raft(msg)),
                Effect::SetTimer { timer, after } => ctx.set_timer(Timer::Raft(timer), after),
                Effect::CancelTimer { timer } => ctx.cancel_timer(Timer::Raft(timer)),
                Effect::Write(write) => ctx.write(DiskWrite::Raft(write)),
                Effect::Fsync => ctx.fsync(),
                // Of Raft's notes, only role changes matter here.
                Effect::Note(note) => {
                    if let Some(TimelineChange::RoleChanged(role, term)) = Raft::timeline_change(ctx.id(), &note) {
                        ctx.note(Note::RaftRoleChanged(role, term));
                    }
                }
                Effect::Invoke { .. } | Effect::Complete { .. } | Effect::Crash => {}
            }
        }
        let before = self.store.applied_index;
        while self.store.applied_index < self.raft().volatile.last_applied {
            let raft = self.raft_process.server().expect("it was booted as a server");
            if let Some(proposal) = self.store.apply_next(&raft.persistent.log).filter(|_| raft.is_leader()) {
                ctx.note(Note::Committed(self.store.applied_index, Arc::new(proposal)));
            }
        }
        if self.store.applied_index > before {
            self.push_updates(ctx);
        }
        self.sync_deadlines(ctx);
    }

    fn propose(&mut self, proposal: &Proposal, ctx: &mut Ctx<'_>) {
        self.step_raft(&mut |process, ctx| process.propose(proposal.to_raft_command(), ctx), ctx);
    }

    /// Returns the known leader. A server without one serves nobody, so its clients switch servers.
    fn leader(&self) -> Option<ProcessId> {
        match self.raft().role {
            raft::Role::Leader(_) => Some(self.raft().id()),
            raft::Role::Follower => self.raft().volatile.leader,
            raft::Role::PreCandidate { .. } | raft::Role::Candidate { .. } => None,
        }
    }
}

/// Clients.
impl Server {
    fn on_client_request(&mut self, client: ProcessId, request: &Arc<ClientRequest>, ctx: &mut Ctx<'_>) {
        let ClientRequest { request_number, session_id, wall_clock_micros: wall_clock, .. } = **request;
        let is_newer = |known: &Connection| known.client == client && known.request.request_number > request_number;
        let is_stale = self.connections.iter().any(is_newer);
        let Some(leader) = self.leader().filter(|_| !is_stale) else { return };
        if let Some(session) = session_id {
            self.renew(session, wall_clock, ctx);
            let broadcast = self.config.broken_rules.expire_by_client_clock;
            for server in (0..self.layout.server_count).map(ProcessId) {
                if server != ctx.id() && (broadcast || server == leader) {
                    ctx.send(server, Message::SessionKeepAlive { session, wall_clock_us: wall_clock });
                }
            }
        }
        if request.last_seen_index > self.store.applied_index && !self.config.broken_rules.skip_last_seen_check {
            return ctx.note(Note::IgnoredClientWithNewerState(client));
        }
        self.connections.retain(|known| known.client != client);
        self.connections.push(Connection { client, request: Arc::clone(request), sent: Sent::default() });
        match &request.pending_call {
            Some((number, call)) if self.ready_result(client, request).is_none() => {
                let proposal = Proposal { client, session_id, call_number: *number, call: call.clone() };
                if leader == ctx.id() {
                    self.propose(&proposal, ctx);
                } else {
                    ctx.send(leader, Message::ForwardToLeader(Arc::new(proposal)));
                }
            }
            _ => self.respond(self.connections.len() - 1, true, ctx),
        }
    }

    /// Returns the number and result of a client's call, if the result is available.
    fn ready_result(&self, client: ProcessId, request: &ClientRequest) -> Option<(u64, CallResult)> {
        let (number, call) = request.pending_call.as_ref()?;
        match call {
            StoreCall::Read(key, ReadKind::Local | ReadKind::LocalWithWatch) => Some((*number, self.store.read(key))),
            _ => Some((*number, self.store.cached_result(client, *number)?.clone())),
        }
    }

    fn push_updates(&mut self, ctx: &mut Ctx<'_>) {
        (0..self.connections.len()).for_each(|nth| self.respond(nth, false, ctx));
    }

    /// Sends a client everything pending for it, in response to a request or because some of it is new.
    fn respond(&mut self, nth: usize, is_requested: bool, ctx: &mut Ctx<'_>) {
        let Connection { client, request, sent } = &self.connections[nth];
        let (client, applied_index) = (*client, self.store.applied_index);
        let mut watch_events: Vec<KeyChange> = Vec::new();
        for key in &request.watched_keys {
            if let Some(index) = self.store.first_change_after(key, request.last_seen_index) {
                let position = watch_events.partition_point(|earlier| earlier.log_index <= index);
                watch_events.insert(position, KeyChange { log_index: index, key: key.clone() });
            }
        }
        let ClientRequest { request_number, session_id, .. } = **request;
        let expired_session_id =
            session_id.filter(|id| *id <= applied_index && !self.store.is_session_open(session_id));
        let call_result = self.ready_result(client, request);
        let mut response =
            ServerResponse { request_number, applied_index, watch_events, call_result, expired_session_id };
        let sending = Sent {
            result: response.call_result.is_some(),
            watch_events: !response.watch_events.is_empty(),
            session_expiry: expired_session_id.is_some(),
        };
        if !is_requested && sending == *sent {
            return;
        }
        self.connections[nth].sent = sending;
        if self.config.broken_rules.reorder_watch_events && !response.watch_events.is_empty() {
            let without_events = ServerResponse { watch_events: Vec::new(), ..response.clone() };
            ctx.send(client, Message::Response(Arc::new(without_events)));
            response.watch_events.reverse();
        }
        ctx.send(client, Message::Response(Arc::new(response)));
    }
}

/// Sessions.
impl Server {
    /// Returns the time for session deadlines, in µs. It is normally monotonic, because a wall clock can jump.
    fn now(&self, ctx: &Ctx<'_>) -> i64 {
        if self.config.broken_rules.expire_by_client_clock { ctx.wall_clock_us() } else { ctx.clock().0.cast_signed() }
    }

    fn renew(&mut self, session: u64, wall: i64, ctx: &Ctx<'_>) {
        let from = if self.config.broken_rules.expire_by_client_clock { wall } else { self.now(ctx) };
        if let Some((_, due)) = self.deadlines.iter_mut().find(|(id, _)| *id == session) {
            *due = (from + self.config.session_timeout.0.cast_signed()).max(*due);
        }
    }

    /// Keeps a deadline for each open session while this server is responsible for expiring them.
    fn sync_deadlines(&mut self, ctx: &mut Ctx<'_>) {
        if !self.raft().is_leader() && !self.config.broken_rules.expire_by_client_clock {
            return self.deadlines.clear();
        }
        self.deadlines.retain(|(session, _)| self.store.is_session_open(Some(*session)));
        // Both lists are in the order in which the sessions were opened.
        let new = &self.store.open_sessions[self.deadlines.len()..];
        if !new.is_empty() {
            let due = self.now(ctx) + self.config.session_timeout.0.cast_signed();
            self.deadlines.extend(new.iter().map(|(session, _)| (*session, due)));
            self.set_expiry_timer(ctx);
        }
    }

    fn set_expiry_timer(&self, ctx: &mut Ctx<'_>) {
        if let Some(due) = self.deadlines.iter().map(|(_, due)| *due).min().filter(|due| *due != EXPIRY_PROPOSED) {
            ctx.set_timer(Timer::SessionExpiry, Span((due - self.now(ctx)).max(1).unsigned_abs()));
        }
    }

    fn expire_sessions(&mut self, ctx: &mut Ctx<'_>) {
        let (now, bypasses_log) = (self.now(ctx), self.config.broken_rules.expire_by_client_clock);
        while let Some((session, due)) = self.deadlines.iter_mut().find(|(_, due)| *due <= now) {
            let (session, late) = (*session, now - core::mem::replace(due, EXPIRY_PROPOSED));
            let Some(client) = self.store.client_of_session(Some(session)) else { continue };
            let silence = self.config.session_timeout + Span(late.unsigned_abs());
            ctx.note(Note::ExpiringSession { client, silent_for: silence, bypasses_log });
            if bypasses_log {
                self.store.end_session(session);
                self.push_updates(ctx);
            } else {
                let expiry =
                    Proposal { client, session_id: Some(session), call_number: 0, call: StoreCall::ExpireSession };
                self.propose(&expiry, ctx);
            }
        }
        self.set_expiry_timer(ctx);
    }
}
