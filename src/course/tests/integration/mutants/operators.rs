//! Makes mutants of a script: copies with one small mistake each.

use std::collections::BTreeSet;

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

/// Returns each mutant's name and source.
pub(super) fn mutants(source: &str) -> Vec<(String, String)> {
    let lines = source.lines().collect::<Vec<_>>();
    let mut function = "";
    let mut results = lost_field_mutants(source);
    for (index, line) in lines.iter().enumerate() {
        let code = line.split("//").next().unwrap_or_default().trim();
        function = code.strip_prefix("fn ").and_then(|rest| rest.split('(').next()).unwrap_or(function);
        for (change, mutated) in mutate_line(code) {
            let source = [&lines[..index], &[&*mutated], &lines[index + 1..]].concat().join("\n");
            results.push((format!("{function}: {change}"), source));
        }
    }
    results
}

/// Returns a mutant for each field on disk, in which a restart resets it.
fn lost_field_mutants(source: &str) -> Vec<(String, String)> {
    let fields = source.split("this.disk.").skip(1).filter_map(|rest| rest.split(|c: char| !c.is_alphabetic()).next());
    let on_start_body =
        source.split_once("fn on_start() {").and_then(|(_, rest)| rest.split("\n}").next()).unwrap_or_default();
    let mutant = |field| {
        let assignment = format!("this.disk.{field} = ");
        let initial =
            on_start_body.split_once(&assignment).and_then(|(_, rest)| rest.split(';').next()).unwrap_or("()");
        let other_functions = source.replace(&format!("fn on_start() {{{on_start_body}\n}}"), "");
        (
            format!("a restart loses `{field}`"),
            format!("fn on_start() {{{on_start_body}\n{assignment}{initial};\n}}\n{other_functions}"),
        )
    };
    fields.collect::<BTreeSet<_>>().into_iter().map(mutant).collect()
}

/// Returns a description and the new code for each mutation of a line.
fn mutate_line(code: &str) -> Vec<(String, String)> {
    let mut results = Vec::new();
    let mut replace = |old: &str, new: &str| {
        let change = if new.is_empty() { format!("without `{old}`") } else { format!("`{old}` becomes `{new}`") };
        results.push((change, code.replacen(old, new, 1)));
    };
    let condition = code.trim_start_matches("} else ").strip_prefix("if ").and_then(|rest| rest.split(" {").next());
    let checks: Vec<&str> =
        condition.iter().flat_map(|operand| operand.split(" || ")).flat_map(|operand| operand.split(" && ")).collect();
    for check in &checks {
        replace(check, "true");
        replace(check, "false");
    }
    if code.ends_with(';') && !code.starts_with("let ") || code.starts_with("for ") && code.ends_with('}') {
        replace(code, "");
    }
    for part in if checks.is_empty() { vec![code] } else { checks } {
        for (old, new) in SWAPS.iter().filter(|(old, _)| part.contains(old)) {
            replace(part, &part.replacen(old, new, 1));
        }
    }
    results
}
