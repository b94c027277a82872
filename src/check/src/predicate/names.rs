//! Lists the names that a predicate refers to, so that they can be validated against its lab.

use super::Predicate;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReferencedName<'p> {
    Node(&'p str),
    Client(&'p str),
    /// A key in the key-value store.
    Key(&'p str),
    /// A row in a node's inspector.
    Row(&'p str),
    Promise(&'p str),
    Figure(&'p str),
}

impl Predicate {
    /// Returns the names in this predicate and its operands, in field order.
    pub fn referenced_names(&self) -> Vec<ReferencedName<'_>> {
        // The patterns avoid `..`, so that the compiler points here when a field is added.
        match self {
            Self::LeaderIn(on)
            | Self::CommittedAtLeast { on, at_least: _ }
            | Self::UncommittedAtLeast { on, at_least: _ }
            | Self::CommitIndex { on, is: _ }
            | Self::SameLog(on)
            | Self::FaultsOnlyOn(on) => on.iter().map(|node| ReferencedName::Node(node)).collect(),
            Self::Epoch { node, is: _ }
            | Self::EpochAtLeast { node, at_least: _ }
            | Self::HasRole { node, role: _ }
            | Self::LogTerms { node, terms: _ } => vec![ReferencedName::Node(node)],
            Self::InspectorRow { node, row, is: _ } => vec![ReferencedName::Node(node), ReferencedName::Row(row)],
            Self::CallShare(gauge)
            | Self::CallsReceived(gauge)
            | Self::Utilisation(gauge)
            | Self::PeakQueueLength(gauge) => {
                vec![ReferencedName::Node(&gauge.node)]
            }
            Self::ClientWaiting { client, duration: _ } | Self::TimesAppended { client, at_least: _ } => {
                vec![ReferencedName::Client(client)]
            }
            Self::LastRead { client, key, value: _ } => vec![ReferencedName::Client(client), ReferencedName::Key(key)],
            Self::SuccessRate { client, duration: _, at_least: _, at_most: _ } => {
                client.iter().map(|client| ReferencedName::Client(client)).collect()
            }
            Self::AnswerRate { key, since: _, to: _, at_least: _, at_most: _ } => {
                key.iter().map(|key| ReferencedName::Key(key)).collect()
            }
            Self::Oversold(key) => vec![ReferencedName::Key(key)],
            Self::InvariantViolated(promise) => vec![ReferencedName::Promise(promise)],
            Self::Figure { name, at_least: _, at_most: _ } => vec![ReferencedName::Figure(name)],
            Self::All(inner) | Self::Any(inner) => inner.iter().flat_map(Self::referenced_names).collect(),
            Self::Not(inner) => inner.referenced_names(),
            Self::LeaderCount(_)
            | Self::Acknowledged(_)
            | Self::AcknowledgedWithLeaders { leaders: _, at_least: _ }
            | Self::LeadersAtOnce { count: _, duration: _ }
            | Self::NoLeaderFor(_)
            | Self::ElectionsAtMost(_)
            | Self::ElectionsAtLeast(_)
            | Self::CrashesAtMost(_)
            | Self::PromisesHold(_)
            | Self::NoAcknowledgedWriteLost(_)
            | Self::EventCount { words: _, since: _, at_least: _, at_most: _ }
            | Self::CommitAvailability { since: _, interval: _, at_least: _, at_most: _ }
            | Self::NoCommitFor(_)
            | Self::Goodput(_)
            | Self::OfferedLoad(_)
            | Self::ExtraCalls(_)
            | Self::Latency { percentile: _, since: _, duration: _, at_least: _, at_most: _ }
            | Self::MajorityLinked(_)
            | Self::SkewAtMost(_)
            | Self::OpLatency { percentile: _, since: _, filter: _, at_least: _, at_most: _ }
            | Self::HeadlineContains(_)
            | Self::Linearizable(_)
            | Self::Consistent { model: _, holds: _ } => Vec::new(),
        }
    }
}
