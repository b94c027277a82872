//! Generates random fault schedules from a seed.
//!
//! Each schedule uses about half of the allowed kinds of fault, so that those interact often instead of being crowded
//! out by the rest (swarm testing, Groce et al., ISSTA 2012). Most faults are healed after a while. The others are
//! healed at the start of the *quiet period* that ends the run, in which the cluster has to recover.

mod around_requests;
mod fault;
mod params;
mod random_times;

use model::scenario::Scheduled;

pub use params::ScheduleParams;

/// Generates a fault schedule in time order. It is the same on every platform.
pub fn generate_schedule(seed: u64, params: &ScheduleParams) -> Vec<Scheduled> {
    match &params.workload {
        Some(workload) => around_requests::generate(seed, params, workload),
        None => random_times::generate(seed, params),
    }
}
