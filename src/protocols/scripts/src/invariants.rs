//! Checks each answer as its client gets it. No node's state is looked at, except for an error.
//!
//! All services but `orders` have to be linearizable. The monitor keeps every way in which the answers so far can be
//! explained, and lets open requests take effect only when an answer needs it (Lowe, "Testing for linearizability", 2017).

use model::invariants::InvariantViolation as _;
use sim::{Monitor, ProcessId, Time};

use crate::interpreter::ScriptError;
use crate::limits::CLIENTS;
use crate::service::Request;
use crate::value::missing_items;
use crate::{Client, Cluster, ScriptsProcess, Value};

/// A broken invariant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Violation {
    /// No order of the requests explains an answer. `possible` are those that one would.
    WrongAnswer { client: ProcessId, request: Request, answer: Value, possible: Vec<Value> },
    /// A list of orders is wrong about an item.
    WrongList { client: ProcessId, item: Value, mistake: ListMistake },
    /// A handler has failed.
    Error { node: ProcessId, error: ScriptError },
}

/// The defect of an item in a list of orders.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ListMistake {
    /// The item is the whole answer, which is no array.
    NotAList,
    NeverOrdered,
    Repeated,
    /// An earlier list had it.
    Vanished,
    /// An earlier list had it more often.
    Fewer,
}

model::invariants! {
    RightAnswers: "Clients get right answers", "Every answer fits the requests and the answers before it",
        violated by WrongAnswer | WrongList;
    NoErrors: "The script runs without errors", "No handler fails or exceeds a limit", violated by Error;
}

/// The name of the invariant that a failing handler breaks.
pub const NO_ERRORS: &str = Violation::INVARIANTS[Invariant::NoErrors as usize].0;

/// One explanation of the answers so far.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Linearization {
    state: Value,
    /// For each client, the answer to its open request, if that has taken effect.
    answers: [Option<Value>; CLIENTS],
}

/// The monitor's record of a client.
#[derive(Clone, Debug, Default)]
struct Seen {
    started: u32,
    open: Option<Request>,
    /// The items that had been listed when that request began.
    listed_before: Vec<Value>,
}

/// The invariant monitor. It reports only the first violation of each invariant.
#[derive(Clone, Debug)]
pub struct InvariantMonitor {
    node_count: u8,
    clients: [Seen; CLIENTS],
    linearizations: Vec<Linearization>,
    ordered_items: Vec<Value>,
    listed_items: Vec<Value>,
    reported: [bool; Invariant::ALL.len()],
}

impl InvariantMonitor {
    pub fn new(cluster: &Cluster) -> Self {
        let start = Linearization { state: cluster.config.service.initial_state(), answers: Default::default() };
        Self {
            node_count: cluster.node_count,
            clients: Default::default(),
            linearizations: vec![start],
            ordered_items: Vec::new(),
            listed_items: Vec::new(),
            reported: Default::default(),
        }
    }

    /// Checks the answer that a client has just got, if any.
    pub fn observe_client(&mut self, who: ProcessId, client: &Client) -> Option<Violation> {
        let nth = usize::from(who.0 - self.node_count);
        let (seen, (answered, answer)) = (&self.clients[nth], &client.answered);
        let mut violation = None;
        if let Some(request) = seen.open.clone().filter(|_| *answered == seen.started) {
            violation = match request {
                Request::Order(_) => None,
                Request::List => {
                    let mistake = self.check_list(nth, answer).err();
                    mistake.map(|(item, mistake)| Violation::WrongList { client: who, item, mistake })
                }
                _ => self.linearize(nth, &request, answer).err().map(|possible| Violation::WrongAnswer {
                    client: who,
                    request,
                    answer: answer.clone(),
                    possible,
                }),
            };
            self.clients[nth].open = None;
        }
        if client.started > self.clients[nth].started {
            let (started, open) = (client.started, client.pending.clone());
            if let Some(Request::Order(item)) = &open {
                self.ordered_items.push(item.clone());
            }
            self.clients[nth] = Seen { started, open, listed_before: self.listed_items.clone() };
        }
        violation
    }

    /// Keeps the explanations that fit an answer. If none does, returns the answers that would have.
    fn linearize(&mut self, client: usize, request: &Request, answer: &Value) -> Result<(), Vec<Value>> {
        let mut reached = core::mem::take(&mut self.linearizations);
        let (mut next, mut possible) = (0, Vec::new());
        while let Some(mut one) = reached.get(next).cloned() {
            next += 1;
            if let Some(expected) = one.answers[client].take() {
                if request.takes_any_reply() || expected == *answer {
                    add_new(&mut self.linearizations, one);
                }
                add_new(&mut possible, expected);
                continue;
            }
            for (other, seen) in self.clients.iter().enumerate().filter(|(other, _)| one.answers[*other].is_none()) {
                for (state, result) in seen.open.iter().flat_map(|request| request.effects(&one.state)) {
                    let mut answers = one.answers.clone();
                    answers[other] = Some(result);
                    add_new(&mut reached, Linearization { state, answers });
                }
            }
        }
        if self.linearizations.is_empty() { Err(possible) } else { Ok(()) }
    }

    fn check_list(&mut self, client: usize, answer: &Value) -> Result<(), (Value, ListMistake)> {
        let Value::List(items) = answer else { return Err((answer.clone(), ListMistake::NotAList)) };
        let count = |all: &[Value], item| all.iter().filter(|other| *other == item).count();
        for item in items.iter() {
            match count(&self.ordered_items, item) {
                0 => return Err((item.clone(), ListMistake::NeverOrdered)),
                ordered if count(items, item) > ordered => return Err((item.clone(), ListMistake::Repeated)),
                _ => {}
            }
        }
        self.listed_items.extend(missing_items(items, &self.listed_items));
        match missing_items(&self.clients[client].listed_before, items).into_iter().next() {
            Some(item) if items.contains(&item) => Err((item, ListMistake::Fewer)),
            Some(item) => Err((item, ListMistake::Vanished)),
            None => Ok(()),
        }
    }
}

fn add_new<T: PartialEq>(all: &mut Vec<T>, item: T) {
    if !all.contains(&item) {
        all.push(item);
    }
}

impl Monitor<ScriptsProcess> for InvariantMonitor {
    type Violation = Violation;

    fn observe(
        &mut self,
        _at: Time,
        who: ProcessId,
        processes: &[Option<ScriptsProcess>],
        violations: &mut Vec<Violation>,
    ) {
        let found = match &processes[who.index()] {
            Some(ScriptsProcess::Client(client)) => self.observe_client(who, client),
            Some(ScriptsProcess::Node(node)) => node.error.clone().map(|error| Violation::Error { node: who, error }),
            None => None,
        };
        violations.extend(found.filter(|violation| violation.mark_reported(&mut self.reported)));
    }
}
