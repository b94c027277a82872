//! Follows the clients' requests through the trace, and finds out why each one failed.

use model::op::{OpKind, Outcome};
use model::view::Verdict;
use model::view::scene::dependencies::{CompletedRequest, FailureCause};
use sim::{Event, EventKind, OpId, ProcessId, Time};

use crate::note::RefusalReason;
use crate::{App, Note};

/// The requests in progress. A client has one at a time.
#[derive(Default)]
pub(super) struct Completions(Vec<OpenRequest>);

struct OpenRequest {
    id: OpId,
    from: Time,
    is_read: bool,
    cause: FailureCause,
    was_sent: bool,
}

pub(super) struct Completion {
    pub request: CompletedRequest,
    /// `None` if the database answered it.
    pub cause: Option<FailureCause>,
    /// Whether it left the browser.
    pub was_sent: bool,
}

/// Whether all the requests that a client generates are reads.
pub(super) fn only_reads(app: &App, client: ProcessId) -> bool {
    let kinds = &app.clients[usize::from(client.0 - app.node_count)].op_kinds;
    !kinds.is_empty() && kinds.iter().all(|kind| *kind == OpKind::Get)
}

impl Completions {
    /// Takes the next event, and returns the request that it completes.
    pub(super) fn observe(&mut self, event: &Event<App>) -> Option<Completion> {
        match &event.kind {
            EventKind::Invoked { id, op } => {
                let (is_read, cause) = (!op.is_write(), FailureCause::NoResponse);
                self.0.push(OpenRequest { id: *id, from: event.at, is_read, cause, was_sent: true });
            }
            EventKind::Noted(Note::RefusesRequest { id, why, .. }) => {
                self.0.iter_mut().rfind(|open| open.id == *id)?.cause = match *why {
                    RefusalReason::QueueFull { .. } | RefusalReason::PoolTimeout { .. } => FailureCause::PoolExhausted,
                    RefusalReason::DependencyUnavailable(node) | RefusalReason::DependencyTimeout(node, _) => {
                        FailureCause::Dependency(node)
                    }
                };
            }
            EventKind::Noted(Note::BlockedByDependency { dependency, .. }) => {
                let open = self.0.iter_mut().rfind(|open| Some(open.id.client) == event.process)?;
                (open.cause, open.was_sent) = (FailureCause::Dependency(*dependency), false);
            }
            EventKind::Completed { id, outcome } => {
                let place = self.0.iter().rposition(|open| open.id == *id)?;
                let OpenRequest { from, is_read, cause, was_sent, .. } = self.0.remove(place);
                let (verdict, cause) = match outcome {
                    Outcome::Refused => (Verdict::Failed, Some(cause)),
                    Outcome::Unknown => (Verdict::Unknown, Some(cause)),
                    Outcome::ConditionFailed(_) => (Verdict::Failed, None),
                    Outcome::Written | Outcome::Value(_) | Outcome::Siblings(_) => (Verdict::Ok, None),
                };
                let request = CompletedRequest { client: id.client, from, to: event.at, is_read, verdict };
                return Some(Completion { request, cause, was_sent });
            }
            _ => {}
        }
        None
    }
}
