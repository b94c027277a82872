//! Finds successive violations of linearizability, for reports that show more than the first.

use super::explain::{self, Witness};
use super::linear::{self, Outcome};
use super::model::{ModelKind, search_items};
use super::op::{Key, SearchItem};
use super::record::History;
use super::verdict::Options;

/// Returns up to `max_count` violations in the order in which they become visible, and whether those are all.
///
/// After each violation, the check continues as if the failing operation were pending. A key's first violation is the
/// one that a verdict would report for that key.
pub fn find_violations(history: &History, kind: ModelKind, options: Options, max_count: usize) -> (Vec<Witness>, bool) {
    let has_violation = |key: Key, items: &[SearchItem]| {
        linear::check(history.key_context(key), kind, items, options.limits) == Outcome::NotLinearizable
    };
    let mut remaining: Vec<(Key, Vec<SearchItem>)> =
        history.ops_by_key().iter().zip(0..).map(|(ops, key)| (Key(key), search_items(history, ops))).collect();
    let mut violations: Vec<(u32, Witness)> = Vec::new();
    // Take one violation per key in each round, so that a single key can't fill the report.
    while violations.len() < max_count && !remaining.is_empty() {
        for (key, mut items) in std::mem::take(&mut remaining) {
            if violations.len() < max_count {
                if !has_violation(key, &items) {
                    continue;
                }
                let witness = explain::linearizability_witness(history, kind, &items, options.limits);
                let Some(failing) = items.iter_mut().find(|item| Some(item.op_index) == witness.failing_op) else {
                    continue;
                };
                violations.push((failing.deadline, witness));
                *failing = failing.to_pending();
            }
            remaining.push((key, items));
        }
    }
    violations.sort_by_key(|(position, _)| *position);
    let is_exhaustive = !remaining.iter().any(|(key, items)| has_violation(*key, items));
    (violations.into_iter().map(|(_, witness)| witness).collect(), is_exhaustive)
}
