//! A candidate execution: all starts and commits, in an order that respects the dependencies. It becomes a valid
//! execution once no two write chains of a key overlap.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::anomaly::{Basis, Conflict, Dependency};
use super::dependencies::WriteChain;
use super::graph::Graph;
use super::history::History;
use super::topological_order::TopologicalOrder;

/// The steps charged for moving a chain: two lookups, a removal and an insertion.
const STEPS_PER_MOVED_CHAIN: u64 = 4;

pub(super) struct Schedule<'g> {
    graph: &'g Graph<'g>,
    chains: &'g [WriteChain],
    order: TopologicalOrder<EdgeLabel>,
    /// All chains, ordered so that those of one key are adjacent.
    sorted: BTreeSet<SortedChain>,
    /// For each chain, the position of its first commit as recorded in `sorted`.
    sorted_position: Vec<usize>,
    /// For each node, the chains that it begins, ends or reads.
    watchers: Vec<Vec<usize>>,
    /// The rank and index of each chain that may overlap its successor. The earliest is checked first.
    unchecked: BTreeSet<(usize, usize)>,
    /// For each chain, its position in the initial order.
    rank: Vec<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct SortedChain {
    key: usize,
    position: usize,
    index: usize,
}

/// The indices of two chains of one key, the earlier one first.
pub(super) type ChainPair = (usize, usize);

/// The origin of an edge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum EdgeLabel {
    /// An index into the known dependencies, or `None` for the edge from a start to its commit.
    Known(Option<usize>),
    /// The index of a choice made by the search, and an index into its [`Schedule::implied_dependencies`].
    Chosen(usize, usize),
}

impl<'g> Schedule<'g> {
    /// The graph must have no cycle.
    pub(super) fn new(history: &History, graph: &'g Graph<'g>, chains: &'g [WriteChain]) -> Self {
        let mut order = TopologicalOrder::new(&initial_order(history, graph));
        for (from, edges) in graph.edges.iter().enumerate() {
            for edge in edges {
                order
                    .add(from, edge.to, EdgeLabel::Known(edge.dependency))
                    .expect("the known dependencies have no cycle");
            }
        }
        let mut watchers = vec![Vec::new(); graph.edges.len()];
        for (index, chain) in chains.iter().enumerate() {
            let starts = chain.reads.iter().chain([&chain.first]).map(|op_id| graph.start_node(op_id.transaction));
            for node in starts.chain([chain.first.transaction, chain.last.transaction]) {
                if watchers[node].last() != Some(&index) {
                    watchers[node].push(index);
                }
            }
        }
        let sorted_position: Vec<usize> = chains.iter().map(|chain| order.position(chain.first.transaction)).collect();
        let sorted = chains
            .iter()
            .enumerate()
            .map(|(index, chain)| SortedChain { key: chain.key, position: sorted_position[index], index })
            .collect();
        let unchecked = sorted_position.iter().copied().zip(0..).collect();
        Self { graph, chains, order, sorted, rank: sorted_position.clone(), sorted_position, watchers, unchecked }
    }

    pub(super) fn steps(&self) -> u64 {
        self.order.steps
    }

    /// Returns two adjacent chains that overlap, in their likelier order, or `None` if the schedule is valid.
    pub(super) fn find_overlap(&mut self) -> Option<ChainPair> {
        self.update_sorted();
        while let Some(&(_, chain)) = self.unchecked.first() {
            self.order.steps += 1 + self.chains[chain].reads.len() as u64;
            if let Some(next) = self.overlapping_successor(chain) {
                return Some(if self.rank[chain] < self.rank[next] { (chain, next) } else { (next, chain) });
            }
            self.unchecked.pop_first();
        }
        debug_assert!(
            (0..self.chains.len()).all(|chain| self.overlapping_successor(chain).is_none()),
            "a chain was not checked again"
        );
        None
    }

    /// Returns the next chain of the same key, if it begins too early.
    fn overlapping_successor(&self, chain: usize) -> Option<usize> {
        self.successor(chain).filter(|&next| {
            let mut edges =
                self.implied_dependencies((chain, next)).map(|dependency| self.graph.endpoints(&dependency));
            edges.any(|(from, to)| self.order.position(from) > self.order.position(to))
        })
    }

