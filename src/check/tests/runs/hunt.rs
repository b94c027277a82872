//! The hunt itself, tested on Raft: finding bugs, determinism, schedules, recovery and shrinking.

use check::hunt::{
    FailingRun, FaultKind, FaultMix, HuntOptions, HuntOutcome, RunChecker, ScheduleParams, checker, generate_schedule,
    hunt, shrink, with_random_faults,
};
use model::op::{Admin, OpKind, ReadMode};
use model::scenario::{MembershipAlgorithm, Scheduled};
use model::testing::{self, action_at, writer};
use protocol_raft::{BrokenRaftRules, RaftConfig};
use registry::{ProtocolConfig, Scenario};
use sim::{Action, Initiator, Network, ProcessId, Span, Target, Time};

use crate::common::find_failure;

fn secs(secs: u64) -> Time {
    Time(secs * 1_000_000)
}

fn server(name: char) -> Target {
    Target::Process(ProcessId(name as u8 - b'A'))
}

/// One server for each character of `servers`, and two writing clients.
fn cluster(servers: &str, config: RaftConfig) -> Scenario {
    let clients = vec![writer("c1", 100, 2_000), writer("c2", 70, 2_000)];
    Scenario { seed: 0, ..testing::scenario(ProtocolConfig::Raft(config), servers.chars(), clients, secs(60)) }
}

/// A broken rule, and a hunt that catches it.
struct Case {
    rule: &'static str,
    break_rule: fn(&mut BrokenRaftRules),
    servers: &'static str,
    config: fn() -> RaftConfig,
    /// Adjusts the network or the clients.
    customize: fn(Scenario) -> Scenario,
    /// Empty for the default mix.
    kinds: &'static [FaultKind],
    faults: u32,
    /// The promise that the hunt must break.
    promise: &'static str,
    /// The number of seeds to try, with 20 simulated seconds each.
    seeds: u64,
    recovery_time: Option<Span>,
}

