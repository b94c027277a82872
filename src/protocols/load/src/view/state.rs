//! Inspector rows for nodes, clients and messages.

use model::view::rows::{number, text};
use model::view::{Role, Row, RowGroup, RowValue};

use crate::calls::{Caller, TENTHS_PER_TOKEN};
use crate::{Client, Message, NodeDisk, Server};

/// A node with room in its queue can still fail every request, so its role doesn't say that it serves them.
pub(super) fn role_name(server: &Server) -> &'static str {
    if server.has_lost_data() {
        "Without data"
    } else if server.is_queue_full() {
        "Full"
    } else {
        "Server"
    }
}

/// A full node borrows the candidate's style, which has medium emphasis.
pub(super) fn role(server: &Server) -> Role {
    if server.is_queue_full() { Role::Candidate } else { Role::Follower }
}

pub(super) fn groups(server: &Server) -> Vec<RowGroup> {
    let mut groups = vec![at_work(server), so_far(server)];
    groups.extend(server.outgoing_calls.as_ref().map(calls));
    groups.push(on_disk(&server.disk));
    groups
}

fn at_work(server: &Server) -> RowGroup {
    let tier = server.tier_config();
    let of = |number: u64, most: u32| match most {
        0 => number.to_string(),
        most => format!("{number} of {most}"),
    };
    let active = of(server.active_request_count().into(), tier.concurrency_limit);
    let mut rows = vec![text("tier", tier.name.clone()), text("at work", active)];
    if server.outgoing_calls.is_some() {
        rows.push(number("of them waiting", server.requests_awaiting_downstream() as u64));
    }
    if tier.concurrency_limit > 0 {
        rows.push(text("queue", format!("{} of {}", server.queue_len(), tier.queue_capacity)));
    }
    if let Some(cache) = &server.cache {
        rows.push(text("cache", format!("{} % full", cache.percent_full())));
    }
    RowGroup { title: "At work", remark: "lost in a crash", rows }
}

fn so_far(server: &Server) -> RowGroup {
    let stats = server.stats;
    let mut rows = vec![
        number("calls", stats.arrived.into()),
        number("answered", stats.completed.into()),
        number("refused", stats.refused.into()),
    ];
    if stats.failed > 0 {
        rows.push(number("failed", stats.failed.into()));
    }
    if server.cache.is_some() {
        rows.push(number("from the cache", stats.cache_hits.into()));
    }
    RowGroup { title: "So far", remark: "since it came up", rows }
}

/// Returns a client's request and call counts.
pub(super) fn client(client: &Client) -> Vec<RowGroup> {
    let stats = client.stats;
    let mut rows = vec![
        number("a second", client.requests_per_second.into()),
        number("begun", stats.offered.into()),
        number("under way", client.in_flight().into()),
        number("answered", stats.answered.into()),
        number("refused or failed", stats.refused_or_failed.into()),
        number("timed out", stats.timed_out.into()),
    ];
    if client.pool.health_check.is_some() {
        let in_rotation = client.outgoing_calls.routing.nodes_in_rotation.len();
        rows.push(text("in rotation", format!("{in_rotation} of {}", client.pool.joined_node_count())));
    }
    vec![RowGroup { title: "Its requests", remark: "since the start", rows }, calls(&client.outgoing_calls)]
}

fn calls(caller: &Caller) -> RowGroup {
    let stats = caller.stats;
    let in_flight = caller.in_flight_by_node().map(|(id, calls)| (id, calls.into())).collect();
    let mut rows = vec![
        Row { key: "under way", value: RowValue::PerNode(in_flight) },
        number("made", u64::from(stats.first_attempts) + u64::from(stats.retries) + u64::from(stats.hedges)),
        number("timed out", stats.timed_out_calls.into()),
        number("retries", stats.retries.into()),
    ];
    if stats.hedges > 0 {
        rows.push(number("hedges", stats.hedges.into()));
    }
    if let Some(left) = caller.retry_budget.token_tenths_left() {
        rows.push(text("retry budget", format!("{}.{}", left / TENTHS_PER_TOKEN, left % TENTHS_PER_TOKEN)));
    }
    if caller.breaker.is_tripped() {
        rows.push(text("circuit breaker", "open".to_owned()));
    }
    RowGroup { title: "Its calls", remark: "to the next tier", rows }
}

pub(super) fn on_disk(disk: &NodeDisk) -> RowGroup {
    let data = if disk.has_data_and_config { "there" } else { "missing" };
    let rows = vec![text("data", data.to_owned()), number("times it came up", disk.boot_count.into())];
    RowGroup { title: "On disk", remark: "survives a crash", rows }
}

pub(super) fn fields(message: &Message) -> Vec<Row> {
    let Some(request) = message.request_id() else { return Vec::new() };
    let mut rows = vec![
        Row { key: "request of", value: RowValue::Node(Some(request.client)) },
        number("number", request.sequence.into()),
    ];
    if let Message::Call { attempt, options, .. } = message {
        rows.push(number("try", u64::from(*attempt)));
        let label = if options.is_write { "writes key" } else { "reads key" };
        rows.extend(options.key.map(|key| number(label, key.into())));
        rows.extend(options.time_left_us.map(|left| text("deadline in", sim::Span(left.into()).to_string())));
    }
    rows
}
