//! Single-step tests of a node: messages in, effects out.

mod home;
mod invariants;
mod serve;
mod store;
mod words;

use model::collections::members::Members;
use model::op::{Op, Outcome};
use model::testing::{self, A, B, C, D, E, sent};
use sim::{Effect, KeyedRng, OpId, Process as _, Time};

use super::*;
use crate::disk::DiskWrite;
use crate::entry::{Entry, Vector};
use crate::note::RefusalReason;

const CLIENT: ProcessId = ProcessId(5);
const OTHER: ProcessId = ProcessId(6);

type MemberEffect = sim::EffectOf<RegionsProcess>;

/// One of five nodes (A and B in the west, the rest in the east), with a simulated disk.
struct Harness {
    id: ProcessId,
    process: RegionsProcess,
    config: Arc<RegionsConfig>,
    disk: DiskState,
    unsynced: Vec<DiskWrite>,
    now: Time,
}

impl Harness {
    fn of(id: ProcessId, config: RegionsConfig) -> Self {
        let config = Arc::new(config);
        let disk = DiskState { is_intact_or_rebuilt: true, ..DiskState::default() };
        let process = boot(id, &config, &disk);
        let mut node = Self { id, process, config, disk, unsynced: Vec::new(), now: Time(1_000_000) };
        node.step(RegionsProcess::start);
        node
    }

    /// Returns a node that serves likes, the profile and reads locally.
    fn serving(id: ProcessId) -> Self {
        Self::of(id, serving())
    }

    fn wait(&mut self, ms: u64) {
        self.now += sim::Span::from_millis(ms);
    }

    fn step(&mut self, input: impl FnOnce(&mut RegionsProcess, &mut Ctx<'_>)) -> Vec<MemberEffect> {
        self.now += sim::Span(1);
        let effects = testing::step(&mut self.process, self.id, self.now, input);
        testing::apply_disk_writes::<RegionsProcess>(&effects, &mut self.disk, &mut self.unsynced, true);
        assert_eq!(self.server().persistent, self.disk, "the disk holds what memory holds");
        effects
    }

    fn receive(&mut self, from: ProcessId, message: Message) -> Vec<MemberEffect> {
        self.step(|process, ctx| process.on_message(from, message, ctx))
    }

    fn request(&mut self, id: OpId, op: Op) -> Vec<MemberEffect> {
        self.receive(id.client, Message::Request { id, op, session_token: Vector::new() })
    }

    fn beat(&mut self) -> Vec<MemberEffect> {
        self.step(|process, ctx| process.on_timer(Timer::Heartbeat, ctx))
    }

    /// Delivers heartbeats from peers that have this version vector and hear every node.
    fn receive_heartbeats(&mut self, from: &[ProcessId], have: &[u64]) {
        for peer in from {
            self.receive(*peer, heartbeat(have, Members::first_n(5)));
        }
    }

    /// Lets every peer except these time out.
    fn loses_all_but(&mut self, near: &[ProcessId]) {
        self.wait(500);
        let have = self.server().persistent.log.version_vector(6);
        self.receive_heartbeats(near, &have);
        self.beat();
    }

    fn crash_and_restart(&mut self) {
        self.unsynced.clear();
        self.process = boot(self.id, &self.config, &self.disk);
        self.step(RegionsProcess::start);
    }

    fn server(&self) -> &Server {
        self.process.as_server().expect("it is a node")
    }

    fn value(&self, key: &str) -> Option<String> {
        self.server().volatile.store.value_of(key)
    }
}

fn serving() -> RegionsConfig {
    RegionsConfig {
        likes_policy: PartitionPolicy::AlwaysAvailable,
        profile_policy: PartitionPolicy::AlwaysAvailable,
        read_location: ReadLocation::LocalNode,
        ..RegionsConfig::default()
    }
}

fn boot(id: ProcessId, config: &Arc<RegionsConfig>, disk: &DiskState) -> RegionsProcess {
    RegionsProcess::Server(Box::new(Server::new(id, 5, Arc::clone(config), disk.clone())))
}

fn op(client: ProcessId, seq: u32) -> OpId {
    OpId { client, seq }
}

fn like() -> Op {
    Op::Append { key: "likes".to_owned(), value: "1".to_owned() }
}

fn buy(count: u32) -> Op {
    Op::Take { key: "stock".to_owned(), count }
}

fn edit(value: &str) -> Op {
    Op::Put { key: "profile".to_owned(), value: value.to_owned() }
}

fn read(key: &str) -> Op {
    Op::Get { key: key.to_owned() }
}

/// Returns the outcomes sent to clients and other nodes.
fn outcomes(effects: &[MemberEffect]) -> Vec<(ProcessId, Outcome)> {
    let outcome = |(to, message): (ProcessId, &Message)| match message {
        Message::Reply { outcome, .. } | Message::ForwardResponse { outcome, .. } => Some((to, outcome.clone())),
        _ => None,
    };
    sent(effects).into_iter().filter_map(outcome).collect()
}

/// Returns the entries sent to a peer.
fn entries_sent(effects: &[MemberEffect], to: ProcessId) -> Vec<Arc<Entry>> {
    let of = |(receiver, message): (ProcessId, &Message)| match message {
        Message::Entries { entries, .. } if receiver == to => Some(entries.to_vec()),
        _ => None,
    };
    sent(effects).into_iter().filter_map(of).flatten().collect()
}

fn refusals(effects: &[MemberEffect]) -> Vec<RefusalReason> {
    let why = |effect: &MemberEffect| match effect {
        Effect::Note(Note::OpRefused { why, .. }) => Some(*why),
        _ => None,
    };
    effects.iter().filter_map(why).collect()
}

fn heartbeat(have: &[u64], live_peers: Members) -> Message {
    Message::Heartbeat { version_vector: have.to_vec(), commit_index: 0, live_peers, incarnations: Vector::new() }
}

fn entries(entries: Vec<Arc<Entry>>) -> Message {
    Message::Entries { entries: entries.into(), commit_index: 0, incarnation: 0 }
}

#[test]
fn default_regions_are_halves_with_the_home_in_the_larger() {
    let default = RegionsConfig::default();
    assert_eq!(default.home_node(5), C);
    assert_eq!((default.region_of(B, 5), default.region_of(C, 5)), (Region::West, Region::East));
    assert_eq!(default.home_node(4), C, "of two equal ones it is the eastern");
    let named = RegionsConfig { west_nodes: vec![A, B, D], east_nodes: vec![C, E], ..RegionsConfig::default() };
    assert_eq!((named.home_node(5), named.region_of(D, 5)), (A, Region::West));
    assert_eq!(RegionsConfig { home_node_override: Some(E), ..named }.home_node(5), E);
}

#[test]
fn a_node_rebuilds_its_state_from_disk() {
    let mut node = Harness::serving(A);
    node.request(op(CLIENT, 1), like());
    node.request(op(CLIENT, 2), edit("x"));
    let (store, served) =
        (node.server().volatile.store.clone(), node.server().volatile.last_local_op_by_client.clone());
    node.crash_and_restart();
    assert_eq!((&node.server().volatile.store, &node.server().volatile.last_local_op_by_client), (&store, &served));
    assert_eq!(outcomes(&node.request(op(CLIENT, 2), edit("x"))), [(CLIENT, Outcome::Written)], "answered again");
    assert_eq!(node.server().persistent.log.len(), 2, "and not done again");
}
