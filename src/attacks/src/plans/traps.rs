//! The situations in which Rafts are known to go wrong. Each line of a plan is one phase of it.

use protocol_ownraft::Stage;
use sim::ProcessId;

use super::plan::Plan;
use super::plan::Step::{self, *};

const A: ProcessId = ProcessId(0);
const B: ProcessId = ProcessId(1);
const C: ProcessId = ProcessId(2);
const D: ProcessId = ProcessId(3);
const E: ProcessId = ProcessId(4);

/// The length of a log that scripts with a limit on entries per message are likely to send in parts.
const LONG: usize = 20;

#[derive(Clone, Debug)]
pub struct Trap {
    pub title: &'static str,
    pub plan: Plan,
}

/// Returns the traps of all stages up to this one, in order.
pub fn traps(stage: Stage) -> Vec<Trap> {
    let by_stage = [elect, replicate, change_leaders, restart, serve];
    by_stage.into_iter().take(stage.number().into()).flat_map(|list| list()).collect()
}

impl Trap {
    fn new(stage: Stage, title: &'static str, server_count: u8, steps: &[Step]) -> Self {
        Self { title, plan: Plan { stage, server_count, given_logs: Vec::new(), steps: steps.to_vec() } }
    }

    fn given(mut self, logs: &[&[u64]]) -> Self {
        self.plan.given_logs = logs.iter().map(|log| log.to_vec()).collect();
        self
    }
}

fn side(servers: &[ProcessId]) -> Step {
    Partition(servers.iter().copied().collect())
}

#[rustfmt::skip]
fn elect() -> Vec<Trap> {
    let trap = |title, server_count, steps: &[Step]| Trap::new(Stage::Elect, title, server_count, steps);
    vec![
        trap("A run without faults", 3, &[]),
        trap("All servers become candidates at once", 3, &[TimeOut(A), TimeOut(B), TimeOut(C)]),
        trap("The leader crashes", 3, &[Elect(A), Settle, Crash(A)]),
        trap("The leader is cut off, and comes back", 3, &[
            Elect(A), Settle, side(&[A]), Elect(B), Settle,
            Heal, Settle, side(&[B]), Elect(A),
        ]),
        trap("A vote arrives a term late", 3, &[
            side(&[A, B]), TimeOut(A), UntilVotes(B), Hold(B, A),
            side(&[A, C]), TimeOut(A), side(&[A]), Elect(B), Release,
        ]),
        trap("A second candidate asks after the first has won", 3, &[
            side(&[B, C]), TimeOut(C), Hold(C, B),
            side(&[A, B]), Elect(A), Settle, Heal, Release,
        ]),
        trap("A vote arrives twice", 5, &[
            TimeOut(A), side(&[A, B]), Duplicate(A, B), UntilVotes(B), Duplicate(B, A),
            Elect(C),
        ]),
        trap("A candidate gets one vote in each of two terms", 5, &[
            TimeOut(A), side(&[A, B]), Settle,
            Heal, TimeOut(A), side(&[A, C]), Settle,
        ]),
        trap("Four servers are cut in half", 4, &[TimeOut(A), side(&[A, B]), TimeOut(C), Settle]),
        trap("A request for a vote arrives a term late", 3, &[
            side(&[A, B]), TimeOut(A), Hold(A, B),
            side(&[A, C]), TimeOut(C), side(&[C]),
            side(&[A, C]), Elect(C), LoseEntries(true), Heal, UntilTermChanges(B), Release,
        ]),
        trap("A leader hears of a later term from a follower", 3, &[
            Elect(A), Settle, TimeOut(A), side(&[A]), Elect(B), Settle,
            Crash(B), Heal,
        ]),
        trap("Messages arrive from an earlier term", 3, &[
            TimeOut(A), Hold(A, B), UntilVotes(C), Settle, Hold(A, C),
            side(&[A, C]), Elect(C), Heal, Settle, Release,
        ]),
    ]
}

