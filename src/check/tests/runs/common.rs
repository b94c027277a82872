//! Helpers shared by the hunt tests.

use check::hunt::{Found, Options, Outcome, hunt};
use registry::Scenario;

pub(crate) fn find_failure(scenario: &Scenario, options: &Options) -> Option<Found> {
    match hunt(scenario, options, |_| {}).expect("the scenario is valid") {
        Outcome::Clean(_) => None,
        Outcome::Found(failure) => Some(*failure),
    }
}
