//! The tallies, each client's counters, and its requests on the timeline.

use model::op::Outcome;
use model::view::{ImpactQuery, Verdict};

use super::for_each_moment;

const fn verdict(outcome: &Outcome) -> Verdict {
    match outcome {
        Outcome::Unknown => Verdict::Unknown,
        Outcome::Refused | Outcome::ConditionFailed(_) => Verdict::Failed,
        _ => Verdict::Ok,
    }
}

#[test]
fn every_request_is_counted_and_drawn_with_its_own_outcome() {
    for protocol in ["app", "backup", "clocks", "merge", "programs", "quorum", "regions"] {
        for_each_moment(protocol, 10, |moment| {
            let (run, place) = (moment.run, &moment.place);
            let (history, mut totals) = (run.op_history(), [0; 3]);
            for (lane, client) in run.overview().client_lanes.iter().zip(run.brief_view().clients) {
                let ends: Vec<_> = history
                    .iter()
                    .filter(|op| op.id.client == lane.process)
                    .map(|op| op.completion.as_ref().map(|(at, outcome)| (*at, verdict(outcome))))
                    .collect();
                let drawn = lane.ops.iter_from(0).map(|op| op.completion.as_ref().map(|end| (end.at, end.verdict)));
                assert!(drawn.eq(ends.iter().copied()), "{}'s lane in {place}", lane.name);
                let counts = [Verdict::Ok, Verdict::Failed, Verdict::Unknown].map(|wanted| {
                    ends.iter()
                        .flatten()
                        .map(|(at, it)| u32::from(*at <= run.cursor_time() && *it == wanted))
                        .sum::<u32>()
                });
                // A client of programs counts only its orders, and no command can time out.
                let first = if protocol == "programs" { 2 } else { 0 };
                // An answer that a condition has failed acknowledges the request.
                let own = history.iter().filter(|op| op.id.client == lane.process);
                let unmet: u32 = own
                    .map(|op| {
                        u32::from(
                            matches!(op.completion, Some((at, Outcome::ConditionFailed(_))) if at <= run.cursor_time()),
                        )
                    })
                    .sum();
                assert_eq!(
                    [client.acked_ops, client.failed_ops, client.timed_out_ops][first..],
                    [counts[0] + unmet, counts[1] - unmet, counts[2]][first..],
                    "{place}"
                );
                totals = core::array::from_fn(|nth| totals[nth] + counts[nth]);
            }
            let query = ImpactQuery { op_kinds_to_count: vec![None], ..ImpactQuery::default() };
            let tally = run.business_impact(&query).outcome_counts[0];
            assert_eq!([tally.succeeded, tally.refused_or_failed, tally.timed_out], totals, "{place}");
        });
    }
}
