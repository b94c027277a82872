//! The invariants, checked after every step by a monitor that sees all processes and is invisible to them.
//!
//! The monitor keeps totals from the processes' notes, so it also supplies the run's figures.

pub(super) mod order;

use std::sync::Arc;

use sim::{Monitor, ProcessId, Time};

use crate::bit_set::{BitSet, NamedSets, entry};
use crate::code::Code;
use crate::config::SERVICES_MAX;
use crate::journal::Journal;
use crate::language::{Counter, FigureSpec, Name, Operand, RowKind, Step, TableStatement};
use crate::message::Response;
use crate::note::RequestOrigin;
use crate::{DurableState, Isolation, Message, Note, ProgramsProcess};

model::invariants! {
    MetricEquationsHoldWhenIdle: "Conservation", "Whenever all work is finished, money and stock add up";
    MetricsWithinLimits: "Limits", "No amount ever passes its limit";
    NoLostUpdate: "No lost update", "A transaction overwrites only the version of a row that it read";
    Serializable: "Serializability", "Some order of whole transactions explains what each one read";
    NoLostMessage: "Delivery", "An outbox row or a message is kept until its work is done";
    AtMostOnceSideEffect: "At most once", "Nothing is sent twice for one order";
    NoOrderRowAllNull: "No lost order", "An order in the table has a value in some column";
    ForwardingPreservesFields: "No lost field", "A message that is passed on keeps all its fields";
    Durability: "Durability", "The database keeps what it has committed";
}

impl Invariant {
    /// Returns whether the invariant applies to these programs and settings.
    pub(super) fn applies(self, code: &Code) -> bool {
        let config = &code.config;
        match self {
            Self::MetricEquationsHoldWhenIdle | Self::MetricsWithinLimits => {
                code.figures.iter().any(|figure| invariant_of_figure(figure) == Some(self))
            }
            Self::NoLostUpdate => config.isolation_level >= Isolation::RepeatableRead,
            Self::Serializable => config.isolation_level == Isolation::Serializable,
            Self::NoLostMessage => {
                code.has_step(&|step| matches!(step, Step::Call(_) | Step::Outbox(_) | Step::Send(..)))
            }
            Self::AtMostOnceSideEffect => code.has_step(&|step| matches!(step, Step::HandOut(_))),
            Self::NoOrderRowAllNull => !config.initial_order_columns.is_empty(),
            Self::ForwardingPreservesFields => code.has_step(&|step| matches!(step, Step::Expect(_))),
            Self::Durability => config.database_node.is_some(),
        }
    }
}

fn invariant_of_figure(figure: &FigureSpec) -> Option<Invariant> {
    let is_equation = figure.constraint.as_ref()?.is_equation();
    Some(if is_equation { Invariant::MetricEquationsHoldWhenIdle } else { Invariant::MetricsWithinLimits })
}

/// A violated invariant, with the facts that contradict it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Violation {
    pub invariant: Invariant,
    pub process: ProcessId,
    /// The name of the figure, row, service, item, column or field.
    pub affected_object_name: Name,
    /// The figure's value, the order number, or a count of orders or transactions.
    pub offending_number: i64,
    /// The figure's expected value or limit.
    pub metric_bound: i64,
}

/// The monitor's state. Each invariant is reported only on its first violation.
#[derive(Clone, Debug)]
pub struct InvariantMonitor {
    /// The committed rows, and the count of each item handed out.
    amounts: Vec<(Name, i64)>,
    /// Indexed by service. [`Counter::Queued`] is in µs.
    counters: [[i64; Counter::NAMED.len()]; SERVICES_MAX],
    /// The order numbers, by item handed out.
    handed_out: NamedSets,
    /// The messages whose work is not done, oldest first.
    unprocessed: Vec<Unprocessed>,
    /// The number of messages ever enqueued.
    enqueued: u32,
    /// The orders inserted into the table.
    stored: BitSet,
    /// The database's commit count after its latest step.
    commits: u32,
    history: order::History,
    /// The processes with unfinished work. A store keeps its work while it is down.
    busy: Vec<ProcessId>,
    reported: [bool; Invariant::ALL.len()],
    pub(super) journal: Journal,
    code: Arc<Code>,
}

