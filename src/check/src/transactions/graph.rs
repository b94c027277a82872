//! Dependencies as a directed graph, drawn so that its cycles are exactly those of interest.

use super::anomaly::{Conflict, Dependency};
use super::dependencies::Dependencies;

/// Which cycles a graph has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum View {
    /// Those of write dependencies.
    Writes,
    /// Those of write and read dependencies.
    Flow,
    /// Those without two anti-dependencies in a row. A transaction is two nodes, its start and its commit: an
    /// anti-dependency leads from a start to a commit, and the other kinds from a commit to a start.
    Snapshots,
    /// All of them, including those with real time once that is among the dependencies.
    Serial,
}

pub(super) struct Graph<'d> {
    dependencies: &'d Dependencies,
    view: View,
    /// By node. The commit of a transaction has the transaction's number.
    pub(super) edges: Vec<Vec<Edge>>,
}

#[derive(Clone, Copy)]
pub(super) struct Edge {
    pub(super) to: usize,
    /// An index into the known dependencies; `None` from a start to its commit.
    pub(super) dependency: Option<usize>,
}

impl<'d> Graph<'d> {
    pub(super) fn new(dependencies: &'d Dependencies, view: View) -> Self {
        let mut edges = vec![Vec::new(); dependencies.transactions + dependencies.junctions];
        if view == View::Snapshots {
            edges.extend((0..dependencies.transactions).map(|to| vec![Edge { to, dependency: None }]));
        }
        let weakest = match view {
            View::Writes => Conflict::WriteWrite,
            View::Flow => Conflict::WriteRead,
            View::Snapshots => Conflict::ReadWrite,
            View::Serial => Conflict::RealTime,
        };
        let mut graph = Self { dependencies, view, edges };
        for (index, dependency) in dependencies.known.iter().enumerate().filter(|(_, known)| known.conflict <= weakest)
        {
            let (from, to) = graph.ends(dependency);
            graph.edges[from].push(Edge { to, dependency: Some(index) });
        }
        graph
    }

    /// The nodes that a dependency leads from and to.
    pub(super) fn ends(&self, dependency: &Dependency) -> (usize, usize) {
        let (from, to) = (dependency.from.transaction, dependency.to.transaction);
        if dependency.conflict == Conflict::ReadWrite { (self.start(from), to) } else { (from, self.start(to)) }
    }

    pub(super) fn start(&self, transaction: usize) -> usize {
        let Dependencies { transactions, junctions, .. } = self.dependencies;
        let is_split = self.view == View::Snapshots && transaction < *transactions;
        if is_split { transactions + junctions + transaction } else { transaction }
    }

    /// By node, the number of its strongly connected component. No edge leads to a higher number.
    ///
    /// Tarjan's algorithm, with a stack of its own because chains of dependencies are as long as the history.
    pub(super) fn components(&self) -> Vec<usize> {
        const NONE: usize = usize::MAX;
        let nodes = self.edges.len();
        let (mut entered, mut low, mut component) = (vec![NONE; nodes], vec![NONE; nodes], vec![NONE; nodes]);
        let (mut clock, mut components) = (0, 0);
        let (mut path, mut unassigned) = (Vec::new(), Vec::new());
        for root in 0..nodes {
            if entered[root] == NONE {
                path.push((root, 0));
            }
            while let Some((node, next)) = path.pop() {
                if next == 0 {
                    (entered[node], low[node]) = (clock, clock);
                    clock += 1;
                    unassigned.push(node);
                }
                if let Some(&Edge { to, .. }) = self.edges[node].get(next) {
                    path.push((node, next + 1));
                    if entered[to] == NONE {
                        path.push((to, 0));
                    } else if component[to] == NONE {
                        low[node] = low[node].min(entered[to]);
                    }
                } else if low[node] == entered[node] {
                    while let Some(member) = unassigned.pop_if(|member| entered[*member] >= entered[node]) {
                        component[member] = components;
                    }
                    components += 1;
                } else if let Some(&(parent, _)) = path.last() {
                    low[parent] = low[parent].min(low[node]);
                }
            }
        }
        component
    }
}
