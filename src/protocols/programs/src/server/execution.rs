//! The interpreter, which runs a program line by line for one request.
//!
//! If the request stops or fails, it walks back and runs the `undo:` lines it has passed. These are the compensating
//! transactions of the "Saga" pattern.

use sim::{ProcessId, Span, Time};

use crate::disk::DeploymentHistory;
use crate::io::Io;
use crate::journal::ExecutedLine;
use crate::language::{Expr, Line, Name, Operand, RowKind, Step, TableStatement};
use crate::message::{CustomerOrder, Failure, Request, Response, RowAccess, Statement, TransactionScope};
use crate::note::RequestOrigin;
use crate::{CallMode, DiskWrite, Message, Note, ServiceConfig, Timer, bit_set};

const WAIT_MAX_MS: u64 = 600_000;

#[derive(Clone, Debug)]
pub(crate) struct Execution {
    pub(super) id: u32,
    pub(crate) origin: RequestOrigin,
    pub(crate) order: CustomerOrder,
    /// The service's index and the program version.
    pub(crate) program: (u8, u8),
    pub(crate) line: usize,
    /// The recipient and sequence number of the request that awaits a response.
    pub(crate) awaiting: Option<(ProcessId, u32)>,
    /// The name, value and version of each row read and each field expected, oldest first.
    pub(crate) variables: Vec<(Name, i64, u32)>,
    pub(crate) retries: u32,
    pub(crate) lane: Lane,
    pub(super) queued: Span,
    scope: TransactionScope,
    /// The line to retry from (`begin` or the latest `read`) and its variable count. Unset once a write commits.
    retry_point: Option<(usize, usize)>,
    forwarded_fields: Vec<Name>,
    /// The number of instances that the current deployment has replaced.
    replaced: usize,
    /// The version being deployed, or `None` for each instance's previous one.
    target: Option<u8>,
    /// The response to send after compensating, once the request has stopped or failed.
    pub(crate) verdict: Option<Response>,
    may_have_effect: bool,
    responded: bool,
}

/// A request's place at a lane, which admits one request at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Lane {
    None,
    Waiting(u64, Time),
    Holding(u64),
}

/// The next thing that the service must do for a request.
pub(super) enum Flow {
    Wait,
    EnterLine,
    AcquireLane(u64),
    Finish(Response),
}

impl Execution {
    pub(super) fn new(id: u32, origin: RequestOrigin, order: CustomerOrder, program: (u8, u8)) -> Self {
        Self {
            id,
            origin,
            forwarded_fields: order.field_names.clone(),
            order,
            program,
            line: 0,
            awaiting: None,
            variables: Vec::new(),
            retries: 0,
            lane: Lane::None,
            queued: Span::ZERO,
            scope: TransactionScope::Autocommit,
            retry_point: None,
            replaced: 0,
            target: None,
            verdict: None,
            may_have_effect: false,
            responded: false,
        }
    }

    fn config<'a>(&self, io: &Io<'a, '_>) -> &'a ServiceConfig {
        io.code.config.service_by_index(self.program.0)
    }

    fn current<'a>(&self, io: &Io<'a, '_>) -> Option<&'a Line> {
        io.code.program(self.program.0, self.program.1).get(self.line)
    }

    /// Moves to the next line, or to the previous one while compensating.
    pub(super) fn next_line(&mut self) -> Flow {
        (self.replaced, self.target) = (0, None);
        self.line = if self.verdict.is_some() { self.line.wrapping_sub(1) } else { self.line + 1 };
        Flow::EnterLine
    }

    /// Runs the current line after the service's per-line delay.
    pub(super) fn enter_line(&mut self, io: &mut Io<'_, '_>) -> Flow {
        let Some(line) = self.current(io) else {
            return Flow::Finish(self.verdict.take().unwrap_or(Response::Success));
        };
        match self.config(io).time_per_line {
            _ if line.undo != self.verdict.is_some() => self.next_line(),
            Span::ZERO => self.run_line(io),
            step => self.sleep(Timer::RunProgramLine, step, io),
        }
    }

