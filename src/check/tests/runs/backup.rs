//! Hunts in primary–backup replication. Safe settings survive, and every unsafe setting or broken rule is caught.

use check::hunt::{FaultKind, FaultMix, HuntOptions, RunChecker, checker};
use model::op::OpKind;
use model::scenario::ClientConfig;
use model::testing::{self, writer};
use protocol_backup::{AckPolicy, BrokenBackupRules, PrimaryBackupConfig, PromotionPolicy, RejoinPolicy};
use registry::{ProtocolConfig, Scenario};
use sim::{Span, Time};

use crate::common::find_failure;

/// Three servers, the monitor, and two clients that between them use every key-value operation.
fn cluster(config: PrimaryBackupConfig) -> Scenario {
    let client = |name: &str, interval_ms, op_kinds: &[OpKind]| ClientConfig {
        op_kinds: op_kinds.to_vec(),
        ..writer(name, interval_ms, 1_000)
    };
    let clients = vec![
        client("c1", 110, &[OpKind::Put, OpKind::Append, OpKind::Get]),
        client("c2", 170, &[OpKind::Append, OpKind::Cas, OpKind::Delete]),
    ];
    Scenario { seed: 0, ..testing::scenario(ProtocolConfig::Backup(config), "ABCM".chars(), clients, Time(30_000_000)) }
}

fn options(seeds: u64, checker: RunChecker) -> HuntOptions {
    HuntOptions { seeds: 0..seeds, until: Time(30_000_000), jobs: 2, checker, ..HuntOptions::default() }
}

#[track_caller]
fn assert_no_failure(config: PrimaryBackupConfig, options: &HuntOptions) {
    let context = format!("{config:?}");
    let failure = find_failure(&cluster(config), options);
    assert_eq!(failure.map(|failure| (failure.seed, failure.shrunk_broken)), None, "{context}");
}

/// Asserts that a hunt breaks the promise within `seeds` seeds, and that the shrunk run reproduces it.
#[track_caller]
fn assert_breaks(promise: &str, seeds: u64, config: PrimaryBackupConfig) {
    let context = format!("{config:?}");
    let checker = RunChecker { only_promise: Some(promise.to_owned()), ..RunChecker::default() };
    let failure = find_failure(&cluster(config), &options(seeds, checker.clone()));
    let failure = failure.unwrap_or_else(|| panic!("{promise}: no failure in {seeds} seeds: {context}"));
    println!("{promise}: seed {}, {} actions", failure.seed, failure.shrunk.script.len());
    assert_eq!(failure.shrunk_broken.promise, promise, "{context}");
    assert!(
        failure.shrunk.script.len() <= 6,
        "{context}: too many actions after shrinking: {:#?}",
        failure.shrunk.script
    );
    let replayed = checker.check(&failure.shrunk).expect("the shrunk scenario is valid").broken;
    assert!(replayed.is_some(), "{context}: the shrunk scenario should still fail");
}

/// Returns safe configurations that cover every acknowledgement policy.
fn safe_configs() -> Vec<PrimaryBackupConfig> {
    let default = PrimaryBackupConfig::default;
    let interval = |ms| Some(Span::from_millis(ms));
    let resync = || PrimaryBackupConfig { rejoin_policy: RejoinPolicy::DiscardLogAndResync, ..default() };
    vec![
        default(),
        PrimaryBackupConfig { promotion_policy: PromotionPolicy::FirstToReply, backups_serve_reads: true, ..resync() },
        PrimaryBackupConfig { log_shipping_interval: interval(120), ..default() },
        PrimaryBackupConfig { ack_policy: AckPolicy::OneBackup, ..default() },
        PrimaryBackupConfig { ack_policy: AckPolicy::OneBackup, log_shipping_interval: interval(80), ..resync() },
        PrimaryBackupConfig { ack_policy: AckPolicy::PrimaryOnly, log_shipping_interval: interval(300), ..resync() },
    ]
}

