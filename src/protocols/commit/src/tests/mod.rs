//! One coordinator or one database, driven step by step.

mod figures;

use std::sync::Arc;

use model::op::{Op, Outcome};
use model::testing::{Harness, client};
use sim::{OpId, ProcessId};

use crate::{Account, Cluster, Commit, CommitConfig, InDoubtPolicy, Message, Method, Payment, Timer};

const COORDINATOR: u8 = 0;
const NORTH: u8 = 1;
const SOUTH: u8 = 2;
const CLIENT: u8 = 3;

fn process(id: u8, config: CommitConfig) -> Harness<Commit> {
    let clients = vec![client("c1", 1_000)];
    let cluster = Arc::new(Cluster { config: Arc::new(config), coordinator_count: 1, clients });
    Harness::new(Commit { cluster, has_several_pairs: false }, id)
}

/// Ana's transfer to Ben.
fn transfer(seq: u32, amount: u32) -> Payment {
    Payment { id: OpId { client: ProcessId(CLIENT), seq }, payer: Account::new(0, 0), amount, is_transfer: true }
}

fn request(payment: Payment) -> Message {
    Message::Request { id: payment.id, op: Op::Append { key: "ben".to_owned(), value: payment.amount.to_string() } }
}

fn vote(payment: Payment, is_yes: bool) -> Message {
    Message::Vote { payment, is_yes }
}

fn decision(payment: Payment, commits: bool) -> Message {
    Message::Decision { payment, commits }
}

fn announcement(payment: Payment, commits: bool) -> [(u8, Message); 3] {
    let outcome = if commits { Outcome::Written } else { Outcome::Refused };
    let reply = Message::Reply { id: payment.id, outcome };
    [(NORTH, decision(payment, commits)), (SOUTH, decision(payment, commits)), (CLIENT, reply)]
}

/// Ana's committed balance, and whether her account is locked.
fn account(north: &Harness<Commit>) -> (i64, bool) {
    let ledger = &north.process.database().unwrap().ledger;
    (ledger.balances[0], ledger.locks[0].is_some())
}

fn prepared_north(in_doubt_policy: InDoubtPolicy) -> Harness<Commit> {
    let mut north = process(NORTH, CommitConfig { in_doubt_policy, ..CommitConfig::default() });
    let sent = north.receive(COORDINATOR, Message::Prepare(transfer(1, 30))).sent();
    assert_eq!(sent, [(COORDINATOR, vote(transfer(1, 30), true))]);
    north
}

fn coordinator_awaiting_votes() -> Harness<Commit> {
    let (mut coordinator, prepare) = (process(COORDINATOR, CommitConfig::default()), Message::Prepare(transfer(1, 30)));
    let sent = coordinator.receive(CLIENT, request(transfer(1, 30))).sent();
    assert_eq!(sent, [(NORTH, prepare.clone()), (SOUTH, prepare)]);
    coordinator
}

#[test]
fn a_prepared_transfer_keeps_its_lock_across_a_restart_and_commits_once() {
    let mut north = prepared_north(InDoubtPolicy::Wait);
    assert!(north.restart().sets_timer(Timer::Inquire));
    assert_eq!(account(&north), (100, true));
    for _ in 0..2 {
        north.receive(COORDINATOR, decision(transfer(1, 30), true));
        assert_eq!(account(&north), (70, false));
    }
}

#[test]
fn a_database_votes_no_to_an_overdraft() {
    let mut north = process(NORTH, CommitConfig::default());
    let sent = north.receive(COORDINATOR, Message::Prepare(transfer(1, 101))).sent();
    assert_eq!((sent, account(&north)), (vec![(COORDINATOR, vote(transfer(1, 101), false))], (100, false)));
}

#[test]
fn a_second_transfer_waits_for_the_lock_and_sees_the_new_balance() {
    let mut north = prepared_north(InDoubtPolicy::Wait);
    assert_eq!(north.receive(COORDINATOR, Message::Prepare(transfer(2, 80))).sent(), []);
    let sent = north.receive(COORDINATOR, decision(transfer(1, 30), true)).sent();
    assert_eq!(sent, [(COORDINATOR, vote(transfer(2, 80), false))]);
}

