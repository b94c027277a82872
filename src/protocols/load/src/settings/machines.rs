//! The number of machines: the only setting that changes the set of processes in a run.

use model::scenario::{CheckResult, Scenario};
use model::settings::{Dial, Setting};
use sim::{Action, Initiator, ProcessId, Target};

use crate::LoadConfig;

const MACHINES_MAX: u8 = 64;

/// Letters for naming new machines. *I* and *O* would be mistaken for digits.
const LETTERS: &str = "ABCDEFGHJKLMNPQRSTUVWXYZ";

/// Returns the dial, if all machines are identical and the lesson scripts no actions.
pub(super) fn dial(load: &LoadConfig, scenario: &Scenario) -> Option<Setting> {
    let alike = matches!(&load.tiers[..], [tier] if tier.slow_nodes.is_empty())
        && load.workload.initial_nodes_in_use.is_none()
        && scenario.network.links.is_empty()
        && scenario.clients.iter().all(|client| client.linked_servers.is_empty())
        && scenario.script.iter().all(|act| act.by == Initiator::Reader);
    (alike && scenario.nodes.len() <= MACHINES_MAX.into()).then(|| Setting {
        key: "load.machines".to_owned(),
        label: "Machines".to_owned(),
        heading: "Tiers",
        help: "How many machines share the load. Changing it undoes your faults.",
        dial: Dial::Number { value: Some(scenario.nodes.len() as u64), min: 1, max: MACHINES_MAX.into() },
    })
}

pub(super) fn set_count(load: &mut LoadConfig, scenario: &mut Scenario, value: &str) -> CheckResult {
    let count = value.parse().ok().filter(|count| (1..=MACHINES_MAX).contains(count));
    let count = count.ok_or_else(|| format!("choose 1 to {MACHINES_MAX} machines"))?;
    if usize::from(count) != scenario.nodes.len() {
        resize(load, scenario, count);
    }
    Ok(())
}

/// Resizes the fleet. Scripted client requests are kept; faults are dropped with the old machines.
fn resize(load: &mut LoadConfig, scenario: &mut Scenario, count: u8) {
    let Scenario { nodes, clients, script, .. } = scenario;
    let before = u8::try_from(nodes.len()).unwrap_or(u8::MAX);
    nodes.truncate(count.into());
    for name in (0..).map(name) {
        if nodes.len() == usize::from(count) {
            break;
        }
        if !nodes.contains(&name) && clients.iter().all(|client| client.name != name) {
            nodes.push(name);
        }
    }
    load.tiers[0].nodes = (0..count).map(ProcessId).collect();
    script.retain_mut(|act| match &mut act.action {
        Action::Request { to: Target::Process(ProcessId(client)), .. } if *client >= before => {
            *client = *client - before + count;
            true
        }
        _ => false,
    });
}

/// `A` to `Z`, then `AA`, `AB`.
fn name(nth: usize) -> String {
    let letter = |nth: usize| &LETTERS[nth % LETTERS.len()..][..1];
    [(nth / LETTERS.len()).checked_sub(1).map_or("", letter), letter(nth)].concat()
}
