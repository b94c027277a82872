//! Fault schedules for a protocol with a [`Workload`]. Its nodes are idle between requests, so a fault at a random
//! moment would nearly always hit nothing. These schedules aim at the moments around a request and its retries.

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
/// The range of delays after a request at which its operation is likely to be half done.
const MID_REQUEST_MIN_MS: u64 = 10;
const MID_REQUEST_MAX_MS: u64 = 45;
const FIRST_REQUEST_DELAY: Span = Span::from_millis(100);

/// The number and spacing of a run's requests.
struct Pacing {
    requests_min: u64,
    gap_min_ms: u64,
    /// Each gap draws its upper limit from this list, so a repeated entry is more likely.
    gap_limits_ms: &'static [u64],
}

impl Pacing {
    /// Many requests, one after another, so that each can meet a different partition.
    const SEQUENTIAL: Self = Self { requests_min: 9, gap_min_ms: BUSY_MS, gap_limits_ms: &[150] };
    /// Requests that overlap.
    const BURST: Self = Self { requests_min: 3, gap_min_ms: 0, gap_limits_ms: &[5, 30] };
    /// Anything from overlapping requests to gaps that outlast a retry.
    const VARIED: Self = Self { requests_min: 3, gap_min_ms: 0, gap_limits_ms: &[40, 400, 400, 2_500] };
}

/// Not necessarily sorted by time.
type TimedActions = Vec<(Time, Action<Op>)>;

pub(super) fn generate(seed: u64, params: &ScheduleParams, workload: &Workload) -> Vec<Scheduled> {
    let mut rng = RngStream::new(KeyedRng::new(seed), 0);
    let can_partition = workload.tolerated_crashes > 0 && params.faults_max > 0 && params.mix.has(FaultKind::Partition);
    let is_partition_run = can_partition && rng.one_in(3);
    let pacing = if is_partition_run {
        Pacing::SEQUENTIAL
    } else if rng.one_in(4) {
        Pacing::BURST
    } else {
        Pacing::VARIED
    };
    let (mut actions, requests_end) = random_requests(workload, &pacing, params, &mut rng);

    let (faults, used_kinds) = if is_partition_run {
        (shifting_partitions(&actions, params, &mut rng), vec![FaultKind::Partition])
    } else {
        let request_times: Vec<Time> = actions.iter().map(|(at, _)| *at).chain([requests_end]).collect();
        mixed_faults(&request_times, params, &mut rng)
    };
    actions.extend(faults.into_iter().filter(|(at, _)| *at < params.quiet_from));

    let final_requests = workload.final_requests.iter().filter_map(|request| request_action(request, params));
    let final_actions = heal_all(params, &used_kinds).into_iter().chain(final_requests);
    actions.extend(final_actions.map(|action| (params.quiet_from, action)));

    let can_crash = params.faults_max > 0 && params.mix.has(FaultKind::Crash);
    if can_crash && !is_partition_run && rng.one_in(2) {
        crash_tolerated_nodes(&mut actions, workload, requests_end, params, &mut rng);
    }
    actions.sort_by_key(|(at, _)| *at);
    actions.into_iter().map(|(at, action)| Scheduled { at, by: Initiator::Lesson, action }).collect()
}

/// Returns a sequence of the workload's requests, and the time at which the next one would be sent.
fn random_requests(
    workload: &Workload,
    pacing: &Pacing,
    params: &ScheduleParams,
    rng: &mut RngStream,
) -> (TimedActions, Time) {
    let choices: Vec<_> = workload.requests.iter().filter_map(|request| request_action(request, params)).collect();

    let mut actions = TimedActions::new();
    let mut at = Time::ZERO + FIRST_REQUEST_DELAY;
    for _ in 0..rng.in_range(pacing.requests_min, REQUESTS_MAX) {
        let index = rng.below(choices.len() as u64) as usize;
        if let Some(action) = choices.get(index)
            && at < params.quiet_from
        {
            actions.push((at, action.clone()));
            let gap_max_ms = rng.one_of(pacing.gap_limits_ms);
            at += Span::from_millis(rng.in_range(pacing.gap_min_ms, gap_max_ms));
        }
    }
    (actions, at)
}

/// Converts a workload's request into an action. Returns `None` if the scenario doesn't have that client.
fn request_action((client, op): &(u8, Op), params: &ScheduleParams) -> Option<Action<Op>> {
    (*client < params.client_count)
        .then(|| Action::Request { to: ProcessId(params.server_count + client).into(), op: op.clone() })
}

