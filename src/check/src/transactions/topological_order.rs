//! A topological order that is kept up to date as edges come and go. It knows nothing of transactions.
//!
//! Pearce & Kelly, *A Dynamic Topological Sort Algorithm for Directed Acyclic Graphs*, 2006: a new edge moves only
//! nodes between its endpoints.

/// An acyclic graph whose edges have labels, with its nodes in an order that all edges respect.
pub(super) struct TopologicalOrder<L> {
    position: Vec<usize>,
    successors: Vec<Vec<(usize, L)>>,
    predecessors: Vec<Vec<(usize, L)>>,
    is_reached: Vec<bool>,
    /// The nodes that have moved since this was last emptied.
    pub(super) moved: Vec<usize>,
    /// The number of nodes and edges examined so far.
    pub(super) steps: u64,
}

/// An entry in the list of nodes that a search has reached.
struct Reached<L> {
    node: usize,
    /// The index of the entry that led here, and the label of that edge. `None` for the start.
    parent: Option<(usize, L)>,
}

impl<L: Copy + PartialEq> TopologicalOrder<L> {
    /// The nodes `0..n` in the given order, without edges.
    pub(super) fn new(nodes: &[usize]) -> Self {
        let mut position = vec![0; nodes.len()];
        for (index, &node) in nodes.iter().enumerate() {
            position[node] = index;
        }
        let no_edges = vec![Vec::new(); nodes.len()];
        let is_reached = vec![false; nodes.len()];
        Self { position, successors: no_edges.clone(), predecessors: no_edges, is_reached, moved: Vec::new(), steps: 0 }
    }

    pub(super) fn position(&self, node: usize) -> usize {
        self.position[node]
    }

    /// Adds an edge, unless it would close a cycle. The error has the labels of the shortest such cycle.
    pub(super) fn add(&mut self, from: usize, to: usize, label: L) -> Result<(), Vec<L>> {
        if self.position[from] >= self.position[to] {
            let after = self.search_between(to, from, true);
            if let Some(cycle) = Self::close_cycle(&after, from, label) {
                return Err(cycle);
            }
            let before = self.search_between(from, to, false);
            self.rearrange(&before, &after);
        }
        self.successors[from].push((to, label));
        self.predecessors[to].push((from, label));
        Ok(())
    }

    /// Returns the cycle that an edge would close, without changing the graph.
    pub(super) fn find_cycle(&mut self, from: usize, to: usize, label: L) -> Option<Vec<L>> {
        if self.position[from] < self.position[to] {
            return None;
        }
        Self::close_cycle(&self.search_between(to, from, true), from, label)
    }

    /// The path to the goal if it was reached, followed by `label`.
    fn close_cycle(reached: &[Reached<L>], goal: usize, label: L) -> Option<Vec<L>> {
        let parent = reached.last().filter(|last| last.node == goal)?.parent;
        let backward = std::iter::successors(parent, |&(index, _)| reached[index].parent);
        let mut cycle: Vec<L> = [label].into_iter().chain(backward.map(|(_, label)| label)).collect();
        cycle.reverse();
        Some(cycle)
    }

    /// Removes an edge if it is there. The order stays as it is.
    pub(super) fn remove(&mut self, from: usize, to: usize, label: L) {
        self.steps += (self.successors[from].len() + self.predecessors[to].len()) as u64;
        self.successors[from].retain(|&edge| edge != (to, label));
        self.predecessors[to].retain(|&edge| edge != (from, label));
    }

    /// Searches breadth first among the nodes between `start` and `goal`. The goal comes last if it is reached.
    fn search_between(&mut self, start: usize, goal: usize, is_forward: bool) -> Vec<Reached<L>> {
        let edges = if is_forward { &self.successors } else { &self.predecessors };
        let start_position = self.position[start];
        let goal_position = self.position[goal];
        let between = start_position.min(goal_position)..=start_position.max(goal_position);
        let mut reached = vec![Reached { node: start, parent: None }];
        let mut index = 0;
        'search: while let Some(&Reached { node, .. }) = reached.get(index) {
            self.steps += 1 + edges[node].len() as u64;
            for &(next, label) in &edges[node] {
                if between.contains(&self.position[next]) && !self.is_reached[next] {
                    self.is_reached[next] = true;
                    reached.push(Reached { node: next, parent: Some((index, label)) });
                    if next == goal {
                        break 'search;
                    }
                }
            }
            index += 1;
        }
        for &Reached { node, .. } in &reached {
            self.is_reached[node] = false;
        }
        reached
    }

    /// Redistributes the positions of both groups, so that all of `before` precedes all of `after`.
    fn rearrange(&mut self, before: &[Reached<L>], after: &[Reached<L>]) {
        let mut nodes: Vec<usize> = before.iter().chain(after).map(|entry| entry.node).collect();
        nodes[..before.len()].sort_unstable_by_key(|&node| self.position[node]);
        nodes[before.len()..].sort_unstable_by_key(|&node| self.position[node]);
        let mut positions: Vec<usize> = nodes.iter().map(|&node| self.position[node]).collect();
        positions.sort_unstable();
        for (node, position) in nodes.into_iter().zip(positions) {
            if self.position[node] != position {
                self.position[node] = position;
                self.moved.push(node);
            }
        }
    }
}
