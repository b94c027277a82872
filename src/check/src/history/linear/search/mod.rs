//! The depth-first search for a linearization: Wing & Gong (1993) with Lowe's memoization (2017).
//!
//! A *configuration* is the set of operations linearized so far, plus the resulting state. The search never enters one
//! twice. The *candidates* are the completed operations that real time allows next, and the *urgent* one has the
//! earliest deadline. These reductions keep the number of configurations small:
//!
//! - **Eager reads.** A read-only candidate that matches the state is linearized at once. Every solution contains it
//!   somewhere, and moving it here affects no other operation.
//! - **Hidden writes.** A write or an append directly before a blind write is unobservable. So a write that no
//!   operation needs is postponed. At its deadline it can be *hidden*: inserted just before the latest blind write, if
//!   it had been invoked by then.
//! - **Lazy pending operations.** A pending operation is tried only if the next operation needs it, because a
//!   linearization with the fewest of them has no others. The exception is a blind write that hides other writes, which
//!   can be useful even if it leaves the state unchanged.
//! - **Symmetry.** Operations with the same call and response form a *class* and are interchangeable, so the earliest
//!   deadline goes first, unless only that one is an append that can be hidden. In a class of pending operations, the
//!   earliest invocation goes first.
//! - **Lookahead.** The next few required values must be stored already, or have a writer left. All states that are
//!   overwritten before anything observes them are equivalent, and not worth a write.
//! - **Dominance.** If a configuration fails, so does the same one with more pending operations used up, or with fewer
//!   writes that can be hidden.

mod moves;
mod pruning;

use super::event_list::EventList;
use super::lookahead::Lookahead;
use super::visited::VisitedSet;
use super::{ExceededLimit, Limits};
use crate::history::bits::{WORD_BITS, locate_bit};
use crate::history::hash::FastMap;
use crate::history::model::{Model, State};
use crate::history::op::{Call, SearchItem, Value};

use moves::Candidate;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SearchResult {
    /// A linearization, as indices into the items.
    Order(Vec<u32>),
    /// No linearization exists. `longest` is the best prefix found, and `stuck` the urgent item after it.
    Exhausted {
        longest: Vec<u32>,
        stuck: Option<u32>,
    },
    GaveUp(ExceededLimit),
}

pub(crate) fn search<M: Model>(model: M, items: &[SearchItem], limits: Limits) -> SearchResult {
    Search::new(model, items, limits).run()
}

struct Search<M> {
    model: M,
    limits: Limits,
    /// The completed items in invocation order, followed by the pending ones. The other fields index into this.
    items: Vec<SearchItem>,
    /// For each item, its index in the caller's slice.
    input_indices: Vec<u32>,
    completed_count: u32,
    /// The class of each completed item.
    completed_classes: Vec<u32>,
    /// The members of each class of pending items, in invocation order.
    pending_classes: Vec<Vec<u32>>,
    lookahead: Lookahead,

    /// The current partial linearization.
    trail: Vec<Step>,
    /// A bit for each completed item, set while it is in the trail.
    linearized: Vec<u64>,
    /// For each pending class, the number of its members in the trail.
    used_counts: Vec<u32>,
    remaining: EventList,
    /// The untried moves of all frames.
    moves: Vec<Candidate>,
    visited: VisitedSet,
    steps: u64,

    /// The trail with the most completed items so far.
    longest: Vec<Step>,
    /// The number of completed items in `longest`.
    longest_count: u32,
    /// The urgent item at the end of `longest`.
    stuck: Option<u32>,

    // The rest is recomputed for each configuration, and kept here to reuse the allocations.
    candidates: Vec<u32>,
    key: Vec<u64>,
    cost: Vec<u32>,
    /// The values that operations require before the state is certain to be overwritten.
    upcoming_values: Vec<Value>,
    /// Whether an operation before then can observe any state, as a compare-and-set that returns false does.
    observes_any_state: bool,
}

/// One linearized item.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Step {
    item: u32,
    /// Whether the item belongs just before the latest blind write, rather than at the end.
    is_hidden: bool,
}

/// The part of a configuration that each frame copies. The linearized operations are in [`Search::trail`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Configuration {
    state: State,
    /// The state before the latest pending operation, until another operation turns out to need its effect.
    state_without_pending: Option<State>,
    /// Writes invoked before this position can be hidden.
    hide_before: u32,
    /// The length of the prefix of [`Lookahead::requirements`] that is already linearized.
    met_requirement_count: u32,
}

