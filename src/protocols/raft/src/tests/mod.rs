//! Servers with no network: messages go in, effects come out. Each test proves a sentence of the paper or the thesis.

mod change;
mod counts;
mod election;
mod follow;
mod install;
mod invariants;
mod lead;
mod loyalty;
mod membership;
mod read;
mod record;
mod transfer;
mod words;

use std::collections::VecDeque;

use model::collections::members::Members;
use model::op::{Op, Outcome};
use model::testing::{self, A, B, C, D, E, members, notes, put, sent};
use sim::{Effect, OpId, Process as _, Span, Time};

use super::*;
use crate::BrokenRaftRules;
use crate::log::LogPosition;
use crate::server::FollowerProgress;

const CLIENT: ProcessId = ProcessId(99);
const OTHER: ProcessId = ProcessId(98);

type MemberEffect = EffectOf<RaftProcess>;

/// A server, with its disk kept as the kernel would. It is A unless said otherwise.
struct Bench {
    id: ProcessId,
    process: RaftProcess,
    servers: u8,
    config: Arc<RaftConfig>,
    disk: PersistentState,
    unsynced: Vec<DiskWrite>,
    now: Time,
}

impl Bench {
    fn of(servers: u8) -> Self {
        Self::with(servers, RaftConfig::default(), PersistentState::default())
    }

    fn with(servers: u8, config: RaftConfig, disk: PersistentState) -> Self {
        Self::with_id(A, servers, Arc::new(config), disk)
    }

    fn with_id(id: ProcessId, servers: u8, config: Arc<RaftConfig>, disk: PersistentState) -> Self {
        let process = boot(id, servers, &config, &disk);
        let mut bench = Self { id, process, servers, config, disk, unsynced: Vec::new(), now: Time::ZERO };
        bench.step(RaftProcess::start);
        bench
    }

    /// A follower in `term` with a log of entries of these terms.
    fn follower(servers: u8, term: u64, log: &[u64]) -> Self {
        Self::with(servers, RaftConfig::default(), stored(term, log))
    }

    /// A leader of `term` with a log of entries of these terms and then its no-op.
    fn leader(servers: u8, term: u64, log: &[u64]) -> Self {
        Self::leader_with(RaftConfig::default(), servers, term, log)
    }

    fn leader_with(config: RaftConfig, servers: u8, term: u64, log: &[u64]) -> Self {
        let mut bench = Self::with(servers, config, stored(term - 1, log));
        bench.wins(term);
        bench
    }

    fn wins(&mut self, term: u64) {
        self.wait(150);
        self.time_out();
        let voters: Vec<ProcessId> = self.server().membership().old_and_new_voters().without(self.id).iter().collect();
        for &voter in &voters {
            self.hear(voter, Message::PreVoteResponse { proposed_term: term, term: term - 1, granted: true });
        }
        for &voter in &voters {
            self.hear(voter, Message::VoteResponse { term, granted: true });
        }
        assert!(self.server().is_leader());
    }

    fn wait(&mut self, ms: u64) {
        self.now += Span::from_millis(ms);
    }

