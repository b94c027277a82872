//! Reads Rust sources as text, to see which modules they use.

use std::path::{Path, PathBuf};

/// Code without its comments, and with nothing in its texts.
pub(crate) fn bare(code: &str) -> String {
    let mut out = String::new();
    let mut rest = code;
    while let Some(first) = rest.chars().next() {
        let taken = if rest.starts_with("//") {
            rest.find('\n').unwrap_or(rest.len())
        } else if first == '"' {
            out.push_str("\"\"");
            text_len(rest)
        } else if rest.starts_with("'\"'") {
            3
        } else {
            out.push(first);
            first.len_utf8()
        };
        rest = &rest[taken..];
    }
    out
}

/// How long the text is that begins here, with its quotes.
fn text_len(code: &str) -> usize {
    let mut escaped = false;
    for (at, byte) in code.bytes().enumerate().skip(1) {
        match byte {
            b'"' if !escaped => return at + 1,
            _ => escaped = byte == b'\\' && !escaped,
        }
    }
    code.len()
}

/// Code without the tests at its end.
pub(crate) fn without_tests(code: &str) -> &str {
    let tests = ["#[cfg(test)]\nmod tests {", "#[cfg(all(test"].iter().filter_map(|mark| code.find(mark)).min();
    &code[..tests.unwrap_or(code.len())]
}

/// The modules below a folder that are not there for tests alone.
pub(crate) fn sources(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in std::fs::read_dir(folder).expect("the sources are there") {
        let path = entry.expect("a folder can be read").path();
        match path.file_name().and_then(|name| name.to_str()) {
            Some("tests" | "tests.rs" | "fixture.rs") => {}
            _ if path.is_dir() => found.extend(sources(&path)),
            _ => found.extend(path.extension().is_some_and(|ending| ending == "rs").then_some(path)),
        }
    }
    found
}

/// The paths in a module's code that start with `crate` or `super`, from the crate's root and with groups expanded.
pub(crate) fn uses<'a>(code: &'a str, module: &[&'a str]) -> Vec<Vec<&'a str>> {
    let starts = code.match_indices("crate::").chain(code.match_indices("super::"));
    starts
        .filter(|(at, _)| !code[..*at].ends_with("::"))
        .flat_map(|(at, _)| expand(&code[at..], module.to_vec()))
        .collect()
}

/// Continues `path` with the path or the group at the start of `code`.
fn expand<'a>(code: &'a str, mut path: Vec<&'a str>) -> Vec<Vec<&'a str>> {
    if let Some(group) = code.strip_prefix('{') {
        let (mut found, mut depth, mut start) = (Vec::new(), 0, 0);
        for (at, c) in group.char_indices() {
            if depth == 0 && matches!(c, ',' | '}') {
                found.extend(expand(group[start..at].trim(), path.clone()));
                start = at + 1;
            }
            depth += i32::from(c == '{') - i32::from(c == '}');
            if depth < 0 {
                break;
            }
        }
        return found;
    }
    let (name, rest) = code.split_at(code.find(|c: char| !c.is_alphanumeric() && c != '_').unwrap_or(code.len()));
    match name {
        "crate" => path.clear(),
        "super" => drop(path.pop()),
        _ => path.push(name),
    }
    if let Some(rest) = rest.strip_prefix("::") { expand(rest, path) } else { vec![path] }
}
