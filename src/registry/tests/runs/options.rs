//! Whole runs with everything that can be switched on, under random faults: what no single server's test shows.

use std::sync::Arc;

use model::op::{Admin, OpKind, ReadMode};
use model::scenario::{ClientConfig, MembershipAlgorithm, Scheduled};
use model::{Op, testing};
use protocol_raft::{Note, Raft, RaftConfig, RaftProcess, Server};
use sim::{Action, EventKind, Initiator, Network, ProcessId, Target, Time, Timeline};

use crate::golden;

const SERVERS: u8 = 5;
const FAULTS_END: Time = Time(15_000_000);
const END: Time = Time(20_000_000);

fn careful() -> RaftConfig {
    RaftConfig { pre_vote: true, check_quorum: true, ..RaftConfig::default() }
}

fn client(name: &str, every_ms: u64) -> ClientConfig {
    ClientConfig {
        op_kinds: vec![OpKind::Put, OpKind::Get, OpKind::Append, OpKind::Cas, OpKind::Get, OpKind::Delete],
        ..testing::writer(name, every_ms, 2_000)
    }
}

/// Faults for a while, and then everything is healed; `admin` is asked of leaders meanwhile, in turn.
fn script(seed: u64, admin: &[Admin]) -> Vec<Scheduled> {
    let mut script = golden::faults(seed, FAULTS_END);
    let by_lesson = |at, action| Scheduled { at, by: Initiator::Lesson, action };
    for (nth, admin) in (0..14).zip(admin.iter().cycle()) {
        let to = Target::Role { role: "leader".into(), index: 0 };
        let at = Time(900_000 + nth * 1_000_000);
        script.push(by_lesson(at, Action::Request { to, op: Op::Admin(admin.clone()) }));
    }
    script.push(by_lesson(FAULTS_END, Action::HealAll));
    let restarts = (0..SERVERS).map(|id| Action::Restart(ProcessId(id).into()));
    script.extend(restarts.map(|action| by_lesson(FAULTS_END, action)));
    script.sort_by_key(|scheduled| scheduled.at);
    script
}

fn run(seed: u64, config: RaftConfig, admin: &[Admin]) -> Timeline<Raft> {
    let clients = vec![client("c1", 40), client("c2", 70)];
    let raft = Raft { server_count: SERVERS, clients, config: Arc::new(config) };
    let mut run = Timeline::new(raft, seed, Network::default(), script(seed, admin), END);
    run.seek(END);
    run
}

fn servers(run: &Timeline<Raft>) -> Vec<&Server> {
    run.world().processes().iter().flatten().filter_map(RaftProcess::server).collect()
}

/// No read that promises to be up to date missed what was committed before it was asked for.
fn reads_are_fresh(run: &Timeline<Raft>) -> usize {
    let trace = run.trace();
    let (mut committed, mut asked, mut served) = (0, Vec::new(), 0);
    for event in trace.between(Time::ZERO, END) {
        match &event.kind {
            EventKind::Noted(Note::CommitsEntries { last_index, .. }) => committed = committed.max(*last_index),
            EventKind::Invoked { id, .. } => asked.push((*id, committed)),
            EventKind::Noted(Note::ServesRead { id, mode: how, applied_index: through }) if *how != ReadMode::Local => {
                let floor = asked.iter().rfind(|(other, _)| other == id).map_or(0, |(_, floor)| *floor);
                assert!(*through >= floor, "{id:?} was read {how:?} at {through}, and {floor} was committed");
                served += 1;
            }
            _ => {}
        }
    }
    served
}

