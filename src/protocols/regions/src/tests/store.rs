//! The store's values do not depend on the order in which entries arrive.

use sim::DrawPurpose;

use super::*;
use crate::entry::{Effect, EntryId};
use crate::store::Store;

/// Generates random operations on three nodes that occasionally sync.
fn operations(seed: u64) -> Vec<Arc<Entry>> {
    let chance = KeyedRng::new(seed);
    let mut nth = 0;
    let mut draw = |of: u64| {
        nth += 1;
        sim::rng::scale(chance.bits(DrawPurpose::Fault, 0, Time::ZERO, nth), of)
    };
    let mut stores = vec![store(); 3];
    let mut known = [[0_usize; 3]; 3];
    let mut streams: Vec<Vec<Arc<Entry>>> = vec![Vec::new(); 3];
    for seq in 1..=30 {
        let me = usize::try_from(draw(3)).expect("it is small");
        let from = usize::try_from(draw(3)).expect("it is small");
        for entry in &streams[from][known[me][from]..] {
            stores[me].apply(entry, 5);
        }
        known[me][from] = streams[from].len();
        let op_ = match draw(3) {
            0 => like(),
            1 => buy(1),
            _ => edit(&seq.to_string()),
        };
        let effect = server::serve::effect(&op_, &stores[me]).expect("it can be done");
        if matches!(effect, Effect::PreconditionFailed { .. }) {
            continue;
        }
        let dot = EntryId { stream_id: u8::try_from(me).expect("it is small"), seq: streams[me].len() as u64 + 1 };
        let stamp = stores[me].next_timestamp(i64::try_from(draw(40)).expect("it is small"));
        let entry = Arc::new(Entry { entry_id: dot, op_id: op(CLIENT, seq), op: op_, timestamp: stamp, effect });
        stores[me].apply(&entry, 5);
        streams[me].push(entry);
        known[me][me] += 1;
    }
    streams.concat()
}

fn store() -> Store {
    Store::new(5, &BrokenRegionsRules::default())
}

/// A key with its value, conflict count and losing values.
type KeySummary = (String, Option<String>, u64, Vec<Option<String>>);

fn summary(store: &Store) -> Vec<KeySummary> {
    let losers = |key: &str| {
        let mut losers: Vec<_> = store.losing_writes(key).map(|version| version.value.clone()).collect();
        losers.sort();
        losers
    };
    store.keys().map(|key| (key.to_owned(), store.value_of(key), store.conflict_count(key), losers(key))).collect()
}

#[test]
fn stores_converge_in_any_order_of_arrival() {
    let mut conflicts = 0;
    for seed in 0..200 {
        let operations = operations(seed);
        let mut forward = store();
        operations.iter().for_each(|entry| forward.apply(entry, 5));
        let mut backward = store();
        operations.iter().rev().for_each(|entry| backward.apply(entry, 5));
        let mut shuffled = store();
        let (odd, even): (Vec<_>, Vec<_>) = operations.iter().enumerate().partition(|(at, _)| at % 3 == 1);
        even.iter().chain(&odd).for_each(|(_, entry)| shuffled.apply(entry, 5));
        assert_eq!(summary(&backward), summary(&forward), "seed {seed}");
        assert_eq!(summary(&shuffled), summary(&forward), "seed {seed}");
        conflicts += forward.conflict_count("profile") + forward.conflict_count("stock");
    }
    assert!(conflicts > 200, "there are conflicts to disagree on: {conflicts}");
}

#[test]
fn a_counter_is_the_sum_of_the_shares_and_with_the_rule_broken_their_maximum() {
    let entry = |stream: u8, seq: u32, amount: i64| Entry {
        entry_id: EntryId { stream_id: stream, seq: 1 },
        op_id: op(CLIENT, seq),
        op: like(),
        timestamp: 0,
        effect: Effect::AddToCounter(amount),
    };
    for (rules, likes) in [
        (BrokenRegionsRules::default(), 3),
        (BrokenRegionsRules { merge_counters_by_max: true, ..BrokenRegionsRules::default() }, 3 - 1),
    ] {
        let mut store = Store::new(0, &rules);
        for (stream, seq, amount) in [(0, 1, 1), (1, 2, 3), (2, 3, -1)] {
            store.apply(&entry(stream, seq, amount), 5);
        }
        assert_eq!(store.counter_value("likes"), likes, "{rules:?}");
    }
}
