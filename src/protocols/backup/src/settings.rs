//! Validates combinations of settings, and warns of risky ones.

use model::scenario::{Scenario, ValidationError};
use model::settings::{Settings, max_latency};
use model::validation::{WithErrorPath as _, check_client_links, check_that, ensure};

use crate::config::{AckPolicy, PrimaryBackupConfig, PromotionPolicy};

impl Settings for PrimaryBackupConfig {
    fn check(&self, scenario: &Scenario) -> Result<(), ValidationError> {
        let monitor = scenario.nodes.len() - 1;
        check_that(monitor > 0, "the last node is the monitor; name at least one server before it").at("nodes")?;
        let name = &scenario.nodes[monitor];
        check_client_links(scenario, |node| {
            (node.index() == monitor).then(|| format!("{name} is the monitor; clients are near to servers"))
        })?;
        let (heartbeat, failover) = (self.heartbeat_interval, self.failover_timeout);
        ensure(heartbeat < failover, "backup.heartbeat", || {
            format!("a heartbeat each {heartbeat} comes too late for a failover after {failover}; choose a shorter one")
        })?;
        let waits = self.ack_policy == AckPolicy::OneBackup || self.semi_sync_timeout.is_none();
        check_that(waits, "only a primary that waits for one backup degrades; set `ack` to one, or leave this out")
            .at("backup.degrade_after")
    }

    fn warnings(&self, scenario: &Scenario) -> Vec<String> {
        let (way, heartbeat, failover) = (max_latency(scenario), self.heartbeat_interval, self.failover_timeout);
        let mut all: Vec<String> = Vec::new();
        if heartbeat + heartbeat + way > failover {
            all.push(format!(
            "A heartbeat comes each {heartbeat} and takes up to {way}, and a failover comes after {failover}: one lost \
             heartbeat is enough for it."
        ));
        }
        if way + way > heartbeat && self.promotion_policy == PromotionPolicy::MostUpToDate {
            all.push(format!(
                "A round trip can take {}, and the monitor waits for answers only {heartbeat}, as long as between two \
             heartbeats: it may not hear from everybody before it promotes.",
                way + way
            ));
        }
        all.extend(losses(self).map(|why| format!("{why}: an acknowledged write may be lost.")));
        if self.ack_policy == AckPolicy::PrimaryOnly && !self.allow_unclean_failover {
            let why = "The primary alone has to have a write, so nobody can replace it while it is gone without a risk: the \
                   monitor waits for it.";
            all.push(why.to_owned());
        }
        all
    }
}

/// Lists the ways these settings can lose acknowledged writes even if no rule is broken.
fn losses(backup: &PrimaryBackupConfig) -> impl Iterator<Item = &'static str> {
    let one = backup.ack_policy == AckPolicy::OneBackup;
    [
        (
            backup.allow_unclean_failover && backup.ack_policy == AckPolicy::PrimaryOnly,
            "The primary alone has to have a write, and the monitor promotes any backup that answers",
        ),
        (
            backup.allow_unclean_failover && backup.ack_policy != AckPolicy::PrimaryOnly,
            "The monitor promotes any backup that answers",
        ),
        (
            one && backup.promotion_policy == PromotionPolicy::FirstToReply,
            "One backup has to have a write, and the monitor promotes the first that answers",
        ),
        (one && backup.semi_sync_timeout.is_some(), "The primary goes on without backups"),
        (!backup.fence_stale_primaries, "Without fencing an old primary goes on beside the new one"),
    ]
    .into_iter()
    .filter_map(|(holds, why)| holds.then_some(why))
}
