//! A parallel `map` on scoped threads.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

use crate::error::Error;

/// Applies `operation` to each item, on all cores, and returns the results in the items' order.
///
/// Every item is processed even if some fail. The error returned is that of the earliest failing item in the list.
pub(crate) fn try_map<T: Sync, R: Send>(
    items: &[T],
    operation: impl Fn(&T) -> Result<R, Error> + Sync,
) -> Result<Vec<R>, Error> {
    let next_index = AtomicUsize::new(0);
    let run_worker = || {
        let mut results = Vec::new();
        loop {
            let index = next_index.fetch_add(1, Ordering::Relaxed);
            let Some(item) = items.get(index) else { return results };
            results.push((index, operation(item)));
        }
    };
    let worker_count = core_count().min(items.len());
    let mut results: Vec<_> = thread::scope(|scope| {
        let workers: Vec<_> = (0..worker_count).map(|_| scope.spawn(run_worker)).collect();
        workers.into_iter().flat_map(|worker| worker.join().expect("workers do not panic")).collect()
    });
    results.sort_by_key(|(index, _)| *index);
    results.into_iter().map(|(_, result)| result).collect()
}

pub(crate) fn core_count() -> usize {
    thread::available_parallelism().map_or(1, usize::from)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_keep_their_order_and_the_first_error_wins() {
        let numbers: Vec<u32> = (0..1_000).collect();
        assert_eq!(try_map(&numbers, |&number| Ok(number)).unwrap(), numbers);
        let failed =
            try_map(&numbers, |&number| if number < 500 { Ok(()) } else { Err(Error::Asset(number.to_string())) });
        assert_eq!(failed.unwrap_err().to_string(), "500");
    }
}
