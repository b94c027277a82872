//! The dependencies that hold in every order of the writes, and the writes whose order the reads leave open.

use std::collections::{BTreeMap, BTreeSet};

use super::anomaly::{AnomalyKind, Basis, Conflict, Dependency};
use super::findings::Findings;
use super::history::{At, History, KeyKind};
use super::reads::{KeyReads, Observation, Reads};

pub(super) struct Dependencies {
    /// Sorted by their two transactions, and then by conflict.
    pub(super) known: Vec<Dependency>,
    pub(super) transactions: usize,
    /// A junction is numbered like a transaction, after the real ones. It joins many readers to many writers with
    /// one anti-dependency each, where one for every pair would be quadratic. Moments of real time are junctions too.
    pub(super) junctions: usize,
    /// The runs of the keys that have more than one.
    pub(super) runs: Vec<Run>,
}

/// Writes to one key, each by a transaction that read the one before. Snapshot isolation lets no other write between
/// them, so only the order of whole runs is open.
pub(super) struct Run {
    pub(super) key: usize,
    pub(super) first: At,
    pub(super) last: At,
    /// The reads of the last write.
    pub(super) reads: Vec<At>,
}

impl Dependencies {
    pub(super) fn infer(history: &History, reads: &Reads, findings: &mut Findings) -> Self {
        let mut final_writes = vec![Vec::new(); history.keys.len()];
        for write in history.values.iter().filter_map(|value| value.write) {
            if write.next.is_none() && reads.committed[write.at.transaction] {
                final_writes[history.op(write.at).key].push(write.at);
            }
        }
        let mut all =
            Self { known: Vec::new(), transactions: history.transactions.len(), junctions: 0, runs: Vec::new() };
        for (key, (reads, writes)) in reads.keys.iter().zip(final_writes).enumerate() {
            all.add_key(history, key, reads, writes, findings);
        }
        all.sort();
        all
    }

    pub(super) fn sort(&mut self) {
        self.known.sort_by_key(|known| (known.from.transaction, known.to.transaction, known.conflict));
    }

    pub(super) fn is_junction(&self, at: At) -> bool {
        at.transaction >= self.transactions
    }

    /// The first kind of dependency that there is between the same two transactions.
    pub(super) fn strongest(&self, given: Dependency) -> Dependency {
        let ends = |dependency: &Dependency| (dependency.from.transaction, dependency.to.transaction);
        let first = self.known.get(self.known.partition_point(|known| ends(known) < ends(&given)));
        first.filter(|known| ends(known) == ends(&given) && known.conflict < given.conflict).copied().unwrap_or(given)
    }

    fn add_key(&mut self, history: &History, key: usize, reads: &KeyReads, writes: Vec<At>, findings: &mut Findings) {
        let is_list = history.keys[key].is(KeyKind::List);
        let writer = |value: usize| history.write(value).expect("an observed value has a writer").at;
        let mut versions: BTreeMap<Option<At>, Vec<Observation>> = BTreeMap::new();
        for observation in &reads.observations {
            versions.entry(observation.version.map(writer)).or_default().push(*observation);
        }
        for (version, observations) in &versions {
            for (write, observation) in observations.iter().filter_map(|seen| Some(((*version)?, seen))) {
                self.add(write, observation.read, Conflict::WriteRead, Basis::Direct);
            }
        }
        if reads.corrupt {
            return;
        }
        let ordered: Vec<At> =
            reads.longest.iter().flat_map(|&read| history.found(read)).map(|&value| writer(value)).collect();
        let open = match reads.longest {
            Some(longest) => self.add_appends(longest, &ordered, writes),
            None => writes,
        };
        for (&version, observations) in &versions {
            lost_updates(observations, findings);
            if version == ordered.last().copied() {
                self.add_misses(observations, &open);
                if let [(read, _)] = updates(observations)[..] {
                    open.iter().for_each(|&write| self.add(read, write, Conflict::ReadWrite, Basis::Direct));
                }
            } else if is_list {
                for seen in observations {
                    self.add(seen.read, ordered[seen.length], Conflict::ReadWrite, Basis::Direct);
                }
            } else {
                let later: Vec<At> = updates(observations).into_iter().map(|(_, write)| write).collect();
                self.add_misses(observations, &later);
            }
        }
        self.add_runs(key, &open, &versions);
    }

    /// Orders the appends that the longest read found. Returns the others, which all come later.
    fn add_appends(&mut self, longest: At, ordered: &[At], mut writes: Vec<At>) -> Vec<At> {
        for pair in ordered.windows(2) {
            self.add(pair[0], pair[1], Conflict::WriteWrite, Basis::BothSeen(longest));
        }
        let Some(&last) = ordered.last() else { return writes };
        let seen: BTreeSet<At> = ordered.iter().copied().collect();
        writes.retain(|write| !seen.contains(write) && write.transaction != last.transaction);
        for &write in &writes {
            self.add(last, write, Conflict::WriteWrite, Basis::FirstSeen(longest));
        }
        writes
    }

    /// Puts the transactions that only read a version before the writers of later ones.
    fn add_misses(&mut self, observations: &[Observation], later: &[At]) {
        let mut reads: Vec<At> =
            observations.iter().filter(|seen| seen.write.is_none()).map(|seen| seen.read).collect();
        if reads.len() > 1 && later.len() > 1 {
            let junction = At { transaction: self.transactions + self.junctions, op: 0 };
            self.junctions += 1;
            for read in std::mem::replace(&mut reads, vec![junction]) {
                self.add(read, junction, Conflict::ReadWrite, Basis::Direct);
            }
        }
        for read in reads {
            later.iter().for_each(|&write| self.add(read, write, Conflict::ReadWrite, Basis::Direct));
        }
    }

    fn add_runs(&mut self, key: usize, open: &[At], versions: &BTreeMap<Option<At>, Vec<Observation>>) {
        let observations = |write: At| versions.get(&Some(write)).map_or(&[][..], Vec::as_slice);
        let next = |write: At| updates(observations(write)).first().map(|&(_, next)| next);
        let continuations: BTreeSet<At> = open.iter().filter_map(|&write| next(write)).collect();
        if open.len() < continuations.len() + 2 {
            return;
        }
        for &first in open.iter().filter(|write| !continuations.contains(write)) {
            let last = std::iter::successors(Some(first), |&write| next(write)).last().unwrap_or(first);
            self.runs.push(Run { key, first, last, reads: observations(last).iter().map(|seen| seen.read).collect() });
        }
    }

    fn add(&mut self, from: At, to: At, conflict: Conflict, basis: Basis) {
        if from.transaction != to.transaction {
            self.known.push(Dependency { from, to, conflict, basis });
        }
    }
}

/// The read and the write of each transaction that based a write on this version.
fn updates(observations: &[Observation]) -> Vec<(At, At)> {
    observations.iter().filter(|seen| seen.is_last).filter_map(|seen| Some((seen.read, seen.write?))).collect()
}

/// If two transactions update the same version, the second to write has lost the other's update.
fn lost_updates(observations: &[Observation], findings: &mut Findings) {
    let miss = |from, to| Dependency { from, to, conflict: Conflict::ReadWrite, basis: Basis::Direct };
    for pair in updates(observations).windows(2) {
        let [(read, write), (other_read, other_write)] = [pair[0], pair[1]];
        findings.cycle(AnomalyKind::LostUpdate, vec![miss(read, other_write), miss(other_read, write)]);
    }
}
