//! The links in the documentation lead somewhere, and the user guide is complete without the source.

use std::fs;
use std::path::Path;

use crate::files::{find_files, project_root};

/// Returns the paths that a page links to, outside of code.
fn linked_paths(file: &Path) -> Vec<String> {
    let text = fs::read_to_string(file).expect("the page is UTF-8");
    let prose: String = text.split('`').step_by(2).collect();
    let targets = prose.split("](").skip(1).filter_map(|rest| rest.split([')', '#']).next());
    targets.filter(|target| !target.is_empty() && !target.contains(':')).map(str::to_owned).collect()
}

#[test]
fn every_linked_file_exists() {
    let root = project_root();
    let mut files = ["docs", "src", "tests"].map(|folder| find_files(&root.join(folder), "md")).concat();
    files.extend(["README.md", "ARCHITECTURE.md", "CONTRIBUTING.md"].map(|name| root.join(name)));
    assert!(linked_paths(&root.join("README.md")).contains(&"ARCHITECTURE.md".to_owned()));
    for file in files {
        for target in linked_paths(&file) {
            assert!(file.with_file_name(&target).exists(), "{} links to the missing {target}", file.display());
        }
    }
}

#[test]
fn the_user_guide_does_not_link_into_the_source() {
    for file in find_files(&project_root().join("docs"), "md") {
        for target in linked_paths(&file) {
            assert!(!target.contains("../src/"), "{} sends users to {target}", file.display());
        }
    }
}
