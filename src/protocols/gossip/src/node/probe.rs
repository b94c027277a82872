//! Failure detection: direct and indirect probes (SWIM §3.1), and Lifeguard's health score.

use model::collections::members::Members;
use model::view::scene::Belief;
use sim::{ProcessId, Span, Time};

use super::{Node, random_below};
use crate::config::HEALTH_SCORE_MAX;
use crate::update::Update;
use crate::{Body, Ctx, Note, Packet, Timer};

/// A node's probe of this interval.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Probe {
    pub target: ProcessId,
    pub began: Time,
    /// The target's incarnation when the probe began. A later one disproves a failure.
    pub incarnation: u32,
    sequence: u32,
    pub helpers: Members,
    /// The helpers that have said that they got no answer either.
    nacked: Members,
    pub is_overdue: bool,
    pub is_acked: bool,
}

/// A probe on another node's behalf.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Relay {
    sequence: u32,
    requester: ProcessId,
    requester_sequence: u32,
    deadline: Time,
}

impl Node {
    /// Ends the current probe, and probes the next member.
    pub(crate) fn probe_next(&mut self, ctx: &mut Ctx<'_>) {
        if let Some(probe) = self.probe.take().filter(|probe| !probe.is_acked) {
            // Silent helpers suggest that the fault is here.
            let missing_nacks = if probe.helpers.is_empty() { 1 } else { probe.helpers.len() - probe.nacked.len() };
            self.adjust_health_score(missing_nacks.cast_signed());
            self.accuse(&probe, ctx);
        }
        ctx.set_timer(Timer::Probe, Span(self.config.probe_interval.0 * u64::from(self.health_score + 1)));
        let Some(target) = self.next_target(ctx) else { return };
        let (status, sequence, none) = (self.status_of(target), self.next_sequence(), Members::EMPTY);
        let (incarnation, is_overdue, is_acked) = (status.incarnation, false, false);
        self.probe = Some(Probe {
            target,
            began: ctx.clock(),
            incarnation,
            sequence,
            helpers: none,
            nacked: none,
            is_overdue,
            is_acked,
        });
        ctx.set_timer(Timer::ProbeTimeout, self.config.probe_timeout());
        if self.config.lifeguard && status.belief == Belief::Suspect {
            // The buddy system: a suspect is told at once, so that it can object.
            let updates = vec![Update { node: target, status, origin: self.id }];
            self.transmit(target, Packet { body: Body::Ping { sequence }, updates }, ctx);
        } else {
            self.send(target, Body::Ping { sequence }, ctx);
        }
    }

    /// Returns the next member of a shuffled round, so that each is probed within a bounded time (SWIM §4.3).
    fn next_target(&mut self, ctx: &mut Ctx<'_>) -> Option<ProcessId> {
        if self.unprobed.iter().all(|id| self.status_of(*id).belief == Belief::Dead) {
            self.unprobed = self.peers().filter(|id| self.status_of(*id).belief != Belief::Dead).collect();
        }
        while !self.unprobed.is_empty() {
            let target = self.unprobed.swap_remove(random_below(self.unprobed.len(), ctx));
            if self.status_of(target).belief != Belief::Dead {
                return Some(target);
            }
        }
        None
    }

    /// Asks others to probe a member that hasn't answered.
    pub(crate) fn probe_indirectly(&mut self, ctx: &mut Ctx<'_>) {
        let Some(probe @ Probe { target, sequence, .. }) = self.probe else { return };
        let is_helper = |id: ProcessId| id != target && self.status_of(id).belief == Belief::Alive;
        let helpers = self.random_peers(self.config.indirect_checks as usize, &is_helper, ctx);
        self.probe = Some(Probe { helpers, is_overdue: true, ..probe });
        ctx.note(Note::ProbesIndirectly { target, helper_count: helpers.len() });
        for helper in helpers.iter() {
            self.send(helper, Body::PingRequest { sequence, target }, ctx);
        }
    }

    pub(crate) fn on_ping_request(&mut self, from: ProcessId, theirs: u32, target: ProcessId, ctx: &mut Ctx<'_>) {
        let (sequence, patience) = (self.next_sequence(), Span(self.config.probe_timeout().0 * 4 / 5));
        if self.relays.is_empty() {
            ctx.set_timer(Timer::RelayTimeout, patience);
        }
        let deadline = ctx.clock() + patience;
        self.relays.push(Relay { sequence, requester: from, requester_sequence: theirs, deadline });
        self.send(target, Body::Ping { sequence }, ctx);
    }

    pub(crate) fn on_ack(&mut self, sequence: u32, ctx: &mut Ctx<'_>) {
        if let Some(nth) = self.relays.iter().position(|relay| relay.sequence == sequence) {
            let relay = self.relays.remove(nth);
            return self.send(relay.requester, Body::Ack { sequence: relay.requester_sequence }, ctx);
        }
        let Some(probe) = self.probe.as_mut().filter(|probe| probe.sequence == sequence && !probe.is_acked) else {
            return;
        };
        probe.is_acked = true;
        ctx.cancel_timer(Timer::ProbeTimeout);
        if self.health_score > 0 {
            self.adjust_health_score(-1);
            ctx.set_timer(Timer::Probe, self.config.probe_interval);
        }
    }

    pub(crate) fn on_nack(&mut self, from: ProcessId, sequence: u32) {
        if let Some(probe) = self.probe.as_mut().filter(|it| it.sequence == sequence && it.helpers.contains(from)) {
            probe.nacked = probe.nacked.with(from);
        }
    }

    /// Gives up on the probes for others that are overdue.
    pub(crate) fn expire_relays(&mut self, ctx: &mut Ctx<'_>) {
        while self.relays.first().is_some_and(|relay| relay.deadline <= ctx.clock()) {
            let relay = self.relays.remove(0);
            if self.config.lifeguard {
                self.send(relay.requester, Body::Nack { sequence: relay.requester_sequence }, ctx);
            }
        }
        if let Some(next) = self.relays.first() {
            ctx.set_timer(Timer::RelayTimeout, next.deadline.since(ctx.clock()));
        }
    }

    pub(crate) fn adjust_health_score(&mut self, delta: i8) {
        if self.config.lifeguard {
            self.health_score = self.health_score.saturating_add_signed(delta).min(HEALTH_SCORE_MAX);
        }
    }

    fn next_sequence(&mut self) -> u32 {
        self.sequence += 1;
        self.sequence
    }
}
