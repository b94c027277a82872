//! What a reader can choose about an attack.

use core::ops::Range;

use check::history::Level;
use check::hunt::{Judge, Kind, Mix, Options};
use model::Op;
use registry::Scenario;
use serde::{Deserialize, Serialize};
use sim::Action;

/// The numbers of runs that the page offers.
pub const RUN_COUNTS: [u32; 2] = [200, 2_000];

/// Kinds of fault that readers switch together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FaultGroup {
    Crashes,
    Cuts,
    Pauses,
    Messages,
    Clocks,
    Commands,
    Disks,
}

impl FaultGroup {
    /// Every group.
    pub const ALL: [Self; 7] =
        [Self::Crashes, Self::Cuts, Self::Pauses, Self::Messages, Self::Clocks, Self::Commands, Self::Disks];

    /// Returns its word in a lesson's control.
    pub const fn word(self) -> &'static str {
        ["crashes", "cuts", "pauses", "messages", "clocks", "commands", "disks"][self as usize]
    }

    /// Returns its name in the page.
    pub const fn label(self) -> &'static str {
        ["crashes", "cuts", "pauses", "lost or late messages", "clock faults", "operator commands", "lost disks"]
            [self as usize]
    }

    const fn kinds(self) -> &'static [Kind] {
        match self {
            Self::Crashes => &[Kind::Crash, Kind::Torn],
            Self::Cuts => &[Kind::Cut, Kind::Partition, Kind::PartitionOneWay, Kind::Isolate],
            Self::Pauses => &[Kind::Pause, Kind::Slow],
            Self::Messages => &[Kind::Shape, Kind::Drop, Kind::Delay, Kind::Duplicate],
            Self::Clocks => &[Kind::Drift, Kind::Step, Kind::Expire],
            Self::Commands => &[Kind::Transfer, Kind::Members, Kind::Compact],
            Self::Disks => &[Kind::Wipe, Kind::Lie],
        }
    }

    /// Returns the group of an action that isn't a repair; `None` for a client's request.
    pub(super) const fn of(action: &Action<Op>) -> Option<Self> {
        Some(match action {
            Action::Crash(_) | Action::CrashTorn { .. } | Action::Restart(_) => Self::Crashes,
            Action::Partition { .. } | Action::PartitionOneWay { .. } | Action::Isolate(_) => Self::Cuts,
            Action::Cut { .. } | Action::Heal { .. } | Action::HealAll => Self::Cuts,
            Action::Pause(_) | Action::Resume(_) | Action::Slow { .. } => Self::Pauses,
            Action::Shape { .. } | Action::DropMessage(_) => Self::Messages,
            Action::DelayMessage { .. } | Action::DuplicateMessage(_) => Self::Messages,
            Action::SetClock { .. } | Action::Expire { .. } => Self::Clocks,
            Action::Wipe(_) | Action::SetFsync { .. } => Self::Disks,
            Action::Request { op: Op::Admin(_), .. } => Self::Commands,
            Action::Request { .. } => return None,
        })
    }
}

/// An attack. Runs are numbered by their seeds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Plan {
    /// The first seed.
    pub first_seed: u32,
    /// The number of runs.
    pub runs: u32,
    /// The faults, besides which every run has random requests.
    pub faults: Vec<FaultGroup>,
    /// Whether the clients' history has to be linearizable, besides the lab's promises.
    pub judges_clients: bool,
}

/// Everything but lost disks, which few protocols claim to survive.
impl Default for Plan {
    fn default() -> Self {
        let faults = FaultGroup::ALL.into_iter().filter(|group| *group != FaultGroup::Disks).collect();
        Self { first_seed: 1, runs: RUN_COUNTS[0], faults, judges_clients: false }
    }
}

impl Plan {
    /// Returns the seeds.
    pub const fn seeds(&self) -> Range<u32> {
        self.first_seed..self.first_seed.saturating_add(self.runs)
    }

    fn kinds(&self) -> impl Iterator<Item = Kind> {
        Kind::all()
            .filter(|kind| *kind == Kind::Request || self.faults.iter().any(|group| group.kinds().contains(kind)))
    }

    pub(super) fn options(&self, target: &Scenario) -> Options {
        let judge = Judge { consistency: self.judges_clients.then_some(Level::Linearizable), ..Judge::default() };
        Options { mix: Mix::of(self.kinds()), until: target.until, judge, ..Options::default() }
    }

    /// Returns the flags with which `cutset hunt` tries the same runs.
    pub fn hunt_flags(&self) -> String {
        let Range { start, end } = self.seeds();
        let kinds = self.kinds().map(Kind::word).collect::<Vec<_>>().join(",");
        let judge = if self.judges_clients { " --consistency linearizable" } else { "" };
        format!("--attack --seeds {start}..{end} --kinds {kinds}{judge}")
    }
}

/// An attack that a lesson's text starts, on its lab as the lesson has it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Preset {
    /// The attack.
    pub plan: Plan,
    /// The settings that are changed first, each as its key and its value.
    pub settings: Vec<(String, String)>,
}
