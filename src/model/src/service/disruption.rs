//! Measures how much a run's service was disturbed.

use sim::{Span, Time, World};

use super::access::accesses;
use crate::protocol_view::{AggregatedTraffic as _, ProtocolView, Reach, ReportsService as _};
use crate::view::service::{Disruption, Operation};

/// Adds up the time in which the main operation doesn't work, by looking at a run without a trace now and then.
pub(crate) struct DowntimeMeter {
    /// `None` if the protocol can't tell.
    operation: Option<Operation>,
    downtime: Span,
    looked_at: Time,
    has_started: bool,
}

impl DowntimeMeter {
    pub(crate) fn new<P: ProtocolView>(protocol: &P) -> Self {
        Self {
            operation: measured_operation(protocol),
            downtime: Span::ZERO,
            looked_at: Time::ZERO,
            has_started: false,
        }
    }

    /// Takes the present for all the time since the last look.
    pub(crate) fn look<P: ProtocolView>(&mut self, protocol: &P, world: &World<P>) {
        let Some(operation) = self.operation else { return };
        let all = accesses(protocol, operation, world, &Reach::of(world, protocol.server_count()));
        let Some(overall) = all.first() else { return };
        self.has_started |= !overall.is_out || overall.obstacle.as_ref().is_some_and(|it| !it.is_usual_at_startup());
        if overall.is_out && self.has_started {
            self.downtime = self.downtime + world.now().since(self.looked_at);
        }
        self.looked_at = world.now();
    }

    pub(crate) const fn downtime(&self) -> Span {
        self.downtime
    }
}

/// Returns the main operation, if the protocol can tell when it works.
pub(crate) fn measured_operation<P: ProtocolView>(protocol: &P) -> Option<Operation> {
    let service = protocol.service();
    service.operations().first().copied().filter(|main| service.can_tell(*main))
}

/// Describes a run by its downtime, or else by its requests. Returns `None` if it can't tell, and has had no request.
pub(crate) fn disruption_of<P: ProtocolView>(
    protocol: &P,
    world: &World<P>,
    downtime: Span,
    has_failures: Option<bool>,
) -> Option<Disruption> {
    let simulated = world.now().since(Time::ZERO);
    if let Some(operation) = measured_operation(protocol) {
        return Some(Disruption::of_downtime(operation, downtime, simulated));
    }
    let counts = world.processes().iter().flatten().filter_map(|client| protocol.traffic().outcome_counts(client));
    let under_load = counts.map(|counts| counts.refused_or_failed + counts.timed_out > 0).max();
    Some(Disruption::of_requests(under_load.or(has_failures)?, simulated))
}
