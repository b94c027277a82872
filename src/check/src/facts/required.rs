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
            Predicate::Tells { words, .. } => self.quotes.push(words.clone()),
            Predicate::Headline(_) => self.needs_headline = true,
            Predicate::Oversold(key) => self.stock_keys.push(key.clone()),
            Predicate::Goodput(_)
            | Predicate::Offered(_)
            | Predicate::Extra(_)
            | Predicate::Latency { .. }
            | Predicate::Share(_)
            | Predicate::Arrivals(_)
            | Predicate::Utilisation(_)
            | Predicate::Queued(_) => self.needs_metrics = true,
            Predicate::Linearizable(_) => self.levels.push(Level::Linearizable),
            // Linearizability implies every other model, and is quick to check.
            Predicate::Consistent { model, .. } => self.levels.extend([Level::Linearizable, *model]),
            Predicate::All(inner) | Predicate::Any(inner) => inner.iter().for_each(|operand| self.add(operand)),
            Predicate::Not(inner) => self.add(inner),
            Predicate::LeaderIn(_)
            | Predicate::Leaders(_)
            | Predicate::Epoch { .. }
            | Predicate::EpochAtLeast { .. }
            | Predicate::Plays { .. }
            | Predicate::Settled { .. }
            | Predicate::Unsettled { .. }
            | Predicate::Acknowledged(_)
            | Predicate::AcknowledgedAmid { .. }
            | Predicate::Waits { .. }
            | Predicate::LeadersAtOnce { .. }
            | Predicate::NoLeaderFor(_)
            | Predicate::ElectionsAtMost(_)
            | Predicate::ElectionsAtLeast(_)
            | Predicate::CrashesAtMost(_)
            | Predicate::PromisesHold(_)
            | Predicate::NoAcknowledgedWriteLost(_)
            | Predicate::SettledIs { .. }
            | Predicate::Log { .. }
            | Predicate::SameLog(_)
            | Predicate::Shows { .. }
            | Predicate::ReadGave { .. }
            | Predicate::Available { .. }
            | Predicate::NoCommitFor(_)
            | Predicate::Breaks(_)
            | Predicate::Success { .. }
            | Predicate::Effects { .. }
            | Predicate::FaultsOnlyOn(_)
            | Predicate::MajorityLinked(_)
            | Predicate::SkewAtMost(_)
            | Predicate::Answered { .. }
            | Predicate::Figure { .. }
            | Predicate::Took { .. } => {}
        }
    }
}
