//! Stock against sales.

use model::view::ImpactQuery;
use registry::Run;

use super::{Finding, told, unknown};

/// See [`Predicate::Oversold`](crate::Predicate::Oversold).
pub(super) fn oversold(run: &Run, key: &str) -> Finding {
    let impact = run.business_impact(&ImpactQuery { stock_level_key: Some(key.to_owned()), ..ImpactQuery::default() });
    let sides = || impact.stock_per_partition.iter();
    let Some(stock) = sides().map(|side| side.in_stock.saturating_add(side.sold)).max() else {
        return unknown(format!("no server holds a number for {key}"));
    };
    // Clients know of sales that no side has heard of yet, and a server of sales whose responses were lost.
    let sold = sides().map(|side| side.sold.saturating_add(side.oversold)).fold(impact.items_sold, u32::max);
    told(sold > stock, format!("{sold} sold from a stock of {stock}"))
}
