//! Judging a traced run: did the cluster recover once everything was mended? The page doesn't ask that.

use model::op::OpRecord;
use model::scenario::{Scheduled, ValidationError};
use model::view::{LivenessGoal, Status, Violation};
use model::{Op, Outcome};
use registry::{Run, Scenario};
use sim::{Action, ProcessId, Span, Time};

use super::{
    ANSWERS, Broken, Judge, LEADS_AGAIN, NEVER_PANICS, READS_AGAIN, Verdict, WORKS_AGAIN, changes_voters, mended_at,
    workload,
};
use crate::hunt::panics::caught;
use crate::stop::{Stop, events_of};

/// The names of all promises that runs of a scenario can be judged by.
///
/// # Errors
/// Why it can't be run.
pub fn promises(scenario: &Scenario) -> Result<Vec<&'static str>, ValidationError> {
    let run = scenario.start()?;
    let its_own = run.view().invariants.into_iter().map(|promise| promise.name);
    let works = (!run.liveness_goals().is_empty()).then_some(WORKS_AGAIN);
    let answers = workload(scenario).map(|_| ANSWERS);
    Ok(its_own.chain(answers).chain([LEADS_AGAIN, READS_AGAIN]).chain(works).chain([NEVER_PANICS]).collect())
}

impl Judge {
    pub(super) fn judge_traced(&self, scenario: &Scenario) -> Result<Verdict, ValidationError> {
        let mut run = match caught(|| scenario.start()) {
            Ok(run) => run?,
            Err(panic) => return Ok(panicked_at_start(&panic)),
        };
        let judged = caught(|| self.run(scenario, &mut run));
        let (broken, stopped) = judged.unwrap_or_else(|panic| (Some(panicked(run.cursor_time(), &panic)), None));
        let asked = broken.is_some().then(|| run.scenario()).filter(|asked| asked.script != scenario.script);
        let mut verdict = Verdict { broken, asked, stopped, simulated: run.cursor_time(), events: events_of(&run) };
        self.judge_history(scenario, run.op_history(), &mut verdict);
        Ok(verdict)
    }

    /// Runs it to its end. Returns the first promise that it broke, and what stopped it.
    fn run(&self, scenario: &Scenario, run: &mut Run) -> (Option<Broken>, Option<Stop>) {
        let mended = self.live.and_then(|within| {
            let from = mended_at(scenario)?;
            Some((from, within)).filter(|_| from + within <= scenario.until)
        });
        let recovered = mended.map(|(from, within)| recovers(scenario, run, from, within));
        run.seek(scenario.until);
        let stopped = Stop::of(run);
        // Whether it would have recovered is not known of a run that was stopped before it had to.
        let in_time = |broken: &Broken| stopped.as_ref().is_none_or(|stop| broken.at < stop.at);
        let fails = recovered.and_then(Result::err).filter(|broken| self.counts(&broken.promise) && in_time(broken));
        let overdue = || workload(scenario).and_then(|_| self.judge_untraced(scenario).ok()?.broken);
        (self.first_broken(run).or(fails).or_else(overdue), stopped)
    }

    /// The promise of the protocol that was broken first.
    fn first_broken(&self, run: &Run) -> Option<Broken> {
        let promises = run.view().invariants.into_iter().filter(|promise| self.counts(promise.name));
        let broken = promises.filter_map(|promise| {
            let Violation { at, description, .. } = promise.violation?;
            Some(Broken { promise: promise.name.to_owned(), at, facts: description })
        });
        broken.min_by_key(|broken| broken.at)
    }
}

fn panicked(at: Time, panic: &str) -> Broken {
    Broken { promise: NEVER_PANICS.to_owned(), at, facts: format!("the run panics at {at}: {panic}") }
}

fn panicked_at_start(panic: &str) -> Verdict {
    let broken = Some(panicked(Time::ZERO, panic));
    Verdict { broken, asked: None, stopped: None, simulated: Time::ZERO, events: 0 }
}

/// Whether the cluster does its work again within a span after everything has been mended.
///
/// After half of the span somebody has to lead. What is due then has to be done within the other half.
fn recovers(scenario: &Scenario, run: &mut Run, from: Time, within: Span) -> Result<(), Broken> {
    let (half, end) = (from + Span(within.0 / 2), from + within);
    run.seek(half);
    let due = run.liveness_goals();
    serves(scenario, run, from, end)?;
    if due.is_empty() {
        return Ok(());
    }
    run.seek(end.max(run.cursor_time()));
    match due.into_iter().zip(run.liveness_goals()).find(|(then, now)| now.current_count < then.target_count) {
        Some((LivenessGoal { description: what, .. }, _)) => {
            let facts = format!("everything was repaired at {from}, and by {end} it is still not so that {what}");
            Err(Broken { promise: WORKS_AGAIN.to_owned(), at: end, facts })
        }
        None => Ok(()),
    }
}

