//! Finds what is in the way of requests that fail, and the faults behind an obstacle.

use sim::{DropReason, Event, EventId, EventKind, ProcessId, Span, Time};

use crate::collections::members::Members;
use crate::headline::Narrate;
use crate::op::{OpRecord, Outcome};
use crate::protocol_view::{AggregatedTraffic as _, Reach, ReportsService as _};
use crate::scenario::SETUP_ENDS_AT;
use crate::service::culprits::{self, Damage, Fault};
use crate::service::seen::Sighting;
use crate::simulation::Simulation;
use crate::view::ServerRequests;
use crate::view::service::{Absence, Obstacle, Seen, ServiceFact, Trouble};

/// The most events that are searched for a request's lost message.
const SEARCHED_EVENTS_MAX: usize = 20_000;
/// The most waiting requests for which that is done.
const SEARCHED_REQUESTS_MAX: usize = 4;
/// Under load, a machine is to blame if it has missed a message for at least every so many failures.
const FAILURES_PER_LOST_MESSAGE: u32 = 2;
/// The most cut links that are named beside another obstacle.
const OTHER_CUTS_MAX: usize = 2;
/// Where requests are few, a cut is named for this long after it has stopped a message.
const CUT_MEMORY: Span = Span::from_secs(10);

impl<P: Narrate> Simulation<P> {
    /// Returns the id of the first event after the cursor.
    pub(super) fn next_event(&self) -> EventId {
        EventId(self.timeline.world().event_count())
    }

    /// Adds the reason for the latest failure, or else for the longest wait, if it still holds.
    pub(super) fn add_obstacle_of_requests(&self, fact: &mut ServiceFact, sighting: &Sighting<'_>, reach: &Reach) {
        let bottleneck = |request: &OpRecord| {
            self.timeline.protocol().service().bottleneck(
                request.id.client,
                Some(&request.op),
                self.timeline.world(),
                reach,
            )
        };
        // Absent members of a group matter only because too few are left.
        let obstacle_of = |request: &OpRecord, absences: &[Absence]| match bottleneck(request) {
            Some(Obstacle::NoQuorum(group)) if absences.iter().any(|it| group.members.contains(it.process)) => {
                Some(Obstacle::NoQuorum(group))
            }
            _ => Obstacle::of_absences(&absences.iter().map(|it| self.earliest_of(*it, reach)).collect::<Vec<_>>()),
        };
        if let Some(failure) = sighting.latest_failure {
            let absences = self.absences_behind_failure(failure, reach);
            fact.obstacle = obstacle_of(failure, &absences).or_else(|| bottleneck(failure));
            // Locks in doubt make requests wait. They may outlast a refusal, but didn't cause it.
            fact.obstacle.take_if(|obstacle| is_refused(failure) && matches!(obstacle, Obstacle::InDoubt { .. }));
            return;
        }
        let held_up = |request: &&OpRecord| {
            Some((request.invoked_at, obstacle_of(request, &self.absences_in_the_way(request, reach))?))
        };
        let found = sighting.slow.iter().take(SEARCHED_REQUESTS_MAX).find_map(held_up);
        let found = found
            .or_else(|| sighting.slow.first().and_then(|request| Some((request.invoked_at, bottleneck(request)?))));
        if let Some((began, obstacle)) = found {
            (fact.obstacle, fact.seen.overdue) = (Some(obstacle), Some(self.timeline.now().since(began)));
        }
    }

    /// Returns the time of the latest action, if that was a repair.
    pub(super) fn latest_repair_time(&self) -> Option<Time> {
        let action = self.branch_past().actions_before(self.next_event()).next()?;
        is_repair(action).then_some(action.at)
    }

    /// Returns since when a machine that is to blame has been absent.
    pub(super) fn absent_since(&self, obstacle: &Obstacle) -> Option<Time> {
        obstacle.absences().first()?;
        Some(self.faults_of(obstacle, self.timeline.now()).first()?.at)
    }

