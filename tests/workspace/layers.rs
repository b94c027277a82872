//! Each layer of `viz` and `ui` uses only the layers below it. `src/viz/README.md` describes them.

use crate::imports::referenced_paths;
use crate::metadata::package;
use crate::source::{Module, read_modules};

/// The layers from the ground up, each with those that it may use besides itself.
const LAYERS: [(&str, &[&str]); 12] = [
    ("dom", &[]),
    ("canvas", &["dom"]),
    ("lab", &["dom", "canvas"]),
    ("stage", &["dom", "canvas", "lab"]),
    ("panels", &["dom", "canvas", "lab", "stage"]),
    ("live", &["dom", "canvas", "lab", "stage", "panels"]),
    ("ssr", &["dom", "canvas", "lab", "stage", "panels"]),
    ("forms", &["stage"]),
    ("playground", &["dom", "canvas", "lab", "stage", "panels", "ssr", "forms"]),
    // These three are in `ui`.
    ("components", &["dom", "canvas", "lab", "stage", "panels", "live", "ssr", "forms", "playground"]),
    ("worker", &[]),
    ("entry", &["dom", "canvas", "lab", "stage", "panels", "live", "components", "worker"]),
];

/// Code that needs a page. The `lab` layer may not contain any, because it also runs natively.
const BROWSER_ONLY: [&str; 9] = [
    "cfg(feature",
    "cfg!(feature",
    "web_sys",
    "js_sys",
    "wasm_bindgen",
    "leptos",
    "gloo_timers",
    "dom::page",
    "dom::events",
];

fn violations(module: &Module) -> Vec<String> {
    let Some(layer) = module.path.first() else { return Vec::new() };
    let Some((_, allowed)) = LAYERS.iter().find(|(name, _)| name == layer) else {
        return vec![format!("`{layer}` is not in the list of layers")];
    };
    let is_layer = |name: &str| LAYERS.iter().any(|(layer, _)| *layer == name);
    let mut violations: Vec<String> = referenced_paths(module)
        .iter()
        .filter_map(|path| path.first())
        .filter(|used| is_layer(used) && *used != layer && !allowed.contains(used))
        .map(|used| format!("`{layer}` must not use `{used}`"))
        .collect();
    violations.dedup();
    if layer == "lab" {
        let found = BROWSER_ONLY.iter().filter(|code| module.code.contains(*code));
        violations.extend(found.map(|code| format!("`lab` must not use `{code}`")));
    }
    violations
}

#[test]
fn layers_use_only_those_below_them() {
    let mut findings = Vec::new();
    for name in ["viz", "ui"] {
        let modules = read_modules(&package(name).src);
        assert!(!modules.is_empty(), "found no modules in {name}");
        for mut module in modules {
            module.code = module.code.replace("viz::", "crate::");
            findings.extend(violations(&module).iter().map(|violation| format!("{}: {violation}", module.name())));
        }
    }
    assert_eq!(findings, [""; 0], "see src/viz/README.md");
}

#[test]
fn forbidden_imports_are_found() {
    let cases = [
        ("dom", "use crate::lab::state::Picked;"),
        ("lab", "use crate::panels::menu;"),
        ("lab", "fn f() { crate::stage::words::names() }"),
        ("stage", "use crate::{\n    dom::number::{N, sin_cos},\n    panels::{menu, twin},\n};"),
        ("panels", "use super::super::live::frame;"),
        ("panels", "const AT: &str = \"http://\"; use crate::live::frame;"),
        ("live", "use crate::ssr::poster;"),
        ("ssr", "use crate::{lab::state, live::buttons};"),
        ("lab", "#[cfg(feature = \"csr\")]\nfn f() {}"),
        ("lab", "use web_sys::Element;"),
        ("cellar", ""),
    ];
    for (layer, code) in cases {
        assert_eq!(violations(&Module::new(&format!("{layer}/a.rs"), code)).len(), 1, "{layer}: {code}");
    }
}

#[test]
fn allowed_imports_pass() {
    let cases = [
        ("stage", "use super::super::lab::state;"),
        ("live", "use crate::{dom::page, lab::hooks::Rest, panels::{menu, twin}, stage::parts};"),
        ("ssr", "//! Drawn anew by [`crate::live::mount`].\nuse crate::panels::twin;"),
        ("lab", "/// See `web_sys`.\nconst SAID: &str = \"use crate::live\";"),
        ("dom", "fn f() {}\n\n#[cfg(test)]\nmod tests {\n    use crate::lab::fixture::lab;\n}"),
    ];
    for (layer, code) in cases {
        assert_eq!(violations(&Module::new(&format!("{layer}/a.rs"), code)), [""; 0], "{layer}: {code}");
    }
}
