//! What a lesson says of a lab's run in its own words: the run in sentences, and what is at stake in it.

use model::op::OpKind;
use model::view::scene::SceneKind;
use model::view::{EventView, ImpactQuery, Verdict, View};
use registry::Run;
use serde::{Deserialize, Serialize};
use sim::{ProcessId, Time};

/// The longest sentence, in letters.
pub const SAID_MAX: usize = 90;

/// A lesson's own words for a lab's run. No part of the [`Lab`](super::Lab): links to runs and the codes of labs are
/// without it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonText {
    /// Sentences that tell the lesson's own run, in order of time.
    pub says: Vec<Said>,
    /// What is at stake.
    pub stake: Stake,
    /// The aim of *Attack it*.
    pub attack: Attack,
    /// The moment that answers the first question about the lab. Until then, its picture holds back any theory.
    pub answered: Option<Time>,
}

/// The aim of a lab's *Attack it* button.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Attack {
    /// The protocol's invariants.
    #[default]
    Invariants,
    /// The lab's own promise. It stays encoded, so that only an attack needs the code that reads it.
    Promise(String),
    /// There is no button.
    Off,
}

impl Attack {
    /// Whether a lab with this view has the button.
    pub fn is_offered(&self, view: &View) -> bool {
        match self {
            Self::Invariants => !view.invariants.is_empty(),
            Self::Promise(_) => true,
            Self::Off => false,
        }
    }
}

/// A sentence that holds from its moment on, until the next.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Said {
    /// From when.
    pub at: Time,
    /// The sentence, as plain text; `*A*` sets a node's name.
    pub text: String,
    /// Words of the event that "Why?" explains beside it; empty if there is nothing to ask.
    pub why: String,
    /// The moment of that event, if its words are not enough to find it.
    pub why_at: Option<Time>,
    /// Words that the causes in that answer contain. They are claims, so the page does without them.
    #[serde(skip)]
    pub because: Vec<String>,
}

impl Said {
    /// The event that it names: the last up to its moment whose sentence has those words, or else the first from then
    /// until `until`. Messages and timers are too many to search, so they need `why_at`.
    pub fn event(&self, run: &Run, until: Time) -> Option<EventView> {
        if self.why.is_empty() {
            return None;
        }
        let is_named = |event: &EventView| model::words::has_words(&event.text, &self.why);
        if let Some(at) = self.why_at {
            return run.events(at, until.min(at)).into_iter().find(is_named);
        }
        let before = run.notable_events(Time::ZERO, self.at).into_iter().rfind(is_named);
        before.or_else(|| run.notable_events(self.at, until).into_iter().find(is_named))
    }
}

/// What is at stake in a run, in the lesson's words. What there is of it, the run alone says
/// ([`model::view::Stakes`]).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stake {
    /// The clients that are persons.
    pub people: People,
    /// Servers that are drawn as databases, besides those that the protocol knows to be.
    pub databases: Vec<ProcessId>,
    /// Requests that are counted.
    pub tallies: Vec<Tally>,
    /// The time before which the tallies leave requests out.
    pub tally_since: Option<Time>,
    /// Things that can run out.
    pub shelf: Option<Shelf>,
    /// Amounts that two sides may see differently.
    pub ledger: Option<Ledger>,
    /// The picture, unless it is the ring or the rows of servers.
    pub picture: Option<Drawing>,
    /// What each machine holds, under the picture.
    pub holdings: Option<Holdings>,
    /// What the time is called in which nobody could commit, such as `Writes stood still`.
    pub standstill: Option<String>,
}

/// How a lab shows what each machine holds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Holdings {
    /// Each one's value of this key, with what each client was last told of it.
    Copies(String),
    /// The protocol's figures, for a system that has no scene.
    Figures,
    /// The protocol's scene, with its figures. The playground has this beside its map.
    Scene(Drawing),
    /// Each one's log or values, in a row of its own. The playground has these beside its map.
    Rows,
    /// How long the clients' latest requests took.
    Latencies,
}

