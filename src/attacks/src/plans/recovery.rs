//! The time that a Raft gets to recover from its faults.

use model::scenario::Scenario;

use crate::schedules::deadline;

/// Moves the end of a run to the time by which the cluster has to have recovered.
pub(crate) fn with_time_to_recover<C>(scenario: Scenario<C>) -> Scenario<C> {
    Scenario { until: deadline(&scenario.script), ..scenario }
}
