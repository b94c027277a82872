//! The results of replaying claims.

use core::fmt;

use serde::Serialize;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// The number of checks of any kind, including those that failed.
    pub replayed_count: usize,
    /// The number of runs in the searches that check that a challenge is prevented.
    pub searched_run_count: usize,
    pub failures: Vec<Failure>,
}

impl Report {
    /// Whether every claim is true.
    pub fn holds(&self) -> bool {
        self.failures.is_empty()
    }

    pub fn merge(&mut self, other: Self) {
        self.replayed_count += other.replayed_count;
        self.searched_run_count += other.searched_run_count;
        self.failures.extend(other.failures);
    }

    /// Counts one check, and keeps its failure if it has one.
    pub(super) fn record(&mut self, Location { file, line, lab }: Location<'_>, result: Result<(), Mismatch>) {
        self.replayed_count += 1;
        if let Err(Mismatch { claimed, found }) = result {
            self.failures.push(Failure { file: file.to_owned(), line, lab: lab.to_owned(), claimed, found });
        }
    }
}

/// A false claim.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Failure {
    pub file: String,
    /// 1-based.
    pub line: usize,
    /// The id of the lab, history exercise or repair.
    pub lab: String,
    pub claimed: String,
    pub found: String,
}

/// For example: `lesson.md:42: lab split: claimed at 4000 ms: 2 leaders at this moment; found: D leads in term 3`.
impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { file, line, lab, claimed, found } = self;
        write!(f, "{file}:{line}: lab {lab}: claimed {claimed}; found: {found}")
    }
}

#[derive(Clone, Copy)]
pub(super) struct Location<'a> {
    pub(super) file: &'a str,
    pub(super) line: usize,
    pub(super) lab: &'a str,
}

/// A [`Failure`] without its [`Location`].
pub(super) struct Mismatch {
    pub(super) claimed: String,
    pub(super) found: String,
}

impl Mismatch {
    pub(super) fn new(claimed: impl Into<String>, found: impl Into<String>) -> Self {
        Self { claimed: claimed.into(), found: found.into() }
    }
}
