//! Random fault schedules, drawn from a seed.
//!
//! Each schedule uses about half of the kinds that it may (swarm testing, Groce et al., ISSTA 2012): what never meets
//! everything else at once meets each other thing often. What is broken is mended after a while in most cases, and
//! everything is mended when the quiet tail begins, so that one can judge whether the cluster recovers.

use std::collections::BTreeMap;

use model::op::{Admin, Op, ReadMode};
use model::scenario::{MembershipAlgorithm, SCRIPT_ACTIONS_MAX, Scheduled};
use model::system::Workload;
use registry::Scenario;
use sim::{
    Action, By, Chance, Change, ClockChange, Latency, Pick, ProcessId, Purpose, Share, Span, Target, Time, draw,
};

use super::mix::{Kind, Mix};

/// The usual quiet tail of a run. A run of less than four times this is quiet in its last quarter.
const TAIL: Span = Span::from_secs(10);

/// One in so many faults is not mended before the quiet tail.
const LEFT_BROKEN: u64 = 8;

/// How fast clocks drift apart where a protocol does not say what it expects, in parts per million: a hundredth.
const DRIFT_BOUND: u32 = 10_000;

/// The fastest drift of a clock beyond what protocols expect, in parts per million: a fifth.
const WILD_DRIFT: u64 = 200_000;

/// The keys that clients are asked about. The first are those that clients write by themselves.
const KEYS: [&str; 3] = ["x", "y", "z"];

/// What a schedule has to fit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shape {
    /// How many servers there are. They have the first ids.
    pub servers: u8,
    /// How many clients there are. Their ids follow.
    pub clients: u8,
    /// When the quiet tail begins: everything is mended then, and nothing happens after it.
    pub quiet_from: Time,
    /// The most faults and requests; what mends them is not counted.
    pub faults: u32,
    /// The most actions altogether.
    pub room: usize,
    /// What happens how often.
    pub mix: Mix,
    /// How fast two clocks may drift apart, in parts per million, as the protocol expects.
    pub drift_bound: u32,
    /// Whether an operator can ask servers for anything.
    pub operated: bool,
    /// How members are changed, if the protocol can do that.
    pub changes: Option<MembershipAlgorithm>,
    /// The part that decides, whom faults mean more often than the others.
    pub leader: Option<&'static str>,
    /// The timers that may be made to run out.
    pub timers: &'static [&'static str],
    /// The servers that have no link to each other, the first of two with the smaller id.
    pub apart: Vec<(ProcessId, ProcessId)>,
    /// The protocol's own requests, if it has any.
    pub workload: Option<Workload>,
    /// If it has, the links between a server and a client.
    pub client_links: Vec<(ProcessId, ProcessId)>,
}

impl Shape {
    /// What a schedule for this scenario has to fit.
    pub fn of(scenario: &Scenario, faults: u32, mix: &Mix) -> Self {
        let count = |len: usize| u8::try_from(len).unwrap_or(u8::MAX);
        let hunting = scenario.protocol.fault_search_profile(scenario.nodes.len());
        let tail = match &hunting.workload {
            Some(workload) => workload.answer_within.min(Span(scenario.until.0 / 4 * 3)),
            None => Span(scenario.until.0 / 4).min(TAIL),
        };
        Self {
            servers: count(scenario.nodes.len()),
            clients: count(scenario.clients.len()),
            quiet_from: scenario.until - tail,
            faults,
            room: SCRIPT_ACTIONS_MAX.saturating_sub(scenario.script.len()),
            mix: mix.fitting(&hunting),
            drift_bound: hunting.max_clock_drift_ppm.unwrap_or(DRIFT_BOUND),
            operated: scenario.protocol.accepts_admin(),
            changes: hunting.membership_changes,
            leader: hunting.leader_role,
            timers: scenario.protocol.early_fireable_timers(),
            apart: apart(scenario),
            client_links: if hunting.workload.is_some() { client_links(scenario) } else { Vec::new() },
            workload: hunting.workload,
        }
    }

    /// Lengthens the quiet tail to the time that the cluster gets to recover, if that leaves a quarter of the run for faults.
    #[must_use]
    pub fn leaving(self, recovery: Option<Span>, until: Time) -> Self {
        let fits = |recovery: &Span| recovery.0 <= until.0 / 4 * 3;
        let quiet_from = recovery.filter(fits).map_or(self.quiet_from, |recovery| until - recovery);
        Self { quiet_from: quiet_from.min(self.quiet_from), ..self }
    }

