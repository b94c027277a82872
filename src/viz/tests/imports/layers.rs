//! Each layer uses only those that `README.md` lists before it.
//!
//! Read from the sources, without what stands in comments, in texts and in tests.

use std::path::Path;

use crate::source::{bare, sources, uses, without_tests};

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
    // These three are in `app`.
    ("components", &["dom", "canvas", "lab", "stage", "panels", "live", "ssr", "forms", "playground"]),
    ("worker", &[]),
    ("entry", &["dom", "canvas", "lab", "stage", "panels", "live", "components", "worker"]),
];

/// What a lab must never name: it is the same without a page. Of the ground layer it takes what tells of changes, and
/// nothing that has to do with elements.
const NOT_IN_A_LAB: [&str; 9] = [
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

/// What is wrong in a module of a layer.
fn wrong(layer: &str, depth: usize, code: &str) -> Vec<String> {
    let code = bare(without_tests(code));
    let Some((_, may)) = LAYERS.iter().find(|(name, _)| *name == layer) else {
        return vec![format!("`{layer}` is no layer")];
    };
    let is_layer = |name: &&str| LAYERS.iter().any(|(layer, _)| layer == name);
    let mut all: Vec<String> = uses(&code, &vec![layer; depth])
        .into_iter()
        .map(|path| path[0])
        .filter(|to| is_layer(to) && *to != layer && !may.contains(to))
        .map(|to| format!("`{layer}` must not use `{to}`"))
        .collect();
    all.dedup();
    if layer == "lab" {
        all.extend(NOT_IN_A_LAB.iter().filter(|word| code.contains(*word)).map(|word| format!("`{word}` in a lab")));
    }
    all
}

#[test]
fn every_arrow_between_the_layers_points_down() {
    let roots = ["viz", "ui"].map(|name| Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name(name).join("src"));
    let (mut findings, mut met) = (Vec::new(), 0);
    for (root, path) in roots.iter().flat_map(|root| sources(root).into_iter().map(move |path| (root, path))) {
        let within = path.strip_prefix(root).expect("it lies there");
        let steps: Vec<&str> = within.iter().filter_map(|step| step.to_str()).collect();
        let (layer, file) = (steps[0].trim_end_matches(".rs"), steps[steps.len() - 1]);
        if layer == "lib" {
            continue;
        }
        let depth = steps.len() - usize::from(file == "mod.rs");
        let code = std::fs::read_to_string(&path).expect("it can be read").replace("viz::", "crate::");
        findings.extend(wrong(layer, depth, &code).into_iter().map(|what| format!("{}: {what}", within.display())));
        met += 1;
    }
    assert_eq!(findings, [""; 0], "see src/viz/README.md");
    assert!(met > 60, "only {met} modules were seen");
}

#[test]
fn a_wrong_arrow_is_caught() {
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
        assert_eq!(wrong(layer, 2, code).len(), 1, "{layer}: {code}");
    }
}

#[test]
fn a_right_arrow_is_let_through() {
    let cases = [
        ("stage", "use super::super::lab::state;"),
        ("live", "use crate::{dom::page, lab::hooks::Rest, panels::{menu, twin}, stage::parts};"),
        ("ssr", "//! Drawn anew by [`crate::live::mount`].\nuse crate::panels::twin;"),
        ("lab", "/// See `web_sys`.\nconst SAID: &str = \"use crate::live\";"),
        ("dom", "fn f() {}\n\n#[cfg(test)]\nmod tests {\n    use crate::lab::fixture::lab;\n}"),
    ];
    for (layer, code) in cases {
        assert_eq!(wrong(layer, 2, code), [""; 0], "{layer}: {code}");
    }
}
