//! Finds short cycles among the known dependencies, and names them.

use std::collections::{BTreeMap, VecDeque};

use super::anomaly::{AnomalyKind, Basis, Conflict, Dependency};
use super::dependencies::Dependencies;
use super::findings::Findings;
use super::graph::{Graph, View};
use super::history::{At, History};

/// How many edges of each view are followed in search of further examples. Every component yields one cycle
/// regardless, so no verdict depends on this.
const EXAMPLE_STEPS_MAX: usize = 2_000_000;

pub(super) fn find(history: &History, dependencies: &Dependencies, findings: &mut Findings) {
    // A cycle without a view's own kind of dependency has been found in an earlier view.
    for (view, conflict) in [
        (View::Writes, Conflict::WriteWrite),
        (View::Flow, Conflict::WriteRead),
        (View::Snapshots, Conflict::ReadWrite),
        (View::Serial, Conflict::ReadWrite),
    ] {
        find_through(history, dependencies, view, |closing| closing.conflict == conflict, findings);
    }
}

/// Finds the cycles that real time has added to dependencies without any.
pub(super) fn find_with_real_time(history: &History, dependencies: &Dependencies, findings: &mut Findings) {
    // Real time alone has no cycle, and the other dependencies are what shows the anomaly.
    find_through(history, dependencies, View::Serial, |closing| closing.conflict != Conflict::RealTime, findings);
}

fn find_through(
    history: &History,
    dependencies: &Dependencies,
    view: View,
    may_close: impl Fn(&Dependency) -> bool,
    findings: &mut Findings,
) {
    let graph = Graph::new(dependencies, view);
    let nodes = graph.edges.len();
    let mut paths = Paths { graph: &graph, component: graph.components(), came_by: vec![None; nodes], steps: 0 };
    let mut has_example = vec![false; nodes];
    for closing in dependencies.known.iter().filter(|known| may_close(known)) {
        let (from, to) = graph.ends(closing);
        let component = paths.component[from];
        if component != paths.component[to] || (has_example[component] && paths.steps > EXAMPLE_STEPS_MAX) {
            continue;
        }
        has_example[component] = true;
        let path = paths.shortest(to, from).into_iter().map(|index| dependencies.known[index]);
        let cycle = tidy(history, dependencies, &path.chain([*closing]).collect::<Vec<_>>());
        let kind = classify(history, &cycle);
        // The two reads have been reported already, and say it more plainly than the cycle.
        if kind != AnomalyKind::NonRepeatableRead {
            findings.cycle(kind, cycle);
        }
    }
}

/// Turns a closed walk into a cycle that has no junction, visits no transaction twice, and starts at its earliest.
pub(super) fn tidy(history: &History, dependencies: &Dependencies, walk: &[Dependency]) -> Vec<Dependency> {
    let mut cycle = Vec::new();
    let mut left_at = BTreeMap::new();
    for (index, &step) in walk.iter().enumerate().filter(|(_, step)| !dependencies.is_junction(step.from)) {
        // A shortest walk returns to a transaction only from its commit to its start, so the inner loop is a cycle of
        // the same view.
        if let Some(first) = left_at.insert(step.from.transaction, cycle.len()) {
            cycle.drain(..first);
            break;
        }
        let mut onward = walk[index..].iter().chain(walk).map(|step| step.to);
        let to = onward.find(|&to| !dependencies.is_junction(to)).unwrap_or(step.to);
        cycle.push(dependencies.strongest(Dependency { to, ..step }));
    }
    if cycle.iter().any(|step| step.conflict == Conflict::RealTime) {
        shorten(history, dependencies, &mut cycle);
    }
    let earliest = (0..cycle.len()).min_by_key(|&index| cycle[index].from).unwrap_or(0);
    cycle.rotate_left(earliest);
    cycle
}

