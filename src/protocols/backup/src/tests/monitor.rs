//! The monitor: queries, promotions, and the cases in which it waits.

use super::*;

/// Returns a monitor whose failover timer has fired.
fn in_failover(config: PrimaryBackupConfig) -> Harness {
    let mut monitor = Harness::of(M, config);
    let effects = monitor.expire(Timer::FailoverTimeout);
    let asked: Vec<ProcessId> = sent(&effects).into_iter().map(|(to, _)| to).collect();
    assert_eq!(asked, [A, B, C], "it asks all, the silent one too");
    monitor
}

impl Harness {
    /// Delivers a report of a log that ends at (epoch, index). Returns the server that the monitor appoints, if any.
    fn reports(&mut self, from: ProcessId, last: (u64, u64)) -> Option<ProcessId> {
        self.reports_copying(from, last, false)
    }

    fn reports_copying(&mut self, from: ProcessId, last: (u64, u64), copying: bool) -> Option<ProcessId> {
        let (epoch, last) = (self.epoch().number, LogPosition { epoch: last.0, index: last.1 });
        appointed(&self.receive(from, Message::ReportLogPosition { epoch, last_position: last, resyncing: copying }))
    }

    fn decides(&mut self) -> Option<ProcessId> {
        appointed(&self.expire(Timer::LogPositionQueryTimeout))
    }
}

fn appointed(effects: &[MemberEffect]) -> Option<ProcessId> {
    sent(effects).into_iter().find(|(_, message)| matches!(message, Message::AppointPrimary { .. })).map(|(to, _)| to)
}

#[test]
fn failover_persists_its_new_epoch_before_announcing_it() {
    let monitor = in_failover(PrimaryBackupConfig::default());
    assert_eq!((monitor.epoch().number, monitor.epoch().primary), (2, None));
    let same = BrokenBackupRules { reuse_epoch_on_failover: true, ..BrokenBackupRules::default() };
    assert_eq!(in_failover(breaking(same)).epoch().number, 1);
}

#[test]
fn a_heartbeat_keeps_the_primary_and_tells_it_of_its_latest_epoch() {
    let mut monitor = Harness::of(M, PrimaryBackupConfig::default());
    let beat = |epoch, letters| Message::HeartbeatToMonitor { epoch, in_sync: members(letters) };
    let effects = monitor.receive(A, beat(1, "ABC"));
    assert!(sent(&effects).is_empty(), "nothing has changed");
    let effects = monitor.receive(A, beat(1, "AB"));
    let appointment = Message::AppointPrimary { epoch: 2, in_sync: members("AB") };
    assert_eq!(sent(&effects), [(A, &appointment)]);
    let effects = monitor.receive(A, beat(1, "A"));
    assert_eq!(sent(&effects), [(A, &appointment)], "it has not heard of it");
    let effects = monitor.receive(B, beat(1, "ABC"));
    assert_eq!(sent(&effects), [(B, &Message::StaleEpoch { epoch: 2 })], "B is not primary");
}

#[test]
fn with_ack_all_one_in_sync_report_is_enough() {
    let mut monitor = Harness::of(M, PrimaryBackupConfig::default());
    monitor.receive(A, Message::HeartbeatToMonitor { epoch: 1, in_sync: members("AB") });
    monitor.expire(Timer::FailoverTimeout);
    assert_eq!(monitor.reports(C, (1, 9)), None);
    assert_eq!(monitor.decides(), None, "C is not in sync");
    monitor.reports(B, (1, 8));
    assert_eq!(monitor.decides(), Some(B));
    assert_eq!(monitor.epoch().in_sync_servers, members("B"), "the others have yet to catch up");
}

#[test]
fn failover_removes_only_the_failed_primary_and_wiped_servers() {
    let mut monitor = in_failover(PrimaryBackupConfig::default());
    monitor.reports(B, (1, 8));
    assert_eq!(monitor.decides(), Some(B));
    let in_sync = monitor.epoch().in_sync_servers;
    assert_eq!(in_sync, members("BC"), "C has all that was acknowledged, though it has not said so yet");
    let mut monitor = in_failover(PrimaryBackupConfig::default());
    monitor.reports(A, (1, 9));
    monitor.reports_copying(C, (0, 0), true);
    assert_eq!(monitor.decides(), Some(A));
    assert_eq!(monitor.epoch().in_sync_servers, members("AB"));
}

#[test]
fn promotes_despite_wiped_disks_once_all_have_reported() {
    let mut monitor = Harness::of(M, PrimaryBackupConfig::default());
    monitor.receive(A, Message::HeartbeatToMonitor { epoch: 1, in_sync: members("A") });
    monitor.expire(Timer::FailoverTimeout);
    monitor.reports(B, (1, 8));
    monitor.reports(C, (1, 7));
    assert_eq!(monitor.decides(), None, "A may have more");
    assert_eq!(monitor.reports_copying(A, (0, 0), true), Some(B), "A has nothing, and nobody else will answer");
    assert_eq!(monitor.epoch().in_sync_servers, members("B"));
}

