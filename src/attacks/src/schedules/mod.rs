//! Schedules for the attack on a repair, which reach what faults at random moments hardly ever do.
//!
//! [`AttackedScript::outage`] outlasts a script's patience or its memory. [`AttackedScript::search`] plays the network against it.

mod adversary;
mod network;
mod outages;
mod playout;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use model::scenario::{Scenario, Scheduled};
use protocol_scripts::{ANSWER_WITHIN, Cluster, LATENCY, Request, Scripts, ScriptsConfig, Service, Violation};
use sim::{Action, EventKind, ProcessId, Span, Time, UntracedRun};

pub(crate) use adversary::remove_unneeded;
pub(crate) use outages::Outage;

/// The time of a run's first request.
const START: Time = Time(100_000);

/// The faults that a repair has to survive.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Faults {
    /// Whether nodes crash.
    pub crashes: bool,
    /// Whether links fail, and lose messages.
    pub losses: bool,
    /// Whether messages arrive late, or twice.
    pub delays: bool,
}

/// A script under attack.
#[derive(Debug)]
pub(crate) struct AttackedScript {
    protocol: Scripts,
    faults: Faults,
}

impl AttackedScript {
    /// Takes the nodes and clients from a repair's scenario.
    pub(crate) fn new<C>(scenario: &Scenario<C>, config: &ScriptsConfig, faults: Faults) -> Self {
        let (node_count, client_count) = (scenario.nodes.len() as u8, scenario.clients.len() as u8);
        let cluster = Cluster { node_count, client_count, config: Arc::new(config.clone()) };
        Self { protocol: Scripts { cluster, clients: scenario.clients.clone() }, faults }
    }

    /// Whether a run exceeds, by a time, a limit that a right script can reach too if the run is long or busy enough.
    pub(crate) fn exceeds_capacity<C>(&self, scenario: &Scenario<C>, by: Time) -> bool {
        let mut run =
            UntracedRun::new(self.protocol.clone(), scenario.seed, scenario.network.clone(), scenario.script.clone());
        run.run_to(by);
        run.outcomes().iter().any(|event| match &event.kind {
            EventKind::Violated(Violation::Error { error, .. }) => error.is_about_capacity,
            _ => false,
        })
    }

    fn service(&self) -> Service {
        self.protocol.cluster.config.service
    }

    const fn node_count(&self) -> u8 {
        self.protocol.cluster.node_count
    }

    const fn client(&self, position: u8) -> ProcessId {
        ProcessId(self.node_count() + position)
    }

    fn request(&self, client: u8, request: &Request) -> Action<model::Op> {
        Action::Request { to: self.client(client).into(), op: request.to_op() }
    }
}

/// Returns the time by which all requests of a schedule need an answer. A burst gets longer, since its requests queue up.
pub(crate) fn deadline(script: &[Scheduled]) -> Time {
    let requests = script.iter().filter(|it| matches!(it.action, Action::Request { .. })).count();
    let is_burst = requests > model::client::QUEUED_REQUESTS_MAX;
    script.last().map_or(Time::ZERO, |last| last.at) + Span(ANSWER_WITHIN.0 * if is_burst { 5 } else { 1 })
}
