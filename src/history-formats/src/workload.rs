//! Recognizes the Jepsen and Maelstrom workloads that can't be checked, so that the error can name them.

use check::history::Datum;

use crate::fields::Fields;
use crate::literal::{bare_name, parse_datum};

/// Values of `f`, with a description of the operation.
const UNSUPPORTED: [(&[&str], &str); 9] = [
    (&["transfer"], "a transfer between accounts, from a bank workload"),
    (&["add", "add-unique"], "an addition, from a set or counter workload"),
    (&["inc", "incr", "increment", "decr"], "an increment, from a counter workload"),
    (&["generate"], "a request for an id, from a unique-ids workload"),
    (&["drain"], "a request to drain a queue, from a total-queue workload"),
    (&["broadcast"], "a message to all nodes, from a broadcast workload"),
    (&["echo"], "an echo request, from an echo workload"),
    (&["send"], "a message to a log, from a Kafka workload"),
    (&["poll", "assign", "subscribe"], "a consumer's request, from a Kafka workload"),
];

/// Returns an error message if this is a client event from an unsupported workload.
pub(crate) fn describe_unsupported(fields: &Fields<'_>) -> Option<String> {
    if fields.process.map(bare_name).is_some_and(|process| process.eq_ignore_ascii_case(b"nemesis")) {
        return None;
    }
    let description =
        fields.function.map(bare_name).and_then(describe_function).or_else(|| describe_kafka_transaction(fields))?;
    Some(format!(
        "is {description}, which is not supported; `cutset check` handles single reads, writes, compare-and-sets \
         and appends, locks, queues, and transactions on registers and lists"
    ))
}

fn describe_function(function: &[u8]) -> Option<&'static str> {
    let is_match = |word: &&str| word.as_bytes().eq_ignore_ascii_case(function);
    UNSUPPORTED.iter().find(|(words, _)| words.iter().any(is_match)).map(|(_, description)| *description)
}

/// Kafka's transactions list sends and polls.
fn describe_kafka_transaction(fields: &Fields<'_>) -> Option<&'static str> {
    let Datum::List(operations) = parse_datum(fields.value?).ok()? else { return None };
    operations.iter().find_map(|operation| match operation {
        Datum::List(parts) => match parts.first()? {
            Datum::Text(function) if matches!(function.as_str(), "send" | "poll") => {
                describe_function(function.as_bytes())
            }
            _ => None,
        },
        _ => None,
    })
}