/// Replaces as many steps as possible by a single one of real time. The search takes detours, because it counts each
/// moment on the way as a step.
fn shorten(history: &History, dependencies: &Dependencies, cycle: &mut Vec<Dependency>) {
    let transaction = |index: usize| &history.transactions[cycle[index].from.transaction];
    let acknowledged = |index: &usize| transaction(*index).acknowledged.unwrap_or(usize::MAX);
    let first = (0..cycle.len()).min_by_key(acknowledged).unwrap_or(0);
    let mut others = (1..cycle.len()).rev().map(|offset| (offset, (first + offset) % cycle.len()));
    let Some((skipped, last)) = others.find(|&(_, index)| acknowledged(&first) <= transaction(index).began_after)
    else {
        return;
    };
    let [from, to] = [first, last].map(|index| At { op: 0, ..cycle[index].from });
    let direct = dependencies.strongest(Dependency { from, to, conflict: Conflict::RealTime, basis: Basis::Direct });
    cycle.rotate_left(first);
    cycle.splice(..skipped, [direct]);
}

pub(super) fn classify(history: &History, cycle: &[Dependency]) -> AnomalyKind {
    let count = |conflict| cycle.iter().filter(|step| step.conflict == conflict).count();
    let (reads, misses) = (count(Conflict::WriteRead), count(Conflict::ReadWrite));
    if count(Conflict::RealTime) > 0 {
        return if (misses, cycle.len()) == (1, 2) { AnomalyKind::StaleRead } else { AnomalyKind::RealTimeCycle };
    }
    let is_miss = |index: usize| cycle[index % cycle.len()].conflict == Conflict::ReadWrite;
    let has_adjacent_misses = (0..cycle.len()).any(|index| is_miss(index) && is_miss(index + 1));
    let is_one_key = cycle.iter().all(|step| history.op(step.from).key == history.op(cycle[0].from).key);
    match (misses, reads, cycle.len()) {
        (0, 0, _) => AnomalyKind::DirtyWrite,
        (0, _, _) => AnomalyKind::CircularFlow,
        (1, 0, _) | (2, 0, 2) if is_one_key => AnomalyKind::LostUpdate,
        (1, 1, 2) if is_one_key && reads_twice(cycle) => AnomalyKind::NonRepeatableRead,
        (1, _, _) => AnomalyKind::ReadSkew,
        (2, _, 2) => AnomalyKind::WriteSkew,
        _ if has_adjacent_misses => AnomalyKind::AntiDependencyCycle,
        (2, 2, 4) if !is_one_key => AnomalyKind::LongFork,
        _ => AnomalyKind::Nonadjacent,
    }
}

/// Whether the reader in a cycle of two takes part with two different reads.
fn reads_twice(cycle: &[Dependency]) -> bool {
    let step = |conflict| cycle.iter().find(|step| step.conflict == conflict);
    step(Conflict::ReadWrite).map(|step| step.from) != step(Conflict::WriteRead).map(|step| step.to)
}

/// Breadth-first search within a component.
struct Paths<'g> {
    graph: &'g Graph<'g>,
    component: Vec<usize>,
    /// By node: the node and the dependency by which it was reached. Empty between searches.
    came_by: Vec<Option<(usize, Option<usize>)>>,
    steps: usize,
}

impl Paths<'_> {
    /// The dependencies along a shortest path between two nodes of one component.
    fn shortest(&mut self, from: usize, to: usize) -> Vec<usize> {
        let (mut queue, mut reached) = (VecDeque::from([from]), Vec::new());
        while self.came_by[to].is_none() {
            let node = queue.pop_front().expect("the nodes of a component reach each other");
            self.steps += self.graph.edges[node].len();
            for edge in &self.graph.edges[node] {
                if self.component[edge.to] == self.component[from] && self.came_by[edge.to].is_none() && edge.to != from
                {
                    self.came_by[edge.to] = Some((node, edge.dependency));
                    queue.push_back(edge.to);
                    reached.push(edge.to);
                }
            }
        }
        let back = std::iter::successors(self.came_by[to], |&(node, _)| self.came_by[node]);
        let mut path: Vec<usize> = back.filter_map(|(_, dependency)| dependency).collect();
        path.reverse();
        for node in reached {
            self.came_by[node] = None;
        }
        path
    }
}