#[derive(Clone, Debug)]
struct Unprocessed {
    /// Its index among all messages ever enqueued.
    #[cfg_attr(split, expect(dead_code, reason = "only the hunt asks for it"))]
    nth: u32,
    origin: RequestOrigin,
    service: u8,
    order: u32,
    left_store: bool,
}

/// A [`Violation`] without its process: the invariant, the subject, and the actual and expected values.
type Finding = Option<(Invariant, Name, i64, i64)>;
type Report<'a> = &'a mut dyn FnMut(ProcessId, Finding);

impl InvariantMonitor {
    pub(super) fn new(code: Arc<Code>) -> Self {
        let (counters, handed_out, unprocessed, mut stored, history, busy, reported) = Default::default();
        BitSet::add(&mut stored, 0);
        Self {
            amounts: code.rows.iter().map(|row| (row.name.clone(), row.value)).collect(),
            counters,
            handed_out,
            unprocessed,
            enqueued: 0,
            stored,
            commits: 0,
            history,
            busy,
            reported,
            journal: Journal::default(),
            code,
        }
    }

    /// Returns the current value of an operand in a figure.
    pub(super) fn value(&self, operand: &Operand) -> i64 {
        match operand {
            Operand::Number(number) => *number,
            Operand::Name(name) => {
                self.amounts.iter().find(|(other, _)| other == name).map_or(0, |(_, amount)| *amount)
            }
            Operand::Counter(service, Counter::Waiting) => {
                self.unprocessed.iter().map(|job| i64::from(job.service == *service)).sum()
            }
            Operand::Counter(service, counter) => {
                self.counters[usize::from(*service)][*counter as usize]
                    / if *counter == Counter::Queued { 1_000 } else { 1 }
            }
        }
    }

    /// Returns whether a figure fails its constraint and its invariant has been reported as violated.
    pub(super) fn is_wrong(&self, figure: &FigureSpec) -> bool {
        invariant_of_figure(figure).is_some_and(|invariant| self.reported[invariant as usize])
            && self.check_figure(figure).is_some()
    }

    /// Returns the number of messages ever enqueued, and the length of the prefix that is done.
    #[cfg(not(split))]
    pub(super) fn deliveries(&self) -> (u32, u32) {
        (self.enqueued, self.unprocessed.first().map_or(self.enqueued, |job| job.nth))
    }

    fn check_figure(&self, figure: &FigureSpec) -> Finding {
        let values = |operand: &Operand| self.value(operand);
        let condition = figure.constraint.as_ref().filter(|condition| !condition.holds(&values))?;
        let (offending_number, metric_bound) = condition.sides(&values);
        Some((invariant_of_figure(figure)?, figure.label.clone(), offending_number, metric_bound))
    }

    fn count(&mut self, node: ProcessId, counter: Counter, more: i64) {
        if let Some(service) = self.code.config.service_index_of_node(node) {
            self.counters[usize::from(service)][counter as usize] += more;
        }
    }

    fn amount(&mut self, name: &Name) -> &mut i64 {
        let index = self.amounts.iter().position(|(other, _)| other == name).unwrap_or_else(|| {
            self.amounts.push((name.clone(), 0));
            self.amounts.len() - 1
        });
        &mut self.amounts[index].1
    }

