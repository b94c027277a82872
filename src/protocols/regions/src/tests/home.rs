//! Operations that go through the home: ordering, forwarding and refusal.

use model::op::Outcome;

use super::*;

/// Returns the home with this initial stock.
fn home(initial_stock: u32) -> Harness {
    Harness::of(C, RegionsConfig { initial_stock, ..RegionsConfig::default() })
}

fn forward(seq: u32, op_: Op) -> Message {
    Message::ForwardRequest { id: op(CLIENT, seq), op: op_, required_vector: Vector::new() }
}

#[test]
fn the_home_answers_when_a_majority_has_it() {
    let mut home = home(10);
    let effects = home.request(op(CLIENT, 1), buy(1));
    assert_eq!((outcomes(&effects), entries_sent(&effects, D).len()), (Vec::new(), 1));
    assert_eq!(outcomes(&home.receive(D, Message::EntriesAck { stored_index: 1 })), [], "two of five have it");
    assert_eq!(home.value("stock").as_deref(), Some("10"));
    assert_eq!(outcomes(&home.receive(E, Message::EntriesAck { stored_index: 1 })), [(CLIENT, Outcome::Written)]);
    assert_eq!(home.value("stock").as_deref(), Some("9"));
}

#[test]
fn the_home_decides_by_uncommitted_entries_too() {
    let mut home = home(1);
    home.request(op(CLIENT, 1), buy(1));
    home.request(op(OTHER, 1), buy(1));
    home.receive(D, Message::EntriesAck { stored_index: 2 });
    let effects = home.receive(E, Message::EntriesAck { stored_index: 2 });
    let sold_out = Outcome::ConditionFailed(Some("0".to_owned()));
    assert_eq!(outcomes(&effects), [(CLIENT, Outcome::Written), (OTHER, sold_out)], "the last piece is sold once");
}

#[test]
fn a_duplicate_is_ordered_once() {
    let mut home = home(10);
    home.receive(A, forward(1, buy(1)));
    home.receive(B, forward(1, buy(1)));
    assert_eq!(home.server().persistent.log.len(), 1);
    home.receive(D, Message::EntriesAck { stored_index: 1 });
    let effects = home.receive(E, Message::EntriesAck { stored_index: 1 });
    assert_eq!(outcomes(&effects), [(A, Outcome::Written), (B, Outcome::Written)]);
    assert_eq!(outcomes(&home.receive(B, forward(1, buy(1)))), [(B, Outcome::Written)]);
    assert_eq!(home.value("stock").as_deref(), Some("9"));
}

#[test]
fn a_home_without_a_majority_refuses_for_good() {
    let mut home = home(10);
    home.loses_all_but(&[A]);
    let effects = home.receive(A, forward(1, buy(1)));
    assert_eq!(refusals(&effects), [RefusalReason::NoMajority]);
    assert_eq!(outcomes(&effects), [(A, Outcome::Refused)]);
    home.receive_heartbeats(&[B, D, E], &[0; 6]);
    home.crash_and_restart();
    assert_eq!(outcomes(&home.receive(A, forward(1, buy(1)))), [(A, Outcome::Refused)], "a copy that comes late");
    assert!(home.server().persistent.log.is_empty());
    home.receive(A, forward(2, buy(1)));
    assert_eq!(home.server().persistent.log.len(), 1, "what is asked next is taken in");
}

#[test]
fn a_restarted_home_commits_entries_that_a_majority_has() {
    let mut home = home(10);
    home.receive(A, forward(1, buy(3)));
    home.crash_and_restart();
    assert_eq!(home.value("stock").as_deref(), Some("10"));
    home.receive_heartbeats(&[D, E], &[0, 0, 0, 0, 0, 1]);
    assert_eq!(home.value("stock").as_deref(), Some("7"));
    assert_eq!(outcomes(&home.receive(A, forward(1, buy(3)))), [(A, Outcome::Written)], "and answers who asks again");
}

