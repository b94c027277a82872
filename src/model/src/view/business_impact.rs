//! The business outcome of a run at one moment: requests, stock and amounts. The run supplies the numbers, and the
//! lesson names them.

use core::ops::Range;

use sim::{ProcessId, Time};

use super::Verdict;
use crate::op::OpKind;

/// Selects the [`BusinessImpact`] to compute.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ImpactQuery {
    /// Requests to count: those of one kind, or all.
    pub op_kinds_to_count: Vec<Option<OpKind>>,
    /// If set, only the requests that began in this period are counted.
    pub period: Option<Range<Time>>,
    /// The key that holds the number of items in stock.
    pub stock_level_key: Option<String>,
    /// The key whose writes are amounts.
    pub payment_amounts_key: Option<String>,
}

/// The request counts, stock and ledger at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BusinessImpact {
    /// The tallies that were asked for, in their order.
    pub outcome_counts: Vec<OutcomeCounts>,
    /// The stock as each side of a partition sees it, in order of id. One entry if nothing is cut, and none if no
    /// server holds the number.
    pub stock_per_partition: Vec<StockView>,
    /// The items that clients were told they got, on all sides together.
    pub items_sold: u32,
    /// The amounts.
    pub ledger: LedgerView,
}

/// Completed requests, counted by outcome.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OutcomeCounts {
    pub succeeded: u32,
    /// Requests that were refused or failed, and so had no effect.
    pub refused_or_failed: u32,
    /// Requests that timed out, and may have taken effect.
    pub timed_out: u32,
}

/// The stock as one side of a partition sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StockView {
    /// The servers of the side.
    pub partition_servers: Vec<ProcessId>,
    /// The items left.
    pub in_stock: u32,
    /// The items gone from the initial stock.
    pub sold: u32,
    /// The items sold beyond the initial stock.
    pub oversold: u32,
}

impl StockView {
    /// Returns the stored number, which is negative if items were oversold.
    pub fn net_stock(&self) -> i64 {
        i64::from(self.in_stock) - i64::from(self.oversold)
    }
}

/// Amounts as clients and servers see them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LedgerView {
    /// The results reported to clients.
    pub reported_to_clients: Vec<LedgerRow>,
    /// The entries recorded by servers.
    pub recorded_by_servers: Vec<LedgerRow>,
}

/// One amount.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LedgerRow {
    /// The time it was reported or recorded.
    pub at: Time,
    /// The client that requested it.
    pub client: ProcessId,
    /// The amount, as written.
    pub amount: String,
    /// The result reported to the client; always `Ok` in a recorded row.
    pub verdict: Verdict,
    /// Whether an earlier row is for the same request.
    pub is_duplicate: bool,
}

impl LedgerRow {
    /// Sums the amounts of the successful rows, or counts those rows if an amount is not a number.
    pub fn sum_successful(rows: &[Self]) -> i64 {
        let done = || rows.iter().filter(|row| row.verdict == Verdict::Ok);
        let amounts: Option<Vec<i64>> = done().map(|row| row.amount.parse().ok()).collect();
        amounts.map_or_else(|| i64::try_from(done().count()).unwrap_or(i64::MAX), |amounts| amounts.iter().sum())
    }
}
