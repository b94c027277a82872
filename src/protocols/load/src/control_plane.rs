//! The control plane: starts one spare for each unhealthy node of a client, and reports when each is ready.
//!
//! It acts only on request and persists nothing, because the spares track their own startup.

use std::sync::Arc;

use model::op::Op;
use model::process::RoleHandler;
use sim::ProcessId;

use super::message::{Message, ScalingMessage};
use super::{Ctx, LoadConfig};
use crate::{LoadProcess, Note};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ControlPlaneNode {
    config: Arc<LoadConfig>,
    /// The spares that have answered since the last request from a client.
    pub responding_spares: Vec<ProcessId>,
    /// The round-robin cursor over the spares. One that doesn't answer waits for its next turn.
    turn: usize,
    /// The clients to notify when a spare is ready.
    clients: Vec<ProcessId>,
}

impl ControlPlaneNode {
    pub(super) fn new(config: Arc<LoadConfig>) -> Self {
        Self { config, responding_spares: Vec::new(), turn: 0, clients: Vec::new() }
    }
}

impl RoleHandler<LoadProcess> for ControlPlaneNode {
    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        let once = |all: &mut Vec<ProcessId>| all.extend((!all.contains(&from)).then_some(from));
        match message {
            Message::Scaling(ScalingMessage::NeedSpares { count, pool_size }) => {
                once(&mut self.clients);
                let spares = self.config.tiers[0].nodes.get(usize::from(pool_size)..).unwrap_or_default();
                let mut asked = core::mem::take(&mut self.responding_spares);
                for _ in spares {
                    if asked.len() >= count.into() {
                        break;
                    }
                    let spare = spares[self.turn % spares.len()];
                    self.turn += 1;
                    asked.extend((!asked.contains(&spare)).then_some(spare));
                }
                for spare in asked {
                    ctx.send(spare, Message::Scaling(ScalingMessage::StartSpare));
                }
            }
            Message::Scaling(ScalingMessage::SpareStatus { ready }) => {
                once(&mut self.responding_spares);
                for client in self.clients.iter().filter(|_| ready) {
                    ctx.send(*client, Message::Scaling(ScalingMessage::SpareReady(from)));
                }
            }
            _ => {}
        }
    }

    fn on_request(&mut self, op: Op, ctx: &mut Ctx<'_>) {
        ctx.note(Note::OpRejected { op });
    }
}