    fn step(&mut self, input: impl FnOnce(&mut RaftProcess, &mut Ctx<'_>)) -> Vec<MemberEffect> {
        self.now += Span(1);
        let effects = testing::step(&mut self.process, self.id, self.now, input);
        let honest = !self.config.broken_rules.ack_before_fsync;
        testing::apply_disk_writes::<RaftProcess>(&effects, &mut self.disk, &mut self.unsynced, honest);
        let kept = self.process.server().is_none_or(|server| !honest || server.persistent == self.disk);
        assert!(kept || self.config.broken_rules.skip_persisting_vote, "the disk holds what memory holds");
        effects
    }

    fn hear(&mut self, from: ProcessId, message: Message) -> Vec<MemberEffect> {
        self.step(|process, ctx| process.on_message(from, message, ctx))
    }

    fn time_out(&mut self) -> Vec<MemberEffect> {
        self.expire(Timer::Election)
    }

    fn beat(&mut self) -> Vec<MemberEffect> {
        self.expire(Timer::Heartbeat)
    }

    fn expire(&mut self, timer: Timer) -> Vec<MemberEffect> {
        self.step(|process, ctx| process.on_timer(timer, ctx))
    }

    fn asked(&mut self, admin: Admin) -> Vec<MemberEffect> {
        self.step(|process, ctx| process.on_request(Op::Admin(admin), ctx))
    }

    fn crash_and_restart(&mut self) {
        self.unsynced.clear();
        self.process = boot(self.id, self.servers, &self.config, &self.disk);
        self.step(RaftProcess::start);
    }

    fn server(&self) -> &Server {
        self.process.server().unwrap()
    }

    fn term(&self) -> u64 {
        self.server().persistent.term
    }

    fn commit(&self) -> u64 {
        self.server().volatile.commit_index
    }

    fn progress(&self, of: ProcessId) -> &FollowerProgress {
        self.server().leadership().expect("it leads").follower_progress.get(&of).unwrap()
    }

    /// The terms of its log.
    fn log(&self) -> Vec<u64> {
        self.server().persistent.log.entries_from(0, usize::MAX).map(|entry| entry.term).collect()
    }

    /// Asks for its vote and says whether it is given.
    fn asks_for_vote(&mut self, candidate: ProcessId, term: u64, last: (u64, u64)) -> bool {
        let last = LogPosition { term: last.0, index: last.1 };
        let effects = self.hear(candidate, Message::RequestVote { term, last_log: last, is_leader_transfer: false });
        match sent(&effects)[..] {
            [(to, Message::VoteResponse { granted, .. })] if to == candidate => *granted,
            ref other => panic!("one answer to {candidate:?}, not {other:?}"),
        }
    }

    /// Sends it entries of these terms after (term, index), and returns the answer.
    fn appends(&mut self, from: ProcessId, term: u64, prev: (u64, u64), entries: &[u64], commit: u64) -> AppendResult {
        self.appends_entries(from, term, prev, entries.iter().copied().map(Entry::no_op).collect(), commit)
    }

    fn appends_entries(
        &mut self,
        from: ProcessId,
        term: u64,
        prev: (u64, u64),
        entries: Vec<Entry>,
        commit: u64,
    ) -> AppendResult {
        let effects = self.hear(from, append_entries(term, prev, entries, commit));
        match sent(&effects)[..] {
            [(to, Message::AppendResponse { result, .. })] if to == from => *result,
            ref other => panic!("one answer to {from:?}, not {other:?}"),
        }
    }

    /// Its follower answers that its log matches so far, to the latest round.
    fn acknowledges(&mut self, from: ProcessId, through: u64) -> Vec<MemberEffect> {
        self.acknowledges_round(from, through, self.server().round())
    }

    fn acknowledges_round(&mut self, from: ProcessId, match_index: u64, round: u64) -> Vec<MemberEffect> {
        let term = self.term();
        self.hear(
            from,
            Message::AppendResponse { term, result: AppendResult::LogMatches { match_index }, heartbeat_round: round },
        )
    }
}

fn boot(id: ProcessId, servers: u8, config: &Arc<RaftConfig>, disk: &PersistentState) -> RaftProcess {
    RaftProcess::Server(Box::new(Server::new(id, servers, Arc::clone(config), disk.clone())))
}

fn stored(term: u64, log: &[u64]) -> PersistentState {
    PersistentState { term, log: log.iter().copied().map(Entry::no_op).collect(), ..PersistentState::default() }
}

fn with_pre_vote_and_check_quorum() -> RaftConfig {
    RaftConfig { pre_vote: true, check_quorum: true, ..RaftConfig::default() }
}

fn breaking(broken_rules: BrokenRaftRules) -> RaftConfig {
    RaftConfig { broken_rules, ..RaftConfig::default() }
}

/// The number of entries in each message to `to`.
fn carried(effects: &[MemberEffect], to: ProcessId) -> Vec<usize> {
    let entries = |message: &Message| match message {
        Message::AppendEntries { entries, .. } => Some(entries.len()),
        _ => None,
    };
    sent(effects).into_iter().filter(|(receiver, _)| *receiver == to).filter_map(|(_, m)| entries(m)).collect()
}

fn outcomes(effects: &[MemberEffect]) -> Vec<(OpId, Outcome)> {
    let reply = |(_, message): (ProcessId, &Message)| match message {
        Message::ClientReply { id, outcome } => Some((*id, outcome.clone())),
        _ => None,
    };
    sent(effects).into_iter().filter_map(reply).collect()
}

/// `AppendEntries` of round 0, with entries that follow (term, index).
fn append_entries(term: u64, prev: (u64, u64), entries: Vec<Entry>, commit: u64) -> Message {
    let prev = LogPosition { term: prev.0, index: prev.1 };
    Message::AppendEntries { term, prev_log: prev, entries: entries.into(), leader_commit: commit, heartbeat_round: 0 }
}

fn mismatch(term: u64, prev: u64, first: u64) -> Message {
    Message::AppendResponse {
        term,
        result: AppendResult::LogMismatch { prev_log_index: prev, conflict_term: None, conflict_index: first },
        heartbeat_round: 0,
    }
}

fn id(seq: u32) -> OpId {
    OpId { client: CLIENT, seq }
}

fn request(seq: u32, value: &str) -> Message {
    Message::ClientRequest { id: id(seq), op: put(value).into() }
}

fn read(seq: u32, how: model::op::ReadMode) -> Message {
    Message::ClientRequest { id: id(seq), op: Op::Read { key: "x".into(), mode: how }.into() }
}

/// Servers whose messages wait until the test delivers them.
struct Cluster {
    benches: Vec<Bench>,
    waiting: VecDeque<(ProcessId, ProcessId, Message)>,
    to_clients: Vec<Message>,
    cut_off: Members,
}

impl Cluster {
    fn new(servers: u8, config: RaftConfig, logs: &[(u64, &[u64])]) -> Self {
        let config = Arc::new(config);
        let benches = (0..servers).map(|id| {
            let disk =
                logs.get(usize::from(id)).map_or_else(PersistentState::default, |(term, log)| stored(*term, log));
            Bench::with_id(ProcessId(id), servers, Arc::clone(&config), disk)
        });
        let (waiting, to_clients) = (VecDeque::new(), Vec::new());
        Self { benches: benches.collect(), waiting, to_clients, cut_off: Members::EMPTY }
    }

