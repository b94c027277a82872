//! Sums up two compared runs, by the same measures.

use labs::Stake;
use model::View;
use model::chart::{LatencyHistogram, WindowCounts};
use model::view::SummaryItem;
use model::words::{Sentence, Separators, brief, comma_list, count, joined, list, promise, say};
use pictures::words::short_leaders;
use registry::Run;
use sim::{Span, Time};

use super::service::{ServiceReport, wording_for};
use super::story_figures::story_figures;

/// The most machines whose differing states are listed.
const MACHINES_MAX: usize = 3;
const SENTENCES: &Separators = &Separators { between: " ", before_last: " " };

/// One measure of both runs, in words.
type Measure = [Sentence; 2];

/// Says of each run whether it works, and gives each measure for both or for neither. They are the same until `since`.
pub(super) fn summarize_both(runs: [(&Run, &View); 2], stake: &Stake, since: Time) -> [Sentence; 2] {
    let service = runs.map(|(run, view)| {
        ServiceReport::of(run, since).map_or_default(|report| report.sentence(&wording_for(run, view, stake)))
    });
    let (views, runs) = (runs.map(|(_, view)| view), runs.map(|(run, _)| run));
    let numbers = figures(runs, stake).or_else(|| last_second(runs)).or_else(|| requests(views));
    let leaders =
        (views[0].has_leaders && views[1].has_leaders && !stake.has_scene()).then(|| views.map(short_leaders));
    let measures: Vec<Measure> =
        [Some(service), leaders, numbers, machines(runs), promises(views)].into_iter().flatten().collect();
    [0, 1].map(|side| joined(measures.iter().map(|measure| &measure[side]), SENTENCES))
}

/// The story's figures that both runs have.
fn figures(runs: [&Run; 2], stake: &Stake) -> Option<Measure> {
    let [own, other] = runs.map(|run| story_figures(run, stake));
    let pairs: Vec<_> =
        own.iter().filter_map(|it| Some([it, other.iter().find(|other| other.name() == it.name())?])).collect();
    let side = |side: usize| {
        let all = comma_list(pairs.iter().map(|pair| pair[side].phrase(&stake.people.phrases)));
        // An author's words get no capital from us.
        let is_worded = pairs[0][side].begins_with_words(&stake.people.phrases);
        if is_worded { say!("So far, {all}.") } else { say!("{all}.") }
    };
    (!pairs.is_empty()).then(|| [0, 1].map(side))
}

/// The requests of the last second, under load.
fn last_second(runs: [&Run; 2]) -> Option<Measure> {
    let describe = |run: &Run| {
        let now = run.cursor_time();
        Some(describe_windows(run.metrics()?.windows_between(now - Span::from_secs(1), now)))
    };
    Some([describe(runs[0])?, describe(runs[1])?])
}

fn describe_windows(windows: &[WindowCounts]) -> Sentence {
    let sum = |of: fn(&WindowCounts) -> u32| count(windows.iter().map(of).sum::<u32>());
    let slowest = LatencyHistogram::from_windows(windows).percentile(99).map_or_else(|| say!("unknown"), brief);
    say!(
        "In the last second, users sent {offered} new {offered|[request]|[requests]}, {in_time} {in_time|was|were} answered in time, and the p99 latency was {slowest}.",
        offered = sum(|window| window.requests_started),
        in_time = sum(|window| window.answered_in_time),
    )
}

fn requests(views: [&View; 2]) -> Option<Measure> {
    let failed =
        views.map(|view| view.clients.iter().map(|client| client.failed_ops + client.timed_out_ops).sum::<u32>());
    let waiting = views.map(|view| view.clients.iter().filter(|client| client.pending_op.is_some()).count());
    let describe = |side: usize| {
        let succeeded = count(views[side].clients.iter().map(|client| client.acked_ops).sum::<u32>());
        let mut counts = vec![say!("{succeeded} {succeeded|[request] has|[requests] have} succeeded")];
        counts.extend((failed != [0, 0]).then(|| say!("{n} {n|has|have} gone unserved", n = count(failed[side]))));
        counts.extend((waiting != [0, 0]).then(|| say!("{n} {n|is|are} waiting", n = count(waiting[side]))));
        say!("In all, {counts}.", counts = list(counts))
    };
    views.iter().any(|view| !view.clients.is_empty()).then(|| [0, 1].map(describe))
}

/// The machines whose state a scene sums up differently.
fn machines(runs: [&Run; 2]) -> Option<Measure> {
    let [own, other] = runs.map(|run| run.summary().items);
    let differs = |[one, other]: &[&SummaryItem; 2]| {
        one.summary != other.summary && !one.summary.is_empty() && !other.summary.is_empty()
    };
    let machines = own.iter().filter(|item| item.title.subject().is_some());
    let pairs = machines.filter_map(|item| Some([item, other.iter().find(|other| other.title == item.title)?]));
    let pairs: Vec<[&SummaryItem; 2]> = pairs.filter(differs).take(MACHINES_MAX).collect();
    let describe = |item: &SummaryItem| say!("{name}: {state}.", name = item.title, state = item.summary);
    (!pairs.is_empty()).then(|| [0, 1].map(|side| joined(pairs.iter().map(|pair| describe(pair[side])), SENTENCES)))
}

/// The first promise that either run has broken.
fn promises(views: [&View; 2]) -> Option<Measure> {
    let name = views.iter().flat_map(|view| &view.invariants).find(|invariant| invariant.violation.is_some())?.name;
    Some(views.map(|view| {
        let state = match view.invariants.iter().find(|invariant| invariant.name == name) {
            Some(invariant) if invariant.violation.is_some() => say!("is broken"),
            Some(_) => say!("hasn’t been found broken"),
            None => say!("isn't made"),
        };
        say!("The promise “{name}” {state}.", name = promise(name))
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_second_is_told_as_it_was_counted() {
        let window = WindowCounts {
            requests_started: 20,
            answered_in_time: 7,
            latency_buckets: vec![(LatencyHistogram::bucket_index(Span(150_000)), 7)],
            ..WindowCounts::default()
        };
        assert_eq!(
            describe_windows(&[window.clone(), window]).default_wording(),
            "In the last second, users sent 40 new requests, 14 were answered in time, and the p99 latency was 155 ms."
        );
        assert!(
            describe_windows(&[])
                .default_wording()
                .ends_with("0 were answered in time, and the p99 latency was unknown.")
        );
    }
}
