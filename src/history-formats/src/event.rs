//! What an event says, whatever format it is written in. What each field means is described in [`crate`].

use check::history::{Datum, Event, Function, Kind};

use crate::form::{Broken, Text, datum, name};
use crate::workload::unsupported;

/// The fields of an event as they stand there: only those that are needed are ever read.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Fields<'t> {
    pub(crate) process: Option<&'t [u8]>,
    pub(crate) kind: Option<&'t [u8]>,
    pub(crate) function: Option<&'t [u8]>,
    pub(crate) key: Option<&'t [u8]>,
    pub(crate) value: Option<&'t [u8]>,
    pub(crate) time: Option<&'t [u8]>,
    /// Some of the other names.
    others: [&'t [u8]; 4],
    /// A name that is nearly `value` or `key`.
    odd: Option<&'t [u8]>,
}

/// What an event should look like.
pub(crate) const EXPECTED: &str =
    r#"expected something like {"process": 0, "type": "invoke", "f": "write", "key": "x", "value": 1}"#;

impl<'t> Fields<'t> {
    /// Reads the map that the text starts with.
    pub(crate) fn of(text: &mut Text<'t>) -> Result<Self, Broken> {
        let mut fields = Self::default();
        text.map(|name, value| fields.put(name, value))?;
        Ok(fields)
    }

    fn put(&mut self, full: &'t [u8], value: &'t [u8]) {
        let short = name(full);
        let known = self.slot(short).is_some();
        let lower = if known { Vec::new() } else { short.to_ascii_lowercase() };
        let Some(slot) = self.slot(if known { short } else { &lower }) else { return self.other(short) };
        // A name of another namespace never takes the place of the event's own.
        if slot.is_none() || !full.contains(&b'/') {
            *slot = Some(value);
        }
    }

    fn slot(&mut self, name: &[u8]) -> Option<&mut Option<&'t [u8]>> {
        Some(match name {
            b"process" => &mut self.process,
            b"type" => &mut self.kind,
            b"f" => &mut self.function,
            b"key" => &mut self.key,
            b"value" => &mut self.value,
            b"time" => &mut self.time,
            _ => return None,
        })
    }

    fn other(&mut self, name: &'t [u8]) {
        if let Some(free) = self.others.iter_mut().find(|other| other.is_empty()) {
            *free = name;
        }
        if is_nearly(name, "value") || is_nearly(name, "key") {
            self.odd = Some(name);
        }
    }

    /// Its names, for somebody who has to find out what this is.
    pub(crate) fn names(&self) -> String {
        let shown = self.others.iter().filter(|name| !name.is_empty());
        shown.map(|name| format!("`{}`", String::from_utf8_lossy(name))).collect::<Vec<_>>().join(", ")
    }

    /// A misspelt name must not pass for nothing.
    pub(crate) fn misspelt(&self) -> Option<String> {
        let odd = self.odd?;
        let meant = [("value", self.value), ("key", self.key)];
        let (meant, _) = meant.into_iter().find(|(meant, given)| given.is_none() && is_nearly(odd, meant))?;
        Some(format!("has the unknown field `{}`; is that `{meant}`?", String::from_utf8_lossy(odd)))
    }
}

/// Whether one letter too many, too few, or another, or two that changed places, make the one of the other.
fn is_nearly(name: &[u8], meant: &str) -> bool {
    let meant = meant.as_bytes();
    let same = |(a, b): &(&u8, &u8)| a.eq_ignore_ascii_case(b);
    let start = name.iter().zip(meant).take_while(same).count();
    let (name, meant) = (&name[start..], &meant[start..]);
    let end = name.iter().rev().zip(meant.iter().rev()).take_while(same).count();
    match (&name[..name.len() - end], &meant[..meant.len() - end]) {
        ([_], [] | [_]) | ([], [_]) => true,
        ([a, b], [c, d]) => same(&(a, d)) && same(&(b, c)),
        _ => false,
    }
}

/// The event, if it is one of a client. `asked` tells what a process has asked last: an end need not repeat it.
pub(crate) fn event(fields: &Fields<'_>, asked: impl Fn(&str) -> Option<Function>) -> Result<Option<Event>, String> {
    let kind = fields.kind.map(|form| kind(name(form)));
    if fields.process.is_none() && fields.function.is_none() && !matches!(kind, Some(Ok(_))) {
        return Ok(None);
    }
    let function = match fields.function {
        Some(form) => function(name(form)),
        None => Err(format!("has no `f`: {EXPECTED}")),
    };
    let Some(process) = process(fields.process, function.is_ok())? else { return Ok(None) };
    if is_transaction(fields) {
        return Err(format!("is a transaction, but single operations stand before it; {APART}"));
    }
    if let Some(what) = function.is_err().then(|| unsupported(fields)).flatten() {
        return Err(what);
    }
    let kind = kind.ok_or_else(|| format!("has no `type`: {EXPECTED}"))??;
    let function = match function {
        Err(_) if fields.function.is_none() && kind != Kind::Invoke => {
            asked(&process).ok_or_else(|| format!("has no `f`: {EXPECTED}"))?
        }
        // A remark of a client, and no operation.
        Err(_) if kind == Kind::Info => return Ok(None),
        function => function?,
    };
    if let Some(misspelt) = fields.misspelt() {
        return Err(misspelt);
    }
    Ok(Some(Event {
        process,
        kind,
        function,
        key: fields.key.map_or(Ok(Datum::Nil), datum)?,
        value: value(kind, function, fields.value.unwrap_or_default())?,
        time: fields.time.and_then(|time| std::str::from_utf8(time).ok()?.parse().ok()),
    }))
}

