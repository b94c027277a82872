//! Compares how the clients' requests fared in two runs.

use model::chart::{LatencyHistogram, Metrics, WindowCounts};
use model::view::{ClientLane, OpEnd, OpSpan, Verdict};
use sim::{EventId, ProcessId, Span, Time};

/// A latency percentile means little with fewer requests than this.
const LATENCY_SAMPLES_MIN: u64 = 100;

/// The stretch of two runs that is compared.
#[derive(Clone, Copy, Debug)]
pub(super) struct Period {
    pub(super) from: Time,
    pub(super) now: Time,
    /// The most by which the runs' timings differ by chance.
    pub(super) jitter: Span,
}

/// What has become of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Fate {
    Waiting,
    /// It succeeded. A read has its result.
    Answered {
        result: Option<String>,
        after: Span,
    },
    Refused,
    /// The client gave up.
    Unanswered,
}

/// One person's request, which fared differently in the baseline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RequestDifference {
    pub(crate) client: ProcessId,
    /// Its position among the client's requests.
    pub(crate) nth: usize,
    pub(super) sent_at: Time,
    /// Whether the client has sent another since.
    pub(super) is_superseded: bool,
    pub(crate) fate: Fate,
    pub(crate) baseline: Fate,
    /// The event that ended it.
    pub(crate) event: Option<EventId>,
}

/// A measure of the requests that clients send by themselves, one after another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StreamMeasure {
    Failed,
    StaleReads,
    Answered,
    /// In µs.
    LongestWait,
    /// In µs.
    P99Latency,
}

impl StreamMeasure {
    /// The most telling first.
    pub(super) const ALL: [Self; 5] =
        [Self::Failed, Self::StaleReads, Self::LongestWait, Self::Answered, Self::P99Latency];
}

/// The requests that have ended in a period.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Totals {
    failed: u64,
    answered: u64,
    stale_reads: u64,
    /// It includes the requests that are still waiting.
    longest_wait: Span,
    p99_latency: Span,
}

/// Returns how a request ended, if it has by then.
fn completion_by(op: &OpSpan, at: Time) -> Option<&OpEnd> {
    op.completion.as_ref().filter(|end| end.at <= at)
}

fn fate_at(op: &OpSpan, now: Time) -> Fate {
    let Some(end) = completion_by(op, now) else { return Fate::Waiting };
    match end.verdict {
        Verdict::Ok => {
            Fate::Answered { result: op.is_read.then(|| end.result_label.clone()), after: end.at.since(op.from) }
        }
        Verdict::Failed => Fate::Refused,
        Verdict::Unknown => Fate::Unanswered,
    }
}

/// Whether one wait is so much longer than another that a person would notice.
fn is_much_longer(long: Span, short: Span, jitter: Span) -> bool {
    long > short + jitter && long.0 >= short.0 * 2
}

/// Whether two counts differ by a twentieth, and by more than twice the standard deviation that the smaller would have
/// if it were random.
pub(super) fn is_beyond_chance(one: u64, other: u64) -> bool {
    let gap = one.abs_diff(other);
    gap.saturating_mul(20) >= one.max(other) && gap.saturating_pow(2) > one.min(other).saturating_mul(4)
}

impl RequestDifference {
    /// Compares the requests of a client that acts only when asked, one by one.
    pub(super) fn find_all(lane: &ClientLane, baseline: &ClientLane, period: Period) -> Vec<Self> {
        let Period { from, now, jitter } = period;
        let ended_at = |op: &OpSpan| completion_by(op, now).map(|end| end.at);
        let pairs = lane.ops.iter_from(0).zip(baseline.ops.iter_from(0)).enumerate();
        let compare = |(nth, (op, other)): (usize, (&OpSpan, &OpSpan))| {
            let (fate, baseline) = (fate_at(op, now), fate_at(other, now));
            let has_long_ended = |op| ended_at(op).is_some_and(|at| at + jitter < now);
            let differs = match (&fate, &baseline) {
                (Fate::Waiting, _) => has_long_ended(other),
                (_, Fate::Waiting) => has_long_ended(op),
                (Fate::Answered { result, after }, Fate::Answered { result: other, after: usual }) => {
                    result != other || is_much_longer(*after, *usual, jitter) || is_much_longer(*usual, *after, jitter)
                }
                _ => fate != baseline,
            };
            let event = completion_by(op, now).map(|end| end.event);
            let is_in_period = ended_at(op).is_none_or(|at| at >= from);
            (differs && is_in_period).then_some(Self {
                client: lane.process,
                nth,
                sent_at: op.from,
                is_superseded: lane.ops.get(nth + 1).is_some_and(|next| next.from <= now),
                fate,
                baseline,
                event,
            })
        };
        let is_same_request = |(_, (op, other)): &(usize, (&OpSpan, &OpSpan))| {
            op.label == other.label && op.from <= now && other.from <= now
        };
        pairs.take_while(is_same_request).filter_map(compare).collect()
    }

