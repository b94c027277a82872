//! Shrinks our own scripts without a JavaScript parser.

/// Removes indentation, blank lines, and comments that start a line.
///
/// This also applies inside multi-line strings, so our scripts must not depend on the whitespace in them.
pub(crate) fn strip_comments(code: &str) -> String {
    let mut stripped = String::new();
    let mut rest = code.trim_start();
    while !rest.is_empty() {
        if rest.starts_with("/*") {
            rest = rest.split_once("*/").map_or("", |(_comment, after)| after);
        } else {
            let line = rest.lines().next().unwrap_or(rest);
            if !line.starts_with("//") {
                stripped.push_str(line);
                stripped.push('\n');
            }
            rest = &rest[line.len()..];
        }
        rest = rest.trim_start();
    }
    stripped
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_leading_comments_and_whitespace_are_removed() {
        let code = "/**\n * Mounts * a lab.\n */\nexport function f() {\n    // once\n    return 6 / 2; /* three */\n}\n\n/* one line */\nlet a = 2\n    * 3;\n";
        let expected = "export function f() {\nreturn 6 / 2; /* three */\n}\nlet a = 2\n* 3;\n";
        assert_eq!(strip_comments(code), expected);
    }

    #[test]
    fn code_after_a_comment_on_the_same_line_is_kept() {
        let code = "/** @type {A} */ (a).b();\nc();\n/* two\n lines */ /* more */ d();\n/* last */ // too\n";
        assert_eq!(strip_comments(code), "(a).b();\nc();\nd();\n");
    }
}
