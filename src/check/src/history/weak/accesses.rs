//! Reduces a history to the reads and writes of each process. The weaker models ignore real time.

use crate::history::hash::FastMap;
use crate::history::op::{Call, Completion, Key, Op, Response, Value};
use crate::history::record::History;

/// A read, a write, or both at once in the case of a compare-and-set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Access {
    /// An index into the history's operations.
    pub(crate) op_index: u32,
    pub(crate) process: u32,
    pub(crate) key: Key,
    pub(crate) observed: Option<Observation>,
    pub(crate) written: Option<Value>,
}

/// The information that a response reveals about the stored value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Observation {
    Equals(Value),
    /// The result of a compare-and-set that returned false.
    DiffersFrom(Value),
}

impl Observation {
    fn matches(self, value: Value) -> bool {
        match self {
            Self::Equals(found) => found == value,
            Self::DiffersFrom(other) => other != value,
        }
    }
}

/// The write that a read saw, or `None` for the initial value.
pub(crate) type Source = Option<u32>;

/// All accesses in invocation order, which includes each process's program order.
#[derive(Clone, Debug)]
pub(crate) struct Accesses {
    pub(crate) all: Vec<Access>,
    pub(crate) process_count: u32,
    /// Maps a key and a value to the accesses that write it.
    writes_by_value: FastMap<(u32, u32), Vec<u32>>,
    writes_by_key: FastMap<u32, Vec<u32>>,
    /// Indexed by key.
    initial_values: Vec<Value>,
}

impl Accesses {
    /// Fails with the line of the first operation that is not a read, a write or a compare-and-set.
    pub(crate) fn from_history(history: &History) -> Result<Self, u32> {
        let mut all = Vec::with_capacity(history.ops().len());
        for (op, index) in history.ops().iter().zip(0..) {
            if op.completion == Completion::Failed {
                continue;
            }
            let Some((observed, written)) = classify(op) else { return Err(op.line) };
            if observed.is_some() || written.is_some() {
                all.push(Access { op_index: index, process: op.process, key: op.key, observed, written });
            }
        }
        let mut observed_values: FastMap<(u32, u32), ()> = FastMap::default();
        let mut keys_with_cas_mismatch: FastMap<u32, ()> = FastMap::default();
        for access in &all {
            match access.observed {
                Some(Observation::Equals(value)) => {
                    observed_values.insert((access.key.0, value.0), ());
                }
                Some(Observation::DiffersFrom(_)) => {
                    keys_with_cas_mismatch.insert(access.key.0, ());
                }
                None => {}
            }
        }
        // A pending write that no read can have seen may as well not have happened.
        all.retain(|access| {
            let is_observable = |value: Value| {
                observed_values.contains_key(&(access.key.0, value.0))
                    || keys_with_cas_mismatch.contains_key(&access.key.0)
            };
            history.ops()[access.op_index as usize].response().is_some() || access.written.is_some_and(is_observable)
        });
        let mut writes_by_value: FastMap<_, Vec<u32>> = FastMap::default();
        let mut writes_by_key: FastMap<_, Vec<u32>> = FastMap::default();
        for (access, index) in all.iter().zip(0..) {
            if let Some(value) = access.written {
                writes_by_value.entry((access.key.0, value.0)).or_default().push(index);
                writes_by_key.entry(access.key.0).or_default().push(index);
            }
        }
        let process_count = u32::try_from(history.processes().len()).unwrap_or(u32::MAX);
        let initial_values = (0..history.key_count()).map(|key| history.initial_value(Key(key))).collect();
        Ok(Self { all, process_count, writes_by_value, writes_by_key, initial_values })
    }

    /// Returns the writes to `key` in invocation order.
    pub(crate) fn writes_to(&self, key: Key) -> &[u32] {
        self.writes_by_key.get(&key.0).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn get(&self, access: u32) -> &Access {
        &self.all[access as usize]
    }

    pub(crate) fn indices(&self) -> impl Iterator<Item = u32> + use<> {
        (0..).take(self.all.len())
    }

    pub(crate) fn count(&self) -> u32 {
        u32::try_from(self.all.len()).unwrap_or(u32::MAX)
    }

    /// Returns a process's accesses in program order.
    pub(crate) fn by_process(&self, process: u32) -> impl Iterator<Item = u32> + '_ {
        self.indices().filter(move |&access| self.get(access).process == process)
    }

    /// Returns the sources that match a read, excluding later writes by the same process.
    pub(crate) fn possible_sources(&self, read: u32) -> Vec<Source> {
        let reader = self.get(read);
        let Some(observation) = reader.observed else { return Vec::new() };
        let is_possible = |&access: &u32| {
            let writer = self.get(access);
            let is_future_write = writer.process == reader.process && access >= read;
            !is_future_write && writer.written.is_some_and(|value| observation.matches(value))
        };
        let writes = match observation {
            Observation::Equals(value) => {
                self.writes_by_value.get(&(reader.key.0, value.0)).map_or(&[][..], Vec::as_slice)
            }
            Observation::DiffersFrom(_) => self.writes_to(reader.key),
        };
        let initial = observation.matches(self.initial_values[reader.key.0 as usize]).then_some(None);
        initial.into_iter().chain(writes.iter().copied().filter(is_possible).map(Some)).collect()
    }
}

/// Returns an operation's observation and written value, or `None` if the weaker models don't support it.
fn classify(op: &Op) -> Option<(Option<Observation>, Option<Value>)> {
    Some(match (op.call, op.response()) {
        (Call::Read, Some(Response::Found(value))) => (Some(Observation::Equals(value)), None),
        (Call::Read, _) => (None, None),
        (Call::Write(value), _) => (None, Some(value)),
        (Call::Cas { from, to }, Some(Response::Swapped(true))) => (Some(Observation::Equals(from)), Some(to)),
        (Call::Cas { from, .. }, Some(Response::Swapped(false))) => (Some(Observation::DiffersFrom(from)), None),
        (Call::Cas { to, .. }, _) => (None, Some(to)),
        _ => return None,
    })
}
