//! Random plans: a trap with a few extra faults, or a series of leaders who are each interrupted.

use model::collections::members::Members;
use model::rng::SeededRng;
use protocol_ownraft::Stage;
use sim::ProcessId;

use super::plan::{Plan, Step};
use super::traps::Trap;

/// Returns a plan for a script at this stage. `traps` are those of that stage and the earlier ones.
pub fn random_plan(stage: Stage, traps: &[Trap], seed: u64) -> Plan {
    let mut rng = SeededRng::new(seed);
    let varies_trap = rng.in_range(0, 2) == 0;
    let mut plan = if varies_trap {
        rng.choose(traps).plan
    } else {
        Plan { stage, server_count: rng.choose(&[3, 3, 3, 5]), given_logs: Vec::new(), steps: Vec::new() }
    };
    // A script may not have saved a given log, so such a plan gets no restarts.
    if stage >= Stage::ChangeLeaders && plan.given_logs.is_empty() {
        plan.stage = stage;
    }
    let mut generator = Generator {
        rng,
        stage: plan.stage,
        server_count: plan.server_count,
        leader: ProcessId(0),
        side: Members::first_n(plan.server_count),
    };
    plan.steps = if varies_trap { generator.vary(&plan.steps) } else { generator.terms() };
    plan
}

struct Generator {
    rng: SeededRng,
    stage: Stage,
    server_count: u8,
    /// The latest candidate, at which most steps aim.
    leader: ProcessId,
    /// The servers that it can reach, including itself.
    side: Members,
}

impl Generator {
    fn vary(&mut self, steps: &[Step]) -> Vec<Step> {
        let mut varied = Vec::new();
        for &step in steps {
            varied.push(step);
            if let Step::Elect(id) | Step::TimeOut(id) = step {
                self.leader = id;
            }
            if self.one_in(4) {
                varied.push(self.fault());
            }
        }
        varied
    }

    fn terms(&mut self) -> Vec<Step> {
        let mut steps = Vec::new();
        let keeps_leader = self.stage == Stage::Replicate;
        if keeps_leader {
            steps.extend([Step::Elect(self.leader), Step::Settle]);
        }
        for _ in 0..self.rng.in_range(2, 4) {
            if keeps_leader {
                steps.push(self.partition(self.server_count / 2 + 1));
            } else {
                self.election(&mut steps);
            }
            for _ in 0..self.rng.in_range(0, 2) {
                self.exchange(&mut steps);
            }
        }
        steps
    }

    fn election(&mut self, steps: &mut Vec<Step>) {
        self.leader = if self.one_in(2) { self.follower() } else { self.rng.random_node(self.server_count) };
        let size = if self.one_in(4) { self.server_count } else { self.server_count / 2 + 1 };
        steps.push(self.partition(size));
        if self.one_in(if self.stage == Stage::Elect { 2 } else { 5 }) {
            steps.extend([Step::TimeOut(self.leader), self.fault(), Step::UntilVotes(self.follower()), self.fault()]);
        }
        steps.push(Step::Elect(self.leader));
    }

    /// Adds a request or a heartbeat, with faults at some of the events that follow from it.
    fn exchange(&mut self, steps: &mut Vec<Step>) {
        let (leader, follower) = (self.leader, self.follower());
        if self.one_in(3) {
            let size = self.rng.in_range_as_type(1, (self.server_count / 2).into());
            steps.push(self.partition(size));
        }
        let events = [self.request(), Step::UntilLogChanges(follower), Step::UntilCommits(leader), Step::Settle];
        for event in events.into_iter().take(self.rng.in_range_as_type(1, 5)) {
            steps.push(event);
            if self.one_in(3) {
                steps.push(self.fault());
            }
        }
    }

    fn request(&mut self) -> Step {
        let is_misdirected = self.stage >= Stage::ChangeLeaders && self.one_in(5);
        let server = if is_misdirected { self.rng.random_node(self.server_count) } else { self.leader };
        match (self.stage, self.rng.in_range(0, 5)) {
            (Stage::Elect, _) => Step::Wait,
            (Stage::Serve, 0 | 1) => Step::Read(server),
            (Stage::Serve, 2) => Step::DepositAndHoldCopy(server),
            _ => Step::Deposit(server),
        }
    }

    fn fault(&mut self) -> Step {
        let (leader, follower) = (self.leader, self.follower());
        let (from, to) = self.rng.choose(&[(leader, follower), (follower, leader)]);
        match self.rng.in_range(0, 11) {
            0 => Step::Lose(from, to),
            1 => Step::Duplicate(from, to),
            2 | 3 => Step::Release,
            4 if self.stage != Stage::Replicate => Step::TimeOut(follower),
            5 => self.request(),
            6 | 7 if self.stage >= Stage::Restart => Step::Restart(from),
            8 if self.stage == Stage::Serve => Step::LoseReplies(self.rng.random_bool()),
            9 if self.stage == Stage::Serve => Step::Retry(leader),
            _ => Step::Hold(from, to),
        }
    }

    /// Puts the leader on a side of this size.
    fn partition(&mut self, size: u8) -> Step {
        self.side = Members::EMPTY.with(self.leader);
        while self.side.len() < size {
            self.side = self.side.with(self.rng.random_node(self.server_count));
        }
        Step::Partition(self.side)
    }

    /// Picks another server, on the leader's side if there is one.
    fn follower(&mut self) -> ProcessId {
        let among = if self.side.len() > 1 { self.side } else { Members::first_n(self.server_count) };
        self.rng.choose(&among.without(self.leader).iter().collect::<Vec<_>>())
    }

    fn one_in(&mut self, count: u64) -> bool {
        self.rng.in_range(1, count) == 1
    }
}
