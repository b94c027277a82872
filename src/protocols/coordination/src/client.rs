//! A client runs operations one at a time through its own session. [`crate::command`] defines their meaning.
//!
//! If there are shops, the first client is their operator, and its writes of the price are rolled out. A client near
//! shops is a customer: it has no session, and each of its reads fetches a page from the next of those shops.

use std::sync::Arc;

use model::client::QUEUED_REQUESTS_MAX;
use model::op::{Op, OpKind, Outcome};
use model::process::RoleHandler;
use model::protocol_view::ClientDisplay;
use model::scenario::ClientConfig;
use sim::{OpId, ProcessId};

use crate::command::{Command, Decoded, PRICE, decode, set_price, workload_op};
use crate::rollout::Rollout;
use crate::store::{CallResult, StoreCall};
use crate::{
    CoordinationConfig, CoordinationProcess, Ctx, Message, Note, PriceDelivery, ProcessIdLayout, Role, Session, Timer,
};

#[derive(Clone, Debug)]
pub struct Client {
    /// Never started for a customer.
    pub session: Session,
    /// Set only for the operator.
    pub price_rollout: Option<Rollout>,
    pub op_counts: ClientDisplay,
    /// The shop and price of a customer's latest pages, oldest first.
    pub recent_prices_seen: Vec<(ProcessId, i64)>,
    /// The operation in flight, followed by those waiting.
    queue: Vec<Op>,
    /// The number of operations started.
    started: u32,
    /// The number of operations that it generated itself.
    generated: u32,
    is_customer: bool,
    settings: ClientConfig,
    config: Arc<CoordinationConfig>,
}

const PAGES_MAX: usize = 4;

impl Client {
    pub fn new(nth: u8, layout: ProcessIdLayout, config: Arc<CoordinationConfig>, settings: &ClientConfig) -> Self {
        let is_customer = settings.linked_servers.first().is_some_and(|near| layout.role_of(*near) != Role::Server);
        let all = || (0..layout.server_count).map(ProcessId).collect();
        let servers = if settings.linked_servers.is_empty() { all() } else { settings.linked_servers.clone() };
        Self {
            session: Session::new(servers, nth, Arc::clone(&config)),
            price_rollout: (nth == 0 && layout.shop_count > 0).then(|| Rollout::new(layout, Arc::clone(&config))),
            op_counts: ClientDisplay { target_server: None, acked_ops: 0, timed_out_ops: 0, failed_ops: 0 },
            recent_prices_seen: Vec::new(),
            queue: Vec::new(),
            started: 0,
            generated: 0,
            is_customer,
            settings: settings.clone(),
            config,
        }
    }

    /// Returns the server or shop that gets its next request.
    pub fn next_request_target(&self) -> ProcessId {
        let near = &self.settings.linked_servers;
        let completed = self.started as usize - usize::from(!self.queue.is_empty());
        if self.is_customer { near[completed % near.len()] } else { self.session.current_server() }
    }

    /// Generates the next operation, unless one is in flight. A price change is generated either way.
    fn generate_op(&mut self, ctx: &mut Ctx<'_>) {
        let ClientConfig { op_interval: write_every, op_kinds: ref does, .. } = self.settings;
        if let Some(every) = write_every {
            ctx.set_timer(Timer::NextOp, every);
        }
        let kind = does.get(self.generated as usize % does.len().max(1)).copied().unwrap_or(OpKind::Put);
        let sets_price = kind == OpKind::Put && self.price_rollout.is_some();
        if self.queue.is_empty() || sets_price {
            self.generated += 1;
            let value = self.config.initial_price + self.generated;
            let op = match kind {
                _ if self.is_customer => Op::Get { key: PRICE.to_owned() },
                _ if sets_price => set_price(value.into()),
                _ => workload_op(kind, value.to_string()),
            };
            self.on_request(op, ctx);
        }
    }

    fn push(&mut self, op: Op, ctx: &mut Ctx<'_>) {
        self.queue.push(op);
        if self.queue.len() == 1 {
            self.start_next(ctx);
        }
    }

    fn start_next(&mut self, ctx: &mut Ctx<'_>) {
        let Some(op) = self.queue.first().cloned() else { return };
        self.started += 1;
        let id = OpId { client: ctx.id(), seq: self.started };
        ctx.invoke(id, op.clone());
        ctx.set_timer(Timer::OpTimeout, self.settings.timeout);
        let Decoded { command, call } = decode(&op);
        if let Some(outcome) = self.run_locally(&command) {
            return self.complete(outcome, ctx);
        }
        match call {
            Some(StoreCall::Read(key, _)) if self.is_customer && key == PRICE => {
                ctx.send(self.next_request_target(), Message::ShopPageRequest(id));
            }
            Some(call) if !self.is_customer => self.session.call(call, ctx),
            _ => self.complete(Outcome::Refused, ctx),
        }
    }

