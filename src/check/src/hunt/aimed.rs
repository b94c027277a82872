//! Fault schedules for a protocol with a [`Workload`]. Its nodes are idle between requests, so a fault at a random
//! moment would nearly always hit nothing. These are aimed at the moments around a request and its retries.

use model::Op;
use model::scenario::Scheduled;
use model::system::Workload;
use sim::{Action, By, Chance, Pick, ProcessId, Span, Target, Time};

use super::mix::Kind;
use super::schedule::{Fault, SeededRng, Shape, Stage, mend_all};

/// The most faults of a run. More would mostly hide each other.
const FAULTS_MAX: u32 = 14;
/// The most requests of a run, besides the final ones.
const REQUESTS_MAX: u64 = 12;
/// About how long a request keeps the nodes busy, in ms.
const BUSY_MS: u64 = 70;
/// The time after which clients usually ask again, in ms.
const RETRY_MS: u64 = 1_000;

/// Actions with their times, in any order.
type Script = Vec<(Time, Action<Op>)>;

pub(super) fn schedule(seed: u64, shape: &Shape, workload: &Workload) -> Vec<Scheduled> {
    let mut dice = SeededRng::new(Chance::new(seed), 0);
    let request = |(client, op): &(u8, Op)| {
        (*client < shape.clients)
            .then(|| Action::Request { to: ProcessId(shape.servers + client).into(), op: op.clone() })
    };
    let can_partition = workload.tolerated_crashes > 0 && shape.faults > 0 && shape.mix.has(Kind::Partition);
    let keeps_partitioning = can_partition && dice.one_in(3);
    let gaps_ms: &[u64] = if keeps_partitioning {
        &[150]
    } else if dice.one_in(4) {
        &[5, 30]
    } else {
        &[40, 400, 400, 2_500]
    };
    let (mut script, mut at) = (Script::new(), Time::ZERO + Span::from_millis(100));
    let choices: Vec<Action<Op>> = workload.requests.iter().filter_map(request).collect();
    for _ in 0..dice.within(if keeps_partitioning { 9 } else { 3 }, REQUESTS_MAX) {
        if let Some(action) = choices.get(dice.below(choices.len() as u64) as usize).filter(|_| at < shape.quiet_from) {
            script.push((at, action.clone()));
            let longest_ms = dice.one_of(gaps_ms);
            at += Span::from_millis(dice.within(if keeps_partitioning { BUSY_MS } else { 0 }, longest_ms));
        }
    }
    let (faults, used) = if keeps_partitioning {
        (partitions(&script, shape, &mut dice), vec![Kind::Partition])
    } else {
        mixed_faults(&script.iter().map(|(at, _)| *at).chain([at]).collect::<Vec<_>>(), shape, &mut dice)
    };
    script.extend(faults.into_iter().filter(|(at, _)| *at < shape.quiet_from));
    let last = mend_all(shape, &used).into_iter().chain(workload.final_requests.iter().filter_map(request));
    script.extend(last.map(|action| (shape.quiet_from, action)));
    if shape.faults > 0 && shape.mix.has(Kind::Crash) && !keeps_partitioning && dice.one_in(2) {
        for _ in 0..workload.tolerated_crashes {
            let from = if dice.one_in(3) { Time::ZERO } else { Time(dice.below(at.min(shape.quiet_from).0)) };
            crash_for_good(&mut script, ProcessId(dice.below(shape.servers.into()) as u8), from);
        }
    }
    script.sort_by_key(|(at, _)| *at);
    script.into_iter().map(|(at, action)| Scheduled { at, by: By::Lesson, action }).collect()
}

fn crash_for_good(script: &mut Script, node: ProcessId, from: Time) {
    script.retain(|(at, action)| *at < from || *action != Action::Restart(node.into()));
    for (_, action) in script.iter_mut() {
        // The judge excuses only a plain crash.
        if matches!(action, Action::CrashTorn { who, .. } if *who == node.into()) {
            *action = Action::Crash(node.into());
        }
    }
    script.push((from, Action::Crash(node.into())));
}

