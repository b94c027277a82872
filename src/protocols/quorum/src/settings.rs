//! The settings table, with validation and warnings.

use model::scenario::{Scenario, ValidationError};
use model::settings::{RULES_HEADING, Settings, max_latency};
use model::table;
use model::validation::{WithErrorPath as _, check_that, ensure};

use super::config::{BrokenQuorumRules, QuorumConfig, Versioning};

table!(QuorumConfig {
    #[Always] n: NodeCount, "Quorums", "Servers that hold a key (N)",
        "How many servers hold each key.";
    #[Always] r: NodeCount, "Quorums", "Answers a read waits for (R)",
        "If R + W is no more than N, a read may miss what was acknowledged.";
    #[Always] w: NodeCount, "Quorums", "Copies a write waits for (W)",
        "How many servers have to have a write before it is acknowledged.";
    #[Always] versioning as "versions": choice(&Versioning::NAMED), "Quorums", "Versions",
        "By a clock the last writer wins; by vectors, writes that did not know of each other are kept side by side.";
    sloppy_quorum as "sloppy": Switch, "Quorums", "Sloppy quorums",
        "A server that does not hold the key takes the place of one that is silent, and keeps a hint.";
    read_repair: Switch, "Repair", "Read repair",
        "A read brings the servers up to date that answered with less than others.";
    hinted_handoff as "hints": Switch, "Repair", "Hints",
        "What a silent server should have is kept elsewhere, and delivered later.";
    anti_entropy_interval as "anti_entropy": OptionalPeriod, "Repair", "Compare each",
        "How often a server compares what it holds with another's, by a tree of digests.";
    hint_delivery_interval as "handoff": Period, "Time", "Try hints each",
        "How often a server tries to deliver its hints.";
    replica_timeout as "patience": Period, "Time", "Patience",
        "How long a coordinator waits for a server before it does without.";
    broken_rules as "rules": Table, RULES_HEADING;
});

table!(BrokenQuorumRules {
    ack_after_one_copy as "ack_before_w": Switch, "", "Acknowledge before W have it",
        "One copy is enough to acknowledge a write: what is lost with it was promised.";
    read_from_one_replica as "answer_before_r": Switch, "", "Answer before R have answered",
        "The first answer is enough for a read: it may miss what was acknowledged.";
    drop_siblings: Switch, "", "Drop siblings",
        "Of writes that did not know of each other the one that comes last is kept: the others are lost.";
    keep_ancestor_versions as "keep_overwritten": Switch, "", "Keep what is overwritten",
        "A version stays beside one that has seen it: a reader gets values that were replaced long ago.";
    drop_hints_before_ack as "forget_hints": Switch, "", "Forget hints",
        "A hint is dropped as it is sent: if it does not arrive, nobody sends it again.";
    repair_from_first_reply as "repair_backwards": Switch, "", "Repair backwards",
        "Read repair spreads the answer that came first, however old it is.";
    delete_without_tombstone as "delete_outright": Switch, "", "Delete outright",
        "A deleted key leaves no tombstone: a server that missed the delete brings the value back.";
});

impl Settings for QuorumConfig {
    fn check(&self, scenario: &Scenario) -> Result<(), ValidationError> {
        let Self { n, r, w, hinted_handoff: hints, sloppy_quorum: sloppy, .. } = *self;
        let servers = u32::try_from(scenario.nodes.len()).unwrap_or(u32::MAX);
        ensure(n >= 1 && n <= servers, "quorum.n", || {
            format!("{n} of {servers} servers can't hold each key; choose from 1 to {servers}")
        })?;
        for (place, need) in [("quorum.r", r), ("quorum.w", w)] {
            ensure(need >= 1 && need <= n, place, || {
                format!("{need} servers can't answer for a key that {n} hold; choose from 1 to {n}")
            })?;
        }
        let has_needed_hints = hints || !sloppy;
        check_that(has_needed_hints, "who takes a write for another keeps a hint; set `hints`, or leave this out")
            .at("quorum.sloppy")
    }

    fn warnings(&self, scenario: &Scenario) -> Vec<String> {
        let QuorumConfig { n, r, w, replica_timeout: patience, versioning: versions, sloppy_quorum, .. } = *self;
        let latency = max_latency(scenario);
        let mut all = Vec::new();
        if r + w <= n {
            all.push(format!(
            "{r} that answer a read and {w} that have a write need have no server of {n} in common: a read may be stale with no fault at all."
        ));
        } else if sloppy_quorum {
            all.push("Sloppy quorums: a read may ask others than those that have the write, and be stale.".to_owned());
        }
        if versions != Versioning::VersionVectors {
            all.push(
                "By a clock, a write may be acknowledged and never be read: one with a larger stamp wins.".to_owned(),
            );
        }
        if latency + latency > patience {
            all.push(format!("An answer may take {}, longer than the patience of {patience}.", latency + latency));
        }
        all
    }
}