/// Once everything is healed there is one leader, and all who are in its configuration hold the same.
fn agreed(run: &Timeline<Raft>, seed: u64) {
    let leaders: Vec<&Server> = servers(run).into_iter().filter(|server| server.is_leader()).collect();
    let newest = leaders.iter().max_by_key(|leader| leader.persistent.term).expect("somebody leads");
    for server in servers(run) {
        if newest.membership().all_members().contains(server.id()) {
            let (mine, theirs) = (server.volatile.commit_index, newest.volatile.commit_index);
            assert!(mine + 5 >= theirs, "seed {seed}: {:?} is at {mine} of {theirs}", server.id());
            let same = newest.persistent.log.prefix_digest(mine) == server.persistent.log.prefix_digest(mine);
            assert!(same || mine < newest.persistent.log.snapshot_position().index, "seed {seed}: the logs differ");
            if mine == theirs {
                assert_eq!(server.volatile.state_machine, newest.volatile.state_machine, "seed {seed}");
            }
        }
    }
}

fn violations(run: &Timeline<Raft>) -> usize {
    let is_breach = |event: &&sim::Event<Raft>| matches!(event.kind, EventKind::Violated(_));
    run.trace().between(Time::ZERO, END).filter(is_breach).count()
}

#[test]
fn whatever_is_switched_on_no_promise_is_broken_and_all_agree_in_the_end() {
    let one_by_one = RaftConfig {
        membership_change_method: MembershipAlgorithm::OneByOne,
        initial_voters: (0..3).map(ProcessId).collect(),
        ..careful()
    };
    let joint = RaftConfig { membership_change_method: MembershipAlgorithm::Joint, ..one_by_one.clone() };
    let [d, e, b] = [3, 4, 1].map(ProcessId);
    let changes = [Admin::AddLearner(d), Admin::AddVoter(d), Admin::AddVoter(e), Admin::Remove(b), Admin::AddVoter(b)];
    let any_set = [
        Admin::Reconfigure(vec![d, e, b]),
        Admin::TransferLeader(d),
        Admin::Reconfigure((0..5).map(ProcessId).collect()),
    ];
    for (name, config, admin) in [
        ("plain", RaftConfig::default(), &[][..]),
        ("pre-vote", RaftConfig { pre_vote: true, ..RaftConfig::default() }, &[]),
        ("check-quorum", RaftConfig { check_quorum: true, ..RaftConfig::default() }, &[]),
        (
            "mixed",
            RaftConfig { servers_without_pre_vote: vec![b, d], default_read_mode: ReadMode::Lease, ..careful() },
            &[],
        ),
        (
            "index",
            RaftConfig { default_read_mode: ReadMode::Index, ..RaftConfig::default() },
            &[Admin::TransferLeader(d), Admin::TransferLeader(b)],
        ),
        (
            "lease",
            RaftConfig { default_read_mode: ReadMode::Lease, ..careful() },
            &[Admin::TransferLeader(d), Admin::TransferLeader(b)],
        ),
        (
            "narrow",
            RaftConfig { max_in_flight_appends: 2, max_entries_per_append: 2, no_op_on_election: false, ..careful() },
            &[],
        ),
        ("one by one", one_by_one, &changes),
        ("joint", joint.clone(), &changes),
        ("any set", joint, &any_set),
    ] {
        for compact_at in [None, Some(7)] {
            let config = RaftConfig { snapshot_threshold: compact_at, keys_per_snapshot_chunk: 1, ..config.clone() };
            let (mut reads, mut applied) = (0, 0);
            for seed in 0..25 {
                let run = run(seed, config.clone(), admin);
                reads += reads_are_fresh(&run);
                agreed(&run, seed);
                applied += servers(&run).iter().map(|server| server.volatile.last_applied).max().unwrap_or(0);
                // The log that the monitor remembers has no beginning that goes.
                assert!(compact_at.is_some() || violations(&run) == 0, "{name}, seed {seed}");
            }
            assert!(applied > 25 * 60, "{name}: the runs do something: {applied}");
            let by_leader = matches!(config.default_read_mode, ReadMode::Index | ReadMode::Lease);
            assert_eq!(by_leader, reads > 500, "{name}: {reads}");
        }
    }
}