    /// A cut takes nothing from a machine that was already down or paused, although it is the cut that stops the messages.
    fn earliest_of(&self, absence: Absence, reach: &Reach) -> Absence {
        let since = |absence| self.absent_since(&Obstacle::Dependency(absence));
        reach.halt_of(absence.process).filter(|halt| since(*halt) < since(absence)).unwrap_or(absence)
    }

    /// Names the other machines that are down, paused, slow or cut off, so that one of several doesn't get all
    /// the blame, and so that no request's fate hides a machine that is still absent. Those that were never up only set
    /// the scene.
    pub(super) fn add_other_absences(&self, fact: &mut ServiceFact, reach: &Reach) {
        let blamed = match &fact.obstacle {
            Some(blamed @ (Obstacle::Dependency(_) | Obstacle::Overloaded { .. })) => blamed.parties(),
            Some(blamed) if !fact.is_forecast() => blamed.parties(),
            Some(_) => return,
            None => Vec::new(),
        };
        let now = self.timeline.now();
        let (protocol, world) = (self.timeline.protocol(), self.timeline.world());
        let is_idle = |id: ProcessId| protocol.is_unused(id) || protocol.service().is_in_reserve(id, world);
        let has_work = |id: ProcessId| !reach.servers().contains(id) || !is_idle(id);
        // A machine can be cut off, and down too.
        let named = fact.obstacle.as_ref().map_or_default(Obstacle::absences);
        let is_new = |it: &Absence| if named.is_empty() { !blamed.contains(&it.process) } else { !named.contains(it) };
        let others = reach.servers().iter().filter(|id| has_work(*id)).filter_map(|id| reach.trouble_of(id));
        let was_up = |absence: &Absence| {
            self.faults_of(&Obstacle::Dependency(*absence), now).last().is_some_and(|fault| fault.at > SETUP_ENDS_AT)
        };
        fact.has_single_cause = fact.is_forecast() || fact.seen.period.is_none();
        fact.also_absent = others.filter(is_new).filter(was_up).collect();
        let period = (!world.cuts().is_empty()).then(|| fact.seen.period.unwrap_or(CUT_MEMORY));
        let missed = self.missed_messages(period, reach);
        let count_max = fact.also_absent.len() + OTHER_CUTS_MAX;
        for (absence @ Absence { process, trouble }, _) in missed {
            let Trouble::CutOffFrom(other) = trouble else { continue };
            let is_named = named.iter().chain(&fact.also_absent).any(|it| it.is_same_as(absence));
            let is_other = reach.servers().contains(process) && !blamed.contains(&process) && has_work(process);
            // A cut takes nothing more from a machine that is named as down.
            let is_in_use = has_work(other) && reach.is_running(process) && reach.is_running(other);
            if is_other && is_in_use && !is_named && fact.also_absent.len() < count_max && was_up(&absence) {
                fact.also_absent.push(absence);
            }
        }
        // Under load, the messages that a fault has stopped may be the smaller part of the trouble.
        if !fact.has_single_cause
            && matches!(fact.obstacle, Some(Obstacle::Dependency(_)))
            && let Some(Obstacle::Overloaded { servers }) = self.harmful_bottleneck(&fact.seen, reach)
        {
            let not_slow = servers.iter().filter(|id| reach.trouble_of(*id).is_none());
            fact.also_absent.extend(not_slow.map(|process| Absence { process, trouble: Trouble::Overloaded }));
        }
    }

    /// Returns a fault that the protocol gives as a cause of the failure, and the slow machines that have used up the
    /// request's time.
    fn absences_behind_failure(&self, failure: &OpRecord, reach: &Reach) -> Vec<Absence> {
        let in_the_way = self.absences_in_the_way(failure, reach);
        let cause = self.cause_of_failure(failure, &in_the_way, reach);
        let slow = in_the_way.into_iter().filter(|absence| absence.trouble == Trouble::Slow);
        cause.into_iter().chain(slow).collect()
    }

