//! Every dependency costs compile time, so each has to be used.

use std::fs;
use std::path::Path;

use super::files::find_files;
use super::metadata::packages;

/// Returns the text of the Rust files at or below a path.
fn sources(path: &Path) -> String {
    find_files(path, "rs").iter().map(|file| fs::read_to_string(file).expect("sources are UTF-8")).collect()
}

/// Whether the code, outside of comments, imports the crate or begins a path with it.
fn uses(code: &str, dependency: &str) -> bool {
    let name = dependency.replace('-', "_");
    code.lines().filter(|line| !line.trim_start().starts_with("//")).any(|line| {
        line.match_indices(&name).any(|(at, _)| {
            let (before, after) = (&line[..at], &line[at + name.len()..]);
            let begins_path =
                !before.ends_with(|c: char| c.is_alphanumeric() || "_:".contains(c)) && after.starts_with("::");
            begins_path || (before.ends_with("use ") && after.starts_with([';', ' ']))
        })
    })
}

#[test]
fn every_dependency_of_a_crate_is_used_by_its_code() {
    let mut unused = Vec::new();
    for package in packages() {
        let mut folders: Vec<_> = package.roots.iter().filter_map(|root| root.parent()).collect();
        folders.dedup();
        // A test that is a single file in the project's `tests` does not own the folders beside it.
        let is_shared = |folder: &Path| folder.join("workspace").is_dir();
        let code: String = folders.iter().filter(|folder| !is_shared(folder)).map(|folder| sources(folder)).collect();
        let code = package.roots.iter().fold(code, |code, root| code + &sources(root));
        let names = package.dependencies.iter().map(|dependency| &dependency.name);
        // That crate exists only to turn on features.
        let names = names.filter(|name| ![&package.name, name].iter().any(|end| *end == "workspace-hack"));
        unused.extend(
            names.filter(|name| !uses(&code, name)).map(|name| format!("{} does not use {name}", package.name)),
        );
    }
    assert_eq!(unused, [""; 0]);
}

#[test]
fn every_version_in_the_workspaces_list_is_used_by_a_crate() {
    let (_, list) = include_str!("../../Cargo.toml").split_once("[workspace.dependencies]\n").unwrap();
    let lines = list.lines().take_while(|line| !line.starts_with('[')).filter(|line| !line.starts_with('#'));
    let mut listed: Vec<_> = lines.filter_map(|line| line.split_once(" = ")).map(|(name, _)| name).collect();
    assert!(listed.contains(&"serde"), "{listed:?}");
    let packages = packages();
    listed.retain(|name| !packages.iter().flat_map(|package| &package.dependencies).any(|used| used.name == *name));
    assert_eq!(listed, [""; 0]);
}

#[test]
fn a_mention_is_not_a_use() {
    for code in ["use send_wrapper::X;", "let x = send_wrapper::new();", "use send_wrapper as _;"] {
        assert!(uses(code, "send-wrapper"), "{code}");
    }
    for code in ["// send_wrapper::X", "my_send_wrapper::X", "other::send_wrapper::X", "let send_wrapper = 1;"] {
        assert!(!uses(code, "send-wrapper"), "{code}");
    }
}
