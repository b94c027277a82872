//! Hunting: what it finds, that it finds the same every time, and how small it makes it.

use check::hunt::{Found, Judge, Kind, Mix, Options, Outcome, Shape, hunt, judge, schedule, shrink, stage};
use model::op::{Admin, OpKind, ReadMode};
use model::scenario::{MembershipAlgorithm, Scheduled};
use model::testing::{self, action_at, writer};
use protocol_raft::{BrokenRaftRules, RaftConfig};
use registry::{ProtocolConfig, Scenario};
use sim::{Action, By, Network, ProcessId, Span, Target, Time};

use crate::common::found;

fn secs(secs: u64) -> Time {
    Time(secs * 1_000_000)
}

fn server(letter: char) -> Target {
    Target::Process(ProcessId(letter as u8 - b'A'))
}

/// Servers with these letters, and two clients that write.
fn cluster(servers: &str, config: RaftConfig) -> Scenario {
    let clients = vec![writer("c1", 100, 2_000), writer("c2", 70, 2_000)];
    Scenario { seed: 0, ..testing::scenario(ProtocolConfig::Raft(config), servers.chars(), clients, secs(60)) }
}

/// A rule that can be broken, and what a hunt finds when it is.
struct Case {
    rule: &'static str,
    /// Breaks it.
    breaks: fn(&mut BrokenRaftRules),
    /// In which cluster.
    servers: &'static str,
    config: fn() -> RaftConfig,
    /// What else is special about the cluster: its network, and what its clients do.
    around: fn(Scenario) -> Scenario,
    /// With which faults, and how many. None named: all that the protocol claims to survive.
    kinds: &'static [Kind],
    faults: u32,
    /// The promise that is broken.
    promise: &'static str,
    /// Within so many seeds, each of 20 simulated seconds.
    seeds: u64,
    /// If set, the cluster also has to recover within this span.
    live: Option<Span>,
}

