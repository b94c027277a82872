//! The broker, a consumer or the warehouse, driven step by step.

mod figures;

use std::sync::Arc;

use model::testing::Harness;

use crate::{CommitMode, Consumers, ConsumersConfig, Layout, Message, Record, Request, Response, Timer};

const BROKER: u8 = 2;
const WAREHOUSE: u8 = 3;
const ORDER: Record = Record { order: 1, customer: 0 };

/// A process of a group of two, with four partitions.
fn process(id: u8, config: ConsumersConfig) -> Harness<Consumers> {
    Harness::new(Consumers { layout: Layout { consumer_count: 2 }, clients: Vec::new(), config: Arc::new(config) }, id)
}

/// Sends a request, and returns the responses with their receivers.
fn ask(server: &mut Harness<Consumers>, from: u8, number: u64, request: Request) -> Vec<(u8, Response)> {
    let response = |(to, message)| match message {
        Message::Response { response, .. } => (to, response),
        other => panic!("{other:?} is no response"),
    };
    server.receive(from, Message::Request { number, request }).sent().into_iter().map(response).collect()
}

fn commit(broker: &mut Harness<Consumers>, from: u8, generation: u32, offset: u32) -> bool {
    let responses = ask(broker, from, 9, Request::Commit { generation, offsets: vec![(0, offset)] });
    responses == [(from, Response::Committed { is_accepted: true })]
}

/// A broker in generation 1, with both consumers.
fn stable_broker() -> Harness<Consumers> {
    let mut broker = process(BROKER, ConsumersConfig::default());
    for consumer in 0..2 {
        assert_eq!(ask(&mut broker, consumer, 1, Request::Join), []);
    }
    assert_eq!(broker.fire_timer(Timer::Rebalance).sent().len(), 2);
    broker
}

fn pending(consumer: &Harness<Consumers>) -> Option<Request> {
    consumer.process.consumer().unwrap().pending.clone().map(|(_, request)| request)
}

fn answer(consumer: &mut Harness<Consumers>, response: Response) {
    let number = consumer.process.consumer().unwrap().pending.as_ref().unwrap().0;
    consumer.receive(BROKER, Message::Response { number, response });
}

/// A consumer that has polled a batch of one record.
fn busy_consumer(commit_mode: CommitMode) -> Harness<Consumers> {
    let mut consumer = process(0, ConsumersConfig { commit_mode, ..ConsumersConfig::default() });
    answer(&mut consumer, Response::Assignment { generation: 1, offsets: vec![(0, 0)] });
    answer(&mut consumer, Response::Records { partition: 0, records: vec![ORDER] });
    consumer
}

fn ship(consumer: &mut Harness<Consumers>) {
    consumer.fire_timer(Timer::Work);
    answer(consumer, Response::Shipped);
}

#[test]
fn a_rebalance_waits_for_every_member_and_starts_them_at_the_committed_offsets() {
    let mut broker = stable_broker();
    assert_eq!(ask(&mut broker, 1, 2, Request::Join), []);
    assert_eq!(
        broker.receive(0, Message::Heartbeat { generation: 1 }).sent(),
        [(0, Message::Rejoin { generation: 1 })]
    );
    assert!(commit(&mut broker, 0, 1, 5), "a member may still commit before it rejoins");
    let assignment = |offsets: [(u8, u32); 2]| Response::Assignment { generation: 2, offsets: offsets.into() };
    let expected = [(0, assignment([(0, 5), (2, 0)])), (1, assignment([(1, 0), (3, 0)]))];
    assert_eq!(ask(&mut broker, 0, 2, Request::Join), expected);
}

#[test]
fn a_repeated_join_gets_the_same_assignment_without_a_rebalance() {
    let expected = Response::Assignment { generation: 1, offsets: vec![(1, 0), (3, 0)] };
    assert_eq!(ask(&mut stable_broker(), 1, 1, Request::Join), [(1, expected)]);
}

