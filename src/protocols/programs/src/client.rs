//! An open-loop client: like a crowd of customers, it places each order once, without waiting for earlier ones.

use model::choice::parse_choice;
use model::op::{Op, Outcome};
use model::protocol_view::ClientDisplay;
use sim::{OpId, ProcessId, Span};

use super::command::{self, Command};
use super::config::SERVICES_MAX;
use super::io::Io;
use super::message::{CustomerOrder, Failure, Request, Response};
use super::{CallMode, Message, Note, Programs, Timer};

/// The most orders that one command can place.
const BATCH_MAX: u32 = 100;

#[derive(Clone, Debug)]
pub(super) struct Client {
    pub(super) snapshot: ClientDisplay,
    /// The overrides of the call mode, by service.
    pub(super) call_modes: [Option<CallMode>; SERVICES_MAX],
    /// The sequence numbers of the orders that await a response.
    waiting: Vec<u32>,
    near: Vec<ProcessId>,
    /// Its index among the clients that interleave their order numbers, and their count. A client whose numbers are
    /// never stored or passed on, such as an operator, counts on its own.
    numbering: (u32, u32),
    every: Option<Span>,
    timeout: Span,
}

impl Client {
    pub(super) fn new(system: &Programs, nth: u8) -> Self {
        let (config, near) = (&system.clients[usize::from(nth)], system.near(nth.into()).to_vec());
        let code = &system.code;
        let needs_unique =
            |node: &ProcessId| code.config.service_index_of_node(*node).is_some_and(|it| code.needs_unique_orders(it));
        let shares = |nth: u8| system.near(nth.into()).iter().any(needs_unique);
        let sharing = |among: usize| (0..).take(among).map(|nth| u32::from(shares(nth))).sum();
        let target_server = near.first().copied();
        Self {
            snapshot: ClientDisplay { target_server, acked_ops: 0, timed_out_ops: 0, failed_ops: 0 },
            call_modes: [None; SERVICES_MAX],
            waiting: Vec::new(),
            near,
            numbering: if shares(nth) { (sharing(nth.into()), sharing(system.clients.len())) } else { (0, 1) },
            every: config.op_interval,
            timeout: config.timeout,
        }
    }

    pub(super) fn is_waiting(&self) -> bool {
        !self.waiting.is_empty()
    }

    pub(super) fn schedule_order(&self, io: &mut Io<'_, '_>) {
        let Some(every) = self.every else { return };
        let config = &io.code.config;
        let at_random = config
            .service_index_of_node(self.near[0])
            .is_some_and(|nth| config.service_by_index(nth).random_order_arrivals);
        let after = if at_random { exponential(every, io) } else { every };
        io.set_deadline(Timer::NextCustomerOrder, 0, after);
    }

    pub(super) fn on_request(&mut self, op: Op, io: &mut Io<'_, '_>) {
        let config = &io.code.config;
        match Command::decode(&op, |name| config.service_index_by_name(name).is_some()) {
            Command::Admin => {}
            Command::Read => complete_locally(op, Outcome::Refused, io),
            Command::NumberedOrder(_) => self.order(None, io),
            Command::PlaceOrders(count) => (0..count.min(BATCH_MAX)).for_each(|_| self.order(None, io)),
            Command::SetCallMode { service, mode } => {
                let policy = config.service_index_by_name(service).zip(parse_choice(&CallMode::NAMED, mode));
                if let Some((service, mode)) = policy {
                    self.call_modes[usize::from(service)] = Some(mode);
                }
                complete_locally(op, if policy.is_some() { Outcome::Written } else { Outcome::Refused }, io);
            }
            Command::Deploy { service, version } => {
                let is_callee =
                    |nth: &u8| self.near.iter().all(|node| config.service_index_of_node(*node) == Some(*nth));
                let service = config.service_index_by_name(service).filter(is_callee);
                match service.and_then(|nth| config.service_by_index(nth).version_named(version)) {
                    Some(version) => self.order(Some((version, op)), io),
                    None => complete_locally(op, Outcome::Refused, io),
                }
            }
        }
    }

    pub(super) fn on_message(&mut self, message: Message, io: &mut Io<'_, '_>) {
        if let Message::Response { seq, response } = message {
            self.end(seq, response, io);
        }
    }

    pub(super) fn on_timer(&mut self, timer: Timer, seq: u32, io: &mut Io<'_, '_>) {
        if timer == Timer::OrderTimeout {
            self.end(seq, Response::Failed(Failure::Timeout(self.node(seq)), true), io);
        } else {
            self.order(None, io);
            self.schedule_order(io);
        }
    }

    fn number(&self, seq: u32) -> u32 {
        (seq - 1) * self.numbering.1 + self.numbering.0 + 1
    }

    fn node(&self, seq: u32) -> ProcessId {
        self.near[(seq as usize - 1) % self.near.len()]
    }

    fn order(&mut self, version: Option<(u8, Op)>, io: &mut Io<'_, '_>) {
        let (seq, (version, op)) = (io.next_seq(), version.unzip());
        let (number, node) = (self.number(seq), self.node(seq));
        let op = op.unwrap_or_else(|| command::encode_order(number));
        io.ctx.invoke(OpId { client: io.ctx.id(), seq }, op);
        let order = CustomerOrder { number, field_names: Vec::new(), call_mode_overrides: self.call_modes };
        io.ctx.send(node, Message::Request { seq, request: Request::RunProgram(order, version) });
        io.set_deadline(Timer::OrderTimeout, seq, self.timeout);
        self.waiting.push(seq);
    }

    fn end(&mut self, seq: u32, response: Response, io: &mut Io<'_, '_>) {
        let Some(index) = self.waiting.iter().position(|other| *other == seq) else { return };
        self.waiting.remove(index);
        let (count, outcome) = match response {
            Response::Success | Response::RowValue(..) => (&mut self.snapshot.acked_ops, Outcome::Written),
            Response::DeclinedByBusinessRule | Response::Failed(_, false) => {
                (&mut self.snapshot.failed_ops, Outcome::Refused)
            }
            Response::Failed(_, true) => (&mut self.snapshot.timed_out_ops, Outcome::Unknown),
        };
        *count += 1;
        io.cancel_deadline(Timer::OrderTimeout, seq);
        io.note(Note::ClientOrderFinished(self.number(seq), self.node(seq), response));
        io.ctx.complete(OpId { client: io.ctx.id(), seq }, outcome);
    }
}

/// Records an operation that completes without a request.
fn complete_locally(op: Op, outcome: Outcome, io: &mut Io<'_, '_>) {
    let id = OpId { client: io.ctx.id(), seq: io.next_seq() };
    io.ctx.invoke(id, op);
    io.ctx.complete(id, outcome);
}

/// Draws an exponentially distributed span using only comparisons (von Neumann, "Various techniques used in connection
/// with random digits", 1951): a descending run of draws has odd length with probability e^-first.
fn exponential(mean: Span, io: &mut Io<'_, '_>) -> Span {
    let mut wholes = 0;
    loop {
        let first = io.draw(mean.0);
        let (mut latest, mut odd) = (first, true);
        loop {
            let next = io.draw(mean.0);
            if next >= latest {
                break;
            }
            (latest, odd) = (next, !odd);
        }
        if odd {
            return Span(wholes + first.max(1));
        }
        wholes += mean.0;
    }
}
