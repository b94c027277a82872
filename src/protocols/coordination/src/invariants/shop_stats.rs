//! Statistics about the shops over the whole run, across crashes. No invariant depends on them.

use sim::{ProcessId, Span, Time};

use crate::{CoordinationConfig, Member, ProcessIdLayout};

#[derive(Clone, Debug)]
pub struct ShopStats {
    pub zero_price_sales: u32,
    /// The giveaways counted for each node since it last started.
    counted: Vec<u32>,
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
            (vec![0; usize::from(layout.non_client_count())], config.static_price_shop_count > 0);
        let paused = vec![false; usize::from(layout.server_count)];
        let (spent, ongoing) = ([Span::ZERO; 2], [false; 2]);
        Self { zero_price_sales: 0, counted, spent, ongoing, at: Time::ZERO, paused, tracks_delays }
    }

    /// Returns the time with a release in progress and the time without an unpaused leader, up to `now`, which must not
    /// precede the latest step.
    pub fn time_deploying_and_time_leaderless(&self, now: Time) -> [Span; 2] {
        [0, 1].map(|nth| self.spent[nth] + if self.ongoing[nth] { now.since(self.at) } else { Span::ZERO })
    }

    pub(super) fn observe(&mut self, at: Time, who: ProcessId, processes: &[Option<Member>]) {
        if let Some(Member::Shop(shop)) = &processes[who.index()] {
            let counted = core::mem::replace(&mut self.counted[who.index()], shop.zero_price_sales);
            self.zero_price_sales += shop.zero_price_sales.saturating_sub(counted);
        }
        let is_paused = processes[who.index()].is_some() && self.paused.get(who.index()) == Some(&true);
        self.pauses(at, who, is_paused, processes);
    }

    pub(super) fn pauses(&mut self, at: Time, who: ProcessId, paused: bool, processes: &[Option<Member>]) {
        if let Some(server) = self.paused.get_mut(who.index()) {
            *server = paused;
        }
        if self.tracks_delays {
            let releases =
                |member: &Member| matches!(member, Member::Shop(shop) if !shop.prices_awaiting_deploy.is_empty());
            let running = processes.iter().zip(&self.paused).filter(|(_, paused)| !**paused);
            let leads =
                running.filter_map(|(member, _)| member.as_ref()?.server()).any(|server| server.raft().is_leader());
            (self.spent, self.ongoing, self.at) =
                (self.time_deploying_and_time_leaderless(at), [processes.iter().flatten().any(releases), !leads], at);
        }
    }
}
