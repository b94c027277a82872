//! Extracts events from a log that also has unrelated lines.

use std::borrow::Cow;

use crate::event::{is_transaction_function, parse_function};
use crate::fields::Fields;
use crate::literal::bare_name;
use crate::scanner::Scanner;

/// The way a log writes its events. The first event sets it for the entire file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LogStyle {
    /// Jepsen's format: `… 0 :invoke :write 5`.
    Columns,
    /// A map at the end of the line.
    Maps,
}

/// Replaces no-break spaces, which appear in logs copied from web pages.
pub(crate) fn normalize_spaces(line: &[u8]) -> Cow<'_, [u8]> {
    const NO_BREAK_SPACE: &str = "\u{a0}";
    match std::str::from_utf8(line) {
        Ok(text) if text.contains(NO_BREAK_SPACE) => text.replace(NO_BREAK_SPACE, " ").into_bytes().into(),
        _ => line.into(),
    }
}

/// Returns the line's event, if it has one. Without a `style`, both are tried.
pub(crate) fn parse_line(line: &[u8], style: Option<LogStyle>) -> Option<(Fields<'_>, LogStyle)> {
    let columns = || parse_columns(line).map(|fields| (fields, LogStyle::Columns));
    let map = || parse_map(line).map(|fields| (fields, LogStyle::Maps));
    match style {
        Some(LogStyle::Columns) => columns(),
        Some(LogStyle::Maps) => map(),
        None => columns().or_else(map),
    }
}

/// Finds a process, a type, a function and a value after an arbitrary prefix.
fn parse_columns(line: &[u8]) -> Option<Fields<'_>> {
    let mut scanner = Scanner::new(line);
    let mut previous_word: Option<&[u8]> = None;
    loop {
        let word_start = scanner.rest().iter().position(|byte| !byte.is_ascii_whitespace())?;
        scanner.skip(word_start);
        let end = scanner.rest().iter().position(u8::is_ascii_whitespace).unwrap_or(scanner.rest().len());
        let word = &scanner.rest()[..end];
        scanner.skip(end);
        if let Some(process) = previous_word.filter(|_| is_event_type(word)).filter(|process| is_process(process)) {
            let function = scanner.next_form().ok()?;
            if function.starts_with(b":")
                || parse_function(bare_name(function)).is_ok()
                || is_transaction_function(bare_name(function))
            {
                let mut fields = Fields::default();
                fields.process = Some(process);
                fields.kind = Some(word);
                fields.function = Some(function);
                fields.value = scanner.next_form().ok();
                return Some(fields);
            }
        }
        previous_word = Some(word);
    }
}

fn is_event_type(word: &[u8]) -> bool {
    matches!(word.strip_prefix(b":").unwrap_or(word), b"invoke" | b"ok" | b"fail" | b"info")
}

fn is_process(word: &[u8]) -> bool {
    word == b":nemesis" || (!word.is_empty() && word.iter().all(u8::is_ascii_digit))
}

fn parse_map(line: &[u8]) -> Option<Fields<'_>> {
    let start = line.iter().position(|&byte| byte == b'{')?;
    let fields = Fields::parse(&mut Scanner::new(&line[start..])).ok()?;
    (fields.process.is_some() && fields.kind.is_some()).then_some(fields)
}
