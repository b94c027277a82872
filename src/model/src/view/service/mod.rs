//! Whether a system still does its job: for whom, since when, and why not.

mod disruption;
mod news;
mod obstacle;

use serde::{Deserialize, Serialize};
use sim::{EventId, OpId, ProcessId, Span, Time};

pub use self::disruption::Disruption;
pub use self::news::{PartialOutage, ServiceNews};
pub use self::obstacle::{Absence, Headcount, Hitch, MonitorTrouble, Obstacle, Population, Support, Trouble};
use crate::collections::members::Members;
use crate::op::Op;

/// The most reasons that an outage keeps after its first.
const LATER_REASONS_MAX: usize = 8;

/// The state of a system's service at one moment, and what has happened to it until then.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Service {
    /// For each operation, the fact about the whole system, and then one for each client that uses it.
    pub facts: Vec<ServiceFact>,
    /// In order of their start, for each operation and client.
    pub outages: Vec<Outage>,
    /// The times in which an operation didn't work for some of the data, or for all of it.
    pub partial_outages: Vec<Outage>,
    /// In the order of the writes.
    pub losses: Vec<Loss>,
    /// The processes that aren't clients.
    pub servers: Members,
    /// The machines that follow its data without being its clients, and get no updates although it works.
    pub left_behind: Members,
    /// The clients that haven't sent a request yet.
    pub silent_clients: Vec<ProcessId>,
}

/// Something that a system does for its users.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Operation {
    Writes,
    /// In the default mode.
    Reads,
    /// Whatever its clients ask for.
    Requests,
    /// Work under a lock.
    Payouts,
    /// Work on the records of a log.
    Processing,
    /// Just being up.
    Uptime,
    /// Knowing who is alive.
    Membership,
}

/// How one operation fares, for one client or for the system as a whole.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServiceFact {
    pub operation: Operation,
    /// `None` for the whole system, which has stopped only if it serves none of its clients.
    pub client: Option<ProcessId>,
    pub state: ServiceState,
    /// The time at which it last stopped or resumed, if that is known.
    pub since: Option<Time>,
    pub obstacle: Option<Obstacle>,
    /// The other machines whose absence stops a share of it. If the protocol can't tell how much each machine matters,
    /// they are all that are down or paused, and a few that are cut off.
    pub also_absent: Vec<Absence>,
    /// Whether the obstacle explains the trouble by itself, so that those machines may not matter at all.
    pub has_single_cause: bool,
    pub support: Option<Support>,
    /// The keys in use for which it has stopped, if it hasn't for all keys.
    pub stopped_keys: Vec<String>,
    pub seen: Seen,
    /// Whether an interruption will end only after the run does.
    pub outlasts_run: bool,
    /// Whether it is only for a slow machine or a bad link that the protocol can't tell.
    pub is_impaired: bool,
    /// Whether the scenario has such requests, from this client if the fact is about one.
    pub is_in_use: bool,
}

/// What will become of a request, if nobody does anything more to the system.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum ServiceState {
    Working,
    Degraded {
        /// From 1 to 99.
        percent_working: u8,
        of: Whole,
    },
    /// It will recover by itself.
    Interrupted,
    /// It won't work until something is repaired.
    Stopped,
    /// The protocol can't tell, so only [`ServiceFact::seen`] is known.
    Unknown,
}

/// What a degraded service has a share of.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Whole {
    Keys,
    Partitions,
    Time,
    Requests,
    Nodes,
}

