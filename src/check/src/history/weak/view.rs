//! One process's view: an order of its reads and all writes that explains its responses.
//!
//! The consistency model supplies ordering constraints, and one rule derives more: if a read saw write W, any other
//! write to that key that precedes the read must also precede W. Provided that the process's reads are totally ordered,
//! a view exists if and only if the rule never creates a cycle. See the lemma for CM in Bouajjani et al. 2017, whose
//! proof schedules the predecessors of each read in turn and assumes nothing else about the relation.

use super::accesses::{Accesses, Source};
use super::partial_order::PartialOrder;
use crate::history::level::Level;

/// A read that can't have seen its source.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Conflict {
    pub(crate) read: u32,
    pub(crate) source: Source,
    /// A write to the same key that must come between the two, if that is the reason.
    pub(crate) intervening_write: Option<u32>,
}

/// The constraints on a process's view, given the sources chosen so far.
#[derive(Clone, Debug)]
pub(crate) struct View {
    pub(crate) process: u32,
    order: PartialOrder,
    /// This process's reads, each with its source.
    reads_from: Vec<(u32, Source)>,
}

impl View {
    /// Starts with the part of program order that `level` preserves.
    pub(crate) fn new(accesses: &Accesses, level: Level, process: u32) -> Self {
        let mut view = Self { process, order: PartialOrder::new(accesses.count()), reads_from: Vec::new() };
        // Program order only points forward, so it can't create a cycle.
        let mut earlier_by_process: Vec<Vec<u32>> = vec![Vec::new(); accesses.process_count as usize];
        for access in accesses.indices() {
            let earlier = &mut earlier_by_process[accesses.get(access).process as usize];
            for &before in earlier.iter().rev() {
                if preserves_program_order(accesses, level, process, before, access) {
                    let added = view.order.add(before, access);
                    debug_assert!(added.is_ok(), "program order has no cycle");
                }
            }
            earlier.push(access);
        }
        view
    }

    pub(crate) fn work(&self) -> u64 {
        self.order.work
    }

    /// Records that `read` saw `source`. Other processes' reads matter for causal consistency and writes-follow-reads.
    pub(crate) fn add_reads_from(
        &mut self,
        accesses: &Accesses,
        level: Level,
        read: u32,
        source: Source,
    ) -> Result<(), Conflict> {
        let is_viewer = accesses.get(read).process == self.process;
        let conflict = |_| Conflict { read, source, intervening_write: None };
        if let Some(write) = source {
            if is_viewer || level == Level::Causal {
                self.order.add(write, read).map_err(conflict)?;
            }
            if level == Level::WritesFollowReads {
                let process = accesses.get(read).process;
                // The write of a compare-and-set also follows its read.
                let is_later_write =
                    |&later: &u32| later >= read && accesses.get(later).written.is_some() && later != write;
                for later in accesses.by_process(process).filter(is_later_write).collect::<Vec<_>>() {
                    self.order.add(write, later).map_err(conflict)?;
                }
            }
        }
        if is_viewer {
            self.reads_from.push((read, source));
        }
        Ok(())
    }

    /// Applies the module's rule until it derives nothing new.
    pub(crate) fn saturate(&mut self, accesses: &Accesses) -> Result<(), Conflict> {
        loop {
            let mut has_changed = false;
            for &(read, source) in &self.reads_from {
                let key = accesses.get(read).key;
                for &other in accesses.writes_to(key) {
                    if other == read || Some(other) == source || !self.order.precedes(other, read) {
                        continue;
                    }
                    let conflict = Conflict { read, source, intervening_write: Some(other) };
                    let Some(write) = source else { return Err(conflict) };
                    has_changed |= self.order.add(other, write).map_err(|_| conflict)?;
                }
            }
            if !has_changed {
                return Ok(());
            }
        }
    }
}

/// Whether `level` requires `viewer` to see two accesses of one process in program order.
fn preserves_program_order(accesses: &Accesses, level: Level, viewer: u32, before: u32, after: u32) -> bool {
    let (before, after) = (accesses.get(before), accesses.get(after));
    let is_viewer = before.process == viewer;
    let both_write = before.written.is_some() && after.written.is_some();
    match level {
        Level::Causal => true,
        Level::Pram => is_viewer || both_write,
        // A read never sees a later write by the same process.
        Level::MonotonicReads | Level::WritesFollowReads => is_viewer && before.observed.is_some(),
        Level::MonotonicWrites => both_write || (is_viewer && before.observed.is_some()),
        Level::Linearizable | Level::Sequential | Level::ReadYourWrites => false,
    }
}
