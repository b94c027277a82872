//! Lines of a log that tell of events, between others that do not.

use std::borrow::Cow;

use crate::event::{Fields, function, names_transaction};
use crate::form::{Text, name};

/// How a log tells of events. The first one says it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Style {
    /// As Jepsen does: `… 0 :invoke :write 5`.
    Columns,
    /// A map at the end of the line.
    Maps,
}

/// A line with plain blanks. Pages that show a log put others in their place, and so does who copies from there.
pub(crate) fn plain(line: &[u8]) -> Cow<'_, [u8]> {
    const HARD: &str = "\u{a0}";
    match std::str::from_utf8(line) {
        Ok(text) if line.contains(&HARD.as_bytes()[0]) => text.replace(HARD, " ").into_bytes().into(),
        _ => line.into(),
    }
}

/// The event that a line tells of, if there is one.
pub(crate) fn event(line: &[u8], style: Option<Style>) -> Option<(Fields<'_>, Style)> {
    let columns = || columns(line).map(|fields| (fields, Style::Columns));
    let map = || map(line).map(|fields| (fields, Style::Maps));
    match style {
        Some(Style::Columns) => columns(),
        Some(Style::Maps) => map(),
        None => columns().or_else(map),
    }
}

/// Process, type, function and value, after whatever else is in the line.
fn columns(line: &[u8]) -> Option<Fields<'_>> {
    let mut text = Text::new(line);
    let mut before: Option<&[u8]> = None;
    loop {
        let blank = text.rest().iter().position(|byte| !byte.is_ascii_whitespace())?;
        text.skip(blank);
        let end = text.rest().iter().position(u8::is_ascii_whitespace).unwrap_or(text.rest().len());
        let word = &text.rest()[..end];
        text.skip(end);
        if let Some(process) = before.filter(|_| is_kind(word)).filter(|process| is_process(process)) {
            let asked = text.form().ok()?;
            if asked.starts_with(b":") || function(name(asked)).is_ok() || names_transaction(name(asked)) {
                let mut fields = Fields::default();
                (fields.process, fields.kind, fields.function) = (Some(process), Some(word), Some(asked));
                fields.value = text.form().ok();
                return Some(fields);
            }
        }
        before = Some(word);
    }
}

fn is_kind(word: &[u8]) -> bool {
    matches!(word.strip_prefix(b":").unwrap_or(word), b"invoke" | b"ok" | b"fail" | b"info")
}

fn is_process(word: &[u8]) -> bool {
    word == b":nemesis" || (!word.is_empty() && word.iter().all(u8::is_ascii_digit))
}

fn map(line: &[u8]) -> Option<Fields<'_>> {
    let start = line.iter().position(|&byte| byte == b'{')?;
    let fields = Fields::of(&mut Text::new(&line[start..])).ok()?;
    (fields.process.is_some() && fields.kind.is_some()).then_some(fields)
}
