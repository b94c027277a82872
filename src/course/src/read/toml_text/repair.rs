//! Finds all mistakes in a piece of TOML, although the parser stops at the first: each wrong statement is blanked out, and
//! the text is parsed again. Blanking keeps every byte at its place, so spans stay valid.

use core::ops::Range;

use super::TomlText;
use crate::problem::Problems;

/// Beyond this many, mistakes mostly follow from the earlier ones.
const MISTAKES_MAX: usize = 20;

/// A text that parses once its wrong statements are taken out.
pub(crate) struct Repaired {
    pub(crate) text: String,
    /// The keys and tables that were taken out, and the keys that misspelt ones stood for.
    pub(crate) removed: Vec<String>,
}

impl TomlText<'_> {
    /// Reports each mistake that `parse` finds, and each of the `required` keys that is missing. Returns `None` unless the
    /// rest of the text parses.
    pub(crate) fn repair(
        &self,
        required: &[&str],
        problems: &mut Problems<'_>,
        parse: impl Fn(&str) -> Result<(), toml::de::Error>,
    ) -> Option<Repaired> {
        let (mut text, mut removed) = (self.text.to_owned(), Vec::<String>::new());
        for round in 0..MISTAKES_MAX {
            let Err(error) = parse(&text) else { return Some(Repaired { text, removed }) };
            let at = error.span().map_or(0, |span| span.start);
            let missing = error.message().strip_prefix("missing field `").map(|key| key.trim_end_matches('`'));
            let statement = statement_at(&text, at);
            let is_missing_at_top = missing.is_some() && at == 0;
            let follows_from_repair = match missing {
                Some(missing) => removed.iter().any(|key| key == missing) || round > 0 && !is_missing_at_top,
                None => round > 0 && text[statement.clone()].trim().is_empty(),
            };
            if !follows_from_repair {
                let (line, what, help) = self.explained(&error);
                removed.extend(help.strip_prefix("did you mean `").map(|key| key.trim_end_matches("`?").to_owned()));
                problems.add(line, what, help);
            }
            if is_missing_at_top {
                let is_given =
                    |key: &str| self.line_of_key(key) >= self.first_line || removed.iter().any(|it| it == key);
                for key in required.iter().filter(|key| Some(**key) != missing && !is_given(key)) {
                    problems.add(self.line_of_key(key), format!("`{key}` is missing"), format!("add `{key} = …`"));
                }
            }
            if is_missing_at_top || text[statement.clone()].trim().is_empty() {
                return None;
            }
            removed.push(name_of(&text[statement.clone()]).to_owned());
            let blank: String =
                text[statement.clone()].bytes().map(|byte| if byte == b'\n' { '\n' } else { ' ' }).collect();
            text.replace_range(statement, &blank);
        }
        None
    }
}

/// Returns the statement around a position: a key with its value, which may span lines, or a header with its table.
fn statement_at(text: &str, at: usize) -> Range<usize> {
    let mut next = 0;
    let lines = text.split_inclusive('\n').map(|line| {
        next += line.len();
        (next - line.len(), line.trim())
    });
    let starts: Vec<(usize, &str)> = lines.filter(|(_, line)| is_header(line) || starts_with_key(line)).collect();
    let (start, line) = starts.iter().rev().find(|(start, _)| *start <= at).copied().unwrap_or((0, ""));
    let ends = |(other, text): &&(usize, &str)| *other > start && (is_header(text) || !is_header(line));
    start..starts.iter().find(ends).map_or(text.len(), |(end, _)| *end)
}

fn is_header(line: &str) -> bool {
    line.starts_with('[') && starts_with_key(line.trim_start_matches('['))
}

fn starts_with_key(line: &str) -> bool {
    line.starts_with(|c: char| c.is_ascii_alphabetic())
}

fn name_of(statement: &str) -> &str {
    let mut words = statement.split(|c: char| !(c.is_alphanumeric() || c == '_'));
    words.find(|word| !word.is_empty()).unwrap_or_default()
}
