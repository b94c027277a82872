//! What can be said of a run, as data: the language of claims and of challenge goals.
//!
//! Nodes are named as the scenario names them. In TOML: `that = { leader_in = ["C", "D", "E"] }`.

mod names;
mod words;

pub(crate) use words::row_reads;

use serde::{Deserialize, Serialize};
use sim::Span;

use crate::history::Level;
pub use names::Name;
pub(crate) use words::{count_of, numbers};

/// A statement about a run at a moment, or about everything up to that moment.
///
/// Labs are shared in a binary form that numbers these in order: what is new stands last.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Predicate {
    /// One of these nodes leads, and runs.
    LeaderIn(Vec<String>),
    /// Exactly so many running nodes believe that they lead.
    Leaders(u32),
    /// This node's epoch (term) is exactly this.
    Epoch {
        /// The node.
        node: String,
        /// Its epoch.
        is: u64,
    },
    /// This node's epoch (term) is at least this.
    EpochAtLeast {
        /// The node.
        node: String,
        /// Its epoch, at least.
        at_least: u64,
    },
    /// This node runs and plays this part: `follows`, `asks` or `leads`.
    Plays {
        /// The node.
        node: String,
        /// The part.
        part: Part,
    },
    /// So many log entries, at least, are known to be settled (committed) at each of these nodes.
    Settled {
        /// The nodes.
        on: Vec<String>,
        /// The commit index, at least.
        at_least: u64,
    },
    /// Each of these nodes holds so many log entries, at least, that it does not know to be settled (committed).
    Unsettled {
        /// The nodes.
        on: Vec<String>,
        /// How many entries, at least.
        at_least: u64,
    },
    /// At least so many client operations have been acknowledged.
    Acknowledged(u32),
    /// At least so many client operations were acknowledged while so many nodes believed at once that they lead.
    AcknowledgedAmid {
        /// How many leaders, at least.
        leaders: u32,
        /// How many operations, at least.
        at_least: u32,
    },
    /// This client has been waiting for an answer for so long, at least.
    Waits {
        /// The client.
        client: String,
        /// For how long, at least.
        #[serde(rename = "for")]
        lasting: SpanText,
    },
    /// At some time up to the moment, so many nodes at least believed at once, without a break, that they lead.
    LeadersAtOnce {
        /// How many, at least.
        count: u32,
        /// For how long, at least.
        #[serde(rename = "for")]
        lasting: SpanText,
    },
    /// At some time up to the moment, no running node led for so long without a break.
    NoLeaderFor(SpanText),
    /// Up to the moment, so many epochs at most have had a leader.
    ElectionsAtMost(u32),
    /// Up to the moment, so many epochs at least have had a leader.
    ElectionsAtLeast(u32),
    /// Up to the moment, nodes have crashed so many times at most.
    CrashesAtMost(u32),
    /// Whether all invariants have held up to the moment.
    PromisesHold(bool),
    /// Whether every write acknowledged up to the moment is in the log of the newest leader: the node that
    /// leads in the highest epoch that has had a leader.
    ///
    /// What it covers: writes that a client was told are done, compared with the entries of that one log by
    /// what they say (`x = 7`) and by how many of them there are, so that of two equal writes none may vanish.
    /// What it does not: the order of entries, reads, and writes without an answer. While the newest leader is
    /// down or deposed and no newer one stands, there is no log to ask and the predicate counts as holding.
    NoAcknowledgedWriteLost(bool),
    /// All of these.
    All(#[serde(deserialize_with = "nested")] Vec<Predicate>),
    /// At least one of these.
    Any(#[serde(deserialize_with = "nested")] Vec<Predicate>),
    /// Not this.
    Not(#[serde(deserialize_with = "nested")] Box<Predicate>),
    /// Exactly so many log entries are known to be settled (committed) at each of these nodes.
    SettledIs {
        /// The nodes.
        on: Vec<String>,
        /// The commit index.
        is: u64,
    },
    /// The entries that this node's log holds, of which a view shows [`model::view::LOG_CELLS_SHOWN`] at most, are of
    /// exactly these epochs, first to last.
    Log {
        /// The node.
        node: String,
        /// The epoch (term) of each entry.
        terms: Vec<u64>,
    },
    /// The logs of these nodes end at the same entry, and are the same as far back as each shows its own.
    SameLog(Vec<String>),
    /// A row of this node's state, as the page shows it, reads exactly so: `votedFor` reads `B` or `nobody`.
    Shows {
        /// The node.
        node: String,
        /// The row's name, such as `commitIndex`.
        row: String,
        /// What stands there. Several nodes are joined by `, `, as are numbers per node, such as `B 3, C 0`.
        is: String,
    },
    /// The last read of this key that this client was answered gave this value.
    ReadGave {
        /// The client.
        client: String,
        /// The key.
        key: String,
        /// The value; left out, that there was none.
        value: Option<String>,
    },
    /// So many events, or at least one if nothing is said, tell of something in words that contain all of these.
    Tells {
        /// The words.
        words: Vec<String>,
        /// What happened before this does not count.
        since: Option<SpanText>,
        /// How many, at least.
        at_least: Option<u32>,
        /// How many, at most.
        at_most: Option<u32>,
    },
    /// Time from `since` to the moment, in steps as long as `each`: in so many percent of them a commit index moved.
    Available {
        /// From when.
        since: SpanText,
        /// How long a step is; not zero.
        each: SpanText,
        /// Percent, at least.
        at_least: Option<u8>,
        /// Percent, at most.
        at_most: Option<u8>,
    },
    /// At some time up to the moment, no commit index moved for so long.
    NoCommitFor(SpanText),
    /// This promise, by its name such as `Election safety`, has been broken up to the moment.
    Breaks(String),
    /// Of the client operations that ended within so long before the moment, so many percent were answered: not failed,
    /// and not given up. Holds for no share if none ended, or if the run has not lasted so long.
    Success {
        /// How long.
        #[serde(rename = "for")]
        lasting: SpanText,
        /// Whose; left out, everybody's.
        client: Option<String>,
        /// Percent, at least.
        at_least: Option<u8>,
        /// Percent, at most.
        at_most: Option<u8>,
    },
    /// One of this client's operations has been taken into a log so many times, at least, up to the moment.
    Effects {
        /// The client.
        client: String,
        /// How many times, at least.
        at_least: u32,
    },
    /// Whatever was broken from outside up to the moment was one of these nodes, or a link of theirs that was cut.
    FaultsOnlyOn(Vec<String>),
    /// So many percent of the requests offered in a span of time, as many as were answered in time within it.
    Goodput(Gauge),
    /// So many requests a second were offered on average in a span of time.
    Offered(Gauge),
    /// For each hundred requests offered in a span of time, so many calls were made beyond the first of their kind: to
    /// retry, or to hedge.
    Extra(Gauge),
    /// The time that so many percent of those requests did not exceed that were answered or given up in a span of time.
    Latency {
        /// Percent.
        percentile: u8,
        /// From when; left out, the span ends at the moment.
        since: Option<SpanText>,
        /// How long the span is.
        #[serde(rename = "for")]
        lasting: SpanText,
        /// At least.
        at_least: Option<SpanText>,
        /// At most.
        at_most: Option<SpanText>,
    },
    /// Of the calls that came to the nodes that do the same as this one, so many percent came to it.
    Share(NodeGauge),
    /// For each hundred requests offered in a span of time, so many calls came to this node.
    Arrivals(NodeGauge),
    /// This node was at work for so many percent of a span of time; with room for several requests at once, of all of
    /// that.
    Utilisation(NodeGauge),
    /// The most requests that waited at this node in a span of time.
    Queued(NodeGauge),
    /// Whether some running node has links, uncut both ways, to so many running nodes that with it they are more than
    /// half of all, and to every client that it is linked with. What is lost or late on a link does not count.
    MajorityLinked(bool),
    /// No two nodes' wall clocks differ by more than this.
    SkewAtMost(SpanText),
    /// Of the operations that clients began from `since` until `to`, so many percent were answered up to the moment:
    /// neither refused nor given up. Does not hold before `to`.
    Answered {
        /// From when.
        since: SpanText,
        /// Until when, not included.
        to: SpanText,
        /// Only operations on this key.
        key: Option<String>,
        /// Percent, at least.
        at_least: Option<u8>,
        /// Percent, at most.
        at_most: Option<u8>,
    },
    /// Of the operations that clients began from `since` on and that were answered up to the moment, so many percent
    /// took so long. Does not hold if there are none.
    Took {
        /// How many percent: 50 for the median.
        percent: u8,
        /// From when.
        since: SpanText,
        /// Only those that read, or only those that write.
        of: Option<Deeds>,
        /// How long, at least.
        at_least: Option<SpanText>,
        /// How long, at most.
        at_most: Option<SpanText>,
    },
    /// Whether what clients asked and were told up to the moment is linearizable. A history that is too long to judge
    /// is neither: see [`crate::clients`].
    Linearizable(bool),
    /// Whether what clients asked and were told up to the moment satisfies this model. As above.
    Consistent {
        /// Which.
        model: Level,
        /// Whether it does; it does, if nothing is said.
        #[serde(default = "yes")]
        holds: bool,
    },
    /// One of the protocol's figures lies within these bounds.
    Figure {
        /// Its name, such as `Lamps given away`.
        name: String,
        /// At least.
        at_least: Option<u32>,
        /// At most.
        at_most: Option<u32>,
    },
    /// The run's own sentence under the picture contains these words.
    Headline(String),
    /// More of the stock under this key has been sold than there was, on all sides of a partition together.
    Oversold(String),
}

const fn yes() -> bool {
    true
}

/// What operations do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Deeds {
    /// They read.
    Reads,
    /// They write.
    Writes,
}

/// A number that was measured over a span of time, with its bounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Gauge {
    /// From when; left out, the span ends at the moment.
    pub since: Option<SpanText>,
    /// How long the span is.
    #[serde(rename = "for")]
    pub lasting: SpanText,
    /// At least.
    pub at_least: Option<u32>,
    /// At most.
    pub at_most: Option<u32>,
}

