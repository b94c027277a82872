//! Checks keys in parallel. The result doesn't depend on the number of threads.

use super::linear::Outcome;

/// Returns each key with its outcome, in key order, up to and including the first that is not linearizable.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn check_until_violation(
    key_count: usize,
    thread_count: u32,
    check_key: impl Fn(usize) -> Outcome + Sync,
) -> Vec<(usize, Outcome)> {
    use std::sync::atomic::{AtomicUsize, Ordering};

    const THREADS_MAX: u32 = 64;

    if thread_count <= 1 || key_count <= 1 {
        return check_sequentially(key_count, check_key);
    }
    let next_key = AtomicUsize::new(0);
    let first_violation = AtomicUsize::new(usize::MAX);
    let work = || {
        let mut outcomes = Vec::new();
        loop {
            let key = next_key.fetch_add(1, Ordering::Relaxed);
            // Keys after a violation no longer matter, but earlier keys still do.
            if key >= key_count || key > first_violation.load(Ordering::Relaxed) {
                return outcomes;
            }
            let outcome = check_key(key);
            if outcome == Outcome::NotLinearizable {
                first_violation.fetch_min(key, Ordering::Relaxed);
            }
            outcomes.push((key, outcome));
        }
    };
    let mut outcomes: Vec<(usize, Outcome)> = std::thread::scope(|scope| {
        let workers: Vec<_> = (0..thread_count.min(THREADS_MAX)).map(|_| scope.spawn(work)).collect();
        workers.into_iter().flat_map(|thread| thread.join().expect("the checker does not panic")).collect()
    });
    outcomes.sort_unstable_by_key(|&(key, _)| key);
    if let Some(last) = outcomes.iter().position(|(_, outcome)| *outcome == Outcome::NotLinearizable) {
        outcomes.truncate(last + 1);
    }
    outcomes
}

/// The fallback for WASM, which has no threads.
#[cfg(target_arch = "wasm32")]
pub(crate) fn check_until_violation(
    key_count: usize,
    _thread_count: u32,
    check_key: impl Fn(usize) -> Outcome,
) -> Vec<(usize, Outcome)> {
    check_sequentially(key_count, check_key)
}

fn check_sequentially(key_count: usize, check_key: impl Fn(usize) -> Outcome) -> Vec<(usize, Outcome)> {
    let mut outcomes = Vec::with_capacity(key_count);
    for key in 0..key_count {
        outcomes.push((key, check_key(key)));
        if outcomes[key].1 == Outcome::NotLinearizable {
            break;
        }
    }
    outcomes
}
