//! The files of a release. Their names have no version, so that hosts' scripts can always fetch the latest.

use std::path::{Path, PathBuf};

use crate::error::{Error, Result};
use crate::project::Project;

pub(super) fn dir(project: &Project) -> PathBuf {
    project.target_dir().join("release-assets")
}

pub(super) fn program_archive(os: &str, arch: &str) -> String {
    format!("cutset-{os}-{arch}.tar.gz")
}

pub(super) fn glibc_source(arch: &str) -> String {
    format!("glibc-source-{arch}.tar")
}

fn all_names() -> Vec<String> {
    let mut names = vec!["cutset-site.zip".to_owned(), "SHA256SUMS".to_owned()];
    for arch in ["x86_64", "aarch64"] {
        names.extend([program_archive("linux", arch), program_archive("macos", arch), glibc_source(arch)]);
    }
    names
}

/// Returns the paths of all assets, or fails if any is missing.
pub(super) fn find_all(dir: &Path) -> Result<Vec<PathBuf>> {
    let missing: Vec<_> = all_names().into_iter().filter(|name| !dir.join(name).is_file()).collect();
    if !missing.is_empty() {
        return Err(Error::new(format!(
            "nothing was published, because {} lacks {}",
            dir.display(),
            missing.join(", ")
        )));
    }
    Ok(all_names().iter().map(|name| dir.join(name)).collect())
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;
    use crate::snapshot::Snapshot;

    #[test]
    fn a_release_needs_every_asset() {
        let dir = tempfile::tempdir().unwrap();
        for name in all_names() {
            assert!(find_all(dir.path()).unwrap_err().to_string().contains(&name));
            fs::write(dir.path().join(name), "").unwrap();
        }
        assert_eq!(find_all(dir.path()).unwrap().len(), 8);
    }

    #[test]
    fn the_docs_and_recipes_name_only_archives_that_a_release_has() {
        let root = Project::current().root;
        let mut mention_count = 0;
        for file in Snapshot::of_paths(&root, &["README.md", "docs", "public/hosting"]).files() {
            let text = fs::read_to_string(root.join(file)).unwrap_or_default();
            let words = text.split(|c: char| !c.is_alphanumeric() && !"-_.".contains(c));
            for name in words.filter(|word| word.starts_with("cutset-") && word.ends_with(".tar.gz")) {
                assert!(all_names().contains(&name.to_owned()), "{} names {name}", file.display());
                mention_count += 1;
            }
        }
        assert!(mention_count >= 4);
    }
}
