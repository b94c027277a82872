//! The challenges that participants have passed, and the runs they chose to share.

use serde::Serialize;

use super::error::RoomError;
use super::limits;
use super::messages::{PassedChallenge, SharedRun};
use super::seat_id::SeatId;

#[derive(Debug, Default)]
pub(super) struct ChallengeResults {
    /// One entry per seat and lab, in order of first arrival.
    entries: Vec<Entry>,
    /// Run ids increase, and are never reused.
    last_run_id: u64,
}

#[derive(Debug, PartialEq)]
struct Entry {
    seat: SeatId,
    lab_id: String,
    fault_count: u16,
    run: Option<StoredRun>,
}

#[derive(Debug, PartialEq)]
struct StoredRun {
    id: u64,
    shared: SharedRun,
}

/// An entry as the presenter sees it, without the seat and the run's code.
#[derive(Debug, Serialize)]
pub(super) struct ChallengeRow<'a> {
    #[serde(rename = "plate")]
    lab_id: &'a str,
    #[serde(rename = "faults")]
    fault_count: u16,
    #[serde(rename = "name", skip_serializing_if = "Option::is_none")]
    author: Option<&'a str>,
    #[serde(rename = "run", skip_serializing_if = "Option::is_none")]
    run_id: Option<u64>,
    #[serde(rename = "says", skip_serializing_if = "Option::is_none")]
    summary: Option<&'a str>,
}

impl ChallengeResults {
    /// Records a pass, replacing the seat's previous one for the same lab. Returns whether anything changed.
    pub(super) fn record(&mut self, seat: SeatId, passed: PassedChallenge) -> Result<bool, RoomError> {
        let PassedChallenge { lab_id, fault_count, run } = passed;
        let previous_index = self.entries.iter().position(|entry| entry.seat == seat && entry.lab_id == lab_id);
        let passed_count = self.entries.iter().filter(|entry| entry.seat == seat).count();
        if previous_index.is_none() && passed_count >= limits::CHALLENGES_PER_SEAT {
            return Err(RoomError::TooManyChallenges);
        }

        let run = run.map(|shared| self.assign_id(shared, previous_index));
        let entry = Entry { seat, lab_id, fault_count, run };
        match previous_index {
            Some(index) if self.entries[index] == entry => return Ok(false),
            Some(index) => self.entries[index] = entry,
            None => self.entries.push(entry),
        }
        self.evict_oldest_run(limits::RUNS_PER_SEAT, |entry| entry.seat == seat);
        self.evict_oldest_run(limits::RUNS, |_| true);
        Ok(true)
    }

    pub(super) fn remove_seat(&mut self, seat: SeatId) {
        self.entries.retain(|entry| entry.seat != seat);
    }

    pub(super) fn run_code(&self, run_id: u64) -> Option<&str> {
        let run = self.entries.iter().filter_map(|entry| entry.run.as_ref()).find(|run| run.id == run_id)?;
        Some(&run.shared.code)
    }

    pub(super) fn rows(&self) -> Vec<ChallengeRow<'_>> {
        self.entries.iter().map(Entry::to_row).collect()
    }

    /// Gives a run a new id, unless the entry it replaces has the same run.
    fn assign_id(&mut self, shared: SharedRun, previous_index: Option<usize>) -> StoredRun {
        let id = match previous_index.and_then(|index| self.entries[index].run.as_ref()) {
            Some(previous) if previous.shared.code == shared.code => previous.id,
            _ => {
                self.last_run_id += 1;
                self.last_run_id
            }
        };
        StoredRun { id, shared }
    }

    /// Drops the oldest run if the matching entries have more than `limit` runs. Its challenge still counts as passed.
    fn evict_oldest_run(&mut self, limit: usize, matches: impl Fn(&Entry) -> bool) {
        let with_runs: Vec<_> = self.entries.iter_mut().filter(|entry| entry.run.is_some() && matches(entry)).collect();
        if with_runs.len() > limit
            && let Some(oldest) = with_runs.into_iter().min_by_key(|entry| entry.run_id())
        {
            oldest.run = None;
        }
    }
}

impl Entry {
    fn run_id(&self) -> Option<u64> {
        self.run.as_ref().map(|run| run.id)
    }

    fn to_row(&self) -> ChallengeRow<'_> {
        let shared = self.run.as_ref().map(|run| &run.shared);
        ChallengeRow {
            lab_id: &self.lab_id,
            fault_count: self.fault_count,
            author: shared.and_then(|run| run.author.as_deref()),
            run_id: self.run_id(),
            summary: shared.map(|run| run.summary.as_str()),
        }
    }
}
