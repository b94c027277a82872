//! A crate is compiled again for each set of features, and so is everything that depends on it.

use std::collections::BTreeSet;
use std::process::Command;

/// Returns a line for each crate that these arguments of cargo compile, with its features.
fn crates(args: &str) -> BTreeSet<String> {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["tree", "--locked", "--prefix", "none", "--format", "{p} [{f}]"]).args(args.split(' '));
    let output = cargo.output().expect("cargo runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
}

#[test]
fn the_programs_share_their_builds_with_the_tests() {
    let wasm = "--target wasm32-unknown-unknown --package dropped";
    for (program, tests) in [
        ("--package cutset --edges no-dev", "--workspace --exclude pack"),
        (&*format!("{wasm} --edges no-dev"), &*format!("{wasm} --package wasm-tests")),
    ] {
        let (alone, with_tests) = (crates(program), crates(tests));
        let different: Vec<_> = alone.difference(&with_tests).collect();
        assert!(different.is_empty(), "`cargo tree {tests}` turns on more features of {different:#?}");
    }
}
