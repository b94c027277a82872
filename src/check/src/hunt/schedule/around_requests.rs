//! Fault schedules for a protocol with a [`Workload`]. Its nodes are idle between requests, so a fault at a random
//! moment would nearly always hit nothing. These are aimed at the moments around a request and its retries.

use model::Op;
use model::scenario::Scheduled;
use model::system::Workload;
use sim::{Action, Initiator, KeyedRng, MessageSelector, ProcessId, Span, Target, Time};

use super::fault::{Fault, FaultGenerator, heal_all};
use super::params::ScheduleParams;
use crate::hunt::mix::FaultKind;
use crate::hunt::rng::RngStream;

/// More faults than this in one run would mostly mask each other.
const FAULTS_MAX: u32 = 14;
/// The maximum number of requests per run, not counting the workload's final ones.
const REQUESTS_MAX: u64 = 12;
/// The approximate time for which a request keeps the nodes busy.
const BUSY_MS: u64 = 70;
/// The usual interval between a client's retries.
const RETRY_MS: u64 = 1_000;

/// Actions with their times, in any order.
type Script = Vec<(Time, Action<Op>)>;

pub(super) fn generate(seed: u64, params: &ScheduleParams, workload: &Workload) -> Vec<Scheduled> {
    let mut rng = RngStream::new(KeyedRng::new(seed), 0);
    let can_partition = workload.tolerated_crashes > 0 && params.faults_max > 0 && params.mix.has(FaultKind::Partition);
    let is_partition_run = can_partition && rng.one_in(3);
    let (mut script, requests_end) = random_requests(workload, is_partition_run, params, &mut rng);

    let (faults, used_kinds) = if is_partition_run {
        (shifting_partitions(&script, params, &mut rng), vec![FaultKind::Partition])
    } else {
        let request_times: Vec<Time> = script.iter().map(|(at, _)| *at).chain([requests_end]).collect();
        mixed_faults(&request_times, params, &mut rng)
    };
    script.extend(faults.into_iter().filter(|(at, _)| *at < params.quiet_from));

    let final_requests = workload.final_requests.iter().filter_map(|request| request_action(request, params));
    let final_actions = heal_all(params, &used_kinds).into_iter().chain(final_requests);
    script.extend(final_actions.map(|action| (params.quiet_from, action)));

    if params.faults_max > 0 && params.mix.has(FaultKind::Crash) && !is_partition_run && rng.one_in(2) {
        let latest_crash = requests_end.min(params.quiet_from);
        for _ in 0..workload.tolerated_crashes {
            let from = if rng.one_in(3) { Time::ZERO } else { Time(rng.below(latest_crash.0)) };
            let node = ProcessId(rng.below(params.server_count.into()) as u8);
            crash_permanently(&mut script, node, from);
        }
    }
    script.sort_by_key(|(at, _)| *at);
    script.into_iter().map(|(at, action)| Scheduled { at, by: Initiator::Lesson, action }).collect()
}

/// Returns a sequence of the workload's requests, and the time at which the next one would be sent.
fn random_requests(
    workload: &Workload,
    is_partition_run: bool,
    params: &ScheduleParams,
    rng: &mut RngStream,
) -> (Script, Time) {
    let requests_min = if is_partition_run { 9 } else { 3 };
    let gap_min_ms = if is_partition_run { BUSY_MS } else { 0 };
    let gap_limits_ms: &[u64] = if is_partition_run {
        &[150]
    } else if rng.one_in(4) {
        &[5, 30]
    } else {
        &[40, 400, 400, 2_500]
    };
    let choices: Vec<_> = workload.requests.iter().filter_map(|request| request_action(request, params)).collect();

    let mut script = Script::new();
    let mut at = Time::ZERO + Span::from_millis(100);
    for _ in 0..rng.in_range(requests_min, REQUESTS_MAX) {
        let index = rng.below(choices.len() as u64) as usize;
        if let Some(action) = choices.get(index)
            && at < params.quiet_from
        {
            script.push((at, action.clone()));
            let gap_max_ms = rng.one_of(gap_limits_ms);
            at += Span::from_millis(rng.in_range(gap_min_ms, gap_max_ms));
        }
    }
    (script, at)
}

/// Converts a workload's request into an action. Returns `None` if the scenario doesn't have that client.
fn request_action((client, op): &(u8, Op), params: &ScheduleParams) -> Option<Action<Op>> {
    (*client < params.client_count)
        .then(|| Action::Request { to: ProcessId(params.server_count + client).into(), op: op.clone() })
}

