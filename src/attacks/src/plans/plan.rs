//! A run, described by events instead of times.

use model::collections::members::Members;
use protocol_ownraft::Stage;
use sim::ProcessId;

use crate::schedules::remove_unneeded;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The first stage whose scripts have to survive it.
    pub stage: Stage,
    pub server_count: u8,
    /// The terms of the entries that each server starts with; empty if they all start from nothing.
    pub given_logs: Vec<Vec<u64>>,
    pub steps: Vec<Step>,
}

impl Plan {
    /// Removes the steps that a failure doesn't need. It keeps each `Settle`, so that one thing happens at a time.
    #[must_use]
    pub fn shrink(&self, still_fails: &dyn Fn(&Self) -> bool) -> Self {
        let is_settle = |index: &usize| self.steps[*index] == Step::Settle;
        let with_only = |kept: &[usize]| {
            let indexes = (0..self.steps.len()).filter(|index| is_settle(index) || kept.contains(index));
            let mut steps: Vec<Step> = indexes.map(|index| self.steps[index]).collect();
            steps.dedup_by(|a, b| [*a, *b] == [Step::Settle; 2]);
            Self { steps, ..self.clone() }
        };
        let mut kept: Vec<usize> = (0..self.steps.len()).filter(|index| !is_settle(index)).collect();
        let count = kept.len();
        remove_unneeded(&mut kept, &|fewer| still_fails(&with_only(fewer)));
        if kept.len() == count { self.clone() } else { with_only(&kept) }
    }
}

/// A step that isn't possible does nothing, and a wait ends once nothing more happens. So any list is a valid plan.
/// The runner's `RECOVERY` has to undo each fault that lasts, or the cluster's progress goes unchecked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// Separates these servers from the others, in place of any earlier partition. Clients reach all of them.
    Partition(Members),
    Heal,
    /// Fires a server's election timer. Ends while its requests for votes are in flight.
    TimeOut(ProcessId),
    /// Fires it until the server wins, if it can. Ends while the new leader's first messages are in flight.
    Elect(ProcessId),
    Crash(ProcessId),
    /// Restarts a server, after crashing it if it is running.
    Restart(ProcessId),

    /// An idle client's deposit reaches a server. If all clients are waiting, one of them retries instead.
    Deposit(ProcessId),
    /// Like `Deposit`, but a copy of the request is held.
    DepositAndHoldCopy(ProcessId),
    Read(ProcessId),
    /// The first client that is waiting repeats its request at a server.
    Retry(ProcessId),

    /// Loses the next messages from the first server to the second.
    Lose(ProcessId, ProcessId),
    Duplicate(ProcessId, ProcessId),
    /// Keeps them in flight until `Release`.
    Hold(ProcessId, ProcessId),
    Release,
    /// Sets whether replies to clients are lost.
    LoseReplies(bool),
    /// Sets whether messages that carry entries are lost. Empty heartbeats still arrive.
    LoseEntries(bool),

    UntilVotes(ProcessId),
    UntilTermChanges(ProcessId),
    UntilLogChanges(ProcessId),
    UntilCommits(ProcessId),
    /// Waits until each leader's followers have caught up, and no message is in flight.
    Settle,
    /// Waits for a heartbeat and its answers.
    Wait,
}
