//! Copies a finished site into a folder of the user's, without touching any file that we didn't write.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Component, Path, PathBuf};

use crate::error::Error;
use crate::paths;
use crate::util::files;

/// Lists the files that the last build wrote, one per line.
const MANIFEST: &str = ".cutset-files";
/// Holds a build's changed files until all of them are written.
const STAGING_FOLDER: &str = ".cutset-new";

/// A folder counts as empty if it has only these and hidden files, which hosts and file managers put there.
const IGNORED_FILES: [&str; 5] = ["CNAME", paths::HEADERS, "_redirects", "Thumbs.db", "desktop.ini"];

#[derive(Debug)]
pub struct Published {
    pub file_count: usize,
    /// Whether the user has their own `_headers`, which was kept instead of ours.
    pub has_own_headers: bool,
}

/// A folder that is safe to publish to, because it is new, empty, or the result of an earlier build.
#[derive(Debug)]
pub struct Destination {
    folder: PathBuf,
    /// The files that the last build wrote, relative to the folder.
    old_paths: BTreeSet<String>,
}

impl Destination {
    /// Checks the folder without changing it, so that a build can fail before doing any work.
    pub fn open(folder: &Path) -> Result<Self, Error> {
        let is_content = |entry: fs::DirEntry| {
            let name = entry.file_name();
            !name.as_encoded_bytes().starts_with(b".") && !IGNORED_FILES.iter().any(|ignored| name == *ignored)
        };
        let is_occupied =
            folder.is_file() || fs::read_dir(folder).is_ok_and(|entries| entries.flatten().any(is_content));
        let old_paths = match fs::read_to_string(folder.join(MANIFEST)) {
            Ok(manifest) => manifest.lines().filter(|path| is_inside_folder(path)).map(str::to_owned).collect(),
            Err(_) if is_occupied => return Err(Error::ForeignFolder(folder.to_owned())),
            Err(_) => BTreeSet::new(),
        };
        Ok(Self { folder: folder.to_owned(), old_paths })
    }

    /// Replaces the last build's files with those in `site`. If the disk is too full for them, nothing changes.
    pub fn publish(self, site: &Path) -> Result<Published, Error> {
        let mut new_paths: BTreeSet<String> = files::relative_paths(site)?.into_iter().collect();
        // The user's own settings for their host take precedence.
        new_paths.retain(|path| !(matches!(path.as_str(), paths::HEADERS | paths::NO_JEKYLL) && self.is_foreign(path)));
        let has_own_headers = self.is_foreign(paths::HEADERS);
        if let Some(path) = new_paths.union(&self.old_paths).find(|path| self.is_foreign(path)) {
            return Err(Error::ForeignFile(self.folder.join(path)));
        }

        let staging = self.folder.join(STAGING_FOLDER);
        // A build that was killed leaves this folder behind.
        let _ = fs::remove_dir_all(&staging);
        let result = self.replace_files(site, &new_paths, &staging);
        let _ = fs::remove_dir_all(&staging);
        result.map(|()| Published { file_count: new_paths.len(), has_own_headers })
    }

    fn replace_files(&self, site: &Path, new_paths: &BTreeSet<String>, staging: &Path) -> Result<(), Error> {
        fs::create_dir_all(staging).map_err(|source| Error::io(&self.folder, source))?;
        let mut changed = Vec::new();
        for (index, path) in new_paths.iter().enumerate() {
            let (content, target) = (files::read_bytes(&site.join(path))?, self.folder.join(path));
            if !files::has_content(&target, &content) {
                let staged = staging.join(index.to_string());
                files::stage(&staged, &target, &content).map_err(|source| Error::io(&target, source))?;
                changed.push((staged, target));
            }
        }
        let (interim_manifest, final_manifest) = (staging.join("interim"), staging.join("final"));
        self.stage_manifest(&interim_manifest, new_paths.union(&self.old_paths))?;
        self.stage_manifest(&final_manifest, new_paths.iter())?;

        // If this is interrupted, the next build has to recognise both the old and the new files.
        move_file(&interim_manifest, &self.folder.join(MANIFEST))?;
        for path in self.old_paths.difference(new_paths) {
            self.remove_with_empty_parents(path);
        }
        changed.iter().try_for_each(|(staged, target)| move_file(staged, target))?;
        move_file(&final_manifest, &self.folder.join(MANIFEST))
    }

    fn is_foreign(&self, path: &str) -> bool {
        let has_symlink = self.ancestors(path).any(|ancestor| ancestor.is_symlink());
        has_symlink || (!self.old_paths.contains(path) && self.folder.join(path).exists())
    }

    fn remove_with_empty_parents(&self, path: &str) {
        // Errors are expected: the file may already be gone, and a folder may hold other files.
        let _ = fs::remove_file(self.folder.join(path));
        for parent in self.ancestors(path).skip(1) {
            let _ = fs::remove_dir(parent);
        }
    }

    /// Returns a file and its parent folders, up to but not including the destination.
    fn ancestors(&self, path: &str) -> impl Iterator<Item = PathBuf> {
        let relative = Path::new(path).ancestors().filter(|ancestor| !ancestor.as_os_str().is_empty());
        relative.map(|ancestor| self.folder.join(ancestor))
    }

    /// Waits for the disk, because this is the only file that the next build can't repair after a power cut.
    fn stage_manifest<'a>(&self, staged: &Path, paths: impl Iterator<Item = &'a String>) -> Result<(), Error> {
        let manifest: String = paths.map(|path| format!("{path}\n")).collect();
        let target = self.folder.join(MANIFEST);
        let result = files::stage(staged, &target, manifest.as_bytes()).and_then(|file| file.sync_all());
        result.map_err(|source| Error::io(&target, source))
    }
}

