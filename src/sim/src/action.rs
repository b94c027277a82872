//! Actions: the only way in which anything from outside enters a run. They are recorded with their time.

use serde::{Deserialize, Serialize};

use crate::id::{MsgId, ProcessId};
use crate::network::Change;
use crate::time::{Span, Time};

/// Who acted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum By {
    /// The scenario's own script.
    Lesson,
    /// The person at the lab.
    Reader,
}

/// Whom an action means: a process by name, or by the part that it plays at that moment.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Target {
    /// This process.
    Process(ProcessId),
    /// The `nth` process (from 0, in the order of ids) that plays this role when the action happens.
    /// The protocol says what its roles are ([`crate::Protocol::find`]).
    Role {
        /// The protocol's word, such as `leader`.
        role: String,
        /// Which of them, from 0.
        nth: u8,
    },
}

impl From<ProcessId> for Target {
    fn from(id: ProcessId) -> Self {
        Self::Process(id)
    }
}

/// Something done to the run from outside. `Op` is what the protocol's clients can be asked.
///
/// Share links number the variants in order, so a new one goes last.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Action<Op> {
    /// Cut every link between processes of different groups, in both directions, as one cut.
    /// A process in no group keeps its links.
    Partition {
        /// The sides of the cut; at least two.
        groups: Vec<Vec<Target>>,
    },
    /// Cut this process off from all others.
    Isolate(Target),
    /// Cut one link; only the direction `from` to `to` if `both` is false.
    Cut {
        /// One end: the sender, if only one direction is cut.
        from: Target,
        /// The other end.
        to: Target,
        /// Whether the way back is cut too.
        both: bool,
    },
    /// Mend one link; only the direction `from` to `to` if `both` is false.
    Heal {
        /// One end.
        from: Target,
        /// The other end.
        to: Target,
        /// Whether the way back is mended too.
        both: bool,
    },
    /// Mend every link.
    HealAll,
    /// Stop a process: what it fsynced stays, the rest of its disk and all its memory is lost.
    Crash(Target),
    /// Start a crashed process again from its disk.
    Restart(Target),
    /// Ask a process (usually a client) to do something.
    Request {
        /// Who is asked.
        to: Target,
        /// What it is asked for.
        op: Op,
    },
    /// Cut every link from a process of one group to a process of a later group; the ways back stay whole.
    PartitionOneWay {
        /// The sides of the cut; at least two.
        groups: Vec<Vec<Target>>,
    },
    /// Change how links treat what is sent over them from now on: traffic shaping.
    Shape {
        /// The sender, or everybody.
        from: Option<Target>,
        /// The receiver, or everybody.
        to: Option<Target>,
        /// Whether the ways back are shaped too.
        both: bool,
        /// What changes; `None` for all as the scenario has it.
        change: Option<Change>,
    },
    /// Lose one message that is on its way.
    DropMessage(Pick),
    /// Let one message that is on its way arrive later.
    DelayMessage {
        /// Which.
        pick: Pick,
        /// How much later than it would.
        by: Span,
    },
    /// Let one message that is on its way arrive once more, after a latency of its own, drawn at this moment.
    DuplicateMessage(Pick),
    /// Stop a process in the middle of writing: the first `kept` of its writes that were not fsynced are on its
    /// disk all the same, the rest is lost.
    CrashTorn {
        /// Who.
        who: Target,
        /// How many of these writes stay, oldest first.
        kept: u32,
    },
    /// Empty the disk of a process that is down.
    Wipe(Target),
    /// From now on a process's fsync does nothing and says that it did (`lies`), or works again. A restart keeps that.
    SetFsync {
        /// Whose.
        who: Target,
        /// Whether it lies.
        lies: bool,
    },
    /// Stall a process, as a long garbage collection does: it keeps its memory, and takes no step. What arrives
    /// waits for it, and its timers run out late. A crash ends the stall, and loses what waited.
    Pause(Target),
    /// Let a stalled process go on: it takes what has waited for it, in order.
    Resume(Target),
    /// Make a process slow: it handles one input at a time, and each takes `times` × [`crate::world::WORK`].
    /// 0 for as fast as at first. Work that it is at begins anew at the new speed. A restart keeps that.
    Slow {
        /// Who.
        who: Target,
        /// The time for each input. `WORK` is 1 ms, so this counts milliseconds.
        times: u16,
    },
    /// Change a process's clock.
    SetClock {
        /// Whose.
        who: Target,
        /// How.
        change: ClockChange,
    },
    /// Let a timer of a process run out now.
    Expire {
        /// Whose.
        who: Target,
        /// The protocol's word for the timer ([`crate::Protocol::timer_named`]).
        timer: String,
    },
}

