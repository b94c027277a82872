//! A client's latest requests, each with the calls that held it up.

use std::collections::VecDeque;

use model::view::scene::fan_out::{PagesView, Speed, SpeedCounts};
use sim::{Span, Time};

use crate::calls::{CallEvent, Settlement};
use crate::client::{Client, RequestEvent};
use crate::{ServiceTime, Tier, Workload};

#[derive(Clone, Debug)]
pub(crate) struct PageLog {
    pub slow_from: Span,
    /// The unfinished pages, by number. There is one for each of the client's open requests.
    pub open: VecDeque<PageRecord>,
    /// The pages that finished last, oldest first.
    pub recent: VecDeque<PageRecord>,
    /// The calls of the finished pages.
    pub calls: SpeedCounts,
    pub pages: SpeedCounts,
}

#[derive(Clone, Debug)]
pub(crate) struct PageRecord {
    pub number: u32,
    pub started: Time,
    pub ended: Option<Time>,
    pub speed: Speed,
    settled_calls: u32,
    /// The settled calls that weren't simply fast, each with its index.
    pub exceptions: Vec<(usize, Speed)>,
}

impl PageLog {
    pub(super) fn new(workload: &Workload, tier: &Tier) -> Self {
        let slow_from = workload.response_deadline.unwrap_or(match tier.service_time {
            ServiceTime::Bimodal { usual, slow, .. } => Span(usual.0.midpoint(slow.0)),
            ServiceTime::Fixed(_) | ServiceTime::Exponential(_) => Span(workload.call_config.timeout.0 / 2),
        });
        let none = SpeedCounts::default();
        Self { slow_from, open: VecDeque::new(), recent: VecDeque::new(), calls: none, pages: none }
    }

    pub(super) fn observe(&mut self, at: Time, client: &Client) {
        for event in client.request_events() {
            if let RequestEvent::Started(number) = *event {
                let (speed, exceptions) = (Speed::Unanswered, Vec::new());
                self.open.push_back(PageRecord {
                    number,
                    started: at,
                    ended: None,
                    speed,
                    settled_calls: 0,
                    exceptions,
                });
            }
        }
        for event in &client.outgoing_calls.events {
            if let CallEvent::Settled { request, nth, how } = *event {
                self.settle_call(at, request.sequence, nth, how);
            }
        }
        // A client that leaves refusals out of its statistics doesn't report their end.
        for event in &client.outgoing_calls.events {
            if let CallEvent::Settled { request, how: Settlement::Failed, .. } = *event {
                self.finish_page(at, request.sequence, true);
            }
        }
        for event in client.request_events() {
            if let RequestEvent::Ended(number, failure) = *event {
                self.finish_page(at, number, failure.is_some());
            }
        }
    }

    /// Returns a page's index in [`Self::open`].
    pub(crate) fn open_index(&self, number: u32) -> Option<usize> {
        self.open.binary_search_by_key(&number, |page| page.number).ok()
    }

    fn settle_call(&mut self, at: Time, number: u32, nth: usize, how: Settlement) {
        let Some(index) = self.open_index(number) else { return };
        let page = &mut self.open[index];
        let speed = match how {
            Settlement::Failed => Speed::Failed,
            _ if at.since(page.started) >= self.slow_from => Speed::Slow,
            Settlement::Answered => Speed::Fast,
            Settlement::AnsweredAfterHedge => Speed::Hedged,
            Settlement::AnsweredAfterRetry => Speed::Retried,
        };
        page.settled_calls += 1;
        if speed != Speed::Fast {
            page.exceptions.push((nth, speed));
        }
    }

    fn finish_page(&mut self, at: Time, number: u32, has_failed: bool) {
        let Some(page) = self.open_index(number).and_then(|index| self.open.remove(index)) else { return };
        let speed = match (has_failed, at.since(page.started) >= self.slow_from) {
            (true, _) => Speed::Failed,
            (false, true) => Speed::Slow,
            (false, false) => Speed::Fast,
        };
        count(&mut self.pages, speed);
        self.calls.total += page.settled_calls - page.exceptions.len() as u32;
        for (_, speed) in &page.exceptions {
            count(&mut self.calls, *speed);
        }
        if self.recent.len() == PagesView::RECENT_MAX {
            self.recent.pop_front();
        }
        self.recent.push_back(PageRecord { ended: Some(at), speed, ..page });
    }

    pub(super) fn bytes(&self) -> usize {
        self.open.iter().chain(&self.recent).map(|page| size_of_val(page) + size_of_val(&page.exceptions[..])).sum()
    }
}

fn count(counts: &mut SpeedCounts, speed: Speed) {
    counts.total += 1;
    counts.slow += u32::from(speed == Speed::Slow);
    counts.failed += u32::from(speed == Speed::Failed);
}