    pub(super) fn run_line(&mut self, io: &mut Io<'_, '_>) -> Flow {
        let Some(line) = self.current(io) else { return Flow::EnterLine };
        let (config, order, values) = (&io.code.config, self.order.number, |operand: &Operand| self.value_of(operand));
        let is_skipped = line.when.as_ref().is_some_and(|condition| !condition.holds(&values));
        let compared = line.when.as_ref().map_or((0, 0), |condition| condition.sides(&values));
        let value = line.step.expr().map_or(0, |expr| self.value(expr));
        // A deployment runs its line once for each instance.
        if self.replaced == 0 {
            io.executed.push(ExecutedLine {
                order,
                program: self.program,
                line: self.line,
                compared,
                is_skipped,
                value,
            });
        }
        if is_skipped {
            return self.next_line();
        }
        if line.undo {
            io.note(Note::Compensating(order, line.text.as_str().into()));
        }
        match &line.step {
            Step::Begin => {
                (self.scope, self.retry_point) = (TransactionScope::Begin, Some((self.line, self.variables.len())));
            }
            Step::Commit if self.scope == TransactionScope::Begin => self.scope = TransactionScope::Autocommit,
            Step::Commit => return self.query(Statement::Commit, io),
            Step::Stop => return self.abort(Response::DeclinedByBusinessRule, io),
            Step::Respond => self.respond(Response::Success, io),
            Step::Read(row, lock) => {
                if self.scope == TransactionScope::Autocommit {
                    self.retry_point = Some((self.line, self.variables.len()));
                }
                return self.access(*row, if *lock { RowAccess::ReadForUpdate } else { RowAccess::Read }, io);
            }
            Step::Write(row, _, if_unchanged) => {
                let read = self.find(&io.code.row_name(*row)).filter(|_| *if_unchanged).map(|(_, version)| version);
                return self.access(*row, RowAccess::Write(value, read), io);
            }
            Step::Add(row, _) => return self.access(*row, RowAccess::Add(value), io),
            Step::Take(row, _) => return self.access(*row, RowAccess::SubtractIfEnough(value), io),
            Step::Insert(row) => return self.access(*row, RowAccess::Insert, io),
            Step::Table(change) => return self.query(Statement::TableOperation(change.clone(), order), io),
            Step::Call(service) if self.call_mode(*service, io) != CallMode::Asynchronous => {
                let instances = &config.service_by_index(*service).instance_nodes;
                let request = Request::RunProgram(self.forwarded_order(&[], io), None);
                return self.call(instances[order as usize % instances.len()], request, io);
            }
            Step::Call(service) | Step::Outbox(service) => {
                return self.query(Statement::Enqueue(*service, self.forwarded_order(&[], io)), io);
            }
            Step::Send(service, fields) => {
                let statement = Statement::Enqueue(*service, self.forwarded_order(fields, io));
                let request = Request::Statement(TransactionScope::Autocommit, statement);
                return self.call_store(config.queue_node, request, io);
            }
            Step::Expect(fields) => return self.expect(fields, io),
            Step::HandOut(item) => self.hand_out(item, io),
            Step::Wait(_) => {
                let ms = value.max(0).unsigned_abs().min(WAIT_MAX_MS);
                return self.sleep(Timer::SleepFinished, Span::from_millis(ms), io);
            }
            Step::Lane(_) if self.lane != Lane::None => {}
            Step::Lane(_) => return Flow::AcquireLane(io.draw(value.clamp(1, 1_000).unsigned_abs() - 1)),
            Step::Deploy(service, version) => return self.deploy(*service, *version, io),
        }
        self.next_line()
    }

    /// Deploys a version to a service's next instance, or rolls that instance back.
    fn deploy(&mut self, service: u8, version: Option<u8>, io: &mut Io<'_, '_>) -> Flow {
        let config = io.code.config.service_by_index(service);
        let first = config.initial_version();
        let history = io.disk.deployments[usize::from(service)];
        // Without a deployment on record, a rollback relies on each instance knowing its previous version.
        if history.is_some() || version.is_some() {
            let initial = DeploymentHistory { current: first, previous: first, unfinished: false, diverged: false };
            let mut history = history.unwrap_or(initial);
            if self.replaced == 0 {
                history.diverged |= history.unfinished;
                match version {
                    Some(next) if next != history.current => {
                        (history.previous, history.current) = (history.current, next);
                    }
                    Some(_) => {}
                    None => history.current = history.previous,
                }
                self.target = version.or(history.diverged.then_some(history.previous));
            }
            history.unfinished = self.replaced < config.instance_nodes.len();
            io.write(DiskWrite::SetDeploymentHistory(service, history));
        }
        match config.instance_nodes.get(self.replaced) {
            Some(instance) => self.call(*instance, Request::SwitchVersion(self.target), io),
            None => self.next_line(),
        }
    }