    fn at(&self, id: ProcessId) -> &Bench {
        &self.benches[id.index()]
    }

    /// Does something at a server, and keeps what it sends.
    fn act(&mut self, id: ProcessId, act: impl FnOnce(&mut Bench) -> Vec<MemberEffect>) -> Vec<MemberEffect> {
        let effects = act(&mut self.benches[id.index()]);
        for (to, message) in sent(&effects) {
            let between = [id, to].iter().any(|end| self.cut_off.contains(*end));
            if to.index() >= self.benches.len() {
                self.to_clients.push(message.clone());
            } else if !between {
                self.waiting.push_back((id, to, message.clone()));
            }
        }
        effects
    }

    /// Delivers messages until none are in flight.
    fn settle(&mut self) {
        let mut steps = 0;
        while let Some((from, to, message)) = self.waiting.pop_front() {
            self.act(to, |bench| bench.hear(from, message));
            steps += 1;
            assert!(steps < 10_000, "messages come to an end");
        }
    }

    fn wait(&mut self, ms: u64) {
        self.benches.iter_mut().for_each(|bench| bench.wait(ms));
    }

    fn elect(&mut self, id: ProcessId) {
        self.wait(400);
        self.act(id, Bench::time_out);
        self.settle();
        assert!(self.at(id).server().is_leader(), "{id:?} is elected");
    }

    fn beats(&mut self, id: ProcessId, times: usize) {
        for _ in 0..times {
            self.wait(50);
            self.act(id, Bench::beat);
            self.settle();
        }
    }

    fn leaders(&self) -> Vec<ProcessId> {
        self.benches.iter().filter(|bench| bench.server().is_leader()).map(|bench| bench.id).collect()
    }
}
