//! Names and labels for messages and requests.

use model::Op;
use model::words::count_with_noun;
use protocol_scripts::{Request, Service, Value, kind_of};

use crate::fields::term_of;
use crate::message::{Kind, Message};

/// The most fields that are shown of a script's map.
pub(crate) const FIELDS_SHOWN: usize = 12;
/// The longest answer that is written on a reply in the picture.
const LABEL_BYTES_MAX: usize = 10;

/// Returns a message in the script's own words: `append (commit 0, entries [2 items of term 1], prev 0)`.
pub(crate) fn summarize(content: &Value) -> String {
    let kind = kind_of(content);
    let others = content.entries().iter().filter(|(key, _)| kind.is_none_or(|(kind_key, _)| **key != *kind_key));
    let others = join_first(
        others.map(|(key, value)| format!("{} {}", Value::text(key).words(), summarize_field(value))),
        FIELDS_SHOWN,
    );
    match (kind, others.is_empty()) {
        (Some((_, kind)), true) => kind.words(),
        (Some((_, kind)), false) => format!("{} ({others})", kind.words()),
        (None, true) => content.literal(),
        (None, false) => format!("({others})"),
    }
}

fn summarize_field(value: &Value) -> String {
    let items = value.items();
    let count = count_with_noun(items.len() as u64, "item");
    match [items.first(), items.last()].map(|item| item.and_then(term_of)) {
        [Some(first), Some(last)] if first == last => format!("[{count} of term {last}]"),
        [Some(first), Some(last)] => format!("[{count} of terms {first} to {last}]"),
        _ => value.literal(),
    }
}

/// Joins the first `count` parts with commas, and adds an ellipsis if there are more.
pub(crate) fn join_first(mut parts: impl Iterator<Item = String>, count: usize) -> String {
    parts.by_ref().take(count).collect::<Vec<_>>().join(", ") + parts.next().map_or("", |_| ", …")
}

/// Returns a message's name in Raft's terms, to follow its sender's: `A's vote`.
pub(crate) fn noun(message: &Message) -> String {
    match message.kind {
        Kind::Request => request_noun(amount_in(message)),
        Kind::RequestVote => "vote request".to_owned(),
        kind => kind.name().to_owned(),
    }
}

pub(crate) fn label(message: &Message) -> String {
    match message.kind {
        Kind::Request => request_label(amount_in(message)),
        Kind::Reply => {
            Some(message.content().words()).filter(|words| words.len() <= LABEL_BYTES_MAX).unwrap_or_default()
        }
        _ => String::new(),
    }
}

/// Describes an operation in the infinitive. A key such as `A` names the server to ask.
pub(crate) fn describe_op(op: &Op) -> String {
    let task = amount_of(op).map_or_else(|| "read".to_owned(), |amount| format!("deposit {amount}"));
    match op.key() {
        Some(server) if matches!(server.as_bytes(), [b'A'..=b'G']) => format!("{task} at {server}"),
        _ => task,
    }
}

/// Returns the amount of a deposit, or `None` for a read.
pub(crate) fn amount_of(op: &Op) -> Option<i64> {
    if let Request::Deposit(amount) = Service::Counter.request(op) { Some(amount) } else { None }
}

fn amount_in(request: &Message) -> Option<i64> {
    request.content().get("amount")?.as_int()
}

pub(crate) fn request_noun(amount: Option<i64>) -> String {
    amount.map_or_else(|| "read".to_owned(), |amount| format!("deposit of {amount}"))
}

pub(crate) fn request_label(amount: Option<i64>) -> String {
    amount.map_or_else(|| "read".to_owned(), |amount| format!("{amount:+}"))
}
