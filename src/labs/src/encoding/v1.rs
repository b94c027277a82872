//! Version 1 of the format, which supported only Raft. The field order here is the order of the bytes.
//!
//! Only types whose layout has changed are repeated here. Actions, operations and predicates have only gained variants
//! at the end, so the current types decode them. The codes in `src/course/tests/golden` guard that.

use model::scenario::{ClientConfig, Scheduled};
use protocol_raft::RaftConfig;
use registry::ProtocolConfig;
use serde::Deserialize;
use sim::{ProcessId, Span, Time};

#[derive(Deserialize)]
pub(super) struct Scenario {
    protocol: Protocol,
    nodes: Vec<String>,
    clients: Vec<Client>,
    seed: u64,
    network: Network,
    script: Vec<Scheduled>,
    until: Time,
}

#[derive(Deserialize)]
enum Protocol {
    Raft(Raft),
}

#[derive(Deserialize)]
struct Raft {
    election_timeout: (Span, Span),
    heartbeat: Span,
    rules: Rules,
}

#[derive(Deserialize)]
struct Rules {
    count_old_terms: bool,
    forget_vote: bool,
    skip_up_to_date_check: bool,
    quorum_of_half: bool,
}

#[derive(Deserialize)]
struct Client {
    name: String,
    near: Vec<ProcessId>,
    write_every: Option<Span>,
    timeout: Span,
}

#[derive(Deserialize)]
struct Network {
    latency: (Span, Span),
}

impl From<Scenario> for registry::Scenario {
    fn from(old: Scenario) -> Self {
        let Protocol::Raft(raft) = old.protocol;
        let (low, high) = old.network.latency;
        Self {
            protocol: ProtocolConfig::Raft(raft.into()),
            nodes: old.nodes,
            clients: old.clients.into_iter().map(Into::into).collect(),
            seed: old.seed,
            network: sim::Network::uniform(low, high),
            script: old.script,
            until: old.until,
        }
    }
}

impl From<Raft> for RaftConfig {
    fn from(old: Raft) -> Self {
        let broken_rules = protocol_raft::BrokenRaftRules {
            commit_old_terms_by_count: old.rules.count_old_terms,
            skip_persisting_vote: old.rules.forget_vote,
            skip_up_to_date_check: old.rules.skip_up_to_date_check,
            half_counts_as_quorum: old.rules.quorum_of_half,
            ..protocol_raft::BrokenRaftRules::default()
        };
        Self {
            election_timeout_range: old.election_timeout,
            heartbeat_interval: old.heartbeat,
            broken_rules,
            ..Self::default()
        }
    }
}

impl From<Client> for ClientConfig {
    fn from(old: Client) -> Self {
        Self {
            name: old.name,
            linked_servers: old.near,
            op_interval: old.write_every,
            op_kinds: Vec::new(),
            timeout: old.timeout,
        }
    }
}
