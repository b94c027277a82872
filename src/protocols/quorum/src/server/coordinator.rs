//! The coordinator: get and put (§4.5), sloppy quorums (§4.6) and read repair (§5).

use std::sync::Arc;

use model::collections::members::Members;
use model::collections::vector::VersionVector;
use model::op::{Op, Outcome};
use sim::{OpId, ProcessId, Span, Time};

use super::{RequestMilestone, Server};
use crate::config::{BrokenQuorumRules, Versioning};
use crate::message::{Attempt, Message};
use crate::note::{Note, Responses, VersionSource};
use crate::request::RequestKind;
use crate::version::{Timestamp, Version, VersionClock, Versions};
use crate::{Ctx, Timer};

/// A get or put in progress: the state machine that a coordinator keeps for each client request (§5).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PendingRequest {
    pub op_id: OpId,
    pub attempt_started_at: Attempt,
    pub key: String,
    pub kind: RequestKind,
    /// One for each of the key's N replicas.
    pub expected_responses: Vec<ExpectedResponse>,
    pub replied_to_client: bool,
    /// The timeout of the current round, on the coordinator's clock; `None` if no server is left to ask.
    pub response_deadline: Option<Time>,
    /// Whether the client has retried since the replicas were asked.
    retried: bool,
    /// Every server asked so far.
    asked: Members,
}

/// One of the N responses that a request waits for, from a replica or from a fallback in its place (§4.6).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ExpectedResponse {
    pub intended_replica: ProcessId,
    /// The server asked last: the replica or a fallback.
    pub last_server_asked: ProcessId,
    pub answered_by: Option<ProcessId>,
}

impl PendingRequest {
    pub fn responders(&self) -> Members {
        self.expected_responses.iter().filter_map(|slot| slot.answered_by).collect()
    }

    /// The replicas that have not responded, directly or through a fallback.
    fn silent(&self) -> Members {
        self.expected_responses
            .iter()
            .filter(|slot| slot.answered_by.is_none())
            .map(|slot| slot.intended_replica)
            .collect()
    }

    /// Fills the slot that waits for this server. Returns whether there was one.
    fn record_response(&mut self, from: ProcessId) -> bool {
        let expected = |slot: &&mut ExpectedResponse| {
            slot.answered_by.is_none() && (slot.last_server_asked == from || slot.intended_replica == from)
        };
        let slot = self.expected_responses.iter_mut().find(expected);
        slot.map(|slot| slot.answered_by = Some(from)).is_some()
    }

    /// Syntactic reconciliation (§4.4): the versions in the responses that no other version replaces.
    pub fn merge_responses(&self, rules: &BrokenQuorumRules) -> Versions {
        let mut all = Versions::default();
        if let RequestKind::Get(answers) = &self.kind {
            for (_, versions) in answers {
                all.merge(versions, rules);
            }
        }
        all
    }

    pub(super) fn bytes(&self) -> usize {
        size_of::<Self>() + self.key.len() + self.expected_responses.len() * size_of::<ExpectedResponse>()
    }
}

/// Requests from clients.
impl Server {
    /// §4.5: the coordinator sends a get, or a put's new version, to the first N servers of the key's preference list.
    /// A delete is a put of a tombstone. Read-modify-write is refused, because nothing orders two coordinators.
    pub(super) fn coordinate(&mut self, id: OpId, op: Op, context: VersionVector, wall: i64, ctx: &mut Ctx<'_>) {
        if let Some(request) = self.volatile.pending_requests.remove(&id) {
            return self.on_client_retry(request, ctx);
        }
        // A new request means that the client has stopped waiting for its older ones.
        let pending = &mut self.volatile.pending_requests;
        pending
            .retain(|old, request| old.client != id.client || old.seq > id.seq || request.response_deadline.is_some());
        let put = |value| RequestKind::Put(Arc::new(self.new_version(id, value, context, wall, ctx)));
        let (key, kind) = match &op {
            Op::Put { key, value } => (key, put(Some(value.clone()))),
            Op::Delete { key } => (key, put(None)),
            Op::Get { key } => (key, RequestKind::Get(Vec::new())),
            Op::Read { .. } | Op::Append { .. } | Op::Cas { .. } | Op::Take { .. } | Op::Admin(_) => {
                ctx.note(Note::UnsupportedOp { id, op });
                let reply = Message::Reply { id, outcome: Outcome::Refused, causal_context: VersionVector::default() };
                return ctx.fsync_and_send(id.client, reply);
            }
        };
        let key = key.clone();
        let replicas: Vec<ProcessId> = self.ring.replicas_for_key(&key).collect();
        ctx.note(Note::CoordinatingRequest { id, op, replicas: replicas.clone() });
        if matches!(kind, RequestKind::Get(_)) {
            self.volatile.milestones_this_step.push(RequestMilestone::ReadStarted(id, key.clone()));
        }
        let slot =
            |&replica| ExpectedResponse { intended_replica: replica, last_server_asked: replica, answered_by: None };
        let mut request = PendingRequest {
            op_id: id,
            attempt_started_at: ctx.clock(),
            key,
            kind,
            expected_responses: replicas.iter().map(slot).collect(),
            replied_to_client: false,
            response_deadline: Some(ctx.clock() + self.config.replica_timeout),
            retried: false,
            asked: replicas.into_iter().collect(),
        };
        for nth in 0..request.expected_responses.len() {
            self.ask(&mut request, nth, ctx);
        }
        self.advance(request, ctx);
        self.reset_request_timer(ctx);
    }

