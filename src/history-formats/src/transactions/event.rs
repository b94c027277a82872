//! Interprets raw fields as the event of a transaction, whichever format they came from.

use check::history::{Datum, EventType};
use check::transactions::{Event, MicroOp};

use crate::event::{
    MIXED_HISTORY_HINT, is_transaction, is_transaction_function, parse_function, parse_process, parse_type,
};
use crate::fields::Fields;
use crate::literal::{bare_name, parse_datum};

const EXAMPLE_HINT: &str = r#"expected something like {"process": 0, "type": "invoke", "f": "txn", "value": [["r", "x", null], ["w", "y", 1]]}"#;

/// Returns `None` for anything that isn't a client event. `is_open` reports whether a process has an open transaction.
pub(crate) fn parse_transaction_event(
    fields: &Fields<'_>,
    is_open: impl Fn(&str) -> bool,
) -> Result<Option<Event>, String> {
    let kind = fields.kind.map(|form| parse_type(bare_name(form)));
    if fields.process.is_none() && fields.function.is_none() && !matches!(kind, Some(Ok(_))) {
        return Ok(None);
    }
    let function = fields.function.map(bare_name);
    let is_explicit_transaction = is_transaction(fields);
    let may_be_completion = function.is_none_or(|word| is_transaction_function(word) || parse_function(word).is_ok());
    let process = match fields.process {
        None => None,
        Some(form) => {
            let Some(client) = parse_process(Some(form), is_explicit_transaction || may_be_completion)? else {
                return Ok(None);
            };
            Some(client)
        }
    };
    let kind = kind.ok_or_else(|| format!("has no `type`: {EXAMPLE_HINT}"))??;
    let is_completion = kind != EventType::Invoke && may_be_completion && process.as_deref().is_some_and(is_open);
    if !is_explicit_transaction && !is_completion && function.is_some() {
        // An `info` that completes nothing is a log message.
        if kind == EventType::Info {
            return Ok(None);
        }
        return Err(format!("is not a transaction, unlike those before it; {MIXED_HISTORY_HINT}"));
    }
    fields.check_spelling()?;
    // When `fail` or `info` completes an open transaction, its value can be anything.
    let micro_ops = match fields.value {
        Some(form) if kind == EventType::Ok || !is_completion => parse_micro_ops(parse_datum(form)?)?,
        _ => None,
    };
    Ok(Some(Event { process, kind, micro_ops }))
}

fn parse_micro_ops(value: Datum) -> Result<Option<Vec<MicroOp>>, String> {
    match value {
        Datum::Nil => Ok(None),
        Datum::List(operations) => operations
            .into_iter()
            .zip(1..)
            .map(|(operation, ordinal)| parse_micro_op(operation, ordinal))
            .collect::<Result<_, _>>()
            .map(Some),
        other => Err(format!("has the value {other}, which is not a list of operations; {EXAMPLE_HINT}")),
    }
}

fn parse_micro_op(operation: Datum, ordinal: u32) -> Result<MicroOp, String> {
    let malformed = || format!("operation {ordinal} of this transaction is not [function key value]; {EXAMPLE_HINT}");
    let Datum::List(parts) = operation else { return Err(malformed()) };
    let mut parts = parts.into_iter();
    let (Some(Datum::Text(word)), Some(key), value, None) = (parts.next(), parts.next(), parts.next(), parts.next())
    else {
        return Err(malformed());
    };
    match (bare_name(word.as_bytes()).to_ascii_lowercase().as_slice(), value) {
        (b"r" | b"read", result) => Ok(MicroOp::Read(key, result.unwrap_or(Datum::Nil))),
        (b"w" | b"write", Some(value)) => Ok(MicroOp::Write(key, value)),
        (b"append", Some(value)) => Ok(MicroOp::Append(key, value)),
        (_, None) => Err(malformed()),
        _ => Err(format!("operation {ordinal} of this transaction is {word:?}; expected r, w or append")),
    }
}