/// An entry of the search stack.
struct Frame {
    configuration: Configuration,
    trail_len: u32,
    /// The start of this frame's section of [`Search::moves`], which has the best move last.
    moves_start: u32,
}

impl<M: Model> Search<M> {
    fn new(model: M, input: &[SearchItem], limits: Limits) -> Self {
        let mut order: Vec<u32> = (0..).take(input.len()).collect();
        order.sort_by_key(|&index| (!input[index as usize].has_response(), input[index as usize].invoked));
        let items: Vec<SearchItem> = order.iter().map(|&index| input[index as usize]).collect();
        let completed_count = items.iter().take_while(|item| item.has_response()).count();
        let mut class_ids = FastMap::default();
        let mut completed_classes = Vec::with_capacity(completed_count);
        for item in &items[..completed_count] {
            let next_id = u32::try_from(class_ids.len()).unwrap_or(u32::MAX);
            completed_classes.push(*class_ids.entry((item.call, item.response, lock_owner(item))).or_insert(next_id));
        }
        let mut pending_classes: Vec<Vec<u32>> = Vec::new();
        let mut class_by_call = FastMap::default();
        for (item, index) in items.iter().zip(0..).skip(completed_count) {
            let class = *class_by_call.entry((item.call, lock_owner(item))).or_insert(pending_classes.len());
            if class == pending_classes.len() {
                pending_classes.push(Vec::new());
            }
            pending_classes[class].push(index);
        }
        Self {
            remaining: EventList::new(&items[..completed_count]),
            linearized: vec![0; completed_count.div_ceil(WORD_BITS)],
            used_counts: vec![0; pending_classes.len()],
            lookahead: Lookahead::new(&model, &items, completed_count, &pending_classes),
            completed_count: u32::try_from(completed_count).unwrap_or(u32::MAX),
            input_indices: order,
            model,
            limits,
            items,
            completed_classes,
            pending_classes,
            trail: Vec::new(),
            visited: VisitedSet::new(),
            steps: 0,
            longest: Vec::new(),
            stuck: None,
            longest_count: 0,
            candidates: Vec::new(),
            moves: Vec::new(),
            key: Vec::new(),
            cost: Vec::new(),
            upcoming_values: Vec::new(),
            observes_any_state: false,
        }
    }

    fn run(mut self) -> SearchResult {
        let mut frames: Vec<Frame> = Vec::new();
        let start = self.model.initial();
        let mut configuration =
            Configuration { state: start, state_without_pending: None, hide_before: 0, met_requirement_count: 0 };
        loop {
            let Some(urgent) = self.linearize_reads(&mut configuration) else {
                return SearchResult::Order(self.to_linearization(&self.trail));
            };
            if let Some(limit) = self.exceeded_limit() {
                return SearchResult::GaveUp(limit);
            }
            let moves_start = len_u32(&self.moves);
            self.look_ahead(urgent);
            if self.visit(&configuration, urgent) && self.can_meet_requirements(&mut configuration) {
                self.push_moves(&configuration, urgent);
            }
            if len_u32(&self.moves) == moves_start {
                self.record_dead_end(urgent);
            }
            frames.push(Frame { configuration, trail_len: len_u32(&self.trail), moves_start });
            // Backtrack to the deepest frame that has an untried move.
            configuration = loop {
                let Some(frame) = frames.last() else {
                    let longest = self.to_linearization(&self.longest);
                    let stuck = self.stuck.map(|item| self.input_indices[item as usize]);
                    return SearchResult::Exhausted { longest, stuck };
                };
                if len_u32(&self.moves) > frame.moves_start
                    && let Some(next) = self.moves.pop()
                {
                    self.undo_to(frame.trail_len);
                    break self.apply_move(frame.configuration, next);
                }
                frames.pop();
            };
        }
    }

    /// Linearizes every read-only candidate that matches the state. Returns the urgent item, or `None` if no completed
    /// item remains.
    fn linearize_reads(&mut self, configuration: &mut Configuration) -> Option<u32> {
        loop {
            let mut candidates = core::mem::take(&mut self.candidates);
            let urgent = self.remaining.collect_candidates(&mut candidates);
            let mut made_progress = false;
            for &item in &candidates {
                let op = &self.items[item as usize];
                if !op.may_mutate() && self.model.apply(configuration.state, op).is_some() {
                    self.push_step(Step { item, is_hidden: false });
                    made_progress = true;
                }
            }
            self.candidates = candidates;
            if !made_progress {
                return urgent;
            }
            configuration.state_without_pending = None;
        }
    }

