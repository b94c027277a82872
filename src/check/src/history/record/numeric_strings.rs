//! Treats `12` and `"12"` as one value, because many stores return numbers as strings.

use super::Recorder;
use crate::history::op::{Call, Completion, Datum, Response, Value};

impl Recorder {
    /// Replaces each numeric string with its number if both occur in the history, and returns the first such number.
    ///
    /// Does nothing if the history has appends, whose model distinguishes numbers from text.
    pub fn merge_numeric_strings(&mut self) -> Option<i64> {
        if self.history.ops.iter().any(|op| matches!(op.call, Call::Append(_))) {
            return None;
        }
        let mut replacements: Vec<u32> = (0..).take(self.history.values.len()).collect();
        let mut first_merged = None;
        for (datum, replacement) in self.history.values.iter().zip(&mut replacements) {
            let Some(number) = datum.parse_numeric_string() else { continue };
            if let Some(&value) = self.value_indices.get(&Datum::Int(number)) {
                *replacement = value;
                first_merged.get_or_insert(number);
            }
        }
        let first_merged = first_merged?;
        let replace = |value: &mut Value| value.0 = replacements[value.0 as usize];
        let replace_in_call = |call: &mut Call| match call {
            Call::Write(value) | Call::Append(value) | Call::Enqueue(value) => replace(value),
            Call::Cas { from, to } => {
                replace(from);
                replace(to);
            }
            Call::Read | Call::Acquire | Call::Release | Call::Dequeue => {}
        };
        for op in &mut self.history.ops {
            replace_in_call(&mut op.call);
            if let Completion::Ok(Response::Found(value)) = &mut op.completion {
                replace(value);
            }
        }
        for op in self.history.initial_ops.iter_mut().flatten() {
            replace_in_call(&mut op.call);
        }
        Some(first_merged)
    }
}
