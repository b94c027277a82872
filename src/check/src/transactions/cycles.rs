//! Finds short cycles among the known dependencies, and names them.

use std::collections::{BTreeMap, VecDeque};

use super::anomaly::{AnomalyKind, Basis, Conflict, Dependency};
use super::dependencies::Dependencies;
use super::findings::Findings;
use super::graph::{Graph, Projection};
use super::history::{History, OpId};

/// The number of edges to follow in each projection while looking for more examples. Every component yields one cycle
/// regardless, so no verdict depends on this.
const EXAMPLE_STEPS_MAX: usize = 2_000_000;

pub(super) fn find(history: &History, dependencies: &Dependencies, findings: &mut Findings) {
    // Each projection only needs the cycles through its new kind of edge, because the earlier ones found the rest.
    for (projection, conflict) in [
        (Projection::Writes, Conflict::WriteWrite),
        (Projection::InformationFlow, Conflict::WriteRead),
        (Projection::Snapshots, Conflict::ReadWrite),
        (Projection::Serial, Conflict::ReadWrite),
    ] {
        find_through(history, dependencies, projection, |closing| closing.conflict == conflict, findings);
    }
}

/// Finds the cycles that real-time edges have introduced into an acyclic graph.
pub(super) fn find_with_real_time(history: &History, dependencies: &Dependencies, findings: &mut Findings) {
    // Real time alone has no cycle, so start from the other dependencies, which show the anomaly.
    find_through(history, dependencies, Projection::Serial, |closing| closing.conflict != Conflict::RealTime, findings);
}

/// Reports the shortest cycle through each dependency for which `may_close` holds.
/// After [`EXAMPLE_STEPS_MAX`] steps, it skips components that already have an example.
fn find_through(
    history: &History,
    dependencies: &Dependencies,
    projection: Projection,
    may_close: impl Fn(&Dependency) -> bool,
    findings: &mut Findings,
) {
    let graph = Graph::new(dependencies, projection);
    let node_count = graph.edges.len();
    let mut path_finder =
        PathFinder { graph: &graph, component: graph.components(), parent: vec![None; node_count], steps: 0 };
    let mut has_example = vec![false; node_count];
    for closing in dependencies.known.iter().filter(|known| may_close(known)) {
        let (from, to) = graph.endpoints(closing);
        let component = path_finder.component[from];
        if component != path_finder.component[to] || (has_example[component] && path_finder.steps > EXAMPLE_STEPS_MAX) {
            continue;
        }
        has_example[component] = true;
        let path = path_finder.shortest(to, from).into_iter().map(|index| dependencies.known[index]);
        let cycle = simplify(history, dependencies, &path.chain([*closing]).collect::<Vec<_>>());
        let kind = classify(history, &cycle);
        // This was already reported as a pair of reads, which is clearer than the cycle.
        if kind != AnomalyKind::NonRepeatableRead {
            findings.add_cycle(kind, cycle);
        }
    }
}

/// Turns a closed walk into a simple cycle that starts at its earliest transaction.
/// It leaves out junctions, the auxiliary nodes in [`Dependencies`].
pub(super) fn simplify(history: &History, dependencies: &Dependencies, walk: &[Dependency]) -> Vec<Dependency> {
    let mut cycle = Vec::new();
    let mut departure_index = BTreeMap::new();
    for (index, &step) in walk.iter().enumerate().filter(|(_, step)| !dependencies.is_junction(step.from)) {
        // A shortest walk revisits a transaction only by leaving its commit node and reaching its start node.
        // The part between the visits is itself a cycle, so keep only that.
        if let Some(first) = departure_index.insert(step.from.transaction, cycle.len()) {
            cycle.drain(..first);
            break;
        }
        let mut onward = walk[index..].iter().chain(walk).map(|step| step.to);
        let to = onward.find(|&to| !dependencies.is_junction(to)).unwrap_or(step.to);
        cycle.push(dependencies.strongest(Dependency { to, ..step }));
    }
    if cycle.iter().any(|step| step.conflict == Conflict::RealTime) {
        shortcut_real_time(history, dependencies, &mut cycle);
    }
    let earliest = (0..cycle.len()).min_by_key(|&index| cycle[index].from).unwrap_or(0);
    cycle.rotate_left(earliest);
    cycle
}

