//! The list of protocols. Everything else reaches a protocol through [`ProtocolConfig`], without naming it.

pub mod chunks;
mod config;
pub mod invariants;
pub mod random;
pub mod scripts;

pub use config::ProtocolConfig;

/// A scenario of any protocol.
pub type Scenario = model::scenario::Scenario<ProtocolConfig>;
/// A run of any protocol.
pub type Run = model::run::Run<ProtocolConfig>;

/// Hands the list to another macro: each protocol's name, its type, and the name of its second WASM module.
///
/// Share links number the protocols in this order, so a new one goes last.
macro_rules! protocols {
    ($then:ident) => {
        $then! {
            raft: protocol_raft::Raft, raft_queries;
            backup: protocol_backup::Backup, backup_queries;
            clocks: protocol_clocks::Clocks, clocks_queries;
            load: protocol_load::Load, load_queries;
            app: protocol_app::App, app_queries;
            quorum: protocol_quorum::Quorum, quorum_queries;
            regions: protocol_regions::Regions, regions_queries;
            coordination: protocol_coordination::Coordination, coordination_queries;
            merge: protocol_merge::Merge, merge_queries;
            programs: protocol_programs::Programs, programs_queries;
            fleet: protocol_fleet::Fleet, fleet_queries;
            commit: protocol_commit::Commit, commit_queries;
            gossip: protocol_gossip::Gossip, gossip_queries;
            consumers: protocol_consumers::Consumers, consumers_queries;
            scripts: protocol_scripts::Scripts, scripts_queries;
            ownraft: protocol_ownraft::OwnRaft, ownraft_queries;
        }
    };
}
pub(crate) use protocols;
