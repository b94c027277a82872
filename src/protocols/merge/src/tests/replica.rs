//! Tests of the replies and messages of one replica out of three.

use model::op::{Op, Outcome};
use model::testing::{Harness, StepEffects};
use sim::OpId;

use super::*;

const CLIENT: u8 = 3;

fn replica(id: u8) -> Harness<Merge> {
    let replica_names = NAMES.map(str::to_owned).to_vec().into();
    let config = MergeConfig { initial_escrow_shares: vec![2; 3], ..MergeConfig::default() }.into();
    Harness::new(Merge { replica_names, clients: Vec::new(), config, subject: String::new() }, id)
}

fn ask(replica: &mut Harness<Merge>, seq: u32, op: Op) -> StepEffects<MergeProcess> {
    replica.receive(CLIENT, Message::Request { id: OpId { client: ProcessId(CLIENT), seq }, op })
}

fn visit() -> Op {
    Op::Append { key: "visitors".into(), value: "1".into() }
}

fn to(effects: &StepEffects<MergeProcess>, receiver: u8) -> Message {
    effects.sent().into_iter().find(|(to, _)| *to == receiver).expect("it is sent something").1
}

fn receivers(effects: &StepEffects<MergeProcess>) -> Vec<u8> {
    effects.sent().into_iter().map(|(to, _)| to).collect()
}

fn visitors(replica: &Harness<Merge>) -> i64 {
    replica.process.replica().unwrap().disk.state.counter_value(GCounterId::Visitors)
}

#[test]
fn a_duplicate_request_counts_once_even_after_a_restart() {
    let mut a = replica(0);
    let first = to(&ask(&mut a, 1, visit()), CLIENT);
    a.advance_ms(10).restart();
    assert_eq!(ask(&mut a, 1, visit()).sent(), [(CLIENT, first)]);
    assert_eq!(visitors(&a), 1);
}

#[test]
fn an_update_is_resent_to_peers_that_have_not_acknowledged_it() {
    let (mut a, mut b) = (replica(0), replica(1));
    let confirmation = to(&b.receive(0, to(&ask(&mut a, 1, visit()), 1)), 0);
    a.receive(1, confirmation);
    assert_eq!(receivers(&a.fire_timer(Timer::ResendState)), [2]);
}

#[test]
fn a_door_lets_in_only_as_many_as_it_has_places_left() {
    let mut a = replica(0);
    let outcomes = [(1, 1), (2, 2), (3, 1), (4, 1)].map(|(seq, count)| {
        let reply = to(&ask(&mut a, seq, Op::Take { key: "places".into(), count }), CLIENT);
        let Message::Reply { outcome, .. } = reply else { panic!("a client gets a reply") };
        outcome
    });
    let left = |places: &str| Outcome::ConditionFailed(Some(places.into()));
    assert_eq!(outcomes, [Outcome::Written, left("1"), Outcome::Written, left("0")]);
}

#[test]
fn a_replica_relays_merged_updates_until_the_states_are_equal() {
    let (mut a, mut b, mut c) = (replica(0), replica(1), replica(2));
    assert!(b.receive(0, to(&ask(&mut a, 1, visit()), 1)).sets_timer(Timer::AntiEntropy));
    assert_eq!(receivers(&b.fire_timer(Timer::AntiEntropy)), [2], "the author has it");
    let reply = to(&c.receive(1, to(&b.fire_timer(Timer::AntiEntropy), 2)), 1);
    assert_eq!(visitors(&c), 1);
    b.receive(2, reply);
    let last = b.fire_timer(Timer::AntiEntropy);
    assert!(last.sent().is_empty() && !last.sets_timer(Timer::AntiEntropy));
}

#[test]
fn a_replica_that_has_lost_its_disk_gets_even_its_own_updates_back() {
    let (mut a, mut b) = (replica(0), replica(1));
    b.receive(0, to(&ask(&mut a, 1, visit()), 1));
    assert!(a.advance_ms(10).wipe_disk().restart().sets_timer(Timer::AntiEntropy));
    assert_eq!(visitors(&a), 0);
    let reply = to(&b.receive(0, to(&a.fire_timer(Timer::AntiEntropy), 1)), 0);
    a.receive(1, reply);
    assert_eq!(visitors(&a), 1);
}
