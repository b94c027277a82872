//! Hunting through primary–backup replication: with careful settings nothing is found, whatever else they are, and each
//! careless one and each broken rule is found out.

use check::hunt::{Judge, Kind, Mix, Options, judge};
use model::op::OpKind;
use model::scenario::ClientConfig;
use model::testing::{self, writer};
use protocol_backup::{AckPolicy, BrokenBackupRules, PrimaryBackupConfig, PromotionPolicy, RejoinPolicy};
use registry::{ProtocolConfig, Scenario};
use sim::{Span, Time};

use crate::common::found;

/// Three servers, the monitor, and two clients that do all that clients do.
fn cluster(config: PrimaryBackupConfig) -> Scenario {
    let client =
        |name: &str, every, does: &[OpKind]| ClientConfig { op_kinds: does.to_vec(), ..writer(name, every, 1_000) };
    let clients = vec![
        client("c1", 110, &[OpKind::Put, OpKind::Append, OpKind::Get]),
        client("c2", 170, &[OpKind::Append, OpKind::Cas, OpKind::Delete]),
    ];
    Scenario { seed: 0, ..testing::scenario(ProtocolConfig::Backup(config), "ABCM".chars(), clients, Time(30_000_000)) }
}

fn options(seeds: u64, judge: Judge) -> Options {
    Options { seeds: 0..seeds, until: Time(30_000_000), jobs: 2, judge, ..Options::default() }
}

#[track_caller]
fn breaks_nothing(config: PrimaryBackupConfig, options: &Options) {
    let told = format!("{config:?}");
    let found = found(&cluster(config), options);
    assert_eq!(found.map(|found| (found.seed, found.shrunk_broken)), None, "{told}");
}

/// Breaks this promise within so many seeds, and in a run that replays.
#[track_caller]
fn breaks(promise: &str, seeds: u64, config: PrimaryBackupConfig) {
    let told = format!("{config:?}");
    let judge = Judge { promise: Some(promise.to_owned()), ..Judge::default() };
    let found = found(&cluster(config), &options(seeds, judge.clone()));
    let found = found.unwrap_or_else(|| panic!("{promise}: nothing in {seeds} seeds: {told}"));
    println!("{promise}: seed {}, {} actions", found.seed, found.shrunk.script.len());
    assert_eq!(found.shrunk_broken.promise, promise, "{told}");
    assert!(found.shrunk.script.len() <= 6, "{told}: it is shrunk: {:#?}", found.shrunk.script);
    let again = judge.judge(&found.shrunk).expect("what is found can be run").broken;
    assert!(again.is_some(), "{told}: it replays");
}

/// Settings that differ in who has to have a write, and each in whatever else keeps it.
fn careful() -> Vec<PrimaryBackupConfig> {
    let usual = PrimaryBackupConfig::default;
    let every = |ms| Some(Span::from_millis(ms));
    let resync = || PrimaryBackupConfig { rejoin_policy: RejoinPolicy::DiscardLogAndResync, ..usual() };
    vec![
        usual(),
        PrimaryBackupConfig { promotion_policy: PromotionPolicy::FirstToReply, backups_serve_reads: true, ..resync() },
        PrimaryBackupConfig { log_shipping_interval: every(120), ..usual() },
        PrimaryBackupConfig { ack_policy: AckPolicy::OneBackup, ..usual() },
        PrimaryBackupConfig { ack_policy: AckPolicy::OneBackup, log_shipping_interval: every(80), ..resync() },
        PrimaryBackupConfig { ack_policy: AckPolicy::PrimaryOnly, log_shipping_interval: every(300), ..resync() },
    ]
}

#[test]
fn with_careful_settings_nothing_breaks_and_the_cluster_recovers() {
    for config in careful() {
        breaks_nothing(
            config,
            &options(testing::seeds(100).end, Judge { live: Some(Span::from_secs(5)), ..Judge::default() }),
        );
    }
}

#[test]
fn each_careless_setting_loses_an_acknowledged_write() {
    let usual = PrimaryBackupConfig::default;
    for config in [
        PrimaryBackupConfig { ack_policy: AckPolicy::PrimaryOnly, allow_unclean_failover: true, ..usual() },
        PrimaryBackupConfig { allow_unclean_failover: true, ..usual() },
        PrimaryBackupConfig {
            ack_policy: AckPolicy::OneBackup,
            promotion_policy: PromotionPolicy::FirstToReply,
            ..usual()
        },
        PrimaryBackupConfig {
            ack_policy: AckPolicy::OneBackup,
            semi_sync_timeout: Some(Span::from_millis(300)),
            ..usual()
        },
        PrimaryBackupConfig { fence_stale_primaries: false, ..usual() },
    ] {
        breaks("Durability", 400, config);
    }
}

#[test]
fn each_broken_rule_breaks_its_promise() {
    let broken =
        |ack_policy, broken_rules| PrimaryBackupConfig { ack_policy, broken_rules, ..PrimaryBackupConfig::default() };
    let kept = BrokenBackupRules::default;
    for (promise, config) in [
        ("Durability", broken(AckPolicy::AllInSync, BrokenBackupRules { ack_before_replication: true, ..kept() })),
        ("Copies", broken(AckPolicy::AllInSync, BrokenBackupRules { ack_before_replication: true, ..kept() })),
        ("Copies", broken(AckPolicy::OneBackup, BrokenBackupRules { ack_before_replication: true, ..kept() })),
        ("Durability", broken(AckPolicy::OneBackup, BrokenBackupRules { promote_stalest_server: true, ..kept() })),
        ("One primary", broken(AckPolicy::AllInSync, BrokenBackupRules { reuse_epoch_on_failover: true, ..kept() })),
        ("Log agreement", broken(AckPolicy::AllInSync, BrokenBackupRules { keep_diverged_tail: true, ..kept() })),
        ("At most once", broken(AckPolicy::AllInSync, BrokenBackupRules { apply_duplicate_ops: true, ..kept() })),
    ] {
        breaks(promise, 50, config);
    }
}

/// Disks that forget and lie, no fencing, and every rule broken: promises break, and nothing else does.
#[test]
fn whatever_is_done_to_it_no_run_panics() {
    let judge = Judge { promise: Some(judge::NEVER_PANICS.to_owned()), ..Judge::default() };
    let options = Options { mix: Mix::of(Kind::all()), faults: 100, ..options(testing::seeds(120).end, judge) };
    let rules = BrokenBackupRules {
        ack_before_replication: true,
        promote_stalest_server: true,
        reuse_epoch_on_failover: true,
        keep_diverged_tail: true,
        apply_duplicate_ops: true,
    };
    let usual = PrimaryBackupConfig::default;
    let unclean = || PrimaryBackupConfig { allow_unclean_failover: true, ..usual() };
    let broken = || PrimaryBackupConfig { broken_rules: rules.clone(), ..unclean() };
    let (semi_sync_timeout, rejoin_policy) = (Some(Span::from_millis(100)), RejoinPolicy::DiscardLogAndResync);
    for config in [
        usual(),
        PrimaryBackupConfig { fence_stale_primaries: false, ..usual() },
        PrimaryBackupConfig {
            fence_stale_primaries: false,
            ack_policy: AckPolicy::PrimaryOnly,
            rejoin_policy,
            ..unclean()
        },
        PrimaryBackupConfig { ack_policy: AckPolicy::OneBackup, semi_sync_timeout, ..broken() },
        PrimaryBackupConfig { fence_stale_primaries: false, backups_serve_reads: true, ..broken() },
    ] {
        breaks_nothing(config, &options);
    }
}