    fn cause_of_failure(&self, failure: &OpRecord, in_the_way: &[Absence], reach: &Reach) -> Option<Absence> {
        let causes = self.causes_of(failure.completion_event?);
        // A crash that is over may have been enough, so a fault that lasts isn't to blame alone.
        let meanwhile = self.timeline.trace().between(failure.invoked_at, failure.completion.as_ref()?.0);
        let mut crashed = meanwhile.filter(|event| matches!(event.kind, EventKind::Crashed { .. }));
        if crashed.any(|crash| crash.process.is_some_and(|process| reach.is_running(process))) {
            return None;
        }
        causes.into_iter().find_map(|cause| match &cause.kind {
            EventKind::Crashed { .. } | EventKind::Paused { .. } => reach.halt_of(cause.process?),
            EventKind::Cut { links, .. } => {
                let is_of_cut = |absence: &&Absence| {
                    matches!(absence.trouble, Trouble::CutOffFrom(other)
                        if links.contains(&(other, absence.process)) || links.contains(&(absence.process, other)))
                };
                let only = || links.first().filter(|_| links.len() <= 2).and_then(|(a, b)| reach.cut_off(*a, *b));
                in_the_way.iter().rfind(is_of_cut).copied().or_else(only)
            }
            _ => None,
        })
    }

    /// Follows all that a request has set off and waits for, and returns the absences that have stopped any of its
    /// messages.
    fn absences_in_the_way(&self, request: &OpRecord, reach: &Reach) -> Vec<Absence> {
        let trace = self.timeline.trace();
        let Some(root) = trace.get(request.invoke_event).and_then(|invoked| invoked.cause) else { return Vec::new() };
        let end = request.completion_event.unwrap_or(EventId(u32::MAX)).min(self.next_event());
        let service = self.timeline.protocol().service();
        let (mut is_of_request, mut absences, mut has_lost_message) = (vec![true], Vec::<Absence>::new(), false);
        for event in trace.since(root.0 as usize + 1).take_while(|event| event.id < end).take(SEARCHED_EVENTS_MAX) {
            let cause = if let EventKind::Dropped { sent, .. } = event.kind { Some(sent) } else { event.cause };
            let follows = cause.and_then(|id| id.0.checked_sub(root.0)).is_some_and(|nth| is_of_request[nth as usize])
                && !matches!(&event.kind, EventKind::Sent { message, .. } if !service.is_awaited(message));
            is_of_request.push(follows);
            absences.extend(follows.then(|| absence_at(event, reach)).flatten());
            has_lost_message |= follows && matches!(event.kind, EventKind::Dropped { .. });
        }
        // Slowness explains no refusal, and no request that has lost a message. A crash before a repair may have lost one.
        let past = self.branch_past();
        let has_met_repair =
            past.actions_before(self.next_event()).any(|it| is_repair(it) && it.at >= request.invoked_at);
        if has_lost_message || has_met_repair || is_refused(request) {
            absences.retain(|absence| absence.trouble != Trouble::Slow);
        }
        absences
    }

    /// Counts the messages that each absence has stopped or held up in the latest period.
    fn missed_messages(&self, period: Option<Span>, reach: &Reach) -> Vec<(Absence, u32)> {
        let (now, mut counts) = (self.timeline.now(), Vec::<(Absence, u32)>::new());
        let lately = period.into_iter().flat_map(|period| self.timeline.trace().between(now - period, now));
        for absence in lately.filter_map(|event| absence_at(event, reach)) {
            match counts.iter_mut().find(|(known, _)| *known == absence) {
                Some((_, count)) => *count += 1,
                None => counts.push((absence, 1)),
            }
        }
        counts
    }

