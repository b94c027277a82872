//! Whole runs of the protocols. They share one binary because each binary is optimised and linked anew.

mod common;
mod coverage;
mod dials;
mod entries;
mod every_protocol;
mod fault_effects;
mod golden;
mod headline;
mod liveness;
mod options;
mod raft;
mod reader;
mod reader_backup;
mod reader_raft;
mod regions;
mod stakes;
mod switches;
mod validation;
