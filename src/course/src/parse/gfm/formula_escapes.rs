//! Recovers the TeX between dollar signs.
//!
//! GitHub applies Markdown's escapes there first, so its authors write `\\%` for `\%`, and `x\_i` for `x_i`. Authors who
//! are used to other tools write plain TeX. This accepts both, and follows GitHub where both make sense.

use pulldown_cmark::{Event, Parser};

/// The characters that form a TeX command with a backslash.
const COMMAND_SYMBOLS: &str = "%{},;:!_#|&$";
const TEXT_ACCENTS: &str = "'\"`^~.";
/// Bounds the time that looking back takes. A formula this long isn't typeset anyway.
const BYTES_MAX: usize = 16_000;

pub(super) fn unescape(markdown: &str) -> String {
    if markdown.len() > BYTES_MAX {
        return markdown.to_owned();
    }
    let mut tex = String::new();
    let mut rest = markdown;
    while let Some(start) = rest.find(['\\', '&']) {
        tex.push_str(&rest[..start]);
        rest = &rest[start..];
        let following = rest.trim_start_matches('\\');
        let (replacement, length) = match rest.len() - following.len() {
            0 => decode_entity(rest).unwrap_or(("&".to_owned(), 1)),
            count => {
                let before = &markdown[..markdown.len() - rest.len()];
                let (replacement, length) = read_backslashes(count, before, following);
                (replacement.to_owned(), length)
            }
        };
        tex.push_str(&replacement);
        rest = &rest[length..];
    }
    tex + rest
}

/// Returns the TeX for the first backslashes of a run, and how many those are.
fn read_backslashes(count: usize, before: &str, following: &str) -> (&'static str, usize) {
    let next = following.chars().next().unwrap_or(' ');
    match count {
        1 if is_markdown_escape(next, before, following) => ("", 1),
        1 => (r"\", 1),
        2 if starts_command(next, before, following) => (r"\", 2),
        3 if COMMAND_SYMBOLS.contains(next) => (r"\", 3),
        3 if !next.is_ascii_alphabetic() => (r"\\", 3),
        2 | 3 => (r"\\", 2),
        _ => (r"\\", 4),
    }
}

/// Returns whether a single backslash only keeps Markdown from reading `next`.
fn is_markdown_escape(next: char, before: &str, following: &str) -> bool {
    let letter_count = following.chars().skip(1).take_while(|c| c.is_alphanumeric()).count();
    let is_in_argument_of = |command| before.rfind(command) > before.rfind('}');
    match next {
        // A subscript without braces has one character, so `max\_size` is a name.
        '_' => letter_count < 2 && !is_in_argument_of(r"\operatorname"),
        _ if TEXT_ACCENTS.contains(next) => !is_in_argument_of(r"\text"),
        _ => next.is_ascii_punctuation() && !COMMAND_SYMBOLS.contains(next),
    }
}

/// Returns whether two backslashes are an escaped one, rather than the end of a row.
fn starts_command(next: char, before: &str, following: &str) -> bool {
    let is_in_rows = before.matches(r"\begin").count() > before.matches(r"\end").count()
        || [r"\substack", r"\displaylines"].iter().any(|command| before.contains(command));
    // Formatters double every backslash.
    let is_all_doubled = before.contains(r"\\begin");
    match next {
        '&' => !is_in_rows || is_all_doubled,
        '{' => !is_in_rows || following.contains(r"\\}"),
        _ if next.is_ascii_alphabetic() => !is_in_rows || is_all_doubled,
        _ => COMMAND_SYMBOLS.contains(next),
    }
}

/// Decodes an entity such as `&lt;` at the start of the text, and returns its length too.
fn decode_entity(text: &str) -> Option<(String, usize)> {
    let name_length = text[1..].find(|c: char| !c.is_ascii_alphanumeric() && c != '#')?;
    let entity = text.get(..name_length + 2).filter(|entity| entity.ends_with(';'))?;
    Parser::new(entity).find_map(|event| match event {
        Event::Text(decoded) if !entity.starts_with(&*decoded) || entity == "&amp;" => {
            Some((decoded.into_string(), entity.len()))
        }
        _ => None,
    })
}