#[test]
fn safe_settings_keep_every_promise_and_recover() {
    for config in safe_configs() {
        assert_no_failure(
            config,
            &options(
                testing::seeds(100).end,
                RunChecker { recovery_time: Some(Span::from_secs(5)), ..RunChecker::default() },
            ),
        );
    }
}

#[test]
fn each_unsafe_setting_loses_an_acknowledged_write() {
    let default = PrimaryBackupConfig::default;
    for config in [
        PrimaryBackupConfig { ack_policy: AckPolicy::PrimaryOnly, allow_unclean_failover: true, ..default() },
        PrimaryBackupConfig { allow_unclean_failover: true, ..default() },
        PrimaryBackupConfig {
            ack_policy: AckPolicy::OneBackup,
            promotion_policy: PromotionPolicy::FirstToReply,
            ..default()
        },
        PrimaryBackupConfig {
            ack_policy: AckPolicy::OneBackup,
            semi_sync_timeout: Some(Span::from_millis(300)),
            ..default()
        },
        PrimaryBackupConfig { fence_stale_primaries: false, ..default() },
    ] {
        assert_breaks("Durability", 400, config);
    }
}

#[test]
fn each_broken_rule_breaks_its_promise() {
    let broken =
        |ack_policy, broken_rules| PrimaryBackupConfig { ack_policy, broken_rules, ..PrimaryBackupConfig::default() };
    let intact = BrokenBackupRules::default;
    for (promise, config) in [
        ("Durability", broken(AckPolicy::AllInSync, BrokenBackupRules { ack_before_replication: true, ..intact() })),
        (
            "Replication before ack",
            broken(AckPolicy::AllInSync, BrokenBackupRules { ack_before_replication: true, ..intact() }),
        ),
        (
            "Replication before ack",
            broken(AckPolicy::OneBackup, BrokenBackupRules { ack_before_replication: true, ..intact() }),
        ),
        ("Durability", broken(AckPolicy::OneBackup, BrokenBackupRules { promote_stalest_server: true, ..intact() })),
        ("One primary", broken(AckPolicy::AllInSync, BrokenBackupRules { reuse_epoch_on_failover: true, ..intact() })),
        ("Log agreement", broken(AckPolicy::AllInSync, BrokenBackupRules { keep_diverged_tail: true, ..intact() })),
        ("At most once", broken(AckPolicy::AllInSync, BrokenBackupRules { apply_duplicate_ops: true, ..intact() })),
    ] {
        assert_breaks(promise, 50, config);
    }
}

/// With wiped disks, lying fsyncs, no fencing and every rule broken, invariants may fail but the code must not panic.
#[test]
fn no_combination_of_faults_and_broken_rules_panics() {
    let checker = RunChecker { only_promise: Some(checker::NEVER_PANICS.to_owned()), ..RunChecker::default() };
    let options = HuntOptions {
        mix: FaultMix::from_kinds(FaultKind::all()),
        faults_max: 100,
        ..options(testing::seeds(120).end, checker)
    };
    let rules = BrokenBackupRules {
        ack_before_replication: true,
        promote_stalest_server: true,
        reuse_epoch_on_failover: true,
        keep_diverged_tail: true,
        apply_duplicate_ops: true,
    };
    let default = PrimaryBackupConfig::default;
    let unclean = || PrimaryBackupConfig { allow_unclean_failover: true, ..default() };
    let broken = || PrimaryBackupConfig { broken_rules: rules.clone(), ..unclean() };
    let semi_sync_timeout = Some(Span::from_millis(100));
    let rejoin_policy = RejoinPolicy::DiscardLogAndResync;
    for config in [
        default(),
        PrimaryBackupConfig { fence_stale_primaries: false, ..default() },
        PrimaryBackupConfig {
            fence_stale_primaries: false,
            ack_policy: AckPolicy::PrimaryOnly,
            rejoin_policy,
            ..unclean()
        },
        PrimaryBackupConfig { ack_policy: AckPolicy::OneBackup, semi_sync_timeout, ..broken() },
        PrimaryBackupConfig { fence_stale_primaries: false, backups_serve_reads: true, ..broken() },
    ] {
        assert_no_failure(config, &options);
    }
}