/// One case for each breakable rule.
const CASES: [Case; 9] = [
    // Figure 8 takes three leaders, each stopped at the right moment.
    Case {
        rule: "count_old_terms",
        break_rule: |rules| rules.commit_old_terms_by_count = true,
        servers: "ABCDE",
        config: RaftConfig::default,
        customize: |scenario| scenario,
        kinds: &[
            FaultKind::Crash,
            FaultKind::Isolate,
            FaultKind::Cut,
            FaultKind::Partition,
            FaultKind::Expire,
            FaultKind::Pause,
        ],
        faults: 250,
        promise: "Leader completeness",
        seeds: 500,
        recovery_time: None,
    },
    Case {
        rule: "forget_vote",
        break_rule: |rules| rules.skip_persisting_vote = true,
        servers: "ABC",
        config: RaftConfig::default,
        customize: |scenario| scenario,
        kinds: &[FaultKind::Crash, FaultKind::Expire, FaultKind::Delay, FaultKind::Shape, FaultKind::Cut],
        faults: 250,
        promise: "Election safety",
        seeds: 500,
        recovery_time: None,
    },
    Case {
        rule: "skip_up_to_date_check",
        break_rule: |rules| rules.skip_up_to_date_check = true,
        servers: "ABCDE",
        config: RaftConfig::default,
        customize: |scenario| scenario,
        kinds: &[],
        faults: 60,
        promise: "Leader completeness",
        seeds: 20,
        recovery_time: None,
    },
    Case {
        rule: "quorum_of_half",
        break_rule: |rules| rules.half_counts_as_quorum = true,
        servers: "ABCD",
        config: RaftConfig::default,
        customize: |scenario| scenario,
        kinds: &[],
        faults: 60,
        promise: "Election safety",
        seeds: 20,
        recovery_time: None,
    },
    // A crash within the few milliseconds between an answer and the fsync.
    Case {
        rule: "ack_before_fsync",
        break_rule: |rules| rules.ack_before_fsync = true,
        servers: "ABC",
        config: RaftConfig::default,
        customize: |scenario| scenario,
        kinds: &[FaultKind::Crash, FaultKind::Torn, FaultKind::Expire],
        faults: 150,
        promise: "Leader completeness",
        seeds: 100,
        recovery_time: None,
    },
    // The membership bug of 2015: two successive leaders each start a change at once, and then the first returns.
    Case {
        rule: "change_at_once",
        break_rule: |rules| rules.reconfig_before_term_commit = true,
        servers: "ABCD",
        config: || RaftConfig {
            membership_change_method: MembershipAlgorithm::OneByOne,
            no_op_on_election: false,
            ..RaftConfig::default()
        },
        customize: |scenario| scenario,
        kinds: &[FaultKind::Members, FaultKind::Isolate, FaultKind::Partition, FaultKind::Expire],
        faults: 800,
        promise: "Leader completeness",
        seeds: 2_000,
        recovery_time: None,
    },
    // A leader that answers just after another one was elected.
    Case {
        rule: "lease_without_bound",
        break_rule: |rules| rules.lease_ignores_clock_drift = true,
        servers: "ABC",
        config: || RaftConfig {
            pre_vote: true,
            check_quorum: true,
            default_read_mode: ReadMode::Lease,
            max_clock_drift_ppm: 50_000,
            ..RaftConfig::default()
        },
        customize: |mut scenario| {
            scenario.clients[0].op_kinds = vec![OpKind::Get];
            scenario.clients[0].op_interval = Some(Span::from_millis(10));
            scenario.clients[1].op_interval = Some(Span::from_millis(30));
            scenario
        },
        kinds: &[
            FaultKind::Drift,
            FaultKind::Pause,
            FaultKind::Isolate,
            FaultKind::Cut,
            FaultKind::Shape,
            FaultKind::Slow,
            FaultKind::Delay,
        ],
        faults: 150,
        promise: "Fresh reads",
        seeds: 500,
        recovery_time: None,
    },
    Case {
        rule: "apply_retries",
        break_rule: |rules| rules.apply_duplicate_ops = true,
        servers: "ABC",
        config: RaftConfig::default,
        customize: |scenario| scenario,
        kinds: &[],
        faults: 60,
        promise: "Exactly once",
        seeds: 20,
        recovery_time: None,
    },
    // Unless a fault desynchronises the timers, the servers split the vote forever.
    Case {
        rule: "same_timeouts",
        break_rule: |rules| rules.same_election_timeouts = true,
        servers: "ABC",
        config: RaftConfig::default,
        customize: |scenario| Scenario {
            network: Network::uniform(Span::from_millis(5), Span::from_millis(5)),
            ..scenario
        },
        kinds: &[FaultKind::Drop, FaultKind::Duplicate, FaultKind::Step, FaultKind::Request],
        faults: 40,
        promise: checker::LEADER_AFTER_FAULTS,
        seeds: 20,
        recovery_time: Some(Span::from_secs(4)),
    },
];

impl Case {
    fn scenario(&self, is_rule_broken: bool) -> Scenario {
        let mut config = (self.config)();
        if is_rule_broken {
            (self.break_rule)(&mut config.broken_rules);
        }
        (self.customize)(cluster(self.servers, config))
    }

    fn options(&self) -> HuntOptions {
        let mix =
            if self.kinds.is_empty() { FaultMix::default() } else { FaultMix::from_kinds(self.kinds.iter().copied()) };
        let checker = RunChecker {
            only_promise: Some(self.promise.to_owned()),
            recovery_time: self.recovery_time,
            ..RunChecker::default()
        };
        HuntOptions {
            checker,
            seeds: 0..self.seeds,
            faults_max: self.faults,
            mix,
            until: secs(20),
            jobs: 2,
            ..HuntOptions::default()
        }
    }
}

#[test]
fn each_broken_rule_is_caught_within_its_seed_budget() {
    for case in CASES {
        let failure = find_failure(&case.scenario(true), &case.options());
        let Some(failure) = failure else { panic!("{}: no failure in {} seeds", case.rule, case.seeds) };
        println!("{}: seed {}, {} actions", case.rule, failure.seed, failure.shrunk.script.len());
        assert_eq!(failure.shrunk_broken.promise, case.promise, "{}", case.rule);
        assert!(
            failure.shrunk.script.len() <= 20,
            "{}: too many actions after shrinking: {:#?}",
            case.rule,
            failure.shrunk.script
        );
        let checker = RunChecker { recovery_time: case.recovery_time, ..RunChecker::default() };
        let replayed = checker.check(&failure.shrunk).expect("the shrunk scenario is valid").broken;
        assert!(replayed.is_some(), "{}: the shrunk scenario should still fail", case.rule);
    }
}

