//! The outages of each node, and the orders that needed the node during them.

use model::view::scene::{Outage, OutageImpact};
use sim::{Event, EventKind, ProcessId, Time};

use crate::message::{Failure, Message, Request, Response};
use crate::{Note, Programs, ProgramsConfig};

#[derive(Default)]
pub(super) struct Outages {
    /// Oldest first.
    all: Vec<(ProcessId, Outage)>,
    /// The orders that clients are waiting for.
    pending: Vec<PendingOrder>,
}

struct PendingOrder {
    client: ProcessId,
    number: u32,
    placed_at: Time,
    /// The node that was last called for it, until that call ends.
    callee: Option<ProcessId>,
}

impl Outages {
    pub(super) fn of(&self, node: ProcessId) -> Vec<Outage> {
        self.all.iter().filter(|(id, _)| *id == node).map(|(_, outage)| *outage).collect()
    }

    pub(super) fn add(&mut self, system: &Programs, event: &Event<Programs>) {
        let (Some(process), at) = (event.process, event.at) else { return };
        match &event.kind {
            EventKind::Crashed { .. } | EventKind::Paused { .. } if self.first_since(process, at).is_none() => {
                self.all.push((process, Outage { from: at, to: None, impact: OutageImpact::default() }));
            }
            EventKind::Restarted { .. } | EventKind::Resumed { .. }
                if let Some(outage) = self.first_since(process, at) =>
            {
                outage.to = Some(at);
            }
            EventKind::Sent {
                to, message: Message::Request { request: Request::RunProgram(order, _), .. }, ..
            } => {
                if process.0 >= system.nodes {
                    self.pending.push(PendingOrder {
                        client: process,
                        number: order.number,
                        placed_at: at,
                        callee: None,
                    });
                } else {
                    self.set_callee(order.number, Some(*to));
                }
            }
            EventKind::Noted(note) => _ = self.add_note(&system.code.config, at, process, note),
            _ => {}
        }
    }

    fn add_note(&mut self, config: &ProgramsConfig, at: Time, who: ProcessId, note: &Note) -> Option<()> {
        match note {
            Note::RequestFinished { order_number, .. } => self.set_callee(*order_number, None),
            Note::ClientOrderFinished(number, front, response) => {
                let index = self.pending.iter().position(|it| (it.client, it.number) == (who, *number))?;
                let order = self.pending.remove(index);
                let Response::Failed(Failure::Timeout(silent), _) = response else { return None };
                // A client can give up on a healthy service that is itself still waiting.
                let is_waiting = silent == front && self.first_since(*front, order.placed_at).is_none();
                self.first_since(if is_waiting { order.callee? } else { *silent }, order.placed_at)?.impact.failed += 1;
            }
            Note::SoftDependencyFailed(Failure::Timeout(silent)) => {
                let timeout = config.service_by_index(config.service_index_of_node(who)?).outgoing_call_timeout;
                self.first_since(*silent, at - timeout)?.impact.skipped += 1;
            }
            Note::MessageEnqueued { service_index, .. } => {
                let [consumer] = config.service_by_index(*service_index).instance_nodes[..] else { return None };
                self.first_since(consumer, at)?.impact.delayed += 1;
            }
            _ => {}
        }
        Some(())
    }

    fn set_callee(&mut self, number: u32, callee: Option<ProcessId>) {
        if let Some(order) = self.pending.iter_mut().rfind(|order| order.number == number) {
            order.callee = callee;
        }
    }

    /// Returns a node's first outage that was not over at a time.
    fn first_since(&mut self, node: ProcessId, since: Time) -> Option<&mut Outage> {
        let found = self.all.iter_mut().find(|(id, outage)| *id == node && outage.to.is_none_or(|to| to > since));
        found.map(|(_, outage)| outage)
    }
}
