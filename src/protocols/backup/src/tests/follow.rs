//! Backups: storing, rejecting and removing entries.

use super::*;

/// Ships `new` after `prev` to B, whose entries have the epochs in `log`. Returns B's resulting log and its reply.
fn ships(config: PrimaryBackupConfig, log: &[u64], epoch: u64, prev: (u64, u64), new: &[u64]) -> (Vec<u64>, Message) {
    let mut backup = Harness::backup_with(config, log, 0);
    let effects = backup.receive_entries(C, epoch, prev, no_ops(new), 0);
    let answers = sent_to(&effects, C);
    assert_eq!(answers.len(), 1, "one answer: {effects:?}");
    (backup.log(), answers[0].clone())
}

#[test]
fn stores_matching_entries_and_acknowledges_only_those() {
    let usual = PrimaryBackupConfig::default;
    let stored = |through| Message::EntriesStored { epoch: 2, match_index: through };
    assert_eq!(ships(usual(), &[1, 1], 2, (1, 2), &[2]), (vec![1, 1, 2], stored(3)));
    assert_eq!(ships(usual(), &[1, 1], 2, (1, 1), &[1, 2]), (vec![1, 1, 2], stored(3)));
    assert_eq!(ships(usual(), &[1, 1, 1], 2, (1, 1), &[1]), (vec![1, 1, 1], stored(2)));
    assert_eq!(ships(usual(), &[1, 1, 1], 2, (1, 1), &[]), (vec![1, 1, 1], stored(1)));
    assert_eq!(ships(usual(), &[1, 1, 1], 2, (1, 1), &[2]), (vec![1, 2], stored(2)));
}

#[test]
fn rejects_a_gap_or_conflict_with_a_retry_hint() {
    let usual = PrimaryBackupConfig::default;
    let differs = |prev, conflict, first| Message::LogMismatch {
        epoch: 3,
        prev_index: prev,
        conflict_epoch: conflict,
        conflict_index: first,
    };
    assert_eq!(ships(usual(), &[1, 1], 3, (3, 5), &[3]), (vec![1, 1], differs(5, None, 3)));
    assert_eq!(ships(usual(), &[1, 2, 2], 3, (3, 3), &[3]), (vec![1, 2, 2], differs(3, Some(2), 2)));
}

#[test]
fn truncates_divergent_entries_and_rebuilds_the_store() {
    let mut backup = Harness::backup(with(AckPolicy::PrimaryOnly));
    let entry = |epoch, seq, value: &str| Entry::client_op(epoch, id(seq), put(value));
    backup.receive_entries(A, 1, (0, 0), vec![Entry::no_op(1), entry(1, 1, "7"), entry(1, 2, "8")], 3);
    assert_eq!(backup.server().volatile.state_machine.value("x"), Some("8"));
    let effects = backup.receive_entries(C, 2, (1, 2), vec![Entry::no_op(2)], 2);
    assert!(notes(&effects).contains(&&Note::TruncatesLog { primary: C, first_index: 3, last_index: 3, epoch: 1 }));
    assert_eq!((backup.log(), backup.commit()), (vec![1, 1, 2], 2));
    assert_eq!(backup.server().volatile.state_machine.value("x"), Some("7"), "entry 3 was applied, and is undone");
}

#[test]
fn a_backup_that_discards_its_log_is_ineligible_until_resynced() {
    let discards =
        || PrimaryBackupConfig { rejoin_policy: RejoinPolicy::DiscardLogAndResync, ..PrimaryBackupConfig::default() };
    let (log, answer) = ships(discards(), &[1, 1, 1], 2, (1, 2), &[2]);
    assert_eq!(
        (log, answer),
        (vec![], Message::LogMismatch { epoch: 2, prev_index: 2, conflict_epoch: None, conflict_index: 1 })
    );

    let mut backup = Harness::backup_with(discards(), &[1, 1, 1], 0);
    backup.receive_entries(C, 2, (2, 3), no_ops(&[2]), 0);
    assert!(backup.disk.resyncing && backup.log().is_empty(), "what stands before the entries is another's");
    let entries = no_ops(&[1, 1]).into();
    backup.receive(
        C,
        Message::ShipEntries { epoch: 2, prev: LogPosition::default(), entries, commit_index: 0, last_index: 3 },
    );
    backup.crash_and_restart();
    assert!(backup.disk.resyncing, "half of it does not do, and a crash does not make it whole");
    let report = backup.receive(M, Message::QueryLogPosition { epoch: 2 });
    let last = LogPosition { epoch: 1, index: 2 };
    assert_eq!(sent_to(&report, M), [&Message::ReportLogPosition { epoch: 2, last_position: last, resyncing: true }]);
    let effects = backup.receive_entries(C, 2, (1, 2), no_ops(&[2]), 0);
    assert!(notes(&effects).contains(&&Note::FinishesResync { last_position: LogPosition { epoch: 2, index: 3 } }));
    assert!(!backup.disk.resyncing);
}

#[test]
fn a_backup_that_keeps_its_tail_appends_after_what_the_primary_lacks() {
    let keeps = || breaking(BrokenBackupRules { keep_diverged_tail: true, ..BrokenBackupRules::default() });
    let (log, answer) = ships(keeps(), &[1, 1, 1], 2, (1, 2), &[2, 2]);
    assert_eq!((log, answer), (vec![1, 1, 1, 2], Message::EntriesStored { epoch: 2, match_index: 4 }));
    let (log, _) = ships(keeps(), &[1, 1, 1], 2, (2, 3), &[2]);
    assert_eq!(log, [1, 1, 1, 2]);
}