/// A number that was measured at a node over a span of time, with its bounds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NodeGauge {
    /// The node.
    pub node: String,
    /// From when; left out, the span ends at the moment.
    pub since: Option<SpanText>,
    /// How long the span is.
    #[serde(rename = "for")]
    pub lasting: SpanText,
    /// At least.
    pub at_least: Option<u32>,
    /// At most.
    pub at_most: Option<u32>,
}

impl NodeGauge {
    /// The same without the node.
    pub fn gauge(&self) -> Gauge {
        let Self { since, lasting, at_least, at_most, .. } = *self;
        Gauge { since, lasting, at_least, at_most }
    }
}

/// How deep predicates may stand within predicates.
pub const DEPTH_MAX: u32 = 6;

/// Reads what stands inside another predicate, and refuses to go deeper than [`DEPTH_MAX`]: a hostile share
/// link could otherwise exhaust the stack.
fn nested<'de, D: serde::Deserializer<'de>, T: Deserialize<'de>>(d: D) -> Result<T, D::Error> {
    use core::cell::Cell;
    thread_local! {
        static DEPTH: Cell<u32> = const { Cell::new(0) };
    }
    /// Counts one level for as long as it lives, whichever way it ends.
    struct Level;
    impl Drop for Level {
        fn drop(&mut self) {
            DEPTH.with(|depth| depth.set(depth.get() - 1));
        }
    }
    let depth = DEPTH.with(|depth| {
        depth.set(depth.get() + 1);
        depth.get()
    });
    let _level = Level;
    if depth > DEPTH_MAX {
        return Err(serde::de::Error::custom(format!("predicates stand more than {DEPTH_MAX} deep in each other")));
    }
    T::deserialize(d)
}

