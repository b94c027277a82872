//! The options that a reader can choose for an attack.

use core::ops::Range;

use check::history::Level;
use check::hunt::{Judge, Kind, Mix, Options};
use model::Op;
use registry::Scenario;
use serde::{Deserialize, Serialize};
use sim::Action;

/// The attack sizes that the page offers.
pub const RUN_COUNTS: [u32; 2] = [200, 2_000];

/// Kinds of fault that readers switch on and off together.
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
    pub const ALL: [Self; 7] =
        [Self::Crashes, Self::Cuts, Self::Pauses, Self::Messages, Self::Clocks, Self::Commands, Self::Disks];

    /// Returns the group's name in lesson and lab files.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Crashes => "crashes",
            Self::Cuts => "cuts",
            Self::Pauses => "pauses",
            Self::Messages => "messages",
            Self::Clocks => "clocks",
            Self::Commands => "commands",
            Self::Disks => "disks",
        }
    }

    /// Returns the name shown to readers.
    pub const fn label(self) -> &'static str {
        match self {
            Self::Crashes => "crashes",
            Self::Cuts => "cuts",
            Self::Pauses => "pauses",
            Self::Messages => "lost or late messages",
            Self::Clocks => "clock faults",
            Self::Commands => "operator commands",
            Self::Disks => "lost disks",
        }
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

    /// Returns `None` for a client's request.
    pub(super) const fn from_action(action: &Action<Op>) -> Option<Self> {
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

/// The runs that an attack tries. A run's number is its seed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Plan {
    pub first_seed: u32,
    pub runs: u32,
    /// The faults to inject. Random client requests are always added.
    pub faults: Vec<FaultGroup>,
    /// Whether the clients' history is checked too, in addition to the lab's promises.
    pub judges_clients: bool,
}

/// Injects every fault except lost disks, which few protocols claim to survive.
impl Default for Plan {
    fn default() -> Self {
        let faults = FaultGroup::ALL.into_iter().filter(|group| *group != FaultGroup::Disks).collect();
        Self { first_seed: 1, runs: RUN_COUNTS[0], faults, judges_clients: false }
    }
}

impl Plan {
    pub const fn seeds(&self) -> Range<u32> {
        self.first_seed..self.first_seed.saturating_add(self.runs)
    }

    fn kinds(&self) -> impl Iterator<Item = Kind> {
        Kind::all()
            .filter(|kind| *kind == Kind::Request || self.faults.iter().any(|group| group.kinds().contains(kind)))
    }

    pub(super) fn hunt_options(&self, scenario: &Scenario) -> Options {
        let checker = Judge { consistency: self.judges_clients.then_some(Level::Linearizable), ..Judge::default() };
        Options { mix: Mix::of(self.kinds()), until: scenario.until, judge: checker, ..Options::default() }
    }

    /// Returns the flags that make `cutset hunt` try the same runs.
    pub fn hunt_flags(&self) -> String {
        let Range { start, end } = self.seeds();
        let kinds = self.kinds().map(Kind::word).collect::<Vec<_>>().join(",");
        let consistency_flag = if self.judges_clients { " --consistency linearizable" } else { "" };
        format!("--attack --seeds {start}..{end} --kinds {kinds}{consistency_flag}")
    }
}

/// An attack started by a button in a lesson's text. It ignores the reader's changes to the lab.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Preset {
    pub plan: Plan,
    /// Settings to apply before the attack, as keys and values.
    pub settings: Vec<(String, String)>,
}
