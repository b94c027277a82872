//! The first tier as a pool of machines: zones, health checks and the control plane.

use model::scenario::SPAN_MAX;
use serde::{Deserialize, Serialize};
use sim::{ProcessId, Share, Span};

use super::ZONES_MAX;

model::settings_table! {
    /// Nodes that fail together.
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct Zone {
        pub name: String = String::new() => {
            kind: Name, in_file: Required,
        }
        pub fails_at: Option<Span> = None => {
            kind: OptionalPeriod,
            label: "fails at",
            help: "When all its machines crash.",
        }
        /// With `None`, the nodes never restart.
        pub outage_duration: Option<Span> = None => {
            key: "back_after", kind: OptionalPeriod,
            label: "back after",
            help: "How long after that they restart.",
        }
    }
}

model::settings_table! {
    /// A client's health checker. Checks wait in the nodes' queues like any other call.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct HealthCheck {
        pub interval: Span = Span::from_secs(1) => {
            key: "every", kind: Period, in_file: Always,
            label: "Checks every",
            help: "How often each machine is asked whether it is healthy.",
        }
        pub timeout: Span = Span::from_millis(250) => {
            kind: Period, in_file: Always,
            label: "Check times out after",
            help: "How long a check may take, with its wait in the queue.",
        }
        pub unhealthy_threshold: u32 = 2 => {
            key: "failures", kind: Number(1, 100),
            label: "Unhealthy after",
            help: "How many checks in a row have to fail.",
        }
        pub healthy_threshold: u32 = 2 => {
            key: "passes", kind: Number(1, 100),
            label: "Healthy again after",
            help: "How many checks in a row have to pass.",
        }
        /// If all nodes would be removed, none is.
        pub max_removed_share: Share = Share::ALL => {
            key: "may_remove", kind: Share,
            label: "May remove",
            help: "How many of the machines it may take out of rotation, rounded down.",
        }
    }
}

model::settings_table! {
    /// A node in no tier, which starts a spare for each node that clients find unhealthy. It never stops one.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct ControlPlane {
        /// The node that runs the control plane.
        pub node: ProcessId = ProcessId(0) => {
            kind: Node, in_file: Required,
        }
        pub zone: Option<u32> = None => {
            kind: OptionalNumber(1, ZONES_MAX as u32),
            label: "Stands in zone",
            help: "The zone that it fails with, counted from 1.",
        }
        pub spare_startup_time: Span = Span::from_secs(10) => {
            key: "start", kind: Duration(SPAN_MAX), in_file: Always,
            label: "A machine starts in",
            help: "How long a spare takes until it can be called.",
        }
    }
}
