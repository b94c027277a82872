//! Generates random histories, reproducibly from a seed.

use std::collections::VecDeque;

use check::history::{Datum, Event, EventType, Function, History, Recorder};

/// SplitMix64 (Steele, Lea & Flood 2014).
#[derive(Clone, Debug)]
pub(crate) struct Rng(pub(crate) u64);

impl Rng {
    pub(crate) fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9E37_79B9_7F4A_7C15);
        let mut word = self.0;
        word = (word ^ (word >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        word = (word ^ (word >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        word ^ (word >> 31)
    }

    /// Returns a number in `0..end`.
    pub(crate) fn below(&mut self, end: u64) -> u64 {
        self.next() % end
    }

    /// Returns `true` with the given probability.
    pub(crate) fn percent_chance(&mut self, percent: u64) -> bool {
        self.below(100) < percent
    }

    pub(crate) fn pick<'t, T>(&mut self, choices: &'t [T]) -> &'t T {
        &choices[self.index(choices.len())]
    }

    fn index(&mut self, len: usize) -> usize {
        self.below(len as u64) as usize
    }
}

/// The parameters of a random history.
#[derive(Clone, Debug)]
pub(crate) struct HistoryShape {
    pub(crate) op_count: u64,
    /// The number of concurrent clients.
    pub(crate) client_count: u64,
    pub(crate) key_count: u64,
    /// The number of distinct values, or 0 to make every value unique.
    pub(crate) value_count: u64,
    /// The share of operations whose outcome is unknown.
    pub(crate) unknown_percent: u64,
    /// The functions to choose from. Repeat one to make it more likely.
    pub(crate) functions: Vec<Function>,
    /// The share of responses that are falsified.
    pub(crate) falsified_percent: u64,
}

/// Simulates clients of a correct server under a random scheduler, and falsifies some of the responses.
pub(crate) fn generate_history(rng: &mut Rng, shape: &HistoryShape) -> History {
    let mut recorder = Recorder::new();
    let mut line = 0;
    let mut record = |op: &OpenOp, kind: EventType, value: Datum| {
        line += 1;
        let process = format!("C{}", op.process);
        let event =
            Event { process, kind, function: op.function, key: int(op.key as u64), value, time: Some(u64::from(line)) };
        recorder.record(line, event).expect("generated events are well formed");
    };
    let mut servers = vec![Server::default(); shape.key_count as usize];
    let mut open_ops: Vec<Option<OpenOp>> = vec![None; shape.client_count as usize];
    let mut processes: Vec<u64> = (0..shape.client_count).collect();
    let mut next_process = shape.client_count;
    let mut invoked_count = 0;
    let mut last_unique_value = 0;
    loop {
        let client = rng.index(open_ops.len());
        match open_ops[client].take() {
            None if invoked_count == shape.op_count => {
                if open_ops.iter().all(Option::is_none) {
                    return recorder.finish();
                }
            }
            None => {
                invoked_count += 1;
                let function = *rng.pick(&shape.functions);
                let argument = make_argument(function, || {
                    last_unique_value += 1;
                    if shape.value_count == 0 { last_unique_value } else { rng.below(shape.value_count) }
                });
                let key = rng.index(servers.len());
                let op = OpenOp { process: processes[client], key, function, argument, response: None };
                record(&op, EventType::Invoke, op.argument.clone());
                open_ops[client] = Some(op);
            }
            Some(mut op) => match op.response.take() {
                // A timeout: the operation may take effect, and the client may log `info`.
                None if rng.percent_chance(shape.unknown_percent) => {
                    if rng.percent_chance(50) {
                        servers[op.key].execute(&op);
                    }
                    if rng.percent_chance(50) {
                        record(&op, EventType::Info, op.argument.clone());
                    }
                    processes[client] = next_process;
                    next_process += 1;
                }
                None => {
                    op.response = Some(servers[op.key].execute(&op));
                    open_ops[client] = Some(op);
                }
                Some(_) if rng.percent_chance(shape.falsified_percent) => {
                    record(&op, EventType::Ok, false_result(rng, shape, &servers[op.key], &op));
                }
                Some((kind, result)) => record(&op, kind, result),
            },
        }
    }
}

/// An operation whose client is still waiting.
#[derive(Clone, Debug)]
struct OpenOp {
    process: u64,
    key: usize,
    function: Function,
    argument: Datum,
    /// Set once the server has executed the operation.
    response: Option<(EventType, Datum)>,
}

fn make_argument(function: Function, mut next_value: impl FnMut() -> u64) -> Datum {
    match function {
        Function::Write | Function::Enqueue => int(next_value()),
        Function::Append => Datum::Text(format!("{}.", next_value())),
        Function::Cas => Datum::List(vec![int(next_value()), int(next_value())]),
        Function::Read | Function::Acquire | Function::Release | Function::Dequeue => Datum::Nil,
    }
}

/// Makes up the result of a successful operation, regardless of what the server did.
fn false_result(rng: &mut Rng, shape: &HistoryShape, server: &Server, op: &OpenOp) -> Datum {
    match op.function {
        // A stale value, as from a lagging replica.
        Function::Read if !server.past_values.is_empty() && rng.percent_chance(70) => {
            rng.pick(&server.past_values).clone()
        }
        Function::Read | Function::Dequeue => match rng.below(shape.value_count.max(3) + 1) {
            0 => Datum::Nil,
            number => int(number - 1),
        },
        Function::Cas => Datum::Bool(rng.percent_chance(50)),
        Function::Acquire | Function::Release | Function::Write | Function::Append | Function::Enqueue => {
            op.argument.clone()
        }
    }
}

fn int(number: u64) -> Datum {
    Datum::Int(number.cast_signed())
}

/// A correct implementation of one key.
#[derive(Clone, Debug, Default)]
struct Server {
    value: Option<Datum>,
    past_values: Vec<Datum>,
    lock_holder: Option<u64>,
    queue: VecDeque<Datum>,
}

impl Server {
    fn execute(&mut self, op: &OpenOp) -> (EventType, Datum) {
        let current = self.value.clone().unwrap_or(Datum::Nil);
        if op.function != Function::Read {
            self.past_values.push(current.clone());
        }
        match op.function {
            Function::Read => return (EventType::Ok, current),
            Function::Write => self.value = Some(op.argument.clone()),
            Function::Cas => {
                let Datum::List(pair) = &op.argument else { unreachable!("a compare-and-set takes a pair") };
                let is_match = current == pair[0];
                if is_match {
                    self.value = Some(pair[1].clone());
                }
                return (EventType::Ok, Datum::Bool(is_match));
            }
            Function::Append => {
                let prefix = match current {
                    Datum::Nil => String::new(),
                    Datum::Text(text) => text,
                    other => other.to_string(),
                };
                let Datum::Text(suffix) = &op.argument else { unreachable!("an append takes text") };
                self.value = Some(Datum::Text(prefix + suffix));
            }
            Function::Acquire if self.lock_holder.is_none() => self.lock_holder = Some(op.process),
            Function::Release if self.lock_holder == Some(op.process) => self.lock_holder = None,
            Function::Acquire | Function::Release => return (EventType::Fail, Datum::Nil),
            Function::Enqueue => self.queue.push_back(op.argument.clone()),
            Function::Dequeue => return (EventType::Ok, self.queue.pop_front().unwrap_or(Datum::Nil)),
        }
        (EventType::Ok, op.argument.clone())
    }
}
