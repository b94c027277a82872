//! Readers' scripts, for the code that edits them or has to ask before it runs one.

pub use protocol_ownraft::{OwnRaftConfig, PROGRESS, Stage, clusters};
pub use protocol_scripts::{HandlerCache, LATENCY, NO_ERRORS, ScriptError, Service, check_syntax, limits};
use protocol_scripts::{ScriptsConfig, Source};

use crate::ProtocolConfig;

impl ProtocolConfig {
    /// Returns the settings of nodes that run a script.
    pub const fn of_script(service: Service, source: String) -> Self {
        Self::Scripts(ScriptsConfig { service, source: Source(source) })
    }

    /// Returns the script that its nodes run, if they run one.
    pub fn script_source(&self) -> Option<&str> {
        match self {
            Self::Scripts(ScriptsConfig { source, .. }) | Self::OwnRaft(OwnRaftConfig { source, .. }) => {
                Some(&source.0)
            }
            _ => None,
        }
    }

    /// Returns the settings of nodes that run a script, if its nodes do.
    pub const fn script_config(&self) -> Option<&ScriptsConfig> {
        if let Self::Scripts(config) = self { Some(config) } else { None }
    }

    /// Replaces the script that its nodes run, if they run one.
    pub fn set_script_source(&mut self, text: &str) {
        if let Self::Scripts(ScriptsConfig { source, .. }) | Self::OwnRaft(OwnRaftConfig { source, .. }) = self {
            text.clone_into(&mut source.0);
        }
    }
}
