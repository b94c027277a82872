//! The checker's entry point, and the verdicts that it returns.

use core::fmt;

use super::explain::{self, Witness};
use super::level::Level;
use super::linear::{self, ExceededLimit, Limits};
use super::model::{ModelKind, search_items};
use super::op::Key;
use super::record::History;
use super::weak;

/// The result of checking a history against one consistency level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    Holds,
    Fails(Box<Witness>),
    /// The search exceeded a limit before it could decide.
    Unknown(ExceededLimit),
    /// The level is not defined for the operation on this one-based line.
    Unsupported {
        line: u32,
    },
}

/// The verdicts on one history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// The data type, as given or inferred.
    pub model: ModelKind,
    /// One entry per requested level, strongest first.
    pub verdicts: Vec<(Level, Verdict)>,
}

impl Report {
    /// Returns `None` if the level was not requested.
    pub fn verdict(&self, level: Level) -> Option<&Verdict> {
        self.verdicts.iter().find(|(checked, _)| *checked == level).map(|(_, verdict)| verdict)
    }

    /// Returns the satisfied levels that no other satisfied level implies.
    pub fn strongest(&self) -> Vec<Level> {
        let satisfied =
            || self.verdicts.iter().filter(|(_, verdict)| *verdict == Verdict::Holds).map(|(level, _)| *level);
        satisfied().filter(|&level| satisfied().all(|other| other == level || !other.implies(level))).collect()
    }
}

/// An operation that the history's data type doesn't support, such as a dequeue from a register.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ModelMismatchError {
    /// The one-based line of the first such operation.
    pub line: u32,
    /// The requested model, or `None` if inference failed.
    pub kind: Option<ModelKind>,
}

impl fmt::Display for ModelMismatchError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.kind {
            Some(kind) => {
                write!(
                    f,
                    "line {}: the {kind} model has no such operation; omit `--model`, or choose another",
                    self.line
                )
            }
            None => write!(
                f,
                "line {}: no model supports both this operation and the earlier ones; \
                 keep locks, queues and registers in separate histories",
                self.line
            ),
        }
    }
}

impl std::error::Error for ModelMismatchError {}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// The data type. If `None`, it is inferred from the operations.
    pub model: Option<ModelKind>,
    /// These apply to each search separately: one per key, and one per weaker level.
    pub limits: Limits,
    /// The number of threads that check keys, where 0 means 1. Verdicts don't depend on it.
    pub threads: u32,
}

/// Checks a history against each of `levels`.
///
/// # Errors
/// Fails if the history has an operation that its data type doesn't support.
pub fn check_history(history: &History, levels: &[Level], options: Options) -> Result<Report, ModelMismatchError> {
    let kind = match options.model {
        Some(kind) => match kind.first_unsupported_line(history) {
            Some(line) => return Err(ModelMismatchError { line, kind: Some(kind) }),
            None => kind,
        },
        None => ModelKind::infer(history).map_err(|line| ModelMismatchError { line, kind: None })?,
    };
    let mut checker = Checker { history, kind, options, cache: Vec::new() };
    let mut levels = levels.to_vec();
    levels.sort_unstable();
    levels.dedup();
    let verdicts = levels.into_iter().map(|level| (level, checker.verdict(level))).collect();
    Ok(Report { model: kind, verdicts })
}

struct Checker<'h> {
    history: &'h History,
    kind: ModelKind,
    options: Options,
    /// The verdicts so far, so that no level is checked twice.
    cache: Vec<(Level, Verdict)>,
}

impl Checker<'_> {
    fn verdict(&mut self, level: Level) -> Verdict {
        if let Some((_, verdict)) = self.cache.iter().find(|(cached, _)| *cached == level) {
            return verdict.clone();
        }
        let implies_level = |(cached, verdict): &(Level, Verdict)| *verdict == Verdict::Holds && cached.implies(level);
        let verdict = if self.cache.iter().any(implies_level) { Verdict::Holds } else { self.compute_verdict(level) };
        self.cache.push((level, verdict.clone()));
        verdict
    }

    fn compute_verdict(&mut self, level: Level) -> Verdict {
        if level == Level::Linearizable {
            return check_linearizability(self.history, self.kind, self.options);
        }
        if !matches!(self.kind, ModelKind::Register | ModelKind::Kv) {
            return Verdict::Unsupported { line: self.history.ops().first().map_or(1, |op| op.line) };
        }
        if level != Level::Sequential {
            return self.to_verdict(level, weak::check(self.history, level, self.options.limits));
        }
        // Linearizability and causal consistency are cheaper to check, and settle most histories.
        if self.verdict(Level::Linearizable) == Verdict::Holds {
            return Verdict::Holds;
        }
        let causal = weak::check(self.history, Level::Causal, self.options.limits);
        let outcome = weak::check_sequential(self.history, &causal, self.options.limits);
        self.to_verdict(level, outcome)
    }

    fn to_verdict(&self, level: Level, outcome: weak::Outcome) -> Verdict {
        match outcome {
            weak::Outcome::Holds => Verdict::Holds,
            weak::Outcome::Fails(violation) => {
                Verdict::Fails(Box::new(explain::weak_witness(self.history, level, &violation)))
            }
            weak::Outcome::Unknown(limit) => Verdict::Unknown(limit),
            weak::Outcome::Unsupported(line) => Verdict::Unsupported { line },
        }
    }
}

/// Checks each key separately, and explains the first one that fails.
fn check_linearizability(history: &History, kind: ModelKind, options: Options) -> Verdict {
    let ops_by_key = history.ops_by_key();
    let check_key = |key: usize| {
        let context = history.key_context(Key(u32::try_from(key).unwrap_or(u32::MAX)));
        linear::check(context, kind, &search_items(history, &ops_by_key[key]), options.limits)
    };
    let mut exceeded = None;
    for (key, outcome) in super::parallel::check_until_violation(ops_by_key.len(), options.threads, check_key) {
        match outcome {
            linear::Outcome::Linearizable => {}
            linear::Outcome::NotLinearizable => {
                let items = search_items(history, &ops_by_key[key]);
                let witness = explain::linearizability_witness(history, kind, &items, options.limits);
                return Verdict::Fails(Box::new(witness));
            }
            linear::Outcome::Unknown(limit) => exceeded = exceeded.or(Some(limit)),
        }
    }
    exceeded.map_or(Verdict::Holds, Verdict::Unknown)
}
