//! The standard client, except that it ignores servers whose epoch is older than the latest it has seen.

use model::client::{self, ClientContext, ClientProtocol, PendingOp, ServerReply};
use model::op::Op;
use model::process::RoleHandler;
use sim::{OpId, ProcessId};

use crate::{BackupProcess, Ctx, Message, Note, Timer};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client {
    pub base_client: client::Client,
    /// The latest epoch seen, or 0 if none.
    pub latest_epoch: u64,
}

impl RoleHandler<BackupProcess> for Client {
    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        // Epoch 0 means that the sender gave no epoch.
        if let Message::ClientReply { epoch, .. } | Message::NotPrimary { epoch, .. } = message
            && epoch != 0
        {
            if epoch < self.latest_epoch {
                ctx.note(Note::ClientIgnoresStaleServer { server: from, epoch, latest_epoch: self.latest_epoch });
                return;
            }
            self.latest_epoch = epoch;
        }
        self.base_client.on_message(from, message, ctx);
    }

    fn start(&mut self, ctx: &mut Ctx<'_>) {
        self.base_client.start(ctx);
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        self.base_client.on_timer(timer, ctx);
    }

    fn on_request(&mut self, op: Op, ctx: &mut Ctx<'_>) {
        self.base_client.on_request(op, ctx);
    }
}

impl ClientProtocol for BackupProcess {
    const NEXT_OP_TIMER: Timer = Timer::NextClientOp;
    const RETRY_TIMER: Timer = Timer::ClientRetry;
    const GIVE_UP_TIMER: Timer = Timer::ClientOpTimeout;

    fn build_request(pending: &PendingOp, _carried: &ClientContext<'_>) -> Message {
        Message::ClientRequest { id: pending.id, op: pending.op.clone() }
    }

    fn decode_reply(message: Message) -> Option<(OpId, ServerReply)> {
        match message {
            Message::ClientReply { id, outcome, .. } => Some((id, ServerReply::Completed(outcome))),
            Message::NotPrimary { id, primary, .. } => Some((id, ServerReply::Redirect(primary))),
            _ => None,
        }
    }

    fn switch_server_note(id: OpId, server: ProcessId, after_silence: bool) -> Note {
        Note::ClientSwitchesServer { id, server, after_timeout: after_silence }
    }

    fn queue_full_note(op: Op) -> Note {
        Note::ClientQueueFull { op }
    }
}
