//! Fields that the presenter's pages write and the server passes on.

use serde::Serialize;
use serde_json::{Map, Value};

/// The fields that are set, by name.
#[derive(Debug, Default, Serialize)]
pub(super) struct Fields(Map<String, Value>);

impl Fields {
    /// Replaces the named fields, and clears those that are `null`. Returns whether anything is different now.
    pub(super) fn write(&mut self, named: Map<String, Value>) -> bool {
        let mut changed = false;
        for (name, value) in named {
            changed |= *self.get(&name) != value;
            if value.is_null() {
                self.0.remove(&name);
            } else {
                self.0.insert(name, value);
            }
        }
        changed
    }

    /// A field, or `null`.
    pub(super) fn get(&self, name: &str) -> &Value {
        self.0.get(name).unwrap_or(&Value::Null)
    }
}
