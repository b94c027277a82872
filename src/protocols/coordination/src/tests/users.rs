//! Tests of a cashier, the book and the operator, with the test acting as the server.

use model::op::Op;
use model::testing::{Harness, StepEffects, client};
use protocol_raft::{Raft, RaftConfig};
use sim::Span;

use super::*;
use crate::message::ServerResponse;

const SERVER: u8 = 0;
const CASHIER: u8 = 1;
const BOOK: u8 = 2;
const OPERATOR: u8 = 6;

/// One server, a cashier with its book, three shops that get a price in stages, and their operator.
fn process(id: u8) -> Harness<Coordination> {
    let config = CoordinationConfig {
        cashier_count: 1,
        shop_count: 3,
        canary_shop_count: 1,
        rollout_bake_time: Span::from_secs(3),
        price_rollback_delay: Some(Span::from_secs(1)),
        ..CoordinationConfig::default()
    };
    let clients = vec![client("c1", 1_000)];
    let raft = Raft { server_count: 1, clients: Vec::new(), config: RaftConfig::default().into() };
    Harness::new(Coordination { layout: ProcessIdLayout::new(6, &config), clients, config: config.into(), raft }, id)
}

/// Returns the request number and pending call from a process's next ping.
fn pending_call(process: &mut Harness<Coordination>) -> (u64, Option<(u64, StoreCall)>) {
    let [(SERVER, Message::Request(request))] = &process.fire_timer(Timer::SessionPing).sent()[..] else {
        panic!("it pings its server")
    };
    (request.request_number, request.pending_call.clone())
}

fn respond(
    process: &mut Harness<Coordination>,
    result: Option<CallResult>,
    expired_session_id: Option<u64>,
) -> StepEffects<CoordinationProcess> {
    let (request_number, call) = pending_call(process);
    let (call_result, watch_events) = (call.map(|(number, _)| number).zip(result), Vec::new());
    let response = ServerResponse { request_number, applied_index: 1, watch_events, call_result, expired_session_id };
    process.receive(SERVER, Message::Response(response.into()))
}

/// A cashier that has lock 1 and has read the balance.
fn holder() -> Harness<Coordination> {
    let mut cashier = process(CASHIER);
    respond(&mut cashier, Some(CallResult::SessionOpened(1)), None);
    cashier.fire_timer(Timer::NextCashierStep);
    respond(&mut cashier, Some(CallResult::ChildCreated(1)), None);
    assert_eq!(respond(&mut cashier, Some(CallResult::Children(vec![1, 2])), None).notes(), [Note::LockAcquired(1)]);
    cashier.fire_timer(Timer::NextCashierStep);
    cashier.receive(BOOK, Message::LedgerResponse { fencing_token: 1, is_write: false, balance: Some(1_000) });
    cashier
}

fn writes(cashier: &mut Harness<Coordination>) -> bool {
    cashier.fire_timer(Timer::NextCashierStep).sent()
        == [(BOOK, Message::LedgerRequest { fencing_token: 1, balance: Some(990) })]
}

#[test]
fn a_holder_stops_after_two_thirds_of_its_session_without_an_answer() {
    let mut cashier = holder();
    cashier.advance_ms(6_600).fire_timer(Timer::ServerReplyTimeout);
    assert!(writes(&mut cashier));
    cashier.advance_ms(100).fire_timer(Timer::ServerReplyTimeout);
    assert_eq!(cashier.fire_timer(Timer::NextCashierStep).notes(), [Note::CashierAbortedCriticalSection(false)]);
    assert!(!writes(&mut cashier));
}

#[test]
fn a_holder_stops_when_its_session_has_ended() {
    let mut cashier = holder();
    respond(&mut cashier, None, Some(1));
    assert_eq!(cashier.fire_timer(Timer::NextCashierStep).notes(), [Note::CashierAbortedCriticalSection(true)]);
}

#[test]
fn a_holder_that_was_paused_has_had_no_warning() {
    assert!(writes(holder().advance_ms(60_000)));
}

#[test]
fn the_book_deduplicates_writes_and_rejects_stale_tokens_across_restarts() {
    let mut book = process(BOOK);
    let mut balances = Vec::new();
    for (token, balance) in [(1, Some(990)), (1, Some(980)), (3, None), (2, Some(970))] {
        let sent = book.receive(CASHIER, Message::LedgerRequest { fencing_token: token, balance }).sent();
        let [(_, Message::LedgerResponse { balance, .. })] = sent[..] else { panic!("the book answers") };
        balances.push(balance);
        book.restart();
    }
    assert_eq!(balances, [Some(990), Some(990), Some(990), None]);
}

fn operator() -> Harness<Coordination> {
    let mut operator = process(OPERATOR);
    respond(&mut operator, Some(CallResult::SessionOpened(1)), None);
    operator
}

fn set_price(operator: &mut Harness<Coordination>, price: &str) {
    operator.request(Op::Put { key: "price".to_owned(), value: price.to_owned() });
}

/// Acknowledges the operator's pending write and returns its value.
fn acknowledge_write(operator: &mut Harness<Coordination>) -> Option<String> {
    let (_, Some((_, StoreCall::Write { value, .. }))) = pending_call(operator) else { return None };
    respond(operator, Some(CallResult::Succeeded), None);
    Some(value)
}

#[test]
fn shops_outside_a_stage_keep_the_last_price_that_reached_all() {
    let operator = &mut operator();
    set_price(operator, "99");
    assert_eq!(acknowledge_write(operator).unwrap(), "99 for 1, else 10");
    set_price(operator, "12");
    assert_eq!(acknowledge_write(operator).unwrap(), "12 for 1, else 10");
    operator.fire_timer(Timer::NextRolloutStage);
    assert_eq!(acknowledge_write(operator).unwrap(), "12");
    set_price(operator, "14");
    assert_eq!(acknowledge_write(operator).unwrap(), "14 for 1, else 12");
}

#[test]
fn a_stage_waits_until_the_previous_one_is_stored() {
    let operator = &mut operator();
    set_price(operator, "12");
    operator.fire_timer(Timer::OpTimeout);
    assert_eq!(operator.fire_timer(Timer::NextRolloutStage).notes(), []);
    let written = [acknowledge_write(operator), acknowledge_write(operator)];
    assert_eq!(written, [Some("12 for 1, else 10".to_owned()), None]);
}

#[test]
fn a_rollback_skips_a_price_that_only_canaries_had_and_is_repeated_until_it_is_stored() {
    let operator = &mut operator();
    for price in ["99", "0"] {
        set_price(operator, price);
        acknowledge_write(operator);
    }
    assert!(operator.receive(3, Message::ZeroPriceSale).sets_timer(Timer::PriceRollbackDue));
    assert_eq!(operator.fire_timer(Timer::PriceRollbackDue).notes(), [Note::PriceRolledBack(10)]);
    operator.fire_timer(Timer::OpTimeout);
    operator.fire_timer(Timer::OpTimeout);
    assert_eq!([acknowledge_write(operator), acknowledge_write(operator)], [Some("10".to_owned()), None]);
}