#[test]
fn the_correct_protocol_survives_the_same_hunts() {
    for case in CASES {
        let seeds = testing::seeds(case.options().seeds.end);
        let options = HuntOptions {
            seeds,
            checker: RunChecker { recovery_time: case.recovery_time, ..RunChecker::default() },
            ..case.options()
        };
        let failure = find_failure(&case.scenario(false), &options);
        assert_eq!(
            failure.map(|failure| (failure.seed, failure.shrunk_broken)),
            None,
            "with the hunt for {}",
            case.rule
        );
    }
}

#[test]
fn the_cluster_survives_and_recovers_from_the_default_faults() {
    let config = RaftConfig { pre_vote: true, check_quorum: true, ..RaftConfig::default() };
    let checker = RunChecker { recovery_time: Some(Span::from_secs(5)), ..RunChecker::default() };
    let options = HuntOptions { seeds: testing::seeds(100), checker, jobs: 2, ..HuntOptions::default() };
    let failure = find_failure(&cluster("ABCDE", config), &options);
    assert_eq!(failure.map(|failure| (failure.seed, failure.shrunk_broken)), None);
}

#[test]
fn the_result_does_not_depend_on_the_number_of_jobs() {
    let case = &CASES[1];
    let hunt_with_jobs = |jobs| {
        let failure =
            find_failure(&case.scenario(true), &HuntOptions { jobs, ..case.options() }).expect("the rule is broken");
        FailingRun { stats: Default::default(), ..failure }
    };
    let single_threaded = hunt_with_jobs(1);
    assert_eq!(hunt_with_jobs(2), single_threaded);
    assert_eq!(hunt_with_jobs(7), single_threaded);
}

#[test]
fn a_hunt_reports_its_progress_and_totals() {
    let options = HuntOptions { seeds: 5..25, until: secs(2), jobs: 3, ..HuntOptions::default() };
    let mut report_count = 0;
    let outcome =
        hunt(&cluster("ABC", RaftConfig::default()), &options, |_| report_count += 1).expect("the scenario is valid");
    let HuntOutcome::Clean(stats) = outcome else { panic!("{outcome:?}") };
    assert_eq!((stats.seed_count, stats.simulated_us, report_count), (20, 40_000_000, 20));
    assert!(stats.event_count > 20 * 100, "{stats:?}");
}

#[test]
fn an_invalid_scenario_is_rejected() {
    let scenario = Scenario { nodes: Vec::new(), ..cluster("ABC", RaftConfig::default()) };
    let error = hunt(&scenario, &HuntOptions::default(), |_| {}).expect_err("there are no nodes");
    assert_eq!(error.path, "nodes");
}

#[test]
fn every_schedule_is_valid_and_heals_all_faults_by_the_quiet_period() {
    let kinds = FaultMix::from_kinds(FaultKind::all());
    for servers in ["A", "AB", "ABCDE"] {
        for seed in 0..200 {
            let options = HuntOptions { mix: kinds.clone(), faults_max: 100, ..HuntOptions::default() };
            let config = RaftConfig { check_quorum: true, ..RaftConfig::default() };
            let faulty = with_random_faults(&cluster(servers, config), seed, &options);
            faulty.validate().unwrap_or_else(|error| panic!("{servers}, seed {seed}: {error}"));
            let params = ScheduleParams::new(&faulty, 0, &kinds);
            assert!(faulty.script.iter().all(|scheduled| scheduled.at <= params.quiet_from), "{servers}, seed {seed}");
            let healed_time = checker::all_healed_at(&faulty).expect("every fault is healed");
            assert!(healed_time <= params.quiet_from, "{servers}, seed {seed}: {healed_time}");
        }
    }
}

