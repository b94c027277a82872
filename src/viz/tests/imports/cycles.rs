//! No import cycles among the modules of `app`, `viz`, `check`, `model`, `cli::prerender` and `course`.
//!
//! A module counts as one with its submodules: they may use each other, but two siblings may not.

use std::collections::BTreeSet;
use std::path::Path;

use crate::source::{bare, sources, uses, without_tests};

/// The imports that lie on a cycle, given each file's path below `src` and its code.
fn cycles(files: &[(String, String)]) -> Vec<String> {
    let mut imports = BTreeSet::new();
    for (file, code) in files {
        let from: Vec<&str> = file.trim_end_matches(".rs").split(['/', '\\']).filter(|name| *name != "mod").collect();
        for to in uses(&bare(without_tests(code)), &from) {
            let fork = from.iter().zip(&to).position(|(a, b)| a != b);
            imports.extend(fork.map(|fork| (from[..=fork].join("::"), to[..=fork].join("::"))));
        }
    }
    let leads_back = |(from, to): &&(String, String)| {
        let (mut reached, mut open) = (BTreeSet::new(), vec![to]);
        while let Some(module) = open.pop() {
            open.extend(imports.iter().filter(|(a, b)| a == module && reached.insert(b)).map(|(_, b)| b));
        }
        reached.contains(from)
    };
    imports.iter().filter(leads_back).map(|(from, to)| format!("{from} -> {to}")).collect()
}

#[test]
fn no_modules_import_each_other() {
    for (name, folder) in
        [("ui", ""), ("viz", ""), ("check", ""), ("model", ""), ("site-generator", ""), ("course", "")]
    {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name(name).join("src");
        let mut files = Vec::new();
        for path in sources(&root.join(folder)) {
            let file = path.strip_prefix(&root).expect("it lies there").display().to_string();
            files.push((file, std::fs::read_to_string(&path).expect("it can be read")));
        }
        assert_eq!(cycles(&files), [""; 0], "in `{name}`: move what these share into a module below them");
    }
}

#[test]
fn a_cycle_through_a_submodule_is_caught() {
    let files = [
        ("a/inner.rs", "use crate::{b::{B, C}, d}; use super::A;"),
        ("b/mod.rs", "fn f() { super::c::f() }"),
        ("c.rs", "use crate::a::A;"),
        ("d.rs", "// use crate::a;"),
    ];
    assert_eq!(cycles(&files.map(|(file, code)| (file.into(), code.into()))), ["a -> b", "b -> c", "c -> a"]);
}
