//! Traces each read to the version that it saw, and finds the reads that are wrong in any order of the transactions.

use std::collections::BTreeMap;

use super::anomaly::ReadAnomaly;
use super::findings::Findings;
use super::history::{Action, History, KeyKind, OpId, Outcome};

pub(super) struct TracedReads {
    /// Indexed by transaction. One of unknown outcome counts as committed if any of its writes was read. Otherwise it
    /// is left out, which can only remove dependencies.
    pub(super) is_committed: Vec<bool>,
    pub(super) keys: Vec<KeyReads>,
}

#[derive(Clone, Default)]
pub(super) struct KeyReads {
    pub(super) observations: Vec<Observation>,
    /// The longest read of a list. Every other read is a prefix of it, unless the key is corrupt.
    pub(super) longest: Option<OpId>,
    /// Whether some read of a list is impossible, so that no order of appends may be inferred from it.
    pub(super) is_corrupt: bool,
}

/// A committed version, as a transaction other than its writer saw it.
#[derive(Clone, Copy)]
pub(super) struct Observation {
    pub(super) read: OpId,
    /// The last value before the reader's own appends; `None` for the initial version.
    pub(super) version: Option<usize>,
    /// The number of elements in that version of a list.
    pub(super) length: usize,
    /// The reader's last write to the key, if it has one.
    pub(super) write: Option<OpId>,
    /// Whether it is the last version of the key that the reader saw.
    pub(super) is_last: bool,
}

/// One transaction's reads and writes of one key so far.
#[derive(Default)]
struct KeyActivity {
    written: Vec<usize>,
    observations: Vec<Observation>,
}

pub(super) fn trace(history: &History, findings: &mut Findings) -> TracedReads {
    let is_committed =
        history.transactions.iter().map(|transaction| transaction.outcome == Outcome::Committed).collect();
    let reads = TracedReads { is_committed, keys: vec![KeyReads::default(); history.keys.len()] };
    let mut tracer = Tracer { history, findings, reads, last_read_by: vec![None; history.values.len()] };
    for (index, transaction) in history.transactions.iter().enumerate() {
        if transaction.outcome == Outcome::Committed {
            tracer.trace_transaction(index);
        }
    }
    tracer.reads
}

struct Tracer<'h> {
    history: &'h History,
    findings: &'h mut Findings,
    reads: TracedReads,
    /// For each value, the latest read that returned it.
    last_read_by: Vec<Option<OpId>>,
}

