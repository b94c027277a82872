//! The settings table, with validation and warnings.

use model::scenario::{SPAN_MAX, Scenario, ValidationError};
use model::settings::{RULES_HEADING, Settings, max_latency};
use model::table;
use model::validation::ensure;

use crate::REPLICAS_MAX;
use crate::config::{BrokenClocksRules, ClocksConfig, ConcurrentWritePolicy, StampKind};

table!(ClocksConfig {
    resend_interval as "resend": Period, "Time", "Send again after",
        "How long a replica waits for confirmation before it sends a write again.";
    max_hybrid_clock_lead as "bound": Duration(SPAN_MAX), "Time", "Bound of hybrid stamps",
        "How far a hybrid stamp may be ahead of a replica's own clock; what is further ahead is not heeded.";
    #[Always] timestamp_kind as "stamp": choice(&StampKind::NAMED), "Stamps", "Stamp writes by",
        "What decides which of two writes stays: the time of day, a count, a vector of counts, or a hybrid.";
    concurrent_write_policy as "concurrent": choice(&ConcurrentWritePolicy::NAMED), "Stamps", "Concurrent writes",
        "What readers are given when neither of two vectors is lower: both writes, or that of the higher id.";
    broken_rules as "rules": Table, RULES_HEADING;
});

table!(BrokenClocksRules {
    no_merge_on_receive: Switch, "", "Do not merge what is heard",
        "Nobody takes the stamps of messages into account: what happened later may have the lower stamp.";
    no_tick_on_write_or_send as "no_tick_on_send": Switch, "", "Do not count writes and sendings",
        "A clock does not move on with what its process does: two events have the same stamp.";
    clients_drop_timestamps as "forget_context": Switch, "", "Clients forget what they were told",
        "Clients do not hand stamps on: a write loses to what its client had read.";
    reset_clock_on_restart as "forget_clock": Switch, "", "Clocks are not kept on disk",
        "After a crash a replica's clock starts from zero, below stamps that it has already given out.";
    share_one_vector_slot as "one_entry": Switch, "", "Vectors with one entry",
        "All count in the same entry: concurrent writes look ordered, and one is lost without a word.";
    drop_concurrent_writes as "drop_concurrent": Switch, "", "Drop concurrent writes",
        "Of two concurrent writes the one that arrives later is dropped, at each replica another.";
    break_ties_by_arrival as "tie_by_arrival": Switch, "", "Break ties by arrival",
        "Where stamps decide nothing the last arrival is taken: replicas differ for ever.";
    accept_far_future_stamps as "ignore_bound": Switch, "", "Believe any stamp",
        "A hybrid stamp may be any time ahead: one wrong clock pulls all stamps along.";
});

impl Settings for ClocksConfig {
    fn check(&self, scenario: &Scenario) -> Result<(), ValidationError> {
        ensure(scenario.nodes.len() <= REPLICAS_MAX, "nodes", || {
            format!("there are at most {REPLICAS_MAX} replicas; these are {}", scenario.nodes.len())
        })
    }

    fn warnings(&self, scenario: &Scenario) -> Vec<String> {
        let mut all = Vec::new();
        let (way, resend) = (max_latency(scenario), self.resend_interval);
        if way + way > resend {
            all.push(format!("A confirmation may take {}, but writes are sent again after {resend}.", way + way));
        }
        if self.timestamp_kind == StampKind::Wall {
            all.push("Wall clocks disagree: a write may lose to one that happened before it.".to_owned());
        }
        all
    }
}
