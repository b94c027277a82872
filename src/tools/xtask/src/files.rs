//! Updates a directory while it is being served, so that no browser gets half a file or a page without its assets.

use std::fs;
use std::path::Path;

use crate::error::{Error, Result};
use crate::snapshot::Snapshot;

/// Makes `to` a copy of `from`. Unchanged files keep their modification time.
pub(crate) fn mirror(from: &Path, to: &Path) -> Result<()> {
    overlay(from, to)?;
    for stale_file in Snapshot::of_dir(to).files().filter(|file| !from.join(file).exists()) {
        fs::remove_file(to.join(stale_file)).map_err(Error::io(stale_file))?;
        // Remove the parents that are now empty. `remove_dir` fails on the first one that isn't.
        for dir in stale_file.ancestors().skip(1) {
            if fs::remove_dir(to.join(dir)).is_err() {
                break;
            }
        }
    }
    Ok(())
}

/// Like [`mirror`], but keeps the files that only `to` has, because open pages may still request them.
pub(crate) fn overlay(from: &Path, to: &Path) -> Result<()> {
    let snapshot = Snapshot::of_dir(from);
    let mut files: Vec<_> = snapshot.files().collect();
    // Copy assets first, then the pages that link to them, and last the service worker, which lists the pages.
    // The home page follows the other pages, because `cutset` takes it to mean that the site is built.
    let is_home = |file: &Path| file == Path::new("index.html");
    files.sort_by_key(|file| (file.ends_with("sw.js"), is_home(file), file.to_string_lossy().contains(".html")));
    for file in files {
        let source = from.join(file);
        let content = fs::read(&source).map_err(Error::io(&source))?;
        write_if_changed(&to.join(file), &content)?;
    }
    Ok(())
}

/// Replaces a file atomically, and creates its directory if necessary.
pub(crate) fn write_if_changed(path: &Path, content: &[u8]) -> Result<()> {
    if fs::read(path).is_ok_and(|old_content| old_content == content) {
        return Ok(());
    }
    if let Some(dir) = path.parent() {
        fs::create_dir_all(dir).map_err(Error::io(dir))?;
    }
    let temporary = path.with_file_name(format!(".{}", path.file_name().unwrap_or_default().display()));
    fs::write(&temporary, content).map_err(Error::io(path))?;
    fs::rename(&temporary, path).map_err(Error::io(path))
}

pub(crate) fn remove_dir_if_exists(dir: &Path) -> Result<()> {
    if dir.exists() { fs::remove_dir_all(dir).map_err(Error::io(dir)) } else { Ok(()) }
}

/// Creates a directory, or empties it if it exists.
pub(crate) fn create_empty_dir(dir: &Path) -> Result<()> {
    remove_dir_if_exists(dir)?;
    fs::create_dir_all(dir).map_err(Error::io(dir))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_first_copy_that_fails_has_no_home_page() {
        let temp_dir = tempfile::tempdir().unwrap();
        // A file is in the way of the folder `z`.
        for file in ["built/index.html", "built/z/index.html", "served/z"] {
            write_if_changed(&temp_dir.path().join(file), b"").unwrap();
        }
        assert!(mirror(&temp_dir.path().join("built"), &temp_dir.path().join("served")).is_err());
        assert!(!temp_dir.path().join("served/index.html").exists());
    }

    #[test]
    fn an_overlay_keeps_old_files_and_a_mirror_removes_them() {
        let temp_dir = tempfile::tempdir().unwrap();
        let built = temp_dir.path().join("built");
        let served = temp_dir.path().join("served");
        for (dir, file, text) in [
            (&built, "a/index.html", "new"),
            (&built, "same", "s"),
            (&built, ".well-known/x", "hidden"),
            (&served, "a/index.html", "old"),
            (&served, "same", "s"),
            (&served, "old/deep/x.js", "x"),
        ] {
            write_if_changed(&dir.join(file), text.as_bytes()).unwrap();
        }
        let before = Snapshot::of_dir(&served);

        overlay(&built, &served).unwrap();
        assert!(before.diff(&Snapshot::of_dir(&served)).all(|file| file != Path::new("same")));
        assert_eq!(fs::read_to_string(served.join("a/index.html")).unwrap(), "new");
        assert!(served.join("old/deep/x.js").exists());

        mirror(&built, &served).unwrap();
        assert!(Snapshot::of_dir(&served).files().eq(Snapshot::of_dir(&built).files()));
        assert!(!served.join("old").exists());
    }
}
