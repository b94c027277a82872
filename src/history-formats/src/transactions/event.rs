//! What an event says in a history of transactions, whatever format it is written in.

use check::history::{Datum, Kind};
use check::transactions::{Event, Request};

use crate::event::{APART, Fields, function, is_transaction, kind, names_transaction, process};
use crate::form::{datum, name};

const EXPECTED: &str = r#"expected something like {"process": 0, "type": "invoke", "f": "txn", "value": [["r", "x", null], ["w", "y", 1]]}"#;

/// The event, if it is a client's. `is_open` says whether a process has a transaction to end.
pub(crate) fn read(fields: &Fields<'_>, is_open: impl Fn(&str) -> bool) -> Result<Option<Event>, String> {
    let kind = fields.kind.map(|form| kind(name(form)));
    if fields.process.is_none() && fields.function.is_none() && !matches!(kind, Some(Ok(_))) {
        return Ok(None);
    }
    let asked = fields.function.map(name);
    let is_whole = is_transaction(fields);
    let may_be_end = asked.is_none_or(|word| names_transaction(word) || function(word).is_ok());
    let process = match fields.process.map(|form| process(Some(form), is_whole || may_be_end)).transpose()? {
        Some(None) => return Ok(None),
        named => named.flatten(),
    };
    let kind = kind.ok_or_else(|| format!("has no `type`: {EXPECTED}"))??;
    let is_end = kind != Kind::Invoke && may_be_end && process.as_deref().is_some_and(is_open);
    if !is_whole && !is_end && asked.is_some() {
        // A remark of a client is no operation.
        let is_remark = kind == Kind::Info;
        return if is_remark { Ok(None) } else { Err(format!("is no transaction, unlike those before it; {APART}")) };
    }
    if let Some(misspelt) = fields.misspelt() {
        return Err(misspelt);
    }
    // What comes with `fail` and `info` is no answer, and may be anything.
    let requests = match fields.value {
        Some(form) if kind == Kind::Ok || !is_end => requests(datum(form)?)?,
        _ => None,
    };
    Ok(Some(Event { process, kind, requests }))
}

fn requests(value: Datum) -> Result<Option<Vec<Request>>, String> {
    match value {
        Datum::Nil => Ok(None),
        Datum::List(all) => {
            all.into_iter().zip(1..).map(|(one, nth)| request(one, nth)).collect::<Result<_, _>>().map(Some)
        }
        other => Err(format!("has the value {other}, which is no list of operations; {EXPECTED}")),
    }
}

fn request(operation: Datum, nth: u32) -> Result<Request, String> {
    let malformed = || format!("operation {nth} of this transaction is not [function key value]; {EXPECTED}");
    let Datum::List(parts) = operation else { return Err(malformed()) };
    let mut parts = parts.into_iter();
    let (Some(Datum::Text(word)), Some(key), value, None) = (parts.next(), parts.next(), parts.next(), parts.next())
    else {
        return Err(malformed());
    };
    match (name(word.as_bytes()).to_ascii_lowercase().as_slice(), value) {
        (b"r" | b"read", found) => Ok(Request::Read(key, found.unwrap_or(Datum::Nil))),
        (b"w" | b"write", Some(value)) => Ok(Request::Write(key, value)),
        (b"append", Some(value)) => Ok(Request::Append(key, value)),
        (_, None) => Err(malformed()),
        _ => Err(format!("operation {nth} of this transaction is {word:?}; expected r, w or append")),
    }
}
