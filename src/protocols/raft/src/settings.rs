//! The settings table, its validation and its warnings.

use model::op::ReadMode;
use model::scenario::{MembershipAlgorithm, NODES_MAX, Scenario, ValidationError};
use model::settings::{ListKind, RETIRED_HEADING, RULES_HEADING, Settings, max_latency};
use model::table;
use model::validation::{WithErrorPath as _, check_that, ensure};
use sim::{Action, ClockChange, Span};

use super::config::{
    BrokenRaftRules, ENTRIES_PER_APPEND_MAX, IN_FLIGHT_APPENDS_MAX, INITIAL_LOG_ENTRIES_MAX, INITIAL_TERM_MAX,
    InitialDisk, RaftConfig, SNAPSHOT_CHUNK_KEYS_MAX, SNAPSHOT_THRESHOLD_MAX,
};

table!(RaftConfig {
    #[Always] election_timeout_range as "election_timeout": Range, "Time", "Election timeout",
        "A server that hears from no leader for a random span from this range asks for votes.";
    #[Always] heartbeat_interval as "heartbeat": Period, "Time", "Heartbeat",
        "How often a leader says that it lives.";
    pre_vote: Switch, "What the thesis adds", "PreVote",
        "Before a server raises its term it asks whether it could win.";
    check_quorum: Switch, "What the thesis adds", "CheckQuorum",
        "A leader that hears from no quorum for an election timeout steps down.";
    no_op_on_election as "no_op": Switch, "What the thesis adds", "No-op at the start of a term",
        "A new leader takes in an entry that holds nothing, so that it can commit what came before.";
    default_read_mode as "reads": choice(&ReadMode::NAMED), "What the thesis adds", "Reads",
        "How reads are served: as entries of the log, by a read index, by a lease, or by any node on its own.";
    max_clock_drift_ppm as "drift_bound": Drift;
    membership_change_method as "changes": choice(&MembershipAlgorithm::NAMED);
    initial_voters as "voters": Nodes;
    servers_without_pre_vote as "not_upgraded": Nodes;
    max_entries_per_append as "batch": Number(1, ENTRIES_PER_APPEND_MAX), RETIRED_HEADING, "Entries in one message",
        "The most entries that one AppendEntries carries.";
    max_in_flight_appends as "window": Number(1, IN_FLIGHT_APPENDS_MAX), RETIRED_HEADING, "Messages without an answer",
        "How many AppendEntries with entries may be on their way to a follower before it answers.";
    snapshot_threshold as "compact_at": OptionalNumber(1, SNAPSHOT_THRESHOLD_MAX), "Log", "Snapshot after",
        "A server takes a snapshot when its log holds this many applied entries.";
    keys_per_snapshot_chunk as "snapshot_chunk": Number(1, SNAPSHOT_CHUNK_KEYS_MAX);
    broken_rules as "rules": Table, RULES_HEADING;
    initial_disks as "given": List(ListKind::UpTo(NODES_MAX));
});

table!(InitialDisk {
    #[Required] server as "node": Node;
    #[Always] term: Number64(INITIAL_TERM_MAX);
    voted_for: OptionalNode;
    log_entry_terms as "log": Numbers(INITIAL_LOG_ENTRIES_MAX);
});

table!(BrokenRaftRules {
    commit_old_terms_by_count as "count_old_terms": Switch, "", "Count copies of old entries",
        "Leaders commit entries of earlier terms by counting copies: a later leader may still overwrite them, and an \
         acknowledged write is gone.";
    skip_persisting_vote as "forget_vote": Switch, "", "Forget votes",
        "Votes are not kept on disk: a server that crashes can vote twice in a term, and two leaders win it.";
    skip_up_to_date_check: Switch, "", "Vote for logs that are behind",
        "Votes go to candidates that lack entries: a leader without them removes what was committed.";
    half_counts_as_quorum as "quorum_of_half": Switch, "", "Half is enough",
        "Half of the servers elect and commit: two halves that have nobody in common do so apart.";
    ack_before_fsync: Switch, "", "Answer before fsync",
        "Servers answer before what they answer for is on disk: a crash takes back what they have promised.";
    reconfig_before_term_commit as "change_at_once": Switch, "", "Change members at once",
        "A new leader changes the membership before it has committed anything: two configurations can decide apart.";
    lease_ignores_clock_drift as "lease_without_bound": Switch, "", "Trust all clocks",
        "A lease allows for no drift and no pause: an old leader answers reads with values that are out of date.";
    apply_duplicate_ops as "apply_retries": Switch, "", "Apply retries again",
        "An operation that arrives twice is applied twice: one append stands there two times.";
    same_election_timeouts as "same_timeouts": Switch, "", "The same timeouts for all",
        "All servers draw the same election timeout: they ask for votes together, split them, and nobody wins.";
});

impl Settings for RaftConfig {
    fn check(&self, _scenario: &Scenario) -> Result<(), ValidationError> {
        let (heartbeat, (low, _)) = (self.heartbeat_interval, self.election_timeout_range);
        ensure(heartbeat < low, "raft.heartbeat", || {
            format!(
                "a heartbeat each {heartbeat} comes too late for an election timeout of {low}; choose a shorter one"
            )
        })?;
        for (nth, given) in self.initial_disks.iter().enumerate() {
            let twice = self.initial_disks[..nth].iter().any(|other| other.server == given.server);
            check_given(given, twice).map_err(|error| error.prefix_path(&format!("raft.given[{nth}]")))?;
        }
        Ok(())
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
             although their leader lives. LessonText all servers something has to take far less than an election timeout \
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

/// Checks that Raft could have written this initial disk.
fn check_given(given: &InitialDisk, twice: bool) -> Result<(), ValidationError> {
    check_that(!twice, "this server is given twice; once is enough").at("node")?;
    let may_vote = given.term > 0 || given.voted_for.is_none();
    check_that(may_vote, "nobody votes in term 0; give it a later term").at("voted_for")?;
    let in_order = given.log_entry_terms.is_sorted() && given.log_entry_terms.first() != Some(&0);
    check_that(in_order, "the terms of a log begin at 1 or later and never fall").at("log")?;
    let past = given.log_entry_terms.last().is_none_or(|&last| last <= given.term);
    check_that(past, "the log has entries of later terms than the server's; raise its term").at("log")
}
