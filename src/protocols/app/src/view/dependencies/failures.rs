//! Joins failed requests into periods with one cause.

use model::view::scene::dependencies::{FailureCause, FailurePeriod};
use sim::Time;

use crate::view::completions::Completion;
use crate::{App, LookupSchedule};

pub(super) struct Failures<'a> {
    pub periods: Vec<FailurePeriod>,
    app: &'a App,
    now: Time,
    /// The reason why each client's requests are failing, if they are.
    causes: Vec<Option<FailureCause>>,
}

impl<'a> Failures<'a> {
    pub(super) fn new(app: &'a App, now: Time) -> Self {
        Self { periods: Vec::new(), app, now, causes: vec![None; app.clients.len()] }
    }

    pub(super) fn observe(&mut self, end: &Completion) {
        let client = usize::from(end.request.client.0 - self.app.node_count);
        let spares_reads = matches!(self.causes[client], Some(FailureCause::Dependency(id))
            if self.app.dependency_config(id).is_some_and(|it| it.lookup_schedule == LookupSchedule::EachWrite));
        if !(spares_reads && end.request.is_read && end.cause.is_none()) {
            self.set_cause(client, end.cause, end.request.from);
        }
        // A client that sends only on command says nothing about the time between its requests.
        if self.app.clients[client].op_interval.is_none() {
            self.set_cause(client, None, end.request.to);
        }
    }

    fn set_cause(&mut self, client: usize, new: Option<FailureCause>, at: Time) {
        if let Some(cause) = new.filter(|_| !self.causes.contains(&new)) {
            if let Some(period) = self.periods.iter_mut().rfind(|it| it.cause == cause).filter(|it| it.to >= at) {
                period.to = self.now;
            } else {
                let place = self.periods.partition_point(|it| it.from <= at);
                self.periods.insert(place, FailurePeriod { from: at, to: self.now, cause });
            }
        }
        let old = core::mem::replace(&mut self.causes[client], new);
        if let Some(cause) = old.filter(|_| !self.causes.contains(&old))
            && let Some(period) = self.periods.iter_mut().rfind(|it| it.cause == cause)
        {
            period.to = at.max(period.from);
        }
    }
}
