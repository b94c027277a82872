//! A run's metrics over time, and the charts made from them.
//!
//! A protocol provides [`Metrics`] through [`crate::protocol_view::AggregatedTraffic::metrics`]. The charts are the same for
//! every protocol, so renderers don't need to know any. All numbers are integers.

use serde::Serialize;
use sim::{ProcessId, Span, Time};

/// The unit of a chart of requests.
pub const PER_SECOND: &str = "a second";

/// The length of one measurement window.
pub const METRICS_WINDOW: Span = Span::from_millis(100);

/// The number of windows that a current figure is averaged over.
pub const MOVING_AVERAGE_WINDOWS: usize = 20;

/// Returns by how much the waiting requests have grown in some period, or 0 if that may be chance. Their number is about
/// Poisson-distributed, so it takes three standard deviations of a difference.
#[inline]
pub fn backlog_growth(begun: u32, ended: u32, waiting: u32) -> u32 {
    let growth = begun.saturating_sub(ended);
    let before = u64::from(waiting.saturating_sub(growth));
    if u64::from(growth).pow(2) > 18 * (before + 2) { growth } else { 0 }
}

/// The counts of every completed window since the start of the run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Metrics {
    /// The counts for the whole system.
    pub windows: Vec<WindowCounts>,
    /// The counts for each node, by id.
    pub nodes: Vec<NodeMetrics>,
    /// The time after which an answer counts as late, if there is a deadline.
    pub response_deadline: Option<Span>,
}

/// Client-side counts for one window. A request's outcome counts in the window in which it ends.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WindowCounts {
    pub requests_started: u32,
    /// Requests that were answered in time: the goodput.
    pub answered_in_time: u32,
    /// Requests that were answered, but after the deadline.
    pub answered_late: u32,
    /// Requests that were refused, or failed.
    pub refused_or_failed: u32,
    /// Requests that the client gave up on because no answer came.
    pub timed_out: u32,
    /// Additional calls in all tiers: retries, hedged requests and writes to further replicas.
    pub retries_and_fanout: u32,
    /// The hedged requests among the extra calls.
    pub hedged_requests: u32,
    /// Answers that arrived after the caller had stopped waiting.
    pub answers_after_timeout: u32,
    /// Requests still in progress at the end of the window.
    pub in_flight_at_end: u32,
    /// The latencies of answered and timed-out requests, as sorted (bucket, count) pairs. See [`LatencyHistogram`].
    pub latency_buckets: Vec<(u16, u32)>,
}

impl WindowCounts {
    /// Returns the requests that ended without an answer in time.
    pub const fn failed(&self) -> u32 {
        self.answered_late + self.refused_or_failed + self.timed_out
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeMetrics {
    pub id: ProcessId,
    /// Nodes that do the same job have the same group number.
    pub peer_group_id: u16,
    /// The most requests that it can work on at once; 0 for no limit.
    pub concurrency_limit: u32,
    /// Its counts for each window.
    pub windows: Vec<NodeCounts>,
}

/// One node's counts for one window.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NodeCounts {
    /// Calls that arrived.
    pub calls_received: u32,
    pub peak_queue_length: u32,
    /// The number of active requests, integrated over time, in µs.
    pub active_time_integral_us: u64,
    /// The queue length, integrated over time, in µs.
    pub queue_time_integral_us: u64,
}

/// A latency histogram. A bucket is at most 1/16 as wide as its values, and a percentile is reported as its bucket's
/// upper bound, so it is at most 6.25 percent too high and never too low.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LatencyHistogram {
    /// The number of samples in each bucket.
    counts: Vec<u64>,
    count: u64,
}

/// The base-2 logarithm of the number of buckets per doubling.
const BITS: u32 = 4;

impl LatencyHistogram {
    /// Returns the bucket that a latency falls in.
    pub fn bucket_index(span: Span) -> u16 {
        let us = span.0;
        if us < 1 << BITS {
            return u16::try_from(us).unwrap_or(0);
        }
        let doublings = us.ilog2() - BITS;
        let within = us >> doublings & ((1 << BITS) - 1);
        let bucket = u64::from(doublings + 1) << BITS | within;
        u16::try_from(bucket).unwrap_or(u16::MAX)
    }

