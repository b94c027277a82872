//! Local execution and its replication.

use model::op::Outcome;

use super::*;
use crate::config::SessionMode;

#[test]
fn a_local_write_is_answered_at_once_and_pushed_to_all() {
    let mut node = Harness::serving(A);
    let effects = node.request(op(CLIENT, 1), like());
    assert_eq!(outcomes(&effects), [(CLIENT, Outcome::Written)]);
    for peer in [B, C, D, E] {
        assert_eq!(entries_sent(&effects, peer).len(), 1, "{peer:?}");
    }
    assert_eq!(node.value("likes").as_deref(), Some("1"));
}

#[test]
fn a_heartbeat_triggers_catch_up_after_a_partition() {
    let mut node = Harness::serving(A);
    node.loses_all_but(&[B]);
    assert_eq!(outcomes(&node.request(op(CLIENT, 1), like())), [(CLIENT, Outcome::Written)]);
    let beat = heartbeat(&[0; 6], Members::first_n(5));
    let effects = node.receive(D, beat.clone());
    assert_eq!(entries_sent(&effects, D).len(), 1, "it lacks one");
    assert_eq!(entries_sent(&node.receive(D, beat), D).len(), 0, "it was sent a moment ago");
}

#[test]
fn entries_are_applied_once_and_in_stream_order() {
    let mut a = Harness::serving(A);
    let first = entries_sent(&a.request(op(CLIENT, 1), like()), D);
    let second = entries_sent(&a.request(op(CLIENT, 2), like()), D);
    let mut d = Harness::serving(D);
    d.receive(A, entries(second.clone()));
    assert_eq!(d.value("likes").as_deref(), Some("0"), "there is a gap");
    d.receive(A, entries(first));
    d.receive(B, entries(second.clone()));
    d.receive(B, entries(second));
    assert_eq!(d.value("likes").as_deref(), Some("2"));
}

#[test]
fn a_like_that_was_served_at_two_nodes_counts_once() {
    let (mut a, mut d) = (Harness::serving(A), Harness::serving(D));
    let at_a = entries_sent(&a.request(op(CLIENT, 1), like()), D);
    let at_d = entries_sent(&d.request(op(CLIENT, 1), like()), A);
    a.receive(D, entries(at_d));
    d.receive(A, entries(at_a));
    assert_eq!((a.value("likes").as_deref(), d.value("likes").as_deref()), (Some("1"), Some("1")));
    let shares = |node: &Harness| node.server().volatile.store.increments_and_decrements_by_stream("likes").0.to_vec();
    assert_eq!(shares(&a)[0], 1, "for the first by number");
    assert_eq!(shares(&d)[..3], [1, 0, 0], "everywhere");
}

#[test]
fn concurrent_edits_are_one_conflict_and_the_later_wins() {
    let (mut a, mut d) = (Harness::serving(A), Harness::serving(D));
    let one = entries_sent(&a.request(op(CLIENT, 1), edit("west")), D);
    d.wait(5);
    let other = entries_sent(&d.request(op(OTHER, 1), edit("east")), A);
    a.receive(D, entries(other));
    d.receive(A, entries(one));
    for node in [&a, &d] {
        assert_eq!(node.value("profile").as_deref(), Some("east"));
        assert_eq!(node.server().volatile.store.conflict_count("profile"), 1);
        let lost: Vec<_> =
            node.server().volatile.store.losing_writes("profile").map(|lost| lost.value.clone()).collect();
        assert_eq!(lost, [Some("west".to_owned())], "it is kept");
    }
    let third = entries_sent(&a.request(op(CLIENT, 2), edit("both")), D);
    d.receive(A, entries(third));
    assert_eq!(d.value("profile").as_deref(), Some("both"));
    assert_eq!(d.server().volatile.store.conflict_count("profile"), 1, "who knows of both writes over both");
}

