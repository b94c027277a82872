//! Searches for an acyclic order of the writes that the reads leave unordered.
//!
//! The problem is NP-complete (Papadimitriou 1979), so the search is bounded. It makes a choice only where two write
//! chains overlap in the current schedule. At a dead end it retracts the latest guess that is to blame, along with its
//! consequences. It keeps all other choices (Ginsberg, *Dynamic Backtracking*, 1993), because the conflicts in a long
//! history are local.

use std::collections::BTreeSet;

use super::anomaly::{Basis, Case, Dependency};
use super::cycles::{classify, simplify};
use super::dependencies::Dependencies;
use super::graph::{Graph, Projection};
use super::history::History;
use super::schedule::{ChainPair, EdgeLabel, Schedule};
use crate::history::{ExceededLimit, Limits};

pub(super) enum SearchResult {
    /// Some execution explains every read.
    Execution,
    /// No execution does. Holds the last dead end.
    Impossible(Box<[Case; 2]>),
    Unknown(ExceededLimit),
}

/// The known dependencies must have no cycle in this projection, and no anomaly may rule out snapshot isolation.
pub(super) fn search(
    history: &History,
    dependencies: &Dependencies,
    projection: Projection,
    limits: Limits,
) -> SearchResult {
    if dependencies.chains.is_empty() {
        return SearchResult::Execution;
    }
    let graph = Graph::new(dependencies, projection);
    let schedule = Schedule::new(history, &graph, &dependencies.chains);
    let mut search = Search { history, dependencies, schedule, choices: Vec::new(), limits, steps: 0, bytes: 0 };
    search.run().unwrap_or_else(SearchResult::Unknown)
}

struct Search<'g> {
    history: &'g History,
    dependencies: &'g Dependencies,
    schedule: Schedule<'g>,
    /// Every choice that was ever tried, in that order.
    choices: Vec<Choice>,
    limits: Limits,
    /// Excludes the steps that the schedule counts.
    steps: u64,
    bytes: usize,
}

/// The indices of the guesses that a conclusion depends on. With none, the conclusion is certain.
type Guesses = BTreeSet<usize>;

struct Choice {
    pair: ChainPair,
    /// A guess assumes only itself. A forced choice assumes the guesses that rule out its opposite.
    assumptions: Box<[usize]>,
    /// For a guess, the choices that assume it, including itself.
    dependents: Vec<usize>,
    is_active: bool,
}

/// A cycle that a choice would close.
struct Obstacle {
    choice: usize,
    cycle: Vec<EdgeLabel>,
    assumptions: Guesses,
}

fn reversed((first, second): ChainPair) -> ChainPair {
    (second, first)
}

