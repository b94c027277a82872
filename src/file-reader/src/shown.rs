//! What the page shows of a history and its verdicts.

mod operations;
mod strip;
mod transactions;

pub(crate) use operations::{levels, operations};
pub(crate) use transactions::transactions;

/// How many bars are offered besides those that have to be drawn.
const NEAR_MAX: usize = 48;

/// Of `all`, those that are nearest to what has to be drawn, the nearest first; the first ones if nothing has to.
fn near(all: impl Iterator<Item = usize>, drawn: &[usize]) -> Vec<usize> {
    let mut near: Vec<usize> = all.filter(|index| !drawn.contains(index)).collect();
    near.sort_by_cached_key(|index| drawn.iter().map(|other| other.abs_diff(*index)).min());
    near.truncate(NEAR_MAX);
    near
}