#[test]
fn schedules_differ_by_seed_and_by_nothing_else() {
    let params = ScheduleParams::new(&cluster("ABCDE", RaftConfig::default()), 40, &FaultMix::default());
    assert_eq!(generate_schedule(7, &params), generate_schedule(7, &params));
    assert_ne!(generate_schedule(7, &params), generate_schedule(8, &params));
}

#[test]
fn a_schedule_respects_the_action_limit() {
    let params = ScheduleParams {
        actions_max: 60,
        ..ScheduleParams::new(&cluster("ABCDE", RaftConfig::default()), 1_000, &FaultMix::default())
    };
    for seed in 0..50 {
        assert!(generate_schedule(seed, &params).len() <= 60, "seed {seed}");
    }
}

#[test]
fn a_script_is_healed_only_once_every_fault_is_undone() {
    let healed_time = |script| checker::all_healed_at(&Scenario { script, ..cluster("ABC", RaftConfig::default()) });
    let leader = Target::Role { role: "leader".to_owned(), index: 0 };
    assert_eq!(healed_time(vec![action_at(5, Action::Crash(server('A')))]), None);
    assert_eq!(
        healed_time(vec![action_at(5, Action::Crash(server('A'))), action_at(7, Action::Restart(server('B')))]),
        None
    );
    assert_eq!(
        healed_time(vec![action_at(5, Action::Crash(server('A'))), action_at(7, Action::Restart(server('A')))]),
        Some(Time(7_000))
    );
    assert_eq!(
        healed_time(vec![action_at(5, Action::Crash(leader.clone())), action_at(7, Action::Restart(server('A')))]),
        None
    );
    let restarts = ['A', 'B', 'C'].map(|name| action_at(8, Action::Restart(server(name))));
    assert_eq!(healed_time([vec![action_at(5, Action::Crash(leader))], restarts.to_vec()].concat()), Some(Time(8_000)));
    let cut = action_at(5, Action::Cut { from: server('A'), to: server('B'), both_ways: true });
    assert_eq!(healed_time(vec![cut.clone()]), None);
    assert_eq!(healed_time(vec![cut, action_at(9, Action::HealAll)]), Some(Time(9_000)));
}

/// Without PreVote and CheckQuorum, a removed server campaigns forever and deposes every leader (Raft paper §6).
#[test]
fn a_membership_change_never_counts_as_healed_if_removed_servers_can_disrupt() {
    let request = |admin| action_at(5, Action::Request { to: server('A'), op: model::Op::Admin(admin) });
    let healed_time = |config, admin| {
        let script = vec![request(admin), action_at(9, Action::HealAll)];
        checker::all_healed_at(&Scenario { script, ..cluster("ABC", config) })
    };
    let plain = RaftConfig::default;
    let with_check_quorum = || RaftConfig { check_quorum: true, ..plain() };
    let upgraded = |not_upgraded| RaftConfig { servers_without_pre_vote: not_upgraded, ..with_check_quorum() };
    let remove = || Admin::Remove(ProcessId(2));
    assert_eq!(healed_time(plain(), remove()), None);
    assert_eq!(healed_time(plain(), Admin::Reconfigure(vec![ProcessId(0)])), None);
    assert_eq!(healed_time(plain(), Admin::TransferLeader(ProcessId(2))), Some(Time(9_000)));
    assert_eq!(healed_time(with_check_quorum(), remove()), Some(Time(9_000)));
    assert_eq!(healed_time(upgraded(vec![ProcessId(1)]), remove()), None);
    let remove_by_role = || Admin::TargetedByRole(model::op::AdminKind::Remove, vec![leader()]);
    assert_eq!(healed_time(plain(), remove_by_role()), None);
    assert_eq!(healed_time(with_check_quorum(), remove_by_role()), Some(Time(9_000)));
}

#[test]
fn adding_a_learner_restarts_the_recovery_time() {
    let learner = Action::Request { to: server('A'), op: model::Op::Admin(Admin::AddLearner(ProcessId(2))) };
    let script = vec![action_at(5, Action::HealAll), action_at(9, learner)];
    let scenario = Scenario { script, ..cluster("ABC", RaftConfig { check_quorum: true, ..RaftConfig::default() }) };
    assert_eq!(checker::all_healed_at(&scenario), Some(Time(9_000)));
}

