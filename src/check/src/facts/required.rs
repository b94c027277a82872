//! Works out which facts a set of predicates needs.

use crate::history::Level;
use crate::predicate::Predicate;

/// The facts that are slow to gather, and are therefore skipped unless a predicate needs them.
#[derive(Debug, Default)]
pub(super) struct RequiredFacts {
    /// For each predicate about events, the words to search their descriptions for.
    pub(super) quotes: Vec<Vec<String>>,
    pub(super) needs_headline: bool,
    pub(super) needs_metrics: bool,
    /// The consistency models to check the clients' history against.
    pub(super) levels: Vec<Level>,
    pub(super) stock_keys: Vec<String>,
}

impl RequiredFacts {
    pub(super) fn add(&mut self, predicate: &Predicate) {
        match predicate {
            Predicate::EventCount { words, .. } => self.quotes.push(words.clone()),
            Predicate::HeadlineContains(_) => self.needs_headline = true,
            Predicate::Oversold(key) => self.stock_keys.push(key.clone()),
            Predicate::Goodput(_)
            | Predicate::OfferedLoad(_)
            | Predicate::ExtraCalls(_)
            | Predicate::Latency { .. }
            | Predicate::CallShare(_)
            | Predicate::CallsReceived(_)
            | Predicate::Utilisation(_)
            | Predicate::PeakQueueLength(_) => self.needs_metrics = true,
            Predicate::Linearizable(_) => self.levels.push(Level::Linearizable),
            // Linearizability implies every other model, and is quick to check.
            Predicate::Consistent { model, .. } => self.levels.extend([Level::Linearizable, *model]),
            Predicate::All(inner) | Predicate::Any(inner) => inner.iter().for_each(|operand| self.add(operand)),
            Predicate::Not(inner) => self.add(inner),
            Predicate::LeaderIn(_)
            | Predicate::LeaderCount(_)
            | Predicate::Epoch { .. }
            | Predicate::EpochAtLeast { .. }
            | Predicate::HasRole { .. }
            | Predicate::CommittedAtLeast { .. }
            | Predicate::UncommittedAtLeast { .. }
            | Predicate::Acknowledged(_)
            | Predicate::AcknowledgedWithLeaders { .. }
            | Predicate::ClientWaiting { .. }
            | Predicate::LeadersAtOnce { .. }
            | Predicate::NoLeaderFor(_)
            | Predicate::ElectionsAtMost(_)
            | Predicate::ElectionsAtLeast(_)
            | Predicate::CrashesAtMost(_)
            | Predicate::PromisesHold(_)
            | Predicate::NoAcknowledgedWriteLost(_)
            | Predicate::CommitIndex { .. }
            | Predicate::LogTerms { .. }
            | Predicate::SameLog(_)
            | Predicate::InspectorRow { .. }
            | Predicate::LastRead { .. }
            | Predicate::CommitAvailability { .. }
            | Predicate::NoCommitFor(_)
            | Predicate::InvariantViolated(_)
            | Predicate::SuccessRate { .. }
            | Predicate::TimesAppended { .. }
            | Predicate::FaultsOnlyOn(_)
            | Predicate::MajorityLinked(_)
            | Predicate::SkewAtMost(_)
            | Predicate::AnswerRate { .. }
            | Predicate::Figure { .. }
            | Predicate::OpLatency { .. } => {}
        }
    }
}
