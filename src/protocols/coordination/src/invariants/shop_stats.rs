//! Statistics about the shops over the whole run, across crashes. No invariant depends on them.

use sim::{ProcessId, Span, Time};

use crate::command::{PRICE, price_for_shop};
use crate::store::Store;
use crate::{CoordinationConfig, CoordinationProcess, ProcessIdLayout};

#[derive(Clone, Debug)]
pub struct ShopStats {
    pub zero_price_sales: u32,
    /// The newest price in the store, each from its time on. The first shop gets it in every stage.
    pub stored_prices: Vec<(Time, i64)>,
    /// The price that a shop found on its disk, for each start.
    pub prices_at_start: Vec<(Time, ProcessId, i64)>,
    /// The giveaways counted for each node since it last started; `None` while it is down.
    counted: Vec<Option<u32>>,
    /// The time up to `at` with a release in progress, and the time without an unpaused leader.
    spent: [Span; 2],
    /// Whether each of those two conditions has held since `at`.
    ongoing: [bool; 2],
    at: Time,
    /// Whether each server is paused, by id.
    paused: Vec<bool>,
    /// Whether any shop has its price in a file, which makes the two times worth comparing.
    tracks_delays: bool,
}

impl ShopStats {
    pub(super) fn new(layout: ProcessIdLayout, config: &CoordinationConfig) -> Self {
        let (counted, tracks_delays) =
            (vec![None; usize::from(layout.non_client_count())], config.static_price_shop_count > 0);
        let paused = vec![false; usize::from(layout.server_count)];
        let (spent, ongoing) = ([Span::ZERO; 2], [false; 2]);
        let (stored_prices, prices_at_start) = (vec![(Time::ZERO, config.initial_price.into())], Vec::new());
        Self {
            zero_price_sales: 0,
            stored_prices,
            prices_at_start,
            counted,
            spent,
            ongoing,
            at: Time::ZERO,
            paused,
            tracks_delays,
        }
    }

    /// Returns the time with a release in progress and the time without an unpaused leader, up to `now`, which must not
    /// precede the latest step.
    pub fn time_deploying_and_time_leaderless(&self, now: Time) -> [Span; 2] {
        [0, 1].map(|nth| self.spent[nth] + if self.ongoing[nth] { now.since(self.at) } else { Span::ZERO })
    }

    pub fn stored_price(&self) -> i64 {
        self.stored_prices[self.stored_prices.len() - 1].1
    }

    pub(super) fn observe_store(&mut self, at: Time, store: &Store) {
        let price = store.znode(PRICE).map_or(Some(self.stored_prices[0].1), |node| price_for_shop(&node.value, 0));
        if let Some(price) = price.filter(|price| *price != self.stored_price()) {
            self.stored_prices.push((at, price));
        }
    }

    pub(super) fn observe(&mut self, at: Time, who: ProcessId, processes: &[Option<CoordinationProcess>]) {
        if let Some(CoordinationProcess::Shop(shop)) = &processes[who.index()] {
            match self.counted[who.index()].replace(shop.zero_price_sales) {
                Some(counted) => self.zero_price_sales += shop.zero_price_sales - counted,
                None => self.prices_at_start.push((at, who, shop.price)),
            }
        } else if let Some(counted) = self.counted.get_mut(who.index()) {
            *counted = None;
        }
        let is_paused = processes[who.index()].is_some() && self.paused.get(who.index()) == Some(&true);
        self.pauses(at, who, is_paused, processes);
    }

    pub(super) fn pauses(&mut self, at: Time, who: ProcessId, paused: bool, processes: &[Option<CoordinationProcess>]) {
        if let Some(server) = self.paused.get_mut(who.index()) {
            *server = paused;
        }
        if self.tracks_delays {
            let releases = |process: &CoordinationProcess| matches!(process, CoordinationProcess::Shop(shop) if !shop.prices_awaiting_deploy.is_empty());
            let running = processes.iter().zip(&self.paused).filter(|(_, paused)| !**paused);
            let leads =
                running.filter_map(|(process, _)| process.as_ref()?.server()).any(|server| server.raft().is_leader());
            (self.spent, self.ongoing, self.at) =
                (self.time_deploying_and_time_leaderless(at), [processes.iter().flatten().any(releases), !leads], at);
        }
    }
}
