//! What has become of the clients' requests.

use litemap::LiteMap;
use sim::{ProcessId, Span, Time};

use super::access::Subject;
use crate::chart::{METRICS_WINDOW, MOVING_AVERAGE_WINDOWS, WindowCounts, backlog_growth};
use crate::op::{Op, OpRecord, Outcome};
use crate::view::service::{Operation, Outage, Seen};

/// The most requests that count as the latest.
const LATEST_MAX: usize = 20;
/// After this many requests in a row have fared alike, those before them no longer matter.
const CONCLUSIVE_STREAK: usize = 8;
/// After this many successes in a row, the failures before them aren't said to go on.
const RECOVERY_STREAK: usize = 3;
/// Under load, a conclusive streak also has to last for this many windows.
const CONCLUSIVE_WINDOWS: usize = 3;
/// It takes this many failures in a row, with no success between them, to make an outage.
const OUTAGE_FAILURES_MIN: u32 = 3;
/// No request is overdue before this age, unless something is seen to be in its way.
const LONG_WAIT: Span = Span::from_secs(1);

/// The latest requests of a subject, with those that explain the most.
pub(crate) struct Sighting<'a> {
    pub(crate) seen: Seen,
    pub(crate) latest_failure: Option<&'a OpRecord>,
    /// The time of the first failure that is counted.
    pub(crate) failing_since: Option<Time>,
    /// The waiting requests that have taken longer than any success of their client, oldest first.
    pub(crate) slow: Vec<&'a OpRecord>,
}

pub(crate) fn belongs_to(op: &Op, operation: Operation) -> bool {
    match operation {
        Operation::Writes => op.is_write(),
        Operation::Reads => matches!(op, Op::Get { .. }),
        _ => operation == Operation::Requests,
    }
}

pub(crate) const fn is_failure(outcome: &Outcome) -> bool {
    matches!(outcome, Outcome::Refused | Outcome::Unknown)
}

/// Returns when and how a request ended, if it has by then.
fn end_by(record: &OpRecord, now: Time) -> Option<(Time, &Outcome)> {
    record.completion.as_ref().filter(|(at, _)| *at <= now).map(|(at, outcome)| (*at, outcome))
}

/// Whether the last of a client's requests that have ended has failed.
pub(crate) fn has_last_failed(history: &[OpRecord], client: ProcessId, now: Time) -> bool {
    let mut ended = history.iter().filter(|record| record.id.client == client).filter_map(|record| end_by(record, now));
    ended.next_back().is_some_and(|(_, outcome)| is_failure(outcome))
}

pub(crate) fn is_open(record: &OpRecord, now: Time) -> bool {
    end_by(record, now).is_none()
}

/// Looks at the requests that tell of the time from `since` on. One that began earlier and succeeded doesn't, because
/// its answer may have been on its way already.
pub(crate) fn sight<'a>(
    history: &'a [OpRecord],
    subject: Subject,
    is_asked_by: &dyn Fn(ProcessId) -> bool,
    since: Time,
    now: Time,
) -> Sighting<'a> {
    let is_of_subject = |record: &&OpRecord| {
        subject.client.map_or_else(|| is_asked_by(record.id.client), |client| client == record.id.client)
            && belongs_to(&record.op, subject.operation)
    };
    let (mut ended, mut pending, mut carried_over) = (Vec::new(), Vec::new(), 0);
    let mut slowest_success: LiteMap<ProcessId, Span> = LiteMap::new();
    for record in history.iter().filter(is_of_subject) {
        match end_by(record, now) {
            None => pending.push(record),
            Some((at, outcome)) if is_failure(outcome) => ended.extend((at >= since).then_some((record, outcome))),
            Some((at, outcome)) => {
                let slowest = slowest_success.entry(record.id.client).or_default();
                *slowest = at.since(record.invoked_at).max(*slowest);
                ended.extend((record.invoked_at >= since).then_some((record, outcome)));
                carried_over += u32::from(record.invoked_at < since && since < at);
            }
        }
    }
    let has_pending = !pending.is_empty();
    let usual = |record: &OpRecord| slowest_success.get(&record.id.client).copied();
    pending.retain(|record| Some(now.since(record.invoked_at)) > usual(record));
    // Some requests take long by design, so a client's first has nothing to be measured against.
    let overdue = pending.iter().find_map(|record| {
        let (age, usual) = (now.since(record.invoked_at), usual(record)?);
        (age >= LONG_WAIT.max(usual + usual)).then_some(age)
    });
    let failures: Vec<bool> = ended.iter().map(|(_, outcome)| is_failure(outcome)).collect();
    let (earlier, latest) = ended.split_at(ended.len() - count_latest(&failures));
    let count = |records: &[(&OpRecord, &Outcome)], is_counted: fn(&Outcome) -> bool| {
        u32::try_from(records.iter().filter(|(_, outcome)| is_counted(outcome)).count()).unwrap_or(u32::MAX)
    };
    let latest_failure = latest.iter().rfind(|(_, outcome)| is_failure(outcome)).map(|(record, _)| *record);
    let overtakes =
        |slow: &OpRecord| latest.iter().any(|(it, outcome)| it.invoked_at > slow.invoked_at && !is_failure(outcome));
    let seen = Seen {
        succeeded: count(latest, |outcome| !is_failure(outcome)),
        refused: count(latest, |outcome| *outcome == Outcome::Refused),
        timed_out: count(latest, |outcome| *outcome == Outcome::Unknown),
        earlier_failures: count(earlier, is_failure),
        piled_up: 0,
        waiting: 0,
        has_leftovers: false,
        is_recovering: failures.ends_with(&[false; RECOVERY_STREAK]),
        has_last_failed: false,
        period: None,
        overdue,
        is_overtaken: pending.first().is_some_and(|slow| overtakes(slow)),
        carried_over,
        has_pending,
        is_searching: false,
        latest_failure: latest_failure.and_then(|record| record.completion_event),
    };
    let failed = latest.iter().filter(|(_, outcome)| is_failure(outcome));
    let failing_since = failed.filter_map(|(record, _)| Some(end_by(record, now)?.0)).min();
    Sighting { seen, latest_failure, failing_since, slow: pending }
}

