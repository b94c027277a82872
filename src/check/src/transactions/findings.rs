//! Collects anomalies, keeping one example of each kind.

use std::collections::{BTreeMap, BTreeSet};

use super::anomaly::{Anomaly, AnomalyKind, Dependency, Evidence, ReadAnomaly};
use super::history::OpId;
use super::level::Level;

#[derive(Debug, Default)]
pub(super) struct Findings {
    anomalies: BTreeMap<AnomalyKind, Anomaly>,
    /// The transactions of each cycle, so that it counts once wherever it was entered.
    cycles: BTreeSet<(AnomalyKind, Vec<usize>)>,
}

impl Findings {
    pub(super) fn add_read(&mut self, read: OpId, anomaly: ReadAnomaly) {
        self.add(anomaly.kind(), Evidence::Read(read, anomaly));
    }

    pub(super) fn add_cycle(&mut self, kind: AnomalyKind, cycle: Vec<Dependency>) {
        let evidence = Evidence::Cycle(cycle);
        if self.cycles.insert((kind, evidence.transactions())) {
            self.add(kind, evidence);
        }
    }

    pub(super) fn add(&mut self, kind: AnomalyKind, evidence: Evidence) {
        let Some(existing) = self.anomalies.get_mut(&kind) else {
            self.anomalies.insert(kind, Anomaly { kind, count: 1, evidence });
            return;
        };
        existing.count += 1;
        if let (Evidence::Cycle(new), Evidence::Cycle(old)) = (&evidence, &existing.evidence)
            && new.len() < old.len()
        {
            existing.evidence = evidence;
        }
    }

    pub(super) fn has_ruled_out(&self, level: Level) -> bool {
        self.anomalies.keys().any(|kind| kind.weakest_forbidding_level() <= level)
    }

    pub(super) fn finish(self) -> Vec<Anomaly> {
        self.anomalies.into_values().collect()
    }
}
