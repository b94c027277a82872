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
            | Self::Settled { on, at_least: _ }
            | Self::Unsettled { on, at_least: _ }
            | Self::SettledIs { on, is: _ }
            | Self::SameLog(on)
            | Self::FaultsOnlyOn(on) => on.iter().map(|node| ReferencedName::Node(node)).collect(),
            Self::Epoch { node, is: _ }
            | Self::EpochAtLeast { node, at_least: _ }
            | Self::Plays { node, part: _ }
            | Self::Log { node, terms: _ } => vec![ReferencedName::Node(node)],
            Self::Shows { node, row, is: _ } => vec![ReferencedName::Node(node), ReferencedName::Row(row)],
            Self::Share(gauge) | Self::Arrivals(gauge) | Self::Utilisation(gauge) | Self::Queued(gauge) => {
                vec![ReferencedName::Node(&gauge.node)]
            }
            Self::Waits { client, duration: _ } | Self::Effects { client, at_least: _ } => {
                vec![ReferencedName::Client(client)]
            }
            Self::ReadGave { client, key, value: _ } => vec![ReferencedName::Client(client), ReferencedName::Key(key)],
            Self::Success { client, duration: _, at_least: _, at_most: _ } => {
                client.iter().map(|client| ReferencedName::Client(client)).collect()
            }
            Self::Answered { key, since: _, to: _, at_least: _, at_most: _ } => {
                key.iter().map(|key| ReferencedName::Key(key)).collect()
            }
            Self::Oversold(key) => vec![ReferencedName::Key(key)],
            Self::Breaks(promise) => vec![ReferencedName::Promise(promise)],
            Self::Figure { name, at_least: _, at_most: _ } => vec![ReferencedName::Figure(name)],
            Self::All(inner) | Self::Any(inner) => inner.iter().flat_map(Self::referenced_names).collect(),
            Self::Not(inner) => inner.referenced_names(),
            Self::Leaders(_)
            | Self::Acknowledged(_)
            | Self::AcknowledgedAmid { leaders: _, at_least: _ }
            | Self::LeadersAtOnce { count: _, duration: _ }
            | Self::NoLeaderFor(_)
            | Self::ElectionsAtMost(_)
            | Self::ElectionsAtLeast(_)
            | Self::CrashesAtMost(_)
            | Self::PromisesHold(_)
            | Self::NoAcknowledgedWriteLost(_)
            | Self::Tells { words: _, since: _, at_least: _, at_most: _ }
            | Self::Available { since: _, each: _, at_least: _, at_most: _ }
            | Self::NoCommitFor(_)
            | Self::Goodput(_)
            | Self::Offered(_)
            | Self::Extra(_)
            | Self::Latency { percentile: _, since: _, duration: _, at_least: _, at_most: _ }
            | Self::MajorityLinked(_)
            | Self::SkewAtMost(_)
            | Self::Took { percent: _, since: _, of: _, at_least: _, at_most: _ }
            | Self::Headline(_)
            | Self::Linearizable(_)
            | Self::Consistent { model: _, holds: _ } => Vec::new(),
        }
    }
}
