//! Follows a plan, and turns it into a scenario with timed actions.

mod elections;
mod requests;
mod waiting;

use model::collections::members::Members;
use model::scenario::Scenario;
use protocol_ownraft::clusters::undisturbed;
use protocol_ownraft::{OwnRaftConfig, Server, Stage, running_servers};
use protocol_raft::InitialDisk;
use protocol_scripts::{LATENCY, Request};
use sim::{Action, MsgId, ProcessId, Span};

use super::network::{ControlledNetwork, TICK};
use super::plan::{Plan, Step};
use super::recovery::with_time_to_recover;

const ROUND_TRIP: Span = Span(2 * LATENCY.0 + TICK.0);
/// The longest wait for a heartbeat, while their interval is measured.
const HEARTBEAT_INTERVAL_MAX: Span = Span::from_secs(2);
const DOWNTIME: Span = Span::from_millis(5);
/// Ends all faults apart from crashes.
const RECOVERY: [Step; 5] =
    [Step::LoseReplies(false), Step::LoseEntries(false), Step::Release, Step::Heal, Step::Settle];

/// A script under attack.
#[derive(Debug)]
pub struct AttackedRaft<'a> {
    source: &'a str,
    stage: Stage,
    behaviour: Behaviour,
}

/// The ways in which right scripts differ, as far as a plan has to allow for them.
#[derive(Clone, Copy, Debug)]
struct Behaviour {
    /// The time within which a leader sends a heartbeat and gets its answers.
    round: Span,
    /// Whether followers refuse all candidates until their own timer has run out (thesis §4.2.3).
    has_sticky_leader: bool,
}

impl<'a> AttackedRaft<'a> {
    /// Runs the script briefly, to learn its behaviour.
    pub fn new(source: &'a str, stage: Stage) -> Self {
        let leader = ProcessId(0);
        let mut runner =
            Runner::new(undisturbed(source, stage, 3), Behaviour { round: ROUND_TRIP, has_sticky_leader: false });
        runner.elect(leader);
        runner.network.wait(ROUND_TRIP + ROUND_TRIP);
        let mut next_heartbeat = || {
            runner.network.wait(TICK);
            let is_sent = |it: &Runner| !it.network.new_messages(leader, ProcessId(1)).is_empty();
            runner.wait_until(HEARTBEAT_INTERVAL_MAX, is_sent).then_some(runner.network.now)
        };
        let heartbeat_interval =
            next_heartbeat().zip(next_heartbeat()).map_or(LATENCY, |(first, next)| next.since(first));
        let had_leader = runner.is_leader(leader);
        runner.crash(leader);
        runner.network.wait(ROUND_TRIP);
        let has_sticky_leader = had_leader && runner.elect(ProcessId(1)).is_none();
        Self { source, stage, behaviour: Behaviour { round: heartbeat_interval + ROUND_TRIP, has_sticky_leader } }
    }

    /// Returns a cluster for the runs of a stage, which may be an earlier one than the script's.
    pub fn cluster(&self, stage: Stage, server_count: u8) -> Scenario<OwnRaftConfig> {
        // Until it can change leaders, a script may lose entries in stage 1's elections, so their logs aren't judged.
        let judged_as = if self.stage >= Stage::ChangeLeaders { self.stage } else { stage };
        undisturbed(self.source, judged_as, server_count)
    }

    /// Follows a plan until an invariant is violated. If none is, it ends the faults and leaves time to recover.
    pub fn record(&self, plan: &Plan, seed: u64) -> Scenario<OwnRaftConfig> {
        self.follow(plan, seed).finish(plan.stage)
    }

    /// Like [`Self::record`], but only if the plan violates an invariant. This is quicker than checking its whole run.
    pub fn record_violation(&self, plan: &Plan, seed: u64) -> Option<Scenario<OwnRaftConfig>> {
        let runner = self.follow(plan, seed);
        runner.network.world().monitor().has_found_violation().then(|| runner.finish(plan.stage))
    }

    fn follow(&self, plan: &Plan, seed: u64) -> Runner {
        let mut scenario = Scenario { seed, ..self.cluster(plan.stage, plan.server_count) };
        let term = plan.given_logs.iter().flatten().copied().max().unwrap_or(0);
        let disk =
            |(server, log): (_, &Vec<u64>)| InitialDisk { server, term, voted_for: None, log_entry_terms: log.clone() };
        scenario.protocol.given = (0..).map(ProcessId).zip(&plan.given_logs).map(disk).collect();
        let mut runner = Runner::new(scenario, self.behaviour);
        plan.steps.iter().chain(&RECOVERY).for_each(|step| runner.take(*step));
        runner
    }
}

struct Runner {
    network: ControlledNetwork,
    behaviour: Behaviour,
    has_had_leader: bool,
    deposit_count: usize,
    /// The number of clients that have made a request.
    client_count: usize,
}

