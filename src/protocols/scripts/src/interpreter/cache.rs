//! Remembers the results of handlers. They are pure functions, and an attack makes the same calls over and over.

use core::cell::RefCell;
use std::rc::Rc;

use rustc_hash::FxHashMap;
use sim::ProcessId;

use super::{Call, Execution, Input, Output, execute};
use crate::{Cluster, Value, limits};

/// The size of the remembered values at which the cache is emptied. That is about 50 MB.
const SIZE_MAX: usize = 1_000_000;
/// The cost of a lookup, besides that of its values.
const LOOKUP_COST: u64 = 10;

#[derive(Default)]
struct Cache {
    cluster: Option<Cluster>,
    /// Each result with its size.
    results: FxHashMap<(ProcessId, Value, Input), (Rc<Execution>, usize)>,
    size: usize,
    cost: u64,
}

thread_local! {
    static CACHE: RefCell<Option<Cache>> = const { RefCell::new(None) };
}

/// Turns the cache on for this thread, until it is dropped. That changes no run.
#[derive(Debug)]
pub struct HandlerCache(());

impl HandlerCache {
    /// Starts with an empty cache.
    pub fn enable() -> Self {
        CACHE.set(Some(Cache::default()));
        Self(())
    }

    /// Returns the work that handlers have taken since, in about the time of a script's step. It is the same on every platform.
    pub fn cost(&self) -> u64 {
        CACHE.with_borrow(|cache| cache.as_ref().map_or(0, |cache| cache.cost))
    }
}

impl Drop for HandlerCache {
    fn drop(&mut self) {
        CACHE.set(None);
    }
}

pub(crate) fn execute_cached(cluster: &Cluster, me: ProcessId, call: &Call) -> Rc<Execution> {
    CACHE.with_borrow_mut(|cache| {
        let Some(cache) = cache else { return Rc::new(execute(cluster, me, call, false)) };
        if cache.size > SIZE_MAX || cache.cluster.as_ref() != Some(cluster) {
            *cache = Cache { cluster: Some(cluster.clone()), cost: cache.cost, ..Cache::default() };
        }
        let key = (me, call.this.clone(), call.input.clone());
        if let Some((execution, size)) = cache.results.get(&key) {
            cache.cost += LOOKUP_COST + *size as u64 / 4;
            return Rc::clone(execution);
        }
        let execution = Rc::new(execute(cluster, me, call, false));
        let size = size_of_result(&execution);
        cache.cost += u64::from(limits::STEPS_PER_CALL + execution.steps) + 2 * size as u64;
        if !execution.is_random {
            cache.size += size;
            cache.results.insert(key, (Rc::clone(&execution), size));
        }
        execution
    })
}

fn size_of_result(execution: &Execution) -> usize {
    let outputs = execution.outputs.iter().map(|output| match output {
        Output::Send(_, value) | Output::Reply(_, _, value) => value.size(),
        Output::SetTimer(name, _) => 1 + name.len() / 8,
    });
    execution.this.as_ref().map_or(1, Value::size) + outputs.sum::<usize>()
}
