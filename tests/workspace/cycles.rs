//! No crate has an import cycle among its modules.
//!
//! A module counts as one with its submodules: they may use each other, but two siblings may not.

use std::collections::{BTreeMap, BTreeSet};

use crate::imports::{defining_module, referenced_paths};
use crate::metadata::packages;
use crate::source::{Module, read_modules};

/// The names that one module imports from a sibling, by (importer, sibling).
type SiblingImports<'a> = BTreeMap<(&'a [String], &'a [String]), BTreeSet<&'a str>>;

fn sibling_imports(modules: &[Module]) -> SiblingImports<'_> {
    let mut imports = SiblingImports::new();
    for from in modules {
        for item in referenced_paths(from) {
            if let Some(to) = defining_module(modules, &item)
                && let Some(fork) = from.path.iter().zip(&to.path).position(|(a, b)| a != b)
            {
                imports.entry((&from.path[..=fork], &to.path[..=fork])).or_default().extend(item.last());
            }
        }
    }
    imports
}

fn is_reachable(imports: &SiblingImports<'_>, start: &[String], goal: &[String]) -> bool {
    let mut reached = BTreeSet::new();
    let mut pending = vec![start];
    while let Some(module) = pending.pop() {
        pending.extend(imports.keys().filter(|(from, to)| *from == module && reached.insert(*to)).map(|(_, to)| to));
    }
    reached.contains(goal)
}

/// Describes each import that is part of a cycle.
fn cyclic_imports(modules: &[Module]) -> Vec<String> {
    let imports = sibling_imports(modules);
    let cyclic = imports.iter().filter(|((from, to), _)| is_reachable(&imports, to, from));
    cyclic
        .map(|((from, to), names)| {
            let names: Vec<&str> = names.iter().copied().collect();
            format!("{} -> {} ({})", from.join("::"), to.join("::"), names.join(", "))
        })
        .collect()
}

#[test]
fn no_crate_has_an_import_cycle() {
    let mut findings = Vec::new();
    for package in packages().iter().filter(|package| package.src.is_dir()) {
        let modules = read_modules(&package.src);
        assert!(!modules.is_empty(), "found no modules in {}", package.name);
        findings.extend(cyclic_imports(&modules).iter().map(|import| format!("{}: {import}", package.name)));
    }
    assert!(findings.is_empty(), "move what these share into a module of its own:\n{}", findings.join("\n"));
}

#[track_caller]
fn check(files: &[(&str, &str)], expected: &[&str]) {
    let modules: Vec<_> = files.iter().map(|(file, source)| Module::new(file, source)).collect();
    assert_eq!(cyclic_imports(&modules), expected);
}

#[test]
fn a_cycle_through_a_submodule_is_found() {
    let files = [
        ("a/mod.rs", ""),
        ("a/inner.rs", "use crate::{b::{B, C}, d}; use super::A;"),
        ("b/mod.rs", "fn f() { super::c::f() }"),
        ("c.rs", "use crate::a::A;"),
        ("d.rs", "// use crate::a;"),
    ];
    check(&files, &["a -> b (B, C)", "b -> c (f)", "c -> a (A)"]);
}

#[test]
fn a_cycle_through_a_reexport_is_found() {
    let files = [
        ("lib.rs", "pub use a::{\n    A,\n};\nuse b::B;"),
        ("a.rs", "use crate::B;"),
        ("b.rs", r##"const QUOTE: &str = r#"""#; use super::A;"##),
    ];
    check(&files, &["a -> b (B)", "b -> a (A)"]);
}
