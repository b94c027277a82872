//! A dependency, such as DNS: it answers every lookup at once.

use model::op::Admin;
use model::process::RoleHandler;
use sim::ProcessId;

use crate::{AppProcess, Ctx, Message, NodeRole, Note};

/// A dependency. It has no state.
#[derive(Clone, Debug)]
pub struct DependencyServer;

impl RoleHandler<AppProcess> for DependencyServer {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        ctx.note(Note::Booted { role: NodeRole::Dependency, boot_count: 1 });
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        if let Message::DependencyLookup { request_seq: request } = message {
            ctx.send(from, Message::LookupReply { request_seq: request });
        }
    }

    fn on_admin(&mut self, admin: Admin, ctx: &mut Ctx<'_>) {
        ctx.note(Note::RefusesAdminOp { admin });
    }
}