/// A leader that isn't part of the new configuration steps down.
#[test]
fn a_cluster_that_changes_its_members_has_time_to_elect_one_of_them() {
    let admin = |ms, admin| action_at(ms, Action::Request { to: leader(), op: model::Op::Admin(admin) });
    let checker = RunChecker { recovery_time: Some(Span::from_secs(5)), ..RunChecker::default() };
    let config = RaftConfig { pre_vote: true, check_quorum: true, ..RaftConfig::default() };
    // If the change didn't restart the recovery time, the checker would require a leader at 7.5 s.
    for ms in (7_300..7_500).step_by(20) {
        let without_a = Admin::Reconfigure(vec![ProcessId(1), ProcessId(2)]);
        let expire = Action::Expire { target: server('A'), timer: "election".to_owned() };
        let script = vec![action_at(10, expire), action_at(5_000, Action::HealAll), admin(ms, without_a)];
        let scenario = Scenario { script, ..cluster("ABC", config.clone()) };
        assert_eq!(checker.check(&scenario).expect("the scenario is valid").broken, None, "{ms}");
    }
}

/// A removed server can't redirect clients, so they wait a quarter of their timeout before trying the next.
#[test]
fn a_client_has_time_to_find_the_only_member_that_is_left() {
    let checker = RunChecker { recovery_time: Some(Span::from_secs(5)), ..RunChecker::default() };
    let config = RaftConfig { pre_vote: true, check_quorum: true, ..RaftConfig::default() };
    let only_g = model::Op::Admin(Admin::Reconfigure(vec![ProcessId(6)]));
    let script = vec![action_at(5_000, Action::Request { to: leader(), op: only_g })];
    let mut scenario = Scenario { script, ..cluster("ABCDEFG", config) };
    scenario.clients.iter_mut().for_each(|client| client.timeout = Span::from_secs(8));
    assert_eq!(checker.check(&scenario).expect("the scenario is valid").broken, None);
}

/// Half of the time the leader removes itself, and it may fail before the other server learns of that.
#[test]
fn two_servers_whose_members_change_recover() {
    let checker = RunChecker { recovery_time: Some(Span::from_secs(5)), ..RunChecker::default() };
    let mix = FaultMix::from_kinds([
        FaultKind::Members,
        FaultKind::Isolate,
        FaultKind::Crash,
        FaultKind::Cut,
        FaultKind::Expire,
    ]);
    let base = RaftConfig { pre_vote: true, check_quorum: true, ..RaftConfig::default() };
    for changes in [MembershipAlgorithm::OneByOne, MembershipAlgorithm::Joint] {
        let config = RaftConfig { membership_change_method: changes, ..base.clone() };
        let options = HuntOptions {
            seeds: testing::seeds(200),
            mix: mix.clone(),
            checker: checker.clone(),
            jobs: 2,
            ..HuntOptions::default()
        };
        let failure = find_failure(&cluster("AB", config), &options);
        assert_eq!(failure.map(|failure| (failure.seed, failure.shrunk_broken)), None, "{changes:?}");
    }
}

fn leader() -> Target {
    Target::Role { role: "leader".to_owned(), index: 0 }
}

#[test]
fn a_cluster_that_does_not_recover_is_found() {
    let checker = RunChecker { recovery_time: Some(Span::from_secs(4)), ..RunChecker::default() };
    let mut scenario = cluster("ABC", RaftConfig::default());
    scenario.script = vec![action_at(2_000, Action::Isolate(server('A'))), action_at(5_000, Action::HealAll)];
    assert_eq!(checker.check(&scenario).expect("the scenario is valid").broken, None);
    // Loss in the scenario's own network is permanent, although the script counts as healed.
    scenario.network.quality.loss = sim::Share(1_000_000);
    let broken = checker.check(&scenario).expect("the scenario is valid").broken.expect("every message is lost");
    assert_eq!(broken.promise, checker::LEADER_AFTER_FAULTS);
}

