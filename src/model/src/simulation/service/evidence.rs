//! Adds to a fact how the latest requests have fared.

use sim::Time;

use crate::chart::Metrics;
use crate::headline::Narrate;
use crate::protocol_view::{AggregatedTraffic as _, Reach, ReportsService as _};
use crate::service::access::Subject;
use crate::service::seen;
use crate::simulation::Simulation;
use crate::view::service::{ServiceFact, ServiceState, Support, Whole};

/// A service that should work is taken to be degraded once this many of the latest requests have timed out.
const UNEXPECTED_TIMEOUTS_MIN: u32 = 3;

impl<P: Narrate> Simulation<P> {
    /// Adds how the latest requests have fared. That decides the state if the protocol can't tell, or has been wrong.
    pub(super) fn add_seen(&self, fact: &mut ServiceFact, since: Time, reach: &Reach) {
        let (protocol, world) = (self.timeline.protocol(), self.timeline.world());
        match fact.client.is_none().then(|| protocol.traffic().metrics(world.monitor(), world.now())).flatten() {
            Some(metrics) => self.add_seen_load(fact, &metrics, since, reach),
            None => self.add_seen_requests(fact, since, reach),
        }
        let seen = &fact.seen;
        let is_unexpected =
            fact.state == ServiceState::Working && fact.client.is_some() && seen.timed_out >= UNEXPECTED_TIMEOUTS_MIN;
        if fact.state == ServiceState::Unknown || is_unexpected {
            fact.state = match (seen.succeeded, seen.unserved()) {
                (0, _) | (_, 0) => ServiceState::Unknown,
                (served, unserved) => {
                    ServiceState::degraded(served.into(), (served + unserved).into(), Whole::Requests)
                }
            };
        }
    }

    fn add_seen_load(&self, fact: &mut ServiceFact, metrics: &Metrics, since: Time, reach: &Reach) {
        let now = self.timeline.now();
        let windows = metrics.windows_between(since, now);
        fact.seen = seen::of_windows(windows);
        if fact.state == ServiceState::Unknown && fact.is_troubled() {
            fact.obstacle = self.obstacle_under_load(&fact.seen, reach);
        }
        if let Some(repaired_at) = self.latest_repair_time().filter(|_| fact.obstacle.is_none()) {
            let service = self.timeline.protocol().service();
            // Whatever times out until then was sent before the repair.
            let settles_at = repaired_at + service.load_timeout();
            let are_some_waiting = service.has_load_from_before(repaired_at, self.timeline.world());
            fact.seen.has_leftovers = (fact.seen.failed() > 0 || are_some_waiting)
                && seen::are_only_early_timeouts(windows, metrics.windows_between(settles_at, now).len());
        }
    }

    fn add_seen_requests(&self, fact: &mut ServiceFact, since: Time, reach: &Reach) {
        let (protocol, world) = (self.timeline.protocol(), self.timeline.world());
        let subject = Subject { operation: fact.operation, client: fact.client };
        let all = self.record().invoked_by(world.now());
        // A request that began in an outage may fail after its end.
        let resumed = fact.since.filter(|_| fact.state == ServiceState::Working).unwrap_or_default();
        let (before, history) = all.split_at(all.partition_point(|record| record.invoked_at < resumed));
        let is_asked_by = |client| protocol.service().is_asked_by(subject.operation, client);
        let sight = |since| seen::sight(history, subject, &is_asked_by, since, world.now());
        let sighting = sight(since);
        fact.seen = sighting.seen.clone();
        if fact.state == ServiceState::Unknown {
            self.add_obstacle_of_requests(fact, &sighting, reach);
            // A fault doesn't explain the failures before it.
            let began = fact.obstacle.as_ref().and_then(|obstacle| self.absent_since(obstacle));
            match began.filter(|began| sighting.failing_since.is_some_and(|at| at < *began)).map(sight) {
                Some(later) if later.latest_failure.is_some() => fact.seen = later.seen,
                Some(_) => fact.obstacle = None,
                None => {}
            }
        } else if let Some(client) = fact.client {
            let earlier = before.iter().rfind(|record| record.id.client == client);
            let is_held_up = !sighting.slow.is_empty() || earlier.is_some_and(|it| seen::is_open(it, world.now()));
            let target = world.process(client).and_then(|it| protocol.client_display(it).target_server);
            let is_wrong = |server| {
                reach.absence(client, server).is_some()
                    || fact.support.and_then(Support::leader).is_some_and(|leader| leader != server)
            };
            fact.seen.is_searching = is_held_up && target.is_some_and(is_wrong);
            fact.seen.has_last_failed = seen::has_last_failed(all, client, world.now());
        }
    }
}
