//! Tests the database with statements from two services.

use model::testing::{Harness, StepEffects};

use super::process;
use crate::message::{CustomerOrder, Failure, Request, Response, RowAccess, Statement, TransactionScope};
use crate::{Isolation, Message, Programs, ProgramsProcess, Timer};

fn database(isolation: Isolation) -> Harness<Programs> {
    process(&["", ""], 2, |config| config.isolation_level = isolation)
}

/// Runs a statement in a service's only transaction, which starts at sequence number 1.
fn run(database: &mut Harness<Programs>, by: u8, seq: u32, statement: Statement) -> StepEffects<ProgramsProcess> {
    let scope = if seq == 1 { TransactionScope::Begin } else { TransactionScope::InOpenTransaction(1) };
    database.receive(by, Message::Request { seq, request: Request::Statement(scope, statement) })
}

fn responses(effects: &StepEffects<ProgramsProcess>) -> Vec<(u8, Response)> {
    let response =
        |(to, message)| if let Message::Response { response, .. } = message { Some((to, response)) } else { None };
    effects.sent().into_iter().filter_map(response).collect()
}

const fn add(row: u8) -> Statement {
    Statement::AccessRow(row, RowAccess::Add(1))
}

#[test]
fn a_blocked_writer_proceeds_at_read_committed_and_aborts_at_repeatable_read() {
    let refused = Response::Failed(Failure::ConcurrentUpdate("a".into()), false);
    for (isolation, expected) in [(Isolation::ReadCommitted, Response::Success), (Isolation::RepeatableRead, refused)] {
        let db = &mut database(isolation);
        run(db, 0, 1, add(0));
        assert_eq!(responses(&run(db, 1, 1, add(0))), []);
        assert_eq!(responses(&run(db, 0, 2, Statement::Commit)), [(0, Response::Success), (1, expected)]);
    }
}

#[test]
fn a_reader_neither_waits_nor_sees_what_is_not_committed() {
    let db = &mut database(Isolation::ReadCommitted);
    run(db, 0, 1, add(0));
    assert_eq!(responses(&run(db, 1, 1, Statement::AccessRow(0, RowAccess::Read))), [(1, Response::RowValue(10, 0))]);
}

#[test]
fn a_deadlock_aborts_the_last_waiter_and_unblocks_the_other() {
    let db = &mut database(Isolation::ReadCommitted);
    for (by, seq, row) in [(0, 1, 0), (1, 1, 1), (0, 2, 1)] {
        run(db, by, seq, add(row));
    }
    let deadlock = Response::Failed(Failure::Deadlock, false);
    assert_eq!(responses(&run(db, 1, 2, add(0))), [(1, deadlock), (0, Response::Success)]);
}

#[test]
fn the_idle_timeout_aborts_the_lock_holder_but_not_the_waiter() {
    let db = &mut database(Isolation::ReadCommitted);
    run(db, 0, 1, add(0));
    run(db, 1, 1, add(0));
    run(db.advance_ms(4_000), 0, 2, add(1));
    assert_eq!(responses(&db.advance_ms(5_000).fire_timer(Timer::IdleTransactionTimeout)), [(1, Response::Success)]);
    assert_eq!(
        responses(&run(db, 0, 3, Statement::Commit)),
        [(0, Response::Failed(Failure::TransactionNotOpen, false))]
    );
}

#[test]
fn a_restart_ends_open_transactions_and_a_repeated_statement_is_ignored() {
    let db = &mut database(Isolation::ReadCommitted);
    run(db, 0, 1, add(0));
    db.restart();
    assert_eq!(responses(&run(db, 0, 1, add(0))), []);
    assert_eq!(
        responses(&run(db, 0, 2, Statement::Commit)),
        [(0, Response::Failed(Failure::TransactionNotOpen, false))]
    );
}

#[test]
fn an_outbox_row_is_delivered_from_its_commit_until_it_is_acknowledged() {
    let db = &mut database(Isolation::ReadCommitted);
    let delivered = |effects: StepEffects<ProgramsProcess>| -> Vec<u32> {
        let number = |(_, message)| if let Message::DeliverQueued(number, _) = message { Some(number) } else { None };
        effects.sent().into_iter().filter_map(number).collect()
    };
    assert_eq!(delivered(run(db, 0, 1, Statement::Enqueue(1, CustomerOrder::default()))), [0; 0]);
    assert_eq!(delivered(run(db, 0, 2, Statement::Commit)), [1]);
    assert_eq!(delivered(db.restart()), [1]);
    db.wipe_disk().restart();
    run(db, 1, 1, Statement::Enqueue(1, CustomerOrder::default()));
    assert_eq!(delivered(run(db, 1, 2, Statement::Commit)), [2], "no number comes again");
    db.receive(1, Message::Ack(1));
    assert_eq!(delivered(db.fire_timer(Timer::Redeliver)), [2]);
    db.receive(1, Message::Ack(2));
    assert_eq!(delivered(db.restart()), [0; 0]);
}
