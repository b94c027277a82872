//! The requests of a lab's story, which an attack sends in place of made-up ones.

use core::mem::discriminant;

use model::Op;
use model::scenario::Scheduled;
use sim::{Action, KeyedRng};

use super::rng::RngStream;

/// Whether an action is a client's request, and not an operator's command.
pub(super) const fn is_client_request(action: &Action<Op>) -> bool {
    matches!(action, Action::Request { op, .. } if !matches!(op, Op::Admin(_)))
}

/// Whether two actions ask the same client for the same kind of operation on the same key.
pub(super) fn are_alike(action: &Action<Op>, other: &Action<Op>) -> bool {
    let (Action::Request { to, op }, Action::Request { to: other_to, op: other_op }) = (action, other) else {
        return false;
    };
    (to, discriminant(op), op.key()) == (other_to, discriminant(other_op), other_op.key())
}

/// Picks the request for a position in a schedule. Returns `None` if `requests` is empty.
pub(super) fn pick_request(requests: &[Action<Op>], seed: u64, position: u64) -> Option<Action<Op>> {
    // Count down from the top, because the schedule uses the streams from 0 upwards.
    let index = RngStream::new(KeyedRng::new(seed), u64::MAX - position).below(requests.len() as u64);
    requests.get(usize::try_from(index).ok()?).cloned()
}

/// Gives a write a value that the script doesn't write yet, so that a read shows which write it saw.
pub(super) fn make_distinct(request: &mut Action<Op>, script: &[Scheduled]) {
    let Action::Request { op: Op::Put { value, .. }, .. } = request else { return };
    let is_taken = |candidate: &str| {
        script
            .iter()
            .any(|scheduled| matches!(&scheduled.action, Action::Request { op: Op::Put { value, .. }, .. } if value == candidate))
    };
    let original = value.clone();
    let mut attempt = 0;
    while is_taken(value) {
        attempt += 1;
        *value = match original.parse::<u32>() {
            Ok(number) => (u64::from(number) + attempt).to_string(),
            Err(_) => format!("{original}-{}", attempt + 1),
        };
    }
}
