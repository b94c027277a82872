//! JSON fields that the presenter's pages write and the server relays.

use serde::Serialize;
use serde_json::{Map, Value};

#[derive(Debug, Default, Serialize)]
pub(super) struct Fields(Map<String, Value>);

impl Fields {
    /// Replaces the given fields, and removes those that are `null`. Returns whether anything changed.
    pub(super) fn update(&mut self, changes: Map<String, Value>) -> bool {
        let mut has_changed = false;
        for (name, value) in changes {
            has_changed |= *self.get(&name) != value;
            if value.is_null() {
                self.0.remove(&name);
            } else {
                self.0.insert(name, value);
            }
        }
        has_changed
    }

    /// Returns `null` for a field that isn't set.
    pub(super) fn get(&self, name: &str) -> &Value {
        self.0.get(name).unwrap_or(&Value::Null)
    }
}
