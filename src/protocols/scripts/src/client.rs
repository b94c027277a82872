//! A client that never gives up. It has one request open at a time, and repeats it with the same id until it is answered.

use std::collections::VecDeque;
use std::rc::Rc;

use model::client::{QUEUED_REQUESTS_MAX, generate_op};
use model::op::{Op, OpKind, Outcome};
use model::process::RoleHandler;
use model::scenario::ClientConfig;
use sim::{OpId, ProcessId};

use crate::service::{ABORTED, Request};
use crate::value::missing_items;
use crate::{Cluster, Ctx, Message, Note, ScriptsProcess, Service, Timer, Value};

#[derive(Clone, Debug)]
pub struct Client {
    position: u8,
    service: Service,
    config: Rc<ClientConfig>,
    near: Vec<ProcessId>,
    /// The index in `near` of the node that it asks. It moves on after silence.
    rotation: usize,
    /// The number of requests that it has begun.
    pub started: u32,
    generated: u32,
    pub pending: Option<Request>,
    /// The number of answered requests, and the latest answer.
    pub answered: (u32, Value),
    /// A request that was answered, but not to its satisfaction. It is sent anew after a pause.
    pub(crate) unsatisfied: Option<Request>,
    /// The items of its acknowledged orders.
    pub(crate) ordered_items: Vec<Value>,
    /// Those that it hasn't seen listed.
    pub(crate) unlisted_items: Vec<Value>,
    queue: VecDeque<Request>,
}

/// Returns the position among the clients of the one that made a request id, such as `b7`.
pub(crate) fn position_in_id(id: &str) -> Option<u8> {
    let (letter, number) = id.split_at_checked(1)?;
    number.parse::<u32>().ok().and(letter.bytes().next()?.checked_sub(b'a'))
}

impl Client {
    pub fn new(position: u8, config: &ClientConfig, cluster: &Cluster) -> Self {
        let near: Vec<ProcessId> = match &config.linked_servers[..] {
            [] => (0..cluster.node_count).map(ProcessId).collect(),
            some => some.to_vec(),
        };
        Self {
            position,
            service: cluster.config.service,
            config: Rc::new(config.clone()),
            rotation: usize::from(position) % near.len(),
            near,
            started: 0,
            generated: 0,
            pending: None,
            answered: (0, Value::Unit),
            unsatisfied: None,
            ordered_items: Vec::new(),
            unlisted_items: Vec::new(),
            queue: VecDeque::new(),
        }
    }

    /// Returns the node that it asks.
    pub fn target(&self) -> ProcessId {
        self.pending.as_ref().and_then(Request::fixed_node).unwrap_or(self.near[self.rotation])
    }

    /// Makes a node the one that it asks, if it has a link to it.
    pub fn set_target(&mut self, node: ProcessId) {
        self.rotation = self.near.iter().position(|near| *near == node).unwrap_or(self.rotation);
    }

    fn letter(&self) -> String {
        char::from(b'a' + self.position).to_string()
    }

    pub fn request_id(&self) -> String {
        self.letter() + &self.started.to_string()
    }

    pub const fn is_busy(&self) -> bool {
        self.pending.is_some() || self.unsatisfied.is_some()
    }

    fn begin(&mut self, request: Request, ctx: &mut Ctx<'_>) {
        self.started += 1;
        ctx.invoke(OpId { client: ctx.id(), seq: self.started }, request.to_op());
        self.pending = Some(request);
        self.ask(ctx);
    }

    /// Sends its open request, if it has one.
    pub fn ask(&self, ctx: &mut Ctx<'_>) {
        let Some((op, argument)) = self.pending.as_ref().map(Request::parts) else { return };
        let mut fields = vec![
            ("client", Value::text(&self.letter())),
            ("id", Value::text(&self.request_id())),
            ("op", Value::text(op)),
            ("seq", Value::Int(self.started.into())),
        ];
        if let Some(argument) = argument {
            fields.insert(fields.partition_point(|(key, _)| *key < argument.0), argument);
        }
        ctx.send(self.target(), Message::Request(Value::map(fields)));
        ctx.set_timer(Timer::Retry, self.config.timeout);
    }

    /// Takes an answer in. Returns whether the client has what it wanted, or else has to try again.
    fn is_satisfied_by(&mut self, request: &Request, answer: &Value) -> bool {
        match (request, answer) {
            (Request::Transfer(_), _) => answer.as_text() != Some(ABORTED),
            (Request::Order(item), _) => {
                self.ordered_items.push(item.clone());
                self.unlisted_items.push(item.clone());
                true
            }
            (Request::List, Value::List(items)) => {
                self.unlisted_items = missing_items(&self.ordered_items, items)
                    .into_iter()
                    .filter(|item| self.unlisted_items.contains(item))
                    .collect();
                self.unlisted_items.is_empty()
            }
            _ => true,
        }
    }

    fn generate(&mut self, ctx: &mut Ctx<'_>) {
        let kinds = &self.config.op_kinds;
        let kind = kinds.get(self.generated as usize % kinds.len().max(1)).copied().unwrap_or(OpKind::Put);
        self.generated += 1;
        self.begin(self.service.request(&generate_op(kind, "x", None, self.generated)), ctx);
    }
}

impl RoleHandler<ScriptsProcess> for Client {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        if let Some(interval) = self.config.op_interval {
            ctx.set_timer(Timer::NextOp, interval);
        }
    }

    fn on_request(&mut self, op: Op, ctx: &mut Ctx<'_>) {
        let request = self.service.request(&op);
        if !self.is_busy() {
            self.begin(request, ctx);
        } else if self.queue.len() < QUEUED_REQUESTS_MAX {
            self.queue.push_back(request);
        } else {
            ctx.note(Note::QueueFull);
        }
    }

    fn on_message(&mut self, _from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        let Message::Reply(id, answer) = message else { return };
        let is_awaited = *id == self.request_id();
        let Some(request) = self.pending.take_if(|_| is_awaited) else { return };
        let outcome = match &answer {
            _ if request.takes_any_reply() => Outcome::Written,
            Value::Unit => Outcome::Value(None),
            answer => Outcome::Value(Some(answer.words())),
        };
        ctx.complete(OpId { client: ctx.id(), seq: self.started }, outcome);
        let is_satisfied = self.is_satisfied_by(&request, &answer);
        self.answered = (self.started, answer);
        if !is_satisfied {
            self.unsatisfied = Some(request);
            ctx.set_timer(Timer::Retry, self.config.timeout);
        } else if let Some(next) = self.queue.pop_front() {
            self.begin(next, ctx);
        } else {
            ctx.cancel_timer(Timer::Retry);
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        if timer == Timer::NextOp {
            self.start(ctx);
            if !self.is_busy() {
                self.generate(ctx);
            }
        } else if let Some(request) = self.unsatisfied.take() {
            self.begin(request, ctx);
        } else {
            self.rotation = (self.rotation + 1) % self.near.len();
            self.ask(ctx);
        }
    }
}