/// Returns how many of the last requests tell how things stand: all since the only turn, or else a fixed number.
fn count_latest(failures: &[bool]) -> usize {
    let latest = &failures[failures.len().saturating_sub(LATEST_MAX)..];
    let streaks: Vec<&[bool]> = latest.chunk_by(|one, next| one == next).collect();
    match streaks.last() {
        Some(last) if streaks.len() <= 2 || last.len() >= CONCLUSIVE_STREAK => last.len(),
        _ => latest.len(),
    }
}

/// Returns how many of the last windows count as the latest: two seconds of them, or fewer if all requests have fared
/// alike since a turn. An average over both sides of that would pass for a share that is still failing, or still served.
fn count_latest_windows(windows: &[WindowCounts]) -> usize {
    let latest = &windows[windows.len().saturating_sub(MOVING_AVERAGE_WINDOWS)..];
    let streak_without = |others: fn(&WindowCounts) -> u32, own: fn(&WindowCounts) -> u32| {
        let streak = &latest[latest.iter().rposition(|window| others(window) > 0)? + 1..];
        let [own_count, other_count] =
            [own, others].map(|count| latest.iter().map(|it| u64::from(count(it))).sum::<u64>());
        // At the rate of the whole period, the streak would have had this many others.
        let expected =
            streak.iter().map(|it| u64::from(own(it))).sum::<u64>() * other_count / (own_count + other_count);
        (streak.len() >= CONCLUSIVE_WINDOWS && expected >= CONCLUSIVE_STREAK as u64).then_some(streak.len())
    };
    let successes_in = |window: &WindowCounts| window.answered_in_time;
    streak_without(WindowCounts::failed, successes_in)
        .or_else(|| streak_without(successes_in, WindowCounts::failed))
        .unwrap_or(latest.len())
}

/// Counts the latest of the windows, which are those since some moment.
pub(crate) fn of_windows(windows: &[WindowCounts]) -> Seen {
    let (earlier, latest) = windows.split_at(windows.len() - count_latest_windows(windows));
    let sum = |count: fn(&WindowCounts) -> u32| latest.iter().map(count).sum();
    let period = Span(METRICS_WINDOW.0 * latest.len() as u64);
    let mut seen = Seen {
        succeeded: sum(|window| window.answered_in_time),
        refused: sum(|window| window.refused_or_failed),
        timed_out: sum(|window| window.timed_out + window.answered_late),
        earlier_failures: earlier.iter().map(WindowCounts::failed).sum(),
        period: Some(period),
        waiting: latest.last().map_or(0, |window| window.in_flight_at_end),
        has_pending: latest.last().is_none_or(|window| window.in_flight_at_end > 0),
        ..Seen::default()
    };
    seen.piled_up = pile_up(sum(|window| window.requests_started), seen.ended(), seen.waiting);
    seen.overdue = (seen.ended() == 0 && latest.iter().all(|window| window.in_flight_at_end > 0))
        .then_some(period)
        .filter(|period| *period > METRICS_WINDOW);
    seen
}

