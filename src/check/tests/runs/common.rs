//! Helpers shared by the hunt tests.

use check::hunt::{FailingRun, HuntOptions, HuntOutcome, hunt};
use registry::Scenario;

pub(crate) fn find_failure(scenario: &Scenario, options: &HuntOptions) -> Option<FailingRun> {
    match hunt(scenario, options, |_| {}).expect("the scenario is valid") {
        HuntOutcome::Clean(_) => None,
        HuntOutcome::Found(failure) => Some(*failure),
    }
}