    /// Returns the highest latency in a bucket.
    pub fn bucket_upper_bound(bucket: u16) -> Span {
        let bucket = u64::from(bucket);
        let (row, within) = (bucket >> BITS, bucket & ((1 << BITS) - 1));
        let Some(doublings) = row.checked_sub(1) else { return Span(within) };
        Span((((1 << BITS) + within + 1) << doublings) - 1)
    }

    /// Merges the latencies of several windows.
    pub fn from_windows<'a>(windows: impl IntoIterator<Item = &'a WindowCounts>) -> Self {
        let mut all = Self::default();
        windows.into_iter().for_each(|window| all.add(window));
        all
    }

    fn add(&mut self, window: &WindowCounts) {
        for &(bucket, count) in &window.latency_buckets {
            let bucket = usize::from(bucket);
            if self.counts.len() <= bucket {
                self.counts.resize(bucket + 1, 0);
            }
            self.counts[bucket] += u64::from(count);
            self.count += u64::from(count);
        }
    }

    /// Removes a window that was added earlier.
    fn remove(&mut self, window: &WindowCounts) {
        for &(bucket, count) in &window.latency_buckets {
            self.counts[usize::from(bucket)] -= u64::from(count);
            self.count -= u64::from(count);
        }
    }

    pub fn sample_count(&self) -> u64 {
        self.count
    }

    /// Returns the nearest-rank percentile, or `None` if there are no samples.
    pub fn percentile(&self, percent: u8) -> Option<Span> {
        let rank = (self.count * u64::from(percent)).div_ceil(100).max(1);
        let mut seen = 0;
        let found = self.counts.iter().position(|count| {
            seen += count;
            seen >= rank
        });
        found.map(|bucket| Self::bucket_upper_bound(u16::try_from(bucket).unwrap_or(u16::MAX)))
    }
}

impl Metrics {
    /// Returns the system's windows that lie entirely within a time range.
    pub fn windows_between(&self, from: Time, to: Time) -> &[WindowCounts] {
        windows_within(&self.windows, from, to)
    }
}

impl NodeMetrics {
    /// Returns the node's windows that lie entirely within a time range.
    pub fn windows_between(&self, from: Time, to: Time) -> &[NodeCounts] {
        windows_within(&self.windows, from, to)
    }
}

fn windows_within<T>(windows: &[T], from: Time, to: Time) -> &[T] {
    let index = |windows: u64| usize::try_from(windows).unwrap_or(usize::MAX);
    let (first, end) = (index(from.0.div_ceil(METRICS_WINDOW.0)), index(to.0 / METRICS_WINDOW.0).min(windows.len()));
    windows.get(first..end).unwrap_or_default()
}

/// A chart: numbers over time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Chart {
    /// The title, such as `Requests`.
    pub title: &'static str,
    /// The unit of the values, such as `a second`.
    pub unit: &'static str,
    /// The number of decimal places in the fixed-point values.
    pub decimal_places: u8,
    /// The start of the time axis.
    pub from: Time,
    /// The end of the time axis.
    pub to: Time,
    /// The series, from back to front.
    pub series: Vec<Series>,
    pub reference_lines: Vec<ReferenceLine>,
}

/// A time series.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Series {
    /// The name, such as `offered`.
    pub name: String,
    /// The drawing style.
    pub kind: SeriesKind,
    /// The node that it describes, if any.
    pub node: Option<ProcessId>,
    /// Each value holds until the next point. There are gaps only where there was nothing to measure.
    pub points: Vec<(Time, i64)>,
    /// The quantity that it measures, if it is one of the main metrics.
    #[serde(skip)]
    pub metric: Option<Metric>,
}

/// One of the main metrics of a run under load.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Metric {
    /// The rate at which requests start.
    Offered,
    /// The rate at which they are answered in time.
    Goodput,
    /// This percentile of their latency.
    Latency(u8),
}