#[rustfmt::skip]
fn replicate() -> Vec<Trap> {
    let trap = |title, server_count, steps: &[Step]| Trap::new(Stage::Replicate, title, server_count, steps);
    vec![
        trap("Three deposits arrive together", 3, &[Elect(A), Settle, Deposit(A), Deposit(A), Deposit(A)]),
        trap("A client asks a follower", 3, &[Elect(A), Settle, Deposit(B), Settle]),
        trap("The first entry is lost, and the second arrives", 3, &[
            Elect(A), Settle, Deposit(A), Lose(A, B), Deposit(A),
        ]),
        trap("A follower misses the leader's first messages", 3, &[
            Elect(A), Lose(A, C), Deposit(A), Settle,
        ]),
        trap("Only heartbeats reach a follower", 3, &[
            Elect(A), Settle, side(&[A, B]), Deposit(A), Settle,
            Elect(B), LoseEntries(true), Heal, Wait, Wait,
            LoseEntries(false), Settle, side(&[B, C]), Deposit(B), Settle,
        ]),
        trap("An append arrives after a later one", 3, &[
            Elect(A), Settle, side(&[A, B]), Deposit(A), Hold(A, B),
            Deposit(A), Settle, Release,
        ]),
        trap("An acknowledgement arrives after the log has grown", 3, &[
            Elect(A), Settle, side(&[A, B]), Deposit(A), UntilLogChanges(B), Hold(B, A),
            side(&[A]), Deposit(A), Wait, Release, Wait,
        ]),
        trap("Followers drop out one by one", 5, &[
            Elect(A), Settle, side(&[A, B, C, D]), Deposit(A), Settle,
            side(&[A, B, C]), Deposit(A), Settle,
            side(&[A, B]), Deposit(A), Settle, Wait,
        ]),
        trap("An append and its answer arrive twice", 5, &[
            Elect(A), Settle, side(&[A, B]), Deposit(A), Duplicate(A, B),
            UntilLogChanges(B), Duplicate(B, A), Wait, Wait,
        ]),
        trap("An entry reaches half of four servers", 4, &[Elect(A), Settle, side(&[A, B]), Deposit(A), Settle, Wait]),
        trap("Two of five servers stay down", 5, &[Elect(A), Settle, Crash(B), Crash(E)]),
    ]
}

#[rustfmt::skip]
fn change_leaders() -> Vec<Trap> {
    let trap = |title, server_count, steps: &[Step]| Trap::new(Stage::ChangeLeaders, title, server_count, steps);
    vec![
        trap("A server that missed an entry asks for votes", 3, &[
            Elect(A), Settle, Deposit(A), Settle, side(&[A, B]), Deposit(A), UntilCommits(A),
            side(&[B, C]), Elect(C),
        ]),
        trap("The longest log is out of date", 3, &[
            Elect(A), Settle, side(&[A]), Deposit(A), Deposit(A), Deposit(A),
            Elect(B), Deposit(B), Settle, side(&[A, C]), Elect(A),
        ]),
        trap("A long log from an old term asks for votes", 3, &[
            side(&[B, C]), Elect(B), Deposit(B), Settle,
            side(&[A, C]), Elect(A),
        ])
        .given(&[&[1; 6], &[1], &[1]]),
        trap("A short log is the most up to date", 3, &[Crash(C), Elect(B)])
        .given(&[&[1, 1, 1], &[1, 2], &[1]]),
        trap("A candidate that can't win keeps asking", 3, &[
            Elect(A), Settle, side(&[A, B]), Deposit(A), Settle, Crash(A), Heal,
            TimeOut(C), Settle, TimeOut(C), Settle, TimeOut(C), Settle,
        ]),
        trap("The old leader's entries are overwritten", 3, &[
            Elect(A), Settle, side(&[A]), Deposit(A), Deposit(A),
            Elect(B), Deposit(B), Settle,
        ]),
        trap("The old leader's append arrives late", 3, &[
            Elect(A), Settle, side(&[A, C]), Deposit(A), Hold(A, C),
            side(&[A]), Elect(B), Deposit(B), Settle, Release,
        ]),
        trap("A follower with a stale entry hears of a commit", 3, &[
            side(&[A, B]), Elect(A), Deposit(A), Settle, Elect(B),
            LoseEntries(true), Heal, Wait, Wait, Wait,
        ])
        .given(&[&[1], &[1], &[1, 1]]),
        trap("A stale entry follows a long matching log", 3, &[side(&[A, B]), Elect(A), Deposit(A), Settle, Elect(B)])
        .given(&[&[1; LONG], &[1; LONG], &[1; LONG + 1]]),
        trap("A stale entry has a later term than the right one", 3, &[
            side(&[A, B]), Elect(A), Deposit(A), Settle,
        ])
        .given(&[&[1, 1], &[1], &[1, 2]]),
        trap("Figure 7: the followers' logs all differ", 5, &[Elect(A), Settle, Deposit(A)])
        .given(&[
            &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
            &[1, 1, 1, 4],
            &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
            &[1, 1, 1, 4, 4, 4, 4],
            &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
        ]),
        trap("Figure 8: an old entry reaches a majority", 5, &[
            side(&[A, B, C]), Elect(A), Settle, Wait,
            Crash(A), Heal, Elect(E),
        ])
        .given(&[&[1, 2], &[1, 2], &[1], &[1], &[1, 3]]),
        trap("Figure 8, with more entries than fit in one message", 3, &[
            side(&[A, B]), Elect(A), Deposit(A), Settle, Wait,
            Crash(A), Heal, Elect(C),
            // Repairing C's log one entry at a time could take longer than the time to recover.
            Elect(B),
        ])
        .given(&[&[1; LONG], &[], &[2]]),
        trap("An acknowledgement arrives from the leader's earlier term", 5, &[
            Elect(A), Settle, side(&[A, B]), Deposit(A), Deposit(A), Settle,
            Deposit(A), Settle, Hold(B, A),
            Elect(C), Deposit(C), Settle, side(&[B]), Settle,
            side(&[B, C]), Elect(A), side(&[A, D]), Deposit(A), Deposit(A), Settle, Release, Wait,
        ]),
    ]
}

