//! The protocol's settings, and the timeouts that follow from them. The defaults are memberlist's `DefaultLANConfig`.

use model::settings::RULES_HEADING;
use serde::{Deserialize, Serialize};
use sim::{ProcessId, Span};

/// The interval between rounds of gossip.
pub(crate) const GOSSIP_INTERVAL: Span = Span::from_millis(200);
/// The number of nodes that each round goes to.
pub(crate) const GOSSIP_FANOUT: usize = 3;
/// The time for which a dead member still gets gossip, so that it can refute its death.
pub(crate) const GOSSIP_TO_THE_DEAD: Span = Span::from_secs(30);
/// Serf's interval between attempts to reach a dead member.
pub(crate) const RECONNECT_INTERVAL: Span = Span::from_secs(30);
/// The worst health score. A node probes `score + 1` times as slowly.
pub(crate) const HEALTH_SCORE_MAX: u8 = 7;
/// The time for which the busy node runs before each stall.
pub(crate) const BETWEEN_STALLS: Span = Span::from_secs(3);
/// The longest suspicion, as a multiple of the shortest.
const SUSPICION_MAX_MULT: u64 = 6;
const RETRANSMIT_MULT: u8 = 4;

pub(crate) const HEADING: &str = "Failure detection";

model::settings_table! {
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct GossipConfig {
        pub probe_interval: Span = Span::from_secs(1) => {
            kind: Period,
            heading: HEADING, label: "Probe interval",
            help: "How often each node probes another. It waits half of this for the acknowledgment.",
        }
        pub indirect_checks: u32 = 3 => {
            kind: Number(0, 9),
            heading: HEADING, label: "Indirect probes",
            help: "How many others a node asks to probe a member that doesn't answer.",
        }
        pub suspicion_mult: u32 = 4 => {
            kind: Number(1, 16),
            heading: HEADING, label: "Suspicion multiplier",
            help: "A suspect has this many probe intervals to object, times the logarithm of the cluster's size.",
        }
        pub lifeguard: bool = true => {
            kind: Switch,
            heading: HEADING, label: "Lifeguard",
            help: "A node that gets no answers probes more slowly, and a suspicion that nobody confirms lasts six \
                   times as long.",
        }
        pub reconnect: bool = true => {
            kind: Switch,
            heading: HEADING, label: "Reconnect",
            help: "Every 30 s, nodes try to reach a member that they have declared dead.",
        }
        /// A node whose messages are held up in both directions while its timers keep running.
        pub busy_node: Option<ProcessId> = None => {
            key: "busy", kind: OptionalNode,
        }
        pub stall: Span = Span::from_secs(12) => {
            kind: Duration(Span::from_secs(60)),
            heading: HEADING, label: "Stalls last",
            help: "How long the busy node's messages are held up, in both directions, while its timers keep running.",
        }
        pub broken_rules: BrokenGossipRules = BrokenGossipRules::default() => {
            key: "rules", kind: Table,
            heading: RULES_HEADING,
        }
    }
}

model::settings_table! {
    /// Rules that a lab can break to show why they are needed.
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct BrokenGossipRules {
        pub skip_suspicion: bool = false => {
            kind: Switch,
            label: "Skip suspicion",
            help: "A node that misses one probe is declared dead, with no time to object.",
        }
        pub ignore_incarnations: bool = false => {
            kind: Switch,
            label: "Ignore incarnation numbers",
            help: "The update that arrives last wins, so an old accusation can undo its refutation.",
        }
    }
}

impl GossipConfig {
    pub(crate) fn probe_timeout(&self) -> Span {
        Span(self.probe_interval.0 / 2)
    }

    /// Returns the shortest suspicion: `suspicion_mult × max(1, log₁₀ nodes)` probe intervals.
    pub(crate) fn min_suspicion(&self, nodes: u8) -> Span {
        let scale = (log2_scaled(nodes.into()) * 1_000 / log2_scaled(10)).max(1_000);
        Span(self.probe_interval.0 * u64::from(self.suspicion_mult) * scale / 1_000)
    }

    /// Returns the number of confirmations that shorten a suspicion to its minimum.
    pub(crate) fn expected_confirmations(&self, nodes: u8) -> u32 {
        let wanted = if self.lifeguard { self.suspicion_mult.saturating_sub(2) } else { 0 };
        if u32::from(nodes) < wanted + 2 { 0 } else { wanted }
    }

    /// Returns the length of a suspicion. It falls with the logarithm of the number of confirmations.
    pub(crate) fn suspicion_timeout(&self, nodes: u8, confirmations: u32) -> Span {
        let (min, expected) = (self.min_suspicion(nodes).0, self.expected_confirmations(nodes));
        if confirmations >= expected {
            return Span(min);
        }
        let saved = (SUSPICION_MAX_MULT - 1) * min * log2_scaled(confirmations + 1) / log2_scaled(expected + 1);
        Span(SUSPICION_MAX_MULT * min - saved)
    }
}

/// Returns how often a node passes each update on: `4 × ⌈log₁₀(nodes + 1)⌉`.
pub(crate) fn retransmit_limit(nodes: u8) -> u8 {
    RETRANSMIT_MULT * (nodes.max(1).ilog10() as u8 + 1)
}

/// Returns the interval between exchanges of whole lists: 30 s, and 30 s more for each doubling beyond 32 nodes.
pub(crate) fn push_pull_interval(nodes: u8) -> Span {
    Span::from_secs(30 * u64::from(u32::from(nodes).max(32).next_power_of_two().ilog2() - 4))
}

/// Returns `log₂ number` in units of 2⁻¹⁶, without floats.
fn log2_scaled(number: u32) -> u64 {
    let whole = number.max(1).ilog2();
    let (mut mantissa, mut log) = (u64::from(number.max(1)) << 30 >> whole, u64::from(whole));
    for _ in 0..16 {
        mantissa = (mantissa * mantissa) >> 30;
        let bit = mantissa >> 31;
        (mantissa, log) = (mantissa >> bit, log << 1 | bit);
    }
    log
}