fn move_file(from: &Path, to: &Path) -> Result<(), Error> {
    files::create_parent(to)?;
    fs::rename(from, to).map_err(|source| Error::io(to, source))
}

/// Rejects absolute paths and `..`, so that an edited manifest can't make us delete files elsewhere.
fn is_inside_folder(path: &str) -> bool {
    !path.is_empty() && Path::new(path).components().all(|component| matches!(component, Component::Normal(_)))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Publishes a site of these files, each with its own name as its content.
    fn build(site: &Path, names: &[&str]) -> Result<Published, Error> {
        let built = tempfile::tempdir().unwrap();
        names.iter().for_each(|name| files::write(&built.path().join(name), name.as_bytes()).unwrap());
        Destination::open(site)?.publish(built.path())
    }

    #[test]
    fn a_build_replaces_its_own_files_and_keeps_all_others() {
        let folder = tempfile::tempdir().unwrap();
        let site = &folder.path().join("site");
        build(site, &["index.html", "old/a/index.html"]).unwrap();
        files::write(&site.join("CNAME"), b"mine").unwrap();
        build(site, &["index.html", "new/index.html"]).unwrap();
        assert_eq!(files::relative_paths(site).unwrap(), [MANIFEST, "CNAME", "index.html", "new/index.html"]);
        assert!(!site.join("old").exists());

        assert!(build(site, &["CNAME"]).unwrap_err().to_string().contains("CNAME, and won't replace it"));
        assert_eq!(fs::read(site.join("CNAME")).unwrap(), b"mine");
        assert!(site.join("index.html").exists(), "a refused build removes nothing");
    }

    #[test]
    fn a_repository_and_a_hosts_settings_count_as_empty_and_survive_rebuilds() {
        let folder = tempfile::tempdir().unwrap();
        let site = folder.path();
        let own_files = [".git/HEAD", ".DS_Store", ".nojekyll", "CNAME", "_headers"].map(|name| site.join(name));
        own_files.iter().for_each(|file| files::write(file, b"mine").unwrap());
        for _ in 0..2 {
            assert!(build(site, &["index.html", ".nojekyll", "_headers"]).unwrap().has_own_headers);
            assert!(own_files.iter().all(|file| files::has_content(file, b"mine")));
        }
    }

    /// The test runs itself again with a limit on the size of files. A write beyond it kills the process, or fails.
    #[test]
    #[cfg(unix)]
    fn a_build_that_is_cut_short_changes_nothing_and_does_not_block_the_next() {
        const FOLDER_VARIABLE: &str = "CUTSET_TEST_FOLDER";
        let publish = |folder: &Path| Destination::open(&folder.join("site"))?.publish(&folder.join("built"));
        if let Some(folder) = std::env::var_os(FOLDER_VARIABLE) {
            publish(Path::new(&folder)).unwrap();
            return;
        }
        let long_list: Vec<_> = (0..40).map(|index| (format!("a/{index:060}"), 1)).collect();
        let large_file = vec![("index.html".to_owned(), 1), ("large".to_owned(), 5_000)];
        for (new_files, old_files) in [&long_list, &large_file].into_iter().flat_map(|new| [(new, 0), (new, 2)]) {
            for on_signal in ["", "trap '' XFSZ;"] {
                let folder = tempfile::tempdir().unwrap();
                let (site, built) = (folder.path().join("site"), folder.path().join("built"));
                let old_files = &["index.html", "old.css"][..old_files];
                if !old_files.is_empty() {
                    build(&site, old_files).unwrap();
                }
                new_files.iter().for_each(|(name, size)| files::write(&built.join(name), &vec![0; *size]).unwrap());

                let output = std::process::Command::new("sh")
                    .args([
                        "-c",
                        &format!("{on_signal} ulimit -c 0; ulimit -f 1; exec \"$0\" a_build_that_is_cut_short"),
                    ])
                    .arg(std::env::current_exe().unwrap())
                    .env(FOLDER_VARIABLE, folder.path())
                    .output()
                    .unwrap();
                assert!(!output.status.success());
                let mut visible_files = files::relative_paths(&site).unwrap();
                visible_files.retain(|path| !path.starts_with('.'));
                assert_eq!(visible_files, old_files);
                assert!(old_files.iter().all(|name| files::has_content(&site.join(name), name.as_bytes())));

                publish(folder.path()).unwrap();
                let expected = [vec![MANIFEST.to_owned()], files::relative_paths(&built).unwrap()].concat();
                assert_eq!(files::relative_paths(&site).unwrap(), expected);
            }
        }
    }

    #[test]
    fn a_folder_that_no_build_wrote_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        files::write(&folder.path().join("index.html"), b"mine").unwrap();
        for site in [folder.path(), &folder.path().join("index.html")] {
            assert!(build(site, &["index.html"]).unwrap_err().to_string().contains("files that cutset did not write"));
        }
        assert_eq!(fs::read(folder.path().join("index.html")).unwrap(), b"mine");
    }

    #[test]
    #[cfg(unix)]
    fn nothing_outside_the_site_is_removed_or_written() {
        let folder = tempfile::tempdir().unwrap();
        let site = &folder.path().join("site");
        let outside = folder.path().join("outside/file");
        files::write(&outside, b"mine").unwrap();
        files::write(&site.join(MANIFEST), format!("../outside/file\n{}\n", outside.display()).as_bytes()).unwrap();
        build(site, &["part/file"]).unwrap();
        fs::remove_dir_all(site.join("part")).unwrap();
        std::os::unix::fs::symlink(folder.path().join("outside"), site.join("part")).unwrap();
        for names in [["part/file"], ["index.html"]] {
            assert!(build(site, &names).is_err());
        }
        assert_eq!(fs::read(outside).unwrap(), b"mine");
    }
}
