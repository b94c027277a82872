//! Interprets raw fields as the event of a single operation, whichever format they came from.

use check::history::{Datum, Event, EventType, Function};

use crate::fields::Fields;
use crate::literal::{bare_name, parse_datum};
use crate::workload::describe_unsupported;

pub(crate) const EXAMPLE_HINT: &str =
    r#"expected something like {"process": 0, "type": "invoke", "f": "write", "key": "x", "value": 1}"#;

/// Returns `None` for anything that isn't a client operation, such as a nemesis event.
///
/// `open_function` looks up the operation that a process is waiting for, because a completion may omit `f`.
pub(crate) fn parse_event(
    fields: &Fields<'_>,
    open_function: impl Fn(&str) -> Option<Function>,
) -> Result<Option<Event>, String> {
    let kind = fields.kind.map(|form| parse_type(bare_name(form)));
    if fields.process.is_none() && fields.function.is_none() && !matches!(kind, Some(Ok(_))) {
        return Ok(None);
    }
    let function = match fields.function {
        Some(form) => parse_function(bare_name(form)),
        None => Err(format!("has no `f`: {EXAMPLE_HINT}")),
    };
    let Some(process) = parse_process(fields.process, function.is_ok())? else { return Ok(None) };
    if is_transaction(fields) {
        return Err(format!("is a transaction, but the earlier events are single operations; {MIXED_HISTORY_HINT}"));
    }
    if function.is_err()
        && let Some(message) = describe_unsupported(fields)
    {
        return Err(message);
    }
    let kind = kind.ok_or_else(|| format!("has no `type`: {EXAMPLE_HINT}"))??;
    let function = match function {
        Err(_) if fields.function.is_none() && kind != EventType::Invoke => {
            open_function(&process).ok_or_else(|| format!("has no `f`: {EXAMPLE_HINT}"))?
        }
        // An `info` with an unknown function is a log message, not an operation.
        Err(_) if kind == EventType::Info => return Ok(None),
        function => function?,
    };
    fields.check_spelling()?;
    Ok(Some(Event {
        process,
        kind,
        function,
        key: fields.key.map_or(Ok(Datum::Nil), parse_datum)?,
        value: parse_value(kind, function, fields.value.unwrap_or_default())?,
        time: fields.time.and_then(|time| std::str::from_utf8(time).ok()?.parse().ok()),
    }))
}

/// Returns a client's name, or `None` for a process that isn't a client. A process named by a keyword counts as a
/// client only if it calls a function that clients use.
pub(crate) fn parse_process(form: Option<&[u8]>, has_client_function: bool) -> Result<Option<String>, String> {
    let Some(form) = form else { return Err(format!("has no `process`: {EXAMPLE_HINT}")) };
    let parsed = parse_datum(form);
    match &parsed {
        Ok(Datum::Int(number)) if *number >= 0 => return Ok(Some(format!("C{number}"))),
        Ok(Datum::Text(name)) if name.trim_start_matches(':').eq_ignore_ascii_case("nemesis") => return Ok(None),
        Ok(Datum::Text(name)) if !name.is_empty() && (has_client_function || form[0] != b':') => {
            let is_number = name.parse::<u32>().is_ok_and(|number| number.to_string() == *name);
            return Ok(Some(if is_number { format!("C{name}") } else { name.clone() }));
        }
        _ if !has_client_function => return Ok(None),
        _ => {}
    }
    Err(format!("`process` is {}; expected a whole number or a name", String::from_utf8_lossy(form)))
}

pub(crate) fn parse_type(word: &[u8]) -> Result<EventType, String> {
    Ok(match word {
        b"invoke" => EventType::Invoke,
        b"ok" => EventType::Ok,
        b"fail" => EventType::Fail,
        b"info" => EventType::Info,
        _ if word.iter().any(u8::is_ascii_uppercase) => return parse_type(&word.to_ascii_lowercase()),
        _ => return Err(format!("`type` is {:?}; expected invoke, ok, fail or info", String::from_utf8_lossy(word))),
    })
}

pub(crate) fn parse_function(word: &[u8]) -> Result<Function, String> {
    Ok(match word {
        b"read" | b"get" => Function::Read,
        b"write" | b"put" => Function::Write,
        b"cas" => Function::Cas,
        b"append" => Function::Append,
        b"acquire" => Function::Acquire,
        b"release" => Function::Release,
        b"enqueue" => Function::Enqueue,
        b"dequeue" => Function::Dequeue,
        _ if word.iter().any(u8::is_ascii_uppercase) => return parse_function(&word.to_ascii_lowercase()),
        _ => {
            return Err(format!(
                "`f` is {:?}; expected read, write, cas, get, put, append, acquire, release, enqueue or dequeue",
                String::from_utf8_lossy(word)
            ));
        }
    })
}

pub(crate) const MIXED_HISTORY_HINT: &str =
    "write each single operation as a transaction, or keep the two in separate histories";

/// Whether an event is about a transaction, by its `f` or by its value.
pub(crate) fn is_transaction(fields: &Fields<'_>) -> bool {
    fields.function.map(bare_name).is_some_and(is_transaction_function) || fields.value.is_some_and(lists_operations)
}

pub(crate) fn is_transaction_function(word: &[u8]) -> bool {
    word.eq_ignore_ascii_case(b"txn") || word.eq_ignore_ascii_case(b"transaction")
}

/// Whether a value is a list of micro-operations: `[[:append 5 1] [:r 5 nil]]`.
fn lists_operations(value: &[u8]) -> bool {
    // Avoid parsing a value that doesn't start with `[[`.
    if value.iter().filter(|byte| !byte.is_ascii_whitespace()).take(2).any(|&byte| byte != b'[') {
        return false;
    }
    let is_micro_op = |element: &Datum| match element {
        Datum::List(parts) => match &parts[..] {
            [Datum::Text(word), _, _] => matches!(word.as_str(), "r" | "w" | "append" | "read" | "write"),
            _ => false,
        },
        _ => false,
    };
    matches!(parse_datum(value), Ok(Datum::List(list)) if !list.is_empty() && list.iter().all(is_micro_op))
}

/// Parses the value strictly where the checker needs it. Elsewhere, as with `fail` and `info`, it can be anything.
fn parse_value(kind: EventType, function: Function, form: &[u8]) -> Result<Datum, String> {
    use Function::{Acquire, Append, Cas, Dequeue, Enqueue, Read, Release, Write};
    match (kind, function) {
        (EventType::Fail | EventType::Info, _) => Ok(Datum::Nil),
        (EventType::Invoke, Write | Append | Enqueue | Cas) | (EventType::Ok, Read | Dequeue | Cas) => {
            parse_datum(form)
        }
        // These have no argument, but a list may be a `[key value]` pair.
        (EventType::Invoke, Read | Dequeue) | (_, Acquire | Release) if !form.ends_with(b"]") => Ok(Datum::Nil),
        _ => Ok(parse_datum(form).unwrap_or(Datum::Nil)),
    }
}
