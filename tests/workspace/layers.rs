//! Each layer of `viz` and `ui` uses only the layers below it. `src/viz/README.md` describes them.

use crate::imports::referenced_paths;
use crate::metadata::package;
use crate::source::{Module, read_modules};

/// The layers from the ground up, each with those that it may use besides itself.
const LAYERS: [(&str, &[&str]); 11] = [
    ("lab", &[]),
    ("dom", &[]),
    ("figure", &["lab", "dom"]),
    ("panels", &["lab", "dom", "figure"]),
    ("live", &["lab", "dom", "figure", "panels"]),
    ("ssr", &["lab", "dom", "figure", "panels"]),
    ("forms", &[]),
    ("playground", &["lab", "dom", "figure", "panels", "ssr", "forms"]),
    // These three are in `ui`.
    ("components", &["lab", "dom", "figure", "panels", "live", "ssr", "forms", "playground"]),
    ("worker", &[]),
    ("entry", &["lab", "dom", "figure", "panels", "live", "components", "worker"]),
];

/// The modules of `live::input` turn events into commands. Only `command`, which dispatches them, may call these.
const ACTING_METHODS: [&str; 7] = [
    ".apply_action(",
    ".cut_along(",
    ".toggle_link(",
    ".press_link(",
    ".toggle_direction(",
    ".crash_or_restart(",
    ".perform_move(",
];

/// Code that needs a page. The `lab` layer may not contain any, because it also runs natively.
const BROWSER_ONLY: [&str; 7] =
    ["cfg(feature", "cfg!(feature", "web_sys", "js_sys", "wasm_bindgen", "leptos", "gloo_timers"];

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
    } else if module.code.contains("impl LabState") {
        violations.push("only `lab` may add methods to `LabState`".to_owned());
    }
    if matches!(&module.path[..], [live, input, name, ..] if live == "live" && input == "input" && name != "command") {
        let found = ACTING_METHODS.iter().filter(|call| module.code.contains(*call));
        violations.extend(found.map(|call| format!("send a `Command` instead of `{call}…)`")));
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
        ("lab", "fn f() { crate::figure::parts::names() }"),
        ("figure", "use crate::{\n    dom::page::{find, focus},\n    panels::{menu, twin},\n};"),
        ("panels", "use super::super::live::frame;"),
        ("panels", "const AT: &str = \"http://\"; use crate::live::frame;"),
        ("live", "use crate::ssr::poster;"),
        ("ssr", "use crate::{lab::state, live::buttons};"),
        ("lab", "#[cfg(feature = \"csr\")]\nfn f() {}"),
        ("lab", "use web_sys::Element;"),
        ("panels", "impl LabState {}"),
        ("live/input", "fn f() { state.toggle_link(a, b) }"),
        ("cellar", ""),
    ];
    for (layer, code) in cases {
        assert_eq!(violations(&Module::new(&format!("{layer}/a.rs"), code)).len(), 1, "{layer}: {code}");
    }
}

#[test]
fn allowed_imports_pass() {
    let cases = [
        ("figure", "use super::super::lab::state;"),
        ("live", "use crate::{dom::page, lab::hooks::Rest, panels::{menu, twin}, figure::parts};"),
        ("ssr", "//! Drawn anew by [`crate::live::mount`].\nuse crate::panels::twin;"),
        ("lab", "/// See `web_sys`.\nconst SAID: &str = \"use crate::live\";"),
        ("dom", "fn f() {}\n\n#[cfg(test)]\nmod tests {\n    use crate::lab::fixture::lab;\n}"),
    ];
    for (layer, code) in cases {
        assert_eq!(violations(&Module::new(&format!("{layer}/a.rs"), code)), [""; 0], "{layer}: {code}");
    }
}
