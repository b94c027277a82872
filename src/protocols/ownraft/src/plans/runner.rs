//! Follows a plan, and turns it into a scenario with timed actions.

use model::Op;
use model::collections::members::Members;
use model::scenario::Scenario;
use protocol_raft::InitialDisk;
use protocol_scripts::Request;
use protocol_scripts::schedules::LATENCY;
use sim::{Action, MsgId, ProcessId, Span};

use super::network::{ControlledNetwork, TICK};
use super::plan::{Plan, Step};
use super::scenario::{undisturbed, with_time_to_recover};
use crate::fields::Fields;
use crate::server::{ELECTION_TIMER, Server};
use crate::{OwnRaftConfig, Stage, running_servers};

const ROUND_TRIP: Span = Span(2 * LATENCY.0 + TICK.0);
/// The longest wait for a heartbeat, while their interval is measured.
const HEARTBEAT_INTERVAL_MAX: Span = Span::from_secs(2);
/// A script may count the firings of its election timer before it acts.
const FIRINGS_MAX: u32 = 40;
/// A candidate may need several elections to catch up with the others' terms.
const ELECTIONS_MAX: u32 = 5;
const DOWNTIME: Span = Span::from_millis(5);
/// Some repeat, so that amounts can't stand in for ids.
const AMOUNTS: [i64; 5] = [10, 20, 10, 50, 5];

/// A script under attack.
#[derive(Debug)]
pub struct Target<'a> {
    source: &'a str,
    stage: Stage,
    heartbeat_interval: Span,
}

impl<'a> Target<'a> {
    /// Runs the script briefly, to measure how often its leader sends heartbeats.
    pub fn new(source: &'a str, stage: Stage) -> Self {
        let leader = ProcessId(0);
        let mut runner = Runner::new(undisturbed(source, stage, 3), LATENCY);
        runner.elect(leader);
        runner.network.wait(ROUND_TRIP + ROUND_TRIP);
        let mut next_heartbeat = || {
            runner.network.wait(TICK);
            let is_sent = |it: &Runner| !it.network.new_messages(leader, ProcessId(1)).is_empty();
            runner.wait_until(HEARTBEAT_INTERVAL_MAX, is_sent).then_some(runner.network.now)
        };
        let heartbeat_interval =
            next_heartbeat().zip(next_heartbeat()).map_or(LATENCY, |(first, next)| next.since(first));
        Self { source, stage, heartbeat_interval }
    }

    /// Returns a cluster for the runs of a stage, which may be an earlier one than the script's.
    pub fn cluster(&self, stage: Stage, server_count: u8) -> Scenario<OwnRaftConfig> {
        // Until it can change leaders, a script may lose entries in stage 1's elections, so their logs aren't judged.
        let judged_as = if self.stage >= Stage::ChangeLeaders { self.stage } else { stage };
        undisturbed(self.source, judged_as, server_count)
    }

    /// Follows a plan until an invariant is violated. If none is, it ends the faults and leaves time to recover.
    pub fn record(&self, plan: &Plan, seed: u64) -> Scenario<OwnRaftConfig> {
        let mut scenario = Scenario { seed, ..self.cluster(plan.stage, plan.server_count) };
        let term = plan.given_logs.iter().flatten().copied().max().unwrap_or(0);
        let disk =
            |(server, log): (_, &Vec<u64>)| InitialDisk { server, term, voted_for: None, log_entry_terms: log.clone() };
        scenario.protocol.given = (0..).map(ProcessId).zip(&plan.given_logs).map(disk).collect();
        let mut runner = Runner::new(scenario, self.heartbeat_interval);
        plan.steps.iter().for_each(|step| runner.take(*step));
        runner.finish(plan.stage)
    }
}

struct Runner {
    network: ControlledNetwork,
    /// The time within which a leader sends a heartbeat and gets its answers.
    round: Span,
    deposit_count: usize,
    /// The number of clients that have made a request.
    client_count: usize,
}

impl Runner {
    fn new(scenario: Scenario<OwnRaftConfig>, heartbeat_interval: Span) -> Self {
        let mut network = ControlledNetwork::new(scenario);
        network.wait(LATENCY);
        Self { network, round: heartbeat_interval + ROUND_TRIP, deposit_count: 0, client_count: 0 }
    }