/// A picture other than the ring or the rows of servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Drawing {
    /// Another name for [`Self::Queue`], for one tier.
    Load,
    /// Another name for [`Self::Queue`], for a system under load.
    Traffic,
    /// Accepted in lab files, and dropped when they are read: the stage draws the logs.
    Logs,
    /// Accepted in lab files, and replaced by the protocol's scene when they are read.
    Cards,
    /// The scene of services, queues, tables and watchers.
    Map,
    /// The scene of two programs and the data that they share.
    Lanes,
    /// The scene of release pipelines and their cost.
    Pipeline,
    /// The scene of machines in rooms or zones.
    Sites,
    /// The scene of keys and their homes.
    Keys,
    /// The scene of replicas that merge their states.
    Merge,
    /// The scene of nodes that gossip about who is alive.
    Gossip,
    /// The scene of a topic and its consumers.
    Topic,
    /// The scene of a coordinator between two databases.
    Commit,
    /// The scene of a cluster's voters, after each change.
    Members,
    /// The scene of a row for each process, with its messages and states over time.
    Trace,
    /// The scene of requests in queues and workers.
    Queue,
    /// The scene of throughput against machines.
    Throughput,
    /// The scene of latency against utilisation.
    Latency,
}

impl Drawing {
    /// Returns the first scene that a run's system fits.
    pub fn scene_of(run: &Run) -> Option<Self> {
        let all = [
            Self::Sites,
            Self::Keys,
            Self::Merge,
            Self::Pipeline,
            Self::Map,
            Self::Lanes,
            Self::Gossip,
            Self::Topic,
            Self::Commit,
        ];
        all.into_iter().find(|drawing| drawing.scene().is_some_and(|kind| run.scene(kind).is_some()))
    }

    /// Returns the kind of scene that it needs from the protocol, if any.
    pub const fn scene(self) -> Option<SceneKind> {
        match self {
            Self::Map => Some(SceneKind::Map),
            Self::Lanes => Some(SceneKind::Lanes),
            Self::Pipeline => Some(SceneKind::Pipeline),
            Self::Sites => Some(SceneKind::Sites),
            Self::Keys => Some(SceneKind::Keys),
            Self::Merge => Some(SceneKind::Merge),
            Self::Gossip => Some(SceneKind::Gossip),
            Self::Topic => Some(SceneKind::Topic),
            Self::Commit => Some(SceneKind::Commit),
            Self::Trace => Some(SceneKind::Trace),
            Self::Queue | Self::Load | Self::Traffic => Some(SceneKind::Queue),
            Self::Throughput | Self::Latency => Some(SceneKind::Curve),
            Self::Logs | Self::Cards | Self::Members => None,
        }
    }
}

/// The words for clients that are persons.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct People {
    /// Who they are, with their names, in the order of their ids.
    pub named: Vec<(ProcessId, String)>,
    /// What is said of somebody who was served; empty for the run's own word.
    pub served: String,
    /// What is said of somebody who was refused; empty for the run's own word.
    pub refused: String,
    /// The run's words for what they ask for, each with the lesson's: `x + ` and `order `.
    pub phrases: Vec<(String, String)>,
}

impl People {
    /// The name of a client, if it is a person.
    pub fn name_of(&self, client: ProcessId) -> Option<&str> {
        self.named.iter().find(|(id, _)| *id == client).map(|(_, name)| &**name)
    }

    /// What the lesson says of somebody whose request came to this, if it has a word for it.
    pub fn word_for(&self, verdict: Verdict) -> Option<&str> {
        let word = match verdict {
            Verdict::Ok => &self.served,
            Verdict::Failed => &self.refused,
            Verdict::Unknown => return None,
        };
        (!word.is_empty()).then_some(word)
    }
}

