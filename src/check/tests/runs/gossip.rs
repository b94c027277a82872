//! Hunting through gossip: each broken rule is found, and only reconnecting heals every partition.

use check::hunt::{Found, Judge, Options};
use model::testing;
use protocol_gossip::GossipConfig;
use registry::ProtocolConfig;
use sim::{Span, Time};

const END: Time = Time(150_000_000);

fn found(change: fn(&mut GossipConfig), seeds: u64) -> Option<Found> {
    let mut config = GossipConfig { lifeguard: false, ..GossipConfig::default() };
    change(&mut config);
    let scenario = testing::scenario(ProtocolConfig::Gossip(config), "ABCDE".chars(), Vec::new(), END);
    let judge = Judge { live: Some(Span::from_secs(90)), ..Judge::default() };
    let options = Options { judge, seeds: 0..seeds, until: END, jobs: 2, shrink_runs: 300, ..Options::default() };
    crate::common::found(&scenario, &options)
}

#[test]
fn each_broken_rule_is_found_and_shrunk() {
    for (promise, found) in [
        ("Time to refute", found(|config| config.broken_rules.skip_suspicion = true, 50)),
        ("Newer news wins", found(|config| config.broken_rules.ignore_incarnations = true, 50)),
    ] {
        let found = found.unwrap_or_else(|| panic!("nothing breaks {promise}"));
        assert_eq!(found.shrunk_broken.promise, promise);
        assert!(found.shrunk.script.len() <= 12, "{promise} is shrunk: {:#?}", found.shrunk.script);
    }
}

#[test]
fn the_lists_heal_only_if_nodes_reconnect() {
    assert_eq!(found(|_| (), 60).map(|found| (found.seed, found.shrunk_broken)), None);
    let stuck = found(|config| config.reconnect = false, 200).expect("some side stays apart");
    assert!(stuck.shrunk_broken.facts.contains("every node lists every node as alive"), "{:?}", stuck.shrunk_broken);
}
