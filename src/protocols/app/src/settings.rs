//! The settings table, with its validation and warnings.

use model::scenario::{CheckResult, Scenario, TIMER_INTERVAL_MIN, ValidationError};
use model::settings::text::SpanDisplay;
use model::settings::{CustomValue, ListKind, RULES_HEADING, Setting, Settings, max_latency};
use model::table;
use model::validation::{WithErrorPath as _, check_client_links, check_span_range, check_that};

use super::config::{
    AppConfig, BrokenAppRules, DEPENDENCIES_MAX, Dependency, DependencyCaller, LookupSchedule, POOL_SIZE_MAX,
    RETRIES_MAX,
};

table!(AppConfig {
    #[Always] browser_retry_timeout as "retry_after": Period, "Time", "Browsers try again after",
        "How long a browser waits for an answer before it sends its operation again.";
    database_timeout: Period, "Time", "Database timeout",
        "How long a service waits for the database before it tries again or gives up.";
    statement_duration as "database_time": Period, "Time", "A statement takes",
        "How long the database works on a statement before it commits and answers.";
    #[Always] max_browser_retries as "retries": Number(0, RETRIES_MAX), "Requests", "Browsers' retries",
        "How many more times a browser sends an operation that it has no answer to.";
    #[Always] use_idempotency_keys as "idempotency_keys": Switch, "Requests", "Idempotency keys",
        "An operation carries a key, the same however often it is sent, and the database does it once.";
    max_database_retries as "database_retries": Number(0, RETRIES_MAX), "Requests", "Services' retries",
        "How many more times a service sends a statement that it has no answer to.";
    connection_pool_size as "pool": Number(1, POOL_SIZE_MAX), "Requests", "Connections",
        "How many requests a service works on at once: each holds a connection to the database.";
    pool_queue_capacity as "queue": Number(0, POOL_SIZE_MAX), "Requests", "Requests that may wait",
        "How many requests may wait for a connection; any more are refused.";
    dependencies as "dependency": List(ListKind::OnePerDeclaredNode(DEPENDENCIES_MAX)), "Dependencies";
    broken_rules as "rules": Table, RULES_HEADING;
});

table!(Dependency {
    #[Required] lookup_schedule as "used": Custom;
    called_by as "by": choice(&[("service", DependencyCaller::Service), ("browser", DependencyCaller::Browser)]);
    timeout: Period, "", " is waited for",
        "How long an answer of this machine is waited for.";
    cache_ttl as "cached": OptionalPeriod, "", "'s answer is good for",
        "How long its last answer is good; never: for one request, or for ever if it is asked from time to time.";
});

table!(BrokenAppRules {
    ack_before_commit: Switch, "", "Answer before the commit",
        "A service answers as soon as it has sent a write to the database: what is lost then was acknowledged.";
    volatile_dedup_keys as "forget_keys_on_restart": Switch, "", "Keys in memory only",
        "The database forgets the idempotency keys in a crash: a retry after it takes effect again.";
    new_dedup_key_per_try as "new_key_for_each_try": Switch, "", "A new key for each try",
        "A browser makes a new idempotency key each time that it sends an operation: nobody knows a retry again.";
    report_timeout_as_failure as "fail_on_timeout": Switch, "", "Call a timeout a failure",
        "A service that has no answer from the database says that the operation failed: it may be done after all.";
    accept_mismatched_results as "mix_answers": Switch, "", "Take any answer for one's own",
        "A service takes a late answer for that to the request that has the connection now.";
    requests_share_state as "share_request": Switch, "", "Share a variable between requests",
        "Each request is sent to the database as the latest one that came: somebody gets another's order.";
    no_pool_limit: Switch, "", "No limit on connections",
        "A service opens as many connections as there are requests.";
});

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
