//! Drops the pending operations that can't affect the verdict, so that the search need not try them.
//!
//! Removing any of these from a linearization leaves it valid:
//!
//! - A pending read, because it changes nothing.
//! - A pending acquire. Its process does nothing further, so the lock would stay held and no other operation could
//!   follow.
//! - A pending write of a value that is never observed. A compare-and-set that returns false observes the *absence* of
//!   a value, so if there is one, all writes are kept.
//! - Likewise, a pending append or compare-and-set whose result is never observed. If a pending compare-and-set is
//!   kept, its expected value counts as observed.
//! - A pending enqueue of a value that no dequeue returns, because the other values keep their order without it. A
//!   pending dequeue that took the value leaves the linearization with it.

use crate::history::model::Store;
use crate::history::op::{Call, Response, SearchItem, Value};

pub(crate) fn prune(items: &[SearchItem], store: &Store<'_>) -> Vec<SearchItem> {
    if items.iter().all(SearchItem::has_response) {
        return items.to_vec();
    }
    let has_cas_mismatch = items.iter().any(|item| item.response == Some(Response::Swapped(false)));
    let has_appends = items.iter().any(SearchItem::is_append);
    let mut observed: Vec<Value> = items.iter().filter_map(confirmed_value).collect();
    observed.sort_unstable();
    observed.dedup();
    let is_observed = |observed: &[Value], value: Value| {
        observed.binary_search(&value).is_ok()
            || (has_appends && observed.iter().any(|&text| store.contains(text, value)))
    };
    // Add the expected value of each pending compare-and-set whose result is observed, until there is no new one.
    loop {
        let expected = items.iter().find_map(|item| match (item.call, item.response) {
            (Call::Cas { from, to }, None) if observed.binary_search(&from).is_err() && is_observed(&observed, to) => {
                Some(from)
            }
            _ => None,
        });
        let Some(expected) = expected else { break };
        let index = observed.partition_point(|&value| value < expected);
        observed.insert(index, expected);
    }
    let matters = |item: &&SearchItem| {
        item.has_response()
            || match item.call {
                Call::Read | Call::Acquire => false,
                Call::Write(to) | Call::Cas { to, .. } | Call::Append(to) => {
                    has_cas_mismatch || is_observed(&observed, to)
                }
                Call::Enqueue(value) => observed.binary_search(&value).is_ok(),
                Call::Release | Call::Dequeue => true,
            }
    };
    items.iter().filter(matters).copied().collect()
}

/// The value that the item's response proves to have been stored.
fn confirmed_value(item: &SearchItem) -> Option<Value> {
    match (item.call, item.response) {
        (Call::Read | Call::Dequeue, Some(Response::Found(value))) => Some(value),
        (Call::Cas { from, .. }, Some(Response::Swapped(true))) => Some(from),
        _ => None,
    }
}
