//! The sentences that explain an anomaly. How they are laid out is up to the caller.

use core::fmt;

use super::anomaly::{AnomalyKind, Basis, Case, Conflict, Dependency, Flaw};
use super::history::{Action, At, History, KeyKind};
use crate::history::Datum;

/// The most elements of a list that are shown: the last ones.
const ELEMENTS_MAX: usize = 6;
/// The most operations of a transaction that are shown: the first ones.
const OPS_MAX: usize = 8;

/// Puts the evidence from one history into words.
#[derive(Clone, Copy, Debug)]
pub struct Words<'h>(pub &'h History);

/// What a transaction is called: `T1` is the first to begin.
pub fn name(transaction: usize) -> String {
    format!("T{}", transaction + 1)
}

fn who(at: At) -> String {
    name(at.transaction)
}

impl Words<'_> {
    /// What a transaction did: `read x = 1, write y = 2`.
    pub fn operations(self, transaction: usize) -> String {
        let whole = &self.0.transactions[transaction];
        let operation = |op| {
            let at = At { transaction, op };
            match self.0.op(at).action {
                Action::Read(_) if whole.acknowledged.is_none() => format!("read {}", self.key(at)),
                Action::Read(_) => format!("read {} = {}", self.key(at), self.value(at)),
                Action::Write(_) if self.is_list(at) => format!("append {} to {}", self.value(at), self.key(at)),
                Action::Write(_) => format!("write {} = {}", self.key(at), self.value(at)),
            }
        };
        let rest = (whole.ops.len() > OPS_MAX).then(|| format!("and {} more", whole.ops.len() - OPS_MAX));
        (0..whole.ops.len().min(OPS_MAX)).map(operation).chain(rest).collect::<Vec<_>>().join(", ")
    }

    /// Why one transaction must come before another.
    pub fn dependency(self, dependency: &Dependency) -> String {
        let &Dependency { from, to, conflict, basis } = dependency;
        let fact = match conflict {
            Conflict::WriteWrite => format!("{} before {}", self.did(from), self.did(to)),
            Conflict::WriteRead if self.is_list(to) => format!("{}, which includes {}", self.did(to), self.write(from)),
            Conflict::WriteRead => format!("{}, which {} wrote", self.did(to), who(from)),
            Conflict::ReadWrite if self.is_list(to) => format!("{}, which lacks {}", self.did(from), self.write(to)),
            Conflict::ReadWrite => format!("{}, which {} replaces", self.did(from), self.write(to)),
            Conflict::RealTime => {
                let (first, second) = (&self.0.transactions[from.transaction], &self.0.transactions[to.transaction]);
                let began = if second.has_start { format!(" in line {}", second.line) } else { String::new() };
                format!("{} was acknowledged in line {}, before {} began{began}", who(from), first.end_line, who(to))
            }
        };
        let reader =
            |read: At| format!("{}'s read in line {}", who(read), self.0.transactions[read.transaction].end_line);
        let basis = match basis {
            Basis::Direct => String::new(),
            Basis::BothSeen(read) => format!(", as {} shows", reader(read)),
            Basis::FirstSeen(read) => format!(", since {} has only the first", reader(read)),
            Basis::Assumed => " in this case".to_owned(),
            Basis::Forced => " (any other order of the writes leads to a cycle too)".to_owned(),
        };
        format!("{} must come before {}: {fact}{basis}.", who(from), who(to))
    }

    /// What is wrong with a read.
    pub fn flaw(self, read: At, flaw: Flaw) -> String {
        let element = |read: At, position: usize| &self.0.values[self.0.found(read)[position]].datum;
        let wrong = match flaw {
            Flaw::Unwritten(position) => format!("but no transaction wrote {} to that key", element(read, position)),
            Flaw::Vanished => "but that key started with a value".to_owned(),
            Flaw::Twice(write) => format!("which has {} twice", self.write(write)),
            Flaw::Reordered(first, second) => {
                format!("where {} does not follow its earlier append of {}", self.write(second), self.value(first))
            }
            Flaw::Diverges(other, position) => format!(
                "but {}; element {} is {} in one and {} in the other, so no order of appends explains both",
                self.did(other),
                position + 1,
                element(read, position),
                element(other, position)
            ),
            Flaw::MissesOwn(write) if self.is_list(read) => {
                format!("which does not end with its own appends: {} is missing or out of place", self.value(write))
            }
            Flaw::MissesOwn(write) => format!("although it had just written {} itself", self.value(write)),
            Flaw::Future(write) => format!("before it had written {} itself", self.value(write)),
            Flaw::Aborted(write) => format!("so it saw {}, although {} failed", self.write(write), who(write)),
            Flaw::Intermediate(write, next) => {
                format!("so it saw {} but not {} that followed it", self.write(write), self.write(next))
            }
            Flaw::Changed(earlier) => {
                format!("after it had read {}, so it saw two versions from other transactions", self.value(earlier))
            }
        };
        format!("{}, {wrong}.", self.did(read))
    }

    /// What a case assumes, and what its cycle is called.
    pub fn case(self, case: &Case) -> String {
        format!("If {} before {}: {}.", self.did(case.first), self.did(case.second), case.kind)
    }

    /// `T1 read x = 1`, `T1 wrote x = 1` or `T1 appended 1 to x`.
    fn did(self, at: At) -> String {
        let (who, key, value) = (who(at), self.key(at), self.value(at));
        match self.0.op(at).action {
            Action::Read(_) => format!("{who} read {key} = {value}"),
            Action::Write(_) if self.is_list(at) => format!("{who} appended {value} to {key}"),
            Action::Write(_) => format!("{who} wrote {key} = {value}"),
        }
    }

    fn write(self, at: At) -> String {
        format!("{}'s {} of {}", who(at), if self.is_list(at) { "append" } else { "write" }, self.value(at))
    }

    /// A key that is a plain word needs no quotes, and any other could be mistaken for a value.
    fn key(self, at: At) -> String {
        match self.0.key_of(at) {
            Datum::Text(word) if word.starts_with(char::is_alphabetic) && word.chars().all(char::is_alphanumeric) => {
                word.clone()
            }
            other => format!("key {other}"),
        }
    }

    fn value(self, at: At) -> String {
        let show = |&value: &usize| self.0.values[value].datum.to_string();
        match &self.0.op(at).action {
            Action::Write(value) => show(value),
            Action::Read(found) if self.is_list(at) => {
                let hidden = found.len().saturating_sub(ELEMENTS_MAX);
                let shown: Vec<String> = found[hidden..].iter().map(show).collect();
                format!("[{}{}]", if hidden > 0 { "… " } else { "" }, shown.join(" "))
            }
            Action::Read(found) => found.first().map_or_else(|| "nil".to_owned(), show),
        }
    }

    fn is_list(self, at: At) -> bool {
        self.0.keys[self.0.op(at).key].is(KeyKind::List)
    }
}

impl fmt::Display for AnomalyKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.names() {
            (name, Some(code)) => write!(f, "{name} ({code})"),
            (name, None) => f.write_str(name),
        }
    }
}
