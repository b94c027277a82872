//! Condenses a history and the checker's report into the data that the page draws.

mod exercise;
mod operations;
mod strip;
mod transactions;

pub(crate) use operations::{level_verdicts, summarize_operations};
pub(crate) use transactions::summarize_transactions;

const CONTEXT_BARS_MAX: usize = 48;

/// Picks the indices closest to the `highlighted` ones, closest first. If nothing is highlighted, picks the first ones.
fn pick_context(candidates: impl Iterator<Item = usize>, highlighted: &[usize]) -> Vec<usize> {
    let mut context: Vec<usize> = candidates.filter(|index| !highlighted.contains(index)).collect();
    context.sort_by_cached_key(|index| highlighted.iter().map(|other| other.abs_diff(*index)).min());
    context.truncate(CONTEXT_BARS_MAX);
    context
}
