//! Records a history event by event, and refuses what would make a verdict ambiguous.

use std::collections::{BTreeMap, VecDeque};

use super::fault::{Fault, FaultKind, InitialFault};
use super::history::{Action, At, History, Key, KeyKind, Op, Outcome, Transaction, Value, Write};
use crate::history::{Datum, Kind};

/// Takes the events of a history one by one.
#[derive(Clone, Debug, Default)]
pub struct Recorder {
    history: History,
    processes: BTreeMap<String, usize>,
    keys: BTreeMap<Datum, usize>,
    /// By key.
    values: Vec<BTreeMap<Datum, usize>>,
    /// By process: its open transaction.
    open: BTreeMap<usize, usize>,
    /// By process: the position of its latest `ok` or `fail`.
    ended: BTreeMap<usize, usize>,
    /// The open transactions without a process, by what they ask.
    open_unnamed: BTreeMap<Vec<Request>, VecDeque<usize>>,
    events: usize,
    is_exact: bool,
}

/// What a process is called that has no name.
const UNNAMED: &str = "no process";

/// The beginning or the end of a transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// Whose. Without a process, an end belongs to the earliest open transaction that asks the same.
    pub process: Option<String>,
    /// Whether it begins, or how it ends.
    pub kind: Kind,
    /// Its operations in order. An end may leave them out, unless it has to say what reads found.
    pub requests: Option<Vec<Request>>,
}

/// One operation as an event lists it: a key and a value.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Request {
    /// Reads a key. The value is what was found, and counts only in an `ok`.
    Read(Datum, Datum),
    /// Writes a register.
    Write(Datum, Datum),
    /// Appends to a list.
    Append(Datum, Datum),
}

impl Recorder {
    /// Unless `is_exact`, a number and the text of its digits are one value: many stores return the one for the other.
    pub fn new(is_exact: bool) -> Self {
        Self { is_exact, ..Self::default() }
    }

    /// Takes the next event, which stands in `line`. An end without a beginning is a whole transaction.
    ///
    /// # Errors
    /// What is wrong with the event. The recorder is of no use after that.
    pub fn take(&mut self, line: u32, event: Event) -> Result<(), Fault> {
        self.events += 1;
        self.enter(line, event).map_err(|what| Fault { line, what })
    }

    /// Whether a process has begun a transaction that has not ended.
    pub fn is_open(&self, process: &str) -> bool {
        self.processes.get(process).is_some_and(|process| self.open.contains_key(process))
    }

    /// Says what one register, or all of them, held before the first transaction. Call it after the last event.
    ///
    /// # Errors
    /// If there is no such register, or a transaction writes the same value to it.
    pub fn start(&mut self, key: Option<&Datum>, held: &Datum) -> Result<(), InitialFault> {
        let keys = match key {
            Some(name) => {
                self.keys.get(name).map(|&key| key..key + 1).ok_or_else(|| InitialFault::NoKey(name.clone()))?
            }
            None => 0..self.keys.len(),
        };
        for key in keys {
            self.history.keys[key].initial = match held {
                Datum::Nil => None,
                Datum::List(elements) if elements.is_empty() => None,
                _ if self.history.keys[key].is(KeyKind::List) => return Err(InitialFault::List),
                _ => Some(self.value(key, held.clone()).map_err(|_| InitialFault::List)?),
            };
            if let Some(write) = self.history.keys[key].initial.and_then(|value| self.history.write(value)) {
                return Err(InitialFault::Written(self.history.transactions[write.at.transaction].line));
            }
        }
        Ok(())
    }

    /// The history. The outcome of a transaction that is still open is unknown.
    pub fn finish(self) -> History {
        self.history
    }