    /// Whether a schedule can have faults of this kind.
    pub fn has(&self, kind: Kind) -> bool {
        match kind {
            Kind::Transfer | Kind::Compact => self.operated,
            Kind::Members => self.changes.is_some(),
            _ => true,
        }
    }
}

/// The servers of a scenario that have no link to each other.
fn apart(scenario: &Scenario) -> Vec<(ProcessId, ProcessId)> {
    let ids = || (0..scenario.nodes.len()).filter_map(|id| u8::try_from(id).ok()).map(ProcessId);
    let pairs = ids().flat_map(|a| ids().filter(move |b| a < *b).map(move |b| (a, b)));
    let linked = scenario.link_predicate();
    pairs.filter(|(a, b)| !linked(*a, *b)).collect()
}

fn client_links(scenario: &Scenario) -> Vec<(ProcessId, ProcessId)> {
    let (servers, linked) = (scenario.nodes.len(), scenario.link_predicate());
    let ids = || (0..).map(ProcessId).take(servers + scenario.clients.len());
    let pairs = ids().take(servers).flat_map(|server| ids().skip(servers).map(move |client| (server, client)));
    pairs.filter(|(server, client)| linked(*server, *client)).collect()
}

/// The schedule for a protocol that is busy by itself.
pub(super) fn at_random_times(seed: u64, shape: &Shape) -> Vec<Scheduled> {
    let chance = Chance::new(seed);
    let mut dice = SeededRng::new(chance, 0);
    let mix = shape.mix.some(|| dice.one_in(2));
    let count = dice.within(u64::from(shape.faults.min(1)), u64::from(shape.faults));
    // The quiet tail begins with no more than this.
    let room = shape.room.saturating_sub(mend_all(shape, &Kind::all().collect::<Vec<_>>()).len());
    let (mut script, mut used, mut before) = (Vec::new(), Vec::new(), Time::ZERO);
    for place in 1..=count {
        let mut dice = SeededRng::new(chance, place);
        let Some(kind) = mix.at(dice.below(mix.places())) else { break };
        // Some faults come soon after another one: what two of them do together is where protocols break.
        let soon = before + Span(dice.within(0, 100_000));
        let at = if dice.one_in(4) { soon } else { Time(dice.below(shape.quiet_from.0)) };
        if at >= shape.quiet_from {
            continue;
        }
        let (breaks, mends) = Stage { shape, dice: &mut dice }.stage(kind);
        if script.len() + breaks.len() + mends.len() > room {
            break;
        }
        before = at;
        let over = at + dice.length();
        let mended = !dice.one_in(LEFT_BROKEN) && over < shape.quiet_from;
        script.extend(breaks.into_iter().map(|action| Scheduled { at, by: By::Lesson, action }));
        script.extend(mends.into_iter().filter(|_| mended).map(|action| Scheduled {
            at: over,
            by: By::Lesson,
            action,
        }));
        used.push(kind);
    }
    let at = shape.quiet_from;
    script.extend(mend_all(shape, &used).into_iter().map(|action| Scheduled { at, by: By::Lesson, action }));
    script.sort_by_key(|scheduled| scheduled.at);
    script
}

/// What mends everything that these kinds break.
pub(super) fn mend_all(shape: &Shape, used: &[Kind]) -> Vec<Action<Op>> {
    let each = |mend: fn(Target) -> Action<Op>| (0..shape.servers).map(|id| mend(ProcessId(id).into())).collect();
    // The number orders the repairs: a machine restarts into a healed network, with a disk that works.
    let mends = used.iter().filter_map(|kind| match kind {
        Kind::Cut | Kind::Partition | Kind::PartitionOneWay | Kind::Isolate => Some((0, vec![Action::HealAll])),
        Kind::Shape => Some((1, vec![Action::Shape { from: None, to: None, both: false, change: None }])),
        Kind::Lie => Some((2, each(|who| Action::SetFsync { who, lies: false }))),
        Kind::Crash | Kind::Torn | Kind::Wipe => Some((3, each(Action::Restart))),
        Kind::Pause => Some((4, each(Action::Resume))),
        Kind::Slow => Some((5, each(|who| Action::Slow { who, times: 0 }))),
        Kind::Drift | Kind::WildDrift => Some((6, each(|who| Action::SetClock { who, change: ClockChange::Drift(0) }))),
        Kind::Step | Kind::Drop | Kind::Delay | Kind::Duplicate | Kind::Expire => None,
        Kind::Request | Kind::Transfer | Kind::Members | Kind::Compact => None,
    });
    mends.collect::<BTreeMap<u8, Vec<Action<Op>>>>().into_values().flatten().collect()
}

