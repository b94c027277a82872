//! Reads a crate's modules as text. Unlike a parser, this also sees inside macros such as `html!` and `view!`.

use std::fs;
use std::path::Path;

use crate::files::find_files;

pub(crate) struct Module {
    /// The path from the crate's root, which itself has an empty path.
    pub(crate) path: Vec<String>,
    /// The source without its tests and comments, and with empty string literals.
    pub(crate) code: String,
}

impl Module {
    /// `file` is relative to the crate's `src`.
    pub(crate) fn new(file: &str, source: &str) -> Self {
        let segments = file.trim_end_matches(".rs").split('/');
        let path = segments.filter(|name| !["lib", "main", "mod"].contains(name)).map(str::to_owned).collect();
        Self { path, code: strip_comments_and_strings(strip_tests(source)) }
    }

    pub(crate) fn name(&self) -> String {
        self.path.join("::")
    }
}

/// Reads the modules in a crate's `src`, except those that only tests use.
pub(crate) fn read_modules(src: &Path) -> Vec<Module> {
    let mut modules = Vec::new();
    for path in find_files(src, "rs") {
        let file = path.strip_prefix(src).expect("the walk starts at `src`").to_string_lossy();
        let is_for_tests = file.trim_end_matches(".rs").split('/').any(|name| name == "tests" || name == "fixture");
        if !is_for_tests {
            modules.push(Module::new(&file, &fs::read_to_string(&path).expect("sources are UTF-8")));
        }
    }
    modules
}

fn strip_tests(source: &str) -> &str {
    let inline_tests = source.find("]\nmod tests {");
    &source[..inline_tests.and_then(|at| source[..at].rfind("#[cfg(")).unwrap_or(source.len())]
}

fn strip_comments_and_strings(source: &str) -> String {
    let mut code = String::new();
    let mut rest = source;
    while let Some(first) = rest.chars().next() {
        let len = if rest.starts_with("//") {
            rest.find('\n').unwrap_or(rest.len())
        } else if let Some(len) = raw_string_len(rest).or_else(|| string_len(rest)) {
            code.push_str("\"\"");
            len
        } else if rest.starts_with("'\"'") {
            3
        } else {
            code.push(first);
            first.len_utf8()
        };
        rest = &rest[len..];
    }
    code
}

/// Returns the length of the string literal that `code` starts with, quotes included.
fn string_len(code: &str) -> Option<usize> {
    let mut is_escaped = false;
    for (index, byte) in code.strip_prefix('"')?.bytes().enumerate() {
        if byte == b'"' && !is_escaped {
            return Some(index + 2);
        }
        is_escaped = byte == b'\\' && !is_escaped;
    }
    None
}

fn raw_string_len(code: &str) -> Option<usize> {
    let content = code.strip_prefix('r')?.trim_start_matches('#').strip_prefix('"')?;
    let opening_len = code.len() - content.len();
    let closing = format!("\"{}", "#".repeat(opening_len - 2));
    Some(opening_len + content.find(&closing)? + closing.len())
}
