//! The services that a script can implement: their requests, and their sequential specifications.

use model::Op;
use model::system::{EVERY_REQUEST_ANSWERED, Workload};
use serde::{Deserialize, Serialize};
use sim::{ProcessId, Span};

use crate::Value;

/// Each bank's balance at the start.
const OPENING_BALANCE: i64 = 500;
pub(crate) const COMMITTED: &str = "committed";
pub(crate) const ABORTED: &str = "aborted";
/// Arguments, in no order. Twelve of the largest amount don't overdraw the payer.
const NUMBERS: [i64; 6] = [7, 3, 30, 10, 25, 1];
const ITEMS: [&str; 6] = ["lamp", "vase", "rug", "sofa", "desk", "mug"];
/// The time that every message of a repair takes, so that a fault hits the message that it is meant for.
pub const LATENCY: Span = Span::from_millis(10);
/// The time after the last fault by which every request needs an answer.
pub const ANSWER_WITHIN: Span = Span::from_secs(20);

model::named_enum! {
    /// The service that the nodes provide together.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub enum Service {
        /// A linearizable value. In a hunt, only the first client writes.
        #[default]
        Register = "register",
        /// A linearizable sum of deposits.
        Counter = "counter",
        /// Node 0 takes orders, and node 1 eventually lists each once.
        Orders = "orders",
        /// Node 0 takes transfers, which move money atomically from node 1 to node 2.
        Transfer = "transfer",
        /// All proposals are answered with the same proposed value.
        Consensus = "consensus",
    }
}

/// A client's request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Request {
    Write(Value),
    Read,
    Deposit(i64),
    Order(Value),
    List,
    Transfer(i64),
    /// The balance of node 1, which pays, or else of node 2.
    Balance {
        of_payer: bool,
    },
    Propose(Value),
}

impl Service {
    /// Returns the fewest nodes that it needs.
    pub(crate) const fn nodes_min(self) -> usize {
        match self {
            Self::Orders => 2,
            Self::Transfer => 3,
            Self::Register | Self::Counter | Self::Consensus => 1,
        }
    }

    /// Returns the names of as many clients as a hunt uses.
    pub const fn client_names(self) -> &'static [&'static str] {
        match self {
            Self::Register | Self::Consensus => &["Ana", "Ben", "Cem"],
            Self::Counter | Self::Orders | Self::Transfer => &["Ana", "Ben"],
        }
    }

    /// Returns a line for the script's author on each kind of request.
    pub const fn request_help(self) -> &'static [&'static str] {
        match self {
            Self::Register => &[
                "`\"write\"`, with `req.value`: any reply acknowledges it. Only one client writes, so `req.seq` orders the writes.",
                "`\"read\"`: reply with the latest value, or `()` if there is none.",
            ],
            Self::Counter => &[
                "`\"deposit\"`, with `req.amount`: any reply acknowledges it.",
                "`\"read\"`: reply with the sum of the deposits.",
            ],
            Self::Orders => &[
                "`\"order\"`, with `req.item`, goes to node 0: any reply acknowledges it.",
                "`\"list\"` goes to node 1: reply with an array of items. Every acknowledged order has to show up once, and stay. Two orders can be for the same item.",
            ],
            Self::Transfer => &[
                "`\"transfer\"`, with `req.amount`, goes to node 0: reply `\"committed\"` or `\"aborted\"`. After an abort, the client tries again with a new id.",
                "`\"balance\"` goes to node 1, which pays, or node 2, which is paid: reply with its balance. Each starts with 500.",
            ],
            Self::Consensus => &[
                "`\"propose\"`, with `req.value`: reply with the chosen value, which has to be the same for everybody.",
            ],
        }
    }

    /// Interprets any operation: one that writes is the service's update, and any other is its query.
    pub fn request(self, op: &Op) -> Request {
        let argument = match op {
            Op::Put { value, .. } | Op::Append { value, .. } | Op::Cas { value, .. } => Value::parse(value),
            _ => Value::Int(1),
        };
        let amount = if let Value::Int(amount) = argument { amount.clamp(-1_000_000, 1_000_000) } else { 1 };
        match (self, op.is_write()) {
            (Self::Register, true) => Request::Write(argument),
            (Self::Counter, true) => Request::Deposit(amount),
            (Self::Register | Self::Counter, false) => Request::Read,
            (Self::Orders, true) => Request::Order(argument),
            (Self::Orders, false) => Request::List,
            (Self::Transfer, true) => Request::Transfer(amount),
            (Self::Transfer, false) => Request::Balance { of_payer: op.key() != Some("payee") },
            (Self::Consensus, _) => Request::Propose(argument),
        }
    }

    /// Returns the state of its specification at the start.
    pub(crate) const fn initial_state(self) -> Value {
        if matches!(self, Self::Counter | Self::Transfer) { Value::Int(0) } else { Value::Unit }
    }

    /// Returns the number of nodes that may stay down.
    pub const fn tolerated_crashes(self, nodes: u8) -> u8 {
        if self.nodes_min() == 1 { nodes.saturating_sub(1) / 2 } else { 0 }
    }

    /// Returns a client's update with one of a few arguments, or its query if it never updates.
    pub fn update(self, client: u8, nth: usize) -> Request {
        let number = NUMBERS[nth % NUMBERS.len()];
        match self {
            Self::Register if client > 0 => Request::Read,
            // 30 becomes 0, which a script may mistake for no value.
            Self::Register => Request::Write(Value::Int(number % 30)),
            Self::Counter => Request::Deposit(number),
            Self::Orders => Request::Order(Value::text(ITEMS[nth % ITEMS.len()])),
            Self::Transfer => Request::Transfer(number),
            Self::Consensus => Request::Propose(Value::Int(number)),
        }
    }

    /// Returns one of its queries. Consensus has only proposals.
    pub fn query(self, nth: usize) -> Request {
        match self {
            Self::Register | Self::Counter => Request::Read,
            Self::Orders => Request::List,
            Self::Transfer => Request::Balance { of_payer: nth.is_multiple_of(2) },
            Self::Consensus => self.update(0, nth),
        }
    }

    /// Returns the requests that reveal the state at the end of a run, each with its client.
    pub fn final_requests(self) -> impl Iterator<Item = (u8, Request)> {
        let clients: &[u8] = match self {
            Self::Counter => &[1],
            Self::Register => &[1, 2],
            Self::Orders => &[0, 1],
            Self::Transfer => &[1, 1],
            Self::Consensus => &[0, 1, 2],
        };
        clients.iter().enumerate().map(move |(nth, client)| (*client, self.query(nth)))
    }

    pub fn workload(self, nodes: u8) -> Workload {
        let of_client = |client: u8| {
            let updates = (0..NUMBERS.len()).map(move |nth| self.update(client, nth));
            updates.chain([self.query(0), self.query(1)]).map(move |request| (client, request))
        };
        let encode = |(client, request): (u8, Request)| (client, request.to_op());
        Workload {
            promise: EVERY_REQUEST_ANSWERED,
            requests: (0..).take(self.client_names().len()).flat_map(of_client).map(encode).collect(),
            final_requests: self.final_requests().map(encode).collect(),
            answer_within: ANSWER_WITHIN,
            tolerated_crashes: self.tolerated_crashes(nodes),
        }
    }
}

