//! What a history of transactions comes to: a verdict for each level, and the anomalies behind them.

use super::anomaly::{Anomaly, AnomalyKind, Evidence};
use super::dependencies::Dependencies;
use super::findings::Findings;
use super::graph::View;
use super::history::History;
use super::level::Level;
use super::search::{Found, search};
use super::{cycles, reads, real_time};
use crate::history::{Bound, Limits};

/// Judges a history at the three levels that ignore real time, and at strict serializability if that is `wanted`.
/// The limits apply to each of at most three searches for an order of the writes.
pub fn judge(history: &History, wanted: Level, limits: Limits) -> Report {
    let mut findings = Findings::default();
    let reads = reads::trace(history, &mut findings);
    let mut dependencies = Dependencies::infer(history, &reads, &mut findings);
    cycles::find(history, &dependencies, &mut findings);
    // Read committed needs no search: without a cycle so far, the open writes can follow any topological order.
    let mut undecided = Vec::new();
    let mut impossible = None;
    for (level, view) in [(Level::Serializable, View::Serial), (Level::SnapshotIsolation, View::Snapshots)] {
        if findings.rule_out(level) {
            continue;
        }
        match search(history, &dependencies, view, limits) {
            Found::Execution => break,
            Found::Nothing(cases) => impossible = Some((level, cases)),
            Found::Unknown(bound) => undecided.push((level, bound)),
        }
    }
    if let Some((level, cases)) = impossible {
        findings.add(AnomalyKind::NoWriteOrder(level), Evidence::Cases(cases));
    }
    let strongest = wanted.max(Level::Serializable);
    if strongest == Level::StrictSerializable && !findings.rule_out(Level::Serializable) {
        real_time::add(history, &reads, &mut dependencies);
        cycles::find_with_real_time(history, &dependencies, &mut findings);
        match (!findings.rule_out(strongest)).then(|| search(history, &dependencies, View::Serial, limits)) {
            Some(Found::Execution) => undecided.clear(),
            Some(Found::Nothing(cases)) => findings.add(AnomalyKind::NoWriteOrder(strongest), Evidence::Cases(cases)),
            Some(Found::Unknown(bound)) => undecided.push((strongest, bound)),
            None => {}
        }
    }
    Report { anomalies: findings.finish(), undecided, strongest }
}

/// All that was found out about a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// One example of each kind that was found, the gravest first.
    pub anomalies: Vec<Anomaly>,
    undecided: Vec<(Level, Bound)>,
    strongest: Level,
}

/// Whether a history satisfies a level.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Some execution at this level explains every read.
    Holds,
    /// None does, as [`Report::against`] shows.
    Fails,
    /// No anomaly was found, but the search for an order of the writes met a limit.
    Unknown(Bound),
}

impl Report {
    /// The levels that were judged, the weakest first.
    pub fn levels(&self) -> impl DoubleEndedIterator<Item = Level> {
        Level::ALL.into_iter().filter(|&level| level <= self.strongest)
    }

    /// The verdict on a level.
    ///
    /// # Panics
    /// If that level was not judged.
    pub fn verdict(&self, level: Level) -> Verdict {
        assert!(level <= self.strongest, "{} was not judged", level.noun());
        if self.against(level).next().is_some() {
            return Verdict::Fails;
        }
        let undecided = self.undecided.iter().find(|(undecided, _)| *undecided == level);
        undecided.map_or(Verdict::Holds, |&(_, bound)| Verdict::Unknown(bound))
    }

    /// The anomalies that rule out a level.
    pub fn against(&self, level: Level) -> impl Iterator<Item = &Anomaly> {
        self.anomalies.iter().filter(move |anomaly| anomaly.kind.rules_out() <= level)
    }
}
