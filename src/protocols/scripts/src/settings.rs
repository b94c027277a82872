//! Validates combinations of settings, and the syntax of the script.

use model::scenario::{CheckResult, Scenario, ValidationError};
use model::settings::{CustomValue, Settings};
use model::validation::{check_client_links, ensure};

use crate::{ScriptsConfig, Source, check_syntax, limits};

impl CustomValue for Source {
    fn to_key_values(&self) -> Vec<(&'static str, String)> {
        vec![("", self.0.clone())]
    }

    #[cfg(not(split))]
    fn parse_key_values(&mut self, written: &[(&str, &str)]) -> Option<()> {
        let [("", text)] = written else { return None };
        (*text).clone_into(&mut self.0);
        Some(())
    }

    #[cfg(not(split))]
    fn expected_format(&self) -> &'static str {
        "the script between two lines of '''"
    }

    fn check(&self) -> CheckResult {
        check_syntax(&self.0).map_err(|error| error.to_string())
    }
}

impl Settings for ScriptsConfig {
    fn check(&self, scenario: &Scenario) -> Result<(), ValidationError> {
        let least = self.service.nodes_min();
        ensure((least..=limits::NODES).contains(&scenario.nodes.len()), "nodes", || {
            format!("this service needs {least} to {} nodes", limits::NODES)
        })?;
        ensure(scenario.clients.len() <= limits::CLIENTS, "clients", || {
            format!("a script can have at most {} clients", limits::CLIENTS)
        })?;
        let has_fixed_nodes = least > 1;
        check_client_links(scenario, |_| {
            has_fixed_nodes.then(|| "this service's requests go to fixed nodes; leave `near` out".to_owned())
        })
    }

    fn run_end_max(&self) -> sim::Time {
        limits::RUN_END
    }

    fn warnings(&self, _scenario: &Scenario) -> Vec<String> {
        Vec::new()
    }
}