/// All rules that can be broken. The next one takes one more entry.
const CASES: [Case; 9] = [
    // Figure 8 takes three leaders, each stopped at the right moment.
    Case {
        rule: "count_old_terms",
        breaks: |rules| rules.commit_old_terms_by_count = true,
        servers: "ABCDE",
        config: RaftConfig::default,
        around: |scenario| scenario,
        kinds: &[Kind::Crash, Kind::Isolate, Kind::Cut, Kind::Partition, Kind::Expire, Kind::Pause],
        faults: 250,
        promise: "Leader completeness",
        seeds: 500,
        live: None,
    },
    Case {
        rule: "forget_vote",
        breaks: |rules| rules.skip_persisting_vote = true,
        servers: "ABC",
        config: RaftConfig::default,
        around: |scenario| scenario,
        kinds: &[Kind::Crash, Kind::Expire, Kind::Delay, Kind::Shape, Kind::Cut],
        faults: 250,
        promise: "Election safety",
        seeds: 500,
        live: None,
    },
    Case {
        rule: "skip_up_to_date_check",
        breaks: |rules| rules.skip_up_to_date_check = true,
        servers: "ABCDE",
        config: RaftConfig::default,
        around: |scenario| scenario,
        kinds: &[],
        faults: 60,
        promise: "Leader completeness",
        seeds: 20,
        live: None,
    },
    Case {
        rule: "quorum_of_half",
        breaks: |rules| rules.half_counts_as_quorum = true,
        servers: "ABCD",
        config: RaftConfig::default,
        around: |scenario| scenario,
        kinds: &[],
        faults: 60,
        promise: "Election safety",
        seeds: 20,
        live: None,
    },
    // A crash within the few milliseconds between an answer and the fsync.
    Case {
        rule: "ack_before_fsync",
        breaks: |rules| rules.ack_before_fsync = true,
        servers: "ABC",
        config: RaftConfig::default,
        around: |scenario| scenario,
        kinds: &[Kind::Crash, Kind::Torn, Kind::Expire],
        faults: 150,
        promise: "Leader completeness",
        seeds: 100,
        live: None,
    },
    // The bug of 2015 takes two leaders in turn, each asked for a change at once, and the first one back.
    Case {
        rule: "change_at_once",
        breaks: |rules| rules.reconfig_before_term_commit = true,
        servers: "ABCD",
        config: || RaftConfig {
            membership_change_method: MembershipAlgorithm::OneByOne,
            no_op_on_election: false,
            ..RaftConfig::default()
        },
        around: |scenario| scenario,
        kinds: &[Kind::Members, Kind::Isolate, Kind::Partition, Kind::Expire],
        faults: 800,
        promise: "Leader completeness",
        seeds: 2_000,
        live: None,
    },
    // A leader that answers just after another one was elected.
    Case {
        rule: "lease_without_bound",
        breaks: |rules| rules.lease_ignores_clock_drift = true,
        servers: "ABC",
        config: || RaftConfig {
            pre_vote: true,
            check_quorum: true,
            default_read_mode: ReadMode::Lease,
            max_clock_drift_ppm: 50_000,
            ..RaftConfig::default()
        },
        around: |mut scenario| {
            scenario.clients[0].op_kinds = vec![OpKind::Get];
            scenario.clients[0].op_interval = Some(Span::from_millis(10));
            scenario.clients[1].op_interval = Some(Span::from_millis(30));
            scenario
        },
        kinds: &[Kind::Drift, Kind::Pause, Kind::Isolate, Kind::Cut, Kind::Shape, Kind::Slow, Kind::Delay],
        faults: 150,
        promise: "Fresh reads",
        seeds: 500,
        live: None,
    },
    Case {
        rule: "apply_retries",
        breaks: |rules| rules.apply_duplicate_ops = true,
        servers: "ABC",
        config: RaftConfig::default,
        around: |scenario| scenario,
        kinds: &[],
        faults: 60,
        promise: "Exactly once",
        seeds: 20,
        live: None,
    },
    // If nothing takes one server's timer out of step with the others', they split the votes for ever.
    Case {
        rule: "same_timeouts",
        breaks: |rules| rules.same_election_timeouts = true,
        servers: "ABC",
        config: RaftConfig::default,
        around: |scenario| Scenario {
            network: Network::uniform(Span::from_millis(5), Span::from_millis(5)),
            ..scenario
        },
        kinds: &[Kind::Drop, Kind::Duplicate, Kind::Step, Kind::Request],
        faults: 40,
        promise: judge::LEADS_AGAIN,
        seeds: 20,
        live: Some(Span::from_secs(4)),
    },
];

impl Case {
    fn scenario(&self, broken: bool) -> Scenario {
        let mut config = (self.config)();
        if broken {
            (self.breaks)(&mut config.broken_rules);
        }
        (self.around)(cluster(self.servers, config))
    }

    fn options(&self) -> Options {
        let mix = if self.kinds.is_empty() { Mix::default() } else { Mix::of(self.kinds.iter().copied()) };
        let judge = Judge { promise: Some(self.promise.to_owned()), live: self.live, ..Judge::default() };
        Options {
            judge,
            seeds: 0..self.seeds,
            faults: self.faults,
            mix,
            until: secs(20),
            jobs: 2,
            ..Options::default()
        }
    }
}

#[test]
fn each_broken_rule_breaks_its_promise_within_so_many_seeds() {
    for case in CASES {
        let found = found(&case.scenario(true), &case.options());
        let Some(found) = found else { panic!("{}: nothing in {} seeds", case.rule, case.seeds) };
        println!("{}: seed {}, {} actions", case.rule, found.seed, found.shrunk.script.len());
        assert_eq!(found.shrunk_broken.promise, case.promise, "{}", case.rule);
        assert!(found.shrunk.script.len() <= 20, "{}: it is shrunk: {:#?}", case.rule, found.shrunk.script);
        let judge = Judge { live: case.live, ..Judge::default() };
        let again = judge.judge(&found.shrunk).expect("what is found can be run").broken;
        assert!(again.is_some(), "{}: it replays", case.rule);
    }
}