/// A part that a node can play.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Part {
    /// Follows.
    Follows,
    /// Asks to lead.
    Asks,
    /// Leads.
    Leads,
}

/// A span that reads from `"5s"` in text formats and is a number of µs in binary ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SpanText(pub Span);

impl Serialize for SpanText {
    fn serialize<S: serde::Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        if s.is_human_readable() { s.serialize_str(&format!("{}us", self.0.0)) } else { s.serialize_u64(self.0.0) }
    }
}

impl<'de> Deserialize<'de> for SpanText {
    fn deserialize<D: serde::Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        if d.is_human_readable() {
            d.deserialize_str(SpanVisitor)
        } else {
            u64::deserialize(d).map(|us| Self(Span(us)))
        }
    }
}

struct SpanVisitor;

impl serde::de::Visitor<'_> for SpanVisitor {
    type Value = SpanText;

    fn expecting(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str("a time with its unit, in quotes, such as \"500ms\" or \"2s\"")
    }

    fn visit_str<E: serde::de::Error>(self, text: &str) -> Result<SpanText, E> {
        text.parse().map(SpanText).map_err(E::custom)
    }
}

/// A challenge's goal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Goal {
    /// Reached as soon as the predicate holds, and kept.
    Reach(Predicate),
    /// Holds from the start; lost for good as soon as it is known that the predicate does not.
    Keep(Predicate),
}

