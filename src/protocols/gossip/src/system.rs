//! The protocol's description for lessons, the hunt and tests.

use std::sync::Arc;

use model::scenario::Scenario;
use model::system::{Descriptor, FaultSearchProfile, System};
use model::view::MessageShape;
use model::view::legend::NodeMark;
use sim::{Action, Initiator};

use crate::{Gossip, GossipConfig};

impl System for Gossip {
    type Config = GossipConfig;

    const DESCRIPTOR: Descriptor = Descriptor {
        keyword: "gossip",
        roles: &["member"],
        message_kinds: &["ping", "ping-req", "ack", "nack", "gossip", "push-pull"],
        early_fireable_timers: &["gossip", "push_pull", "reconnect"],
        inspector_row_keys: &["incarnation", "health score", "members", "suspects", "dead", "probes"],
        legend: &[(NodeMark::ThinRing, "a member")],
        has_kv_clients: false,
        is_plain_store: false,
        draws_messages_as: |shape| matches!(shape, MessageShape::Request | MessageShape::Ack),
        ..Descriptor::DEFAULT
    };

    fn new(scenario: &Scenario, node_count: u8, config: Arc<GossipConfig>) -> Self {
        let client_count = u8::try_from(scenario.clients.len()).expect("a valid scenario has few clients");
        let has_scripted_crash =
            scenario.script.iter().any(|step| step.by == Initiator::Lesson && matches!(step.action, Action::Crash(_)));
        Self { node_count, client_count, config, has_scripted_crash }
    }

    fn fault_search_profile(_config: &GossipConfig, _nodes: u8) -> FaultSearchProfile {
        FaultSearchProfile { recovers_wiped_disks: true, ..FaultSearchProfile::default() }
    }
}
