//! The orders table. It tracks only which orders have a value in each column, which decides what a version can read.

use crate::bit_set::{BitSet, NamedSets, entry, find};
use crate::language::{Name, TableStatement};
use crate::message::Failure;

/// The orders that have a value in each column. Order 0 represents all orders from before the run.
#[derive(Clone, Debug, Default)]
pub(super) struct Table {
    pub(super) orders: BitSet,
    pub(super) columns: NamedSets,
}

impl Table {
    pub(super) fn new(columns: &[String]) -> Self {
        let mut table = Self::default();
        table.apply(&TableStatement::Insert(columns.iter().map(|name| name.as_str().into()).collect()), 0);
        table
    }

    /// Returns the error that a statement would fail with, if any.
    pub(super) fn failure_of(&self, change: &TableStatement) -> Option<Failure> {
        let absent = |name: &Name| find(&self.columns, name).is_none().then(|| Failure::UnknownColumn(name.clone()));
        match change {
            TableStatement::Insert(columns) => columns.iter().find_map(absent),
            TableStatement::Select(name) => {
                absent(name).or_else(|| (self.gaps(name) > 0).then(|| Failure::NullInColumn(name.clone())))
            }
            TableStatement::AddColumn(_) => None,
            TableStatement::DropColumn(name) | TableStatement::RenameColumn(name, _) => absent(name),
            TableStatement::CopyColumn(from, to) => absent(from).or_else(|| absent(to)),
        }
    }

    /// Counts the orders that have no value in a column.
    pub(super) fn gaps(&self, name: &str) -> u32 {
        find(&self.columns, name).map_or(0, |filled| self.orders.missing_in(filled))
    }

    pub(super) fn apply(&mut self, change: &TableStatement, order: u32) {
        match change {
            TableStatement::Insert(columns) => {
                self.orders.add(order);
                columns.iter().for_each(|name| entry(&mut self.columns, name).add(order));
            }
            TableStatement::Select(_) => {}
            TableStatement::AddColumn(name) => _ = entry(&mut self.columns, name),
            TableStatement::DropColumn(name) => self.columns.retain(|(other, _)| other != name),
            TableStatement::RenameColumn(from, to) | TableStatement::CopyColumn(from, to) => {
                let filled = find(&self.columns, from).cloned().unwrap_or_default();
                if matches!(change, TableStatement::RenameColumn(..)) {
                    self.apply(&TableStatement::DropColumn(from.clone()), order);
                }
                entry(&mut self.columns, to).add_all(&filled);
            }
        }
    }
}
