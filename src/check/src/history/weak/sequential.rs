//! Checks sequential consistency by searching for an interleaving of the processes that explains the responses.
//!
//! The property is not local, so all keys are checked together. It is NP-complete in general (Gibbons & Korach 1997),
//! so the search is bounded. Most histories never need it, because linearizability implies sequential consistency,
//! which in turn implies causal consistency.

use super::{Outcome, Violation};
use crate::history::initial::InitialOp;
use crate::history::linear::visited::VisitedSet;
use crate::history::linear::{ExceededLimit, Limits, prune};
use crate::history::model::{Model, State, Store, search_items};
use crate::history::op::{Call, Key, SearchItem, Value};
use crate::history::record::History;

/// Checks a history, given the outcome of its check for causal consistency.
pub(crate) fn check(history: &History, causal: &Outcome, limits: Limits) -> Outcome {
    if let Outcome::Fails(violation) = causal {
        return Outcome::Fails(violation.clone());
    }
    match Search::new(history, limits).run() {
        Ok(true) => Outcome::Holds,
        Ok(false) => Outcome::Fails(Violation::no_order()),
        Err(limit) => Outcome::Unknown(limit),
    }
}

struct Search<'h> {
    store: Store<'h>,
    limits: Limits,
    /// Each process's operations in program order, with their keys.
    programs: Vec<Vec<(SearchItem, u32)>>,
    /// For each process, the number of its operations that are scheduled.
    cursors: Vec<u32>,
    /// Indexed by key.
    states: Vec<State>,
    /// The number of completed operations that are not scheduled yet.
    remaining_count: u32,
    visited: VisitedSet,
    steps: u64,
    /// A reusable buffer for the configuration's key in `visited`.
    visited_key: Vec<u64>,
}

/// The information needed to undo one step.
#[derive(Clone, Copy)]
struct Undo {
    process: u32,
    key: u32,
    previous_state: State,
}

/// An entry of the search stack.
struct Frame {
    trail_len: u32,
    next_process: u32,
}

impl<'h> Search<'h> {
    fn new(history: &'h History, limits: Limits) -> Self {
        let mut items: Vec<SearchItem> =
            history.ops().iter().zip(0..).filter_map(|(op, index)| SearchItem::from_op(index, op)).collect();
        let initial_values: Vec<Value> = (0..history.key_count()).map(|key| history.initial_value(Key(key))).collect();
        // The store has to know the initial values too, because appends can extend them.
        items.extend(initial_values.iter().map(|&value| InitialOp { process: 0, call: Call::Write(value) }.to_item(0)));
        let store = Store::new(history.values(), &items);
        let mut programs = vec![Vec::new(); history.processes().len()];
        let mut remaining_count = 0;
        let mut pruned: Vec<SearchItem> = Vec::new();
        for ops in history.ops_by_key() {
            pruned.extend(prune::prune(&search_items(history, &ops), &store));
        }
        pruned.sort_by_key(|item| item.op_index);
        for item in pruned {
            remaining_count += u32::from(item.has_response());
            programs[item.process as usize].push((item, history.ops()[item.op_index as usize].key.0));
        }
        Self {
            states: initial_values.into_iter().map(|value| State(value.0)).collect(),
            cursors: vec![0; programs.len()],
            store,
            limits,
            programs,
            remaining_count,
            visited: VisitedSet::new(),
            steps: 0,
            visited_key: Vec::new(),
        }
    }

    /// Returns whether a valid interleaving exists.
    fn run(mut self) -> Result<bool, ExceededLimit> {
        let mut trail: Vec<Undo> = Vec::new();
        let mut frames: Vec<Frame> = Vec::new();
        loop {
            self.schedule_reads(&mut trail);
            if self.remaining_count == 0 {
                return Ok(true);
            }
            self.check_limits()?;
            if self.visit() {
                frames.push(Frame { trail_len: u32::try_from(trail.len()).unwrap_or(u32::MAX), next_process: 0 });
            }
            // Schedule the next untried update, backtracking if there is none.
            loop {
                let Some(frame) = frames.last_mut() else { return Ok(false) };
                self.undo_to(&mut trail, frame.trail_len);
                let process = frame.next_process;
                if process as usize == self.programs.len() {
                    frames.pop();
                    continue;
                }
                frame.next_process += 1;
                if self.try_step(process, &mut trail, true) {
                    break;
                }
            }
        }
    }

    fn check_limits(&self) -> Result<(), ExceededLimit> {
        if self.steps > self.limits.steps {
            return Err(ExceededLimit::Steps(self.limits.steps));
        }
        if (self.visited.memory_bytes() + self.store.memory_bytes()) as u64 > self.limits.bytes {
            return Err(ExceededLimit::Bytes(self.limits.bytes));
        }
        Ok(())
    }

    /// Schedules every read-only operation that matches the state. Doing so early can't affect another operation.
    fn schedule_reads(&mut self, trail: &mut Vec<Undo>) {
        for process in (0..).take(self.programs.len()) {
            while self.try_step(process, trail, false) {}
        }
    }

    /// Schedules the next operation of `process` if it is valid here, and mutates exactly when `should_mutate` is set.
    fn try_step(&mut self, process: u32, trail: &mut Vec<Undo>, should_mutate: bool) -> bool {
        let next = self.programs[process as usize].get(self.cursors[process as usize] as usize);
        let Some(&(item, key)) = next.filter(|(item, _)| item.may_mutate() == should_mutate) else { return false };
        let previous_state = self.states[key as usize];
        let Some(next_state) = self.store.apply(previous_state, &item) else { return false };
        self.steps += 1;
        self.states[key as usize] = next_state;
        self.cursors[process as usize] += 1;
        self.remaining_count -= u32::from(item.has_response());
        trail.push(Undo { process, key, previous_state });
        true
    }

    fn undo_to(&mut self, trail: &mut Vec<Undo>, trail_len: u32) {
        while trail.len() > trail_len as usize {
            let Some(Undo { process, key, previous_state }) = trail.pop() else { return };
            self.cursors[process as usize] -= 1;
            self.states[key as usize] = previous_state;
            let (item, _) = self.programs[process as usize][self.cursors[process as usize] as usize];
            self.remaining_count += u32::from(item.has_response());
        }
    }

    /// Marks the configuration as visited, packing two numbers into each word. Returns whether it is new.
    fn visit(&mut self) -> bool {
        self.visited_key.clear();
        let words = self.cursors.iter().copied().chain(self.states.iter().map(|state| state.0));
        let mut half = None;
        for word in words {
            match half.take() {
                None => half = Some(u64::from(word)),
                Some(high) => self.visited_key.push((high << 32) | u64::from(word)),
            }
        }
        self.visited_key.extend(half);
        self.visited.insert(&self.visited_key)
    }
}
