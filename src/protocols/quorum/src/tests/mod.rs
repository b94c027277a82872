//! Single-step tests of a server: messages in, effects out.

mod merkle;
mod settings;
mod version;
mod words;

use litemap::LiteMap;
use model::collections::vector::VersionVector;
use model::op::{Op, Outcome};
use model::process::RoleHandler as _;
use model::testing::{self, A, B, C, get, put};
use sim::{Effect, KeyedRng, OpId, Span, Time};

use super::*;
use crate::merkle::MerkleNode;
use crate::version::{Timestamp, Version, VersionClock};

/// A client.
const C1: ProcessId = ProcessId(5);

/// The start time of every test.
const START: Time = Time(1_000);

/// A single server with its disk and clock.
struct Harness {
    server: Server,
    disk: DiskState,
    now: Time,
}

type StepEffects = Vec<sim::process::EffectOf<QuorumProcess>>;

impl Harness {
    fn new(who: ProcessId, servers: u8, config: QuorumConfig) -> Self {
        let ring = Ring::new(servers, config.n);
        let server = Server::new(who, ring, Arc::new(config), DiskState::default());
        Self { server, disk: DiskState::default(), now: START }
    }

    fn step(&mut self, act: impl FnOnce(&mut Server, &mut Ctx<'_>)) -> StepEffects {
        let (id, mut effects) = (self.server.id(), Vec::new());
        act(&mut self.server, &mut Ctx::new(id, self.now, self.now, KeyedRng::new(1), &mut effects));
        let mut unsynced = Vec::new();
        testing::apply_disk_writes::<QuorumProcess>(&effects, &mut self.disk, &mut unsynced, true);
        assert!(unsynced.is_empty(), "all is on disk after a step");
        assert_eq!(self.disk, self.server.persistent, "what is in memory is on disk");
        effects
    }

    fn receive(&mut self, from: ProcessId, message: Message) -> Vec<(ProcessId, Message)> {
        sent(&self.step(|server, ctx| server.on_message(from, message, ctx)))
    }

    fn request(&mut self, seq: u32, op: Op, context: VersionVector) -> Vec<(ProcessId, Message)> {
        self.receive(C1, Message::Request { id: id(seq), op, causal_context: context, wall_clock_us: 77 })
    }

    fn fire(&mut self, timer: Timer) -> Vec<(ProcessId, Message)> {
        self.now += Span::from_secs(1);
        sent(&self.step(|server, ctx| server.on_timer(timer, ctx)))
    }
}

fn sent(effects: &StepEffects) -> Vec<(ProcessId, Message)> {
    testing::sent(effects).into_iter().map(|(to, message)| (to, message.clone())).collect()
}

fn replies(sent: &[(ProcessId, Message)]) -> Vec<&Outcome> {
    sent.iter()
        .filter_map(|(_, message)| if let Message::Reply { outcome, .. } = message { Some(outcome) } else { None })
        .collect()
}

fn id(seq: u32) -> OpId {
    OpId { client: C1, seq }
}

fn timestamp(wall_clock: i64, issued_by: ProcessId) -> VersionClock {
    VersionClock::Timestamp(Timestamp { wall_clock_us: wall_clock, issued_by, op_id: id(1) })
}

fn stamped(wall: i64) -> Version {
    Version { op_id: id(1), clock: timestamp(wall, B), value: Some(wall.to_string()) }
}

fn write(wall: i64, hint: Option<ProcessId>) -> Message {
    Message::ReplicaWrite { id: id(1), attempt: START, key: "x".into(), version: Arc::new(stamped(wall)), hint }
}

fn stored(seq: u32) -> Message {
    Message::WriteAck { id: id(seq), attempt: START }
}

fn found(seq: u32, versions: Versions) -> Message {
    Message::ReadResponse { id: id(seq), attempt: START, versions: Arc::new(versions) }
}

#[test]
fn a_write_is_acknowledged_when_w_servers_have_it() {
    for (w, after) in [(1, 0), (2, 1), (3, 2)] {
        let mut a = Harness::new(A, 3, QuorumConfig { w, ..QuorumConfig::default() });
        let asked = a.request(1, put("7"), VersionVector::default());
        let mut acknowledged = replies(&asked).len();
        assert_eq!(acknowledged, usize::from(after == 0), "W = {w}");
        for (nth, other) in [B, C].into_iter().enumerate() {
            acknowledged += replies(&a.receive(other, stored(1))).len();
            assert_eq!(acknowledged, usize::from(nth + 1 >= after), "W = {w}, {other:?}");
        }
        assert!(a.server.volatile.pending_requests.is_empty(), "there is nothing more to wait for");
    }
}

#[test]
fn an_answer_that_comes_twice_counts_once() {
    let mut a = Harness::new(A, 3, QuorumConfig { w: 3, ..QuorumConfig::default() });
    a.request(1, put("7"), VersionVector::default());
    assert!(replies(&a.receive(B, stored(1))).is_empty());
    assert!(replies(&a.receive(B, stored(1))).is_empty());
    assert_eq!(replies(&a.receive(C, stored(1))), [&Outcome::Written]);
}

#[test]
fn responses_to_an_earlier_attempt_do_not_count() {
    let mut a = Harness::new(A, 3, QuorumConfig::default());
    a.request(1, put("7"), VersionVector::default());
    a.receive(B, stored(1));
    a.receive(C, stored(1));
    a.now += Span(1);
    // The same request comes again, and is written again with another stamp.
    assert_eq!(a.request(1, put("7"), VersionVector::default()).len(), 2);
    assert!(replies(&a.receive(B, stored(1))).is_empty(), "a copy of the first answer");
    let again = Message::WriteAck { id: id(1), attempt: START + Span(1) };
    assert_eq!(replies(&a.receive(B, again)), [&Outcome::Written]);
}

#[test]
fn a_request_that_comes_twice_is_coordinated_once() {
    let mut a = Harness::new(A, 3, QuorumConfig::default());
    assert_eq!(a.request(1, put("7"), VersionVector::default()).len(), 2);
    assert_eq!(a.request(1, put("7"), VersionVector::default()), []);
}

#[test]
fn a_retry_during_a_round_is_resent_after_the_timeout() {
    let mut a = Harness::new(A, 3, QuorumConfig { w: 3, ..QuorumConfig::default() });
    let asked = a.request(1, put("7"), VersionVector::default());
    a.receive(B, stored(1));
    assert_eq!(a.request(1, put("7"), VersionVector::default()), []);
    assert_eq!(a.fire(Timer::ReplicaTimeout), asked[1..], "C again, for the same version with the same stamp");
    assert_eq!(a.fire(Timer::ReplicaTimeout), [], "once for each retry");
    assert_eq!(a.request(1, put("7"), VersionVector::default()), asked[1..]);
}

#[test]
fn the_first_retry_after_a_missed_quorum_is_answered() {
    for (op, answer) in [(put("7"), stored(1)), (get(), found(1, Versions::default()))] {
        let mut a = Harness::new(A, 2, QuorumConfig { n: 2, ..QuorumConfig::default() });
        a.request(1, op.clone(), VersionVector::default());
        assert_eq!(a.fire(Timer::ReplicaTimeout), [], "it falls short");
        let again = a.request(1, op.clone(), VersionVector::default());
        assert!(matches!(&again[..], [(B, _)]), "{op}: {again:?}");
        assert_eq!(replies(&a.receive(B, answer)).len(), 1, "{op}");
    }
}

#[test]
fn a_retry_after_a_lost_reply_is_answered_again() {
    let mut a = Harness::new(A, 3, QuorumConfig::default());
    a.request(1, put("7"), VersionVector::default());
    assert_eq!(replies(&a.receive(B, stored(1))), [&Outcome::Written]);
    assert_eq!(replies(&a.request(1, put("7"), VersionVector::default())), [&Outcome::Written], "C is still silent");
}

#[test]
fn a_sloppy_retry_starts_again_with_the_replicas() {
    let preferred = preference_list();
    let mut first = Harness::new(preferred[0], 5, QuorumConfig { sloppy_quorum: true, ..QuorumConfig::default() });
    let asked = first.request(1, put("7"), VersionVector::default());
    first.fire(Timer::ReplicaTimeout);
    assert_eq!(first.fire(Timer::ReplicaTimeout), [], "nobody is left to ask");
    assert_eq!(first.request(1, put("7"), VersionVector::default()), asked);
    assert_eq!(first.fire(Timer::ReplicaTimeout).len(), 2, "the others are asked in their place again");
}

#[test]
fn a_read_returns_the_newest_of_r_responses() {
    let mut a = Harness::new(A, 3, QuorumConfig::default());
    a.receive(B, Message::ReadRepair { key: "x".into(), versions: Arc::new(stamped(5).into()) });
    assert!(replies(&a.request(2, get(), VersionVector::default())).is_empty());
    let sent = a.receive(C, found(2, stamped(7).into()));
    assert_eq!(replies(&sent), [&Outcome::Value(Some("7".into()))]);
}

#[test]
fn read_repair_updates_stale_replicas() {
    for read_repair in [true, false] {
        let mut a = Harness::new(A, 3, QuorumConfig { read_repair, ..QuorumConfig::default() });
        a.request(1, get(), VersionVector::default());
        a.receive(C, found(1, stamped(7).into()));
        let repaired = a.receive(B, found(1, Versions::default()));
        let repair = Message::ReadRepair { key: "x".into(), versions: Arc::new(stamped(7).into()) };
        assert_eq!(repaired, if read_repair { vec![(B, repair)] } else { vec![] });
        assert_eq!(a.server.persistent.versions_of("x").is_some(), read_repair, "itself, too");
    }
}

#[test]
fn a_server_never_takes_a_smaller_stamp() {
    let mut a = Harness::new(A, 3, QuorumConfig::default());
    for (wall, holds) in [(5, 5), (7, 7), (6, 7), (7, 7)] {
        assert_eq!(a.receive(B, write(wall, None)), [(B, stored(1))], "it is answered all the same");
        assert_eq!(a.server.persistent.versions_of("x"), Some(&Versions::from(stamped(holds))));
    }
}

#[test]
fn timestamps_come_from_the_configured_clock() {
    let cases =
        [(Versioning::LwwCoordinatorClock, timestamp(1_000, A)), (Versioning::LwwClientClock, timestamp(77, C1))];
    for (versioning, clock) in cases {
        let mut a = Harness::new(A, 3, QuorumConfig { versioning, ..QuorumConfig::default() });
        a.request(1, put("7"), VersionVector::default());
        let held = a.server.persistent.versions_of("x").and_then(|held| held.iter().next());
        assert_eq!(held.map(|version| &version.clock), Some(&clock));
    }
}

#[test]
fn a_version_vector_is_what_the_client_has_seen_and_its_own_number() {
    let mut a = Harness::new(A, 3, QuorumConfig { versioning: Versioning::VersionVectors, ..QuorumConfig::default() });
    let mut context = VersionVector::default();
    context.raise_counter(ProcessId(6), 4);
    a.request(3, put("7"), context);
    let held = a.server.persistent.versions_of("x").map(Versions::causal_context).unwrap();
    assert_eq!(held.iter().collect::<Vec<_>>(), [(C1, 3), (ProcessId(6), 4)]);
}

#[test]
fn the_coordinator_keeps_a_hint_for_a_silent_replica() {
    for (hinted_handoff, kept) in [(true, vec![(C, "x".to_owned())]), (false, Vec::new())] {
        let mut a = Harness::new(A, 3, QuorumConfig { hinted_handoff, ..QuorumConfig::default() });
        a.request(1, put("7"), VersionVector::default());
        a.receive(B, stored(1));
        assert_eq!(a.fire(Timer::ReplicaTimeout), []);
        assert_eq!(a.server.persistent.hints.keys().cloned().collect::<Vec<_>>(), kept);
    }
}

#[test]
fn a_hint_of_the_coordinator_does_not_count() {
    let mut a = Harness::new(A, 3, QuorumConfig::default());
    a.request(1, put("7"), VersionVector::default());
    assert_eq!(replies(&a.fire(Timer::ReplicaTimeout)).len(), 0);
    // A late response still counts.
    assert_eq!(replies(&a.receive(C, stored(1))), [&Outcome::Written]);
}

/// Returns the preference list of `x`.
fn preference_list() -> Vec<ProcessId> {
    Ring::new(5, 3).preference_list("x").collect()
}

#[test]
fn a_sloppy_quorum_replaces_silent_replicas_with_fallbacks() {
    let preferred = preference_list();
    let mut first = Harness::new(preferred[0], 5, QuorumConfig { sloppy_quorum: true, ..QuorumConfig::default() });
    first.request(1, put("7"), VersionVector::default());
    let asked = first.fire(Timer::ReplicaTimeout);
    let hints: LiteMap<ProcessId, Option<ProcessId>> = asked
        .into_iter()
        .filter_map(
            |(to, message)| {
                if let Message::ReplicaWrite { hint, .. } = message { Some((to, hint)) } else { None }
            },
        )
        .collect();
    assert_eq!(hints, [(preferred[3], Some(preferred[1])), (preferred[4], Some(preferred[2]))].into_iter().collect());
    assert_eq!(replies(&first.receive(preferred[3], stored(1))), [&Outcome::Written], "a hint counts");
}

#[test]
fn a_hint_is_resent_until_confirmed_and_then_dropped() {
    let preferred = preference_list();
    let mut other = Harness::new(preferred[4], 5, QuorumConfig { sloppy_quorum: true, ..QuorumConfig::default() });
    let replica = preferred[1];
    let versions: Versions = stamped(7).into();
    assert_eq!(other.receive(preferred[0], write(7, Some(replica))), [(preferred[0], stored(1))]);
    assert_eq!(other.server.persistent.versions_of("x"), None, "it does not hold the key");
    let handoff = Message::HintedHandoff { key: "x".into(), versions: Arc::new(versions.clone()) };
    for _ in 0..2 {
        assert_eq!(other.fire(Timer::HintedHandoff), [(replica, handoff.clone())], "until it is told that it arrived");
    }
    other.receive(replica, Message::HandoffAck { key: "x".into(), digest: versions.digest() + 1 });
    assert_eq!(other.server.persistent.hints.len(), 1, "that was something else");
    other.receive(replica, Message::HandoffAck { key: "x".into(), digest: versions.digest() });
    assert_eq!(other.server.persistent.hints.len(), 0);
}

#[test]
fn hints_are_tried_again_after_a_crash() {
    let mut a = Harness::new(A, 3, QuorumConfig::default());
    a.request(1, put("7"), VersionVector::default());
    a.fire(Timer::ReplicaTimeout);
    a.server = Server::new(A, Ring::new(3, 3), Arc::default(), a.disk.clone());
    let effects = a.step(Server::start);
    assert!(effects.iter().any(|effect| matches!(effect, Effect::SetTimer { timer: Timer::HintedHandoff, .. })));
    assert_eq!(a.fire(Timer::HintedHandoff).len(), 2);
}

#[test]
fn anti_entropy_makes_two_replicas_converge() {
    let config = || QuorumConfig { anti_entropy_interval: Some(Span::from_secs(1)), ..QuorumConfig::default() };
    let (mut a, mut b) = (Harness::new(A, 3, config()), Harness::new(B, 3, config()));
    let repair = |key: &str, wall| Message::ReadRepair { key: key.into(), versions: Arc::new(stamped(wall).into()) };
    for key in 0..30 {
        a.receive(C, repair(&format!("both {key}"), 1));
        b.receive(C, repair(&format!("both {key}"), 1));
    }
    a.receive(C, repair("only a", 1));
    b.receive(C, repair("only b", 1));
    a.receive(C, repair("newer at b", 1));
    b.receive(C, repair("newer at b", 2));
    let mut in_flight: Vec<(ProcessId, ProcessId, Message)> =
        a.fire(Timer::AntiEntropy).into_iter().map(|(to, message)| (A, to, message)).collect();
    let mut steps = 0;
    while let Some((from, to, message)) = in_flight.pop() {
        steps += 1;
        let other = if to == A { &mut a } else { &mut b };
        in_flight.extend(other.receive(from, message).into_iter().map(|(next, message)| (to, next, message)));
    }
    assert_eq!(a.server.persistent.store, b.server.persistent.store);
    assert_eq!(steps, 7, "the root, four levels, and what each lacks");
    let same = a.fire(Timer::AntiEntropy);
    assert!(matches!(&same[..], [(C, _)]), "the next one's turn: {same:?}");
}

#[test]
fn matching_digests_end_the_exchange() {
    let mut a = Harness::new(A, 3, QuorumConfig::default());
    let digests = [(MerkleNode::ROOT, 0)].into();
    assert_eq!(a.receive(B, Message::MerkleDigests { digests }), [(B, Message::DigestsMatch)]);
}

#[test]
fn read_modify_write_is_unsupported() {
    let mut a = Harness::new(A, 3, QuorumConfig::default());
    let cas = Op::Cas { key: "x".into(), expected: None, value: "1".into() };
    let append = Op::Append { key: "x".into(), value: "1".into() };
    for (op, seq) in [(cas, 1), (append, 2)] {
        assert_eq!(replies(&a.request(seq, op, VersionVector::default())), [&Outcome::Refused]);
    }
    assert_eq!(a.server.persistent, DiskState::default());
}

#[test]
fn a_deleted_key_leaves_a_tombstone_unless_that_rule_is_broken() {
    for delete_without_tombstone in [false, true] {
        let broken_rules = BrokenQuorumRules { delete_without_tombstone, ..Default::default() };
        let mut a = Harness::new(A, 3, QuorumConfig { broken_rules, ..QuorumConfig::default() });
        a.request(1, put("7"), VersionVector::default());
        a.now += Span(1);
        a.request(2, Op::Delete { key: "x".into() }, VersionVector::default());
        let held = a.server.persistent.versions_of("x").map(Versions::read_outcome);
        assert_eq!(held, (!delete_without_tombstone).then_some(Outcome::Value(None)));
    }
}
