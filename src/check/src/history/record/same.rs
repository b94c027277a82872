//! Values that are written in two ways.

use super::Recorder;
use crate::history::op::{Answer, Call, Datum, End, Value};

impl Recorder {
    /// Takes a number and the text of its digits for one value from here on: many stores give back as text what they were
    /// given as a number. Not where something is appended, as the model tells the two apart there.
    /// Returns the first number that stood there in both ways.
    pub fn join_numbers(&mut self) -> Option<i64> {
        if self.history.ops.iter().any(|op| matches!(op.call, Call::Append(_))) {
            return None;
        }
        let mut same: Vec<u32> = (0..).take(self.history.values.len()).collect();
        let mut first = None;
        for (datum, place) in self.history.values.iter().zip(&mut same) {
            let Some(number) = datum.number_in_text() else { continue };
            if let Some(&value) = self.values.get(&Datum::Int(number)) {
                (*place, first) = (value, first.or(Some(number)));
            }
        }
        first?;
        let join = |value: &mut Value| value.0 = same[value.0 as usize];
        let join_call = |call: &mut Call| match call {
            Call::Write(value) | Call::Append(value) | Call::Enqueue(value) => join(value),
            Call::Cas { from, to } => {
                join(from);
                join(to);
            }
            Call::Read | Call::Acquire | Call::Release | Call::Dequeue => {}
        };
        for op in &mut self.history.ops {
            join_call(&mut op.call);
            if let End::Ok(Answer::Found(value)) = &mut op.end {
                join(value);
            }
        }
        self.history.first.iter_mut().flatten().for_each(|before| join_call(&mut before.call));
        first
    }
}
