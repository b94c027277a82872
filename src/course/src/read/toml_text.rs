//! TOML inside other files: parses it and says what is wrong in an author's words, with the line in that file.

mod repair;

use core::ops::Range;

use registry::ProtocolConfig;
use serde::de::DeserializeOwned;

use crate::problem::{Problems, suggest};

/// Keys whose values are often written in another shape, each with an example.
const EXAMPLES: [(&str, &str); 5] = [
    ("partition", r#"partition = [["A", "B"], ["C"]], a list of sides"#),
    ("partition_one_way", r#"partition_one_way = [["A", "B"], ["C"]], a list of sides"#),
    ("cut", r#"cut = ["A", "B"], the two ends of a link"#),
    ("heal", r#"heal = ["A", "B"], the two ends of a link, or heal_all = true"#),
    ("answer", r#"answer = "b", the letter of the right choice"#),
];

/// A piece of TOML with its place in a file.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TomlText<'a> {
    pub(crate) text: &'a str,
    /// The line of its first character in the file, from 1.
    pub(crate) first_line: usize,
}

impl TomlText<'_> {
    /// The line in the file at which a span of this text begins.
    pub(crate) fn line(&self, span: &Range<usize>) -> usize {
        let before = &self.text[..span.start.min(self.text.len())];
        self.first_line + before.matches('\n').count()
    }

    /// The line on which a key is given a value, or its table begins; if there is none, the line above the text.
    pub(crate) fn line_of_key(&self, key: &str) -> usize {
        let gives = |line: &str| {
            let header = line.trim().trim_start_matches('[').trim_end_matches(']');
            header == key && line.trim().starts_with('[')
                || line.trim().strip_prefix(key).is_some_and(|rest| rest.trim_start().starts_with('='))
        };
        match self.text.lines().position(gives) {
            Some(n) => self.first_line + n,
            None => self.first_line.saturating_sub(1).max(1),
        }
    }

    /// Parses the text. Every mistake goes to `problems`.
    pub(crate) fn parse<T: DeserializeOwned>(&self, problems: &mut Problems<'_>) -> Option<T> {
        self.parse_requiring(&[], problems)
    }

    /// Like [`Self::parse`], and reports all of the `required` keys that are missing, not only the first.
    pub(crate) fn parse_requiring<T: DeserializeOwned>(
        &self,
        required: &[&str],
        problems: &mut Problems<'_>,
    ) -> Option<T> {
        let parsed = toml::from_str(self.text).ok();
        if parsed.is_none() {
            self.repair(required, problems, |text| toml::from_str::<T>(text).map(drop));
        }
        parsed
    }

    /// Returns the line of a parser's error, what is wrong, and what to do.
    fn explained(&self, error: &toml::de::Error) -> (usize, String, String) {
        let span = error.span().unwrap_or(0..0);
        let (what, help) = explain(error.message(), &self.place(&span));
        // A key that is missing from the whole text is missing from its block: say where that begins.
        let whole = span.start == 0 && error.message().starts_with("missing field");
        let line = if whole { self.first_line.saturating_sub(1).max(1) } else { self.line(&span) };
        if self.text.get(span.start..).is_some_and(|rest| rest.starts_with(['“', '”', '„', '‘', '’'])) {
            return (line, "this value is in curly quotes".to_owned(), "use straight ones: \"".to_owned());
        }
        if self.text.get(span.start..).is_some_and(|rest| rest.starts_with('\u{a0}')) {
            return (line, "there is a no-break space here".to_owned(), "type a plain space".to_owned());
        }
        let before = self.text.get(..span.start).and_then(|text| text.rsplit('\n').next()).unwrap_or_default();
        let action = before.rsplit_once("do = {").and_then(|(_, rest)| rest.trim().strip_suffix('='));
        if let Some(name) = action.map(str::trim).filter(|name| !name.contains(['{', '=']))
            && error.message() == "invalid type: sequence, expected a string"
        {
            let help = "write a separate action for each, with the same `time`";
            return (line, format!("`{name}` takes one node, not a list"), help.to_owned());
        }
        match self.example_at(&span, error.message()) {
            Some((key, example)) => (line, format!("`{key}` can't be read"), format!("write it like this: {example}")),
            None => (line, what, help),
        }
    }

    /// Returns the key whose value has the wrong shape, with an example, if that shape is hard to guess.
    fn example_at(&self, span: &Range<usize>, message: &str) -> Option<(&'static str, &'static str)> {
        let line = self.text[..span.start.min(self.text.len())].rsplit('\n').next().unwrap_or_default();
        let (before, _) = line.rsplit_once('=').filter(|_| !message.starts_with("unknown"))?;
        let key = before.trim_end().rsplit([' ', '{', ',', '.']).next()?;
        let is_choice = key != "answer" || message.starts_with("invalid type") && self.text.contains("choices");
        EXAMPLES.into_iter().find(|(known, _)| *known == key && is_choice)
    }

    /// Where a span stands, as words to put after a key: ` in [network]`, ` in reach`, or nothing at the top.
    pub(crate) fn place(&self, span: &Range<usize>) -> String {
        let before = &self.text[..span.start.min(self.text.len())];
        let line_start = before.rfind('\n').map_or(0, |at| at + 1);
        let inline = &before[line_start..];
        let opens = self.text[before.len()..].starts_with('{');
        if let Some((key, _)) = inline.split_once('=').filter(|(_, rest)| opens || rest.contains('{')) {
            return if key.trim() == "that" { " in this claim".to_owned() } else { format!(" in {}", key.trim()) };
        }
        // A whole table's span begins with its header: look at that line too.
        let line_end = self.text[before.len()..].find('\n').map_or(self.text.len(), |at| before.len() + at);
        let header = self.text[..line_end].lines().rev().find(|line| line.starts_with('['));
        header.map_or_else(String::new, |header| format!(" in {}", header.split('#').next().unwrap_or(header).trim()))
    }
}

/// Puts serde's and the TOML parser's messages into an author's words: what is wrong, and what to do.
pub(crate) fn explain(message: &str, place: &str) -> (String, String) {
    let quoted = |text: &str| -> Vec<String> { text.split('`').skip(1).step_by(2).map(str::to_owned).collect() };
    if let Some(rest) = message.strip_prefix("unknown field ") {
        let names = quoted(rest);
        let (wrong, known) = names.split_first().map_or(("", &[][..]), |(wrong, known)| (wrong.as_str(), known));
        if wrong == "picture" && known.iter().any(|key| key == "stake") {
            return ("`picture` belongs in [stake]".to_owned(), "move it below a line `[stake]`".to_owned());
        }
        // Beside `protocol` there is also that protocol's table.
        let tables = ProtocolConfig::NAMES.iter().copied().filter(|_| known.iter().any(|key| key == "protocol"));
        let help = suggest(wrong, known.iter().map(String::as_str).chain(tables));
        return (format!("unknown key `{wrong}`{place}"), help);
    }
    if let Some((wrong, known)) =
        message.strip_prefix("unexpected keys in table: ").and_then(|rest| rest.split_once(", available keys: "))
    {
        return (format!("unknown key `{wrong}`{place}"), suggest(wrong, known.split(", ")));
    }
    if let Some(rest) = message.strip_prefix("unknown variant ") {
        let names = quoted(rest);
        let (wrong, known) = names.split_first().map_or(("", &[][..]), |(wrong, known)| (wrong.as_str(), known));
        let kind = match known {
            known if known.iter().any(|name| name == "leader_in") => "unknown predicate".to_owned(),
            known if known.iter().any(|name| name == "partition") => "unknown action".to_owned(),
            known if known == ProtocolConfig::KEYWORDS => "unknown protocol".to_owned(),
            _ => "unknown value".to_owned(),
        };
        return (format!("{kind} `{wrong}`"), suggest(wrong, known.iter().map(String::as_str)));
    }
    if let Some(rest) = message.strip_prefix("missing field ") {
        let key = quoted(rest).into_iter().next().unwrap_or_default();
        return (format!("`{key}` is missing{place}"), format!("add `{key} = …`"));
    }
    if message.starts_with("invalid type: unit variant") {
        return ("this name needs a value".to_owned(), "write it as `{ name = value }`".to_owned());
    }
    let invalid = message.strip_prefix("invalid type: ").or_else(|| message.strip_prefix("invalid value: "));
    if let Some((found, expected)) = invalid.and_then(|rest| rest.split_once(", expected ")) {
        return (format!("found {found}"), format!("write {}", kind_in_words(expected, found)));
    }
    if message.starts_with("wanted exactly 1 element") || message.contains("map with a single key") {
        return (message.to_owned(), "give exactly one key between the braces".to_owned());
    }
    (message.to_owned(), String::new())
}

/// What serde expected, by Rust's name for it, in an author's words.
fn kind_in_words(expected: &str, found: &str) -> String {
    let unquoted = if found.starts_with("string") { " without quotes" } else { "" };
    match expected {
        "u8" | "u16" | "u32" | "u64" | "usize" if !unquoted.is_empty() => format!("a whole number{unquoted}"),
        "u8" => format!("a whole number from 0 to {}", u8::MAX),
        "u16" => format!("a whole number from 0 to {}", u16::MAX),
        "u32" => format!("a whole number from 0 to {}", u32::MAX),
        "u64" | "usize" => "a whole number, 0 or more".to_owned(),
        "i32" | "i64" => format!("a whole number{unquoted}"),
        "a boolean" => format!("true or false{unquoted}"),
        "a string" => "text in quotes".to_owned(),
        "a sequence" => "a list in square brackets".to_owned(),
        _ if expected == "a map" || expected.starts_with("struct ") => "a table, such as `{ key = value }`".to_owned(),
        _ => expected.to_owned(),
    }
}
