//! Load balancing: chooses a node of the next tier.

use super::{Caller, Task};
use crate::config::BalancingPolicy;
use crate::{Ctx, random_below};

impl Caller {
    /// Returns the index of the node to call; `None` if the rotation is empty.
    pub(super) fn choose(&mut self, task: &Task, ctx: &mut Ctx<'_>) -> Option<usize> {
        if let Some(key) = task.options.key
            && let Some(holder) = self.holder(key, task, ctx)
        {
            self.routing.keys_routed_this_step.push((key, holder));
            return Some(holder);
        }
        let rotation = core::mem::take(&mut self.routing.nodes_in_rotation);
        let chosen = (!rotation.is_empty()).then(|| self.pick_with_slow_start(&rotation, task.last, ctx));
        self.routing.nodes_in_rotation = rotation;
        chosen
    }

    /// Picks a replica of `key`, if it has a home. Failed health checks don't move a key; only a read with a choice of
    /// replicas avoids an unhealthy node.
    fn holder(&mut self, key: u16, task: &Task, ctx: &mut Ctx<'_>) -> Option<usize> {
        let map =
            self.routing.stale.as_ref().filter(|_| self.calls_begun % 2 == 1).or(self.routing.key_map.as_ref())?;
        let mut holders = map.replicas_of(key);
        if task.options.is_write || holders.len() == 1 {
            return holders.nth(task.copy % holders.len());
        }
        let healthy: Vec<usize> =
            holders.clone().filter(|holder| self.routing.nodes_in_rotation.contains(holder)).collect();
        if healthy.is_empty() { holders.next() } else { Some(self.pick_with_slow_start(&healthy, task.last, ctx)) }
    }

    /// Picks a node, skipping a recently joined one with a probability that falls as it warms up.
    fn pick_with_slow_start(&mut self, candidates: &[usize], last: usize, ctx: &mut Ctx<'_>) -> usize {
        let mut chosen = self.one(candidates, last, ctx);
        let Some(ramp) = self.config.slow_start_window else { return chosen };
        for _ in 1..candidates.len() {
            let joined = self.routing.joined.iter().find(|(index, _)| *index == chosen);
            match joined.map(|(_, at)| ctx.clock().since(*at)).filter(|age| *age < ramp) {
                Some(age) if random_below(ramp.0, ctx) >= age.0 => chosen = self.one(candidates, chosen, ctx),
                _ => break,
            }
        }
        chosen
    }

    /// Picks a candidate by the policy, avoiding `last` if there is another.
    fn one(&mut self, candidates: &[usize], last: usize, ctx: &mut Ctx<'_>) -> usize {
        let count = candidates.len();
        // Number the choices as if `last` weren't there.
        let last = candidates.iter().position(|index| *index == last).filter(|_| count > 1);
        let (choices, skip) = last.map_or((count, count), |last| (count - 1, last));
        let index = |choice: usize| candidates[if choice < skip { choice } else { choice + 1 }];
        match self.config.balancing_policy {
            BalancingPolicy::RoundRobin => loop {
                let next = self.turn % count;
                self.turn = next + 1;
                if next != skip {
                    return candidates[next];
                }
            },
            BalancingPolicy::Random => index(random(choices, ctx)),
            BalancingPolicy::LeastConnections => {
                let first = self.turn % count;
                self.turn = first + 1;
                let inside = (0..count).map(|step| (first + step) % count).filter(|&nth| nth != skip);
                inside.map(|nth| candidates[nth]).min_by_key(|&index| self.targets[index].1).unwrap_or(candidates[0])
            }
            BalancingPolicy::PowerOfTwoChoices if choices < 2 => index(0),
            BalancingPolicy::PowerOfTwoChoices => {
                let one = random(choices, ctx);
                let other = (one + 1 + random(choices - 1, ctx)) % choices;
                let (one, other) = (index(one), index(other));
                if self.targets[other].1 < self.targets[one].1 { other } else { one }
            }
        }
    }
}

/// Returns a random index in `0..count`; `count` must not be 0.
fn random(count: usize, ctx: &mut Ctx<'_>) -> usize {
    usize::try_from(random_below(count as u64, ctx)).unwrap_or(0)
}
