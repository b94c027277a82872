//! Recounts the tallies, each client's counters, and its requests on the timeline.

use model::op::Outcome;
use model::view::{ImpactQuery, Verdict};

use super::{Moment, for_each_moment};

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
        for_each_moment(protocol, 10, |moment| check_requests(protocol, moment));
    }
}

fn check_requests(protocol: &str, moment: &Moment<'_>) {
    let Moment { run, context, .. } = moment;
    let history = run.op_history();
    let mut totals = [0; 3];
    for (lane, client) in run.overview().client_lanes.iter().zip(run.brief_view().clients) {
        let completions = || history.iter().filter(|op| op.id.client == lane.process).map(|op| op.completion.as_ref());
        let expected = completions().map(|completion| completion.map(|(at, outcome)| (*at, verdict(outcome))));
        let drawn = lane.ops.iter_from(0).map(|op| op.completion.as_ref().map(|end| (end.at, end.verdict)));
        assert!(drawn.eq(expected), "{}'s lane in {context}", lane.name);

        let outcomes =
            || completions().flatten().filter(|(at, _)| *at <= run.cursor_time()).map(|(_, outcome)| outcome);
        let counts = [Verdict::Ok, Verdict::Failed, Verdict::Unknown]
            .map(|wanted| outcomes().filter(|outcome| verdict(outcome) == wanted).count() as u32);
        let [succeeded, failed, timed_out] = counts;
        assert_eq!(client.timed_out_ops, timed_out, "{context}");
        // In `programs`, clients count orders but not commands. Timeouts still agree, since commands can't time out.
        if protocol != "programs" {
            // A client counts a failed condition as acknowledged.
            let unmet = outcomes().filter(|outcome| matches!(outcome, Outcome::ConditionFailed(_))).count() as u32;
            assert_eq!([client.acked_ops, client.failed_ops], [succeeded + unmet, failed - unmet], "{context}");
        }
        for (total, count) in totals.iter_mut().zip(counts) {
            *total += count;
        }
    }

    let query = ImpactQuery { op_kinds_to_count: vec![None], ..ImpactQuery::default() };
    let tally = run.business_impact(&query).outcome_counts[0];
    assert_eq!([tally.succeeded, tally.refused_or_failed, tally.timed_out], totals, "{context}");
}