fn crash_permanently(script: &mut Script, node: ProcessId, from: Time) {
    script.retain(|(at, action)| *at < from || *action != Action::Restart(node.into()));
    for (_, action) in script.iter_mut() {
        // The checker tolerates a node that stays down only after a plain crash.
        if matches!(action, Action::CrashTorn { target, .. } if *target == node.into()) {
            *action = Action::Crash(node.into());
        }
    }
    script.push((from, Action::Crash(node.into())));
}

/// Returns faults shortly after the given times, and the kinds that were used.
fn mixed_faults(request_times: &[Time], params: &ScheduleParams, rng: &mut RngStream) -> (Script, Vec<FaultKind>) {
    let mix = params.mix.random_subset(rng);
    let mut script = Script::new();
    let mut used_kinds = Vec::new();
    for _ in 0..rng.in_range(params.faults_max.min(1).into(), params.faults_max.min(FAULTS_MAX).into()) {
        let Some(kind) = mix.pick(rng) else { break };
        let retries = if rng.one_in(4) { rng.in_range(1, 3) } else { 0 };
        let offset_ms = if rng.one_in(5) { 0 } else { rng.in_range(1, BUSY_MS) };
        let at = rng.one_of(request_times) + Span::from_millis(retries * RETRY_MS + offset_ms);
        let Fault { inject, heal } = random_fault(kind, params, rng);
        let end = at + outage_duration(rng);
        let inject = inject.into_iter().map(|action| (at, action));
        let heal = heal.into_iter().map(|action| (end, action));
        script.extend(inject.chain(heal));
        used_kinds.push(kind);
    }
    (script, used_kinds)
}

/// Splits off another node before or during most requests. Bugs in quorums need several such changes in a row: an
/// operation that stops half done, and later ones that each meet a different majority.
fn shifting_partitions(requests: &Script, params: &ScheduleParams, rng: &mut RngStream) -> Script {
    let mut script = Script::new();
    for (sent_at, request) in requests {
        let Action::Request { to: Target::Process(client), .. } = request else { continue };
        let mut split_off = |at: Time, isolated: u8| {
            let (isolated, rest) = (0..params.server_count).partition::<Vec<_>, _>(|id| *id == isolated);
            let groups = [isolated, rest].map(|side| side.into_iter().map(|id| ProcessId(id).into()).collect()).into();
            script.extend([(at, Action::HealAll), (at, Action::Partition { groups })]);
        };
        if !rng.one_in(4) {
            split_off(*sent_at, rng.below(params.server_count.into()) as u8);
        }
        if rng.one_in(2) {
            // Client number `n` tries node number `n` first.
            split_off(*sent_at + Span::from_millis(rng.in_range(10, 45)), client.0 % params.server_count);
        }
    }
    script
}

/// Returns a duration from 5 ms to 40 s, with each doubling equally likely.
fn outage_duration(rng: &mut RngStream) -> Span {
    let min_ms = 5 << rng.below(13);
    Span::from_millis(rng.in_range(min_ms, 2 * min_ms))
}

/// Generates a fault. Unlike [`FaultGenerator`], it also cuts client links, and assumes few messages in flight.
fn random_fault(kind: FaultKind, params: &ScheduleParams, rng: &mut RngStream) -> Fault {
    let selector =
        MessageSelector::Matching { kind: None, from: None, to: None, index: rng.one_of(&[0, 0, 0, 1, 1, 2]) };
    let delay =
        Action::DelayMessage { selector: selector.clone(), delay: Span(outage_duration(rng).0 / 4_000 * 1_000) };
    match kind {
        FaultKind::Drop => Fault::one_shot(Action::DropMessage(selector)),
        FaultKind::Delay => Fault::one_shot(delay),
        FaultKind::Duplicate if rng.one_in(3) => Fault::one_shot(Action::DuplicateMessage(selector)),
        FaultKind::Duplicate => Fault { inject: vec![Action::DuplicateMessage(selector), delay], heal: Vec::new() },
        FaultKind::Cut if !params.client_links.is_empty() && (params.server_count == 1 || rng.one_in(3)) => {
            let (node, client) = rng.one_of(&params.client_links);
            let (from, to) = (Target::from(node), Target::from(client));
            let both_ways = rng.one_in(3);
            Fault::new(
                Action::Cut { from: from.clone(), to: to.clone(), both_ways },
                vec![Action::Heal { from, to, both_ways }],
            )
        }
        _ => FaultGenerator { params, rng }.generate(kind),
    }
}