    fn enter(&mut self, line: u32, event: Event) -> Result<(), FaultKind> {
        let is_named = event.process.is_some();
        self.history.has_unnamed_process |= !is_named;
        let name = event.process.unwrap_or_else(|| UNNAMED.to_owned());
        let process = *self.processes.entry(name).or_insert_with_key(|name| {
            self.history.processes.push(name.clone());
            self.history.processes.len() - 1
        });
        let requests = event.requests.as_deref();
        let index = match (event.kind, is_named) {
            (Kind::Invoke, _) => return self.invoke(line, process, is_named, requests),
            (_, true) => self.open.remove(&process),
            (_, false) => self.take_unnamed(requests)?,
        };
        let index = match index {
            Some(index) => index,
            None => self.begin(line, process, requests.ok_or(FaultKind::NoOperations)?)?,
        };
        self.history.transactions[index].end_line = line;
        if is_named && event.kind != Kind::Info {
            self.ended.insert(process, self.events);
        }
        match event.kind {
            Kind::Ok => self.commit(line, index, event.requests)?,
            Kind::Fail => self.history.transactions[index].outcome = Outcome::Failed,
            Kind::Invoke | Kind::Info => {}
        }
        Ok(())
    }

    fn invoke(
        &mut self,
        line: u32,
        process: usize,
        is_named: bool,
        requests: Option<&[Request]>,
    ) -> Result<(), FaultKind> {
        if let Some(&open) = self.open.get(&process) {
            return Err(FaultKind::StillOpen(self.history.transactions[open].line));
        }
        let requests = requests.ok_or(FaultKind::NoOperations)?;
        let index = self.begin(line, process, requests)?;
        let mut began_after = self.events;
        if is_named {
            self.open.insert(process, index);
        } else {
            // Their ends can't be told apart, so either may be the one that began first.
            let alike = self.open_unnamed.entry(asked(requests)).or_default();
            began_after = alike.front().map_or(began_after, |&first| self.history.transactions[first].began_after);
            alike.push_back(index);
        }
        let transaction = &mut self.history.transactions[index];
        (transaction.has_start, transaction.began_after) = (true, began_after);
        Ok(())
    }

    /// The open transaction that an end without a process belongs to.
    fn take_unnamed(&mut self, requests: Option<&[Request]>) -> Result<Option<usize>, FaultKind> {
        let asked = match (requests, self.open_unnamed.first_key_value()) {
            (Some(requests), _) => asked(requests),
            (None, Some((only, _))) if self.open_unnamed.len() == 1 => only.clone(),
            (None, _) => return Err(FaultKind::NoOperations),
        };
        let Some(alike) = self.open_unnamed.get_mut(&asked) else { return Ok(None) };
        let first = alike.pop_front();
        if alike.is_empty() {
            self.open_unnamed.remove(&asked);
        }
        Ok(first)
    }

    fn begin(&mut self, line: u32, process: usize, requests: &[Request]) -> Result<usize, FaultKind> {
        let transaction = self.history.transactions.len();
        let mut ops = Vec::with_capacity(requests.len());
        let mut latest = BTreeMap::new();
        for (op, request) in requests.iter().enumerate() {
            let (name, datum, kind) = request.parts();
            let key = self.key(name);
            let Some(kind) = kind else {
                ops.push(Op { key, action: Action::Read(Vec::new()) });
                continue;
            };
            self.use_as(line, key, kind)?;
            let value = self.value(key, datum.clone())?;
            if let Some(write) = self.history.write(value) {
                let first = self.history.transactions.get(write.at.transaction).map_or(line, |first| first.line);
                return Err(FaultKind::Duplicate { key: name.clone(), value: datum.clone(), first });
            }
            let previous = latest.insert(key, value);
            if let Some(write) = previous.and_then(|previous| self.history.values[previous].write.as_mut()) {
                write.next = Some(value);
            }
            self.history.values[value].write = Some(Write { at: At { transaction, op }, previous, next: None });
            ops.push(Op { key, action: Action::Write(value) });
        }
        self.history.transactions.push(Transaction {
            process,
            outcome: Outcome::Unknown,
            line,
            end_line: line,
            has_start: false,
            // A process runs one transaction at a time.
            began_after: self.ended.get(&process).copied().unwrap_or(0),
            acknowledged: None,
            ops,
        });
        Ok(transaction)
    }