    /// Updates the totals from a note, and checks the invariants that it affects.
    fn record(&mut self, who: ProcessId, member: &ProgramsProcess, note: &Note, report: Report<'_>) {
        match note {
            Note::Committed { client, reads, writes } => {
                writes.iter().for_each(|write| *self.amount(&write.row) = write.value);
                let is_set = |row: &str| self.code.is_set(row);
                if Invariant::NoLostUpdate.applies(&self.code) {
                    let lost = order::lost_update(reads, writes, &is_set);
                    report(*client, lost.map(|row| (Invariant::NoLostUpdate, row, 0, 0)));
                }
                if Invariant::Serializable.applies(&self.code) && !self.reported[Invariant::Serializable as usize] {
                    let cycle = self.history.commit(reads, writes, &is_set);
                    report(*client, cycle.map(|row| (Invariant::Serializable, row, 0, 0)));
                }
            }
            Note::TableStatementRan(_, TableStatement::Insert(_), order) => self.stored.add(*order),
            Note::TableStatementRan(by, TableStatement::DropColumn(column), _) => {
                let lost = self.lost_orders(&member.disk);
                report(*by, (lost > 0).then(|| (Invariant::NoOrderRowAllNull, column.clone(), lost.into(), 0)));
            }
            &Note::MessageEnqueued { message_id, service_index: service, order_number: order, .. } => {
                let origin = RequestOrigin::QueuedMessage(who, message_id);
                self.unprocessed.push(Unprocessed { nth: self.enqueued, origin, service, order, left_store: false });
                self.enqueued += 1;
            }
            Note::RequestAttemptStarted(..) => self.count(who, Counter::Tries, 1),
            Note::SideEffectPerformed(order, item) => {
                *self.amount(item) += 1;
                let orders = entry(&mut self.handed_out, item);
                let is_repeat = orders.contains(*order);
                report(who, is_repeat.then(|| (Invariant::AtMostOnceSideEffect, item.clone(), (*order).into(), 0)));
                orders.add(*order);
            }
            Note::OrderForwarded(order, came, goes) => {
                let lost = came.iter().find(|field| !goes.contains(field));
                report(
                    who,
                    lost.map(|field| (Invariant::ForwardingPreservesFields, field.clone(), (*order).into(), 0)),
                );
            }
            Note::RequestFinished { response: Response::Failed(..), .. } => self.count(who, Counter::Errors, 1),
            Note::RequestFinished { origin, response, queue_time, .. } => {
                self.count(who, Counter::Done, (*response == Response::Success).into());
                self.count(who, Counter::Queued, queue_time.0.cast_signed());
                self.unprocessed.retain(|job| job.origin != *origin);
            }
            Note::ClientOrderFinished(_, node, Response::DeclinedByBusinessRule) => {
                self.count(*node, Counter::Declined, 1);
            }
            Note::ClientOrderFinished(_, node, Response::Failed(..)) => self.count(*node, Counter::Failed, 1),
            Note::ClientOrderFinished(_, node, _) => self.count(*node, Counter::Accepted, 1),
            _ => {}
        }
    }

    /// Counts the inserted orders that have no value in any column.
    fn lost_orders(&self, disk: &DurableState) -> u32 {
        let mut left = BitSet::default();
        disk.table.columns.iter().for_each(|(_, filled)| left.add_all(filled));
        self.stored.missing_in(&left)
    }

    /// Checks the database's disk against its commits. After a loss, the figures follow the disk.
    fn check_disk(&mut self, who: ProcessId, disk: &DurableState, report: Report<'_>) {
        let committed = core::mem::replace(&mut self.commits, disk.commits);
        let mut lost = disk.commits < committed;
        for (((_, amount), row), spec) in self.amounts.iter_mut().zip(disk.rows).zip(&self.code.rows) {
            lost |= spec.kind != RowKind::Cached && core::mem::replace(amount, row.value) != row.value;
        }
        if lost {
            // Row versions start over.
            self.history = order::History::default();
            report(who, Some((Invariant::Durability, "".into(), disk.commits.into(), committed.into())));
            let orders = if Invariant::NoOrderRowAllNull.applies(&self.code) { self.lost_orders(disk) } else { 0 };
            report(who, (orders > 0).then(|| (Invariant::NoOrderRowAllNull, "".into(), orders.into(), 0)));
        }
    }

