//! A Raft cluster as a model checker sees it: a state, and all the steps that may come next.
//!
//! The servers are those of the course, unchanged: a step boots a [`RaftProcess`] from a disk or hands it an input, and
//! collects the effects that it asks of its [`Context`], as the kernel does. What differs is the world around them.
//! The kernel draws one future from a seed; here every future is taken.
//!
//! - **Time stands still.** A timer may run out at any point where it is set: any server may be slow, any clock wrong.
//!   So there is nothing to draw, and no state differs from another by a clock.
//! - **The network keeps every packet for ever.** A packet that was sent may arrive at once, late, out of order, again,
//!   or never: that is loss, duplication and reordering without a bound, and no step is needed to lose a packet.
//! - **A crash and the restart are one step.** A server that is down cannot be told from one that nothing reaches, so
//!   it is enough to say when it comes up again, from its disk, without what it had not fsynced.
//! - **Clients** are a step too: a leader is asked to append one more entry.
//!
//! External events are bounded ([`Bounds`]), so the state space is finite and is explored in full.

use std::collections::{BTreeSet, HashMap};
use std::fmt;
use std::hash::{Hash, Hasher};
use std::ops::Deref;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Arc, Mutex};

use model::Op;
use model::op::Admin;
use protocol_raft::{
    AppendResult, DiskWrite, Entry, Message, PersistentState, Raft, RaftConfig, RaftProcess, Role, Server, Timer,
};
use sim::{Context, Digest, Disk as _, Effect, KeyedRng, OpId, Process as _, ProcessId, Protocol as _, Time};
use stateright::{Model, Property};

use crate::invariants;

/// The model: a cluster, its initial state and its bounds.
pub(crate) struct Cluster {
    raft: Raft,
    disks: Vec<PersistentState>,
    pub(crate) bounds: Bounds,
    /// Whether to check every state for recoverability, which is slow.
    pub(crate) checks_recovery: bool,
    /// Every step that a server has taken, by server and step.
    taken: Mutex<HashMap<(u64, u64), Arc<StepResult>>>,
}

/// Counts of external events, either as limits or so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Hash)]
pub(crate) struct Bounds {
    /// Election timers that run out. No term is higher than this, counted from the first state's.
    pub(crate) elections: u8,
    /// Heartbeat timers that run out.
    pub(crate) heartbeats: u8,
    /// Writes that clients ask for.
    pub(crate) writes: u8,
    /// Servers that operators remove.
    pub(crate) removals: u8,
    /// Crashes, each with a restart.
    pub(crate) crashes: u8,
}

/// One state of the cluster, with what must be remembered of the past to say which invariants hold.
#[derive(Clone, Debug, PartialEq, Hash)]
pub(crate) struct State {
    /// The servers, in the order of their ids.
    pub(crate) nodes: Vec<Hashed<Node>>,
    /// Every packet that was sent and can still change anything, in the order of their hashes.
    pub(crate) packets: Arc<Vec<Hashed<Packet>>>,
    /// Every vote ever cast.
    pub(crate) votes: Arc<BTreeSet<Vote>>,
    /// The first entry applied at each index, by whichever server, with the term in which that server applied it.
    pub(crate) applied: Arc<Vec<(Entry, u64)>>,
    /// Whether two servers have applied different entries at one index.
    pub(crate) applied_two: bool,
    /// Whether a leader has changed or removed an entry of its own log.
    pub(crate) overwrote: bool,
    /// Whether one of a server's own assertions has failed.
    pub(crate) panicked: bool,
    /// The external events so far.
    so_far: Bounds,
}

/// A server with what the kernel keeps for it.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Node {
    member: RaftProcess,
    disk: PersistentState,
    /// The writes that a crash would lose.
    unsynced: Vec<DiskWrite>,
    timers: BTreeSet<Timer>,
}

/// A message with its sender and receiver.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Packet {
    pub(crate) from: ProcessId,
    pub(crate) to: ProcessId,
    pub(crate) message: Message,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Vote {
    pub(crate) voter: ProcessId,
    pub(crate) term: u64,
    pub(crate) candidate: ProcessId,
}

