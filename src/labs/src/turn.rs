//! A participant's turn in a joint run: the actions of one stroke or one press.
//!
//! The room's server and the projector's window both read turns with [`decode`], so neither relies on the other's check.

use core::ops::RangeInclusive;

use model::Op;
use sim::Action;

use crate::decode_action;

/// The limits that a game can set on the room's faults.
pub const FAULT_LIMITS: RangeInclusive<u32> = 1..=10;
/// The most links that one turn can cut or heal one by one.
pub const LINKS_MAX: usize = 64;
/// Stands between the codes of a turn's actions.
const SEPARATOR: char = '.';

/// Whether participants may do this: what a stroke or a machine's short menu does.
pub const fn is_offered(action: &Action<Op>) -> bool {
    changes_links(action)
        || matches!(action, Action::Crash(_) | Action::Restart(_) | Action::Pause(_) | Action::Resume(_))
}

/// Whether an action cuts or heals links.
pub const fn changes_links(action: &Action<Op>) -> bool {
    changes_one_link(action)
        || matches!(
            action,
            Action::Partition { .. } | Action::PartitionOneWay { .. } | Action::Isolate(_) | Action::HealAll
        )
}

const fn changes_one_link(action: &Action<Op>) -> bool {
    matches!(action, Action::Cut { .. } | Action::Heal { .. })
}

/// Reads the codes of [`crate::encode_action`], joined by dots. Returns `None` unless a participant can make this turn.
pub fn decode(codes: &str) -> Option<Vec<Action<Op>>> {
    let actions: Vec<_> = codes.split(SEPARATOR).map(|code| decode_action(code).ok()).collect::<Option<_>>()?;
    let is_one_gesture = match &actions[..] {
        [only] => is_offered(only),
        several => several.len() <= LINKS_MAX && several.iter().all(changes_one_link),
    };
    is_one_gesture.then_some(actions)
}

#[cfg(test)]
mod tests {
    use sim::ProcessId;

    use super::*;

    fn codes(actions: &[Action<Op>]) -> String {
        actions.iter().map(crate::encode_action).collect::<Vec<_>>().join(".")
    }

    #[test]
    fn a_turn_is_one_offered_action_or_the_links_of_one_stroke() {
        let crash = Action::Crash(ProcessId(0).into());
        let cut = Action::Cut { from: ProcessId(0).into(), to: ProcessId(1).into(), both_ways: true };
        for actions in [vec![crash.clone()], vec![Action::HealAll], vec![cut.clone(); LINKS_MAX]] {
            assert_eq!(decode(&codes(&actions)), Some(actions));
        }
        let write = Action::Request { to: ProcessId(0).into(), op: Op::Put { key: "x".into(), value: "text".into() } };
        let refused = [
            vec![],
            vec![write],
            vec![Action::Wipe(ProcessId(0).into())],
            vec![crash.clone(), crash.clone()],
            vec![cut.clone(), crash],
            vec![cut; LINKS_MAX + 1],
        ];
        for actions in refused {
            assert_eq!(decode(&codes(&actions)), None, "{actions:?}");
        }
        assert_eq!(decode("not a code"), None);
    }
}
