//! Who has passed which challenge, and the runs that their authors let the room see.

use serde::Serialize;

use super::limits::{PLATES_PER_SEAT, RUNS, RUNS_PER_SEAT};
use super::messages::{Done, SeatId, Shared};
use super::refusal::Refusal;

#[derive(Debug, Default)]
pub(super) struct Board {
    /// One for each seat and lab, in the order in which they first arrived.
    entries: Vec<Entry>,
    /// The number of the newest run. No number is given twice.
    numbered: u64,
}

#[derive(Debug)]
struct Entry {
    seat: SeatId,
    plate: String,
    faults: u16,
    run: Option<(u64, Shared)>,
}

/// An entry as the presenter sees it: without its seat, and without the run's code.
#[derive(Debug, Serialize)]
pub(super) struct Row<'a> {
    plate: &'a str,
    faults: u16,
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    run: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    says: Option<&'a str>,
}

impl Board {
    /// Enters a passed challenge, in the place of the seat's last for that lab. Returns whether anything is different.
    pub(super) fn enter(&mut self, seat: SeatId, Done { plate, faults, run }: Done) -> Result<bool, Refusal> {
        let known = self.entries.iter().position(|entry| entry.seat == seat && entry.plate == plate);
        if known.is_none() {
            if self.entries.iter().filter(|entry| entry.seat == seat).count() >= PLATES_PER_SEAT {
                return Err(Refusal::TooManyPlates);
            }
            self.entries.push(Entry { seat, plate, faults, run: None });
        }
        let nth = known.unwrap_or(self.entries.len() - 1);
        let entry = &mut self.entries[nth];
        let run = run.map(|run| match &entry.run {
            Some((number, before)) if before.code == run.code => (*number, run),
            _ => {
                self.numbered += 1;
                (self.numbered, run)
            }
        });
        let changed = known.is_none() || entry.faults != faults || entry.run != run;
        (entry.faults, entry.run) = (faults, run);
        self.drop_oldest_run(RUNS_PER_SEAT, |entry| entry.seat == seat);
        self.drop_oldest_run(RUNS, |_| true);
        Ok(changed)
    }

    pub(super) fn remove(&mut self, seat: SeatId) {
        self.entries.retain(|entry| entry.seat != seat);
    }

    pub(super) fn code(&self, number: u64) -> Option<&str> {
        let mut runs = self.entries.iter().filter_map(|entry| entry.run.as_ref());
        runs.find(|(other, _)| *other == number).map(|(_, run)| run.code.as_str())
    }

    pub(super) fn rows(&self) -> Vec<Row<'_>> {
        self.entries.iter().map(Entry::row).collect()
    }

    /// Drops the oldest run of these entries if they have more than `most`. Its entry still counts.
    fn drop_oldest_run(&mut self, most: usize, is_meant: impl Fn(&Entry) -> bool) {
        let kept: Vec<_> = self.entries.iter_mut().filter(|entry| entry.run.is_some() && is_meant(entry)).collect();
        if kept.len() > most
            && let Some(oldest) = kept.into_iter().min_by_key(|entry| entry.number())
        {
            oldest.run = None;
        }
    }
}

impl Entry {
    fn number(&self) -> Option<u64> {
        self.run.as_ref().map(|(number, _)| *number)
    }

    fn row(&self) -> Row<'_> {
        let run = self.run.as_ref().map(|(_, run)| run);
        Row {
            plate: &self.plate,
            faults: self.faults,
            name: run.and_then(|run| run.name.as_deref()),
            run: self.number(),
            says: run.map(|run| run.says.as_str()),
        }
    }
}