#[test]
fn with_the_rules_kept_the_same_seeds_break_nothing() {
    for case in CASES {
        let seeds = testing::seeds(case.options().seeds.end);
        let options = Options { seeds, judge: Judge { live: case.live, ..Judge::default() }, ..case.options() };
        let found = found(&case.scenario(false), &options);
        assert_eq!(found.map(|found| (found.seed, found.shrunk_broken)), None, "where {} is broken", case.rule);
    }
}

#[test]
fn with_all_that_the_protocol_claims_to_survive_nothing_breaks_and_the_cluster_recovers() {
    let config = RaftConfig { pre_vote: true, check_quorum: true, ..RaftConfig::default() };
    let judge = Judge { live: Some(Span::from_secs(5)), ..Judge::default() };
    let options = Options { seeds: testing::seeds(100), judge, jobs: 2, ..Options::default() };
    let found = found(&cluster("ABCDE", config), &options);
    assert_eq!(found.map(|found| (found.seed, found.shrunk_broken)), None);
}

#[test]
fn the_result_does_not_depend_on_the_number_of_jobs() {
    let case = &CASES[1];
    let with = |jobs| {
        let found = found(&case.scenario(true), &Options { jobs, ..case.options() }).expect("the rule is broken");
        Found { tally: Default::default(), ..found }
    };
    let one = with(1);
    assert_eq!(with(2), one);
    assert_eq!(with(7), one);
}

#[test]
fn a_hunt_says_how_much_was_tried() {
    let options = Options { seeds: 5..25, until: secs(2), jobs: 3, ..Options::default() };
    let mut told = 0;
    let outcome = hunt(&cluster("ABC", RaftConfig::default()), &options, |_| told += 1).expect("it can be run");
    let Outcome::Clean(tally) = outcome else { panic!("{outcome:?}") };
    assert_eq!((tally.seeds, tally.simulated_us, told), (20, 40_000_000, 20));
    assert!(tally.events > 20 * 100, "{tally:?}");
}

#[test]
fn a_scenario_that_cannot_be_run_is_refused() {
    let scenario = Scenario { nodes: Vec::new(), ..cluster("ABC", RaftConfig::default()) };
    let invalid = hunt(&scenario, &Options::default(), |_| {}).expect_err("there are no nodes");
    assert_eq!(invalid.path, "nodes");
}

#[test]
fn every_schedule_is_valid_in_order_and_ends_with_everything_mended() {
    let kinds = Mix::of(Kind::all());
    for servers in ["A", "AB", "ABCDE"] {
        for seed in 0..200 {
            let options = Options { mix: kinds.clone(), faults: 100, ..Options::default() };
            let config = RaftConfig { check_quorum: true, ..RaftConfig::default() };
            let staged = stage(&cluster(servers, config), seed, &options);
            staged.validate().unwrap_or_else(|invalid| panic!("{servers}, seed {seed}: {invalid}"));
            let shape = Shape::of(&staged, 0, &kinds);
            assert!(staged.script.iter().all(|scheduled| scheduled.at <= shape.quiet_from), "{servers}, seed {seed}");
            let mended = judge::mended_at(&staged).expect("everything is mended");
            assert!(mended <= shape.quiet_from, "{servers}, seed {seed}: {mended}");
        }
    }
}

#[test]
fn schedules_differ_by_seed_and_by_nothing_else() {
    let shape = Shape::of(&cluster("ABCDE", RaftConfig::default()), 40, &Mix::default());
    assert_eq!(schedule(7, &shape), schedule(7, &shape));
    assert_ne!(schedule(7, &shape), schedule(8, &shape));
}

