//! Each breakable rule and the invariant that it protects.

use super::*;
use crate::BrokenAppRules;

/// Checks the invariants violated under these faults when Ann orders at 100 ms and Bob at 200 ms.
fn check(config: AppConfig, faults: Vec<At>, breaks: &[&'static str]) {
    let mut scenario = shop(config);
    scenario.clients.push(client("Bob"));
    let mut script = vec![(100, order_by(&scenario, 0)), (200, order_by(&scenario, 1))];
    script.extend(faults);
    let run = run(scenario, script);
    assert_eq!(broken_invariants(&run), breaks);
}

/// Runs the same scenario with the rule broken and with it followed.
fn breaks(rule: fn(&mut BrokenAppRules), config: AppConfig, faults: &[At], invariant: &'static str) {
    let mut rules = BrokenAppRules::default();
    check(AppConfig { broken_rules: rules.clone(), ..config.clone() }, faults.to_vec(), &[]);
    rule(&mut rules);
    check(AppConfig { broken_rules: rules, ..config }, faults.to_vec(), &[invariant]);
}

#[test]
fn an_answer_before_the_commit_loses_an_acknowledged_order() {
    let lost = [(115, lose("statement"))];
    breaks(|rules| rules.ack_before_commit = true, without_retries(), &lost, "No acknowledged order is lost");
}

#[test]
fn a_database_that_forgets_its_keys_duplicates_an_order() {
    let crash = Action::Crash(target(DATABASE));
    let restart = Action::Restart(target(DATABASE));
    let faults = [(140, lose("reply")), (250, crash), (300, restart)];
    breaks(|rules| rules.volatile_dedup_keys = true, AppConfig::default(), &faults, "At most once");
}

#[test]
fn a_new_key_per_attempt_defeats_deduplication() {
    let lost = [(140, lose("reply"))];
    breaks(|rules| rules.new_dedup_key_per_try = true, AppConfig::default(), &lost, "At most once");
}

#[test]
fn retries_without_keys_violate_at_most_once() {
    check(without_keys(), vec![(140, lose("reply"))], &["At most once"]);
    check(without_keys(), vec![(105, lose("request"))], &[]);
}

#[test]
fn a_timeout_reported_as_a_failure_may_still_commit() {
    let lost = [(127, lose("result"))];
    breaks(|rules| rules.report_timeout_as_failure = true, without_retries(), &lost, "No effect after failure");
    // The commit may also come after the failure is reported.
    let stall = [(115, Action::Pause(target(DATABASE))), (900, Action::Resume(target(DATABASE)))];
    breaks(|rules| rules.report_timeout_as_failure = true, without_retries(), &stall, "No effect after failure");
}

#[test]
fn a_mixed_up_result_acknowledges_a_lost_order() {
    // Ann's statement is delayed, so its result arrives while Bob's order has the connection. Bob's statement is lost.
    let statement =
        |index| MessageSelector::Matching { kind: Some("statement".to_owned()), from: None, to: None, index };
    let held = Action::DelayMessage { selector: statement(0), delay: Span::from_millis(210) };
    let config = AppConfig { connection_pool_size: 1, database_timeout: Span::from_millis(180), ..without_retries() };
    let faults = [(115, held), (295, Action::DropMessage(statement(1)))];
    breaks(|rules| rules.accept_mismatched_results = true, config, &faults, "No acknowledged order is lost");
}

#[test]
fn requests_that_share_a_variable_create_a_phantom_order() {
    let mut scenario = shop(AppConfig {
        broken_rules: BrokenAppRules { requests_share_state: true, ..BrokenAppRules::default() },
        ..with_dependency(LookupSchedule::EachRequest, None)
    });
    scenario.clients.push(client("Bob"));
    let wants = |id: u8, value: &str| Action::Request {
        to: ProcessId(id).into(),
        op: Op::Append { key: "cart".to_owned(), value: value.to_owned() },
    };
    let script = || vec![(100, wants(3, "tea")), (105, wants(4, "salt"))];
    let shared = run(scenario.clone(), script());
    assert_eq!(broken_invariants(&shared), ["No phantom order"]);
    assert_eq!(rows(&shared), ["cart + salt", "cart + salt"]);
    let StandaloneConfig(config) = &mut scenario.protocol;
    config.broken_rules.requests_share_state = false;
    let run = run(scenario, script());
    assert_eq!(broken_invariants(&run), Vec::<&str>::new());
    assert_eq!(rows(&run), ["cart + tea", "cart + salt"]);
}

#[test]
fn without_a_limit_a_service_uses_more_connections_than_it_may() {
    let config = AppConfig { connection_pool_size: 1, ..without_retries() };
    let stall = [(50, Action::Pause(target(DATABASE))), (220, Action::Resume(target(DATABASE)))];
    breaks(|rules| rules.no_pool_limit = true, config, &stall, "Pool limit");
}

#[test]
fn data_lost_by_the_disk_is_detected() {
    let crash = [
        (50, Action::SetFsync { target: target(DATABASE), is_lying: true }),
        (400, Action::Crash(target(DATABASE))),
        (500, Action::Restart(target(DATABASE))),
    ];
    check(AppConfig::default(), crash.to_vec(), &["No acknowledged order is lost"]);
}

#[test]
fn every_order_that_was_acknowledged_outlasts_a_crash() {
    let crash = [(130, Action::Crash(target(DATABASE))), (180, Action::Restart(target(DATABASE)))];
    let scenario = shop(AppConfig::default());
    let mut script = vec![(100, order(&scenario))];
    script.extend(crash);
    let run = run(scenario, script);
    assert_eq!((rows(&run), broken_invariants(&run)), (vec![TEA.to_owned()], Vec::<&str>::new()));
    assert!(has_event(&run, "DB starts for the second time, and recovers from its disk"));
}
