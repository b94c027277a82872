//! Every schedule of up to three faults around one order. With keys none duplicates it; without, one fault is enough.

use super::*;

/// Fault times: during each leg of three attempts, and in between. The order is placed at 100 ms and retried every 100
/// ms, and a message takes 10 ms.
const MOMENTS: [u64; 16] = [105, 115, 123, 130, 140, 160, 205, 215, 223, 230, 240, 260, 305, 315, 323, 330];

/// Returns the possible faults at a time: a lost or duplicated message, or a 30 ms crash of the service or database.
fn faults(ms: u64) -> [Vec<At>; 4] {
    let any = || MessageSelector::Matching { kind: None, from: None, to: None, index: 0 };
    let crash = |who| vec![(ms, Action::Crash(target(who))), (ms + 30, Action::Restart(target(who)))];
    [vec![(ms, Action::DropMessage(any()))], vec![(ms, Action::DuplicateMessage(any()))], crash(APP), crash(DATABASE)]
}

/// Returns the number of schedules with up to `most` faults, and the number that duplicate the order.
fn search(config: AppConfig, most: usize) -> (u32, u32) {
    let all: Vec<Vec<At>> = MOMENTS.into_iter().flat_map(faults).collect();
    let mut scenario = shop(AppConfig { browser_retry_timeout: Span::from_millis(100), ..config });
    scenario.until = Time(1_000_000);
    let (mut tried, mut twice) = (0, 0);
    let mut chosen: Vec<usize> = Vec::new();
    let mut next = Some(0);
    // Enumerates the fault sets in order: each step adds a fault or advances the last one.
    while let Some(from) = next {
        chosen.push(from);
        let mut script = vec![(100, order(&scenario))];
        script.extend(chosen.iter().flat_map(|&fault| all[fault].iter().cloned()));
        let run = run(scenario.clone(), script);
        tried += 1;
        twice += u32::from(rows(&run).len() > 1);
        assert!(broken_invariants(&run).iter().all(|invariant| *invariant == "At most once"), "with {chosen:?}");
        next = (chosen.len() < most && from + 1 < all.len()).then_some(from + 1);
        while next.is_none() {
            let Some(last) = chosen.pop() else { break };
            next = (last + 1 < all.len()).then_some(last + 1);
        }
    }
    (tried, twice)
}

#[test]
fn with_keys_no_schedule_of_up_to_three_faults_makes_an_order_count_twice() {
    assert_eq!(search(AppConfig::default(), 3), (43_744, 0));
}

#[test]
fn without_keys_one_fault_is_enough() {
    assert_eq!(search(without_keys(), 1), (64, 7));
}