#[test]
fn commits_no_further_than_the_shipped_entries() {
    let backup = Harness::backup_with(PrimaryBackupConfig::default(), &[1, 1, 1], 9);
    assert_eq!(backup.commit(), 3);
    let mut backup = Harness::backup_with(PrimaryBackupConfig::default(), &[1, 1, 1], 0);
    backup.receive_entries(A, 1, (1, 1), Vec::new(), 3);
    assert_eq!(backup.commit(), 1, "entries 2 and 3 may not be the primary's");
}

#[test]
fn rejects_and_notifies_a_stale_primary() {
    let mut backup = Harness::backup_with(PrimaryBackupConfig::default(), &[1], 0);
    backup.receive(M, Message::QueryLogPosition { epoch: 2 });
    assert_eq!((backup.epoch().number, backup.epoch().primary), (2, None));
    let effects = backup.receive_entries(A, 1, (1, 1), no_ops(&[1]), 0);
    assert_eq!(sent_to(&effects, A), [&Message::StaleEpoch { epoch: 2 }]);
    let late = backup.receive(M, Message::AppointPrimary { epoch: 1, in_sync: members("B") });
    assert_eq!(sent_to(&late, M), [&Message::StaleEpoch { epoch: 2 }]);
    assert_eq!(backup.log(), [1]);
    backup.crash_and_restart();
    assert_eq!(backup.epoch().number, 2, "it is on disk");
}

#[test]
fn accepts_any_primary_without_fencing() {
    let mut backup = Harness::backup_with(
        PrimaryBackupConfig { fence_stale_primaries: false, ..PrimaryBackupConfig::default() },
        &[1],
        0,
    );
    backup.receive(M, Message::QueryLogPosition { epoch: 2 });
    backup.receive_entries(C, 2, (1, 1), no_ops(&[2]), 0);
    assert_eq!(backup.log(), [1, 2]);
    backup.receive_entries(A, 1, (1, 1), no_ops(&[1, 1]), 0);
    assert_eq!(backup.log(), [1, 1, 1]);
}

#[test]
fn serves_reads_only_if_enabled() {
    let mut backup =
        Harness::backup(PrimaryBackupConfig { backups_serve_reads: true, ..PrimaryBackupConfig::default() });
    let entry = Entry::client_op(1, id(1), put("7"));
    backup.receive_entries(A, 1, (0, 0), vec![Entry::no_op(1), entry], 1);
    assert_eq!(replies(&backup.receive(CLIENT, read(2))), [(2, Outcome::Value(None))], "entry 2 is not applied");
    backup.receive_entries(A, 1, (1, 2), Vec::new(), 2);
    assert_eq!(replies(&backup.receive(CLIENT, read(3))), [(3, Outcome::Value(Some("7".into())))]);
    assert_eq!(replies(&backup.receive_write(4, "8")), [], "writes go to the primary");

    let mut backup = Harness::backup(PrimaryBackupConfig::default());
    let effects = backup.receive(CLIENT, read(1));
    assert_eq!(sent_to(&effects, CLIENT), [&Message::NotPrimary { id: id(1), primary: Some(A), epoch: 1 }]);
}

#[test]
fn a_wiped_server_is_eligible_again_after_a_resync() {
    let mut backup = Harness::backup_with(PrimaryBackupConfig::default(), &[1, 1], 2);
    backup.disk = DiskState::default();
    backup.crash_and_restart();
    for heard_of in [0, 2] {
        backup.receive(C, Message::StaleEpoch { epoch: heard_of });
        backup.receive(M, Message::AppointPrimary { epoch: heard_of.max(1), in_sync: members("B") });
        assert!(!backup.server().is_primary(), "that was said to who it was before");
    }
    let report = |backup: &mut Harness, epoch| {
        let effects = backup.receive(M, Message::QueryLogPosition { epoch });
        let reports = sent(&effects);
        let [(M, Message::ReportLogPosition { resyncing: copying, .. })] = reports[..] else { panic!("{reports:?}") };
        *copying
    };
    let asks_anew = backup.receive(M, Message::QueryLogPosition { epoch: 2 });
    assert_eq!(sent(&asks_anew), [(M, &Message::StaleEpoch { epoch: 3 })], "what it said before does not count");
    assert!(report(&mut backup, 4));
    backup.receive_entries(A, 4, (0, 0), vec![Entry::no_op(1), Entry::no_op(1), Entry::no_op(4)], 2);
    assert!(!report(&mut backup, 5));
}

#[test]
fn a_wiped_server_accepts_no_entries_until_the_monitor_supplies_the_epoch() {
    let mut backup = Harness::backup_with(PrimaryBackupConfig::default(), &[1, 1], 2);
    backup.disk = DiskState::default();
    backup.crash_and_restart();
    // A stale primary does not know it is stale, so its messages say nothing about the current epoch.
    backup.receive(A, Message::StaleEpoch { epoch: 2 });
    let effects = backup.receive_entries(A, 2, (0, 0), no_ops(&[1, 2]), 2);
    let asks = Message::ReportLogPosition { epoch: 0, last_position: LogPosition::default(), resyncing: true };
    assert_eq!(sent(&effects), [(M, &asks)]);
    backup.receive(M, Message::StaleEpoch { epoch: 3 });
    let effects = backup.receive_entries(A, 2, (0, 0), no_ops(&[1, 2]), 2);
    assert_eq!(sent_to(&effects, A), [&Message::StaleEpoch { epoch: 3 }]);
    backup.receive_entries(C, 3, (0, 0), no_ops(&[1, 3]), 2);
    assert!(!backup.disk.resyncing);
}
