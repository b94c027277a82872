//! A crate is compiled again for each set of features, and so is everything that depends on it.

use std::collections::BTreeSet;
use std::process::Command;

use crate::files::project_root;

/// Returns a line for each crate that these arguments of cargo compile, with its features.
fn crates(args: &str) -> BTreeSet<String> {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["tree", "--locked", "--prefix", "none", "--format", "{p} [{f}]"]).args(args.split_whitespace());
    cargo.current_dir(project_root());
    let output = cargo.output().expect("cargo runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
}

/// Asserts that the crates of `part` have the same features in `whole`, except for the named ones.
#[track_caller]
fn assert_shared(part: &str, whole: &str, except: &str) {
    let (alone, together) = (crates(&format!("{part} --edges no-dev")), crates(whole));
    let is_excepted = |line: &str| except.split(' ').any(|name| line.starts_with(&format!("{name} ")));
    let different: Vec<_> = alone.difference(&together).filter(|line| !is_excepted(line)).collect();
    assert!(
        different.is_empty(),
        "`cargo tree {whole}` turns on more features than `{part}`. Add them to src/tools/workspace-hack: {different:#?}"
    );
}

#[test]
fn the_programs_share_their_builds_with_the_tests() {
    assert_shared("--package cutset", "", "");
    let reader = "--target wasm32-unknown-unknown --package file-reader";
    assert_shared(reader, &format!("{reader} --package wasm-tests"), "");
}

#[test]
fn serve_shares_its_build_with_the_tests() {
    // Our two crates have the feature `finish`. Its Pagefind turns on more of clap, which only `cutset` uses.
    assert_shared("--package cutset --no-default-features", "", "cutset site-generator clap clap_builder");
}

#[test]
fn testing_one_package_does_not_compile_the_crates_below_it_again() {
    for package in ["protocol-raft", "check", "labs", "course", "viz --features ssr"] {
        assert_shared(&format!("--package {package}"), "", "");
    }
}
