//! The sentences that explain an anomaly. The caller lays them out.

use core::fmt;

use super::anomaly::{AnomalyKind, Basis, Case, Conflict, Dependency, ReadAnomaly};
use super::history::{Action, History, KeyKind, OpId};
use crate::history::Datum;

/// Longer lists are shown by their last elements.
const ELEMENTS_MAX: usize = 6;
/// Longer transactions are shown by their first operations.
const OPS_MAX: usize = 8;

/// Puts the evidence from one history into words.
#[derive(Clone, Copy, Debug)]
pub struct Describer<'h>(pub &'h History);

/// Returns a transaction's display name. `T1` is the first to begin.
pub fn transaction_name(transaction: usize) -> String {
    format!("T{}", transaction + 1)
}

fn owner_name(op_id: OpId) -> String {
    transaction_name(op_id.transaction)
}

impl Describer<'_> {
    /// Lists a transaction's operations: `read x = 1, write y = 2`.
    pub fn operations(self, transaction: usize) -> String {
        let recorded = &self.0.transactions[transaction];
        let operation = |op| {
            let op_id = OpId { transaction, op };
            match self.0.op(op_id).action {
                Action::Read(_) if recorded.acknowledged_at.is_none() => format!("read {}", self.key(op_id)),
                Action::Read(_) => format!("read {} = {}", self.key(op_id), self.value(op_id)),
                Action::Write(_) if self.is_list(op_id) => {
                    format!("append {} to {}", self.value(op_id), self.key(op_id))
                }
                Action::Write(_) => format!("write {} = {}", self.key(op_id), self.value(op_id)),
            }
        };
        let rest = (recorded.ops.len() > OPS_MAX).then(|| format!("and {} more", recorded.ops.len() - OPS_MAX));
        (0..recorded.ops.len().min(OPS_MAX)).map(operation).chain(rest).collect::<Vec<_>>().join(", ")
    }

    /// Explains why one transaction must come before another.
    pub fn dependency(self, dependency: &Dependency) -> String {
        let &Dependency { from, to, conflict, basis } = dependency;
        let fact = match conflict {
            Conflict::WriteWrite => format!("{} before {}", self.clause(from), self.clause(to)),
            Conflict::WriteRead if self.is_list(to) => {
                format!("{}, which includes {}", self.clause(to), self.write_phrase(from))
            }
            Conflict::WriteRead => format!("{}, which {} wrote", self.clause(to), owner_name(from)),
            Conflict::ReadWrite if self.is_list(to) => {
                format!("{}, which lacks {}", self.clause(from), self.write_phrase(to))
            }
            Conflict::ReadWrite => format!("{}, which {} replaces", self.clause(from), self.write_phrase(to)),
            Conflict::RealTime => {
                let first = &self.0.transactions[from.transaction];
                let second = &self.0.transactions[to.transaction];
                let began = if second.has_invocation { format!(" on line {}", second.line) } else { String::new() };
                format!(
                    "{} was acknowledged on line {}, before {} began{began}",
                    owner_name(from),
                    first.end_line,
                    owner_name(to)
                )
            }
        };
        let reader = |read: OpId| {
            format!("{}'s read on line {}", owner_name(read), self.0.transactions[read.transaction].end_line)
        };
        let basis = match basis {
            Basis::Direct => String::new(),
            Basis::BothSeen(read) => format!(", as {} shows", reader(read)),
            Basis::FirstSeen(read) => format!(", since {} has only the first", reader(read)),
            Basis::Assumed => " in this case".to_owned(),
            Basis::Forced => " (any other order of the writes leads to a cycle too)".to_owned(),
        };
        format!("{} must come before {}: {fact}{basis}.", owner_name(from), owner_name(to))
    }

    /// Explains why a read is invalid.
    pub fn read_anomaly(self, read: OpId, anomaly: ReadAnomaly) -> String {
        let element = |read: OpId, position: usize| &self.0.values[self.0.values_read(read)[position]].datum;
        let reason = match anomaly {
            ReadAnomaly::Unwritten(position) => {
                format!("but no transaction wrote {} to that key", element(read, position))
            }
            ReadAnomaly::MissesInitialValue => "but that key started with a value".to_owned(),
            ReadAnomaly::DuplicateElement(write) => format!("which has {} twice", self.write_phrase(write)),
            ReadAnomaly::Reordered(first, second) => {
                format!(
                    "where {} does not follow its earlier append of {}",
                    self.write_phrase(second),
                    self.value(first)
                )
            }
            ReadAnomaly::Diverges(other, position) => format!(
                "but {}; element {} is {} in one and {} in the other, so no order of appends explains both",
                self.clause(other),
                position + 1,
                element(read, position),
                element(other, position)
            ),
            ReadAnomaly::MissesOwnWrite(write) if self.is_list(read) => {
                format!("which does not end with its own appends: {} is missing or out of place", self.value(write))
            }
            ReadAnomaly::MissesOwnWrite(write) => format!("although it had just written {} itself", self.value(write)),
            ReadAnomaly::FutureWrite(write) => format!("before it had written {} itself", self.value(write)),
            ReadAnomaly::Aborted(write) => {
                format!("so it saw {}, although {} failed", self.write_phrase(write), owner_name(write))
            }
            ReadAnomaly::Intermediate(write, next) => {
                format!("so it saw {} but not {} that followed it", self.write_phrase(write), self.write_phrase(next))
            }
            ReadAnomaly::NonRepeatable(earlier) => {
                format!("after it had read {}, so it saw two versions from other transactions", self.value(earlier))
            }
        };
        format!("{}, {reason}.", self.clause(read))
    }

    /// States a case's assumption, and names the resulting anomaly.
    pub fn case(self, case: &Case) -> String {
        format!("If {} before {}: {}.", self.clause(case.first), self.clause(case.second), case.kind)
    }

    /// `T1 read x = 1`, `T1 wrote x = 1` or `T1 appended 1 to x`.
    fn clause(self, op_id: OpId) -> String {
        let owner = owner_name(op_id);
        let key = self.key(op_id);
        let value = self.value(op_id);
        match self.0.op(op_id).action {
            Action::Read(_) => format!("{owner} read {key} = {value}"),
            Action::Write(_) if self.is_list(op_id) => format!("{owner} appended {value} to {key}"),
            Action::Write(_) => format!("{owner} wrote {key} = {value}"),
        }
    }

    fn write_phrase(self, op_id: OpId) -> String {
        format!(
            "{}'s {} of {}",
            owner_name(op_id),
            if self.is_list(op_id) { "append" } else { "write" },
            self.value(op_id)
        )
    }

    /// Shows a plain word as it is. Any other key is labelled, because it could be mistaken for a value.
    fn key(self, op_id: OpId) -> String {
        match self.0.key_of(op_id) {
            Datum::Text(word) if word.starts_with(char::is_alphabetic) && word.chars().all(char::is_alphanumeric) => {
                word.clone()
            }
            other => format!("key {other}"),
        }
    }

    fn value(self, op_id: OpId) -> String {
        let show = |&value: &usize| self.0.values[value].datum.to_string();
        match &self.0.op(op_id).action {
            Action::Write(value) => show(value),
            Action::Read(values) if self.is_list(op_id) => {
                let omitted_count = values.len().saturating_sub(ELEMENTS_MAX);
                let shown: Vec<String> = values[omitted_count..].iter().map(show).collect();
                format!("[{}{}]", if omitted_count > 0 { "… " } else { "" }, shown.join(" "))
            }
            Action::Read(values) => values.first().map_or_else(|| "nil".to_owned(), show),
        }
    }

    fn is_list(self, op_id: OpId) -> bool {
        self.0.keys[self.0.op(op_id).key].has_kind(KeyKind::List)
    }
}

impl fmt::Display for AnomalyKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.name_and_code() {
            (name, Some(code)) => write!(f, "{name} ({code})"),
            (name, None) => f.write_str(name),
        }
    }
}
