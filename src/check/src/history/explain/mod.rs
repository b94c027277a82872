//! Why a history does not satisfy a model: the few operations that show it, and one sentence.
//!
//! Decides nothing: it is asked only about what has been judged.

pub(super) mod cause;
mod core;
mod sentence;
mod told;

use super::level::Level;
use super::linear::{self, Limits, Order};
use super::model::Kind;
use super::op::{Item, Key, Op};
use super::record::History;
use super::weak::{How, Why};

use told::Teller;

/// The most questions that are asked while a core is looked for.
const QUESTIONS_MAX: u32 = 3_000;
/// How much one question may take while a core is looked for. There are many.
const QUESTION: Limits = Limits { steps: 200_000, bytes: 64 << 20 };

/// Why the operations on one key are not linearizable.
pub(crate) fn linearly(history: &History, kind: Kind, items: &[Item], limits: Limits) -> Witness {
    let small = Limits { steps: (limits.steps / 4).min(QUESTION.steps), bytes: limits.bytes.min(QUESTION.bytes) };
    let questions = u32::try_from(limits.steps / 100).unwrap_or(u32::MAX).min(QUESTIONS_MAX);
    let key = items.first().map(|item| history.ops()[item.op as usize].key);
    let ground = key.map_or_else(|| history.values().into(), |key| history.ground(key));
    let core = core::find(ground, kind, items, small, questions);
    let (longest, stuck) = match linear::order(ground, kind, items, limits) {
        Order::Part { order, stuck } => (order, stuck),
        Order::Whole(order) => (order, None),
        Order::Unknown(_) => (Vec::new(), None),
    };
    let sentence = sentence::of_core(&Teller::new(history, &core.items), items, core.any_start);
    let last = core::last(&core.items).map(|item| item.op);
    Witness { key, core: core.items.iter().map(|item| item.op).collect(), last, longest, stuck, sentence }
}

/// Why a history does not satisfy a weaker model.
pub(crate) fn weakly(history: &History, level: Level, why: &Why) -> Witness {
    let mut core: Vec<u32> = [why.read, why.source].into_iter().flatten().collect();
    if let How::Between(op) | How::Every(Some(op)) = why.how {
        core.push(op);
    }
    core.sort_unstable();
    core.dedup();
    let key = why.read.map(|read| history.ops()[read as usize].key);
    let sentence = sentence::of_view(&Teller::new(history, &[]), level, why);
    Witness { key, core, last: None, longest: Vec::new(), stuck: None, sentence }
}

/// What shows that a history does not satisfy a model.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Witness {
    /// The key whose operations do not fit, if it is those of one.
    pub key: Option<Key>,
    /// The operations that can't be ordered, as places in the history. Without any one of them, if that can be left
    /// out at all, the others can. Empty if it takes all of them.
    pub core: Vec<u32>,
    /// The one of them with whose end the order is lost. Only where real time counts.
    pub last: Option<u32>,
    /// The longest part of an order that was found, as places in the history. Only where real time counts.
    pub longest: Vec<u32>,
    /// The operation that was due then and had no place.
    pub stuck: Option<u32>,
    /// Why, in one sentence.
    pub sentence: String,
}

impl Witness {
    /// When the core began and when it ended, as places of events: the window that can't be ordered.
    pub fn window(&self, history: &History) -> Option<(u32, u32)> {
        let ops = || self.core.iter().map(|&op| &history.ops()[op as usize]);
        let ended = |op: &Op| op.ended.map_or(op.invoked.place, |ended| ended.place);
        Some((ops().map(|op| op.invoked.place).min()?, ops().map(ended).max()?))
    }
}
