//! The meters behind the charts and figures of a system under load.

use std::collections::BTreeMap;

use model::chart::{METRICS_WINDOW, MOVING_AVERAGE_WINDOWS};
use registry::ProtocolConfig;
use sim::{Span, Time};

use super::{Moment, count, for_each_moment, number_after};

/// Counts, for each window, the requests that were answered in time, answered late, refused, and given up.
fn outcomes(moment: &Moment<'_>, windows: usize, timeout: Span, deadline: Option<Span>) -> Vec<[u32; 4]> {
    let mut requests: BTreeMap<_, (Time, Time, usize)> = BTreeMap::new();
    for event in
        moment.events.iter().filter(|it| it.process.is_some_and(|who| who.index() >= moment.scenario.nodes.len()))
    {
        let Some(key) = number_after(&event.text, " request ").zip(event.process) else { continue };
        let (sent_at, ended_at, outcome) = requests.entry(key).or_insert((event.at, event.at + timeout, 3));
        if event.text.contains(" receives ") && event.at < *ended_at {
            let is_late = deadline.is_some_and(|deadline| event.at.since(*sent_at) > deadline);
            (*ended_at, *outcome) = (event.at, if event.text.contains(" answer ") { usize::from(is_late) } else { 2 });
        }
    }
    let mut counts = vec![[0; 4]; windows];
    for (_, ended_at, outcome) in requests.into_values() {
        if let Some(window) = counts.get_mut(usize::try_from(ended_at.0 / METRICS_WINDOW.0).expect("it fits")) {
            window[outcome] += 1;
        }
    }
    counts
}

#[test]
fn the_meters_count_the_messages() {
    for_each_moment("load", 10, |moment| {
        let (ProtocolConfig::Load(config), place) = (&moment.scenario.protocol, &moment.place) else { unreachable!() };
        let (metrics, workload) = (moment.run.metrics().unwrap(), &config.workload);
        let measured_until = Time(metrics.windows.len() as u64 * METRICS_WINDOW.0);
        for (node, name) in metrics.nodes.iter().zip(&moment.scenario.nodes) {
            let own = moment.events.iter().filter(|it| it.process == Some(node.id) && it.at < measured_until);
            let calls = count(own.filter(|it| {
                ["call", "another call", "health check"]
                    .iter()
                    .any(|kind| it.text.contains(&format!(" receives {kind}")))
            }));
            assert_eq!(
                node.windows.iter().map(|it| i64::from(it.calls_received)).sum::<i64>(),
                calls,
                "{name} in {place}"
            );
            moment.assert_figure(&format!("Calls to {name}"), calls);
        }
        // The sentences don't tell the calls of one request apart.
        if workload.call_config.fan_out > 1
            || workload.call_config.max_retries > 0
            || metrics.windows.iter().any(|it| it.retries_and_fanout > 0)
        {
            return;
        }
        let counted = outcomes(moment, metrics.windows.len(), workload.call_config.timeout, workload.response_deadline);
        for (it, counted) in metrics.windows.iter().zip(&counted) {
            assert_eq!(
                [it.answered_in_time, it.answered_late, it.refused_or_failed, it.timed_out],
                *counted,
                "{place}"
            );
        }
        let recent = || counted.iter().rev().take(MOVING_AVERAGE_WINDOWS);
        let (all, failed): (u32, u32) = (recent().flatten().sum(), recent().flat_map(|it| &it[1..]).sum());
        let percent = i64::from((100 * failed + all / 2) / all.max(1));
        moment.assert_figure("% failing", percent);
        moment.assert_figure("% failing or late", percent);
        let headline = moment.run.headline().map(|it| it.text).unwrap_or_default();
        assert!(
            !headline.starts_with("In the last") || percent == 0 || headline.contains(&format!(", {percent}%")),
            "{headline} in {place}"
        );
    });
}