    /// Whether it fared better than in the baseline.
    pub(super) fn is_good_news(&self) -> bool {
        match (&self.fate, &self.baseline) {
            (Fate::Answered { after, .. }, Fate::Answered { after: usual, .. }) => {
                self.is_only_delay() && after < usual
            }
            (fate, _) => matches!(fate, Fate::Answered { .. }),
        }
    }

    /// Whether it is a read that returned another value.
    pub(super) fn has_other_result(&self) -> bool {
        matches!((&self.fate, &self.baseline), (Fate::Answered { .. }, Fate::Answered { .. })) && !self.is_only_delay()
    }

    /// Whether only the time that it took differs.
    pub(super) fn is_only_delay(&self) -> bool {
        matches!((&self.fate, &self.baseline), (Fate::Answered { result, .. }, Fate::Answered { result: other, .. }) if result == other)
    }
}

impl Totals {
    /// Counts the requests that ended from `from` to `to`, except those that began in one of `left_out`.
    pub(super) fn of_lanes(lanes: &[ClientLane], left_out: &[EventId], from: Time, to: Time) -> Self {
        let mut totals = Self::default();
        for op in lanes.iter().flat_map(|lane| lane.ops.iter_from(0)).filter(|op| op.from <= to) {
            let end = completion_by(op, to);
            if end.is_some_and(|end| end.at < from) || left_out.contains(&op.invoke_event) {
                continue;
            }
            totals.longest_wait = totals.longest_wait.max(end.map_or(to, |end| end.at).since(op.from));
            let Some(end) = end else { continue };
            totals.stale_reads += u64::from(end.is_stale_read);
            if end.verdict == Verdict::Ok {
                totals.answered += 1;
            } else {
                totals.failed += 1;
            }
        }
        totals
    }

    /// The same for a protocol whose requests are too many to record.
    pub(super) fn of_metrics(metrics: &Metrics, from: Time, to: Time) -> Self {
        let windows = metrics.windows_between(from, to);
        let sum = |count: fn(&WindowCounts) -> u32| windows.iter().map(|window| u64::from(count(window))).sum();
        let latencies = LatencyHistogram::from_windows(windows);
        Self {
            failed: sum(WindowCounts::failed),
            answered: sum(|window| window.answered_in_time),
            p99_latency: latencies
                .percentile(99)
                .filter(|_| latencies.sample_count() >= LATENCY_SAMPLES_MIN)
                .unwrap_or_default(),
            ..Self::default()
        }
    }

    pub(super) const fn value(&self, measure: StreamMeasure) -> u64 {
        match measure {
            StreamMeasure::Failed => self.failed,
            StreamMeasure::StaleReads => self.stale_reads,
            StreamMeasure::Answered => self.answered,
            StreamMeasure::LongestWait => self.longest_wait.0,
            StreamMeasure::P99Latency => self.p99_latency.0,
        }
    }

    /// Whether a measure differs from the baseline's, which is given shortly before, at and after the same moment.
    pub(super) fn differs(&self, baseline: &[Self; 3], measure: StreamMeasure, jitter: Span) -> bool {
        let (value, [before, usual, after]) = (self.value(measure), baseline.map(|totals| totals.value(measure)));
        let (long, short) = (Span(value.max(usual)), Span(value.min(usual)));
        match measure {
            StreamMeasure::LongestWait => short > Span::ZERO && is_much_longer(long, short, jitter),
            StreamMeasure::P99Latency => short > Span::ZERO && is_much_longer(long, short, Span::ZERO),
            // Where nothing succeeds, the number of failures only says how quickly requests fail.
            StreamMeasure::Failed if usual > 0 && self.answered.cmp(&baseline[1].answered) != usual.cmp(&value) => {
                false
            }
            _ => !(before..=after).contains(&value) && is_beyond_chance(value, usual),
        }
    }
}
