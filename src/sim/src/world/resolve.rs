//! Actions: finding out whom they mean and whether they can be done.

use super::{DRIFT_MAX, STEP_MAX, Setup, World};
use crate::action::{Action, ClockChange, Pick, Target};
use crate::flight::InFlight;
use crate::id::{MsgId, ProcessId};
use crate::links::{Direction, Links};
use crate::network::Change;
use crate::process::{OpOf, Protocol};
use crate::refused::Refused;
use crate::time::Span;

/// An action of which every part is known to exist.
pub(super) enum ResolvedAction {
    Cut { sides: Vec<Vec<ProcessId>>, links: Vec<Direction> },
    Heal { links: Vec<Direction> },
    Shape { links: Vec<Direction>, change: Option<Change> },
    Drop(MsgId),
    Delay(MsgId, Span),
    Duplicate(MsgId),
    Crash { who: ProcessId, kept: u32 },
    Restart(ProcessId),
    Wipe(ProcessId),
    SetFsync { who: ProcessId, lies: bool },
    Pause(ProcessId),
    Resume(ProcessId),
    Slow { who: ProcessId, times: u16 },
    SetClock { who: ProcessId, change: ClockChange },
    Expire { who: ProcessId, place: usize },
    Request(ProcessId),
}

impl<P: Protocol> World<P> {
    /// Finds out whom an action means and whether it can be done.
    pub(super) fn resolve(&self, setup: &Setup<P>, action: &Action<OpOf<P>>) -> Result<ResolvedAction, Refused> {
        let find = |target: &Target| self.find(setup, target);
        let resolver = Resolver {
            links: &self.links,
            find: &find,
            machine: &|who| self.machine(who),
            in_flight: &|| self.envelopes(),
            is_in_flight: &|id| self.in_flight.get(id).is_some(),
        };
        match action {
            Action::Partition { groups } => resolver.partition(groups, true),
            Action::PartitionOneWay { groups } => resolver.partition(groups, false),
            Action::Isolate(target) => resolver.isolate(target),
            Action::Cut { from, to, both } => resolver.cut(from, to, *both),
            Action::Heal { from, to, both } => resolver.heal(from, to, *both),
            Action::HealAll => resolver.heal_all(),
            Action::Shape { from, to, both, change } => resolver.shape(from.as_ref(), to.as_ref(), *both, *change),
            Action::DropMessage(pick) => resolver.pick(pick).map(ResolvedAction::Drop),
            Action::DelayMessage { pick, by } => resolver.pick(pick).map(|id| ResolvedAction::Delay(id, *by)),
            Action::DuplicateMessage(pick) => resolver.pick(pick).map(ResolvedAction::Duplicate),
            Action::Crash(target) => resolver.crash(target, 0),
            Action::CrashTorn { who, kept } => resolver.crash(who, *kept),
            Action::Restart(target) => resolver.down(target).map(ResolvedAction::Restart),
            Action::Wipe(target) => resolver.down(target).map(ResolvedAction::Wipe),
            Action::SetFsync { who, lies } => resolver.set_fsync(who, *lies),
            Action::Pause(target) => resolver.pause(target),
            Action::Resume(target) => resolver.resume(target),
            Action::Slow { who, times } => resolver.slow(who, *times),
            Action::SetClock { who, change } => resolver.set_clock(who, *change),
            Action::Expire { who, timer } => self.expiry(find(who)?, timer),
            Action::Request { to, op } => {
                P::meant(op, &find).and_then(|_| resolver.running(to)).map(ResolvedAction::Request)
            }
        }
    }

    pub(super) fn find(&self, setup: &Setup<P>, target: &Target) -> Result<ProcessId, Refused> {
        match target {
            Target::Process(id) if id.index() < self.processes.len() => Ok(*id),
            Target::Process(id) => Err(Refused::NoSuchProcess(*id)),
            Target::Role { role, nth } => {
                let found =
                    setup.protocol.find(role, *nth, &self.processes).filter(|id| id.index() < self.processes.len());
                found.ok_or_else(|| Refused::NobodyPlays { role: role.clone(), nth: *nth })
            }
        }
    }

    fn machine(&self, who: ProcessId) -> Machine {
        Machine {
            is_up: self.process(who).is_some(),
            is_paused: self.is_paused(who),
            fsync_lies: self.lies(who),
            slowness: self.slowness(who),
            drift_ppm: self.drift(who),
            unsynced_writes: self.unsynced(who).len(),
        }
    }

    fn envelopes(&self) -> Vec<Envelope> {
        let mut envelopes = Vec::new();
        for &InFlight { id, from, to, ref message, .. } in self.in_flight.iter() {
            envelopes.push(Envelope { id, from, to, kind: P::kind(message) });
        }
        envelopes
    }

