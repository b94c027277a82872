//! The dependencies that hold in every order of the writes, and the writes whose order the reads leave open.

use std::collections::{BTreeMap, BTreeSet};

use super::anomaly::{AnomalyKind, Basis, Conflict, Dependency};
use super::findings::Findings;
use super::history::{History, KeyKind, OpId};
use super::reads::{KeyReads, Observation, TracedReads};

pub(super) struct Dependencies {
    /// Sorted by their two transactions, and then by conflict.
    pub(super) known: Vec<Dependency>,
    pub(super) transaction_count: usize,
    /// A junction is an auxiliary node, numbered after the transactions. It connects many readers to many writers with
    /// one edge each, where an edge for every pair would be quadratic. Points in real time are junctions too.
    pub(super) junction_count: usize,
    /// The write chains of every key that has more than one.
    pub(super) chains: Vec<WriteChain>,
}

/// A sequence of writes to one key, each by a transaction that read the previous one. Snapshot isolation allows no
/// other write in between, so the search only has to order entire chains.
pub(super) struct WriteChain {
    pub(super) key: usize,
    pub(super) first: OpId,
    pub(super) last: OpId,
    /// The reads of the last write.
    pub(super) reads: Vec<OpId>,
}

impl Dependencies {
    pub(super) fn infer(history: &History, reads: &TracedReads, findings: &mut Findings) -> Self {
        let mut final_writes = vec![Vec::new(); history.keys.len()];
        for write in history.values.iter().filter_map(|value| value.write) {
            if write.next.is_none() && reads.is_committed[write.op_id.transaction] {
                final_writes[history.op(write.op_id).key].push(write.op_id);
            }
        }
        let mut dependencies = Self {
            known: Vec::new(),
            transaction_count: history.transactions.len(),
            junction_count: 0,
            chains: Vec::new(),
        };
        for (key, (reads, writes)) in reads.keys.iter().zip(final_writes).enumerate() {
            dependencies.add_key(history, key, reads, writes, findings);
        }
        dependencies.sort();
        dependencies
    }

    pub(super) fn sort(&mut self) {
        self.known.sort_by_key(|known| (known.from.transaction, known.to.transaction, known.conflict));
    }

    pub(super) fn is_junction(&self, op_id: OpId) -> bool {
        op_id.transaction >= self.transaction_count
    }

    /// Returns the strongest known dependency between the same two transactions: ww, then wr, rw and real time.
    pub(super) fn strongest(&self, given: Dependency) -> Dependency {
        let endpoints = |dependency: &Dependency| (dependency.from.transaction, dependency.to.transaction);
        let first = self.known.get(self.known.partition_point(|known| endpoints(known) < endpoints(&given)));
        first
            .filter(|known| endpoints(known) == endpoints(&given) && known.conflict < given.conflict)
            .copied()
            .unwrap_or(given)
    }

    fn add_key(&mut self, history: &History, key: usize, reads: &KeyReads, writes: Vec<OpId>, findings: &mut Findings) {
        let is_list = history.keys[key].has_kind(KeyKind::List);
        let writer = |value: usize| history.write_of(value).expect("an observed value has a writer").op_id;

        // Read dependencies: each read follows the write of its version. `None` is the initial version.
        let mut versions: BTreeMap<Option<OpId>, Vec<Observation>> = BTreeMap::new();
        for observation in &reads.observations {
            versions.entry(observation.version.map(writer)).or_default().push(*observation);
        }
        for (version, observations) in &versions {
            let Some(write) = *version else { continue };
            for observation in observations {
                self.add(write, observation.read, Conflict::WriteRead, Basis::Direct);
            }
        }
        if reads.is_corrupt {
            return;
        }

        // Write dependencies: the longest read of a list reveals the order of the appends that it contains.
        let ordered: Vec<OpId> =
            reads.longest.iter().flat_map(|&read| history.values_read(read)).map(|&value| writer(value)).collect();
        let unordered = match reads.longest {
            Some(longest) => self.add_appends(longest, &ordered, writes),
            None => writes,
        };

        // Anti-dependencies: each read precedes the writes that are known to follow its version.
        for (&version, observations) in &versions {
            report_lost_updates(observations, findings);
            if version == ordered.last().copied() {
                self.add_anti_dependencies(observations, &unordered);
                if let [(read, _)] = updates(observations)[..] {
                    for &write in &unordered {
                        self.add(read, write, Conflict::ReadWrite, Basis::Direct);
                    }
                }
            } else if is_list {
                for observation in observations {
                    self.add(observation.read, ordered[observation.length], Conflict::ReadWrite, Basis::Direct);
                }
            } else {
                let later: Vec<OpId> = updates(observations).into_iter().map(|(_, write)| write).collect();
                self.add_anti_dependencies(observations, &later);
            }
        }
        self.add_chains(key, &unordered, &versions);
    }

