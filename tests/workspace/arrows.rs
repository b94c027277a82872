//! The order of the crates, and no arrow the other way.
//!
//! Read from what cargo itself knows, so that no edit of a manifest can get round it.

use super::metadata::packages;

/// The crates from left to right. Each may use those to its left.
const ORDER: [&str; 14] = [
    "sim",
    "model",
    PROTOCOL,
    "registry",
    "check",
    "history-formats",
    "labs",
    "course",
    "viz",
    "ui",
    "html-tokenizer",
    "compress",
    "site-generator",
    "cutset",
];
/// Stands for every crate in `src/protocols`. One may be built on another.
const PROTOCOL: &str = "protocol-";
/// The other crates that may name a protocol: version 1 of share links knew only Raft, and the benchmarks build clusters.
const NAME_PROTOCOLS: [&str; 3] = ["registry", "labs", "bench"];

/// Crates beside the order, with how many of its crates they may use: the tasks and the packer handle the others
/// from outside, the tests in WASM take what the page takes, and so does the playground's worker.
const BESIDE: [(&str, usize); 8] = [
    ("xtask", 0),
    ("bindgen", 0),
    ("workspace-hack", 0),
    ("model-checking", 3),
    ("bench", 8),
    ("release-zip", 0),
    ("wasm-tests", 8),
    ("file-reader", 8),
];

/// The crates that decide what a run is, and all that they may use besides each other. No clock, no chance of the
/// system's, no page.
const PURE: [&str; 5] = ["sim", "model", PROTOCOL, "registry", "check"];
/// Formats, plain collections, and what marks the points where the page's code is parted (`registry::chunks`):
/// `litemap` is a sorted list used as a map, a fraction of a B-tree's code.
const PURE_MAY_USE: [&str; 4] = ["litemap", "postcard", "serde", "wasm_split_helpers"];
const EXCEPTIONS: [(&str, &str); 5] = [
    // Built without floats and clocks, and `tests/wasm` shows that its runs are the same everywhere.
    ("protocol-scripts", "rhai"),
    // Neither decides a run: one hashes the keys of a cache, and the other suggests spellings in warnings.
    ("protocol-scripts", "rustc-hash"),
    ("protocol-scripts", "strsim"),
    // It has no code.
    ("sim", "workspace-hack"),
    // A benchmark opens a lab of the golden file.
    ("bench", "wasm-tests"),
];

/// One arrow of the workspace.
struct Arrow<'a> {
    from: &'a str,
    to: &'a str,
    /// Whether the arrow is only there for tests.
    test: bool,
}

/// What is wrong with an arrow, if anything is.
fn wrong(arrow: &Arrow<'_>) -> Option<String> {
    let [from, to] = &[arrow.from, arrow.to].map(|name| if name.starts_with(PROTOCOL) { PROTOCOL } else { name });
    let test = arrow.test;
    if *to == PROTOCOL && *from == PROTOCOL || EXCEPTIONS.contains(&(arrow.from, arrow.to)) {
        return None;
    }
    if *to == PROTOCOL && !test && !NAME_PROTOCOLS.contains(from) {
        return Some(format!("{from} must not use {}: ask the registry", arrow.to));
    }
    let place = |name: &str| ORDER.iter().position(|known| *known == name);
    let beside = |name: &str| BESIDE.iter().find(|(known, _)| *known == name);
    let Some(reach) = place(from).or_else(|| beside(from).map(|(_, reach)| *reach)) else {
        return Some(format!("{from} has no place in the order of the crates"));
    };
    if beside(to).is_some() {
        return Some(format!("{from} must not use {to}: nothing does"));
    }
    match place(to) {
        Some(at) if at >= reach => Some(format!("{from} must not use {to}, which is not to its left")),
        None if PURE.contains(from) && !test && !PURE_MAY_USE.contains(to) => {
            Some(format!("{from} must not use {to}: it may use {} alone", PURE_MAY_USE.join(", ")))
        }
        _ => None,
    }
}

#[test]
fn every_arrow_between_the_crates_points_to_the_left() {
    let packages = packages();
    for name in ORDER {
        assert!(packages.iter().any(|package| package.name.starts_with(name)), "{name} is not in the workspace");
    }
    let mut arrows = 0;
    let findings: Vec<_> = packages
        .iter()
        .flat_map(|package| package.dependencies.iter().map(move |to| (package, to)))
        .inspect(|_| arrows += 1)
        .filter_map(|(from, to)| wrong(&Arrow { from: &from.name, to: &to.name, test: to.is_for_tests }))
        .collect();
    assert_eq!(findings, [""; 0], "see ARCHITECTURE.md");
    assert!(arrows > ORDER.len(), "only {arrows} dependencies were seen");
}

#[test]
fn a_wrong_arrow_is_caught() {
    let cases = [
        ("sim", "model", false),
        ("model", "protocol-raft", true),
        ("protocol-raft", "registry", true),
        ("check", "protocol-raft", false),
        ("check", "labs", false),
        ("labs", "ui", false),
        ("viz", "ui", false),
        ("ui", "cutset", false),
        ("sim", "web-sys", false),
        ("protocol-raft", "leptos", false),
        ("check", "tokio", false),
        ("sim", "rand", false),
        ("xtask", "sim", false),
        ("wasm-tests", "ui", false),
        ("file-reader", "ui", false),
        ("cutset", "xtask", true),
        ("newcomer", "sim", false),
    ];
    for (from, to, test) in cases {
        assert!(wrong(&Arrow { from, to, test }).is_some(), "{from} -> {to} was let through");
    }
}

#[test]
fn a_right_arrow_is_let_through() {
    let cases = [
        ("protocol-raft", "sim", false),
        ("protocol-merge", "protocol-clocks", false),
        ("cutset", "viz", false),
        ("sim", "proptest", true),
        ("check", "serde", false),
        ("ui", "leptos", false),
        ("xtask", "serde_json", true),
        ("wasm-tests", "labs", false),
    ];
    for (from, to, test) in cases {
        assert_eq!(wrong(&Arrow { from, to, test }), None, "{from} -> {to}");
    }
}
