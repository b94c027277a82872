//! Predicates and hunts on complete runs. The tests share one binary to save compiling and linking time.

mod all_faults;
mod app;
mod backup;
mod clients;
mod clocks;
mod commit;
mod common;
mod consumers;
mod coordination;
mod explain;
mod fake_run;
mod gossip;
mod hunt;
mod load;
mod merge;
mod predicates;
mod programs;
mod quorum;
mod raft;
mod regions;
mod stop;
mod untraced;
