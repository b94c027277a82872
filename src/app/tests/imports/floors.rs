//! The floors of the app: `ink <- lab <- stage <- panels <- live`, `still` above `panels`, `playground` above all,
//! and no arrow the other way.
//!
//! Read from the sources, without what stands in comments, in texts and in tests.

use std::path::Path;

use crate::source::{bare, sources, uses, without_tests};

/// The floors from the ground up, each with those that it may use besides itself.
const FLOORS: [(&str, &[&str]); 7] = [
    ("ink", &[]),
    ("lab", &["ink"]),
    ("stage", &["ink", "lab"]),
    ("panels", &["ink", "lab", "stage"]),
    ("live", &["ink", "lab", "stage", "panels"]),
    ("still", &["ink", "lab", "stage", "panels"]),
    ("playground", &["ink", "lab", "stage", "panels", "live", "still"]),
];

/// What a lab must never name: it is the same without a page. Of the ground floor it takes what tells of changes, and
/// nothing that has to do with elements.
const NOT_IN_A_LAB: [&str; 9] = [
    "cfg(feature",
    "cfg!(feature",
    "web_sys",
    "js_sys",
    "wasm_bindgen",
    "leptos",
    "gloo_timers",
    "ink::page",
    "ink::hear",
];

/// What is wrong in a module of a floor.
fn wrong(floor: &str, depth: usize, code: &str) -> Vec<String> {
    let code = bare(without_tests(code));
    let Some((_, may)) = FLOORS.iter().find(|(name, _)| *name == floor) else {
        return vec![format!("`{floor}` is no floor")];
    };
    let is_floor = |name: &&str| FLOORS.iter().any(|(floor, _)| floor == name);
    let mut all: Vec<String> = uses(&code, &vec![floor; depth])
        .into_iter()
        .map(|path| path[0])
        .filter(|to| is_floor(to) && *to != floor && !may.contains(to))
        .map(|to| format!("`{floor}` must not use `{to}`"))
        .collect();
    all.dedup();
    if floor == "lab" {
        all.extend(NOT_IN_A_LAB.iter().filter(|word| code.contains(*word)).map(|word| format!("`{word}` in a lab")));
    }
    all
}

#[test]
fn every_arrow_between_the_floors_points_down() {
    let root = Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/src"));
    let (mut findings, mut met) = (Vec::new(), 0);
    for path in sources(root) {
        let within = path.strip_prefix(root).expect("it lies there");
        let steps: Vec<&str> = within.iter().filter_map(|step| step.to_str()).collect();
        let [floor, .., file] = steps[..] else { continue };
        let depth = steps.len() - usize::from(file == "mod.rs");
        let code = std::fs::read_to_string(&path).expect("it can be read");
        findings.extend(wrong(floor, depth, &code).into_iter().map(|what| format!("{}: {what}", within.display())));
        met += 1;
    }
    assert_eq!(findings, [""; 0], "see src/app/README.md");
    assert!(met > 60, "only {met} modules were seen");
}

#[test]
fn a_wrong_arrow_is_caught() {
    let cases = [
        ("ink", "use crate::lab::state::Picked;"),
        ("lab", "use crate::panels::menu;"),
        ("lab", "fn f() { crate::stage::words::names() }"),
        ("stage", "use crate::{\n    ink::num::{N, sin_cos},\n    panels::{menu, twin},\n};"),
        ("panels", "use super::super::live::frame;"),
        ("panels", "const AT: &str = \"http://\"; use crate::live::frame;"),
        ("live", "use crate::still::poster;"),
        ("still", "use crate::{lab::state, live::buttons};"),
        ("lab", "#[cfg(feature = \"csr\")]\nfn f() {}"),
        ("lab", "use web_sys::Element;"),
        ("cellar", ""),
    ];
    for (floor, code) in cases {
        assert_eq!(wrong(floor, 2, code).len(), 1, "{floor}: {code}");
    }
}

#[test]
fn a_right_arrow_is_let_through() {
    let cases = [
        ("lab", "use crate::ink::slot::Slot;\nuse super::state;"),
        ("stage", "use super::super::lab::state;"),
        ("live", "use crate::{ink::page, lab::rest::Rest, panels::{menu, twin}, stage::parts};"),
        ("still", "//! Drawn anew by [`crate::live::mount`].\nuse crate::panels::twin;"),
        ("lab", "/// See `web_sys`.\nconst SAID: &str = \"use crate::live\";"),
        ("ink", "fn f() {}\n\n#[cfg(test)]\nmod tests {\n    use crate::lab::fixture::lab;\n}"),
    ];
    for (floor, code) in cases {
        assert_eq!(wrong(floor, 2, code), [""; 0], "{floor}: {code}");
    }
}
