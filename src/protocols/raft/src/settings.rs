//! Validates combinations of settings, and warns of risky ones.

use model::op::ReadMode;
use model::scenario::{Scenario, ValidationError};
use model::settings::{Settings, max_latency};
use model::validation::{WithErrorPath as _, check_that, ensure};
use sim::{Action, ClockChange, Span};

use crate::config::{InitialDisk, RaftConfig};

impl Settings for RaftConfig {
    fn check(&self, _scenario: &Scenario) -> Result<(), ValidationError> {
        let (heartbeat, (low, _)) = (self.heartbeat_interval, self.election_timeout_range);
        ensure(heartbeat < low, "raft.heartbeat", || {
            format!(
                "a heartbeat each {heartbeat} comes too late for an election timeout of {low}; choose a shorter one"
            )
        })?;
        InitialDisk::check_all(&self.initial_disks, "raft")
    }

    fn warnings(&self, scenario: &Scenario) -> Vec<String> {
        let ((low, high), heartbeat) = (self.election_timeout_range, self.heartbeat_interval);
        let most = max_latency(scenario);
        let round = most + most;
        let mut all: Vec<String> = Vec::new();
        if round + round > low {
            let near = if round < low { "near" } else { "no less than" };
            all.push(format!(
            "A round trip can take {round}, {near} the shortest election timeout of {low}: servers may ask for votes \
             although their leader lives. Telling all servers something has to take far less than an election timeout \
             (Ongaro's dissertation, §3.9); etcd's manual advises ten round trips."
        ));
        }
        if heartbeat + heartbeat + most > low {
            all.push(format!(
            "A heartbeat comes each {heartbeat} and takes up to {most}, and the shortest election timeout is {low}: \
             one lost heartbeat is enough for an election."
        ));
        }
        if self.broken_rules.same_election_timeouts {
            all.push(format!("All servers wait for the same {low}: they ask for votes together and split them."));
        } else if high.0 - low.0 <= most.0 {
            all.push(format!(
                "All election timeouts lie within {}, and a message takes up to {most}: servers may ask for votes \
             before they hear of each other, and split the votes.",
                Span(high.0 - low.0)
            ));
        }
        for client in scenario.clients.iter().filter(|client| client.timeout < round + round) {
            all.push(format!(
                "{} gives up after {}, and a write takes two round trips, up to {}: it may give up on what succeeds.",
                client.name,
                client.timeout,
                round + round
            ));
        }
        let drift = drift_apart(scenario);
        if self.default_read_mode == ReadMode::Lease && drift > self.max_clock_drift_ppm {
            all.push(format!(
            "Leases allow for clocks that drift apart by {} a second, and here they do by {}: reads may be out of date.",
            Span(u64::from(self.max_clock_drift_ppm)),
            Span(u64::from(drift))
        ));
        }
        if self.default_read_mode == ReadMode::Lease && !self.check_quorum {
            let why = "Without CheckQuorum servers are not loyal to their leader, so it has no lease: reads are made sure \
                   of by a round of heartbeats instead.";
            all.push(why.to_owned());
        }
        all
    }
}

/// The largest relative clock drift in the script, in parts per million.
fn drift_apart(scenario: &Scenario) -> u32 {
    let (mut least, mut most) = (0, 0);
    for scheduled in &scenario.script {
        if let Action::SetClock { change: ClockChange::Drift(ppm), .. } = scheduled.action {
            (least, most) = (ppm.min(least), ppm.max(most));
        }
    }
    most.abs_diff(least)
}

impl InitialDisk {
    /// Checks that Raft could have written each disk. `table` names the settings that list them.
    pub fn check_all(disks: &[Self], table: &str) -> Result<(), ValidationError> {
        for (nth, given) in disks.iter().enumerate() {
            let twice = disks[..nth].iter().any(|other| other.server == given.server);
            check_given(given, twice).map_err(|error| error.prefix_path(&format!("{table}.given[{nth}]")))?;
        }
        Ok(())
    }
}

fn check_given(given: &InitialDisk, twice: bool) -> Result<(), ValidationError> {
    check_that(!twice, "this server is given twice; once is enough").at("node")?;
    let may_vote = given.term > 0 || given.voted_for.is_none();
    check_that(may_vote, "nobody votes in term 0; give it a later term").at("voted_for")?;
    let in_order = given.log_entry_terms.is_sorted() && given.log_entry_terms.first() != Some(&0);
    check_that(in_order, "the terms of a log begin at 1 or later and never fall").at("log")?;
    let past = given.log_entry_terms.last().is_none_or(|&last| last <= given.term);
    check_that(past, "the log has entries of later terms than the server's; raise its term").at("log")
}
