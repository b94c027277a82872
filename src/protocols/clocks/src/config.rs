//! The protocol's settings.

use model::scenario::SPAN_MAX;
use model::settings::RULES_HEADING;
use serde::{Deserialize, Serialize};
use sim::Span;

model::settings_table! {
    /// The settings. The default, Lamport stamps, preserves causality.
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct ClocksConfig {
        pub timestamp_kind: StampKind = StampKind::Lamport => {
            key: "stamp", kind: choice(&StampKind::NAMED), in_file: Always,
            heading: "Stamps", label: "Stamp writes by",
            help: "What decides which of two writes stays: the time of day, a count, a vector of counts, or a hybrid.",
        }
        pub concurrent_write_policy: ConcurrentWritePolicy = ConcurrentWritePolicy::KeepSiblings => {
            key: "concurrent", kind: choice(&ConcurrentWritePolicy::NAMED),
            heading: "Stamps", label: "Concurrent writes",
            help: "What readers are given when neither of two vectors is lower: both writes, or that of the higher id.",
        }
        /// The default is that of CockroachDB's `max_offset`.
        pub max_hybrid_clock_lead: Span = Span::from_millis(500) => {
            key: "bound", kind: Duration(SPAN_MAX),
            heading: "Time", label: "Bound of hybrid stamps",
            help: "How far a hybrid stamp may be ahead of a replica's own clock; stamps further ahead are ignored.",
        }
        pub resend_interval: Span = Span::from_millis(100) => {
            key: "resend", kind: Period,
            heading: "Time", label: "Send again after",
            help: "How long a replica waits for confirmation before it sends a write again.",
        }
        pub broken_rules: BrokenClocksRules = BrokenClocksRules::default() => {
            key: "rules", kind: Table,
            heading: RULES_HEADING,
        }
    }

    display_order: [resend_interval, max_hybrid_clock_lead, timestamp_kind, concurrent_write_policy, broken_rules]
}

model::named_enum! {
    /// The kind of stamp that decides which of two writes to a key survives.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum StampKind {
        /// The wall-clock time at the accepting replica: last writer wins.
        Wall = "wall",
        /// A counter (Lamport 1978), with ties broken by replica id.
        #[default]
        Lamport = "lamport",
        /// One counter per process (Fidge 1988, Mattern 1989).
        Vector = "vector",
        /// The latest wall-clock time seen, plus a counter (Kulkarni et al. 2014).
        Hybrid = "hybrid",
    }
}

model::named_enum! {
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum ConcurrentWritePolicy {
        /// Reads return all of them, until a write that has seen them replaces them.
        #[default]
        KeepSiblings = "siblings",
        /// All are stored, but reads return only the one from the replica with the highest id.
        HighestReplicaIdWins = "by_id",
    }
}

model::settings_table! {
    /// Rules that a lab can break to show why they are needed. None is broken by default.
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct BrokenClocksRules {
        /// Breaks Lamport's second rule.
        pub no_merge_on_receive: bool = false => {
            kind: Switch,
            label: "Do not merge what is heard",
            help: "Processes ignore the stamps they receive, so a later event may have the lower stamp.",
        }
        /// Breaks Lamport's first rule.
        pub no_tick_on_write_or_send: bool = false => {
            key: "no_tick_on_send", kind: Switch,
            label: "Do not count writes and sendings",
            help: "Writes and sends don't advance the clock, so two events get the same stamp.",
        }
        pub clients_drop_timestamps: bool = false => {
            key: "forget_context", kind: Switch,
            label: "Clients forget what they were told",
            help: "Clients do not hand stamps on: a write loses to what its client had read.",
        }
        pub reset_clock_on_restart: bool = false => {
            key: "forget_clock", kind: Switch,
            label: "Clocks are not kept on disk",
            help: "After a crash a replica's clock starts from zero, below stamps that it has already given out.",
        }
        pub share_one_vector_slot: bool = false => {
            key: "one_entry", kind: Switch,
            label: "Vectors with one entry",
            help: "All processes share one entry, so concurrent writes look ordered and one is silently lost.",
        }
        pub drop_concurrent_writes: bool = false => {
            key: "drop_concurrent", kind: Switch,
            label: "Drop concurrent writes",
            help: "Each replica drops whichever of two concurrent writes arrives later, so they can differ.",
        }
        pub break_ties_by_arrival: bool = false => {
            key: "tie_by_arrival", kind: Switch,
            label: "Break ties by arrival",
            help: "If stamps don't order two writes, the last to arrive wins, so replicas diverge.",
        }
        pub accept_far_future_stamps: bool = false => {
            key: "ignore_bound", kind: Switch,
            label: "Believe any stamp",
            help: "A hybrid stamp may be any time ahead: one wrong clock pulls all stamps along.",
        }
    }
}
