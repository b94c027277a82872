//! Validates combinations of settings, warns of risky ones, and chooses which dials to show.

use model::scenario::{Scenario, ValidationError};
use model::settings::{Setting, Settings, max_latency};
use model::validation::{check_client_links, ensure};

use crate::config::{CoordinationConfig, LOCK, PRICE, ProcessIdLayout, Role};

impl Settings for CoordinationConfig {
    fn check(&self, scenario: &Scenario) -> Result<(), ValidationError> {
        let (nodes, users) = (scenario.nodes.len(), self.non_server_node_count());
        ensure((users as usize) < nodes, "nodes", || {
            format!(
                "cashiers, book and shops are the last {users} nodes, and there are {nodes}; add servers before them"
            )
        })?;
        let Self { static_price_shop_count: files, shop_count, ping_interval: ping, session_timeout, .. } = self;
        ensure(files <= shop_count, "coordination.files", || {
            format!("{files} shops can't have a file, because there are only {shop_count}")
        })?;
        ensure(ping < session_timeout, "coordination.ping", || {
            format!("a ping each {ping} comes too late for a session of {session_timeout}; choose a shorter one")
        })?;
        let layout = ProcessIdLayout::new(u8::try_from(nodes).unwrap_or(u8::MAX), self);
        check_client_links(scenario, |near| {
            matches!(layout.role_of(near), Role::Cashier(_) | Role::Ledger)
                .then(|| "clients don't talk to cashiers or to the book; name servers, or shops".to_owned())
        })?;
        for (nth, client) in scenario.clients.iter().enumerate() {
            let shops = client.linked_servers.iter().filter(|near| layout.role_of(**near) != Role::Server).count();
            ensure(
                shops == 0 || (nth > 0 && shops == client.linked_servers.len()),
                &format!("clients[{nth}].near"),
                || "a customer is near shops only, and comes after the first client, who sets the price".to_owned(),
            )?;
        }
        Ok(())
    }

    fn warnings(&self, scenario: &Scenario) -> Vec<String> {
        let (mut warnings, latency) = (Vec::new(), max_latency(scenario));
        let (write, patience) = (sim::Span(latency.0 * 6), self.request_timeout);
        if write > patience {
            warnings.push(format!("A write can take {write}, but clients try the next server after {patience}."));
        }
        if self.ping_interval + patience + latency + latency > self.session_timeout {
            warnings.push("One lost ping is enough to end a session.".to_owned());
        }
        if self.cashier_count > 1 && !self.fencing_enabled {
            warnings.push("Without fencing, a cashier that has lost the lock can still write to the book.".to_owned());
        }
        warnings
    }

    fn adjust_settings_controls(&self, _scenario: &Scenario, dials: &mut Vec<Setting>) {
        dials.retain(|dial| match dial.heading {
            LOCK => self.cashier_count > 0,
            PRICE => self.shop_count > 0 && (self.static_price_shop_count > 0 || !dial.key.ends_with(".release")),
            _ => true,
        });
    }
}
