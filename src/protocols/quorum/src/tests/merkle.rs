//! Finding the differences between two stores with Merkle trees.

use std::collections::BTreeMap;

use sim::OpId;

use super::*;
use crate::merkle::{DEPTH, FANOUT, MerkleTree};
use crate::version::{Timestamp, Version, VersionClock};

const RING: (u8, u32) = (3, 3);

fn versions(wall: i64) -> Versions {
    let id = OpId { client: ProcessId(9), seq: 1 };
    let mark = VersionClock::Timestamp(Timestamp { wall_clock_us: wall, issued_by: ProcessId(0), op_id: id });
    Versions::from(Version { op_id: id, clock: mark, value: Some("7".to_owned()) })
}

fn held(keys: u32) -> BTreeMap<String, Versions> {
    (0..keys).map(|number| (format!("key {number}"), versions(1))).collect()
}

fn shared(held: &BTreeMap<String, Versions>) -> MerkleTree<'_> {
    let held = held.iter().map(|(key, versions)| (key.as_str(), versions));
    MerkleTree::of(held, Ring::new(RING.0, RING.1), ProcessId(0), ProcessId(1))
}

/// Returns the keys in the differing leaves, and the number of digests compared.
fn difference(one: &MerkleTree<'_>, other: &MerkleTree<'_>) -> (Vec<String>, usize) {
    let (mut level, mut compared) = (vec![MerkleNode::ROOT], 0);
    loop {
        compared += level.len();
        level.retain(|node| one.digest(*node) != other.digest(*node));
        if level.first().is_none_or(|node| node.is_leaf()) {
            let keys = level.iter().flat_map(|leaf| one.keys_in(*leaf)).map(|(key, _)| key.to_owned());
            return (keys.collect(), compared);
        }
        level = level.into_iter().flat_map(MerkleNode::children).collect();
    }
}

#[test]
fn children_partition_their_parents_range() {
    let mut level = vec![MerkleNode::ROOT];
    while let Some(node) = level.pop() {
        let children: Vec<MerkleNode> = node.children().collect();
        if node.is_leaf() {
            assert!(children.is_empty());
            continue;
        }
        let mut at = node.ring_range().start;
        for child in &children {
            assert_eq!(child.ring_range().start, at, "{child:?}");
            at = child.ring_range().end;
        }
        assert_eq!((at, children.len()), (node.ring_range().end, usize::from(FANOUT)), "{node:?}");
        level.extend(children);
    }
}

#[test]
fn equal_stores_need_one_digest() {
    let (one, other) = (held(100), held(100));
    assert_eq!(difference(&shared(&one), &shared(&other)), (Vec::new(), 1));
    assert_eq!(shared(&BTreeMap::new()).digest(MerkleNode::ROOT), 0);
}

#[test]
fn one_key_that_differs_is_found_by_one_path() {
    let one = held(100);
    let mut other = held(100);
    other.insert("key 42".to_owned(), versions(2));
    let (keys, compared) = difference(&shared(&one), &shared(&other));
    assert!(keys.contains(&"key 42".to_owned()) && keys.len() < 5, "{keys:?}");
    assert_eq!(compared, 1 + usize::from(DEPTH) * usize::from(FANOUT));
}

#[test]
fn a_key_that_only_one_of_two_holds_is_found() {
    let one = held(100);
    let mut other = held(100);
    other.remove("key 7");
    assert!(difference(&shared(&one), &shared(&other)).0.contains(&"key 7".to_owned()));
}

#[test]
fn only_keys_that_both_should_hold_are_compared() {
    let all = held(100);
    let rows = all.iter().map(|(key, versions)| (key.as_str(), versions));
    let ring = Ring::new(5, 2);
    let shared = MerkleTree::of(rows, ring, ProcessId(0), ProcessId(1));
    let keys: Vec<&str> = shared.keys_in(MerkleNode::ROOT).map(|(key, _)| key).collect();
    assert!(!keys.is_empty() && keys.len() < 50, "{keys:?}");
    assert!(keys.iter().all(|key| ring.is_replica(key, ProcessId(0)) && ring.is_replica(key, ProcessId(1))));
}