    /// Finds an unprocessed message that no store holds and no service is working on.
    fn lost(&self, processes: &[Option<ProgramsProcess>]) -> Finding {
        let requests =
            || processes.iter().flatten().filter_map(ProgramsProcess::service).flat_map(|service| &service.requests);
        let is_in_progress = |job: &Unprocessed| requests().any(|request| request.origin == job.origin);
        let lost = self.unprocessed.iter().find(|job| job.left_store && !is_in_progress(job))?;
        let service = self.code.config.service_by_index(lost.service);
        Some((Invariant::NoLostMessage, service.name.as_str().into(), lost.order.into(), 0))
    }
}

/// Returns a callback that reports only the first violation of each invariant.
fn reporter(reported: &mut [bool], violations: &mut Vec<Violation>) -> impl FnMut(ProcessId, Finding) {
    |process, found| {
        if let Some((invariant, affected_object_name, offending_number, metric_bound)) = found
            && !core::mem::replace(&mut reported[invariant as usize], true)
        {
            violations.push(Violation { invariant, process, affected_object_name, offending_number, metric_bound });
        }
    }
}

impl Monitor<ProgramsProcess> for InvariantMonitor {
    type Violation = Violation;

    fn observe(
        &mut self,
        at: Time,
        who: ProcessId,
        processes: &[Option<ProgramsProcess>],
        violations: &mut Vec<Violation>,
    ) {
        let mut reported = self.reported;
        let mut report = reporter(&mut reported, violations);
        let (member, config) = (processes[who.index()].as_ref(), &self.code.config);
        if member.is_some() || ![config.database_node, config.queue_node].contains(&Some(who)) {
            self.busy.retain(|other| *other != who);
            self.busy.extend(member.filter(|member| member.is_busy()).map(|_| who));
        }
        if let Some(member) = member {
            member.executed.iter().for_each(|line| self.journal.record(at, who, *line));
            member.notes.iter().for_each(|note| self.record(who, member, note, &mut report));
            if self.code.config.database_node == Some(who) {
                self.check_disk(who, &member.disk, &mut report);
                self.journal.record_table(at, &member.disk.table);
            }
            for job in &mut self.unprocessed {
                if let RequestOrigin::QueuedMessage(store, number) = job.origin
                    && store == who
                {
                    job.left_store = member.disk.outbox.binary_search_by_key(&number, |it| it.number).is_err();
                }
            }
        }
        drop(report);
        self.reported = reported;
    }

    fn observe_network<'m>(
        &mut self,
        who: ProcessId,
        processes: &[Option<ProgramsProcess>],
        undelivered: impl Iterator<Item = &'m Message>,
        violations: &mut Vec<Violation>,
    ) {
        let mut reported = self.reported;
        let mut report = reporter(&mut reported, violations);
        let lost = self.lost(processes).filter(|_| !self.reported[Invariant::NoLostMessage as usize]);
        // A request can still arrive and take effect after its sender has timed out.
        let (mut is_in_flight, mut has_requests) = (false, false);
        if lost.is_some() || self.busy.is_empty() {
            let lost_order = lost.as_ref().map(|(_, _, order, _)| *order);
            for message in undelivered {
                is_in_flight |=
                    matches!(message, Message::DeliverQueued(_, it) if lost_order == Some(it.number.into()));
                has_requests |= matches!(message, Message::Request { .. } | Message::DeliverQueued(..));
            }
        }
        report(who, lost.filter(|_| !is_in_flight));
        for figure in &self.code.figures {
            if (self.busy.is_empty() && !has_requests)
                || invariant_of_figure(figure) == Some(Invariant::MetricsWithinLimits)
            {
                report(who, self.check_figure(figure));
            }
        }
        drop(report);
        self.reported = reported;
    }

    fn bytes(&self) -> usize {
        size_of::<Self>() + size_of_val(&self.unprocessed[..]) + self.history.bytes() + self.journal.bytes()
    }
}
