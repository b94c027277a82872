//! Names the anomaly that two programs have produced, and marks the values that are part of it.

use model::view::scene::{Access, Activity, Anomaly, AnomalyKind, LaneStep, RaceWindow, Tone};

use super::Builder;
use crate::invariants::order;
use crate::language::RowKind;
use crate::note::RowVersion;
use crate::view::sql::label;

/// A committed transaction, or a single statement.
pub(super) struct Commit {
    pub lane: usize,
    pub reads: Vec<RowVersion>,
    pub writes: Vec<RowVersion>,
    pub is_compensation: bool,
}

impl Builder<'_> {
    /// Checks a new commit against the other lane's earlier ones.
    pub(super) fn find_anomaly(&mut self, new: &Commit) {
        let (lane, code) = (new.lane, self.code);
        let (me, other) = (self.names.of(self.actors[lane]), self.names.of(self.actors[1 - lane]));
        let crossed = self.commits.iter().filter(|old| old.lane != lane).find_map(|old| {
            Some(
                [order::missed(&new.reads, &old.writes)?, order::missed(&old.reads, &new.writes)?]
                    .map(|row| self.track_of(row)),
            )
        });
        if let Some(row) = order::lost_update(&new.reads, &new.writes, &|row| code.is_set(row)) {
            let track = self.track_of(&row);
            self.mark_read(lane, track);
            self.mark_write(lane, track);
            self.mark_overlap(lane, [track; 2]);
            let text = label!(
                "lost update: {me} overwrote {other}’s write, which it never saw",
                "lost update: {me} never saw {other}’s write"
            );
            self.anomaly = Some(Anomaly { kind: AnomalyKind::LostUpdate, text });
        } else if let Some([mine, theirs]) = crossed {
            self.mark_read(lane, mine);
            self.mark_read(1 - lane, theirs);
            self.mark_overlap(lane, [mine, theirs]);
            self.anomaly = if code.rows[mine].kind == RowKind::Set {
                let text = label!(
                    "phantom: each missed the row that the other inserted",
                    "phantom: each missed the other’s new row"
                );
                Some(Anomaly { kind: AnomalyKind::Phantom, text })
            } else {
                let text = label!(
                    "write skew: each relied on a row that the other changed",
                    "write skew: each missed the other’s write"
                );
                Some(Anomaly { kind: AnomalyKind::WriteSkew, text })
            };
        } else if let Some(write) = new.writes.first().filter(|_| new.is_compensation) {
            let (track, row) = (self.track_of(&write.row), &write.row);
            let [.., done, undone] = self.steps_that_store(lane, track)[..] else { return };
            let is_dirty = |step: &LaneStep| step.held.as_ref().is_some_and(|cell| cell.writer == Some(lane));
            let is_rejected =
                |step: &LaneStep| (step.lane, step.access) == (Some(1 - lane), Some((Access::Rejected, track)));
            let has_read = self.latest_read(1 - lane, track).is_some_and(|step| is_dirty(step));
            if has_read {
                self.mark_read(1 - lane, track);
            }
            if has_read || self.steps[done..undone].iter().any(is_rejected) {
                let text = label!("committed and visible, but later undone");
                self.set_window(&[done, undone], RaceWindow { text, lane, track: Some(track) });
                let text = label!(
                    "no isolation: {other} acted on a change to {row} that was later undone",
                    "{other} acted on a change that was undone"
                );
                self.anomaly = Some(Anomaly { kind: AnomalyKind::DirtyRead, text });
            }
        }
    }

    /// Tells the other lane's open transaction that a row that it has read has changed.
    pub(super) fn note_stale_read(&mut self, lane: usize, writes: &[RowVersion]) {
        let other = 1 - lane;
        let is_begin = |step: &LaneStep| {
            step.lane == Some(other)
                && step.activity == Some(Activity::InTransaction)
                && step.access.is_none()
                && step.tone == Tone::Statement
        };
        let begun = self.steps.iter().rposition(is_begin).filter(|_| self.in_transaction[other]);
        for write in writes {
            let read = self
                .read_index(other, self.track_of(&write.row))
                .filter(|read| begun.is_some_and(|begun| begun < *read));
            if let Some(cell) = read.and_then(|read| self.steps[read].held.as_ref()) {
                let (row, value) = (&write.row, &cell.text);
                let mut text = label!("{row} = {value} is now stale", "{row} {value} is stale", "{value} is stale");
                if self.has_snapshots() {
                    text = label!(
                        "its snapshot keeps {row} = {value}",
                        "its snapshot is stale",
                        "stale snapshot",
                        "{value} is stale"
                    );
                }
                self.push(Some(other), text, Tone::Warning).turns_stale = true;
            }
        }
    }

    /// Makes the window the time from the later of two reads to the first commit.
    fn mark_overlap(&mut self, lane: usize, [mine, theirs]: [usize; 2]) {
        let reads = self.read_index(lane, mine).max(self.read_index(1 - lane, theirs));
        let commit = self.steps_that_store(1 - lane, mine).pop();
        if let Some((read, commit)) = reads.zip(commit).filter(|(read, commit)| read < commit) {
            let text = if self.has_snapshots() {
                label!(
                    "two snapshots, no commit yet",
                    "two snapshots, no commit",
                    "both snapshots taken",
                    "two snapshots"
                )
            } else {
                label!("both read, no commit yet")
            };
            self.set_window(&[read, commit], RaceWindow { text, lane, track: None });
        }
    }

    fn set_window(&mut self, bounds: &[usize], window: RaceWindow) {
        self.steps.iter_mut().enumerate().for_each(|(index, step)| step.bounds_window = bounds.contains(&index));
        self.window = Some(window);
    }

    fn steps_that_store(&self, lane: usize, track: usize) -> Vec<usize> {
        let stores = |step: &LaneStep| step.lane == Some(lane) && step.stored.iter().any(|(other, _)| *other == track);
        (0..self.steps.len()).filter(|index| stores(&self.steps[*index])).collect()
    }

    /// Marks the harm once an invariant is violated: the latest item sent out, or a cache that disagrees.
    pub(super) fn add_violation(&mut self) {
        if let Some(step) = self.steps.iter_mut().rfind(|step| step.effect.is_some()) {
            step.tone = Tone::Fault;
        }
        let rule = self
            .code
            .config
            .metric_formulas
            .iter()
            .find_map(|figure| Some(figure.split_once(": ").filter(|_| figure.contains("= "))?.1));
        if let Some(rule) = rule.filter(|_| self.anomaly.as_ref().is_some_and(|it| it.kind == AnomalyKind::WriteSkew)) {
            let text = label!(
                "write skew: each alone keeps {rule}, but together they break it",
                "each keeps the rule, but together they break it"
            );
            self.anomaly = Some(Anomaly { kind: AnomalyKind::WriteSkew, text });
        }
        let Some(cache) = self.code.rows.iter().position(|row| row.kind == RowKind::Cached) else { return };
        let last_writer = |track: usize| self.versions[track].last().and_then(|cell| cell.writer);
        let database = self.code.rows.iter().position(|row| row.kind != RowKind::Cached).and_then(last_writer);
        if let (Some(stale), Some(newest)) = (last_writer(cache), database)
            && stale != newest
        {
            let (first, last) = (self.names.of(self.actors[stale]), self.names.of(self.actors[newest]));
            let text = label!(
                "stale cache: {last} wrote the database last, but {first} wrote the cache last",
                "stale cache: the writes crossed"
            );
            self.anomaly = Some(Anomaly { kind: AnomalyKind::StaleCache, text });
            self.mark_write(stale, cache);
        }
    }

    fn latest_read(&mut self, lane: usize, track: usize) -> Option<&mut LaneStep> {
        self.read_index(lane, track).map(|index| &mut self.steps[index])
    }

    fn read_index(&self, lane: usize, track: usize) -> Option<usize> {
        let reads = [Access::Read, Access::LockingRead].map(|access| Some((access, track)));
        self.steps.iter().rposition(|step| step.lane == Some(lane) && reads.contains(&step.access))
    }

    fn mark_read(&mut self, lane: usize, track: usize) {
        if let Some(cell) = self.latest_read(lane, track).and_then(|step| step.held.as_mut()) {
            cell.is_harmful = true;
        }
    }

    /// Marks a lane's latest write as harmful, and the other lane's values that it has replaced unseen as lost.
    fn mark_write(&mut self, lane: usize, track: usize) {
        let mut writes = self.steps_that_store(lane, track);
        let Some(write) = writes.pop() else { return };
        let last_seen = writes.pop().max(self.read_index(lane, track).filter(|read| *read < write));
        let unseen = &mut self.steps[last_seen.map_or(0, |seen| seen + 1)..=write];
        let stored = unseen.iter_mut().flat_map(|step| &mut step.stored).filter(|(other, _)| *other == track);
        for cell in stored.filter_map(|(_, cell)| cell.as_mut()) {
            cell.is_harmful |= cell.writer == Some(lane);
            cell.is_lost |= cell.writer == Some(1 - lane);
        }
    }
}
