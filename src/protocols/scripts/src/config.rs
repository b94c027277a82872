//! The protocol's settings.

use serde::{Deserialize, Serialize};

use crate::Service;

model::settings_table! {
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct ScriptsConfig {
        /// Determines the clients' requests, and which answers are right.
        pub service: Service = Service::default() => {
            kind: choice(&Service::NAMED), in_file: Always,
        }
        /// The script of all nodes.
        pub source: Source = Source::default() => {
            kind: Custom, in_file: Always,
        }
    }
}

/// The text of a script.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Source(pub String);

/// A register that each node keeps by itself.
impl Default for Source {
    fn default() -> Self {
        Self(include_str!("default.rhai").to_owned())
    }
}