/// Whether somebody leads now, and clients are served by `end`.
///
/// The first client with as many links as there are servers with a log (without logs: servers) is asked for each key
/// that an acknowledged write wrote to. It has until `end`, and whatever it may take to find out who is still a member.
fn serves(scenario: &Scenario, run: &mut Run, from: Time, end: Time) -> Result<(), Broken> {
    let view = run.view();
    // Where there are no epochs there is nobody to lead.
    let leads = view.epoch_word.is_empty()
        || view.nodes.iter().any(|node| node.status == Status::Up && node.role.decides_writes());
    let broken = |promise: &str, facts| Err(Broken { promise: promise.to_owned(), at: end, facts });
    if !leads {
        let facts = format!("everything was repaired at {from}, and nobody leads at {}", run.cursor_time());
        return broken(LEADS_AGAIN, facts);
    }
    let logs = view.nodes.iter().filter(|node| node.keeps_log).count();
    let servers = if logs == 0 && scenario.protocol.has_kv_clients() { view.nodes.len() } else { logs };
    let linked = |client: ProcessId| view.links.iter().filter(|link| link.a == client || link.b == client).count();
    let Some(client) = view.clients.iter().map(|client| client.id).find(|id| linked(*id) == servers) else {
        return Ok(());
    };
    let (asked_at, end) = (run.cursor_time(), end + search_for_members(scenario, client));
    match read_all(run, client, end).filter(|_| end <= scenario.until) {
        Some(key) => {
            let facts = format!(
                "everything was repaired at {from}; a write to {key} had been acknowledged, and a read of {key} asked for at {asked_at} has no answer at {end}"
            );
            broken(READS_AGAIN, facts)
        }
        None => Ok(()),
    }
}

/// How long a client may take to ask each server in turn, where some are not members and can't say who leads: it waits
/// for each a quarter of its patience.
fn search_for_members(scenario: &Scenario, client: ProcessId) -> Span {
    let changes = |scheduled: &Scheduled| matches!(&scheduled.action, Action::Request { op, .. } if changes_voters(op));
    let spare = scenario.protocol.fault_search_profile(scenario.nodes.len()).has_spare_servers;
    let nth = client.index().checked_sub(scenario.nodes.len());
    match nth.and_then(|nth| scenario.clients.get(nth)) {
        Some(client) if spare || scenario.script.iter().any(changes) => {
            Span(client.timeout.0 / 4 * scenario.nodes.len() as u64)
        }
        _ => Span::ZERO,
    }
}

/// Asks a client for each key that an acknowledged write wrote to, and again if it gives up. Returns the first key that
/// it has not been told of by `end`.
fn read_all(run: &mut Run, client: ProcessId, end: Time) -> Option<String> {
    let (asked_at, mut history) = (run.cursor_time(), run.op_history());
    // A client keeps few requests waiting; the keys of a hunt are fewer.
    let mut keys: Vec<(String, usize)> = written_keys(&history).into_iter().map(|key| (key, 0)).collect();
    while !keys.is_empty() && run.cursor_time() < end {
        for (key, asked) in &mut keys {
            let given_up = reads(&history, client, key, asked_at).filter(|outcome| **outcome == Outcome::Unknown);
            if given_up.count() >= *asked {
                *asked += 1;
                let read = Action::Request { to: client.into(), op: Op::Get { key: key.clone() } };
                let _refused_by_a_run_that_hit_a_limit = run.act(read);
            }
        }
        let before = run.cursor_time();
        run.seek((before + Span(end.since(asked_at).0 / 8 + 1)).min(end));
        if run.cursor_time() == before {
            // It has hit a limit.
            break;
        }
        history = run.op_history();
        let told = |outcome: &Outcome| matches!(outcome, Outcome::Value(_) | Outcome::Siblings(_));
        keys.retain(|(key, _)| !reads(&history, client, key, asked_at).any(told));
    }
    keys.into_iter().map(|(key, _)| key).next()
}

/// What a client's reads of a key came to that were asked for since then.
fn reads<'a>(
    history: &'a [OpRecord],
    client: ProcessId,
    key: &'a str,
    since: Time,
) -> impl Iterator<Item = &'a Outcome> {
    let of_key = move |record: &&OpRecord| {
        let is_read = matches!(&record.op, Op::Get { key: read } if read == key);
        is_read && record.invoked_at >= since && record.id.client == client
    };
    history.iter().filter(of_key).filter_map(|record| record.completion.as_ref()).map(|(_, outcome)| outcome)
}

/// The keys that acknowledged writes wrote to, each once, in the order of the first.
fn written_keys(history: &[OpRecord]) -> Vec<String> {
    let mut keys: Vec<String> = Vec::new();
    for record in history {
        let key = match &record.op {
            Op::Put { key, .. } | Op::Append { key, .. } | Op::Cas { key, .. } | Op::Delete { key } => key,
            Op::Get { .. } | Op::Read { .. } | Op::Admin(_) | Op::Take { .. } => continue,
        };
        if matches!(record.completion, Some((_, Outcome::Written))) && !keys.contains(key) {
            keys.push(key.clone());
        }
    }
    keys
}