/// The draws of one place in a schedule.
pub(super) struct SeededRng {
    chance: Chance,
    place: u64,
    nth: u32,
}

impl SeededRng {
    pub(super) const fn new(chance: Chance, place: u64) -> Self {
        Self { chance, place, nth: 0 }
    }

    /// A number below `bound`; 0 if that is 0.
    pub(super) fn below(&mut self, bound: u64) -> u64 {
        let bits = self.chance.bits(Purpose::Fault, self.place, Time::ZERO, self.nth);
        self.nth += 1;
        draw::scale(bits, bound)
    }

    /// A number from `low` to `high`, both included.
    pub(super) fn within(&mut self, low: u64, high: u64) -> u64 {
        low + self.below(high.saturating_sub(low).saturating_add(1))
    }

    pub(super) fn one_in(&mut self, count: u64) -> bool {
        self.below(count) == 0
    }

    /// One of several. There is at least one.
    pub(super) fn one_of<T: Copy>(&mut self, items: &[T]) -> T {
        let place = self.below(items.len() as u64);
        items[usize::try_from(place).expect("a place in memory")]
    }

    /// How long something stays broken: 5 ms to 10 s, each doubling as likely as the others.
    fn length(&mut self) -> Span {
        let least = 5_000_u64 << self.below(11);
        Span(self.within(least, 2 * least))
    }

    /// A share of 1 to 50 percent, in parts per million.
    fn share(&mut self) -> Share {
        Share(u32::try_from(self.within(10_000, 500_000)).unwrap_or(500_000))
    }
}

/// Draws what one fault does.
pub(super) struct Stage<'a> {
    pub(super) shape: &'a Shape,
    pub(super) dice: &'a mut SeededRng,
}

/// What breaks something, and what mends it.
pub(super) type Fault = (Vec<Action<Op>>, Vec<Action<Op>>);