    fn commit(&mut self, line: u32, index: usize, requests: Option<Vec<Request>>) -> Result<(), FaultKind> {
        let transaction = &mut self.history.transactions[index];
        (transaction.outcome, transaction.acknowledged) = (Outcome::Committed, Some(self.events));
        let other = FaultKind::Other(transaction.line);
        let Some(requests) = requests else {
            let reads = transaction.ops.iter().any(|op| matches!(op.action, Action::Read(_)));
            return if reads { Err(FaultKind::NoOperations) } else { Ok(()) };
        };
        if requests.len() != transaction.ops.len() {
            return Err(other);
        }
        for (op, request) in requests.into_iter().enumerate() {
            let asked = self.history.op(At { transaction: index, op });
            let (key, (name, datum, kind)) = (asked.key, request.parts());
            let is_same = match (&asked.action, kind) {
                (Action::Read(_), None) => true,
                (&Action::Write(value), Some(kind)) => {
                    self.history.keys[key].is(kind) && self.values[key].get(&self.canonical(datum)) == Some(&value)
                }
                _ => false,
            };
            if !is_same || self.history.keys[key].name != *name {
                return Err(other);
            }
            if let Request::Read(_, found) = request {
                self.history.transactions[index].ops[op].action = Action::Read(self.found(line, key, found)?);
            }
        }
        Ok(())
    }

    fn found(&mut self, line: u32, key: usize, found: Datum) -> Result<Vec<usize>, FaultKind> {
        let (kind, elements) = match found {
            Datum::Nil => return Ok(Vec::new()),
            Datum::List(elements) => (KeyKind::List, elements),
            value => (KeyKind::Register, vec![value]),
        };
        if !elements.is_empty() {
            self.use_as(line, key, kind)?;
        }
        // Not collected in place: that would keep the larger allocation of the elements.
        let mut values = Vec::with_capacity(elements.len());
        for element in elements {
            values.push(self.value(key, element)?);
        }
        Ok(values)
    }

    fn use_as(&mut self, line: u32, key: usize, kind: KeyKind) -> Result<(), FaultKind> {
        let key = &mut self.history.keys[key];
        let (known, first) = *key.kind.get_or_insert((kind, line));
        if known == kind { Ok(()) } else { Err(FaultKind::Mixed { key: key.name.clone(), first }) }
    }

    fn key(&mut self, name: &Datum) -> usize {
        *self.keys.entry(name.clone()).or_insert_with(|| {
            self.history.keys.push(Key { name: name.clone(), kind: None, initial: None });
            self.values.push(BTreeMap::new());
            self.history.keys.len() - 1
        })
    }

    fn value(&mut self, key: usize, datum: Datum) -> Result<usize, FaultKind> {
        if matches!(datum, Datum::Nil | Datum::List(_)) {
            return Err(FaultKind::NoValue(self.history.keys[key].name.clone()));
        }
        let canonical = self.canonical(&datum);
        let value = *self.values[key].entry(canonical.clone()).or_insert(self.history.values.len());
        match (self.history.values.get(value), canonical) {
            (None, _) => self.history.values.push(Value { datum, write: None }),
            (Some(first), Datum::Int(number)) if first.datum != datum => {
                self.history.joined.get_or_insert(number);
            }
            (Some(_), _) => {}
        }
        Ok(value)
    }

    fn canonical(&self, datum: &Datum) -> Datum {
        datum.number_in_text().filter(|_| !self.is_exact).map_or_else(|| datum.clone(), Datum::Int)
    }
}

impl Request {
    /// The key, the value, and for a write the kind of key that it needs.
    fn parts(&self) -> (&Datum, &Datum, Option<KeyKind>) {
        match self {
            Self::Read(key, value) => (key, value, None),
            Self::Write(key, value) => (key, value, Some(KeyKind::Register)),
            Self::Append(key, value) => (key, value, Some(KeyKind::List)),
        }
    }
}

/// The requests without what their reads found.
fn asked(requests: &[Request]) -> Vec<Request> {
    let blank = |request: &Request| match request {
        Request::Read(key, _) => Request::Read(key.clone(), Datum::Nil),
        write => write.clone(),
    };
    requests.iter().map(blank).collect()
}
