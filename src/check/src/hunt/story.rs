//! The requests of a lab's story, which an attack sends in place of made-up ones.

use core::mem::discriminant;

use model::Op;
use model::scenario::Scheduled;
use sim::{Action, Chance};

use super::schedule::SeededRng;

/// Whether an action is a client's request, and not an operator's command.
pub(super) const fn is_client_request(action: &Action<Op>) -> bool {
    matches!(action, Action::Request { op, .. } if !matches!(op, Op::Admin(_)))
}

/// Whether two actions ask the same client for the same kind of operation on the same key.
pub(super) fn are_alike(one: &Action<Op>, other: &Action<Op>) -> bool {
    let (Action::Request { to, op }, Action::Request { to: other_to, op: other_op }) = (one, other) else {
        return false;
    };
    (to, discriminant(op), op.key()) == (other_to, discriminant(other_op), other_op.key())
}

/// Draws the request for a position in a schedule; `None` if there are none to draw from.
pub(super) fn draw(requests: &[Action<Op>], seed: u64, position: u64) -> Option<Action<Op>> {
    // The schedule's own draws count up from 0.
    let nth = SeededRng::new(Chance::new(seed), u64::MAX - position).below(requests.len() as u64);
    requests.get(usize::try_from(nth).ok()?).cloned()
}

/// Gives a write a value that the script doesn't write yet, so that a read shows which write it saw.
pub(super) fn make_distinct(request: &mut Action<Op>, script: &[Scheduled]) {
    let Action::Request { op: Op::Put { value, .. }, .. } = request else { return };
    let is_taken = |wanted: &str| {
        script
            .iter()
            .any(|it| matches!(&it.action, Action::Request { op: Op::Put { value, .. }, .. } if value == wanted))
    };
    let (first, mut nth) = (value.clone(), 0);
    while is_taken(value) {
        nth += 1;
        *value = match first.parse::<u32>() {
            Ok(number) => (u64::from(number) + nth).to_string(),
            Err(_) => format!("{first}-{}", nth + 1),
        };
    }
}