impl Stage<'_> {
    pub(super) fn stage(&mut self, kind: Kind) -> Fault {
        match kind {
            Kind::Cut => self.cut(),
            Kind::Partition | Kind::PartitionOneWay if self.shape.servers < 2 => (Vec::new(), Vec::new()),
            Kind::Partition => (vec![Action::Partition { groups: self.groups() }], vec![Action::HealAll]),
            Kind::PartitionOneWay => (vec![Action::PartitionOneWay { groups: self.groups() }], vec![Action::HealAll]),
            Kind::Isolate => (vec![Action::Isolate(self.target())], vec![Action::HealAll]),
            Kind::Crash => {
                let who = self.target();
                (vec![Action::Crash(who.clone())], self.for_each_of(&who, Action::Restart))
            }
            Kind::Torn => {
                let who = self.target();
                let kept = u32::try_from(self.dice.below(4)).unwrap_or(0);
                (vec![Action::CrashTorn { who: who.clone(), kept }], self.for_each_of(&who, Action::Restart))
            }
            Kind::Pause => {
                let who = self.target();
                (vec![Action::Pause(who.clone())], self.for_each_of(&who, Action::Resume))
            }
            Kind::Slow => {
                let who = self.target();
                let times = u16::try_from(self.dice.within(1, 100)).unwrap_or(1);
                let mends = self.for_each_of(&who, |who| Action::Slow { who, times: 0 });
                (vec![Action::Slow { who, times }], mends)
            }
            // Two clocks that each drift by half of the bound drift apart by no more than that.
            Kind::Drift => self.drift(u64::from(self.shape.drift_bound / 2)),
            Kind::WildDrift => self.drift(WILD_DRIFT),
            Kind::Step => {
                let us = i64::try_from(self.dice.within(1, 10_000_000)).unwrap_or(1);
                let us = if self.dice.one_in(2) { us } else { -us };
                (vec![Action::SetClock { who: self.target(), change: ClockChange::Step(us) }], Vec::new())
            }
            Kind::Shape => self.shape_links(),
            Kind::Drop => (vec![Action::DropMessage(self.pick())], Vec::new()),
            Kind::Delay => {
                let by = self.dice.length();
                (vec![Action::DelayMessage { pick: self.pick(), by }], Vec::new())
            }
            Kind::Duplicate => (vec![Action::DuplicateMessage(self.pick())], Vec::new()),
            Kind::Expire if self.shape.timers.is_empty() => (Vec::new(), Vec::new()),
            Kind::Expire => {
                let timer = self.dice.one_of(self.shape.timers).to_owned();
                (vec![Action::Expire { who: Target::Process(self.server()), timer }], Vec::new())
            }
            Kind::Request => (self.request(), Vec::new()),
            Kind::Transfer => {
                let to = self.server();
                (self.admin(Admin::TransferLeader(to)), Vec::new())
            }
            Kind::Members => (self.change_members(), Vec::new()),
            Kind::Compact if !self.shape.operated => (Vec::new(), Vec::new()),
            Kind::Compact => {
                let to = Target::Process(self.server());
                (vec![Action::Request { to, op: Op::Admin(Admin::CompactLog) }], Vec::new())
            }
            Kind::Wipe => {
                let who = Target::Process(self.server());
                (vec![Action::Crash(who.clone()), Action::Wipe(who.clone())], vec![Action::Restart(who)])
            }
            Kind::Lie => {
                let who = Target::Process(self.server());
                let mend = Action::SetFsync { who: who.clone(), lies: false };
                (vec![Action::SetFsync { who, lies: true }], vec![mend])
            }
        }
    }

    fn server(&mut self) -> ProcessId {
        ProcessId(u8::try_from(self.dice.below(u64::from(self.shape.servers))).unwrap_or(0))
    }

    /// A server, in one of three cases whoever leads then.
    fn target(&mut self) -> Target {
        match self.shape.leader {
            Some(role) if self.dice.one_in(3) => Target::Role { role: role.to_owned(), nth: 0 },
            _ => Target::Process(self.server()),
        }
    }

    /// What mends a server. Who played a part is known only in the run, so all are mended then: what was not broken
    /// refuses it, and nothing changes.
    fn for_each_of(&self, who: &Target, mend: impl Fn(Target) -> Action<Op>) -> Vec<Action<Op>> {
        match who {
            Target::Process(_) => vec![mend(who.clone())],
            Target::Role { .. } => (0..self.shape.servers).map(|id| mend(ProcessId(id).into())).collect(),
        }
    }

    /// Two servers, if those drawn have a link.
    fn two(&mut self) -> Option<(ProcessId, ProcessId)> {
        let others = self.shape.servers.checked_sub(1).filter(|others| *others > 0)?;
        let one = self.server();
        let step = u8::try_from(self.dice.within(1, u64::from(others))).unwrap_or(1);
        let other = ProcessId((one.0 + step) % self.shape.servers);
        let linked = !self.shape.apart.contains(&(one.min(other), one.max(other)));
        linked.then_some((one, other))
    }

    fn cut(&mut self) -> Fault {
        let Some((from, to)) = self.two() else { return (Vec::new(), Vec::new()) };
        let (from, to, both) = (Target::Process(from), Target::Process(to), self.dice.one_in(2));
        let mend = Action::Heal { from: from.clone(), to: to.clone(), both };
        (vec![Action::Cut { from, to, both }], vec![mend])
    }

    /// The servers in two groups, or in one of four cases three, none empty if there are as many servers.
    fn groups(&mut self) -> Vec<Vec<Target>> {
        let count = if self.dice.one_in(4) { 3 } else { 2 };
        let mut groups: Vec<Vec<Target>> = vec![Vec::new(); count];
        for id in 0..self.shape.servers {
            let place = self.dice.below(count as u64);
            groups[usize::try_from(place).unwrap_or(0)].push(ProcessId(id).into());
        }
        groups.retain(|group| !group.is_empty());
        if let [only] = groups.as_mut_slice()
            && let Some(one) = only.pop()
        {
            groups.push(vec![one]);
        }
        groups
    }

    fn drift(&mut self, most: u64) -> Fault {
        let ppm = i32::try_from(self.dice.within(0, most)).unwrap_or(0);
        let change = ClockChange::Drift(if self.dice.one_in(2) { ppm } else { -ppm });
        let who = Target::Process(self.server());
        let mend = Action::SetClock { who: who.clone(), change: ClockChange::Drift(0) };
        (vec![Action::SetClock { who, change }], vec![mend])
    }

    fn shape_links(&mut self) -> Fault {
        let dice = &mut *self.dice;
        let latency = match dice.below(4) {
            0 => Some(Latency::LongTail {
                usual: Span(dice.within(1_000, 20_000)),
                most: Span(dice.within(100_000, 2_000_000)),
            }),
            1 => Some(Latency::Uniform(Span(dice.within(500, 5_000)), Span(dice.within(5_000, 400_000)))),
            _ => None,
        };
        let mut share = || dice.one_in(2).then(|| dice.share());
        let (loss, duplication, reordering) = (share(), share(), share());
        let change = Change { latency, loss, duplication, reordering };
        if change == Change::default() {
            return (Vec::new(), Vec::new());
        }
        let (from, to) = match self.dice.below(3) {
            0 => (None, None),
            1 => (Some(Target::Process(self.server())), None),
            _ => self.two().map_or((None, None), |(from, to)| (Some(from.into()), Some(to.into()))),
        };
        let both = self.dice.one_in(2);
        let shape = |change| Action::Shape { from: from.clone(), to: to.clone(), both, change };
        (vec![shape(Some(change))], vec![shape(None)])
    }

    fn pick(&mut self) -> Pick {
        let end = |stage: &mut Self| stage.dice.one_in(2).then(|| Target::Process(stage.server()));
        let (from, to) = (end(self), end(self));
        // Nobody sends to itself: such a pick would never fit anything.
        let to = to.filter(|_| from.is_none());
        Pick::Fitting { kind: None, from, to, nth: u8::try_from(self.dice.below(8)).unwrap_or(0) }
    }

    fn request(&mut self) -> Vec<Action<Op>> {
        let Some(last) = self.shape.clients.checked_sub(1) else { return Vec::new() };
        let client = self.shape.servers + u8::try_from(self.dice.within(0, u64::from(last))).unwrap_or(0);
        let key = self.dice.one_of(&KEYS).to_owned();
        // Values that nobody else writes say whose write was read.
        let value = format!("h{}", self.dice.place);
        let op = match self.dice.below(8) {
            0 | 1 => Op::Put { key, value },
            2 | 3 => Op::Get { key },
            4 => Op::Read { key, mode: self.dice.one_of(&[ReadMode::Log, ReadMode::Index, ReadMode::Local]) },
            5 => Op::Append { key, value },
            6 => Op::Cas { key, expected: None, value },
            _ => Op::Delete { key },
        };
        vec![Action::Request { to: ProcessId(client).into(), op }]
    }

    /// Asks whoever leads.
    fn admin(&self, admin: Admin) -> Vec<Action<Op>> {
        let Some(role) = self.shape.leader.filter(|_| self.shape.operated) else { return Vec::new() };
        vec![Action::Request { to: Target::Role { role: role.to_owned(), nth: 0 }, op: Op::Admin(admin) }]
    }

    fn change_members(&mut self) -> Vec<Action<Op>> {
        let Some(changes) = self.shape.changes else { return Vec::new() };
        let who = self.server();
        let admin = match (changes, self.dice.below(4)) {
            (_, 0) => Admin::AddLearner(who),
            (MembershipAlgorithm::OneByOne, 1) => Admin::Remove(who),
            (MembershipAlgorithm::OneByOne, _) => Admin::AddVoter(who),
            (MembershipAlgorithm::Joint, _) => {
                let (servers, dice) = (self.shape.servers, &mut *self.dice);
                let mut voters: Vec<ProcessId> = (0..servers).map(ProcessId).filter(|_| !dice.one_in(3)).collect();
                if voters.is_empty() {
                    voters.push(who);
                }
                Admin::Reconfigure(voters)
            }
        };
        self.admin(admin)
    }
}
