//! Wraps the shared client with a clock. It passes on the stamps it receives, so that a write that follows a read is
//! stamped as later than the value read.

use std::sync::Arc;

use model::client::{self, ClientContext, ClientProtocol, PendingOp, ServerReply};
use model::op::Op;
use model::process::RoleHandler;
use sim::{OpId, ProcessId};

use crate::causal_history::CausalHistory;
use crate::config::ClocksConfig;
use crate::message::{Message, MessageBody};
use crate::note::Note;
use crate::stamp::{Clock, Stamp};
use crate::step_record::StepRecord;
use crate::{ClocksProcess, Ctx, Timer, vector_slot};

#[derive(Clone, Debug)]
pub struct Client {
    pub base_client: client::Client,
    /// Reads the wall clock only for wall-clock stamps, and no decision depends on those.
    pub clock: Clock,
    pub last_step_record: StepRecord,
    id: ProcessId,
    config: Arc<ClocksConfig>,
    past: CausalHistory,
}

impl Client {
    pub fn new(id: ProcessId, process_count: u8, config: Arc<ClocksConfig>, base_client: client::Client) -> Self {
        let clock = Clock::new(vector_slot(id, &config), false, Stamp::initial(config.timestamp_kind, process_count));
        let (last_step_record, past) = (StepRecord::default(), CausalHistory::empty(process_count));
        Self { base_client, clock, last_step_record, id, config, past }
    }

    fn begin_step(&mut self, ctx: &Ctx<'_>) {
        self.last_step_record = StepRecord::begin_step(self.id, &mut self.past, ctx);
    }

    /// Stamps the outgoing messages.
    fn finish_step(&mut self, ctx: &mut Ctx<'_>) {
        let wall = ctx.wall_clock_us();
        for message in ctx.outgoing() {
            if !self.config.broken_rules.no_tick_on_write_or_send {
                self.clock.tick(wall);
            }
            self.last_step_record.event_stamps.push(self.clock.latest_stamp.clone());
            (message.stamp, message.causal_history) = (Some(self.clock.latest_stamp.clone()), self.past.clone());
        }
    }
}

impl RoleHandler<ClocksProcess> for Client {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        self.base_client.start(ctx);
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        let Some(stamp) = message.stamp.clone() else { return };
        self.past.join(&message.causal_history);
        self.begin_step(ctx);
        if self.config.broken_rules.clients_drop_timestamps || self.config.broken_rules.no_merge_on_receive {
            self.clock.tick(ctx.wall_clock_us());
        } else {
            self.clock.merge_and_tick(&stamp, ctx.wall_clock_us());
        }
        self.last_step_record.event_stamps.push(self.clock.latest_stamp.clone());
        self.last_step_record.received_stamp = Some((from, stamp));
        ctx.note(Note::ClockAdvancedOnReceive(self.clock.latest_stamp.clone()));
        self.base_client.on_message(from, message, ctx);
        self.finish_step(ctx);
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        self.begin_step(ctx);
        self.base_client.on_timer(timer, ctx);
        self.finish_step(ctx);
    }

    fn on_request(&mut self, op: Op, ctx: &mut Ctx<'_>) {
        self.begin_step(ctx);
        self.base_client.on_request(op, ctx);
        self.finish_step(ctx);
    }
}

impl ClientProtocol for ClocksProcess {
    const NEXT_OP_TIMER: Timer = Timer::ClientNextOp;
    const RETRY_TIMER: Timer = Timer::ClientRetry;
    const GIVE_UP_TIMER: Timer = Timer::ClientGiveUp;

    fn build_request(pending: &PendingOp, _context: &ClientContext<'_>) -> Message {
        MessageBody::Request { id: pending.id, op: pending.op.clone() }.into()
    }

    fn decode_reply(message: Message) -> Option<(OpId, ServerReply)> {
        let MessageBody::Reply { id, outcome } = message.body else { return None };
        Some((id, ServerReply::Completed(outcome)))
    }

    fn switch_server_note(id: OpId, server: ProcessId, after_silence: bool) -> Note {
        Note::ClientSwitchedServer { id, server, after_timeout: after_silence }
    }

    fn queue_full_note(op: Op) -> Note {
        Note::ClientQueueFull { op }
    }
}