    fn take(&mut self, step: Step) {
        if self.network.is_over() {
            return;
        }
        match step {
            Step::Partition(side) => self.network.partition(side),
            Step::Heal => self.network.partition(Members::EMPTY),
            Step::TimeOut(id) => _ = self.time_out(id),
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
                self.for_next_messages(from, to, |it, id| it.act(Action::DropMessage(it.select(id))))
            }
            Step::Duplicate(from, to) => {
                self.for_next_messages(from, to, |it, id| it.act(Action::DuplicateMessage(it.select(id))))
            }
            Step::Hold(from, to) => self.for_next_messages(from, to, ControlledNetwork::hold),
            Step::Release => self.network.release(),
            Step::LoseReplies(loses) => self.network.loses_replies = loses,
            Step::LoseEntries(loses) => self.network.loses_entries = loses,
            Step::UntilVotes(id) => {
                self.wait_for_change(id, |old, new| new.vote.is_some() && (old.term, old.vote) != (new.term, new.vote))
            }
            Step::UntilTermChanges(id) => self.wait_for_change(id, |old, new| old.term != new.term),
            Step::UntilLogChanges(id) => self.wait_for_change(id, |old, new| old.log != new.log),
            Step::UntilCommits(id) => self.wait_for_change(id, |old, new| old.commit != new.commit),
            Step::Settle => self.settle_unless(|_| false),
            Step::Wait => self.network.wait(self.round),
        }
    }

    /// Ends the faults, apart from crashes, and makes the requests that show whether the cluster still works.
    fn finish(mut self, stage: Stage) -> Scenario<OwnRaftConfig> {
        for step in [Step::LoseReplies(false), Step::LoseEntries(false), Step::Release, Step::Heal, Step::Settle] {
            self.take(step);
        }
        let mut timeouts_from = self.network.now;
        if !self.network.world().monitor().has_found_violation() {
            self.network.partition(Members::EMPTY);
            if stage > Stage::Elect {
                self.make_final_requests();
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

    fn make_final_requests(&mut self) {
        let Some(leader) = self.servers().max_by_key(|it| (it.fields.is_leader(), it.fields.term)).map(|it| it.id)
        else {
            return;
        };
        let clients: Vec<_> = self.clients().collect();
        for (client, open) in &clients {
            open.iter().for_each(|request| self.send_request(*client, request, leader));
        }
        let Some(&(client, _)) = clients.first() else { return };
        // No other deposit has this amount, so it isn't taken for a retry.
        self.send_request(client, &Request::Deposit(1), leader);
        if self.network.scenario.protocol.stage == Stage::Serve {
            self.network.act(Action::Request { to: client.into(), op: Request::Read.to_op() });
        }
    }

    fn crash(&mut self, id: ProcessId) {
        if self.server(id).is_some() {
            self.network.act(Action::Crash(id.into()));
        }
    }

    fn for_next_messages(&mut self, from: ProcessId, to: ProcessId, act: fn(&mut ControlledNetwork, MsgId)) {
        if self.network.are_connected(from, to)
            && self.wait_until(self.round, |it| !it.network.new_messages(from, to).is_empty())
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

    fn is_majority(&self, count: usize) -> bool {
        count > self.network.scenario.nodes.len() / 2
    }
}

/// Elections.
impl Runner {
    /// Returns `None` unless the server reacts to its timer.
    fn time_out(&mut self, id: ProcessId) -> Option<()> {
        let reaction = |server: &Server| (server.fields.term, server.sent_count);
        let server = self.server(id).filter(|server| !server.fields.is_leader())?;
        let is_behind =
            self.servers().any(|other| other.fields.log.last_position() > server.fields.log.last_position());
        // In that stage, voters don't have to compare logs yet.
        if is_behind && self.network.scenario.protocol.stage == Stage::Replicate {
            return None;
        }
        let before = reaction(server);
        for _ in 0..FIRINGS_MAX {
            self.server(id)?.election_timer.filter(|_| !self.network.is_over())?;
            let state = self.server(id)?.node.this.clone();
            self.network.act(Action::Expire { target: id.into(), timer: ELECTION_TIMER.to_owned() });
            match self.server(id)? {
                server if reaction(server) != before => return Some(()),
                server if server.node.this == state => break,
                _ => {}
            }
        }
        None
    }

    /// Returns `None` unless the server ends up as the leader.
    fn elect(&mut self, id: ProcessId) -> Option<()> {
        let is_leader = |it: &Self| it.server(id).is_some_and(|server| server.fields.is_leader());
        let mut have_voters_timed_out = false;
        for _ in 0..ELECTIONS_MAX {
            let Fields { term, log, .. } = self.server(id)?.fields.clone();
            let ahead = self.reachable(id).find(|other| other.fields.term > term).map(|other| other.id);
            if is_leader(self) {
                let Some(ahead) = ahead else { return Some(()) };
                if !self.wait_until(self.round, |it| !is_leader(it)) {
                    // Its heartbeats are being ignored, so a request for its vote has to tell it of the new term.
                    self.time_out(ahead);
                    self.wait_until(self.round, |it| !is_leader(it)).then_some(())?;
                }
                continue;
            }
            self.time_out(id)?;
            self.wait_until(ROUND_TRIP + ROUND_TRIP, |it| is_leader(it) || it.is_idle());
            if is_leader(self) {
                return Some(());
            }
            if ahead.is_none() {
                let voters = self.reachable(id).filter(|other| other.fields.log.last_position() <= log.last_position());
                if have_voters_timed_out || !self.is_majority(voters.count()) {
                    return None;
                }
                self.time_out_voters(id);
                have_voters_timed_out = true;
            }
        }
        None
    }

    /// Some Rafts refuse all candidates until their own timer has run out (thesis §4.2.3). Their own requests are lost.
    fn time_out_voters(&mut self, candidate: ProcessId) {
        let reachable: Members = self.reachable(candidate).map(|server| server.id).collect();
        for voter in reachable.without(candidate).iter() {
            if self.time_out(voter).is_some() {
                let requests: Vec<_> = reachable.iter().flat_map(|to| self.network.new_messages(voter, to)).collect();
                for id in requests {
                    self.network.act(Action::DropMessage(self.network.select(id)));
                }
            }
        }
    }
}

/// Requests.
impl Runner {
    /// Returns each client with its open request.
    fn clients(&self) -> impl Iterator<Item = (ProcessId, Option<Request>)> {
        let processes = (0..).map(ProcessId).zip(self.network.world().processes());
        processes.filter_map(|(id, process)| Some((id, process.as_ref()?.client()?.inner.pending.clone())))
    }

    fn next_deposit(&mut self) -> Request {
        self.deposit_count += 1;
        Request::Deposit(AMOUNTS[(self.deposit_count - 1) % AMOUNTS.len()])
    }

    /// Sends a new request from an idle client, or else a retry, and waits until it has arrived.
    fn ask(&mut self, server: ProcessId, request: Option<Request>, holds_copy: bool) {
        let idle = self.clients().find(|(_, open)| open.is_none()).map(|(client, _)| client);
        let retry = || self.clients().find_map(|(client, open)| Some((client, open?)));
        let Some((client, request)) = idle.zip(request).or_else(retry) else { return };
        self.send_request(client, &request, server);
        if holds_copy && let Some(&id) = self.network.new_messages(client, server).last() {
            self.network.act(Action::DuplicateMessage(self.network.select(id)));
            self.network.hold(id);
        }
        self.network.wait(LATENCY + TICK);
    }

    fn send_request(&mut self, client: ProcessId, request: &Request, server: ProcessId) {
        let servers = &self.network.scenario.nodes;
        self.client_count = self.client_count.max(client.index() + 1 - servers.len());
        let key = servers[server.index()].clone();
        let op = if let Request::Deposit(amount) = request {
            Op::Put { key, value: amount.to_string() }
        } else {
            Op::Get { key }
        };
        self.network.act(Action::Request { to: client.into(), op });
    }
}

/// Waiting.
impl Runner {
    /// Returns whether the condition came true in time.
    fn wait_until(&mut self, longest: Span, is_met: impl Fn(&Self) -> bool) -> bool {
        let end = self.network.now + longest;
        while !self.network.is_over() {
            if is_met(self) {
                return true;
            }
            if self.network.now >= end {
                break;
            }
            self.network.advance(end);
        }
        false
    }

    fn wait_for_change(&mut self, id: ProcessId, has_changed: fn(&Fields, &Fields) -> bool) {
        let Some(before) = self.server(id).map(|server| server.fields.clone()) else { return };
        self.settle_unless(|it| it.server(id).is_some_and(|server| has_changed(&before, &server.fields)));
    }

    /// Waits until the cluster has settled, the condition is met, or the fields have stopped changing.
    fn settle_unless(&mut self, is_met: impl Fn(&Self) -> bool) {
        loop {
            // A leader may back up by only one entry for each heartbeat, which changes none of the fields.
            let missing = |(leader, follower): (&Fields, &Fields)| {
                leader.log.last_index() + 1 - leader.log.first_differing_index(&follower.log)
            };
            let rounds = 2 + self.leaders_with_followers().map(missing).max().unwrap_or(0);
            let start = self.network.now;
            let is_done = self.wait_until(Span(self.round.0 * rounds), |it| is_met(it) || it.is_settled());
            if is_done || self.network.is_over() || self.network.world().monitor().changed_at < start {
                return;
            }
        }
    }

    fn is_idle(&self) -> bool {
        self.network.moving_messages().next().is_none()
    }

    fn is_settled(&self) -> bool {
        let has_caught_up = |(leader, follower): (&Fields, &Fields)| {
            follower.term == leader.term
                && follower.commit >= leader.commit
                && follower.log.prefix_digest(leader.log.last_index()) == Some(leader.log.digest())
        };
        let can_commit = |Server { id, fields, .. }: &Server| {
            let last = fields.log.last_position();
            fields.is_leader()
                && last.term == fields.term
                && last.index > fields.commit
                && self.is_majority(self.reachable(*id).count())
        };
        self.is_idle() && self.leaders_with_followers().all(has_caught_up) && !self.servers().any(can_commit)
    }

    /// Pairs each leader with each server that it can reach.
    fn leaders_with_followers(&self) -> impl Iterator<Item = (&Fields, &Fields)> {
        let leaders = self.servers().filter(|server| server.fields.is_leader());
        leaders.flat_map(|leader| self.reachable(leader.id).map(|other| (&leader.fields, &other.fields)))
    }
}
