//! Describes client operations and their outcomes.

use super::format::join_with_and;
use super::names::{Names, target_name};
use crate::op::{Admin, AdminKind, Op, Outcome, POLICY_KEY_PREFIX, ReadMode};
use crate::view::Verdict;

/// The key that sets a load generator's request rate.
const RATE: &str = "rate";

/// Describes an operation in the infinitive: `write x = 7`.
pub fn describe_op(names: &Names, op: &Op) -> String {
    match op {
        Op::Put { key, value } => describe_setting_change(key, value).unwrap_or_else(|| format!("write {op}")),
        Op::Get { .. } => op.to_string(),
        Op::Read { key, mode } => format!("read {key} {}", describe_read_mode(*mode)),
        Op::Append { key, value } => format!("append {value} to {key}"),
        Op::Cas { key, expected, value } => {
            format!("set {key} to {value} if it is {}", value_or_none(expected.as_deref()))
        }
        Op::Delete { key } => format!("delete {key}"),
        Op::Take { key, count } => format!("take {count} from {key}"),
        Op::Admin(admin) => describe_admin(names, admin),
    }
}

/// Names an operation as a noun, to follow a possessive or an article: `write of x = 7`, `read of x`.
pub fn request_noun(op: &Op) -> String {
    match op {
        Op::Put { key, value } if describe_setting_change(key, value).is_none() => format!("write of {op}"),
        Op::Get { key } | Op::Read { key, .. } => format!("read of {key}"),
        _ => op.to_string(),
    }
}

/// Describes a write that changes a live setting, in the infinitive: `set likes to serve`.
pub(crate) fn describe_setting_change(key: &str, value: &str) -> Option<String> {
    match key.strip_prefix(POLICY_KEY_PREFIX) {
        Some(what) => Some(format!("set {what} to {value}")),
        None if key == RATE => Some(format!("send {value} requests a second")),
        None => None,
    }
}

/// Describes the client `me` starting an operation.
pub(super) fn invoked(names: &Names, me: &str, op: &Op) -> String {
    match op {
        Op::Put { .. } => format!("{me} writes {op}"),
        Op::Admin(admin) => format!("{me} asks to {}", describe_admin(names, admin)),
        _ => format!("{me} {}", describe_op(names, op).replacen(' ', "s ", 1)),
    }
}

/// Describes an admin command in the infinitive.
pub fn describe_admin(names: &Names, admin: &Admin) -> String {
    match admin {
        Admin::TransferLeader(to) => format!("hand the leadership over to {}", names.of(*to)),
        Admin::AddLearner(who) => format!("add {} as a learner", names.of(*who)),
        Admin::AddVoter(who) => format!("add {} as a voter", names.of(*who)),
        Admin::Remove(who) => format!("remove {}", names.of(*who)),
        Admin::Reconfigure(voters) => format!("let exactly {} vote", names.join_with_and(voters)),
        Admin::CompactLog => "take a snapshot".to_owned(),
        Admin::TargetedByRole(kind, targets) => {
            let targets = join_with_and(&targets.iter().map(|target| target_name(names, target)).collect::<Vec<_>>());
            match kind {
                AdminKind::TransferLeader => format!("hand the leadership over to {targets}"),
                AdminKind::AddLearner => format!("add {targets} as a learner"),
                AdminKind::AddVoter => format!("add {targets} as a voter"),
                AdminKind::Remove => format!("remove {targets}"),
                AdminKind::Reconfigure => format!("let exactly {targets} vote"),
            }
        }
    }
}

fn describe_read_mode(how: ReadMode) -> &'static str {
    match how {
        ReadMode::Log => "through the log",
        ReadMode::Index => "by a read index",
        ReadMode::Lease => "by lease",
        ReadMode::Local => "from whoever is asked",
    }
}

fn value_or_none(value: Option<&str>) -> &str {
    value.unwrap_or("nothing")
}