/// Returns faults of the shape's kinds around these moments, and the kinds that were drawn.
fn mixed_faults(moments: &[Time], shape: &Shape, dice: &mut SeededRng) -> (Script, Vec<Kind>) {
    let (mix, mut script, mut used) = (shape.mix.some(|| dice.one_in(2)), Script::new(), Vec::new());
    for _ in 0..dice.within(shape.faults.min(1).into(), shape.faults.min(FAULTS_MAX).into()) {
        let Some(kind) = mix.at(dice.below(mix.places())) else { break };
        let retries = if dice.one_in(4) { dice.within(1, 3) } else { 0 };
        let offset_ms = if dice.one_in(5) { 0 } else { dice.within(1, BUSY_MS) };
        let at = dice.one_of(moments) + Span::from_millis(retries * RETRY_MS + offset_ms);
        let (breaks, mends) = fault(kind, shape, dice);
        let over = at + outage(dice);
        script.extend(breaks.into_iter().map(|action| (at, action)).chain(mends.into_iter().map(|mend| (over, mend))));
        used.push(kind);
    }
    (script, used)
}

/// Splits off another node before or during most requests. Bugs in quorums need several such changes in a row: an
/// operation that stops half done, and later ones that each meet a different majority.
fn partitions(requests: &Script, shape: &Shape, dice: &mut SeededRng) -> Script {
    let mut script = Script::new();
    for (sent, request) in requests {
        let Action::Request { to: Target::Process(client), .. } = request else { continue };
        let mut split_off = |at: Time, alone: u8| {
            let (alone, rest) = (0..shape.servers).partition::<Vec<_>, _>(|id| *id == alone);
            let groups = [alone, rest].map(|side| side.into_iter().map(|id| ProcessId(id).into()).collect()).into();
            script.extend([(at, Action::HealAll), (at, Action::Partition { groups })]);
        };
        if !dice.one_in(4) {
            split_off(*sent, dice.below(shape.servers.into()) as u8);
        }
        if dice.one_in(2) {
            // Clients begin with the node of their own position.
            split_off(*sent + Span::from_millis(dice.within(10, 45)), client.0 % shape.servers);
        }
    }
    script
}

/// From 5 ms to 40 s.
fn outage(dice: &mut SeededRng) -> Span {
    let least = 5 << dice.below(13);
    Span::from_millis(dice.within(least, 2 * least))
}

/// Unlike the usual faults, these also hit the clients' links, and expect few messages in flight.
fn fault(kind: Kind, shape: &Shape, dice: &mut SeededRng) -> Fault {
    let pick = Pick::Fitting { kind: None, from: None, to: None, nth: dice.one_of(&[0, 0, 0, 1, 1, 2]) };
    let delay = Action::DelayMessage { pick: pick.clone(), by: Span(outage(dice).0 / 4_000 * 1_000) };
    match kind {
        Kind::Drop => (vec![Action::DropMessage(pick)], Vec::new()),
        Kind::Delay => (vec![delay], Vec::new()),
        Kind::Duplicate if dice.one_in(3) => (vec![Action::DuplicateMessage(pick)], Vec::new()),
        Kind::Duplicate => (vec![Action::DuplicateMessage(pick), delay], Vec::new()),
        Kind::Cut if !shape.client_links.is_empty() && (shape.servers == 1 || dice.one_in(3)) => {
            let (node, client) = dice.one_of(&shape.client_links);
            let (from, to, both) = (Target::from(node), Target::from(client), dice.one_in(3));
            (vec![Action::Cut { from: from.clone(), to: to.clone(), both }], vec![Action::Heal { from, to, both }])
        }
        _ => Stage { shape, dice }.stage(kind),
    }
}
