//! Searches for a reads-from relation, which assigns each read the write that it saw.
//!
//! A read with one matching write needs no search. The others are tried depth first, and the consequences of each
//! choice are propagated before the next, so that dead ends show early.

use super::accesses::{Accesses, Source};
use super::partial_order::PartialOrder;
use super::view::{Conflict, View};
use crate::history::level::Level;
use crate::history::linear::{ExceededLimit, Limits};

/// The amount of [`PartialOrder::work`] that counts as one step toward the limit.
const WORK_PER_STEP: u64 = 64;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SearchError {
    /// The reads with only one possible source already conflict.
    Unavoidable(Conflict),
    /// Holds the conflict of the last choice tried.
    AllChoicesConflict(Conflict),
    GaveUp(ExceededLimit),
}

pub(crate) struct Search<'a> {
    accesses: &'a Accesses,
    level: Level,
    limits: Limits,
    work: u64,
}

impl<'a> Search<'a> {
    pub(crate) fn new(accesses: &'a Accesses, level: Level, limits: Limits) -> Self {
        Self { accesses, level, limits, work: 0 }
    }

    /// Searches for the view of one process, or for those of all at once. Successive runs share the step limit.
    pub(crate) fn run(&mut self, only_process: Option<u32>) -> Result<(), SearchError> {
        let viewers: Vec<u32> = match only_process {
            Some(process) => vec![process],
            None => (0..self.accesses.process_count).collect(),
        };
        let has_reads =
            |viewer: &u32| self.accesses.by_process(*viewer).any(|access| self.accesses.get(access).observed.is_some());
        let viewers: Vec<u32> = viewers.into_iter().filter(has_reads).collect();
        self.check_memory(viewers.len(), 1)?;
        let mut views: Vec<View> = Vec::with_capacity(viewers.len());
        for viewer in viewers {
            let view = View::new(self.accesses, self.level, viewer);
            self.charge_work(view.work())?;
            views.push(view);
        }

        // Settle the reads that have only one possible source, and leave the others to the search.
        let mut ambiguous_reads = Vec::new();
        for read in self.accesses.indices().filter(|&access| self.accesses.get(access).observed.is_some()) {
            if only_process.is_some_and(|process| self.accesses.get(read).process != process) {
                continue;
            }
            let sources = self.accesses.possible_sources(read);
            match sources[..] {
                [source] => self.add_reads_from(&mut views, read, source).map_err(SearchError::Unavoidable)?,
                _ => ambiguous_reads.push((read, sources)),
            }
        }
        self.saturate(&mut views)?.map_err(SearchError::Unavoidable)?;
        self.choose_sources(&ambiguous_reads, views)
    }

    fn choose_sources(&mut self, ambiguous_reads: &[(u32, Vec<Source>)], views: Vec<View>) -> Result<(), SearchError> {
        // For each read so far: the views before its source was chosen, and the number of sources tried.
        let mut stack: Vec<(Vec<View>, usize)> = vec![(views, 0)];
        let mut last_conflict = None;
        loop {
            let depth = stack.len() - 1;
            let Some((read, sources)) = ambiguous_reads.get(depth) else { return Ok(()) };
            let (views, tried_count) = &mut stack[depth];
            let Some(&source) = sources.get(*tried_count) else {
                stack.pop();
                if stack.is_empty() {
                    let fallback = Conflict { read: *read, source: None, intervening_write: None };
                    return Err(SearchError::AllChoicesConflict(last_conflict.unwrap_or(fallback)));
                }
                continue;
            };
            *tried_count += 1;
            let mut next_views = views.clone();
            let result = match self.add_reads_from(&mut next_views, *read, source) {
                Ok(()) => self.saturate(&mut next_views)?,
                Err(conflict) => Err(conflict),
            };
            match result {
                Ok(()) => {
                    self.check_memory(next_views.len(), stack.len() + 1)?;
                    stack.push((next_views, 0));
                }
                Err(conflict) => last_conflict = Some(conflict),
            }
        }
    }

    fn add_reads_from(&mut self, views: &mut [View], read: u32, source: Source) -> Result<(), Conflict> {
        views.iter_mut().try_for_each(|view| view.add_reads_from(self.accesses, self.level, read, source))
    }

    /// Saturates every view. The outer error ends the search, while the inner one only rejects the current choice.
    fn saturate(&mut self, views: &mut [View]) -> Result<Result<(), Conflict>, SearchError> {
        let work_before: u64 = views.iter().map(View::work).sum();
        let mut result = Ok(());
        for view in views.iter_mut() {
            result = view.saturate(self.accesses);
            if result.is_err() {
                break;
            }
        }
        let work_after: u64 = views.iter().map(View::work).sum();
        self.charge_work(work_after - work_before + u64::from(self.accesses.count()))?;
        Ok(result)
    }

    fn charge_work(&mut self, work: u64) -> Result<(), SearchError> {
        self.work += work;
        if self.work / WORK_PER_STEP > self.limits.steps {
            return Err(SearchError::GaveUp(ExceededLimit::Steps(self.limits.steps)));
        }
        Ok(())
    }

    fn check_memory(&self, view_count: usize, depth: usize) -> Result<(), SearchError> {
        let bytes = PartialOrder::memory_bytes(self.accesses.count()) * (view_count * depth) as u64;
        if bytes > self.limits.bytes {
            return Err(SearchError::GaveUp(ExceededLimit::Bytes(self.limits.bytes)));
        }
        Ok(())
    }
}