/// How the latest requests have fared.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Seen {
    /// An answer such as "sold out" counts too.
    pub succeeded: u32,
    pub refused: u32,
    /// Under load, it includes answers that came too late.
    pub timed_out: u32,
    /// Under load, how many more requests have begun than ended, if they are piling up.
    pub piled_up: u32,
    /// Under load, the requests that are under way.
    #[serde(skip)]
    pub waiting: u32,
    /// Under load, whether requests from before the latest repair are all that has failed, or are still waiting.
    #[serde(skip)]
    pub has_leftovers: bool,
    /// Whether the last few of these requests have all succeeded.
    #[serde(skip)]
    pub is_recovering: bool,
    /// Whether a client's latest request has failed, even if that was before the time in question.
    #[serde(skip)]
    pub has_last_failed: bool,
    /// The requests before these that were refused or timed out.
    pub earlier_failures: u32,
    /// The time that the counts cover, if requests are too many to look at one by one.
    pub period: Option<Span>,
    /// The age of the oldest request that should have had its answer by now.
    pub overdue: Option<Span>,
    /// Whether a request that began after the oldest slow one has succeeded.
    #[serde(skip)]
    pub is_overtaken: bool,
    /// The requests that began before the time in question, and have succeeded in it. They aren't among the others.
    #[serde(skip)]
    pub carried_over: u32,
    /// Whether any request is under way.
    pub has_pending: bool,
    /// Whether a client is waiting for a server that can't serve it, and will try another.
    pub is_searching: bool,
    /// The end of the latest of these requests that failed.
    #[serde(skip)]
    pub latest_failure: Option<EventId>,
}

/// A time in which an operation didn't work at all.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outage {
    pub operation: Operation,
    /// `None` if it worked for nobody.
    pub client: Option<ProcessId>,
    pub from: Time,
    /// `None` while it lasts.
    pub to: Option<Time>,
    /// The reason at its start.
    pub obstacle: Option<Obstacle>,
    /// The other machines whose absence stopped a share of it then.
    pub also_absent: Vec<Absence>,
    /// What has kept it going since, in order.
    pub later_reasons: Vec<Reason>,
    /// The server that led until it began.
    pub former_leader: Option<ProcessId>,
    /// The server whose election or promotion ended it.
    pub new_leader: Option<ProcessId>,
    /// That election, or the repair that ended it.
    pub ended_by: Option<EventId>,
    /// Whether it is only the time that the system takes to start.
    pub is_startup: bool,
}

/// All that is in the way of an operation at one time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    pub obstacle: Obstacle,
    pub also_absent: Vec<Absence>,
    pub at: Time,
}

/// A write that a server once had, and that is gone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loss {
    pub id: OpId,
    pub op: Op,
    /// The event in which its client heard that it had succeeded, if it did.
    pub confirmation: Option<EventId>,
    /// The leader that lacks it, if another server still has it.
    pub missing_at: Option<ProcessId>,
}

impl Service {
    /// Returns the outages of the main operation that affected everyone, apart from the start.
    pub fn main_outages(&self) -> impl Iterator<Item = &Outage> {
        let operation = self.facts.first().map(|fact| fact.operation);
        self.outages.iter().filter(move |it| Some(it.operation) == operation && it.client.is_none() && !it.is_startup)
    }

    /// Returns the outages of the operations in use, without the start, and without those that only repeat another: a
    /// client's that is everyone's, or one of reads that is one of writes.
    pub fn distinct_outages(&self) -> impl Iterator<Item = &Outage> {
        let is_told = |outage: &Outage| {
            let mut facts = self.facts.iter().enumerate();
            !outage.is_startup && facts.any(|(nth, it)| it.operation == outage.operation && (nth == 0 || it.is_in_use))
        };
        let repeats = move |outage: &Outage, earlier: &Outage| {
            (earlier.from, earlier.to) == (outage.from, outage.to)
                && (earlier.client.is_none() || earlier.client == outage.client)
                && is_told(earlier)
        };
        let is_distinct = move |(nth, outage): &(usize, &Outage)| {
            is_told(outage) && !self.outages[..*nth].iter().any(|earlier| repeats(outage, earlier))
        };
        self.outages.iter().enumerate().filter(is_distinct).map(|(_, outage)| outage)
    }

    pub fn confirmed_losses(&self) -> impl Iterator<Item = &Loss> {
        self.losses.iter().filter(|loss| loss.confirmation.is_some())
    }
}

impl Operation {
    /// Returns reads for writes, and writes for reads.
    const fn counterpart(self) -> Option<Self> {
        match self {
            Self::Writes => Some(Self::Reads),
            Self::Reads => Some(Self::Writes),
            _ => None,
        }
    }
}