#[rustfmt::skip]
fn restart() -> Vec<Trap> {
    let trap = |title, server_count, steps: &[Step]| Trap::new(Stage::Restart, title, server_count, steps);
    vec![
        trap("A server restarts after it votes", 3, &[
            side(&[A, B]), TimeOut(A), UntilVotes(B), Restart(B), Wait,
            side(&[B, C]), Elect(C),
        ]),
        trap("A server votes in a term that it already knows, and restarts", 3, &[
            Elect(A), Settle, side(&[A, B]), Deposit(A), Settle, Restart(A),
            side(&[B, C]), TimeOut(C), Settle,
            side(&[A, B]), TimeOut(A), UntilVotes(B), Restart(B),
        ]),
        trap("A candidate restarts", 3, &[TimeOut(A), Restart(A)]),
        trap("A server restarts after it hears of a new term", 3, &[
            side(&[A, B]), Elect(A), Heal, UntilTermChanges(C), Restart(C),
            // This time, the term comes in a reply.
            Settle, side(&[A]), Elect(B), side(&[A, C]), UntilTermChanges(A), Restart(A),
        ]),
        trap("Servers restart after they store an entry", 3, &[
            Elect(A), Settle, Deposit(A), UntilLogChanges(B), Restart(B),
            Settle, Deposit(A), Restart(A),
        ]),
        trap("A follower restarts after its log is repaired", 3, &[
            Elect(A), Settle, side(&[A]), Deposit(A), Elect(B), Deposit(B), Settle,
            Heal, UntilLogChanges(A), Restart(A),
        ]),
        trap("A follower restarts after two entries are replaced", 3, &[
            Elect(A), Settle, side(&[A]), Deposit(A), Deposit(A),
            Elect(B), Deposit(B), Settle, Heal, UntilLogChanges(A), Restart(A),
        ]),
        trap("All servers restart", 3, &[
            Elect(A), Deposit(A), Settle,
            Restart(A), Restart(B), Restart(C),
        ]),
    ]
}

#[rustfmt::skip]
fn serve() -> Vec<Trap> {
    let trap = |title, server_count, steps: &[Step]| Trap::new(Stage::Serve, title, server_count, steps);
    vec![
        trap("A client reads the sum", 3, &[Elect(A), Settle, Deposit(A), Settle, Read(A), Wait]),
        trap("A client reads at a follower that is behind", 3, &[
            Elect(A), Settle, side(&[C]), Deposit(A), Settle, Read(C), Wait,
        ]),
        trap("A client reads at a leader that has been replaced", 3, &[
            Elect(A), Deposit(A), Settle, Hold(B, A), side(&[A]),
            Elect(B), Deposit(B), Settle, Read(A), Wait, Release, Wait,
        ]),
        trap("A replaced leader still has one follower", 5, &[
            Elect(A), Deposit(A), Settle, side(&[A, B]),
            Elect(C), Deposit(C), UntilCommits(C), Wait,
            Read(A), Duplicate(B, A), Wait, Wait,
        ]),
        trap("A second read arrives while the first is waiting", 3, &[
            Elect(A), Deposit(A), Settle, side(&[A, B]), Read(A), Hold(B, A), side(&[A]),
            Elect(B), Deposit(B), Settle, Read(A), Release, Wait,
        ]),
        trap("A client reads at a new leader", 3, &[
            Elect(A), Settle, side(&[A, B]), Deposit(A), UntilCommits(A),
            side(&[A]), Elect(B), LoseEntries(true), Read(B), Wait, Wait,
        ]),
        trap("A reply is lost, and the next leader gets the retry", 3, &[
            Elect(A), Settle, LoseReplies(true), Deposit(A), Settle, Crash(A),
            LoseReplies(false), Elect(B), Retry(B), Settle, Read(B), Wait,
        ]),
        trap("A retry arrives before the first attempt is committed", 3, &[
            Elect(A), Settle, side(&[A]), Deposit(A), Retry(A),
            Heal, Settle, Read(A), Wait,
        ]),
        trap("A copy of an old request arrives late", 3, &[
            Elect(A), Settle, DepositAndHoldCopy(A), Settle, Deposit(A), Settle,
            Release, Settle, Read(A), Wait,
        ]),
        trap("A retry arrives after all servers restart", 3, &[
            Elect(A), Settle, LoseReplies(true), Deposit(A), Settle,
            Restart(A), Restart(B), Restart(C),
            LoseReplies(false), Elect(A), Retry(A), Settle, Read(A), Wait,
        ]),
        trap("The answer to a read is lost", 3, &[
            Elect(A), Deposit(A), Settle, LoseReplies(true), Read(A), Wait, Settle,
            LoseReplies(false), Deposit(A), Settle, Retry(A), Wait,
        ]),
        trap("A read's entry is overwritten", 3, &[
            Elect(A), Settle, side(&[A]), Elect(B), Deposit(B), Settle, Deposit(B), Settle,
            Read(A), Deposit(A),
        ]),
    ]
}