#[test]
fn a_schedule_never_has_more_actions_than_there_is_room_for() {
    let shape = Shape { room: 60, ..Shape::of(&cluster("ABCDE", RaftConfig::default()), 1_000, &Mix::default()) };
    for seed in 0..50 {
        assert!(schedule(seed, &shape).len() <= 60, "seed {seed}");
    }
}

#[test]
fn what_stays_broken_is_not_mended() {
    let mended = |script| judge::mended_at(&Scenario { script, ..cluster("ABC", RaftConfig::default()) });
    let leader = Target::Role { role: "leader".to_owned(), nth: 0 };
    assert_eq!(mended(vec![action_at(5, Action::Crash(server('A')))]), None);
    assert_eq!(
        mended(vec![action_at(5, Action::Crash(server('A'))), action_at(7, Action::Restart(server('B')))]),
        None
    );
    assert_eq!(
        mended(vec![action_at(5, Action::Crash(server('A'))), action_at(7, Action::Restart(server('A')))]),
        Some(Time(7_000))
    );
    assert_eq!(
        mended(vec![action_at(5, Action::Crash(leader.clone())), action_at(7, Action::Restart(server('A')))]),
        None
    );
    let restarts = ['A', 'B', 'C'].map(|letter| action_at(8, Action::Restart(server(letter))));
    assert_eq!(mended([vec![action_at(5, Action::Crash(leader))], restarts.to_vec()].concat()), Some(Time(8_000)));
    let cut = action_at(5, Action::Cut { from: server('A'), to: server('B'), both: true });
    assert_eq!(mended(vec![cut.clone()]), None);
    assert_eq!(mended(vec![cut, action_at(9, Action::HealAll)]), Some(Time(9_000)));
}

/// Without PreVote and CheckQuorum it campaigns for ever, and deposes one leader after another (§6).
#[test]
fn where_servers_that_are_left_out_may_disturb_the_others_a_change_is_never_mended() {
    let ask = |admin| action_at(5, Action::Request { to: server('A'), op: model::Op::Admin(admin) });
    let mended = |config, admin| {
        let script = vec![ask(admin), action_at(9, Action::HealAll)];
        judge::mended_at(&Scenario { script, ..cluster("ABC", config) })
    };
    let plain = RaftConfig::default;
    let loyal = || RaftConfig { check_quorum: true, ..plain() };
    let upgraded = |not_upgraded| RaftConfig { servers_without_pre_vote: not_upgraded, ..loyal() };
    let remove = || Admin::Remove(ProcessId(2));
    assert_eq!(mended(plain(), remove()), None);
    assert_eq!(mended(plain(), Admin::Reconfigure(vec![ProcessId(0)])), None);
    assert_eq!(mended(plain(), Admin::TransferLeader(ProcessId(2))), Some(Time(9_000)));
    assert_eq!(mended(loyal(), remove()), Some(Time(9_000)));
    assert_eq!(mended(upgraded(vec![ProcessId(1)]), remove()), None);
    let named_by_its_part = || Admin::TargetedByRole(model::op::AdminKind::Remove, vec![leader()]);
    assert_eq!(mended(plain(), named_by_its_part()), None);
    assert_eq!(mended(loyal(), named_by_its_part()), Some(Time(9_000)));
}

#[test]
fn a_learner_may_bring_a_later_term_so_the_cluster_has_time_to_elect_anew() {
    let learner = Action::Request { to: server('A'), op: model::Op::Admin(Admin::AddLearner(ProcessId(2))) };
    let script = vec![action_at(5, Action::HealAll), action_at(9, learner)];
    let scenario = Scenario { script, ..cluster("ABC", RaftConfig { check_quorum: true, ..RaftConfig::default() }) };
    assert_eq!(judge::mended_at(&scenario), Some(Time(9_000)));
}

