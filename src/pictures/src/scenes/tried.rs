//! The results of the runs that a reader has tried in a lab.

/// Results that can be compared, because they share their assumptions.
pub(super) struct Tried<A, T> {
    assumptions: Option<A>,
    results: Vec<T>,
}

impl<A, T> Default for Tried<A, T> {
    fn default() -> Self {
        Self { assumptions: None, results: Vec::new() }
    }
}

impl<A: PartialEq, T> Tried<A, T> {
    /// Forgets all results, unless they were measured under these assumptions.
    pub(super) fn assume(&mut self, assumptions: A) {
        if self.assumptions.as_ref() != Some(&assumptions) {
            *self = Self { assumptions: Some(assumptions), results: Vec::new() };
        }
    }

    /// Adds a result in place of those that it repeats, and keeps the latest `count`.
    pub(super) fn remember(&mut self, result: T, count: usize, is_repeated: impl Fn(&T) -> bool) {
        self.results.retain(|other| !is_repeated(other));
        self.results.push(result);
        self.results.drain(..self.results.len().saturating_sub(count));
    }

    /// Returns the results, oldest first.
    pub(super) fn results(&self) -> &[T] {
        &self.results
    }
}
