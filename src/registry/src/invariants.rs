//! Which of a protocol's invariants promise something to its clients.

use model::Op;
use model::op::ReadMode;
use protocol_load::BrokenLoadRules;
use protocol_quorum::Versioning;
use protocol_regions::{PartitionPolicy, SessionMode};
use sim::Action;

use crate::{ProtocolConfig, Scenario};

/// Returns the invariants that only check the simulator's own counts and limits. A lab that breaks a rule on
/// purpose is about them, so it has none.
pub fn bookkeeping(protocol: &ProtocolConfig) -> &'static [&'static str] {
    match protocol {
        ProtocolConfig::Load(config) if config.broken_rules == BrokenLoadRules::default() => &[
            "Conservation",
            "Little's law",
            "Bounded queue",
            "Bounded concurrency",
            "Retry budget",
            "One answer",
            "Key routing",
            "Removal limit",
        ],
        _ => &[],
    }
}

/// Returns the invariants that a run lists, but whose condition its settings or actions don't meet. They hold whatever
/// happens.
pub fn waived(scenario: &Scenario) -> Vec<&'static str> {
    let is_set = |setting: &str, to: &str| {
        scenario.script.iter().any(|it| {
            matches!(&it.action, Action::Request { op: Op::Put { key, value }, .. } if key == setting && value == to)
        })
    };
    let conditional: &[(&str, bool)] = match &scenario.protocol {
        ProtocolConfig::Raft(config) => &[("Fresh reads", config.default_read_mode != ReadMode::Local)],
        ProtocolConfig::Regions(config) => &[
            (
                "Stock never below zero",
                config.stock_policy != PartitionPolicy::AlwaysAvailable && !is_set("policy/stock", "serve"),
            ),
            ("Read your writes", config.session_mode != SessionMode::RoundRobin),
        ],
        ProtocolConfig::Quorum(config) => &[
            ("Quorums overlap", config.quorums_overlap()),
            ("The last writer wins", config.versioning != Versioning::VersionVectors),
            ("No sibling is dropped", config.versioning == Versioning::VersionVectors),
            ("Siblings are concurrent", config.versioning == Versioning::VersionVectors),
            ("Hints are delivered or kept", config.hinted_handoff || config.sloppy_quorum),
        ],
        _ => &[],
    };
    conditional.iter().filter(|(_, applies)| !applies).map(|(name, _)| *name).collect()
}