/// The words for requests that are counted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    /// Which are counted; `None` for all.
    pub of: Option<OpKind>,
    /// Those that were accepted, such as `Orders accepted`.
    pub accepted: String,
    /// Those that were not, such as `Turned away`.
    pub refused: String,
}

/// The words for things that can run out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shelf {
    /// The key whose number says how many there are.
    pub key: String,
    /// How one of them is drawn.
    pub thing: Thing,
    /// What they are, such as `lamps in stock`.
    pub things: String,
    /// Who sees them, such as `The west`, with the servers there.
    pub sides: Vec<(String, Vec<ProcessId>)>,
}

/// How a thing on a shelf is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Thing {
    /// A table lamp.
    Lamp,
    /// A parcel with its string.
    Parcel,
    /// A seat, from its side.
    Seat,
    /// An envelope.
    Letter,
    /// A heart.
    Heart,
}

/// The words for amounts that two sides may see differently.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ledger {
    /// The key whose writes are the amounts.
    pub key: String,
    /// Over what clients were told, such as `What Ana was told`.
    pub told: String,
    /// Over what was recorded, such as `What her card was charged`.
    pub recorded: String,
    /// Whether it matters how many there are, and not what they come to.
    pub counted: bool,
}

impl Stake {
    /// Whether the story is about the machines themselves, so that the stage shows their logs.
    pub fn is_of_machines(&self) -> bool {
        self.people.named.is_empty()
            && matches!(self.holdings, None | Some(Holdings::Figures | Holdings::Scene(_)))
            && self.standstill.is_none()
    }

    /// Whether the stage draws a scene.
    pub fn has_scene(&self) -> bool {
        self.scene().is_some() || self.picture == Some(Drawing::Members)
    }

    /// Returns the chunk of the WASM that draws the stage's scene, if it has one.
    pub fn scene_chunk(&self) -> Option<&'static str> {
        let follows_requests = self.scene().is_some_and(SceneKind::follows_requests);
        self.has_scene().then_some(if follows_requests { "request_scenes" } else { "scenes" })
    }

    /// Returns the kind of scene that the stage needs from the protocol, if any.
    pub fn scene(&self) -> Option<SceneKind> {
        self.picture?.scene()
    }

    /// Returns the kind of scene that is drawn on the stage or beside it.
    pub fn scene_anywhere(&self) -> Option<SceneKind> {
        if let Some(Holdings::Scene(drawing)) = self.holdings { drawing.scene() } else { self.scene() }
    }

    /// The key whose copies are shown.
    pub fn copies(&self) -> Option<&str> {
        match &self.holdings {
            Some(Holdings::Copies(key)) => Some(key),
            _ => None,
        }
    }

    /// What the run is asked for.
    pub fn asked(&self) -> ImpactQuery {
        ImpactQuery {
            op_kinds_to_count: self.tallies.iter().map(|tally| tally.of).collect(),
            period: self.tally_since.map(|since| since..Time(u64::MAX)),
            stock_level_key: self.shelf.as_ref().map(|shelf| shelf.key.clone()),
            payment_amounts_key: self.ledger.as_ref().map(|ledger| ledger.key.clone()),
        }
    }
}

impl LessonText {
    /// The sentence that holds at a moment of the lesson's own run, if it has come to the first.
    pub fn said_at(&self, now: Time) -> Option<&Said> {
        self.says.iter().take_while(|said| said.at <= now).last()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sentence_holds_from_its_moment_until_the_next() {
        let said = |at, text: &str| Said { at: Time(at), text: text.to_owned(), ..Said::default() };
        let lesson_text = LessonText { says: vec![said(10, "one"), said(20, "two")], ..LessonText::default() };
        let text = |at| lesson_text.said_at(Time(at)).map(|said| &*said.text);
        assert_eq!(
            [text(9), text(10), text(19), text(20), text(99)],
            [None, Some("one"), Some("one"), Some("two"), Some("two")]
        );
    }
}
