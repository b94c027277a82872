//! Jepsen's and Maelstrom's workloads that can't be judged here, recognised so that the refusal can name them.

use crate::event::Fields;
use crate::form::{datum, name};
use check::history::Datum;

/// What an operation is, by its `f`.
const UNSUPPORTED: [(&[&str], &str); 9] = [
    (&["transfer"], "a transfer between accounts, from a bank workload"),
    (&["add", "add-unique"], "an addition, from a set or counter workload"),
    (&["inc", "incr", "increment", "decr"], "an increment, from a counter workload"),
    (&["generate"], "the making of an id, from a unique-ids workload"),
    (&["drain"], "the emptying of a queue in one go, from a total-queue workload"),
    (&["broadcast"], "a message to all nodes, from a broadcast workload"),
    (&["echo"], "a request to be repeated, from an echo workload"),
    (&["send"], "a message to a log, from a Kafka workload"),
    (&["poll", "assign", "subscribe"], "a consumer's request, from a Kafka workload"),
];

/// Why this event can't be judged, if it is a client's and belongs to such a workload.
pub(crate) fn unsupported(fields: &Fields<'_>) -> Option<String> {
    if fields.process.map(name).is_some_and(|process| process.eq_ignore_ascii_case(b"nemesis")) {
        return None;
    }
    let what = fields.function.map(name).and_then(describe).or_else(|| in_transaction(fields))?;
    Some(format!(
        "is {what}, which is not supported; `cutset check` judges single reads, writes, compare-and-sets and appends, \
         locks, queues, and transactions on registers and lists"
    ))
}

fn describe(function: &[u8]) -> Option<&'static str> {
    let is_meant = |word: &&str| word.as_bytes().eq_ignore_ascii_case(function);
    UNSUPPORTED.iter().find(|(words, _)| words.iter().any(is_meant)).map(|(_, what)| *what)
}

/// Kafka's transactions list sends and polls.
fn in_transaction(fields: &Fields<'_>) -> Option<&'static str> {
    let Datum::List(operations) = datum(fields.value?).ok()? else { return None };
    operations.iter().find_map(|operation| match operation {
        Datum::List(parts) => match parts.first()? {
            Datum::Text(function) if matches!(function.as_str(), "send" | "poll") => describe(function.as_bytes()),
            _ => None,
        },
        _ => None,
    })
}