    pub(super) fn on_response(&mut self, response: Response, io: &mut Io<'_, '_>) -> Flow {
        self.awaiting = None;
        io.cancel_deadline(Timer::RequestTimeout, self.id);
        let Some(Line { step, .. }) = self.current(io) else { return Flow::EnterLine };
        let called = if let Step::Call(service) = step { Some(self.call_mode(*service, io)) } else { None };
        let in_cache = step.row().is_some_and(|row| io.code.row_kind(row) == RowKind::Cached);
        let in_database =
            called.is_none_or(|mode| mode == CallMode::Asynchronous) && !in_cache && !matches!(step, Step::Send(..));
        if *step == Step::Commit {
            self.scope = TransactionScope::Autocommit;
        }
        let only_reads = matches!(step, Step::Read(..) | Step::Table(TableStatement::Select(_)));
        let is_final = !only_reads && (self.scope == TransactionScope::Autocommit || !in_database);
        self.may_have_effect |= is_final && matches!(response, Response::Success | Response::Failed(_, true));
        if response == Response::Success && in_database && is_final {
            self.retry_point = None;
        }
        match (response, step) {
            (Response::RowValue(value, version), Step::Read(row, _)) => {
                self.variables.push((io.code.row_name(*row), value, version));
            }
            (Response::Success, Step::Deploy(..)) => {
                self.replaced += 1;
                return self.sleep(Timer::RunProgramLine, io.code.config.rolling_deploy_pause, io);
            }
            (Response::Success | Response::RowValue(..), _) => {}
            (Response::Failed(failure, _), _) if called == Some(CallMode::SoftDependency) => {
                io.note(Note::SoftDependencyFailed(failure));
            }
            (Response::Failed(failure, _), _) if in_database && failure.is_retryable() => {
                return self.retry(failure, io);
            }
            (Response::Failed(failure, _), _) => return self.fail(failure, io),
            (Response::DeclinedByBusinessRule, _) => return self.abort(Response::DeclinedByBusinessRule, io),
        }
        self.next_line()
    }

    /// Responds to the caller, at most once. A failed delivery is not acknowledged, so it is redelivered.
    pub(super) fn respond(&mut self, response: Response, io: &mut Io<'_, '_>) {
        match self.origin {
            _ if core::mem::replace(&mut self.responded, true) => {}
            RequestOrigin::DirectCall(by, seq) => io.respond(by, seq, response),
            RequestOrigin::QueuedMessage(..) if matches!(response, Response::Failed(..)) => {}
            RequestOrigin::QueuedMessage(store, number) => io.ctx.send(store, Message::Ack(number)),
        }
    }

    /// Retries a transaction that the database has aborted. Committed work must never run twice.
    fn retry(&mut self, failure: Failure, io: &mut Io<'_, '_>) -> Flow {
        self.scope = TransactionScope::Autocommit;
        let may_retry = self.retries < self.config(io).max_transaction_retries && self.verdict.is_none();
        let Some((line, variables)) = self.retry_point.filter(|_| may_retry) else { return self.fail(failure, io) };
        self.variables.truncate(variables);
        (self.retries, self.line) = (self.retries + 1, line);
        io.note(Note::RequestAttemptStarted(self.order.number, true));
        Flow::EnterLine
    }

    fn fail(&mut self, failure: Failure, io: &mut Io<'_, '_>) -> Flow {
        self.abort(Response::Failed(failure, self.may_have_effect), io)
    }

    /// Rolls back and starts compensating. A failed compensation is not retried.
    fn abort(&mut self, response: Response, io: &mut Io<'_, '_>) -> Flow {
        let scope = core::mem::replace(&mut self.scope, TransactionScope::Autocommit);
        if let (TransactionScope::InOpenTransaction(_), Some(database)) = (scope, io.code.config.database_node) {
            io.send_request(database, Request::Statement(scope, Statement::Rollback));
        }
        self.verdict.get_or_insert(response);
        self.next_line()
    }

