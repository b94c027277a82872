//! A run that is played once, forwards, without a trace or checkpoints: for searches through many runs.

use crate::action::Scheduled;
use crate::draw::Chance;
use crate::event::Event;
use crate::network::Network;
use crate::process::{OpOf, Protocol};
use crate::time::Time;
use crate::timeline::in_order;
use crate::trace::Trace;
use crate::world::{Setup, World};

/// The same run as a [`Timeline`](crate::Timeline) plays, of which only the outcomes are recorded.
pub struct UntracedRun<P: Protocol> {
    setup: Setup<P>,
    script: Vec<Scheduled<OpOf<P>>>,
    trace: Trace<P>,
    world: World<P>,
}

impl<P: Protocol> UntracedRun<P> {
    /// Starts every process. The arguments are those of [`Timeline::new`](crate::Timeline::new).
    pub fn new(protocol: P, seed: u64, network: Network, script: Vec<Scheduled<OpOf<P>>>) -> Self {
        let (setup, mut trace) = (Setup { protocol, chance: Chance::new(seed), network }, Trace::of_outcomes());
        let world = World::new(&setup, &mut trace);
        Self { setup, script: in_order(script), trace, world }
    }

    /// Plays up to and including a moment.
    pub fn run_to(&mut self, to: Time) {
        while self.world.step(&self.setup, &self.script, to, &mut self.trace) {}
        self.world.pass_to(to);
    }

    /// Returns the protocol with its settings.
    pub fn protocol(&self) -> &P {
        &self.setup.protocol
    }

    /// Returns the current state.
    pub fn world(&self) -> &World<P> {
        &self.world
    }

    /// Returns the `Invoked`, `Completed` and `Violated` events so far, with the ids that a trace would give them.
    pub fn outcomes(&self) -> &[Event<P>] {
        self.trace.outcomes()
    }
}
