//! The isolation levels that users can request, including those whose verdict is derived from the four checked ones.
//!
//! The names and their order are those of <https://jepsen.io/consistency/models> and of Elle.

use check::transactions::Level::{self, ReadCommitted, Serializable, SnapshotIsolation, StrictSerializable};
use check::transactions::{AnomalyKind, Report, Verdict};
use model::words::capitalize;

/// An isolation level, bracketed by two that the checker decides directly.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NamedLevel {
    /// The name on the command line and in JSON.
    pub name: &'static str,
    /// The strongest checked level that it implies, if there is one.
    implies: Option<Level>,
    /// The weakest checked level that implies it.
    pub implied_by: Level,
}

const fn between(name: &'static str, implies: Option<Level>, implied_by: Level) -> NamedLevel {
    NamedLevel { name, implies, implied_by }
}

const DERIVED_LEVELS: [NamedLevel; 20] = [
    between("read-uncommitted", None, ReadCommitted),
    between("cursor-stability", Some(ReadCommitted), SnapshotIsolation),
    between("monotonic-view", Some(ReadCommitted), SnapshotIsolation),
    between("monotonic-atomic-view", Some(ReadCommitted), SnapshotIsolation),
    between("monotonic-snapshot-read", Some(ReadCommitted), SnapshotIsolation),
    between("read-atomic", Some(ReadCommitted), SnapshotIsolation),
    between("consistent-view", Some(ReadCommitted), SnapshotIsolation),
    between("forward-consistent-view", Some(ReadCommitted), SnapshotIsolation),
    between("causal-cerone", Some(ReadCommitted), SnapshotIsolation),
    between("prefix", Some(ReadCommitted), SnapshotIsolation),
    between("parallel-snapshot-isolation", Some(ReadCommitted), SnapshotIsolation),
    between("update-serializable", Some(ReadCommitted), Serializable),
    // Adya's PL-2.99 differs from serializability only in predicate reads, which these histories don't have.
    between("repeatable-read", Some(Serializable), Serializable),
    between("strong-session-read-uncommitted", None, StrictSerializable),
    between("strong-session-read-committed", Some(ReadCommitted), StrictSerializable),
    between("strong-session-snapshot-isolation", Some(SnapshotIsolation), StrictSerializable),
    between("strong-session-serializable", Some(Serializable), StrictSerializable),
    between("strong-read-uncommitted", None, StrictSerializable),
    between("strong-read-committed", Some(ReadCommitted), StrictSerializable),
    between("strong-snapshot-isolation", Some(SnapshotIsolation), StrictSerializable),
];

const SYNONYMS: [(&str, &str); 11] = [
    ("serializability", "serializable"),
    ("conflict-serializable", "serializable"),
    ("strict-serializability", "strict-serializable"),
    ("strictly-serializable", "strict-serializable"),
    ("strong-serializable", "strict-serializable"),
    ("pl-1", "read-uncommitted"),
    ("pl-2", "read-committed"),
    ("pl-2.99", "repeatable-read"),
    ("pl-si", "snapshot-isolation"),
    ("pl-3", "serializable"),
    ("pl-ss", "strict-serializable"),
];

impl From<Level> for NamedLevel {
    fn from(level: Level) -> Self {
        between(level.name(), Some(level), level)
    }
}

impl NamedLevel {
    /// Lists the directly checked levels first.
    pub fn all() -> impl Iterator<Item = Self> + Clone {
        Level::ALL.map(Self::from).into_iter().chain(DERIVED_LEVELS)
    }

    /// Looks up a kebab-case name or synonym.
    pub fn find(name: &str) -> Option<Self> {
        let name = SYNONYMS.iter().find(|(synonym, _)| *synonym == name).map_or(name, |(_, canonical)| canonical);
        Self::all().find(|level| level.name == name)
    }

    pub fn is_checked_directly(self) -> bool {
        self.name == self.implied_by.name()
    }

    /// Derives the verdict from a report that covers `implied_by`. Returns `None` if the report implies neither result.
    pub fn verdict(self, report: &Report) -> Option<Verdict> {
        // Every level forbids dirty writes and duplicate elements.
        let is_violated = report.anomalies.iter().any(|anomaly| {
            matches!(anomaly.kind, AnomalyKind::DirtyWrite | AnomalyKind::DuplicateElement)
                || self.implies.is_some_and(|implied| anomaly.kind.weakest_forbidding_level() <= implied)
        });
        if is_violated {
            Some(Verdict::Fails)
        } else {
            Some(report.verdict(self.implied_by)).filter(|&verdict| verdict != Verdict::Fails)
        }
    }

    /// Explains how the verdict was derived.
    pub fn explain_verdict(self, report: &Report) -> String {
        let name = capitalize(&self.name.replace('-', " "));
        let stronger = self.implied_by.noun();
        let reason = match self.verdict(report) {
            _ if self.implies == Some(self.implied_by) => {
                return format!(
                    "{name} is checked as {stronger}, which is Adya's definition without predicate reads. \
                     PostgreSQL's level of that name is `snapshot-isolation`."
                );
            }
            Some(Verdict::Holds) => format!("holds, because {stronger} does"),
            Some(Verdict::Fails) => "fails, because it forbids an anomaly that was found".to_owned(),
            Some(Verdict::Unknown(_)) => format!("is unknown, because {stronger} is"),
            None => {
                format!("is not checked: it is weaker than {stronger}, and may allow the anomalies that were found")
            }
        };
        format!("{name} {reason}.")
    }
}
