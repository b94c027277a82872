//! The database: spends some time on each statement, then commits it and replies.
//!
//! Commits are on disk before any reply is sent. A statement with a known idempotency key changes nothing and gets its
//! original result, whether success or failure. The database has no other way to recognize a retry.

use std::sync::Arc;

use litemap::LiteMap;
use model::op::{Admin, Op, Outcome, checked_decrement};
use model::process::RoleHandler;
use sim::{Disk as _, OpId, ProcessId, Time};

use crate::config::AppConfig;
use crate::disk::{DiskState, DiskWrite, Row};
use crate::message::{IdempotencyKey, Message, RequestId};
use crate::note::Note;
use crate::{AppProcess, Ctx, NodeRole, Timer};

#[derive(Clone, Debug)]
pub struct Database {
    /// The disk's contents, including writes not yet fsynced.
    pub disk: DiskState,
    /// The current values, after applying every row.
    pub current_values: LiteMap<String, String>,
    /// The statements in progress, in arrival order.
    pub pending_statements: Vec<PendingStatement>,
    /// The recorded outcome for each idempotency key.
    outcomes: LiteMap<IdempotencyKey, Outcome>,
    pub config: Arc<AppConfig>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PendingStatement {
    pub op: Op,
    pub op_id: OpId,
    service: ProcessId,
    request_id: RequestId,
    connection: u32,
    key: Option<IdempotencyKey>,
    due: Time,
}

impl Database {
    /// Recovers the database from its disk.
    pub fn new(config: Arc<AppConfig>, disk: DiskState) -> Self {
        let mut database = Self {
            disk,
            current_values: LiteMap::new(),
            pending_statements: Vec::new(),
            outcomes: LiteMap::new(),
            config,
        };
        for row in database.disk.rows.clone().iter_from(0) {
            apply_to_table(&mut database.current_values, &row.op);
            if let Some(key) = row.idempotency_key {
                database.outcomes.insert(key, Outcome::Written);
            }
        }
        for (key, current) in database.disk.failed_conditional_writes.iter_from(0) {
            database.outcomes.insert(*key, Outcome::ConditionFailed(current.clone()));
        }
        if database.config.broken_rules.volatile_dedup_keys {
            database.outcomes = LiteMap::new();
        }
        database
    }

    /// Executes a statement as one transaction.
    fn execute(&mut self, work: PendingStatement, ctx: &mut Ctx<'_>) -> Outcome {
        let PendingStatement { op, op_id: id, service, request_id, key, .. } = work;
        let current = op.key().and_then(|key| self.current_values.get(key)).cloned();
        match &op {
            Op::Get { .. } | Op::Read { .. } => return Outcome::Value(current),
            Op::Admin(_) => return Outcome::Refused,
            _ => {}
        }
        if let Some(outcome) = key.and_then(|key| self.outcomes.get(&key)) {
            ctx.note(Note::DeduplicatesRetry { id, op });
            return outcome.clone();
        }
        let condition_holds = match &op {
            Op::Cas { expected, .. } => *expected == current,
            Op::Take { count, .. } => checked_decrement(current.as_deref(), *count).is_some(),
            _ => true,
        };
        if !condition_holds {
            if let Some(key) = key {
                self.write(DiskWrite::FailedConditionalWrite(key, current.clone()), ctx);
                ctx.fsync();
                self.outcomes.insert(key, Outcome::ConditionFailed(current.clone()));
            }
            return Outcome::ConditionFailed(current);
        }
        let (index, boot_count) = (self.disk.row_count() + 1, self.disk.boot_count);
        apply_to_table(&mut self.current_values, &op);
        ctx.note(Note::WritesRow { index, boot_count, id, op: op.clone() });
        let row = Row { op_id: id, op: op.clone(), idempotency_key: key, sent_by: service, request_id, boot_count };
        self.write(DiskWrite::AppendRow(row), ctx);
        ctx.fsync();
        ctx.note(Note::CommitsRow { index, op });
        if let Some(key) = key {
            self.outcomes.insert(key, Outcome::Written);
        }
        Outcome::Written
    }

    fn write(&mut self, write: DiskWrite, ctx: &mut Ctx<'_>) {
        self.disk.apply(&write);
        ctx.write(write);
    }

    fn reset_timer(&self, ctx: &mut Ctx<'_>) {
        match self.pending_statements.first() {
            Some(work) => ctx.set_timer(Timer::CommitDue, work.due.since(ctx.clock())),
            None => ctx.cancel_timer(Timer::CommitDue),
        }
    }
}

impl RoleHandler<AppProcess> for Database {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        let start = self.disk.boot_count + 1;
        self.write(DiskWrite::SetBootCount(start), ctx);
        ctx.fsync();
        ctx.note(Note::Booted { role: NodeRole::Database, boot_count: start });
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        let Message::Statement { request_id: ticket, connection, id, idempotency_key: key, op } = message else {
            return;
        };
        let due = ctx.clock() + self.config.statement_duration;
        let place = self.pending_statements.partition_point(|other| other.due <= due);
        self.pending_statements
            .insert(place, PendingStatement { op, op_id: id, service: from, request_id: ticket, connection, key, due });
        self.reset_timer(ctx);
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        if timer != Timer::CommitDue {
            return;
        }
        let now = ctx.clock();
        let due = self.pending_statements.iter().take_while(|work| work.due <= now).count();
        for work in self.pending_statements.drain(..due).collect::<Vec<_>>() {
            let (ticket, connection, service) = (work.request_id, work.connection, work.service);
            let outcome = self.execute(work, ctx);
            ctx.send(service, Message::StatementResult { request_id: ticket, connection, outcome });
        }
        self.reset_timer(ctx);
    }

    fn bytes(&self) -> usize {
        let text: usize = self.current_values.iter().map(|(key, value)| key.len() + value.len()).sum();
        let text = text + self.outcomes.values().map(Outcome::payload_bytes).sum::<usize>();
        let lists = self.current_values.len() * size_of::<(String, String)>()
            + self.outcomes.len() * size_of::<(IdempotencyKey, Outcome)>()
            + self.pending_statements.len() * size_of::<PendingStatement>();
        size_of::<Self>() + self.disk.bytes() + text + lists
    }

    fn on_admin(&mut self, admin: Admin, ctx: &mut Ctx<'_>) {
        ctx.note(Note::RefusesAdminOp { admin });
    }
}

/// Applies a write to the table.
fn apply_to_table(table: &mut LiteMap<String, String>, op: &Op) {
    match op {
        Op::Put { key, value } | Op::Cas { key, value, .. } => _ = table.insert(key.clone(), value.clone()),
        Op::Append { key, value } => match table.get_mut(key) {
            Some(current) => append(current, value),
            None => _ = table.insert(key.clone(), value.clone()),
        },
        Op::Delete { key } => _ = table.remove(key),
        Op::Take { key, count } => {
            if let Some(rest) = checked_decrement(table.get(key).map(String::as_str), *count) {
                table.insert(key.clone(), rest);
            }
        }
        Op::Get { .. } | Op::Read { .. } | Op::Admin(_) => {}
    }
}

/// Appends an order to a comma-separated list: `1, 2`.
pub(crate) fn append(current: &mut String, value: &str) {
    if !current.is_empty() {
        current.push_str(", ");
    }
    current.push_str(value);
}
