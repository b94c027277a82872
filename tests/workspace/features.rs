//! A crate is compiled again for each set of features, and so is everything that depends on it.
//!
//! `cargo tree` shows each crate's features, but doesn't tell a crate that build scripts and macros use from the same
//! crate in the program. So these tests also compare cargo's plans for two commands.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::process::Command;

use serde_json::Value;

use crate::files::project_root;

const SERVE: &str = "build --package cutset --no-default-features";

/// One run of the compiler or of a build script.
struct Unit {
    package: String,
    features: Value,
    is_ours: bool,
    is_test: bool,
    /// The IDs of the units that this one needs.
    dependencies: Vec<u64>,
}

/// Returns the units that a cargo command plans. Two units have the same ID if cargo would reuse one for the other.
fn plan(args: &str) -> BTreeMap<u64, Unit> {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(args.split_whitespace()).args(["--locked", "--unit-graph", "-Zunstable-options"]);
    // The option is unstable, but the toolchain is pinned.
    let output = cargo.env("RUSTC_BOOTSTRAP", "1").current_dir(project_root()).output().expect("cargo runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let graph: Value = serde_json::from_slice(&output.stdout).expect("the unit graph is JSON");

    let (mut ids, mut units) = (BTreeMap::new(), BTreeMap::new());
    for root in graph["roots"].as_array().expect("it is a list") {
        add_unit(&graph, root.as_u64().expect("it is an index"), &mut ids, &mut units);
    }
    units
}

/// Adds the unit with this index in the graph, after its dependencies, and returns its ID.
fn add_unit(graph: &Value, index: u64, ids: &mut BTreeMap<u64, u64>, units: &mut BTreeMap<u64, Unit>) -> u64 {
    if let Some(&id) = ids.get(&index) {
        return id;
    }
    let unit = &graph["units"][index as usize];
    let edges = unit["dependencies"].as_array().expect("it is a list").iter();
    let mut dependencies: Vec<_> =
        edges.map(|edge| add_unit(graph, edge["index"].as_u64().expect("it is an index"), ids, units)).collect();
    dependencies.sort_unstable();

    // The profiles `dev` and `test` differ only in name.
    let mut profile = unit["profile"].clone();
    profile["name"].take();
    let mut hasher = DefaultHasher::new();
    let settings = ["pkg_id", "target", "platform", "mode", "features"].map(|key| &unit[key]);
    (settings, profile, &dependencies).hash(&mut hasher);
    let id = hasher.finish();

    let package_id = unit["pkg_id"].as_str().expect("it is a string");
    let unit = Unit {
        package: package_name(package_id).to_owned(),
        features: unit["features"].clone(),
        is_ours: package_id.starts_with("path+"),
        is_test: unit["mode"] != "build" && unit["mode"] != "run-custom-build",
        dependencies,
    };
    ids.insert(index, id);
    units.insert(id, unit);
    id
}

/// Parses `URL#NAME@VERSION`, or `URL/NAME#VERSION` if the package is named after its directory.
fn package_name(package_id: &str) -> &str {
    let (url, fragment) = package_id.split_once('#').expect("the ID has a version");
    fragment.split_once('@').map_or_else(|| url.rsplit('/').next().unwrap_or(url), |(name, _)| name)
}

/// Asserts that, after the command `whole`, the command `part` compiles none of our libraries and programs,
/// except in the named packages.
#[track_caller]
fn assert_shared(part: &str, whole: &str, except: &[&str]) {
    let compiled = plan(whole);
    let mut needed = plan(part);
    needed.retain(|id, _| !compiled.contains_key(id));

    let ours: BTreeSet<_> = needed
        .values()
        .filter(|unit| unit.is_ours && !unit.is_test && !except.contains(&unit.package.as_str()))
        .map(|unit| &unit.package)
        .collect();
    let causes: BTreeSet<_> = needed
        .values()
        .filter(|unit| !unit.dependencies.iter().any(|id| needed.contains_key(id)))
        .map(|unit| format!("{} {}", unit.package, unit.features))
        .collect();
    assert!(
        ours.is_empty(),
        "`cargo {part}` and `cargo {whole}` each compile {ours:?}.\n\
         Give these the same features in both, in src/tools/workspace-hack: {causes:#?}"
    );
}

/// Returns a line for each crate that these arguments of cargo compile, with its features.
fn crates(args: &str) -> BTreeSet<String> {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["tree", "--locked", "--prefix", "none", "--format", "{p} [{f}]"]).args(args.split_whitespace());
    cargo.current_dir(project_root());
    let output = cargo.output().expect("cargo runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
}

/// Asserts that all crates of `part`, third-party ones too, have the same features in `whole`, except for the named ones.
#[track_caller]
fn assert_same_features(part: &str, whole: &str, except: &str) {
    let (alone, together) = (crates(&format!("{part} --edges no-dev")), crates(whole));
    let is_excepted = |line: &str| except.split(' ').any(|name| line.starts_with(&format!("{name} ")));
    let different: Vec<_> = alone.difference(&together).filter(|line| !is_excepted(line)).collect();
    assert!(
        different.is_empty(),
        "`cargo tree {whole}` turns on more features than `{part}`. Add them to src/tools/workspace-hack: {different:#?}"
    );
}

#[test]
fn serve_shares_its_build_with_the_tests() {
    assert_shared(SERVE, "test --no-default-features", &[]);
    // These two have the feature `finish`.
    assert_shared(SERVE, "test", &["cutset", "site-generator"]);
    // Its Pagefind turns on more of clap, which only `cutset` uses.
    assert_same_features("--package cutset --no-default-features", "", "cutset site-generator clap clap_builder");
}

#[test]
fn the_programs_share_their_builds_with_the_tests() {
    assert_same_features("--package cutset", "", "");
    assert_shared("build --package cutset", "test", &[]);
    assert_shared("build --package cutset", "test --package cutset --package site-generator", &[]);
    let reader = "--target wasm32-unknown-unknown --package file-reader";
    assert_same_features(reader, &format!("{reader} --package wasm-tests"), "");
    assert_shared(&format!("build {reader}"), &format!("build {reader} --package wasm-tests --all-targets"), &[]);
}

#[test]
fn testing_one_package_does_not_compile_the_crates_below_it_again() {
    for package in
        ["protocol-raft", "protocol-gossip", "check", "labs", "attacks", "course", "pictures", "viz --features ssr"]
    {
        assert_same_features(&format!("--package {package}"), "", "");
        assert_shared(&format!("test --package {package}"), "test", &[]);
    }
}