/// Permanently crashes up to as many nodes as the workload tolerates, so that the others have to answer without them.
fn crash_tolerated_nodes(
    actions: &mut TimedActions,
    workload: &Workload,
    requests_end: Time,
    params: &ScheduleParams,
    rng: &mut RngStream,
) {
    let latest_crash = requests_end.min(params.quiet_from);
    for _ in 0..workload.tolerated_crashes {
        let from = if rng.one_in(3) { Time::ZERO } else { Time(rng.below(latest_crash.0)) };
        let node = ProcessId(rng.below(params.server_count.into()) as u8);
        crash_permanently(actions, node, from);
    }
}

fn crash_permanently(actions: &mut TimedActions, node: ProcessId, from: Time) {
    actions.retain(|(at, action)| *at < from || *action != Action::Restart(node.into()));
    for (_, action) in actions.iter_mut() {
        // The checker tolerates a node that stays down only after a plain crash.
        if matches!(action, Action::CrashTorn { target, .. } if *target == node.into()) {
            *action = Action::Crash(node.into());
        }
    }
    actions.push((from, Action::Crash(node.into())));
}

/// Returns faults shortly after the given times, and the kinds that were used.
fn mixed_faults(
    request_times: &[Time],
    params: &ScheduleParams,
    rng: &mut RngStream,
) -> (TimedActions, Vec<FaultKind>) {
    let mix = params.mix.random_subset(rng);
    let mut actions = TimedActions::new();
    let mut used_kinds = Vec::new();
    let fault_count = rng.in_range(params.faults_max.min(1).into(), params.faults_max.min(FAULTS_MAX).into());
    for _ in 0..fault_count {
        let Some(kind) = mix.pick(rng) else { break };
        let retries = if rng.one_in(4) { rng.in_range(1, 3) } else { 0 };
        let offset_ms = if rng.one_in(5) { 0 } else { rng.in_range(1, BUSY_MS) };
        let at = rng.one_of(request_times) + Span::from_millis(retries * RETRY_MS + offset_ms);
        let Fault { inject, heal } = random_fault(kind, params, rng);
        let end = at + outage_duration(rng);
        let inject = inject.into_iter().map(|action| (at, action));
        let heal = heal.into_iter().map(|action| (end, action));
        actions.extend(inject.chain(heal));
        used_kinds.push(kind);
    }
    (actions, used_kinds)
}

/// Isolates one node at the start of most requests, and sometimes again midway. Each partition replaces the last.
///
/// A quorum bug takes several partitions to expose: one interrupts an operation, and the next ones make later
/// operations reach different majorities.
fn shifting_partitions(requests: &TimedActions, params: &ScheduleParams, rng: &mut RngStream) -> TimedActions {
    let mut actions = TimedActions::new();
    for (sent_at, request) in requests {
        let Action::Request { to: Target::Process(client), .. } = request else { continue };
        let mut isolate = |at: Time, node: u8| {
            let (isolated, rest) = (0..params.server_count).partition::<Vec<_>, _>(|id| *id == node);
            let groups = [isolated, rest].map(|side| side.into_iter().map(|id| ProcessId(id).into()).collect()).into();
            actions.extend([(at, Action::HealAll), (at, Action::Partition { groups })]);
        };
        if !rng.one_in(4) {
            isolate(*sent_at, rng.below(params.server_count.into()) as u8);
        }
        if rng.one_in(2) {
            // The client with process id `n` tries node `n` first, modulo the number of nodes.
            let contacted_node = client.0 % params.server_count;
            let delay = Span::from_millis(rng.in_range(MID_REQUEST_MIN_MS, MID_REQUEST_MAX_MS));
            isolate(*sent_at + delay, contacted_node);
        }
    }
    actions
}

/// Returns a duration from 5 ms to about 40 s, with each doubling equally likely.
fn outage_duration(rng: &mut RngStream) -> Span {
    const SHORTEST_MS: u64 = 5;
    const DOUBLINGS: u64 = 13;
    let min_ms = SHORTEST_MS << rng.below(DOUBLINGS);
    Span::from_millis(rng.in_range(min_ms, 2 * min_ms))
}

/// Returns a quarter of a random outage's duration, rounded down to whole milliseconds.
fn message_delay(rng: &mut RngStream) -> Span {
    let outage_ms = outage_duration(rng).0 / 1_000;
    Span::from_millis(outage_ms / 4)
}

/// Generates a fault. Unlike [`FaultGenerator`], it also cuts client links, and assumes few messages in flight.
fn random_fault(kind: FaultKind, params: &ScheduleParams, rng: &mut RngStream) -> Fault {
    // Favour low indexes, which are the most likely to match a message.
    let index = rng.one_of(&[0, 0, 0, 1, 1, 2]);
    let selector = MessageSelector::Matching { kind: None, from: None, to: None, index };
    let delay = Action::DelayMessage { selector: selector.clone(), delay: message_delay(rng) };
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