#[test]
fn causally_ordered_edits_do_not_conflict() {
    let (mut a, mut d) = (Harness::serving(A), Harness::serving(D));
    let one = entries_sent(&a.request(op(CLIENT, 1), edit("1")), D);
    d.receive(A, entries(one));
    let two = entries_sent(&d.request(op(OTHER, 1), edit("2")), A);
    a.receive(D, entries(two));
    assert_eq!((a.value("profile").as_deref(), a.server().volatile.store.conflict_count("profile")), (Some("2"), 0));
}

#[test]
fn stock_that_is_served_on_both_sides_can_be_sold_twice_and_that_is_counted() {
    let config = || RegionsConfig { stock_policy: PartitionPolicy::AlwaysAvailable, initial_stock: 2, ..serving() };
    let (mut a, mut d) = (Harness::of(A, config()), Harness::of(D, config()));
    let one = entries_sent(&a.request(op(CLIENT, 1), buy(2)), D);
    let other = entries_sent(&d.request(op(OTHER, 1), buy(1)), A);
    let sold_out = a.request(op(CLIENT, 2), buy(1));
    assert_eq!(outcomes(&sold_out), [(CLIENT, Outcome::ConditionFailed(Some("0".to_owned())))], "as far as A knows");
    let effects = a.receive(D, entries(other));
    d.receive(A, entries(one));
    assert!(testing::notes(&effects).contains(&&Note::StockOversold { quantity: 1 }), "{effects:?}");
    for node in [&a, &d] {
        assert_eq!(node.value("stock").as_deref(), Some("-1"));
        assert_eq!(node.server().volatile.store.conflict_count("stock"), 1);
    }
}

#[test]
fn a_node_that_lags_behind_a_token_lets_the_client_wait() {
    let config = || RegionsConfig { session_mode: SessionMode::CausalToken, ..serving() };
    let (mut a, mut b) = (Harness::of(A, config()), Harness::of(B, config()));
    let effects = a.request(op(CLIENT, 1), edit("mine"));
    let token = sent(&effects).into_iter().find_map(|(_, message)| match message {
        Message::Reply { session_token, .. } => Some(session_token.clone()),
        _ => None,
    });
    let ask =
        Message::Request { id: op(CLIENT, 2), op: read("profile"), session_token: token.expect("it has an answer") };
    assert_eq!(outcomes(&b.receive(CLIENT, ask)), []);
    let effects = b.receive(A, entries(entries_sent(&effects, B)));
    assert_eq!(outcomes(&effects), [(CLIENT, Outcome::Value(Some("mine".to_owned())))]);
}

#[test]
fn operations_invalid_for_a_key_are_refused() {
    let mut node = Harness::serving(A);
    let invalid = [
        Op::Put { key: "likes".to_owned(), value: "7".to_owned() },
        Op::Append { key: "likes".to_owned(), value: "many".to_owned() },
        Op::Take { key: "profile".to_owned(), count: 1 },
        Op::Append { key: "likes".to_owned(), value: "99999999".to_owned() },
    ];
    for (seq, invalid) in (1..).zip(invalid) {
        let effects = node.request(op(CLIENT, seq), invalid);
        assert_eq!(refusals(&effects), [RefusalReason::UnsupportedOpForKey]);
        assert_eq!(outcomes(&effects), [(CLIENT, Outcome::Refused)]);
    }
    assert!(node.server().persistent.log.is_empty());
}

#[test]
fn lost_entries_are_resent_despite_continuous_writes() {
    let mut node = Harness::serving(A);
    node.request(op(CLIENT, 1), like());
    let mut again = None;
    for seq in 2..20 {
        node.wait(100);
        node.request(op(CLIENT, seq), like());
        // B lacks the first entry, so it can't append the later ones.
        let beat = heartbeat(&[0; 6], Members::first_n(5));
        again = again.or(entries_sent(&node.receive(B, beat), B).first().map(|entry| (seq, entry.entry_id.seq)));
    }
    let (seq, first) = again.expect("it is sent again");
    assert!(seq < 12 && first == 1, "{seq}, {first}");
}
