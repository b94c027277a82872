//! Histories that make the search backtrack, compared with trying every order of the writes.
//!
//! Transactions `4k` and `4k + 1` write key `k`, and `4k + 2` and `4k + 3` read their values. Nothing reveals which
//! write came first, but the readers also read from random writers of other keys, so the orders constrain each other.

use check::history::EventType;
use check::transactions::KeyKind;

use super::store::{LoggedTransaction, Op};
use super::{UNTIMED_LEVELS, check_log, shuffle, verdict};
use crate::generator::Rng;

const KEYS: u64 = 8;

#[test]
fn the_search_finds_a_write_order_if_and_only_if_one_exists() {
    let mut solvable_count = 0;
    for seed in 0..500 {
        let mut rng = Rng(seed);
        let mut pick = |role: u64| 4 * rng.below(KEYS) + role + rng.below(2);
        let mut links: Vec<(u64, u64)> = (0..105).map(|_| (pick(0), pick(2))).collect();
        links.retain(|(writer, reader)| writer / 4 != reader / 4);
        let expected = (0..1 << KEYS).any(|orders| is_acyclic(&links, orders));
        let mut log = build_log(&links);
        shuffle(&mut rng, &mut log);
        let report = check_log(&log);
        // No anti-dependency can follow another here, so the two stronger levels agree.
        assert_eq!(
            UNTIMED_LEVELS.map(|level| report.verdict(level)),
            [true, expected, expected].map(verdict),
            "{seed}"
        );
        solvable_count += u32::from(expected);
    }
    assert!((100..400).contains(&solvable_count), "{solvable_count}");
}

fn build_log(links: &[(u64, u64)]) -> Vec<LoggedTransaction> {
    let transaction = |index: u64| {
        let key = index / 4;
        let value = index % 2;
        let mut ops = vec![if index % 4 < 2 { Op::Write(key, value) } else { Op::Read(key, vec![value]) }];
        for (&(writer, reader), key) in links.iter().zip(KEYS..) {
            ops.extend((writer == index).then_some(Op::Write(key, 1)));
            ops.extend((reader == index).then(|| Op::Read(key, vec![1])));
        }
        LoggedTransaction { kind: KeyKind::Register, ops, completion: EventType::Ok, span: (0, 0) }
    };
    (0..4 * KEYS).map(transaction).collect()
}

/// Whether all transactions can run one at a time if bit `k` of `orders` says which writer of key `k` comes first.
fn is_acyclic(links: &[(u64, u64)], orders: u64) -> bool {
    let mut waits_for = [0_u64; 4 * KEYS as usize];
    let edges_of_key = |key: u64| {
        let first = 4 * key + (orders >> key & 1);
        let second = first ^ 1;
        [(first, first + 2), (first + 2, second), (second, second + 2)]
    };
    for (before, after) in links.iter().copied().chain((0..KEYS).flat_map(edges_of_key)) {
        waits_for[after as usize] |= 1 << before;
    }
    let mut done = 0_u64;
    loop {
        let before = done;
        for (index, waits_for) in waits_for.iter().enumerate() {
            done |= u64::from(waits_for & !done == 0) << index;
        }
        if done == before {
            return u64::from(done.count_ones()) == 4 * KEYS;
        }
    }
}
