//! The view of a node's active and queued requests.

use super::*;

/// A node that does a hundred a second, one at a time, asked for two hundred.
fn overloaded(queue_capacity: u32) -> Scenario {
    let service_time = ServiceTime::Fixed(millis(10));
    let tier = Tier { concurrency_limit: 1, queue_capacity, service_time, ..Tier::default() };
    scenario(&[(1, tier)], demand(200, CallConfig { timeout: Span::from_secs(1), ..CallConfig::default() }), 5)
}

#[test]
fn a_queue_reports_its_length_and_abandoned_requests() {
    let mut run = run(&overloaded(1_000));
    let work = run.server_requests()[0];
    assert_eq!((work.server, work.active.count), (node(0), 1));
    assert_eq!((work.active.capacity, work.queued.capacity), (Some(1), Some(1_000)));
    assert_eq!(work.active.abandoned_by_caller, 1, "what it works on is older than a second");
    assert!((400..600).contains(&work.queued.count), "{work:?}");
    // Those that came in the last second are still waited for.
    assert!((150..250).contains(&(work.queued.count - work.queued.abandoned_by_caller)), "{work:?}");
    run.seek(Time(900_000));
    let early = run.server_requests()[0];
    assert_eq!((early.active.abandoned_by_caller, early.queued.abandoned_by_caller), (0, 0));
}

#[test]
fn a_node_that_is_down_has_nobody_waiting() {
    let mut scenario = overloaded(1_000);
    scenario.script = vec![action_at(4_000, Action::Crash(node(0).into()))];
    let work = run(&scenario).server_requests()[0];
    assert_eq!((work.active, work.queued), Default::default());
}

#[test]
fn calls_to_a_paused_node_count_as_queued() {
    let mut scenario = overloaded(1_000);
    load(&mut scenario).workload.requests_per_second = 90;
    scenario.script = vec![action_at(1_000, Action::Pause(node(0).into()))];
    let run = run(&scenario);
    let queue = run.server_requests()[0].queued;
    assert!((330..400).contains(&queue.count), "four seconds' requests, not {queue:?}");
    let awaited = queue.count - queue.abandoned_by_caller;
    assert!((70..110).contains(&awaited), "of which the last second's are waited for: {queue:?}");
    let metrics = run.metrics().unwrap();
    let most = |from, to| {
        metrics.nodes[0].windows_between(secs(from), secs(to)).iter().map(|window| window.peak_queue_length).max()
    };
    assert!(most(2, 3) > most(1, 2) && most(3, 4) > most(2, 3) && most(4, 5) == Some(queue.count));
}

#[test]
fn hedges_and_late_answers_are_labelled() {
    let names = |calls, deadline| {
        let mut scenario = scenario(&[(2, Tier::default())], demand(50, calls), 3);
        load(&mut scenario).workload.response_deadline = deadline;
        let requests = run(&scenario).charts().remove(0);
        requests.series.into_iter().map(|series| series.name).collect::<Vec<String>>()
    };
    let plain = ["offered", "answered in time", "refused or failed", "timed out", "retries"];
    assert_eq!(names(CallConfig::default(), None), plain);
    let hedged = names(CallConfig { hedge_after: Some(MS), ..CallConfig::default() }, Some(MS));
    assert_eq!(hedged[4..], ["retries and hedges", "too late"]);
}

#[test]
fn a_client_reports_each_outcome_by_name() {
    let calls = CallConfig { timeout: millis(100), ..CallConfig::default() };
    let tier = Tier { queue_capacity: 20, ..Tier::default() };
    let run = run(&scenario(&[(1, tier)], demand(200, calls), 5));
    let client = run.view().clients.remove(0);
    let shown = |key| row_value(&client.inspector_groups, key);
    assert!(client.failed_ops > 100 && client.timed_out_ops > 100, "{client:?}");
    assert_eq!(shown("refused or failed"), format!("Text(\"{}\")", client.failed_ops));
    assert_eq!(shown("timed out"), format!("Text(\"{}\")", client.timed_out_ops));
}
