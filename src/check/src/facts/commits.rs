//! Predicates about the times at which commit indexes advanced.

use sim::{Span, Time};

use super::{Facts, is_percent_in_range, sorted};
use crate::finding::{Finding, Unit};

impl Facts {
    pub(super) fn check_availability(&self, since: Span, interval: Span, min: Option<u8>, max: Option<u8>) -> Finding {
        let (with_commit, total) = self.count_intervals_with_commit(since, interval);
        let Some(percent) = with_commit.saturating_mul(100).checked_div(total) else {
            return Finding::unknown(format!("less than {interval} has passed since {since}"));
        };
        let is_in_range = is_percent_in_range(percent, min, max);
        Finding::new(
            is_in_range,
            format!("a commit in {with_commit} of {total} steps of {interval}: {percent} percent"),
        )
    }

    /// Divides the time from `since` to now into intervals. Returns how many contain a commit, and how many there are.
    pub(crate) fn count_intervals_with_commit(&self, since: Span, interval: Span) -> (u64, u64) {
        let interval_us = interval.0.max(1);
        let interval_count = self.at().0.saturating_sub(since.0) / interval_us;
        let end_us = since.0.saturating_add(interval_count.saturating_mul(interval_us));
        let is_in_range = |commit: &&Time| (since.0..end_us).contains(&commit.0);
        let commits = self.overview.server_lanes.iter().flat_map(|lane| lane.commit_times.iter().filter(is_in_range));
        let mut intervals = sorted(commits.map(|commit| (commit.0 - since.0) / interval_us).collect());
        intervals.dedup();
        (intervals.len() as u64, interval_count)
    }

    pub(super) fn check_no_commit_for(&self, duration: Span) -> Finding {
        let commits = self.overview.server_lanes.iter().flat_map(|lane| lane.commit_times.iter().copied());
        let latest = commits.clone().max().unwrap_or(Time::ZERO);
        let gap_ends = sorted(commits.chain([self.at()]).collect());
        let mut previous = Time::ZERO;
        let mut longest = Span::ZERO;
        let mut longest_start = Time::ZERO;
        for time in gap_ends {
            if time.since(previous) > longest {
                longest = time.since(previous);
                longest_start = previous;
            }
            previous = time;
        }
        // A gap that ended too early brings the goal no nearer, so only the current one counts as progress.
        let gap = if longest >= duration { longest } else { self.at().since(latest.min(self.at())) };
        Finding::at_least(
            Unit::Micros.meter(gap.0, duration.0),
            format!("nothing was committed for {longest}, starting at {longest_start}"),
        )
    }
}
