//! Validates combinations of settings, warns of risky ones, and chooses which dials to show.

use model::scenario::{Scenario, ValidationError};
use model::settings::{Dial, Setting, Settings};
use model::validation::ensure;
use sim::ProcessId;

use crate::config::{FleetConfig, FleetLayout, RequiredMachines};

/// The maximum expected number of outages in a run.
const OUTAGES_MAX: u64 = 20_000;

impl Settings for FleetConfig {
    fn check(&self, scenario: &Scenario) -> Result<(), ValidationError> {
        let available = scenario.nodes.len().saturating_sub(self.shared_resources.len());
        ensure(available > 0, "nodes", || "there is no machine; name at least one".to_owned())?;
        ensure(self.machine_count.is_none_or(|used| used as usize <= available), "fleet.machines", || {
            format!("there are only {available} machines; choose 1 to {available}")
        })?;
        let layout = FleetLayout::new(self.clone(), scenario.nodes.clone(), scenario.until);
        ensure(
            self.initial_room_count.is_none_or(|used| used as usize <= layout.room_ids.len()),
            "fleet.rooms",
            || format!("there are only {} rooms; choose no more", layout.room_ids.len()),
        )?;
        let patterns = (0..layout.node_count()).filter_map(|id| layout.failure_pattern(ProcessId(id)));
        let outages: u64 = patterns
            .map(|pattern| layout.modelled_duration_minutes() / (pattern.mean_uptime + pattern.outage_duration))
            .sum();
        ensure(outages <= OUTAGES_MAX, "fleet.years", || {
            format!("that makes about {outages} outages, and {OUTAGES_MAX} is the most; choose fewer years or machines")
        })
    }

    fn warnings(&self, scenario: &Scenario) -> Vec<String> {
        let layout = FleetLayout::new(self.clone(), scenario.nodes.clone(), scenario.until);
        let rooms = self.initial_room_count.map_or(layout.room_ids.len(), |rooms| rooms as usize);
        let is_even = layout.machine_count.is_multiple_of(2);
        let even = is_even.then_some("An even number survives no more failures than one fewer.");
        let two = (rooms == 2).then_some("One of two rooms holds at least half, so its outage stops the service.");
        let needs_majority = self.required_machines == RequiredMachines::Majority;
        even.into_iter().chain(two).filter(|_| needs_majority).map(str::to_owned).collect()
    }

    fn adjust_settings_controls(&self, scenario: &Scenario, dials: &mut Vec<Setting>) {
        let rooms = self.shared_resources.iter().filter(|shared| shared.is_room()).count();
        dials.retain_mut(|dial| {
            let available = match dial.key.as_str() {
                "fleet.machines" => scenario.nodes.len().saturating_sub(self.shared_resources.len()),
                "fleet.rooms" => rooms,
                _ => return true,
            } as u64;
            if let Dial::Number { value, max: most, .. } = &mut dial.dial {
                (*value, *most) = (value.or(Some(available)), available);
            }
            available > 1
        });
    }
}
