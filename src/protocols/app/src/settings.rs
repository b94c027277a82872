//! Validates combinations of settings, warns of risky ones, and chooses which dials to show.

use model::scenario::{CheckResult, Scenario, TIMER_INTERVAL_MIN, ValidationError};
use model::settings::text::SpanDisplay;
use model::settings::{CustomValue, Setting, Settings, max_latency};
use model::validation::{WithErrorPath as _, check_client_links, check_span_range, check_that};

use crate::config::{AppConfig, LookupSchedule};

impl Settings for AppConfig {
    fn check(&self, scenario: &Scenario) -> Result<(), ValidationError> {
        let services = scenario.nodes.len().saturating_sub(self.dependencies.len() + 1);
        check_that(services > 0, "the last node is the database; name at least one service before it").at("nodes")?;
        check_client_links(scenario, |node| {
            let name = &scenario.nodes[node.index()];
            (node.index() >= services).then(|| format!("{name} is no service; clients are near to services"))
        })?;
        for (nth, dependency) in self.dependencies.iter().enumerate() {
            let fits = dependency.cache_ttl.is_none() || dependency.lookup_schedule != LookupSchedule::AtStartup;
            check_that(fits, "what is asked for at start is kept for ever; leave this out")
                .at(&format!("app.dependency[{nth}].cached"))?;
        }
        Ok(())
    }

    fn warnings(&self, scenario: &Scenario) -> Vec<String> {
        let way = max_latency(scenario);
        let at_database = way + way + self.statement_duration;
        let mut all: Vec<String> = Vec::new();
        if at_database > self.database_timeout {
            all.push(format!(
            "A statement can take {at_database} there and back, and a service waits {}: it may give up on what is done.",
            self.database_timeout
        ));
        }
        if self.max_browser_retries > 0 && way + way + at_database > self.browser_retry_timeout {
            all.push(format!(
            "A request can take {} there and back, and a browser sends it again after {}: it may send twice what was \
             not lost.",
            way + way + at_database,
            self.browser_retry_timeout
        ));
        }
        if !self.use_idempotency_keys && (self.max_browser_retries > 0 || self.max_database_retries > 0) {
            all.push("Retries without idempotency keys: an order may take effect twice.".to_owned());
        }
        all
    }

    fn adjust_settings_controls(&self, scenario: &Scenario, dials: &mut Vec<Setting>) {
        for (name, dependency) in scenario.nodes.iter().rev().zip(self.dependencies.iter().rev()) {
            if dependency.lookup_schedule == LookupSchedule::AtStartup {
                dials.retain(|dial| dial.key != ["app.dependency.", name, ".cached"].concat());
            }
        }
    }
}

impl CustomValue for LookupSchedule {
    fn to_key_values(&self) -> Vec<(&'static str, String)> {
        let text = match self {
            Self::EachRequest => "each request",
            Self::EachWrite => "each write",
            Self::AtStartup => "at start",
            Self::Periodic(every) => &format!("every {}", SpanDisplay(*every)),
        };
        vec![("", text.to_owned())]
    }

    #[cfg(not(split))]
    fn parse_key_values(&mut self, written: &[(&str, &str)]) -> Option<()> {
        let [("", text)] = *written else { return None };
        *self = match text {
            "each request" => Self::EachRequest,
            "each write" => Self::EachWrite,
            "at start" => Self::AtStartup,
            _ => Self::Periodic(text.strip_prefix("every ")?.parse().ok()?),
        };
        Some(())
    }

    #[cfg(not(split))]
    fn expected_format(&self) -> &'static str {
        r#""each request", "each write", "every 5s" or "at start""#
    }

    fn check(&self) -> CheckResult {
        if let Self::Periodic(every) = *self { check_span_range((every, every), TIMER_INTERVAL_MIN) } else { Ok(()) }
    }
}
