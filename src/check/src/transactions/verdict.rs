//! The checker's entry point, and the report that it returns.

use super::anomaly::{Anomaly, AnomalyKind, Evidence};
use super::dependencies::Dependencies;
use super::findings::Findings;
use super::graph::Projection;
use super::history::History;
use super::level::Level;
use super::search::{SearchResult, search};
use super::{cycles, reads, real_time};
use crate::history::{ExceededLimit, Limits};

/// Checks a history at the three levels that ignore real time, and at strict serializability if that is `requested`.
/// The limits apply to each of at most three searches for an order of the writes.
pub fn check_transactions(history: &History, requested: Level, limits: Limits) -> Report {
    let mut findings = Findings::default();
    let reads = reads::trace(history, &mut findings);
    let mut dependencies = Dependencies::infer(history, &reads, &mut findings);
    cycles::find(history, &dependencies, &mut findings);
    // Read committed needs no search: without a cycle so far, writes of unknown order can follow any topological order.
    let mut undecided = Vec::new();
    let mut impossible = None;
    for (level, projection) in
        [(Level::Serializable, Projection::Serial), (Level::SnapshotIsolation, Projection::Snapshots)]
    {
        if findings.has_ruled_out(level) {
            continue;
        }
        match search(history, &dependencies, projection, limits) {
            // This execution satisfies the weaker levels too.
            SearchResult::Execution => break,
            // Keep only the weakest impossible level, which rules out the stronger one too.
            SearchResult::Impossible(cases) => impossible = Some((level, cases)),
            SearchResult::Unknown(limit) => undecided.push((level, limit)),
        }
    }
    if let Some((level, cases)) = impossible {
        findings.add(AnomalyKind::NoWriteOrder(level), Evidence::Cases(cases));
    }

    // Real time only adds dependencies, so it is worth checking only if the history may be serializable.
    let strongest = requested.max(Level::Serializable);
    if strongest == Level::StrictSerializable && !findings.has_ruled_out(Level::Serializable) {
        real_time::add_dependencies(history, &reads, &mut dependencies);
        cycles::find_with_real_time(history, &dependencies, &mut findings);
        if !findings.has_ruled_out(strongest) {
            match search(history, &dependencies, Projection::Serial, limits) {
                SearchResult::Execution => undecided.clear(),
                SearchResult::Impossible(cases) => {
                    findings.add(AnomalyKind::NoWriteOrder(strongest), Evidence::Cases(cases));
                }
                SearchResult::Unknown(limit) => undecided.push((strongest, limit)),
            }
        }
    }
    Report { anomalies: findings.finish(), undecided, strongest }
}

/// The anomalies in one history, from which each level's verdict follows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// One example of each kind that was found, the most severe first.
    pub anomalies: Vec<Anomaly>,
    undecided: Vec<(Level, ExceededLimit)>,
    strongest: Level,
}

/// Whether a history satisfies a level.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Some execution at this level explains every read.
    Holds,
    /// None does, as [`Report::anomalies_ruling_out`] shows.
    Fails,
    /// No anomaly was found, but the search for an order of the writes exceeded a limit.
    Unknown(ExceededLimit),
}

impl Report {
    /// The levels that were checked, the weakest first.
    pub fn levels(&self) -> impl DoubleEndedIterator<Item = Level> {
        Level::ALL.into_iter().filter(|&level| level <= self.strongest)
    }

    /// # Panics
    /// Panics if `level` was not checked.
    pub fn verdict(&self, level: Level) -> Verdict {
        assert!(level <= self.strongest, "{} was not checked", level.noun());
        if self.anomalies_ruling_out(level).next().is_some() {
            return Verdict::Fails;
        }
        let undecided = self.undecided.iter().find(|(undecided, _)| *undecided == level);
        undecided.map_or(Verdict::Holds, |&(_, limit)| Verdict::Unknown(limit))
    }

    pub fn anomalies_ruling_out(&self, level: Level) -> impl Iterator<Item = &Anomaly> {
        self.anomalies.iter().filter(move |anomaly| anomaly.kind.weakest_forbidding_level() <= level)
    }
}
