//! Drawing messages individually or as streams.

use super::*;

/// Ten nodes that need a hundredth of a second for each request.
fn ten(rate: u32) -> Scenario {
    scenario(&[(10, Tier { concurrency_limit: 4, ..Tier::default() })], demand(rate, CallConfig::default()), 10)
}

#[test]
fn thousands_of_requests_are_one_stream_for_each_way_and_kind() {
    let view = run(&ten(2_000)).view();
    assert!(view.messages.is_empty());
    let kinds = |kind| view.message_streams.iter().filter(move |stream| stream.kind == kind);
    assert_eq!([kinds("call").count(), kinds("answer").count(), view.message_streams.len()], [10, 10, 20]);
    let calls: u32 = kinds("call").map(|stream| stream.messages_per_second).sum();
    assert!((1_700..=2_300).contains(&calls), "{calls} a second");
}

#[test]
fn a_flood_that_is_measured_over_less_time_still_has_its_rate() {
    let tier = Tier { concurrency_limit: 0, ..Tier::default() };
    let view =
        run(&scenario(&[(10, tier)], demand(10_000, CallConfig { fan_out: 4, ..CallConfig::default() }), 1)).view();
    let calls: u32 = view
        .message_streams
        .iter()
        .filter(|stream| stream.kind == "call")
        .map(|stream| stream.messages_per_second)
        .sum();
    assert!((36_000..=44_000).contains(&calls), "{calls} a second");
}

#[test]
fn messages_are_drawn_individually_whenever_the_rate_is_low() {
    assert!(run(&ten(100)).view().message_streams.is_empty());
    let mut fewer = ten(2_000);
    fewer.script = vec![set(5_000, node(10), "rate", "100")];
    let mut run = run(&fewer);
    assert!(run.view().message_streams.is_empty());
    run.seek(secs(4));
    assert!(!run.view().message_streams.is_empty());
}

#[test]
fn a_stream_shows_its_latest_lost_message() {
    let mut scenario = ten(2_000);
    let ends = [node(0), node(10)].map(sim::Target::from);
    scenario.script =
        vec![action_at(9_000, Action::Cut { from: ends[0].clone(), to: ends[1].clone(), both_ways: true })];
    let view = run(&scenario).view();
    assert!(view.lost_messages.len() <= 2, "{} losses", view.lost_messages.len());
    assert!(!view.lost_messages.is_empty());
}