    /// A finished request is answered again. An unfinished one is resent to the replicas, but only after the current
    /// round has timed out.
    fn on_client_retry(&mut self, mut request: PendingRequest, ctx: &mut Ctx<'_>) {
        if request.replied_to_client {
            self.reply(&request, ctx);
        } else if request.response_deadline.is_some() {
            request.retried = true;
        } else {
            self.retry_silent(&mut request, ctx);
        }
        self.advance(request, ctx);
        self.reset_request_timer(ctx);
    }

    /// Resends the request, with the same version, to the replicas that have not responded.
    fn retry_silent(&mut self, request: &mut PendingRequest, ctx: &mut Ctx<'_>) {
        request.retried = false;
        request.response_deadline = Some(ctx.clock() + self.config.replica_timeout);
        request.asked =
            request.responders().union(request.expected_responses.iter().map(|slot| slot.intended_replica).collect());
        for nth in 0..request.expected_responses.len() {
            let slot = &mut request.expected_responses[nth];
            if slot.answered_by.is_none() {
                slot.last_server_asked = slot.intended_replica;
                self.ask(request, nth, ctx);
            }
        }
    }

    /// §4.4: a put's vector extends the client's context, so the new version replaces those that the client has seen.
    /// With timestamps the last write wins instead (§6).
    fn new_version(
        &self,
        id: OpId,
        value: Option<String>,
        context: VersionVector,
        wall: i64,
        ctx: &Ctx<'_>,
    ) -> Version {
        let timestamp =
            |wall_clock_us, issued_by| VersionClock::Timestamp(Timestamp { wall_clock_us, issued_by, op_id: id });
        let clock = match self.config.versioning {
            Versioning::LwwCoordinatorClock => timestamp(ctx.wall_clock_us(), self.id),
            Versioning::LwwClientClock => timestamp(wall, id.client),
            Versioning::VersionVectors => {
                let mut vector = context;
                vector.raise_counter(id.client, id.seq);
                VersionClock::Vector(vector)
            }
        };
        Version { op_id: id, clock, value }
    }
}

/// Gathering a quorum.
impl Server {
    /// Sends a slot's request, with a hint if a put goes to a fallback (§4.6). The coordinator serves its own locally.
    fn ask(&mut self, request: &mut PendingRequest, nth: usize, ctx: &mut Ctx<'_>) {
        let ExpectedResponse { intended_replica: replica, last_server_asked, .. } = request.expected_responses[nth];
        let hint = (last_server_asked != replica).then_some(replica);
        let (id, attempt, key) = (request.op_id, request.attempt_started_at, &request.key);
        match (&mut request.kind, last_server_asked == self.id) {
            (RequestKind::Put(version), true) => {
                let version = Arc::clone(version);
                self.local_put(key, &version, hint, self.id, ctx);
                request.expected_responses[nth].answered_by = Some(last_server_asked);
            }
            (RequestKind::Put(version), false) => {
                let message =
                    Message::ReplicaWrite { id, attempt, key: key.clone(), version: Arc::clone(version), hint };
                ctx.fsync_and_send(last_server_asked, message);
            }
            (RequestKind::Get(answers), true) => {
                answers.push((last_server_asked, Arc::new(self.local_get(key))));
                request.expected_responses[nth].answered_by = Some(last_server_asked);
            }
            (RequestKind::Get(_), false) => {
                ctx.fsync_and_send(last_server_asked, Message::ReplicaRead { id, attempt, key: key.clone() });
            }
        }
    }