/// The drawing style of a series.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub enum SeriesKind {
    Line,
    /// The area between this and the series after it, which is a line.
    #[serde(rename = "Band")]
    BandToNextSeries,
    /// The area down to zero.
    Area,
}

/// A reference line, such as a deadline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ReferenceLine {
    pub label: String,
    /// The value at which it is drawn.
    pub value: i64,
}

/// Builds the charts up to time `to`. `names` holds the nodes' names, by id.
pub fn build_charts(measures: &Metrics, names: &[&str], to: Time) -> Vec<Chart> {
    let chart = |title, unit, decimals, series| Chart {
        title,
        unit,
        decimal_places: decimals,
        from: Time::ZERO,
        to,
        series,
        reference_lines: Vec::new(),
    };
    let windows = &measures.windows;
    let some = |of: fn(&WindowCounts) -> u32| windows.iter().any(|window| of(window) > 0);
    let extra = if some(|window| window.hedged_requests) { "retries and hedges" } else { "retries" };
    let late = some(|window| window.answered_late)
        .then(|| line("too late", windows, |window| Some(rate(window.answered_late))));
    let requests = [
        Series {
            metric: Some(Metric::Offered),
            ..line("offered", windows, |window| Some(rate(window.requests_started)))
        },
        Series {
            metric: Some(Metric::Goodput),
            ..area("answered in time", windows, |window| Some(rate(window.answered_in_time)))
        },
        line("refused or failed", windows, |window| Some(rate(window.refused_or_failed))),
        line("timed out", windows, |window| Some(rate(window.timed_out))),
        line(extra, windows, |window| Some(rate(window.retries_and_fanout))),
    ];
    let deadline =
        measures.response_deadline.map(|span| ReferenceLine { label: "deadline".to_owned(), value: integer(span.0) });
    vec![
        chart("Requests", PER_SECOND, 0, requests.into_iter().chain(late).collect()),
        Chart {
            reference_lines: deadline.into_iter().collect(),
            ..chart("Time to an answer", "ms", 3, percentiles(windows))
        },
        chart(
            "At work",
            "percent",
            0,
            node_series(measures, names, |node, window| {
                let whole = u64::from(node.concurrency_limit) * METRICS_WINDOW.0;
                (node.concurrency_limit > 0).then(|| integer(window.active_time_integral_us * 100 / whole))
            }),
        ),
        chart(
            "Waiting",
            "requests",
            0,
            node_series(measures, names, |node, window| {
                (node.concurrency_limit > 0).then(|| i64::from(window.peak_queue_length))
            }),
        ),
    ]
}

/// Converts a count per window to a count per second.
fn rate(count: u32) -> i64 {
    i64::from(count) * integer(1_000_000 / METRICS_WINDOW.0)
}

fn integer(number: u64) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX)
}

/// Returns the start time of each window.
fn starts() -> impl Iterator<Item = Time> {
    (0..).map(|index: u64| Time(index * METRICS_WINDOW.0))
}

fn line(name: &str, windows: &[WindowCounts], of: impl Fn(&WindowCounts) -> Option<i64>) -> Series {
    let points = starts().zip(windows).filter_map(|(at, window)| Some((at, of(window)?)));
    Series { name: name.to_owned(), kind: SeriesKind::Line, node: None, points: points.collect(), metric: None }
}

fn area(name: &str, windows: &[WindowCounts], of: impl Fn(&WindowCounts) -> Option<i64>) -> Series {
    Series { kind: SeriesKind::Area, ..line(name, windows, of) }
}