/// Whoever leads when a cluster is to have other members may not be one of them, and steps down.
#[test]
fn a_cluster_that_changes_its_members_has_time_to_elect_one_of_them() {
    let admin = |ms, admin| action_at(ms, Action::Request { to: leader(), op: model::Op::Admin(admin) });
    let judge = Judge { live: Some(Span::from_secs(5)), ..Judge::default() };
    let config = RaftConfig { pre_vote: true, check_quorum: true, ..RaftConfig::default() };
    // The judge looks for a leader at 7.5 s if nothing has happened since 5 s.
    for ms in (7_300..7_500).step_by(20) {
        let without_a = Admin::Reconfigure(vec![ProcessId(1), ProcessId(2)]);
        let expire = Action::Expire { who: server('A'), timer: "election".to_owned() };
        let script = vec![action_at(10, expire), action_at(5_000, Action::HealAll), admin(ms, without_a)];
        let scenario = Scenario { script, ..cluster("ABC", config.clone()) };
        assert_eq!(judge.judge(&scenario).expect("it can be run").broken, None, "{ms}");
    }
}

/// Who is a member no more can't say who leads, and its clients wait for a quarter of their patience before they ask
/// the next.
#[test]
fn a_client_has_time_to_find_the_only_member_that_is_left() {
    let judge = Judge { live: Some(Span::from_secs(5)), ..Judge::default() };
    let config = RaftConfig { pre_vote: true, check_quorum: true, ..RaftConfig::default() };
    let only_g = model::Op::Admin(Admin::Reconfigure(vec![ProcessId(6)]));
    let script = vec![action_at(5_000, Action::Request { to: leader(), op: only_g })];
    let mut scenario = Scenario { script, ..cluster("ABCDEFG", config) };
    scenario.clients.iter_mut().for_each(|client| client.timeout = Span::from_secs(8));
    assert_eq!(judge.judge(&scenario).expect("it can be run").broken, None);
}

/// As often as not the leader is asked to take itself out, and is stopped before anybody else knows.
#[test]
fn two_servers_whose_members_change_recover() {
    let judge = Judge { live: Some(Span::from_secs(5)), ..Judge::default() };
    let mix = Mix::of([Kind::Members, Kind::Isolate, Kind::Crash, Kind::Cut, Kind::Expire]);
    let base = RaftConfig { pre_vote: true, check_quorum: true, ..RaftConfig::default() };
    for changes in [MembershipAlgorithm::OneByOne, MembershipAlgorithm::Joint] {
        let config = RaftConfig { membership_change_method: changes, ..base.clone() };
        let options = Options {
            seeds: testing::seeds(200),
            mix: mix.clone(),
            judge: judge.clone(),
            jobs: 2,
            ..Options::default()
        };
        let found = found(&cluster("AB", config), &options);
        assert_eq!(found.map(|found| (found.seed, found.shrunk_broken)), None, "{changes:?}");
    }
}

fn leader() -> Target {
    Target::Role { role: "leader".to_owned(), nth: 0 }
}

#[test]
fn a_cluster_that_does_not_recover_is_found() {
    let judge = Judge { live: Some(Span::from_secs(4)), ..Judge::default() };
    let mut scenario = cluster("ABC", RaftConfig::default());
    scenario.script = vec![action_at(2_000, Action::Isolate(server('A'))), action_at(5_000, Action::HealAll)];
    assert_eq!(judge.judge(&scenario).expect("it can be run").broken, None);
    // The network itself loses everything: that is nothing that a script could mend.
    scenario.network.quality.loss = sim::Share(1_000_000);
    let broken = judge.judge(&scenario).expect("it can be run").broken.expect("every message is lost");
    assert_eq!(broken.promise, judge::LEADS_AGAIN);
}

