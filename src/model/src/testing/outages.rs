//! Random faults for tests that read a protocol's typed trace, and so can't use the registry.

use sim::{Action, ProcessId, Share, Target};

use super::action_at;
use crate::rng::SeededRng;
use crate::scenario::Scenario;

/// Seeds a scenario, makes its links duplicate messages, and adds overlapping crashes, erased and lying disks, pauses
/// and cuts to its script. All of them are over after `until_ms`.
pub fn random_outages<P>(scenario: &mut Scenario<P>, seed: u64, until_ms: u64) {
    let (mut rng, nodes) = (SeededRng::new(seed), scenario.nodes.len() as u8);
    scenario.seed = seed;
    scenario.network.quality.duplication = Share(rng.choose(&[0, Share::ALL.0 / 10]));
    for _ in 0..rng.in_range(1, 7) {
        let (id, from) = (rng.random_node(nodes), rng.in_range(1, until_ms * 2 / 3));
        let longest = rng.choose(&[200, until_ms / 3, until_ms / 3]);
        let to = from + rng.in_range(2, longest);
        let target = || Target::from(id);
        let (crash, restart) = ((from, Action::Crash(target())), (to, Action::Restart(target())));
        let fsync = |is_lying| Action::SetFsync { target: target(), is_lying };
        let next = ProcessId((id.0 + 1) % nodes).into();
        let steps = match rng.in_range(0, 5) {
            0 => vec![crash, restart],
            1 => vec![crash, (from.midpoint(to), Action::Wipe(target())), restart],
            2 => vec![(from / 2, fsync(true)), crash, restart, (to, fsync(false))],
            3 => vec![(from, Action::Pause(target())), (to, Action::Resume(target()))],
            4 => vec![(from, Action::Isolate(target())), (to, Action::HealAll)],
            _ => vec![(from, Action::Cut { from: target(), to: next, both_ways: false }), (to, Action::HealAll)],
        };
        scenario.script.extend(steps.into_iter().map(|(at, action)| action_at(at, action)));
    }
    scenario.script.sort_by_key(|step| step.at);
}