#[test]
fn with_ack_one_all_but_one_must_report() {
    let mut monitor = in_failover(with(AckPolicy::OneBackup));
    monitor.reports(B, (1, 8));
    let effects = monitor.expire(Timer::LogPositionQueryTimeout);
    assert_eq!(notes(&effects), [&Note::AwaitsMoreLogPositions { received: 1, required: 2 }]);
    assert!(notes(&monitor.expire(Timer::LogPositionQueryTimeout)).is_empty(), "it says so once");
    monitor.reports(C, (1, 9));
    assert_eq!(monitor.decides(), Some(C));
    assert_eq!(monitor.epoch().in_sync_servers, members("ABC"));
}

#[test]
fn with_ack_local_all_must_report_unless_unclean() {
    let mut monitor = in_failover(with(AckPolicy::PrimaryOnly));
    monitor.reports(B, (1, 8));
    monitor.reports(C, (1, 8));
    assert_eq!(monitor.decides(), None);
    assert_eq!(monitor.reports(A, (1, 9)), Some(A), "the last to answer decides it at once");
    let mut monitor = in_failover(PrimaryBackupConfig { allow_unclean_failover: true, ..with(AckPolicy::PrimaryOnly) });
    monitor.reports(B, (1, 8));
    assert_eq!(monitor.decides(), Some(B));
}

/// Returns the server promoted after these log positions are reported.
fn promotes(config: PrimaryBackupConfig, ends: &[(ProcessId, (u64, u64))]) -> Option<ProcessId> {
    let mut monitor = in_failover(config);
    let at_once = ends.iter().find_map(|(from, last)| monitor.reports(*from, *last));
    at_once.or_else(|| monitor.decides())
}

#[test]
fn it_promotes_the_freshest_the_first_or_the_stalest() {
    let one = || with(AckPolicy::OneBackup);
    assert_eq!(promotes(one(), &[(B, (1, 8)), (C, (1, 9))]), Some(C));
    assert_eq!(promotes(one(), &[(B, (2, 3)), (C, (1, 9))]), Some(B), "a later epoch is fresher than a longer log");
    assert_eq!(promotes(one(), &[(C, (1, 9)), (B, (1, 9))]), Some(B), "of two alike the first by id");
    let first = || PrimaryBackupConfig { promotion_policy: PromotionPolicy::FirstToReply, ..one() };
    assert_eq!(promotes(first(), &[(C, (1, 9)), (B, (1, 8))]), Some(B), "it needs two, and takes the first of them");
    let stale = BrokenBackupRules { promote_stalest_server: true, ..BrokenBackupRules::default() };
    assert_eq!(promotes(PrimaryBackupConfig { broken_rules: stale, ..one() }, &[(B, (1, 8)), (C, (1, 9))]), Some(B));
    let first =
        PrimaryBackupConfig { promotion_policy: PromotionPolicy::FirstToReply, ..PrimaryBackupConfig::default() };
    assert_eq!(promotes(first, &[(C, (1, 8))]), Some(C), "it waits for nobody else");
}

#[test]
fn a_resyncing_server_is_ineligible() {
    let mut monitor = in_failover(with(AckPolicy::OneBackup));
    monitor.reports(B, (1, 8));
    monitor.reports_copying(C, (1, 9), true);
    assert_eq!(monitor.decides(), None);
    let mut monitor = in_failover(PrimaryBackupConfig { allow_unclean_failover: true, ..with(AckPolicy::OneBackup) });
    assert_eq!(monitor.reports_copying(C, (1, 1), true), None);
    assert_eq!(monitor.decides(), Some(C), "an unclean promotion may make anybody primary");
}

#[test]
fn ignores_reports_from_an_earlier_failover() {
    let mut monitor = in_failover(PrimaryBackupConfig::default());
    let last = LogPosition { epoch: 1, index: 9 };
    monitor.receive(B, Message::ReportLogPosition { epoch: 1, last_position: last, resyncing: false });
    assert_eq!(monitor.decides(), None);
}

#[test]
fn resumes_from_its_disk_after_a_restart() {
    let mut monitor = Harness::of(M, PrimaryBackupConfig::default());
    let effects = monitor.crash_and_restart();
    assert_eq!(notes(&effects), [&Note::MonitorBoots { primary: A, epoch: 1 }]);
    monitor.expire(Timer::FailoverTimeout);
    let effects = monitor.crash_and_restart();
    let resumed = Note::StartsFailover { epoch: 2, failed_primary: None };
    assert_eq!(notes(&effects), [&resumed], "the same epoch: nobody was appointed");
    monitor.reports(B, (1, 1));
    monitor.decides();
    let effects = monitor.crash_and_restart();
    assert_eq!(notes(&effects), [&Note::MonitorBoots { primary: B, epoch: 2 }]);
}

#[test]
fn a_wiped_monitor_picks_an_unused_epoch() {
    let mut monitor = Harness::of(M, PrimaryBackupConfig::default());
    monitor.disk = DiskState::default();
    monitor.crash_and_restart();
    assert_eq!(monitor.epoch().number, 1);
    monitor.receive(B, Message::StaleEpoch { epoch: 7 });
    assert_eq!(monitor.epoch().number, 8);
    monitor.reports(B, (7, 9));
    assert_eq!(monitor.decides(), None, "it does not know who is in sync");
    assert!(monitor.monitor().ongoing_failover.is_some());
    monitor.disk = DiskState::default();
    monitor.wait(20);
    monitor.crash_and_restart();
    assert_eq!(monitor.epoch().number, 20, "later than any that there was");
}
