//! Ordering and reconciliation of versions.

use sim::{OpId, ProcessId};

use super::*;
use crate::version::{Timestamp, Version, VersionClock};

fn id(client: u8, seq: u32) -> OpId {
    OpId { client: ProcessId(client), seq }
}

fn stamped(wall: i64, by: u8, value: &str) -> Version {
    let id = id(9, u32::try_from(wall).unwrap());
    Version {
        op_id: id,
        clock: VersionClock::Timestamp(Timestamp { wall_clock_us: wall, issued_by: ProcessId(by), op_id: id }),
        value: Some(value.to_owned()),
    }
}

/// Builds a write by the last client listed, which has seen the others.
fn vector(numbers: &[(u8, u32)]) -> Version {
    let mut vector = VersionVector::default();
    numbers.iter().for_each(|&(client, seq)| vector.raise_counter(ProcessId(client), seq));
    let &(client, seq) = numbers.last().expect("a write has a client");
    Version { op_id: id(client, seq), clock: VersionClock::Vector(vector), value: Some(format!("{client}.{seq}")) }
}

fn reconciled(versions: &[&Version], rules: &BrokenQuorumRules) -> Versions {
    let mut reconciled = Versions::default();
    for version in versions {
        reconciled.insert(version, rules);
    }
    reconciled
}

/// Returns every permutation.
fn permutations<'a>(versions: &[&'a Version]) -> Vec<Vec<&'a Version>> {
    if versions.len() <= 1 {
        return vec![versions.to_vec()];
    }
    let mut all = Vec::new();
    for nth in 0..versions.len() {
        let mut rest = versions.to_vec();
        let first = rest.remove(nth);
        all.extend(permutations(&rest).into_iter().map(|order| [vec![first], order].concat()));
    }
    all
}

#[test]
fn the_later_timestamp_wins_and_ids_break_ties() {
    let cases = [((2, 0), (1, 9), true), ((1, 1), (1, 0), true), ((1, 0), (1, 1), false), ((1, 0), (2, 0), false)];
    for ((wall, by), (other, other_by), replaces) in cases {
        let (one, other) = (stamped(wall, by, "a"), stamped(other, other_by, "b"));
        assert_eq!(one.supersedes(&other), replaces, "{one:?} and {other:?}");
        assert!(!one.is_sibling_of(&other));
    }
}

#[test]
fn a_version_replaces_ancestors_but_not_siblings() {
    let first = vector(&[(1, 1)]);
    let cases = [
        (vector(&[(1, 2)]), true, false),
        (vector(&[(1, 1), (2, 1)]), true, false),
        (vector(&[(2, 1)]), false, true),
        (first.clone(), false, false),
    ];
    for (second, replaces, sibling) in cases {
        assert_eq!((second.supersedes(&first), second.is_sibling_of(&first)), (replaces, sibling), "{second:?}");
    }
}

#[test]
fn merging_is_order_independent_and_idempotent() {
    let rules = BrokenQuorumRules::default();
    let stamps = [stamped(1, 0, "a"), stamped(2, 0, "b"), stamped(2, 1, "c"), stamped(1, 2, "d")];
    let vectors =
        [vector(&[(1, 1)]), vector(&[(1, 1), (2, 1)]), vector(&[(3, 1)]), vector(&[(1, 2)]), vector(&[(3, 1), (1, 3)])];
    for (versions, kept) in [(&stamps[..], vec!["c"]), (&vectors[..], vec!["1.3", "2.1"])] {
        let versions: Vec<&Version> = versions.iter().collect();
        for order in permutations(&versions) {
            let mut all = reconciled(&order, &rules);
            let values: Vec<&str> = all.iter().filter_map(|version| version.value.as_deref()).collect();
            assert_eq!(values, kept, "{order:?}");
            let before = all.clone();
            assert!(!all.merge(&before, &rules) && all == before, "it holds all that already");
        }
    }
}

#[test]
fn only_a_descendant_replaces_a_version() {
    let rules = BrokenQuorumRules::default();
    let all = [vector(&[(1, 1)]), vector(&[(2, 1)]), vector(&[(1, 1), (3, 1)]), vector(&[(2, 1), (1, 2)])];
    let all: Vec<&Version> = all.iter().collect();
    for order in permutations(&all) {
        let kept = reconciled(&order, &rules);
        assert!(order.iter().all(|version| kept.has_or_supersedes(version)), "{order:?}");
        assert_eq!(kept.find_superseded_pair(), None, "{order:?}");
    }
}

#[test]
fn a_broken_rule_drops_siblings_or_keeps_what_is_overwritten() {
    let (one, other, both) = (vector(&[(1, 1)]), vector(&[(2, 1)]), vector(&[(1, 1), (2, 1), (3, 1)]));
    let drops = BrokenQuorumRules { drop_siblings: true, ..BrokenQuorumRules::default() };
    assert_eq!(reconciled(&[&one, &other], &drops), Versions::from(other.clone()));
    let keeps = BrokenQuorumRules { keep_ancestor_versions: true, ..BrokenQuorumRules::default() };
    let kept = reconciled(&[&one, &other, &both], &keeps);
    assert_eq!((kept.len(), kept.find_superseded_pair().map(|(later, _)| later)), (3, Some(&both)));
}

#[test]
fn a_reader_gets_all_siblings_and_has_seen_them() {
    let rules = BrokenQuorumRules::default();
    let (one, other) = (vector(&[(1, 1)]), vector(&[(2, 1)]));
    let both = reconciled(&[&one, &other], &rules);
    assert_eq!(both.read_outcome(), Outcome::Siblings(vec![Some("1.1".into()), Some("2.1".into())]));
    let mut next = both.causal_context();
    next.raise_counter(ProcessId(3), 1);
    let next = Version { op_id: id(3, 1), clock: VersionClock::Vector(next), value: None };
    assert!(next.supersedes(&one) && next.supersedes(&other));
    assert_eq!(reconciled(&[&one, &other, &next], &rules).read_outcome(), Outcome::Value(None));
    assert_eq!(Versions::default().read_outcome(), Outcome::Value(None));
}