    fn exceeded_limit(&self) -> Option<ExceededLimit> {
        if self.steps > self.limits.steps {
            return Some(ExceededLimit::Steps(self.limits.steps));
        }
        let bytes = (self.visited.memory_bytes() + self.model.memory_bytes()) as u64;
        (bytes > self.limits.bytes).then_some(ExceededLimit::Bytes(self.limits.bytes))
    }

    fn is_linearized(&self, item: u32) -> bool {
        let (word, mask) = locate_bit(item);
        self.linearized[word] & mask != 0
    }

    fn apply_move(&mut self, configuration: Configuration, next: Candidate) -> Configuration {
        let op = self.items[next.item as usize];
        let mut successor = Configuration { state: next.next_state, state_without_pending: None, ..configuration };
        if !next.is_hidden && self.model.is_blind_write(&op) {
            // This write can hide any current candidate, and those were all invoked before the urgent deadline.
            let mut candidates = core::mem::take(&mut self.candidates);
            let urgent = self.remaining.collect_candidates(&mut candidates);
            self.candidates = candidates;
            successor.hide_before = urgent.map_or(u32::MAX, |urgent| self.items[urgent as usize].deadline);
        }
        if !op.has_response() {
            successor.state_without_pending = Some(configuration.state).filter(|&state| state != successor.state);
        }
        self.push_step(Step { item: next.item, is_hidden: next.is_hidden });
        successor
    }

    fn push_step(&mut self, step: Step) {
        self.steps += 1;
        self.trail.push(step);
        if step.item < self.completed_count {
            self.remaining.remove(step.item);
            let (word, mask) = locate_bit(step.item);
            self.linearized[word] |= mask;
        } else {
            let class = self.pending_class_of(step.item);
            self.used_counts[class] += 1;
        }
    }

    fn undo_to(&mut self, trail_len: u32) {
        while self.trail.len() > trail_len as usize {
            let Some(step) = self.trail.pop() else { return };
            if step.item < self.completed_count {
                self.remaining.restore(step.item);
                let (word, mask) = locate_bit(step.item);
                self.linearized[word] &= !mask;
            } else {
                let class = self.pending_class_of(step.item);
                self.used_counts[class] -= 1;
            }
        }
    }

    fn pending_class_of(&self, item: u32) -> usize {
        self.pending_classes
            .iter()
            .position(|class| class.binary_search(&item).is_ok())
            .expect("every pending item has a class")
    }

    /// Saves the trail if it is the longest so far.
    fn record_dead_end(&mut self, urgent: u32) {
        let linearized_count = self.completed_count - self.remaining.remaining_count();
        if linearized_count > self.longest_count || self.stuck.is_none() {
            self.longest_count = linearized_count;
            self.longest.clone_from(&self.trail);
            self.stuck = Some(urgent);
        }
    }

    /// Moves each hidden write before the blind write that hides it, and converts to the caller's indices.
    fn to_linearization(&self, trail: &[Step]) -> Vec<u32> {
        let mut entries: Vec<(usize, bool, u32)> = Vec::with_capacity(trail.len());
        let mut last_blind_write = 0;
        for (step, index) in trail.iter().zip(0..) {
            let item = &self.items[step.item as usize];
            if step.is_hidden {
                entries.push((last_blind_write, false, step.item));
                continue;
            }
            if self.model.is_blind_write(item) {
                last_blind_write = index;
            }
            entries.push((index, true, step.item));
        }
        entries.sort_by_key(|&(index, is_visible, _)| (index, is_visible));
        entries.into_iter().map(|(_, _, item)| self.input_indices[item as usize]).collect()
    }
}

/// Returns the process for a lock operation, and 0 for the others, whose effect doesn't depend on the process.
fn lock_owner(item: &SearchItem) -> u32 {
    if matches!(item.call, Call::Acquire | Call::Release) { item.process } else { 0 }
}

fn len_u32<T>(items: &[T]) -> u32 {
    u32::try_from(items.len()).unwrap_or(u32::MAX)
}