/// Whether all of the latest failures are timeouts, and none of them is in the last `later_count` windows.
pub(crate) fn are_only_early_timeouts(windows: &[WindowCounts], later_count: usize) -> bool {
    let mut latest = windows.iter().rev().take(count_latest_windows(windows)).enumerate();
    latest.all(|(age, window)| window.failed() == if age < later_count { 0 } else { window.timed_out })
}

/// Returns by how much the waiting requests have grown, if that is a twentieth of those begun and beyond chance.
fn pile_up(begun: u32, ended: u32, waiting: u32) -> u32 {
    let growth = backlog_growth(begun, ended, waiting);
    if u64::from(growth) * 20 >= begun.into() { growth } else { 0 }
}

/// Finds the times in which every request failed, from the start of the first to the start of the next success.
pub(crate) fn outages_of_requests(history: &[OpRecord], operation: Operation, now: Time) -> Vec<Outage> {
    let ended = history.iter().filter(|record| belongs_to(&record.op, operation)).filter_map(|record| {
        let (at, outcome) = end_by(record, now)?;
        Some(if is_failure(outcome) { (record.invoked_at, Some(1)) } else { (at, None) })
    });
    // A success ends an outage when its answer arrives.
    let mut samples: Vec<(Time, Option<u32>)> = ended.collect();
    samples.sort_by_key(|(at, _)| *at);
    outages_of(&mut samples.into_iter(), operation)
}

/// The same under load, for the windows since the start.
pub(crate) fn outages_of_windows(windows: &[WindowCounts]) -> Vec<Outage> {
    let sample = |(nth, window): (u64, &WindowCounts)| {
        (Time(nth * METRICS_WINDOW.0), (window.answered_in_time == 0).then(|| window.failed()))
    };
    outages_of(&mut (0..).zip(windows).map(sample), Operation::Requests)
}

/// A sample has the number of failures at its time, or `None` if something succeeded.
fn outages_of(samples: &mut dyn Iterator<Item = (Time, Option<u32>)>, operation: Operation) -> Vec<Outage> {
    let (mut outages, mut from, mut failures) = (Vec::new(), None, 0);
    for (at, sample) in samples {
        if let Some(more) = sample {
            from = from.or((more > 0).then_some(at));
            failures += more;
        } else if let (Some(from), OUTAGE_FAILURES_MIN..) = (from.take(), core::mem::take(&mut failures)) {
            outages.push(Outage::new(operation, from, Some(at)));
        }
    }
    outages.extend(from.filter(|_| failures >= OUTAGE_FAILURES_MIN).map(|from| Outage::new(operation, from, None)));
    outages
}

#[cfg(test)]
mod tests {
    use super::*;

    fn latest(outcomes: &str) -> usize {
        count_latest(&outcomes.bytes().map(|letter| letter == b'F').collect::<Vec<_>>())
    }

    #[test]
    fn the_latest_requests_are_those_since_the_only_turn() {
        assert_eq!([latest(""), latest("SSS"), latest("SSSFF"), latest("FFFFS")], [0, 3, 2, 1]);
        assert_eq!([latest("SFSSF"), latest("SFSSSSSSSS"), latest(&"SF".repeat(30))], [5, 8, 20]);
    }

    #[test]
    fn under_load_the_latest_requests_are_those_since_a_clear_turn() {
        let latest = |counts: &[(usize, u32, u32)]| {
            let stretch = |&(length, answered_in_time, timed_out): &(usize, u32, u32)| {
                vec![WindowCounts { answered_in_time, timed_out, ..WindowCounts::default() }; length]
            };
            count_latest_windows(&counts.iter().flat_map(stretch).collect::<Vec<_>>())
        };
        assert_eq!(latest(&[(1, 100, 1_900), (16, 200, 0)]), 16, "a backlog has failed at once");
        assert_eq!(latest(&[(14, 200, 0), (6, 0, 200)]), 6, "everything has begun to fail");
        assert_eq!(latest(&[(10, 200, 0), (1, 200, 1), (19, 200, 0)]), 20, "failures are rare");
        assert_eq!(latest(&[(18, 100, 100), (2, 200, 0)]), 20, "it is too early to tell");
    }

    #[test]
    fn requests_pile_up_only_beyond_chance() {
        assert_eq!([pile_up(106, 67, 41), pile_up(100, 95, 6), pile_up(200, 180, 120)], [39, 0, 0]);
    }

    #[test]
    fn an_outage_takes_three_failures_without_a_success() {
        let samples = [Some(2), None, Some(0), Some(1), Some(2), None, Some(5)];
        let found = outages_of(&mut (0..).map(Time).zip(samples), Operation::Requests);
        let spans: Vec<_> = found.iter().map(|outage| (outage.from.0, outage.to.map(|to| to.0))).collect();
        assert_eq!(spans, [(3, Some(5)), (6, None)]);
    }
}
