//! A client of the counter, which can be told which server to ask.

use std::rc::Rc;

use model::Op;
use model::process::RoleHandler;
use protocol_scripts::{self as scripts, ScriptsProcess, Service};
use sim::{Context, Effect, ProcessId};

use crate::message::Message;
use crate::{Cluster, Ctx, Note, OwnRaftProcess, Timer};

#[derive(Clone, Debug)]
pub struct Client {
    cluster: Rc<Cluster>,
    pub inner: scripts::Client,
}

impl Client {
    pub(crate) fn new(position: u8, cluster: Rc<Cluster>) -> Self {
        let inner = scripts::Client::new(position, &cluster.clients[usize::from(position)], &cluster.scripts);
        Self { cluster, inner }
    }

    fn step(&mut self, ctx: &mut Ctx<'_>, handle: impl FnOnce(&mut scripts::Client, &mut Context<'_, ScriptsProcess>)) {
        for effect in ctx.run_nested(|nested| handle(&mut self.inner, nested)) {
            match effect {
                Effect::Send { to, msg } => ctx.send(to, Message::from_client(msg)),
                Effect::SetTimer { timer: timer @ scripts::Timer::Retry, after } => {
                    ctx.set_timer(Timer::Other(timer), self.cluster.config.timeout_delay(ctx.clock()) + after);
                }
                Effect::SetTimer { timer, after } => ctx.set_timer(Timer::Other(timer), after),
                Effect::CancelTimer { timer } => ctx.cancel_timer(Timer::Other(timer)),
                Effect::Note(note) => ctx.note(Note::Script(note)),
                Effect::Invoke { id, op } => ctx.invoke(id, op),
                Effect::Complete { id, outcome } => ctx.complete(id, outcome),
                Effect::Write(_) | Effect::Fsync | Effect::Crash => unreachable!("a client has no disk"),
            }
        }
    }
}

impl RoleHandler<OwnRaftProcess> for Client {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        self.step(ctx, scripts::Client::start);
    }

    /// A key that is a server's name sends the request there. If the same request is still open, that is a retry.
    fn on_request(&mut self, op: Op, ctx: &mut Ctx<'_>) {
        if let Some(server) = self.cluster.server_names.iter().position(|name| op.key() == Some(name)) {
            self.inner.set_target(ProcessId(server as u8));
            if self.inner.pending == Some(Service::Counter.request(&op)) {
                return self.step(ctx, |client, ctx| client.ask(ctx));
            }
        }
        self.step(ctx, |client, ctx| client.on_request(op, ctx));
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        if self.inner.pending.is_some()
            && matches!(&message.body, scripts::Message::Reply(id, _) if **id == self.inner.request_id())
        {
            self.inner.set_target(from);
        }
        self.step(ctx, |client, ctx| client.on_message(from, message.body, ctx));
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        if let Timer::Other(timer) = timer {
            self.step(ctx, |client, ctx| client.on_timer(timer, ctx));
        }
    }
}