/// A possible next step.
#[derive(Clone, Debug, PartialEq, Hash)]
pub(crate) enum Step {
    /// A timer runs out.
    Fire(ProcessId, Timer),
    /// A packet arrives, for the first time or once more.
    Arrive(Hashed<Packet>),
    /// A client asks a leader for its nth write.
    Ask(ProcessId, u8),
    /// An operator asks a leader to take a server out of the cluster.
    Remove(ProcessId, ProcessId),
    /// A server crashes and comes up again.
    Crash(ProcessId),
}

impl Model for Cluster {
    type State = State;
    type Action = Step;

    fn init_states(&self) -> Vec<State> {
        let boot = |id: u8| Hashed::new(self.boot(ProcessId(id), &self.disks[usize::from(id)]));
        vec![State {
            nodes: (0..self.raft.server_count).map(boot).collect(),
            packets: Arc::default(),
            votes: Arc::default(),
            applied: Arc::default(),
            applied_two: false,
            overwrote: false,
            panicked: false,
            so_far: Bounds::default(),
        }]
    }

    fn actions(&self, state: &State, steps: &mut Vec<Step>) {
        let (so_far, bounds) = (state.so_far, self.bounds);
        for (id, node) in (0..).map(ProcessId).zip(&state.nodes) {
            for &timer in &node.timers {
                let more = match timer {
                    Timer::Election => so_far.elections < bounds.elections,
                    Timer::Heartbeat => so_far.heartbeats < bounds.heartbeats,
                    _ => true,
                };
                steps.extend(more.then_some(Step::Fire(id, timer)));
            }
            if node.server().is_leader() && so_far.writes < bounds.writes {
                steps.push(Step::Ask(id, so_far.writes + 1));
            }
            if node.server().is_leader() && so_far.removals < bounds.removals {
                steps.extend((0..self.raft.server_count).map(|other| Step::Remove(id, ProcessId(other))));
            }
            if so_far.crashes < bounds.crashes {
                steps.push(Step::Crash(id));
            }
            // While nothing has happened, servers with the same disk differ by name only: the first to act is A.
            if self.alike() && state.packets.is_empty() {
                return;
            }
        }
        steps.extend(state.packets.iter().cloned().map(Step::Arrive));
    }

    fn next_state(&self, state: &State, step: Step) -> Option<State> {
        let id = step.who();
        let (so_far, before) = (state.so_far.with(&step), &state.nodes[id.index()]);
        let taken = self.take(before, step);
        let sent_new = taken.packets.iter().any(|packet| state.lacks(packet))
            || taken.votes.iter().any(|vote| !state.votes.contains(vote));
        if taken.node == *before && !sent_new && !taken.panicked {
            // What changes nothing leads nowhere new, even if it counts.
            return None;
        }
        let mut next = State { so_far, ..state.clone() };
        next.nodes[id.index()] = taken.node.clone();
        next.overwrote |= taken.overwrote;
        next.panicked |= taken.panicked;
        taken.applied.iter().for_each(|applied| next.remember_applied(applied));
        taken.votes.iter().for_each(|vote| next.remember_vote(*vote));
        taken.packets.iter().for_each(|packet| next.post(packet));
        next.discard_packets_to(id);
        Some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        invariants::all()
    }
}

impl Cluster {
    /// Three new servers.
    pub(crate) fn new(config: RaftConfig, bounds: Bounds) -> Self {
        Self::with_disks(config, bounds, vec![PersistentState::default(); 3])
    }

    /// Servers that come up with these disks.
    pub(crate) fn with_disks(config: RaftConfig, bounds: Bounds, disks: Vec<PersistentState>) -> Self {
        let servers = u8::try_from(disks.len()).expect("a model has few servers");
        let raft = Raft { server_count: servers, clients: Vec::new(), config: Arc::new(config) };
        Self { raft, disks, bounds, checks_recovery: false, taken: Mutex::default() }
    }

    /// Also checks that the cluster can recover from every state.
    pub(crate) fn with_recovery_check(self) -> Self {
        Self { checks_recovery: true, ..self }
    }

