//! Finds the items of its own crate that a module refers to. All paths here start at the crate's root.

use crate::source::Module;

/// Returns each path in the code that starts with `crate` or `super`.
pub(crate) fn referenced_paths(module: &Module) -> Vec<Vec<&str>> {
    let code = &module.code;
    let starts = code.match_indices("crate::").chain(code.match_indices("super::"));
    starts
        .filter(|(at, _)| !code[..*at].ends_with("::"))
        .flat_map(|(at, _)| expand(&code[at..], own_path(module)))
        .collect()
}

/// Returns the module that defines an item, following `use` declarations.
pub(crate) fn defining_module<'a>(modules: &'a [Module], item: &[&str]) -> Option<&'a Module> {
    let ancestors = modules.iter().filter(|module| item.starts_with(&own_path(module)));
    let module = ancestors.max_by_key(|module| module.path.len())?;
    let Some(name) = item.get(module.path.len()) else { return Some(module) };
    let declarations = module.code.lines().scan(0, |offset, line| {
        let start = *offset;
        *offset += line.len() + 1;
        Some(line.find("use ").filter(|at| *at == 0 || line.starts_with("pub")).map(|at| start + at + 4))
    });
    let mut imports = declarations.flatten().flat_map(|at| expand(&module.code[at..], own_path(module)));
    match imports.find(|import| import.last() == Some(name) && !item.starts_with(import)) {
        Some(import) => defining_module(modules, &import),
        None => Some(module),
    }
}

fn own_path(module: &Module) -> Vec<&str> {
    module.path.iter().map(String::as_str).collect()
}

/// Appends the path that `code` starts with to `prefix`. A group such as `{a, b::c}` gives several paths.
fn expand<'a>(code: &'a str, mut prefix: Vec<&'a str>) -> Vec<Vec<&'a str>> {
    if let Some(group) = code.strip_prefix('{') {
        return group_members(group).into_iter().flat_map(|member| expand(member, prefix.clone())).collect();
    }
    let (name, rest) = code.split_at(code.find(|c: char| !c.is_alphanumeric() && c != '_').unwrap_or(code.len()));
    match name {
        "crate" => prefix.clear(),
        "super" => drop(prefix.pop()),
        "self" | "" => {}
        _ => prefix.push(name),
    }
    match rest.strip_prefix("::") {
        Some(rest) => expand(rest, prefix),
        None => vec![prefix],
    }
}

/// Splits a group, given the code after its opening brace.
fn group_members(code: &str) -> Vec<&str> {
    let mut members = Vec::new();
    let mut depth = 0;
    let mut start = 0;
    for (at, c) in code.char_indices() {
        if depth == 0 && matches!(c, ',' | '}') {
            members.push(code[start..at].trim());
            start = at + 1;
        }
        match c {
            '{' => depth += 1,
            '}' if depth == 0 => break,
            '}' => depth -= 1,
            _ => {}
        }
    }
    members
}