/// Replaces as many steps as possible with one real-time edge. The shortest path can miss that edge, because every
/// junction on the real-time chain counts as a step.
fn shortcut_real_time(history: &History, dependencies: &Dependencies, cycle: &mut Vec<Dependency>) {
    let transaction = |index: usize| &history.transactions[cycle[index].from.transaction];
    let acknowledged_at = |index: &usize| transaction(*index).acknowledged_at.unwrap_or(usize::MAX);
    // The edge leads from the earliest acknowledgement to the farthest transaction on the cycle that began after it.
    let first = (0..cycle.len()).min_by_key(acknowledged_at).unwrap_or(0);
    let mut others = (1..cycle.len()).rev().map(|offset| (offset, (first + offset) % cycle.len()));
    let Some((replaced_count, last)) =
        others.find(|&(_, index)| acknowledged_at(&first) <= transaction(index).began_after)
    else {
        return;
    };
    // A real-time edge joins whole transactions, so any of their operations will do.
    let [from, to] = [first, last].map(|index| OpId { op: 0, ..cycle[index].from });
    let direct = dependencies.strongest(Dependency { from, to, conflict: Conflict::RealTime, basis: Basis::Direct });
    cycle.rotate_left(first);
    cycle.splice(..replaced_count, [direct]);
}

pub(super) fn classify(history: &History, cycle: &[Dependency]) -> AnomalyKind {
    let count = |conflict| cycle.iter().filter(|step| step.conflict == conflict).count();
    let wr_count = count(Conflict::WriteRead);
    let rw_count = count(Conflict::ReadWrite);
    if count(Conflict::RealTime) > 0 {
        return if rw_count == 1 && cycle.len() == 2 { AnomalyKind::StaleRead } else { AnomalyKind::RealTimeCycle };
    }
    let is_rw = |index: usize| cycle[index % cycle.len()].conflict == Conflict::ReadWrite;
    let has_adjacent_rw = (0..cycle.len()).any(|index| is_rw(index) && is_rw(index + 1));
    let is_single_key = cycle.iter().all(|step| history.op(step.from).key == history.op(cycle[0].from).key);
    match (rw_count, wr_count, cycle.len()) {
        (0, 0, _) => AnomalyKind::DirtyWrite,
        (0, _, _) => AnomalyKind::CircularFlow,
        (1, 0, _) | (2, 0, 2) if is_single_key => AnomalyKind::LostUpdate,
        (1, 1, 2) if is_single_key && reads_twice(cycle) => AnomalyKind::NonRepeatableRead,
        (1, _, _) => AnomalyKind::ReadSkew,
        (2, _, 2) => AnomalyKind::WriteSkew,
        _ if has_adjacent_rw => AnomalyKind::AntiDependencyCycle,
        (2, 2, 4) if !is_single_key => AnomalyKind::LongFork,
        _ => AnomalyKind::Nonadjacent,
    }
}

/// Whether a cycle of two transactions involves two different reads by the reader.
fn reads_twice(cycle: &[Dependency]) -> bool {
    let step = |conflict| cycle.iter().find(|step| step.conflict == conflict);
    step(Conflict::ReadWrite).map(|step| step.from) != step(Conflict::WriteRead).map(|step| step.to)
}

/// Breadth-first search within a component.
struct PathFinder<'g> {
    graph: &'g Graph<'g>,
    component: Vec<usize>,
    /// For each node, the node and dependency from which it was reached. All `None` between searches.
    parent: Vec<Option<(usize, Option<usize>)>>,
    steps: usize,
}

impl PathFinder<'_> {
    /// The dependencies along a shortest path between two nodes of one component.
    fn shortest(&mut self, from: usize, to: usize) -> Vec<usize> {
        let mut queue = VecDeque::from([from]);
        let mut reached = Vec::new();
        while self.parent[to].is_none() {
            let node = queue.pop_front().expect("the nodes of a component reach each other");
            self.steps += self.graph.edges[node].len();
            for edge in &self.graph.edges[node] {
                if self.component[edge.to] == self.component[from] && self.parent[edge.to].is_none() && edge.to != from
                {
                    self.parent[edge.to] = Some((node, edge.dependency));
                    queue.push_back(edge.to);
                    reached.push(edge.to);
                }
            }
        }
        let backward = std::iter::successors(self.parent[to], |&(node, _)| self.parent[node]);
        let mut path: Vec<usize> = backward.filter_map(|(_, dependency)| dependency).collect();
        path.reverse();
        for node in reached {
            self.parent[node] = None;
        }
        path
    }
}