    /// Whether the servers differ by nothing but their names at first.
    fn alike(&self) -> bool {
        self.disks.iter().all(|disk| *disk == PersistentState::default())
    }

    /// A server that comes up from its disk.
    fn boot(&self, id: ProcessId, disk: &PersistentState) -> Node {
        let member = self.raft.boot(id, disk);
        let mut node = Node { member, disk: disk.clone(), unsynced: Vec::new(), timers: BTreeSet::new() };
        let packets = node.step(id, |node, ctx| node.member.start(ctx));
        assert!(packets.is_empty(), "a server that comes up says nothing before a timer runs out");
        node
    }

    /// A server's step. It depends on nothing but the server and the input, so it is taken once and remembered: most
    /// states of the cluster are new combinations of servers that were met before.
    pub(crate) fn take(&self, node: &Hashed<Node>, step: Step) -> Arc<StepResult> {
        let step = Hashed::new(step);
        let mut taken = self.taken.lock().expect("no step has panicked");
        let afresh = AssertUnwindSafe(|| self.take_uncached(node, &step));
        let fresh = || Arc::new(catch_unwind(afresh).unwrap_or_else(|_| StepResult::from_panic(node.clone())));
        Arc::clone(taken.entry((node.digest(), step.digest())).or_insert_with(fresh))
    }

    fn take_uncached(&self, before: &Node, step: &Step) -> StepResult {
        let id = step.who();
        let mut node = before.clone();
        let packets = match step {
            Step::Fire(_, timer) => node.step(id, |node, ctx| {
                node.timers.remove(timer);
                node.member.on_timer(*timer, ctx);
            }),
            Step::Arrive(packet) => {
                node.step(id, |node, ctx| node.member.on_message(packet.from, packet.message.clone(), ctx))
            }
            Step::Ask(_, nth) => {
                let client = ProcessId(self.raft.server_count);
                let op = Op::Put { key: "x".to_owned(), value: nth.to_string() };
                let request = Message::ClientRequest { id: OpId { client, seq: u32::from(*nth) }, op: op.into() };
                node.step(id, |node, ctx| node.member.on_message(client, request, ctx))
            }
            Step::Remove(_, other) => {
                node.step(id, |node, ctx| node.member.on_request(Op::Admin(Admin::Remove(*other)), ctx))
            }
            Step::Crash(_) => {
                node = self.boot(id, &before.disk);
                Vec::new()
            }
        };
        // What is sent to clients changes no server.
        let is_for_server = |packet: &Packet| packet.to.0 < self.raft.server_count;
        StepResult {
            panicked: false,
            overwrote: invariants::overwrites(before.server(), node.server()),
            applied: newly_applied(before.server(), node.server()),
            votes: packets.iter().filter_map(Packet::vote).collect(),
            packets: packets.into_iter().filter(is_for_server).map(Hashed::new).collect(),
            node: Hashed::new(node),
        }
    }
}

pub(crate) struct StepResult {
    pub(crate) node: Hashed<Node>,
    pub(crate) packets: Vec<Hashed<Packet>>,
    votes: Vec<Vote>,
    applied: Vec<Applied>,
    overwrote: bool,
    panicked: bool,
}

impl StepResult {
    /// A step in which one of the server's own assertions failed.
    fn from_panic(node: Hashed<Node>) -> Self {
        let (packets, votes, applied) = Default::default();
        Self { node, packets, votes, applied, overwrote: false, panicked: true }
    }
}

/// An entry that a server has applied, with its term at that moment.
struct Applied {
    index: u64,
    entry: Entry,
    term: u64,
}

fn newly_applied(before: &Server, after: &Server) -> Vec<Applied> {
    let fresh = before.volatile.last_applied + 1..=after.volatile.last_applied;
    let entry = |index| after.persistent.log.get(index).expect("an applied entry is in the log").clone();
    fresh.map(|index| Applied { index, entry: entry(index), term: after.persistent.term }).collect()
}

