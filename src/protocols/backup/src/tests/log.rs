//! The log and the ordering of log positions.

use super::*;
use crate::log::{Entry, Log};

fn log(epochs: &[u64]) -> Log {
    epochs.iter().map(|epoch| Entry::no_op(*epoch)).collect()
}

#[test]
fn a_later_epoch_is_fresher_than_a_longer_log() {
    assert!(log(&[1, 2]).last_position() > log(&[1, 1, 1]).last_position());
    assert!(log(&[1, 1]).last_position() > log(&[1]).last_position());
    assert!(log(&[1]).last_position() > Log::default().last_position());
}

#[test]
fn finds_the_first_index_of_each_epoch() {
    let log = log(&[1, 1, 3, 3, 3, 6]);
    let found: Vec<u64> = (0..=7).map(|epoch| log.first_index_with_epoch_at_least(epoch)).collect();
    assert_eq!(found, [1, 1, 3, 3, 6, 6, 6, 7]);
    assert_eq!((log.epoch_at(0), log.epoch_at(5), log.epoch_at(7)), (Some(0), Some(3), None));
}

#[test]
fn digests_match_only_for_equal_prefixes() {
    let (a, b) = (log(&[1, 1, 2]), log(&[1, 1, 3, 3]));
    assert_eq!(a.prefix_digest(2), b.prefix_digest(2));
    assert_ne!(a.prefix_digest(3), b.prefix_digest(3));
    let mut c = b.clone();
    c.truncate_from(3);
    c.push(Entry::no_op(2));
    assert_eq!(a, c);
}

#[test]
fn tracks_each_clients_latest_operation_across_truncation() {
    let mut log: Log = (1..=3).map(|seq| Entry::client_op(1, id(seq), put("7"))).collect();
    log.push(Entry::client_op(1, OpId { client: A, seq: 9 }, put("8")));
    let latest = |log: &Log, client| log.latest_op_of_client(client).map(|taken| (taken.seq, taken.index));
    assert_eq!((latest(&log, CLIENT), latest(&log, A)), (Some((3, 3)), Some((9, 4))));
    log.truncate_from(3);
    assert_eq!((latest(&log, CLIENT), latest(&log, A)), (Some((2, 2)), None));
}