#[test]
fn a_commit_is_rejected_after_leaving_after_silence_and_from_an_old_generation() {
    let mut broker = stable_broker();
    broker.receive(0, Message::Leave { generation: 1 });
    assert!(!commit(&mut broker, 0, 1, 5));

    let mut broker = stable_broker();
    broker.advance_ms(2_000).receive(1, Message::Heartbeat { generation: 1 });
    broker.advance_ms(1_000).fire_timer(Timer::Session);
    assert_eq!([commit(&mut broker, 0, 1, 5), commit(&mut broker, 1, 0, 5)], [false, false]);
    assert!(commit(&mut broker, 1, 1, 5));
}

#[test]
fn a_restarted_broker_keeps_the_offsets_and_reading_removes_nothing() {
    let mut broker = stable_broker();
    let batch = ask(&mut broker, 0, 2, Request::Fetch(vec![(0, 0)]));
    assert!(matches!(&batch[0].1, Response::Records { records, .. } if records.len() == 10));
    commit(&mut broker, 0, 1, 10);
    broker.restart();
    assert_eq!(broker.process.broker().unwrap().disk.offsets[0], 10);
    assert_eq!(ask(&mut broker, 0, 3, Request::Fetch(vec![(0, 0)])), batch);
}

#[test]
fn each_mode_commits_at_its_own_point() {
    let (commit, fetch) = (Request::Commit { generation: 1, offsets: vec![(0, 1)] }, Request::Fetch(vec![(0, 1)]));
    assert_eq!(pending(&busy_consumer(CommitMode::Before)), Some(commit.clone()));
    for (mode, ms, next) in
        [(CommitMode::After, 0, &commit), (CommitMode::Auto, 4_999, &fetch), (CommitMode::Auto, 5_000, &commit)]
    {
        let mut consumer = busy_consumer(mode);
        assert_eq!(pending(&consumer), None);
        ship(consumer.advance_ms(ms));
        assert_eq!(pending(&consumer).as_ref(), Some(next), "{mode:?} after {ms} ms");
    }
}

#[test]
fn a_consumer_past_its_deadline_leaves_but_finishes_its_batch() {
    let mut consumer = busy_consumer(CommitMode::After);
    assert_eq!(consumer.fire_timer(Timer::PollDeadline).sent(), [(BROKER, Message::Leave { generation: 1 })]);
    ship(&mut consumer);
    answer(&mut consumer, Response::Committed { is_accepted: false });
    assert_eq!(pending(&consumer), Some(Request::Join));
}

#[test]
fn a_consumer_whose_offsets_are_with_the_results_starts_there() {
    let mut consumer =
        process(0, ConsumersConfig { commit_mode: CommitMode::WithResult, ..ConsumersConfig::default() });
    answer(&mut consumer, Response::Assignment { generation: 1, offsets: vec![(1, 0)] });
    answer(&mut consumer, Response::Offsets(vec![3, 7, 0, 0]));
    assert_eq!(pending(&consumer), Some(Request::Fetch(vec![(1, 7)])));
}

#[test]
fn the_warehouse_ignores_a_resend_but_needs_help_to_recognise_a_second_consumer() {
    for (commit_mode, has_unique_order_ids, parcels) in
        [(CommitMode::After, false, 2), (CommitMode::After, true, 1), (CommitMode::WithResult, false, 1)]
    {
        let config = ConsumersConfig { commit_mode, has_unique_order_ids, ..ConsumersConfig::default() };
        let mut warehouse = process(WAREHOUSE, config);
        for consumer in [0, 0, 1] {
            ask(&mut warehouse, consumer, 1, Request::Ship { partition: 0, offset: 0, record: ORDER });
            warehouse.restart();
        }
        assert_eq!(warehouse.process.warehouse().unwrap().disk.parcels_for(ORDER.order), parcels);
    }
}