pub(super) fn completed(names: &Names, me: &str, op: Option<&Op>, outcome: &Outcome) -> String {
    let what = op.map_or_else(|| "its operation".to_owned(), |op| describe_op(names, op));
    let request = op.map_or_else(|| "request".to_owned(), request_noun);
    match (outcome, op) {
        (Outcome::Written, Some(Op::Put { .. })) => format!("{me} hears that {} is written", op_label(op)),
        (Outcome::Written, Some(Op::Append { key, value })) => format!("{me} hears that {value} is appended to {key}"),
        (Outcome::Written, Some(Op::Cas { key, value, .. })) => format!("{me} hears that {key} is set to {value}"),
        (Outcome::Written, Some(Op::Delete { key })) => format!("{me} hears that {key} is deleted"),
        (Outcome::Written, Some(Op::Take { key, count })) => format!("{me} hears that it has {count} of {key}"),
        (Outcome::Written, _) => format!("{me} hears that this is done: {what}"),
        (Outcome::Value(value), _) => {
            format!("{me}'s {request} returns {}", value_or_none(value.as_deref()).replace(" | ", " and "))
        }
        (Outcome::ConditionFailed(found), Some(Op::Cas { key, expected, .. })) => format!(
            "{me} hears that nothing changes: {key} is {}, not {}",
            value_or_none(found.as_deref()),
            value_or_none(expected.as_deref())
        ),
        (Outcome::ConditionFailed(found), Some(Op::Take { key, count })) => {
            format!("{me} hears that it can't take {count}: {key} is at {}", found.as_deref().unwrap_or("0"))
        }
        (Outcome::ConditionFailed(found), op) => {
            // Only a write that names a version can fail to match.
            let it = if matches!(op, Some(Op::Put { .. })) { "the version" } else { "it" };
            format!("{me} hears that nothing changes: {it} is {}", value_or_none(found.as_deref()))
        }
        (Outcome::Refused, _) => format!("{me}'s request to {what} is refused"),
        (Outcome::Siblings(values), _) => {
            format!("{me}'s {request} finds {} concurrent values: {}", values.len(), join_with_and(&siblings(values)))
        }
        (Outcome::Unknown, Some(Op::Get { .. } | Op::Read { .. })) => {
            format!("{me} gives up on the {request}: no answer came")
        }
        (Outcome::Unknown, Some(Op::Put { .. })) => {
            format!("{me} gives up on the {request}, which may or may not take effect")
        }
        (Outcome::Unknown, _) => format!("{me} gives up on the request to {what}, which may or may not take effect"),
    }
}

pub(super) fn describe_task_outcome(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Written => "succeeds".to_owned(),
        Outcome::Unknown => "has an unknown outcome".to_owned(),
        Outcome::ConditionFailed(_) | Outcome::Refused => "is refused".to_owned(),
        Outcome::Value(_) | Outcome::Siblings(_) => format!("returns {}", describe_outcome(outcome)),
    }
}

/// Classifies an outcome, and returns a short label for its value.
pub(crate) fn verdict(outcome: &Outcome) -> (Verdict, String) {
    match outcome {
        Outcome::Written => (Verdict::Ok, String::new()),
        Outcome::Value(value) => (Verdict::Ok, value_or_none(value.as_deref()).to_owned()),
        Outcome::ConditionFailed(found) => (Verdict::Failed, value_or_none(found.as_deref()).to_owned()),
        Outcome::Siblings(values) => (Verdict::Ok, join_with_and(&siblings(values))),
        Outcome::Unknown => (Verdict::Unknown, String::new()),
        Outcome::Refused => (Verdict::Failed, "refused".to_owned()),
    }
}

/// Describes an outcome briefly, for the label of a reply.
pub fn describe_outcome(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Written => "written".to_owned(),
        Outcome::Value(Some(value)) => value.clone(),
        Outcome::Value(None) => "no value".to_owned(),
        Outcome::ConditionFailed(Some(found)) => format!("unchanged: {found}"),
        Outcome::ConditionFailed(None) => "unchanged: no value".to_owned(),
        Outcome::Siblings(values) => join_with_and(&siblings(values)),
        Outcome::Unknown => "unknown".to_owned(),
        Outcome::Refused => "refused".to_owned(),
    }
}

/// The values that a read found at once.
fn siblings(values: &[Option<String>]) -> Vec<&str> {
    values.iter().map(|value| value_or_none(value.as_deref())).collect()
}

/// Returns an operation's label, or a placeholder if it is unknown.
fn op_label(op: Option<&Op>) -> String {
    op.map_or_else(|| "its operation".to_owned(), ToString::to_string)
}