impl<Op> Action<Op> {
    /// Whether it is a fault, as opposed to a repair or a request.
    pub fn does_harm(&self) -> bool {
        match self {
            Self::Partition { .. }
            | Self::PartitionOneWay { .. }
            | Self::Isolate(_)
            | Self::Cut { .. }
            | Self::DropMessage(_)
            | Self::DelayMessage { .. }
            | Self::DuplicateMessage(_)
            | Self::Crash(_)
            | Self::CrashTorn { .. }
            | Self::Wipe(_)
            | Self::Pause(_)
            | Self::Expire { .. } => true,
            Self::Shape { change, .. } => change.is_some(),
            Self::SetFsync { lies, .. } => *lies,
            Self::Slow { times, .. } => *times > 0,
            Self::SetClock { change, .. } => *change != ClockChange::Drift(0),
            Self::Heal { .. } | Self::HealAll | Self::Restart(_) | Self::Resume(_) | Self::Request { .. } => false,
        }
    }

    /// Whether nothing of it is left to repair after the `later` actions. A fault that names a role has to be repaired
    /// on all `servers`, because any of them may have had that role.
    pub fn is_repaired_by(&self, later: &[Scheduled<Op>], servers: u8) -> bool
    where
        Op: PartialEq,
    {
        let done = |repair: Self| later.iter().any(|scheduled| scheduled.action == repair);
        let each = |who: &Target, repair: fn(Target) -> Self| match who {
            Target::Process(_) => done(repair(who.clone())),
            Target::Role { .. } => (0..servers).all(|id| done(repair(ProcessId(id).into()))),
        };
        match self {
            Self::Partition { .. } | Self::PartitionOneWay { .. } | Self::Isolate(_) => done(Self::HealAll),
            Self::Cut { from, to, both } => {
                let healed = |both| done(Self::Heal { from: from.clone(), to: to.clone(), both });
                done(Self::HealAll) || healed(*both) || healed(true)
            }
            Self::Crash(who) | Self::CrashTorn { who, .. } | Self::Wipe(who) => each(who, Self::Restart),
            Self::SetFsync { who, lies } => !lies || each(who, |who| Self::SetFsync { who, lies: false }),
            Self::Pause(who) => each(who, Self::Resume),
            Self::Slow { who, times } => *times == 0 || each(who, |who| Self::Slow { who, times: 0 }),
            Self::SetClock { change: ClockChange::Drift(0) | ClockChange::Step(_), .. } => true,
            Self::SetClock { who, .. } => each(who, |who| Self::SetClock { who, change: ClockChange::Drift(0) }),
            Self::Shape { from, to, both, change: Some(_) } => {
                let undone = |from, to, both| done(Self::Shape { from, to, both, change: None });
                undone(None, None, false) || undone(None, None, true) || undone(from.clone(), to.clone(), *both)
            }
            Self::Heal { .. } | Self::HealAll | Self::Restart(_) | Self::Resume(_) | Self::Request { .. } => true,
            Self::DropMessage(_) | Self::DelayMessage { .. } | Self::DuplicateMessage(_) => true,
            Self::Shape { change: None, .. } | Self::Expire { .. } => true,
        }
    }