    /// Runs an operator command that needs no server. Returns `None` for any other command.
    fn run_locally(&mut self, command: &Command<'_>) -> Option<Outcome> {
        let rollout = self.price_rollout.as_mut()?;
        let by_script = self.config.price_delivery == PriceDelivery::PushByScript;
        let done = match *command {
            Command::SetCanaries(shops) => shops.map(|shops| rollout.canary_shop_count = shops),
            Command::SetBakeTime(bake) => bake.map(|bake| rollout.bake_time = bake),
            Command::SetPrice(price) if by_script => price.map(drop),
            Command::StagePrice(_) if by_script => None,
            _ => return None,
        };
        Some(if done.is_some() { Outcome::Written } else { Outcome::Refused })
    }

    fn complete(&mut self, outcome: Outcome, ctx: &mut Ctx<'_>) {
        if self.queue.is_empty() {
            return;
        }
        let op = self.queue.remove(0);
        self.queue.extend(self.price_rollout.as_mut().and_then(|rollout| rollout.on_outcome(op, &outcome, ctx)));
        match outcome {
            Outcome::Unknown => self.op_counts.timed_out_ops += 1,
            Outcome::Refused => self.op_counts.failed_ops += 1,
            _ => self.op_counts.acked_ops += 1,
        }
        ctx.complete(OpId { client: ctx.id(), seq: self.started }, outcome);
        ctx.cancel_timer(Timer::OpTimeout);
        self.start_next(ctx);
    }
}

impl RoleHandler<CoordinationProcess> for Client {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        if !self.is_customer {
            self.session.start(ctx);
        }
        if let Some(every) = self.settings.op_interval {
            ctx.set_timer(Timer::NextOp, every);
        }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        match (&message, &mut self.price_rollout) {
            (Message::ZeroPriceSale, Some(rollout)) => rollout.on_giveaway(from, ctx),
            (&Message::ShopPageResponse(id, price), _) if id.seq == self.started && !self.queue.is_empty() => {
                if self.recent_prices_seen.len() == PAGES_MAX {
                    self.recent_prices_seen.remove(0);
                }
                self.recent_prices_seen.push((from, price));
                self.complete(Outcome::Value(Some(price.to_string())), ctx);
            }
            _ => {
                let update = self.session.on_message(from, &message, ctx);
                if let (Some(answer), Some(op)) = (update.answer, self.queue.first()) {
                    self.complete(outcome(op, answer), ctx);
                } else if update.expired {
                    self.complete(Outcome::Unknown, ctx);
                }
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        match timer {
            Timer::NextOp => self.generate_op(ctx),
            Timer::OpTimeout => {
                self.session.give_up();
                self.complete(Outcome::Unknown, ctx);
            }
            Timer::NextRolloutStage | Timer::PriceRollbackDue => {
                if let Some(op) = self.price_rollout.as_mut().and_then(|rollout| rollout.on_timer(timer, ctx)) {
                    self.push(op, ctx);
                }
            }
            _ => self.session.on_timer(timer, ctx),
        }
    }

    fn on_request(&mut self, op: Op, ctx: &mut Ctx<'_>) {
        if self.queue.len() > QUEUED_REQUESTS_MAX {
            return ctx.note(Note::ClientQueueFull);
        }
        let staged = match (&mut self.price_rollout, decode(&op).command) {
            (Some(rollout), Command::SetPrice(Some(price))) => rollout.begin(price, ctx),
            _ => None,
        };
        self.push(staged.unwrap_or(op), ctx);
    }
}

fn outcome(op: &Op, answer: CallResult) -> Outcome {
    let reads_version = decode(op).command == Command::ReadVersion;
    match answer {
        CallResult::Succeeded | CallResult::SessionOpened(_) => Outcome::Written,
        CallResult::ChildCreated(number) => Outcome::Value(Some(number.to_string())),
        CallResult::Value(found) if reads_version => {
            Outcome::Value(Some(found.map_or(0, |(_, version)| version).to_string()))
        }
        CallResult::Value(found) => Outcome::Value(found.map(|(value, _)| value)),
        CallResult::Children(numbers) => {
            let numbers: Vec<String> = numbers.iter().map(u32::to_string).collect();
            Outcome::Value((!numbers.is_empty()).then(|| numbers.join(", ")))
        }
        CallResult::VersionConflict(version) => Outcome::ConditionFailed(Some(version.to_string())),
        CallResult::SessionExpired => Outcome::Refused,
    }
}
