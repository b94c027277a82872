//! Predicates about the protocol's invariants and the consistency of the clients' history.

use model::view::Violation;
use model::words::{current_invariant_name, format_time};

use super::Facts;
use crate::finding::Finding;
use crate::history::{Level, Verdict};

impl Facts {
    pub(super) fn check_invariants_hold(&self, expected: bool) -> Finding {
        let mut violations = self.view.invariants.iter().filter_map(|invariant| {
            let Violation { at, description, .. } =
                invariant.violation.as_ref().filter(|violation| violation.at <= self.at())?;
            Some(format!("“{}” was broken at {}: {description}", invariant.name, format_time(*at)))
        });
        let first_violation = violations.next();
        Finding::new(
            first_violation.is_none() == expected,
            first_violation.unwrap_or_else(|| "every promise holds".to_owned()),
        )
    }

    pub(super) fn check_invariant_violated(&self, name: &str) -> Finding {
        let name = current_invariant_name(name);
        let Some(invariant) = self.view.invariants.iter().find(|invariant| invariant.name == name) else {
            return Finding::unknown(format!("there is no promise {name}"));
        };
        match invariant.violation.as_ref().filter(|violation| violation.at <= self.at()) {
            Some(Violation { at, description, .. }) => {
                Finding::new(true, format!("“{name}” was broken at {}: {description}", format_time(*at)))
            }
            None => Finding::new(false, format!("the promise “{name}” still holds")),
        }
    }

    pub(super) fn check_consistency(&self, level: Level, expected: bool) -> Finding {
        let phrase = level.adjective();
        match self.verdict(level) {
            Some(Verdict::Holds) => Finding::new(expected, format!("the clients' history is {phrase}")),
            Some(Verdict::Fails(witness)) => {
                let sentence = witness.sentence.trim_end_matches('.');
                Finding::new(!expected, format!("the clients' history is not {phrase}: {sentence}"))
            }
            Some(Verdict::Unknown(bound)) => {
                Finding::unknown(format!("unknown whether it is {phrase}: {bound} was reached"))
            }
            Some(Verdict::Unsupported { .. }) => {
                Finding::unknown(format!("unknown whether it is {phrase}: that isn't defined for appends"))
            }
            None => {
                let reason = self.consistency_report.as_ref().err().map_or("", String::as_str);
                Finding::unknown(format!("unknown whether it is {phrase}: {reason}"))
            }
        }
    }

    /// Explains why the clients' history doesn't satisfy a model, as a clause.
    pub(crate) fn history_failure(&self, level: Level) -> Option<&str> {
        let Verdict::Fails(witness) = self.verdict(level)? else { return None };
        Some(witness.sentence.trim_end_matches('.'))
    }

    fn verdict(&self, level: Level) -> Option<&Verdict> {
        self.consistency_report.as_ref().ok()?.verdict(level)
    }
}