    /// §4.5: a server has stored a put, which counts towards W.
    pub(super) fn on_stored(&mut self, from: ProcessId, id: OpId, attempt: Attempt, ctx: &mut Ctx<'_>) {
        let Some(mut request) = self.take_pending(id, attempt) else { return };
        request.record_response(from);
        self.advance(request, ctx);
    }

    /// §4.5: a server returns its versions for a get, which counts towards R.
    pub(super) fn on_found(
        &mut self,
        from: ProcessId,
        id: OpId,
        attempt: Attempt,
        versions: Arc<Versions>,
        ctx: &mut Ctx<'_>,
    ) {
        let Some(mut request) = self.take_pending(id, attempt) else { return };
        if request.record_response(from)
            && let RequestKind::Get(answers) = &mut request.kind
        {
            answers.push((from, versions));
        }
        self.advance(request, ctx);
    }

    /// Removes and returns a pending request, unless it belongs to another attempt.
    fn take_pending(&mut self, id: OpId, attempt: Attempt) -> Option<PendingRequest> {
        let pending = &mut self.volatile.pending_requests;
        if pending.get(&id)?.attempt_started_at == attempt { pending.remove(&id) } else { None }
    }

    /// §4.5: a put succeeds with W responses and a get with R. The request stays pending until the rest respond or time
    /// out, so that read repair sees late responses too (§5).
    fn advance(&mut self, mut request: PendingRequest, ctx: &mut Ctx<'_>) {
        if !request.replied_to_client && request.responders().len() >= self.quorum_size(&request) {
            request.replied_to_client = true;
            self.reply(&request, ctx);
        }
        let all = request.silent().is_empty();
        if !(request.replied_to_client && (all || request.response_deadline.is_none())) {
            self.volatile.pending_requests.insert(request.op_id, request);
            return;
        }
        self.read_repair(&request, ctx);
        self.reset_request_timer(ctx);
    }

    /// W for a put, R for a get.
    fn quorum_size(&self, request: &PendingRequest) -> u8 {
        let rules = &self.config.broken_rules;
        let need = match request.kind {
            RequestKind::Put(_) if rules.ack_after_one_copy => 1,
            RequestKind::Get(_) if rules.read_from_one_replica => 1,
            RequestKind::Put(_) => self.config.w,
            RequestKind::Get(_) => self.config.r,
        };
        u8::try_from(need).unwrap_or(u8::MAX)
    }

    /// §4.1: a get returns all siblings, with the context for the client's next put. Here a put returns a context too.
    fn reply(&mut self, request: &PendingRequest, ctx: &mut Ctx<'_>) {
        let (id, key, responses) = (request.op_id, request.key.clone(), Responses(request.kind.clone()));
        let (outcome, context) = match &request.kind {
            RequestKind::Put(version) => {
                let holders = request.responders();
                ctx.note(Note::WriteAcknowledged { id, key: key.clone(), holders, responses });
                let milestone = RequestMilestone::WriteAcknowledged(id, key, Arc::clone(version));
                self.volatile.milestones_this_step.push(milestone);
                (Outcome::Written, Versions::from(Version::clone(version)).causal_context())
            }
            RequestKind::Get(_) => {
                let versions = Arc::new(request.merge_responses(&self.config.broken_rules));
                let responders = request.responders();
                ctx.note(Note::ReadAnswered {
                    id,
                    key: key.clone(),
                    versions: Arc::clone(&versions),
                    responders,
                    responses,
                });
                self.volatile.milestones_this_step.push(RequestMilestone::ReadAnswered(id, key, Arc::clone(&versions)));
                (versions.read_outcome(), versions.causal_context())
            }
        };
        ctx.fsync_and_send(id.client, Message::Reply { id, outcome, causal_context: context });
    }
}

/// Silent and stale replicas.
impl Server {
    /// One timer serves all pending requests: it fires at the earliest deadline.
    fn reset_request_timer(&mut self, ctx: &mut Ctx<'_>) {
        let first = self.volatile.pending_requests.values().filter_map(|request| request.response_deadline).min();
        if first == self.volatile.request_timer_deadline {
            return;
        }
        self.volatile.request_timer_deadline = first;
        match first {
            Some(deadline) => ctx.set_timer(Timer::ReplicaTimeout, deadline.since(ctx.clock()).max(Span(1))),
            None => ctx.cancel_timer(Timer::ReplicaTimeout),
        }
    }