impl Runner {
    fn new(scenario: Scenario<OwnRaftConfig>, behaviour: Behaviour) -> Self {
        let mut network = ControlledNetwork::new(scenario);
        network.wait(LATENCY);
        Self { network, behaviour, has_had_leader: false, deposit_count: 0, client_count: 0 }
    }

    fn take(&mut self, step: Step) {
        if self.network.is_over() {
            return;
        }
        self.has_had_leader = self.has_had_leader || self.servers().any(|server| server.fields.is_leader());
        match step {
            Step::Partition(side) => self.network.partition(side),
            Step::Heal => self.network.partition(Members::EMPTY),
            Step::TimeOut(id) if self.is_leader(id) => _ = self.fire_once(id),
            Step::TimeOut(id) => {
                self.time_out_voters(id);
                self.time_out(id);
            }
            Step::Elect(id) => _ = self.elect(id),
            Step::Crash(id) => self.crash(id),
            Step::Restart(id) => {
                self.crash(id);
                self.network.wait(DOWNTIME);
                self.network.act(Action::Restart(id.into()));
            }
            Step::Deposit(id) | Step::DepositAndHoldCopy(id) => {
                let deposit = self.next_deposit();
                self.ask(id, Some(deposit), step != Step::Deposit(id));
            }
            Step::Read(id) => self.ask(id, Some(Request::Read), false),
            Step::Retry(id) => self.ask(id, None, false),
            Step::Lose(from, to) => {
                self.for_next_messages(from, to, |it, id| it.act(Action::DropMessage(it.select(id))));
            }
            Step::Duplicate(from, to) => {
                self.for_next_messages(from, to, |it, id| it.act(Action::DuplicateMessage(it.select(id))));
            }
            Step::Hold(from, to) => self.for_next_messages(from, to, ControlledNetwork::hold),
            Step::Release => self.network.release(),
            Step::LoseReplies(loses) => self.network.loses_replies = loses,
            Step::LoseEntries(loses) => self.network.loses_entries = loses,
            Step::UntilVotes(id) => {
                self.wait_for_change(id, |old, new| new.vote.is_some() && (old.term, old.vote) != (new.term, new.vote));
            }
            Step::UntilTermChanges(id) => self.wait_for_change(id, |old, new| old.term != new.term),
            Step::UntilLogChanges(id) => self.wait_for_change(id, |old, new| old.log != new.log),
            Step::UntilCommits(id) => self.wait_for_change(id, |old, new| old.commit != new.commit),
            Step::Settle => self.settle_unless(|_| false),
            Step::Wait => self.network.wait(self.behaviour.round),
        }
    }

    /// Makes the requests that show whether the cluster still works.
    fn finish(mut self, stage: Stage) -> Scenario<OwnRaftConfig> {
        let mut timeouts_from = self.network.now;
        if !self.network.world().monitor().has_found_violation() {
            self.network.partition(Members::EMPTY);
            if stage > Stage::Elect {
                self.make_final_requests(stage);
            }
            // The time to recover counts from the last action, so timeouts can't start later than that.
            timeouts_from = self.network.scenario.script.last().map_or(sim::Time::ZERO, |last| last.at);
        }
        self.network.schedule_held(self.network.now + ROUND_TRIP);
        let mut scenario = self.network.scenario;
        scenario.protocol.timeouts_from = Span(timeouts_from.0);
        scenario.clients.truncate(self.client_count);
        with_time_to_recover(scenario)
    }

    fn crash(&mut self, id: ProcessId) {
        if self.server(id).is_some() {
            self.network.act(Action::Crash(id.into()));
        }
    }

    fn for_next_messages(&mut self, from: ProcessId, to: ProcessId, act: fn(&mut ControlledNetwork, MsgId)) {
        if self.network.are_connected(from, to)
            && self.wait_until(self.behaviour.round, |it| !it.network.new_messages(from, to).is_empty())
        {
            for id in self.network.new_messages(from, to) {
                act(&mut self.network, id);
            }
        }
    }

    fn server(&self, id: ProcessId) -> Option<&Server> {
        self.network.world().process(id)?.server()
    }

    fn servers(&self) -> impl Iterator<Item = &Server> + Clone {
        running_servers(self.network.world().processes())
    }

    /// Returns the running servers on the same side as this one, including itself.
    fn reachable(&self, id: ProcessId) -> impl Iterator<Item = &Server> + Clone {
        self.servers().filter(move |other| self.network.are_connected(id, other.id))
    }

    fn is_leader(&self, id: ProcessId) -> bool {
        self.server(id).is_some_and(|server| server.fields.is_leader())
    }

    fn is_majority(&self, count: usize) -> bool {
        count > self.network.scenario.nodes.len() / 2
    }
}