impl Request {
    /// Returns `req.op`, and the name and the value of its argument.
    pub(crate) fn parts(&self) -> (&'static str, Option<(&'static str, Value)>) {
        match self {
            Self::Write(value) => ("write", Some(("value", value.clone()))),
            Self::Read => ("read", None),
            Self::Deposit(amount) => ("deposit", Some(("amount", Value::Int(*amount)))),
            Self::Order(item) => ("order", Some(("item", item.clone()))),
            Self::List => ("list", None),
            Self::Transfer(amount) => ("transfer", Some(("amount", Value::Int(*amount)))),
            Self::Balance { .. } => ("balance", None),
            Self::Propose(value) => ("propose", Some(("value", value.clone()))),
        }
    }

    /// Returns it as lab files spell it.
    pub fn to_op(&self) -> Op {
        match (self, self.parts()) {
            (Self::Balance { of_payer }, _) => Op::Get { key: if *of_payer { "payer" } else { "payee" }.to_owned() },
            (_, (name, None)) => Op::Get { key: name.to_owned() },
            (_, (name, Some((_, argument)))) => Op::Put { key: name.to_owned(), value: argument.words() },
        }
    }

    /// Returns the node that it has to go to, unless any will do.
    pub const fn fixed_node(&self) -> Option<ProcessId> {
        match self {
            Self::Order(_) | Self::Transfer(_) => Some(ProcessId(0)),
            Self::List | Self::Balance { of_payer: true } => Some(ProcessId(1)),
            Self::Balance { of_payer: false } => Some(ProcessId(2)),
            Self::Write(_) | Self::Read | Self::Deposit(_) | Self::Propose(_) => None,
        }
    }

    /// Whether any reply at all acknowledges it.
    pub(crate) const fn takes_any_reply(&self) -> bool {
        matches!(self, Self::Write(_) | Self::Deposit(_) | Self::Order(_))
    }

    /// Returns what can happen if it takes effect in this state: each next state, with its answer.
    pub(crate) fn effects(&self, state: &Value) -> Vec<(Value, Value)> {
        let sum = if let Value::Int(sum) = state { *sum } else { 0 };
        match self {
            Self::Write(value) => vec![(value.clone(), Value::Unit)],
            Self::Deposit(amount) => vec![(Value::Int(sum + amount), Value::Unit)],
            Self::Transfer(amount) => {
                vec![(Value::Int(sum + amount), Value::text(COMMITTED)), (state.clone(), Value::text(ABORTED))]
            }
            Self::Balance { of_payer } => {
                vec![(state.clone(), Value::Int(OPENING_BALANCE + if *of_payer { -sum } else { sum }))]
            }
            Self::Propose(value) if *state == Value::Unit => vec![(value.clone(), value.clone())],
            Self::Read | Self::Propose(_) | Self::Order(_) | Self::List => vec![(state.clone(), state.clone())],
        }
    }
}
