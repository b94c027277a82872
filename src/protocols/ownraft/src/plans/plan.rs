//! A run, described by events instead of times.

use model::collections::members::Members;
use sim::ProcessId;

use crate::Stage;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The first stage whose scripts have to survive it.
    pub stage: Stage,
    pub server_count: u8,
    /// The terms of the entries that each server starts with; empty if they all start from nothing.
    pub given_logs: Vec<Vec<u64>>,
    pub steps: Vec<Step>,
}

/// A step that isn't possible does nothing, and a wait ends once nothing more happens. So any list is a valid plan.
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
