//! The protocol's description for lessons, the hunt and tests.

use std::rc::Rc;
use std::sync::Arc;

use model::scenario::Scenario;
use model::system::{Descriptor, FaultSearchProfile, System, Workload};
use protocol_raft::Raft;
use protocol_scripts::{self as scripts, ScriptsConfig, Service, limits};

use crate::given::FORMER_CLIENT;
use crate::message::Kind;
use crate::{Cluster, OwnRaft, OwnRaftConfig, PROGRESS};

impl System for OwnRaft {
    type Config = OwnRaftConfig;

    const DESCRIPTOR: Descriptor = Descriptor {
        keyword: "ownraft",
        message_kinds: &Kind::NAMES,
        inspector_row_keys: &["role", "term", "vote", "log", "commit", "other fields", "error"],
        accepts_admin: false,
        is_plain_store: false,
        ..Raft::DESCRIPTOR
    };

    fn new(scenario: &Scenario, server_count: u8, config: Arc<OwnRaftConfig>) -> Self {
        let script = ScriptsConfig { service: Service::Counter, source: config.source.clone() };
        let cluster = Cluster {
            config,
            server_names: scenario.nodes.clone(),
            clients: scenario.clients.clone(),
            scripts: scripts::Cluster::new(server_count, FORMER_CLIENT + 1, Arc::new(script)),
            has_faults: scenario.script.iter().any(|scheduled| scheduled.action.is_fault()),
        };
        Self { cluster: Rc::new(cluster) }
    }

    fn fault_search_profile(_config: &OwnRaftConfig, nodes: u8) -> FaultSearchProfile {
        FaultSearchProfile {
            leader_role: Some("leader"),
            // A script knows servers and clients by their positions.
            settings_fingerprint_by_process: (1..).take(usize::from(nodes) + limits::CLIENTS).collect(),
            workload: Some(Workload { promise: PROGRESS, ..Service::Counter.workload(nodes) }),
            ..FaultSearchProfile::default()
        }
    }
}