#[test]
fn a_run_that_hits_a_limit_is_reported_as_stopped_and_not_as_broken() {
    let span = Span::from_millis;
    let election_timeout_range = (span(1_000), span(2_000));
    let config = RaftConfig { election_timeout_range, heartbeat_interval: span(1), ..RaftConfig::default() };
    let slow = Network::uniform(span(100), span(100));
    let scenario = Scenario { network: slow, until: secs(20), ..cluster(&"x".repeat(100), config) };
    let nodes = (0..100).map(|id| format!("n{id}")).collect();
    let scenario = Scenario { nodes, ..scenario };
    let checker = RunChecker { recovery_time: Some(Span::from_secs(5)), ..RunChecker::default() };
    let verdict = checker.check(&scenario).expect("the scenario is valid");
    let stop = verdict.stopped.expect("the heartbeats flood the network");
    assert_eq!(verdict.broken, None);
    assert_eq!(stop.reason, sim::Limit::MessagesInFlight.to_string());
    assert!(verdict.simulated_until < secs(20) && stop.at == verdict.simulated_until, "{stop}");
    let options = HuntOptions { seeds: 3..5, faults_max: 0, until: secs(20), ..HuntOptions::default() };
    let HuntOutcome::Clean(stats) = hunt(&scenario, &options, |_| {}).expect("the scenario is valid") else {
        panic!("no promise should be broken")
    };
    assert_eq!(stats.stopped.map(|stopped| (stopped.run_count, stopped.first_seed)), Some((2, 3)));
}

/// The failure needs only two of many actions: a crash of A, and a cut of any of B's links.
#[test]
fn shrinking_keeps_only_the_needed_actions_at_round_times() {
    let mut noisy = with_random_faults(
        &cluster("ABCDE", RaftConfig::default()),
        3,
        &HuntOptions { faults_max: 80, ..HuntOptions::default() },
    );
    let crash = Scheduled { at: Time(12_345_678), by: Initiator::Lesson, action: Action::Crash(server('A')) };
    let groups = vec![vec![server('A'), server('C')], vec![server('B'), server('D'), server('E')]];
    let partition = Scheduled { at: Time(20_543_210), by: Initiator::Lesson, action: Action::Partition { groups } };
    noisy.script.extend([crash, partition]);
    noisy.script.sort_by_key(|scheduled| scheduled.at);

    let crashes_a = |action: &Action<model::Op>| *action == Action::Crash(server('A'));
    let cuts_b = |action: &Action<model::Op>| match action {
        Action::Cut { from, to, .. } => [from, to].contains(&&server('B')),
        Action::Partition { groups } => groups.iter().flatten().any(|member| *member == server('B')),
        _ => false,
    };
    let mut run_count = 0;
    let shrunk = shrink(&noisy, 5_000, &mut |scenario| {
        run_count += 1;
        let crashed = scenario.script.iter().find(|scheduled| crashes_a(&scheduled.action))?.at;
        let cut = scenario.script.iter().find(|scheduled| cuts_b(&scheduled.action))?.at;
        (scenario.nodes.len() >= 2 && crashed >= Time(12_300_000)).then_some(crashed.max(cut))
    });
    assert_eq!(shrunk.run_count, run_count);
    let script = &shrunk.scenario.script;
    assert_eq!(script.len(), 2, "{script:#?}");
    assert!(script.iter().all(|scheduled| scheduled.at.0.is_multiple_of(100_000)), "{script:#?}");
    assert!(script.iter().any(|scheduled| scheduled.action == Action::Crash(server('A'))), "{script:#?}");
    assert!(
        script.iter().any(|scheduled| matches!(scheduled.action, Action::Cut { both_ways: false, .. })),
        "{script:#?}"
    );
    assert_eq!((shrunk.scenario.nodes.len(), shrunk.scenario.clients.len()), (2, 0));
    assert_eq!(shrunk.scenario.until, script[1].at);
}

#[test]
fn shrinking_respects_its_budget_and_leaves_a_passing_scenario_unchanged() {
    let noisy = with_random_faults(&cluster("ABCDE", RaftConfig::default()), 3, &HuntOptions::default());
    let mut run_count = 0;
    let shrunk = shrink(&noisy, 5, &mut |scenario| {
        run_count += 1;
        Some(scenario.until)
    });
    assert_eq!((shrunk.run_count, run_count), (5, 5));
    assert_eq!(shrink(&noisy, 10, &mut |_| None).scenario, noisy);
}