impl ServiceFact {
    /// Creates a fact about the whole system, without a reason.
    pub fn new(operation: Operation, state: ServiceState) -> Self {
        Self {
            operation,
            client: None,
            state,
            since: None,
            obstacle: None,
            also_absent: Vec::new(),
            has_single_cause: false,
            support: None,
            stopped_keys: Vec::new(),
            seen: Seen::default(),
            outlasts_run: false,
            is_impaired: false,
            is_in_use: true,
        }
    }

    /// Whether anything is known to be wrong with it now.
    pub fn is_troubled(&self) -> bool {
        match self.state {
            ServiceState::Working => false,
            ServiceState::Unknown => self.seen.unserved() > 0 || self.seen.overdue.is_some() || self.obstacle.is_some(),
            ServiceState::Degraded { .. } | ServiceState::Interrupted | ServiceState::Stopped => true,
        }
    }

    /// Whether it says what will happen to a request, and not only what has happened to others.
    pub const fn is_forecast(&self) -> bool {
        !matches!(self.state, ServiceState::Unknown | ServiceState::Degraded { of: Whole::Requests, .. })
    }

    /// Whether it works in a way that matters more than any past outage.
    pub const fn has_catch(&self) -> bool {
        matches!((self.state, self.support), (ServiceState::Working, Some(Support::Rivals { .. } | Support::Livelock)))
    }
}

impl ServiceState {
    /// Returns the state in which `working` out of `all` work. The share is never rounded to none or to all.
    pub fn degraded(working: u64, all: u64, of: Whole) -> Self {
        let percent = (working * 100 + all / 2) / all.max(1);
        Self::Degraded { percent_working: u8::try_from(percent.clamp(1, 99)).unwrap_or(99), of }
    }
}

impl Seen {
    pub const fn failed(&self) -> u32 {
        self.refused + self.timed_out
    }

    pub const fn unserved(&self) -> u32 {
        self.failed() + self.piled_up
    }

    pub const fn is_mostly_unserved(&self) -> bool {
        self.unserved() > self.succeeded && !self.is_recovering
    }

    pub const fn ended(&self) -> u32 {
        self.succeeded + self.failed()
    }
}

impl Outage {
    /// Creates an outage for everyone, of which only the time is known.
    pub const fn new(operation: Operation, from: Time, to: Option<Time>) -> Self {
        Self {
            operation,
            client: None,
            from,
            to,
            obstacle: None,
            also_absent: Vec::new(),
            later_reasons: Vec::new(),
            former_leader: None,
            new_leader: None,
            ended_by: None,
            is_startup: false,
        }
    }

    /// Returns the reasons of some outages, from the first on.
    pub fn reasons_of(outages: &mut dyn Iterator<Item = &Self>) -> Vec<Reason> {
        let mut reasons = Vec::new();
        for outage in outages {
            if let Some(obstacle) = outage.obstacle.clone() {
                reasons.push(Reason { obstacle, also_absent: outage.also_absent.clone(), at: outage.from });
            }
            for reason in &outage.later_reasons {
                reasons.push(reason.clone());
            }
        }
        reasons
    }

    /// Records what is in the way at a time, unless it has had that reason.
    pub(crate) fn add_reason(&mut self, obstacle: Option<Obstacle>, also_absent: Vec<Absence>, at: Time) {
        let Some(obstacle) = obstacle else { return };
        let is_first = self.obstacle.as_ref() == Some(&obstacle) && self.also_absent == also_absent;
        let is_known = is_first
            || self.later_reasons.iter().any(|known| known.obstacle == obstacle && known.also_absent == also_absent);
        if !is_known && self.later_reasons.len() < LATER_REASONS_MAX {
            self.later_reasons.push(Reason { obstacle, also_absent, at });
        }
    }

    /// Returns its length so far.
    pub fn length(&self, now: Time) -> Span {
        self.to.unwrap_or(now).since(self.from)
    }
}