#[test]
fn a_run_that_meets_a_limit_of_the_simulator_breaks_no_promise_and_is_told_as_what_it_is() {
    let span = Span::from_millis;
    let election_timeout_range = (span(1_000), span(2_000));
    let config = RaftConfig { election_timeout_range, heartbeat_interval: span(1), ..RaftConfig::default() };
    let slow = Network::uniform(span(100), span(100));
    let scenario = Scenario { network: slow, until: secs(20), ..cluster(&"x".repeat(100), config) };
    let nodes = (0..100).map(|id| format!("n{id}")).collect();
    let scenario = Scenario { nodes, ..scenario };
    let recovers = Judge { live: Some(Span::from_secs(5)), ..Judge::default() };
    let verdict = recovers.judge(&scenario).expect("it can be run");
    let stop = verdict.stopped.expect("it floods");
    assert_eq!(verdict.broken, None);
    assert_eq!(stop.why, sim::Limit::MessagesInFlight.to_string());
    assert!(verdict.simulated < secs(20) && stop.at == verdict.simulated, "{stop}");
    let options = Options { seeds: 3..5, faults: 0, until: secs(20), ..Options::default() };
    let Outcome::Clean(tally) = hunt(&scenario, &options, |_| {}).expect("it can be run") else {
        panic!("it is clean")
    };
    assert_eq!(tally.stopped.map(|stopped| (stopped.runs, stopped.seed)), Some((2, 3)));
}

/// Many actions, of which the judge needs two: a crash of A, and anything that cuts B off from somebody.
#[test]
fn shrinking_leaves_what_is_needed_at_round_times() {
    let mut noisy = stage(&cluster("ABCDE", RaftConfig::default()), 3, &Options { faults: 80, ..Options::default() });
    let crash = Scheduled { at: Time(12_345_678), by: By::Lesson, action: Action::Crash(server('A')) };
    let groups = vec![vec![server('A'), server('C')], vec![server('B'), server('D'), server('E')]];
    let partition = Scheduled { at: Time(20_543_210), by: By::Lesson, action: Action::Partition { groups } };
    noisy.script.extend([crash, partition]);
    noisy.script.sort_by_key(|scheduled| scheduled.at);

    let crashes_a = |action: &Action<model::Op>| *action == Action::Crash(server('A'));
    let cuts_b = |action: &Action<model::Op>| match action {
        Action::Cut { from, to, .. } => [from, to].contains(&&server('B')),
        Action::Partition { groups } => groups.iter().flatten().any(|member| *member == server('B')),
        _ => false,
    };
    let mut runs = 0;
    let small = shrink(&noisy, 5_000, &mut |scenario| {
        runs += 1;
        let crashed = scenario.script.iter().find(|scheduled| crashes_a(&scheduled.action))?.at;
        let cut = scenario.script.iter().find(|scheduled| cuts_b(&scheduled.action))?.at;
        (scenario.nodes.len() >= 2 && crashed >= Time(12_300_000)).then_some(crashed.max(cut))
    });
    assert_eq!(small.runs, runs);
    let script = &small.scenario.script;
    assert_eq!(script.len(), 2, "{script:#?}");
    assert!(script.iter().all(|scheduled| scheduled.at.0.is_multiple_of(100_000)), "{script:#?}");
    assert!(script.iter().any(|scheduled| scheduled.action == Action::Crash(server('A'))), "{script:#?}");
    assert!(script.iter().any(|s| matches!(s.action, Action::Cut { both: false, .. })), "{script:#?}");
    assert_eq!((small.scenario.nodes.len(), small.scenario.clients.len()), (2, 0));
    assert_eq!(small.scenario.until, script[1].at);
}

#[test]
fn shrinking_stops_after_so_many_runs_and_keeps_what_it_cannot_reproduce() {
    let noisy = stage(&cluster("ABCDE", RaftConfig::default()), 3, &Options::default());
    let mut runs = 0;
    let small = shrink(&noisy, 5, &mut |scenario| {
        runs += 1;
        Some(scenario.until)
    });
    assert_eq!((small.runs, runs), (5, 5));
    assert_eq!(shrink(&noisy, 10, &mut |_| None).scenario, noisy);
}