    /// What it acts on. Processes named inside a request's `Op` are not included.
    pub fn targets(&self) -> Targets<'_> {
        match self {
            Self::Partition { groups } | Self::PartitionOneWay { groups } => Targets::Sides(groups),
            Self::Cut { from, to, .. } | Self::Heal { from, to, .. } => Targets::Links(Some(from), Some(to)),
            Self::Shape { from, to, .. } => Targets::Links(from.as_ref(), to.as_ref()),
            Self::HealAll => Targets::Links(None, None),
            Self::DropMessage(pick) | Self::DelayMessage { pick, .. } | Self::DuplicateMessage(pick) => {
                Targets::Message(pick)
            }
            Self::Isolate(who)
            | Self::Crash(who)
            | Self::Restart(who)
            | Self::CrashTorn { who, .. }
            | Self::Wipe(who)
            | Self::SetFsync { who, .. }
            | Self::Pause(who)
            | Self::Resume(who)
            | Self::Slow { who, .. }
            | Self::SetClock { who, .. }
            | Self::Expire { who, .. }
            | Self::Request { to: who, .. } => Targets::Process(who),
        }
    }

    /// Replaces each target by `map`, and a request's operation by `map_op`. Returns `None` if either does, except that
    /// a partition only loses that member as long as two sides remain.
    pub fn map_targets(
        mut self,
        map: impl Fn(&Target) -> Option<Target>,
        map_op: impl Fn(&Op) -> Option<Op>,
    ) -> Option<Self> {
        match &mut self {
            Self::Partition { groups } | Self::PartitionOneWay { groups } => {
                *groups = groups.iter().map(|group| group.iter().filter_map(&map).collect()).collect();
                groups.retain(|group| !group.is_empty());
                return (groups.len() >= 2).then_some(self);
            }
            Self::Cut { from, to, .. } | Self::Heal { from, to, .. } => (*from, *to) = (map(from)?, map(to)?),
            Self::Shape { from, to, .. }
            | Self::DropMessage(Pick::Fitting { from, to, .. })
            | Self::DelayMessage { pick: Pick::Fitting { from, to, .. }, .. }
            | Self::DuplicateMessage(Pick::Fitting { from, to, .. }) => {
                for end in from.iter_mut().chain(to) {
                    *end = map(end)?;
                }
            }
            Self::HealAll | Self::DropMessage(_) | Self::DelayMessage { .. } | Self::DuplicateMessage(_) => {}
            Self::Request { to, op } => (*to, *op) = (map(to)?, map_op(op)?),
            Self::Isolate(who)
            | Self::Crash(who)
            | Self::Restart(who)
            | Self::CrashTorn { who, .. }
            | Self::Wipe(who)
            | Self::SetFsync { who, .. }
            | Self::Pause(who)
            | Self::Resume(who)
            | Self::Slow { who, .. }
            | Self::SetClock { who, .. }
            | Self::Expire { who, .. } => *who = map(who)?,
        }
        Some(self)
    }
}

/// What an action acts on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Targets<'a> {
    /// One process.
    Process(&'a Target),
    /// Links, by sender and receiver; `None` matches any process.
    Links(Option<&'a Target>, Option<&'a Target>),
    /// The sides of a partition.
    Sides(&'a [Vec<Target>]),
    /// A message in flight.
    Message(&'a Pick),
}

/// A message that is on its way.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Pick {
    /// This one.
    Id(MsgId),
    /// Of those that fit, the `nth` (from 0) in the order of sending.
    Fitting {
        /// The protocol's word for its kind ([`crate::Protocol::kind`]), or any.
        kind: Option<String>,
        /// Its sender, or anybody.
        from: Option<Target>,
        /// Its receiver, or anybody.
        to: Option<Target>,
        /// Which of them, from 0.
        nth: u8,
    },
}

/// A change of a process's clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum ClockChange {
    /// Its time of day jumps by so many µs, ahead or back. Timers, which measure spans, do not notice.
    Step(i64),
    /// From now on it gains so many µs a second (loses, if negative): parts per million. Timers notice.
    Drift(i32),
}

/// An action with its time and its author.
///
/// What the lesson does at a moment happens before anything else of that moment. What the reader does
/// happens after everything else of it, because the reader has seen it. So a run's script in order of
/// (time, author) says without doubt what happened when, and a reader's actions can be moved into
/// another run's script and mean the same there.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Scheduled<Op> {
    /// When.
    pub at: Time,
    /// Who.
    pub by: By,
    /// What.
    pub action: Action<Op>,
}
