//! Checks linearizability: whether some total order of the operations respects real time and explains the responses.
//!
//! Linearizability is a local property, so each key is checked separately. The problem is NP-complete in general
//! (Gibbons & Korach 1997), so the search is bounded by [`Limits`].
//!
//! - Herlihy & Wing, *Linearizability: a correctness condition for concurrent objects* (1990): the definition.
//! - Wing & Gong, *Testing and verifying concurrent objects* (1993): the search.
//! - Lowe, *Testing for linearizability* (2017): the event list, and the memoization of configurations.

mod event_list;
mod lookahead;
pub(crate) mod prune;
mod search;
mod unique_queue;
mod unique_register;
pub(crate) mod visited;

use core::fmt;

use super::initial::KeyContext;
use super::model::{Model, ModelKind, Mutex, Queue, Store};
use super::op::{Datum, SearchItem};

use search::{SearchResult, search};

/// The budget of one search. It counts steps rather than seconds, so that verdicts are the same on every machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// Linearizing one operation is a step, even if it is undone later.
    pub steps: u64,
    /// An approximate cap on the memory for visited configurations.
    pub bytes: u64,
}

/// Allows roughly ten seconds and half a gigabyte.
impl Default for Limits {
    fn default() -> Self {
        Self { steps: 50_000_000, bytes: 512 << 20 }
    }
}

/// The limit that stopped a search, with its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExceededLimit {
    Steps(u64),
    Bytes(u64),
}

impl fmt::Display for ExceededLimit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Steps(steps) => write!(f, "the limit of {steps} steps"),
            Self::Bytes(bytes) => write!(f, "the limit of {} MiB", bytes >> 20),
        }
    }
}

/// The result of checking one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    Linearizable,
    NotLinearizable,
    Unknown(ExceededLimit),
}

/// Checks the operations on one key. `context` is [`super::History::key_context`], or just the history's values if the
/// key starts empty.
pub fn check<'h>(context: impl Into<KeyContext<'h>>, kind: ModelKind, items: &[SearchItem], limits: Limits) -> Outcome {
    let context = context.into();
    let values = context.values;
    let pruned = context.prepend_initial(prune::prune(items, &Store::new(values, &[])));
    let fast_result = match kind {
        ModelKind::Register | ModelKind::Kv => unique_register::check(&pruned),
        ModelKind::Queue => unique_queue::check(&pruned),
        ModelKind::Mutex => None,
    };
    if let Some(is_linearizable) = fast_result {
        return if is_linearizable { Outcome::Linearizable } else { Outcome::NotLinearizable };
    }
    match search_model(values, kind, &pruned, limits) {
        SearchResult::Order(_) => Outcome::Linearizable,
        SearchResult::Exhausted { .. } => Outcome::NotLinearizable,
        SearchResult::GaveUp(limit) => Outcome::Unknown(limit),
    }
}

/// A linearization of one key, or the closest attempt, as indices into the history's operations.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Order {
    /// Contains every completed operation, and the pending ones that it needs.
    Complete(Vec<u32>),
    /// No linearization exists, and `order` is the longest prefix that the search found.
    Partial {
        order: Vec<u32>,
        /// The operation with the next deadline, or `None` if the search failed within the initial state.
        stuck: Option<u32>,
    },
    Unknown(ExceededLimit),
}

/// Like [`check`], but always searches, and returns the order that it finds.
pub fn find_order<'h>(
    context: impl Into<KeyContext<'h>>,
    kind: ModelKind,
    items: &[SearchItem],
    limits: Limits,
) -> Order {
    let context = context.into();
    let pruned = context.prepend_initial(prune::prune(items, &Store::new(context.values, &[])));
    // The items that set up the initial state are not part of the history.
    let to_op_index = |item: u32| Some(pruned[item as usize].op_index).filter(|&op| op != SearchItem::SYNTHETIC);
    let to_op_indices = |order: Vec<u32>| order.into_iter().filter_map(to_op_index).collect();
    match search_model(context.values, kind, &pruned, limits) {
        SearchResult::Order(order) => Order::Complete(to_op_indices(order)),
        SearchResult::Exhausted { longest, stuck } => {
            Order::Partial { order: to_op_indices(longest), stuck: stuck.and_then(to_op_index) }
        }
        SearchResult::GaveUp(limit) => Order::Unknown(limit),
    }
}

fn search_model(values: &[Datum], kind: ModelKind, items: &[SearchItem], limits: Limits) -> SearchResult {
    #[cfg(not(target_arch = "wasm32"))]
    fn run<M: Model>(model: M, items: &[SearchItem], limits: Limits) -> SearchResult {
        search(model, items, limits)
    }
    // Dynamic dispatch is slower, but keeps two more copies of the search out of the page's WASM.
    #[cfg(target_arch = "wasm32")]
    fn run(mut model: impl Model, items: &[SearchItem], limits: Limits) -> SearchResult {
        let model: &mut dyn Model = &mut model;
        search(model, items, limits)
    }
    match kind {
        ModelKind::Register | ModelKind::Kv => run(Store::new(values, items), items, limits),
        ModelKind::Mutex => run(Mutex, items, limits),
        ModelKind::Queue => run(Queue::new(items), items, limits),
    }
}