    /// §4.8.3: failure detection is local. A server that has not responded in time counts as down, for that request.
    pub(super) fn on_request_timeout(&mut self, ctx: &mut Ctx<'_>) {
        // A timer that an action expires early still times out the earliest request.
        let until = self.volatile.request_timer_deadline.take().unwrap_or_default().max(ctx.clock());
        let is_due = |request: &&PendingRequest| request.response_deadline.is_some_and(|deadline| deadline <= until);
        let expired: Vec<OpId> =
            self.volatile.pending_requests.values().filter(is_due).map(|request| request.op_id).collect();
        for id in expired {
            self.skip_silent(id, ctx);
        }
        self.reset_request_timer(ctx);
    }

    /// §4.6: a sloppy quorum replaces each silent replica with the next server of the preference list. Without a
    /// fallback the coordinator keeps the hint itself, which does not count towards W.
    fn skip_silent(&mut self, id: OpId, ctx: &mut Ctx<'_>) {
        let Some(mut request) = self.volatile.pending_requests.remove(&id) else { return };
        let is_put = matches!(request.kind, RequestKind::Put(_));
        let mut asks_more = false;
        for nth in 0..request.expected_responses.len() {
            if request.expected_responses[nth].answered_by.is_some() {
                continue;
            }
            let replica = request.expected_responses[nth].intended_replica;
            if let Some(fallback) = self.next_fallback(&request).filter(|_| is_put || !request.replied_to_client) {
                ctx.note(Note::FallbackServerAsked { id, unresponsive: replica, fallback });
                request.expected_responses[nth].last_server_asked = fallback;
                request.asked = request.asked.with(fallback);
                self.ask(&mut request, nth, ctx);
                asks_more = true;
            } else if let (RequestKind::Put(version), true) = (&request.kind, self.config.hinted_handoff) {
                let versions = Versions::from(Version::clone(version));
                self.keep_hint(replica, &request.key, &versions, ctx);
            }
        }
        if asks_more {
            request.response_deadline = Some(ctx.clock() + self.config.replica_timeout);
        } else {
            request.response_deadline = None;
            if !request.replied_to_client && request.responders().len() < self.quorum_size(&request) {
                let (have, need, silent) = (request.responders().len(), self.quorum_size(&request), request.silent());
                ctx.note(Note::QuorumNotReached { id, responses: have, required: need, unresponsive: silent });
                if request.retried {
                    self.retry_silent(&mut request, ctx);
                }
            }
        }
        self.advance(request, ctx);
    }

    /// The first server of the preference list that has not been asked, if quorums are sloppy.
    fn next_fallback(&self, request: &PendingRequest) -> Option<ProcessId> {
        let mut others = self.ring.preference_list(&request.key).filter(|&other| !request.asked.contains(other));
        others.next().filter(|_| self.config.sloppy_quorum)
    }

    /// §5: after a get, the coordinator sends the reconciled versions to each replica whose response was stale.
    fn read_repair(&mut self, request: &PendingRequest, ctx: &mut Ctx<'_>) {
        let RequestKind::Get(answers) = &request.kind else { return };
        let rules = &self.config.broken_rules;
        let first = answers.first().map(|(_, versions)| Arc::clone(versions));
        let versions = match first.filter(|_| rules.repair_from_first_reply) {
            Some(first) => first,
            None => Arc::new(request.merge_responses(rules)),
        };
        let lacks = |of: &Versions| {
            if rules.repair_from_first_reply { *of != *versions } else { !of.has_or_supersedes_all(&versions) }
        };
        let replicas: Members = request.expected_responses.iter().map(|slot| slot.intended_replica).collect();
        let stale = answers.iter().filter(|(from, found)| replicas.contains(*from) && lacks(found));
        let targets: Members = stale.map(|(from, _)| *from).collect();
        if targets.is_empty() || versions.is_empty() || !self.config.read_repair {
            return;
        }
        let key = request.key.clone();
        ctx.note(Note::ReadRepairSent { key: key.clone(), versions: Arc::clone(&versions), targets });
        for replica in targets.iter() {
            if replica == self.id {
                self.merge(&key, &versions, VersionSource::ReadRepair(replica), ctx);
            } else {
                ctx.fsync_and_send(replica, Message::ReadRepair { key: key.clone(), versions: Arc::clone(&versions) });
            }
        }
    }
}
