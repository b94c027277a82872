//! Checks the models weaker than linearizability, which ignore real time. [`super::level`] defines them.

mod accesses;
mod partial_order;
mod reads_from;
mod sequential;
mod view;

use super::hash::FastMap;
use super::level::Level;
use super::linear::{ExceededLimit, Limits};
use super::record::History;

use accesses::{Accesses, Source};
use reads_from::{Search, SearchError};
use view::Conflict;

pub(crate) use sequential::check as check_sequential;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    Holds,
    Fails(Violation),
    Unknown(ExceededLimit),
    /// The line of an operation for which the model is not defined.
    Unsupported(u32),
}

/// The reason that a model doesn't hold. Operations are indices into the history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Violation {
    /// The impossible read, or `None` if no single read is to blame.
    pub(crate) read: Option<u32>,
    /// The write that it saw, or `None` if it saw the initial value or a value that was never written.
    pub(crate) source: Option<u32>,
    pub(crate) kind: ViolationKind,
}

impl Violation {
    /// The result of an exhaustive search, which blames no particular operation.
    fn no_order() -> Self {
        Self { read: None, source: None, kind: ViolationKind::NoValidSources(None) }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ViolationKind {
    /// The value was never written, or only later by the reading process.
    NoWriter,
    /// This write to the same key must come between the source and the read.
    Overwritten(u32),
    /// The read must come before its source.
    ReadPrecedesWrite,
    /// Every choice of sources has a conflict. This is the intervening write of the last choice, if it had one.
    NoValidSources(Option<u32>),
}

/// Checks [`Level::Causal`] or a weaker level.
pub(crate) fn check(history: &History, level: Level, limits: Limits) -> Outcome {
    let accesses = match Accesses::from_history(history) {
        Ok(accesses) => accesses,
        Err(line) => return Outcome::Unsupported(line),
    };
    let op_index = |access: u32| accesses.get(access).op_index;
    let lacks_source =
        |&access: &u32| accesses.get(access).observed.is_some() && accesses.possible_sources(access).is_empty();
    if let Some(read) = accesses.indices().find(lacks_source) {
        return Outcome::Fails(Violation { read: Some(op_index(read)), source: None, kind: ViolationKind::NoWriter });
    }
    if level == Level::ReadYourWrites {
        return check_read_your_writes(&accesses);
    }
    let mut search = Search::new(&accesses, level, limits);
    let result = match level {
        // At these levels, one process's reads constrain the views of the others.
        Level::Causal | Level::WritesFollowReads => search.run(None),
        _ => (0..accesses.process_count).try_for_each(|process| search.run(Some(process))),
    };
    let to_violation = |Conflict { read, source, intervening_write }: Conflict, is_unavoidable: bool| {
        let intervening_write = intervening_write.map(op_index);
        let kind = match intervening_write {
            _ if !is_unavoidable => ViolationKind::NoValidSources(intervening_write),
            Some(intervening_write) => ViolationKind::Overwritten(intervening_write),
            None => ViolationKind::ReadPrecedesWrite,
        };
        Violation { read: Some(op_index(read)), source: source.map(op_index), kind }
    };
    match result {
        Ok(()) => Outcome::Holds,
        Err(SearchError::Unavoidable(conflict)) => Outcome::Fails(to_violation(conflict, true)),
        Err(SearchError::AllChoicesConflict(conflict)) => Outcome::Fails(to_violation(conflict, false)),
        Err(SearchError::GaveUp(limit)) => Outcome::Unknown(limit),
    }
}

/// Checks that each read saw either its process's latest write to the key, or a write by another process.
fn check_read_your_writes(accesses: &Accesses) -> Outcome {
    let mut last_writes: FastMap<(u32, u32), u32> = FastMap::default();
    for read in accesses.indices() {
        let reader = accesses.get(read);
        let process_and_key = (reader.process, reader.key.0);
        if let (Some(_), Some(&last_write)) = (reader.observed, last_writes.get(&process_and_key)) {
            let is_allowed = |source: &Source| {
                source.is_some_and(|write| accesses.get(write).process != reader.process || write == last_write)
            };
            let sources = accesses.possible_sources(read);
            if !sources.iter().any(is_allowed) {
                let source = sources.first().copied().flatten().map(|write| accesses.get(write).op_index);
                let kind = ViolationKind::Overwritten(accesses.get(last_write).op_index);
                return Outcome::Fails(Violation { read: Some(reader.op_index), source, kind });
            }
        }
        if reader.written.is_some() {
            last_writes.insert(process_and_key, read);
        }
    }
    Outcome::Holds
}
