//! Makes mutants of a script: copies with one small mistake each.

use std::collections::BTreeSet;

/// Fragments of code, each with a plausible mistake to replace it with.
const SWAPS: [(&str, &str); 11] = [
    (" < ", " <= "),
    (" < ", " > "),
    (" < ", " != "),
    (" > ", " >= "),
    (" > ", " < "),
    (" > ", " != "),
    (" == 2", " == 1"),
    (" == 2", " == 3"),
    (" += ", " = "),
    (" + me()", ""),
    (" + 1)", ")"),
];

pub(super) struct Mutant {
    /// A description of the mistake. `harmless.txt` refers to mutants by name.
    pub(super) name: String,
    pub(super) source: String,
}

pub(super) fn mutants(source: &str) -> Vec<Mutant> {
    let lines: Vec<&str> = source.lines().collect();
    let mut function = "";
    let mut mutants: Vec<_> = disk_fields(source).into_iter().map(|field| lose_on_restart(source, field)).collect();
    for (index, line) in lines.iter().enumerate() {
        let code = text_before(line, "//").trim();
        if let Some(signature) = code.strip_prefix("fn ") {
            function = text_before(signature, "(");
        }
        for line_mutant in mutate_line(code) {
            let mut mutated_lines = lines.clone();
            mutated_lines[index] = &line_mutant.source;
            mutants
                .push(Mutant { name: format!("{function}: {}", line_mutant.name), source: mutated_lines.join("\n") });
        }
    }
    mutants
}

/// Returns every `name` that occurs as `this.disk.name`.
fn disk_fields(source: &str) -> BTreeSet<&str> {
    let ends_identifier = |c: char| !c.is_alphanumeric() && c != '_';
    source.split("this.disk.").skip(1).filter_map(|rest| rest.split(ends_identifier).next()).collect()
}

/// Makes a field on disk behave as if it were in memory, by resetting it at the end of `on_start`.
///
/// The field gets the first value that `on_start` assigns to it, or else `()`. A script without `on_start` gains one.
fn lose_on_restart(source: &str, field: &str) -> Mutant {
    const OPENING: &str = "fn on_start() {";
    const CLOSING: &str = "\n}";
    let body = text_between(source, OPENING, CLOSING).unwrap_or_default();
    let assignment = format!("this.disk.{field} = ");
    let initial_value = text_between(body, &assignment, ";").unwrap_or("()");
    let initial_value = initial_value.rsplit_once("?? ").map_or(initial_value, |(_, default)| default);

    let old_on_start = format!("{OPENING}{body}{CLOSING}");
    let new_on_start = format!("{OPENING}{body}\n{assignment}{initial_value};{CLOSING}");
    let other_functions = source.replace(&old_on_start, "");
    Mutant { name: format!("a restart loses `{field}`"), source: format!("{new_on_start}\n{other_functions}") }
}

/// Returns the mutants of a single line, which must be trimmed and have no comment.
fn mutate_line(code: &str) -> Vec<Mutant> {
    let mut mutants = Vec::new();
    let mut replace = |old: &str, new: &str| {
        let name = if new.is_empty() { format!("without `{old}`") } else { format!("`{old}` becomes `{new}`") };
        mutants.push(Mutant { name, source: code.replacen(old, new, 1) });
    };

    let operands = condition_operands(code);
    for operand in &operands {
        replace(operand, "true");
        replace(operand, "false");
    }

    let continues_statement = code.starts_with(['}', '&']);
    // Removing a declaration would only leave its variable undefined.
    let is_removable_statement =
        code.ends_with(';') && !code.starts_with("let ") && !code.starts_with("const ") && !continues_statement;
    let is_one_line_loop = code.starts_with("for ") && code.ends_with('}');
    if is_removable_statement || is_one_line_loop {
        replace(code, "");
    }

    let fragments = if operands.is_empty() { vec![code] } else { operands };
    for fragment in fragments {
        for (old, new) in SWAPS.iter().filter(|(old, _)| fragment.contains(old)) {
            replace(fragment, &fragment.replacen(old, new, 1));
        }
    }
    mutants
}

/// Returns `a`, `b` and `c` for `if a || b && c {`, and nothing for a line that isn't an `if` or `else if`.
fn condition_operands(code: &str) -> Vec<&str> {
    let Some(rest) = code.trim_start_matches("} else ").strip_prefix("if ") else { return Vec::new() };
    text_before(rest, " {").split(" || ").flat_map(|operand| operand.split(" && ")).collect()
}

/// Returns all of `text` if it doesn't contain `end`.
fn text_before<'a>(text: &'a str, end: &str) -> &'a str {
    text.split_once(end).map_or(text, |(before, _)| before)
}

fn text_between<'a>(text: &'a str, start: &str, end: &str) -> Option<&'a str> {
    let (_, rest) = text.split_once(start)?;
    Some(text_before(rest, end))
}

#[test]
fn a_field_name_can_contain_underscores_and_digits() {
    assert_eq!(disk_fields("this.disk.last_seen = this.disk.log2.len();"), BTreeSet::from(["last_seen", "log2"]));
}
