//! The runs of an attack on a scripted Raft.
//!
//! A [`Plan`] is a list of steps such as "elect A, wait until B votes, restart B". The `runner` follows it in the
//! simulator, watching the agreed fields, and records the timed actions that it took. Meanwhile election timers fire
//! only when a step says so, so a plan reaches the same situation whatever the script's timeouts are.
//! Only the verdict on the recorded scenario counts.

mod network;
mod plan;
mod random;
mod recovery;
mod runner;
mod traps;

pub use plan::Plan;
pub use random::random_plan;
pub(crate) use recovery::with_time_to_recover;
pub use runner::AttackedRaft;
pub use traps::{Trap, traps};

#[cfg(test)]
mod tests {
    use check::hunt::checker::all_healed_at;
    use protocol_ownraft::Stage;
    use registry::ProtocolConfig;

    use super::*;

    #[test]
    fn every_trap_ends_with_its_faults_undone_or_with_a_minority_down() {
        let raft = AttackedRaft::new(Stage::Serve.solution(), Stage::Serve);
        for trap in traps(Stage::Serve) {
            let run = raft.record(&trap.plan, 1);
            let run = run.with_protocol(ProtocolConfig::OwnRaft(run.protocol.clone()));
            assert!(all_healed_at(&run).is_some(), "{}", trap.title);
        }
    }
}