impl Node {
    /// Hands the server one input. Its effects take place in order, as in the kernel; what it sends is returned.
    fn step(&mut self, id: ProcessId, input: impl FnOnce(&mut Self, &mut Context<'_, RaftProcess>)) -> Vec<Packet> {
        let mut effects = Vec::new();
        // Any chance is as good as another: it draws only how long timers run, and that is not looked at.
        input(self, &mut Context::new(id, Time::ZERO, Time::ZERO, KeyedRng::new(0), &mut effects));
        let mut packets = Vec::new();
        for effect in effects {
            match effect {
                Effect::Send { to, msg } => packets.push(Packet { from: id, to, message: msg }),
                Effect::SetTimer { timer, .. } => _ = self.timers.insert(timer),
                Effect::CancelTimer { timer } => _ = self.timers.remove(&timer),
                Effect::Write(write) => self.unsynced.push(write),
                Effect::Fsync => self.unsynced.drain(..).for_each(|write| self.disk.apply(&write)),
                Effect::Note(_) | Effect::Invoke { .. } | Effect::Complete { .. } | Effect::Crash => {}
            }
        }
        packets
    }

    /// Whether a timer is set.
    pub(crate) fn runs(&self, timer: Timer) -> bool {
        self.timers.contains(&timer)
    }

    pub(crate) fn server(&self) -> &Server {
        self.member.server().expect("all members of this cluster are servers")
    }

    /// Whether a packet to this server can change nothing any more, now or after whatever may come. The term on its
    /// disk never falls, and within a term a server is first a candidate, then a leader, then neither for good. (If it
    /// answers before fsync it may live a term twice. Then packets of its former life are missing, which can hide a
    /// violation but never invent one.)
    fn is_obsolete(&self, packet: &Packet) -> bool {
        let mine = self.disk.term;
        let counted = |voter| match &self.server().role {
            Role::Candidate { votes } => votes.contains(voter),
            _ => true,
        };
        match packet.message {
            Message::VoteResponse { term, granted } => {
                term < mine || term == mine && (!granted || counted(packet.from))
            }
            Message::AppendResponse { term, .. } => term < mine || term == mine && !self.server().is_leader(),
            _ => false,
        }
    }
}

impl Packet {
    /// The vote it carries: a granted vote, or a candidate's own.
    fn vote(&self) -> Option<Vote> {
        let (term, candidate) = match self.message {
            Message::VoteResponse { term, granted: true } => (term, self.to),
            Message::RequestVote { term, .. } => (term, self.from),
            _ => return None,
        };
        Some(Vote { voter: self.from, term, candidate })
    }
}

impl State {
    pub(crate) fn servers(&self) -> impl Iterator<Item = &Server> {
        self.nodes.iter().map(|node| node.server())
    }

    /// Whether posting a packet changes anything: one that is there already stands for both.
    fn lacks(&self, packet: &Hashed<Packet>) -> bool {
        let there = self.packets.binary_search_by_key(&packet.digest(), Hashed::digest).is_ok();
        !there && !self.nodes[packet.to.index()].is_obsolete(packet)
    }

    fn post(&mut self, packet: &Hashed<Packet>) {
        if self.lacks(packet) {
            let place = self.packets.partition_point(|other| other.digest() < packet.digest());
            Arc::make_mut(&mut self.packets).insert(place, packet.clone());
        }
    }

    /// Discards the packets to a server that are obsolete.
    fn discard_packets_to(&mut self, id: ProcessId) {
        let node = self.nodes[id.index()].clone();
        let is_obsolete = |packet: &Hashed<Packet>| packet.to == id && node.is_obsolete(packet);
        if self.packets.iter().any(is_obsolete) {
            Arc::make_mut(&mut self.packets).retain(|packet| !is_obsolete(packet));
        }
    }

    fn remember_vote(&mut self, vote: Vote) {
        if !self.votes.contains(&vote) {
            Arc::make_mut(&mut self.votes).insert(vote);
        }
    }