/// What predicates ask of a run that takes time to gather.
#[derive(Debug, Default)]
pub(crate) struct Asked {
    /// For each predicate about events, the words that their sentences have to contain.
    pub(crate) quotes: Vec<Vec<String>>,
    /// The sentence under the picture.
    pub(crate) headline: bool,
    /// What was measured.
    pub(crate) measures: bool,
    /// The consistency models that the clients' history is judged by.
    pub(crate) models: Vec<Level>,
    /// The keys whose stock is counted.
    pub(crate) stock_keys: Vec<String>,
}

impl Predicate {
    /// Adds what it asks of a run.
    pub(crate) fn ask(&self, asked: &mut Asked) {
        match self {
            Self::Tells { words, .. } => asked.quotes.push(words.clone()),
            Self::Headline(_) => asked.headline = true,
            Self::Oversold(key) => asked.stock_keys.push(key.clone()),
            Self::Goodput(_)
            | Self::Offered(_)
            | Self::Extra(_)
            | Self::Latency { .. }
            | Self::Share(_)
            | Self::Arrivals(_)
            | Self::Utilisation(_)
            | Self::Queued(_) => asked.measures = true,
            Self::Linearizable(_) => asked.models.push(Level::Linearizable),
            // What is linearizable is all the others, and that is quick to find out.
            Self::Consistent { model, .. } => asked.models.extend([Level::Linearizable, *model]),
            Self::All(inner) | Self::Any(inner) => inner.iter().for_each(|each| each.ask(asked)),
            Self::Not(inner) => inner.ask(asked),
            Self::LeaderIn(_)
            | Self::Leaders(_)
            | Self::Epoch { .. }
            | Self::EpochAtLeast { .. }
            | Self::Plays { .. }
            | Self::Settled { .. }
            | Self::Unsettled { .. }
            | Self::Acknowledged(_)
            | Self::AcknowledgedAmid { .. }
            | Self::Waits { .. }
            | Self::LeadersAtOnce { .. }
            | Self::NoLeaderFor(_)
            | Self::ElectionsAtMost(_)
            | Self::ElectionsAtLeast(_)
            | Self::CrashesAtMost(_)
            | Self::PromisesHold(_)
            | Self::NoAcknowledgedWriteLost(_)
            | Self::SettledIs { .. }
            | Self::Log { .. }
            | Self::SameLog(_)
            | Self::Shows { .. }
            | Self::ReadGave { .. }
            | Self::Available { .. }
            | Self::NoCommitFor(_)
            | Self::Breaks(_)
            | Self::Success { .. }
            | Self::Effects { .. }
            | Self::FaultsOnlyOn(_)
            | Self::MajorityLinked(_)
            | Self::SkewAtMost(_)
            | Self::Answered { .. }
            | Self::Figure { .. }
            | Self::Took { .. } => {}
        }
    }
}