    fn access(&mut self, row: u8, access: RowAccess, io: &mut Io<'_, '_>) -> Flow {
        let statement = Statement::AccessRow(row, access);
        if io.code.row_kind(row) == RowKind::Cached {
            let request = Request::Statement(TransactionScope::Autocommit, statement);
            return self.call_store(io.code.config.cache_node, request, io);
        }
        self.query(statement, io)
    }

    fn query(&mut self, statement: Statement, io: &mut Io<'_, '_>) -> Flow {
        let flow = self.call_store(io.code.config.database_node, Request::Statement(self.scope, statement), io);
        if let (TransactionScope::Begin, Some((_, seq))) = (self.scope, self.awaiting) {
            self.scope = TransactionScope::InOpenTransaction(seq);
        }
        flow
    }

    /// Fails without a store: a client can make a call asynchronous even if there is no database for the outbox.
    fn call_store(&mut self, store: Option<ProcessId>, request: Request, io: &mut Io<'_, '_>) -> Flow {
        match store {
            Some(store) => self.call(store, request, io),
            None => self.fail(Failure::Overloaded, io),
        }
    }

    fn call(&mut self, to: ProcessId, request: Request, io: &mut Io<'_, '_>) -> Flow {
        self.awaiting = Some((to, io.send_request(to, request)));
        self.sleep(Timer::RequestTimeout, self.config(io).outgoing_call_timeout, io)
    }

    fn call_mode(&self, service: u8, io: &Io<'_, '_>) -> CallMode {
        self.order.call_mode_overrides[usize::from(service)]
            .unwrap_or(io.code.config.service_by_index(service).incoming_call_mode)
    }

    /// Returns the order to pass to the next service, with `more` fields added.
    fn forwarded_order(&self, more: &[Name], io: &mut Io<'_, '_>) -> CustomerOrder {
        let mut fields = self.forwarded_fields.clone();
        fields.extend(more.iter().filter(|field| !self.forwarded_fields.contains(field)).cloned());
        if !self.order.field_names.is_empty() {
            io.note(Note::OrderForwarded(self.order.number, self.order.field_names.clone(), fields.clone()));
        }
        CustomerOrder { field_names: fields, ..self.order }
    }

    fn expect(&mut self, expected: &[Name], io: &mut Io<'_, '_>) -> Flow {
        for field in expected {
            self.variables.push((field.clone(), self.order.field_names.contains(field).into(), 0));
        }
        if let Some(field) = self.order.field_names.iter().find(|field| !expected.contains(field)).cloned() {
            if !self.config(io).skips_unknown_fields {
                return self.fail(Failure::UnknownField(field), io);
            }
            io.note(Note::UnknownFieldSkipped(self.order.number, field));
        }
        if io.code.config.broken_rules.strip_fields_on_forward {
            self.forwarded_fields.retain(|field| expected.contains(field));
        }
        self.next_line()
    }

    /// Hands out an item and records the order atomically, as in the "Idempotent Consumer" pattern.
    fn hand_out(&mut self, item: &Name, io: &mut Io<'_, '_>) {
        let order = self.order.number;
        if bit_set::find(&io.disk.handled_orders, item).is_some_and(|orders| orders.contains(order)) {
            return io.note(Note::DuplicateSkipped(order, item.clone()));
        }
        if self.config(io).deduplicates_orders {
            io.write(DiskWrite::RecordOrderForDedup(item.clone(), order));
        }
        self.may_have_effect = true;
        io.note(Note::SideEffectPerformed(order, item.clone()));
    }

    fn find(&self, name: &str) -> Option<(i64, u32)> {
        self.variables.iter().rfind(|(other, ..)| **other == *name).map(|(_, value, version)| (*value, *version))
    }

    fn value_of(&self, operand: &Operand) -> i64 {
        if let Operand::Name(name) = operand { self.find(name).map_or(0, |(value, _)| value) } else { 0 }
    }

    fn value(&self, expr: &Expr) -> i64 {
        expr.value(&|operand| self.value_of(operand))
    }

    fn sleep(&self, timer: Timer, span: Span, io: &mut Io<'_, '_>) -> Flow {
        io.set_deadline(timer, self.id, span);
        Flow::Wait
    }
}