    /// Returns the edges that order two chains: the second begins after the first's last write and all reads of it.
    pub(super) fn implied_dependencies(
        &self,
        (first, second): ChainPair,
    ) -> impl Iterator<Item = Dependency> + use<'g> {
        let first = &self.chains[first];
        let to = self.chains[second].first;
        let reads = first.reads.iter().map(|&read| (read, Conflict::ReadWrite));
        let all = [(first.last, Conflict::WriteWrite)].into_iter().chain(reads);
        all.map(move |(from, conflict)| Dependency { from, to, conflict, basis: Basis::Forced })
    }

    /// Puts one chain before another, unless that closes a cycle.
    pub(super) fn impose(&mut self, choice: usize, pair: ChainPair) -> Result<(), Vec<EdgeLabel>> {
        let added = self.implied_dependencies(pair).enumerate().try_for_each(|(index, dependency)| {
            let (from, to) = self.graph.endpoints(&dependency);
            self.order.add(from, to, EdgeLabel::Chosen(choice, index))
        });
        added.inspect_err(|_| self.retract(choice, pair))
    }

    /// A cycle that [`Self::impose`] would close.
    pub(super) fn probe(&mut self, choice: usize, pair: ChainPair) -> Option<Vec<EdgeLabel>> {
        self.implied_dependencies(pair).enumerate().find_map(|(index, dependency)| {
            let (from, to) = self.graph.endpoints(&dependency);
            self.order.find_cycle(from, to, EdgeLabel::Chosen(choice, index))
        })
    }

    /// Undoes [`Self::impose`].
    pub(super) fn retract(&mut self, choice: usize, pair: ChainPair) {
        for (index, dependency) in self.implied_dependencies(pair).enumerate() {
            let (from, to) = self.graph.endpoints(&dependency);
            self.order.remove(from, to, EdgeLabel::Chosen(choice, index));
        }
    }

    /// Re-sorts the chains whose nodes have moved, and marks them and their predecessors as unchecked.
    fn update_sorted(&mut self) {
        let moved = std::mem::take(&mut self.order.moved);
        let affected: BTreeSet<usize> = moved.into_iter().flat_map(|node| &self.watchers[node]).copied().collect();
        for chain in affected {
            self.order.steps += STEPS_PER_MOVED_CHAIN;
            let first = self.chains[chain].first;
            let old_predecessor = self.predecessor(chain);
            self.sorted.remove(&self.sorted_entry(chain));
            self.sorted_position[chain] = self.order.position(first.transaction);
            self.sorted.insert(self.sorted_entry(chain));
            for chain in [old_predecessor, self.predecessor(chain), Some(chain)].into_iter().flatten() {
                self.unchecked.insert((self.rank[chain], chain));
            }
        }
    }

    /// Returns the previous chain of the same key.
    fn predecessor(&self, chain: usize) -> Option<usize> {
        let entry = self.sorted_entry(chain);
        let previous = self.sorted.range(..entry).next_back()?;
        (previous.key == entry.key).then_some(previous.index)
    }

    /// Returns the next chain of the same key.
    fn successor(&self, chain: usize) -> Option<usize> {
        let entry = self.sorted_entry(chain);
        let next = self.sorted.range(entry..).nth(1)?;
        (next.key == entry.key).then_some(next.index)
    }

    fn sorted_entry(&self, chain: usize) -> SortedChain {
        SortedChain { key: self.chains[chain].key, position: self.sorted_position[chain], index: chain }
    }
}

/// The nodes in the order of the acknowledgements, except that each is pulled ahead of all that depend on it. Most
/// stores commit in nearly this order, which leaves the search little to do.
fn initial_order(history: &History, graph: &Graph<'_>) -> Vec<usize> {
    let rank = graph.components();
    let mut nodes: Vec<usize> = (0..rank.len()).collect();
    nodes.sort_unstable_by_key(|&node| rank[node]);
    let mut deadline = vec![usize::MAX; nodes.len()];
    for &node in &nodes {
        let acknowledged_at = history.transactions.get(node).and_then(|transaction| transaction.acknowledged_at);
        deadline[node] =
            graph.edges[node].iter().map(|edge| deadline[edge.to]).chain(acknowledged_at).min().unwrap_or(usize::MAX);
    }
    nodes.sort_unstable_by_key(|&node| (deadline[node], Reverse(rank[node])));
    nodes
}