    /// Compares what was applied now with what was applied at the same index before, by anyone.
    fn remember_applied(&mut self, applied: &Applied) {
        let place = usize::try_from(applied.index - 1).expect("these logs are short");
        match self.applied.get(place) {
            Some((first, _)) => self.applied_two |= *first != applied.entry,
            None => Arc::make_mut(&mut self.applied).push((applied.entry.clone(), applied.term)),
        }
    }
}

impl Bounds {
    /// Counts this step.
    fn with(mut self, step: &Step) -> Self {
        match step {
            Step::Fire(_, Timer::Election) => self.elections += 1,
            Step::Fire(_, Timer::Heartbeat) => self.heartbeats += 1,
            Step::Ask(..) => self.writes += 1,
            Step::Remove(..) => self.removals += 1,
            Step::Crash(_) => self.crashes += 1,
            Step::Fire(..) | Step::Arrive(_) => {}
        }
        self
    }
}

impl Step {
    /// The server that takes the step.
    pub(crate) fn who(&self) -> ProcessId {
        match self {
            Self::Fire(id, _) | Self::Ask(id, _) | Self::Remove(id, _) | Self::Crash(id) => *id,
            Self::Arrive(packet) => packet.to,
        }
    }
}

/// A shared value identified by its cached 64-bit hash, as the checker identifies states.
pub(crate) struct Hashed<T>(Arc<(u64, T)>);

impl<T: Hash> Hashed<T> {
    fn new(value: T) -> Self {
        let mut hasher = Digest::default();
        value.hash(&mut hasher);
        Self(Arc::new((hasher.finish(), value)))
    }
}

impl<T> Hashed<T> {
    fn digest(&self) -> u64 {
        self.0.0
    }
}

impl<T> Deref for Hashed<T> {
    type Target = T;
    fn deref(&self) -> &T {
        &self.0.1
    }
}

impl<T> Clone for Hashed<T> {
    fn clone(&self) -> Self {
        Self(Arc::clone(&self.0))
    }
}

impl<T> PartialEq for Hashed<T> {
    fn eq(&self, other: &Self) -> bool {
        self.digest() == other.digest()
    }
}

impl<T> Hash for Hashed<T> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_u64(self.digest());
    }
}

impl<T: fmt::Debug> fmt::Debug for Hashed<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.deref().fmt(f)
    }
}

/// As a line of a trace: `B hears from A: RequestVote in term 1, log ends at 0 (term 0)`.
impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = |id: ProcessId| char::from(b'A' + id.0);
        match self {
            Self::Fire(id, timer) => write!(f, "{}'s {timer:?} timer runs out", name(*id)),
            Self::Arrive(packet) => {
                write!(f, "{} hears from {}: {}", name(packet.to), name(packet.from), describe(&packet.message))
            }
            Self::Ask(id, nth) => write!(f, "{} is asked for write {nth}", name(*id)),
            Self::Remove(id, other) => write!(f, "{} is asked to take {} out", name(*id), name(*other)),
            Self::Crash(id) => write!(f, "{} crashes and comes up again", name(*id)),
        }
    }
}

fn describe(message: &Message) -> String {
    match message {
        Message::RequestVote { term, last_log, .. } => {
            format!("RequestVote in term {term}, log ends at {} (term {})", last_log.index, last_log.term)
        }
        Message::VoteResponse { term, granted } => {
            format!("{} in term {term}", if *granted { "vote" } else { "no vote" })
        }
        Message::AppendEntries { term, prev_log, entries, leader_commit, .. } => {
            let terms: Vec<u64> = entries.iter().map(|entry| entry.term).collect();
            let prev_log = format!("{} (term {})", prev_log.index, prev_log.term);
            format!("AppendEntries in term {term}, after {prev_log} entries of terms {terms:?}, commit {leader_commit}")
        }
        Message::AppendResponse { term, result: AppendResult::LogMatches { match_index }, .. } => {
            format!("logs match through {match_index}, in term {term}")
        }
        Message::AppendResponse { term, result: AppendResult::LogMismatch { prev_log_index, .. }, .. } => {
            format!("logs differ at {prev_log_index}, in term {term}")
        }
        other => format!("{other:?}"),
    }
}