    fn expiry(&self, who: ProcessId, word: &str) -> Result<ResolvedAction, Refused> {
        let timer = P::timer_named(word).ok_or_else(|| Refused::NoSuchTimer(word.to_owned()))?;
        self.process(who).ok_or(Refused::Down(who))?;
        let slot = &self.slots[who.index()];
        let set = slot.timer_place(timer).filter(|&place| slot.timers[place].armed.is_some());
        let place = set.ok_or_else(|| Refused::TimerNotSet { who, timer: word.to_owned() })?;
        Ok(ResolvedAction::Expire { who, place })
    }
}

/// The state of a process that decides which faults are possible.
struct Machine {
    is_up: bool,
    is_paused: bool,
    fsync_lies: bool,
    slowness: u16,
    drift_ppm: i32,
    unsynced_writes: usize,
}

/// A message in flight, without its content.
struct Envelope {
    id: MsgId,
    from: ProcessId,
    to: ProcessId,
    kind: &'static str,
}

/// The rules for faults. It isn't generic, so they are compiled once for all protocols.
struct Resolver<'a> {
    links: &'a Links,
    find: &'a dyn Fn(&Target) -> Result<ProcessId, Refused>,
    machine: &'a dyn Fn(ProcessId) -> Machine,
    in_flight: &'a dyn Fn() -> Vec<Envelope>,
    is_in_flight: &'a dyn Fn(MsgId) -> bool,
}