    /// Orders the appends that the longest read found. Returns the others, which all come later.
    fn add_appends(&mut self, longest: OpId, ordered: &[OpId], mut writes: Vec<OpId>) -> Vec<OpId> {
        for pair in ordered.windows(2) {
            self.add(pair[0], pair[1], Conflict::WriteWrite, Basis::BothSeen(longest));
        }
        let Some(&last) = ordered.last() else { return writes };
        let observed: BTreeSet<OpId> = ordered.iter().copied().collect();
        writes.retain(|write| !observed.contains(write) && write.transaction != last.transaction);
        for &write in &writes {
            self.add(last, write, Conflict::WriteWrite, Basis::FirstSeen(longest));
        }
        writes
    }

    /// Puts the transactions that only read a version before the writers of later ones.
    fn add_anti_dependencies(&mut self, observations: &[Observation], later: &[OpId]) {
        let mut reads: Vec<OpId> = observations
            .iter()
            .filter(|observation| observation.write.is_none())
            .map(|observation| observation.read)
            .collect();
        if reads.len() > 1 && later.len() > 1 {
            let junction = OpId { transaction: self.transaction_count + self.junction_count, op: 0 };
            self.junction_count += 1;
            for read in std::mem::replace(&mut reads, vec![junction]) {
                self.add(read, junction, Conflict::ReadWrite, Basis::Direct);
            }
        }
        for read in reads {
            for &write in later {
                self.add(read, write, Conflict::ReadWrite, Basis::Direct);
            }
        }
    }

    fn add_chains(&mut self, key: usize, unordered: &[OpId], versions: &BTreeMap<Option<OpId>, Vec<Observation>>) {
        let observations = |write: OpId| versions.get(&Some(write)).map_or(&[][..], Vec::as_slice);
        let next = |write: OpId| updates(observations(write)).first().map(|&(_, next)| next);
        let continuations: BTreeSet<OpId> = unordered.iter().filter_map(|&write| next(write)).collect();
        let chain_count = unordered.len().saturating_sub(continuations.len());
        // A single chain leaves nothing to order.
        if chain_count < 2 {
            return;
        }
        for &first in unordered.iter().filter(|write| !continuations.contains(write)) {
            let last = std::iter::successors(Some(first), |&write| next(write)).last().unwrap_or(first);
            self.chains.push(WriteChain {
                key,
                first,
                last,
                reads: observations(last).iter().map(|observation| observation.read).collect(),
            });
        }
    }

    fn add(&mut self, from: OpId, to: OpId, conflict: Conflict, basis: Basis) {
        if from.transaction != to.transaction {
            self.known.push(Dependency { from, to, conflict, basis });
        }
    }
}

/// The read and the write of each transaction that based a write on this version.
fn updates(observations: &[Observation]) -> Vec<(OpId, OpId)> {
    observations
        .iter()
        .filter(|observation| observation.is_last)
        .filter_map(|observation| Some((observation.read, observation.write?)))
        .collect()
}

/// If two transactions update the same version, the second to write has lost the other's update.
fn report_lost_updates(observations: &[Observation], findings: &mut Findings) {
    let anti_dependency = |from, to| Dependency { from, to, conflict: Conflict::ReadWrite, basis: Basis::Direct };
    for pair in updates(observations).windows(2) {
        let (read, write) = pair[0];
        let (other_read, other_write) = pair[1];
        findings.add_cycle(
            AnomalyKind::LostUpdate,
            vec![anti_dependency(read, other_write), anti_dependency(other_read, write)],
        );
    }
}
