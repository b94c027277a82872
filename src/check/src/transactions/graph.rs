//! Turns dependencies into a directed graph whose cycles are exactly the anomalies of interest.

use super::anomaly::{Conflict, Dependency};
use super::dependencies::Dependencies;

/// Selects the cycles that a [`Graph`] contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Projection {
    /// Cycles of write dependencies.
    Writes,
    /// Cycles of write and read dependencies.
    InformationFlow,
    /// Cycles without two anti-dependencies in a row. A transaction is two nodes, its start and its commit: an
    /// anti-dependency leads from a start to a commit, and the other kinds from a commit to a start.
    Snapshots,
    /// All cycles, including those through real-time edges once they have been added.
    Serial,
}

pub(super) struct Graph<'d> {
    dependencies: &'d Dependencies,
    projection: Projection,
    /// The outgoing edges of each node. A transaction's commit node has the transaction's index.
    pub(super) edges: Vec<Vec<Edge>>,
}

#[derive(Clone, Copy)]
pub(super) struct Edge {
    pub(super) to: usize,
    /// An index into the known dependencies; `None` from a start to its commit.
    pub(super) dependency: Option<usize>,
}

impl<'d> Graph<'d> {
    pub(super) fn new(dependencies: &'d Dependencies, projection: Projection) -> Self {
        let mut edges = vec![Vec::new(); dependencies.transaction_count + dependencies.junction_count];
        if projection == Projection::Snapshots {
            edges.extend((0..dependencies.transaction_count).map(|to| vec![Edge { to, dependency: None }]));
        }
        let weakest = match projection {
            Projection::Writes => Conflict::WriteWrite,
            Projection::InformationFlow => Conflict::WriteRead,
            Projection::Snapshots => Conflict::ReadWrite,
            Projection::Serial => Conflict::RealTime,
        };
        let mut graph = Self { dependencies, projection, edges };
        for (index, dependency) in dependencies.known.iter().enumerate().filter(|(_, known)| known.conflict <= weakest)
        {
            let (from, to) = graph.endpoints(dependency);
            graph.edges[from].push(Edge { to, dependency: Some(index) });
        }
        graph
    }

    /// The nodes that a dependency leads from and to.
    pub(super) fn endpoints(&self, dependency: &Dependency) -> (usize, usize) {
        let (from, to) = (dependency.from.transaction, dependency.to.transaction);
        if dependency.conflict == Conflict::ReadWrite {
            (self.start_node(from), to)
        } else {
            (from, self.start_node(to))
        }
    }

    /// Returns the node of a transaction's start, which differs from its commit only in [`Projection::Snapshots`].
    pub(super) fn start_node(&self, transaction: usize) -> usize {
        let Dependencies { transaction_count, junction_count, .. } = self.dependencies;
        let is_split = self.projection == Projection::Snapshots && transaction < *transaction_count;
        if is_split { transaction_count + junction_count + transaction } else { transaction }
    }

    /// Returns the id of each node's strongly connected component. No edge leads to a higher id.
    ///
    /// This is Tarjan's algorithm with an explicit stack, because a path can be as long as the history.
    pub(super) fn components(&self) -> Vec<usize> {
        const NONE: usize = usize::MAX;
        let node_count = self.edges.len();
        let mut entered = vec![NONE; node_count];
        let mut low_link = vec![NONE; node_count];
        let mut component = vec![NONE; node_count];
        let mut clock = 0;
        let mut component_count = 0;
        let mut path = Vec::new();
        let mut unassigned = Vec::new();
        for root in 0..node_count {
            if entered[root] == NONE {
                path.push((root, 0));
            }
            while let Some((node, next_edge)) = path.pop() {
                if next_edge == 0 {
                    entered[node] = clock;
                    low_link[node] = clock;
                    clock += 1;
                    unassigned.push(node);
                }
                if let Some(&Edge { to, .. }) = self.edges[node].get(next_edge) {
                    path.push((node, next_edge + 1));
                    if entered[to] == NONE {
                        path.push((to, 0));
                    } else if component[to] == NONE {
                        low_link[node] = low_link[node].min(entered[to]);
                    }
                } else if low_link[node] == entered[node] {
                    while let Some(member) = unassigned.pop_if(|member| entered[*member] >= entered[node]) {
                        component[member] = component_count;
                    }
                    component_count += 1;
                } else if let Some(&(parent, _)) = path.last() {
                    low_link[parent] = low_link[parent].min(low_link[node]);
                }
            }
        }
        component
    }
}
