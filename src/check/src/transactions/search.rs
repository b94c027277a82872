//! Decides whether the writes whose order is open can be ordered without a cycle.
//!
//! The problem is NP-complete (Papadimitriou 1979), so the search is bounded. It makes a choice only where two runs
//! overlap in the current schedule. At a dead end it takes back the latest guess that is to blame and whatever followed
//! from it, and keeps all other choices (Ginsberg, *Dynamic Backtracking*, 1993): conflicts in a long history are local.

use std::collections::BTreeSet;

use super::anomaly::{Basis, Case, Dependency};
use super::cycles::{classify, tidy};
use super::dependencies::Dependencies;
use super::graph::{Graph, View};
use super::history::History;
use super::schedule::{Label, Pair, Schedule};
use crate::history::{Bound, Limits};

pub(super) enum Found {
    /// An execution that explains every read.
    Execution,
    /// That there is none, with the last dead end.
    Nothing(Box<[Case; 2]>),
    Unknown(Bound),
}

/// The known dependencies must have no cycle in this view, and no anomaly may rule out snapshot isolation.
pub(super) fn search(history: &History, dependencies: &Dependencies, view: View, limits: Limits) -> Found {
    if dependencies.runs.is_empty() {
        return Found::Execution;
    }
    let graph = Graph::new(dependencies, view);
    let schedule = Schedule::new(history, &graph, &dependencies.runs);
    let mut search = Search { history, dependencies, schedule, choices: Vec::new(), limits, steps: 0, bytes: 0 };
    search.run().unwrap_or_else(Found::Unknown)
}

struct Search<'g> {
    history: &'g History,
    dependencies: &'g Dependencies,
    schedule: Schedule<'g>,
    /// Every choice that was ever tried, in that order.
    choices: Vec<Choice>,
    limits: Limits,
    /// Besides those of the schedule.
    steps: u64,
    bytes: usize,
}

/// The numbers of the guesses that something rests on. What rests on none is certain.
type Guesses = BTreeSet<usize>;

struct Choice {
    pair: Pair,
    /// A guess rests on itself; any other choice rests on the guesses that rule out its opposite.
    rests_on: Box<[usize]>,
    /// For a guess: the choices that rest on it, itself included.
    supports: Vec<usize>,
    is_in_force: bool,
}

/// A cycle that a choice would close.
struct Obstacle {
    choice: usize,
    cycle: Vec<Label>,
    rests_on: Guesses,
}

fn reversed((first, second): Pair) -> Pair {
    (second, first)
}

impl Search<'_> {
    fn run(&mut self) -> Result<Found, Bound> {
        while let Some(likely) = self.schedule.overlap() {
            self.check_limits()?;
            // Guess only if the opposite order is possible too: a needless guess would be tried again at every dead end.
            let Some(one) = self.probe(reversed(likely)).or_else(|| self.choose(likely, None).err()) else { continue };
            let opposite = reversed(self.choices[one.choice].pair);
            let Err(other) = self.choose(opposite, Some(&one.rests_on)) else { continue };
            if !self.backtrack(other.rests_on.clone())? {
                let mut cases = [self.case(&one), self.case(&other)];
                cases.sort_by_key(|case| case.first);
                return Ok(Found::Nothing(Box::new(cases)));
            }
        }
        Ok(Found::Execution)
    }

    /// Reverses the latest of some guesses that can't all be right. Returns false if no guess is left to reverse.
    fn backtrack(&mut self, mut blamed: Guesses) -> Result<bool, Bound> {
        while let Some(guess) = blamed.pop_last() {
            self.check_limits()?;
            for index in std::mem::take(&mut self.choices[guess].supports) {
                let choice = &mut self.choices[index];
                if std::mem::take(&mut choice.is_in_force) {
                    self.schedule.lift(index, choice.pair);
                }
            }
            match self.choose(reversed(self.choices[guess].pair), Some(&blamed)) {
                Ok(()) => return Ok(true),
                Err(obstacle) => blamed = obstacle.rests_on,
            }
        }
        Ok(false)
    }

    /// Orders two runs, as a guess or because the given guesses rule out the opposite.
    fn choose(&mut self, pair: Pair, forced_by: Option<&Guesses>) -> Result<(), Obstacle> {
        let choice = self.choices.len();
        let rests_on: Box<[usize]> =
            forced_by.map_or_else(|| [choice].into(), |guesses| guesses.iter().copied().collect());
        let imposed = self.schedule.impose(choice, pair);
        let edges = if imposed.is_ok() { 2 * self.schedule.implied(pair).count() } else { 0 };
        self.steps += 1 + rests_on.len() as u64;
        self.bytes += size_of::<Choice>() + 2 * size_of_val(&*rests_on) + edges * size_of::<(usize, Label)>();
        self.choices.push(Choice {
            pair,
            rests_on: rests_on.clone(),
            supports: Vec::new(),
            is_in_force: imposed.is_ok(),
        });
        let Err(cycle) = imposed else {
            rests_on.iter().for_each(|&guess| self.choices[guess].supports.push(choice));
            return Ok(());
        };
        Err(self.obstacle(choice, cycle))
    }

    /// What stands in the way of an order, without choosing it.
    fn probe(&mut self, pair: Pair) -> Option<Obstacle> {
        let choice = self.choices.len();
        let cycle = self.schedule.probe(choice, pair)?;
        self.bytes += size_of::<Choice>();
        self.choices.push(Choice { pair, rests_on: [].into(), supports: Vec::new(), is_in_force: false });
        Some(self.obstacle(choice, cycle))
    }

    fn obstacle(&mut self, choice: usize, cycle: Vec<Label>) -> Obstacle {
        let mut rests_on = Guesses::new();
        for label in &cycle {
            if let &Label::Chosen(index, _) = label {
                self.steps += self.choices[index].rests_on.len() as u64;
                rests_on.extend(self.choices[index].rests_on.iter().filter(|&&guess| guess != choice));
            }
        }
        Obstacle { choice, cycle, rests_on }
    }

    fn check_limits(&self) -> Result<(), Bound> {
        if self.steps + self.schedule.steps() > self.limits.steps {
            return Err(Bound::Steps(self.limits.steps));
        }
        if self.bytes as u64 > self.limits.bytes {
            return Err(Bound::Bytes(self.limits.bytes));
        }
        Ok(())
    }

    fn case(&self, obstacle: &Obstacle) -> Case {
        let (first, second) = self.choices[obstacle.choice].pair;
        let (first, second) = (&self.dependencies.runs[first], &self.dependencies.runs[second]);
        let dependency = |label: &Label| match *label {
            Label::Known(index) => Some(self.dependencies.known[index?]),
            Label::Chosen(choice, index) => {
                let implied = self.schedule.implied(self.choices[choice].pair).nth(index)?;
                let is_assumed = choice == obstacle.choice && first.first == first.last;
                Some(if is_assumed { Dependency { basis: Basis::Assumed, ..implied } } else { implied })
            }
        };
        let cycle =
            tidy(self.history, self.dependencies, &obstacle.cycle.iter().filter_map(dependency).collect::<Vec<_>>());
        Case { first: first.first, second: second.first, kind: classify(self.history, &cycle), cycle }
    }
}