impl Search<'_> {
    fn run(&mut self) -> Result<SearchResult, ExceededLimit> {
        while let Some(likely) = self.schedule.find_overlap() {
            self.check_limits()?;
            // Guess only if the opposite order is possible too, because dead ends would keep retrying a needless guess.
            let Some(obstacle) = self.probe(reversed(likely)).or_else(|| self.choose(likely, None).err()) else {
                continue;
            };
            let opposite = reversed(self.choices[obstacle.choice].pair);
            let Err(opposite_obstacle) = self.choose(opposite, Some(&obstacle.assumptions)) else { continue };
            if !self.backtrack(opposite_obstacle.assumptions.clone())? {
                let mut cases = [self.to_case(&obstacle), self.to_case(&opposite_obstacle)];
                cases.sort_by_key(|case| case.first);
                return Ok(SearchResult::Impossible(Box::new(cases)));
            }
        }
        Ok(SearchResult::Execution)
    }

    /// Reverses the latest of some guesses that can't all be right. Returns false if no guess is left to reverse.
    fn backtrack(&mut self, mut blamed: Guesses) -> Result<bool, ExceededLimit> {
        while let Some(guess) = blamed.pop_last() {
            self.check_limits()?;
            for index in std::mem::take(&mut self.choices[guess].dependents) {
                let choice = &mut self.choices[index];
                if std::mem::take(&mut choice.is_active) {
                    self.schedule.retract(index, choice.pair);
                }
            }
            match self.choose(reversed(self.choices[guess].pair), Some(&blamed)) {
                Ok(()) => return Ok(true),
                Err(obstacle) => blamed = obstacle.assumptions,
            }
        }
        Ok(false)
    }

    /// Orders two chains, as a guess or because the given guesses rule out the opposite.
    fn choose(&mut self, pair: ChainPair, forced_by: Option<&Guesses>) -> Result<(), Obstacle> {
        let choice = self.choices.len();
        let assumptions: Box<[usize]> =
            forced_by.map_or_else(|| [choice].into(), |guesses| guesses.iter().copied().collect());
        let imposed = self.schedule.impose(choice, pair);
        let edge_count = if imposed.is_ok() { self.schedule.implied_dependencies(pair).count() } else { 0 };
        self.steps += 1 + assumptions.len() as u64;
        // An assumption has a matching entry in `dependents`, and an edge is stored at both of its ends.
        let assumption_bytes = 2 * size_of_val(&*assumptions);
        let edge_bytes = 2 * edge_count * size_of::<(usize, EdgeLabel)>();
        self.bytes += size_of::<Choice>() + assumption_bytes + edge_bytes;
        self.choices.push(Choice {
            pair,
            assumptions: assumptions.clone(),
            dependents: Vec::new(),
            is_active: imposed.is_ok(),
        });
        let Err(cycle) = imposed else {
            for &guess in &assumptions {
                self.choices[guess].dependents.push(choice);
            }
            return Ok(());
        };
        Err(self.analyze_cycle(choice, cycle))
    }

    /// Returns the obstacle to an order, if there is one, without choosing that order.
    fn probe(&mut self, pair: ChainPair) -> Option<Obstacle> {
        let choice = self.choices.len();
        let cycle = self.schedule.probe(choice, pair)?;
        self.bytes += size_of::<Choice>();
        self.choices.push(Choice { pair, assumptions: [].into(), dependents: Vec::new(), is_active: false });
        Some(self.analyze_cycle(choice, cycle))
    }

    fn analyze_cycle(&mut self, choice: usize, cycle: Vec<EdgeLabel>) -> Obstacle {
        let mut assumptions = Guesses::new();
        for label in &cycle {
            if let &EdgeLabel::Chosen(index, _) = label {
                self.steps += self.choices[index].assumptions.len() as u64;
                assumptions.extend(self.choices[index].assumptions.iter().filter(|&&guess| guess != choice));
            }
        }
        Obstacle { choice, cycle, assumptions }
    }

    fn check_limits(&self) -> Result<(), ExceededLimit> {
        if self.steps + self.schedule.steps() > self.limits.steps {
            return Err(ExceededLimit::Steps(self.limits.steps));
        }
        if self.bytes as u64 > self.limits.bytes {
            return Err(ExceededLimit::Bytes(self.limits.bytes));
        }
        Ok(())
    }

    fn to_case(&self, obstacle: &Obstacle) -> Case {
        let (first, second) = self.choices[obstacle.choice].pair;
        let earlier = &self.dependencies.chains[first];
        let later = &self.dependencies.chains[second];
        let dependency = |label: &EdgeLabel| match *label {
            EdgeLabel::Known(index) => Some(self.dependencies.known[index?]),
            EdgeLabel::Chosen(choice, index) => {
                let implied = self.schedule.implied_dependencies(self.choices[choice].pair).nth(index)?;
                let is_assumed = choice == obstacle.choice && earlier.first == earlier.last;
                Some(if is_assumed { Dependency { basis: Basis::Assumed, ..implied } } else { implied })
            }
        };
        let cycle = simplify(
            self.history,
            self.dependencies,
            &obstacle.cycle.iter().filter_map(dependency).collect::<Vec<_>>(),
        );
        Case { first: earlier.first, second: later.first, kind: classify(self.history, &cycle), cycle }
    }
}