impl Tracer<'_> {
    fn trace_transaction(&mut self, transaction: usize) {
        let mut keys: BTreeMap<usize, KeyActivity> = BTreeMap::new();
        for (index, op) in self.history.transactions[transaction].ops.iter().enumerate() {
            let activity = keys.entry(op.key).or_default();
            match op.action {
                Action::Write(value) => activity.written.push(value),
                Action::Read(_) => self.trace_read(OpId { transaction, op: index }, activity),
            }
        }
        for (key, KeyActivity { written, observations }) in keys {
            let write = written.last().map(|&value| self.writer(value));
            let count = observations.len();
            let complete = |(index, observation)| Observation { write, is_last: index + 1 == count, ..observation };
            self.reads.keys[key].observations.extend(observations.into_iter().enumerate().map(complete));
        }
    }

    fn trace_read(&mut self, read: OpId, activity: &mut KeyActivity) {
        let key = self.history.op(read).key;
        let is_list = self.history.keys[key].has_kind(KeyKind::List);
        if let Some(anomaly) = self.check_elements(read) {
            self.reads.keys[key].is_corrupt |= is_list;
            return self.findings.add_read(read, anomaly);
        }
        let external = match self.external_part(read, &activity.written) {
            Ok(Some(external)) => external,
            Ok(None) => return,
            Err(anomaly) => return self.findings.add_read(read, anomaly),
        };
        if is_list {
            self.compare_with_longest(read);
        }
        let version = external.last().copied().filter(|&value| Some(value) != self.history.keys[key].initial);
        if let Some(write) = version.and_then(|value| self.history.write_of(value))
            && let Some(next) = write.next
        {
            return self.findings.add_read(read, ReadAnomaly::Intermediate(write.op_id, self.writer(next)));
        }
        match activity.observations.last() {
            Some(previous) if previous.version == version => return,
            Some(previous) => self.findings.add_read(read, ReadAnomaly::NonRepeatable(previous.read)),
            None => {}
        }
        activity.observations.push(Observation { read, version, length: external.len(), write: None, is_last: false });
    }

    /// Marks the writers of a read's values as committed. Returns the anomaly of the first impossible value.
    fn check_elements(&mut self, read: OpId) -> Option<ReadAnomaly> {
        let history = self.history;
        let initial = history.keys[history.op(read).key].initial;
        let mut first_anomaly = None;
        for (position, &value) in history.values_read(read).iter().enumerate() {
            let Some(write) = history.write_of(value) else {
                first_anomaly = first_anomaly.or((Some(value) != initial).then_some(ReadAnomaly::Unwritten(position)));
                continue;
            };
            let is_list = history.keys[history.op(read).key].has_kind(KeyKind::List);
            let skipped = write.previous.filter(|&previous| is_list && self.last_read_by[previous] != Some(read));
            let anomaly = if history.transactions[write.op_id.transaction].outcome == Outcome::Failed {
                Some(ReadAnomaly::Aborted(write.op_id))
            } else {
                self.reads.is_committed[write.op_id.transaction] = true;
                if self.last_read_by[value] == Some(read) {
                    Some(ReadAnomaly::DuplicateElement(write.op_id))
                } else if write.op_id.transaction == read.transaction {
                    (write.op_id > read).then_some(ReadAnomaly::FutureWrite(write.op_id))
                } else {
                    skipped.map(|previous| ReadAnomaly::Reordered(self.writer(previous), write.op_id))
                }
            };
            self.last_read_by[value] = Some(read);
            first_anomaly = first_anomaly.or(anomaly);
        }
        first_anomaly
    }

    /// Strips the reader's own writes from a read's result. Returns `None` if the reader has overwritten the register.
    fn external_part<'h>(&self, read: OpId, own_writes: &[usize]) -> Result<Option<&'h [usize]>, ReadAnomaly>
    where
        Self: 'h,
    {
        let key = &self.history.keys[self.history.op(read).key];
        let values = self.history.values_read(read);
        // The result must end with all of the transaction's appends to a list, or with its last write to a register.
        let visible =
            if key.has_kind(KeyKind::List) { own_writes } else { &own_writes[own_writes.len().saturating_sub(1)..] };
        let mut from_end = values.iter().rev();
        if let Some(&missed) = visible.iter().rev().find(|&value| from_end.next() != Some(value)) {
            return Err(ReadAnomaly::MissesOwnWrite(self.writer(missed)));
        }
        if values.is_empty() && key.initial.is_some() {
            return Err(ReadAnomaly::MissesInitialValue);
        }
        let is_overwritten = !own_writes.is_empty() && !key.has_kind(KeyKind::List);
        if is_overwritten {
            return Ok(None);
        }
        Ok(Some(&values[..values.len() - visible.len()]))
    }

    fn compare_with_longest(&mut self, read: OpId) {
        let key = &mut self.reads.keys[self.history.op(read).key];
        let longest = *key.longest.get_or_insert(read);
        let values = self.history.values_read(read);
        let longest_values = self.history.values_read(longest);
        if let Some(position) = values.iter().zip(longest_values).position(|(a, b)| a != b) {
            key.is_corrupt = true;
            self.findings.add_read(read, ReadAnomaly::Diverges(longest, position));
        } else if values.len() > longest_values.len() {
            key.longest = Some(read);
        }
    }

    fn writer(&self, value: usize) -> OpId {
        self.history.write_of(value).expect("the value comes from a write").op_id
    }
}