/// A client's name; `None` for what is no client. A client asks what clients ask.
pub(crate) fn process(form: Option<&[u8]>, is_asked: bool) -> Result<Option<String>, String> {
    let Some(form) = form else { return Err(format!("has no `process`: {EXPECTED}")) };
    let read = datum(form);
    match &read {
        Ok(Datum::Int(number)) if *number >= 0 => return Ok(Some(format!("C{number}"))),
        Ok(Datum::Text(name)) if name.trim_start_matches(':').eq_ignore_ascii_case("nemesis") => return Ok(None),
        Ok(Datum::Text(name)) if !name.is_empty() && (is_asked || form[0] != b':') => {
            let is_number = name.parse::<u32>().is_ok_and(|number| number.to_string() == *name);
            return Ok(Some(if is_number { format!("C{name}") } else { name.clone() }));
        }
        _ if !is_asked => return Ok(None),
        _ => {}
    }
    Err(format!("`process` is {}; expected a whole number or a name", String::from_utf8_lossy(form)))
}

/// What an event's `type` means.
pub(crate) fn kind(word: &[u8]) -> Result<Kind, String> {
    Ok(match word {
        b"invoke" => Kind::Invoke,
        b"ok" => Kind::Ok,
        b"fail" => Kind::Fail,
        b"info" => Kind::Info,
        _ if word.iter().any(u8::is_ascii_uppercase) => return kind(&word.to_ascii_lowercase()),
        _ => return Err(format!("`type` is {:?}; expected invoke, ok, fail or info", String::from_utf8_lossy(word))),
    })
}

/// What an event's `f` means.
pub(crate) fn function(word: &[u8]) -> Result<Function, String> {
    Ok(match word {
        b"read" | b"get" => Function::Read,
        b"write" | b"put" => Function::Write,
        b"cas" => Function::Cas,
        b"append" => Function::Append,
        b"acquire" => Function::Acquire,
        b"release" => Function::Release,
        b"enqueue" => Function::Enqueue,
        b"dequeue" => Function::Dequeue,
        _ if word.iter().any(u8::is_ascii_uppercase) => return function(&word.to_ascii_lowercase()),
        _ => {
            return Err(format!(
                "`f` is {:?}; expected read, write, cas, get, put, append, acquire, release, enqueue or dequeue",
                String::from_utf8_lossy(word)
            ));
        }
    })
}

/// What to do about a history that has both transactions and single operations.
pub(crate) const APART: &str = "write each single operation as a transaction, or keep the two in separate histories";

/// Whether an event is about a transaction, by its `f` or by its value.
pub(crate) fn is_transaction(fields: &Fields<'_>) -> bool {
    fields.function.map(name).is_some_and(names_transaction) || fields.value.is_some_and(lists_operations)
}

/// Whether an `f` means a transaction.
pub(crate) fn names_transaction(word: &[u8]) -> bool {
    word.eq_ignore_ascii_case(b"txn") || word.eq_ignore_ascii_case(b"transaction")
}

/// Whether a value lists what a transaction does: `[[:append 5 1] [:r 5 nil]]`.
fn lists_operations(value: &[u8]) -> bool {
    if value.iter().filter(|byte| !byte.is_ascii_whitespace()).take(2).any(|&byte| byte != b'[') {
        return false;
    }
    let does = |part: &Datum| match part {
        Datum::List(part) => match &part[..] {
            [Datum::Text(word), _, _] => matches!(word.as_str(), "r" | "w" | "append" | "read" | "write"),
            _ => false,
        },
        _ => false,
    };
    matches!(datum(value), Ok(Datum::List(parts)) if !parts.is_empty() && parts.iter().all(does))
}

/// What an event tells of its value. What a failed or unknown operation brings along is no answer, and what is not
/// needed may be anything.
fn value(kind: Kind, function: Function, form: &[u8]) -> Result<Datum, String> {
    use Function::{Acquire, Append, Cas, Dequeue, Enqueue, Read, Release, Write};
    match (kind, function) {
        (Kind::Fail | Kind::Info, _) => Ok(Datum::Nil),
        (Kind::Invoke, Write | Append | Enqueue | Cas) | (Kind::Ok, Read | Dequeue | Cas) => datum(form),
        // It may be a key with a value.
        (Kind::Invoke, Read | Dequeue) | (_, Acquire | Release) if !form.ends_with(b"]") => Ok(Datum::Nil),
        _ => Ok(datum(form).unwrap_or(Datum::Nil)),
    }
}
