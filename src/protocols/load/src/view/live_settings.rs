//! Reads back the settings that a [`crate::command::Command`] changes.

use model::choice::choice_name;
use model::settings::text::format_percent_number;
use sim::Span;

use crate::client::Client;
use crate::config::BalancingPolicy;
use crate::message::CheckKind;

/// Formats the current value of the client's setting `key`.
pub(super) fn current_value(client: &Client, key: &str) -> Option<String> {
    let calls = &client.outgoing_calls.config;
    let span = |span: Span| span.to_string().replace(' ', "");
    Some(match key {
        "rate" => client.requests_per_second.to_string(),
        "policy" => choice_name(&BalancingPolicy::NAMED, calls.balancing_policy).to_owned(),
        "retries" => calls.max_retries.to_string(),
        "backoff" => span(calls.initial_backoff),
        "jitter" => calls.jitter.to_string(),
        "hedge_after" => calls.hedge_after.map_or_else(|| "never".to_owned(), span),
        "budget" => calls.max_retry_tokens.map_or_else(|| "none".to_owned(), |tokens| tokens.to_string()),
        "breaker" => calls.breaker_threshold.map_or_else(|| "none".to_owned(), |failures| failures.to_string()),
        "policy/machines" => client.pool.configured_size.to_string(),
        "policy/copies" => client.outgoing_calls.routing.key_map.as_ref()?.replica_count.to_string(),
        "policy/checks" => choice_name(&CheckKind::NAMED, client.pool.check_kind).to_owned(),
        "policy/may_remove" => format_percent_number(client.pool.health_check?.max_removed_share) + "%",
        _ => return None,
    })
}
