//! The protocol's settings.

use model::scenario::{SPAN_MAX, Scenario, ValidationError};
use model::settings::{ListKind, Settings};
use model::validation::ensure;
use protocol_raft::InitialDisk;
use protocol_scripts::{Source, limits};
use serde::{Deserialize, Serialize};
use sim::{Span, Time};

const SCRIPTS: [&str; 6] = [
    include_str!("../scripts/start.rhai"),
    include_str!("../scripts/elect.rhai"),
    include_str!("../scripts/replicate.rhai"),
    include_str!("../scripts/change-leaders.rhai"),
    include_str!("../scripts/restart.rhai"),
    include_str!("../scripts/serve.rhai"),
];

model::named_enum! {
    /// How much of Raft a script has to get right. Each stage includes the earlier ones.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum Stage {
        Elect = "elect",
        Replicate = "replicate",
        ChangeLeaders = "change_leaders",
        Restart = "restart",
        Serve = "serve",
    }
}

impl Stage {
    /// Counts from 1.
    pub const fn number(self) -> u8 {
        self as u8 + 1
    }

    /// Returns a script that passes the stages before this one.
    pub const fn starting_script(self) -> &'static str {
        SCRIPTS[self as usize]
    }

    pub const fn solution(self) -> &'static str {
        SCRIPTS[self as usize + 1]
    }
}

model::settings_table! {
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct OwnRaftConfig {
        /// Determines which invariants apply.
        pub stage: Stage = Stage::Serve => {
            kind: choice(&Stage::NAMED), in_file: Always,
        }
        /// The script of all servers.
        pub source: Source = Source(const { Stage::Serve.solution() }.to_owned()) => {
            kind: Custom, in_file: Always,
        }
        /// Until then, clients don't retry, and only an action fires the election timer of a server that doesn't lead.
        pub timeouts_from: Span = Span::ZERO => {
            kind: Duration(SPAN_MAX),
        }
        pub given: Vec<InitialDisk> = Vec::new() => {
            kind: List(ListKind::UpTo(limits::NODES)),
        }
    }
}

impl OwnRaftConfig {
    /// Returns the time that remains until timeouts start to count.
    pub(crate) const fn timeout_delay(&self, now: Time) -> Span {
        Time(self.timeouts_from.0).since(now)
    }
}

impl Settings for OwnRaftConfig {
    fn check(&self, scenario: &Scenario) -> Result<(), ValidationError> {
        ensure((2..=limits::NODES).contains(&scenario.nodes.len()), "nodes", || {
            format!("a scripted Raft needs 2 to {} nodes", limits::NODES)
        })?;
        ensure(scenario.clients.len() <= limits::CLIENTS, "clients", || {
            format!("a script can have at most {} clients", limits::CLIENTS)
        })?;
        InitialDisk::check_all(&self.given, "ownraft")
    }

    fn warnings(&self, _scenario: &Scenario) -> Vec<String> {
        Vec::new()
    }
}