/// Returns percentiles over a sliding second, because one window has too few samples for a p99. The area between
/// neighbouring percentiles is filled, to show how far the tail is from the median.
fn percentiles(windows: &[WindowCounts]) -> Vec<Series> {
    const PERCENTILES: [(u8, &str, SeriesKind); 3] = [
        (99, "p99", SeriesKind::BandToNextSeries),
        (95, "p95", SeriesKind::BandToNextSeries),
        (50, "median", SeriesKind::Line),
    ];
    let second = usize::try_from(1_000_000 / METRICS_WINDOW.0).unwrap_or(1);
    let fresh = |(percent, name, kind): (u8, &str, SeriesKind)| Series {
        name: name.to_owned(),
        kind,
        node: None,
        points: Vec::with_capacity(windows.len()),
        metric: Some(Metric::Latency(percent)),
    };
    let mut all: Vec<Series> = PERCENTILES.map(fresh).into();
    let mut past = LatencyHistogram::default();
    for (index, at) in (0..windows.len()).zip(starts()) {
        past.add(&windows[index]);
        if let Some(gone) = index.checked_sub(second) {
            past.remove(&windows[gone]);
        }
        for (series, (percent, ..)) in all.iter_mut().zip(PERCENTILES) {
            series.points.extend(past.percentile(percent).map(|span| (at, integer(span.0))));
        }
    }
    all
}

fn node_series(
    measures: &Metrics,
    names: &[&str],
    of: impl Fn(&NodeMetrics, &NodeCounts) -> Option<i64>,
) -> Vec<Series> {
    let one = |node: &NodeMetrics| {
        let points: Vec<(Time, i64)> =
            starts().zip(&node.windows).filter_map(|(at, window)| Some((at, of(node, window)?))).collect();
        let name = names.get(node.id.index()).copied().unwrap_or_default().to_owned();
        (!points.is_empty()).then_some(Series {
            name,
            kind: SeriesKind::Line,
            node: Some(node.id),
            points,
            metric: None,
        })
    };
    measures.nodes.iter().filter_map(one).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bucket_holds_what_falls_in_it_and_is_a_sixteenth_wide_at_most() {
        for us in (0..5_000).chain((0..40).map(|doublings| (1_u64 << doublings) - 1)).chain([600_000_000]) {
            let bucket = LatencyHistogram::bucket_index(Span(us));
            let longest = LatencyHistogram::bucket_upper_bound(bucket).0;
            assert!(us <= longest, "{us} is not in a bucket up to {longest}");
            assert!((longest - us) * 16 <= us.max(1), "{us} is told as {longest}");
            assert!(bucket == 0 || LatencyHistogram::bucket_upper_bound(bucket - 1).0 < us, "{us} belongs one lower");
        }
    }

    #[test]
    fn percentiles_are_those_of_the_nearest_rank() {
        let latencies = (1..=10).map(|us| (us, 1)).collect();
        let window = WindowCounts { latency_buckets: latencies, ..WindowCounts::default() };
        let all = LatencyHistogram::from_windows([&window]);
        assert_eq!([10, 50, 51, 99, 100].map(|percent| all.percentile(percent).unwrap().0), [1, 5, 6, 10, 10]);
        assert_eq!(LatencyHistogram::default().percentile(99), None);
    }

    #[test]
    fn percentile_series_use_a_sliding_second_and_are_drawn_as_bands() {
        let window = |us| WindowCounts {
            latency_buckets: vec![(LatencyHistogram::bucket_index(Span(us)), 1)],
            ..WindowCounts::default()
        };
        let windows: Vec<WindowCounts> = (1..=12).map(window).chain([WindowCounts::default()]).collect();
        let all = percentiles(&windows);
        let at = |index: usize| [0, 1, 2].map(|nth: usize| all[nth].points[index].1);
        assert_eq!([0, 9, 11, 12].map(at), [[1, 1, 1], [10, 10, 5], [12, 12, 7], [12, 12, 8]]);
        assert_eq!(
            [0, 1, 2].map(|nth: usize| all[nth].kind),
            [SeriesKind::BandToNextSeries, SeriesKind::BandToNextSeries, SeriesKind::Line]
        );
    }

    #[test]
    fn a_time_range_selects_only_whole_windows() {
        let windows: Vec<u8> = (0..10).collect();
        assert_eq!(windows_within(&windows, Time(50_000), Time(350_000)), [1, 2]);
        assert_eq!(windows_within(&windows, Time(800_000), Time(9_900_000)), [8, 9]);
        assert!(windows_within(&windows, Time(2_000_000), Time(3_000_000)).is_empty());
    }
}
