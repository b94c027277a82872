//! A small store at each isolation level, and the histories that random clients get from it.

use std::collections::BTreeMap;

use check::history::{Datum, Kind};
use check::transactions::{Event, History, KeyKind, Level, Recorder, Request};

use crate::chance::Chance;

/// After so many writes a key is replaced by a new one, as in Jepsen, so that lists stay short.
const WRITES_PER_KEY: u64 = 32;

#[derive(Clone, Debug)]
pub(crate) struct Workload {
    pub(crate) level: Level,
    pub(crate) kind: KeyKind,
    pub(crate) transactions: usize,
    pub(crate) clients: u64,
    /// How many keys are in use at a time.
    pub(crate) keys: u64,
    pub(crate) ops_max: u64,
    /// How many of a hundred clients never learn the outcome.
    pub(crate) unknown: u64,
}

/// A transaction as its client logged it.
#[derive(Clone, Debug)]
pub(crate) struct Logged {
    pub(crate) kind: KeyKind,
    pub(crate) ops: Vec<Op>,
    pub(crate) end: Kind,
    /// The moments of its two events.
    pub(crate) span: (u64, u64),
}

#[derive(Clone, Debug)]
pub(crate) enum Op {
    /// A key and its elements. A register has at most one.
    Read(u64, Vec<u64>),
    Write(u64, u64),
}

impl Op {
    pub(crate) fn key(&self) -> u64 {
        let (Self::Read(key, _) | Self::Write(key, _)) = self;
        *key
    }
}

/// What a key holds after a write.
pub(crate) fn apply(kind: KeyKind, held: &mut Vec<u64>, value: u64) {
    if kind == KeyKind::Register {
        held.clear();
    }
    held.push(value);
}

/// The history in which each transaction has a process of its own.
pub(crate) fn record(log: &[Logged]) -> History {
    let mut events: Vec<(u64, usize, Kind)> = Vec::new();
    for (index, logged) in log.iter().enumerate() {
        events.extend([(logged.span.0, index, Kind::Invoke), (logged.span.1, index, logged.end)]);
    }
    // At one moment, every transaction begins before any ends.
    events.sort_by_key(|&(moment, _, kind)| (moment, kind != Kind::Invoke));
    let int = |number: &u64| Datum::Int(number.cast_signed());
    let mut recorder = Recorder::default();
    for ((_, index, kind), line) in events.into_iter().zip(1..) {
        let request = |op: &Op| match (op, log[index].kind) {
            (Op::Read(key, _), _) if kind != Kind::Ok => Request::Read(int(key), Datum::Nil),
            (Op::Read(key, found), KeyKind::List) => {
                Request::Read(int(key), Datum::List(found.iter().map(int).collect()))
            }
            (Op::Read(key, found), KeyKind::Register) => Request::Read(int(key), found.first().map_or(Datum::Nil, int)),
            (Op::Write(key, value), KeyKind::List) => Request::Append(int(key), int(value)),
            (Op::Write(key, value), KeyKind::Register) => Request::Write(int(key), int(value)),
        };
        let requests = Some(log[index].ops.iter().map(request).collect());
        recorder
            .take(line, Event { process: Some(format!("C{index}")), kind, requests })
            .expect("the log is well formed");
    }
    recorder.finish()
}

/// Runs a workload under a random scheduler. The log is in the order in which the transactions began.
pub(crate) fn run(chance: &mut Chance, workload: &Workload) -> Vec<Logged> {
    let mut store = Store { workload, versions: BTreeMap::new(), locks: BTreeMap::new(), now: 0 };
    let mut clients: BTreeMap<u64, Running> = BTreeMap::new();
    let mut writes = BTreeMap::new();
    let mut log: Vec<Logged> = Vec::new();
    while log.len() < workload.transactions || !clients.is_empty() {
        store.now += 1;
        let client = chance.below(workload.clients);
        match clients.get_mut(&client) {
            Some(&mut Running { index, outcome: Some(outcome), .. }) => {
                log[index].end = if chance.percent(workload.unknown) { Kind::Info } else { outcome };
                log[index].span.1 = store.now;
                clients.remove(&client);
            }
            Some(running) => store.step(running, &mut log[running.index].ops),
            None if log.len() < workload.transactions => {
                let ops = (0..=chance.below(workload.ops_max)).map(|_| plan(chance, workload, &mut writes)).collect();
                clients.insert(client, Running { index: log.len(), ..Running::default() });
                log.push(Logged { kind: workload.kind, ops, end: Kind::Info, span: (store.now, 0) });
            }
            None => {}
        }
    }
    log
}

/// A random operation. `writes` counts the writes to each of the keys in use and to those that it replaced.
fn plan(chance: &mut Chance, workload: &Workload, writes: &mut BTreeMap<u64, u64>) -> Op {
    let slot = chance.below(workload.keys);
    let count = writes.entry(slot).or_default();
    let key = *count / WRITES_PER_KEY * workload.keys + slot;
    if chance.percent(50) {
        return Op::Read(key, Vec::new());
    }
    *count += 1;
    Op::Write(key, *count)
}

struct Store<'w> {
    workload: &'w Workload,
    /// By key: the moment of each commit, and what the key held then.
    versions: BTreeMap<u64, Vec<(u64, Vec<u64>)>>,
    /// By key: the transaction that has its write lock. Only read committed takes locks.
    locks: BTreeMap<u64, usize>,
    now: u64,
}

#[derive(Default)]
struct Running {
    index: usize,
    done: usize,
    snapshot: Option<u64>,
    written: BTreeMap<u64, Vec<u64>>,
    outcome: Option<Kind>,
}

impl Store<'_> {
    fn step(&mut self, running: &mut Running, ops: &mut [Op]) {
        let snapshot = *running.snapshot.get_or_insert(self.now);
        let takes_locks = self.workload.level == Level::ReadCommitted;
        let Some(op) = ops.get_mut(running.done) else {
            // The first committer wins. To be serializable, a writer must also find its reads unchanged.
            let checks_reads = self.workload.level >= Level::Serializable && !running.written.is_empty();
            let mut checked = ops.iter().map(Op::key).filter(|key| checks_reads || running.written.contains_key(key));
            let is_stale = checked.any(|key| self.held(key, snapshot) != self.held(key, self.now));
            return self.finish(running, if is_stale && !takes_locks { Kind::Fail } else { Kind::Ok });
        };
        running.done += 1;
        let committed = self.held(op.key(), if takes_locks { self.now } else { snapshot });
        match op {
            Op::Read(key, found) => *found = running.written.get(key).cloned().unwrap_or(committed),
            Op::Write(key, _) if takes_locks && *self.locks.entry(*key).or_insert(running.index) != running.index => {
                self.finish(running, Kind::Fail);
            }
            Op::Write(key, value) => {
                apply(self.workload.kind, running.written.entry(*key).or_insert(committed), *value);
            }
        }
    }

    fn finish(&mut self, running: &mut Running, outcome: Kind) {
        running.outcome = Some(outcome);
        for (key, held) in std::mem::take(&mut running.written) {
            self.locks.remove(&key);
            if outcome == Kind::Ok {
                self.versions.entry(key).or_default().push((self.now, held));
            }
        }
    }

    fn held(&self, key: u64, moment: u64) -> Vec<u64> {
        let latest = self.versions.get(&key).and_then(|versions| versions.iter().rfind(|(at, _)| *at <= moment));
        latest.map(|(_, held)| held.clone()).unwrap_or_default()
    }
}
