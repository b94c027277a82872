//! Suggests keys and values for a client's request, so that the reader needn't type.

use model::Op;
use sim::{Action, ProcessId, Target};

use super::state::LabState;

/// The maximum number of keys, or values, taken from the run.
const RECENT_SUGGESTIONS_MAX: usize = 8;

impl LabState {
    /// Returns past requests, newest first, then the lesson's scripted ones. Omits settings.
    fn past_and_scripted_ops(&self) -> Vec<Op> {
        let (now, history, settings) = self.with_run(|run| (run.cursor_time(), run.op_history(), run.live_settings()));
        let past = history.into_iter().rev().filter(|record| record.invoked_at <= now);
        let mut all: Vec<Op> = past.map(|record| record.op).collect();
        for act in &self.lab().scenario.script {
            if let Action::Request { op, .. } = &act.action {
                all.push(op.clone());
            }
        }
        all.retain(|op| !settings.iter().any(|setting| op.key() == Some(setting.key)));
        all
    }

    /// Returns the keys to offer: the run's word keys, newest first, then letters. Omits keys that the system can't have.
    pub fn suggested_keys(&self) -> Vec<String> {
        const DEFAULT_KEYS: [&str; 3] = ["x", "y", "z"];
        let requests = self.past_and_scripted_ops();
        let used = || requests.iter().filter_map(Op::key);
        let mut keys =
            merge_suggestions(&mut used().filter(|key| key.len() > 1).chain(DEFAULT_KEYS).chain(used()), &DEFAULT_KEYS);
        let to = Target::from(ProcessId(0));
        keys.retain(|key| self.has_use_for(&Action::Request { to: to.clone(), op: Op::Get { key: key.clone() } }));
        keys
    }

    /// Returns the values to offer: an unused number, the run's values, then the digits.
    pub fn suggested_values(&self) -> Vec<String> {
        let requests = self.past_and_scripted_ops();
        let written = || requests.iter().filter_map(written_value);
        let highest = written().filter_map(|value| value.parse::<u32>().ok()).max().unwrap_or(0);
        let fresh = (u64::from(highest) + 1).to_string();
        merge_suggestions(&mut [&*fresh].into_iter().chain(written()), &["1", "2", "3", "4", "5", "6", "7", "8", "9"])
    }
}

fn written_value(op: &Op) -> Option<&str> {
    match op {
        Op::Put { value, .. } | Op::Append { value, .. } | Op::Cas { value, .. } => Some(value),
        Op::Get { .. } | Op::Read { .. } | Op::Delete { .. } | Op::Take { .. } | Op::Admin(_) => None,
    }
}

/// Returns the first few `used` words, then the `usual` ones, without duplicates.
fn merge_suggestions<'a>(used: &mut dyn Iterator<Item = &'a str>, usual: &[&'a str]) -> Vec<String> {
    let mut all: Vec<String> = Vec::new();
    for (word, most) in
        used.map(|word| (word, RECENT_SUGGESTIONS_MAX)).chain(usual.iter().map(|word| (*word, usize::MAX)))
    {
        if all.len() < most && !all.iter().any(|known| known == word) {
            all.push(word.to_owned());
        }
    }
    all
}