impl Resolver<'_> {
    fn running(&self, target: &Target) -> Result<ProcessId, Refused> {
        let who = (self.find)(target)?;
        if (self.machine)(who).is_up { Ok(who) } else { Err(Refused::Down(who)) }
    }

    fn down(&self, target: &Target) -> Result<ProcessId, Refused> {
        let who = (self.find)(target)?;
        if (self.machine)(who).is_up { Err(Refused::Up(who)) } else { Ok(who) }
    }

    fn crash(&self, target: &Target, kept: u32) -> Result<ResolvedAction, Refused> {
        let who = self.running(target)?;
        let unsynced = u32::try_from((self.machine)(who).unsynced_writes).unwrap_or(u32::MAX);
        Ok(ResolvedAction::Crash { who, kept: unsynced.min(kept) })
    }

    fn pause(&self, target: &Target) -> Result<ResolvedAction, Refused> {
        let who = self.running(target)?;
        if (self.machine)(who).is_paused { Err(Refused::Paused(who)) } else { Ok(ResolvedAction::Pause(who)) }
    }

    fn resume(&self, target: &Target) -> Result<ResolvedAction, Refused> {
        let who = self.running(target)?;
        if (self.machine)(who).is_paused { Ok(ResolvedAction::Resume(who)) } else { Err(Refused::NotPaused(who)) }
    }

    fn set_fsync(&self, target: &Target, lies: bool) -> Result<ResolvedAction, Refused> {
        let who = (self.find)(target)?;
        Self::change(who, (self.machine)(who).fsync_lies, lies).map(|()| ResolvedAction::SetFsync { who, lies })
    }

    fn slow(&self, target: &Target, times: u16) -> Result<ResolvedAction, Refused> {
        let who = (self.find)(target)?;
        Self::change(who, (self.machine)(who).slowness, times).map(|()| ResolvedAction::Slow { who, times })
    }

    fn set_clock(&self, target: &Target, change: ClockChange) -> Result<ResolvedAction, Refused> {
        let who = (self.find)(target)?;
        match change {
            ClockChange::Step(by) if by.unsigned_abs() > STEP_MAX.unsigned_abs() => Err(Refused::TooFarAStep(by)),
            ClockChange::Drift(ppm) if ppm.unsigned_abs() > DRIFT_MAX.unsigned_abs() => Err(Refused::TooMuchDrift(ppm)),
            ClockChange::Step(by) => Self::change(who, 0, by),
            ClockChange::Drift(ppm) => Self::change(who, (self.machine)(who).drift_ppm, ppm),
        }
        .map(|()| ResolvedAction::SetClock { who, change })
    }

    /// Refuses what would change nothing.
    fn change<T: PartialEq + Copy>(who: ProcessId, is: T, will_be: T) -> Result<(), Refused> {
        if is == will_be { Err(Refused::AsItIs(who)) } else { Ok(()) }
    }

    /// The message that is meant.
    fn pick(&self, pick: &Pick) -> Result<MsgId, Refused> {
        match pick {
            &Pick::Id(id) => (self.is_in_flight)(id).then_some(id).ok_or(Refused::NoSuchMessage(id)),
            Pick::Fitting { kind, from, to, nth } => {
                let (from, to) = (self.find_some(from.as_ref())?, self.find_some(to.as_ref())?);
                let mut fitting = (self.in_flight)().into_iter().filter(|flight| {
                    from.is_none_or(|from| from == flight.from)
                        && to.is_none_or(|to| to == flight.to)
                        && kind.as_deref().is_none_or(|kind| kind == flight.kind)
                });
                let found = fitting.nth(usize::from(*nth));
                found.map(|flight| flight.id).ok_or(Refused::NoMessageFits { nth: *nth })
            }
        }
    }

    /// The links that a shaping means, in order.
    fn shape(
        &self,
        from: Option<&Target>,
        to: Option<&Target>,
        both: bool,
        change: Option<Change>,
    ) -> Result<ResolvedAction, Refused> {
        let (from, to) = (self.find_some(from)?, self.find_some(to)?);
        let fits = |a, b| from.is_none_or(|from| from == a) && to.is_none_or(|to| to == b);
        let pairs = self.ids().flat_map(|a| self.ids().map(move |b| (a, b)));
        let meant = pairs.filter(|&(a, b)| self.links.exists(a, b) && (fits(a, b) || both && fits(b, a)));
        let links: Vec<Direction> = meant.collect();
        if links.is_empty() {
            return Err(Refused::NothingToShape);
        }
        if !links.iter().all(|&link| self.links.changed(link, change).is_possible()) {
            return Err(Refused::ImpossibleQuality);
        }
        Ok(ResolvedAction::Shape { links, change })
    }

    fn find_some(&self, target: Option<&Target>) -> Result<Option<ProcessId>, Refused> {
        target.map(self.find).transpose()
    }

    fn ids(&self) -> impl ExactSizeIterator<Item = ProcessId> + use<> {
        (0..self.links.population()).map(ProcessId)
    }

    fn cut(&self, from: &Target, to: &Target, both: bool) -> Result<ResolvedAction, Refused> {
        let (from, to) = ((self.find)(from)?, (self.find)(to)?);
        let (sides, links) = (vec![vec![from], vec![to]], self.directions(from, to, both, false)?);
        if links.is_empty() { Err(Refused::NothingToCut) } else { Ok(ResolvedAction::Cut { sides, links }) }
    }

    fn heal(&self, from: &Target, to: &Target, both: bool) -> Result<ResolvedAction, Refused> {
        let links = self.directions((self.find)(from)?, (self.find)(to)?, both, true)?;
        if links.is_empty() { Err(Refused::NothingToHeal) } else { Ok(ResolvedAction::Heal { links }) }
    }

    fn heal_all(&self) -> Result<ResolvedAction, Refused> {
        let links: Vec<_> = self.links.cuts().iter().flat_map(|cut| cut.links.iter().copied()).collect();
        if links.is_empty() { Err(Refused::NothingToHeal) } else { Ok(ResolvedAction::Heal { links }) }
    }

    /// The directions of a link that are cut, or those that are whole.
    fn directions(&self, from: ProcessId, to: ProcessId, both: bool, cut: bool) -> Result<Vec<Direction>, Refused> {
        if !self.links.exists(from, to) {
            return Err(Refused::NoLink(from, to));
        }
        let directions = [Some((from, to)), both.then_some((to, from))];
        Ok(directions.into_iter().flatten().filter(|&(a, b)| self.links.cut_by(a, b).is_some() == cut).collect())
    }

    fn partition(&self, groups: &[Vec<Target>], both: bool) -> Result<ResolvedAction, Refused> {
        let sides = groups.iter().map(|group| group.iter().map(self.find).collect());
        self.separate(sides.collect::<Result<_, _>>()?, both)
    }

    fn isolate(&self, target: &Target) -> Result<ResolvedAction, Refused> {
        let alone = (self.find)(target)?;
        self.separate(vec![vec![alone], self.ids().filter(|&id| id != alone).collect()], true)
    }

    /// Cuts the working links from each side to the later sides, and with `both` also the way back.
    fn separate(&self, sides: Vec<Vec<ProcessId>>, both: bool) -> Result<ResolvedAction, Refused> {
        let mut side_of = vec![None; self.ids().len()];
        for (number, side) in sides.iter().enumerate() {
            for &who in side {
                if side_of[who.index()].replace(number).is_some_and(|other| other != number) {
                    return Err(Refused::OnTwoSides(who));
                }
            }
        }
        if sides.iter().filter(|side| !side.is_empty()).count() < 2 {
            return Err(Refused::TooFewSides);
        }
        let is_apart = |a: ProcessId, b: ProcessId| match (side_of[a.index()], side_of[b.index()]) {
            (Some(a), Some(b)) => a < b || both && a > b,
            _ => false,
        };
        let whole = |a, b| self.links.exists(a, b) && self.links.cut_by(a, b).is_none();
        let pairs = self.ids().flat_map(|a| self.ids().map(move |b| (a, b)));
        let links: Vec<_> = pairs.filter(|&(a, b)| is_apart(a, b) && whole(a, b)).collect();
        if links.is_empty() { Err(Refused::NothingToCut) } else { Ok(ResolvedAction::Cut { sides, links }) }
    }
}
