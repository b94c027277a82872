//! Log shipping.

use super::*;
use crate::server::ship::BATCH_MAX;

/// Returns the index range of each shipment to a backup; an empty one is `(prev + 1, prev)`.
fn shipped(effects: &[MemberEffect], to: ProcessId) -> Vec<(u64, u64)> {
    let span = |message: &Message| match message {
        Message::ShipEntries { prev, entries, .. } => Some((prev.index + 1, prev.index + entries.len() as u64)),
        _ => None,
    };
    sent_to(effects, to).into_iter().filter_map(span).collect()
}

#[test]
fn new_entries_are_pipelined() {
    let mut primary = Harness::primary(PrimaryBackupConfig::default());
    assert_eq!(shipped(&primary.receive_write(1, "7"), B), [(2, 2)]);
    assert_eq!(shipped(&primary.receive_write(2, "8"), B), [(3, 3)]);
    assert_eq!((primary.progress(B).next_index, primary.progress(B).match_index), (4, 1));
}

#[test]
fn periodic_shipping_holds_entries_until_the_timer() {
    let log_shipping_interval = Some(Span::from_millis(200));
    let mut primary = Harness::primary(PrimaryBackupConfig { log_shipping_interval, ..with(AckPolicy::PrimaryOnly) });
    assert_eq!(shipped(&primary.receive_write(1, "7"), B), []);
    primary.receive_write(2, "8");
    let effects = primary.expire(Timer::Heartbeat);
    assert_eq!(shipped(&effects, B), [(2, 1)], "a heartbeat brings nothing new");
    assert_eq!(shipped(&primary.expire(Timer::ShipEntries), B), [(2, 3)]);
}

#[test]
fn messages_respect_the_batch_limit() {
    let mut primary = Harness::primary(with(AckPolicy::PrimaryOnly));
    for seq in 1..=2 * u32::try_from(BATCH_MAX).unwrap() {
        primary.receive_write(seq, "7");
    }
    primary.crash_and_restart();
    primary.receive(B, Message::LogMismatch { epoch: 1, prev_index: 129, conflict_epoch: None, conflict_index: 2 });
    let effects = primary.receive_ack(B, 65);
    assert_eq!(shipped(&effects, B), [(66, 129)]);
}

#[test]
fn probing_skips_back_by_whole_epochs() {
    let goes_back = |log: &[u64], conflict_epoch: Option<u64>, conflict_index: u64| {
        let mut backup = Harness::backup_with(PrimaryBackupConfig::default(), log, 0);
        backup.receive(M, Message::AppointPrimary { epoch: 9, in_sync: members("B") });
        let prev_index = log.len() as u64;
        let effects = backup.receive(C, Message::LogMismatch { epoch: 9, prev_index, conflict_epoch, conflict_index });
        shipped(&effects, C)[0].0
    };
    assert_eq!(goes_back(&[1, 1, 1], None, 2), 2, "its log is too short");
    assert_eq!(goes_back(&[1, 2, 2, 3], Some(2), 2), 4, "past the last entry of an epoch that both have");
    assert_eq!(goes_back(&[1, 3, 3, 3], Some(2), 2), 2, "before all of an epoch that only the backup has");
}

#[test]
fn a_late_rejection_does_not_lower_the_match_index() {
    let mut primary = Harness::primary(PrimaryBackupConfig::default());
    primary.receive_write(1, "7");
    primary.receive_ack(B, 2);
    let effects =
        primary.receive(B, Message::LogMismatch { epoch: 1, prev_index: 1, conflict_epoch: None, conflict_index: 1 });
    assert_eq!(shipped(&effects, B), []);
    assert_eq!(primary.progress(B).match_index, 2);
}

#[test]
fn unanswered_entries_are_resent_on_the_second_heartbeat() {
    let mut primary = Harness::primary(PrimaryBackupConfig::default());
    primary.receive_write(1, "7");
    assert_eq!(shipped(&primary.expire(Timer::Heartbeat), B), [(2, 1)]);
    assert_eq!(shipped(&primary.expire(Timer::Heartbeat), B), [(2, 2)]);
}

#[test]
fn an_ack_past_the_end_of_the_log_is_capped() {
    let mut primary = Harness::primary(with(AckPolicy::OneBackup));
    primary.receive_ack(B, 99);
    assert_eq!((primary.progress(B).match_index, primary.progress(B).next_index, primary.commit()), (1, 2, 1));
}

#[test]
fn ignores_replies_from_an_earlier_epoch() {
    let mut backup = Harness::backup_with(with(AckPolicy::OneBackup), &[1], 0);
    backup.receive(M, Message::AppointPrimary { epoch: 2, in_sync: members("ABC") });
    backup.receive(C, Message::EntriesStored { epoch: 1, match_index: 2 });
    assert_eq!((backup.progress(C).match_index, backup.commit()), (0, 0));
}
