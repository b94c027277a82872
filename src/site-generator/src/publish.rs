//! Copies a finished site into a folder of the user's, without touching any file that we didn't write.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Component, Path, PathBuf};

use crate::error::Error;
use crate::paths;
use crate::util::files;

/// Lists the files that the last build wrote, one per line.
const MANIFEST: &str = ".cutset-files";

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

    /// Replaces the last build's files with those in `site`.
    pub fn publish(self, site: &Path) -> Result<Published, Error> {
        let mut new_paths: BTreeSet<String> = files::relative_paths(site)?.into_iter().collect();
        // The user's own settings for their host take precedence.
        new_paths.retain(|path| !(matches!(path.as_str(), paths::HEADERS | paths::NO_JEKYLL) && self.is_foreign(path)));
        let has_own_headers = self.is_foreign(paths::HEADERS);
        if let Some(path) = new_paths.union(&self.old_paths).find(|path| self.is_foreign(path)) {
            return Err(Error::ForeignFile(self.folder.join(path)));
        }

        // If copying is interrupted, the next build has to recognise both the old and the new files.
        self.write_manifest(new_paths.union(&self.old_paths))?;
        for path in self.old_paths.difference(&new_paths) {
            self.remove_with_empty_parents(path);
        }
        for path in &new_paths {
            self.write_in_place(path, &files::read_bytes(&site.join(path))?)?;
        }
        self.write_manifest(new_paths.iter())?;
        Ok(Published { file_count: new_paths.len(), has_own_headers })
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

    fn write_manifest<'a>(&self, paths: impl Iterator<Item = &'a String>) -> Result<(), Error> {
        let manifest: String = paths.map(|path| format!("{path}\n")).collect();
        self.write_in_place(MANIFEST, manifest.as_bytes())
    }

    /// Unlike [`files::write`], this leaves compressed copies alone, because they may be the user's.
    fn write_in_place(&self, path: &str, content: &[u8]) -> Result<(), Error> {
        let path = self.folder.join(path);
        if files::has_content(&path, content) {
            return Ok(());
        }
        files::create_parent(&path)?;
        fs::write(&path, content).map_err(|source| Error::io(&path, source))
    }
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
