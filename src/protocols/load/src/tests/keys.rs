//! Keys against theory: popularity, rebalancing, replication and coalescing.

use super::*;
use crate::keys::KeyMap;
use crate::{CacheConfig, KeyDistribution, KeyPlacement, Popularity};

fn homes(home: KeyPlacement, nodes: usize) -> Vec<u8> {
    let keys = KeyDistribution { key_count: 10_000, ..KeyDistribution::default() };
    KeyMap::new(home, &keys, nodes).unwrap().primary_node_by_key().to_vec()
}

/// The new homes of the keys that move when there is one more node than this.
fn moved(home: KeyPlacement, nodes: usize) -> Vec<u8> {
    let pairs = homes(home, nodes).into_iter().zip(homes(home, nodes + 1));
    pairs.filter(|(old, new)| old != new).map(|(_, new)| new).collect()
}

#[test]
fn by_modulo_all_but_one_key_in_n_plus_one_move() {
    for nodes in 1..20 {
        let (found, expected) = (moved(KeyPlacement::HashModulo, nodes).len(), 10_000 * nodes / (nodes + 1));
        // Three standard deviations are at most 150.
        assert!(found.abs_diff(expected) <= 150, "{found} of {nodes} nodes");
    }
}

#[test]
fn on_a_ring_and_by_range_keys_only_move_to_the_new_node() {
    for home in [KeyPlacement::HashRing, KeyPlacement::VirtualNodes, KeyPlacement::RangePartitioned] {
        for nodes in 1..20 {
            assert!(moved(home, nodes).iter().all(|new| usize::from(*new) == nodes), "{home:?} of {nodes}");
        }
    }
}

#[test]
fn with_virtual_nodes_the_new_node_takes_its_fair_share() {
    for nodes in 1..20 {
        let (found, fair) = (moved(KeyPlacement::VirtualNodes, nodes).len(), 10_000 / (nodes + 1));
        // With 160 points a share's standard deviation is 8 percent of it.
        assert!(found.abs_diff(fair) * 4 <= fair, "{found} of {nodes} nodes");
    }
}

#[test]
fn ranges_keep_neighbours_together_and_a_new_node_halves_one() {
    let mut owners = homes(KeyPlacement::RangePartitioned, 5);
    owners.dedup();
    assert_eq!(owners, [0, 4, 2, 1, 3]);
    assert_eq!(
        [1, 2, 3, 4].map(|nodes| moved(KeyPlacement::RangePartitioned, nodes).len()),
        [5_000, 2_500, 2_500, 1_250]
    );
}

/// Four nodes that partition the keys by range.
fn sharded(keys: KeyDistribution) -> Scenario {
    let calls = CallConfig { key_placement: KeyPlacement::RangePartitioned, ..CallConfig::default() };
    scenario(&[(4, pass_through_tier())], Workload { key_distribution: Some(keys), ..demand(2_000, calls) }, 10)
}

/// Returns each node's calls per thousand requests.
fn per_mille(scenario: &Scenario) -> Vec<u64> {
    let metrics = measured(scenario);
    let offered = total(&metrics.windows, |window| window.requests_started);
    (0..scenario.nodes.len()).map(|node| arrived(&metrics, node) * 1_000 / offered).collect()
}

/// With 20,000 requests the tolerance is 12 per thousand.
#[track_caller]
fn near(found: &[u64], expected: &[u64]) {
    assert!(found.iter().zip(expected).all(|(found, expected)| found.abs_diff(*expected) <= 12), "{found:?}");
}

#[test]
fn keys_are_asked_for_as_often_as_their_popularity_says() {
    // By range, the nodes 0, 2, 1 and 3 have one key each, in this order.
    let four = KeyDistribution { key_count: 4, ..KeyDistribution::default() };
    near(&per_mille(&sharded(four)), &[250; 4]);
    near(&per_mille(&sharded(KeyDistribution { popularity: Popularity::Zipf, ..four })), &[480, 160, 240, 120]);
    near(&per_mille(&sharded(KeyDistribution { hot_key_share: Share(600_000), ..four })), &[700, 100, 100, 100]);
}

#[test]
fn copies_divide_reads_and_each_gets_every_write() {
    let one = KeyDistribution { key_count: 1, ..KeyDistribution::default() };
    let lamp = |replica_count, writes| sharded(KeyDistribution { replica_count, write_share: Share(writes), ..one });
    near(&per_mille(&lamp(3, 0)), &[333, 333, 333, 0]);
    near(&per_mille(&lamp(2, 500_000)), &[750, 750, 0, 0]);
    near(&per_mille(&lamp(9, 1_000_000)), &[1_000; 4]);
}

#[test]
fn a_machine_that_is_added_and_removed_again_takes_keys_and_gives_them_back() {
    let cache = Some(CacheConfig { warm_hit_rate: Share::ALL, ..CacheConfig::default() });
    let front = Tier { cache, ..pass_through_tier() };
    let calls = CallConfig { key_placement: KeyPlacement::VirtualNodes, ..CallConfig::default() };
    let key_distribution = Some(KeyDistribution { key_count: 200, ..KeyDistribution::default() });
    let workload = Workload { key_distribution, initial_nodes_in_use: Some(2), ..demand(2_000, calls) };
    let mut scenario = scenario(&[(3, front), (1, pass_through_tier())], workload, 9);
    scenario.script = vec![set(3_000, node(4), "policy/machines", "3"), set(6_000, node(4), "policy/machines", "2")];
    let mut run = run(&scenario);
    let metrics = run.metrics().unwrap();
    assert_eq!((broken_invariants(&run), figure(&run, "Keys moved")), (Vec::new(), 0));
    run.seek(secs(5));
    let moved = figure(&run, "Keys moved").unsigned_abs();
    assert!((45..=90).contains(&moved), "{moved}");
    let fetched = [0, 3, 6].map(|from| arrived_within(&metrics, 3, from, from + 3));
    assert_eq!(fetched, [0, moved, 0], "the caches begin warm, and each key that moves is fetched once");
    assert_eq!(arrived_within(&metrics, 2, 0, 3) + arrived_within(&metrics, 2, 7, 9), 0);
}

#[test]
fn coalesced_misses_cost_one_read_per_write() {
    let calls_behind = |coalesce_misses| {
        let cache = Some(CacheConfig { warm_hit_rate: Share::ALL, key_count: 1, coalesce_misses });
        let front = Tier { cache, ..pass_through_tier() };
        let database = Tier { service_time: ServiceTime::Fixed(millis(50)), ..pass_through_tier() };
        let keys = KeyDistribution { key_count: 1, write_share: Share(1_000), ..KeyDistribution::default() };
        let workload = Workload { key_distribution: Some(keys), ..demand(1_000, CallConfig::default()) };
        let metrics = measured(&scenario(&[(1, front), (1, database)], workload, 30));
        assert!(goodput(&metrics, 0, 30) >= 99);
        arrived(&metrics, 1)
    };
    // Some 30 writes. After each, 50 reads arrive before the first is answered.
    let (each, once) = (calls_behind(false), calls_behind(true));
    assert!((40..=90).contains(&once), "{once}");
    assert!((20 * once..=30 * once).contains(&each), "{each} against {once}");
}
