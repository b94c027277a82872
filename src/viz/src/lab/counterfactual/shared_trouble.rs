//! Trouble that a run has without the reader's change too, so that the change mustn't pass for its cause.

use model::view::service::{Operation, ServiceNews, ServiceState, Whole};
use sim::ProcessId;

use crate::lab::service::ServiceReport;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SharedTrouble {
    pub(crate) operation: Operation,
    /// Empty if it affects everyone.
    pub(crate) clients: Vec<ProcessId>,
    /// How the baseline fares.
    pub(crate) plight: Plight,
}

/// The ways in which a service can be in trouble. A wait isn't one, because in the baseline it may be about to end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Plight {
    Stopped,
    Refused,
    Failing,
    MostlyFailing,
    /// It works for no larger a share than in the reader's run.
    Degraded,
}

impl Plight {
    fn of(news: &ServiceNews) -> Option<Self> {
        let seen = &news.fact.seen;
        match (seen.unserved(), seen.succeeded) {
            _ if news.fact.is_forecast() => (news.fact.state == ServiceState::Stopped).then_some(Self::Stopped),
            (1.., 0) if seen.period.is_none() && seen.timed_out == 0 => Some(Self::Refused),
            (1.., 0) => Some(Self::Failing),
            _ => seen.is_mostly_unserved().then_some(Self::MostlyFailing),
        }
    }
}

fn is_as_degraded(own: ServiceState, baseline: ServiceState) -> bool {
    matches!(
        (own, baseline),
        (ServiceState::Degraded { percent_working: own, of }, ServiceState::Degraded { percent_working, of: other })
            if of == other && of != Whole::Requests && percent_working <= own
    )
}

impl SharedTrouble {
    /// Returns `None` unless the baseline leaves the same people unserved.
    pub(super) fn of(own: &ServiceNews, report: &ServiceReport) -> Option<Self> {
        let baseline = &report.news;
        let degraded = || is_as_degraded(own.fact.state, baseline.fact.state).then_some(Plight::Degraded);
        let (plight, operation) = (Plight::of(own).and(Plight::of(baseline)).or_else(degraded)?, own.fact.operation);
        // Counts of everyone's requests may have no failure of this client.
        let is_hit = |client: &ProcessId| match baseline.affected[..] {
            [] if baseline.fact.is_forecast() => true,
            [] => report.service.facts.iter().any(|fact| fact.client == Some(*client) && fact.is_troubled()),
            _ => baseline.affected.contains(client),
        };
        let hits_the_same =
            if own.affected.is_empty() { baseline.affected.is_empty() } else { own.affected.iter().all(is_hit) };
        (hits_the_same && operation == baseline.fact.operation).then(|| Self {
            operation,
            clients: own.affected.clone(),
            plight,
        })
    }
}