#[test]
fn an_abort_that_overtakes_its_prepare_leaves_no_lock() {
    let mut north = process(NORTH, CommitConfig::default());
    north.receive(COORDINATOR, decision(transfer(1, 30), false));
    let sent = north.receive(COORDINATOR, Message::Prepare(transfer(1, 30))).sent();
    assert_eq!((sent, account(&north)), (vec![(COORDINATOR, vote(transfer(1, 30), false))], (100, false)));
}

#[test]
fn each_policy_acts_only_after_the_deadline() {
    for (policy, after, asks_peer) in [
        (InDoubtPolicy::Wait, (100, true), false),
        (InDoubtPolicy::Abort, (100, false), false),
        (InDoubtPolicy::Commit, (70, false), false),
        (InDoubtPolicy::AskPeer, (100, true), true),
    ] {
        let (mut north, inquiry) = (prepared_north(policy), Message::Inquiry(transfer(1, 30)));
        assert_eq!(north.advance_ms(1_500).fire_timer(Timer::Inquire).sent(), [(COORDINATOR, inquiry.clone())]);
        let sent = north.advance_ms(500).fire_timer(Timer::Inquire).sent();
        assert_eq!((account(&north), sent.contains(&(SOUTH, inquiry))), (after, asks_peer), "{policy:?}");
    }
}

#[test]
fn a_database_that_is_asked_before_its_vote_aborts_and_then_votes_no() {
    let (mut south, payment) = (process(SOUTH, CommitConfig::default()), transfer(1, 30));
    assert_eq!(south.receive(NORTH, Message::Inquiry(payment)).sent(), [(NORTH, decision(payment, false))]);
    south.restart();
    assert_eq!(south.receive(COORDINATOR, Message::Prepare(payment)).sent(), [(COORDINATOR, vote(payment, false))]);
}

#[test]
fn a_commit_takes_both_votes_and_a_repeated_vote_counts_once() {
    let (mut coordinator, payment) = (coordinator_awaiting_votes(), transfer(1, 30));
    for _ in 0..2 {
        assert_eq!(coordinator.receive(NORTH, vote(payment, true)).sent(), []);
    }
    assert_eq!(coordinator.receive(SOUTH, vote(payment, true)).sent(), announcement(payment, true));
}

#[test]
fn one_no_aborts() {
    let (mut coordinator, payment) = (coordinator_awaiting_votes(), transfer(1, 30));
    assert_eq!(coordinator.receive(SOUTH, vote(payment, false)).sent(), announcement(payment, false));
}

#[test]
fn a_missing_vote_is_asked_for_again_and_then_aborts() {
    let (mut coordinator, payment) = (coordinator_awaiting_votes(), transfer(1, 30));
    coordinator.receive(NORTH, vote(payment, true));
    assert_eq!(coordinator.advance_ms(500).fire_timer(Timer::Resend).sent(), [(SOUTH, Message::Prepare(payment))]);
    assert_eq!(coordinator.advance_ms(1_500).fire_timer(Timer::Resend).sent(), announcement(payment, false));
}

#[test]
fn a_restarted_coordinator_repeats_a_logged_commit_and_presumes_an_abort_otherwise() {
    let (mut coordinator, payment, undecided) = (coordinator_awaiting_votes(), transfer(1, 30), transfer(2, 5));
    coordinator.receive(NORTH, vote(payment, true));
    coordinator.receive(SOUTH, vote(payment, true));
    coordinator.receive(CLIENT, request(undecided));
    coordinator.advance_ms(10).restart();
    assert_eq!(coordinator.receive(NORTH, Message::Inquiry(payment)).sent(), [(NORTH, decision(payment, true))]);
    assert_eq!(coordinator.receive(NORTH, Message::Inquiry(undecided)).sent(), announcement(undecided, false));
}

#[test]
fn a_saga_pays_out_only_after_the_payer_has_paid() {
    let mut coordinator = process(COORDINATOR, CommitConfig { method: Method::Saga, ..CommitConfig::default() });
    let payment = transfer(1, 30);
    assert_eq!(coordinator.receive(CLIENT, request(payment)).sent(), [(NORTH, Message::SagaStep(payment))]);
    assert_eq!(coordinator.receive(NORTH, vote(payment, true)).sent(), [(SOUTH, Message::SagaStep(payment))]);
}