#[test]
fn a_node_forwards_to_the_home_or_refuses_if_it_is_unreachable() {
    let mut node = Harness::serving(A);
    let effects = node.request(op(CLIENT, 1), buy(1));
    assert!(sent(&effects).iter().any(|(to, message)| *to == C && matches!(message, Message::ForwardRequest { .. })));
    let answer = Message::ForwardResponse {
        id: op(CLIENT, 1),
        outcome: Outcome::Refused,
        served_vector: Vector::new(),
        commit_index: 0,
    };
    assert_eq!(outcomes(&node.receive(C, answer)), [(CLIENT, Outcome::Refused)]);
    node.loses_all_but(&[B, D, E]);
    let effects = node.request(op(CLIENT, 2), buy(1));
    assert_eq!(refusals(&effects), [RefusalReason::HomeUnreachable { home: C }]);
    assert_eq!(outcomes(&effects), [(CLIENT, Outcome::Refused)]);
    node.receive_heartbeats(&[C], &[0; 6]);
    let again = node.request(op(CLIENT, 2), buy(1));
    assert_eq!(outcomes(&again), [(CLIENT, Outcome::Refused)], "a refusal is final");
    assert!(!sent(&again).iter().any(|(_, message)| matches!(message, Message::ForwardRequest { .. })));
}

#[test]
fn a_forwarded_operation_is_not_refused() {
    let mut node = Harness::serving(A);
    node.request(op(CLIENT, 1), buy(1));
    node.loses_all_but(&[B]);
    let effects = node.request(op(CLIENT, 1), buy(1));
    assert_eq!((refusals(&effects), outcomes(&effects)), (Vec::new(), Vec::new()), "it may have been done");
    node.crash_and_restart();
    node.loses_all_but(&[B]);
    assert_eq!(outcomes(&node.request(op(CLIENT, 1), buy(1))), [], "a crash does not change that");
}

#[test]
fn a_relay_forwards_for_a_node_that_cannot_reach_the_home() {
    let mut node = Harness::of(A, RegionsConfig { forward_via_peers: true, ..serving() });
    node.loses_all_but(&[B]);
    let beat = |hears| heartbeat(&[0; 6], hears);
    node.receive(B, beat(Members::first_n(5).without(C)));
    assert_eq!(outcomes(&node.request(op(CLIENT, 1), buy(1))), [(CLIENT, Outcome::Refused)], "B does not reach it");
    node.receive(B, beat(Members::first_n(5)));
    let effects = node.request(op(CLIENT, 2), buy(1));
    assert!(sent(&effects).iter().any(|(to, message)| *to == B && matches!(message, Message::ForwardRequest { .. })));
    let mut relay = Harness::serving(B);
    let effects = relay.receive(A, forward(2, buy(1)));
    assert!(sent(&effects).iter().any(|(to, message)| *to == C && matches!(message, Message::ForwardRequest { .. })));
    let seen = vec![0, 0, 0, 0, 0, 1];
    let answer =
        Message::ForwardResponse { id: op(CLIENT, 2), outcome: Outcome::Written, served_vector: seen, commit_index: 1 };
    assert_eq!(outcomes(&relay.receive(C, answer)), [(A, Outcome::Written)]);
}

#[test]
fn a_sticky_client_is_answered_once_its_node_has_the_write() {
    let mut node = Harness::serving(A);
    let mut home = home(10);
    let order = entries_sent(&home.receive(A, forward(1, buy(1))), A);
    node.request(op(CLIENT, 1), buy(1));
    let seen = vec![0, 0, 0, 0, 0, 1];
    let answer =
        Message::ForwardResponse { id: op(CLIENT, 1), outcome: Outcome::Written, served_vector: seen, commit_index: 1 };
    assert_eq!(outcomes(&node.receive(C, answer)), [], "the news is on its way");
    let effects = node.receive(C, Message::Entries { entries: order.into(), commit_index: 1, incarnation: 0 });
    assert_eq!(outcomes(&effects), [(CLIENT, Outcome::Written)]);
    let stock = outcomes(&node.request(op(CLIENT, 2), read("stock")));
    assert_eq!(stock, [(CLIENT, Outcome::Value(Some("99".to_owned())))], "it sees what it wrote");
}

#[test]
fn a_committed_write_changes_a_policy() {
    let mut home = Harness::of(C, RegionsConfig::default());
    let policy = |value: &str| Op::Put { key: "policy/likes".to_owned(), value: value.to_owned() };
    assert_eq!(outcomes(&home.request(op(CLIENT, 1), like())), []);
    home.request(op(OTHER, 1), policy("serve"));
    for peer in [D, E] {
        home.receive(peer, Message::EntriesAck { stored_index: 2 });
    }
    assert_eq!(home.server().policy_for("likes"), PartitionPolicy::AlwaysAvailable);
    assert_eq!(outcomes(&home.request(op(CLIENT, 2), like())), [(CLIENT, Outcome::Written)], "alone, at once");
    assert_eq!(home.value("likes").as_deref(), Some("2"), "what was agreed on counts on");
    assert_eq!(home.server().policy_for("policy/stock"), PartitionPolicy::Linearizable);
}
