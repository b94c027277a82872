//! The isolation levels that people ask for by name, including those that are not judged themselves.
//!
//! The names and their order are those of <https://jepsen.io/consistency/models> and of Elle.

use check::transactions::Level::{self, ReadCommitted, Serializable, SnapshotIsolation, StrictSerializable};
use check::transactions::{AnomalyKind, Report, Verdict};

/// A level, placed between two that are judged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NamedLevel {
    /// Its name on the command line and in JSON.
    pub word: &'static str,
    /// The strongest judged level that it implies, if there is one.
    implies: Option<Level>,
    /// The weakest judged level that implies it.
    pub implied_by: Level,
}

const fn between(word: &'static str, implies: Option<Level>, implied_by: Level) -> NamedLevel {
    NamedLevel { word, implies, implied_by }
}

const OTHERS: [NamedLevel; 20] = [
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
        between(level.word(), Some(level), level)
    }
}

impl NamedLevel {
    /// Every level that has a name, those that are judged first.
    pub fn all() -> impl Iterator<Item = Self> + Clone {
        Level::ALL.map(Self::from).into_iter().chain(OTHERS)
    }

    /// The level of this name, which is in lower case and has hyphens.
    pub fn find(word: &str) -> Option<Self> {
        let word = SYNONYMS.iter().find(|(synonym, _)| *synonym == word).map_or(word, |(_, usual)| usual);
        Self::all().find(|level| level.word == word)
    }

    /// Whether a report has a verdict of its own for it.
    pub fn is_judged(self) -> bool {
        self.word == self.implied_by.word()
    }

    /// What follows for it from a report that goes up to `implied_by`. `None` if nothing does.
    pub fn verdict(self, report: &Report) -> Option<Verdict> {
        // Every level forbids these two.
        let is_broken = report.anomalies.iter().any(|anomaly| {
            matches!(anomaly.kind, AnomalyKind::DirtyWrite | AnomalyKind::DuplicateElement)
                || Some(anomaly.kind.rules_out()) <= self.implies
        });
        if is_broken {
            Some(Verdict::Fails)
        } else {
            Some(report.verdict(self.implied_by)).filter(|&of| of != Verdict::Fails)
        }
    }

    /// How the verdict on a level that is not judged itself came about.
    pub fn sentence(self, report: &Report) -> String {
        let (name, stronger) = (self.word.replace('-', " "), self.implied_by.noun());
        let name = super::report::capitalized(&name);
        let reason = match self.verdict(report) {
            _ if self.implies == Some(self.implied_by) => {
                return format!(
                    "{name} is judged as {stronger}, which is Adya's definition without predicate reads. \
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