    /// Blames the machine that has missed the most messages lately, or else the protocol's bottleneck.
    pub(super) fn obstacle_under_load(&self, seen: &Seen, reach: &Reach) -> Option<Obstacle> {
        let worst = self.missed_messages(seen.period, reach).into_iter().max_by_key(|(_, count)| *count);
        let worst = worst.filter(|(_, count)| count * FAILURES_PER_LOST_MESSAGE >= seen.unserved());
        let bottleneck = || self.harmful_bottleneck(seen, reach);
        match worst.map(|(absence, _)| absence) {
            // Every message waits a little at a slow machine, whether or not that matters.
            Some(slow @ Absence { trouble: Trouble::Slow, .. }) => match bottleneck() {
                Some(Obstacle::Overloaded { servers }) if servers != Members::EMPTY.with(slow.process) => {
                    Some(Obstacle::Overloaded { servers })
                }
                _ => Some(Obstacle::Dependency(slow)),
            },
            Some(absence) => Some(Obstacle::Dependency(self.earliest_of(absence, reach))),
            None => bottleneck(),
        }
    }

    fn harmful_bottleneck(&self, seen: &Seen, reach: &Reach) -> Option<Obstacle> {
        let (protocol, world) = (self.timeline.protocol(), self.timeline.world());
        // After a repair, the failures may be the outage's, beside a queue that delays nobody much.
        let turns_away_or_delays = |ServerRequests { active, queued, .. }| {
            Some(queued.count) == queued.capacity || active.abandoned_by_caller + queued.abandoned_by_caller > 0
        };
        let does_harm = |obstacle: &Obstacle| match obstacle {
            Obstacle::Overloaded { servers } if seen.piled_up == 0 && seen.overdue.is_none() => {
                servers.iter().filter_map(|id| protocol.traffic().server_requests(id, world)).any(turns_away_or_delays)
            }
            _ => true,
        };
        protocol.service().bottleneck(reach.clients().next()?, None, world, reach).filter(does_harm)
    }

    /// Returns the faults that were in force at a moment, and are to blame for an obstacle. They are in order.
    pub(in crate::simulation) fn faults_of(&self, obstacle: &Obstacle, at: Time) -> Vec<&Event<P>> {
        let past = self.branch_past();
        let after = EventId(u32::try_from(past.trace.count_until(at)).unwrap_or(u32::MAX));
        let (mut in_force, mut healed) = (Vec::new(), Vec::new());
        for action in past.actions_before(after) {
            let is_this = |fault: Option<&Event<P>>| fault.is_some_and(|fault| fault.id == action.id);
            let damage = match (&action.kind, action.process) {
                (EventKind::Healed { links, .. }, _) => {
                    healed.extend_from_slice(links);
                    continue;
                }
                (EventKind::Cut { links, .. }, _) => {
                    Damage::Cut(links.iter().copied().filter(|link| !healed.contains(link)).collect())
                }
                (_, Some(id)) if is_this(past.active_crash_or_pause(id, after)) => Damage::Halt(id),
                (_, Some(id)) if is_this(past.active_slowdown(id, after)) => Damage::Slowdown(id),
                _ => continue,
            };
            in_force.push(Fault { event: action.id, damage });
        }
        let culprits = culprits::find(obstacle, &in_force);
        let blamed = in_force.iter().rev().filter(|fault| culprits.contains(&fault.event));
        blamed.filter_map(|fault| past.trace.get(fault.event)).collect()
    }
}

const fn is_repair<P: Narrate>(action: &Event<P>) -> bool {
    matches!(action.kind, EventKind::Healed { .. } | EventKind::Restarted { .. } | EventKind::Resumed { .. })
}

const fn is_refused(request: &OpRecord) -> bool {
    matches!(request.completion, Some((_, Outcome::Refused)))
}

/// Returns the absence that has stopped or held up this message, if it still lasts.
fn absence_at<P: Narrate>(event: &Event<P>, reach: &Reach) -> Option<Absence> {
    match event.kind {
        EventKind::Dropped { reason: DropReason::Random | DropReason::Injected(_) | DropReason::NoLink, .. } => None,
        EventKind::Dropped { from, to, reason: DropReason::CutInFlight | DropReason::SentIntoCut, .. } => {
            reach.cut_off(from, to)
        }
        EventKind::Dropped { to, .. } => reach.trouble_of(to),
        EventKind::Queued { .. } => reach.trouble_of(event.process?),
        _ => None,
    }
}
